/** The page opens from the device's copy, and the copy is erased when it must be. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importMessages } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { network } from '../network.mjs';
import { eventually, go, LANGUAGES, logIn, request, say, settled, texts } from '../people.mjs';
import { act, address, arrive, arriveAsAdmin, chooseAtName, comeBack, conclude, gone, informed, meet, message, PANEL, SCREENS } from '../stage.mjs';
import { holds, lacks, stored, storedText } from '../storage.mjs';

/** Registers somebody behind a network of their own, and waits until the page's files are on the device. */
async function travel(context, user, options) {
  const net = await network(address);
  context.after(net.close);
  const page = await arrive(context, user, options, net.address);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await eventually(async () => assert.ok(await page.evaluate(async () => !!(await caches.match(location.origin + location.pathname)))));
  return { net, page };
}

/** The texts that the account has as unread in Activity. */
const unreadCalls = (page) => page.evaluate(async () => {
  const { messages } = await document.querySelector('papo-chat').client.connection.ask('activity', { unread: true });
  return messages.map((one) => one.message);
});

for (const [n, screen] of SCREENS.entries()) {
  const t = LANGUAGES[screen.locale];

  test(`the page opens without a network, and erases at the next contact what is gone (${screen.locale})`, async (context) => {
    const [user, colleague, channel, secret] = [`Olga${n}`, `Otto${n}`, `metro${n}`, `sigilo${n}`];
    const { net, page } = await travel(context, user, screen);
    const other = await arrive(context, colleague);
    await meet(channel, other, page);
    await request(other, [{ service: 'channel', channel: secret, private: true }]);
    await request(other, [{ service: 'invite', channel: secret, user }]);
    await request(other, [
      { service: 'publish', channel: secret, message: 'O preço é salgado' },
      { service: 'message', dst: user, message: 'Almoço ao meio-dia?' },
      { service: 'publish', channel, message: 'A senha é abacaxi' },
      { service: 'publish', channel, message: 'A reunião é na **sala 12**' },
    ], 1);
    for (const text of ['abacaxi', 'salgado', 'Almoço']) await holds(page, text);
    await page.fill('textarea', 'Meu rascunho');

    net.cut();
    await page.reload();
    await page.waitForSelector(`${message('sala 12')} strong`);
    await page.waitForSelector(`.connection:has-text("${t.status.offline}"):has-text("${t.offline.asOf('|').split('|')[0]}")`);
    assert.equal(await page.inputValue('textarea'), 'Meu rascunho');
    await inspect(page, `offline-${screen.locale}`);
    await act(page, message('sala 12'), 'reply');
    await page.waitForSelector(message('sala 12', PANEL));
    await inspect(page, `offline-thread-${screen.locale}`);
    await go(page, '#/');
    await page.waitForSelector(`papo-sidebar a:has-text("${secret}")`);
    await inspect(page, `offline-home-${screen.locale}`);
    await go(page, '#/salvas');
    await page.waitForSelector(`text=${t.offline.notHere}`);
    await go(page, `#/p/${colleague}`);
    await settled(page, 'Almoço');
    await say(page, 'Pode ser');

    const target = await other.evaluate(() => {
      const { store } = document.querySelector('papo-chat').client;
      return store.get(store.shown).feed.entries.find(({ text }) => text?.includes('abacaxi')).index;
    });
    await request(other, [{ service: 'delete', channel, target }, { service: 'remove', channel: secret, user }]);
    await request(other, [{ service: 'message', dst: user, message: 'Ou à uma?' }]);
    net.restore();
    await settled(page, 'Pode ser');
    await page.waitForSelector('.connection:empty', { state: 'attached' });
    await eventually(async () => assert.deepEqual(await texts(page), ['Almoço ao meio-dia?', 'Ou à uma?', 'Pode ser']));
    for (const text of ['abacaxi', 'salgado']) await lacks(page, text);
    for (const text of ['sala 12', 'Meu rascunho']) await holds(page, text);

    net.silence();
    await chooseAtName(page, 'logout');
    await page.waitForSelector(`dialog:has-text("${t.settings.unsent(1)}")`);
    await conclude(page);
    await page.waitForSelector('papo-login');
    assert.deepEqual((await stored(page)).database, []);
    await lacks(page, channel);
    net.cut();
    await page.reload();
    await page.waitForSelector('.unreachable');
  });
}

for (const [n, screen] of SCREENS.entries()) {
  const t = LANGUAGES[screen.locale];

  test(`what calls somebody can be read without a network, and stays read (${screen.locale})`, async (context) => {
    const [user, channel] = [`Oriana${n}`, `portaria${n}`];
    const { net, page } = await travel(context, user, screen);
    const other = await arrive(context, `Ovídio${n}`);
    await meet(channel, other, page);
    await say(page, 'Como entro no prédio?');
    await settled(other, 'Como entro');
    await act(other, message('Como entro'), 'reply');
    const reply_to = await other.waitForFunction(() => document.querySelector('papo-chat').client.store.panel?.thread).then((root) => root.jsonValue());
    await request(other, [
      { service: 'publish', channel, reply_to, message: `@${user} o código é jabuticaba` },
      { service: 'message', dst: user, message: 'Pode vir às cinco?' },
    ], 1);
    for (const text of ['jabuticaba', 'às cinco']) await holds(page, text);
    const counts = (reader, count) => eventually(async () => assert.match(await reader.title(), new RegExp(`^\\(${count}\\)`)));
    await counts(page, 2);

    net.cut();
    await page.reload();
    await go(page, '#/novidades');
    await page.waitForSelector(`papo-activity:has-text("${t.offline.partial}"):has-text("às cinco")`);
    await inspect(page, `offline-activity-${screen.locale}`);
    await page.click(`papo-activity .origin:has-text("${channel}")`);
    await page.waitForSelector(message('jabuticaba', PANEL));
    await counts(page, 1);
    await inspect(page, `offline-call-${screen.locale}`);
    await go(page, `#/c/${channel}`);
    await page.reload();
    await counts(page, 1);

    await request(other, [{ service: 'publish', channel, reply_to, message: 'Mudou de novo' }]);
    net.restore();
    await counts(page, 2);
    await eventually(async () => assert.deepEqual(await unreadCalls(page), ['Mudou de novo', 'Pode vir às cinco?']));
  });
}

test('a closed page sends what waits once and in order, and a refused text comes back', async (context) => {
  const { net, page } = await travel(context, 'Odair');
  const other = await arrive(context, 'Olinda');
  await meet('provisório', other, page);
  await meet('estação', other, page);
  await request(other, [{ service: 'message', dst: 'Odair', message: 'Já chegou?' }]);
  await holds(page, 'Já chegou?');
  // The worker sends no marker beyond the counts, which arrive after the message.
  await page.waitForFunction(() => document.querySelector('papo-chat').client.store.get('@Olinda').report.listed.length);
  net.cut();
  await page.reload();
  await say(page, 'Primeira');
  await go(page, '#/c/provisório');
  await page.waitForSelector('h1:has-text("provisório")');
  await say(page, 'Só para o canal antigo');
  await go(page, '#/p/Olinda');
  await settled(page, 'Já chegou?');
  await holds(page, '"reads":[{');
  await go(page, '#/c/estação');
  await page.waitForSelector('h1:has-text("estação")');
  await say(page, 'Segunda');
  await eventually(async () => assert.match(JSON.stringify((await stored(page)).database), /Segunda/));
  await page.goto('about:blank');
  await request(other, [{ service: 'delete_channel', channel: 'provisório' }]);
  await request(other, [{ service: 'channel', channel: 'provisório' }]);

  net.restore();
  await settled(other, 'Segunda');
  const desk = await comeBack(context, 'Odair');
  await eventually(async () => assert.deepEqual(await unreadCalls(desk), []));
  await page.goto(`${net.address}/#/c/estação`);
  await eventually(async () => {
    const writes = await page.evaluate(() => document.querySelector('papo-chat').client.connection.outbox.writes);
    assert.deepEqual(writes.map((write) => [write.request.message, write.failure?.reason]), [['Só para o canal antigo', 'channel_replaced']]);
  });
  await page.waitForSelector('papo-unsent.has-failed');
  for (const reader of [page, other]) await eventually(async () => assert.deepEqual(await texts(reader), ['Primeira', 'Segunda']));
});

test('a browser that cannot send in the background says so, and is asked to keep what waits', async (context) => {
  const screen = SCREENS.at(-1);
  const { net, page } = await travel(context, 'Osmar', screen);
  await meet('balsa', page);
  await page.addInitScript(() => {
    delete window.SyncManager;
    navigator.storage.persist = async () => (window.isPersistent = true);
  });
  await page.reload();
  await informed(page);
  net.cut();
  await say(page, 'Estou atravessando');
  await page.waitForSelector(`.connection:has-text("${LANGUAGES[screen.locale].offline.mustBeOpen}")`);
  await page.waitForFunction(() => window.isPersistent);
  await inspect(page, 'offline-must-be-open');
});

test('a session that has ended takes the copy along, but leaves the drafts to their author', async (context) => {
  const { net, page } = await travel(context, 'Odete');
  await meet('plantão-noturno', page);
  await say(page, 'Só para mim');
  await holds(page, '"text":"Só para mim"');
  await page.fill('textarea', 'Um começo');
  await page.goto('about:blank');
  const desk = await comeBack(context, 'Odete');
  await desk.evaluate(() => fetch('session?all', { method: 'DELETE' }));

  await page.goto(net.address);
  await page.waitForSelector('papo-login');
  await lacks(page, 'Só para mim');
  assert.deepEqual((await storedText(page)).match(/\w*.{2}plantão-noturno/g).sort(), ['draft:#plantão-noturno', 'origin:#plantão-noturno']);
  await logIn(page, 'Odete');
  await go(page, '#/c/plantão-noturno');
  await settled(page, 'Só para mim');
  assert.equal(await page.inputValue('textarea'), 'Um começo');
});

test('somebody who takes the name of a deleted account gets nothing that it has left in the browser', async (context) => {
  const { net, page } = await travel(context, 'Orlando');
  const admin = await arriveAsAdmin(context, 'Otília');
  await meet('guarita', admin, page);
  net.cut();
  await say(page, 'Do primeiro Orlando');
  await page.fill('textarea', 'Um segredo');
  await page.goto('about:blank');
  await request(admin, [{ service: 'forget', user: 'Orlando' }]);
  await meet('garagem', await arrive(context, 'Orlando'));

  net.restore();
  await page.goto(net.address);
  await logIn(page, 'Orlando');
  await holds(page, 'garagem');
  for (const text of ['Do primeiro', 'Um segredo']) await lacks(page, text);
  assert.deepEqual(await texts(admin), []);
});

test('a device forgets what its user may no longer see as a guest, and the whole copy after a deactivation', async (context) => {
  // Osvaldo shares no channel with Olívia, so no signal would tell her page of a later registration.
  await arrive(context, 'Osvaldo');
  const { net, page } = await travel(context, 'Olívia');
  const admin = await arriveAsAdmin(context, 'Onofre');
  await meet('diretoria-geral', admin, page);
  await say(admin, 'Vamos vender a fábrica');
  await meet('canteiro', admin, page);
  await say(admin, 'O cimento chegou');
  for (const text of ['fábrica', 'cimento', 'Osvaldo']) await holds(page, text);
  net.cut();
  await say(page, 'Vou buscar');
  await page.goto('about:blank');
  await request(admin, [{ service: 'guest', user: 'Olívia' }, { service: 'remove', channel: 'diretoria-geral', user: 'Olívia' }], 1);

  net.restore();
  await page.goto(`${net.address}/#/c/canteiro`);
  for (const reader of [page, admin]) await settled(reader, 'Vou buscar');
  for (const text of ['fábrica', 'diretoria-geral', 'Osvaldo']) await lacks(page, text);
  await holds(page, '"text":"Vou buscar"');
  net.cut();
  await page.reload();
  await settled(page, 'O cimento chegou');
  await say(page, 'Falta areia');
  await request(admin, [{ service: 'deactivate', user: 'Olívia' }]);

  net.restore();
  await page.waitForSelector('papo-login');
  await lacks(page, 'cimento');
  await holds(page, 'Falta areia');
  assert.deepEqual(await texts(admin), ['O cimento chegou', 'Vou buscar']);
});

test('messages that expire while the page is closed leave the copy, without a visit to their channel', async (context) => {
  const [user, channel] = ['Ondina', 'arquivo-morto'];
  const { net, page } = await travel(context, user);
  const owner = await arrive(context, 'Otávio');
  await meet(channel, owner, page);
  await importMessages([{ user, channel, message: 'Balanço antigo', timestamp: '2020-01-01T12:00:00Z' }]);
  await say(owner, 'Balanço novo');
  await meet('antessala', page);
  for (const text of ['Balanço antigo', 'Balanço novo']) await holds(page, text);
  await owner.waitForSelector(message('Balanço antigo'));
  await page.goto('about:blank');
  await request(owner, [{ service: 'retention', channel, days: 30 }]);
  await gone(owner, message('Balanço antigo'));

  await page.goto(`${net.address}/#/c/antessala`);
  await lacks(page, 'Balanço antigo');
  await holds(page, 'Balanço novo');
});

test('an administrator turns the copies off', async (context) => {
  const { net, page } = await travel(context, 'Oscar');
  const admin = await arriveAsAdmin(context, 'Ofélia');
  await meet('caixa-forte', page);
  await say(page, 'A combinação');
  await holds(page, '"text":"A combinação"');
  try {
    await request(admin, [{ service: 'device_copies', off: true }]);
    await eventually(async () => assert.deepEqual((await stored(page)).database, []));
    net.cut();
    await page.reload();
    await page.waitForSelector('.unreachable');
  } finally {
    await request(admin, [{ service: 'device_copies', off: false }]);
  }
});

const BROKEN_DATABASES = {
  forbidden: () => Object.defineProperty(window, 'indexedDB', { get: () => { throw new DOMException('no', 'SecurityError'); } }),
  silent: () => (IDBFactory.prototype.open = () => ({})),
  full: () => (IDBObjectStore.prototype.put = () => { throw new DOMException('full', 'QuotaExceededError'); }),
};

test('the page works where the browser\'s database does not', async (context) => {
  const first = await arrive(context, 'Olavo');
  await meet('sem-espaço', first);
  for (const [kind, breakIt] of Object.entries(BROKEN_DATABASES)) {
    const page = await first.context().newPage();
    page.on('pageerror', (error) => assert.fail(error));
    await page.addInitScript(breakIt);
    await page.goto(first.url());
    await informed(page);
    await say(page, kind);
    await settled(page, kind);
    await gone(page, '.connection:not(:empty)');
    await page.close();
  }
});
