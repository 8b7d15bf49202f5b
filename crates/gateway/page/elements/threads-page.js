import { ThreadList } from '../logic/thread-list.js';
import { routeTo, THREADS } from '../route.js';
import { t } from '../settings.js';
import { ListPage } from './list-page.js';
import { emptyState } from './page.js';

/** Lists the threads that the user follows. */
export class ThreadsPage extends ListPage {
  /** @param {import('../logic/client.js').Client} client */
  constructor(client) {
    const drawEmpty = () => [emptyState('thread', t.activity.threads.nothingYet, t.threads.nothing)];
    super(new ThreadList(client), { address: THREADS, symbol: 'thread', title: t.threads.title, drawEmpty });
  }

  /** A thread opens at its first unread reply, which the list may not show. @param {import('../logic/items.js').Item} item */
  addressOf({ id, thread }) {
    return routeTo(id, { thread }, this.address);
  }
}

customElements.define('papo-threads', ThreadsPage);
