import { button, h, icon, redraw } from '../dom.js';
import { PAGE } from '../logic/finder/finder.js';
import { channelIn, personIn } from '../logic/names.js';
import { profileText, searchProfiles } from '../logic/profiles.js';
import { fold, nearly, search } from '../logic/text.js';
import { t } from '../settings.js';
import { noteOn } from './found-list.js';
import { botTag, deactivatedTag, drawSymbol, guestTag } from './symbol.js';

/**
 * An item to choose. `kind` selects its icon. `alias` is another name that finds it, and so does the profile of its `person`. `key`
 * identifies it while the list changes.
 * @typedef {{kind?: import('./symbol.js').SymbolKind | 'plus' | 'search' | 'bolt', name: string, alias?: string, key?: string,
 *   hint?: string, keepsOpen?: boolean, picture?: string, guest?: boolean, removed?: boolean, detail?: string, group?: string,
 *   isChosen?: boolean, person?: import('../logic/people.js').Person, choose: () => void}} Item
 */
/**
 * The items that a text may mean, among which are the best ones up to a limit. `unlisted` counts the further ones that match it.
 * @typedef {{items: Item[], unlisted?: number, state?: import('../logic/finder/finder.js').State,
 *   failure?: import('../logic/outbox.js').Failure}} Offer
 */
/**
 * @typedef {object} Options
 * @property {string} title
 * @property {string} nothing  What is said while there is no item.
 * @property {(typed: string, limit: number) => Offer} offer
 * @property {(typed: string, offered: Item[]) => Item[]} [extra]  Items that depend on what was typed, and come last.
 * @property {boolean} [isSearched]  Whether somebody else has matched and ranked the offered items.
 * @property {boolean} [choosesFirst]  Whether an item is chosen before the user has moved to one.
 * @property {(item: Item, index: number) => void} take  Is called for a click.
 */

/** The maximum number of items that match but for a slip. */
const SIMILAR = 5;
/** Scrolling this near to the end shows the next items, in pixels. */
const NEAR_THE_END = 120;
/** @type {Record<string, number | undefined>} */
const STEPS = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 };
let lists = 0;

/** A leading # asks for channels, a leading @ for people. @param {string} typed @returns {{sign?: '#' | '@', query: string}} */
export function readSign(typed) {
  const plain = typed.trim().normalize();
  if (channelIn(typed) !== plain) return { sign: '#', query: channelIn(typed) };
  return personIn(typed) === plain ? { query: plain } : { sign: '@', query: personIn(typed) };
}

/** @param {Item} item @returns {import('../logic/text.js').Names} */
const namesOf = ({ name, alias }) => [name, alias];

/** Those that fit by name, and then those that fit by a profile. @param {Item[]} items @param {string} query @returns {Item[]} */
export const searchItems = (items, query) => [...new Set([...search(items, query, namesOf), ...searchProfiles(items, query, ({ person }) => person)])];

/** @param {Item[]} items @param {string} typed @returns {{matching: Item[], similar: Item[]}} the similar ones match but for a slip */
function match(items, typed) {
  const { sign, query } = readSign(typed);
  const kinds = sign && { '#': ['hash', 'lock', 'archive'], '@': ['person', 'online', 'bot', 'people'] }[sign];
  const fitting = kinds ? items.filter(({ kind }) => !kind || kinds.includes(kind)) : items;
  const found = new Set(searchItems(fitting, query));
  // Enter takes the first one. Nobody's display name comes before the account that has exactly the typed name.
  const isExact = (/** @type {Item} */ { name, alias = name }) => +(!!query && fold(alias) === fold(query));
  const rest = fitting.filter((item) => !found.has(item));
  const similar = [...new Set([...nearly(rest, query, namesOf), ...nearly(found.size ? [] : rest, query, ({ person }) => profileText(person))])];
  return { matching: [...found].sort((a, b) => isExact(b) - isExact(a)), similar: similar.slice(0, SIMILAR) };
}

/** The options that a text field filters, and a note on those that it does not show. It grows when the user reaches its end. */
export class OptionList {
  /** The shown items. @type {Item[]} */
  items = [];
  /** The position of the item that Enter takes; -1 if none. */
  chosen = -1;
  /** Whether better items may be on their way. */
  isPending = false;
  list;

  /** How many items are wanted, and how many can be shown without a gap before the wanted ones have arrived. */
  #limit = PAGE;
  #shown = PAGE;
  #left = 0;
  #text = h('span', { role: 'status' });
  #more = button(t.details.showMore, () => this.#goOn(), 'link', {
    name: 'more',
    // The field keeps the focus, and the arrow keys lead on from there.
    onmousedown: (/** @type {Event} */ event) => event.preventDefault(),
    tabIndex: -1,
  });
  note = h('p', { class: 'note' }, this.#text, ' ', this.#more);
  #input;
  #options;

  /** @param {HTMLInputElement} input @param {Options} options */
  constructor(input, options) {
    this.#input = input;
    this.#options = options;
    this.list = h('div', {
      role: 'listbox', id: `picker-${++lists}`, 'aria-label': options.title, tabIndex: -1,
      onclick: (/** @type {MouseEvent} */ event) => {
        const index = [...this.list.children].findIndex((option) => option.contains(/** @type {Node} */ (event.target)));
        if (index >= 0) options.take(this.items[index], index);
      },
      onscroll: () => this.list.scrollHeight - this.list.scrollTop - this.list.clientHeight < NEAR_THE_END && this.#showMore(),
    });
    Object.assign(input, { autocomplete: 'off', spellcheck: false });
    const attributes = { role: 'combobox', 'aria-controls': this.list.id, 'aria-autocomplete': 'list' };
    for (const [name, value] of Object.entries(attributes)) input.setAttribute(name, value);
  }

  /** Moves the choice for an arrow key. @param {KeyboardEvent} event @returns {boolean} whether it was one */
  press({ key }) {
    const step = STEPS[key];
    if (step) this.choose(Math.max(0, Math.min(this.items.length - 1, this.chosen + step)));
    return !!step;
  }

  /** @param {number} index @param {boolean} [scrolls] */
  choose(index, scrolls = true) {
    this.list.children[this.chosen]?.setAttribute('aria-selected', 'false');
    this.chosen = index;
    const option = this.list.children[index];
    option?.setAttribute('aria-selected', 'true');
    if (scrolls) option?.scrollIntoView({ block: 'nearest' });
    if (option) this.#input.setAttribute('aria-activedescendant', option.id);
    else this.#input.removeAttribute('aria-activedescendant');
  }

  /** Shows the beginning of what the field's text finds. */
  restart() {
    this.#limit = this.#shown = PAGE;
    this.chosen = -1;
    this.list.scrollTop = 0;
    this.update();
  }

  /** Shows the items as they are now. An item that the user has moved to stays chosen. */
  update() {
    const { offer, extra = () => [], isSearched, choosesFirst, nothing } = this.#options;
    const { value } = this.#input;
    const first = choosesFirst ? 0 : -1;
    const kept = this.chosen > first ? this.items[this.chosen]?.key : undefined;
    const { items, unlisted = 0, state = 'known', failure } = offer(value, this.#limit);
    this.isPending = state === 'pending';
    if (!this.isPending) this.#shown = this.#limit;
    const { matching, similar } = isSearched ? { matching: items, similar: [] } : match(items, value);
    const shown = matching.slice(0, this.#shown);
    this.#left = this.isPending ? 0 : matching.length - shown.length + unlisted;
    const [extras, near] = [extra(value.trim(), items), this.#left ? [] : similar];
    // A new name may differ from an existing one by a single letter, and Enter must then still create it.
    this.items = [...shown, ...(extras.some(({ kind }) => kind === 'plus') ? [...extras, ...near] : [...near, ...extras])];
    redraw(this.list, this.items.map((item, index) => this.#draw(item, index)));
    this.list.hidden = !this.items.length;
    this.list.ariaBusy = String(this.isPending);
    this.#input.ariaExpanded = String(!this.list.hidden);
    redraw(this.#text, noteOn({ state, failure }, this.#left) || (!this.items.length && nothing));
    this.#more.hidden = !this.#left;
    this.note.hidden = !this.#text.textContent;
    this.choose(Math.max(first, kept ? this.items.findIndex(({ key }) => key === kept) : -1), false);
  }

  /** The new items would be out of sight. */
  #goOn() {
    this.list.scrollTop = this.list.scrollHeight;
    this.#showMore();
  }

  #showMore() {
    if (!this.#left) return;
    this.#limit += PAGE;
    this.update();
  }

  /** @param {Item} item @param {number} index @returns {HTMLElement} */
  #draw({ kind, name, hint, picture, guest, removed, detail, group, isChosen }, index) {
    const id = `${this.list.id}-${index}`;
    return h('div', { role: 'option', id, 'data-kind': kind, 'aria-selected': 'false', 'aria-checked': isChosen },
      group && group !== this.items[index - 1]?.group && h('span', { class: 'name option-group', dir: 'auto' }, group),
      kind && drawSymbol(kind, name, picture),
      h('span', { class: 'name', dir: 'auto' }, name, detail && h('small', null, detail)),
      botTag(kind),
      guestTag(guest),
      deactivatedTag(removed),
      hint && h('span', { class: 'hint' }, hint),
      isChosen && icon('check'));
  }
}
