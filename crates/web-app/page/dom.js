/** Builds the page's elements from text and other elements. Nothing is ever parsed as markup. */

/** The possible children of an element. @typedef {Node | string | number | null | undefined | false} Child */

/**
 * Creates an element. Options named `on…` are event listeners, `class` and names with a hyphen are attributes, all others are properties.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Record<string, any> | null} [options] @param {...(Child | Child[])} children @returns {HTMLElementTagNameMap[Tag]}
 */
export function h(tag, options, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(options ?? {})) {
    if (value === undefined || value === null) continue;
    if (name.startsWith('on')) listen(element, { ...listeners.get(element), [name.slice(2)]: value });
    else if (name === 'class' || name === 'role' || name === 'list' || name.includes('-')) element.setAttribute(name, value);
    else /** @type {any} */ (element)[name] = value;
  }
  element.append(...children.flat().filter(isShown));
  return element;
}

/** The listeners that `h` has added, by their events. @type {WeakMap<Element, Record<string, EventListener>>} */
const listeners = new WeakMap();

/** Replaces those of an element. @param {Element} element @param {Record<string, EventListener>} [now] */
function listen(element, now = {}) {
  for (const [type, listener] of Object.entries(listeners.get(element) ?? {})) element.removeEventListener(type, listener);
  for (const [type, listener] of Object.entries(now)) element.addEventListener(type, listener);
  listeners.set(element, now);
}

/** @param {Child} child @returns {child is Node | string} */
const isShown = (child) => child !== null && child !== undefined && child !== false && child !== '';

/**
 * Makes the children of `parent` equal to freshly built ones. What is equal stays, and so keeps the focus, the selection and typed text.
 * @param {HTMLElement} parent @param {...(Child | Child[])} children
 */
export function redraw(parent, ...children) {
  const shown = children.flat().filter(isShown);
  renewAll(parent, shown.map((child) => (child instanceof Node ? child : document.createTextNode(child))));
}

/**
 * Marks an element that looks after itself, such as a form or a view. A redraw leaves it alone until it gets another identity.
 * @template {HTMLElement} Kept
 * @param {string} identity is unique among its siblings @param {Kept} element @returns {Kept}
 */
export function keep(identity, element) {
  element.dataset.identity = identity;
  return element;
}

/**
 * Redraws a list. An item with the same key keeps its element, so that the element keeps the focus. In a long list, `isSame` spares
 * building the items that have not changed.
 * @template Item
 * @param {Element} parent @param {Item[]} items
 * @param {{key: (item: Item) => string, create: (item: Item) => HTMLElement, isSame?: (item: Item, before: Item) => boolean}} how
 */
export function reconcile(parent, items, { key, create, isSame = () => false }) {
  /** @type {Map<string, {element: HTMLElement, item: Item}>} */
  const before = drawn.get(parent) ?? new Map();
  // These go first. Otherwise all elements after them would be moved, and lose the focus and the selection.
  const keys = new Set(items.map(key));
  for (const [name, { element }] of before) if (!keys.has(name)) element.remove();
  const now = new Map();
  let next = parent.firstElementChild;
  for (const item of items) {
    const known = before.get(key(item));
    const element = known?.element ?? create(item);
    if (known && !isSame(item, known.item)) renew(element, create(item));
    now.set(key(item), { element, item });
    if (element === next) next = next.nextElementSibling;
    else parent.insertBefore(element, next);
  }
  drawn.set(parent, now);
}

/** @type {WeakMap<Element, Map<string, any>>} */
const drawn = new WeakMap();

/**
 * Makes an element equal to another one, and gives it the other's listeners. Equal parts are not replaced, so that screen readers do not
 * read them again. A child with `data-identity` looks after itself: it stays untouched as long as the model has one with the same
 * identity. Elements whose listeners use each other need such a parent, since the model's elements are thrown away.
 * @param {HTMLElement} element @param {HTMLElement} model
 */
function renew(element, model) {
  if (listeners.has(element) || listeners.has(model)) listen(element, listeners.get(model));
  for (const name of element.getAttributeNames()) if (!model.hasAttribute(name)) element.removeAttribute(name);
  for (const { name, value } of model.attributes) {
    if (element.getAttribute(name) === value) continue;
    // The content security policy forbids setting this attribute.
    if (name === 'style') element.style.cssText = model.style.cssText;
    else element.setAttribute(name, value);
  }
  if (element instanceof HTMLInputElement && model instanceof HTMLInputElement) element.checked = model.checked;
  renewAll(element, [...model.childNodes]);
}

/** @param {HTMLElement} element @param {Node[]} now its new children */
function renewAll(element, now) {
  const before = [...element.childNodes];
  for (const kept of before.filter(identityOf)) {
    const at = now.findIndex((child) => identityOf(child) === identityOf(kept));
    if (at >= 0) renewChildren(element, before.splice(0, before.indexOf(kept) + 1).slice(0, -1), now.splice(0, at + 1).slice(0, -1), kept);
  }
  renewChildren(element, before, now, null);
}

/** @param {Node} node */
const identityOf = (node) => (node instanceof HTMLElement ? node.dataset.identity : undefined);

/** @param {HTMLElement} element @param {ChildNode[]} before some of its children @param {Node[]} now @param {Node | null} end what follows them */
function renewChildren(element, before, now, end) {
  now.forEach((child, index) => {
    const old = before[index];
    if (!old) return void element.insertBefore(child, end);
    const isAlike = old instanceof HTMLElement && child instanceof HTMLElement && old.tagName === child.tagName;
    // Elements that look equal may differ in their listeners.
    if (isAlike && !identityOf(old) && !identityOf(child)) renew(old, child);
    else if (!old.isEqualNode(child)) old.replaceWith(child);
  });
  for (const child of before.slice(now.length)) child.remove();
}

/** SVG paths of the icons, on a grid of 20 by 20. */
const ICONS = {
  alert: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M10 6.5v4M10 13.3h.01',
  archive: 'M3 4h14v3.5H3zM4.5 7.5V16h11V7.5M8.3 10.5h3.4',
  back: 'M12 4 6 10l6 6',
  bell: 'M4 14h12l-1.5-2.5v-3a4.5 4.5 0 0 0-9 0v3zM8.5 16.7h3',
  bellOff: 'M12.5 14H4l1.5-2.5v-3c0-.5.1-1 .2-1.4M7.7 4.6a4.5 4.5 0 0 1 6.8 3.9v2.7M8.5 16.7h3M3.5 3.5l13 13',
  bellOn: 'M4 14h12l-1.5-2.5v-3a4.5 4.5 0 0 0-9 0v3zM8.5 16.7h3M2.8 7c.2-1.4.9-2.7 2-3.6M17.2 7c-.2-1.4-.9-2.7-2-3.6',
  block: 'M3 3.5h14v13H3zM8.3 8l-2 2 2 2M11.7 8l2 2-2 2',
  bold: 'M6 4h4.8a2.9 2.9 0 0 1 0 5.8H6zM6 9.8h5.6a3.1 3.1 0 0 1 0 6.2H6z',
  bolt: 'M11 2.5 4.5 11.2h5L9 17.5l6.5-8.7h-5z',
  bookmark: 'M5.5 3.5h9v13L10 13l-4.5 3.5z',
  bot: 'M4.5 7h11v9h-11zM10 7V4M10 3.6h.01M7.8 10.3v.9M12.2 10.3v.9M8.3 13.6h3.4M2.3 10.3v2.4M17.7 10.3v2.4',
  briefcase: 'M3 6.5h14V16H3zM7.5 6.5V4h5v2.5M3 11h14',
  calendar: 'M3.5 5h13v11.5h-13zM3.5 8.5h13M7 3v3M13 3v3',
  chat: 'M10 3.5c-3.9 0-7 2.6-7 5.9 0 1.5.7 2.9 1.8 3.9L4 16.5l3.6-1.5c.8.2 1.6.3 2.4.3 3.9 0 7-2.6 7-5.9s-3.1-5.9-7-5.9',
  check: 'm4.5 10.5 3.5 3.5 7.5-8',
  clip: 'm16 9.6-6 6a3.8 3.8 0 0 1-5.4-5.4l6.2-6.2a2.5 2.5 0 0 1 3.6 3.6l-6.1 6.1a1.3 1.3 0 0 1-1.8-1.8l5.6-5.6',
  clock: 'M10 3.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M10 6.5V10l2.3 1.6',
  close: 'm5 5 10 10M15 5 5 15',
  cluster: 'M4 3.5h12v4H4zM4 12.5h12v4H4zM7 5.5h.01M7 14.5h.01M10 7.5v5',
  code: 'm7 6-4 4 4 4M13 6l4 4-4 4',
  copy: 'M7.5 7.5h9v9h-9zM12.5 7.5v-4h-9v9h4',
  crown: 'M4 14.5 3 6l4 3 3-4.5L13 9l4-3-1 8.5z',
  disk: 'M4 5.5c0-2.7 12-2.7 12 0s-12 2.7-12 0v9c0 2.7 12 2.7 12 0v-9M4 10c0 2.7 12 2.7 12 0',
  enlarge: 'M12 4h4v4M16 4l-4.5 4.5M8 16H4v-4M4 16l4.5-4.5',
  expand: 'm6 8 4 4 4-4',
  eye: 'M2.5 10c3.5-6.5 11.5-6.5 15 0-3.5 6.5-11.5 6.5-15 0M10 7.7a2.3 2.3 0 1 0 0 4.6 2.3 2.3 0 0 0 0-4.6',
  down: 'M10 4v12M5 11l5 5 5-5',
  download: 'M10 3.5v9M6 9l4 4 4-4M4 16.5h12',
  file: 'M5 3h6.5L15 6.5V17H5zM11.3 3v3.7H15',
  format: 'M2 15.5 6.3 4.5l4.3 11M3.5 12h5.6M17.7 10v5.5M15.2 10a2.5 2.75 0 1 0 0 5.5 2.5 2.75 0 0 0 0-5.5',
  forward: 'm8 4 6 6-6 6',
  gear: 'M3 6h7M14 6h3M3 14h3M10 14h7M12 4a2 2 0 1 0 0 4 2 2 0 0 0 0-4M8 12a2 2 0 1 0 0 4 2 2 0 0 0 0-4',
  handset: 'M4.5 3.5h2.7l1.3 3.4-1.7 1.4a9 9 0 0 0 4.9 4.9l1.4-1.7 3.4 1.3v2.7a1 1 0 0 1-1 1 12.5 12.5 0 0 1-12-12 1 1 0 0 1 1-1',
  hangUp: 'M2.2 10.2c4.3-4.2 11.3-4.2 15.6 0l-1.6 2.9-3.1-1.2-.3-2a9 9 0 0 0-5.6 0l-.3 2-3.1 1.2z',
  hash: 'M8 3.5 6.5 16.5M13.5 3.5 12 16.5M4 7.5h12.5M3.5 12.5H16',
  help: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M8 8a2 2 0 1 1 2.8 1.9c-.5.3-.8.6-.8 1.4M10 13.8h.01',
  home: 'M3.5 9 10 3.5 16.5 9v7.5h-4.5v-4.5H8v4.5H3.5z',
  inbox: 'M3 11l2-6.5h10l2 6.5v4.5H3zM3 11h4l1 2h4l1-2h4',
  info: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M10 9.3v4.2M10 6.7h.01',
  italic: 'M8.5 4h6M5.5 16h6M11.5 4l-3 12',
  key: 'M7 10a3.3 3.3 0 1 0 0 6.5 3.3 3.3 0 0 0 0-6.5M9.4 10.9 16 4.2M13.5 6.8l2.2 2.2',
  keyboard: 'M2.5 5.5h15v9h-15zM5.5 8.5h.01M8.5 8.5h.01M11.5 8.5h.01M14.5 8.5h.01M7 11.7h6',
  laptop: 'M4.5 5h11v8h-11zM2.5 15.5h15',
  leave: 'M8.5 4h-4v12h4M8.5 10H17M14 7l3 3-3 3',
  link: 'M8.7 11.3a3.2 3.2 0 0 0 4.5 0l2.6-2.6a3.2 3.2 0 0 0-4.5-4.5l-.8.8M11.3 8.7a3.2 3.2 0 0 0-4.5 0l-2.6 2.6a3.2 3.2 0 0 0 4.5 4.5l.8-.8',
  list: 'M7.5 5.5h9M7.5 10h9M7.5 14.5h9M4 5.5h.01M4 10h.01M4 14.5h.01',
  lock: 'M5 9h10v7.5H5zM7 9V6.5a3 3 0 0 1 6 0V9',
  mail: 'M3 5h14v10H3zM3 6l7 5 7-5',
  megaphone: 'M3.5 8v4h3l8 3.5v-11L6.5 8zM6.5 12l1 4.5M17 8.5v3',
  microphone: 'M10 2.8a2.5 2.5 0 0 0-2.5 2.5v4a2.5 2.5 0 0 0 5 0v-4A2.5 2.5 0 0 0 10 2.8M4.8 9.3a5.2 5.2 0 0 0 10.4 0M10 14.5v2.7',
  microphoneOff: 'M7.9 4a2.5 2.5 0 0 1 4.6 1.3v3.7M7.5 7.5v1.8a2.5 2.5 0 0 0 3.9 2.1M4.8 9.3a5.2 5.2 0 0 0 8.5 4M15.2 9.3c0 .7-.1 1.3-.4 2M10 14.5v2.7M3.5 3.5l13 13',
  more: 'M4.5 10h.01M10 10h.01M15.5 10h.01',
  numbers: 'M9 5.5h7.5M9 10h7.5M9 14.5h7.5M3.7 4.5l1.2-.8V8M3.5 12.5c.8-1.4 3-.6 2.2 1L3.5 16H6',
  outward: 'M6.5 13.5l7-7M7.5 6.5h6v6',
  pencil: 'm4 16 .8-3.6 8.7-8.7 2.8 2.8-8.7 8.7zM11.7 5.5l2.8 2.8',
  people: 'M7.5 4a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6M2.5 16.5c0-3 2.2-4.6 5-4.6s5 1.6 5 4.6M13 4.4a2.8 2.8 0 0 1 0 4.9M14.5 12.3c2 .6 3.2 2 3.2 4.2',
  person: 'M10 3.5a3 3 0 1 0 0 6 3 3 0 0 0 0-6M4.2 16.5c0-3 2.5-4.6 5.8-4.6s5.8 1.6 5.8 4.6',
  personAdd: 'M8 3.8a2.9 2.9 0 1 0 0 5.8 2.9 2.9 0 0 0 0-5.8M2.5 16.5c0-3 2.4-4.6 5.5-4.6s5.5 1.6 5.5 4.6M15.5 6.5v5M13 9h5',
  phone: 'M6 3h8v14H6zM9.3 14.5h1.4',
  picture: 'M3.5 4h13v12h-13zM3.5 13.5l4-4 3.5 3.5 2-2 3.5 3.5M12.8 7.5h.01',
  pin: 'M7 3.5h6M8 3.5V8l-2.5 4h9L12 8V3.5M10 12v5',
  plus: 'M10 4v12M4 10h12',
  poll: 'M3.5 16V9h4.3M7.8 16V4h4.4v12M12.2 11.5h4.3V16h-13',
  pulse: 'M2.5 10.5h3.3l2-5.5 4 10.5 2-5h3.7',
  quote: 'M4 4v12M8 6h8.5M8 10h8.5M8 14h5',
  screen: 'M2.5 4h15v10h-15zM7 17h6M10 11.5v-5M7.8 8.5 10 6.5l2.2 2',
  search: 'M9 3.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11M13 13l4 4',
  send: 'M10 16.5v-13M4.5 9 10 3.5 15.5 9',
  share: 'm12.5 4.5 4 4-4 4M16.5 8.5H8.5a5 5 0 0 0-5 5v2',
  shield: 'M10 3 4 5.2v4.6c0 3.5 2.4 5.9 6 7.2 3.6-1.3 6-3.7 6-7.2V5.2zM7.5 10l1.8 1.8 3.2-3.6',
  shrink: 'M15.5 8.5h-4v-4M16 4l-4.5 4.5M4.5 11.5h4v4M4 16l4.5-4.5',
  smile: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M7 11.5c1.4 2.4 4.6 2.4 6 0M7.5 8h.01M12.5 8h.01',
  star: 'm10 3 2.2 4.6 5 .7-3.6 3.5.8 5-4.4-2.4-4.4 2.4.8-5-3.6-3.5 5-.7z',
  stop: 'M6 6h8v8H6z',
  strike: 'M3.5 10h13M13.6 6C13 3.3 6.4 3.2 6.4 6.8c0 .5.2.9.4 1.2M6.2 13.8c.8 3.2 8.3 3 7.3-1.3',
  team: 'M4 16.5V4h8v12.5M12 8.5h4v8M2.5 16.5h15M7 7h2M7 10h2M7 13h2',
  thread: 'M3.5 4.5h13v9H9.5L6 16.5v-3H3.5zM7 7.7h6M7 10.3h4',
  thumbDown: 'M6.5 11h-3V3.5h3zl3 6c1.7 0 2.4-1.2 2-2.8L11 12h4c1.1 0 1.8-.9 1.5-2l-1.2-5.2c-.2-.8-.8-1.3-1.6-1.3H6.5',
  thumbUp: 'M6.5 9h-3v7.5h3zl3-6c1.7 0 2.4 1.2 2 2.8L11 8h4c1.1 0 1.8.9 1.5 2l-1.2 5.2c-.2.8-.8 1.3-1.6 1.3H6.5',
  trash: 'M4 5.5h12M8 5.5V3.5h4v2M5.5 5.5l.8 11h7.4l.8-11M8.5 8.5v5M11.5 8.5v5',
  unreads: 'M3.5 5.5h7M3.5 10.5h13M3.5 15h9M15 3.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4',
  up: 'M10 16V4M5 9l5-5 5 5',
  video: 'M2.5 5.5h10.5v9H2.5zM13 9l4.5-2.5v7L13 11',
  videoOff: 'M5 5.5H2.5v9H13v-1M8.5 5.5H13V9l4.5-2.5v7L14 11.5M3 3.5l13 13',
  wrap: 'M3.5 5h13M3.5 10h10.5a2.5 2.5 0 0 1 0 5h-4M12 13l-2 2 2 2M3.5 15H7',
};

/** @param {keyof typeof ICONS} name */
export function icon(name) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  svg.setAttribute('viewBox', '0 0 20 20');
  svg.setAttribute('aria-hidden', 'true');
  svg.classList.add('icon');
  svg.dataset.icon = name;
  path.setAttribute('d', ICONS[name]);
  svg.append(path);
  return svg;
}

/**
 * @param {Child | Child[]} content @param {(() => void) | null} onclick @param {string} [className] @param {object} [options]
 */
export const button = (content, onclick, className = '', options) =>
  h('button', { type: 'button', class: className, onclick, ...options }, ...[content].flat());

/**
 * A button that shows only an icon.
 * @param {keyof typeof ICONS} name @param {string} label @param {(() => void) | null} onclick @param {object} [options]
 */
export const iconButton = (name, label, onclick, options) =>
  button(icon(name), onclick, 'icon-button', { title: label, 'aria-label': label, ...options });

/** Whether keys typed now go into a text field. @param {EventTarget | null} target */
export const isTyping = (target) => target instanceof HTMLElement && target.matches('input, textarea, select');

/** Whether the user points with a finger, and types on the screen. */
export const isTouch = () => matchMedia('(pointer: coarse)').matches;

/** Whether this system's command key is Cmd. */
export const isMac = () => /Mac|iPhone|iPad/.test(navigator.platform);

/** The name of a key with this system's command key. @param {string} key */
export const modifier = (key) => (isMac() ? `⌘${key}` : `Ctrl ${key}`);
