import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Keywords } from '../../crates/web-app/page/logic/keywords.js';
import { Notifier } from '../../crates/web-app/page/logic/notifier.js';
import { Progress } from '../../crates/web-app/page/logic/progress.js';
import { Session } from './session.mjs';

/** @param {object} preferences @returns {Promise<Session>} */
async function open(preferences) {
  const session = await Session.open();
  await session.answer('full_preferences', { default_level: 'mentions', ...preferences });
  await session.answer('features', { cluster_version: 5 });
  return session;
}

test('the page finds keywords where the servidor does', async () => {
  const { emoji, store } = (await Session.open()).client;
  emoji.fileOf = (code) => (code === ':deploy-parrot:' ? 'picture' : undefined);
  const client = { emoji, store, people: new Map([['bot', { user: 'bot', display_name: 'Release Helper' }]]) };
  for (const [keyword, text, expected, tree] of JSON.parse(readFileSync(new URL('keywords.json', import.meta.url), 'utf8'))) {
    assert.deepEqual(new Keywords([keyword]).foundIn({ text, tree }, client), expected ? [keyword] : [], `${keyword} in ${text}`);
  }
  assert.deepEqual(new Keywords(['release', 'now']).foundIn({ text: '@Release Helper now', mentions: ['bot'] }, client), ['now']);
});

test('a highlight covers the longest keyword as it was written', () => {
  const text = 'A Big  launch 🎉 at the cafe\u0301 Weiß';
  const matches = new Keywords(['big', 'launch', 'big launch', 'cafe', 'weiss']).matchesIn({ text });
  assert.deepEqual(matches.map(({ start, end }) => text.slice(start, end)), ['Big  launch', 'cafe\u0301', 'Weiß']);
});

test('a keyword notifies once the counts have marked it, unless its channel is muted', async () => {
  for (const [default_level, expected] of [['mentions', ['deploy 101']], ['none', []]]) {
    const session = await open({ keywords: ['deploy'], default_level });
    const shown = [];
    const notifier = new Notifier(session.client, { show: (_, body) => shown.push(body), close() {} });
    for (const index of [101, 102]) notifier.add({ event: 'message', channel: 'geral', index, from: 'bia', text: `deploy ${index}` });
    // The gateway's first counts know only the records.
    for (const mention of [false, true]) {
      assert.deepEqual(shown, []);
      const newest = [{ index: 101, mention }, { index: 102 }];
      await session.report({ index: 102, conversations: [{ channel: 'geral', unread: 2, mentions: Number(mention), upto: 100, last: 102, newest }] });
      notifier.update();
    }
    assert.deepEqual(shown, expected);
  }
});

test('skipping to the end passes no call, even if its keyword was removed', async () => {
  for (const [keywords, reached] of [[['deploy'], 101], [[], 0]]) {
    const session = await open({ keywords });
    await session.report({ index: 103, conversations: [{ channel: 'geral', unread: 3, mentions: 1, upto: 100, last: 103, newest: [{ index: 103 }] }] });
    const entries = ['oi', 'deploy', 'tchau'].map((text, at) => ({ kind: 'message', index: 101 + at, from: 'bia', text }));
    const progress = new Progress(session.client, session.client.store.get('#geral'));
    progress.advance({ entries, isCurrent: true, covers: () => true }, 103);
    assert.equal(progress.counter.reached, reached);
  }
});

test('unmuting a channel works also while all channels are muted', async () => {
  for (const [default_level, expected] of [['all', 'default'], ['none', 'mentions']]) {
    const session = await open({ default_level });
    session.client.preferences.unmute(session.client.store.get('#geral'));
    await session.wait(0);
    assert.equal(session.open('notify')[0].level, expected);
  }
});
