import assert from 'node:assert/strict';
import { test } from 'node:test';
import { boxOf, fittingName, inlineId, sizeText, summaryOf } from '../../crates/web-app/page/logic/files/display.js';
import { PART } from '../../crates/web-app/page/logic/files/transfer.js';
import { awaitedIn, unsentElsewhere } from '../../crates/web-app/page/logic/pending.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';
import { happened, posted } from './events.mjs';
import { Shelf } from './stand-ins.mjs';
import { fileOf, ID, open, refused, ROOM, stored } from './uploading.mjs';

test('an upload goes on after broken connections, from where the chat has it', async () => {
  const page = await open();
  await page.begin(fileOf('a', 3 * PART + 5), 'f1');
  const sent = [await page.part(), await page.part()];
  for (const [status, body] of [[0], [502], [429, { reason: 'rate_limited' }], [409, { reason: 'wrong_offset', received: 1.5 * PART }]]) {
    sent.push(await page.part(status, body));
    assert.equal(page.parts.length, 0, 'it waits before it tries again');
    await page.wait(5000);
  }
  while (page.parts.length) sent.push(await page.part());
  assert.deepEqual(sent.map(([, n]) => n), [0, 1, 2, 2, 2, 2, 1, 2, 3]);
  await page.answer('file', { id: 'f1', name: 'a', size: 1 });
  assert.deepEqual([page.uploads.inDraft(ID)[0].info.id, page.uploads.isBusy, page.notices], ['f1', false, []]);
});

test('a message waits for its files, later ones pass it, and it is shown all the time', async () => {
  const page = await open();
  const { client } = page;
  await page.begin(fileOf('a', 5), 'f1');
  page.send('');
  page.send('later');
  const conversation = client.store.get(ID);
  const rows = () => rowsOf(awaitedIn(conversation.feed, client.writes(conversation), 'ana'), { conversationOf: () => conversation })
    .filter(({ entry }) => entry).length;
  assert.deepEqual([rows(), page.uploads.inDraft(), unsentElsewhere(client.store, client.connection.outbox.writes).length], [2, [], 2]);
  assert.equal((await page.answer('publish', stored())).message, 'later');
  assert.deepEqual(page.open('publish'), []);
  await page.finish('f1');
  await page.answer('file', { complete: true });
  assert.deepEqual((await page.answer('publish', stored({ index: 102 }))).files, ['f1']);
  assert.deepEqual([rows(), client.drawer.keys('upload:'), page.open('cancel_upload')], [2, [], []]);
});

test('limits are said with their numbers before a byte is sent', async () => {
  const page = await open();
  for (const [size, room] of [[(100 << 20) + 1], [5000, { account_used: (1 << 30) - 2048 }], [5000, { chat_quota: 1 << 20, chat_used: 2 << 20 }]]) {
    page.uploads.add(ID, [fileOf('a', size)]);
    await page.answer('storage', { ...ROOM, ...room });
  }
  assert.deepEqual([page.open('upload'), page.failures()], [[], ['file_too_large', 'account_quota', 'chat_quota']]);
  assert.match(page.notices.join(), /at most 100\sMiB.*1\sGiB, and 2\sKiB is left.*1\sMiB, and 0\sB is left/);

  // Another upload has taken the room meanwhile.
  page.uploads.add(ID, [fileOf('a', 5000)]);
  await page.answer('storage', ROOM);
  await page.answer('upload', refused('account_quota'));
  await page.answer('storage', { ...ROOM, account_used: (1 << 30) - 7 });
  assert.match(page.notices.at(-1), /7\sB is left/);
  assert.equal(page.uploads.add(ID, Array(17).fill(fileOf('a', 1))), 1);
});

test('cancelling stops the bytes and deletes the upload, also before it has an id', async () => {
  const page = await open();
  await page.begin(fileOf('a', 3 * PART), 'f1');
  page.uploads.add(ID, [fileOf('b', 5)]);
  await page.answer('storage', ROOM);
  for (const upload of page.uploads.inDraft()) page.uploads.remove(upload);
  assert.ok(page.parts[0].signal.aborted);
  await page.part(0);
  await page.answer('upload', stored({ file: 'f2' }));
  await page.wait(10_000);
  assert.deepEqual([page.open('cancel_upload').map(({ file }) => file), page.parts, page.notices, page.client.drawer.keys('upload:')], [['f1', 'f2'], [], [], []]);
});

test('a failed file holds its message back until it is tried again, or the message returns to the draft', async () => {
  const page = await open();
  const { client, uploads } = page;
  await page.begin(fileOf('a', 5), 'f1');
  page.send('see this');
  await page.part(413);
  const [write] = client.connection.outbox.writes;
  assert.deepEqual([page.failures(uploads.inWrite(write)), uploads.isStuck(write), page.open('publish')], [['proxy_limit'], true, []]);
  uploads.retry(uploads.inWrite(write)[0]);
  assert.ok(!uploads.isStuck(write));
  client.drawer.set(`draft:${ID}`, 'typed since');
  client.held.takeBack(write);
  await page.answer('storage', ROOM);
  await page.answer('upload', stored({ file: 'f2' }));
  await page.finish('f2');
  assert.deepEqual([client.drawer.get(`draft:${ID}`), uploads.inDraft(ID)[0].id, page.open('publish')], ['see this\ntyped since', 'f2', []]);
});

test('a bucket that fails is reported, not waited out like a lost connection', async () => {
  const page = await open();
  await page.begin(fileOf('a', 5), 'f1');
  await page.part(503, { reason: 'bucket_failed' });
  assert.deepEqual(page.failures(), ['bucket_failed']);
  assert.match(page.notices.join(), /storage for files does not answer/);
});

test('a reload keeps complete files and their message, and names the interrupted ones', async () => {
  const shelf = new Shelf();
  const before = await open(shelf);
  await before.begin(fileOf('a', 5), 'f1');
  await before.finish('f1');
  before.send('kept');
  await before.begin(fileOf('b', 5), 'f2');
  assert.ok(before.uploads.isBusy);
  before.uploads.abandon();

  const page = await open(shelf);
  await page.answer('file', { complete: true });
  assert.deepEqual([page.open('publish')[0].files, page.failures()], [['f1'], ['interrupted']]);
  page.uploads.replace(page.uploads.inDraft()[0], fileOf('b', 5));
  assert.deepEqual([page.open('cancel_upload')[0].file, page.failures()], ['f2', [undefined]]);
});

test('another tab’s upload counts as interrupted only when that tab has gone silent', async () => {
  const shelf = new Shelf();
  const owner = await open(shelf);
  await owner.begin(fileOf('a', 5), 'f1');
  await owner.wait(600_000);
  const page = await open(shelf);
  page.clock.now = owner.clock.now;
  assert.deepEqual(page.failures(), [undefined]);
  page.clock.now += 100_000;
  assert.deepEqual(page.failures(), ['interrupted']);
});

test('a file that has expired in a draft is uploaded again, or else asked for', async () => {
  const shelf = new Shelf();
  const first = await open(shelf);
  await first.begin(fileOf('a', 5), 'f1');
  await first.finish('f1');
  first.send('old');
  await first.answer('file', refused('no_such_file'));
  await first.answer('storage', ROOM);
  await first.answer('upload', stored({ file: 'f2' }));
  await first.finish('f2');

  const page = await open(shelf);
  assert.equal((await page.answer('file', refused('no_such_file'))).file, 'f2');
  assert.deepEqual([page.failures(page.uploads.inWrite(page.client.connection.outbox.writes[0])), page.open('publish')], [['no_such_file'], []]);
});

test('a refused message keeps its files for another try, and deletes them when it is discarded', async () => {
  const page = await open();
  await page.begin(fileOf('a', 5), 'f1');
  await page.finish('f1');
  page.send('');
  for (const next of ['retry', 'discard']) {
    await page.answer('file', { complete: true });
    const { files, request_id } = await page.answer('publish', refused('archived'));
    assert.deepEqual([files, page.open('cancel_upload')], [['f1'], []]);
    page.client[next](request_id);
  }
  assert.deepEqual([page.open('cancel_upload')[0].file, page.uploads.inDraft()], ['f1', []]);
});

test('a picture that may tell its place waits for consent, and a thumbnail goes first', async () => {
  const page = await open();
  page.uploads.add(ID, [fileOf('a', 5, { prepared: { location: 'possible', thumbnail: fileOf('', 2) } })]);
  await page.answer('storage', ROOM);
  assert.deepEqual([page.failures(), page.open('upload')], [['location'], []]);
  page.uploads.retry(page.uploads.inDraft()[0]);
  await page.answer('storage', ROOM);
  assert.equal((await page.answer('upload', stored({ file: 't1' }))).size, 2);
  await page.part();
  assert.equal(page.open('upload')[0].thumbnail, 't1');
});

test('a screenshot does not wait behind large files', async () => {
  const page = await open();
  page.uploads.add(ID, [...['a', 'b', 'c'].map((name) => fileOf(name, 50 << 20)), fileOf('small', 5)]);
  for (let n = 0; n < 4; n++) await page.answer('storage', ROOM);
  assert.deepEqual(page.open('upload').map(({ name }) => name), ['a', 'b', 'small']);
});

test('what the released page has stored is sent, and damaged uploads never send a message without its file', async () => {
  const shelf = new Shelf();
  const write = (request_id, keys) => shelf.setItem(`papo:ana:outbox:${request_id}`,
    JSON.stringify({ request: { service: 'publish', request_id, channel: 'geral', message: request_id }, written: 1, ...keys }));
  write('released');
  write('held', { isHeld: true, uploads: ['k0'] });
  ['{', '5', '{"key":"k2"}', '{"key":"other","draft":"#a","name":"a","size":1,"added":1,"alive":1}'].forEach((value, n) => shelf.setItem(`papo:ana:upload:k${n}`, value));
  const page = await open(shelf);
  assert.equal((await page.answer('publish', stored())).message, 'released');
  assert.deepEqual([page.open('publish'), page.uploads.inDraft(), page.client.drawer.get(`draft:${ID}`)], [[], [], 'held']);
});

test('a message with only files is news, and loses them when it is deleted', async () => {
  const { client, gateway } = await open();
  const { feed } = client.store.get(ID);
  const news = [];
  client.addEventListener('news', ({ detail }) => news.push(summaryOf(detail.text, detail.files)));
  Object.assign(feed, { loaded: 'yes', older: false });
  const from = { from: 'bia', channel: 'geral', timestamp: '2026-01-01T12:00:00Z' };
  gateway.tell(posted({ index: 101, files: [{ name: 'a.png' }, { name: 'b.pdf' }], ...from }), posted({ index: 102, text: 'x', reply_to: 101, ...from }));
  assert.deepEqual([news[0], feed.entries[0].files.length], ['📎 a.png, b.pdf', 2]);
  gateway.tell(happened(103, 'delete', { target: 101, changed: [{ index: 101, user: 'bia', message: null, replies: 1 }] }));
  assert.deepEqual([feed.entries[0].deleted, feed.entries[0].files], [true, undefined]);
});

test('only pictures of a harmless size are shown inline, each in a box that its message decides', () => {
  const file = (keys) => ({ id: 'f', size: 1000, type: 'image/png', width: 800, height: 600, ...keys });
  const huge = { width: 30_000, height: 30_000 };
  assert.deepEqual([{}, huge, { ...huge, thumbnail: 't' }, { size: 90e6 }, { type: undefined }, { width: undefined }].map((keys) => inlineId(file(keys))),
    ['f', undefined, 't', undefined, undefined, 'f']);
  assert.deepEqual([{}, { width: 1, height: 1 }, { width: 100, height: 9000 }, { width: undefined }].map((keys) => Object.values(boxOf(file(keys), true))),
    [[427, 320], [48, 48], [48, 320], [300, 225]]);
});

test('names fit the chat, and sizes the language', () => {
  assert.equal(fittingName(`${'😀'.repeat(300)}.pdf`), `${'😀'.repeat(251)}.pdf`);
  assert.deepEqual([0, 1023, 1536, 100 << 20].map((size) => sizeText(size, 'pt-BR').replace('\u00a0', ' ')), ['0 B', '1.023 B', '1,5 KiB', '100 MiB']);
});
