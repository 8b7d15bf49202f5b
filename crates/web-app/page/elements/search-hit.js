/** One result of a search. */
import { h, icon } from '../dom.js';
import { gistOf } from '../logic/forwards.js';
import { excerptOf, splitAtMatches } from '../logic/highlights.js';
import { withLabels } from '../logic/mention-names.js';
import { isRoom, titleOf } from '../logic/store.js';
import { addressOfMessage } from '../route.js';
import { t } from '../settings.js';
import { clockVersion, timeFormat } from '../time.js';
import { drawSavedMark, savedStateOf } from './saved-mark.js';
import { avatar, botTag, drawSymbol, guestTag, kindOf } from './symbol.js';
import { drawWaitingText, waitingTextsOf } from './waiting.js';

/** @typedef {import('../logic/highlights.js').Part} Part */
/** @typedef {ReturnType<typeof rowOf>} Row */

const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });

/** All that a hit shows, as plain data. @param {import('../logic/client.js').Client} client @param {import('../logic/search.js').Hit} hit */
export function rowOf(client, hit) {
  const { index, id, link = '', title, from, bot, timestamp, text, files = [], highlights, excerpts = [], reply_to } = hit;
  const { people, store } = client;
  const { tree } = withLabels(hit, client);
  const conversation = store.get(id);
  // The page follows the names of only the user's own channels.
  const name = (!conversation.joined && title) || titleOf(conversation);
  const place = isRoom(conversation) ? name : t.search.privateWith(name);
  const kind = conversation.isChannel ? kindOf(client, conversation) : 'people';
  const picture = people.hasAccount(hit) ? people.pictureOf(from) : undefined;
  return {
    index, id, link, place, kind, author: people.author(hit), picture, bot, timestamp, isReply: !!reply_to, text: text ?? '', tree, highlights,
    files: files.map(({ id, name }) => ({ name, excerpt: excerpts.find(({ file }) => file === id)?.text })),
    guest: people.isByGuest(hit), clock: clockVersion(), saved: savedStateOf(client, index),
    waiting: waitingTextsOf(client, hit),
  };
}

/** The text without its formatting, unless that would hide a match, as in a link's address. @param {Row} row @returns {Part[]} */
function partsOf({ text, tree, highlights }) {
  const plain = gistOf({ text, tree }, t.forwarding.mark);
  const hidesMatch = highlights.some((piece) => text.includes(piece) && !plain.includes(piece));
  return excerptOf(splitAtMatches(hidesMatch ? text : plain, highlights));
}

/** @param {Part[]} parts */
const drawParts = (parts) => parts.map(({ text, isMatch }) => (isMatch ? h('mark', null, text) : text));

/** @param {{name: string, excerpt?: string}} file @param {string[]} highlights @returns {(HTMLElement | false)[]} */
const drawFile = ({ name, excerpt }, highlights) => [
  h('p', { class: 'attached' }, icon('clip'), h('span', { dir: 'auto' }, drawParts(splitAtMatches(name, highlights)))),
  !!excerpt && h('blockquote', { class: 'in-file', dir: 'auto' }, drawParts(splitAtMatches(excerpt, highlights))),
];

/** @param {Row} row @param {() => void} onclick @returns {HTMLElement} */
export function drawHit(row, onclick) {
  const { index, link, place, kind, author, picture, bot, timestamp, isReply, text, files, highlights } = row;
  return h('li', null, h('a', { href: addressOfMessage(link), 'data-index': index, onclick },
    h('span', { class: 'place hint' }, drawSymbol(kind, place), h('span', { class: 'name', dir: 'auto' }, place),
      isReply && h('span', { class: 'in-thread' }, icon('thread'), t.search.inThread)),
    bot ? drawSymbol('bot', author, picture) : avatar(author, picture),
    h('div', null,
      h('div', { class: 'head' }, h('strong', { class: 'name', dir: 'auto' }, author), bot && botTag('bot'), guestTag(row.guest),
        h('time', { dateTime: timestamp }, moment.format(new Date(timestamp)))),
      drawSavedMark(row.saved),
      text && h('p', { class: 'words', dir: 'auto' }, drawParts(partsOf(row))),
      files.flatMap((file) => drawFile(file, highlights)),
      row.waiting.map(drawWaitingText))));
}
