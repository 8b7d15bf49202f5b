import { button, h, reconcile } from '../dom.js';
import { textFor } from '../logic/texts.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { openAccessReview } from './access-review.js';
import { REMEDIES } from './manage-person.js';
import { momentText } from './page.js';
import { sharedLink } from './sharing.js';
import { View } from './view.js';

const texts = t.logins.notices;

/** A bar that says what others did to the user's account. It stays until it is dismissed, on any device. */
export class AccountNotices extends View {
  #list = h('ul', { tabIndex: 0, 'aria-live': 'polite' });
  #review = button(t.team.manage.review, () => this.#openReview(), '', { name: 'review' });
  /** The ended links for which this page has made new ones. @type {Set<string>} */
  #replaced = new Set();

  build() {
    const { client } = this;
    const dismiss = async () => {
      await client.connection.ask('dismiss_notices');
      client.accountNews.refresh();
    };
    this.setAttribute('role', 'region');
    this.setAttribute('aria-label', texts.title);
    this.replaceChildren(this.#list, this.#review, button(texts.dismiss, () => client.attempt(dismiss())));
  }

  update() {
    const rows = this.client.accountNews.notices.map((notice, n) => {
      const { timestamp: time, link } = notice;
      const terms = link && JSON.stringify(link);
      return { key: String(n), time, text: this.#sentence(notice), terms: this.#replaced.has(`${time} ${terms}`) ? undefined : terms };
    });
    this.hidden = !rows.length;
    const wasRecovered = this.client.accountNews.notices.some(({ kind }) => kind === 'sessions_ended');
    this.#review.hidden = !wasRecovered;
    reconcile(this.#list, rows, {
      key: ({ key }) => key,
      create: ({ time, text, terms }) => h('li', null, text, ' ', h('time', { dateTime: time }, `(${momentText(time)})`), ' ',
        terms && button(texts.newLink, () => this.client.attempt(this.#replaceLink(time, terms)), 'link', { name: 'new-link' })),
    });
  }

  /** Makes a link for what an ended one had left to give, and shows it. @param {string} time @param {string} terms as JSON @returns {Promise<void>} */
  async #replaceLink(time, terms) {
    const { client } = this;
    const key = `${time} ${terms}`;
    if (this.#replaced.has(key)) return;
    const { expires, ...keys } = JSON.parse(terms);
    const seconds = expires ? Math.max(1, Math.round((Date.parse(expires) - Date.now()) / 1000)) : 0;
    this.#replaced.add(key);
    const { invitation } = await client.connection.ask('invitation_link', { ...keys, expires_in: seconds }).catch((failure) => {
      this.#replaced.delete(key);
      throw failure;
    });
    this.update();
    openDialog({ title: texts.newLinkTitle, kind: 'small' }, h('p', null, texts.newLinkText), sharedLink('new-link', t.team.manage.link, invitation));
  }

  #openReview() {
    const { client } = this;
    const isAdmin = client.people.get(client.user)?.admin;
    client.attempt(openAccessReview(client, client.user, isAdmin ? REMEDIES : undefined));
  }

  /** @param {import('../logic/account-news.js').Notice} notice @returns {string} */
  #sentence({ kind, by, user, number }) {
    const { people } = this.client;
    // A newer servidor may know more kinds.
    const describe = textFor(texts.kinds, kind) ?? texts.other;
    return describe(by ? people.inFull(by) : t.audit.sources.operator, number ? t.audit.numberedAccount(String(number)) : people.inFull(user ?? ''));
  }
}

customElements.define('papo-account-notices', AccountNotices);
