/** Today's page and worker open what a release stored in Chromium. From f5c4fc9 on, each release has stored the same story. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { UnfinishedEdits } from '../../crates/web-app/page/logic/edits.js';
import { draftOf } from '../../crates/web-app/page/logic/files/held.js';
import { isFresh, SHARE } from '../../crates/web-app/page/logic/files/share.js';
import { mostUsed } from '../../crates/web-app/page/logic/reactions.js';
import { titleOf } from '../../crates/web-app/page/logic/store.js';
import { Session } from './session.mjs';
import { Clock, Gateway } from './stand-ins.mjs';
import { cachesOf, indexedDbOf, installBrowser, storedBrowser, USER } from './stored-browser.mjs';
import { ROOM, stored as confirmed } from './uploading.mjs';
import { runWorker } from './worker-script.mjs';

/**
 * Adds the tests of one release. The page's modules read the browser's globals when they are loaded, so each release needs its own file.
 * @param {string} release its commit @param {number} waiting how many unread messages are meant for the user
 */
export async function testStoredPage(release, waiting) {
  const { browser, stored, storage } = storedBrowser(release);
  /** The time of all tests. A share waits for only 15 minutes. */
  const NOW = browser.time + 10 * 60_000;

  installBrowser(storage(), indexedDbOf(browser.indexedDB));
  const { deviceOf, loadCopy } = await import('../../crates/web-app/page/device-copy.js');
  const { fileToolsOf, shares } = await import('../../crates/web-app/page/kept-files.js');
  const { settings } = await import('../../crates/web-app/page/settings.js');

  /** Opens the page with a connection. @param {object} [fileTools] */
  async function open(fileTools) {
    const page = new Session(storage(), fileTools, USER);
    // A jump of the session's own clock would run its repeating timers through all the years between.
    page.clock = new Clock();
    page.clock.now = NOW;
    page.gateway.tell({ event: 'login', user: USER }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 1000 });
    await page.wait(0);
    return page;
  }

  /** Opens the page from the device's copy, and shows `geral`. */
  async function openOffline() {
    new Clock().now = NOW;
    const rows = await loadCopy(Promise.resolve());
    assert.ok(rows, 'the copy counts as missing or damaged');
    const device = deviceOf(() => rows.chat.session, rows);
    const client = new Client({ user: USER, admin: false, connect: new Gateway().connect, shelf: window.localStorage, device });
    client.show('#geral');
    return client;
  }

  /** Starts the worker without a network, and returns its listeners. @param {object} [registration] @param {object} [globals] */
  function startWorker(registration, globals) {
    const listeners = {};
    runWorker({
      self: {
        registration: { scope: browser.address, ...registration },
        clients: { matchAll: async () => [] },
        addEventListener: (name, listener) => (listeners[name] = listener),
      },
      location: new URL('worker.js', browser.address),
      caches: cachesOf(browser.caches),
      fetch: () => Promise.reject(new TypeError('offline')),
      setTimeout: (run, pause) => pause || run(),
      Notification: { permission: 'granted', prototype: {} },
      console, crypto, Response, URL, ...globals,
    });
    return listeners;
  }

  test(`the page resumes where that of ${release} stopped, with its conversations, counts and choices`, async () => {
    const { gateway, client } = await open();
    assert.equal(gateway.socket.sent[0].positions, stored('state')[0].positions);
    assert.deepEqual([client.store.list().people.map(titleOf), client.waiting()], [['Bia Lima'], waiting]);
    assert.deepEqual(client.drawer.keys().filter((key) => client.drawer.get(key) === undefined), [], 'these count as damaged');
    const { arrangement } = client.preferences;
    assert.deepEqual(arrangement.sections.map(({ id, name }) => [name, arrangement.isFolded(String(id))]), [['Trabalho', true]]);
    assert.deepEqual([client.preferences.levelOf(client.store.get('#geral')), settings.theme], ['all', 'dark']);
    assert.ok(mostUsed(client.drawer).includes('🍕'));
  });

  test(`without a network the page shows the copy of ${release}, with the drafts and the unfinished edit`, async () => {
    const client = await openOffline();
    const { copy, drawer, store, team } = client;
    assert.deepEqual([copy.isShown, team.name, client.may(store.get('#geral'), 'post')], [true, 'Oficina', true]);
    const root = store.get('#geral').feed.entries.find(({ text }) => text === 'bom dia, @bia');
    assert.deepEqual([root.replies, root.reactions['👍']], [2, ['bia']]);
    assert.deepEqual([undefined, root.index].map((thread) => drawer.get(`draft:${draftOf('#geral', thread)}`)), ['rascunho', 'rascunho de resposta']);
    assert.deepEqual([...new UnfinishedEdits(drawer, '#geral').texts.values()], ['edição por terminar']);
    client.show('@bia');
    assert.deepEqual(store.get('@bia').feed.entries.map(({ text }) => text), ['oi, paula', 'chegou por push']);
  });

  test(`the actions that waited in ${release} are sent once, in order, under their ids and with the kept file`, async () => {
    let receive;
    const uploaded = new Promise((resolve) => (receive = resolve));
    const put = async (_, offset, bytes) => {
      receive(Buffer.from(bytes).toString());
      return { status: 200, body: { received: offset + bytes.byteLength } };
    };
    const page = await open({ ...fileToolsOf(USER), put, locks: { request: async (_, use) => use() } });
    const writes = stored('outbox').sort((a, b) => a.written - b.written);
    const requests = writes.map(({ request }) => request);
    assert.deepEqual(requests.map(({ service }) => service), ['publish', 'react', 'save', 'react', 'schedule', 'publish']);
    const withFile = requests.pop();
    assert.equal((await page.answer('receipt')).of, requests[0].request_id, 'the first one may have arrived');
    for (const [n, request] of requests.entries()) {
      // The page makes sure that the index still names the same message.
      if (request.target) await page.answer('lookup', { messages: [{ index: request.target, link: writes[n].link }], removed: [] });
      while (page.open('saved').length) await page.answer('saved', { messages: [], all: [] });
      assert.deepEqual(await page.answer(request.service, confirmed({ index: 1001 + n })), request);
    }

    await page.answer('storage', ROOM);
    assert.equal((await page.answer('upload', confirmed({ index: 1010, file: 'f1' }))).name, 'anexo.txt');
    assert.equal(await uploaded, 'sem conexão\n');
    await page.wait(0);
    await page.answer('file', { id: 'f1', name: 'anexo.txt', size: 13 });
    await page.answer('file', { complete: true });
    assert.deepEqual(await page.answer('publish', confirmed({ index: 1011 })), { ...withFile, files: ['f1'] });
    assert.deepEqual([requests.flatMap(({ service }) => page.open(service)), page.client.drawer.keys('outbox:')], [[], []]);
  });

  test(`what another app shared to ${release} still waits`, async () => {
    new Clock().now = NOW;
    const share = await shares.get(SHARE);
    assert.ok(isFresh(share));
    assert.deepEqual([share.text, share.files.map(({ name }) => name)], ['de outro aplicativo', ['partilha.txt']]);
  });

  test(`without a network the worker serves the files that ${release} kept`, async () => {
    const worker = startWorker();
    for (const [path, mode, content] of [['', 'navigate', /name="papo-version"/], ['icon.svg', 'cors', /^<svg/]]) {
      const request = { url: browser.address + path, method: 'GET', mode };
      const response = await new Promise((respondWith) => worker.fetch({ request, respondWith, waitUntil() {} }));
      assert.match(await response.text(), content);
    }
  });

  test(`a message that rang in ${release} does not ring again`, async () => {
    const rings = [];
    const worker = startWorker({ getNotifications: async () => [], showNotification: async (_, { silent }) => rings.push(!silent) });
    const { last } = stored('state')[0].conversations['@bia'];
    for (const index of [last, last + 1]) {
      await new Promise((waitUntil) => worker.push({ notification: { title: 'Bia Lima', data: { index, user: USER } }, waitUntil }));
    }
    assert.deepEqual(rings, [false, true]);
  });

  test(`the worker renews the subscription of the person who subscribed in ${release}, in her language`, async () => {
    const languages = [];
    class WebSocket {
      constructor() {
        queueMicrotask(() => this.onopen());
      }
      send(text) {
        const { service, request_id, language } = JSON.parse(text);
        if (service === 'subscribe') languages.push(language);
        const answer = { resume: { event: 'login', user: USER }, push: { event: 'push', key: 'key' }, subscribe: confirmed() }[service];
        this.onmessage({ data: JSON.stringify({ request_id, ...answer }) });
      }
      close() {}
    }
    const worker = startWorker({ pushManager: { subscribe: async () => ({ toJSON: () => ({ endpoint: 'new' }) }) } }, { WebSocket });
    await new Promise((waitUntil) => worker.pushsubscriptionchange({ waitUntil }));
    assert.deepEqual(languages, ['pt-BR']);
  });
  return { browser, stored, startWorker };
}
