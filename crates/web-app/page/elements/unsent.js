import { button, h, icon } from '../dom.js';
import { later } from '../later.js';
import { isolate } from '../logic/names.js';
import { isMessage } from '../logic/pending.js';
import { labelOf } from '../logic/store.js';
import { countUnsent } from '../logic/unsent.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** @param {import('../logic/outbox.js').Write[]} writes @param {'failed' | 'waiting'} state @returns {string} */
const sentenceOf = (writes, state) => (writes.length ? `${(writes.every(isMessage) ? t.unsent : t.waiting)[state](writes.length)} ` : '');

/** Whether the bar is shown within the line about the connection, which would otherwise say nearly the same. @param {Client} client @returns {boolean} */
export const joinsConnectionLine = (client) => client.connection.state in t.waiting.states && !!countUnsent(client);

/** A bar that counts what waits in the outbox or has failed. It leads to the list of it all, and to a message that is not on the screen. */
export class UnsentBar extends View {
  /** Whether this is the one within the line about the connection. */
  isInline = false;

  build() {
    if (!this.isInline) this.setAttribute('role', 'status');
  }

  render() {
    const { client, isInline } = this;
    const { failed = [], waiting = [], only } = countUnsent(client) ?? {};
    const hasFailed = failed.length > 0;
    this.classList.toggle('has-failed', hasFailed);
    const sentences = sentenceOf(failed, 'failed') + sentenceOf(waiting, 'waiting');
    if (!sentences || isInline !== joinsConnectionLine(client)) return [];
    const next = only && h('a', { href: routeTo(only.conversation.id, { thread: only.thread }) }, t.unsent.show(isolate(labelOf(only.conversation))));
    const showAll = button(t.waiting.show, () => later.openWaitingList(client), 'link', { name: 'show-waiting', 'aria-haspopup': 'dialog' });
    return [!isInline && icon(hasFailed ? 'alert' : 'clock'), h('span', null, sentences, next, next && ' · ', showAll)];
  }
}

customElements.define('papo-unsent', UnsentBar);
