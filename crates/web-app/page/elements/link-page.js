import { h, keep } from '../dom.js';
import { router } from '../navigation.js';
import { HOME } from '../route.js';
import { t } from '../settings.js';
import { backButton } from './page.js';
import { View } from './view.js';

/** Returns to the screen on which a link to a message was pressed. */
export const leaveLink = () => router.returnTo(router.previous ?? HOME);

/** Stands in for a linked message while the chat has not said where that is. */
export class LinkPage extends View {
  build() {
    this.className = 'pane';
  }

  render() {
    const { client } = this;
    const { title, waits } = t.frame.link;
    const isExpected = ['connecting', 'online'].includes(client.connection.state);
    return [
      keep('header', h('header', null, backButton(client, t.close, leaveLink), h('div', { class: 'title' }, h('h1', null, title)))),
      h('p', { class: 'welcome', role: 'status' }, isExpected ? t.loading : waits),
    ];
  }
}

customElements.define('papo-link', LinkPage);
