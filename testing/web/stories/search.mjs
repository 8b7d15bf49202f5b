import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../attaching.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, LANGUAGES, logIn, PHONE, request, say } from '../people.mjs';
import { act, arrive, informed, logOut, MAIN, meet, message, PANEL, reply } from '../stage.mjs';

const FIELD = 'papo-search [name=query]';
/** The messages of other stories may be near hits. */
const EXACT_MARKS = '.hits:not(.near *) mark';
const hit = (text) => `.hits a:has-text("${text}")`;

/** Waits until the page shows exactly these texts of something. @param {object} page @param {string} selector @param {string[]} expected */
const shows = (page, selector, expected) => eventually(async () => assert.deepEqual(await page.locator(selector).allTextContents(), expected));

/** @param {object} page @param {string} query */
async function search(page, query) {
  await page.fill(FIELD, query);
  await page.press(FIELD, 'Enter');
}

test('search with the keyboard: pages, filters, a hit in its thread, the way back, and changes meanwhile', async (context) => {
  const t = LANGUAGES.en;
  const [page, other] = [await arrive(context, 'Sue', { locale: 'en' }), await arrive(context, 'Túlio Reis')];
  const channel = 'feira livre';
  await meet(channel, other, page);
  await say(other, 'Quem traz a **Jabuticaba**? <b>Não</b> a jabuticabeira');
  await act(other, message('Quem traz'), 'reply');
  await reply(other, 'Eu trago jabuticaba madura');
  await other.waitForSelector(message('madura', PANEL));
  await request(page, Array.from({ length: 21 }, (_, n) => ({ service: 'publish', channel, message: `jabuticaba ${n}` })));
  await request(other, [{ service: 'message', dst: 'Sue', message: 'Guardei JABUTICABA para você' }]);
  await page.waitForSelector('papo-sidebar a.unread:has-text("Túlio")');

  await page.keyboard.press('Control+g');
  await page.waitForSelector(`${FIELD}:focus`);
  await inspect(page, 'search-help-en-wide');
  await search(page, 'jabuticabá');
  await shows(page, '.outcome', [t.search.found(20, true)]);
  await page.waitForSelector('.hits li:first-child:has-text("Conversation with Túlio Reis") mark:text-is("JABUTICABA")');
  await page.click('[name=more]');
  await shows(page, '.outcome', [t.search.found(24, false)]);
  await shows(page, '.hits li:last-child .words', ['Quem traz a Jabuticaba? <b>Não</b> a jabuticabeira']);
  await shows(page, '.hits li:last-child mark', ['Jabuticaba']);

  await page.click('.filters [name=from]');
  await page.click('[role=option]:has-text("Túlio Reis")');
  await shows(page, '.outcome', [t.search.found(3, false)]);
  assert.equal(await page.inputValue(FIELD), 'jabuticabá from:"@Túlio Reis" ');
  await inspect(page, 'search-en-wide');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await page.waitForSelector(`${PANEL} .found:has-text("madura")`);
  await page.waitForSelector(message('Quem traz', PANEL));
  await inspect(page, 'search-context-en-wide');
  await page.goBack();
  await page.waitForSelector(`${hit('madura')}:focus`);

  await act(other, message('madura', PANEL), 'edit');
  await other.fill('.editor textarea', 'Eu trago pitanga');
  await other.click('.editor .primary');
  await act(other, message('Quem traz'), 'delete');
  await other.click('dialog .danger');
  await shows(page, '.hits .words', ['Guardei JABUTICABA para você']);

  await page.keyboard.press('Escape');
  await page.waitForSelector(`h1[title="${channel}"]`);
  await page.keyboard.press('Control+f');
  await page.waitForSelector(`${FIELD}:focus`);
  await page.keyboard.type('pitanga');
  await page.keyboard.press('Enter');
  await shows(page, '.hits .words', ['Eu trago pitanga']);
  assert.equal(await page.inputValue(FIELD), `in:"#${channel}" pitanga`);

  // Nothing that the browser keeps has the words.
  const kept = () => page.evaluate(() => JSON.stringify([location.href, document.title, history.state, { ...localStorage }, { ...sessionStorage }]));
  assert.doesNotMatch(await kept(), /pitanga/);
  await logOut(page);
  await logIn(page, 'Sue');
  await page.click('papo-sidebar .jump');
  await page.click('dialog [data-kind=search]');
  await page.waitForSelector('papo-search .empty-state');
  assert.equal(await page.inputValue(FIELD), '');
});

test('search on a phone: /buscar, file names, and what it says when it finds nothing', async (context) => {
  const t = LANGUAGES['pt-BR'];
  const page = await arrive(context, 'Umbelino', PHONE);
  let [isOffline, indexing, socket] = [false, false];
  await page.routeWebSocket('**/chat', (opened) => {
    if (isOffline) return opened.close();
    // The first one is the page's, and `meet` opens another.
    socket ??= opened;
    opened.connectToServer().onMessage((text) => opened.send(indexing ? text.replace(/"event":"(ranked_)?search"/, '$&,"indexing":42') : text));
  });
  await page.reload();
  await meet('contas', page);
  await pick(page, { 'Orçamento-tapioca.txt': Buffer.from('dez reais') });
  await page.waitForSelector('papo-composer :text("Orçamento-tapioca")');
  await say(page, `${'Uma conversa bem comprida. '.repeat(30)}我们在北京吃 tapioca. ${'E continua. '.repeat(40)}`);
  await page.waitForSelector(`${message('北京')} a.file`);

  await say(page, '/buscar orcamento 北京');
  await shows(page, EXACT_MARKS, ['北京', 'Orçamento']);
  await inspect(page, 'search-pt-phone');
  await page.tap('.hits a');
  await page.waitForSelector('.found:has-text("北京")');
  await inspect(page, 'search-context-pt-phone');
  assert.equal(await page.inputValue('textarea'), '');
  await page.tap('papo-results-bar a');
  await page.waitForSelector(hit('北京'));

  await search(page, 'tapioca de:zzz');
  await shows(page, '.outcome', [t.search.unknown([t.quoted('de:zzz')])]);
  await search(page, 'tapioca is:unread');
  await shows(page, '.outcome', [t.search.unsupported([t.quoted('is:unread')])]);
  await search(page, 'orçamentos tem:arquivo');
  await shows(page, EXACT_MARKS, ['Orçamento']);
  await search(page, 'tapioca antes:30/02/2026');
  await shows(page, '.outcome', [t.search.badDates([t.quoted('antes:30/02/2026')])]);
  await search(page, 'tapioca" OR (');
  await shows(page, '.outcome', [t.search.nothing('tapioca" OR (')]);
  await inspect(page, 'search-nothing-pt-phone');

  isOffline = indexing = true;
  await socket.close();
  await search(page, 'tapioca');
  await shows(page, '.outcome', [t.search.offline]);
  isOffline = false;
  await shows(page, EXACT_MARKS, ['tapioca', 'tapioca']);
  await shows(page, 'papo-search .warning', [t.search.indexing(42)]);
  await page.tap('.filters [name=before]');
  await page.fill('dialog input', '2020-01-01');
  await page.tap('dialog .primary');
  await shows(page, '.outcome', [t.search.nothingYet('tapioca antes:2020-01-01')]);

  await page.tap('papo-search .back');
  await page.waitForSelector('h1[title=contas]');
  await go(page, '#/');
  await page.tap('papo-bottom-bar [href="#/busca"]');
  await page.waitForSelector('.outcome:has-text("2020")');
  await page.tap('papo-bottom-bar [href="#/"]');
  await page.waitForSelector('papo-chat.at-list');
});

test('near hits follow the exact ones, text files are quoted, and the order by relevance lasts', async (context) => {
  const t = LANGUAGES.en;
  const page = await arrive(context, 'Ximena', { locale: 'en' });
  const channel = 'airfield';
  await meet(channel, page);
  await request(page, ['The zeppelin hangar is open', 'A zeppelin has landed'].map((text) => ({ service: 'publish', channel, message: text })));
  await pick(page, { 'minutes.txt': Buffer.from('Paint the <b>gondola</b> on Monday') });
  await page.waitForSelector('papo-composer :text("minutes")');
  await say(page, 'From the meeting');
  await page.waitForSelector(`${message('From the meeting')} a.file`);

  await say(page, '/search gondola');
  // The chat reads a file a moment after it was sent.
  await eventually(async () => {
    await search(page, 'gondola');
    await page.waitForSelector(`${hit('minutes.txt')} .in-file:has-text("<b>gondola</b>") mark:text-is("gondola")`, { timeout: 5000 });
  });
  await search(page, 'zepelin');
  await shows(page, '.outcome', [t.search.foundOnlyNear(2)]);
  await shows(page, '.near mark', ['zeppelin', 'zeppelin']);
  await search(page, 'zeppelin hangar');
  await shows(page, '.outcome', [t.search.found(1, false) + t.search.andNear(1)]);
  for (const key of ['ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  await page.waitForSelector(`.near ${hit('landed')}:focus`);
  await inspect(page, 'search-near-en-wide');

  const isRanked = async () => {
    await shows(page, '.outcome', [t.search.foundRanked(2)]);
    await shows(page, '.hits .words', ['The zeppelin hangar is open', 'A zeppelin has landed']);
    assert.ok(await page.isChecked('[value=relevance]'));
    assert.equal(new URL(page.url()).hash, '#/busca/relevancia');
  };
  await page.press('[name=order]:checked', 'ArrowRight');
  await isRanked();
  await page.waitForSelector('[value=relevance]:focus');
  await page.click(hit('landed'));
  await page.waitForSelector('.found');
  await page.goBack();
  await isRanked();
  await page.reload();
  await informed(page);
  await search(page, 'zeppelin hangar');
  await isRanked();
  await page.keyboard.press('Escape');
  await page.waitForSelector(`h1[title=${channel}]`);
});

test('closing a search returns to the thread, the pins or the list, with their places and drafts', async (context) => {
  const page = await arrive(context, 'Valquíria', { locale: 'en' });
  await meet('pomar', page);
  await request(page, Array.from({ length: 40 }, (_, n) => ({ service: 'publish', channel: 'pomar', message: `caju ${n}\n\nmaduro` })));
  await say(page, 'colheita');
  await act(page, message('colheita'), 'reply');
  await page.fill(`${PANEL} textarea`, 'half a reply');
  await page.fill(`${MAIN} textarea`, 'a draft');
  await page.keyboard.press('Home');

  /** Scrolls a list, searches, and expects the same rows in the same places afterwards. */
  const roundTrip = async (list, meanwhile) => {
    const sight = () => page.$eval(list, (log) => [location.hash, Math.round(log.scrollTop / 10)]);
    await page.$eval(list, (log) => new Promise((done) => {
      log.addEventListener('scroll', done, { once: true });
      log.scrollTop = 700;
    }));
    const before = await sight();
    await page.keyboard.press('Control+g');
    await page.waitForSelector(`${FIELD}:focus`);
    await meanwhile?.();
    await page.keyboard.press('Escape');
    await eventually(async () => assert.deepEqual(await sight(), before));
  };
  let targets;
  await roundTrip(`${MAIN} .log`, async () => {
    await search(page, 'cajus');
    await shows(page, '.outcome', [LANGUAGES.en.search.found(20, true)]);
    targets = await page.$$eval('.hits a', (links) => links.map(({ dataset }) => Number(dataset.index)));
    await page.click('.hits a');
    await page.waitForSelector('.found');
    await page.click('papo-results-bar a');
    await page.waitForSelector('.hits a:focus');
  });
  await page.keyboard.type('still ');
  assert.deepEqual([await page.inputValue(`${MAIN} textarea`), await page.inputValue(`${PANEL} textarea`)], ['still a draft', 'half a reply']);

  await request(page, targets.flatMap((target) => [{ service: 'pin', target }, { service: 'save', target }]));
  for (const [route, pane] of [['#/c/pomar/fixadas', PANEL], ['#/salvas', '.list-page']]) {
    await go(page, route);
    await eventually(async () => assert.equal(await page.locator(`${pane} article`).count(), targets.length));
    await roundTrip(`${pane} .log`);
  }

  await go(page, '#/canais');
  await page.fill('[name=filter]', 'pom');
  await page.keyboard.press('Control+g');
  await page.click('papo-search .close');
  assert.equal(await page.inputValue('[name=filter]'), 'pom');
});
