import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { migrate } from '../../crates/web-app/page/logic/migration.js';
import { storedBrowser, USER } from './stored-browser.mjs';

/** @param {import('./stand-ins.mjs').Shelf} shelf @returns {string[]} the keys that a migration writes */
function writtenBy(shelf) {
  const written = [];
  const setItem = shelf.setItem.bind(shelf);
  shelf.setItem = (key, value) => {
    written.push(key);
    setItem(key, value);
  };
  migrate(new Drawer(USER, shelf));
  return [...written];
}

test('what release 0.5.0 has stored stays as it is', () => {
  assert.deepEqual(writtenBy(storedBrowser('2339d91').storage()), []);
});

for (const release of ['2a59ace', 'f5c4fc9']) {
  test(`what ${release} has stored is converted once, and nothing is lost`, () => {
    const shelf = storedBrowser(release).storage();
    const drawer = new Drawer(USER, shelf);
    const keys = drawer.keys();
    writtenBy(shelf);
    assert.deepEqual(writtenBy(shelf), []);
    assert.deepEqual(drawer.keys().filter((key) => drawer.get(key) !== undefined), keys);
  });
}
