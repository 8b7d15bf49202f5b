/** What other apps share to Papo. The service worker receives it, and the page puts it into a draft. */
import { MOST_KEPT } from './kept.js';

/**
 * `leftOut` counts the files that were too large.
 * @typedef {{text: string, files: File[], leftOut: number, received: number}} Share
 */
/** Why nothing was received. The address of the page carries it. @typedef {'empty' | 'failed' | 'foreign' | 'missed'} ShareProblem */

/** The kind of the table that holds the latest share, and its key there. */
export const SHARE = 'share';
/** How long a share waits for a login and a choice, in milliseconds. */
const SHARE_LIFETIME = 15 * 60_000;
/** A longer text becomes a file, since all drafts share a few megabytes. */
const LONGEST_TEXT = 100_000;

/**
 * Joins the parts of a share. Android puts a link into the text, and apps often repeat the title there or use a file's name for it.
 * @param {string[]} parts the title, the text and the link @param {File[]} files @returns {string}
 */
function textOf(parts, files) {
  const distinct = [...new Set(parts)].filter((part) => part && !files.some(({ name }) => name === part));
  return distinct.filter((part) => !distinct.some((other) => other !== part && contains(other, part))).join('\n');
}

/** Whether a text has a part as whole words. The title `papo` is not repeated by a link that has those letters. @param {string} text @param {string} part */
function contains(text, part) {
  const at = text.indexOf(part);
  if (at < 0) return false;
  const before = text[at - 1] ?? '';
  const after = text.slice(at + part.length, at + part.length + 3);
  return /^[\s"“'(<]?$/.test(before) && /^[.,:;!?"”')>]{0,2}(\s|$)/.test(after);
}

/** Reads the form that the manifest describes. @param {Pick<FormData, 'get' | 'getAll'>} form @returns {Share | undefined} nothing if it is empty */
export function shareOf(form) {
  // A form without a chosen file has one without a name.
  const offered = form.getAll('files').flatMap((file) => (typeof file !== 'string' && (file.name || file.size) ? [file] : []));
  const parts = ['title', 'text', 'url'].map((name) => form.get(name)).map((part) => (typeof part === 'string' ? part.replace(/\r\n?/g, '\n').trim() : ''));
  let text = textOf(parts, offered);
  if (text.length > LONGEST_TEXT) {
    offered.unshift(new File([text], 'text.txt', { type: 'text/plain' }));
    text = '';
  }
  if (!text && !offered.length) return undefined;
  const files = [];
  let room = MOST_KEPT;
  for (const file of offered) {
    if (file.size > room) continue;
    files.push(file);
    room -= file.size;
  }
  return { text, files, leftOut: offered.length - files.length, received: Date.now() };
}

/** Whether a stored value is a share that still waits. @param {any} share @returns {share is Share} */
export const isFresh = (share) => typeof share?.text === 'string' && Array.isArray(share.files) && Math.abs(Date.now() - share.received) < SHARE_LIFETIME;

/**
 * Adds a share to what a conversation's draft has already. Sending it is left to the user.
 * @param {import('../client.js').Client} client @param {string} id of the conversation @param {Share} share
 * @returns {number} how many files did not fit
 */
export function addToDraft(client, id, { text, files }) {
  const key = `draft:${id}`;
  client.drawer.set(key, [client.drawer.get(key), text].filter(Boolean).join('\n') || undefined);
  client.dispatchEvent(new CustomEvent('draft', { detail: key }));
  const surplus = client.uploads.add(id, files);
  client.changed();
  return surplus;
}
