/** The list of the user's scheduled messages, and what leads to it from every screen. */
import { button, h, icon, reconcile } from '../../dom.js';
import { later } from '../../later.js';
import { summaryOf } from '../../logic/files/display.js';
import { isolate } from '../../logic/names.js';
import { labelOf } from '../../logic/store.js';
import { textFor } from '../../logic/texts.js';
import { confirm, openDialog } from '../../parts/dialog.js';
import { badge, row } from '../../parts/row.js';
import { routeTo } from '../../route.js';
import { t } from '../../settings.js';
import { clockVersion } from '../../time.js';
import { explain } from '../complaint.js';
import { emptyState } from '../page.js';
import { copySource } from '../source.js';
import { View } from '../view.js';
import { explainChange } from './editor.js';
import { ruleText } from './rule-text.js';
import { whenText } from './time-choice.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/scheduled/messages.js').Scheduled} Scheduled */

const texts = t.scheduled;

/** @param {string} reason @returns {string} */
const whyReturned = (reason) => textFor(texts.reasons, reason) ?? t.errorText({ reason, description: texts.otherReason(reason) });

/** @param {Scheduled} scheduled @returns {HTMLElement} */
const excerptOf = ({ message, files }) => h('blockquote', { class: 'excerpt' }, h('p', { dir: 'auto' }, summaryOf(message, files)));

/** Asks first, because the rows move under the pointer when one of them is sent. @param {Client} client @param {Scheduled} scheduled @returns {Promise<void>} */
async function sendNow(client, scheduled) {
  const text = scheduled.repeats && t.repeats.goesOn;
  if (!(await confirm({ title: texts.nowTitle, text, action: texts.now, isSafe: true }, excerptOf(scheduled)))) return;
  await client.scheduled.change(scheduled, { now: true }).catch(explainChange(scheduled));
}

/** @param {Client} client @param {Scheduled} scheduled @returns {Promise<void>} */
async function withdraw(client, scheduled) {
  if (!(await confirm({ title: texts.withdrawTitle, text: texts.withdrawText, action: texts.withdraw }, excerptOf(scheduled)))) return;
  await client.scheduled.withdraw(scheduled).catch(explain({ no_such_message: texts.gone }));
}

/** @param {Client} client @param {Scheduled} scheduled @returns {Promise<void>} */
async function stopRepeating(client, scheduled) {
  await client.scheduled.stopRepeating(scheduled).catch(explain({ no_such_message: texts.gone }));
  client.notice(() => t.repeats.stopped);
}

/** @param {Client} client @param {Scheduled} scheduled @returns {HTMLElement} */
function drawItem(client, scheduled) {
  const { index, message, at, reply_to: thread, files = [], refused, repeats } = scheduled;
  const conversation = client.scheduled.conversationOf(scheduled);
  const place = thread ? t.waiting.inThread(labelOf(conversation)) : labelOf(conversation);
  const id = `scheduled-${index}`;
  /** @param {string} name @param {string} label @param {() => unknown} press */
  const choice = (name, label, press) => button(label, press, '', { name, 'aria-describedby': id });
  return h('li', { class: refused ? 'has-failed' : null },
    icon(refused ? 'alert' : 'clock'),
    h('div', { id },
      h('p', { class: 'what' }, h('strong', null, whenText(at)), h('a', { class: 'name', href: routeTo(conversation.id, { thread }) }, place)),
      repeats && h('p', { class: 'hint' }, ruleText(repeats)),
      message && h('p', { class: 'text-of', dir: 'auto' }, message),
      files.length > 0 && h('p', { class: 'hint' }, summaryOf('', files)),
      refused && h('p', { class: 'failure' }, whyReturned(refused))),
    h('div', { class: 'waiting-choices' },
      refused && message && choice('copy', t.content.copySource, () => copySource(client, { text: message })),
      refused && repeats && choice('resume', t.repeats.resume, () => client.attempt(client.scheduled.resume(scheduled, repeats).catch(explainChange(scheduled)))),
      choice('change', texts.change, () => later.editScheduled(client, scheduled)),
      choice('now', texts.now, () => client.attempt(sendNow(client, scheduled))),
      !refused && repeats && choice('stop-repeating', t.repeats.stop, () => client.attempt(stopRepeating(client, scheduled))),
      choice('withdraw', texts.withdraw, () => client.attempt(withdraw(client, scheduled)))));
}

class ScheduledList extends View {
  #list = h('ul', { class: 'waiting-list' });
  #empty = emptyState('clock', texts.nothing);
  #version = '';

  build() {
    this.tabIndex = -1;
    this.replaceChildren(this.#list, this.#empty);
    this.client.scheduled.refresh();
  }

  update() {
    const { client } = this;
    const { all } = client.scheduled;
    const hadFocus = this.contains(document.activeElement);
    const version = `${client.people.version} ${clockVersion()}`;
    reconcile(this.#list, all, {
      key: ({ index }) => String(index),
      create: (one) => drawItem(client, one),
      isSame: (one, before) => one === before && version === this.#version,
    });
    this.#version = version;
    this.#empty.hidden = all.length > 0;
    if (hadFocus && !this.contains(document.activeElement)) this.focus();
  }
}

/** @param {Client} client */
export const openScheduled = (client) => openDialog({ title: texts.title }, Object.assign(new ScheduledList(), { client }));

/** @param {Client} client @returns {HTMLElement} */
export const listButton = (client) => button(texts.show, () => openScheduled(client), 'link', { name: 'show-scheduled', 'aria-haspopup': 'dialog' });

/** The sidebar's row, while there are any. @param {Client} client @returns {HTMLElement | false} */
export function scheduledRow(client) {
  const { all, returned } = client.scheduled;
  const end = badge(all.length, returned.length > 0, String(all.length));
  return all.length > 0 && row({ symbol: 'clock', title: texts.place, end, press: () => openScheduled(client) }, { name: 'scheduled', 'aria-haspopup': 'dialog' });
}

/** A bar that stays above every screen until the user has dealt with the returned messages. */
export class ReturnedBar extends View {
  build() {
    this.setAttribute('role', 'status');
  }

  render() {
    const { client } = this;
    const { returned } = client.scheduled;
    const [first] = returned;
    if (!first?.refused) return [];
    const place = isolate(labelOf(client.scheduled.conversationOf(first)));
    const news = first.refused === 'channel_deleted' ? texts.returnedToYou : texts.returned(place);
    const sentence = returned.length > 1 ? texts.returnedMany(returned.length) : `${news} ${whyReturned(first.refused)}`;
    return [icon('alert'), h('span', null, sentence, ' ', listButton(client))];
  }
}

customElements.define('papo-scheduled', ScheduledList);
customElements.define('papo-returned', ReturnedBar);
