/** What people type and paste, also from the habits of other chats. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, join, PHONE, request, say, texts } from '../people.mjs';
import { arrive, gone, meet, message, openDetails, useTool } from '../stage.mjs';

const FIELD = 'papo-composer textarea';
const EN = { locale: 'en' };

/** Types a text, and presses Enter. @param {object} page @param {string} text */
async function enter(page, text) {
  await page.fill(FIELD, text);
  await page.press(FIELD, 'Enter');
}

/** Waits for a question, and answers it with a stray Enter. @param {object} page @param {string} words */
async function decline(page, words) {
  await page.waitForSelector(`dialog:has-text("${words}") :focus:text("Cancel")`);
  await page.keyboard.press('Enter');
  await gone(page, 'dialog');
}

/** @param {object} page @returns {Promise<string[]>} */
const suggested = (page) => page.locator('.suggestions .name').allTextContents();

test('commands are carried out or asked about, and never published', async (context) => {
  const [irving, jo] = [await arrive(context, 'Irving', EN), await arrive(context, 'Joy Lima', EN)];
  await arrive(context, 'Joy');
  await meet('habits', irving);
  await enter(irving, '/invite joy lima');
  await jo.waitForSelector('papo-sidebar a:has-text("habits")');
  await enter(irving, '/msg "Joy Lima" a secret');
  await irving.waitForSelector(message('a secret'));
  assert.match(irving.url(), /#\/p\/Joy%20Lima$/);
  await enter(irving, '/join #habits');
  await irving.waitForSelector('h1[title=habits]');

  await enter(irving, '/dm Nobody a secret');
  await irving.waitForSelector('papo-composer .error:has-text("Nobody is named")');
  await enter(irving, '/msg Irving a note\n/msg Joy Lima a secret');
  await irving.waitForSelector('papo-composer .error:has-text("one command at a time")');
  for (const [text, words] of [['/giphy cats', 'looks like a command'], ['s/a/b/', 'correction'], ['/msg NickServ identify hunter2', 'password']]) {
    await enter(irving, text);
    if (words === 'password') await inspect(irving, 'command');
    await decline(irving, words);
    assert.equal(await irving.inputValue(FIELD), text);
  }
  assert.ok(!(await irving.evaluate(() => JSON.stringify(localStorage))).includes('hunter2'));
  await enter(irving, '/etc is full');
  await irving.click('dialog .danger');
  for (const text of ['/usr/bin/env', '/say /msg is a command', '/shrug well', '/me wavez']) await enter(irving, text);
  await irving.waitForSelector(`${message('wavez')} em`);
  await gone(irving, '.pending');
  await enter(irving, 's/z/s/');
  await irving.click('dialog .primary');
  await enter(irving, '/topic Old habits');
  await irving.click('dialog .primary');

  await join(jo, 'habits');
  await jo.waitForSelector('.subject:text("Old habits")');
  await jo.waitForSelector(message('waves'));
  assert.deepEqual(await texts(jo), ['/etc is full', '/usr/bin/env', '/msg is a command', 'well ¯\\_(ツ)_/¯', 'waves']);
  await enter(jo, '/leave');
  await jo.click('dialog .danger');
  await gone(jo, 'papo-sidebar nav a[href="#/c/habits"]');
});

test('correcting a typo deletes nothing, and composing a word sends nothing', async (context) => {
  const [owner, ralph] = [await arrive(context, 'Lorna', EN), await arrive(context, 'Ralph', EN)];
  await meet('typos', owner, ralph);
  await say(ralph, 'it is 4711');
  await owner.waitForSelector(message('4711'));
  await owner.focus(FIELD);
  for (const key of ['ArrowUp', 'Backspace', 'e']) await owner.keyboard.press(key);
  await decline(owner, 'it is 4711');

  // Safari's order of events: the composition has ended when the key arrives.
  const confirmWord = (selector) => owner.$eval(selector, (field) =>
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 229, bubbles: true, cancelable: true })));
  await owner.fill(FIELD, '日本');
  await confirmWord(FIELD);
  assert.equal(await owner.inputValue(FIELD), '日本');
  await owner.press(FIELD, 'Enter');
  await owner.waitForSelector(message('日本'));
  for (const [open, field] of [['ArrowUp', '.editor textarea'], ['Control+k', 'dialog[open] input']]) {
    await owner.keyboard.press(open);
    await confirmWord(field);
    assert.ok(await owner.isVisible(field), field);
    await owner.keyboard.press('Escape');
  }
  assert.deepEqual(await texts(owner), ['it is 4711', '日本']);
});

test('pasted text arrives as it was, and what cannot be sent says why', async (context) => {
  const page = await arrive(context, 'Pam', { ...EN, permissions: ['clipboard-read', 'clipboard-write'] });
  await meet('pasting', page);
  const pasted = ['https://files.example/:x:/g/a_b_c', 'src/main.rs:100:5 fd00:100::1', 'C:\\new\\__init__.py <b>&amp;', 'ends in :smil', 'ends in #past'];
  for (const text of [...pasted, '\x1b[31mFAILED\x1b[0m 3 tests']) {
    await page.evaluate((text) => navigator.clipboard.writeText(text), text);
    for (const key of ['Control+v', 'Enter']) await page.press(FIELD, key);
  }
  await enter(page, 'ring\x07');
  await page.click('.error:has-text("U+0007") button');
  await page.keyboard.press('Enter');
  for (const line of ['```', '  code :x:', '```']) {
    await page.keyboard.type(line);
    await page.keyboard.press('Enter');
  }
  await page.waitForSelector(`${message('code')} pre`);
  assert.deepEqual(await texts(page), [...pasted, 'FAILED 3 tests', 'ring', '  code :x:']);

  await enter(page, 'x'.repeat(8200));
  await page.waitForSelector('.error:has-text("too long by 8 characters")');
});

test('Enter sends what was typed, unless a suggestion was chosen', async (context) => {
  const page = await arrive(context, 'Enzo', EN);
  await meet('suggesting', page);
  const typed = ['use :set', 'then press #', 'meet @'];
  for (const [text, ...keys] of [...typed.map((text) => [text]), ['a :volcano', 'Tab'], ['b :volcano', 'Enter']]) {
    await page.fill(FIELD, text);
    await page.waitForSelector('.suggestions [role=option]');
    for (const key of [...keys, 'Enter']) await page.keyboard.press(key);
  }
  await page.waitForSelector(message('b 🌋'));
  assert.deepEqual(await texts(page), [...typed, 'a 🌋', 'b 🌋']);
});

test('formatting, channels and right-to-left lines are shown as people expect', async (context) => {
  const page = await arrive(context, 'Tal', EN);
  await meet('scripts', page);
  await request(page, [{ service: 'channel', channel: 'New plans' }]);
  await page.keyboard.type('**bold** www.example.org :+1: #nothing #new');
  await page.waitForSelector('.suggestions :text("New plans")');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  // A text is formatted only once it is stored, but its channels are links before that.
  await page.waitForSelector('.text:has(strong) a[href="#/c/New%20plans"]');
  assert.deepEqual(await page.locator('.text :is(strong, a)').allTextContents(), ['bold', 'www.example.org', '#New plans']);
  assert.match((await texts(page))[0], /👍/);

  await enter(page, 'English first\nהתקנתי Papo אתמול!\n\n> ציטוט');
  await page.waitForSelector('.text blockquote[dir=rtl]');
  const [english, first, last] = await page.$eval('.text .bidi', (paragraph) => ['English', 'התקנתי', 'אתמול'].map((word) => {
    const node = [...paragraph.childNodes].find(({ data }) => data.includes(word));
    const range = new Range();
    range.setStart(node, node.data.indexOf(word));
    range.setEnd(node, node.data.indexOf(word) + 1);
    return range.getBoundingClientRect().x;
  }));
  assert.ok(english < last && last < first, 'each line has its own direction');
  await enter(page, `| host | p99 |\n|------|-----|\n| db-1 | ${'9'.repeat(200)} |`);
  await page.waitForSelector(`${message('db-1')} table`);
  await inspect(page, 'scripts');
});

test('names are offered, and the author learns of a mention that calls nobody', async (context) => {
  const [ursula, will] = [await arrive(context, 'Ursula', { ...EN, ...PHONE }), await arrive(context, 'Will', EN)];
  await arrive(context, 'Violet');
  await request(will, [{ service: 'profile', display_name: 'William Hart' }]);
  await meet('calls', ursula, will);
  await ursula.fill(FIELD, '@');
  await ursula.waitForSelector('.suggestions :text("William Hart")');
  await eventually(async () => assert.deepEqual(await suggested(ursula), ['William Hart', '@all', '@here']));
  await inspect(ursula, 'suggestions');
  await ursula.fill(FIELD, '@hart');
  await ursula.tap('.suggestions [role=option]');
  await eventually(async () => assert.equal(await ursula.inputValue(FIELD), '@Will '));

  await say(ursula, 'I will be late, Will');
  await say(ursula, '@Will, ask @Violet and @Xyz');
  await will.waitForSelector('mark:text-is("@William Hart")');
  assert.equal(await will.locator('article mark').count(), 1);
  await ursula.waitForSelector('.uncalled:has-text("Nobody here is named @Xyz")');
  await inspect(ursula, 'uncalled');
  await ursula.tap('.uncalled button:text("Add Violet")');
  await gone(ursula, '.uncalled :text("Violet")');
  await say(ursula, 'thanks, @William!');
  await will.waitForSelector(`${message('thanks')} mark`);

  await will.routeWebSocket('**/chat', (socket) => socket.connectToServer().onMessage((text) => {
    const event = JSON.parse(text);
    if (event.event === 'about') event.members += 8;
    socket.send(JSON.stringify(event));
  }));
  await will.reload();
  await will.waitForSelector('.members:text("11")');
  await enter(will, 'lunch @all');
  await decline(will, '10 people');
  await will.keyboard.press('Enter');
  await will.click('dialog .primary');
  await ursula.waitForSelector('mark:text-is("@all")');
});

test('the back key closes only the topmost dialog, and a closed dialog costs no step', async (context) => {
  const page = await arrive(context, 'Betty', { ...EN, ...PHONE });
  await go(page, '#/');
  await meet('going back', page);
  await openDetails(page, 'settings');
  await page.tap('[name=leave]');
  for (const dialog of ['dialog.small', 'dialog']) {
    await page.waitForSelector(dialog);
    await page.goBack();
    await gone(page, dialog);
  }
  assert.match(page.url(), /going%20back$/);
  await useTool(page, 'members');
  await page.tap('dialog.details header button');
  await gone(page, 'dialog');
  await page.goBack();
  await gone(page, 'papo-conversation');
});
