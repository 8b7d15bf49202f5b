import { button, h, icon, iconButton, modifier, reconcile } from '../dom.js';
import { callsOf, isRoom, titleOf } from '../logic/store.js';
import { CHANNELS, CLUSTER, INVITATIONS, PEOPLE, routeTo, THREADS } from '../route.js';
import { t } from '../settings.js';
import { notificationOffer } from './notification-controls.js';
import { isEqual } from './page.js';
import { openChannels, openPeople, openSwitcher } from './pickers.js';
import { openSearch } from './search-page.js';
import { openHelp, openSettings } from './settings-dialog.js';
import { avatar, botTag, drawSymbol, kindOf, pictureOf } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/store.js').Conversation} Conversation */
/**
 * What the list shows of a conversation. `calls` are the unread messages that are meant for the user.
 * @typedef {{href: string, name: string, kind: Parameters<typeof drawSymbol>[0], unread: number, calls: number, label: string, isShown: boolean,
 *   isMuted?: boolean, hasDraft?: boolean, picture?: string}} Item
 */

/** If there are more conversations than this, only the most relevant ones are listed, but at least `FEWEST`. */
const MOST = 25;
const FEWEST = 12;

/** Lists the user's channels and private conversations. */
export class Sidebar extends View {
  /** What a phone shows with the conversations, since it has no room beside them. */
  home = h('div', { class: 'home' });
  #self = h('span', { class: 'self' });

  build() {
    const { client } = this;
    this.places = h('div', { class: 'places' });
    this.channels = h('div', { role: 'group', 'aria-label': t.sidebar.channels });
    this.people = h('div', { role: 'group', 'aria-label': t.sidebar.people });
    this.noChannels = h('p', { class: 'empty' }, t.sidebar.noChannels);
    this.moreChannels = button('', () => openChannels(client), 'link more');
    this.morePeople = button('', () => openPeople(client), 'link more');
    this.noPeople = h('p', { class: 'empty' }, t.sidebar.noPeople);
    const { cluster } = t.sidebar;
    this.cluster = h('a', { href: CLUSTER, class: 'icon-button', title: cluster, 'aria-label': cluster }, icon('cluster'));
    this.replaceChildren(
      h('h1', null, 'Papo'),
      h('div', { class: 'finders' },
        button([icon('search'), t.search.submit], () => openSearch(client), 'jump', { name: 'search', title: `${t.search.title} (${modifier('G')})` }),
        button([t.sidebar.jump, h('kbd', null, modifier('K'))], () => openSwitcher(client), 'jump')),
      h('div', { class: 'scroller' }, h('nav', { 'aria-label': t.sidebar.label },
        this.places,
        h('header', null, h('h2', null, t.sidebar.channels), iconButton('plus', t.sidebar.browse, () => openChannels(client))),
        this.channels, this.moreChannels, this.noChannels,
        h('header', null, h('h2', null, t.sidebar.people), iconButton('plus', t.sidebar.talk, () => openPeople(client))),
        this.people, this.morePeople, this.noPeople), this.home),
      notificationOffer(client),
      h('footer', null, this.#self, this.cluster,
        iconButton('help', t.sidebar.help, openHelp), iconButton('gear', t.sidebar.settings, () => openSettings(client))),
    );
  }

  update() {
    const { client } = this;
    const { store, drawer } = client;
    const { channels, people } = store.list();
    const begun = [...drawer.keys('draft:').map((key) => key.slice('draft:'.length)), ...client.uploads.inDraft().map(({ draft }) => draft)];
    const drafts = new Set(begun.map((draft) => draft.split('\n')[0]));
    // A channel whose details are unknown may be a private conversation.
    const isListed = (/** @type {Conversation} */ { id, unread, isPrivate, isArchived }) =>
      unread > 0 || (isPrivate !== null && (!isArchived || id === store.shown || drafts.has(id)));
    // A conversation that has ended stays within reach until its draft is discarded.
    const ended = [...store.conversations.values()].filter(({ id, ending }) => ending && drafts.has(id));
    const threads = store.unreadThreads().filter(({ conversation }) => !client.isMuted(conversation));
    /** @param {string} href @param {string} name @param {Item['kind']} kind @returns {Item} */
    const place = (href, name, kind, unread = 0) => ({ href, name, kind, unread, calls: unread, label: t.sidebar.unread(unread), isShown: location.hash === href });
    if (this.places) drawItems(this.places, [
      place(THREADS, t.threads.title, 'thread', threads.reduce((sum, { counter }) => sum + counter.unread, 0)),
      place(CHANNELS, t.team.channels.title, 'search'), place(PEOPLE, t.team.people.title, 'people'), place(INVITATIONS, t.team.invite.title, 'link'),
    ]);
    this.#draw(this.channels, this.noChannels, this.moreChannels, [...channels.filter(isListed), ...ended.filter(isRoom)], drafts);
    this.#draw(this.people, this.noPeople, this.morePeople, [...people, ...ended.filter((one) => !isRoom(one))], drafts);
    this.classList.toggle('without-conversations', !channels.length && !people.length);
    if (this.cluster) this.cluster.hidden = !client.admin;
    if (this.cluster) this.cluster.ariaCurrent = location.hash === CLUSTER ? 'page' : null;
    const [name, picture] = [client.people.label(client.user), client.people.pictureOf(client.user)];
    if (this.#self.lastChild?.textContent === name && this.#self.querySelector('img')?.dataset.identity === picture) return;
    this.#self.replaceChildren(avatar(name, picture), h('span', { class: 'name', dir: 'auto' }, name));
  }

  /**
   * @param {HTMLElement | undefined} list @param {HTMLElement | undefined} empty @param {HTMLElement | undefined} more
   * @param {Conversation[]} conversations @param {Set<string>} drafts the ids of those that have one
   */
  #draw(list, empty, more, conversations, drafts) {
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
      const [isShown, isMuted] = [id === shown, this.client.isMuted(conversation)];
      const picture = pictureOf(this.client, conversation);
      return { href: routeTo(id), name, kind, picture, unread, calls: isMuted ? 0 : callsOf(conversation), label, isShown, isMuted, hasDraft: !isShown && drafts.has(id) };
    }));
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
  reconcile(list, items, { key: ({ href }) => href, create: draw, isSame: isEqual });

/** @param {Parameters<typeof icon>[0]} name @param {string} label */
const mark = (name, label) => h('span', { class: 'mark', role: 'img', 'aria-label': label }, icon(name));

/** @param {Item} item */
function draw({ href, name, kind, picture, unread, calls, label, isShown, isMuted, hasDraft }) {
  return h('a', { href, class: isMuted ? 'muted' : unread ? 'unread' : '', 'aria-current': isShown ? 'page' : null, title: name },
    drawSymbol(kind, name, picture),
    h('span', { class: 'name', dir: 'auto' }, name),
    botTag(kind),
    hasDraft && mark('pencil', t.composer.draft),
    isMuted && mark('bellOff', t.team.muted),
    unread > 0 && h('span', { class: calls ? 'badge calls' : 'badge' },
      h('span', { 'aria-hidden': 'true' }, String(Math.min(calls || unread, 999))), h('span', { class: 'spoken' }, label)),
  );
}

customElements.define('papo-sidebar', Sidebar);
