import { h, icon, redraw } from '../dom.js';
import { channelIn, personIn } from '../logic/names.js';
import { fold, nearly, search } from '../logic/text.js';
import { openDialog } from '../parts/dialog.js';
import { openPopover } from '../parts/popover.js';
import { botTag, drawSymbol, guestTag } from './symbol.js';

/**
 * An item to choose. `kind` selects its icon. `alias` is another name that finds it. `key` identifies it while the list changes.
 * @typedef {{kind?: import('./symbol.js').SymbolKind | 'plus' | 'search' | 'bolt', name: string, alias?: string, key?: string, hint?: string, keepsOpen?: boolean,
 *   picture?: string, guest?: boolean, detail?: string, group?: string, isChosen?: boolean, choose: () => void}} Item
 */

/** The maximum number of items shown. */
const SHOWN = 100;
/** The maximum number of those that match but for a slip. */
const SIMILAR = 5;
/** The least width of a picker at a control, in pixels. */
const NARROWEST = 340;
let pickers = 0;

/**
 * Finds items by either name. A leading # asks for channels, a leading @ for people.
 * @param {Item[]} items @param {string} typed @returns {{matching: Item[], similar: Item[]}} the similar ones match but for a slip
 */
function find(items, typed) {
  const [channel, person] = [channelIn(typed), personIn(typed)];
  const plain = typed.trim().normalize();
  const kinds = channel !== plain ? ['hash', 'lock', 'archive'] : person !== plain ? ['person', 'online', 'bot', 'people'] : undefined;
  const fitting = kinds ? items.filter(({ kind }) => !kind || kinds.includes(kind)) : items;
  const wanted = channel !== plain ? channel : person;
  const found = new Set([...search(fitting, wanted, ({ name }) => name), ...search(fitting, wanted, ({ alias = '' }) => alias)]);
  // Enter takes the first one. Nobody's display name comes before the account that has exactly the typed name.
  const rank = (/** @type {Item} */ { name, alias = name }) => (fold(alias) === fold(wanted) ? 2 : +(fold(name) === fold(wanted)));
  const similar = nearly(fitting.filter((item) => !found.has(item)), wanted, ({ name, alias = '' }) => `${name} ${alias}`);
  return { matching: [...found].sort((a, b) => rank(b) - rank(a)), similar: similar.slice(0, SIMILAR) };
}

/**
 * A dialog with a list that users filter by typing, and navigate with the arrow keys and Enter.
 * @param {{title: string, placeholder: string, nothing: string, items: Item[], more?: (n: number) => string, extra?: (typed: string) => Item[],
 *   anchor?: HTMLElement, search?: (typed: string) => void, fetch?: (typed: string) => Promise<unknown> | undefined,
 *   total?: (typed: string) => number}} options
 *   `extra` are items that depend on what was typed. With `anchor` it is a popover. With `search`, the caller finds the items.
 *   `fetch` may bring further items for what was typed, and `total` then counts those that it has left out too.
 * @param {HTMLElement} [footer]
 */
export function pick({ title, placeholder, nothing, items, more, extra = () => [], anchor, search: searchElsewhere, fetch, total }, footer) {
  const id = `picker-${++pickers}`;
  let chosen = 0;
  /** @type {Item[]} */
  let found = [];
  /** @type {Promise<unknown> | undefined} */
  let fetching;

  const input = h('input', {
    type: 'text', role: 'combobox', placeholder, autofocus: true, autocomplete: 'off', spellcheck: false, enterKeyHint: 'go',
    'aria-label': placeholder, 'aria-expanded': 'true', 'aria-controls': id, 'aria-autocomplete': 'list',
    oninput: () => {
      if (searchElsewhere) return searchElsewhere(input.value);
      fetching = fetch?.(input.value);
      draw();
    },
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      // Safari ends a composition before the Enter that confirms it, which then has this code.
      if (event.isComposing || event.keyCode === 229) return;
      const step = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 }[event.key];
      if (step) choose(Math.max(0, Math.min(list.children.length - 1, chosen + step)));
      else if (event.key === 'Enter') enter();
      else return;
      event.preventDefault();
    },
  });
  const list = h('div', {
    role: 'listbox', id, 'aria-label': title, tabIndex: -1,
    onclick: (/** @type {MouseEvent} */ event) => {
      const option = /** @type {HTMLElement} */ (event.target).closest('[role=option]');
      if (option) take([...list.children].indexOf(option));
    },
  });
  const note = h('p', { class: 'note', role: 'status' });

  /** The best item may still be on its way. @returns {Promise<void>} */
  async function enter() {
    const typed = input.value;
    if (fetching && !chosen) await fetching;
    if (dialog.open && input.value === typed) take(chosen);
  }

  /** @param {number} index */
  function take(index) {
    if (!found[index]) return;
    const item = found[index];
    if (!item.keepsOpen) dialog.close();
    else if (searchElsewhere || !input.value) {
      input.select();
      choose(index);
    } else {
      input.value = '';
      draw();
    }
    item.choose();
  }

  /** @param {number} index @param {boolean} [scrolls] */
  function choose(index, scrolls = true) {
    list.children[chosen]?.setAttribute('aria-selected', 'false');
    chosen = index;
    const option = list.children[index];
    option?.setAttribute('aria-selected', 'true');
    if (scrolls) option?.scrollIntoView({ block: 'nearest' });
    input.setAttribute('aria-activedescendant', option?.id ?? '');
  }

  /** @param {boolean} [isUpdate] whether only the items have changed, so that the chosen one and the scroll position stay */
  function draw(isUpdate) {
    const kept = isUpdate && chosen ? found[chosen]?.key : undefined;
    const { matching, similar } = searchElsewhere ? { matching: items, similar: [] } : find(items, input.value);
    const extras = extra(input.value.trim());
    // A new name may differ from an existing one by a single letter, and Enter must then still create it.
    const creates = extras.some(({ kind }) => kind === 'plus');
    found = [...matching.slice(0, SHOWN), ...(creates ? [...extras, ...similar] : [...similar, ...extras])];
    redraw(list, found.map(({ kind, name, hint, picture, guest, detail, group, isChosen }, index) =>
      h('div', { role: 'option', id: `${id}-${index}`, 'data-kind': kind, 'aria-selected': 'false', 'aria-checked': isChosen },
        group && group !== found[index - 1]?.group && h('span', { class: 'name option-group', dir: 'auto' }, group),
        kind && drawSymbol(kind, name, picture),
        h('span', { class: 'name', dir: 'auto' }, name, detail && h('small', null, detail)),
        botTag(kind),
        guestTag(guest),
        hint && h('span', { class: 'hint' }, hint),
        isChosen && icon('check'))));
    list.hidden = !found.length;
    const left = Math.max(matching.length, total?.(input.value) ?? 0) - Math.min(matching.length, SHOWN);
    note.textContent = !found.length ? nothing : left && more ? more(left) : '';
    choose(Math.max(0, kept ? found.findIndex(({ key }) => key === kept) : 0), !isUpdate);
  }

  const content = [h('div', { class: anchor ? 'picker anchored' : 'picker' }, input, list, note), footer];
  const dialog = anchor ? openPopover(anchor, { title, width: Math.max(NARROWEST, anchor.offsetWidth) }, ...content) : openDialog({ title }, ...content);
  draw();
  return {
    dialog,
    /** Replaces the items, and what is said while there are none. @param {Item[]} present @param {string} [ifNone] */
    update(present, ifNone = nothing) {
      items = present;
      nothing = ifNone;
      draw(true);
    },
  };
}
