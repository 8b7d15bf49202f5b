import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, LANGUAGES, PHONE, request, say, WIDE } from '../people.mjs';
import { act, arrive, gone, meet, message, openDetails, PANEL, react, reply } from '../stage.mjs';

const FORMATTED = '# Pauta\n\n**Hoje** e _amanhã_, ~~ontem~~ :tada:\n\n- mesas\n- `tomadas`\n\n> www.exemplo.org\n\n```\nfim\n```';

// Each language has one size: `browser.mjs` tries what they share in all four.
for (const [locale, size, options] of [['pt-BR', 'phone', PHONE], ['en', 'wide', WIDE]]) {
  test(`axe finds nothing in threads, reactions and the management of channels: ${locale}, ${size}`, async (context) => {
    const [t, channel, name] = [LANGUAGES[locale], `vitrine ${size}`, `Zoe-${size}`];
    const [page, other] = [await arrive(context, name, { ...options, locale }), await arrive(context, `Yuri-${size}`)];
    const shown = (view) => inspect(page, `${view}-${locale}-${size}`);
    await meet(channel, page, other);
    await request(other, [{ service: 'publish', channel, message: FORMATTED }]);
    await say(page, 'Quem topa?');
    await react(other, message('Quem topa?'), 'foguete', '🚀');
    await act(other, message('Quem topa?'), 'reply');
    await reply(other, `Eu, @${name}`);
    await react(page, message('Quem topa?'), 'joinha', '👍');
    await page.waitForSelector('.replies .badge');
    await act(page, message('Pauta'), 'react');
    await shown('emoji');
    await page.keyboard.press('Escape');
    await act(page, message('Quem topa?'), 'edit');
    await shown('editor');
    await page.fill('.editor textarea', 'Quem topa? Às nove.');
    await page.click('.editor .primary');
    await page.waitForSelector('.edited');
    await page.focus(message('Quem topa?'));
    await shown('messages');

    await go(page, '#/respostas');
    await page.waitForSelector('papo-threads article:has-text("Quem topa?")');
    await shown('threads');
    await page.click('papo-threads .origin');
    await page.click(`${PANEL} .title a`);
    await page.waitForSelector(`papo-conversation ${PANEL} mark`);
    await shown('thread');
    await page.keyboard.press('Escape');
    await gone(page, PANEL);

    await openDetails(page, 'settings');
    await page.waitForSelector('[name=delete_channel]');
    await shown('manage');
    await page.click('[name=delete_channel]');
    await shown('delete');
    await go(page, '#/');
    await page.click(`[title="${t.sidebar.talk}"]`);
    await page.click(`[role=option]:has-text("${t.people.several}")`);
    await page.click(`[role=option]:has-text("Yuri-${size}")`);
    await shown('group');
  });
}
