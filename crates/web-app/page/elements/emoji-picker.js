import { button, h, icon } from '../dom.js';
import { fetchFile } from '../fetch-file.js';
import { later } from '../later.js';
import { catalogOf, COMMON, findEmoji, inTone, TONES } from '../logic/emoji.js';
import { openPopover } from '../parts/popover.js';
import { language, t } from '../settings.js';
import { drawEmoji } from './picture.js';

/** @typedef {import('../logic/emoji.js').Emoji} Emoji */

/** As in the style sheet. */
const COLUMNS = 8;
/** The number of recently used emoji that are remembered. */
const RECENT = 16;
/** The maximum number of search results or custom emoji shown. */
const FOUND = 160;
/** The picker's width, and the range of its height, in pixels. */
const WIDTH = 352;
const TALLEST = 340;
const LOWEST = 220;
/** The height that a popover needs around its content. */
const FRAME = 38;
const GROUPS = /** @type {const} */ ([
  ['common', '🕘'], ['smileys', '😀'], ['people', '👋'], ['nature', '🌱'], ['food', '🍕'], ['travel', '🚗'], ['activities', '⚽'],
  ['objects', '💡'], ['symbols', '🔣'], ['flags', '🏁'], ['custom', '🧩'],
]);

let catalog = catalogOf();
/** All emoji, once `loadEmoji` has fetched them. @returns {Emoji[]} */
export const allEmoji = () => catalog;
/** @type {Promise<void> | undefined} */
let loading;

/** Fetches all emoji. After a failure, the next call tries again. @returns {Promise<void>} */
export function loadEmoji() {
  loading ??= fetchFile('emoji.json').then((response) => response.json()).then(
    (rows) => void (catalog = catalogOf(rows)),
    () => (loading = undefined),
  );
  return loading;
}

/** @param {Emoji} item @returns {string} */
export const nameOf = ({ word, name }) => (language === 'pt-BR' && word ? word.replace('_', ' ') : name);

/** The strip at a button that the picker leaves free. It spans the button's message or text field. @param {Element} anchor @returns {DOMRect} */
function stripAt(anchor) {
  const control = anchor.getBoundingClientRect();
  const subject = (anchor.closest('.writing, article') ?? anchor).getBoundingClientRect();
  const top = Math.min(control.top, subject.top);
  const bottom = Math.max(control.bottom, subject.bottom);
  // A message that fills the window leaves no room around it.
  if (Math.max(top, innerHeight - bottom) < LOWEST + FRAME) return control;
  return new DOMRect(control.left, top, control.width, bottom - top);
}

/**
 * Opens a popover to choose an emoji: by group, or by typing its name.
 * @param {import('../logic/client.js').Client} client @param {string} title @param {(emoji: string) => void} use
 * @param {Element} [anchor] its button @returns {HTMLDialogElement}
 */
export function pickEmoji(client, title, use, anchor = document.activeElement ?? document.body) {
  const { drawer, emoji: custom } = client;
  let [group, chosen, version] = ['common', 0, custom.version];
  /** @type {Emoji[]} */
  let shown = [];
  /** @type {string[]} */
  const recent = drawer.get('emoji') ?? [];

  const input = h('input', {
    type: 'text', role: 'combobox', placeholder: t.emoji.search, autocomplete: 'off', spellcheck: false, enterKeyHint: 'go',
    // On a phone, the keyboard would cover the emoji.
    autofocus: !matchMedia('(pointer: coarse)').matches,
    'aria-label': t.emoji.search, 'aria-expanded': 'true', 'aria-controls': 'emoji', 'aria-autocomplete': 'list',
    oninput: () => draw(),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      // These keys also convert and confirm a Japanese name.
      if (event.isComposing || event.keyCode === 229) return;
      const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: COLUMNS, ArrowUp: -COLUMNS }[event.key];
      if (step) choose(Math.max(0, Math.min(shown.length - 1, chosen + step)));
      else if (event.key === 'Enter') take(chosen);
      else return;
      event.preventDefault();
    },
  });
  const tone = h('select', { 'aria-label': t.emoji.tone, title: t.emoji.tone, onchange: () => changeTone() },
    ['', ...TONES].map((value) => h('option', { value, selected: value === drawer.get('tone') }, `✋${value}`)));
  const tabs = GROUPS.map(([name, emoji]) =>
    button(emoji, () => showGroup(name), '', { value: name, title: t.emoji.groups[name], 'aria-label': t.emoji.groups[name] }));
  const list = h('div', {
    role: 'listbox', id: 'emoji', 'aria-label': title, tabIndex: -1, autofocus: !input.autofocus,
    onclick: (/** @type {MouseEvent} */ { target }) => take([...list.children].findIndex((option) => option.contains(/** @type {Node} */ (target)))),
  });
  const note = h('p', { class: 'note', role: 'status' });
  const more = h('p', { class: 'hint' });
  const manage = button([icon('plus'), t.customEmoji.open], () => later.openCustomEmoji(client, () => showGroup('custom')), 'quiet', { name: 'custom-emoji' });

  function followCustom() {
    manage.hidden = !custom.mayAdd;
    tabs[GROUPS.length - 1].hidden = !custom.all.length;
    if (version !== custom.version) draw(shown[chosen]);
    version = custom.version;
  }

  function changeTone() {
    drawer.set('tone', tone.value || undefined);
    draw();
  }

  /** @param {string} name */
  function showGroup(name) {
    [group, input.value] = [name, ''];
    draw();
    if (input.autofocus) input.focus();
  }

  /** @param {number} index */
  function take(index) {
    const item = shown[index];
    if (!item) return;
    drawer.set('emoji', [...new Set([item.emoji, ...recent])].slice(0, RECENT));
    dialog.close();
    use(inTone(item, tone.value));
  }

  /** @param {number} index */
  function choose(index) {
    list.children[chosen]?.setAttribute('aria-selected', 'false');
    chosen = index;
    const [option, item] = [list.children[index], shown[index]];
    option?.setAttribute('aria-selected', 'true');
    option?.scrollIntoView({ block: 'nearest' });
    input.setAttribute('aria-activedescendant', option?.id ?? '');
    note.textContent = item ? [item.file ? item.emoji : nameOf(item), ...item.codes.slice(0, 1).map((code) => `:${code}:`)].join(' · ') : t.emoji.nothing;
  }

  /** @param {Emoji} [kept] stays chosen */
  function draw(kept) {
    const typed = input.value.trim();
    const all = [...custom.catalog, ...catalog];
    if (typed) shown = findEmoji(all, typed);
    else if (group !== 'common') shown = all.filter((item) => item.group === group);
    else shown = [...new Set([...recent, ...COMMON])].flatMap((emoji) => all.find((item) => item.emoji === emoji) ?? []);
    const left = typed || group === 'custom' ? shown.splice(FOUND).length : 0;
    Object.assign(more, { hidden: !left, textContent: t.customEmoji.more(left) });
    for (const tab of tabs) tab.ariaPressed = String(!typed && tab.value === group);
    list.replaceChildren(...shown.map((item, index) => h('div', {
      role: 'option', id: `emoji-${index}`, title: nameOf(item), 'aria-label': nameOf(item), 'aria-selected': 'false',
    }, drawEmoji(inTone(item, tone.value), item.file))));
    list.hidden = !shown.length;
    choose(Math.max(0, shown.findIndex(({ emoji }) => emoji === kept?.emoji)));
  }

  const picker = h('div', { class: 'picker emoji' },
    h('div', { class: 'row' }, input, tone), h('div', { class: 'groups', role: 'group', 'aria-label': t.emoji.group }, tabs), list, more,
    h('div', { class: 'row foot' }, note, manage));
  const strip = stripAt(anchor);
  const room = Math.max(strip.top, innerHeight - strip.bottom) - FRAME;
  picker.style.setProperty('--height', `${Math.max(LOWEST, Math.min(TALLEST, room))}px`);
  const dialog = openPopover(/** @type {Element} */ ({ getBoundingClientRect: () => strip }), { title, width: WIDTH }, picker);
  client.addEventListener('change', followCustom);
  dialog.addEventListener('close', () => client.removeEventListener('change', followCustom));
  custom.refresh();
  followCustom();
  draw();
  const known = catalog;
  loadEmoji().then(() => catalog !== known && draw());
  return dialog;
}
