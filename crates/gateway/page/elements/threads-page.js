import { Collection } from '../logic/collection.js';
import { t } from '../settings.js';
import { pageHeader } from './page.js';
import { Timeline } from './timeline.js';
import { View } from './view.js';

/** Lists the threads in which the user has unread replies, each by its first message. */
export class ThreadsPage extends View {
  /** @type {Collection | undefined} */
  #roots;
  #hear = (/** @type {Event} */ event) => this.#roots?.hear(/** @type {CustomEvent} */ (event).detail);
  #timeline = new Timeline();

  build() {
    const { client } = this;
    const feed = this.#roots = new Collection(client);
    client.addEventListener('heard', this.#hear);
    this.replaceChildren(pageHeader(client, 'thread', t.threads.title), Object.assign(this.#timeline, { client, feed, emptyText: t.threads.nothing }));
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.removeEventListener('heard', this.#hear);
  }

  update() {
    const { store, markers } = this.client;
    if (markers.hasAnswer) this.#roots?.show(store.unreadThreads().map(({ root }) => root));
    if (this.#timeline.isConnected) this.#timeline.update();
  }
}

customElements.define('papo-threads', ThreadsPage);
