/** Which links may get a preview. The gateway decides, and the page only spares it needless requests. */
import { withoutCode } from '../outgoing.js';
import { splitAtAddresses } from '../tree.js';

/** The address of a message has a card of its own. @param {string} [href] @returns {boolean} */
const isSite = (href = '') => /^https?:\/\//i.test(href) && !href.includes('#/m/');

/** The first link of a text, as it is written. @param {string} text @returns {string | undefined} */
export const firstLinkIn = (text) => splitAtAddresses(withoutCode(text)).flatMap((part) => (typeof part !== 'string' && isSite(part.href) ? part.text : []))[0];

/**
 * Whether the user has finished a link: it came as a whole, or the cursor has left its word. Fetching a part would contact another site.
 * @param {string} link @param {{text: string, end: number}} draft @param {string} before the text before the last change @returns {boolean}
 */
export function isComplete(link, { text, end }, before) {
  const start = text.indexOf(link);
  return text.length - before.length >= link.length || end < start || /\s/.test(text.slice(start, end));
}

/** The host that a browser would contact, with lookalike letters spelled out. @param {string} address @returns {string | undefined} */
export function hostOf(address) {
  try {
    const { protocol, host } = new URL(address);
    return /^https?:$/.test(protocol) ? host : undefined;
  } catch {
    return undefined;
  }
}
