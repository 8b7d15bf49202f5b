import { avatar, button, h, icon } from '../dom.js';
import { parse } from '../logic/text.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/rows.js').Row} Row */

const time = new Intl.DateTimeFormat(t.locale, { timeStyle: 'short' });
const moment = new Intl.DateTimeFormat(t.locale, { dateStyle: 'full', timeStyle: 'medium' });
const day = new Intl.DateTimeFormat(t.locale, { weekday: 'long', day: 'numeric', month: 'long' });
const dayOfYear = new Intl.DateTimeFormat(t.locale, { dateStyle: 'long' });
/** Messages that consist only of a few emoji are shown larger. */
const ONLY_EMOJI = /^[\p{Extended_Pictographic}\p{Emoji_Modifier}\p{Regional_Indicator}\u200d\ufe0f\s]{1,20}$/u;

/** Creates the element for a row of the timeline. @param {Row} row @param {string} user who reads it @returns {HTMLElement} */
export function drawRow(row, user) {
  switch (row.type) {
    case 'day':
      return h('div', { class: 'day' }, h('span', null, dayName(row.date)));
    case 'line':
      return h('div', { class: 'line' }, h('span', null, t.timeline.newMessages));
    case 'event':
      return h('div', { class: 'event' }, sentence(row.entry));
    case 'message':
      return drawMessage(row, user);
  }
}

/** @param {Extract<Row, {type: 'message'}>} row @param {string} user */
function drawMessage({ key, entry, first, write, failed }, user) {
  const { from, text, timestamp, own } = entry;
  const date = new Date(timestamp);
  // There is no room for AM and PM beside the text.
  const clock = first ? time.format(date) : time.format(date).replace(/\s[AP]M$/, '');
  const when = h('time', { dateTime: timestamp, title: moment.format(date) }, clock);
  const classes = ['message', first && 'first', failed && 'failed', write && !failed && 'pending'];
  return h('article', { class: classes.filter(Boolean).join(' '), tabIndex: -1, 'data-key': key, 'aria-label': from },
    first ? avatar(from) : when,
    h('div', { class: 'body' },
      first && h('div', { class: 'head' }, button(from, null, 'author', { tabIndex: -1, 'data-person': from }), when),
      text ? h('div', { class: ONLY_EMOJI.test(text) ? 'text large' : 'text' }, drawText(text, user))
        : h('p', { class: 'deleted' }, t.timeline.deleted),
      failed && h('p', { class: 'failure' }, `${t.timeline.failed} ${t.errorText(write?.failure ?? {})} `,
        button(t.retry, null, 'link', { 'data-retry': key }), ' ',
        button(t.timeline.discard, null, 'link', { 'data-discard': key })),
      own && text && !failed && (write ? state('clock', t.timeline.pending) : state('check', t.timeline.stored))),
  );
}

/**
 * Shows the status of a message. Screen readers can find it, but do not announce it.
 * @param {'clock' | 'check'} name @param {string} label
 */
const state = (name, label) =>
  h('span', { class: 'state', role: 'img', 'aria-live': 'off', 'aria-label': label, title: label }, icon(name));

/** @param {string} text @param {string} user */
function drawText(text, user) {
  return parse(text, user).map((piece) => {
    switch (piece.type) {
      case 'text':
        return piece.text;
      case 'link':
        return h('a', { href: piece.text, target: '_blank', rel: 'noopener noreferrer nofollow' }, piece.text);
      case 'code':
        return h('code', null, piece.text);
      case 'block':
        return h('pre', { tabIndex: 0 }, h('code', null, piece.text));
      case 'mention':
        return h('mark', null, piece.text);
    }
  });
}

/** @param {Date} date */
function dayName(date) {
  const days = Math.round((new Date().setHours(0, 0, 0, 0) - new Date(date).setHours(0, 0, 0, 0)) / 864e5);
  if (days === 0) return t.timeline.today;
  if (days === 1) return t.timeline.yesterday;
  return (days < 300 ? day : dayOfYear).format(date);
}

/** The sentence for an operation that is not a message. @param {import('../logic/store.js').Entry} entry */
function sentence({ service, from, user, subject }) {
  switch (service) {
    case 'subject':
      return t.timeline.subject(from, subject);
    case 'invite':
      return t.timeline.invited(from, user);
    case 'remove':
      return t.timeline.removed(from, user);
    default:
      return `${from}: ${service}`;
  }
}
