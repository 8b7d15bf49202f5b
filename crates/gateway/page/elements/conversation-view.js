import { button, h, icon, iconButton, isTouch } from '../dom.js';
import { isolate } from '../logic/names.js';
import { isWithDeleted, titleOf } from '../logic/store.js';
import { menuItem, openMenu } from '../parts/menu.js';
import { go } from '../route.js';
import { t } from '../settings.js';
import { openAbout } from './about-channel.js';
import { Composer } from './composer.js';
import { drawLinked } from './formatted.js';
import { openManagement } from './manage-person.js';
import { notificationButton } from './notification-controls.js';
import { backButton } from './page.js';
import { Panel } from './panel.js';
import { searchIn } from './search-page.js';
import { botTag, drawSymbol, guestTag, isWithGuest, kindOf, pictureOf } from './symbol.js';
import { Timeline } from './timeline.js';
import { View } from './view.js';

/** A conversation: its header, its messages, the text field, and the panel beside them. */
export class ConversationView extends View {
  /** @type {import('../logic/store.js').Conversation} */
  // @ts-ignore: set right after the element is created.
  conversation;
  /** @type {Panel | undefined} */
  #panel;
  /** What the header shows, as JSON. */
  #drawn = '';
  #listening = new AbortController();

  #timeline = new Timeline();
  #pane = h('div', { class: 'pane' });
  #symbol = h('span', { class: 'symbol' });
  #tag = h('span', { hidden: true }, botTag('bot'));
  #guestTag = h('span', { hidden: true }, guestTag(true));
  #title = h('h1', { dir: 'auto' });
  #subject = h('p', { class: 'subject', dir: 'auto' });
  #members = button('', () => openAbout(this.client, this.conversation), 'members', { title: t.about.open });
  #pins = iconButton('pin', t.pins.title, () => go(this.conversation.id, this.client.store.panel?.pinned ? undefined : { pinned: true }));
  #search = iconButton('search', t.search.here, () => searchIn(this.client, this.conversation), { name: 'search-here' });
  #manage = iconButton('gear', '', () => openManagement(this.client, this.conversation.name), { name: 'manage' });
  #tools = h('div', { class: 'header-tools' });
  #more = iconButton('more', t.viewing.more, () => this.#openTools(), { name: 'header-menu', 'aria-haspopup': 'dialog' });

  build() {
    const { client, conversation } = this;
    const { isChannel, feed } = conversation;
    const timeline = Object.assign(this.#timeline, { client, conversation, feed });
    this.#tools.replaceChildren(this.#search, notificationButton(client, conversation), this.#pins, isChannel ? this.#members : this.#manage);
    this.#pane.replaceChildren(
      h('header', null,
        backButton(client),
        this.#symbol, h('div', { class: 'title' }, this.#title, this.#subject), this.#tag, this.#guestTag,
        this.#tools, this.#more),
      timeline,
      Object.assign(new Composer(), { client, timeline }),
    );
    this.replaceChildren(this.#pane);
    document.addEventListener('keydown', (event) => this.#press(event), { signal: this.#listening.signal });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    this.#drawHeader();
    const { client, conversation } = this;
    const { panel: feed } = client.store;
    Object.assign(this.#pins, { hidden: conversation.feed.loaded === 'failed', ariaExpanded: String(!!feed?.pinned) });
    this.#search.hidden = conversation.feed.loaded === 'failed' || isWithDeleted(conversation);
    const other = client.people.get(conversation.name);
    this.#manage.hidden = !client.admin || !other || other.user === client.user;
    if ((this.#panel?.timeline.feed ?? null) === feed) return;
    this.#panel?.remove();
    this.#panel = feed ? new Panel(client, conversation, feed) : undefined;
    if (this.#panel) this.append(this.#panel);
    else if (!isTouch()) this.#timeline.focusField();
  }

  /** On the narrowest screens a menu stands for the header's buttons, which would leave the name no room. */
  #openTools() {
    const items = [...this.#tools.querySelectorAll('button')].filter((tool) => !tool.closest('[hidden]')).map((tool) => {
      const symbol = /** @type {Parameters<typeof icon>[0]} */ (tool.querySelector('svg')?.dataset.icon);
      return menuItem(symbol, symbol, tool.ariaLabel ?? '', () => tool.click());
    });
    if (items.length) openMenu(this.#more, items, titleOf(this.conversation));
  }

  #drawHeader() {
    const { client, conversation } = this;
    const [kind, title, count] = [kindOf(client, conversation), titleOf(conversation), conversation.about?.users.length];
    const { isChannel, name, about, ending } = conversation;
    const days = client.retention.daysOf(conversation);
    const facts = isChannel ? [about?.posters && t.team.announcements.title, about?.subject] : [title !== name && !isWithDeleted(conversation) && isolate(`@${name}`), kind === 'online' && t.online];
    const subject = [...facts, days && t.retention.brief(days)].filter(Boolean).join(' · ');
    this.#members.hidden = !!ending && !about;
    this.#guestTag.hidden = !isWithGuest(client, conversation);
    const picture = pictureOf(client, conversation);
    const drawn = JSON.stringify([kind, title, count, subject, picture]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#symbol.replaceChildren(drawSymbol(kind, title, picture));
    this.#tag.hidden = kind !== 'bot';
    this.#title.textContent = this.#title.title = title;
    this.#subject.replaceChildren(...drawLinked(subject));
    this.#subject.title = subject;
    this.#manage.title = this.#manage.ariaLabel = t.team.people.manage(isolate(title));
    this.#members.replaceChildren(icon('people'), count ? String(count) : '');
    this.#members.ariaLabel = count ? t.about.members(count) : t.about.title;
  }

  /** Handles Escape. @param {KeyboardEvent} event */
  #press(event) {
    const { key } = event;
    if (event.defaultPrevented || event.isComposing || document.querySelector('dialog[open]')) return;
    if (key === 'Escape' && this.#panel) go(this.conversation.id);
    else if (key === 'Escape') {
      this.#timeline.showNewest();
      this.#timeline.focusField();
    }
  }
}

customElements.define('papo-conversation', ConversationView);
