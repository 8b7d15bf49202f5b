import { button, h, reconcile } from '../dom.js';
import { t } from '../settings.js';
import { openAccessReview } from './access-review.js';
import { openManagement } from './manage-person.js';
import { momentText } from './page.js';
import { View } from './view.js';

const texts = t.logins.notices;

/** A bar that says what others did to the user's account. It stays until it is dismissed, on any device. */
export class AccountNotices extends View {
  #list = h('ul', { tabIndex: 0, 'aria-live': 'polite' });
  #review = button(t.team.manage.review, () => this.#openReview(), '', { name: 'review' });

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
    const rows = this.client.accountNews.notices.map((notice, n) => ({ key: String(n), time: notice.timestamp, text: this.#sentence(notice) }));
    this.hidden = !rows.length;
    const wasRecovered = this.client.accountNews.notices.some(({ kind }) => kind === 'sessions_ended');
    this.#review.hidden = !wasRecovered || !this.client.features.offers('review');
    reconcile(this.#list, rows, {
      key: ({ key }) => key, create: ({ time, text }) => h('li', null, text, ' ', h('time', { dateTime: time }, `(${momentText(time)})`)),
    });
  }

  #openReview() {
    const { client } = this;
    const isAdmin = client.people.get(client.user)?.admin;
    client.attempt(openAccessReview(client, client.user, isAdmin ? openManagement : undefined));
  }

  /** @param {import('../logic/account-news.js').Notice} notice @returns {string} */
  #sentence({ kind, by, user, number }) {
    const { people } = this.client;
    // A newer servidor may know more kinds.
    const describe = texts.kinds[kind] ?? texts.other;
    return describe(by ? people.inFull(by) : t.audit.sources.operator, number ? t.audit.numberedAccount(number) : people.inFull(user ?? ''));
  }
}

customElements.define('papo-account-notices', AccountNotices);
