import { button, h, icon } from '../../dom.js';
import { nameOf, UNARCHIVED } from '../../logic/finder/channels.js';
import { PAGE } from '../../logic/finder/finder.js';
import { isolate } from '../../logic/names.js';
import { RequestError } from '../../logic/request-error.js';
import { section } from '../../parts/forms.js';
import { reportFailure } from '../../parts/submission.js';
import { t } from '../../settings.js';
import { pickChannel } from '../pickers.js';
import { View } from '../view.js';

const texts = t.bots.channels;

/** The channels of a bot, as far as the user can see them. Until the bot exists, they are only chosen. */
export class BotChannels extends View {
  bot = '';
  /** By their present names. @type {Set<string>} */
  #channels = new Set();
  #isSearching = false;
  #error = '';

  build() {
    if (this.bot) this.#search();
  }

  render() {
    const add = () => pickChannel(this.client, texts.add, (channel) => this.#show(this.#change('invite', channel)));
    const chip = (/** @type {string} */ channel) => button([`#${isolate(channel)}`, icon('close')], () => {
      this.querySelector('button')?.focus();
      this.#show(this.#change('remove', channel));
    }, '', { 'aria-label': texts.remove(isolate(channel)) });
    return [section({ title: texts.title, hint: texts.hint, level: 'h3', action: button(t.bots.add, add, '', { name: 'add-channel', 'aria-label': texts.add }) },
      h('div', { class: 'chips' }, [...this.#channels].map(chip)),
      h('p', { class: 'error', role: 'alert' }, this.#error),
      this.#isSearching && h('p', { class: 'hint' }, t.loading))];
  }

  /** Adds a new bot to the chosen channels. @param {string} bot @returns {Promise<string[]>} a sentence for each refusal */
  async giveTo(bot) {
    const chosen = [...this.#channels];
    this.bot = bot;
    this.#channels.clear();
    const refusals = [];
    for (const channel of chosen) refusals.push(await this.#change('invite', channel));
    this.update();
    return refusals.filter(Boolean);
  }

  /** @param {Promise<string>} change @returns {Promise<void>} */
  async #show(change) {
    this.#error = await change;
    this.update();
  }

  /** @param {'invite' | 'remove'} service @param {string} channel @returns {Promise<string>} why it has failed, if so */
  async #change(service, channel) {
    try {
      if (this.bot) await this.client.change(service, channel, { user: this.bot });
    } catch (/** @type {any} */ failure) {
      return reportFailure(this, failure, `#${isolate(channel)}: ${t.errorText(failure)}`);
    }
    if (service === 'invite') this.#channels.add(channel);
    else this.#channels.delete(channel);
    return '';
  }

  /** @returns {Promise<void>} */
  async #search() {
    const { connection, features } = this.client;
    this.#isSearching = true;
    try {
      if (!features.knowsFilters) throw new RequestError({ reason: 'upgrade_unfinished' });
      for (let offset = 0, total = 1; offset < total; offset += PAGE) {
        const found = await connection.ask('find_channels', { member: this.bot, kinds: UNARCHIVED, offset, limit: PAGE });
        for (const listing of found.channels) this.#channels.add(nameOf(listing));
        ({ total } = found);
      }
    } catch (/** @type {any} */ failure) {
      this.#error = t.errorText(failure);
    }
    this.#isSearching = false;
    this.update();
  }
}

customElements.define('papo-bot-channels', BotChannels);
