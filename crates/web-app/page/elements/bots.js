/** Lists and creates bots. Each has a screen of its own. */
import { button, h, icon, keep } from '../dom.js';
import { personIn } from '../logic/names.js';
import { section } from '../parts/forms.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { BotScreen } from './bot/screen.js';
import { nameForm, SecretsView } from './secrets.js';
import { drawSymbol } from './symbol.js';
import { teamFileTag } from './team-file.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** An import brings dozens of bots, which would push what follows out of sight. This many are shown at first. */
const FEW = 5;
const texts = t.tokens.bot;

class Bots extends SecretsView {
  /** Administrators manage all bots, but their personal screen has only their own. */
  listsAll = false;
  #limit = FEW;

  render() {
    const { people, admin, user } = this.client;
    const { bots = [], tokens = [], may_create_bot } = this.answer ?? {};
    const listed = bots.filter((bot) => this.listsAll || !admin || people.get(bot)?.owner === user);
    const inUse = new Set(tokens.map((token) => token.user));
    listed.sort((a, b) => +inUse.has(b) - +inUse.has(a) || people.label(a).localeCompare(people.label(b), t.locale));
    const rows = listed.slice(0, this.#limit).map((bot) => h('li', { 'data-bot': bot }, this.#drawRow(bot)));
    const creation = nameForm({ kind: 'bot', label: texts.name, action: texts.create }, (name) => this.#create(personIn(name)));
    return [section({ title: texts.title, hint: texts.hint },
      this.drawNote(),
      may_create_bot && keep('create', creation),
      may_create_bot && button([icon('plus'), t.bots.setUp], () => this.#open(''), '', { name: 'set-up-bot', 'aria-haspopup': 'dialog' }),
      this.answer && !may_create_bot && h('p', null, texts.onlyAdmins),
      may_create_bot && !rows.length && h('p', { class: 'hint' }, texts.none),
      rows.length > 0 && h('ul', { class: 'row-list ruled bots' }, rows),
      listed.length > rows.length && button(texts.showAll(listed.length), () => this.#showAll(), 'link', { name: 'all-bots' }))];
  }

  #showAll() {
    this.#limit = Infinity;
    this.update();
    /** @type {HTMLElement | undefined} */ (this.querySelectorAll('.bots button')[FEW])?.focus();
  }

  /** @param {string} bot @returns {HTMLElement} */
  #drawRow(bot) {
    const { people } = this.client;
    const { owner, removed, avatar } = people.get(bot) ?? {};
    const label = people.label(bot);
    const facts = [removed && t.team.people.removed, owner && t.tokens.botOf(people.inSentence(owner)), texts.tokens(this.tokensOf(bot).length)];
    const look = { symbol: drawSymbol('bot', label, avatar), title: label, detail: facts.filter(Boolean).join(' · '), end: icon('forward') };
    return row({ ...look, tags: teamFileTag(this.#isDeclared(bot)), press: () => this.#open(bot) }, { class: removed && 'is-past', 'aria-haspopup': 'dialog' });
  }

  /** @param {string} bot @returns {boolean} */
  #isDeclared(bot) {
    return !!this.answer?.declared_bots?.includes(bot);
  }

  /** @param {string} bot is empty for a new one */
  #open(bot) {
    new BotScreen(this.client, bot, this.#isDeclared(bot)).dialog.addEventListener('close', () => this.fetch());
  }

  /** @param {string} name @returns {Promise<void>} */
  async #create(name) {
    await this.change('bot', { name });
    this.client.people.refresh();
    await this.createToken(texts.firstToken, name);
  }
}

customElements.define('papo-bots', Bots);

/** @param {Client} client @param {boolean} listsAll whether it also has the bots of other people @returns {HTMLElement} */
export const botsSection = (client, listsAll) => Object.assign(new Bots(), { client, listsAll, className: 'section' });
