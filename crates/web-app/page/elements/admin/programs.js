/** The section Programs: the chat's bots and webhooks. */
import { button, h, icon } from '../../dom.js';
import { nameOf } from '../../logic/finder/channels.js';
import { isolate } from '../../logic/names.js';
import { throttle } from '../../logic/throttle.js';
import { openDialog } from '../../parts/dialog.js';
import { section } from '../../parts/forms.js';
import { row, rowList } from '../../parts/row.js';
import { TOKENS } from '../../route.js';
import { t } from '../../settings.js';
import { botsSection } from '../bots.js';
import { hooksSection } from '../hooks.js';
import { momentText } from '../page.js';
import { pickChannel } from '../pickers.js';
import { View } from '../view.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../secrets.js').Token} Token */

/** The chat lists webhooks by channel, so each channel costs a request. This many are searched at a time. */
const STEP = 200;
/** The time between two renewals, which may take many requests each, in milliseconds. */
const PAUSE = 5000;
const texts = t.admin.programs;

/** Lists the webhooks of the channels that the administrator can see. */
class Webhooks extends View {
  /** The webhooks of each channel that has been searched, by its present name. @type {Map<string, Token[]>} */
  #found = new Map();
  #hasBegun = false;
  #isSearching = false;
  /** Whether the last search reached all channels. A new channel is then searched without a press. */
  #isComplete = false;
  /** The index of the newest creation of a webhook that is known. */
  #created = 0;
  /** @type {import('../../logic/outbox.js').Failure | undefined} */
  #failure;

  build() {
    this.client.directory.loadAll();
    this.keepCurrent(throttle(() => this.#renew(), PAUSE));
  }

  update() {
    const { channels, isPartial } = this.client.directory;
    const isDue = !this.#hasBegun || (this.#isComplete && this.#unsearched().length > 0);
    if (isDue && channels && !isPartial) this.#search();
    super.update();
  }

  render() {
    const add = () => pickChannel(this.client, texts.addHook, (channel) => this.#open(channel));
    const action = button(texts.addHook, add, '', { name: 'add-hook' });
    const rows = this.#channels().flatMap((channel) => this.#found.get(channel)?.map((hook) => this.#drawRow(channel, hook)) ?? []);
    const list = rowList(rows);
    list.classList.add('ruled');
    return [section({ title: t.tokens.hook.title, hint: texts.hooksHint, action }, rows.length > 0 && list, this.#drawNote(rows.length))];
  }

  /** @param {number} count of the listed webhooks @returns {HTMLElement | false} */
  #drawNote(count) {
    if (!this.#hasBegun || this.#isSearching) return h('p', { class: 'hint' }, t.loading);
    const left = this.#unsearched().length;
    if (!left) return !count && h('p', { class: 'hint' }, texts.noHooks);
    const why = this.#failure ? t.errorText(this.#failure) : texts.unsearched(left);
    return h('p', { class: 'hint' }, why, ' ', button(texts.searchOn, () => this.#search(), 'link', { name: 'search-on' }));
  }

  /** @param {string} channel @param {Token} hook @returns {HTMLElement} */
  #drawRow(channel, { name, created, by }) {
    const origin = t.tokens.created(momentText(created), by && this.client.people.inSentence(by));
    const look = { title: name, detail: `#${isolate(channel)} · ${origin}`, end: icon('forward') };
    return row({ ...look, symbol: 'link', press: () => this.#open(channel) }, { 'data-hook': name, 'aria-haspopup': 'dialog' });
  }

  /** @returns {string[]} */
  #channels() {
    const { channels = [] } = this.client.directory;
    return channels.map(nameOf);
  }

  /** @returns {string[]} */
  #unsearched() {
    return this.#channels().filter((channel) => !this.#found.has(channel));
  }

  /** @returns {Promise<void>} */
  async #search() {
    this.#hasBegun = true;
    this.#isSearching = true;
    this.#isComplete = false;
    this.#failure = undefined;
    try {
      for (const channel of this.#unsearched().slice(0, STEP)) {
        if (this.isConnected) await this.#fetch(channel);
      }
    } catch (/** @type {any} */ failure) {
      this.#failure = failure;
      // The channel may have been deleted.
      this.client.directory.refresh();
    }
    this.#isSearching = false;
    this.#isComplete = !this.#unsearched().length;
    this.update();
  }

  /** Fetches the listed webhooks again. The audit trail says which other channels have got one. @returns {Promise<void>} */
  async #renew() {
    if (!this.#hasBegun) return;
    try {
      /** @type {{index: number, channels?: string[]}[]} */
      const events = (await this.client.connection.ask('audit_trail', { action: 'create_hook' })).events;
      const changed = new Set(events.filter(({ index }) => index > this.#created).flatMap(({ channels = [] }) => channels));
      for (const channel of this.#channels()) {
        if (changed.has(channel) || this.#found.get(channel)?.length) await this.#fetch(channel);
      }
      this.#created = events[0]?.index ?? this.#created;
    } catch {
      // The list stays as it is until the next renewal.
    }
  }

  /** @param {string} channel @returns {Promise<void>} */
  async #fetch(channel) {
    const { tokens = [] } = await this.client.connection.ask('tokens', { channel });
    this.#found.set(channel, tokens);
    this.client.changed();
  }

  /** @param {string} channel */
  #open(channel) {
    const dialog = openDialog({ title: `#${channel}` }, hooksSection(this.client, channel));
    dialog.addEventListener('close', () => this.client.attempt(this.#fetch(channel)));
  }
}

customElements.define('papo-webhooks', Webhooks);

/** @param {Client} client @returns {HTMLElement} */
export function programsSection(client) {
  const webhooks = Object.assign(new Webhooks(), { client, className: 'section' });
  const tokens = section({ title: texts.tokens, hint: texts.tokensHint, action: h('a', { href: TOKENS }, t.tokens.token.title) });
  return h('div', { class: 'sections' }, botsSection(client, true), webhooks, tokens);
}
