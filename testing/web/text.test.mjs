import assert from 'node:assert/strict';
import { test } from 'node:test';
import { catalogOf, findEmoji, inTone } from '../../crates/web-app/page/logic/emoji.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';
import { nearly, search, searchLoosely } from '../../crates/web-app/page/logic/text.js';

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
