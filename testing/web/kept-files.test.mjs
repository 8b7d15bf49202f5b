/** Files that wait on the device, the tabs that take turns with them, and what other apps share. */
import assert from 'node:assert/strict';
import { File } from 'node:buffer';
import { test } from 'node:test';
import { addToDraft, isFresh, shareOf } from '../../crates/web-app/page/logic/files/share.js';
import { PART } from '../../crates/web-app/page/logic/files/transfer.js';
import { Shelf } from './stand-ins.mjs';
import { fileOf, ID, open, refused, ROOM, stored } from './uploading.mjs';

// Node 18 has it only in a module.
globalThis.File ??= File;

/** A browser's storage and Web Locks, which its tabs share. */
class Device {
  shelf = new Shelf();
  files = new Map();
  isFull = false;
  detach = async (prepared) => prepared;
  #locks = new Map();

  /** Opens a tab. Its `crash` frees its locks, and tells the other tabs nothing. */
  async open({ hasLocks = true } = {}) {
    const table = {
      get: async (key) => this.files.get(key),
      set: async (key, value) => !this.isFull && !!this.files.set(key, { ...value }),
      delete: async (key) => this.files.delete(key),
    };
    let crash;
    const crashed = new Promise((resolve) => (crash = resolve));
    const request = (name, use) => {
      const released = Promise.resolve(this.#locks.get(name)).then(() => Promise.race([use(), crashed]));
      this.#locks.set(name, released);
      return released;
    };
    const page = await open(this.shelf, { table, detach: (prepared) => this.detach(prepared), locks: hasLocks ? { request } : undefined });
    return Object.assign(page, { crash });
  }
}

/** Replaces a page's WebSocket. */
async function reconnect(page) {
  page.gateway.break();
  await page.wait(300);
  page.gateway.accept();
  await page.wait(0);
}

test('a file is prepared and kept without the chat, and the next visit sends it', async () => {
  const device = new Device();
  const before = await device.open();
  const preview = fileOf('', 2);
  before.uploads.add(ID, [fileOf('a', 9, { prepared: { blob: fileOf('', 5), location: 'removed', preview } })]);
  assert.ok(before.uploads.isBusy);
  await before.wait(0);
  assert.deepEqual([before.uploads.isBusy, before.uploads.previewOf(before.uploads.inDraft()[0])], [false, preview]);
  before.send('the meter');
  before.crash();

  const page = await device.open();
  await page.answer('storage', ROOM);
  assert.equal((await page.answer('upload', stored({ file: 'f1' }))).size, 5, 'the original has its location');
  await page.finish('f1');
  await page.answer('file', { complete: true });
  assert.deepEqual((await page.answer('publish', stored())).files, ['f1']);
  assert.equal(device.files.size, 0);
});

test('no tab uploads a voice message before it is sent, and any tab can send it', async () => {
  const device = new Device();
  const before = await device.open();
  before.uploads.addRecording(ID, 'a.weba', fileOf('', 9), 3);
  await before.wait(0);
  before.crash();
  const page = await device.open();
  await page.idle(40_000);
  assert.deepEqual([before.open('storage'), page.open('storage'), page.failures()], [[], [], [undefined]]);
  page.send('');
  await page.wait(0);
  await page.answer('storage', ROOM);
  assert.equal((await page.answer('upload', stored({ file: 'f1' }))).name, 'a.weba');
});

test('a voice message that the device cannot keep needs its page', async () => {
  const device = Object.assign(new Device(), { isFull: true });
  const page = await device.open();
  page.uploads.addRecording(ID, 'a.weba', fileOf('', 9), 3);
  await page.wait(0);
  assert.deepEqual([page.uploads.isBusy, page.failures(), (await device.open()).failures()], [true, [undefined], ['evicted']]);
});

test('another tab leaves an upload alone, and continues it as soon as its tab has crashed', async () => {
  const device = new Device();
  const owner = await device.open();
  await owner.begin(fileOf('a', 3 * PART, { prepared: { thumbnail: fileOf('', 2) } }), 't1');
  await owner.part();
  await owner.answer('upload', stored({ file: 'f1' }));
  const page = await device.open();
  assert.deepEqual(page.open('file'), []);
  owner.crash();
  await page.wait(0);
  await page.answer('file', { name: 'a', size: 3 * PART, received: 1.5 * PART });
  assert.deepEqual([await page.part(), page.open('upload'), page.open('cancel_upload')], [['f1', 1], [], []]);
});

test('without locks a silent tab is replaced, and it gives way when it wakes up', async () => {
  const device = new Device();
  const frozen = await device.open({ hasLocks: false });
  await frozen.begin(fileOf('a', 5, { prepared: { thumbnail: fileOf('', 2) } }), 't1');
  const page = await device.open({ hasLocks: false });
  await page.idle(20_000);
  assert.deepEqual(page.open('file'), []);
  await page.idle(20_000);
  await page.answer('file', { name: 'thumbnail', size: 2, received: 2 });
  assert.equal(page.open('upload')[0].thumbnail, 't1');
  frozen.uploads.sync();
  assert.deepEqual([frozen.parts[0].signal.aborted, frozen.open('cancel_upload')], [true, []]);
});

test('an upload that has expired begins again: halfway, in a draft, or after its message was let go', async () => {
  const device = new Device();
  const before = await device.open();
  await before.begin(fileOf('a', 5), 'f1');
  await before.part(404, { reason: 'no_such_file' });
  await before.answer('upload', stored({ file: 'f2' }));
  await before.finish('f2');

  const page = await device.open();
  const uploadAgain = async (id) => {
    await page.answer('file', refused('no_such_file'));
    await page.answer('storage', ROOM);
    await page.answer('upload', stored({ file: id }));
    await page.finish(id);
    await page.answer('file', { complete: true });
  };
  page.send('old');
  await uploadAgain('f3');
  await page.answer('publish', refused('no_such_file'));
  await page.answer('file', refused('no_such_file'));
  await uploadAgain('f4');
  assert.deepEqual((await page.answer('publish', stored())).files, ['f4']);
  assert.deepEqual([page.client.connection.outbox.writes, page.notices], [[], []]);
});

test('a kept picture that may tell its place still waits for consent after the page was closed', async () => {
  const device = new Device();
  const before = await device.open();
  before.uploads.add(ID, [fileOf('a', 5, { prepared: { location: 'possible' } })]);
  await before.wait(0);
  before.crash();
  const page = await device.open();
  assert.deepEqual([page.failures(), page.open('storage')], [['location'], []]);
  page.uploads.retry(page.uploads.inDraft()[0]);
  await page.wait(0);
  await page.answer('storage', ROOM);
  assert.equal(page.open('upload').length, 1);
});

test('what exceeds a bound or is refused by the browser needs its tab, and removing a file erases it', async () => {
  const device = new Device();
  const page = await device.open();
  page.uploads.add(ID, [fileOf('large', (100 << 20) + 1), ...Array(6).fill(fileOf('a', 90 << 20))]);
  await page.wait(0);
  device.isFull = true;
  page.uploads.add(ID, [fileOf('small', 5)]);
  await page.wait(0);
  assert.deepEqual(page.uploads.inDraft().map((upload) => page.uploads.jobOf(upload).isRefused), [true, false, false, false, false, false, true, true]);
  assert.deepEqual([page.uploads.isBusy, device.files.size], [true, 5]);
  for (const upload of page.uploads.inDraft()) page.uploads.remove(upload);
  assert.equal(device.files.size, 0);
});

test('nothing is stored of a file that is removed while it is copied, or whose user logs out then', async () => {
  for (const end of [({ uploads }) => uploads.remove(uploads.inDraft()[0]), ({ client }) => client.forget()]) {
    const device = new Device();
    let finish;
    device.detach = (prepared) => new Promise((resolve) => (finish = () => resolve(prepared)));
    const page = await device.open();
    page.uploads.add(ID, [fileOf('a', 5)]);
    await page.wait(0);
    end(page);
    finish();
    await page.wait(0);
    assert.equal(device.files.size, 0);
  }
});

test('a file that the browser has evicted is asked for', async () => {
  const device = new Device();
  const before = await device.open();
  await before.begin(fileOf('a', 5), 'f1');
  before.crash();
  device.files.clear();
  const page = await device.open();
  assert.deepEqual([page.failures(), page.uploads.hasBytes(page.uploads.inDraft()[0])], [['evicted'], false]);
});

test('messages that have waited for the network keep their order, but not for ever', async () => {
  for (const isSlow of [false, true]) {
    const page = await new Device().open();
    page.gateway.break();
    page.uploads.add(ID, [fileOf('a', 5)]);
    page.send('first');
    page.send('second');
    await page.wait(300);
    page.gateway.accept();
    await page.wait(0);
    assert.deepEqual(page.open('publish'), []);
    await page.answer('storage', ROOM);
    await page.answer('upload', stored({ file: 'f1' }));
    if (isSlow) await page.idle(30_000);
    else await page.finish('f1').then(() => page.answer('file', { complete: true }));
    assert.equal(page.open('publish')[0].message, isSlow ? 'second' : 'first');
  }
});

test('a silent part is sent again once the WebSocket is replaced, and a slow one gets ever more time', async () => {
  const page = await new Device().open();
  await page.begin(fileOf('a', 5), 'f1');
  await page.idle(5000);
  assert.ok(!page.parts[0].signal.aborted, 'the WebSocket answers, so the network is the same');
  await reconnect(page);
  assert.ok(page.parts[0].signal.aborted);
  await page.part(0);
  await page.wait(300);
  await reconnect(page);
  await page.idle(4000);
  assert.ok(!page.parts[0].signal.aborted);
  page.parts[0].sent(1);
  await page.idle(10_000);
  assert.ok(!page.parts[0].signal.aborted, 'it has moved since the WebSocket was replaced');
});

const formOf = (texts, files = []) => ({ get: (name) => texts[name] ?? null, getAll: () => files });

test('a share says everything once', () => {
  const url = 'https://example.org/papo';
  const cases = [
    [{ title: 'News', text: url, url }, `News\n${url}`],
    [{ title: 'News', text: `"News": ${url}.`, url }, `"News": ${url}.`],
    [{ title: 'papo', text: `${url}/2`, url }, `papo\n${url}/2\n${url}`],
    [{ title: 'a.jpg', text: ' one\r\ntwo ' }, 'one\ntwo'],
  ];
  for (const [texts, text] of cases) assert.equal(shareOf(formOf(texts, [fileOf('a.jpg', 5)])).text, text);
  assert.equal(shareOf(formOf({ text: ' ' }, [fileOf('', 0), 'no file'])), undefined);
});

test('a share is bounded, expires, and is added to a draft without being sent', async () => {
  const page = await new Device().open();
  const large = shareOf(formOf({ text: 'x'.repeat(100_001) }, [fileOf('a', 400 << 20), fileOf('b', 400 << 20), fileOf('c', 5)]));
  assert.deepEqual([large.text, large.files.map(({ name }) => name), large.leftOut], ['', ['text.txt', 'a', 'c'], 1]);

  const share = shareOf(formOf({ text: 'shared' }, Array(21).fill(fileOf('a', 5))));
  page.client.drawer.set(`draft:${ID}`, 'typed');
  assert.equal(addToDraft(page.client, ID, share), 1);
  assert.deepEqual([page.client.drawer.get(`draft:${ID}`), page.uploads.inDraft(ID).length, page.client.connection.outbox.writes], ['typed\nshared', 20, []]);
  assert.ok(isFresh(share));
  page.clock.now += 15 * 60_000;
  assert.ok(!isFresh(share));
});
