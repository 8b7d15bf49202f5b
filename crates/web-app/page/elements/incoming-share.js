/** Asks where something goes that another app has shared to Papo. */
import { h, icon } from '../dom.js';
import { shares } from '../kept-files.js';
import { fetchParts } from '../later.js';
import { MOST_KEPT } from '../logic/files/kept.js';
import { addToDraft, isFresh, SHARE } from '../logic/files/share.js';
import { MOST_FILES } from '../logic/files/uploads.js';
import { isolate } from '../logic/names.js';
import { BY_BACK_KEY } from '../logic/router.js';
import { labelOf } from '../logic/store.js';
import { within } from '../logic/waits.js';
import { go } from '../navigation.js';
import { showNotice } from '../parts/notice.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/files/share.js').Share} Share */

/** How long the chat may take to say whether the user can post in the chosen conversation, in milliseconds. */
const PATIENCE = 2000;
/** The key that notes who was asked about a share. No other account sees that share. */
const ASKED = 'asked';

/** Says why a share has not arrived, if the address names a reason. */
export function reportShareProblem() {
  const address = new URL(location.href);
  const problem = address.searchParams.get('share');
  if (problem === null) return;
  address.searchParams.delete('share');
  history.replaceState(history.state, '', address);
  const text = new Map(Object.entries(t.files.incoming.problems)).get(problem);
  if (text) showNotice(text);
}

/** Asks about the share that waits, if there is one. @param {Client} client @returns {Promise<void>} */
export async function offerShare(client) {
  const share = await shares.get(SHARE);
  if (!share) return;
  const asked = await shares.get(ASKED);
  const isOfAnother = asked?.received === share.received && asked.user !== client.user;
  if (!isFresh(share) || isOfAnother) return void await shares.clear();
  // The session may have ended meanwhile, and the share then waits for the login.
  if (!isShown(client)) return;
  ask(client, share);
  await shares.set(ASKED, { received: share.received, user: client.user });
}

/** @param {Client} client @returns {boolean} */
const isShown = (client) => /** @type {{client?: Client} | null} */ (document.querySelector('papo-chat'))?.client === client;

/** @param {Client} client @param {Share} share */
async function ask(client, share) {
  const { pickRecipient } = await fetchParts();
  let isChosen = false;
  const dialog = pickRecipient(client, t.files.incoming.title, (id) => {
    isChosen = true;
    place(client, share, id);
  });
  dialog.querySelector('.picker')?.before(drawShare(share));
  let isCancelled = false;
  const cancel = () => (isCancelled = true);
  dialog.addEventListener('cancel', cancel);
  dialog.querySelector('header button')?.addEventListener('click', cancel);
  dialog.addEventListener('close', () => {
    if (isChosen || !isShown(client)) return;
    if (isCancelled || dialog.returnValue === BY_BACK_KEY) return void take(share);
    // A tap beside the dialog, or a change of the screen, must not cost the share.
    ask(client, share);
    showNotice(t.files.incoming.undecided);
  });
}

/** Erases a share. Another tab may have taken it, or a newer one may have replaced it. @param {Share} share @returns {Promise<boolean>} whether it was there */
async function take(share) {
  const stored = await shares.get(SHARE);
  if (stored?.received !== share.received) return false;
  await shares.clear();
  return true;
}

/** @param {Client} client @param {Share} share @param {string} id of the chosen conversation @returns {Promise<void>} */
async function place(client, share, id) {
  const conversation = client.store.get(id);
  if (client.connection.state === 'online') await within(client.loadRights(id), PATIENCE);
  if (!isShown(client)) return;
  // A channel that the user has not joined offers to join, and keeps the draft.
  if (conversation.may && !client.may(conversation, 'post') && (conversation.joined || !conversation.isChannel)) {
    ask(client, share);
    return showNotice(t.forwarding.closed(labelOf(conversation)));
  }
  if (!(await take(share))) return showNotice(t.files.incoming.gone);
  if (addToDraft(client, conversation.id, share)) showNotice(t.files.tooMany(MOST_FILES));
  go(conversation.id);
}

/** @param {Share} share @returns {HTMLElement} */
function drawShare({ text, files, leftOut }) {
  const fitting = files.slice(0, MOST_FILES);
  const names = fitting.map(({ name }) => isolate(name)).join(', ');
  const size = fitting.reduce((sum, file) => sum + file.size, 0);
  return h('div', { class: 'incoming' },
    text && h('p', { class: 'words', dir: 'auto' }, text),
    files.length > 0 && h('p', { class: 'names' }, icon('clip'),
      h('span', { class: 'name' }, names),
      h('span', { class: 'hint' }, t.files.size(size))),
    leftOut > 0 && h('p', { class: 'error' }, t.files.incoming.leftOut(leftOut, MOST_KEPT)),
    files.length > MOST_FILES && h('p', { class: 'error' }, t.files.tooMany(MOST_FILES)),
    h('p', { class: 'hint' }, t.files.incoming.hint));
}
