import { h } from '../dom.js';
import { section } from '../parts/forms.js';
import { t } from '../settings.js';
import { botsSection } from './bots.js';
import { page, pageHeader } from './page.js';
import { SecretsView } from './secrets.js';

/** Creates, lists and revokes the user's own tokens. */
class Tokens extends SecretsView {
  render() {
    const { title, hint } = t.tokens.token;
    return [section({ title, hint }, ...this.drawTokens())];
  }
}

customElements.define('papo-tokens', Tokens);

/** The page of the user's tokens and bots. @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export function tokensPage(client) {
  const tokens = Object.assign(new Tokens(), { client, className: 'section' });
  return page(pageHeader(client, 'bot', t.tokens.title), h('div', { class: 'sections' }, tokens, !client.guest && botsSection(client, false)));
}
