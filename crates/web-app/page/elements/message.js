import { button, h, icon } from '../dom.js';
import { hasContent, isStatus } from '../logic/entry.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf, referencesOf } from '../logic/forwards.js';
import { withoutDayPeriod } from '../logic/language.js';
import { withLabels } from '../logic/mention-names.js';
import { isolate } from '../logic/names.js';
import { pollOf, withoutVotes } from '../logic/polls/poll.js';
import { isMention } from '../logic/progress.js';
import { isRoom } from '../logic/store.js';
import { addressOfMessage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { absenceOf } from './absence.js';
import { drawAttachments } from './attachments.js';
import { drawMessageBlocks } from './bot/controls.js';
import { drawEphemeral } from './bot/ephemeral.js';
import { drawCallCard } from './calls/card.js';
import { drawLinked } from './formatted.js';
import { drawLinkedMessage } from './linked-message.js';
import { describeMessage } from './message-label.js';
import { drawText } from './message-text.js';
import { drawPollOptions } from './polls/options.js';
import { drawLinkPreview } from './previews/card.js';
import { drawReactions } from './reactions.js';
import { drawFailure } from './returned.js';
import { drawSavedMark } from './saved-mark.js';
import { avatar, botTag, drawSymbol, guestTag } from './symbol.js';
import { drawHeldFiles } from './upload-list.js';
import { drawWaiting, waitingOn } from './waiting.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/rows.js').Row} Row */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {Extract<Row, {type: 'message'}> & import('../logic/thread-details.js').ThreadDetails & import('./saved-mark.js').SavedState} MessageRow */

const time = timeFormat({ timeStyle: 'short' });
const moment = timeFormat({ dateStyle: 'full', timeStyle: 'medium' });
const day = timeFormat({ weekday: 'long', day: 'numeric', month: 'long' });
const shortDay = timeFormat({ dateStyle: 'medium' });
const dayOfYear = timeFormat({ dateStyle: 'long' });
/** How much a reply quotes of its thread's first message, in characters. More than this fits no line. */
const EXCERPT = 160;
/** The tooltip of a line of joins names so many people. */
const MOST_NAMED = 50;

/**
 * Creates the element for a row of the timeline. Its buttons have no listeners: `MessageActions` handles their `data-action`.
 * @param {Exclude<Row, {type: 'editor' | 'heading'}>} row @param {Client} client @returns {HTMLElement}
 */
export function drawRow(row, client) {
  switch (row.type) {
    case 'day':
      return drawDay(row);
    case 'line':
      return h('div', { class: 'line' }, h('span', null, t.timeline.newMessages));
    case 'replies':
      return h('div', { class: 'divider' }, h('span', null, row.count ? t.threads.replies(row.count) : t.threads.noReplies));
    case 'event':
      return h('div', { class: 'event' }, row.entry.subject ? drawLinked(sentence(row.entry, client)) : sentence(row.entry, client));
    case 'members':
      return drawMembers(row, client);
    case 'ephemeral':
      return drawEphemeral(row, client);
    case 'message':
      return drawMessage(row, client);
  }
}

/** Says who joined, or was added or removed. @param {Extract<Row, {type: 'members'}>} row @param {Client} client */
function drawMembers({ entry: { service, from }, users }, { people }) {
  // The rest is only counted, so nobody needs to be fetched for it.
  const names = users.map((user, position) => (position < MOST_NAMED ? people.inSentence(user) : '…'));
  const tellAct = service === 'invite' ? t.timeline.invited : t.timeline.removed;
  const text = service === 'join' ? t.team.joined(t.fewNames(names)) : tellAct(people.inSentence(from), t.list(t.fewNames(names)));
  return h('div', { class: 'event', title: names.length > 1 ? names.slice(0, MOST_NAMED + 1).join(', ') : null }, text);
}

/** The timeline opens the menu of an element with `data-date`. @param {Extract<Row, {type: 'day'}>} row */
function drawDay({ date, hasMenu }) {
  const name = h('span', null, dayName(date));
  const opens = { tabIndex: -1, title: t.messages.dates.title, 'aria-haspopup': 'dialog', 'data-date': date.toISOString() };
  return h('div', { class: 'day' }, hasMenu ? button([name, icon('expand')], null, '', opens) : name);
}

/** Leads from a reply to its thread, where that is not shown. @param {MessageRow} row @param {Client} client */
function drawReplyTo({ entry: { id, reply_to, link }, root, list }, client) {
  const excerpt = root ? summaryOf(gistOf(withLabels(root, client), t.forwarding.mark), root.files) : '';
  return h('a', { class: 'reply-to', tabIndex: -1, href: link ? addressOfMessage(link, list) : routeTo(id, { thread: reply_to }, list) },
    icon('thread'), h('span', { class: 'name' }, t.activity.threads.replyTo(excerpt && isolate([...excerpt].slice(0, EXCERPT).join('')))));
}

/** @param {string} user @param {Client} client */
function drawFace(user, { people }) {
  const name = people.label(user);
  return people.get(user)?.bot ? drawSymbol('bot', name, people.pictureOf(user)) : avatar(name, people.pictureOf(user));
}

/** What is under the first message of a thread. @param {MessageRow} row @param {Client} client */
function drawThreadSummary({ entry: { last_reply: last }, replies, unread, hasDraft, repliers }, client) {
  const { people } = client;
  const faces = repliers ? h('span', { class: 'faces' }, repliers.split('\n').map((user) => drawFace(user, client))) : icon('thread');
  const opens = { tabIndex: -1, 'data-action': 'thread' };
  const date = new Date(last?.timestamp ?? 0);
  return h('div', { class: 'thread-summary' },
    replies > 0 && button([faces, t.threads.replies(replies), unread > 0 && h('span', { class: 'badge calls' }, t.threads.unread(unread))],
      null, 'replies', opens),
    last && h('span', { class: 'last-reply name', title: moment.format(date), 'aria-live': 'off' },
      t.activity.threads.lastReply(people.inSentence(last.user), timeOrDay(date))),
    hasDraft && button([icon('pencil'), t.composer.draft], null, 'quiet draft', opens));
}

/** @param {MessageRow & import('./bot/controls.js').ControlDetails & import('./previews/card.js').PreviewDetails} row @param {Client} client */
function drawMessage(row, client) {
  const { key, entry, first, isFound, replies, reacts, isInThread, hasDraft, set, thread } = row;
  const { from, text, timestamp, edited, pinned, write, bot, color } = entry;
  const [author, own] = [client.people.author(entry), client.isAuthor(entry)];
  // A guest cannot see an author who has left their channels.
  const hasCard = client.people.hasAccount(entry) && (!client.guest || !!client.people.get(from));
  const opensCard = { 'data-action': 'person', 'data-person': from };
  const name = hasCard
    ? button(author, null, 'author', { tabIndex: -1, dir: 'auto', title: `@${from}`, 'aria-haspopup': 'dialog', ...opensCard })
    : h('span', { class: 'author', dir: 'auto' }, author);
  const date = new Date(timestamp);
  // There is no room for AM and PM beside the text.
  const clock = first ? time.format(date) : withoutDayPeriod(time, date);
  // A list has no lines between days.
  const needsDay = first && !!entry.listing && dayName(date) !== t.timeline.today;
  const when = h('time', { dateTime: timestamp, title: moment.format(date) }, needsDay && `${shortDayName(date)}, `, clock);
  const failure = write?.failure;
  const isPending = !!write && !write.index && !failure;
  const mark = isPending ? state('clock', t.timeline.pending) : state(row.isLatestOwn ? 'check' : undefined, t.timeline.stored);
  const hasLayout = !!set?.layout?.length;
  const blocks = set && drawMessageBlocks(client, { key, bot: from, conversation: client.store.get(entry.id), thread, target: entry.index, revision: entry.asOf },
    set, hasLayout ? { entry, isSought: isFound } : {});
  const classes = ['message', first && 'first', failure && 'failed', isPending && 'pending', isFound && 'found', color && !hasLayout && 'colored',
    reacts && 'reacts', isMention(entry, client) && 'calls'];
  const spoken = { 'aria-label': client.people.markedAuthor(entry), 'aria-description': describeMessage(row, client) };
  // A hook may have the name of a person.
  const picture = client.people.hasAccount(entry) ? client.people.pictureOf(from) : undefined;
  const isWaiting = !!write && client.held.isWaiting(write);
  const files = write?.isHeld ? client.uploads.inWrite(write).flatMap(({ info }) => info ?? []) : entry.files;
  const canRemove = client.may(client.store.get(entry.id), 'delete', entry);
  // The line of the waiting action says the same.
  const isSaving = !row.remindAt && waitingOn(entry, client).some(({ request }) => request.service === 'save');
  // The message's own text names its controls, for clients that do not draw them.
  const { words, forwarded, linked } = referencesOf(set?.caption === undefined ? entry : { text: set.caption, tree: set.caption_tree });
  const poll = set?.caption === undefined && !hasLayout ? pollOf(entry) : undefined;
  const face = first && (bot ? drawSymbol('bot', author, picture) : avatar(author, picture));
  if (face && hasCard) for (const [attribute, value] of Object.entries(opensCard)) face.setAttribute(attribute, value);
  const article = h('article', { class: classes.filter(Boolean).join(' '), tabIndex: -1, 'data-key': key, ...spoken },
    face || when,
    h('div', { class: 'body' },
      first && h('div', { class: 'head' }, name, bot && botTag('bot'), guestTag(client.people.isByGuest(entry)), when),
      !!entry.reply_to && !isInThread && entry.listing?.isFirst !== false && drawReplyTo(row, client),
      entry.thread_title && !isInThread && h('p', { class: 'thread-title', dir: 'auto' }, entry.thread_title),
      hasLayout && blocks,
      words.length && !hasLayout ? drawText(poll?.question ?? words, entry, client, { isSought: isFound })
        : absenceOf(entry) && h('p', { class: 'deleted' }, absenceOf(entry)),
      // The thread of an alert says what has changed.
      text && edited && !(isStatus(entry) && entry.replies) && h('span', { class: 'edited', title: moment.format(new Date(edited)) }, t.timeline.edited),
      failure && drawFailure(write, failure, client),
      own && words.length > 0 && !failure && mark,
      drawCallCard(row, client),
      poll && drawPollOptions(poll, entry, client),
      forwarded && [h('p', { class: 'forwarded' }, icon('share'), t.forwarding.mark, own && !words.length && !failure && mark),
        drawLinkedMessage(client, forwarded, true)],
      write && isWaiting ? [drawHeldFiles(client, write), drawHeld(client.uploads.isStuck(write))] : drawAttachments(files, { canRemove, lost: entry.lost_files }),
      own && !text && hasContent(entry) && !failure && !isWaiting && mark,
      !hasLayout && blocks,
      linked.map((link) => drawLinkedMessage(client, link)),
      drawLinkPreview(row, client),
      pinned && drawPin(entry, client),
      !isSaving && drawSavedMark(row),
      isInThread && entry.also_to_channel
        && h('p', { class: 'also-sent' }, t.activity.threads[isRoom(client.store.get(entry.id)) ? 'alsoSent' : 'alsoSentToConversation']),
      drawReactions(poll ? withoutVotes(entry) : entry, client),
      drawWaiting(entry, client),
      (replies > 0 || hasDraft) && drawThreadSummary(row, client)),
  );
  // The content security policy forbids `reconcile` to copy a style, so the colour is on the one element that a row always keeps.
  if (color) article.style.setProperty('--color', color);
  return article;
}

/**
 * Shows the status of a message. Screen readers can find it, but do not announce it.
 * @param {'clock' | 'check' | undefined} name of its icon. Without one, only screen readers show it. @param {string} label
 */
const state = (name, label) =>
  h('span', { class: name ? 'state' : 'state spoken', role: 'img', 'aria-live': 'off', 'aria-label': label, title: label }, name && icon(name));

/** Says why a message with files is not sent yet. @param {boolean} isStuck */
const drawHeld = (isStuck) => h('p', { class: isStuck ? 'failure' : 'held' }, `${isStuck ? t.files.stuck : t.files.held} `,
  button(t.files.takeBack, null, 'link', { 'data-action': 'take_back' }));

/** An imported pin names nobody. @param {Entry} entry @param {Client} client */
function drawPin({ pinned_by: user, pinned_at: at }, { people }) {
  const who = user ? t.pins.by(people.inSentence(user)) : t.pins.mark;
  return h('p', { class: 'pinned', title: at && moment.format(new Date(at)) }, icon('pin'), at ? `${who} · ${timeOrDay(new Date(at))}` : who);
}

/** @param {Date} date */
const timeOrDay = (date) => (date.toDateString() === new Date().toDateString() ? time : shortDay).format(date);

/** @param {Date} date */
function dayName(date) {
  const days = Math.round((new Date().setHours(0, 0, 0, 0) - new Date(date).setHours(0, 0, 0, 0)) / 864e5);
  if (days === 0) return t.timeline.today;
  if (days === 1) return t.timeline.yesterday;
  return (days < 300 ? day : dayOfYear).format(date);
}

/** @param {Date} date */
const shortDayName = (date) => (dayName(date) === t.timeline.yesterday ? t.timeline.yesterday : shortDay.format(date));

/** The sentence for an operation that is not a message. @param {Entry} entry @param {Client} client */
function sentence(entry, { people }) {
  const { service } = entry;
  const [author, user] = [entry.from, entry.user ?? ''].map((name) => people.inSentence(name));
  const from = author || t.audit.sources.operator;
  const [subject, title, group] = [entry.subject, entry.title, entry.group].map((text) => text && isolate(text));
  switch (service) {
    case 'subject':
      return t.timeline.subject(from, subject);
    case 'rename':
      return t.timeline.renamed(from, title);
    case 'archive':
      return t.timeline.archived(from);
    case 'unarchive':
      return t.timeline.unarchived(from);
    case 'make_public':
      return t.timeline.madePublic;
    case 'transfer':
      return t.timeline.transferred(from, user);
    case 'retention':
      return t.retention.event(from, Number(entry.days ?? 0));
    case 'announcements':
      return t.team.announcements[entry.remove ? 'opened' : 'restricted'](from);
    case 'tie':
      return t.userGroups[entry.remove ? 'untied' : 'tied'](from, group);
    default:
      return `${from}: ${service}`;
  }
}
