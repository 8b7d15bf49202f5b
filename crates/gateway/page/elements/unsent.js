import { h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { unsentElsewhere } from '../logic/pending.js';
import { labelOf } from '../logic/store.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** A bar that leads to the user's unsent messages in conversations that are not on the screen. */
export class UnsentBar extends View {
  build() {
    this.setAttribute('role', 'status');
  }

  render() {
    const { store, connection, uploads } = this.client;
    const unsent = unsentElsewhere(store, connection.outbox.writes, (write) => uploads.isStuck(write));
    const [first] = unsent;
    const hasFailed = !!first?.hasFailed;
    const count = unsent.filter((one) => one.hasFailed === hasFailed).length;
    const text = first ? `${t.unsent[hasFailed ? 'failed' : 'waiting'](count)} ` : '';
    const link = first && h('a', { href: routeTo(first.conversation.id, { thread: first.thread }) }, t.unsent.show(isolate(labelOf(first.conversation))));
    this.classList.toggle('has-failed', hasFailed);
    return link ? [icon(hasFailed ? 'alert' : 'clock'), h('span', null, text, link)] : [];
  }
}

customElements.define('papo-unsent', UnsentBar);
