import { button, h } from '../../dom.js';
import { nameOf } from '../../logic/finder/channels.js';
import { isolate } from '../../logic/names.js';
import { confirm } from '../../parts/dialog.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { Review } from './review.js';

const texts = t.handles.all;

/** Lets an administrator free any handle, also that of a private channel which they cannot see. */
export class AllHandles extends Review {
  constructor() {
    super(texts);
  }

  build() {
    super.build();
    // A list from before the user became an administrator does not say who has set each handle.
    this.client.handles.refresh();
  }

  update() {
    const { handles, directory, people } = this.client;
    // In a large chat, each channel's present name costs a search.
    const presentName = (/** @type {string} */ channel) => nameOf((this.isOpen && directory.get(channel)) || { channel });
    const items = handles.all.map(({ handle, channel, by }) => {
      const place = channel ? `#${isolate(presentName(channel))}` : texts.hidden;
      return { handle, detail: by ? `${place} · ${texts.setBy(people.inSentence(by))}` : place };
    });
    this.show(items, { key: ({ handle }) => handle, isSame: (item, before) => item.detail === before.detail, create: (item) => this.#draw(item) });
  }

  /** @param {{handle: string, detail: string}} item @returns {HTMLElement} */
  #draw({ handle, detail }) {
    const free = () => this.client.attempt(this.#free(handle));
    return h('li', { 'data-handle': handle }, row({ symbol: 'people', title: `@${handle}`, detail }),
      button(texts.free, free, 'danger quiet', { name: 'free_handle', 'aria-label': `${texts.free} @${isolate(handle)}` }));
  }

  /** @param {string} handle @returns {Promise<void>} */
  async #free(handle) {
    const { client } = this;
    if (!(await confirm({ title: `${texts.free} @${isolate(handle)}?`, text: texts.freeText, action: texts.free }))) return;
    await client.connection.ask('free_handle', { handle }).finally(() => client.handles.refresh());
  }
}

customElements.define('papo-all-handles', AllHandles);
