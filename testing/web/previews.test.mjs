import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstLinkIn, hostOf, isComplete } from '../../crates/gateway/page/logic/previews/links.js';
import { Session } from './session.mjs';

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

test('previews are read together and once, and a late answer does not undo a removal', async () => {
  const session = await Session.open();
  const { linkPreviews } = session.client;
  await session.answer('features', { cluster_version: 4, services: ['previews'] });
  const draw = async () => {
    const titles = [1, 2, 101].map((index) => linkPreviews.of(index)?.title);
    await session.wait(0);
    return titles;
  };
  linkPreviews.hear({ event: 'message', index: 101 });
  await draw();
  linkPreviews.hear({ event: 'happened', service: 'remove_preview', index: 102, target: 2 });
  const { targets } = await session.answer('previews', { index: 101, previews: [{ index: 1, title: 'one' }, { index: 2, title: 'two' }] });
  assert.deepEqual([targets, await draw(), session.open('previews')], [[1, 2], ['one', undefined, undefined], []]);
  linkPreviews.hear({ event: 'happened', service: 'add_preview', index: 103, target: 101 });
  await draw();
  assert.deepEqual(session.open('previews')[0].targets, [101]);
});
