/** The user's own reactions. The chat decides which ones form a group, and the order of the groups. */

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./drawer.js').Drawer} Drawer */
/** An emoji in all its skin tones. `variants` are keys of `reactions`. @typedef {{emoji: string, variants: string[], count: number}} ReactionGroup */

const DEFAULTS = ['👍', '✅', '👀'];
/** How many of the latest reactions decide which are the most used. */
const REMEMBERED = 60;

/** @param {string} emoji */
export const bare = (emoji) => emoji.replace(/(?<=.)[\p{Emoji_Modifier}\ufe0f]/gu, '');

/** Gives a skin tone to the emoji of one hand or one person, without the list of all emoji. @param {string} emoji @param {string} [tone] */
export const withTone = (emoji, tone) =>
  (tone ? emoji.replace(/^(?![👪👯🤼])(\p{Emoji_Modifier_Base})[\p{Emoji_Modifier}\ufe0f]?(?=\P{Emoji_Modifier_Base}*$)/u, `$1${tone}`) : emoji);

/** @param {Entry} entry @returns {ReactionGroup[]} */
export const groupsOf = ({ reaction_groups: groups }) => groups ?? [];

/** @param {Entry} entry @param {ReactionGroup} group @returns {string[]} */
export const giversOf = ({ reactions = {} }, { variants }) => [...new Set(variants.flatMap((variant) => reactions[variant] ?? []))];

/** @param {ReactionGroup} group @param {string} emoji */
const belongsTo = (group, emoji) => group.variants.includes(emoji) || bare(group.emoji) === bare(emoji);

/** The skin tones in which the user has given an emoji. @param {Entry} entry @param {string} emoji @param {string} user @returns {string[]} */
export const ownVariants = (entry, emoji, user) =>
  groupsOf(entry).flatMap((group) => (belongsTo(group, emoji) ? group.variants : [])).filter((variant) => entry.reactions?.[variant]?.includes(user));

/**
 * Returns the keys of the `react` requests that give an emoji in the user's skin tone, or take it back in any. It counts for `mostUsed`.
 * @param {Entry} entry @param {string} emoji @param {{user: string, drawer: Drawer}} client @returns {{target: number, emoji: string, remove: boolean}[]}
 */
export function toggleReaction(entry, emoji, { user, drawer }) {
  const own = ownVariants(entry, emoji, user);
  if (own.length) return own.map((variant) => ({ target: entry.index, emoji: variant, remove: true }));
  // Votes in polls would displace the quick reactions.
  if (!/\u20e3|🔟/u.test(emoji)) drawer.set('emoji:reactions', [emoji, ...drawer.get('emoji:reactions') ?? []].slice(0, REMEMBERED));
  return [{ target: entry.index, emoji: withTone(emoji, drawer.get('tone')), remove: false }];
}

/** The user's reactions, the most used first. A single use does not displace a default. @param {Drawer} drawer @returns {string[]} */
export function mostUsed(drawer) {
  /** @type {Map<string, string[]>} */
  const uses = new Map();
  for (const emoji of [...DEFAULTS, ...drawer.get('emoji:reactions') ?? []]) uses.set(bare(emoji), [...uses.get(bare(emoji)) ?? [], emoji]);
  return [...uses.values()].sort((a, b) => b.length - a.length).map(([emoji]) => emoji);
}

/** Shows a reaction before it is stored. @param {Entry} entry @param {string} emoji @param {string} user @param {boolean} isGiven @returns {Entry} */
export function withReaction(entry, emoji, user, isGiven) {
  const before = entry.reactions?.[emoji] ?? [];
  if (before.includes(user) === isGiven) return entry;
  const reactions = { ...entry.reactions, [emoji]: isGiven ? [...before, user] : before.filter((other) => other !== user) };
  if (!reactions[emoji].length) delete reactions[emoji];
  const [after, groups] = [{ ...entry, reactions }, groupsOf(entry).map((group) => ({ ...group }))];
  let group = groups.find(({ variants }) => variants.includes(emoji)) ?? groups.find((other) => belongsTo(other, emoji));
  if (!group) groups.push((group = { emoji, variants: [], count: 0 }));
  group.variants = [...new Set([...group.variants, emoji])];
  group.count += giversOf(after, group).length - giversOf(entry, group).length;
  group.variants = group.variants.filter((variant) => reactions[variant]);
  return { ...after, reaction_groups: groups.filter(({ count }) => count) };
}
