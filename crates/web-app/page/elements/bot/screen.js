/** The one screen that sets a bot up, and manages it afterwards. */
import { button, h, icon } from '../../dom.js';
import { BotSettings } from '../../logic/bots/settings.js';
import { personIn } from '../../logic/names.js';
import { openDialog } from '../../parts/dialog.js';
import { field, form, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { deleteAccount } from '../account-deletion.js';
import { complaint, explain } from '../complaint.js';
import { drawSecretWarning, SecretsView } from '../secrets.js';
import { teamFileNote } from '../team-file.js';
import { BotChannels } from './channels.js';
import { BotCommandList } from './commands.js';
import { ManifestField } from './manifest.js';
import { BotSettingsView } from './settings.js';
import { BotStatus } from './status.js';
import { drawVariables } from './variables.js';

/** @typedef {import('../../logic/client.js').Client} Client */

const texts = t.tokens.bot;

class BotTokens extends SecretsView {
  bot = '';
  /** Is called when the bot is gone. */
  deleted = () => {};

  render() {
    const { client, bot } = this;
    const remove = button([icon('trash'), texts.delete], () => client.attempt(this.#delete()), 'danger quiet', { name: 'delete' });
    return [section({ title: t.bots.tokens, hint: t.bots.tokensHint, level: 'h3' }, ...this.drawTokens(bot)), h('div', { class: 'buttons' }, remove)];
  }

  /** @returns {Promise<void>} */
  async #delete() {
    if (await deleteAccount(this.client, this.bot, texts)) this.deleted();
  }
}

customElements.define('papo-bot-tokens', BotTokens);

export class BotScreen {
  #client;
  #manifest;
  #channels;
  #commands;
  #settings;
  #settingsView;
  #tokens;
  #sections = h('div', { class: 'sections bot-screen' });

  /** Opens the screen. @param {Client} client @param {string} bot is empty for a new one @param {boolean} isDeclared whether the team file names it */
  constructor(client, bot, isDeclared) {
    const shared = { client, bot, className: 'section' };
    this.#client = client;
    this.#manifest = Object.assign(new ManifestField(), shared);
    this.#channels = Object.assign(new BotChannels(), shared);
    this.#commands = Object.assign(new BotCommandList(), shared);
    this.#settings = new BotSettings(client, bot);
    this.#settingsView = Object.assign(new BotSettingsView(this.#settings, this.#commands), shared);
    this.#tokens = Object.assign(new BotTokens(), shared, { deleted: () => this.dialog.close() });
    if (!bot) this.#offerCreation();
    else {
      this.#sections.append(this.#manifest, this.#channels, this.#commands, this.#settingsView);
      this.#manage(bot);
    }
    /** @type {HTMLDialogElement} */
    this.dialog = openDialog({ title: bot ? client.people.label(bot) : t.bots.setUp, kind: 'large' },
      isDeclared && teamFileNote(t.teamFile.bot), this.#sections);
  }

  /** Adds what only a bot that exists has. @param {string} bot */
  #manage(bot) {
    this.#manifest.changed = () => {};
    this.#manifest.adopt = async ({ commands, settings }) => {
      await this.#settings.replace(settings);
      return this.#commands.add(commands);
    };
    this.#sections.prepend(Object.assign(new BotStatus(), { client: this.#client, bot, className: 'section' }));
    this.#sections.append(Object.assign(this.#tokens, { bot }));
  }

  #offerCreation() {
    const name = h('input', { name: 'bot-name', maxLength: 128, dir: 'auto', autocomplete: 'off' });
    const naming = h('div', { class: 'section' }, field(t.bots.name, name));
    let proposed = '';
    this.#manifest.changed = (manifest) => {
      if (!name.value || name.value === proposed) name.value = proposed = manifest?.name ?? '';
      this.#commands.propose(manifest?.commands ?? []);
      this.#settings.replace(manifest?.settings);
    };
    const submit = async () => {
      const manifest = await this.#manifest.settle();
      const bot = personIn(name.value.trim().normalize());
      if (!bot) throw complaint(t.bots.needsName);
      await this.#tokens.change('bot', { name: bot }).catch(explain({ bad_request: t.tokens.badName, user_exists: t.tokens.hook.taken }));
      naming.remove();
      creation.remove();
      await this.#equip(bot, manifest?.relay);
    };
    const creation = form(submit, h('div', { class: 'buttons' }, h('button', { class: 'primary', name: 'create' }, texts.create)));
    Object.assign(creation, { id: 'bot-creation', className: 'creation' });
    // Forms cannot be nested, and the commands between these two have their own.
    name.setAttribute('form', creation.id);
    this.#sections.append(naming, this.#manifest, this.#channels, this.#commands, this.#settingsView, creation);
  }

  /**
   * Gives a new bot what was chosen, and a token. What fails can be added on the same screen.
   * @param {string} bot @param {string} [relay] its command @returns {Promise<void>}
   */
  async #equip(bot, relay) {
    const result = h('div', { class: 'section result', tabIndex: -1 }, h('p', { class: 'hint' }, t.loading));
    this.#client.people.refresh();
    this.dialog.querySelector('h2')?.replaceChildren(bot);
    this.#manage(bot);
    this.#sections.prepend(result);
    result.focus();
    const refusals = (await Promise.all([this.#commands.giveTo(bot), this.#channels.giveTo(bot)])).flat();
    await this.#settings.giveTo(bot).catch((failure) => refusals.push(`${t.bots.settings.title}: ${t.errorText(failure)}`));
    // Nobody would see the token.
    if (!this.dialog.open) return;
    const token = await this.#tokens.create('token', { name: texts.firstToken, bot })
      .catch((failure) => void refusals.push(`${t.tokens.token.label}: ${t.errorText(failure)}`));
    result.replaceChildren(...(token ? [drawSecretWarning(t.tokens.token.once), drawVariables(token, relay)] : []));
    if (refusals.length) result.append(h('div', { class: 'error', role: 'alert' }, [t.bots.incomplete, ...refusals].map((line) => h('p', null, line))));
    result.scrollIntoView();
    result.querySelector('button')?.focus();
  }
}
