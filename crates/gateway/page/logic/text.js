/** Normalizes text for searching: removes accents and case. @param {string} text */
export const fold = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Returns the items whose name contains the typed text: first names that begin with it, then names with a word that does, then the rest.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => string} nameOf @returns {T[]}
 */
export function search(items, typed, nameOf) {
  const wanted = fold(typed.trim());
  if (!wanted) return items;
  /** @type {T[][]} */
  const found = [[], [], []];
  for (const item of items) {
    const name = fold(nameOf(item));
    const at = name.indexOf(wanted);
    if (at >= 0) found[at === 0 ? 0 : /[\s_.-]/.test(name[at - 1]) ? 1 : 2].push(item);
  }
  return found.flat();
}
