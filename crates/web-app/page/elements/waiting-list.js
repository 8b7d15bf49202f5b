/** The list of everything that waits in the outbox or has failed, in all conversations. */
import { button, h, icon, reconcile } from '../dom.js';
import { explain } from '../logic/actions.js';
import { isMisplaced, isOvertaken } from '../logic/expectations/expectation.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf } from '../logic/forwards.js';
import { withLabels } from '../logic/mention-names.js';
import { labelOf } from '../logic/store.js';
import { hasFailed, listedWrites, mayRetry } from '../logic/unsent.js';
import { openDialog } from '../parts/dialog.js';
import { addressOfMessage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { emptyState } from './page.js';
import { sendAnyway } from './returned.js';
import { copySource } from './source.js';
import { View } from './view.js';
import { kindOfWrite } from './waiting.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/outbox.js').Write} Write */

class WaitingList extends View {
  #list = h('ul', { class: 'waiting-list' });
  #empty = emptyState('check', t.waiting.nothing, '');

  build() {
    this.tabIndex = -1;
    this.client.actions.isListed = true;
    this.replaceChildren(this.#list, this.#empty);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.actions.isListed = false;
  }

  update() {
    const writes = listedWrites(this.client);
    const hadFocus = this.contains(document.activeElement);
    const create = (/** @type {Write} */ write) => drawItem(this.client, write);
    reconcile(this.#list, writes, { key: ({ request }) => request.request_id, create, isSame: () => false });
    this.#empty.hidden = writes.length > 0;
    if (hadFocus && !this.contains(document.activeElement)) this.focus();
  }
}

customElements.define('papo-waiting', WaitingList);

/** @param {Client} client */
export function openWaitingList(client) {
  openDialog({ title: t.waiting.title }, Object.assign(new WaitingList(), { client }));
}

/** @param {Client} client @param {Write} write @returns {HTMLElement} */
function drawItem(client, write) {
  const { failure, withdrawn, link, request } = write;
  const conversation = client.actions.conversationOf(write);
  const thread = failure ? undefined : request.reply_to ?? write.thread;
  const place = thread ? t.waiting.inThread(labelOf(conversation)) : labelOf(conversation);
  // Only the chat can find a message by its link.
  const href = link && (!failure || isOvertaken(write)) && client.connection.state === 'online' ? addressOfMessage(link) : routeTo(conversation.id, { thread });
  const excerpt = excerptOf(client, write);
  const id = `waiting-${request.request_id}`;
  const isFailed = hasFailed(client, write);
  return h('li', { class: isFailed ? 'has-failed' : null },
    icon(isFailed ? 'alert' : 'clock'),
    h('div', { id },
      h('p', { class: 'what' }, h('strong', null, kindOfWrite(write)), h('a', { class: 'name', href }, place)),
      excerpt && h('p', { class: 'text-of', dir: 'auto' }, excerpt),
      failure && h('p', { class: 'failure' }, !withdrawn && `${t.waiting.notSent} `, explain(t, write, failure)),
      !failure && isFailed && h('p', { class: 'failure' }, t.files.stuck),
      !failure && withdrawn && h('p', { class: 'hint' }, t.waiting.withdrawing)),
    h('div', { class: 'waiting-choices' }, drawChoices(client, write, id)));
}

/** @param {Client} client @param {Write} write @param {string} description the id of the element that says what it is @returns {import('../dom.js').Child[]} */
function drawChoices(client, write, description) {
  const { failure, withdrawn, request: { request_id, message } } = write;
  /** @param {string} name @param {string} label @param {() => unknown} press */
  const choice = (name, label, press) => button(label, press, '', { name, 'aria-describedby': description });
  if (!failure) return [!withdrawn && choice('withdraw', t.waiting.withdraw, () => client.actions.withdraw(write))];
  return [
    isMisplaced(write) && message !== undefined && choice('send-anyway', t.waiting.changed.sendAnyway, () => sendAnyway(client, write)),
    mayRetry(client, write) && choice('retry', t.retry, () => client.retry(request_id)),
    !!message && choice('copy', t.content.copySource, () => copySource(client, { text: message })),
    choice('discard', t.timeline.discard, () => client.discard(request_id)),
  ];
}

/** The user's own text, or the message that an action is about. The outbox holds no copy of that message. @param {Client} client @param {Write} write */
function excerptOf(client, write) {
  const { actions, people, store, uploads } = client;
  const { request: { message, target }, correction: text = message } = write;
  if (text !== undefined) return summaryOf(gistOf({ text }, t.forwarding.mark), write.files ?? uploads.inWrite(write));
  const entry = store.feedsOf(actions.conversationOf(write)).flatMap(({ entries }) => entries).find(({ index }) => index === target);
  if (!entry || entry.deleted) return '';
  return `${people.inSentence(entry.from)}: ${summaryOf(gistOf(withLabels(entry, client), t.forwarding.mark), entry.files)}`;
}
