import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressForOthers } from '../../crates/gateway/page/logic/addresses.js';

test('the address for others keeps what was not typed, and is never one that only this computer can open', () => {
  const typed = (text) => addressForOthers(text, 'http://127.0.0.1:8080/chat/');
  assert.equal(typed(' 192.0.2.7 '), 'http://192.0.2.7:8080/chat/');
  assert.equal(typed('192.0.2.7:80'), 'http://192.0.2.7/chat/');
  assert.equal(typed('https://chat.example.org/#/c/geral'), 'https://chat.example.org/');
  for (const useless of ['', 'localhost', '127.0.0.1:9000', '0.0.0.0', 'two words']) assert.equal(typed(useless), undefined, useless);
});
