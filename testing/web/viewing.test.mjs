import assert from 'node:assert/strict';
import { test } from 'node:test';
import { boxOf } from '../../crates/web-app/page/logic/files/display.js';
import { decodeText, excerptOf, linesIn, mayBeText } from '../../crates/web-app/page/logic/files/text.js';
import { chooseLocale, withoutDayPeriod } from '../../crates/web-app/page/logic/language.js';
import { noise } from './attaching.mjs';
import { bytes } from './photos.mjs';

const TEXT = 'preço;ação\n\t<b>é</b>\n';
const utf16 = (text) => Buffer.from(text, 'utf16le');
const unicodeForms = (text) => [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(text), utf16(`\ufeff${text}`), utf16(text).swap16(), utf16(`\ufeff${text}`).swap16()];

test('a text reads the same in every encoding, with any line ends, and with a terminal’s escapes', () => {
  const coloured = `\x1b[1;31m\x1b]8;;http://a\x1b\\${TEXT}\x1b]8;;\x07\x1b(B\x1b[m\x1b[3`;
  for (const text of [TEXT, TEXT.replaceAll('\n', '\r\n'), TEXT.replaceAll('\n', '\r')]) {
    for (const form of [...unicodeForms(text), bytes(text), Buffer.from(coloured)]) assert.equal(decodeText(form), TEXT);
  }
  assert.equal(decodeText(bytes(Buffer.from(TEXT), [0xff])), `${TEXT}\ufffd`);
  assert.equal(decodeText(bytes('café')), 'café');
});

test('a text that is cut anywhere ends with a whole character', () => {
  const text = 'a line of 北京 🙂 é';
  for (const form of unicodeForms(text)) {
    for (let end = 8; end <= form.length; end++) assert.ok(text.startsWith(decodeText(form.subarray(0, end), true)), `${end}`);
  }
});

test('binary files are no text, and no bytes break the decoding', () => {
  const random = noise(1 << 18);
  const marks = bytes('\x1b\x1b[];m\\\x07\r\n a\xff\xfe\xc3\xa9');
  for (let at = 0; at < random.length; at += 512) {
    assert.equal(decodeText(random.subarray(at, at + 512)), null);
    const text = decodeText(random.subarray(at, at + random[at]).map((byte) => marks[byte % marks.length]), at % 3 === 0);
    assert.ok(!text.includes('\r') && text.includes(excerptOf(text).excerpt));
  }
  for (const start of ['%PDF-1.4\n', 'SQLite format 3\0', '\x01\0\x02\0\x03\0\x04\0']) assert.equal(decodeText(bytes(start)), null);
  assert.deepEqual([{}, { name: 'a.ZIP' }, { size: 0 }, { type: 'audio/wav' }].map((keys) => mayBeText({ name: 'Makefile', size: 9, ...keys })), [true, false, false, false]);
});

test('an excerpt is short, and knows whether more follows', () => {
  assert.deepEqual(['\n \n  a\n\n', 'a\n'.repeat(7), '🙂'.repeat(601)].map((text) => Object.values(excerptOf(text))),
    [['  a', false], ['a\na\na\na\na\na', true], ['🙂'.repeat(600), true]]);
  assert.deepEqual(['a', 'a\n', 'a\n\nb'].map(linesIn), [1, 1, 3]);
});

test('a tall screenshot is cut instead of becoming a strip, but an upright photo is whole', () => {
  assert.deepEqual(boxOf({ width: 1080, height: 6000 }, false), { width: 120, height: 150, isCut: true });
  assert.deepEqual(boxOf({ width: 3000, height: 4000 }, false), { width: 113, height: 150 });
});

test('dates have the words of the page, and the order and the clock of the region', () => {
  const date = new Date(2026, 2, 4, 16, 33);
  for (const [language, wanted, expected] of [
    ['en', 'en-US de', /^March 4.* 4:33\sPM$/], ['en', 'en-GB', /^4 March.* 16:33$/], ['en', 'en en-GB', /^4 March.* 16:33$/],
    ['en', 'de-DE de en-US en', /^4 March.* 16:33$/], ['en', 'pt-BR', /^4 March.* 16:33$/], ['en', 'en-BR', /^4 March.* 16:33$/],
    ['en', 'ja', /^March 4.* 16:33$/], ['en', 'th', /^4 March 2026/], ['en', 'C en_GB.UTF-8', /16:33$/], ['en', '', /PM$/],
    ['pt-BR', 'en-US', /^4 de março.* 16:33$/], ['de', 'en-US', /^4\. März.* 16:33$/], ['es', 'es-US', /^4 de marzo.* 4:33/],
  ]) assert.match(date.toLocaleString(chooseLocale(language, wanted.split(' ')), { dateStyle: 'long', timeStyle: 'short' }), expected, wanted);
  assert.equal(chooseLocale('pt-BR', ['fr', 'pt-PT']), 'pt-PT');
  for (const locale of ['en', 'en-AU', 'en-CA']) assert.equal(withoutDayPeriod(new Intl.DateTimeFormat(locale, { timeStyle: 'short' }), date), '4:33');
});
