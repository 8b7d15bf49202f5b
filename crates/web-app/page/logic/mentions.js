/** Where an at sign begins a mention. The chat decides that in `crates/markup`, and the page must foresee it while a text is written. */

/** A letter that can be part of a longer word. Chinese, Japanese and Korean put no space before a mention. */
export const WORD_LETTER = String.raw`(?:(?=[\0-\u2e7f])[\p{Alphabetic}\p{N}])`;
/** An at sign after this invisible character, the word joiner, begins no mention. */
export const SILENCER = '\u2060';

/** The start of a word. An underscore joins words, unless it begins an emphasis. */
export const WORD_START = String.raw`(?<!${WORD_LETTER}_*|[/\\@${SILENCER}])`;
/** An at sign that begins a mention. `@ana/@bia` are two people, but `example.org/@ana` is a path. */
export const AT_SIGN = String.raw`(?=[@＠])(?:${WORD_START}|(?<=${WORD_START}[@＠][^\s@＠/]{1,64}/))[@＠]`;

/** The words that call several members of a channel. */
export const CROWDS = ['all', 'everyone', 'channel', 'todos', 'canal', 'here', 'aqui'];

/** The first word of each mention. */
const MENTIONED = new RegExp(String.raw`${AT_SIGN}([^\s@＠:,，]{0,63}[\p{L}\p{M}\p{N}])`, 'gu');
/** A pasted log must not cause thousands of requests. */
const MOST_SOUGHT = 20;

/** Lets a partial list of people get those whom a text may mention. @param {import('./people.js').People} people @param {string} text */
export function seekMentioned(people, text) {
  if (!people.isPartial) return;
  for (const [, word] of [...text.matchAll(MENTIONED)].slice(0, MOST_SOUGHT)) people.seek(word);
}

/**
 * The names of people and handles in lower case, with the display names and first names that only one person has.
 * @param {import('./client.js').Client} client @returns {Set<string>}
 */
export function mentionableNames({ people, handles }) {
  const names = new Set(handles.all.map(({ handle }) => handle.toLowerCase()));
  /** @type {Map<string, number>} */
  const bearers = new Map();
  for (const { user, display_name } of people.active()) {
    names.add(user.toLowerCase());
    const own = [user, display_name || user].flatMap((name) => [name, name.split(' ')[0]]).map((name) => name.toLowerCase());
    for (const name of new Set(own)) bearers.set(name, (bearers.get(name) ?? 0) + 1);
  }
  for (const [name, count] of bearers) if (count === 1) names.add(name);
  return names;
}
