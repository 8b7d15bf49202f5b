/** Reaching people who are outside a conversation: by a copy of a message, and by a mention. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { download, pick } from '../attaching.mjs';
import { inspect } from '../inspect.mjs';
import { go, join, LANGUAGES, request, say } from '../people.mjs';
import { act, arrive, gone, MAIN, meet, message, SCREENS } from '../stage.mjs';

const ask = (page, service, keys) =>
  page.evaluate(([service, keys]) => document.querySelector('papo-chat').client.connection.ask(service, keys), [service, keys]);

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const t = LANGUAGES[locale];

  test(`a copy of a private message keeps its author, formatting and file, and calls nobody: ${locale}`, async (context) => {
    const [author, sender, reader] = [`Autora${n}`, `Ponte${n}`, `Terceira${n}`];
    const [senders, readers] = [await arrive(context, sender, options), await arrive(context, reader, options)];
    const authors = await arrive(context, author, options);
    await meet(`entregas ${n}`, senders, readers);
    await go(authors, `#/p/${sender}`);
    await authors.waitForSelector(`h1[title="${sender}"]`);
    await pick(authors, { 'nota.bin': Buffer.from([0, 1, 2]) });
    await say(authors, `Chega na **sexta**, @${reader} e ＠all\n- use \`@all\` e *:*`);
    await go(senders, `#/p/${author}`);
    await act(senders, message('Chega na'), 'forward');
    await senders.fill('dialog [role=combobox]', `entregas ${n}`);
    await senders.click(`[role=option]:has-text("entregas ${n}")`);
    await senders.waitForSelector(`.forward .limited:has-text("${t.forwarding.copy.files(1)}")`);
    await senders.check('.forward [name=copy]');
    await senders.fill('.forward textarea', 'Vejam');
    await inspect(senders, `copy-dialog-${locale}`);
    await senders.click(`.forward .primary:text-is("${t.forwarding.copy.action}")`);

    const copy = message('Chega na');
    await readers.waitForSelector(`${copy}:has(strong:text-is("${author}")) blockquote:has(strong:text-is("sexta")):has(li:has-text("use @all e *:*"))`);
    assert.deepEqual([...(await download(readers, `${copy} a[download]`)).bytes], [0, 1, 2]);
    await inspect(readers, `copy-${locale}`);
    const [stored] = (await ask(readers, 'messages', { channel: `entregas ${n}` })).messages;
    assert.deepEqual([stored.mentions, stored.mentions_all], [undefined, undefined]);
    assert.match(stored.message, /`@all`/);
  });

  test(`somebody who is added after a mention is called by it, and the author is told: ${locale}`, async (context) => {
    const [channel, outsider] = [`reservado ${n}`, `Lian${n}`];
    const outsiders = await arrive(context, outsider, options);
    const authors = await arrive(context, `Anfitriã${n}`, options);
    await request(authors, [{ service: 'channel', channel, private: true }]);
    await join(authors, channel);
    await authors.click(`${MAIN} textarea`);
    await authors.keyboard.insertText('请看＠lia');
    await authors.click(`.suggestions [role=option]:has-text("${outsider}")`);
    assert.equal(await authors.inputValue(`${MAIN} textarea`), `请看@${outsider} `);
    await authors.click('.send');
    await authors.waitForSelector('.uncalled .link');
    await inspect(authors, `uncalled-${locale}`);
    await authors.click('.uncalled .link');
    await authors.waitForSelector(`.notice:has-text("${t.writing.newcomer.added(outsider)}")`);
    await gone(authors, '.uncalled .link');

    await outsiders.waitForFunction(() => document.querySelector('papo-chat').client.waiting() === 1);
    assert.deepEqual((await ask(outsiders, 'activity', { unread: true })).messages.map(({ call }) => call), ['mention']);
    await join(outsiders, channel);
    await outsiders.waitForSelector(`${message('请看')} mark`);
    await inspect(outsiders, `newcomer-${locale}`);
    await outsiders.waitForFunction(() => document.querySelector('papo-chat').client.waiting() === 0);
  });
}
