import { h, iconButton, keep } from '../../dom.js';
import { commandName } from '../../logic/commands.js';
import { isolate } from '../../logic/names.js';
import { field, form, section } from '../../parts/forms.js';
import { row } from '../../parts/row.js';
import { reportFailure } from '../../parts/submission.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {{name: string, description: string}} Command */

const texts = t.bots.commands;

/** The commands of a bot. Until the bot exists, they are only chosen. */
export class BotCommandList extends View {
  bot = '';
  /** @type {(Command & {isProposed?: boolean})[]} */
  #chosen = [];
  /** @type {string[]} */
  #refusals = [];

  build() {
    this.client.commands.refresh();
  }

  /** @returns {Command[]} */
  get all() {
    return this.bot ? this.client.commands.all.filter(({ bot }) => bot === this.bot) : this.#chosen;
  }

  render() {
    const commands = this.all;
    return [section({ title: texts.title, hint: texts.hint, level: 'h3' },
      h('ul', { class: 'row-list ruled secrets', hidden: !commands.length, tabIndex: -1 }, commands.map((command) => this.#drawCommand(command))),
      h('div', { class: 'error', role: 'alert' }, this.#refusals.map((refusal) => h('p', null, refusal))),
      keep('add', this.#drawForm()))];
  }

  /** Chooses the commands of a manifest, in place of those of an earlier one. @param {Command[]} commands */
  propose(commands) {
    this.#chosen = this.#chosen.filter(({ isProposed }) => !isProposed);
    this.add(commands.map((command) => ({ ...command, isProposed: true })));
  }

  /** @param {Command[]} commands @returns {Promise<boolean>} whether none was refused */
  async add(commands) {
    const named = commands.map((command) => ({ ...command, name: commandName(command.name) }));
    if (this.bot) this.#refusals = await this.#write(named);
    else this.#chosen = [...new Map([...this.#chosen, ...named].map((command) => [command.name, command])).values()];
    this.client.changed();
    return !this.#refusals.length;
  }

  /** Gives the chosen commands to a new bot. @param {string} bot @returns {Promise<string[]>} a sentence for each refusal */
  giveTo(bot) {
    this.bot = bot;
    return this.#write(this.#chosen);
  }

  /** @param {{name: string, description?: string, remove?: boolean}[]} changes @returns {Promise<string[]>} a sentence for each refusal */
  async #write(changes) {
    const { client, bot } = this;
    const refusals = [];
    for (const { name, description, remove } of changes) {
      try {
        await client.connection.ask('command', { bot, name, description: description || undefined, remove });
      } catch (/** @type {any} */ failure) {
        refusals.push(reportFailure(this, failure, `/${isolate(name)}: ${failure.reason === 'bad_request' ? texts.invalid : t.errorText(failure)}`));
      }
    }
    await client.commands.refresh();
    return refusals;
  }

  /** @param {string} name @returns {Promise<void>} */
  async #remove(name) {
    // The button that has the focus would stand for the next command.
    this.querySelector('ul')?.focus({ preventScroll: true });
    if (this.bot) this.#refusals = await this.#write([{ name, remove: true }]);
    else this.#chosen = this.#chosen.filter((command) => command.name !== name);
    this.client.changed();
  }

  /** @param {Command} command @returns {HTMLElement} */
  #drawCommand({ name, description }) {
    const { commands } = this.client;
    const reason = !this.bot && (commands.builtIn.includes(name) ? 'built_in_command' : commands.find(name) && 'command_taken');
    const detail = reason ? h('span', { class: 'failure' }, t.errorText({ reason })) : description;
    return h('li', { 'data-command': name }, row({ title: `/${name}`, detail }), iconButton('close', texts.remove(isolate(name)), () => this.#remove(name)));
  }

  /** @returns {HTMLFormElement} */
  #drawForm() {
    const name = h('input', { name: 'command-name', required: true, maxLength: 33, placeholder: '/deploy', autocomplete: 'off', autocapitalize: 'none' });
    const description = h('input', { name: 'command-description', maxLength: 200, dir: 'auto', autocomplete: 'off' });
    const submit = async () => {
      if (await this.add([{ name: name.value, description: description.value.trim() }])) name.form?.reset();
    };
    return form(submit, field(texts.name, name), field(texts.description, description), h('button', { name: 'add-command', 'aria-label': texts.add }, t.bots.add));
  }
}

customElements.define('papo-bot-commands', BotCommandList);
