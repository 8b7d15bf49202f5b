/** The list of the messages that the user keeps for later. */
import { PagedList } from '../logic/paged-list.js';
import { SAVED } from '../route.js';
import { t } from '../settings.js';
import { itemButton, ListPage, readButton } from './list-page.js';
import { emptyState } from './page.js';
import { openReminder, save } from './saved.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.activity.saved;

/** @param {Client} client @returns {HTMLElement} */
export function savedPage(client) {
  /** @param {import('../logic/items.js').Item} item */
  const buttonsOf = (item) => {
    const { entry, listing } = item.lines[0];
    const remind = () => openReminder(client, { ...entry, listing });
    return [
      listing.call && readButton(client, item),
      itemButton('clock', listing.remind_at ? texts.change : texts.remind, remind, { name: 'remind' }),
      itemButton('close', texts.remove, () => save(client, { ...entry, listing }, { remove: true }, texts.removed), { name: 'unsave' }),
    ];
  };
  const drawEmpty = () => [emptyState('bookmark', texts.nothingYet, texts.nothing)];
  return new ListPage(new PagedList(client, 'saved'), { address: SAVED, symbol: 'bookmark', title: texts.title, drawEmpty, buttonsOf });
}
