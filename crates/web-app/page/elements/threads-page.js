import { ThreadList } from '../logic/thread-list.js';
import { goTo } from '../navigation.js';
import { routeTo, THREADS } from '../route.js';
import { t } from '../settings.js';
import { itemButton, ListPage, markButton } from './list-page.js';
import { emptyState } from './page.js';

/** Lists the threads that the user follows. */
export class ThreadsPage extends ListPage {
  /** @param {import('../logic/client.js').Client} client */
  constructor(client) {
    const drawEmpty = () => [emptyState('thread', t.activity.threads.nothingYet, t.threads.nothing)];
    super(new ThreadList(client), { address: THREADS, symbol: 'thread', title: t.threads.title, drawEmpty, buttonsOf: (item) => this.#buttonsOf(item) });
  }

  /** @param {import('../logic/items.js').Item} item */
  #buttonsOf(item) {
    const { markers, store } = this.client;
    const reply = () => {
      goTo(this.addressOf(item));
      // The thread may be open already.
      this.querySelector('papo-panel')?.querySelector('textarea')?.focus();
    };
    // The list shows only the latest replies, and the earlier ones may be unread too.
    const markRead = () => markers.markPlaces(store.get(item.id), [item.thread]);
    return [itemButton('thread', t.activity.reply, reply, { name: 'answer' }), markButton(this.list.unreadIn(item) > 0, markRead)];
  }

  /** A thread opens at its first unread reply, which the list may not show. @param {import('../logic/items.js').Item} item */
  addressOf({ id, thread }) {
    return routeTo(id, { thread }, this.address);
  }
}

customElements.define('papo-threads', ThreadsPage);
