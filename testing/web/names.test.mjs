import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { isLoopback, shellWord } from '../../crates/web-app/page/logic/addresses.js';
import { channelIn, isolate, labelsOf, personIn } from '../../crates/web-app/page/logic/names.js';

/** @param {number} seed @param {string[]} parts @returns {() => string} makes random texts of up to six parts */
function textsOf(seed, parts) {
  const next = (/** @type {number} */ n) => (seed = (seed * 48271) % 2147483647) % n;
  return () => Array.from({ length: 1 + next(6) }, () => parts[next(parts.length)]).join('');
}

test('a display name that could be taken for somebody else is shown with its account', () => {
  const others = [{ user: 'Marcelo' }, { user: 'bia', display_name: 'Bia Lima' }];
  const labelOf = (/** @type {string} */ display_name) => labelsOf([...others, { user: 'eve', display_name }]).at(-1);
  for (const name of ['Marcelo', 'MARCELO', 'Marcélo', 'MarceIo', 'rnarcelo', 'Mаrcelo', 'Mar\u200bcelo', 'Ｍarcelo', 'Marcelo.', 'bia', 'bia lima', 'Ana (bia)']) {
    assert.equal(labelOf(name), `${name} (eve)`);
  }
  for (const name of ['Eve', 'Eva Marcelo', 'Ева', '小林', 'Zé 🎉']) assert.equal(labelOf(name), name);
  assert.deepEqual([labelOf('\u3164'), labelOf(`Marcelo${'\u00a0\u200b\u2800'.repeat(15)}.`)], ['eve', 'Marcelo . (eve)']);
  assert.equal(labelOf('\u202eolecraM'), 'olecraM');
  assert.deepEqual(labelsOf([...others, { user: 'eve', display_name: 'Bia Lima' }]), ['Marcelo', 'Bia Lima (bia)', 'Bia Lima (eve)']);
});

test('no two people have the same label', () => {
  const text = textsOf(24, ['a', 'A', 'b', ' ', ' (a)', ' (b)', '\u200b', 'а', 'א']);
  for (let round = 0; round < 2000; round++) {
    const people = ['a', 'b', 'ab', 'ba'].map((user) => ({ user, display_name: text() }));
    const labels = labelsOf(people).map((label) => label.toLowerCase());
    assert.equal(new Set(labels).size, people.length, JSON.stringify(people));
  }
});

test('only right-to-left names are isolated', () => {
  assert.deepEqual(['Zé', 'דנה', 'Ali علي'].map(isolate), ['Zé', '\u2068דנה\u2069', '\u2068Ali علي\u2069']);
});

test('a leading sign is no part of a typed name', () => {
  assert.deepEqual(['#geral', ' ## geral ', '＃geral', 'c#', 'cafe\u0301', '#'].map(channelIn), ['geral', 'geral', 'geral', 'c#', 'café', '']);
  assert.deepEqual(['@Bia', 'bia@casa'].map(personIn), ['Bia', 'bia@casa']);
});

test('loopback addresses are known in every spelling', () => {
  const check = (/** @type {string} */ host) => isLoopback(new URL(`http://${host}:8080/`).hostname);
  for (const host of ['LOCALHOST', 'papo.localhost', '127.0.0.1', '127.1', '0.0.0.0', '[::1]', '[::ffff:127.0.0.1]']) assert.ok(check(host), host);
  for (const host of ['192.168.0.7', 'localhost.example.org', '127.0.0.1.example.org', '[fd00::1]']) assert.ok(!check(host), host);
});

test('a name in a suggested command reaches the program as it is', () => {
  const text = textsOf(7, ['a', 'é', ' ', "'", '"', '$', '*', ';', '\\', '~', '#']);
  const names = Array.from({ length: 200 }, text);
  const printed = execFileSync('sh', ['-c', `printf '%s\\n' ${names.map(shellWord).join(' ')}`], { encoding: 'utf8' });
  assert.deepEqual(printed.split('\n').slice(0, -1), names);
  assert.equal(shellWord('-v'), '-- -v');
});
