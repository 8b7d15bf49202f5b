import { button, h, icon, isTouch } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { go } from '../../navigation.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {import('../sending.js').Destination} Destination */

const texts = t.bots.chats;

/** What bots say that they are doing there. @param {Destination} destination @returns {string[]} */
export const statusLines = ({ client, conversation, thread }) =>
  client.assistants.statusesIn(conversation, thread).map(({ bot, text }) => `${isolate(client.people.label(bot))} ${text === '…' ? texts.working : isolate(text)}`);

/** Offers a new chat and an assistant's prompts above a text field. */
export class AssistantBar extends View {
  #destination;
  #field;
  #open = (/** @type {Event} */ event) => {
    const { id, thread } = /** @type {CustomEvent} */ (event).detail;
    if (id === this.client.store.shown) go(id, { thread });
  };

  /** @param {Destination} destination @param {HTMLTextAreaElement} field */
  constructor(destination, field) {
    super();
    this.client = destination.client;
    this.#destination = destination;
    this.#field = field;
  }

  build() {
    if (!this.#destination.thread) this.client.addEventListener('chat_started', this.#open);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.removeEventListener('chat_started', this.#open);
  }

  render() {
    const { conversation, thread } = this.#destination;
    const app = thread ? undefined : this.client.assistants.of(conversation);
    const { title = app?.description, prompts } = this.client.assistants.suggestionsIn(conversation, thread);
    const buttons = prompts.map((prompt) =>
      button(prompt.title, null, '', { name: 'prompt', dir: 'auto', title: prompt.message, onclick: this.#sender(prompt.message) }));
    if (app?.chats) {
      buttons.unshift(button([icon('plus'), texts.new], null, '', { name: 'new-chat', onclick: this.#sender(texts.new, { empty: true }) }));
    }
    return [
      h('p', { class: 'spoken', 'aria-live': 'polite' }, statusLines(this.#destination).join(' ')),
      (!!app?.description || buttons.length > 0)
        && h('div', { class: 'prompts', role: 'group', 'aria-label': texts.prompts }, title && h('p', { class: 'hint', dir: 'auto' }, title), buttons),
    ];
  }

  /** @param {string} text @param {import('../../logic/bots/assistants.js').ChatStart} [chat] @returns {(event: MouseEvent) => void} */
  #sender(text, chat) {
    return ({ detail }) => {
      // A double click would ask twice.
      if (detail > 1) return;
      const { conversation, thread, sent } = this.#destination;
      this.client.say(conversation.id, text, thread, [], false, { chat });
      sent(text);
      if (!isTouch()) this.#field.focus();
    };
  }
}

customElements.define('papo-assistant', AssistantBar);
