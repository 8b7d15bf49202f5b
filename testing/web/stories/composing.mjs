/** Pasting, formatting, quoting and calls. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { give } from '../attaching.mjs';
import { freePort, startGateway } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, PHONE, say, texts } from '../people.mjs';
import { act, address, arrive, gone, MAIN, meet, message, PANEL } from '../stage.mjs';

const FIELD = `${MAIN} papo-composer textarea`;
const EDITOR = '.editor textarea';
const EN = { locale: 'en', permissions: ['clipboard-read', 'clipboard-write'] };
const TRACE = Array.from({ length: 150 }, (_, n) => `\tat org.example.shop.orders.Checkout.step${n}(Checkout.java:${n})`).join('\n');

/** @param {object} page @param {string} plain @param {string} [html] @param {string} [keys] */
async function paste(page, plain, html, keys = 'Control+v') {
  await page.evaluate((parts) => navigator.clipboard.write([new ClipboardItem(Object.fromEntries(parts.map(([type, text]) => [type, new Blob([text], { type })])))]),
    [['text/plain', plain], ['text/html', html]].filter(([, text]) => text));
  await page.keyboard.press(keys);
}

/** @param {object} page @param {string} text @param {string} [field] */
const holds = (page, text, field = FIELD) => eventually(async () => assert.equal(await page.inputValue(field), text));

/** Checks that one step leads back, and forth again. @param {object} page @param {string} before @param {string} after */
async function isOneStep(page, before, after) {
  await holds(page, after);
  for (const [keys, text] of [['Control+z', before], ['Control+Shift+z', after]]) {
    await page.keyboard.press(keys);
    assert.equal(await page.inputValue(FIELD), text);
  }
}

test('a paste keeps its links, lists and cells, and finds its field', async (context) => {
  const page = await arrive(context, 'Pasquale', EN);
  await meet('clipboard', page);
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  const rules = ['rules & the rules', `<p style="color:red">rules &amp; the <a href="https://w.example/?a&amp;b"><b>rules</b></a><img src="${address}/spy"></p>`];
  for (const [before, after, ...clipboard] of [
    ['see ', 'rules & the [rules](https://w.example/?a&b)', ...rules],
    ['', rules[0], ...rules, 'Control+Shift+v'],
    ['```\n', rules[0], ...rules],
    ['', 'run', 'run', '<a href="javascript:void 0">run</a>'],
    ['', '1. a\n   - b\n2. c', 'a\nb\nc', '<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>'],
    ['', 'if a:\n\tb("*")', 'if a:\n\tb("*")', '<pre>if <a href="https://w.example">a</a>:\n\tb("*")</pre>'],
    ['stock:', '\n"a"\tb\n2" oak\t4', '"a"\tb\r\n"2""\noak"\t4', '<table><tr><td>"a"</td><td>b</td></tr><tr><td>2"<br>oak</td><td>4</td></tr></table>'],
  ]) {
    await page.fill(FIELD, before);
    await page.focus('.log');
    await paste(page, ...clipboard);
    await isOneStep(page, before, before + after);
  }
  assert.ok(!requests.some((url) => url.endsWith('/spy')));
  await page.keyboard.press('Enter');
  await page.waitForSelector('article td:has-text("oak")');
  await go(page, '#/');
  await gone(page, 'papo-composer');
  await paste(page, 'lost?');
  await page.waitForSelector('.notice:has-text("no field")');
});

test('a long paste becomes a file, and stays where it cannot', async (context) => {
  const page = await arrive(context, 'Tracy', EN);
  await meet('traces', page);
  await say(page, 'it broke');
  await act(page, message('it broke'), 'edit');
  await page.focus('.log');
  await page.keyboard.type('!');
  await paste(page, TRACE);
  await page.waitForSelector('.editor .error:has-text("cannot add a file")');
  await give(page, EDITOR, 'paste', { 'a.txt': Buffer.from('a') });
  await page.waitForSelector('.notice:has-text("cannot add a file")');
  await holds(page, `it broke!${TRACE}`, EDITOR);
  await page.keyboard.press('Escape');

  await act(page, message('it broke'), 'reply');
  await page.fill(`${PANEL} textarea`, 'see ');
  await paste(page, TRACE);
  await page.keyboard.type('why?');
  await inspect(page, 'long-paste');
  await page.route('**/api/v1/files/**', (route) => route.fulfill({ status: 507, json: { reason: 'no_room' } }), { times: 1 });
  await page.click('.error button');
  await page.waitForSelector('.error:has-text("no more room")');
  await holds(page, `see ${TRACE}why?`, `${PANEL} textarea`);
  await page.keyboard.press('Enter');
  await page.click('.error button');
  await page.keyboard.press('Enter');
  const link = page.locator(`${message('see why?', PANEL)} a[href*="files/"]`).first();
  assert.equal(await link.evaluate(async ({ href }) => (await fetch(href)).text()), TRACE);
});

test('whatever the page inserts can be undone, and a quote calls nobody', async (context) => {
  const [page, other] = [await arrive(context, 'Undine', EN), await arrive(context, 'Quotilde', EN)];
  await meet('undoing', page, other);
  for (const [typed, after] of [['ask @Quotil', 'ask @Quotilde '], ['ok :thumbsu', 'ok 👍 '], ['/shr', '/shrug ']]) {
    await page.fill(FIELD, '');
    await page.keyboard.type(typed);
    await page.waitForSelector('.suggestions [aria-selected=true]');
    await page.keyboard.press('Enter');
    await isOneStep(page, typed, after);
  }
  const plain = ['ha :D', 'ha :xD', 'at 10:30', '/etc/hosts'];
  for (const text of plain) {
    await page.fill(FIELD, text);
    await page.keyboard.press('Enter');
    await page.waitForSelector(message(text));
  }
  await page.keyboard.type('so urgent');
  await page.keyboard.press('Control+b');
  await isOneStep(page, 'so urgent', 'so **urgent**');
  await page.fill(FIELD, '');
  await page.keyboard.type('well');
  await page.click('.field [aria-label=Emoji]');
  await page.click('dialog [role=option]:text-is("👍")');
  await isOneStep(page, 'well', 'well👍');
  await say(other, '@all ask @Quotilde');
  await act(page, message('ask'), 'quote');
  await isOneStep(page, 'well👍', 'well👍\n\n> `@all` ask `@Quotilde`\n\n');
  await page.keyboard.press('Enter');
  await other.waitForSelector(`${message('well')}:not(:has(mark)) blockquote`);
});

test('Up edits a message that is still on its way', async (context) => {
  const page = await arrive(context, 'Hasty', EN);
  await meet('haste', page);
  let [gate, open] = [Promise.resolve(), () => {}];
  await page.routeWebSocket('**/chat', (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((text) => gate.then(() => server.send(text)));
  });
  await page.reload();
  await say(page, 'hello');
  await page.waitForSelector(message('hello'));
  const slip = async (text, ...keys) => {
    await page.fill(FIELD, text);
    for (const key of ['Enter', 'ArrowUp', 'Backspace', 't', ...keys]) await page.keyboard.press(key);
  };
  gate = new Promise((resolve) => (open = resolve));
  await slip('senx', 'Enter');
  await slip('nexx', 'Enter');
  await slip('lefx', 'Escape');
  await slip('eighx');
  open();
  await holds(page, 'eight', EDITOR);
  await holds(page, '');
  for (const key of ['y', 'Enter']) await page.keyboard.press(key);
  await page.reload();
  await eventually(async () => assert.deepEqual(await texts(page), ['hello', 'sent', 'next', 'lefx', 'eighty']));

  // The sent text does not come back as a draft.
  gate = new Promise((resolve) => (open = resolve));
  await say(page, 'once');
  await page.press(FIELD, 'ArrowUp');
  await holds(page, 'once');
  await go(page, '#/');
  await gone(page, 'papo-composer');
  open();
  await go(page, '#/c/haste');
  await holds(page, '');
});

test('a call is one press away, and a phone has formatting and a preview', async (context) => {
  const port = await freePort();
  const gateway = startGateway('gateway-calls', port, { PAPO_CALL_URL: 'https://meet.example/{room}#muted' });
  context.after(() => gateway.kill());
  const at = `http://127.0.0.1:${port}`;
  await eventually(() => fetch(at));
  const phone = await arrive(context, 'Calíope', { ...PHONE, viewport: { width: 320, height: 640 } }, at);
  const without = await arrive(context, 'Callum', EN);
  await meet('standup', phone, without);
  await phone.fill(FIELD, '/');
  await phone.waitForSelector('.suggestions :text-is("/chamada")');
  await inspect(phone, 'commands');
  await phone.fill(FIELD, 'rascunho');
  for (const name of ['name=formatting', 'data-format=bold', 'name=preview', 'name=call']) await phone.tap(`[${name}]`);
  await phone.waitForSelector('.text-preview strong');
  await without.waitForSelector(message('Entre na chamada'));
  await holds(phone, '**rascunho**');
  await inspect(phone, 'formatting');
  await say(phone, '/call retro');
  await without.waitForSelector(`${message('retro')} a`);
  await act(phone, message('retro'), 'edit');
  await inspect(phone, 'formatting-editor');

  const post = (origin, service, session, keys = {}) =>
    fetch(`${origin}/api/v1/${service}`, { method: 'POST', headers: { authorization: `Bearer ${session}` }, body: JSON.stringify(keys) });
  const { session } = await (await post(at, 'login', '', { user: 'Callum', password: 'uma senha comprida' })).json();
  const rooms = [...await without.$$eval('.text a', (links) => links.map(({ href }) => href)), (await (await post(at, 'call_room', session)).json()).url];
  assert.equal(new Set(rooms).size, 3);
  for (const room of rooms) assert.match(room, /^https:\/\/meet\.example\/[\da-f]{32}#muted$/);
  assert.deepEqual([(await post(at, 'call_room', 'wrong')).status, (await post(address, 'call_room', session)).status], [401, 404]);
  assert.equal(await without.locator('[name=call]').count(), 0);
  await say(without, '/call');
  await without.waitForSelector('.error:has-text("no meeting service")');
});
