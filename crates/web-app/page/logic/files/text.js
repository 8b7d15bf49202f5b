/** Reads the bytes of a file as text. Its name only saves a request: the bytes decide. */
import { textOf } from './format.js';

/** How much is fetched for the first lines, and for the viewer. The gateway serves both without a place for downloads. */
export const EXCERPT_BYTES = 4 << 10;
export const VIEWER_BYTES = 512 << 10;
/** How much of a text its message shows. */
const [EXCERPT_LINES, EXCERPT_LENGTH] = [6, 600];
/** A PDF gets no other preview either, because it can hold scripts. */
const NEVER_TEXT = /\.(pdf|rtf|e?ps|zip|t?gz|bz2|xz|zst|7z|rar|tar|jar|docx?|xlsx?|pptx?|od[tspg]|exe|dll|dmg|iso|apk|deb|rpm)$/i;

/* eslint-disable no-control-regex -- These look for control characters. */
/** A terminal's colours, titles, links and character sets. */
const ESCAPES = /\x1b(\[[0-?]*[ -/]*([@-~]|$)|\][^\x07\x1b\n]*(\x07|\x1b\\)|[()][0B]|$)/g;
/** The control characters that neither editors nor terminals write. */
const CONTROLS = /[\x01-\x06\x0e-\x19\x1c-\x1f]/g;
/** The first that matches counts. Without a byte order mark, UTF-16 shows by the zeros beside Latin letters. @type {[string, RegExp][]} */
const ENCODINGS = [['utf-8', /^\xef\xbb\xbf/], ['utf-16le', /^\xff\xfe|^([\t\n\r -\xff]\0){4}/], ['utf-16be', /^\xfe\xff|^(\0[\t\n\r -\xff]){4}/]];
/* eslint-enable no-control-regex */

/** @param {import('./display.js').FileInfo} file @returns {boolean} */
export const mayBeText = ({ name, size, type, thumbnail }) => size > 0 && !type && !thumbnail && !NEVER_TEXT.test(name);

/** @param {string} text @param {RegExp} pattern @returns {number} */
const count = (text, pattern) => text.match(pattern)?.length ?? 0;

/**
 * Decodes a text, with plain line feeds and without a terminal's escapes.
 * @param {Uint8Array} bytes @param {boolean} [isCut] whether they may end within a character @returns {string | null} null if they are no text
 */
export function decodeText(bytes, isCut = false) {
  const marked = ENCODINGS.find(([, mark]) => mark.test(textOf(bytes.subarray(0, 8))))?.[0];
  const decode = (/** @type {string} */ encoding) => new TextDecoder(encoding).decode(bytes, { stream: isCut });
  let text = decode(marked ?? 'utf-8');
  // One damaged byte in a log must not garble all its accents.
  if (!marked && count(text, /\ufffd/g) > count(text, /[\x80-\ufffc]/g)) text = decode('windows-1252');
  const start = text.slice(0, EXCERPT_BYTES / 4);
  if (start.includes('\0') || start.startsWith('%PDF-') || count(start, CONTROLS) > start.length / 20) return null;
  return text.replace(ESCAPES, '').replace(/\r\r?\n|\r/g, '\n');
}

/** The first lines of a text that are worth showing. @param {string} text @returns {{excerpt: string, hasMore: boolean}} */
export function excerptOf(text) {
  const all = text.trimEnd().replace(/^\s*\n/, '');
  const excerpt = [...all.split('\n', EXCERPT_LINES).join('\n')].slice(0, EXCERPT_LENGTH).join('');
  return { excerpt, hasMore: excerpt !== all };
}

/** @param {string} text @returns {number} */
export const linesIn = (text) => count(text, /\n(?!$)/g) + 1;
