import assert from 'node:assert/strict';
import { test } from 'node:test';
import { happened, posted } from './events.mjs';
import { Session } from './session.mjs';

const ID = '#geral';
const whole = (index, message = `${index}`) => ({ index, user: 'bia', message, reactions: {}, replies: 0 });
const said = (index) => posted({ index, from: 'bia', channel: 'geral', text: `${index}` });
const edited = (index, target, text) => happened(index, 'edit', { target, changed: [whole(target, text)] });
const deleted = (index, target) => happened(index, 'delete', { target, removed: [target] });
const stale = (index, target) => happened(index, 'edit', { target, stale: true });
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, n) => first + n);

/** A page that shows the channel, and has asked for its newest messages. */
async function open() {
  const page = await Session.open();
  await page.report({ index: 100, conversations: [] });
  page.client.show(ID);
  const { feed } = page.client.store.get(ID);
  return {
    page,
    feed,
    texts: () => feed.entries.map(({ text }) => text),
    answer: (index, messages, keys) => page.answer('messages', { index, messages, older: false, newer: false, ...keys }),
    /** Delivers events, and gives the page time to react. */
    tell: (...events) => (page.gateway.tell(...events), page.wait(100)),
  };
}

test('events that overtake an answer are applied to it', async () => {
  const { page, texts, answer, tell } = await open();
  await tell(edited(101, 10, 'first'), edited(102, 10, 'second'), deleted(103, 20), said(104));
  await answer(101, [whole(10, 'first'), whole(20)]);
  await tell();
  assert.deepEqual([texts(), page.open('messages')], [['second', '104'], []]);
});

test('events that an answer has overtaken change nothing', async () => {
  const { page, texts, answer, tell } = await open();
  await answer(105, [whole(10, 'second')]);
  for (const event of [edited(101, 10, 'first'), said(102), stale(103, 10), deleted(104, 102), edited(105, 10, 'second')]) {
    await tell(event);
    assert.deepEqual([texts(), page.open('messages')], [['second'], []]);
  }
});

test('each page skips the events that it reflects, and a change to a message that was not fetched leaves no gap', async () => {
  const { feed, texts, answer, tell } = await open();
  await answer(100, [whole(30)], { older: true });
  feed.loadOlder();
  await answer(103, [whole(20, 'second')], { older: true });
  await tell(edited(101, 20, 'first'), edited(102, 30, 'changed'));
  assert.deepEqual(texts(), ['second', 'changed']);
  await tell(edited(104, 5, 'far away'));
  assert.deepEqual(texts(), ['second', 'changed']);
});

test('after a stale event the entries are fetched again, and the user keeps their place', async () => {
  const { page, feed, texts, answer, tell } = await open();
  await answer(100, [whole(10), whole(20), whole(30)], { older: true });
  const { version } = feed;
  await tell(stale(101, 10));
  assert.deepEqual(texts(), ['10', '20', '30']);
  const first = await answer(101, [whole(10, 'new')], { newer: true });
  await tell(said(102));
  const second = await answer(101, [whole(30)]);
  await tell();
  assert.deepEqual([first.after, second.after, texts(), feed.older, feed.version, page.open('messages')], [9, 10, ['new', '30', '102'], true, version, []]);
});

test('a feed whose entries are all deleted still follows events after it was fetched again', async () => {
  const { page, texts, answer, tell } = await open();
  await answer(100, [whole(10)], { older: true });
  for (const index of [101, 102]) {
    await tell(stale(index, 10));
    if (page.open('messages').length) await answer(index, []);
  }
  await tell(said(103));
  assert.deepEqual(texts(), ['103']);
});

test('a refresh that fails for now is repeated, and one that is refused shows why', async () => {
  const { page, feed, texts, answer, tell } = await open();
  const fail = (reason) => page.answer('messages', { event: 'answer', outcome: 'failed', reason });
  await answer(100, [whole(10)]);
  await tell(stale(101, 10));
  await fail('unavailable');
  await tell();
  assert.deepEqual([texts(), page.open('messages')], [['10'], []]);
  await page.wait(2000);
  await answer(101, [whole(10, 'new')]);
  assert.deepEqual(texts(), ['new']);

  await tell(stale(102, 10));
  await fail('no_such_channel');
  await tell();
  await fail('no_such_channel');
  assert.deepEqual([texts(), feed.loaded, feed.failure.reason], [[], 'failed', 'no_such_channel']);
});

test('records that come without their changes are still news, and the page fetches what has changed', async () => {
  const { page, texts, answer, tell } = await open();
  const news = [];
  page.client.addEventListener('news', ({ detail }) => news.push(detail.text));
  await answer(100, [whole(10)]);
  await tell({ event: 'message', index: 101, from: 'bia', channel: 'geral', text: 'oi' });
  await answer(101, [whole(10), whole(101, 'oi')]);
  await tell({ event: 'happened', service: 'delete', index: 102, from: 'bia', channel: 'geral', target: 10 });
  await answer(102, [whole(101, 'oi')]);
  assert.deepEqual([texts(), news], [['oi'], ['oi']]);
});

test('a replaced subject has no text, whether it was replaced before its event or after it', async () => {
  const { feed, answer, tell } = await open();
  await answer(100, []);
  await tell(...['first', null, 'third'].map((subject, n) => happened(101 + n, 'subject', { subject })));
  assert.deepEqual(feed.entries.map(({ subject }) => subject), [undefined, undefined, 'third']);
});

test('older messages load after 60 deletions in a row', async () => {
  const { feed, texts, answer, tell } = await open();
  await answer(100, range(11, 70).map((index) => whole(index)), { older: true });
  await tell(...range(11, 70).map((target) => deleted(100 + target, target)));
  assert.deepEqual([feed.entries, feed.older], [[], true]);
  feed.loadOlder();
  assert.deepEqual([(await answer(170, [whole(10)])).before, texts()], [11, ['10']]);
});

test('an answer that hundreds of events have overtaken is fetched again', async () => {
  const { texts, answer, tell } = await open();
  await tell(edited(101, 10, 'after'), ...range(102, 400).map((index) => edited(index, 20, 'other')));
  await answer(100, [whole(10, 'before'), whole(20)]);
  await tell();
  await answer(400, [whole(10, 'after'), whole(20, 'other')]);
  assert.deepEqual(texts(), ['after', 'other']);
});

test('a conversation that is not shown keeps few messages, and loses none', async () => {
  const { page, feed, answer, tell } = await open();
  await answer(100, []);
  page.client.show(null);
  await tell(...range(101, 550).map(said));
  const kept = feed.entries.map(({ index }) => index);
  assert.ok(kept.length < 400);
  feed.loadOlder();
  assert.deepEqual([kept, (await answer(550, [])).before], [range(kept[0], 550), kept[0]]);
});

test('a conversation that is not shown fetches nothing after a stale event, until it is opened', async () => {
  const { page, texts, answer, tell } = await open();
  await answer(100, [whole(10)]);
  page.client.show(null);
  await tell(stale(101, 10));
  assert.deepEqual(page.open('messages'), []);
  page.client.show(ID);
  await answer(101, [whole(10, 'new')]);
  assert.deepEqual(texts(), ['new']);
});

test('a page without messages continues from its events, in both directions', async () => {
  const { feed, answer: answerWith } = await open();
  const answer = async (indexes) => {
    const keys = await answerWith(100, [], { events: indexes.map((index) => ({ index, service: 'join', by: 'bia' })), older: true, newer: true });
    return keys.before ?? keys.after;
  };
  await answer([50, 51]);
  const asked = [];
  for (const [load, indexes] of [['loadOlder', [40, 41]], ['loadOlder', [30]], ['loadNewer', [60, 61]], ['loadNewer', [70]]]) {
    feed[load]();
    asked.push(await answer(indexes));
  }
  assert.deepEqual([asked, feed.entries.map(({ index }) => index)], [[50, 40, 51, 61], [30, 40, 41, 50, 51, 60, 61, 70]]);
});
