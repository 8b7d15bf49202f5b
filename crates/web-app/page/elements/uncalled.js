/** Tells the author of a message about mentions that called nobody. */
import { button, h, icon, iconButton, redraw } from '../dom.js';
import { isolate } from '../logic/names.js';
import { callToAll } from '../logic/outgoing.js';
import { labelOf } from '../logic/store.js';
import { t } from '../settings.js';
import { SilencedNote } from './silenced.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/**
 * A mention in the message `target`. It has a `user` if that person is outside.
 * @typedef {{text: string, user?: string, ambiguous?: boolean, target: number, isScheduled: boolean}} Uncalled
 */

/** The maximum number of mentions listed. */
const SHOWN = 4;

/** What the user's latest message in each conversation has missed. @type {WeakMap<Conversation, Uncalled[]>} */
const latest = new WeakMap();

/** Follows the answers to the user's messages, also after the user has gone elsewhere. @param {Client} client */
export function watchUncalled(client) {
  client.addEventListener('heard', (event) => {
    const { write, outcome, index, uncalled = [], silenced = [] } = /** @type {CustomEvent} */ (event).detail;
    if (!write?.request.message || outcome !== 'stored' || !(uncalled.length || silenced.length)) return;
    const conversation = client.store.get(client.store.idOf(write.request) ?? '');
    const earlier = (latest.get(conversation) ?? []).filter(({ text }) => !uncalled.some((/** @type {Uncalled} */ one) => one.text === text));
    const target = write.request.target ?? index;
    const isScheduled = write.request.service === 'schedule';
    // A reminder to call @ana is not meant to notify her.
    if (isScheduled && write.request.dst === client.user) return;
    const missed = uncalled.map((/** @type {Uncalled} */ one) => ({ ...one, target, isScheduled }));
    latest.set(conversation, [...missed, ...earlier]);
    const bar = document.querySelector('papo-uncalled');
    if (bar instanceof UncalledBar) bar.conversation = conversation;
    else if (missed.length && (conversation.id !== client.store.shown || client.store.panel?.pinned)) {
      client.notice(() => `${isolate(labelOf(conversation))}: ${sentence(client, missed[0])}`);
    }
  });
}

/** @param {Conversation} conversation */
export const forgetUncalled = (conversation) => void latest.delete(conversation);

/** @param {Client} client @param {Uncalled} uncalled @returns {string} */
function sentence(client, { text, user, ambiguous, isScheduled }) {
  const handle = client.handles.find(text.slice(1));
  if (handle && !user) return t.handles[ambiguous ? 'namesake' : 'onlyHere'](isolate(text));
  if (isScheduled) return user ? t.handles.scheduled.outside(isolate(client.people.label(user))) : t.handles.scheduled.nobody(isolate(text));
  if (user && handle) return t.handles.outside(isolate(client.people.label(user)), isolate(text));
  if (user) return t.uncalled.outside(isolate(client.people.label(user)));
  return t.uncalled[ambiguous ? 'ambiguous' : callToAll(text) === text ? 'everybody' : 'nobody'](isolate(text));
}

/**
 * Lets a mention call its person, and adds them to the channel first if they are not in it. The offer returns if that fails.
 * @param {Client} client @param {Conversation} conversation @param {Uncalled} missed @returns {Promise<void>}
 */
async function call(client, conversation, missed) {
  const { user = '', target } = missed;
  const name = isolate(client.people.label(user));
  const isOutside = !conversation.about?.users.includes(user);
  latest.set(conversation, (latest.get(conversation) ?? []).filter((other) => other !== missed));
  client.changed();
  try {
    if (isOutside) await client.change('invite', conversation.name, { user });
    await client.connection.ask('mention', { target, user });
  } catch (/** @type {any} */ failure) {
    if (failure.reason !== 'no_such_message') latest.set(conversation, [missed, ...(latest.get(conversation) ?? [])]);
    client.changed();
    throw failure;
  }
  client.notice((t) => (isOutside ? t.writing.newcomer.added(name) : t.writing.newcomer.notified(name)));
}

/** The note above a conversation's text field. */
export class UncalledNote {
  element = h('div', { class: 'uncalled', role: 'status' });

  /** @param {Client} client @param {Conversation} conversation @param {boolean} isShown @param {() => void} done returns the focus */
  update(client, conversation, isShown, done) {
    const hasJoined = (/** @type {Uncalled} */ { user }) => !!user && !!conversation.about?.users.includes(user);
    const all = isShown ? latest.get(conversation) ?? [] : [];
    const missed = all.filter((one) => !hasJoined(one) || !one.isScheduled);
    const more = missed.slice(SHOWN).some(({ user }) => user) && h('p', null, t.handles.more);
    const dismiss = () => {
      forgetUncalled(conversation);
      client.changed();
      done();
    };
    const line = (/** @type {Uncalled} */ one) => {
      const name = isolate(client.people.label(one.user ?? ''));
      const accept = () => {
        client.attempt(call(client, conversation, one));
        done();
      };
      if (hasJoined(one)) return h('p', null, t.writing.newcomer.joined(name), ' ', button(t.writing.newcomer.notify(name), accept, 'link'));
      const mayAdd = one.user && !one.isScheduled && client.may(conversation, 'invite');
      return h('p', null, sentence(client, one), ' ', mayAdd && button(t.uncalled.add(name), accept, 'link'));
    };
    redraw(this.element, missed.length > 0 && [icon('alert'), h('div', null, missed.slice(0, SHOWN).map(line), more), iconButton('close', t.close, dismiss)]);
  }
}

/** The note below a list of several conversations, in which the user answers and edits. */
export class UncalledBar extends View {
  /** @type {Conversation | undefined} */
  conversation;
  #notes = [new UncalledNote(), new SilencedNote()];

  build() {
    this.replaceChildren(...this.#notes.map(({ element }) => element));
  }

  update() {
    const done = () => /** @type {HTMLElement | null | undefined} */ (this.parentElement?.querySelector('.log'))?.focus();
    if (this.conversation) for (const note of this.#notes) note.update(this.client, this.conversation, true, done);
  }
}

customElements.define('papo-uncalled', UncalledBar);
