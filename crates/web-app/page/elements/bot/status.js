import { button, h } from '../../dom.js';
import { pause } from '../../logic/waits.js';
import { confirm } from '../../parts/dialog.js';
import { section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { momentText } from '../page.js';
import { View } from '../view.js';

/** How often the chat is asked, in milliseconds. */
const PAUSE = 3000;
const texts = t.bots.status;

/** Whether a bot is connected, and how far behind it is. */
export class BotStatus extends View {
  bot = '';
  /** The answer to `bot_status`. @type {Record<string, any> | undefined} */
  #status;
  #note = t.loading;

  async build() {
    for (; this.isConnected; await pause(PAUSE)) if (!document.hidden) await this.#fetch();
  }

  render() {
    const { socket_mode, connected, behind, more, behind_since } = this.#status ?? {};
    const state = connected ? 'connected' : socket_mode ? 'away' : 'never';
    const isBehind = behind > 0 || !!more;
    const backlog = behind ? texts.behind(behind, more, momentText(behind_since)) : more ? texts.uncounted : texts.current;
    const action = isBehind && button(texts.skip, () => this.client.attempt(this.#skip()), '', { name: 'skip' });
    return [section({ title: texts.title, level: 'h3', action }, h('div', null,
      h('p', { role: 'status', tabIndex: -1, 'data-connection': this.#status && state }, this.#status ? texts[state] : this.#note),
      socket_mode && h('p', { class: 'hint' }, backlog)))];
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    this.#status = await this.client.connection.askOnce('bot_status', { bot: this.bot }).catch((failure) => void (this.#note = t.errorText(failure)));
    this.update();
  }

  /** @returns {Promise<void>} */
  async #skip() {
    const { client, bot } = this;
    if (!(await confirm({ title: texts.skipTitle(client.people.inFull(bot)), text: texts.skipText, action: texts.skip }))) return;
    // Sent again after an outage, it would also skip what the user has not seen counted.
    await client.connection.askOnce('skip_backlog', { bot });
    this.querySelector('p')?.focus();
    await this.#fetch();
  }
}

customElements.define('papo-bot-status', BotStatus);
