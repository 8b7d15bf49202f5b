import { button, reconcile } from '../dom.js';
import { mostUsed, ownVariants, withTone } from '../logic/reactions.js';
import { t } from '../settings.js';
import { drawEmoji } from './picture.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** These fill a sheet's row until the user has given more kinds of reactions. */
const FILLERS = ['❤️', '😂'];

/** @type {{client: Client, place: unknown, ranking: string[]} | undefined} */
let quick;

/** They change only with the conversation, and so never under the pointer. @param {Client} client @param {number} count @returns {string[]} */
function quickReactions(client, count) {
  const { drawer, store, emoji: custom } = client;
  if (quick?.client !== client || quick.place !== store.shown) quick = { client, place: store.shown, ranking: mostUsed(drawer) };
  const known = [...quick.ranking, ...FILLERS].filter((emoji) => !emoji.startsWith(':') || custom.fileOf(emoji));
  return [...new Set(known.map((emoji) => withTone(emoji, drawer.get('tone'))))].slice(0, count);
}

/**
 * Fills the part of a message's toolbar or sheet that reacts with one press.
 * @param {HTMLElement} place @param {import('../logic/entry.js').Entry} entry @param {Client} client @param {number} count
 */
export function offerQuickReactions(place, entry, client, count) {
  reconcile(place, quickReactions(client, count).map((emoji) => ({ emoji, isGiven: ownVariants(entry, emoji, client.user).length > 0 })), {
    key: ({ emoji }) => emoji,
    create: ({ emoji, isGiven }) => button(drawEmoji(emoji, client.emoji.fileOf(emoji)), null, 'icon-button',
      { value: emoji, title: t.reactions.give(emoji), 'aria-label': t.reactions.give(emoji), 'aria-pressed': String(isGiven), 'data-action': 'toggle' }),
    isSame: (now, before) => now.isGiven === before.isGiven,
  });
}
