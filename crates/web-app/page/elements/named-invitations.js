import { button, h, keep } from '../dom.js';
import { fetchInvitations } from '../logic/invitation.js';
import { isolate } from '../logic/names.js';
import { search } from '../logic/text.js';
import { textFor } from '../logic/texts.js';
import { ask } from '../parts/ask.js';
import { section } from '../parts/forms.js';
import { row, rowList } from '../parts/row.js';
import { t } from '../settings.js';
import { sendAgain } from './mail/invitations.js';
import { filterField, momentText } from './page.js';
import { guestTag } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/invitation.js').Invitation} Invitation */

/** A longer list is cut, and gets a search field. */
const SHOWN = 30;
/** A long list takes many requests. Each invitation in it puts off the next refresh by this many milliseconds. */
const PAUSE_EACH = 5;

const texts = t.logins.invitations;

/** Lists, revokes and resends the invitations for one name or address, which include the links for a new password. */
export class NamedInvitations extends View {
  typed = '';
  /** Whether it leaves out the invitations that were not mailed. */
  isForMail = false;

  /** @type {Invitation[]} */
  #invitations = [];
  #fetchedAt = 0;

  render() {
    const all = this.#invitations;
    this.hidden = !all.length;
    const found = this.typed ? search(all, this.typed, ({ user, email }) => [user, email]) : all;
    const [active, blocked] = [found.filter(({ obstacle }) => !obstacle), found.filter(({ obstacle }) => obstacle)];
    const hasFilter = all.length > SHOWN || !!this.typed;
    return [
      (hasFilter || active.length > 0) && section({ title: texts.title },
        hasFilter && keep('filter', filterField(this, t.admin.people.search)),
        ...this.#list(active),
        !active.length && h('p', { class: 'hint' }, t.people.nothing)),
      blocked.length > 0 && section({ title: texts.blocked }, ...this.#list(blocked)),
    ];
  }

  /** @param {Invitation[]} invitations @returns {import('../dom.js').Child[]} */
  #list(invitations) {
    return [
      rowList(invitations.slice(0, SHOWN).map((invitation) => this.#draw(invitation))),
      invitations.length > SHOWN && h('p', { class: 'hint' }, t.about.more(invitations.length - SHOWN)),
    ];
  }

  /** @returns {Promise<void>} */
  async refresh() {
    const pause = Math.max(0, this.#invitations.length - SHOWN) * PAUSE_EACH;
    if (performance.now() >= this.#fetchedAt + pause) await this.#fetch();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    this.#fetchedAt = performance.now();
    const all = (await fetchInvitations(this.client)).filter(({ mail }) => mail || !this.isForMail);
    // Refused mails come first, because they need a correction.
    this.#invitations = all.sort((a, b) => Number(b.mail === 'refused') - Number(a.mail === 'refused') || Date.parse(b.until) - Date.parse(a.until));
    this.update();
  }

  /** @param {Invitation} invitation @returns {import('../dom.js').Child[]} */
  #draw(invitation) {
    const { id, user, by, admin, until, mail, email, newcomer, guest, obstacle } = invitation;
    const { client } = this;
    const { invite } = t.team;
    const name = newcomer ? isolate(email ?? t.mail.invite.unknownAddress) : client.people.inFull(client.people.get(user)?.user ?? user);
    const text = mail ? t.mail.invite.revokeText : texts.revokeText;
    const revoke = () => ask({ title: `${texts.revoke(name)}?`, text, action: invite.revoke, isDangerous: true }, [], async () => {
      await client.connection.ask('revoke_invitation', { id }).finally(() => this.#fetch());
    });
    const resend = () => client.attempt(sendAgain(client, invitation).finally(() => this.#fetch()));
    const facts = [!newcomer && email && isolate(email), texts.by(by ? client.people.inSentence(by) : ''), admin && t.team.people.admin, invite.until(momentText(until))];
    if (obstacle) facts.unshift(textFor(texts.obstacles, obstacle) ?? obstacle);
    const delivery = mail && [h('span', { class: `mail-${mail}` }, t.mail.invite.delivery[mail]), ' · '];
    return [
      row({ symbol: mail ? 'mail' : 'personAdd', title: name, tags: guestTag(guest), detail: h('span', null, delivery, facts.filter(Boolean).join(' · ')) }),
      email && !obstacle && client.mail.state.enabled
        && button(t.mail.invite.again, resend, 'quiet', { name: 'send-again', 'aria-label': `${t.mail.invite.again}: ${name}` }),
      button(invite.revoke, revoke, 'danger quiet', { name: 'revoke-named', 'aria-label': texts.revoke(name) }),
    ];
  }
}

customElements.define('papo-named-invitations', NamedInvitations);
