/** What is above the first message of a timeline: a heading, a placeholder while it loads, or an error. */
import { button, h, icon, redraw } from '../dom.js';
import { later } from '../later.js';
import { isRoom, isWithDeleted, labelOf } from '../logic/store.js';
import { goTo } from '../navigation.js';
import { INVITATIONS } from '../route.js';
import { t } from '../settings.js';
import { emptyState } from './page.js';

/** @typedef {import('./timeline.js').Timeline} Timeline */

/** @param {HTMLElement} intro @param {Timeline} timeline @param {boolean} isOldest whether the list's first entry is drawn */
export function drawIntro(intro, timeline, isOldest) {
  const kind = kindOf(timeline, isOldest);
  if (intro.dataset.kind !== kind) intro.dataset.kind = kind;
  redraw(intro, contentOf(kind, timeline));
}

/** @param {ReturnType<typeof kindOf>} kind @param {Timeline} timeline @returns {import('../dom.js').Child[]} */
function contentOf(kind, timeline) {
  const { client, conversation, feed: { failure } } = timeline;
  if (failure) {
    const text = failure.reason === 'no_such_channel' ? t.timeline.gone : t.errorText(failure);
    return [h('p', null, text), button(t.retry, () => retry(timeline))];
  }
  if (kind === 'offline' || kind === 'partial') return [whatIsMissing(timeline.feed)];
  if (kind === 'loading') {
    const skeleton = () => h('div', { class: 'skeleton' }, h('i'), h('b'), h('s'));
    return [h('span', { class: 'spoken' }, t.loading), skeleton(), skeleton(), skeleton()];
  }
  if (kind === 'empty') return timeline.drawEmpty?.() ?? [];
  if (kind !== 'begin' || !conversation) return [];
  const { title, hint, offer } = headingOf(client, conversation);
  const action = offer === 'invite' ? button([icon('plus'), t.team.home.invitationStep[0]], () => goTo(INVITATIONS), 'primary')
    : offer && button([icon('plus'), t.people.add], () => later.openAddMember(client, conversation));
  return [h('h2', null, title), h('p', null, hint), action];
}

/** Says what needs a connection. @param {Timeline['feed']} feed @returns {HTMLElement} */
function whatIsMissing({ entries, thread, isPartial }) {
  if (!entries.length) return emptyState('clock', t.offline.notHere, t.offline.later);
  if (!isPartial) return h('p', { class: 'hint' }, t.offline.noOlder);
  return h('p', { class: 'hint' }, entries.at(-1)?.index === thread ? t.offline.noReplies : t.offline.partial);
}

/** @param {Timeline} timeline @param {boolean} isOldest @returns {'hidden' | 'failed' | 'loading' | 'offline' | 'partial' | 'begin' | 'empty'} */
function kindOf({ client, conversation, feed, drawEmpty }, isOldest) {
  // The place of the text field says why a conversation has ended.
  if (feed.failure) return conversation?.ending && conversation.ending.reason !== 'deleted' ? 'hidden' : 'failed';
  if (feed.isPartial && feed.entries.length && client.copy.standsIn) return 'partial';
  if (feed.older || feed.loaded !== 'yes') return client.connection.state === 'offline' ? 'offline' : 'loading';
  // The placeholder stays until rows take its place. At the top of the list, no scrolling could make up for its height.
  if (!isOldest) return 'loading';
  if (feed === conversation?.feed) return 'begin';
  return drawEmpty && !feed.entries.length ? 'empty' : 'hidden';
}

/**
 * @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation
 * @returns {{title: string, hint: string, offer: string}}
 */
function headingOf(client, conversation) {
  const { isChannel, group, name, joined } = conversation;
  const isAlone = client.people.hasAnswer && client.people.isAlone;
  const offer = !isRoom(conversation) || !joined || client.guest ? '' : isAlone ? 'invite' : client.may(conversation, 'invite') ? 'add' : '';
  const days = client.retention.daysOf(conversation);
  const channelHint = conversation.about?.posters ? t.team.announcements.note : t.timeline.channelHint;
  const hint = group ? t.about.group : isChannel ? channelHint : name === client.user ? t.timeline.selfHint
    : isWithDeleted(conversation) ? t.timeline.outlivedHint : t.timeline.privateHint;
  const title = isRoom(conversation) ? t.timeline.beginChannel(labelOf(conversation))
    : t.timeline.beginPrivate((group ?? [name]).map((user) => client.people.inSentence(user)));
  return { title, hint: days > 0 ? `${hint} ${t.retention.here(days)}` : hint, offer };
}

/** Fetches the page that has failed. @param {Timeline} timeline */
function retry({ client, feed }) {
  if (feed.loaded === 'failed') feed.reset();
  feed.failure = undefined;
  client.changed();
}
