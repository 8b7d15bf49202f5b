import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../attaching.mjs';
import { inspect } from '../inspect.mjs';
import { go, join, LANGUAGES, request, say } from '../people.mjs';
import { act, address, arrive, gone, MAIN, meet, message, SCREENS } from '../stage.mjs';

const card = (text) => `${MAIN} .linked:has-text("${text}")`;
const ask = (page, service, keys) =>
  page.evaluate(([service, keys]) => document.querySelector('papo-timeline').client.connection.ask(service, keys), [service, keys]);
const newest = async (page, channel) => (await ask(page, 'messages', { channel })).messages.at(-1);

async function beginForward(page, selector, recipient) {
  await act(page, selector, 'forward');
  await page.fill('[role=combobox]', recipient);
  await page.click(`[role=option]:has-text("${recipient}")`);
}

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const t = LANGUAGES[locale].forwarding;

  test(`a forward shows its original as it is now, also to somebody outside its channel, and stores none of it: ${locale}`, async (context) => {
    const [source, target] = [`incidentes ${n}`, `diretoria ${n}`];
    const [sender, reader] = [await arrive(context, `Remetente${n}`, options), await arrive(context, `Leitora${n}`, options)];
    await meet(target, sender, reader);
    await meet(source, sender);
    await pick(sender, { 'laudo.bin': Buffer.from([0, 1, 2]) });
    await say(sender, 'O **banco** caiu, @all');
    await sender.waitForSelector(`${message('O banco caiu')} strong`);
    await beginForward(sender, message('O banco caiu'), target);
    await sender.waitForSelector('.forward .linked');
    assert.equal(await sender.locator('.forward .limited').count(), 0);
    await sender.fill('.forward textarea', 'Vejam isto');
    await sender.keyboard.press('Escape');
    await gone(sender, 'dialog');
    await beginForward(sender, message('O banco caiu'), target);
    assert.equal(await sender.inputValue('.forward textarea'), 'Vejam isto');
    await inspect(sender, `forward-dialog-${locale}`);
    await sender.click('.forward .primary');
    await reader.waitForSelector(`${card('O banco caiu')}:has-text("laudo.bin"):has-text("${source}")`);
    assert.doesNotMatch(await reader.textContent(message('Vejam isto')), /#\/m\//);
    await inspect(reader, `forward-${locale}`);
    const [original, stored] = [await newest(sender, source), await newest(reader, target)];
    assert.deepEqual([stored.message, stored.files, stored.mentions_all], [`Vejam isto\n\n↪ ${address}/#/m/${original.link}`, [], undefined]);

    await reader.click(`${card('O banco caiu')} .linked-head a`);
    await reader.waitForSelector('.found:has-text("O banco caiu")');
    await Promise.all([sender, reader].map((page) => join(page, target)));
    await Promise.all([sender, reader].map((page) => page.waitForSelector(card('O banco caiu'))));
    await ask(sender, 'edit', { target: original.index, message: 'O banco voltou' });
    await Promise.all([sender, reader].map((page) => page.waitForSelector(card('O banco voltou'))));
    // A reply keeps the place of a deleted message.
    await ask(sender, 'publish', { channel: source, message: 'Que bom', reply_to: original.index });
    await ask(sender, 'delete', { target: original.index });
    for (const page of [sender, reader]) {
      await page.waitForSelector(`papo-linked:has-text("${t.absent}")`);
      assert.doesNotMatch(await page.textContent(MAIN), /banco|laudo/);
    }
  });

  test(`a private message shows only while the reader is a member, and the sender is warned: ${locale}`, async (context) => {
    const [secret, open, user] = [`cofre ${n}`, `praça ${n}`, `Curioso${n}`];
    const [owner, reader] = [await arrive(context, `Dona${n}`, options), await arrive(context, user, options)];
    await meet(open, owner, reader);
    await request(owner, [{ service: 'channel', channel: secret, private: true }]);
    await join(owner, secret);
    await say(owner, 'Salários de março');
    await beginForward(owner, message('Salários'), open);
    await owner.waitForSelector(`.forward .limited:has-text("${secret}")`);
    await inspect(owner, `forward-private-${locale}`);
    await owner.click('.forward .primary');
    await reader.waitForSelector(`papo-linked:has-text("${t.absent}")`);
    await ask(owner, 'publish', { channel: open, message: `Leia ${address}/#/m/${(await newest(owner, secret)).link}.` });
    await reader.waitForSelector(`${message('Leia')} papo-linked:empty`, { state: 'attached' });
    assert.doesNotMatch(await reader.content(), /Salários|cofre/);
    await inspect(reader, `forward-absent-${locale}`);

    await ask(owner, 'invite', { channel: secret, user });
    await reader.waitForSelector(`${message('Leia')} .linked:has-text("Salários")`);
    await inspect(reader, `linked-${locale}`);
    // Forwarding a bare forward passes its original on.
    await beginForward(reader, `${MAIN} article:has(> .body > .forwarded)`, `Dona${n}`);
    await reader.click('.forward .primary');
    await go(owner, `#/p/${user}`);
    await owner.waitForSelector(card('Salários'));
    await ask(owner, 'remove', { channel: secret, user });
    await gone(reader, '.linked');

    await ask(owner, 'announcements', { channel: open });
    await beginForward(reader, message('Leia'), open);
    await reader.waitForSelector(`.notice:has-text("${t.closed('|').split('|')[0]}")`);
  });
}
