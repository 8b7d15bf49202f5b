import { h, isTyping } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { showCount, watchNotifications } from '../notifications.js';
import { isRevisit } from '../revisit.js';
import { ACTIVITY, ADMIN, AUDIT, CHANNELS, go, INVITATIONS, isTab, linkOfAddress, listOfAddress, PEOPLE, placeOfAddress, PRIVATE, routeTo, SAVED, SEARCH, THREADS, TOKENS } from '../route.js';
import { t } from '../settings.js';
import { shareTimeZone } from '../time-zone.js';
import { watchClock } from '../time.js';
import { AccountNotices } from './account-notices.js';
import { ActivityPage } from './activity-page.js';
import { adminPage } from './admin/index.js';
import { channelsPage } from './channel-list.js';
import { ConnectionStatus } from './connection-status.js';
import { ConversationView } from './conversation-view.js';
import { HealthMark } from './health-mark.js';
import { Home } from './home.js';
import { invitationsPage } from './invitations-page.js';
import { peoplePage } from './people-list.js';
import { openSwitcher } from './pickers.js';
import { BottomBar } from './places.js';
import { PrivatePage } from './private-page.js';
import { NameOffer } from './profile.js';
import { savedPage } from './saved-page.js';
import { SearchOrigin } from './search-origin.js';
import { openSearch, ResultsBar, searchIn, SearchPage } from './search-page.js';
import { openShortcuts } from './shortcuts.js';
import { Sidebar } from './sidebar.js';
import { StartPage } from './start-page.js';
import { ThreadsPage } from './threads-page.js';
import { tokensPage } from './tokens-page.js';
import { View } from './view.js';

const phone = matchMedia('(max-width: 720px)');

/** The page of a logged-in user: the list of conversations, and next to it what the address selects. Phones show one of the two. */
export class ChatPage extends View {
  /** Who may register: everybody (`open`), or people with an invitation. */
  registration = 'open';
  /** Whether the account was just created. */
  isNewcomer = false;

  #listening = new AbortController();
  #sidebar = new Sidebar();
  /** Whether the default channel is yet to be opened. */
  #isLanding = false;
  /** The last conversation, while it is unknown whether the bare address leads there. @type {string | undefined} */
  #last;
  /** What the shown page depends on. */
  #basis = '';
  /** The address of what is shown. */
  #hash = SEARCH;
  /** @type {SearchOrigin | undefined} */
  #origin;
  /** The same, from closing the search until its address is shown. @type {SearchOrigin | undefined} */
  #returning;

  build() {
    const { client } = this;
    this.content = h('div', { class: 'content' });
    client.people.deletedLabel = t.team.deletedAccount;
    this.replaceChildren(Object.assign(new ConnectionStatus(), { client }), Object.assign(new HealthMark(), { client }),
      this.isNewcomer ? Object.assign(new NameOffer(), { client }) : '',
      Object.assign(new AccountNotices(), { client }),
      Object.assign(new ResultsBar(), { client }), h('main', null, Object.assign(this.#sidebar, { client }), this.content),
      Object.assign(new BottomBar(), { client }));

    const { signal } = this.#listening;
    const wake = () => {
      client.preview.isPaused = document.visibilityState !== 'visible';
      if (client.preview.isPaused) return;
      client.connection.start();
      // Other devices' signals of what was read, and of names and roles, may be lost.
      client.markers.refresh();
      client.people.refresh();
      client.refreshExtras();
      client.retention.refresh();
      client.changed();
    };
    addEventListener('hashchange', () => {
      if (this.#returning?.hash === location.hash) this.#returning.restore(() => this.#navigate());
      else this.#navigate();
      this.#returning = undefined;
    }, { signal });
    phone.addEventListener('change', () => this.classList.contains('at-list') && this.#fill(), { signal });
    addEventListener('keydown', (event) => this.#press(event), { signal });
    addEventListener('online', wake, { signal });
    addEventListener('pagehide', () => client.save(), { signal });
    addEventListener('storage', ({ key, newValue }) => {
      if (!client.drawer.owns(key, 'state')) return;
      if (newValue) return client.merge(JSON.parse(newValue));
      // The user has logged out in another tab.
      client.forget();
      location.replace(location.pathname);
    }, { signal });
    document.addEventListener('visibilitychange', wake, { signal });
    watchNotifications(client, signal);
    watchClock(() => client.changed(), signal);
    shareTimeZone(client, signal);
    client.addEventListener('alias', (event) => this.#redirect(/** @type {CustomEvent} */ (event).detail, placeOfAddress()?.panel), { signal });
    client.addEventListener('restored', () => client.store.panel && this.#redirect(client.store.shown), { signal });

    this.#last = location.hash.length < 3 && !phone.matches ? client.drawer.get('last') : undefined;
    if (this.#last) this.#showLoading();
    else this.#navigate();
    this.#isLanding = this.isNewcomer && location.hash.length < 3;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    const { store } = this.client;
    const shown = store.shown && store.get(store.shown);
    showCount(this.client.waiting(), shown ? labelOf(shown) : '');
    if (this.#isLanding) this.#land();
    if (this.#last) this.#resume(this.#last);
    else if (!shown && !linkOfAddress() && this.#basis !== this.#findBasis()) this.#fill();
  }

  /** Returns to the last conversation, unless something calls the user. Opening it earlier would mark it as read. @param {string} last */
  #resume(last) {
    const { client } = this;
    const { markers, connection, features } = client;
    const id = placeOfAddress(last)?.id;
    // Nothing is marked as read in the device's copy before the counts come.
    const isHarmless = !!id && client.store.get(id).feed.isOld && client.waiting() === 0;
    if (!markers.hasAnswer && !isHarmless && ['connecting', 'online'].includes(connection.state)) return;
    const staysHere = client.waiting() > 0 && markers.hasAnswer && features.hasActivity;
    // Navigating closes dialogs.
    if (document.querySelector('dialog[open]')) {
      this.#last = undefined;
      return this.#fill();
    }
    if (!staysHere && location.hash.length < 3) history.replaceState(null, '', last);
    this.#navigate();
  }

  #showLoading() {
    this.content?.replaceChildren(h('p', { class: 'welcome', role: 'status' }, t.loading));
  }

  /** Takes a newcomer to the oldest default channel, and a guest to any of theirs, as soon as the channels are known. */
  #land() {
    const { channels } = this.client.directory;
    if (!channels) return;
    this.#isLanding = false;
    const first = channels.find((listing) => (listing.default || this.client.guest) && listing.joined);
    if (first && location.hash.length < 3 && !document.querySelector('dialog[open]')) go(`#${first.channel}`);
  }

  /** The pages differ by the user's role and the cluster's version, and one of them names the administrators. */
  #findBasis() {
    const { admin, guest, people, features } = this.client;
    const admins = !admin && location.hash === INVITATIONS && people.active().filter((person) => person.admin).map(({ user }) => people.label(user));
    const isAdministration = location.hash === AUDIT || location.hash.startsWith(ADMIN);
    return [admin, guest, admins, features.hasActivity, isAdministration && features.offers('audit')].join();
  }

  /** Shows what the address selects. @param {number} [found] the message to show there */
  #navigate(found) {
    const { client } = this;
    const link = linkOfAddress();
    this.#last = undefined;
    if (link) return this.#follow(link);
    const { id = null, panel } = placeOfAddress() ?? {};
    // On a phone, the back button also closes dialogs.
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    const { search, store } = client;
    const beginsSearch = location.hash === SEARCH && this.#hash !== SEARCH && !search.opened;
    if (beginsSearch && this.content) this.#origin = new SearchOrigin(this.#hash, this.content, client);
    this.#hash = location.hash || '#/';
    client.show(id, panel, found, isRevisit() || !!this.#returning);
    if (search.opened && location.hash !== SEARCH && store.get(search.opened.id).id !== store.shown) search.opened = undefined;
    if (id) client.drawer.set('last', routeTo(id));
    const view = this.content?.firstElementChild;
    const list = listOfAddress();
    // A list keeps its rows and its place while conversations open beside it.
    if (list && this.content?.querySelector(`[data-address="${list}"]`)) {
      this.classList.remove('at-list');
      this.classList.toggle('at-tab', isTab(location.hash));
      return client.dispatchEvent(new Event('change'));
    }
    if (id && !list && view instanceof ConversationView && view.conversation === client.store.get(id)) return view.update();
    this.#fill();
  }

  /** Replaces what is beside the list of conversations. */
  #fill() {
    const { client } = this;
    const view = this.#createView();
    const isAtList = !view && phone.matches;
    this.#basis = this.#findBasis();
    this.classList.toggle('at-list', !view);
    // A search that began in a conversation needs its back arrow, since no tab leads there.
    const leadsBack = location.hash === SEARCH && !!this.#origin && !isTab(this.#origin.hash);
    this.classList.toggle('at-tab', !view || (isTab(location.hash) && !leadsBack));
    this.#sidebar.home.replaceChildren(isAtList ? Object.assign(new Home(), { client, isInSidebar: true }) : '');
    this.content?.replaceChildren(view ?? (isAtList ? '' : Object.assign(new StartPage(), { client })));
  }

  /** @returns {HTMLElement | undefined} nothing if the address selects nothing */
  #createView() {
    const { client } = this;
    const { store } = client;
    const list = listOfAddress();
    if (store.shown && !list) return Object.assign(new ConversationView(), { client, conversation: store.get(store.shown) });
    const administration = client.admin && adminPage(client, this.registration);
    if (administration) return administration;
    switch (list ?? location.hash) {
      case ACTIVITY:
        return client.features.hasActivity ? new ActivityPage(client) : undefined;
      case PRIVATE:
        return new PrivatePage(client);
      case THREADS:
        return new ThreadsPage(client);
      case SAVED:
        return client.features.hasActivity ? savedPage(client) : undefined;
      case SEARCH:
        return Object.assign(new SearchPage(), { client, leave: () => this.#leaveSearch() });
      case CHANNELS:
        return client.guest ? undefined : channelsPage(client);
      case PEOPLE:
        return peoplePage(client);
      case INVITATIONS:
        return client.guest ? undefined : invitationsPage(client, this.registration);
      case TOKENS:
        return tokensPage(client);
    }
  }

  /** After a reload, only the last conversation is known. */
  #leaveSearch() {
    const origin = this.#origin;
    if (!origin) return location.assign((!phone.matches && this.client.drawer.get('last')) || '#/');
    this.#returning = origin;
    location.assign(origin.hash);
  }

  /** Goes elsewhere without a step for the back button. @param {string | null} id @param {import('../route.js').Panel} [panel] @param {number} [found] */
  #redirect(id, panel, found) {
    history.replaceState(null, '', routeTo(id, panel, listOfAddress()));
    this.#navigate(found);
  }

  /** Opens a message in its conversation. @param {string} link */
  async #follow(link) {
    const { client } = this;
    if (!this.content?.firstElementChild) this.#showLoading();
    try {
      const { id, thread, found } = await client.locate(link);
      if (linkOfAddress() === link) this.#redirect(id, thread ? { thread } : undefined, found);
    } catch (/** @type {any} */ error) {
      if (linkOfAddress() !== link) return;
      client.notice((t) => (/^(no_such_|bad_request)/.test(error.reason) ? t.linkNotFound : t.errorText(error)));
      if (!(this.content?.firstElementChild instanceof SearchPage)) return this.#redirect(client.store.shown);
      history.replaceState(null, '', SEARCH);
      this.#navigate();
    }
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const command = event.ctrlKey || event.metaKey;
    const isDialogOpen = !!document.querySelector('dialog[open]');
    const { client } = this;
    const searchKey = command && !event.shiftKey && !event.altKey && !isDialogOpen && event.key.toLowerCase();
    if (command && event.key.toLowerCase() === 'k') {
      if (!isDialogOpen) openSwitcher(client);
    } else if (searchKey === 'g') {
      openSearch(client);
    } else if (searchKey === 'f' && client.store.shown) {
      searchIn(client, client.store.get(client.store.shown));
    } else if ((command && event.key === '/') || (event.key === '?' && !isTyping(event.target))) {
      if (!isDialogOpen) openShortcuts();
    } else return;
    event.preventDefault();
  }
}

customElements.define('papo-chat', ChatPage);
