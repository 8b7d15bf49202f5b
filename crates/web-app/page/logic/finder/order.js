import { fold } from '../text.js';

const { compare } = new Intl.Collator('en', { numeric: true });

/**
 * In the order in which the chat lists names, whatever the page's language.
 * @template T @param {T[]} items @param {(item: T) => string} nameOf
 */
export function sortedByName(items, nameOf) {
  const named = items.map((item) => ({ item, name: fold(nameOf(item)) }));
  return named.sort((a, b) => compare(a.name, b.name)).map(({ item }) => item);
}
