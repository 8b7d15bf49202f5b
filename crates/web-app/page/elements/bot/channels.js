import { button, h, icon } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { section } from '../../parts/forms.js';
import { reportFailure } from '../../parts/submission.js';
import { t } from '../../settings.js';
import { pickChannel } from '../pickers.js';
import { View } from '../view.js';

/** The chat lists members by channel, so each channel costs a request. This many are searched at a time. */
const STEP = 100;
const texts = t.bots.channels;

/** The channels of a bot, as far as the user can see them. Until the bot exists, they are only chosen. */
export class BotChannels extends View {
  bot = '';
  /** By their present names. @type {Set<string>} */
  #channels = new Set();
  /** Undefined until the search begins. @type {string[] | undefined} */
  #unsearched;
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
    const left = this.#unsearched?.length;
    return [section({ title: texts.title, hint: texts.hint, level: 'h3', action: button(t.bots.add, add, '', { name: 'add-channel', 'aria-label': texts.add }) },
      h('div', { class: 'chips' }, [...this.#channels].map(chip)),
      h('p', { class: 'error', role: 'alert' }, this.#error),
      this.#isSearching ? h('p', { class: 'hint' }, t.loading)
        : !!left && h('p', { class: 'hint' }, t.admin.programs.unsearched(left), ' ', button(t.admin.programs.searchOn, () => this.#search(), 'link')))];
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

  /** The user's own channels come first, since a bot is most likely in those. @returns {Promise<string[]>} */
  async #listChannels() {
    /** @type {(import('../../logic/directory.js').Listing & {group: boolean})[]} */
    const all = (await this.client.connection.ask('directory')).channels;
    return all.filter(({ group, archived }) => !group && !archived).sort((a, b) => Number(b.joined) - Number(a.joined)).map(({ channel, title }) => title ?? channel);
  }

  /** @returns {Promise<void>} */
  async #search() {
    [this.#isSearching, this.#error] = [true, ''];
    this.update();
    try {
      this.#unsearched ??= await this.#listChannels();
      for (const channel of this.#unsearched.slice(0, STEP)) {
        if (!this.isConnected) break;
        const about = await this.client.connection.ask('about', { channel })
          .catch((failure) => (failure.reason === 'no_such_channel' ? undefined : Promise.reject(failure)));
        if (about?.users.includes(this.bot)) this.#channels.add(channel);
        this.#unsearched.shift();
      }
    } catch (/** @type {any} */ failure) {
      this.#error = t.errorText(failure);
    }
    this.#isSearching = false;
    this.update();
  }
}

customElements.define('papo-bot-channels', BotChannels);
