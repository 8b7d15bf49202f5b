import { button } from '../dom.js';
import { ask } from '../parts/ask.js';
import { section } from '../parts/forms.js';
import { row, rowList } from '../parts/row.js';
import { t } from '../settings.js';
import { momentText } from './page.js';
import { View } from './view.js';

/** As the service `named_invitations` reports it. @typedef {{id: number, user: string, by?: string, admin?: boolean, until: string}} Invitation */

const texts = t.logins.invitations;

/** Lists and revokes the invitations for one name, which include the links for a new password. */
export class NamedInvitations extends View {
  /** @type {Invitation[]} */
  #invitations = [];

  render() {
    this.hidden = !this.#invitations.length;
    return [section({ title: texts.title, level: 'h3' }, rowList(this.#invitations.map((invitation) => this.#draw(invitation))))];
  }

  /** @returns {Promise<void>} */
  async fetch() {
    const { connection, features } = this.client;
    if (!features.offers('named_invitations')) return;
    const pages = [await connection.ask('named_invitations')];
    while (pages.at(-1)?.next != null) pages.push(await connection.ask('named_invitations', { after: pages.at(-1)?.next }));
    this.#invitations = pages.flatMap(({ invitations }) => invitations);
    this.update();
  }

  /** @param {Invitation} invitation @returns {HTMLElement[]} */
  #draw({ id, user, by, admin, until }) {
    const { client } = this;
    const { invite } = t.team;
    const name = client.people.inFull(client.people.get(user)?.user ?? user);
    const revoke = () => ask({ title: `${texts.revoke(name)}?`, text: texts.revokeText, action: invite.revoke, isDangerous: true }, [], async () => {
      client.requireConnection();
      await client.connection.ask('revoke_invitation', { id }).finally(() => this.fetch());
    });
    const facts = [texts.by(by ? client.people.inSentence(by) : ''), admin && t.team.people.admin, invite.until(momentText(until))];
    return [
      row({ symbol: 'personAdd', title: name, detail: facts.filter(Boolean).join(' · ') }),
      button(invite.revoke, revoke, 'danger quiet', { name: 'revoke-named', 'aria-label': texts.revoke(name) }),
    ];
  }
}

customElements.define('papo-named-invitations', NamedInvitations);
