import { button, h, icon, isTyping } from '../dom.js';
import { isRoom, labelOf } from '../logic/store.js';
import { mentions } from '../logic/unread.js';
import { notify, showCount } from '../notifications.js';
import { CLUSTER, go, linkOfAddress, placeOfAddress, routeTo, THREADS } from '../route.js';
import { t } from '../settings.js';
import { ClusterPage } from './cluster-page.js';
import { ConversationView } from './conversation-view.js';
import { openChannels, openPeople, openSwitcher } from './pickers.js';
import { openHelp } from './settings-dialog.js';
import { Sidebar } from './sidebar.js';
import { ThreadsPage } from './threads-page.js';
import { View } from './view.js';

/** How long a notice is shown, in milliseconds. */
const NOTICE = 6000;

/** The page of a logged-in user: the list of conversations, and next to it what the address selects. Phones show one of the two. */
export class ChatPage extends View {
  #listening = new AbortController();
  /** @type {any} */
  #noticeTimer;

  build() {
    const { client } = this;
    this.content = h('div', { class: 'content' });
    this.notice = h('div', { class: 'notice', role: 'status' });
    this.connection = h('div', { class: 'connection', role: 'status' });
    this.replaceChildren(this.connection, h('main', null, Object.assign(new Sidebar(), { client }), this.content), this.notice);

    const { signal } = this.#listening;
    const wake = () => {
      if (document.visibilityState !== 'visible') return;
      client.connection.start();
      // Other devices' signals of what was read may be lost.
      client.markers.refresh();
    };
    addEventListener('hashchange', () => this.#navigate(), { signal });
    addEventListener('keydown', (event) => this.#press(event), { signal });
    addEventListener('online', wake, { signal });
    addEventListener('pagehide', () => client.save(), { signal });
    addEventListener('storage', ({ key, newValue }) => {
      if (!client.drawer.owns(key, 'state')) return;
      if (newValue) return client.merge(JSON.parse(newValue));
      // The user has logged out in another tab.
      client.forget();
      location.replace('/');
    }, { signal });
    document.addEventListener('visibilitychange', wake, { signal });
    client.addEventListener('notice', (event) => this.#tell(/** @type {CustomEvent} */ (event).detail(t)), { signal });
    client.addEventListener('news', (event) => this.#notify(/** @type {CustomEvent} */ (event).detail), { signal });
    client.addEventListener('alias', (event) => this.#redirect(/** @type {CustomEvent} */ (event).detail, placeOfAddress()?.panel), { signal });
    client.addEventListener('restored', () => client.store.panel && this.#redirect(client.store.shown), { signal });

    const last = client.drawer.get('last');
    if (location.hash.length < 3 && last && !isPhone()) history.replaceState(null, '', last);
    this.#navigate();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    const { store, connection } = this.client;
    const { state } = connection;
    const shown = store.shown && store.get(store.shown);
    showCount(store.waiting(), shown ? labelOf(shown) : '');
    const text = state === 'online' ? '' : t.status[state];
    if (this.connection && this.connection.textContent !== text) this.connection.textContent = text;
  }

  /** Shows what the address selects. @param {number} [found] the message to show there */
  #navigate(found) {
    const { client } = this;
    const { hash } = location;
    const link = linkOfAddress();
    if (link) return this.#follow(link);
    const { id = null, panel } = placeOfAddress() ?? {};
    // On a phone, the back button also closes dialogs.
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    client.show(id, panel, found);
    this.classList.toggle('at-list', !id && hash !== CLUSTER && hash !== THREADS);
    if (id) client.drawer.set('last', routeTo(id));
    const conversation = id && client.store.get(id);
    const view = this.content?.firstElementChild;
    if (view instanceof ConversationView && view.conversation === conversation) return view.update();
    this.content?.replaceChildren(
      conversation ? Object.assign(new ConversationView(), { client, conversation })
        : hash === THREADS ? Object.assign(new ThreadsPage(), { client })
          : hash === CLUSTER && client.admin ? Object.assign(new ClusterPage(), { client })
            : this.#welcome());
  }

  /** Goes elsewhere without a step for the back button. @param {string | null} id @param {import('../route.js').Panel} [panel] @param {number} [found] */
  #redirect(id, panel, found) {
    history.replaceState(null, '', routeTo(id, panel));
    this.#navigate(found);
  }

  /** Opens a message in its conversation. @param {string} link */
  async #follow(link) {
    const { client } = this;
    try {
      const { id, thread, found } = await client.locate(link);
      if (linkOfAddress() === link) this.#redirect(id, thread ? { thread } : undefined, found);
    } catch (/** @type {any} */ error) {
      if (linkOfAddress() !== link) return;
      client.notice((t) => (/^(no_such_|bad_request)/.test(error.reason) ? t.linkNotFound : t.errorText(error)));
      this.#redirect(client.store.shown);
    }
  }

  #welcome() {
    return h('div', { class: 'welcome' },
      h('img', { src: '/icon.svg', alt: '' }), h('h1', null, t.welcome.title), h('p', null, t.welcome.text),
      h('div', { class: 'buttons' },
        button([icon('hash'), t.welcome.browse], () => openChannels(this.client), 'primary'),
        button([icon('people'), t.welcome.talk], () => openPeople(this.client))));
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const command = event.ctrlKey || event.metaKey;
    const isDialogOpen = !!document.querySelector('dialog[open]');
    if (command && event.key.toLowerCase() === 'k') {
      if (!isDialogOpen) openSwitcher(this.client);
    } else if ((command && event.key === '/') || (event.key === '?' && !isTyping(event.target))) {
      if (!isDialogOpen) openHelp();
    } else if (event.altKey && (event.key === 'ArrowUp' || event.key === 'ArrowDown') && !isDialogOpen) {
      this.#step(event.key === 'ArrowUp' ? -1 : 1, event.shiftKey);
    } else return;
    event.preventDefault();
  }

  /** Goes to the previous or next conversation in the list. @param {number} step @param {boolean} unreadOnly */
  #step(step, unreadOnly) {
    const { store } = this.client;
    const { channels, people } = store.list();
    const all = [...channels.filter(({ id, isArchived, unread }) => !isArchived || unread || id === store.shown), ...people];
    const from = all.findIndex(({ id }) => id === store.shown);
    for (let at = from + step, left = all.length; left > 0; at += step, left -= 1) {
      const next = all[(at + all.length) % all.length];
      if (!unreadOnly || next.unread) return go(next.id);
    }
  }

  /** @param {string} text */
  #tell(text) {
    this.notice?.replaceChildren(text);
    clearTimeout(this.#noticeTimer);
    this.#noticeTimer = setTimeout(() => this.notice?.replaceChildren(), NOTICE);
  }

  /** Notifies users who are not on the page of private messages and mentions. @param {import('../logic/connection.js').ChatEvent} message */
  #notify(message) {
    const { store, user } = this.client;
    const { from, text, reply_to: thread } = message;
    const conversation = store.get(store.idOf(message) ?? '');
    if (document.hasFocus() || (isRoom(conversation) && !mentions(message, user))) return;
    const title = conversation.isChannel ? `${from} · ${labelOf(conversation)}` : from;
    notify({ route: routeTo(conversation.id, thread && { thread }), title, body: text });
  }
}

const isPhone = () => matchMedia('(max-width: 720px)').matches;

customElements.define('papo-chat', ChatPage);
