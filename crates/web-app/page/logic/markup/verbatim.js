/** Recognizes code that was pasted without backticks. `crates/markup/src/verbatim.rs` has the same rules under the same names, and explains them. */
import { indentation, isFormatted, isItem } from './line-marks.js';
import { isLog } from './log-lines.js';

const OPENING = /^(?:#!\/|#include |diff --git |@@ -|Traceback \(most|goroutine 1|<\?xml|\/\*\*|SELECT |drwx|-rw-)/;
const COMMANDS = 'apt|apt-get|brew|cargo|cd|chmod|cp|curl|def|docker|echo|export|git|helm|import|kubectl|ls|mkdir|mv|npm|npx|pip|'
  + 'python|python3|rm|source|ssh|sudo|systemctl|terraform|yarn|CMD|COPY|ENV|FROM|GROUP|ORDER|RUN|WHERE';
const VERBS = 'is|was|has|keeps|does|fails|failed|é|está|foi|não|caiu';
const NAME = String.raw`[A-Za-z][\w./-]*`;
const KEY = new RegExp(`^${NAME}:(?: |$)`);
const SETTING = new RegExp(`^(?=[a-z])${NAME}:(?: |$)`);
const STATEMENT = new RegExp(String.raw`${SETTING.source}|^(?:${NAME}\s*=|\[${NAME}\]$|\./|(?:${COMMANDS}) (?!(?:${VERBS})(?: |$)))`);
const OUTPUT = /^[ \t]+(?:at .*[(/]|File "|--> )|:in `|--\+--|─┼─|├─|└─/;

/** @param {string} line @param {string} next @returns {boolean} */
export function isEvident(line, next) {
  const content = line.trim();
  const following = next.trim();
  if (isFormatted(line) || isFormatted(next) || !following || (isProse(line) && isProse(next))) return line.startsWith('#!/');
  return OPENING.test(content)
    || (line.startsWith('--- ') && next.startsWith('+++ '))
    || /^\$ [a-z.]/.test(line)
    || (content.startsWith('# ') && STATEMENT.test(following))
    || (following.startsWith('# ') && STATEMENT.test(content))
    || (indentation(next) > indentation(line) && opensBlock(content, following))
    || (SETTING.test(content) && content.split(' ').length === 2 && SETTING.test(following) && !following.includes(' '))
    || OUTPUT.test(line)
    || (OUTPUT.test(next) && !isProse(line))
    || isAligned(line, next);
}

/** @param {string[]} lines @returns {boolean} */
export function continues(lines) {
  const [first = '', second = ''] = lines;
  if (isLog(first)) return true;
  if (first.startsWith('# ') && /^\p{Lowercase}/u.test(second)) return true;
  if (/^[-+ ]/.test(first) && lines.some((line) => /^\+(?!1)/.test(line))) return true;
  const decisive = lines.find((line) => isProse(line) || indentation(line) > 1 || STATEMENT.test(line) || /[;{}]$|"\$/.test(line));
  return !isItem(first) && !!decisive && !isProse(decisive);
}

/** @param {string} line @returns {boolean} */
export function isProse(line) {
  if (isFormatted(line)) return !line.startsWith('+');
  if (!/^[\p{Alphabetic}@`]/u.test(line)) return /^\d/.test(line) && isItem(line);
  const isSentence = /[?!.:]$|^@.* | @/.test(line) || line.split(' ').length > 3;
  const hasCode = /[={;$|\t("]|[ :] | [-/][^ ]/.test(line);
  const isRemark = /^@[^(]*$/.test(line) || (/^\p{Uppercase}.*[?:]$/u.test(line) && !line.includes('  '));
  return isSentence && (!hasCode || isRemark) && !STATEMENT.test(line) && !OPENING.test(line) && !isLog(line);
}

/** @param {string} line @param {string} inner */
function opensBlock(line, inner) {
  const hasKeys = KEY.test(line) && KEY.test(inner) && inner.split(/\s+/).length <= 2;
  return (/(?:[{[]|(?<!:)\(|\):| \\|; then|; do|: \|)$/.test(line) && !isItem(inner))
    || (line.startsWith('<') && inner.startsWith('<'))
    || (line.endsWith(':') && !isItem(line) && (hasKeys || STATEMENT.test(inner)))
    || (line.startsWith('- ') && SETTING.test(line.slice(2)) && SETTING.test(inner));
}

/** @param {...string} lines */
function isAligned(...lines) {
  if (lines.some((line) => line.includes('`') || isItem(line.trimStart()))) return false;
  const gapsOf = (/** @type {string} */ line) => [...line.replace(/[^ .!?]/gu, 'x').matchAll(/x {2,}(?=[^ ])/g)];
  const [above, below] = lines.map((line) => gapsOf(line).map(({ 0: gap, index }) => index + gap.length));
  return Math.min(above.length, below.length) > 2 || above.some((column) => below.includes(column));
}
