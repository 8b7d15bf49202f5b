import assert from 'node:assert/strict';
import { test } from 'node:test';
import { colourOf, initialsOf } from '../../crates/web-app/page/logic/initials.js';
import { groupCalls } from '../../crates/web-app/page/logic/items.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';

/** @param {number} index @param {string} id @param {{call?: string, reply_to?: number, day?: number}} [keys] */
function line(index, id, { call = 'private', reply_to, day = 1 } = {}) {
  const timestamp = new Date(2025, 2, day, 12).toISOString();
  return { entry: { index, id, reply_to, timestamp }, listing: { index, at: index, call } };
}

/** @param {object[]} lines @param {boolean} isByDay @returns {number[][]} */
const grouped = (lines, isByDay) => groupCalls(lines, { isByDay, unfolded: new Set() }).map((item) => item.lines.map(({ entry }) => entry.index));

test('calls are grouped by conversation or thread, and a reminder stays by itself', () => {
  const lines = [line(2, '@ana', { call: 'reminder' }), line(9, '@ana', { day: 2 }), line(8, '@ana', { reply_to: 1 }), line(7, '@bia'), line(6, '@ana')];
  assert.deepEqual(grouped(lines, false), [[2], [6, 9], [8], [7]]);
  assert.deepEqual(grouped(lines, true), [[2], [9], [8], [7], [6]]);
});

test('a later line of an item has its own time', () => {
  const entries = [[9, 0], [9, 2], [15, 30], [23, 59], [24, 1]].map(([hour, minute], index) =>
    ({ index, from: 'ana', timestamp: new Date(2025, 2, 1, hour, minute).toISOString(), listing: { item: '@ana' } }));
  const rows = rowsOf(entries, { isApart: true, conversationOf: () => ({ threads: new Map() }) });
  assert.deepEqual(rows.filter(({ type }) => type === 'message').map(({ first }) => first), [true, false, true, true, true]);
});

test('initials are whole letters of any script', () => {
  const expected = {
    'ana maria lima': 'AL', ana: 'An', 'joão.silva': 'JS', 'Ana Lima (ana2)': 'AL', 'e\u0301rica': 'Ér', 李明: '李', 'किरण राव': 'किरा',
    'محمد علي': 'م\u200cع', '🙂': '🙂', x: 'X',
  };
  for (const [name, initials] of Object.entries(expected)) assert.equal(initialsOf(name), initials);
});

test('similar names get many colours, and the case of a name does not matter', () => {
  const names = ['ana', 'bia', 'caio', 'davi', 'eva', 'fabio', 'gil', 'hugo', 'iara', 'joana', 'user1', 'user2'];
  assert.ok(new Set(names.map(colourOf)).size >= 6);
  assert.equal(colourOf('Ana'), colourOf('ana'));
});
