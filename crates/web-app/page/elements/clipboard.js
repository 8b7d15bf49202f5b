/** Reads the HTML of a paste. It is parsed into a document that runs and loads nothing, and only strings leave this file. */
import { squeeze } from '../logic/pasting.js';

/** Longer HTML would hold the page up, and its text is far too long for a message. */
const MOST = 2_000_000;

/** Styles are renamed, because the browser would report each as a violation of the page's policy. */
const rules = { createHTML: (/** @type {string} */ html) => html.replace(/(<\/?)style\b/gi, '$1template').replace(/(\s)style=(?=[^<>]{0,4000}>)/gi, '$1data-style=') };
const policy = /** @type {any} */ (window).trustedTypes?.createPolicy('papo-paste', rules) ?? rules;

/** @param {string} html @returns {import('../logic/pasting.js').Outline | undefined} */
export function outlineOf(html) {
  if (html.length > MOST || !/<(a|li|td)[\s>]/i.test(html)) return undefined;
  const root = new DOMParser().parseFromString(policy.createHTML(html), 'text/html');
  const walker = document.createTreeWalker(root);
  /** @type {import('../logic/pasting.js').Outline} */
  const outline = { text: '', marks: [], cells: [] };
  for (let node; (node = walker.nextNode());) {
    if (node instanceof Text && !/^(TITLE|SCRIPT)$/.test(node.parentNode?.nodeName ?? '')) outline.text += squeeze(node.data);
    if (!(node instanceof HTMLElement) || !/^(A|LI|TD|TH)$/.test(node.nodeName) || node.closest('pre')) continue;
    const [at, label] = [outline.text.length, squeeze(node.textContent ?? '')];
    if (node instanceof HTMLAnchorElement) {
      // The name of a channel here becomes a link by itself.
      if (!label.startsWith('#') || node.origin !== location.origin) outline.marks.push({ at, label, href: node.getAttribute('href')?.trim().replaceAll(' ', '%20') });
    } else if (node.nodeName === 'LI') outline.marks.push({ at, label: label.slice(0, 20), marker: markerOf(node) });
    else outline.cells.push(label);
  }
  // Words from a single item are no list.
  if (outline.marks.filter(({ marker }) => marker).length === 1) outline.marks = outline.marks.filter(({ marker }) => !marker);
  return outline;
}

/** Browsers leave bullets and numbers out of the plain text. @param {Element} item @returns {string} */
function markerOf(item) {
  const list = item.parentElement;
  const outer = list?.closest('li');
  const number = list instanceof HTMLOListElement && `${list.start + [...list.children].indexOf(item)}. `;
  return ' '.repeat(outer ? markerOf(outer).length : 0) + (number || '- ');
}
