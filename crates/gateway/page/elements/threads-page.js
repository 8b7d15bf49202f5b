import { h, reconcile } from '../dom.js';
import { summaryOf } from '../logic/files/display.js';
import { labelOf } from '../logic/store.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { isEqual, pageHeader } from './page.js';
import { View } from './view.js';

/** The maximum number of threads listed. Each costs a request. */
const SHOWN = 50;

/** Lists the threads in which the user has unread replies. */
export class ThreadsPage extends View {
  #list = h('div', { class: 'threads' });
  #empty = h('p', { class: 'hint' }, t.threads.nothing);
  /** The first messages by their index; undefined while they are fetched. @type {Map<number, {user: string, bot?: boolean, message: string | null, files?: {name: string}[]} | undefined>} */
  #roots = new Map();

  build() {
    this.replaceChildren(
      pageHeader(this.client, 'thread', t.threads.title),
      h('div', { class: 'page' }, this.#empty, this.#list),
    );
  }

  update() {
    const { store, people } = this.client;
    const items = store.unreadThreads().slice(0, SHOWN).map(({ conversation, root, counter: { unread } }) => {
      if (!this.#roots.has(root)) {
        this.#roots.set(root, undefined);
        // Without its first message, a thread is still listed.
        store.fetch(conversation.id, { thread: root, limit: 1 }).then((page) => this.#roots.set(root, page.root), () => {});
      }
      const first = this.#roots.get(root);
      const text = first ? summaryOf(first.message, first.files) || t.timeline.deleted : t.loading;
      const user = first && people.markedAuthor({ from: first.user, bot: first.bot });
      return { href: routeTo(conversation.id, { thread: root }), place: labelOf(conversation), unread, user, text };
    });
    this.#empty.hidden = items.length > 0;
    reconcile(this.#list, items, {
      key: ({ href }) => href,
      isSame: isEqual,
      create: ({ href, place, unread, user, text }) => h('a', { href },
        h('span', { class: 'name hint' }, place), h('span', { class: 'badge calls' }, t.threads.unread(unread)),
        h('span', { class: 'excerpt' }, h('strong', { dir: 'auto' }, user), h('p', { dir: 'auto' }, text))),
    });
  }
}

customElements.define('papo-threads', ThreadsPage);
