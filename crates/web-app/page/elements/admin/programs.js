/** The section Programs: the chat's bots and webhooks. */
import { button, h, icon } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { openDialog } from '../../parts/dialog.js';
import { section } from '../../parts/forms.js';
import { row, rowList } from '../../parts/row.js';
import { TOKENS } from '../../route.js';
import { t } from '../../settings.js';
import { botsSection } from '../bots.js';
import { silentTag } from '../hook-settings.js';
import { hooksSection } from '../hooks.js';
import { momentText } from '../page.js';
import { pickChannel } from '../pickers.js';
import { SecretsView } from '../secrets.js';
import { teamFileTag } from '../team-file.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../secrets.js').Token} Token */

const texts = t.admin.programs;

/** Lists the webhooks of the channels that the administrator can see. */
class Webhooks extends SecretsView {
  keys = { hooks: true };

  render() {
    const { client, answer } = this;
    const add = () => pickChannel(client, texts.addHook, (channel) => this.#open(channel));
    const action = button(texts.addHook, add, '', { name: 'add-hook' });
    const rows = answer?.tokens.flatMap((hook) => (hook.channel ? this.#drawRow(hook.channel, hook) : [])) ?? [];
    const list = rowList(rows);
    list.classList.add('ruled');
    // An older servidor ignores the key, and answers with tokens.
    const none = !!answer && !rows.length && h('p', { class: 'hint' }, client.features.knowsFilters ? texts.noHooks : texts.hooksLater);
    return [section({ title: t.tokens.hook.title, hint: texts.hooksHint, action }, rows.length > 0 && list, this.drawNote() || none)];
  }

  /** @param {string} channel @param {Token} hook @returns {HTMLElement} */
  #drawRow(channel, hook) {
    const { name, created, by } = hook;
    const origin = t.tokens.created(momentText(created), by && this.client.people.inSentence(by));
    const look = { title: name, tags: [teamFileTag(hook.declared), silentTag(hook)], detail: `#${isolate(channel)} · ${origin}`, end: icon('forward') };
    return row({ ...look, symbol: 'link', press: () => this.#open(channel) }, { 'data-hook': name, 'aria-haspopup': 'dialog' });
  }

  /** @param {string} channel */
  #open(channel) {
    const dialog = openDialog({ title: `#${channel}` }, hooksSection(this.client, channel));
    dialog.addEventListener('close', () => this.fetch());
  }
}

customElements.define('papo-webhooks', Webhooks);

/** @param {Client} client @returns {HTMLElement} */
export function programsSection(client) {
  const webhooks = Object.assign(new Webhooks(), { client, className: 'section' });
  const tokens = section({ title: texts.tokens, hint: texts.tokensHint, action: h('a', { href: TOKENS }, t.tokens.token.title) });
  return h('div', { class: 'sections' }, botsSection(client, true), webhooks, tokens);
}
