/** Lists that continue, and the formatting that a field shows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { breakLine, nestItem, withoutEmptyItem } from '../../crates/web-app/page/logic/lists.js';
import { styledLines } from '../../crates/web-app/page/logic/markup/styled-lines.js';
import { mentionableNames } from '../../crates/web-app/page/logic/mentions.js';
import { sentFormats, shownFormats } from './markup.mjs';
import { randomTexts } from './random-texts.mjs';

/** Each case is a text with a bar for its cursor, and what it becomes, if anything. @param {Function} change @param {string[][]} cases */
function check(change, cases) {
  for (const [before, after] of cases) {
    const draft = change({ text: before.replace('|', ''), start: before.indexOf('|'), end: before.indexOf('|') });
    assert.equal(draft && `${draft.text.slice(0, draft.start)}|${draft.text.slice(draft.end)}`, after, before);
  }
}

test('a line break continues lists and quotations', () => check(breakLine, [
  ['- a|', '- a\n- |'],
  ['* a| b', '* a\n* |b'],
  ['9) a|', '9) a\n10) |'],
  ['- [x] a|', '- [x] a\n- [ ] |'],
  ['> a|', '> a\n> |'],
  ['> 1. a\n>    - b|', '> 1. a\n>    - b\n>    - |'],
  ['8. a|\n9. b\n   - c\n24. May', '8. a\n9. |\n10. b\n    - c\n24. May'],
]));

test('an empty item ends its level', () => check(breakLine, [
  ['- a\n- |', '- a\n|'],
  ['8. a\n9. |\n10. b\n11. c', '8. a\n|\n9. b\n10. c'],
  ['- [ ] a\n- [ ] |', '- [ ] a\n|'],
  ['> a\n> |', '> a\n|'],
  ['1. a\n   - b\n   - |', '1. a\n   - b\n2. |'],
  ['> - a\n> - |', '> - a\n>\n> |'],
]));

test('code and what only looks like a list get no marker', () => check(breakLine, [
  ['```\n- a|'], ['```\n> a|\n```'], ['    - a|'], ['kind: Pod\nargs:\n- a|'], ['+ a\n- b|'], ['-5|'], ['>_<|'], ['05. May|'], ['|- a'], ['- a\nb|'],
  ['- a\n|- b'], ['- a\n  |- b'],
  ['> ```\n> - a|', '> ```\n> - a\n> |'],
]));

test('Tab nests an item only from its start, so it can still leave the field', () => {
  check((draft) => nestItem(draft, false), [
    ['- a\n- |b', '- a\n  - |b'],
    ['1. a\n2. |\n3. b', '1. a\n   1. |\n2. b'],
    ['1. a\n   1. b\n2. |', '1. a\n   1. b\n   2. |'],
    ['- |a'], ['- a\n- b|'], ['- a\n  - |'], ['> a\n> |'],
  ]);
  check((draft) => nestItem(draft, true), [['1. a\n   - |b', '1. a\n2. |b'], ['- a\n- |']]);
});

test('only an added marker is dropped from the end', () => {
  for (const text of ['- a\n- ', '1. a\n2. ', '> a\n> ', '- a\n  - ']) assert.equal(withoutEmptyItem(text), text.replace(/.*$/, ''));
  for (const text of ['- ', 'a\n1. ', '- a\n42. ', '- a\n-', '```\n- a\n- ']) assert.equal(withoutEmptyItem(text), text);
});

test('the drawn pieces are the typed text, and a line break loses no word', () => {
  const pieces = ['a', ' ', '\n', '\t', '*', '**', '_', '~', '`', '```', '- ', '1. ', '> ', '|', '[', '](http://b.org)', '@a', '👩🏽‍💻', '*️⃣', '\u2028'];
  for (const text of [...randomTexts(pieces), ...pieces.map((piece) => piece.repeat(8192 / Buffer.byteLength(piece)))]) {
    const lines = styledLines(text, new Set('a'));
    if (lines.length) assert.equal(lines.map((line) => line.pieces.map((piece) => piece.text).join('')).join('\n'), text);
    const middle = Math.floor(text.length / 2);
    const broken = breakLine({ text, start: middle, end: middle });
    if (broken) assert.deepEqual(broken.text.match(/[^-*>.\d\s]/g), text.match(/[^-*>.\d\s]/g));
  }
});

test('a first name that two people have is no mention', () => {
  const people = { active: () => [{ user: 'Ana Lima' }, { user: 'as', display_name: 'Ana Sá' }, { user: 'Bia Reis' }] };
  const names = mentionableNames({ people, handles: { all: [{ handle: 'Ops' }] } });
  assert.deepEqual([...names].sort(), ['ana lima', 'ana sá', 'as', 'bia', 'bia reis', 'ops']);
});

test('a draft is formatted as its message will be', () => {
  for (const [text, tree] of JSON.parse(readFileSync(new URL('markup.json', import.meta.url), 'utf8'))) {
    assert.deepEqual(shownFormats(text), sentFormats(tree), text);
  }
});
