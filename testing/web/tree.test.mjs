import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isTable, withDisplayNames } from '../../crates/gateway/page/logic/tree.js';

const CALLED = [{ user: 'bs', display_name: 'Bia Souza' }, { user: 'tb', display_name: 'Tom Baker' }, { user: 'tj', display_name: 'Tom Jones' }, { user: 'eva' }];
const mention = (user) => ({ type: 'mention', user });

test('a display name or its first word is marked as a mention, if it fits one person who was called', () => {
  assert.deepEqual(withDisplayNames(['@bia, @Bia Souza and (@Tom Jones)'], CALLED), [mention('bs'), ', ', mention('bs'), ' and (', mention('tj'), ')']);
  assert.deepEqual(withDisplayNames([{ type: 'strong', children: ['@Bia'] }], CALLED), [{ type: 'strong', children: [mention('bs')] }]);
  for (const node of ['@Tom', '@Biagio', 'a@Bia', '@Bia.org', '@ @@', { type: 'link', children: ['@Bia'] }, { type: 'code', text: '@Bia' }]) {
    assert.deepEqual(withDisplayNames([node], CALLED), [node]);
  }
});

test('tables are told from other text with bars and dashes', () => {
  for (const text of ['| a | b |\n|---|:---:|\n| 1 | 2 |', ' id | n\n----+---\n  1 | a\n(1 row)', '│ a │ b │\n├───┼───┤']) assert.ok(isTable(text), text);
  for (const text of ['ls | wc\ncat | sort', 'a | b\n-----', '+---+', '--- a/x\n+++ b/x\n+a || b']) assert.ok(!isTable(text), text);
});
