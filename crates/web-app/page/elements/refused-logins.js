import { button, h, iconButton } from '../dom.js';
import { isolate } from '../logic/names.js';
import { textFor } from '../logic/texts.js';
import { ask } from '../parts/ask.js';
import { menuItem, openMenu } from '../parts/menu.js';
import { t } from '../settings.js';
import { Review } from './admin/review.js';
import { explain } from './complaint.js';
import { momentText, warning } from './page.js';
import { PersonInput } from './person-input.js';

/** With the sentence for its reason. @typedef {import('../logic/account-news.js').RefusedLogin & {why: string}} Login */

const texts = t.logins.refused;

/** @param {Login} login @returns {string} */
const nameOf = ({ display_name, user_name, email }) => display_name || user_name || email || texts.nameless;

/**
 * The person may have chosen these names, so each is kept apart from what the page says about it.
 * @param {Login} login @param {string} [remedy] @returns {HTMLElement}
 */
function drawLogin(login, remedy) {
  const { user_name, email, verified, suspended, why, timestamp } = login;
  return h('div', { class: 'list-row particulars' },
    h('p', null, h('strong', { dir: 'auto' }, nameOf(login)), ' ', user_name !== nameOf(login) && h('bdi', { class: 'hint' }, user_name)),
    email && h('p', { class: 'hint' }, h('bdi', null, email), ' · ', verified ? texts.verified : h('strong', { class: 'failure' }, texts.unverified)),
    suspended && warning(t.errors.login_suspended),
    h('p', { class: 'hint' }, why, ' ', h('time', { dateTime: timestamp }, momentText(timestamp))),
    !suspended && remedy && h('p', { class: 'hint' }, remedy));
}

/** Lets an administrator decide whose the refused logins of single sign-on are. */
export class RefusedLogins extends Review {
  constructor() {
    super({ title: texts.title, hint: texts.hint, isUrgent: true });
  }

  build() {
    super.build();
    this.client.accountNews.refresh();
  }

  update() {
    const { accountNews, people } = this.client;
    const logins = accountNews.refusedLogins.map((login) => {
      const account = login.account ? people.inFull(login.account) : people.deletedLabel;
      return { ...login, why: textFor(texts.reasons, login.reason)?.(account) ?? '' };
    });
    this.show(logins, { key: ({ identity }) => identity, create: (login) => this.#draw(login) });
  }

  /** @param {Login} login @returns {HTMLElement} */
  #draw(login) {
    const title = t.arranging.options(isolate(nameOf(login)));
    const dismiss = () => this.client.attempt(this.#send('dismiss_login', { identity: login.identity, admit: false }));
    const onclick = (/** @type {Event} */ { currentTarget }) => openMenu(/** @type {HTMLElement} */ (currentTarget),
      [menuItem('admit', 'plus', texts.admit, () => this.#admit(login)), menuItem('dismiss', 'close', texts.dismiss, dismiss)], title);
    return h('li', null, drawLogin(login, textFor(texts.remedies, login.reason)), button(texts.connect, () => this.#connect(login), '', { name: 'connect' }),
      iconButton('more', title, null, { onclick, name: 'options', 'aria-haspopup': 'dialog' }));
  }

  /** @param {Login} login */
  #connect(login) {
    const { client } = this;
    const { people } = client;
    const person = new PersonInput(client, 'account', texts.account, { kinds: ['person', 'guest'] });
    person.input.value = login.suspended ? '' : people.get(login.account ?? '')?.user ?? '';
    const fields = [drawLogin(login), !login.verified && warning(texts.noProof), person.element];
    ask({ title: texts.connectTitle, text: texts.connectText, action: texts.connect }, fields, async () => {
      const user = await person.resolve();
      const denied = user === client.user ? texts.ownAccount : t.logins.onlyOperator;
      await this.#send('connect_login', { identity: login.identity, user }).catch(explain({ denied }));
      people.refresh();
      client.notice(() => texts.connected(people.inFull(user)));
    });
  }

  /** @param {Login} login */
  #admit(login) {
    ask({ title: `${texts.admit}?`, text: texts.admitText, action: texts.admit }, drawLogin(login), async () => {
      await this.#send('dismiss_login', { identity: login.identity, admit: true }).catch(explain({ denied: texts.stillConnected }));
      this.client.notice(() => texts.admitted);
    });
  }

  /** @param {string} service @param {object} keys @returns {Promise<void>} */
  async #send(service, keys) {
    const { client } = this;
    await client.connection.ask(service, keys).finally(client.accountNews.refresh);
  }
}

customElements.define('papo-refused-logins', RefusedLogins);
