/** `+:eyes:` and Ctrl Shift \ react to the last message. */
import { hasContent } from '../../logic/entry.js';
import { ownVariants } from '../../logic/reactions.js';
import { withEmoji } from '../../logic/typed/emoji.js';
import { within } from '../../logic/waits.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { allEmoji, loadEmoji, pickEmoji } from '../emoji-picker.js';
import { PATIENCE } from './arguments.js';

/** @typedef {import('../timeline.js').Timeline} Timeline */
/** Returns a message as it is by now. @typedef {() => import('../../logic/entry.js').Entry | undefined} Seen */

const texts = t.everyday.reaction;

/** Notes the last message that is on the screen above a field. @param {import('../composer.js').Composer} composer @returns {Seen} */
export function lastSeenFrom(composer) {
  const timeline = composer.timeline ?? /** @type {Timeline | null} */ (composer.closest('papo-timeline'));
  const { top } = composer.getBoundingClientRect();
  const isSeen = (/** @type {HTMLElement} */ row) => {
    const entry = timeline?.entryOf(row.dataset.key);
    return !!entry && hasContent(entry) && row.getBoundingClientRect().top < top;
  };
  const row = composer.closest('article') ?? [...timeline?.querySelectorAll('article') ?? []].findLast(isSeen);
  return () => timeline?.entryOf(row?.dataset.key);
}

/** Offers the emoji for the last message above a field. @param {import('../composer.js').Composer} composer */
export function pickReaction(composer) {
  const { client } = composer;
  const destination = { ...composer.destination, seen: lastSeenFrom(composer) };
  if (destination.seen()) pickEmoji(client, t.actions.react, (emoji) => client.attempt(reactToSeen(destination, emoji)), composer);
}

/** @param {import('../../logic/client.js').Client} client @param {string} typed @returns {Promise<string>} */
async function emojiOf(client, typed) {
  if (!typed.startsWith(':') || client.emoji.fileOf(typed)) return typed;
  await within(loadEmoji(), PATIENCE);
  const emoji = withEmoji(typed, allEmoji());
  if (emoji !== typed) return emoji;
  client.requireConnection();
  await within(client.emoji.fetch(), PATIENCE);
  if (!client.emoji.fileOf(typed)) throw complaint(texts.unknown(typed));
  return typed;
}

/** @param {import('../sending.js').Destination} destination @param {string} typed an emoji, or its name @returns {Promise<boolean>} */
export async function reactToSeen({ client, conversation, seen, at }, typed) {
  if (at) throw complaint(t.scheduled.noCommand(`+${typed}`));
  const emoji = await emojiOf(client, typed);
  const entry = seen?.();
  if (!entry || !hasContent(entry)) throw complaint(texts.noMessage);
  if (entry.index === Infinity) throw complaint(texts.unsent);
  // A plus sign never takes a reaction back.
  if (!ownVariants(entry, emoji, client.user).length) client.react(conversation.id, entry, emoji);
  return true;
}
