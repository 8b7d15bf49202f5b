import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isTable, plainText, splitAtAddresses, withDisplayNames } from '../../crates/web-app/page/logic/tree.js';

const CALLED = [{ user: 'bs', display_name: 'Bia Souza' }, { user: 'tb', display_name: 'Tom Baker' }, { user: 'tj', display_name: 'Tom Jones' }, { user: 'eva' }];
const mention = (user, text) => ({ type: 'mention', user, text });

test('a display name or its first word is marked as a mention, if it fits one person who was called', () => {
  assert.deepEqual(withDisplayNames(['@bia, @Bia Souza and (@Tom Jones)'], CALLED),
    [mention('bs', '@bia'), ', ', mention('bs', '@Bia Souza'), ' and (', mention('tj', '@Tom Jones'), ')']);
  assert.deepEqual(withDisplayNames([{ type: 'strong', children: ['@Bia'] }], CALLED), [{ type: 'strong', children: [mention('bs', '@Bia')] }]);
  for (const node of ['@Tom', '@Biagio', 'a@Bia', '@Bia.org', '@ @@', { type: 'link', children: ['@Bia'] }, { type: 'code', text: '@Bia' }]) {
    assert.deepEqual(withDisplayNames([node], CALLED), [node]);
  }
});

test('tables are told from other text with bars and dashes', () => {
  for (const text of ['| a | b |\n|---|:---:|\n| 1 | 2 |', ' id | n\n----+---\n  1 | a\n(1 row)', '│ a │ b │\n├───┼───┤']) assert.ok(isTable(text), text);
  for (const text of ['ls | wc\ncat | sort', 'a | b\n-----', '+---+', '--- a/x\n+++ b/x\n+a || b']) assert.ok(!isTable(text), text);
});

test('the addresses in a subject end before punctuation, and never hide their host', () => {
  const links = (text) => splitAtAddresses(text).flatMap(({ href }) => href ?? []);
  assert.deepEqual(links('“https://a.org/b_(c)”, (www.d.org). \u2068http://e.org\u2069'), ['https://a.org/b_(c)', 'https://www.d.org', 'http://e.org']);
  assert.deepEqual(links('javascript:a https://www.bank.org@evil.org ana@www.a.org https://'), []);
  const pieces = ['http://', 'www.', 'a', '.', '(', ')', '@', '/', ' ', '”'];
  for (let number = 0; number < 100_000; number++) {
    const text = [...String(number).padStart(5, '0')].map((digit) => pieces[digit]).join('');
    assert.equal(splitAtAddresses(text).map((part) => part.text ?? part).join(''), text);
  }
});

test('an excerpt has a line for each row and each task', () => {
  const node = (type, ...children) => ({ type, children });
  const row = node('paragraph', node('cell', 'a'), ' | ', node('cell', 'b'));
  assert.equal(plainText([node('table', row, row), node('list', node('item', node('task', '[x] '), 'c'))]), 'a | b\na | b\n[x] c');
});
