/** The section Channels: which channels newcomers join, the archived and abandoned ones, and all handles. */
import { button, h, redraw } from '../../dom.js';
import { channelFinder, nameOf } from '../../logic/finder/channels.js';
import { isolate } from '../../logic/names.js';
import { t } from '../../settings.js';
import { AbandonedChannels } from '../abandoned-channels.js';
import { ChannelList } from '../channel-list.js';
import { filterField } from '../page.js';
import { View } from '../view.js';
import { filterBar } from './filters.js';
import { AllHandles } from './handles.js';

/** @typedef {import('../../logic/directory.js').Listing} Listing */

const texts = t.admin.channels;

/** @type {Record<string, import('../../logic/finder/channels.js').ChannelScope>} */
const FILTERS = {
  all: {},
  default: { isDefault: true },
  private: { kinds: ['private'] },
  archived: { kinds: ['archived'] },
};

/** @param {import('../../logic/client.js').Client} client @param {string} filter @param {number} first */
const finderOf = (client, filter, first) => channelFinder(client, { ...FILTERS[filter], bySubject: true, similar: true }, first);

class ManagedChannels extends ChannelList {
  isWhole = true;

  /** @param {Listing} listing @returns {HTMLElement | false} */
  drawControl(listing) {
    const { client } = this;
    const { channel, archived } = listing;
    const name = isolate(nameOf(listing));
    if (archived) {
      const unarchive = () => client.attempt(client.change('unarchive', channel));
      return button(texts.unarchive, unarchive, '', { name: 'unarchive', 'aria-label': `${texts.unarchive} #${name}` });
    }
    if (listing.private) return false;
    const isOn = !!listing.default;
    const toggle = () => client.attempt(client.change('default_channel', channel, { remove: isOn }));
    return button([texts.default, h('span', { class: 'knob' })], toggle, 'quiet', {
      name: 'default', role: 'switch', 'aria-checked': String(isOn), 'aria-label': texts.defaultNamed(name),
    });
  }
}

customElements.define('papo-managed-channels', ManagedChannels);

class ChannelsSection extends View {
  #chosen = 'all';
  /** One for each filter. @type {Map<string, import('../../logic/finder/finder.js').Finder<Listing>>} */
  #counters = new Map();
  #filters = h('div');
  #list = new ManagedChannels();

  build() {
    const { client } = this;
    const abandoned = Object.assign(new AbandonedChannels(), { client });
    const handles = Object.assign(new AllHandles(), { client });
    this.#list.client = client;
    this.#counters = new Map(Object.keys(FILTERS).map((name) => [name, finderOf(client, name, 1)]));
    this.#list.finder = finderOf(client, this.#chosen, this.#list.limit);
    this.replaceChildren(abandoned, handles, filterField(this.#list, t.browse.search), this.#filters, h('p', { class: 'hint' }, texts.hint), this.#list);
  }

  update() {
    redraw(this.#filters, filterBar(this.#counters, texts.filters, this.#chosen, (name) => this.#choose(name)));
  }

  /** @param {string} name */
  #choose(name) {
    this.#chosen = name;
    this.#list.finder = finderOf(this.client, name, this.#list.limit);
    this.client.changed();
  }
}

customElements.define('papo-admin-channels', ChannelsSection);

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const channelsSection = (client) => Object.assign(new ChannelsSection(), { client });
