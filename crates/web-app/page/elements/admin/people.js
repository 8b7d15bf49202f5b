/** The section People: all accounts, and the logins and doubled accounts that wait for a decision. */
import { h, icon, redraw } from '../../dom.js';
import { ALL_ACCOUNTS, peopleFinder } from '../../logic/finder/people.js';
import { fetchInvitations } from '../../logic/invitation.js';
import { isolate } from '../../logic/names.js';
import { jobOf } from '../../logic/profiles.js';
import { fetchSuspensions } from '../../logic/suspensions.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { Doubles } from '../doubles.js';
import { accountFacts, accountTags, openManagement } from '../manage-person.js';
import { filterField } from '../page.js';
import { PeopleList } from '../people-list.js';
import { RefusedLogins } from '../refused-logins.js';
import { drawSymbol } from '../symbol.js';
import { View } from '../view.js';
import { filterBar } from './filters.js';

/** @type {Record<string, import('../../logic/finder/people.js').PeopleScope>} */
const FILTERS = {
  all: { kinds: ALL_ACCOUNTS, activeFirst: true },
  admins: { admins: true },
  guests: { kinds: ['guest'] },
  bots: { kinds: ['bot'] },
  unused: { kinds: ['person', 'guest'], unclaimed: true },
  deactivated: { kinds: ['deactivated'] },
};

/** @param {import('../../logic/client.js').Client} client @param {string} filter @param {number} first */
const finderOf = (client, filter, first) => peopleFinder(client, { ...FILTERS[filter], byAddress: true, byProfile: true, similar: true }, first);

/** A row opens what administrators do with the account. */
class AccountList extends PeopleList {
  /** @type {Map<string, import('../../logic/invitation.js').Invitation['mail']>} */
  #mails = new Map();
  /** @type {Map<string, import('../../logic/suspensions.js').Suspension>} */
  #suspensions = new Map();

  async refresh() {
    super.refresh();
    // The next refresh tries again.
    const lists = await Promise.all([fetchInvitations(this.client), fetchSuspensions(this.client)]).catch(() => undefined);
    if (!lists || !this.isConnected) return;
    const [invitations, suspensions] = lists;
    this.#suspensions = suspensions;
    this.#mails = new Map(invitations.filter(({ newcomer }) => !newcomer).map(({ user, mail }) => [user, mail]));
    this.update();
  }

  /** What has become of the account's invitation by mail, and its other facts. @param {string} user @returns {string} */
  statusOf(user) {
    const mail = this.#mails.get(user);
    const facts = accountFacts(this.client, this.client.people.get(user) ?? { user }, this.#suspensions.get(user));
    return [mail && t.mail.invite.delivery[mail], ...facts, jobOf(this.client.people.get(user))].filter(Boolean).join(' · ');
  }

  /** @param {import('../people-list.js').Item} item @returns {HTMLElement} */
  drawRow({ person, label, kind, status }) {
    const { client } = this;
    const { user, avatar, removed } = person;
    return row({
      symbol: drawSymbol(kind, label, avatar), title: label, tags: accountTags(person), detail: status, end: icon('forward'),
      press: () => openManagement(client, user).addEventListener('close', () => this.refresh()),
    }, { name: 'manage', class: removed && 'is-past', title: t.team.people.manage(isolate(label)), 'aria-haspopup': 'dialog' });
  }
}

customElements.define('papo-account-list', AccountList);

class PeopleSection extends View {
  #chosen = 'all';
  /** One for each filter. @type {Map<string, import('../../logic/finder/finder.js').Finder<import('../../logic/people.js').Person>>} */
  #counters = new Map();
  #filters = h('div');
  #list = new AccountList();

  build() {
    const { client } = this;
    const refused = Object.assign(new RefusedLogins(), { client });
    const doubles = Object.assign(new Doubles(), { client });
    this.#list.client = client;
    this.#counters = new Map(Object.keys(FILTERS).map((name) => [name, finderOf(client, name, 1)]));
    this.#list.finder = finderOf(client, this.#chosen, this.#list.limit);
    this.replaceChildren(refused, doubles, filterField(this.#list, t.admin.people.search), this.#filters, this.#list);
  }

  update() {
    redraw(this.#filters, filterBar(this.#counters, t.admin.people.filters, this.#chosen, (name) => this.#choose(name)));
  }

  /** @param {string} name */
  #choose(name) {
    this.#chosen = name;
    this.#list.finder = finderOf(this.client, name, this.#list.limit);
    this.client.changed();
  }
}

customElements.define('papo-admin-people', PeopleSection);

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const peopleSection = (client) => Object.assign(new PeopleSection(), { client });
