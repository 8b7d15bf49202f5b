import { button, h, isTouch, redraw } from '../../dom.js';
import { draftOf } from '../../logic/files/held.js';
import { badge } from '../../parts/row.js';
import { moveBetweenTabs } from '../../parts/tabs.js';
import { t } from '../../settings.js';
import { emptyState, warning } from '../page.js';
import { View } from '../view.js';
import { InteractionNotes } from './interaction-notes.js';
import { drawViewBlocks } from './view-blocks.js';

/** @typedef {import('../../logic/bots/homes.js').Tab} Tab */

/** The tabs of a bot's conversation, and its Home. That covers the messages, which so keep their place and their draft, and stay unread. */
export class AppHome extends View {
  #conversation;
  /** Undefined until the bot's settings are known. @type {Tab | undefined} */
  #tab;
  /** Whether the user has come for the messages. They may be read by the time that the settings arrive. */
  #isCalled = false;
  /** The message that a link has led to. @type {number | undefined} */
  #found;
  #tabs = h('div', { role: 'tablist', 'aria-label': t.forms.tabs, onkeydown: moveBetweenTabs });
  #blocks = h('div');
  #remark = h('div', { role: 'status' });
  #notes = new InteractionNotes();
  #panel = h('div', { class: 'app-home', role: 'tabpanel', tabIndex: 0, 'aria-label': t.forms.home }, this.#remark, this.#blocks, this.#notes.element);

  /** @param {import('../../logic/client.js').Client} client @param {import('../../logic/store.js').Conversation} conversation */
  constructor(client, conversation) {
    super();
    this.client = client;
    this.#conversation = conversation;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.homes.leave();
  }

  update() {
    const { apps, store, drawer, tabDrawer } = this.client;
    const { id, name, unread, feed } = this.#conversation;
    const app = apps.of(name);
    this.#isCalled ||= unread > 0 || !!store.panel || !!drawer.get(`draft:${draftOf(id)}`);
    const followsLink = !!feed.found && feed.found !== this.#found;
    if (app) this.#found = feed.found;
    if ((app || this.#tab) && (followsLink || !app?.home)) this.#open('messages');
    if (app && !this.#tab) this.#open(this.#isCalled || tabDrawer.get(`tab:${name}`) === 'messages' ? 'messages' : 'home');

    this.classList.toggle('at-home', this.#tab === 'home');
    this.parentElement?.classList.toggle('with-tabs', !!app?.home);
    if (!app?.home) return this.replaceChildren();
    const isNew = !this.#tabs.isConnected;
    if (isNew) this.append(this.#tabs, this.#panel);
    redraw(this.#tabs, this.#drawTab('home'), this.#drawTab('messages', this.#tab === 'home' && badge(unread, true, t.sidebar.unread(unread))));
    this.#panel.hidden = this.#tab !== 'home';
    if (this.#tab !== 'home') return;
    this.#drawHome();
    // The message field would have taken the focus.
    if (isNew && !isTouch()) this.#tabs.querySelector('button')?.focus();
  }

  /** @param {Tab} tab */
  #open(tab) {
    if (tab !== this.#tab) this.client.homes.open(this.#conversation.name, tab);
    this.#tab = tab;
  }

  /** @param {Tab} tab @param {import('../../dom.js').Child} [count] @returns {HTMLElement} */
  #drawTab(tab, count) {
    const isChosen = tab === this.#tab;
    const choose = () => {
      this.client.tabDrawer.set(`tab:${this.#conversation.name}`, tab);
      this.#open(tab);
    };
    return button([t.forms[tab], count], choose, '', { role: 'tab', 'data-tab': tab, 'aria-selected': String(isChosen), tabIndex: isChosen ? 0 : -1 });
  }

  #drawHome() {
    const { client } = this;
    const home = client.homes.of(this.#conversation.name);
    redraw(this.#blocks, home && drawViewBlocks(client, home));
    redraw(this.#remark, this.#drawRemark(home));
    if (home) this.#notes.updateView(client, home.content.view, () => this.#panel.focus({ preventScroll: true }));
  }

  /** @param {import('../../logic/bots/homes.js').Home | undefined} home @returns {import('../../dom.js').Child} */
  #drawRemark(home) {
    const { connection, homes, people } = this.client;
    const bot = people.inSentence(this.#conversation.name);
    if (home) return home.content.problem && warning(t.forms.problem(bot, home.content.problem));
    if (connection.state !== 'online') return h('p', { class: 'hint' }, t.errorText({ reason: 'offline' }));
    return homes.isJustOpened ? h('p', { class: 'hint' }, t.loading) : emptyState('home', t.forms.noHome, t.forms.noHomeText(bot));
  }
}

customElements.define('papo-app-home', AppHome);
