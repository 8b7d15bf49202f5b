/** The section People: all accounts, and the logins and doubled accounts that wait for a decision. */
import { h, icon, redraw } from '../../dom.js';
import { fetchInvitations } from '../../logic/invitation.js';
import { isolate } from '../../logic/names.js';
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

/** @type {Record<string, (person: import('../../logic/people.js').Person) => boolean | undefined>} */
const FILTERS = {
  all: () => true,
  admins: ({ admin, removed }) => admin && !removed,
  guests: ({ guest, removed }) => guest && !removed,
  bots: ({ bot, removed }) => bot && !removed,
  unused: ({ unclaimed, bot, removed }) => unclaimed && !bot && !removed,
  deactivated: ({ removed }) => removed,
};

/** A row opens what administrators do with the account. */
class AccountList extends PeopleList {
  includes = FILTERS.all;
  needsAll = true;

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
    return [mail && t.mail.invite.delivery[mail], ...facts].filter(Boolean).join(' · ');
  }

  /** @param {import('../people-list.js').Item} item @returns {HTMLElement} */
  drawRow({ person, kind, status }) {
    const { client } = this;
    const { user, label, avatar, removed } = person;
    return row({
      symbol: drawSymbol(kind, label, avatar), title: label, tags: accountTags(person), detail: status, end: icon('forward'),
      press: () => openManagement(client, user).addEventListener('close', () => this.refresh()),
    }, { name: 'manage', class: removed && 'is-past', title: t.team.people.manage(isolate(label)), 'aria-haspopup': 'dialog' });
  }
}

customElements.define('papo-account-list', AccountList);

class PeopleSection extends View {
  #chosen = 'all';
  #countedVersion = -1;
  #filters = h('div');
  #list = new AccountList();

  build() {
    const { client } = this;
    const refused = Object.assign(new RefusedLogins(), { client });
    const doubles = Object.assign(new Doubles(), { client });
    this.#list.client = client;
    client.people.loadAll();
    this.replaceChildren(refused, doubles, filterField(this.#list, t.admin.people.search), this.#filters, this.#list);
  }

  update() {
    const { people } = this.client;
    // Counting a large company at every event would be slow.
    if (this.#countedVersion === people.version || people.isPartial) return;
    this.#countedVersion = people.version;
    const everybody = people.all();
    const labels = t.admin.people.filters;
    const filters = Object.entries(FILTERS).map(([name, includes]) => ({ name, label: labels[name], count: everybody.filter(includes).length }));
    redraw(this.#filters, filterBar(filters, this.#chosen, (name) => this.#choose(name)));
  }

  /** @param {string} name */
  #choose(name) {
    this.#chosen = name;
    this.#countedVersion = -1;
    this.#list.includes = FILTERS[name];
    this.client.changed();
  }
}

customElements.define('papo-admin-people', PeopleSection);

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const peopleSection = (client) => Object.assign(new PeopleSection(), { client });
