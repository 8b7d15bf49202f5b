import { button, h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { isMessage, unsentElsewhere } from '../logic/pending.js';
import { labelOf } from '../logic/store.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { View } from './view.js';
import { openWaitingList } from './waiting-list.js';

/** A bar that counts what waits in the outbox or has failed. It leads to the list of it all, and to a message that is not on the screen. */
export class UnsentBar extends View {
  build() {
    this.setAttribute('role', 'status');
  }

  render() {
    const { client } = this;
    const { store, actions, uploads } = client;
    const elsewhere = unsentElsewhere(store, client.connection.outbox.writes.filter(isMessage), (write) => uploads.isStuck(write));
    const { outstanding } = actions;
    // A failed message on the screen speaks for itself.
    const failed = [
      ...elsewhere.filter((one) => one.hasFailed).map(({ write }) => write),
      ...outstanding.filter((write) => write.failure && !isMessage(write)),
    ];
    const waiting = [...new Set([...elsewhere.map(({ write }) => write), ...outstanding.filter(({ failure }) => !failure)])];
    const hasFailed = failed.length > 0;
    const counted = hasFailed ? failed : waiting;
    this.classList.toggle('has-failed', hasFailed);
    if (!counted.length) return [];
    const areMessages = counted.every(isMessage);
    const sentence = (areMessages ? t.unsent : t.waiting)[hasFailed ? 'failed' : 'waiting'](counted.length);
    const only = counted.length === 1 && elsewhere.find(({ write }) => write === counted[0]);
    const next = only
      ? h('a', { href: routeTo(only.conversation.id, { thread: only.thread }) }, t.unsent.show(isolate(labelOf(only.conversation))))
      : undefined;
    const showAll = button(t.waiting.show, () => openWaitingList(client), 'link', { name: 'show-waiting', 'aria-haspopup': 'dialog' });
    return [icon(hasFailed ? 'alert' : 'clock'), h('span', null, `${sentence} `, next, next && ' · ', showAll)];
  }
}

customElements.define('papo-unsent', UnsentBar);
