/** Which key leads where. The keys are Slack's. */

/** The letters that are pressed with Shift, and with Ctrl or Cmd. */
export const SHIFTED_KEYS = /** @type {const} */ ({
  A: 'unreads', M: 'activity', T: 'threads', S: 'saved', K: 'private', N: 'write', L: 'channels', E: 'people', I: 'details', Y: 'status',
});
/** The keys that are pressed with Ctrl or Cmd alone. */
const PLAIN_KEYS = /** @type {const} */ ({ K: 'switcher', G: 'search', F: 'searchHere', J: 'firstUnread', ',': 'settings', '.': 'closePanel' });
/** With Ctrl, these edit text on a Mac. */
const EDITING_KEYS = ['A', 'E', 'F', 'K'];

/** @typedef {typeof SHIFTED_KEYS[keyof typeof SHIFTED_KEYS] | typeof PLAIN_KEYS[keyof typeof PLAIN_KEYS] | 'help' | 'nextPane' | 'previousPane'} Shortcut */

/**
 * Browsers keep some keys for themselves, such as Ctrl Shift T, so Alt Shift works too. On a Mac that types characters, and Ctrl is free.
 * @param {KeyboardEvent} event @param {boolean} isMac @param {boolean} isTyping @returns {Shortcut | undefined}
 */
export function shortcutOf({ key, code, ctrlKey, metaKey, altKey, shiftKey }, isMac, isTyping) {
  const hasCommand = ctrlKey || metaKey;
  if (key === 'F6' && !altKey) return shiftKey ? 'previousPane' : 'nextPane';
  // Ctrl Alt is AltGr on Windows, and some keyboards need that or Shift for the slash.
  if (key === '/' && hasCommand) return 'help';
  const isShortcut = altKey ? shiftKey && !hasCommand && !isMac : hasCommand;
  if (!isShortcut) return undefined;
  // In another alphabet, the key's place counts.
  const name = /^[!-~]$/.test(key) ? key.toUpperCase() : code.replace('Key', '');
  if (isMac && isTyping && !metaKey && EDITING_KEYS.includes(name)) return undefined;
  /** @type {Record<string, Shortcut | undefined>} */
  const shortcuts = shiftKey ? SHIFTED_KEYS : PLAIN_KEYS;
  return shortcuts[name];
}
