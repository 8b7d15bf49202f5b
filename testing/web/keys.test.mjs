import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shortcutOf } from '../../crates/web-app/page/logic/keys.js';

test('shortcuts work on a Mac and in other alphabets, and take no key that types', () => {
  const shifted = (key, modifiers, isMac, isTyping) => shortcutOf({ key, code: 'KeyA', shiftKey: true, ...modifiers }, isMac, isTyping);
  assert.equal(shifted('a', { metaKey: true }, true), 'unreads');
  assert.equal(shifted('Ф', { ctrlKey: true }, false), 'unreads');
  assert.equal(shifted('A', { altKey: true }, false), 'unreads');
  assert.deepEqual([false, true].map((isTyping) => shifted('A', { ctrlKey: true }, true, isTyping)), ['unreads', undefined]);
  assert.equal(shifted('Q', { ctrlKey: true }, false), undefined);
  assert.equal(shifted('Å', { altKey: true }, true), undefined);
  assert.equal(shifted('Ą', { altKey: true, ctrlKey: true }, false), undefined);
  assert.equal(shifted('A', {}, false), undefined);
  assert.equal(shortcutOf({ key: '/', code: 'Digit7', ctrlKey: true, shiftKey: true }, false), 'help');
});
