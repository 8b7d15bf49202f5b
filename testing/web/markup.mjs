/** Compares the formatting that a field shows with the gateway's tree of the same text, and with the field's caret. */
import assert from 'node:assert/strict';
import { styledLines } from '../../crates/web-app/page/logic/markup/styled-lines.js';
import { tidy } from '../../crates/web-app/page/logic/outgoing.js';
import { randomTexts } from './random-texts.mjs';

export const NAMES = ['qa', 'qa qu'];
const KINDS = ['strong', 'emphasis', 'strike', 'code', 'link', 'mention', 'heading', 'quote', 'item', 'block'];

const INLINE = ['q', 'q', ' q', 'q ', ' ', ' *', '* ', '*', ' **', '** ', ' _', '_ ', '_', ' ~', '~ ', ' ~~', '~~ ', '`', '(', ')', '.', '/', '"', 'é', '字', '🙂', '\\'];
const WORDS = ['q', '*q*', '**q', 'q**', '_q', 'q_', '~q~', '`q`', '@qa', '@QA qu,', '@qa-q', '_@qa_', '@aqui', '@qo', 'q@example.org', 'www.q.org/a_q_',
  '(https://q.org/*q*).', '**http://q.lan:80/q**', 'ftp://q.org/_q_', '[q *q*](https://example.org)', '[q.org](https://example.org)', '[q](q)', '__q__', '\n', '\n>'];
const LINES = ['', '', 'q', 'So *q* it is.', '*q', 'q*', '- q', '* _q_', '  - q', '    - q', '\t- q', '1. q', '2. q', '   1) q', '  q', '> q', '> - q', '> > q', '>q', '>',
  '- [ ] q', '# q', '---', '```', '```js', '  ```', '> ```', 'q```', '+ q', '05. q'];
const PASTED = ['', '', 'Is *q* right?', '**q** @qa', '- *q*', '> q', '# q', 'git q *q*', 'q = _q_;', '$ ls *q*', 'if (q) {', '  q: *q*', 'q: 1', 'q:', '  at q(@qa)', 'q   *q*',
  '@@ -1 q', '+q', 'q\t*q*', '| *q | q* |\n|-|-:|', '| `q|q` | _q_ |', '```',
  '2027-01-05 10:00:00 *q*', 'INFO\t_q_', 'q-1 | *q*', '10:00:00 *q*', 'panic: *q*'];

/** @param {number} count of each sort @param {number} [seed] @returns {string[]} */
export function samples(count, seed) {
  const sorts = [INLINE, WORDS.map((word) => `${word} `), LINES.map((line) => `${line}\n`), PASTED.map((line) => `${line}\n`)];
  return sorts.flatMap((pieces) => randomTexts(pieces, seed).slice(0, count).map(tidy));
}

/** The formatting of each q, which is the letter that no mark, destination or language has. @param {string} text @param {string[]} kinds */
const ofLetters = (text, kinds) => (text.match(/q/gi) ?? []).map(() => KINDS.filter((kind) => kinds.includes(kind)).join(' '));

/** @param {string} text @returns {string[]} */
export function shownFormats(text) {
  const lines = styledLines(text, new Set(NAMES));
  if (!lines.length) return ofLetters(text, []);
  return lines.flatMap(({ kinds, pieces }) => pieces.flatMap((piece) => ofLetters(piece.text, [...kinds, ...piece.kinds])));
}

/** @param {any[]} tree @param {string[]} [around] @returns {string[]} */
export const sentFormats = (tree, around = []) => tree.flatMap((node) => {
  if (typeof node === 'string') return ofLetters(node, around);
  return sentFormats(node.children ?? [node.text ?? ''], [...around, node.type === 'verbatim' ? 'block' : node.type]);
});

/** Fills a field until it wraps and scrolls. A click on a drawn letter must then put the caret at that letter. @param {object} page @param {string} field */
export async function checkCaret(page, field) {
  const lines = [
    `> ${'**AVATAR office** _difficult, To-do_ 👩🏽‍💻 `a\tb` ~~x~~ *日本語* '.repeat(4)}[plan](https://example.org) **W1**`,
    `${'مرحبا **بالعالم** _שלום עולם_ (12) '.repeat(3)}**W2** שלום`,
  ];
  const text = `${'- line\n'.repeat(20)}${lines.join('\n')}\n`;
  await page.$$eval(field, ([textarea], value) => {
    textarea.value = value;
    textarea.dispatchEvent(new InputEvent('input', { inputType: 'insertFromPaste' }));
    textarea.scrollTop = textarea.scrollHeight;
    return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  }, text);
  for (const word of ['W1', 'W2']) {
    const position = await page.$$eval('.styled .styled-text', ([copy], wanted) => {
      const node = document.createNodeIterator(copy, NodeFilter.SHOW_TEXT, ({ data }) => Number(data.includes(wanted))).nextNode();
      const letter = new Range();
      letter.setStart(node, node.data.indexOf(wanted));
      letter.setEnd(node, letter.startOffset + 1);
      const origin = copy.getBoundingClientRect();
      const { right, y, height } = letter.getBoundingClientRect();
      return { x: right - origin.x, y: y + height / 2 - origin.y };
    }, word);
    await page.click(field, { position });
    assert.equal(await page.$$eval(field, ([{ selectionStart }]) => selectionStart), text.indexOf(word) + 1, word);
  }
}
