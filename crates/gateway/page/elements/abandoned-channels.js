import { button, h, icon, reconcile } from '../dom.js';
import { isolate } from '../logic/names.js';
import { confirm } from '../parts/dialog.js';
import { t } from '../settings.js';
import { isEqual } from './page.js';
import { View } from './view.js';

/** Lets an administrator delete the private channels and groups in which no active person is left. Nobody can read them. */
export class AbandonedChannels extends View {
  #list = h('ul', { class: 'listing' });

  build() {
    const { title, hint } = t.team.abandoned;
    this.replaceChildren(h('section', null, h('h2', null, title), h('p', { class: 'hint' }, hint), this.#list));
  }

  update() {
    const { abandoned } = this.client.directory;
    this.hidden = !abandoned.length;
    reconcile(this.#list, abandoned, { key: (name) => name, isSame: isEqual, create: (name) => this.#draw(name) });
  }

  /** @param {string} name @returns {HTMLElement} */
  #draw(name) {
    const label = t.team.abandoned.deleteNamed(isolate(name));
    return h('li', { 'data-abandoned': name },
      h('span', { class: 'entry' }, icon('lock'), h('span', { class: 'name', dir: 'auto' }, name)),
      button(t.actions.delete, () => this.client.attempt(this.#delete(name)), 'danger quiet', { name: 'delete_channel', 'aria-label': label }));
  }

  /** @param {string} channel @returns {Promise<void>} */
  async #delete(channel) {
    const { client } = this;
    if (!(await confirm({ title: t.manage.deleteTitle(isolate(channel)), text: t.team.abandoned.deleteText, action: t.manage.delete_channel }))) return;
    client.requireConnection();
    await client.connection.ask('delete_channel', { channel }).finally(() => client.directory.refresh());
    client.notice((t) => t.manage.deleted(isolate(channel)));
  }
}

customElements.define('papo-abandoned-channels', AbandonedChannels);
