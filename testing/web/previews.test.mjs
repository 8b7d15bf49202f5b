import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstLinkIn, hostOf, isComplete } from '../../crates/web-app/page/logic/previews/links.js';

test('a typed link is complete only after a space, and a pasted one at once', () => {
  const whole = 'see `http://code.example` https://example.com.br/a ';
  const complete = [...whole].flatMap((_, n) => {
    const text = whole.slice(0, n + 1);
    const link = firstLinkIn(text);
    return link && isComplete(link, { text, end: text.length }, whole.slice(0, n)) ? link : [];
  });
  assert.deepEqual(complete, ['https://example.com.br/a']);
  assert.ok(isComplete('https://example.org', { text: 'see https://example.org', end: 23 }, 'see '));
});

test('a card names the real host', () => {
  const hosts = ['https://bank.example@other.example/', 'https://\u0430.example', 'javascript:1', 'http://'].map(hostOf);
  assert.deepEqual(hosts, ['other.example', 'xn--80a.example', undefined, undefined]);
});
