/** Pairs of accounts that may belong to one person. */
import { button, h } from '../dom.js';
import { isolate } from '../logic/names.js';
import { textFor } from '../logic/texts.js';
import { throttle } from '../logic/throttle.js';
import { ask } from '../parts/ask.js';
import { menuItem, openMenu } from '../parts/menu.js';
import { t } from '../settings.js';
import { Review } from './admin/review.js';
import { explain } from './complaint.js';
import { warning } from './page.js';

/** As the service `doubles` reports it. @typedef {{user: string, other: string, reason: string, confirmed?: boolean}} Pair */

/** The minimum time between two fetches, in milliseconds. */
const PAUSE = 500;
const texts = t.logins.doubles;

/**
 * Says what deactivating an account does to its doubles.
 * @param {import('../logic/client.js').Client} client @param {string} person @returns {Promise<HTMLElement[]>}
 */
export async function twinWarnings(client, person) {
  const { connection, people } = client;
  /** @type {Pair[]} */
  const pairs = (await connection.ask('doubles', { person })).doubles;
  return pairs.flatMap(({ user, other, confirmed }) => {
    const twin = people.get(user) === people.get(person) ? other : user;
    const describe = confirmed && twin !== client.user ? texts.goesToo : texts.stays;
    return people.get(twin)?.removed ? [] : warning(describe(people.inFull(twin)));
  });
}

/** Lets an administrator decide about each pair. */
export class Doubles extends Review {
  /** @type {Pair[]} */
  #pairs = [];
  #total = 0;
  /** The version of the people for which the pairs were requested. @type {number | undefined} */
  #version = -1;
  #refresh = throttle(() => this.#fetch(), PAUSE);
  #note = '';

  constructor() {
    super(texts);
  }

  update() {
    const { people } = this.client;
    // A partial list changes with each search, and not with each new account.
    const version = people.isPartial ? people.index : people.version;
    if (this.#version !== version) {
      this.#version = version;
      this.#refresh();
    }
    const rows = this.#pairs.map((pair) => ({ pair, ...this.#describe(pair) }));
    this.show(rows, {
      key: ({ pair }) => `${pair.user}:${pair.other}`,
      isSame: (row, before) => row.names === before.names && row.facts === before.facts,
      create: (row) => this.#draw(row),
    }, { total: this.#total, note: this.#note });
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    try {
      const { doubles, total } = await this.client.connection.ask('doubles');
      this.#pairs = doubles;
      this.#total = total;
      this.#note = total > doubles.length ? t.about.more(total - doubles.length) : '';
    } catch (/** @type {any} */ failure) {
      this.#note = t.errorText(failure);
    }
    this.update();
  }

  /** @param {Pair} pair @returns {{names: string, facts: string}} */
  #describe({ user, other, reason, confirmed }) {
    const { people } = this.client;
    const removed = [user, other].filter((name) => people.get(name)?.removed).map((name) => texts.isRemoved(isolate(name)));
    const facts = [textFor(texts.reasons, reason), confirmed ? texts.confirmed : texts.unconfirmed, ...removed];
    return { names: texts.pair(people.inFull(user), people.inFull(other)), facts: facts.filter(Boolean).join(' · ') };
  }

  /** @param {{pair: Pair, names: string, facts: string}} row @returns {HTMLElement} */
  #draw({ pair, names, facts }) {
    const onclick = (/** @type {Event} */ { currentTarget }) => openMenu(/** @type {HTMLElement} */ (currentTarget), this.#choices(pair, names), names);
    return h('li', null, h('div', { class: 'list-row particulars' }, h('strong', null, names), h('p', { class: 'hint' }, facts)),
      button(texts.decide, null, '', { onclick, name: 'decide', 'aria-haspopup': 'dialog' }));
  }

  /** @param {Pair} pair @param {string} names @returns {HTMLElement[]} */
  #choices({ user, other, confirmed }, names) {
    const { client } = this;
    /** @param {'same' | 'different'} verdict */
    const decide = (verdict) => ask({ title: names, text: texts.questions[verdict], action: texts[verdict] }, [],
      () => this.#send('twin', { user, other, same: verdict === 'same' }));
    const keepable = [[user, other], [other, user]].filter(([kept]) => !client.people.get(kept)?.removed);
    return [
      ...(confirmed ? [] : [menuItem('same', 'link', texts.same, () => decide('same'))]),
      menuItem('different', 'people', texts.different, () => decide('different')),
      ...keepable.map(([kept, ended]) => menuItem('keep', 'check', texts.keep(isolate(kept)), () => this.#keep(kept, ended))),
    ];
  }

  /** @param {string} user @param {string} other */
  #keep(user, other) {
    const { people } = this.client;
    const action = texts.keep(isolate(user));
    const question = { title: `${action}?`, text: texts.keepText(people.inFull(user), people.inFull(other)), action, isDangerous: true };
    ask(question, [], () => this.#send('keep_account', { user, other }));
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #send(service, keys) {
    const { client } = this;
    await client.connection.ask(service, keys).catch(explain({ denied: t.logins.onlyOperator })).finally(this.#refresh);
    client.people.refresh();
  }
}

customElements.define('papo-doubles', Doubles);
