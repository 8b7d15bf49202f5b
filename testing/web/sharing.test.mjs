import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressForOthers, isRefusedName, reachableLink } from '../../crates/web-app/page/logic/addresses.js';

test('the address for others keeps what was not typed, and is never one that only this computer can open', () => {
  const typed = (text) => addressForOthers(text, 'http://127.0.0.1:8080/chat/');
  assert.equal(typed(' 192.0.2.7 '), 'http://192.0.2.7:8080/chat/');
  assert.equal(typed('192.0.2.7:80'), 'http://192.0.2.7/chat/');
  assert.equal(typed('https://chat.example.org/#/c/geral'), 'https://chat.example.org/');
  for (const useless of ['', 'localhost', '127.0.0.1:9000', '0.0.0.0', 'two words']) assert.equal(typed(useless), undefined, useless);
});

test('a name is refused only over plain HTTP, and only if the gateway does not allow it', () => {
  const allowed = ['.lan', 'chat.example'];
  for (const host of ['192.0.2.7', '[2001:db8::7]', 'papo', 'Papo.LAN.', 'chat.example:8080']) assert.ok(!isRefusedName(`http://${host}`, allowed), host);
  for (const host of ['papo.fritz.box', 'my.chat.example', 'papo.plan']) assert.ok(isRefusedName(`http://${host}`, allowed), host);
  assert.ok(!isRefusedName('https://papo.example', allowed));
  assert.ok(!isRefusedName('http://papo.example', undefined));
});

test('a link that was made on the computer of the chat leads others to the chat', () => {
  const page = 'https://chat.example.org/team/';
  for (const [link, route] of [['http://127.0.0.1:8080/#/m/2a-65f1', '#/m/2a-65f1'], ['http://localhost:15559/#/m/1-2', '#/m/1-2'], ['http://127.0.0.1:8080/#/c/geral', '#/c/geral']]) {
    assert.equal(reachableLink(link, page), page + route);
    assert.equal(reachableLink(link, 'http://127.0.0.1:9000/'), link);
  }
  for (const link of ['http://localhost:3000/#/c/cart', 'http://127.0.0.1:8080/', 'http://127.0.0.1:8080/#convite=1', 'https://other.example.org/#/m/1-2', 'http://localhost.example.org/#/m/1-2']) {
    assert.equal(reachableLink(link, page), link);
  }
});
