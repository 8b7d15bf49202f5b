import { h } from '../dom.js';
import { afterFrame } from '../frame.js';
import { arrivedParts, fetchParts, partsArrival } from '../later.js';
import { labelOf } from '../logic/store.js';
import { forgetHistory, go, goBack, narrowScreen, redirect, router } from '../navigation.js';
import { showCount, watchNotifications } from '../notifications.js';
import { addressOfSearch, ADMIN, AUDIT, HOME, INVITATIONS, isSearch, isTab, linkOfAddress, listOfAddress, orderOfAddress, placeOfAddress, routeTo, UNREADS } from '../route.js';
import { session } from '../session.js';
import { t } from '../settings.js';
import { shareTimeZone } from '../time-zone.js';
import { watchClock } from '../time.js';
import { IncomingCalls } from './calls/incoming.js';
import { ConnectionStatus } from './connection-status.js';
import { ConversationView } from './conversation-view.js';
import { Home } from './home.js';
import { leaveLink, LinkPage } from './link-page.js';
import { pageLanguage } from './mail/language.js';
import { MessageNotice } from './message-notice.js';
import { pressNavigationKey } from './navigation-keys.js';
import { BottomBar } from './places.js';
import { SearchOrigin } from './search-origin.js';
import { Sidebar } from './sidebar.js';
import { StartPage } from './start-page.js';
import { View } from './view.js';

/** How long the screen stays while a link to a message is looked up, in milliseconds. A later answer must not interrupt the user. */
const LINK_PATIENCE = 3000;

const drawLoading = () => h('p', { class: 'welcome', role: 'status' }, t.loading);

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
  /** The same, from opening it before the counts until they come or the user acts. @type {string | undefined} */
  #guess;
  /** What the shown page depends on. */
  #basis = '';
  /** The address of what is shown. */
  #hash = addressOfSearch('date');
  /** @type {SearchOrigin | undefined} */
  #origin;
  /** The message that a link has led to, until its conversation is shown. @type {{address: string, index: number} | undefined} */
  #found;
  /** The channels that were shown while the user was in them. @type {Set<string>} */
  #visited = new Set();
  /** Stands for a screen that has not arrived. */
  #placeholder = drawLoading();
  #hasFirstScreen = false;

  build() {
    const { client } = this;
    this.content = h('div', { class: 'content' });
    const notice = Object.assign(new MessageNotice(), { client });
    client.people.deletedLabel = t.team.deletedAccount;
    client.mail.language = pageLanguage;
    const status = Object.assign(new ConnectionStatus(), { client });
    this.replaceChildren(status, Object.assign(new IncomingCalls(), { client }),
      h('main', null, Object.assign(this.#sidebar, { client }), this.content, notice), Object.assign(new BottomBar(), { client }));
    partsArrival.then(({ createBars }) => {
      if (!this.isConnected) return;
      status.after(...createBars(client, this.isNewcomer));
      if (this.content?.firstElementChild === this.#placeholder) this.#fill();
    });

    const { signal } = this.#listening;
    const wake = () => {
      client.renewals.isPaused = document.visibilityState !== 'visible';
      if (client.renewals.isPaused) return;
      client.connection.start();
      client.wake();
    };
    addEventListener('hashchange', () => {
      const leavesSearch = isSearch(this.#hash) && router.isRevisit && this.#origin?.hash === (location.hash || HOME);
      if (leavesSearch) this.#origin?.restore(() => this.#navigate());
      else this.#navigate();
    }, { signal });
    narrowScreen.addEventListener('change', () => {
      // A tablet that is turned upright gets a phone's way back.
      router.begin(client.user);
      if (this.classList.contains('at-list')) this.#fill();
    }, { signal });
    addEventListener('keydown', (event) => pressNavigationKey(event, client), { signal });
    for (const type of ['pointerdown', 'keydown', 'wheel']) addEventListener(type, () => (this.#guess = undefined), { signal, capture: true, passive: true });
    addEventListener('online', wake, { signal });
    addEventListener('pagehide', () => client.save(), { signal });
    addEventListener('storage', ({ key, newValue }) => {
      if (!client.drawer.owns(key, 'state')) return;
      if (newValue) return client.merge(JSON.parse(newValue));
      // The user has logged out in another tab.
      client.forget();
      forgetHistory().then(() => location.replace(location.pathname));
    }, { signal });
    document.addEventListener('visibilitychange', wake, { signal });
    watchNotifications(client, notice, signal);
    watchClock(() => client.changed(), signal);
    shareTimeZone(client, signal);
    client.addEventListener('alias', (event) => this.#redirect(/** @type {CustomEvent} */ (event).detail, placeOfAddress()?.panel), { signal });
    client.addEventListener('restored', () => client.store.panel && this.#redirect(client.store.shown), { signal });

    this.keepCurrent(() => this.#checkRegistration());
    router.isGone = (address) => this.#isGone(address);
    router.begin(client.user);
    this.#last = location.hash.length < 3 && !narrowScreen.matches ? client.drawer.get('last') : undefined;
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
    if (shown && shown.joined) this.#visited.add(shown.id);
    this.#followOffline();
    if (this.#isLanding) this.#land();
    if (this.#guess && this.client.markers.hasAnswer) this.#checkGuess();
    if (this.#last) this.#resume(this.#last);
    else if (!shown && !linkOfAddress() && this.#basis !== this.#findBasis()) this.#fill();
    if (!this.#hasFirstScreen) this.#checkFirstScreen();
  }

  /** The other parts would hold up the first messages, so they are fetched after them. */
  #checkFirstScreen() {
    const { store } = this.client;
    const feed = store.shown ? store.get(store.shown).feed : undefined;
    this.#hasFirstScreen = !this.#last && (!feed || feed.isOld || ['yes', 'failed'].includes(feed.loaded));
    if (this.#hasFirstScreen) afterFrame().then(fetchParts);
  }

  /** Returns to the last conversation, unless something calls the user. Opening it earlier would mark it as read. @param {string} last */
  #resume(last) {
    const { client } = this;
    const { markers, connection } = client;
    const id = placeOfAddress(last)?.id;
    // The device's copy has nothing that calls the user.
    const isHarmless = !!id && client.copy.has(client.store.get(id)) && client.waiting() === 0;
    if (!markers.hasAnswer && !isHarmless && ['connecting', 'online'].includes(connection.state)) return;
    const staysHere = client.waiting() > 0 && markers.hasAnswer;
    // Navigating closes dialogs.
    if (document.querySelector('dialog[open]')) {
      this.#last = undefined;
      return this.#fill();
    }
    this.#last = undefined;
    if (!markers.hasAnswer && isHarmless) this.#guess = last;
    if (!staysHere && location.hash.length < 3) redirect(last);
    else this.#navigate();
  }

  /** The bare address shows what calls the user, also if that turns out late. */
  #checkGuess() {
    const { client } = this;
    const isUntouched = location.hash === this.#guess && !document.querySelector('dialog[open]');
    this.#guess = undefined;
    if (!isUntouched || !client.waiting()) return;
    // The next drawing would mark the conversation as read.
    client.show(null);
    redirect(HOME);
  }

  #showLoading() {
    this.content?.replaceChildren(drawLoading());
  }

  /** Takes a newcomer to the oldest default channel, and a guest to any of theirs, as soon as the channels are known. */
  #land() {
    const { channels } = this.client.directory;
    if (!channels) return;
    this.#isLanding = false;
    // The directory of a large chat holds only its first channels.
    const unlisted = this.client.store.list().channels.find(({ name }) => !channels.some(({ channel }) => channel === name));
    const first = channels.find((listing) => (listing.default || this.client.guest) && listing.joined)?.channel ?? unlisted?.name;
    if (first && location.hash.length < 3 && !document.querySelector('dialog[open]')) go(`#${first}`);
  }

  /** The pages differ by the user's role and the cluster's version, and one of them names the administrators. */
  #findBasis() {
    const { admin, guest, people, features } = this.client;
    const admins = !admin && location.hash === INVITATIONS && people.admins().map(({ user }) => people.label(user));
    const isAdministration = location.hash === AUDIT || location.hash.startsWith(ADMIN);
    return [admin, guest, admins, admins && this.registration, isAdministration && features.offers('suspensions')].join();
  }

  /** Only the gateway knows whether newcomers need an invitation, and only one screen says so. @returns {Promise<void>} */
  async #checkRegistration() {
    if (location.hash !== INVITATIONS || this.client.admin) return;
    this.registration = (await session('GET').catch(() => this)).registration;
    this.client.changed();
  }

  /** Shows what the address selects. */
  #navigate() {
    const { client } = this;
    const link = linkOfAddress();
    this.#last = undefined;
    if (link) return this.#follow(link);
    this.#checkRegistration();
    const { id = null, panel } = placeOfAddress() ?? {};
    const found = this.#found?.address === location.hash ? this.#found.index : undefined;
    this.#found = undefined;
    const { search, store } = client;
    const beginsSearch = isSearch(location.hash) && !isSearch(this.#hash) && !search.opened;
    if (beginsSearch && this.content) this.#origin = new SearchOrigin(this.#hash, this.content, client);
    this.#hash = location.hash || '#/';
    client.show(id, panel, found, router.isRevisit);
    if (search.opened && !isSearch(location.hash) && store.get(search.opened.id).id !== store.shown) search.opened = undefined;
    if (id) client.drawer.set('last', routeTo(id));
    const view = this.content?.firstElementChild;
    if (isSearch(location.hash)) {
      search.sortBy(orderOfAddress());
      // Another order keeps the focus, and what the field holds.
      if (view?.localName === 'papo-search') return this.#setFrame(true);
    }
    const list = listOfAddress();
    // A list keeps its rows and its place while conversations open beside it.
    if (list && this.content?.querySelector(`[data-address="${list}"]`)) {
      this.#setFrame(true);
      return client.dispatchEvent(new Event('change'));
    }
    if (id && !list && view instanceof ConversationView && view.conversation === client.store.get(id)) return view.update();
    this.#fill();
  }

  /** Replaces what is beside the list of conversations. */
  #fill() {
    const { client } = this;
    const view = this.#createView();
    const isAtList = !view && narrowScreen.matches;
    this.#basis = this.#findBasis();
    this.#setFrame(!!view);
    this.#sidebar.home.replaceChildren(isAtList ? Object.assign(new Home(), { client, isInSidebar: true }) : '');
    this.content?.replaceChildren(view ?? (isAtList ? '' : Object.assign(new StartPage(), { client })));
  }

  /** Tells a phone whether to show the list of conversations, and the bar at the bottom. @param {boolean} hasView */
  #setFrame(hasView) {
    // A search that began in a conversation needs its back arrow, since no tab leads there.
    const leadsBack = isSearch(location.hash) && !isTab(router.previous ?? HOME);
    this.classList.toggle('at-list', !hasView);
    this.classList.toggle('at-tab', !hasView || location.hash === UNREADS || (isTab(location.hash) && !leadsBack));
  }

  /** Whether an address is that of a channel that was deleted, or that the user is no longer in. @param {string} address */
  #isGone(address) {
    const id = placeOfAddress(address)?.id;
    if (!id?.startsWith('#')) return false;
    const channel = this.client.store.get(id);
    return !channel.joined && this.#visited.has(channel.id);
  }

  /** @returns {HTMLElement | undefined} nothing if the address selects nothing */
  #createView() {
    const { client } = this;
    const { store } = client;
    const list = listOfAddress();
    if (store.shown && !list) return Object.assign(new ConversationView(), { client, conversation: store.get(store.shown) });
    if (location.hash.length < 3) return undefined;
    const parts = arrivedParts();
    if (parts) return parts.screenOfAddress(client, { registration: this.registration, leaveSearch: () => this.#leaveSearch() });
    fetchParts();
    return this.#placeholder;
  }

  /** After a reload, only the history knows where the search began. */
  #leaveSearch() {
    goBack(this.#origin?.hash ?? router.previous ?? this.client.drawer.get('last'));
  }

  /** Goes elsewhere without a step for the back button. @param {string | null} id @param {import('../route.js').Panel} [panel] */
  #redirect(id, panel) {
    redirect(routeTo(id, panel, listOfAddress()));
  }

  /** Opens a message in its conversation. @param {string} link */
  async #follow(link) {
    const { client } = this;
    const wait = () => linkOfAddress() === link && this.isConnected && this.#showLinkPage();
    const timer = setTimeout(wait, LINK_PATIENCE);
    const isOutOfReach = client.connection.state !== 'online' && !client.copy.findLink(link);
    if (isOutOfReach || !this.content?.firstElementChild) wait();
    client.changed();
    try {
      const { id, thread, found } = await client.locate(link);
      if (linkOfAddress() !== link) return;
      const address = routeTo(id, thread ? { thread } : undefined, listOfAddress());
      this.#found = { address, index: found };
      router.resolveLink(address);
    } catch (/** @type {any} */ error) {
      if (linkOfAddress() !== link) return;
      client.notice((t) => (/^(no_such_|bad_request)/.test(error.reason) ? t.linkNotFound : t.errorText(error)));
      leaveLink();
    } finally {
      clearTimeout(timer);
    }
  }

  #showLinkPage() {
    const { client } = this;
    client.show(null);
    this.#setFrame(true);
    this.content?.replaceChildren(Object.assign(new LinkPage(), { client }));
  }

  /** Without a connection, a link leads to its message if the device has that. */
  #followOffline() {
    const { copy } = this.client;
    const link = linkOfAddress();
    const entry = link && copy.standsIn && copy.findLink(link);
    if (!entry) return;
    const address = routeTo(entry.id, entry.reply_to ? { thread: entry.reply_to } : undefined, listOfAddress());
    // Going to a message replaces the feed, which only the copy could fill again.
    if (copy.messages().some(({ index }) => index === entry.index)) this.#found = { address, index: entry.index };
    router.resolveLink(address);
  }
}

customElements.define('papo-chat', ChatPage);
