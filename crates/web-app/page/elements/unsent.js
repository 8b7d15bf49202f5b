import { button, h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { isMessage, unsentElsewhere } from '../logic/pending.js';
import { labelOf } from '../logic/store.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { View } from './view.js';
import { openWaitingList } from './waiting-list.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** The writes that the bar counts: the failed ones if there are any, and else those that wait. @param {Client} client */
function countUnsent({ store, actions, uploads, connection }) {
  const elsewhere = unsentElsewhere(store, connection.outbox.writes.filter(isMessage), (write) => uploads.isStuck(write));
  const { outstanding } = actions;
  // A failed message on the screen speaks for itself.
  const failed = [
    ...elsewhere.filter((one) => one.hasFailed).map(({ write }) => write),
    ...outstanding.filter((write) => write.failure && !isMessage(write)),
    ...actions.unanswered.filter((write) => !isMessage(write) && uploads.isStuck(write)),
  ];
  const waiting = [...new Set([...elsewhere.map(({ write }) => write), ...outstanding.filter(({ failure }) => !failure)])];
  const hasFailed = failed.length > 0;
  const counted = hasFailed ? failed : waiting;
  const only = counted.length === 1 ? elsewhere.find(({ write }) => write === counted[0]) : undefined;
  return { counted, hasFailed, only };
}

/** Whether the bar is shown within the line about the connection, which would otherwise say nearly the same. @param {Client} client @returns {boolean} */
export const joinsConnectionLine = (client) => client.connection.state in t.waiting.states && countUnsent(client).counted.length > 0;

/** A bar that counts what waits in the outbox or has failed. It leads to the list of it all, and to a message that is not on the screen. */
export class UnsentBar extends View {
  /** Whether this is the one within the line about the connection. */
  isInline = false;

  build() {
    if (!this.isInline) this.setAttribute('role', 'status');
  }

  render() {
    const { client, isInline } = this;
    const { counted, hasFailed, only } = countUnsent(client);
    this.classList.toggle('has-failed', hasFailed);
    if (!counted.length || isInline !== joinsConnectionLine(client)) return [];
    const sentence = (counted.every(isMessage) ? t.unsent : t.waiting)[hasFailed ? 'failed' : 'waiting'](counted.length);
    const next = only && h('a', { href: routeTo(only.conversation.id, { thread: only.thread }) }, t.unsent.show(isolate(labelOf(only.conversation))));
    const showAll = button(t.waiting.show, () => openWaitingList(client), 'link', { name: 'show-waiting', 'aria-haspopup': 'dialog' });
    return [!isInline && icon(hasFailed ? 'alert' : 'clock'), h('span', null, `${sentence} `, next, next && ' · ', showAll)];
  }
}

customElements.define('papo-unsent', UnsentBar);
