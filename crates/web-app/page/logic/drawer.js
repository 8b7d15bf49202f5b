/**
 * The browser's storage: `localStorage`, or a fake in tests. `scope` sets apart the chats that share it.
 * @typedef {Pick<Storage, 'getItem'|'setItem'|'removeItem'|'key'|'length'> & {scope?: string}} Shelf
 */

/** @param {any} value */
const isText = (value) => typeof value === 'string';
/** @param {any} value */
const isRecord = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
/** @param {any} value @param {(item: any) => boolean} fits */
const isList = (value, fits) => Array.isArray(value) && value.every(fits);
/** @param {any} value */
const isFile = ({ id, name, size, type }) => isText(id) && isText(name) && size >= 0 && isText(type ?? '');
/** @param {any} value */
const isPlace = (value) => isText(value.channel ?? value.with);

/** What the page relies on in stored values, by the first word of their keys. @type {Record<string, (value: any) => boolean>} */
const SHAPES = {
  draft: isText,
  emoji: (recent) => isList(recent, isText),
  folded: (keys) => isList(keys, isText),
  form: ({ typed = {} }) => Object.values(typed).every(({ values }) => isList(values, isText)),
  handles: (names) => isList(names, isText),
  last: (route) => isText(route) && route.startsWith('#'),
  origin: isRecord,
  outbox: ({ request, written, uploads = [], files = [], marked = [], withdrawn }) => isText(request.service) && isText(request.request_id)
    && isText(request.channel ?? request.dst) && isList(marked, isRecord) && (!withdrawn || isText(withdrawn.request.service))
    && isText(request.message ?? '') && new Date(written).getTime() >= 0 && isList(uploads, isText) && isList(files, isFile),
  preferences: ({ conversations }) => isList(conversations, isPlace),
  sidebar: ({ sections, conversations }) => isList(sections, ({ id, name }) => id > 0 && isText(name)) && isList(conversations, isPlace),
  stacks: (roots) => isList(roots, Number.isInteger),
  state: ({ conversations = {}, people = [], positions }) => isRecord(conversations)
    && isText(positions ?? '') && isList(people, ({ user }) => isText(user))
    && Object.entries(conversations).every(([id, { group, title }]) => /^[#@]./s.test(id) && isList(group ?? [], isText) && isText(title ?? '')),
  triggers: (indexes) => isList(indexes, Number.isInteger),
  upload: ({ key, draft, name, size, added, alive, info, failure = {}, location = 'none' }) => [key, draft, name].every(isText)
    && [size, added, alive].every(Number.isFinite) && (!info || isFile(info)) && isRecord(failure) && ['none', 'removed', 'possible'].includes(location),
};

/** The values that a shelf has refused, by key. They last until the page is closed. @type {WeakMap<Shelf, Map<string, string | undefined>>} */
const refused = new WeakMap();

/**
 * The data that this browser keeps for one user. Every key begins with the user's name, so that people who share a browser do not share
 * drafts. Nothing here throws, since the chat also works without storage.
 */
export class Drawer {
  #prefix;
  #shelf;
  #unsaved;

  /** @param {string} user @param {Shelf} shelf */
  constructor(user, shelf) {
    this.#prefix = `papo${shelf.scope ?? ''}:${user}:`;
    this.#shelf = shelf;
    this.#unsaved = refused.get(shelf) ?? new Map();
    refused.set(shelf, this.#unsaved);
  }

  /** @param {string} key @returns {any} what was stored; undefined if nothing was, or it is damaged */
  get(key) {
    const stored = this.#prefix + key;
    try {
      const value = JSON.parse((this.#unsaved.has(stored) ? this.#unsaved.get(stored) : this.#shelf.getItem(stored)) ?? '') ?? undefined;
      return SHAPES[key.split(':')[0]]?.(value) === false ? undefined : value;
    } catch {
      return undefined;
    }
  }

  /** @param {string} key @param {any} value undefined removes the key */
  set(key, value) {
    const [stored, text] = [this.#prefix + key, JSON.stringify(value)];
    this.#unsaved.delete(stored);
    try {
      if (value === undefined) this.#shelf.removeItem(stored);
      else this.#shelf.setItem(stored, text);
    } catch {
      this.#unsaved.set(stored, text);
    }
  }

  /** Whether everything was stored, and would survive a reload. */
  get isComplete() {
    return ![...this.#unsaved].some(([stored, text]) => text && this.keyOf(stored));
  }

  /** Whether closing the page would lose a draft or an unsent message. */
  get hasUnsavedText() {
    return [...this.#unsaved].some(([stored, text]) => text && /^(draft|form|outbox|upload):/.test(this.keyOf(stored) ?? ''));
  }

  /** The keys that begin with `start`. @param {string} start @returns {string[]} */
  keys(start = '') {
    const all = new Set(this.#unsaved.keys());
    try {
      for (let n = 0; n < this.#shelf.length; n++) all.add(this.#shelf.key(n) ?? '');
    } catch {
      // Only the unsaved values exist.
    }
    const isRemoved = (/** @type {string} */ stored) => this.#unsaved.has(stored) && !this.#unsaved.get(stored);
    return [...all].filter((stored) => stored.startsWith(this.#prefix + start) && !isRemoved(stored)).map((stored) => stored.slice(this.#prefix.length));
  }

  /** This user's key for a key of the browser's storage, if it is one. @param {string | null} stored @returns {string | undefined} */
  keyOf(stored) {
    return stored?.startsWith(this.#prefix) ? stored.slice(this.#prefix.length) : undefined;
  }

  /** Whether `stored`, a key of the browser's storage, is this user's `key`. @param {string | null} stored @param {string} key */
  owns(stored, key) {
    return this.keyOf(stored) === key;
  }

  /** Deletes everything of this user. */
  clear() {
    for (const key of this.keys()) this.set(key, undefined);
  }
}
