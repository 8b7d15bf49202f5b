/** Finds in a text the pieces that a search has matched, and shortens the text around them. */

/** @typedef {{text: string, isMatch: boolean}} Part */

/** A letter or digit of a script that puts spaces between its words. */
const SPACED = /(?![\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{scx=Hang}\p{scx=Thai}\p{scx=Laoo}\p{scx=Khmr}\p{scx=Mymr}])[\p{L}\p{N}]/u.source;
/** Matches within a word. */
const JOINT = new RegExp(`(?<=${SPACED}\\p{M}*)(?=${SPACED})`, 'uy');

/** The most characters of an excerpt, and how many of them come before the first match. */
const LONGEST = 320;
const LEAD = 80;

/** @param {string} text @param {number} at @returns {boolean} */
function isWithinWord(text, at) {
  JOINT.lastIndex = at;
  return JOINT.test(text);
}

/** Splits a text at the pieces. One that is only a part of a word did not match there. @param {string} text @param {string[]} pieces @returns {Part[]} */
export function splitAtMatches(text, pieces) {
  const isMatch = new Uint8Array(text.length);
  for (const piece of pieces.filter(Boolean)) {
    for (let at = text.indexOf(piece); at >= 0; at = text.indexOf(piece, at + 1)) {
      if (!isWithinWord(text, at) && !isWithinWord(text, at + piece.length)) isMatch.fill(1, at, at + piece.length);
    }
  }
  const parts = [];
  for (let start = 0, end = 1; start < text.length; end++) {
    if (isMatch[end] === isMatch[start]) continue;
    parts.push({ text: text.slice(start, end), isMatch: !!isMatch[start] });
    start = end;
  }
  return parts;
}

/** Shortens a long text to the stretch around its first match. @param {Part[]} parts @returns {Part[]} */
export function excerptOf(parts) {
  const texts = parts.map(({ text }) => [...text]);
  const length = texts.reduce((sum, text) => sum + text.length, 0);
  if (length <= LONGEST) return parts;
  const lead = parts[0].isMatch || parts.length === 1 ? 0 : texts[0].length;
  const start = Math.max(0, Math.min(lead - LEAD, length - LONGEST));
  const end = start + LONGEST;
  let at = 0;
  const kept = parts.flatMap(({ isMatch }, n) => {
    const text = texts[n].slice(Math.max(0, start - at), Math.max(0, end - at)).join('');
    at += texts[n].length;
    return text ? { text, isMatch } : [];
  });
  const gap = { text: '…', isMatch: false };
  return [...(start > 0 ? [gap] : []), ...kept, ...(end < length ? [gap] : [])];
}
