import { button, h, iconButton, isTouch } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { t } from '../settings.js';
import { MessageField } from './message-field.js';
import { View } from './view.js';

/** What is below a timeline: the field for new messages, or why there is none. Each conversation and thread keeps its draft. */
export class Composer extends View {
  /** @type {import('./timeline.js').Timeline} */
  // @ts-ignore: set right after the element is created.
  timeline;
  /** @type {MessageField} */
  // @ts-ignore: set when the element is built.
  #field;
  #kind = '';
  #send = iconButton('send', t.composer.send, () => this.#field.submit(), { class: 'icon-button send' });
  #typing = h('p', { class: 'typing' });

  build() {
    const { client, timeline } = this;
    const { conversation, feed: { thread } } = timeline;
    const draft = `draft:${conversation.id}${thread ? `\n${thread}` : ''}`;
    const written = () => {
      const { value } = this.#field.textarea;
      client.drawer.set(draft, value || undefined);
      this.#send.disabled = !value.trim();
      if (value) client.presence.type(conversation, thread);
    };
    this.#field = new MessageField({ client, conversation, written, submit: (text) => this.#submit(text), press: (event) => this.#press(event) }, this.#send);
    this.#field.textarea.value = client.drawer.get(draft) ?? '';
    this.#send.disabled = !this.#field.textarea.value.trim();
  }

  update() {
    const { conversation, feed: { thread } } = this.timeline;
    const { textarea } = this.#field;
    const label = thread ? t.threads.placeholder : t.composer.placeholder(labelOf(conversation));
    if (textarea.placeholder !== label) textarea.placeholder = textarea.ariaLabel = label;
    const typing = t.composer.typing(this.client.presence.typing(conversation, thread));
    if (this.#typing.textContent !== typing) this.#typing.textContent = typing;

    const kind = this.#choose();
    if (kind === this.#kind) return;
    this.#kind = kind;
    this.replaceChildren(...this.#draw(kind));
    if (kind !== 'field') return;
    this.#field.fit();
    // On a phone, the keyboard would cover the messages.
    if (!isTouch()) this.#field.textarea.focus();
  }

  #choose() {
    const { conversation, feed } = this.timeline;
    const { joined, about, may, isArchived } = conversation;
    // Until the channel's details have arrived, it is unknown whether the user is a member.
    if (!joined && !about) return 'nothing';
    if (isArchived) return this.client.may(conversation, 'unarchive') ? 'unarchive' : 'archived';
    if (!joined) return 'outside';
    if (feed.thread && feed.loaded === 'failed') return 'nothing';
    const [first] = feed.entries;
    if (feed.thread && !feed.older && (first?.index !== feed.thread || first.deleted)) return 'closed';
    return !may || this.client.may(conversation, 'post') ? 'field' : 'readOnly';
  }

  /** @param {string} kind @returns {HTMLElement[]} */
  #draw(kind) {
    const { client } = this;
    const change = (/** @type {string} */ service) => () => client.attempt(client.change(service, this.timeline.conversation.name));
    /** @param {string} text @param {HTMLElement} [action] */
    const note = (text, action) => [h('div', { class: 'outside' }, h('p', null, text), action)];
    switch (kind) {
      case 'field':
        return [this.#field.element, this.#typing];
      case 'outside':
        return note(t.composer.notJoined, button(t.composer.join, change('join'), 'primary'));
      case 'unarchive':
        return note(t.composer.archived, button(t.manage.unarchive, change('unarchive')));
      case 'archived':
      case 'closed':
      case 'readOnly':
        return note(t.composer[kind]);
      default:
        return [];
    }
  }

  /** @param {string} text */
  #submit(text) {
    if (!text) return;
    const { conversation, feed } = this.timeline;
    this.#field.clear();
    this.client.say(conversation.id, text, feed.thread);
    this.timeline.showNewest();
    this.#field.textarea.focus();
  }

  /** @param {KeyboardEvent} event */
  #press({ key, altKey, shiftKey }) {
    if (key !== 'ArrowUp' || altKey || this.#field.textarea.value) return false;
    if (shiftKey || !this.timeline.editLast()) this.timeline.focusLast();
    return true;
  }
}

customElements.define('papo-composer', Composer);
