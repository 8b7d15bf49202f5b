import { h, keep } from '../dom.js';
import { addressOfMcp } from '../logic/tokens.js';
import { section } from '../parts/forms.js';
import { addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { botsSection } from './bots.js';
import { copyField } from './copy.js';
import { page, pageHeader } from './page.js';
import { nameForm, SecretsView, showSecret } from './secrets.js';

/** Creates, lists and revokes the user's own tokens. */
class Tokens extends SecretsView {
  render() {
    const { title, hint } = t.tokens.token;
    return [section({ title, hint }, ...this.drawTokens()), this.#drawAssistants()];
  }

  /** @returns {HTMLElement} */
  #drawAssistants() {
    const { assistants: texts } = t.bots;
    const { label, create: action, needsPassword } = t.tokens.token;
    const address = addressOfMcp(addressOfPage());
    const create = async (/** @type {string} */ name) => {
      const secret = await this.create('read_token', { name });
      showSecret({ title: texts.shownTitle, warning: texts.once, label, secret, command: address, commandLabel: texts.address, usage: texts.usage });
    };
    return section({ title: texts.title, hint: texts.hint }, copyField('mcp', texts.address, address),
      keep('create', nameForm({ kind: 'read_token', label: texts.name, action, refusals: { no_password: needsPassword } }, create)));
  }
}

customElements.define('papo-tokens', Tokens);

/** The page of the user's tokens and bots. @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export function tokensPage(client) {
  const tokens = Object.assign(new Tokens(), { client, className: 'section' });
  return page(pageHeader(client, 'bot', t.tokens.title), h('div', { class: 'sections' }, tokens, !client.guest && botsSection(client, false)));
}
