import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupsOf, mostUsed, toggleReaction, withReaction, withTone } from '../../crates/web-app/page/logic/reactions.js';

const entry = {
  index: 7, reactions: { '👍': ['ana', 'bia'], '👍🏽': ['ana'], '🎉': ['ana'] },
  reaction_groups: [{ emoji: '👍', variants: ['👍', '👍🏽'], count: 2 }, { emoji: '🎉', variants: ['🎉'], count: 1 }],
};
const chips = (shown) => groupsOf(shown).map(({ emoji, count }) => emoji + count).join(' ');

test('a press takes back all own skin tones, or gives the chosen one', () => {
  const after = (user, pressed) => toggleReaction(entry, pressed, { user, drawer: new Map([['tone', '🏿']]) })
    .reduce((shown, { emoji, remove }) => withReaction(shown, emoji, user, !remove), entry);
  assert.deepEqual([after('ana', '👍🏻'), after('eva', '👍'), after('ana', '🎉'), after('ana', '✅')].map(chips), ['👍1 🎉1', '👍3 🎉1', '👍2', '👍2 🎉1 ✅1']);
  assert.deepEqual(after('eva', '👍').reactions['👍🏿'], ['eva']);
  assert.deepEqual(['✌️', '👍🏻', '🤷‍♀️', '👨‍👩‍👧', ':ok:'].map((emoji) => withTone(emoji, '🏽')), ['✌🏽', '👍🏽', '🤷🏽‍♀️', '👨‍👩‍👧', ':ok:']);
});

test('an emoji displaces a default once it was used twice, in any skin tone', () => {
  const drawer = new Map();
  for (const emoji of ['👏🏽', '👏', '🍕']) toggleReaction(entry, emoji, { user: 'eva', drawer });
  assert.deepEqual(mostUsed(drawer), ['👏', '👍', '✅', '👀', '🍕']);
});
