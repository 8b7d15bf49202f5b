/** The accounts that use most of their limits. A row leads to what stops one, and gives its room back. */
import { button, h, icon } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { goTo } from '../../navigation.js';
import { section } from '../../parts/forms.js';
import { row } from '../../parts/row.js';
import { ADMIN } from '../../route.js';
import { t } from '../../settings.js';
import { cleanUp, cleanUpDeleted, mayCleanUp } from '../clean-up.js';
import { accountTags, openManagement } from '../manage-person.js';
import { drawSymbol } from '../symbol.js';
import { countsOf, drawMeter, drawUsage, percentText, sharesOf } from '../usage.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../usage.js').Usage} Usage */
/** @typedef {import('../usage.js').Limits} Limits */

/** So many are shown at first. */
const FEW = 10;
const texts = t.usage.heaviest;

export class Heaviest {
  #limit = FEW;
  #client;

  /** @param {Client} client */
  constructor(client) {
    this.#client = client;
  }

  /**
   * @param {{heaviest?: Usage[], limits?: Limits}} answer of the service `storage` @param {() => Promise<void>} renew
   * @returns {HTMLElement}
   */
  draw({ heaviest = [], limits = {} }, renew) {
    const rows = heaviest.slice(0, this.#limit).map((usage) => {
      const press = () => this.#client.attempt(this.#open(usage, limits).then(renew));
      return h('li', { 'data-user': usage.user, 'data-of': usage.of }, this.#drawRow(usage, limits, press));
    });
    return section({ title: texts.title, hint: texts.hint },
      rows.length ? h('ul', { class: 'row-list ruled heaviest' }, rows) : h('p', { class: 'hint' }, texts.none),
      heaviest.length > rows.length && button(texts.showAll(heaviest.length), () => this.#showAll(), 'link', { name: 'all-accounts' }));
  }

  #showAll() {
    this.#limit = Infinity;
    this.#client.changed();
  }

  /** @param {Usage} usage @param {Limits} limits @param {() => void} press @returns {HTMLElement} */
  #drawRow(usage, limits, press) {
    const { people } = this.#client;
    const { user = '', of, disk, clearing } = usage;
    const person = of === 'account' ? people.get(user) ?? { user } : undefined;
    const title = of === 'account' ? people.label(user) : texts.groups[of];
    const facts = [
      clearing && texts.clearing, person?.removed && t.team.people.removed, person && title !== user && isolate(`@${user}`),
      disk > 0 && texts.onDisk(t.files.size(disk)), ...countsOf(usage),
    ];
    const share = Math.max(...Object.values(sharesOf(usage, limits)));
    return row({
      symbol: person ? drawSymbol(person.bot ? 'bot' : 'person', title, person.avatar) : 'people',
      title, tags: person && accountTags(person), detail: facts.filter(Boolean).join(' · '), press,
      end: [h('span', { class: 'share' }, percentText(share), drawMeter(share, title)), icon('forward')],
    }, { class: person?.removed && 'is-past' });
  }

  /** @param {Usage} usage @param {Limits} limits @returns {Promise<unknown>} */
  async #open(usage, limits) {
    const client = this.#client;
    const { user = '', of } = usage;
    if (of === 'anonymous') return goTo(`${ADMIN}/seguranca`);
    if (of === 'deleted') return cleanUpDeleted(client);
    await client.people.learn([user]);
    return mayCleanUp(client, user) ? cleanUp(client, user, drawUsage(usage, limits)) : openManagement(client, user);
  }
}
