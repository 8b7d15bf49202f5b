import { avatar, button, h, icon, iconButton, modifier, reconcile } from '../dom.js';
import { callsOf, isRoom, titleOf } from '../logic/store.js';
import { canAsk } from '../notifications.js';
import { CLUSTER, routeTo, THREADS } from '../route.js';
import { t } from '../settings.js';
import { openChannels, openPeople, openSwitcher } from './pickers.js';
import { openHelp, openSettings } from './settings-dialog.js';
import { drawSymbol, kindOf } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/store.js').Conversation} Conversation */
/**
 * What the list shows of a conversation. `calls` are the unread messages that are meant for the user.
 * @typedef {{href: string, name: string, kind: Parameters<typeof drawSymbol>[0], unread: number, calls: number, label: string, isShown: boolean}} Item
 */

/** If there are more conversations than this, only the most relevant ones are listed, but at least `FEWEST`. */
const MOST = 25;
const FEWEST = 12;

/** Lists the user's channels and private conversations. */
export class Sidebar extends View {
  /** Whether to offer notifications. */
  #asks = false;

  build() {
    const { client } = this;
    this.#asks = canAsk() && !client.drawer.get('quiet');
    this.threads = h('div', { class: 'places' });
    this.channels = h('div', { role: 'group', 'aria-label': t.sidebar.channels });
    this.people = h('div', { role: 'group', 'aria-label': t.sidebar.people });
    this.noChannels = h('p', { class: 'empty' }, t.sidebar.noChannels);
    this.moreChannels = button('', () => openChannels(client), 'link more');
    this.morePeople = button('', () => openPeople(client), 'link more');
    this.noPeople = h('p', { class: 'empty' }, t.sidebar.noPeople);
    this.question = h('div', { class: 'question' }, h('p', null, t.sidebar.askNotify),
      button(t.sidebar.notify, () => Notification.requestPermission().then(() => this.#dontAsk()), 'primary'),
      button(t.sidebar.notNow, () => this.#dontAsk()));
    const { cluster } = t.sidebar;
    this.cluster = client.admin && h('a', { href: CLUSTER, class: 'icon-button', title: cluster, 'aria-label': cluster }, icon('cluster'));
    this.replaceChildren(
      h('h1', null, 'Papo'),
      button([icon('search'), t.sidebar.jump, h('kbd', null, modifier('K'))], () => openSwitcher(client), 'jump'),
      h('nav', { 'aria-label': t.sidebar.label },
        this.threads,
        h('header', null, h('h2', null, t.sidebar.channels), iconButton('plus', t.sidebar.browse, () => openChannels(client))),
        this.channels, this.moreChannels, this.noChannels,
        h('header', null, h('h2', null, t.sidebar.people), iconButton('plus', t.sidebar.talk, () => openPeople(client))),
        this.people, this.morePeople, this.noPeople),
      this.question,
      h('footer', null, avatar(client.user), h('span', { class: 'name' }, client.user), this.cluster,
        iconButton('help', t.sidebar.help, openHelp), iconButton('gear', t.sidebar.settings, () => openSettings(client))),
    );
  }

  update() {
    const { store, features } = this.client;
    const { channels, people } = store.list();
    // A channel whose details are unknown may be a private conversation.
    const isListed = (/** @type {Conversation} */ { id, isPrivate, isArchived }) => isPrivate !== null && (!isArchived || id === store.shown);
    const unread = store.unreadThreads().reduce((sum, { counter }) => sum + counter.unread, 0);
    /** @type {Item} */
    const threads = {
      href: THREADS, name: t.threads.title, kind: 'thread', unread, calls: unread, label: t.sidebar.unread(unread), isShown: location.hash === THREADS,
    };
    if (this.threads) drawItems(this.threads, features.offers('unread') ? [threads] : []);
    this.#draw(this.channels, this.noChannels, this.moreChannels, channels.filter((channel) => channel.unread || isListed(channel)));
    this.#draw(this.people, this.noPeople, this.morePeople, people);
    if (this.question) this.question.hidden = !this.#asks || !people.length;
    if (this.cluster) this.cluster.ariaCurrent = location.hash === CLUSTER ? 'page' : null;
  }

  /**
   * @param {HTMLElement | undefined} list @param {HTMLElement | undefined} empty @param {HTMLElement | undefined} more
   * @param {Conversation[]} conversations
   */
  #draw(list, empty, more, conversations) {
    if (!list || !empty || !more) return;
    empty.hidden = conversations.length > 0 || this.client.connection.state === 'connecting';
    list.hidden = !conversations.length;
    const { shown } = this.client.store;
    const listed = mostRelevant(conversations, shown);
    more.hidden = listed.length === conversations.length;
    more.textContent = t.sidebar.more(conversations.length - listed.length);
    drawItems(list, listed.map((conversation) => {
      const { id, unread, mentions } = conversation;
      const label = [t.sidebar.unread(unread), isRoom(conversation) && mentions && t.sidebar.mentions(mentions)].filter(Boolean).join(', ');
      const [name, kind] = [titleOf(conversation), kindOf(this.client, conversation)];
      return { href: routeTo(id), name, kind, unread, calls: callsOf(conversation), label, isShown: id === shown };
    }));
  }

  #dontAsk() {
    this.client.drawer.set('quiet', true);
    this.#asks = false;
    this.update();
  }
}

/**
 * Selects conversations that are shown, unread or recently active, and keeps their order.
 * @param {Conversation[]} conversations @param {string | null} shown
 */
function mostRelevant(conversations, shown) {
  if (conversations.length <= MOST) return conversations;
  const rank = (/** @type {Conversation} */ { id, mentions, unread }) => (id === shown ? 3 : mentions ? 2 : unread ? 1 : 0);
  const active = conversations.filter((conversation) => rank(conversation) || conversation.last).length;
  const count = Math.max(FEWEST, Math.min(MOST, active));
  const first = new Set([...conversations].sort((a, b) => rank(b) - rank(a) || b.last - a.last).slice(0, count));
  return conversations.filter((conversation) => first.has(conversation));
}

/** @param {HTMLElement} list @param {Item[]} items */
const drawItems = (list, items) =>
  reconcile(list, items, { key: ({ href }) => href, create: draw, isSame: (item, before) => JSON.stringify(item) === JSON.stringify(before) });

/** @param {Item} item */
function draw({ href, name, kind, unread, calls, label, isShown }) {
  return h('a', { href, class: unread ? 'unread' : '', 'aria-current': isShown ? 'page' : null, title: name },
    drawSymbol(kind, name),
    h('span', { class: 'name' }, name),
    unread > 0 && h('span', { class: calls ? 'badge calls' : 'badge' },
      h('span', { 'aria-hidden': 'true' }, String(Math.min(calls || unread, 999))), h('span', { class: 'spoken' }, label)),
  );
}

customElements.define('papo-sidebar', Sidebar);
