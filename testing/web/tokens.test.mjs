/** Tokens in texts and commands, and the marks of bots. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isSecret } from '../../crates/web-app/page/logic/commands.js';
import { People } from '../../crates/web-app/page/logic/people.js';
import { awaitedIn } from '../../crates/web-app/page/logic/pending.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';
import { addressOfHook, addressOfMcp, curlForToken, slackVariables } from '../../crates/web-app/page/logic/tokens.js';

const DIGITS = '0123456789'.repeat(3) + 'abcdef0123';

test('a text with a token or a hook’s address is a secret', () => {
  for (const text of [`papo_${DIGITS}`, `see https://a.example/hooks/hook_${DIGITS}.`, `\`papo_${DIGITS}\``, '/password x']) assert.ok(isSecret(text), text);
  for (const text of [`SLACK_BOT_TOKEN=xoxb-papo_${DIGITS}`, `xapp-papo_${DIGITS}`]) assert.ok(isSecret(text), text);
  for (const text of ['papo_core', `hook_${DIGITS.slice(1)}`, `commit ${DIGITS}`]) assert.ok(!isSecret(text), text);
});

test('addresses and commands keep the page’s path', () => {
  for (const page of ['https://a.example/chat/', 'https://a.example/chat/index.html']) {
    assert.equal(addressOfHook(page, 'hook_1'), 'https://a.example/chat/hooks/hook_1');
    assert.equal(addressOfMcp(page), 'https://a.example/chat/mcp');
    assert.equal(slackVariables(page, 'papo_1')[2], 'SLACK_API_URL=https://a.example/chat/api/');
    assert.match(curlForToken(page, 'papo_1', { dst: 'ana', message: '.' }), /^curl 'https:\/\/a.example\/chat\/api\/v1\/message' /);
  }
});

test('a hook’s message does not borrow from a person who has its name now', () => {
  const people = new People({}, () => {}, [{ user: 'ci', display_name: 'Cida' }, { user: 'pong', display_name: 'Ping', bot: true }]);
  const authors = [{ from: 'ci' }, { from: 'ci', bot: true }, { from: 'pong', bot: true }];
  assert.deepEqual(authors.map((author) => [people.markedAuthor(author), people.hasAccount(author)]), [['Cida', true], ['bot: ci', false], ['bot: Ping', true]]);
  const entries = [false, true, true, undefined].map((bot, index) => ({ index, from: 'ci', bot, text: '.', timestamp: '2026-01-01T12:00:00Z' }));
  assert.deepEqual(rowsOf(entries, { conversationOf: () => ({ threads: new Map() }) }).slice(1).map(({ first }) => first), [true, true, false, true]);
});

test('a bot’s message is marked while it is pending', () => {
  const write = { request: { service: 'publish', request_id: 'a', message: '.' }, written: 0 };
  assert.equal(awaitedIn({ entries: [], through: 0 }, [write], 'pong', true)[0].bot, true);
});
