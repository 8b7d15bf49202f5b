/** The ways into a call. */
import { button } from '../../dom.js';
import { LiveKitRoom } from '../../livekit/room.js';
import { Participation } from '../../logic/calls/participation.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

/** @returns {import('../../logic/calls/participation.js').CallTools} */
export const callTools = () => ({ devices: navigator.mediaDevices, openRoom: (call, changed) => new LiveKitRoom(call, changed) });

/** Starts, joins or shows the call of a conversation. @param {Client} client @param {Conversation} conversation @param {string} [topic] */
export function joinCall(client, conversation, topic = '') {
  if (client.calls.isIn(conversation)) client.dispatchEvent(new Event('show_call'));
  else new Participation(client, conversation, callTools()).begin(`${t.calls.message}\n${topic}`.trimEnd());
}

/** The button that returns to a call after a failure, unless that has ended. @param {Client} client @param {Participation} failed @returns {HTMLElement | false} */
export function drawRetryButton(client, { conversation, call, hadMicrophone }) {
  const hasEnded = call !== undefined && client.calls.in(conversation)?.call !== call;
  const retry = () => new Participation(client, conversation, callTools()).begin(t.calls.message, hadMicrophone);
  return !hasEnded && client.calls.mayEnter(conversation) && button(t.retry, retry, '', { name: 'retry' });
}
