/** Tries the page in Chromium, on a chat whose parts are killed meanwhile. `testing/web/run` starts it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from './chat.mjs';
import { inspect } from './inspect.mjs';
import { enter, fetched, go, join, LANGUAGES, open, PHONE, request, say, settled, texts, WIDE } from './people.mjs';
import { address, arrive, browser, comeBack, logOut, openSettings, useTool } from './stage.mjs';
// This story needs a chat that nobody has used.
import './stories/newcomers.mjs';
import './stories/messages.mjs';
import './stories/unread.mjs';
import './stories/noticed.mjs';
import './stories/guests.mjs';
import './stories/restored.mjs';
import './stories/upgrades.mjs';
import './stories/caches.mjs';

const CHANNEL = 'Equipe de campo';

let ana, caio;

/** Presses Tab until something has the focus. */
async function tabTo(page, selector) {
  await page.waitForSelector(selector);
  for (let n = 0; n < 40; n++) {
    if (await page.evaluate((selector) => document.activeElement.matches(selector), selector)) return;
    await page.keyboard.press('Tab');
  }
  assert.fail(`the keyboard does not get to ${selector}`);
}

test('the keyboard alone registers somebody, creates a channel, talks and deletes', async () => {
  ana = await open(browser, address);
  const { keyboard } = ana;
  const press = async (selector) => {
    await tabTo(ana, selector);
    await keyboard.press('Enter');
  };
  await press('.others .link');
  await tabTo(ana, '[name=user]');
  await keyboard.type('Ana');
  await tabTo(ana, '[name=password]');
  await keyboard.type('uma senha comprida');
  await keyboard.press('Enter');
  await ana.waitForSelector('papo-sidebar');
  await press('[aria-label="Buscar ou criar canais"]');
  await keyboard.type(CHANNEL);
  await ana.waitForSelector(`[role=option]:has-text("${CHANNEL}")`);
  await keyboard.press('Enter');
  await ana.waitForSelector('dialog [name=channel]');
  await keyboard.press('Enter');
  await ana.waitForSelector('papo-composer textarea:focus');
  for (const text of ['Bom dia!', 'Isto foi um engano']) {
    await keyboard.type(text);
    await keyboard.press('Enter');
    await settled(ana, text);
  }
  await keyboard.press('Shift+ArrowUp');
  await keyboard.press('Delete');
  await ana.waitForSelector('dialog:has-text("um engano") :focus:text("Cancelar")');
  await press('dialog .danger');
  await ana.waitForSelector('article:has-text("um engano")', { state: 'detached' });
  assert.deepEqual(await texts(ana), ['Bom dia!']);
});

test('two people talk while both gateways and the coordinator are killed: nothing is lost or doubled, in one order', async () => {
  caio = await enter(browser, address, 'Caio', PHONE);
  await join(caio, CHANNEL);
  const people = { ana, caio };
  const connections = { ana: 0, caio: 0 };
  for (const [name, page] of Object.entries(people)) page.on('websocket', () => (connections[name] += 1));
  let count = 0;
  const talk = async () => {
    for (let n = 0; n < 4; n++, count++) for (const [name, page] of Object.entries(people)) await say(page, `${name} ${count}.`);
  };
  const heard = async () => {
    for (const page of [ana, caio]) for (const name in people) await settled(page, `${name} ${count - 1}.`);
  };
  for (const kill of Object.values(chat.faults)) {
    await talk();
    kill();
    await talk();
    await heard();
  }
  for (const [name, times] of Object.entries(connections)) assert.ok(times > 0, `${name} never lost a gateway`);

  const live = await texts(ana);
  for (const name in people) {
    assert.deepEqual(live.filter((text) => text.startsWith(name)), Array.from({ length: count }, (_, n) => `${name} ${n}.`));
  }
  assert.deepEqual(await texts(caio), live, 'both see one order');
  await ana.reload();
  await fetched(ana);
  await heard();
  const stored = await texts(ana);
  assert.deepEqual(stored, live.slice(-stored.length), 'and so does who comes later');
});

test('a message that was written without a connection survives a reload, and arrives once', async () => {
  let isOffline = true;
  await caio.routeWebSocket(/\/chat$/, (socket) => (isOffline ? socket.close() : socket.connectToServer()));
  await caio.reload();
  await say(caio, 'Escrita num túnel');
  await caio.waitForSelector('.pending');
  await caio.reload();
  await caio.waitForSelector('.pending:has-text("túnel")');
  isOffline = false;
  for (const page of [caio, ana]) await settled(page, 'túnel');
  assert.equal((await texts(ana)).filter((text) => text.includes('túnel')).length, 1);
});

test('who looks elsewhere sees who calls, and where the new messages begin', async () => {
  await go(ana, '#/');
  await say(caio, '@Ana, você vem?');
  await ana.waitForSelector(`papo-sidebar a.unread[title="${CHANNEL}"] .calls:has-text("1")`);
  assert.match(await ana.title(), /^\(1\)/);
  await ana.keyboard.press('Control+k');
  await ana.keyboard.type(CHANNEL.toUpperCase());
  await ana.keyboard.press('Enter');
  await ana.waitForSelector('.line');
  await ana.waitForSelector('mark');
  await ana.waitForFunction(() => !document.title.startsWith('('));
});

test('what people write is never markup', async () => {
  const text = '<img src=x onerror=alert(1)> <b>não</b> javascript:alert(1)';
  await say(ana, text);
  await settled(caio, 'não');
  assert.ok((await texts(caio)).includes(text));
});

test('a new browser knows which channels are private', async (context) => {
  await request(ana, [{ service: 'channel', channel: 'Surpresa', private: true }]);
  const page = await comeBack(context, 'Ana');
  await page.waitForSelector('papo-sidebar a:has-text("Surpresa") [data-icon=lock]');
  await page.waitForSelector(`papo-sidebar a:has-text("${CHANNEL}") [data-icon=hash]`);
});

test('two tabs of one person agree on the channels, and on the end of the session', async (context) => {
  const one = await arrive(context, 'Davi');
  const two = await one.context().newPage();
  await two.goto(address);
  await two.waitForSelector('papo-sidebar');
  await one.bringToFront();
  await join(one, CHANNEL);
  await two.waitForSelector(`papo-sidebar a:has-text("${CHANNEL}")`);
  await logOutCleanly(one);
});

/** Logs out, which leaves nothing of the user in the browser. */
async function logOutCleanly(page) {
  await logOut(page);
  for (const tab of page.context().pages()) await tab.waitForSelector('papo-login');
  // A save that was put off must not bring anything back.
  await page.waitForTimeout(1000);
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);
}

test('on a phone, one sees the list or a conversation', async () => {
  await caio.tap('.back');
  await caio.waitForSelector('papo-timeline', { state: 'detached' });
  await caio.tap(`papo-sidebar a:has-text("${CHANNEL}")`);
  await caio.waitForSelector('papo-timeline');
  assert.ok(!(await caio.isVisible('papo-sidebar')));
  await caio.goBack();
  await caio.waitForSelector('papo-sidebar');
});

test('the text stays in place for somebody who waits at the top for the oldest page', async (context) => {
  const page = await arrive(context, 'Otília');
  await request(page, Array.from({ length: 80 }, (_, n) => ({ service: 'message', dst: 'Otília', message: `nota ${n}` })));
  let release;
  const released = new Promise((done) => (release = done));
  await page.routeWebSocket('**/chat', (socket) => {
    const gateway = socket.connectToServer();
    socket.onMessage(async (text) => {
      if (JSON.parse(text).before) await released;
      gateway.send(text);
    });
  });
  await page.reload();
  await go(page, '#/p/Otília');
  await fetched(page);
  await page.$eval('.log', (log) => (log.scrollTop = 0));
  await page.waitForSelector('.to-newest');
  const row = await page.locator('article').nth(3).elementHandle();
  const before = await row.boundingBox();
  release();
  await page.waitForSelector('.intro[data-kind=begin]');
  const moved = (await row.boundingBox()).y - before.y;
  assert.ok(Math.abs(moved) < 3, `the text has moved by ${moved} px`);
});

test('thousands of messages scroll smoothly, and stay in their places', { timeout: 300_000 }, async (context) => {
  const [channel, count] = ['Conversa comprida', 3000];
  const text = (n) => `${n} ${'e mais uma linha\n'.repeat(n % 4)}${'palavra '.repeat((n * 7) % 40)}`;
  await request(ana, [{ service: 'channel', channel }]);
  await request(ana, Array.from({ length: count }, (_, n) => ({ service: 'publish', channel, message: text(n) })));
  await join(ana, channel);
  await fetched(ana);
  await ana.waitForSelector('article');
  const newest = (await texts(ana)).at(-1);

  const debug = await ana.context().newCDPSession(ana);
  await debug.send('Performance.enable', { timeDomain: 'threadTicks' });
  const { frames, jump, drawn, most, intro } = await ana.evaluate(scrollToBeginning);
  const { metrics } = await debug.send('Performance.getMetrics');
  const { TaskDuration, LayoutCount } = Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  // The time depends on the machine, so it is only printed. The amount of work does not.
  context.diagnostic(`${((TaskDuration * 1000) / frames).toFixed(1)} ms a frame, ${drawn} rows drawn, ${LayoutCount} layouts`);
  assert.equal(intro, 'begin', 'a page of the history could not be read');
  assert.ok(jump < 3, `the messages jumped by ${jump} pixels`);
  assert.ok(most <= 240, `${most} messages had elements at once`);
  assert.ok(Math.abs(drawn - count) < count / 10, `${drawn} rows were drawn for ${count} messages`);
  assert.ok(LayoutCount < count / 3, `${LayoutCount} layouts for ${count} messages`);

  // On the way down, rows are removed at the top. The others are not touched, or they would lose the focus and be read aloud again.
  const [first, last] = [await ana.$('article'), (await ana.$$('article')).at(-1)];
  await last.focus();
  await ana.waitForFunction((first) => !first.isConnected, first);
  assert.ok(await last.evaluate((last) => last === document.activeElement), 'the message lost the focus');
  await ana.keyboard.press('Escape');
  await ana.waitForFunction((text) => [...document.querySelectorAll('article .text')].at(-1)?.textContent === text, newest);
});

/** Scrolls up by half a screen in each frame. Returns how far a message was off its place, and how much was drawn. */
async function scrollToBeginning() {
  const log = document.querySelector('.log');
  const intro = document.querySelector('.intro').dataset;
  const end = (row) => row.getBoundingClientRect().bottom;
  const isDone = () => intro.kind === 'failed' || (log.scrollTop === 0 && intro.kind === 'begin');
  let [frames, jump, drawn, most] = [0, 0, 0, 0];
  const countRows = (changes) => changes.forEach(({ addedNodes }) => (drawn += addedNodes.length));
  new MutationObserver(countRows).observe(log.querySelector('.rows'), { childList: true });
  for (; !isDone(); frames++) {
    const rows = [...log.querySelectorAll('article')];
    const row = rows.find((row) => end(row) > 100);
    const expected = end(row) + Math.min(400, log.scrollTop);
    log.scrollTop -= 400;
    await new Promise(requestAnimationFrame);
    jump = Math.max(jump, Math.abs(end(row) - expected));
    most = Math.max(most, rows.length);
  }
  return { frames, jump, drawn, most, intro: intro.kind };
}

test('an administrator removes somebody from the chat', async (context) => {
  const admin = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, 'Dona Rosa');
  context.after(() => admin.context().close());
  await go(admin, '#/p/Caio');
  await admin.click('header [name=manage]');
  await admin.click('dialog [name=remove]');
  await admin.click('dialog .buttons .danger');
  await caio.waitForSelector('papo-login');
});

test('a page reloads into another version with its draft and its outbox, even if a file is missing at first', async () => {
  // The worker would have the file.
  const page = await enter(browser, address, 'Nina', { serviceWorkers: 'block' });
  let isHeld = true;
  await page.routeWebSocket('**/chat', (socket) => {
    const gateway = socket.connectToServer();
    socket.onMessage((text) => (isHeld && text.includes('na fila')) || gateway.send(text));
  });
  await page.clock.install();
  await page.reload();
  await go(page, '#/p/Nina');
  await say(page, 'na fila');
  await page.fill('textarea', 'um rascunho');
  const version = await page.evaluate(async () => (await fetch('/version')).text());
  assert.equal(await page.getAttribute('meta[name=papo-version]', 'content'), version);

  await page.route('**/version', (route) => route.fulfill({ body: 'another' }));
  await page.route('**/assets/app-*.js', (route) => route.fulfill({ status: 404 }), { times: 1 });
  page.once('load', () => (isHeld = false));
  for (const deadline = Date.now() + 60_000; isHeld;) {
    assert.ok(Date.now() < deadline, 'the page does not reload');
    // This fails if the page is reloading.
    await page.clock.fastForward(5000).catch(() => {});
  }
  await settled(page, 'na fila');
  assert.deepEqual([await texts(page), await page.inputValue('textarea')], [['na fila'], 'um rascunho']);
  await page.context().close();
});

for (const locale of ['pt-BR', 'en']) {
  for (const [size, options] of Object.entries({ wide: WIDE, phone: PHONE })) {
    test(`axe finds nothing: ${locale}, ${size}, light and dark`, async (context) => {
      const invitation = `${address}/#convite=${chat.inviteAdmin()}`;
      const page = await enter(browser, invitation, `Bia ${locale} ${size}`, { ...options, locale });
      context.after(() => page.context().close());
      const shown = (name) => inspect(page, `${name}-${locale}-${size}`);
      await shown('list');
      await join(page, CHANNEL);
      await page.waitForSelector('article');
      await shown('channel');
      await useTool(page, 'members');
      await page.waitForSelector('papo-members [data-user]');
      await shown('about');
      for (const [keys, name] of [['Control+k', 'switcher'], ['Control+/', 'help']]) {
        await page.keyboard.press('Escape');
        await page.keyboard.press(keys);
        await shown(name);
      }
      await page.keyboard.press('Escape');
      await go(page, '#/servidores');
      await page.waitForSelector('.health-others li:nth-child(2) .role');
      await shown('cluster');
      await openSettings(page, 'profile');
      await shown('settings');
      await page.keyboard.press('Escape');
      await logOutCleanly(page);
      await shown('login');
    });
  }
}
