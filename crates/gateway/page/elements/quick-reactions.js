import { button, reconcile } from '../dom.js';
import { ownVariants } from '../logic/reactions.js';
import { t } from '../settings.js';
import { drawEmoji } from './picture.js';
import { quickReactions } from './reactions.js';

/**
 * Fills the part of a message's toolbar that reacts with one press.
 * @param {HTMLElement} place @param {import('../logic/entry.js').Entry} entry @param {import('../logic/client.js').Client} client
 */
export function offerQuickReactions(place, entry, client) {
  reconcile(place, quickReactions(client).map((emoji) => ({ emoji, isGiven: ownVariants(entry, emoji, client.user).length > 0 })), {
    key: ({ emoji }) => emoji,
    create: ({ emoji, isGiven }) => button(drawEmoji(emoji, client.emoji.fileOf(emoji)), null, 'icon-button',
      { value: emoji, title: t.reactions.give(emoji), 'aria-label': t.reactions.give(emoji), 'aria-pressed': String(isGiven), 'data-action': 'toggle' }),
    isSame: (now, before) => now.isGiven === before.isGiven,
  });
}
