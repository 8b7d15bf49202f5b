import { button, h, icon, reconcile } from '../dom.js';
import { personIn } from '../logic/names.js';
import { curlForToken } from '../logic/tokens.js';
import { confirm } from '../parts/dialog.js';
import { addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { page, pageHeader, setText } from './page.js';
import { nameForm, SecretsView, showSecret } from './secrets.js';
import { botTag, drawSymbol } from './symbol.js';

/** Creates, lists and revokes the user's tokens, and the bots that the user manages. */
class Tokens extends SecretsView {
  #own = h('ul', { class: 'secrets' });
  #bots = h('ul', { class: 'bots' });
  #onlyAdmins = h('p', { class: 'hint' }, t.tokens.bot.onlyAdmins);
  #botForm = nameForm({ kind: 'bot', label: t.tokens.bot.name, action: t.tokens.bot.create }, (name) => this.#createBot(personIn(name)));

  build() {
    const { token, bot } = t.tokens;
    this.replaceChildren(
      h('section', { class: 'card' }, h('h2', null, token.title), h('p', { class: 'hint' }, token.hint), this.note, this.#own, this.#tokenForm()),
      h('section', { class: 'card', hidden: !!this.client.guest }, h('h2', null, bot.title), h('p', { class: 'hint' }, bot.hint), this.#botForm, this.#onlyAdmins),
      this.#bots);
  }

  update() {
    const { people, user } = this.client;
    const { tokens = [], bots = [], may_create_bot } = this.answer ?? {};
    const tokensOf = (/** @type {string} */ account) => tokens.filter((token) => token.user === account);
    this.drawList(this.#own, tokensOf(user));
    this.#botForm.hidden = !may_create_bot;
    this.#onlyAdmins.hidden = !this.answer || !!may_create_bot;
    // A card stays while its tokens change, and so keeps the focus.
    reconcile(this.#bots, bots, { key: (bot) => bot, isSame: () => true, create: (bot) => this.#drawBot(bot) });
    bots.forEach((bot, n) => {
      const [byline, list] = /** @type {NodeListOf<HTMLElement>} */ (this.#bots.children[n].querySelectorAll('.byline, .secrets'));
      const owner = people.get(bot)?.owner;
      setText(byline, owner ? t.tokens.botOf(people.inSentence(owner)) : '');
      this.drawList(list, tokensOf(bot));
    });
  }

  /** @param {string} bot @returns {HTMLElement} */
  #drawBot(bot) {
    const { client } = this;
    const texts = t.tokens.bot;
    const remove = async () => {
      if (!(await confirm({ title: texts.deleteTitle(client.people.inFull(bot)), text: texts.deleteText, action: texts.delete }))) return;
      await this.change('forget', { user: bot });
      client.people.refresh();
    };
    return h('li', { class: 'card', 'data-bot': bot },
      h('div', { class: 'who' }, drawSymbol('bot', bot),
        h('span', { class: 'lines' }, h('h3', { class: 'name', dir: 'auto' }, bot), h('span', { class: 'hint byline' })), botTag('bot')),
      h('ul', { class: 'secrets' }), this.#tokenForm(bot),
      h('div', { class: 'buttons' }, button([icon('trash'), texts.delete], () => client.attempt(remove()), 'danger quiet', { name: 'delete' })));
  }

  /** @param {string} [bot] without one, the token is the user's @returns {HTMLElement} */
  #tokenForm(bot) {
    const { name: label, create: action, example, needsPassword } = t.tokens.token;
    const options = { kind: 'token', label, action, example: bot ? undefined : example, refusals: { no_password: needsPassword } };
    return nameForm(options, (name) => this.#createToken(name, bot));
  }

  /** @param {string} name @returns {Promise<void>} */
  async #createBot(name) {
    await this.change('bot', { name });
    this.client.people.refresh();
    await this.#createToken(t.tokens.bot.firstToken, name);
  }

  /** @param {string} name @param {string} [bot] @returns {Promise<void>} */
  async #createToken(name, bot) {
    const { people, user } = this.client;
    const texts = t.tokens.token;
    const secret = await this.create('token', { name, bot });
    const command = curlForToken(addressOfPage(), secret, { dst: user, message: t.tokens.hello });
    showSecret({ title: texts.shownTitle(people.inFull(bot ?? user)), warning: texts.once, label: texts.label, secret, command, usage: texts.terminal });
  }
}

customElements.define('papo-tokens', Tokens);

/** The page of tokens and bots. @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export const tokensPage = (client) => page(pageHeader(client, 'bot', t.tokens.title), Object.assign(new Tokens(), { client }));
