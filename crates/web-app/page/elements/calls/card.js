/** The card under the message that has started a call. */
import { button, h, icon } from '../../dom.js';
import { later } from '../../later.js';
import { t } from '../../settings.js';
import { namesOf } from './words.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/entry.js').Entry} Entry */
/** In values that are cheap to compare. @typedef {{callState?: 'running' | 'ended' | 'missed', callDetail?: string, callAction?: string}} CallDetails */

/** @param {number} seconds @returns {string} */
function durationOf(seconds) {
  const minutes = Math.round(seconds / 60);
  if (seconds < 60) return `${seconds} s`;
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** @param {Client} client @param {Entry} entry @returns {CallDetails} */
export function callDetailsOf(client, entry) {
  const { calls, store, user } = client;
  const call = calls.of(entry);
  if (!call) return { callState: undefined };
  const conversation = store.get(entry.id);
  const mayEnter = calls.mayEnter(conversation) && !calls.isIn(conversation);
  if ('users' in call) {
    // The chat learns of the user's arrival a second later than this tab.
    const users = calls.isIn(conversation) ? [...call.users, user] : call.users;
    const callDetail = users.length ? namesOf(client, users) : t.calls.empty;
    return { callState: 'running', callDetail, callAction: mayEnter ? t.calls.enter : undefined };
  }
  const { seconds = 0, missed = [] } = call;
  if (missed.includes(user)) return { callState: 'missed', callAction: mayEnter ? t.calls.callBack : undefined };
  const facts = [durationOf(seconds), missed.length && t.calls.noAnswer(namesOf(client, missed))];
  return { callState: 'ended', callDetail: facts.filter(Boolean).join(' · ') };
}

/** @param {CallDetails & {entry: Entry}} row @param {Client} client @returns {HTMLElement | undefined} */
export function drawCallCard({ entry, callState, callDetail, callAction }, client) {
  if (!callState) return undefined;
  const join = () => later.joinCall(client, client.store.get(entry.id));
  return h('div', { class: 'call-card', 'data-state': callState, 'aria-live': 'off' },
    icon(callState === 'running' ? 'handset' : 'hangUp'),
    h('div', { class: 'call-lines' }, h('strong', null, t.calls[callState]), callDetail && h('span', { class: 'hint name' }, callDetail)),
    // Tab passes over messages. The header has the same button.
    callAction && button(callAction, join, callState === 'running' ? 'primary' : '', { name: 'join-call', tabIndex: -1 }));
}
