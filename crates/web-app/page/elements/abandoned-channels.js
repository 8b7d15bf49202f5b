import { button, h } from '../dom.js';
import { PAGE } from '../logic/finder/finder.js';
import { isolate } from '../logic/names.js';
import { confirm } from '../parts/dialog.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { Review } from './admin/review.js';

/** Lets an administrator delete the private channels and groups in which no active person is left. Nobody can read them. */
export class AbandonedChannels extends Review {
  constructor() {
    super(t.team.abandoned);
  }

  update() {
    const { abandoned } = this.client.directory;
    const rest = { total: abandoned.length, note: abandoned.length > PAGE ? t.about.more(abandoned.length - PAGE) : '' };
    this.show(abandoned.slice(0, PAGE), { key: (name) => name, isSame: () => true, create: (name) => this.#draw(name) }, rest);
  }

  /** @param {string} name @returns {HTMLElement} */
  #draw(name) {
    const label = t.team.abandoned.deleteNamed(isolate(name));
    return h('li', { 'data-abandoned': name }, row({ symbol: 'lock', title: name }),
      button(t.actions.delete, () => this.client.attempt(this.#delete(name)), 'danger quiet', { name: 'delete_channel', 'aria-label': label }));
  }

  /** @param {string} channel @returns {Promise<void>} */
  async #delete(channel) {
    const { client } = this;
    if (!(await confirm({ title: t.manage.deleteTitle(isolate(channel)), text: t.team.abandoned.deleteText, action: t.manage.delete_channel }))) return;
    await client.connection.ask('delete_channel', { channel }).finally(() => client.directory.refresh());
    client.notice((t) => t.manage.deleted(isolate(channel)));
  }
}

customElements.define('papo-abandoned-channels', AbandonedChannels);
