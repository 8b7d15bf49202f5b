/** What tokens and hooks have in common: each is created under a name, shown once, listed and revoked. */
import { button, h, icon, keep, reconcile, redraw } from '../dom.js';
import { isolate } from '../logic/names.js';
import { curlForToken } from '../logic/tokens.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { holdOpen } from '../parts/hold-open.js';
import { row } from '../parts/row.js';
import { addressOfPage } from '../route.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { drawVariables } from './bot/variables.js';
import { withCode } from './code.js';
import { complaint, explain } from './complaint.js';
import { copyField } from './copy.js';
import { momentText } from './page.js';
import { teamFileTag } from './team-file.js';
import { View } from './view.js';

/** @typedef {import('../logic/tokens.js').Token & {by?: string, onlyReads?: boolean, isPaused?: boolean}} Token */
/** What a kind of secret adds to its row. @typedef {{tag?: HTMLElement | false, details?: string[], action?: HTMLElement | false}} Extras */

let forms = 0;

/** A view of the answer to `tokens`. Secrets are never in that answer. */
export class SecretsView extends View {
  /** The keys of the request. */
  keys = {};
  /** @type {{tokens: Token[], bots?: string[], declared_bots?: string[], may_create_bot?: boolean} | undefined} */
  answer;
  /** Says why there is no list. */
  note = h('p', { class: 'hint', role: 'status' }, t.loading);

  /** The number of fetches begun. Answers may overtake each other. */
  #fetches = 0;

  connectedCallback() {
    super.connectedCallback();
    this.keepCurrent(() => this.fetch());
  }

  /** @returns {Promise<void>} */
  async fetch() {
    const number = ++this.#fetches;
    try {
      const { tokens = [], bots, declared_bots, may_create_bot } = await this.client.connection.ask('tokens', this.keys);
      await this.#markReadTokens(tokens);
      if (number === this.#fetches) this.answer = { tokens, bots, declared_bots, may_create_bot };
      redraw(this.note);
    } catch (/** @type {any} */ failure) {
      redraw(this.note, t.errorText(failure));
    }
    this.update();
  }

  /** @param {Token[]} tokens @returns {Promise<void>} */
  async #markReadTokens(tokens) {
    if (tokens.every(({ channel }) => channel)) return;
    const answer = await this.client.connection.ask('read_tokens');
    for (const token of tokens) {
      token.onlyReads = answer.ids.includes(token.id);
      token.isPaused = answer.paused?.includes(token.id);
    }
  }

  /** Sends a write, and fetches the list after it. @param {string} service @param {object} keys @returns {Promise<Record<string, any>>} */
  async change(service, keys) {
    return this.client.connection.ask(service, keys).finally(() => this.fetch());
  }

  /** @param {'token' | 'read_token' | 'hook'} service @param {object} keys @returns {Promise<string>} the secret */
  async create(service, keys) {
    return (await this.createWithId(service, keys)).token;
  }

  /** @param {'token' | 'read_token' | 'hook'} service @param {object} keys @returns {Promise<{token: string, id: number}>} */
  async createWithId(service, keys) {
    const { token, id } = await withCode((code) => (code ? askSession(service, { ...keys, code }).finally(() => this.fetch()) : this.change(service, keys)));
    if (!token) throw complaint(t.tokens.lost);
    return { token, id };
  }

  /** Creates a token, and shows it. @param {string} name @param {string} [bot] without one, the token is the user's @returns {Promise<void>} */
  async createToken(name, bot) {
    const { people, user } = this.client;
    const texts = t.tokens.token;
    const secret = await this.create('token', { name, bot });
    const command = curlForToken(addressOfPage(), secret, { dst: user, message: t.tokens.hello });
    const extra = !!bot && drawVariables(secret);
    showSecret({ title: texts.shownTitle(people.inFull(bot ?? user)), warning: texts.once, label: texts.label, secret, command, usage: texts.terminal, extra });
  }

  /** @param {string} account @returns {Token[]} */
  tokensOf(account) {
    return this.answer?.tokens.filter(({ user }) => user === account) ?? [];
  }

  /** @returns {HTMLElement | false} */
  drawNote() {
    return !!this.note.textContent && h('p', { class: 'hint', role: 'status' }, this.note.textContent);
  }

  /** An account's tokens, and the form that creates one. @param {string} [bot] without one, they are the user's @returns {import('../dom.js').Child[]} */
  drawTokens(bot) {
    const { name: label, create: action, example, needsPassword } = t.tokens.token;
    const options = { kind: 'token', label, action, example: bot ? undefined : example, refusals: { no_password: needsPassword } };
    const tokens = this.tokensOf(bot ?? this.client.user);
    return [
      this.drawNote(),
      tokens.length > 0 && h('ul', { class: 'row-list ruled secrets' }, tokens.map((token) => this.#draw(token))),
      keep('create', nameForm(options, (name) => this.createToken(name, bot))),
    ];
  }

  /** @param {HTMLElement} list @param {Token[]} tokens @param {(token: Token) => Extras} extrasOf */
  drawList(list, tokens, extrasOf) {
    list.classList.add('row-list', 'ruled', 'secrets');
    list.hidden = !tokens.length;
    reconcile(list, tokens, { key: ({ id, created }) => `${id} ${created}`, create: (token) => this.#draw(token, extrasOf(token)) });
  }

  /** @param {Token} token @param {Extras} [extras] @returns {HTMLElement} */
  #draw({ id, name, created, by, onlyReads, isPaused, declared }, { tag, details = [], action } = {}) {
    const texts = t.tokens;
    const origin = texts.created(momentText(created), by && this.client.people.inSentence(by));
    const detail = [isPaused && texts.paused, ...details, origin].filter(Boolean).join(' · ');
    const text = declared ? `${texts.revokeText} ${t.teamFile.needsToken}` : texts.revokeText;
    const revoke = async () => {
      if (await confirm({ title: texts.revokeTitle(isolate(name)), text, action: texts.revoke })) await this.change('revoke_token', { id });
    };
    const tags = [onlyReads && h('span', { class: 'guest-tag' }, t.bots.assistants.mark), teamFileTag(declared), tag];
    return h('li', null, row({ symbol: 'key', title: name, tags, detail }), action,
      button(texts.revoke, () => this.client.attempt(revoke()), 'danger quiet', { name: 'revoke', 'aria-label': texts.revokeNamed(isolate(name)) }));
  }
}

/**
 * A form that creates something under a name. `refusals` replace the usual sentences, by reason.
 * @param {{kind: string, label: string, action: string, example?: string, hint?: string, refusals?: Record<string, string>}} options
 * @param {(name: string) => Promise<void>} create @returns {HTMLFormElement}
 */
export function nameForm({ kind, label, action, example, hint, refusals }, create) {
  const input = h('input', { name: `${kind}-${++forms}`, required: true, maxLength: 128, dir: 'auto', autocomplete: 'off', placeholder: example });
  const submit = async () => {
    await create(input.value.trim().normalize()).catch(explain({ bad_request: t.tokens.badName, ...refusals }));
    input.value = '';
  };
  const element = form(submit, field(label, h('span', { class: 'row' }, input, h('button', null, action)), hint));
  element.dataset.creates = kind;
  return element;
}

/** @param {string} text @returns {HTMLElement} */
export const drawSecretWarning = (text) => h('p', { class: 'warning' }, icon('lock'), h('span', null, text));

/**
 * Shows a secret, which leaves the page with the dialog.
 * @param {{title: string, warning: string, label: string, secret: string, command: string, commandLabel?: string, usage: string,
 *   extra?: import('../dom.js').Child}} content
 */
export function showSecret({ title, warning, label, secret, command, commandLabel = t.tokens.command, usage, extra }) {
  const fields = [copyField('secret', label, secret), copyField('command', commandLabel, command)];
  // Browsers save what fields hold, to restore a closed tab.
  for (const input of fields.flatMap((one) => [...one.querySelectorAll('input')])) input.autocomplete = 'off';
  const dialog = openDialog({ title }, drawSecretWarning(warning), ...fields,
    h('p', { class: 'hint' }, usage), extra, h('div', { class: 'buttons' }, button(t.tokens.done, () => dialog.close(), 'primary', { name: 'done' })));
  holdOpen(dialog);
  fields[0].querySelector('button')?.focus();
}
