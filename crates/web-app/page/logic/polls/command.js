import { repeatedIn } from './poll.js';

/** Phones and word processors replace straight quotes, and not always in pairs. */
const QUOTE = '["“”„«»]';
const QUOTED = new RegExp(`^${QUOTE}([^]*)${QUOTE}([^]*)$`);
const BETWEEN = new RegExp(String.raw`${QUOTE}[\s,]*${QUOTE}`);
const BULLET = /^[-*•]\s+/;
const NUMBER = /^(\d{1,2})[.)]\s+/;

/** @param {string[]} parts @returns {string[]} */
const tidied = (parts) => parts.map((part) => part.replace(/\s+/g, ' ').trim()).filter(Boolean);

/** The options in a text that has one on each line. @param {string} text @returns {string[]} */
export function optionsIn(text) {
  const lines = tidied(text.split('\n'));
  const items = lines.map((line) => line.replace(BULLET.test(line) ? BULLET : NUMBER, ''));
  const countsUp = lines.length > 1 && lines.every((line, n) => BULLET.test(line) || Number(NUMBER.exec(line)?.[1]) === n + 1);
  // The numbers of "1. March" and "2. March" count up too, but the options need them.
  return countsUp && !repeatedIn(items) ? items : lines.map((line) => line.replace(BULLET, ''));
}

/**
 * Reads what follows `/poll`: the question and the options, each in quotes or on a line of its own.
 * @param {string} typed @returns {{question: string, options: string[], stray: string}} `stray` follows the last quote, as "anonymous" does in Slack
 */
export function readPollCommand(typed) {
  const text = typed.trim();
  const [, quoted, stray] = QUOTED.exec(text) ?? [];
  if (quoted !== undefined && (BETWEEN.test(quoted) || !text.includes('\n'))) {
    const [question = '', ...options] = tidied(quoted.split(BETWEEN));
    return { question, options, stray: stray.trim() };
  }
  const [question, ...lines] = text.split('\n');
  return { question: question.trim(), options: optionsIn(lines.join('\n')), stray: '' };
}
