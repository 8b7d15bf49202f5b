import { h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { openPopover } from '../parts/popover.js';
import { OptionList } from './option-list.js';

/** @typedef {import('./option-list.js').Item} Item */
/**
 * @typedef {object} PickerOptions
 * @property {string} title
 * @property {string} placeholder
 * @property {string} nothing
 * @property {Item[]} [items]
 * @property {Pick<import('./offers.js').Offers, 'find' | 'follow' | 'settled'>} [offers]  Brings the items instead, and follows the chat.
 * @property {(typed: string) => void} [search]  With it, the caller finds the items, and passes them to `update`.
 * @property {import('./option-list.js').Options['extra']} [extra]
 * @property {HTMLElement} [anchor]  Makes it a popover.
 */

/** The least width of a picker at a control, in pixels. */
const NARROWEST = 340;

/**
 * A dialog with a list that users filter by typing, and navigate with the arrow keys and Enter.
 * @param {PickerOptions} options @param {HTMLElement} [footer]
 */
export function pick({ title, placeholder, nothing, items = [], offers, search, extra, anchor }, footer) {
  const input = h('input', {
    type: 'text', placeholder, autofocus: true, enterKeyHint: 'go', 'aria-label': placeholder,
    oninput: () => (search ? search(input.value) : list.restart()),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      // Safari ends a composition before the Enter that confirms it, which then has this code.
      if (event.isComposing || event.keyCode === 229) return;
      if (event.key === 'Enter') enter();
      else if (!list.press(event)) return;
      event.preventDefault();
    },
  });
  /** @type {import('./option-list.js').Options} */
  const options = {
    title, nothing, extra, take, isSearched: !!search, choosesFirst: true, offer: (typed, limit) => offers?.find(typed, limit) ?? { items },
  };
  const list = new OptionList(input, options);

  /** The best item may still be on its way. @returns {Promise<void>} */
  async function enter() {
    const typed = input.value;
    if (list.isPending && !list.chosen && typed.trim()) await offers?.settled(() => list.isPending);
    const item = list.items[list.chosen];
    if (item && dialog.open && input.value === typed) take(item, list.chosen);
  }

  /** @param {Item} item @param {number} index */
  function take(item, index) {
    if (!item.keepsOpen) dialog.close();
    else if (search || !input.value) {
      input.select();
      list.choose(index);
    } else {
      input.value = '';
      list.restart();
    }
    item.choose();
  }

  const content = [h('div', { class: anchor ? 'picker anchored' : 'picker' }, input, list.list, list.note), footer];
  const dialog = anchor ? openPopover(anchor, { title, width: Math.max(NARROWEST, anchor.offsetWidth) }, ...content) : openDialog({ title }, ...content);
  list.restart();
  offers?.follow(input, () => list.update());
  return {
    dialog,
    /**
     * Draws the items again, or others, and replaces what is said while there are none.
     * @param {Item[]} [present] @param {string} [ifNone]
     */
    update(present = items, ifNone = options.nothing) {
      items = present;
      options.nothing = ifNone;
      list.update();
    },
  };
}
