/**
 * A new team's first day, in a chat that nobody has used: the main flows of the page. `testing/web/run first-day` starts it in Chromium and
 * in German, `firefox` in Firefox, and `webkit` in WebKitGTK. It uses only what `webkit.mjs` has of Playwright.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import * as chat from './chat.mjs';
import { launchFirefox } from './firefox.mjs';
import { findViolations } from './inspect.mjs';
import { checkCaret } from './markup.mjs';
import { act, enter, eventually, fetched, go, launch, open, request, require, say, texts } from './people.mjs';
import { launchWebKit } from './webkit.mjs';

const { ENGINE = 'Chromium', SCREENSHOTS } = process.env;
const LAUNCHERS = { Chromium: launch, Firefox: launchFirefox, WebKit: launchWebKit };
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
/** The other drivers cannot set the browser's language. */
const BROWSER = ENGINE === 'Chromium' ? { locale: 'de-DE' } : {};
const MAIN = 'papo-conversation > div';
const PANEL = 'papo-panel';
const FIELD = `${MAIN} papo-composer textarea`;

let address, browser, ana, bia;
before(async () => {
  address = await chat.start();
  browser = await LAUNCHERS[ENGINE]();
});
after(async () => {
  await browser?.close();
  chat.stop();
});

/** WebKit's driver takes none, since it may hang over a screenshot. @param {object | undefined} page @param {string} name */
const photograph = (page, name) => SCREENSHOTS && page?.screenshot?.({ path: `${SCREENSHOTS}/first-day-${ENGINE}-${name}.png` });

/** Each step builds on those before it, so the rest is skipped after a failure. */
let hasFailed = false;

/** @param {string} name @param {() => Promise<void>} play */
const step = (name, play) => test(`${name}, in ${ENGINE}`, async (context) => {
  if (hasFailed) return context.skip();
  try {
    await play();
  } catch (error) {
    hasFailed = true;
    await photograph(ana, 'failure-ana');
    await photograph(bia, 'failure-bia');
    throw error;
  }
});

/** @param {string} text @param {string} [pane] @returns {string} the selector of a stored message */
const message = (text, pane = MAIN) => `${pane} article:not(.pending):has(.text:has-text("${text}"))`;

/** @param {object} page @param {string} selector */
const gone = (page, selector) => page.waitForSelector(selector, { state: 'detached' });

/** In Firefox, `:focus` matches only in the window that is in front. @param {object} page @param {string} selector */
const focused = (page, selector) => page.waitForFunction((wanted) => document.activeElement.matches(wanted), selector);

/** Fails if axe finds anything, or the page is too wide. Unlike `inspect`, it needs no debugger of Chromium. @param {object} page @param {string} name */
async function audit(page, name) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  const found = await page.evaluate(findViolations);
  await photograph(page, name);
  assert.deepEqual(found, [], name);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
}

/** Goes to a conversation by the switcher. @param {object} page @param {string} name */
async function jumpTo(page, name) {
  await page.keyboard.press('Control+k');
  await page.fill('dialog input', name);
  await page.click(`dialog [role=option]:not([data-kind=search]):has-text("${name}")`);
  await page.waitForSelector(`h1:has-text("${name}")`);
}

step('the setup link leads to a team, and its invitation to a colleague', async () => {
  const [invitation] = /#convite=\S+/.exec(chat.operate('setup'));
  ana = await open(browser, `${address}/${invitation}`, BROWSER);
  await ana.fill('[name=user]', 'Ana');
  await ana.fill('[name=password]', 'uma senha comprida');
  await ana.keyboard.press('Enter');
  await ana.fill('[name=team-name]', 'Obras Lima');
  await ana.fill('[name=channel]', 'equipe');
  await audit(ana, 'setup');
  await ana.keyboard.press('Enter');
  await ana.click('.local-link summary');
  const link = await ana.inputValue('[name=invitation]');
  await audit(ana, 'invitation');
  await ana.click('[name=finish]');
  await say(ana, 'Boas-vindas!');
  await ana.waitForSelector(message('Boas-vindas!'));

  bia = await enter(browser, link, 'Bia', BROWSER);
  if (BROWSER.locale) await bia.waitForSelector('html[lang=de] papo-sidebar :text-is("Kanäle")');
  await bia.waitForSelector(message('Boas-vindas!'));
  await bia.waitForSelector('[name=team-menu]:has-text("Obras Lima")');
});

step('a mention is completed, and a message is edited', async () => {
  await ana.click(FIELD);
  await ana.keyboard.type('@Bi');
  await ana.waitForSelector('.suggestions [role=option]:has-text("Bia")');
  await ana.keyboard.press('Tab');
  await ana.keyboard.type('você vem');
  await ana.keyboard.press('Enter');
  await ana.waitForSelector(`${message('você vem')} .mention`);
  await ana.keyboard.press('ArrowUp');
  await focused(ana, '.editor textarea');
  await ana.keyboard.type(' hoje?');
  await ana.keyboard.press('Enter');
  await bia.waitForSelector(`${message('você vem hoje?')} mark`);
});

step('formatting is set by a key, undone, and shown', async () => {
  await bia.click(FIELD);
  await bia.keyboard.type('plano');
  await bia.keyboard.press('Control+a');
  await bia.keyboard.press('Control+b');
  await eventually(async () => assert.equal(await bia.inputValue(FIELD), '**plano**'));
  // The browser that WebKit's driver starts has no key for undoing.
  await bia.evaluate(() => document.execCommand('undo'));
  assert.equal(await bia.inputValue(FIELD), 'plano');
  // Firefox's driver would type each line's end as Enter.
  await request(bia, [{ service: 'publish', channel: 'equipe', message: 'O **plano**\n\n| a | b |\n|-|-|\n| 1 | 2 |\n\n```js\nlet a = 1;\n```' }]);
  await ana.waitForSelector(`${message('O plano')}:has(strong):has(table):has(pre)`);
});

step('a list continues, and the field shows formatting where its caret is', async () => {
  await bia.fill(FIELD, '');
  await bia.keyboard.type('1. *feito*');
  await bia.keyboard.press('Shift+Enter');
  await eventually(async () => assert.equal(await bia.inputValue(FIELD), '1. *feito*\n2. '));
  await bia.waitForSelector('.styled [data-kinds=emphasis]:has-text("feito")');
  await bia.evaluate(() => document.execCommand('undo'));
  assert.equal(await bia.inputValue(FIELD), '1. *feito*');
  await checkCaret(bia, FIELD);
  await audit(bia, 'typing');
  await bia.fill(FIELD, '');
});

step('a thread gets a reply, and a message a reaction', async () => {
  await act(bia, message('você vem hoje?'), 'reply');
  await bia.fill(`${PANEL} textarea`, 'Vou, sim');
  await bia.keyboard.press('Enter');
  await bia.waitForSelector(message('Vou, sim', PANEL));
  await audit(bia, 'thread');
  await ana.waitForSelector(`${message('você vem hoje?')} .replies .faces`);

  await act(ana, message('Boas-vindas!'), 'react');
  await ana.fill('dialog input', 'flamingo');
  await ana.click('dialog [role=option]:has-text("🦩")');
  await bia.waitForSelector('.reaction:has-text("🦩1")');
});

step('the menu of a message has no horizontal scroll bar, and sets a reminder', async () => {
  await act(ana, message('O plano'), 'more');
  await ana.waitForSelector('.popup [data-action=remind]');
  await audit(ana, 'menu');
  const scrolling = await ana.$$eval('.popup, .popup *', (elements) => elements
    .filter((element) => element.scrollWidth > element.clientWidth && ['auto', 'scroll'].includes(getComputedStyle(element).overflowX))
    .map(({ className }) => className));
  assert.deepEqual(scrolling, []);
  await ana.click('.popup [data-action=remind]');
  await ana.click('dialog [type=submit]');
  await ana.waitForSelector(`${message('O plano')} .saved-mark`);
});

step('a picture is dropped, sent and viewed, and Back closes the viewer', async () => {
  await ana.$$eval(FIELD, async ([field]) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 2400, height: 1200 });
    const pen = canvas.getContext('2d');
    pen.fillStyle = 'teal';
    pen.fillRect(0, 0, 1800, 900);
    const picture = await new Promise((done) => canvas.toBlob(done, 'image/jpeg'));
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([picture], 'obra.jpg', { type: 'image/jpeg' }));
    field.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await say(ana, 'A obra');
  await bia.click(`${message('A obra')} [data-state=shown]`);
  await bia.waitForSelector('dialog.viewer img');
  await bia.evaluate(() => history.back());
  await gone(bia, 'dialog');
});

step('a private message arrives, and messages and a draft outlast a reload', async () => {
  await jumpTo(bia, 'Ana');
  await say(bia, 'Só entre nós');
  await bia.waitForSelector(message('Só entre nós'));
  await ana.waitForSelector('papo-sidebar a.unread:has-text("Bia")');

  await ana.fill(FIELD, 'meia ideia');
  await ana.reload();
  await fetched(ana);
  await ana.waitForSelector(`${message('Boas-vindas!')} .reaction[aria-pressed=true]`);
  assert.deepEqual((await texts(ana)).slice(0, 2), ['Boas-vindas!', '@Bia você vem hoje?']);
  assert.equal(await ana.inputValue(FIELD), 'meia ideia');
  await audit(ana, 'channel');
  await ana.click('papo-sidebar a.unread:has-text("Bia")');
  await ana.waitForSelector(message('Só entre nós'));
});

step('Activity and a search lead to a message', async () => {
  await go(bia, '#/novidades');
  await bia.waitForSelector('papo-activity article:has-text("você vem hoje?")');
  await audit(bia, 'activity');
  await bia.keyboard.press('Control+g');
  await focused(bia, 'papo-search [name=query]');
  await bia.keyboard.type('vindas');
  await bia.keyboard.press('Enter');
  await bia.click('.hits li:has-text("Boas-vindas!") a');
  await bia.waitForSelector('.found:has-text("Boas-vindas!")');
});

step('older messages load without moving the text, and the day line leads to the beginning', async () => {
  const lines = Array.from({ length: 150 }, (_, n) => ({ service: 'publish', channel: 'diário', message: `linha ${n}.` }));
  const requests = [{ service: 'channel', channel: 'diário' }, { service: 'join', channel: 'diário' }, ...lines];
  await request(ana, requests.reverse(), 1);
  await ana.reload();
  await ana.click('papo-sidebar a:has-text("diário")');
  await ana.waitForSelector(message('linha 149.'));
  await fetched(ana);
  // A conversation that is still being laid out returns to its end.
  await eventually(async () => assert.ok(await ana.$$eval(`${MAIN} .log`, async ([log]) => {
    log.scrollTop -= 300;
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    return log.scrollHeight - log.clientHeight - log.scrollTop > 200;
  })));
  const { key, top, count } = await ana.$$eval(`${MAIN} .log`, ([log]) => {
    log.scrollTop = 0;
    const rows = log.querySelectorAll('article');
    return { key: rows[3].dataset.key, top: rows[3].getBoundingClientRect().top, count: rows.length };
  });
  await ana.waitForFunction((before) => document.querySelectorAll('.log article').length > before, count);
  const now = await ana.$$eval(`[data-key="${key}"]`, ([row]) => row.getBoundingClientRect().top);
  assert.ok(Math.abs(now - top) < 40, `the text has moved by ${now - top} px`);
  await ana.click(`${MAIN} .day button`);
  await ana.click('.popup [data-action=beginning]');
  await eventually(async () => assert.ok(await ana.$$eval(message('linha 0.'), ([row]) => row.getBoundingClientRect().top > 0)));
});

step('the settings and the health of the cluster open, and the page fits a narrow window', async () => {
  await ana.click('papo-sidebar .self');
  await ana.click('.popup [data-action=settings]');
  await ana.waitForSelector('dialog [role=tab]');
  await audit(ana, 'settings');
  await ana.keyboard.press('Escape');
  await gone(ana, 'dialog');
  await go(ana, '#/administracao/saude');
  await ana.waitForSelector('.health-node[data-role=coordinator]');
  await audit(ana, 'health');

  await ana.setViewportSize({ width: 500, height: 800 });
  await go(ana, '#/');
  await ana.waitForSelector('papo-bottom-bar');
  await ana.click('papo-sidebar a:has-text("diário")');
  await ana.waitForSelector(FIELD);
  await audit(ana, 'narrow');
});
