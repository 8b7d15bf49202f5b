import { h, isTouch, redraw } from '../dom.js';
import { goBack } from '../navigation.js';
import { routeTo } from '../route.js';
import { AppHome } from './bot/home.js';
import { Composer } from './composer.js';
import { renderHeader } from './conversation-header.js';
import { Panel } from './panel.js';
import { Timeline } from './timeline.js';
import { View } from './view.js';

/** A conversation: its header, its messages, the text field, and the panel beside them. */
export class ConversationView extends View {
  /** @type {import('../logic/store.js').Conversation} */
  // @ts-ignore: set right after the element is created.
  conversation;
  /** @type {Panel | undefined} */
  #panel;
  #listening = new AbortController();
  #timeline = new Timeline();
  #header = h('header', { class: 'conversation-header' });

  build() {
    const { client, conversation } = this;
    const timeline = Object.assign(this.#timeline, { client, conversation, feed: conversation.feed });
    const home = !conversation.isChannel && new AppHome(client, conversation);
    this.replaceChildren(h('div', { class: 'pane' }, this.#header, home, timeline, Object.assign(new Composer(), { client, timeline })));
    document.addEventListener('keydown', (event) => this.#press(event), { signal: this.#listening.signal });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
    // A list may go on showing only a thread of this conversation.
    this.client.store.attentive = false;
  }

  update() {
    const { client, conversation } = this;
    const { panel: feed } = client.store;
    redraw(this.#header, renderHeader(client, conversation));
    if ((this.#panel?.timeline.feed ?? null) === feed) return;
    this.#panel?.remove();
    this.#panel = feed ? new Panel(client, conversation, feed) : undefined;
    if (this.#panel) this.append(this.#panel);
    else if (!isTouch()) this.#timeline.focusField();
  }

  /** Handles Escape. @param {KeyboardEvent} event */
  #press(event) {
    const { key } = event;
    if (event.defaultPrevented || event.isComposing || document.querySelector('dialog[open]')) return;
    if (key === 'Escape' && this.#panel) goBack(routeTo(this.conversation.id));
    else if (key === 'Escape') {
      this.#timeline.showNewest();
      this.#timeline.focusField();
    }
  }
}

customElements.define('papo-conversation', ConversationView);
