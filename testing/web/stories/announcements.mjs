import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, LANGUAGES, say } from '../people.mjs';
import { act, addChip, arrive, conclude, MAIN, meet, message, openDetails, PANEL, react, reply, SCREENS } from '../stage.mjs';

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const texts = LANGUAGES[locale].team.announcements;

  test(`in a channel for announcements some post, all react and reply, and open pages follow: ${locale}`, async (context) => {
    const [herald, listener, channel] = [`Arauto${n}`, `Plateia${n}`, `mural${n}`];
    const [owner, reader] = [await arrive(context, herald, options), await arrive(context, listener, options)];
    const note = `${MAIN} papo-composer :text("${texts.note}")`;
    await meet(channel, owner);
    await say(owner, 'Sexta é feriado');
    await openDetails(owner, 'settings');
    await owner.click('[name=announcements]');
    await owner.check('[name=only]');
    await conclude(owner);

    await go(reader, `#/c/${channel}`);
    await reader.waitForSelector(`.event:text("${texts.restricted(herald)}")`);
    await reader.click('.outside button');
    await reader.waitForSelector(note);
    await react(reader, message('feriado'), 'tada', '🎉');
    await owner.waitForSelector('.reaction');
    await act(reader, message('feriado'), 'reply');
    await reply(reader, 'Que bom');
    await owner.waitForSelector('.replies');
    assert.ok(await reader.isHidden(`${PANEL} [name=also_to_channel]`));
    await go(reader, `#/c/${channel}`);
    await inspect(reader, `announcements-${locale}`);

    await owner.click('[name=announcements]');
    await addChip(owner, listener);
    await inspect(owner, `posters-${locale}`);
    await conclude(owner);
    await say(reader, 'Segunda também');
    await owner.waitForSelector(message('Segunda também'));
    await reader.fill('textarea', 'E terça');
    await owner.click('[name=announcements]');
    await owner.click('.chips button');
    await conclude(owner);
    await reader.waitForSelector(note);

    await owner.click('[name=announcements]');
    await owner.uncheck('[name=only]');
    await conclude(owner);
    assert.equal(await reader.inputValue('papo-composer textarea'), 'E terça');
    await reader.waitForSelector(`.event:text("${texts.opened(herald)}")`);
    await reader.reload();
    await reader.waitForSelector(`.event:text("${texts.opened(herald)}")`);
  });
}
