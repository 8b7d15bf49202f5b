import { button, icon } from '../../dom.js';
import { later } from '../../later.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

/** The button in a conversation's header. @param {Client} client @param {Conversation} conversation @returns {HTMLElement | false} */
export function drawCallButton(client, conversation) {
  const { calls } = client;
  const running = calls.in(conversation);
  const isIn = calls.isIn(conversation);
  if (!isIn && !calls.mayEnter(conversation)) return false;
  const action = isIn ? t.calls.show : running ? t.calls.join : t.calls.start;
  const count = running?.users.length || undefined;
  const label = count ? `${action}, ${t.calls.count(count)}` : action;
  const look = running || isIn ? 'icon-button call-button is-on' : 'icon-button call-button';
  return button([icon('handset'), count], () => later.joinCall(client, conversation), look, { name: 'join-call', title: label, 'aria-label': label });
}
