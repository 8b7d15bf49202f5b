import { button, h, icon, iconButton, keep, redraw } from '../dom.js';
import { isFollowing, toggleFollowing } from '../logic/following.js';
import { labelOf, titleOf } from '../logic/store.js';
import { goBack } from '../navigation.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { Composer } from './composer.js';
import { subjectOf } from './conversation-header.js';
import { backButton, emptyState } from './page.js';
import { drawSymbol, kindOf, pictureOf } from './symbol.js';
import { Timeline } from './timeline.js';
import { View } from './view.js';

/** A thread or the pinned messages beside their conversation, or a thread or a conversation beside a list. On a narrow screen it covers those. */
export class Panel extends View {
  #header = h('header');
  #conversation;
  #list;

  /**
   * @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation
   * @param {import('../logic/feed.js').Feed} feed @param {string} [list] the address of the list, if it is beside one
   */
  constructor(client, conversation, feed, list) {
    super();
    this.client = client;
    this.#conversation = conversation;
    this.#list = list;
    const drawEmpty = feed.pinned ? () => [emptyState('pin', t.details.noPins, t.details.noPinsText)] : undefined;
    this.timeline = Object.assign(new Timeline(), { client, conversation, feed, drawEmpty });
  }

  /** Whether it shows the conversation itself. @returns {boolean} */
  get #isWhole() {
    return this.timeline.feed === this.#conversation.feed;
  }

  build() {
    const { client, timeline } = this;
    const { pinned } = timeline.feed;
    Object.assign(this, { className: this.#isWhole ? 'pane whole' : 'pane', role: 'region' });
    this.replaceChildren(this.#header, timeline, pinned ? '' : Object.assign(new Composer(), { client, timeline }));
    if (pinned) /** @type {HTMLElement} */ (this.querySelector('.log')).focus();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    // A thread of the same conversation may take its place, and the conversation's new messages are then news again.
    if (this.#isWhole) this.client.store.attentive = false;
  }

  update() {
    const { client } = this;
    const conversation = this.#conversation;
    const close = () => goBack(this.#list ?? routeTo(conversation.id));
    const { pinned, entries } = this.timeline.feed;
    const title = this.#isWhole ? titleOf(conversation) : pinned ? t.pins.title : entries[0]?.thread_title ?? t.threads.one;
    if (this.ariaLabel !== title) this.ariaLabel = title;
    redraw(this.#header,
      keep('back', backButton(client, t.close, close)),
      this.#isWhole && h('span', { class: 'symbol' }, drawSymbol(kindOf(client, conversation), title, pictureOf(client, conversation))),
      this.#drawTitle(title),
      this.#drawFollowing(),
      keep('close', iconButton('close', t.close, close, { class: 'icon-button close' })));
  }

  /** Beside a list, the conversation's name leads to its own screen. @param {string} title @returns {HTMLElement} */
  #drawTitle(title) {
    const conversation = this.#conversation;
    const href = routeTo(conversation.id, { thread: this.timeline.feed.thread });
    const linked = (/** @type {string} */ name) =>
      (this.#list ? h('a', { href, title: t.activity.openWhole }, h('span', { class: 'name' }, name), icon('forward')) : name);
    if (this.#isWhole) {
      const subject = subjectOf(this.client, conversation);
      return h('div', { class: 'title' }, h('h1', null, linked(title)), h('p', { class: 'subject', dir: 'auto', title: subject }, subject));
    }
    return h('div', { class: 'title' }, h('h1', null, title), h('p', { class: 'subject' }, linked(labelOf(conversation))));
  }

  /** @returns {HTMLElement | false} */
  #drawFollowing() {
    const { client } = this;
    const { feed } = this.timeline;
    const { thread, loaded } = feed;
    if (!thread || loaded !== 'yes' || !this.#conversation.joined) return false;
    const texts = t.activity.threads;
    const content = isFollowing(client, feed) ? [icon('bellOff'), texts.unfollow] : [icon('bell'), texts.follow];
    return button(content, () => toggleFollowing(client, this.#conversation.id, feed), 'quiet', { name: 'follow', title: texts.followHint });
  }
}

customElements.define('papo-panel', Panel);
