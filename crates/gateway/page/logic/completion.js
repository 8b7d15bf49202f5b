/** What can be completed in the text field: names, channels, emoji and commands. */
import { endsInCode } from './outgoing.js';
import { fold } from './text.js';

/** The beginning of a name, a channel or an emoji at the end of a text. Names may have a space. */
const BEGUN = /(?:^|[\s(])(?:([@#])((?:[^\s@#:,]{1,64}(?: [^\s@#:,]{1,64})?)?)|(:)([\p{L}\p{M}\d_.+'-]{1,100}))$/u;

/** The sign and the word that end a text, if they can be completed. @param {string} text @returns {string[]} */
export function begunIn(text) {
  if (/^\/[\p{L}-]{0,20}$/u.test(text)) return ['/', text.slice(1)];
  const found = BEGUN.exec(text.slice(-200));
  return found && !endsInCode(text) ? found.slice(1).filter((part) => part !== undefined) : [];
}

/**
 * Returns the items with a name in which a word begins with what was typed. An exact name comes first, since Enter takes the first item.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => string[]} namesOf @returns {T[]}
 */
export function complete(items, typed, namesOf) {
  const wanted = fold(typed);
  /** @param {string} name */
  const rank = (name) => {
    const folded = fold(name);
    if (name.toLowerCase() === typed.toLowerCase()) return 3;
    return folded.startsWith(wanted) ? 2 : [...' _.-'].some((mark) => folded.includes(mark + wanted)) ? 1 : 0;
  };
  const ranked = items.map((item) => ({ item, rank: Math.max(...namesOf(item).map(rank)) }));
  return ranked.filter(({ rank }) => rank).sort((a, b) => b.rank - a.rank).map(({ item }) => item);
}
