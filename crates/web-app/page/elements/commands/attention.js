/** The commands for the user's status, for a pause of notifications, and for muting. */
import { h } from '../../dom.js';
import { isFollowing, toggleFollowing } from '../../logic/following.js';
import { isolate } from '../../logic/names.js';
import { labelOf } from '../../logic/store.js';
import { withEmoji } from '../../logic/typed/emoji.js';
import { endOf } from '../../logic/typed/times.js';
import { within } from '../../logic/waits.js';
import { openDialog } from '../../parts/dialog.js';
import { t } from '../../settings.js';
import { statusText } from '../away-note.js';
import { complaint } from '../complaint.js';
import { allEmoji, loadEmoji } from '../emoji-picker.js';
import { PauseControl, pauseText } from '../notification-parts.js';
import { LONGEST_STATUS, openStatus, saveStatus } from '../status-dialog.js';
import { conversationIn, PATIENCE, withoutArguments } from './arguments.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('./running.js').Action} Action */

const texts = t.everyday;
const OFF = /^(off|clear|end|stop|resume|0|desligar|desativar|limpar|apagar|parar|retomar)$/i;
const ON = /^(on|ligar|ativar)$/i;
const WITH_END = /^(.+) ((?:until|till|at[eé]|for|por) .+)$/i;

/** @param {Client} client @param {string} typed @returns {Promise<boolean>} */
async function setStatus(client, typed) {
  if (typed.includes(':')) await within(loadEmoji(), PATIENCE);
  const line = withEmoji(typed, allEmoji()).replace(/\s+/g, ' ');
  const now = new Date();
  const [, start, ending = ''] = WITH_END.exec(line) ?? [];
  const end = endOf(ending, now, t.locale);
  const status = end && end > now ? { text: start, until: end.toISOString() } : { text: line };
  if ([...status.text].length > LONGEST_STATUS) throw complaint(texts.status.tooLong(LONGEST_STATUS));
  await saveStatus(client, status);
  client.notice(() => texts.status.set(statusText(status)));
  return true;
}

/** @param {Client} client @returns {Promise<boolean>} */
async function clearStatus(client) {
  await saveStatus(client, {});
  client.notice(() => texts.status.cleared);
  return true;
}

/** @param {import('../../logic/commands.js').Command} command @returns {number | undefined} seconds, unless it lasts until the user resumes */
function pauseOf({ word, rest }) {
  if (OFF.test(rest)) return 0;
  if (ON.test(rest)) return undefined;
  const now = new Date();
  const end = endOf(/^\d+$/.test(rest) ? `${rest}m` : rest, now, t.locale);
  if (!end || end <= now) throw complaint(texts.pause.usage(word));
  return Math.ceil((end.getTime() - now.getTime()) / 1000);
}

/** As in Slack, `/mute` also unmutes what is muted, and in a thread it concerns only the thread. @type {Action} */
async function mute(destination, command) {
  const { client, feed, thread } = destination;
  if (thread && !command.rest) {
    const follows = command.kind === 'unmute';
    const shown = feed ?? { thread, entries: [], following: !follows };
    if (isFollowing(client, shown) !== follows) toggleFollowing(client, destination.conversation.id, shown);
    client.notice(() => (follows ? texts.followed : texts.unfollowed));
    return true;
  }
  const conversation = await conversationIn(destination, command);
  const mutes = command.kind === 'mute' && !client.isMuted(conversation);
  const { preferences } = client;
  if (mutes !== client.isMuted(conversation)) await (mutes ? preferences.setLevel(conversation, 'none') : preferences.unmute(conversation));
  client.notice(() => (mutes ? texts.muted : texts.unmuted)(isolate(labelOf(conversation))));
  return true;
}

/** @satisfies {Record<string, Action>} */
export const ATTENTION_ACTIONS = {
  mute,
  unmute: mute,
  active: withoutArguments(({ client }) => clearStatus(client)),

  async status({ client }, { rest }) {
    if (rest) return OFF.test(rest) ? clearStatus(client) : setStatus(client, rest);
    openStatus(client);
    return true;
  },

  async away({ client }, { rest }) {
    const { away } = texts.status;
    if (rest ? OFF.test(rest) : client.people.statusOf(client.user)?.text?.startsWith(away)) return clearStatus(client);
    return setStatus(client, `${away} ${rest}`.trim());
  },

  async pause({ client }, command) {
    const { preferences } = client;
    if (!command.rest) {
      openDialog({ title: t.notifications.title, kind: 'small' }, h('div', { class: 'notifications' }, Object.assign(new PauseControl(), { client })));
      return true;
    }
    await preferences.pause(pauseOf(command));
    client.notice(() => (preferences.isPaused ? pauseText(preferences) : texts.pause.ended));
    return true;
  },
};
