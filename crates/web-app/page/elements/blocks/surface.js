import { h } from '../../dom.js';
import { isPressed, sendsActions } from '../../logic/blocks/layout.js';
import { textFor } from '../../logic/texts.js';
import { choose } from '../../parts/dialog.js';
import { t } from '../../settings.js';
import { drawTree } from '../formatted.js';
import { markKeywords } from '../message-text.js';

/** @typedef {import('../../logic/blocks/layout.js').Field} Field */
/** @typedef {{block_id: string, action_id: string}} Ids */
/**
 * `isPress` is set for buttons and menus of actions. `isQuiet` is set for links, which have done their work without the bot.
 * @typedef {Ids & {label: string, values: import('../../logic/blocks/form.js').Values, isPress: boolean, isQuiet: boolean}} Action
 */
/**
 * The message, the modal or the Home tab that shows blocks.
 * @typedef {object} Host
 * @property {string} bot
 * @property {(action: Action) => Promise<unknown>} act  Resolves when the action has ended, with false if it has failed.
 * @property {(request: Ids & {query: string}) => Promise<import('../../logic/blocks/layout.js').Choice[]>} suggest
 * @property {(ids: Ids) => boolean} [isPending]
 * @property {() => void} [onInput]
 * @property {() => unknown} [submit]  What Enter does in a field with one line.
 * @property {boolean} [isDisabled]
 * @property {boolean} [isMessage]
 * @property {import('../../logic/entry.js').Entry} [entry]  The message, if it is a stored one.
 * @property {boolean} [isSought]
 */

/** A field sends its action after this pause in typing, in milliseconds. Each action is an entry of the log. */
const PAUSE = 700;

/** @param {Field} field @returns {Ids} */
export const idsOf = ({ block_id, element: { action_id } }) => ({ block_id, action_id });

/** What a field is called. @param {Field} field @returns {string} */
export const nameOf = ({ block, element }) => (block.type === 'input' && block.label) || element.label || textFor(t.blocks.names, element.type) || t.blocks.choose;

/** Connects the elements of one form with its host. It dispatches `change` when they must be drawn again. */
export class Surface extends EventTarget {
  /** The field whose action waits for a pause. @type {{field: Field, before: string[], timer: ReturnType<typeof setTimeout>} | undefined} */
  #typing;

  /** @param {import('../../logic/client.js').Client} client @param {import('../../logic/blocks/form.js').Form} form @param {Host} host */
  constructor(client, form, host) {
    super();
    this.client = client;
    this.form = form;
    this.host = host;
    form.addEventListener('errors', () => this.changed());
    form.addEventListener('input', () => {
      this.changed();
      this.host.onInput?.();
    });
  }

  changed() {
    this.dispatchEvent(new Event('change'));
  }

  /** An id in the document. @param {Field} field @param {'control' | 'notes'} part @returns {string} */
  idOf({ key }, part) {
    return `${this.form.id}-${part}-${encodeURIComponent(key)}`;
  }

  /** The options of `h` that all controls have. @param {Field} field @returns {Record<string, any>} */
  optionsOf(field) {
    const { block, element } = field;
    return {
      disabled: this.host.isDisabled,
      'data-control': element.action_id,
      'data-focus': element.focus,
      'aria-describedby': block.type === 'actions' ? null : this.idOf(field, 'notes'),
      'aria-invalid': this.form.errors.has(field.block_id) || null,
    };
  }

  /** Those of a button that waits for the bot's answer. @param {Field} field @param {(button: HTMLElement) => unknown} press @returns {Record<string, any>} */
  buttonOptionsOf(field, press) {
    const isPending = () => field.block.type !== 'input' && this.host.isPending?.(idsOf(field));
    const onclick = (/** @type {MouseEvent} */ { currentTarget, detail }) => {
      // A quick bot has answered before the second half of a double click.
      if (detail <= 1 && !isPending()) press(/** @type {HTMLElement} */ (currentTarget));
    };
    // A disabled button would lose the focus.
    return { ...this.optionsOf(field), onclick, 'aria-disabled': isPending() || null };
  }

  /** @param {import('../../logic/blocks/layout.js').Formatted} text @returns {HTMLElement} */
  drawFormatted({ markdown, tree = [markdown] }) {
    const element = h('div', { class: 'text' }, drawTree(tree, this.client));
    if (this.host.entry) markKeywords(element, this.client.preferences.keywords);
    return element;
  }

  /** A text without formatting, but with the team's own emoji. @param {string} text @returns {(Node | string)[]} */
  drawPlain(text) {
    return drawTree([text], this.client, true);
  }

  /**
   * Takes a press or a choice, once the user has confirmed it.
   * @param {Field} field @param {string[]} values @param {{label?: string, url?: string}} [chosen] @returns {Promise<void>}
   */
  async choose(field, values, { label = nameOf(field), url } = {}) {
    const { form, host } = this;
    const before = form.get(field);
    if (field.element.confirm && !(await this.#confirm(field, label))) return this.changed();
    if (url) open(url, '_blank', 'noopener,noreferrer');
    if (!form.set(field, values) || !sendsActions(field)) return;
    // A press belongs to what the user saw before the question, so that the chat can refuse it after an update.
    const hostOf = () => (isPressed(field.element) ? host : this.host);
    const isQuiet = !!(url ?? field.element.url);
    await form.dispatch(field, before, () => hostOf().act({ ...this.#actionOf(field), label, isQuiet }));
  }

  /** Takes what the user is typing, and sends the action after a pause. @param {Field} field @param {string[]} values */
  type(field, values) {
    if (this.#typing?.field.key !== field.key) this.endTyping();
    clearTimeout(this.#typing?.timer);
    this.#typing = { field, before: this.#typing?.before ?? this.form.get(field), timer: setTimeout(() => this.endTyping(), PAUSE) };
    this.form.set(field, values);
  }

  /** Empties a date or a time that is half typed. Its action waits until the user goes on, or leaves the field. @param {Field} field */
  typeHalf(field) {
    this.type(field, []);
    clearTimeout(this.#typing?.timer);
  }

  /** Sends the action that waits for a pause. @returns {Promise<void>} */
  async endTyping() {
    if (!this.#typing) return;
    const { field, before, timer } = this.#typing;
    clearTimeout(timer);
    this.#typing = undefined;
    if (field.element.confirm && !(await this.#confirm(field, nameOf(field)))) this.form.set(field, before);
    else if (sendsActions(field)) await this.form.dispatch(field, before, () => this.host.act(this.#actionOf(field)));
  }

  /** @param {Field} field @returns {Action} */
  #actionOf(field) {
    return { ...idsOf(field), label: nameOf(field), values: this.form.values(field), isPress: isPressed(field.element), isQuiet: false };
  }

  /** @param {Field} field @param {string} label @returns {Promise<boolean>} */
  async #confirm({ element }, label) {
    const { title, text, confirm, deny } = element.confirm ?? {};
    // The words are the bot's, and must not pass for Papo's own.
    const asker = h('p', { class: 'hint' }, t.bots.asks(this.client.people.inSentence(this.host.bot)));
    /** @type {[string, string]} */
    const action = [confirm || t.bots.confirm, element.warns || element.style === 'danger' ? 'danger' : 'primary'];
    return (await choose({ title: title || label, text, cancel: deny || undefined, actions: [action] }, asker)) === 0;
  }
}
