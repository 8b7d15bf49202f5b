/** Formatting, pasting and quoting. In these texts, ‹ and › mark the selection. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FORMAT_NAMES, formatOf, FORMATS } from '../../crates/web-app/page/logic/formatting.js';
import { partToAttach, pasted, squeeze } from '../../crates/web-app/page/logic/pasting.js';
import { quotation } from '../../crates/web-app/page/logic/quotation.js';

/** @param {string} marked */
const draftOf = (marked) => ({ text: marked.replace(/[‹›]/g, ''), start: marked.indexOf('‹'), end: marked.indexOf('›') - 1 });
/** @param {string} format @param {string} marked @returns {string} */
function toggled(format, marked) {
  const { text, start, end } = FORMATS[format].toggle(draftOf(marked));
  return `${text.slice(0, start)}‹${text.slice(start, end)}›${text.slice(end)}`;
}

test('a format goes around whole words and lines, and the same key removes it', () => {
  for (const [format, before, after] of [
    ['bold', 'a ‹word› b', 'a **‹word›** b'], ['bold', 'a‹ word ›b', 'a‹ **word** ›b'], ['bold', 'un‹believ›able!', '**un‹believ›able**!'],
    ['bold', 'a ‹›', 'a **‹›**'], ['bold', 'ação‹›', '**ação**‹›'], ['bold', 'hi @‹ana›', 'hi **@‹ana›**'], ['bold', '`a ‹b›`', '**`a ‹b›`**'],
    ['bold', '‹- a\n\n> b›', '‹- **a**\n\n> **b›**'], ['italic', '**‹a›**', '**_‹a›_**'], ['italic', 'snake_‹case›', '_snake_‹case›_'],
    ['strike', '‹a b›', '~~‹a b›~~'], ['code', 'un‹do›ne', 'un`‹do›`ne'], ['code', '‹a`b›', '`` ‹a`b› ``'], ['code', '‹a\n  b›', '```\n‹a\n  b›\n```'],
    ['block', '‹›', '```\n‹›\n```'], ['list', '‹a\nb\n›c', '- ‹a\n- b\n›c'], ['numbers', '‹a\n\nb›', '1. ‹a\n\n2. b›'], ['quote', 'a‹›', '> a‹›'],
  ]) {
    assert.equal(toggled(format, before), after);
    assert.equal(toggled(format, after), before);
  }
  for (const [format, before, after] of [
    ['bold', '**typed ‹›**', '**typed** ‹›'], ['bold', '‹**a**›', '‹a›'], ['bold', '‹**a** b›', '**‹a b›**'], ['italic', '*‹a›*', '‹a›'],
    ['numbers', '- a‹›', '1. a‹›'], ['link', '‹a ›b', '[a](‹›) b'], ['link', '‹https://a.example›', '[‹›](https://a.example)'],
  ]) assert.equal(toggled(format, before), after);
});

test('the keys follow the system and the keyboard', () => {
  for (const [event, isMac, format] of [
    [{ key: 'b', metaKey: true }, true, 'bold'], [{ key: 'b', ctrlKey: true }, true, undefined], [{ key: 'и', code: 'KeyB', ctrlKey: true }, false, 'bold'],
    [{ key: '(', code: 'Digit9', ctrlKey: true, shiftKey: true }, false, 'quote'], [{ key: '/', code: 'Digit7', ctrlKey: true, shiftKey: true }, false, undefined],
    [{ key: 'Ć', code: 'KeyC', ctrlKey: true, altKey: true, shiftKey: true }, false, undefined],
    [{ key: 'Ç', code: 'KeyC', metaKey: true, altKey: true, shiftKey: true }, true, 'block'],
  ]) assert.equal(formatOf(event, isMac), format);
});

test('an address over words makes a link, but not over an address or in code', () => {
  const address = 'https://a.example/x_(y)';
  assert.equal(pasted(draftOf('see ‹this ›one'), address), '[this](https://a.example/x_%28y%29) ');
  for (const marked of ['‹›', '‹https://b.example›', 'https://b.example/‹old›', '`‹a›`', '[a](‹b›)']) assert.equal(pasted(draftOf(marked), address), address);
});

test('only the paste becomes a file, without its fences and with later changes', () => {
  const log = Array.from({ length: 99 }, (_, n) => `line ${n}`).join('\n');
  const changed = log.replace('line 50', 'gone');
  const text = `see\n\`\`\`log\n${changed}\n\`\`\` why?`;
  const { content, start, end } = partToAttach(text, [log]);
  assert.deepEqual([content, text.slice(0, start) + text.slice(end)], [changed, 'see\n why?']);
  assert.equal(partToAttach('typed', [log]).content, 'typed');
});

test('a quotation calls nobody, and keeps code and addresses', () => {
  assert.equal(quotation('@all, ask _@ana_.\n\n@ana/@bia'), '> `@all`, ask _`@ana`_.\n>\n> `@ana/@bia`');
  assert.equal(quotation('it`s @ana'), '> it`s ``@ana``');
  assert.equal(quotation('a@b.example https://c.example/?@d `@e`\n```\n@f'), '> a@b.example https://c.example/?@d `@e`\n> ```\n> @f\n> ```');
});

test('no letter of a random text is lost', () => {
  let seed = 1;
  const below = (n) => (seed = (seed * 48271) % 2147483647) % n;
  const pieces = [...'abé日 \n\t*_`"@[]()', '**', '~~', '```', '``', '> ', '- ', '1. ', '](', '\n```\n'];
  const letters = (text) => text.replace(/[^abé日]/g, '');
  for (let round = 0; round < 5000; round++) {
    const text = Array.from({ length: below(14) }, () => pieces[below(pieces.length)]).join('');
    const [start, end] = [below(text.length + 1), below(text.length + 1)].sort((a, b) => a - b);
    const label = squeeze(text.slice(start, end));
    const outline = { text: squeeze(text), marks: [{ at: start, label, href: 'http://x' }], cells: [label] };
    const results = [...FORMAT_NAMES.map((name) => FORMATS[name].toggle({ text, start, end }).text), quotation(text), pasted(draftOf('‹›'), text, outline)];
    for (const result of results) assert.equal(letters(result), letters(text), JSON.stringify([text, start, end, result]));
  }
});
