import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { catalogOf, findEmoji, inTone } from '../../crates/web-app/page/logic/emoji.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';
import { complete, FIT, fold, NameQuery, nearly, search, searchLoosely } from '../../crates/web-app/page/logic/text.js';

test('the page folds and finds names as the servidor does', () => {
  const { folded, fits } = JSON.parse(readFileSync(new URL('names.json', import.meta.url), 'utf8'));
  for (const [name, expected] of folded) assert.equal(fold(name), expected, name);
  for (const [typed, name, expected] of fits) {
    const query = new NameQuery(typed);
    const fit = Math.min(query.fit(name), query.nearFit(name));
    assert.equal(fit, expected ? FIT[expected[0].toLowerCase() + expected.slice(1)] : Infinity, `${typed} for ${name}`);
  }
});

test('the best of several names counts, and a text field offers nothing that Enter should send', () => {
  const people = [['mari', 'Mariana Souza'], ['bela', 'Anabela Souza'], ['ams', 'Ana Maria Souza'], ['ana.souza'], ['as', 'Ana Souza']];
  const found = (find, typed) => find(people, typed, (names) => names).map(([user]) => user);
  assert.deepEqual(found(search, 'ana souza'), ['as', 'ams', 'ana.souza', 'bela', 'mari']);
  assert.deepEqual(found(complete, 'ana souza'), ['as', 'ams', 'ana.souza', 'bela']);
  assert.deepEqual(['souza so', 'ana?', 'ana !'].flatMap((typed) => found(complete, typed)), []);
});

test('search ignores accents, and prefers beginnings', () => {
  const names = ['Maria João', 'Angela', 'joão', 'anjo'];
  assert.deepEqual(search(names, 'JOAO', (name) => name), ['joão', 'Maria João']);
  assert.deepEqual(search(names, 'jo', (name) => name), ['joão', 'Maria João', 'anjo']);
});

test('a slip in a name is forgiven, and two in a long one', () => {
  const names = ['engineering', 'team-design', 'João Gonçalves', 'ana', 'ops', 'marketing', 'marketplace'];
  const similarTo = (typed) => nearly(names, typed, (name) => name);
  for (const typed of ['enginering', 'engnieering', 'enginneering', 'emgineering', 'egni', 'enginerng']) assert.deepEqual(similarTo(typed), ['engineering']);
  for (const typed of ['desing', 'team design', 'teamdesign']) assert.deepEqual(similarTo(typed), ['team-design']);
  assert.deepEqual(['goncalvez', 'aan', 'marketpa'].map(similarTo), [['João Gonçalves'], ['ana'], ['marketplace', 'marketing']]);
  assert.deepEqual(['', 'op', 'ups', 'invoice', 'dasing'].flatMap(similarTo), []);
  assert.deepEqual(searchLoosely(names, 'marketi', (name) => name), ['marketing']);
});

test('emoji are found by their Portuguese word, their code or their name, in any skin tone', () => {
  const catalog = catalogOf([
    ['💘', 'heart with arrow', 'smileys', ['cupid'], []],
    ['❤️', 'red heart', 'smileys', ['heart'], []],
    ['👍', 'thumbs up', 'people', ['+1', 'thumbsup'], ['👍🏻', '👍🏽']],
  ]);
  const find = (typed) => findEmoji(catalog, typed).map((item) => inTone(item, '🏽')).join('');
  assert.equal(find('arrow heart'), '💘');
  assert.deepEqual(['CORACAO', ':heart:', 'joinha', '+1', 'arrow', 'nada'].map(find), ['❤️', '❤️💘', '👍🏽', '👍🏽', '💘', '']);
});

test('messages are grouped by author, until something else happens', () => {
  const entry = (index, from, minute, keys) =>
    ({ index, from, own: from === 'ana', text: '.', timestamp: new Date(2026, 0, 1, 12, minute).toISOString(), ...keys });
  const entries = [entry(1, 'Bia', 0), entry(2, 'Bia', 1), entry(3, 'Bia', 20), entry(4, 'Caio', 21),
    entry(5, 'Caio', 22, { service: 'subject', subject: 'férias' }), entry(6, 'Caio', 23)];
  const rows = rowsOf(entries, { line: 3, conversationOf: () => ({ threads: new Map() }) });
  assert.deepEqual(rows.map((row) => (row.type === 'message' ? row.first : row.type)), ['day', true, false, true, 'line', true, 'event', true]);
});
