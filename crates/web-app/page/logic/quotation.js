import { fenceFor } from './formatting.js';
import { endsInBlock } from './outgoing.js';

/** Code, addresses and e-mail addresses, which mention nobody; or, in the third group, what may be a mention. */
const PARTS = /^[ >]*(`{3,})[^`\n]*\n[^]*?(?:\1|(?![^]))|(?<!`)(`+)(?!`).+?(?<!`)\2(?!`)|https?:\/\/[!-~]+|[\p{sc=Latin}\d/\\]_?@|([@＠](?:[-._/@]{0,2}[\p{L}\p{M}\p{N}\p{So}])+|[@＠](?=\S))/gmu;

/** A text as a quote. Its mentions become code, so that they call nobody again. @param {string} text @returns {string} */
export function quotation(text) {
  const fence = fenceFor(text.replace(PARTS, ''), 1);
  const apart = (/** @type {number} */ at) => (text[at] === '`' ? ' ' : '');
  const silent = text.replace(PARTS, (all, _block, _code, mention, at) => (mention ? apart(at - 1) + fence + mention + fence + apart(at + all.length) : all));
  const closed = endsInBlock(silent) ? `${silent}\n${fenceFor(silent, 4).slice(1)}` : silent;
  return closed.replace(/^\s*\n/, '').trimEnd().split(/\r\n?|\n/).map((line) => (line ? `> ${line}` : '>')).join('\n');
}
