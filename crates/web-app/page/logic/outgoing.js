/** What is checked between the text field and the outbox. Nothing visible is ever changed. */
import { AT_SIGN, CROWDS, WORD_LETTER } from './mentions.js';

/** The maximum size of a message. */
const MOST_BYTES = 8192;

/* eslint-disable no-control-regex -- These are about control characters. */
/** A terminal's codes: colours and cursor movements, titles and links, and character sets. */
const ANSI = /(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\x1b[()][\dA-Z]|\x1b[78=>]/g;
/** What the chat refuses: control characters other than tabs and line ends, and halves of a character. */
const REFUSED = /[\0-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\p{Cs}]/gu;
/* eslint-enable no-control-regex */

/** A block of code, to its end or that of the text; or code within a line. */
export const CODE = /^[ \t>]*(`{3,})[^]*?(?:\1|(?![^]))|`[^`\n]*`/gm;
const EVERYBODY = new RegExp(`${AT_SIGN}(${CROWDS.join('|')})(?![-@]?${WORD_LETTER})`, 'iu');

/** Drops a terminal's codes and the space around a text. The first of several lines keeps its indentation. @param {string} typed @returns {string} */
export function tidy(typed) {
  const whole = typed.replace(ANSI, '');
  let text = whole.trimEnd();
  // The last cells of a table may be empty.
  if (/\S\t/.test(text.split('\n').at(-2) ?? '')) text += /^\t*/.exec(whole.slice(text.length));
  const start = text.length - text.trimStart().length;
  return text.slice(text.includes('\n', start) ? text.lastIndexOf('\n', start) + 1 : start);
}

/** @param {string} text @returns {string} */
export const withoutControls = (text) => text.replace(ANSI, '').replace(REFUSED, '');

/** Why the chat would refuse a text, if it would. @param {string} text @returns {{code: string, line: number} | {excess: number} | undefined} */
export function flawOf(text) {
  const at = text.search(REFUSED);
  if (at >= 0) return { code: `U+${text.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0')}`, line: text.slice(0, at).split('\n').length };
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(MOST_BYTES));
  return read < text.length ? { excess: [...text.slice(read)].length } : undefined;
}

/** @param {string} text @returns {string} */
export const withoutCode = (text) => text.replace(CODE, ' ');

/** Whether a text ends in a block of code that is not closed. @param {string} text @returns {boolean} */
export function endsInBlock(text) {
  const [block = '', fence] = [...text.matchAll(CODE)].at(-1) ?? [];
  return !!fence && !block.slice(block.indexOf(fence) + fence.length).includes(fence);
}

/** Whether a text ends in code of any kind. @param {string} text @returns {boolean} */
export const endsInCode = (text) => endsInBlock(text) || /`[^`\n]*$/.test(withoutCode(text));

/** The word with which a text calls a whole channel, if it does. A quote does not. @param {string} text @returns {string | undefined} */
export const callToAll = (text) => EVERYBODY.exec(withoutCode(text).replace(/^> .*/gm, ''))?.[0];
