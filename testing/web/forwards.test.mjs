import assert from 'node:assert/strict';
import { test } from 'node:test';
import { forwardText, referencesOf } from '../../crates/gateway/page/logic/forwards.js';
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
