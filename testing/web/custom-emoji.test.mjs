import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CustomEmoji } from '../../crates/web-app/page/logic/custom-emoji.js';

/** A chat that lists two emoji a page. @param {string[]} names */
async function listOf(names) {
  const stored = names.map((name, n) => ({ index: n + 1, name, file: `f${n + 1}` }));
  const ask = async (/** @type {string} */ _, { after = 0 }) => {
    const later = stored.filter(({ index }) => index > after);
    return { emoji: later.slice(0, 2), next: later[2] && later[1].index, total: stored.length };
  };
  const list = new CustomEmoji({ connection: { ask }, features: { hasAnswer: false }, changed() {} });
  await list.fetch();
  return { list, stored };
}

test('a name means its oldest emoji, and a removal whose signal was lost is noticed', async () => {
  const { list, stored } = await listOf(['gato', 'rato', 'gato']);
  assert.equal(list.fileOf(':gato:'), 'f1');
  stored.shift();
  stored.push({ index: 4, name: 'pato', file: 'f4' });
  await list.fetch();
  assert.deepEqual([list.fileOf(':gato:'), list.fileOf(':pato:')], ['f3', 'f4']);
});

test('only known names that stand alone become pictures, and no text is lost', async () => {
  const { list } = await listOf(['io', '30', '猫']);
  const drawn = (/** @type {string} */ text, key = 'file') => list.split(text).map((part) => part[key] ?? part).join('');
  assert.equal(drawn(':io::nada::30: (:io:) 可愛い:猫:です'), 'f1:nada:f2 (f1) 可愛いf3です');
  for (const text of ['10:30:45', 'std::io::Read', ':constructor:']) assert.equal(drawn(text), text);
  for (let n = 0; n < 5 ** 6; n++) {
    const text = [...n.toString(5)].map((digit) => [' ', ':', ':io:', '🎉', 'a'][digit]).join('');
    assert.equal(drawn(text, 'code'), text);
  }
});
