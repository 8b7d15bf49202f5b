/** Normalizes text for searching: removes accents and case, and the form that a sigma has at the end of a word. @param {string} text */
export const fold = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ς', 'σ');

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

/** From these lengths on, a typed text may have one slip, and two. In a shorter one, only swapped letters are forgiven. */
const ONE_SLIP = 4;
const TWO_SLIPS = 8;

/**
 * Returns the items whose name has a word that begins with the typed text, but for a slip or two. The closest come first.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => string} nameOf @returns {T[]}
 */
export function nearly(items, typed, nameOf) {
  const wanted = fold(typed.trim());
  if (wanted.length < ONE_SLIP - 1) return [];
  const allowed = wanted.length < TWO_SLIPS ? [1] : [1, 2];
  /** @type {T[][]} */
  const found = allowed.map(() => []);
  for (const item of items) {
    const name = fold(nameOf(item));
    const tails = [...name.matchAll(/[\p{L}\p{N}]+/gu)].map(({ index }) => name.slice(index));
    const candidates = wanted.length < ONE_SLIP ? tails.filter((tail) => lettersOf(tail.slice(0, wanted.length)) === lettersOf(wanted)) : tails;
    const rank = allowed.findIndex((slips) => candidates.some((tail) => beginsWith(tail, wanted, slips)));
    if (rank >= 0) found[rank].push(item);
  }
  return found.flat();
}

/** Like `search`, but forgives slips if that finds nothing. @template T @param {T[]} items @param {string} typed @param {(item: T) => string} nameOf @returns {T[]} */
export function searchLoosely(items, typed, nameOf) {
  const found = search(items, typed, nameOf);
  return found.length ? found : nearly(items, typed, nameOf);
}

/** @param {string} text @returns {string} */
const lettersOf = (text) => [...text].sort().join('');

/** A slip is a missing, extra or wrong letter, or two swapped ones. @param {string} name @param {string} typed @param {number} slips @returns {boolean} */
function beginsWith(name, typed, slips) {
  if (name.startsWith(typed)) return true;
  if (!slips) return false;
  if (name[0] === typed[0]) return beginsWith(name.slice(1), typed.slice(1), slips);
  const skipping = (/** @type {number} */ ofName, /** @type {number} */ ofTyped) => beginsWith(name.slice(ofName), typed.slice(ofTyped), slips - 1);
  const areSwapped = name[0] === typed[1] && name[1] === typed[0];
  return skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (areSwapped && skipping(2, 2));
}
