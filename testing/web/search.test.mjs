import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandIn } from '../../crates/web-app/page/logic/commands.js';
import { nameFilter } from '../../crates/web-app/page/logic/filters.js';
import { excerptOf, splitAtMatches } from '../../crates/web-app/page/logic/highlights.js';
import { happened } from './events.mjs';
import { Session } from './session.mjs';
import { Clock, Shelf } from './stand-ins.mjs';

const marked = (parts) => parts.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('');

test('only whole words are highlighted, and characters of scripts without spaces', () => {
  for (const [text, pieces, expected] of [
    ['casa, casamento e a casa', ['casa'], '[casa], casamento e a [casa]'],
    ['ata_final-batata.pdf', ['ata'], '[ata]_final-batata.pdf'],
    ['e\u0301pica pica', ['pica'], 'e\u0301pica [pica]'],
    ['我在北京用Rust写', ['北京', 'Rust'], '我在[北京]用[Rust]写'],
    ['bom dia bom', ['bom dia', 'dia bom', ''], '[bom dia bom]'],
    ['a.*b (x) a🎉', ['.*', '(x)', '🎉'], 'a[.*]b [(x)] a[🎉]'],
    ['', ['a'], ''],
  ]) assert.equal(marked(splitAtMatches(text, pieces)), expected);
});

test('splitting loses nothing, and an excerpt is short, shows the first match and cuts no character', () => {
  // It seeds `Math.random`.
  new Clock();
  const pick = (items) => items[Math.floor(Math.random() * items.length)];
  const noise = () => Array.from({ length: pick([0, 3, 100, 700]) }, () => pick(['a', ' ', '😀', '北', '\n', '\u0301'])).join('');
  for (let round = 0; round < 200; round++) {
    const text = `${noise()} alvo ${noise()}`;
    const parts = splitAtMatches(text, ['alvo']);
    assert.equal(parts.map(({ text }) => text).join(''), text);
    const excerpt = marked(excerptOf(parts));
    assert.ok(excerpt.includes('[alvo]') && [...excerpt].length < 330 && !/\p{Cs}/u.test(excerpt), excerpt);
  }
});

test('filters quote the names that need it, and /search is a command in both languages', () => {
  assert.deepEqual(['ana', 'Ana Lima', 'o "Zé"'].map((name) => nameFilter('de', '@', name)), ['de:@ana', 'de:"@Ana Lima"', 'de:"@o  Zé"']);
  for (const word of ['/search', '/buscar']) assert.deepEqual(commandIn(`${word} a/b*`), { kind: 'search', word, rest: 'a/b*' });
});

const hit = (index, keys) => ({ index, channel: 'geral', user: 'bia', message: `bolo ${index}`, timestamp: '2026-01-01T00:00:00Z', highlights: ['bolo'], ...keys });
const page = (indexes, keys) => ({ index: 100, messages: indexes.map((index) => hit(index)), more: false, ...keys });
const edited = (index, target, message) => happened(index, 'edit', { target, changed: [{ index: target, user: 'bia', message }] });
const shown = ({ client }) => client.search.hits.map(({ index }) => index);

async function searching(shelf) {
  const session = await Session.open(shelf);
  session.client.search.watch(true);
  session.client.search.start('bolo');
  return session;
}

/** Answers with exact hits. The ranking that may follow them finds no near ones. @returns {Promise<object>} the request */
async function answerExact(session, answer) {
  const request = await session.answer('search', answer);
  if (session.open('ranked_search').length) await session.answer('ranked_search', page([], { indexing: answer.indexing }));
  return request;
}

test('a search goes on through short pages, and only the last query counts', async () => {
  const session = await searching();
  const { search } = session.client;
  search.start(' bolo\ud800 quente ');
  await answerExact(session, page([99]));
  assert.deepEqual([shown(session), search.isLoading], [[], true]);
  assert.equal((await answerExact(session, page([], { more: true, next: 80 }))).query, 'bolo quente');
  assert.equal((await answerExact(session, page([70], { more: true, next: 60 }))).before, 80);
  await answerExact(session, page([50]));
  assert.deepEqual([shown(session), search.isLoading, search.hasMore], [[70, 50], false, false]);
});

test('hits follow deletions and edits, also those that overtake the answer', async () => {
  const session = await searching();
  session.gateway.tell(happened(101, 'delete', { target: 40, removed: [40] }));
  await answerExact(session, page([40, 30, 20, 10]));
  assert.deepEqual(shown(session), [30, 20, 10]);
  session.gateway.tell(edited(102, 30, 'torta'), edited(103, 20, 'bolo de milho'));
  assert.deepEqual(session.client.search.hits.map(({ text }) => text), ['torta', 'bolo de milho', 'bolo 10']);
  // The first check began before the second edit.
  await answerExact(session, page([20, 10], { index: 102 }));
  assert.deepEqual(session.client.search.hits.map(({ text }) => text), ['bolo de milho', 'bolo 10']);
  await answerExact(session, page([20, 10], { index: 103 }));
  assert.equal(session.open('search').length, 0);
  session.gateway.tell({ event: 'left', channel: 'geral' });
  assert.deepEqual(shown(session), []);
});

test('a hit is checked when it loses a file, whose name may have been the match', async () => {
  const session = await searching();
  const [message] = page([20]).messages;
  await answerExact(session, page([], { messages: [{ ...message, files: [{ id: 'f', name: 'bolo.txt' }] }] }));
  session.gateway.tell(happened(101, 'detach', { target: 20, changed: [{ ...message, files: [] }] }));
  assert.equal(session.open('search').length, 1);
});

test('a hit is checked when an event does not bring its message', async () => {
  for (const keys of [{ stale: true }, { changed: undefined, removed: undefined }]) {
    const session = await searching();
    await answerExact(session, page([20, 10]));
    session.gateway.tell(happened(101, 'delete', { target: 5, ...keys }));
    assert.equal(session.open('search').length, 0);
    session.gateway.tell(happened(102, 'delete', { target: 20, ...keys }));
    await answerExact(session, page([10], { index: 102 }));
    assert.deepEqual(shown(session), [10]);
  }
});

test('hits in a channel that sends no events are checked while they are on the screen, and the list does not grow by that', async () => {
  const session = await searching();
  const { search } = session.client;
  const outside = (from, count) => Array.from({ length: count }, (_, n) => hit(from - n, { channel: 'alheio' }));
  await answerExact(session, page([], { messages: outside(90, 20), more: true, next: 71 }));
  await session.wait(10_000);
  await answerExact(session, page([], { messages: outside(89, 50), more: true, next: 40 }));
  assert.deepEqual([shown(session).length, shown(session)[0], search.hasMore], [19, 89, true]);
  search.watch(false);
  await session.wait(30_000);
  assert.equal(session.open('search').length, 0);
  search.loadMore();
  assert.equal(session.open('search')[0].before, 71);
});

test('a search that failed can be repeated, and its words are neither stored nor kept after the session', async () => {
  const shelf = new Shelf();
  const session = await searching(shelf);
  const { search } = session.client;
  await answerExact(session, { event: 'answer', outcome: 'failed', reason: 'unavailable' });
  assert.equal(search.failure.reason, 'unavailable');
  search.loadMore();
  await answerExact(session, page([10], { indexing: 40 }));
  await session.wait(3000);
  await answerExact(session, page([10, 5]));
  assert.deepEqual([shown(session), search.failure, search.indexing], [[10, 5], undefined, undefined]);
  assert.ok(shelf.length > 0);
  for (let n = 0; n < shelf.length; n++) assert.doesNotMatch(shelf.getItem(shelf.key(n)), /bolo/);
  session.client.end();
  assert.deepEqual([search.query, search.hits], ['', []]);
});

test('a check keeps the order of the chat, leaves out later messages, and does not interpret where the search goes on', async () => {
  const session = await searching();
  const { search } = session.client;
  const imported = Array.from({ length: 19 }, (_, n) => 60 + n);
  await answerExact(session, page([5, ...imported], { more: true, next: 9000 }));
  search.check();
  assert.equal((await answerExact(session, page([101, 5], { index: 101, more: true, next: 1 }))).before, undefined);
  assert.equal((await answerExact(session, page([...imported, 90], { index: 101 }))).before, 1);
  assert.deepEqual(shown(session), [5, ...imported]);
  // The last hit no longer matches.
  search.check();
  await answerExact(session, page([5, ...imported.slice(0, -1), 90, 3], { index: 101, more: true, next: 7 }));
  search.loadMore();
  assert.deepEqual([shown(session).slice(-3), session.open('search')[0].before], [[77, 90, 3], 7]);
});

test('a check does not search the whole history for a hit that is gone', async () => {
  const session = await searching();
  await answerExact(session, page([90]));
  session.client.search.check();
  for (let round = 0; round < 11; round++) await answerExact(session, page([], { more: true, next: 80 - round }));
  assert.deepEqual([shown(session), session.open('search'), session.client.search.hasMore], [[], [], true]);
});

const near = ({ client }) => client.search.hits.filter(({ isNear }) => isNear).map(({ index }) => index);

test('near hits come after the last exact one, and no message comes twice', async () => {
  const session = await searching();
  const exact = Array.from({ length: 60 }, (_, n) => 90 - n);
  for (const from of [0, 20, 40]) {
    assert.deepEqual(session.open('ranked_search'), []);
    session.client.search.loadMore();
    await session.answer('search', page(exact.slice(from, from + 20), { more: from < 40, next: from }));
  }
  await session.answer('ranked_search', page([90, 7, 31, 95], { near: [7, 31, 95], cut_short: true }));
  assert.deepEqual([shown(session), near(session), session.client.search.isCutShort], [[...exact, 7, 95], [7, 95], true]);
});

test('near hits follow deletions and edits, and may change places with exact ones', async () => {
  const session = await searching();
  await session.answer('search', page([40]));
  session.gateway.tell(happened(101, 'delete', { target: 10, removed: [10] }));
  await session.answer('ranked_search', page([40, 10, 20, 30], { near: [10, 20, 30] }));
  session.gateway.tell(edited(102, 30, 'bolo exato'));
  assert.deepEqual(near(session), [20, 30]);
  await session.answer('search', page([30], { index: 102 }));
  assert.deepEqual(shown(session), [30, 20]);
  await session.answer('lookup', page([20], { index: 102 }));
  await session.answer('ranked_search', page([30, 40], { index: 102, near: [40] }));
  assert.deepEqual([shown(session), near(session)], [[30, 40], [40]]);
});

test('a ranking with hits that send no events is repeated only when one of them has changed', async () => {
  const session = await searching();
  const outside = hit(10, { channel: 'alheio' });
  await session.answer('search', page([]));
  await session.answer('ranked_search', page([], { messages: [outside], near: [10] }));
  for (const [message, rankings] of [[outside.message, 0], ['torta', 1]]) {
    await session.wait(10_000);
    await session.answer('search', page([]));
    await session.answer('lookup', page([], { messages: [{ ...outside, message }] }));
    assert.deepEqual([near(session), session.open('ranked_search').length], [[10], rankings]);
  }
});

test('exact hits stay if the ranking fails, and only the ranking is repeated', async () => {
  const session = await searching();
  const { search } = session.client;
  await session.answer('search', page([40]));
  await session.answer('ranked_search', { event: 'answer', outcome: 'failed', reason: 'unavailable' });
  assert.deepEqual([shown(session), search.failure.reason], [[40], 'unavailable']);
  search.loadMore();
  await session.wait(0);
  await session.answer('ranked_search', page([40, 50], { near: [50] }));
  assert.deepEqual([shown(session), search.failure, session.open('search')], [[40, 50], undefined, []]);
});

test('quick searches by relevance ask for one ranking at a time, and skip the outdated ones', async () => {
  const session = await searching();
  const { search } = session.client;
  search.sortBy('relevance');
  for (const query of ['bolo d', 'bolo de', 'bolo de milho']) {
    await session.wait(0);
    search.start(query);
  }
  assert.equal(session.open('ranked_search').length, 1);
  await session.answer('ranked_search', page([99]));
  assert.equal((await session.answer('ranked_search', page([10, 30, 20], { near: [10] }))).query, 'bolo de milho');
  assert.deepEqual([shown(session), near(session), session.open('ranked_search')], [[10, 30, 20], [], []]);
});

test('an excerpt outlasts a reaction, but not its file', async () => {
  const session = await searching();
  const message = hit(20, { files: [{ id: 'f', name: 'receita.txt' }] });
  const excerpts = [{ file: 'f', text: 'um bolo' }];
  await session.answer('search', page([], { messages: [{ ...message, excerpts }] }));
  session.gateway.tell(happened(101, 'react', { target: 20, changed: [message] }));
  assert.deepEqual(session.client.search.hits[0].excerpts, excerpts);
  session.gateway.tell(happened(102, 'detach', { target: 20, changed: [{ ...message, files: [] }] }));
  assert.deepEqual(session.client.search.hits[0].excerpts, []);
});
