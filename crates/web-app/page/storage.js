/** The browser's storage. It may be missing, refused or full, and it is shared with other chats at the same origin. */

const { pathname } = new URL('.', location.href);

/** What sets this chat's keys apart from those of a chat under another path. Empty at the root, where earlier releases were served. */
export const scope = pathname === '/' ? '' : pathname;

/**
 * Returns a storage whose methods throw if the browser has none. Even reading the window's property may throw.
 * @param {'localStorage' | 'sessionStorage'} name @returns {import('./logic/drawer.js').Shelf}
 */
const shelfOf = (name) => ({
  scope,
  get length() {
    return window[name].length;
  },
  key: (n) => window[name].key(n),
  getItem: (key) => window[name].getItem(key),
  setItem: (key, value) => window[name].setItem(key, value),
  removeItem: (key) => window[name].removeItem(key),
});

export const browserShelf = shelfOf('localStorage');
export const tabShelf = shelfOf('sessionStorage');
