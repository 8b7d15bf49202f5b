import assert from 'node:assert/strict';
import { test } from 'node:test';
import { copyTexts, findOutsiders, limitOf, literalName } from '../../crates/web-app/page/logic/copies.js';
import { forwardText, referencesOf } from '../../crates/web-app/page/logic/forwards.js';
import { Session } from './session.mjs';

const addressOf = (link) => `https://chat.example/#/m/${link}`;
const anchor = (link) => ({ type: 'link', href: addressOf(link), children: [addressOf(link)] });
const paragraph = (...children) => ({ type: 'paragraph', children });
const found = (index) => ({ index, link: `a-${index}`, channel: 'geral', user: 'bia', message: `texto ${index}` });

test('a forward is its comment and one reference, before and after it is stored', () => {
  const text = forwardText('veja', addressOf('a-1'));
  const expected = { words: [paragraph('veja')], forwarded: 'a-1', linked: [] };
  assert.deepEqual(referencesOf({ text }), expected);
  assert.deepEqual(referencesOf({ text, tree: [paragraph('veja'), paragraph('↪ ', anchor('a-1'))] }), expected);
  assert.deepEqual(referencesOf({ text: forwardText('', addressOf('a-1')) }).words, []);
});

test('code that ends like a forward stays whole, and a comment cannot swallow the reference', () => {
  const code = `x\n\n↪ ${addressOf('a-1')}`;
  const tree = [{ type: 'block', text: code }];
  assert.deepEqual(referencesOf({ text: `\`\`\`\n${code}`, tree }), { words: tree, forwarded: undefined, linked: [] });
  assert.equal(forwardText('```\nx', 'A'), '```\nx\n```\n\n↪ A');
  assert.equal(forwardText('````\nx', 'A'), '````\nx\n````\n\n↪ A');
});

test('a list of links shows its first three messages, each once', () => {
  const tree = [paragraph(...['a-1', 'a-1', 'a-2/other', 'a-3', 'a-4', 'a-5'].map(anchor))];
  assert.deepEqual(referencesOf({ text: 'links', tree }).linked, ['a-1', 'a-3', 'a-4']);
});

async function viewing(...links) {
  const session = await Session.open();
  for (const link of links) session.client.linked.viewers.add({ link });
  session.client.linked.update();
  return [session, session.client.linked];
}

test('a message that did not fit into an answer is asked for again, and not called deleted', async () => {
  const [session, linked] = await viewing('a-1', 'a-2', 'a-3');
  await session.answer('lookup', { index: 9, messages: [found(1)], rest: [2] });
  assert.deepEqual([linked.get('a-1').text, linked.get('a-2'), session.open('lookup')[0].links], ['texto 1', undefined, ['a-2', 'a-3']]);
  await session.answer('lookup', { index: 9, messages: [found(2)] });
  assert.deepEqual([linked.get('a-2').text, linked.get('a-3'), session.open('lookup')], ['texto 2', null, []]);
});

test('a deletion that overtakes the answer wins', async () => {
  const [session, linked] = await viewing('a-1');
  session.gateway.tell({ event: 'happened', service: 'delete', channel: 'geral', index: 10, target: 1, changed: [], removed: [1] });
  await session.answer('lookup', { index: 9, messages: [found(1)] });
  assert.equal(linked.get('a-1'), null);
});

test('after a restore, a link is followed again, since its index may be that of another message', async () => {
  const [session, linked] = await viewing('a-1');
  await session.answer('lookup', { index: 9, messages: [found(1)] });
  session.gateway.tell({ event: 'restored', index: 5 });
  assert.equal(linked.get('a-1'), undefined);
  await session.wait(100);
  await session.answer('lookup', { index: 5, messages: [{ ...found(1), index: 4 }] });
  assert.equal(linked.get('a-1').index, 4);
});

test('a copy is offered exactly where a reader could not open the original', () => {
  const client = { user: 'ana', people: { get: (user) => ({ guest: user === 'gil' }) } };
  const channel = (isPrivate, ...users) => ({ isChannel: true, isPrivate, about: { users } });
  const person = (name) => ({ isChannel: false, name });
  const secret = channel(true, 'ana', 'bia');
  for (const [from, to, expected] of [
    [person('bia'), person('eva'), 'partners'],
    [person('bia'), person('ana'), undefined],
    [person('bia'), secret, undefined],
    [secret, person('bia'), undefined],
    [secret, person('eva'), 'members'],
    [secret, channel(false, 'ana', 'bia'), 'members'],
    [channel(false, 'ana'), person('eva'), undefined],
    [channel(false, 'ana'), channel(true, 'ana', 'gil'), 'guests'],
    [channel(false, 'ana', 'gil'), person('gil'), undefined],
  ]) assert.equal(limitOf(client, from, to), expected, JSON.stringify([from, to]));
});

test('for large channels, the chat says who could not open the original', async () => {
  const large = (name, isPrivate) => ({ isChannel: true, name, isPrivate, about: { users: ['ana'], unlisted: 900 } });
  const eva = { isChannel: false, name: 'eva' };
  const among = { channel: 'to', outside: 'from', others: true, limit: 1 };
  for (const [isPrivate, to, keys, found, expected] of [
    [false, large('to', false), { ...among, kinds: ['guest'] }, ['gil'], 'guests'],
    [true, large('to', true), { ...among, kinds: ['person', 'guest', 'bot'] }, [], undefined],
    [true, eva, { channel: 'from', query: 'eva' }, ['Eva'], undefined],
    [true, eva, { channel: 'from', query: 'eva' }, ['evaristo'], 'members'],
  ]) {
    const ask = async (...request) => {
      assert.deepEqual(request, ['find_people', keys]);
      return { people: found.map((user) => ({ user })) };
    };
    const client = { user: 'ana', people: { get: (user) => ({ guest: user === 'gil' }) }, connection: { ask }, features: { knowsFilters: true } };
    const from = large('from', isPrivate);
    assert.equal(limitOf(client, from, to, await findOutsiders(client, from, to)), expected, JSON.stringify(found));
  }
  const duringUpgrade = { features: { knowsFilters: false } };
  assert.equal(await findOutsiders(duringUpgrade, large('from', true), large('to', true)), undefined);
});

test('a copy silences mentions, and leaves code and addresses exact', () => {
  const copy = (text, ...tree) => copyTexts('', 'Bia:', { text, tree }).map((one) => one.replaceAll('\u2060', '!'));
  const code = { type: 'code', text: '@a' };
  assert.deepEqual(copy('@eva ＠li\n`@a` a@b.example', paragraph('@eva ＠li', code, ' a@b.example')), ['Bia:\n\n> !@eva !＠li\n> `@a` a@b.example']);
  assert.deepEqual(copy('```\n@a\n```', { type: 'block', text: '@a' }), ['Bia:\n\n```\n@a\n```']);
  assert.deepEqual(copy('`@a`', paragraph('`@a`')), ['Bia:\n\n> `!@a`'], 'what only looks like code is silenced');
  const longest = 'a'.repeat(8192);
  assert.deepEqual(copy(longest, paragraph(longest)), ['Bia:', longest]);
  assert.deepEqual(['Ana Lima', 'a_b', '@all', '*a*'].map(literalName), ['**Ana Lima**', '**a_b**', '` @all `', '` *a* `']);
});
