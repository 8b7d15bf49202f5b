/** Today's page opens what the page of release 2a59ace stored in Chromium. `testing/releases/2a59ace/README.md` describes it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { UnfinishedEdits } from '../../crates/web-app/page/logic/edits.js';
import { draftOf } from '../../crates/web-app/page/logic/files/held.js';
import { mostUsed, toggleReaction } from '../../crates/web-app/page/logic/reactions.js';
import { titleOf } from '../../crates/web-app/page/logic/store.js';
import { Session } from './session.mjs';
import { installBrowser, storedBrowser, USER } from './stored-browser.mjs';

const { browser: BROWSER, stored, storage } = storedBrowser('2a59ace');
const HOUR = 3600_000;

/** Opens the page some time after the release's page was closed. @param {number} [later] in milliseconds */
async function open(later = HOUR) {
  const page = new Session(storage(), undefined, USER);
  page.clock.now = BROWSER.time + later;
  page.gateway.tell({ event: 'login', user: USER }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 1000 });
  await page.wait(0);
  return page;
}

test('the page resumes where that of 2a59ace stopped, with its conversations and counts', async () => {
  const { gateway, client } = await open();
  assert.equal(gateway.socket.sent[0].positions, stored('state')[0].positions);
  assert.deepEqual([client.store.list().people.map(titleOf), client.waiting()], [['Bia Lima'], 1]);
  assert.deepEqual(client.drawer.keys().filter((key) => client.drawer.get(key) === undefined), [], 'these count as damaged');
});

test('the drafts and the unfinished edit of 2a59ace are kept', async () => {
  const { drawer } = (await open()).client;
  const lastMessage = stored('state')[0].conversations['#geral'].last;
  assert.deepEqual([undefined, lastMessage].map((thread) => drawer.get(`draft:${draftOf('#geral', thread)}`)), ['rascunho', 'rascunho de resposta']);
  assert.deepEqual([...new UnfinishedEdits(drawer, '#geral').texts.values()], ['edição por terminar']);
});

test('the writes that waited in 2a59ace are sent once, under their ids and with their file', async () => {
  const page = await open();
  const [withFile, plain] = stored('outbox').sort((a, b) => a.written - b.written).map(({ request }) => request);
  const [{ id: file }] = stored('upload');
  assert.equal((await page.answer('receipt')).of, plain.request_id, 'it may have arrived');
  assert.deepEqual(await page.answer('publish', { event: 'answer', outcome: 'stored', index: 1001 }), plain);
  assert.equal((await page.answer('file')).file, file);
  assert.deepEqual(await page.answer('publish', { event: 'answer', outcome: 'stored', index: 1002 }), { ...withFile, files: [file] });
  assert.deepEqual([page.open('publish'), page.client.drawer.keys('outbox:')], [[], []]);
});

test('a write that 2a59ace sent two days ago is kept, but not repeated', async () => {
  const page = await open(48 * HOUR);
  await page.answer('receipt', { event: 'answer', outcome: 'refused', reason: 'denied' });
  const { request, failure } = page.client.connection.outbox.writes.at(-1);
  assert.deepEqual([request.message, failure, page.open('publish')], ['na fila', { reason: 'expired' }, []]);
});

test('the sidebar, the level of notifications and the emoji of 2a59ace are kept', async () => {
  const { client } = await open();
  const { arrangement } = client.preferences;
  const [{ id, name }] = arrangement.sections;
  const channel = client.store.get('#geral');
  assert.deepEqual([name, arrangement.isFolded(String(id)), arrangement.of(channel).section], ['Trabalho', true, id]);
  assert.equal(client.preferences.levelOf(channel), 'all');
  assert.ok(mostUsed(client.drawer).includes('🍕'));
  assert.equal(toggleReaction({ index: 1 }, '👍', client)[0].emoji, '👍🏽');
});

test('the theme of 2a59ace is kept', async () => {
  installBrowser(storage());
  const { settings } = await import('../../crates/web-app/page/settings.js');
  assert.equal(settings.theme, 'dark');
});
