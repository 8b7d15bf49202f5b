/** The sections of a bot's screen for its subscriptions, and for what it offers besides commands. */
import { h, iconButton, keep } from '../../dom.js';
import { withName } from '../../logic/bots/settings.js';
import { isolate } from '../../logic/names.js';
import { field, form, section } from '../../parts/forms.js';
import { checkbox } from '../../parts/inputs.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {import('../../logic/bots/settings.js').Change} Change */
/** @typedef {import('../../logic/bots/apps.js').Shortcut} Shortcut */

const MOST_PROMPTS = 4;
const MOST_SHORTCUTS = 20;
/** The first choice of a bot that had named no subscriptions. */
const USUAL_EVENTS = ['app_home_opened', 'app_mention', 'assistant_thread_context_changed', 'assistant_thread_started', 'member_joined_channel',
  'message.channels', 'message.groups', 'message.im', 'message.mpim', 'reaction_added', 'reaction_removed'];
const texts = t.bots.settings;

export class BotSettingsView extends View {
  #settings;
  #commands;

  /** @param {import('../../logic/bots/settings.js').BotSettings} settings @param {import('./commands.js').BotCommandList} commands */
  constructor(settings, commands) {
    super();
    this.#settings = settings;
    this.#commands = commands;
  }

  build() {
    this.client.apps.refresh();
  }

  render() {
    if (!this.client.apps.hasAnswer) return [h('p', { class: 'hint' }, t.loading)];
    return [this.#drawShortcuts(), this.#drawEvents(), this.#drawFeatures(), this.#drawAssistant()];
  }

  /** @param {Change} change */
  #change(change) {
    this.client.attempt(this.#settings.change(change));
  }

  /** @returns {HTMLElement} */
  #drawEvents() {
    const { events } = this.#settings.shown;
    const choose = tick('choose-events', !!events, (isOn) => this.#change(() => ({ events: isOn ? USUAL_EVENTS : undefined })));
    return section({ title: texts.events, level: 'h3' }, checkbox(choose, texts.chooseEvents, texts.chooseEventsHint),
      events && this.#drawChoices('events', this.client.apps.subscriptions, h('legend', { class: 'spoken' }, texts.events)));
  }

  /** @param {'events' | 'escaped_commands'} key @param {string[]} names @param {HTMLElement} legend @returns {HTMLElement} */
  #drawChoices(key, names, legend) {
    const chosen = this.#settings.shown[key] ?? [];
    const choices = names.map((name) => {
      const toggle = (/** @type {boolean} */ isOn) => this.#change((before) => ({ [key]: withName(before[key] ?? [], name, isOn) }));
      return checkbox(tick(`${key}:${name}`, chosen.includes(name), toggle), key === 'events' ? name : `/${name}`, '');
    });
    return h('fieldset', null, legend, h('div', { class: 'ticks' }, choices));
  }

  /** @returns {HTMLElement} */
  #drawFeatures() {
    const { shown, seesAddresses } = this.#settings;
    const addresses = tick('addresses', seesAddresses, (isOn) => this.client.attempt(this.#settings.showAddresses(isOn)));
    addresses.disabled = !this.client.admin;
    const commands = this.#commands.all.map(({ name }) => name);
    return section({ title: texts.options, level: 'h3' },
      checkbox(tick('home', shown.home, (home) => this.#change(() => ({ home }))), texts.home, texts.homeHint),
      checkbox(addresses, texts.addresses, texts.addressesHint),
      commands.length > 0 && this.#drawChoices('escaped_commands', commands, h('legend', null, texts.escape)));
  }

  /** @returns {HTMLElement} */
  #drawAssistant() {
    const { assistant, description = '', prompts } = this.#settings.shown;
    const toggle = tick('assistant', assistant, (isOn) => this.#change(() => ({ assistant: isOn })));
    const items = prompts.map(({ title, message }) =>
      this.#drawItem(title, message, (before) => ({ prompts: before.prompts.filter((prompt) => prompt.title !== title) })));
    const details = [this.#drawDescription(description), drawList(items),
      prompts.length < MOST_PROMPTS && keep('add', this.#drawPromptForm())];
    return section({ title: texts.assistant, level: 'h3' }, checkbox(toggle, texts.isAssistant, texts.assistantHint), ...(assistant ? details : []));
  }

  /** @param {string} defaultValue @returns {HTMLFormElement} */
  #drawDescription(defaultValue) {
    const onchange = (/** @type {Event} */ { target }) => {
      const input = /** @type {HTMLInputElement} */ (target);
      const description = input.value;
      this.#change(() => ({ description }));
      // After a reset, the field follows the stored text again.
      input.defaultValue = description;
      input.form?.reset();
    };
    const input = textInput('assistant-description', { required: false, defaultValue, onchange });
    return h('form', { onsubmit: (/** @type {Event} */ event) => event.preventDefault() }, field(texts.description, input));
  }

  /** @returns {HTMLFormElement} */
  #drawPromptForm() {
    const title = textInput('prompt-title');
    const message = textInput('prompt-message', { maxLength: 2000 });
    const submit = async () => {
      const added = { title: title.value.trim(), message: message.value.trim() };
      await this.#settings.change(({ prompts }) => ({ prompts: [...prompts.filter((prompt) => prompt.title !== added.title), added] }));
      title.form?.reset();
    };
    return form(submit, field(texts.promptTitle, title), field(texts.promptMessage, message),
      h('button', { name: 'add-prompt', 'aria-label': texts.addPrompt }, t.bots.add));
  }

  /** @returns {HTMLElement} */
  #drawShortcuts() {
    const { shortcuts } = this.#settings.shown;
    const items = shortcuts.map((shortcut) => {
      const detail = [shortcut.type === 'global' ? texts.global : texts.onMessages, shortcut.callback_id, shortcut.description];
      return this.#drawItem(shortcut.name, detail.filter(Boolean).join(' · '), (before) => ({ shortcuts: without(before.shortcuts, shortcut) }));
    });
    return section({ title: texts.shortcuts, hint: texts.shortcutsHint, level: 'h3' }, drawList(items),
      shortcuts.length < MOST_SHORTCUTS && keep('add', this.#drawShortcutForm()));
  }

  /** @returns {HTMLFormElement} */
  #drawShortcutForm() {
    const name = textInput('shortcut-name');
    const callback = textInput('shortcut-callback', { maxLength: 255, autocapitalize: 'none' });
    const type = h('select', { name: 'shortcut-type' }, h('option', { value: 'global' }, texts.global), h('option', { value: 'message' }, texts.onMessages));
    const submit = async () => {
      const added = { type: type.value, name: name.value.trim(), callback_id: callback.value.trim() };
      await this.#settings.change(({ shortcuts }) => ({ shortcuts: [...without(shortcuts, added), added] }));
      name.form?.reset();
    };
    return form(submit, field(texts.shortcut, name), field(texts.callback, callback), field(texts.where, type),
      h('button', { name: 'add-shortcut', 'aria-label': texts.addShortcut }, t.bots.add));
  }

  /** @param {string} title @param {string} detail @param {Change} removal @returns {HTMLElement} */
  #drawItem(title, detail, removal) {
    const remove = () => {
      // The button that has the focus would stand for the next item.
      document.activeElement?.closest('ul')?.focus({ preventScroll: true });
      this.#change(removal);
    };
    return h('li', null, row({ title, detail }), iconButton('close', texts.remove(isolate(title)), remove));
  }
}

/** @param {Shortcut[]} shortcuts @param {Shortcut} one @returns {Shortcut[]} */
const without = (shortcuts, one) => shortcuts.filter(({ type, callback_id }) => type !== one.type || callback_id !== one.callback_id);

/** @param {HTMLElement[]} items @returns {HTMLElement} */
const drawList = (items) => h('ul', { class: 'row-list ruled secrets', hidden: !items.length, tabIndex: -1 }, items);

/** @param {string} name @param {object} [options] @returns {HTMLInputElement} */
const textInput = (name, options) => h('input', { name, required: true, pattern: '.*\\S.*', maxLength: 300, dir: 'auto', autocomplete: 'off', ...options });

/** @param {string} name @param {boolean} checked @param {(isOn: boolean) => void} toggle @returns {HTMLInputElement} */
function tick(name, checked, toggle) {
  const onchange = (/** @type {Event} */ { target }) => toggle(/** @type {HTMLInputElement} */ (target).checked);
  return h('input', { type: 'checkbox', name, checked, onchange });
}

customElements.define('papo-bot-settings', BotSettingsView);
