/** Copies what was typed, where the page shows something else. */
import { t } from '../settings.js';
import { copyText } from './copy.js';

/**
 * Copies a text as it was typed, and says so.
 * @param {import('../logic/client.js').Client} client @param {{text?: string | null}} entry @returns {Promise<void>}
 */
export async function copySource(client, { text }) {
  const isDone = await copyText(text ?? '');
  client.notice(() => (isDone ? t.team.copy.done : t.content.notCopied));
}

/**
 * Browsers leave bullets, numbers and boxes out of a copy. So each `data-mark` becomes text while a selection of several lines is read.
 * @param {ClipboardEvent} event
 */
export function copyWithMarks(event) {
  const selection = getSelection();
  if (event.defaultPrevented || selection?.rangeCount !== 1 || !String(selection).trim().includes('\n')) return;
  const range = selection.getRangeAt(0);
  const marked = [...document.querySelectorAll('.text [data-mark]')].filter((element) => hasStartOf(range, element));
  if (!marked.length) return;
  const html = new XMLSerializer().serializeToString(range.cloneContents());
  const marks = marked.reverse().flatMap((element) => {
    const line = element.firstChild instanceof HTMLParagraphElement ? element.firstChild : element;
    const starts = element.matches('blockquote') ? linesIn(element) : [line.firstChild];
    return starts.flatMap((start) => start?.parentNode?.insertBefore(new Text(element.getAttribute('data-mark') ?? ''), start) ?? []);
  });
  for (const mark of marks) if (range.comparePoint(mark, 0) < 0) range.setStart(mark, 0);
  selection.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
  event.clipboardData?.setData('text/plain', String(selection));
  event.clipboardData?.setData('text/html', html);
  event.preventDefault();
  for (const mark of marks) mark.remove();
}

/** The first node of each line. @param {Element} quote @returns {Node[]} */
const linesIn = (quote) => [...quote.querySelectorAll('p, li:not(:has(> p))')]
  .flatMap((block) => [...block.childNodes].filter(({ previousSibling }) => !previousSibling || previousSibling.nodeValue === '\n'));

/** Whether a range has the first character of an element. @param {Range} range @param {Element} element @returns {boolean} */
function hasStartOf(range, element) {
  const first = document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode();
  return !!first?.nodeValue && range.isPointInRange(first, 0) && range.isPointInRange(first, 1);
}
