/**
 * The ways from one screen to another. `logic/trail.js` says what each does to the history, and links within the page take them too.
 * Never call `location.replace` for another screen: it looks like a new entry, and going back would then go too far.
 */
import { isTouch } from './dom.js';
import { Router } from './logic/router.js';
import { addressOfPage, HOME, routeTo } from './route.js';

/** The width up to which the page has one column. */
export const narrowScreen = matchMedia('(max-width: 720px)');
/** The shorter side of the largest phone, in pixels. A phone on its side has two columns, but the same back key. */
const PHONE_SIDE = 520;

export const router = new Router({
  history,
  location,
  isPhone: () => narrowScreen.matches || (isTouch() && Math.min(screen.width, screen.height) <= PHONE_SIDE),
  show: () => queueMicrotask(() => dispatchEvent(new Event('hashchange'))),
});

/** @param {string} address a whole one, or its part from the `#` @returns {string} */
const hashOf = (address) => new URL(address, location.href).hash;

/** @param {string} address */
export const goTo = (address) => router.open(hashOf(address));

/** Goes to a conversation. @param {string} id @param {import('./route.js').Panel} [panel] */
export const go = (id, panel) => goTo(routeTo(id, panel));

/** Goes to a conversation after a write, unless the user has gone elsewhere while it waited. @param {Promise<unknown>} write @param {string} id @returns {Promise<void>} */
export async function goAfter(write, id) {
  const { hash } = location;
  await write;
  if (location.hash === hash) go(id);
}

/** For back arrows, close buttons and Escape. @param {string} [address] where they lead on a wide screen */
export const goBack = (address = HOME) => router.close(address);

/** Goes elsewhere without a step for the back key. @param {string} address */
export const redirect = (address) => router.replace(hashOf(address));

/** Goes away from the shown conversation, which the user has left, deleted or closed. */
export const leaveConversation = () => router.leave();

/** Leaves no screen for the back key, as at a logout. @returns {Promise<void>} */
export const forgetHistory = () => router.forget();

/** @param {MouseEvent} event */
function followLink(event) {
  const link = event.target instanceof Element && event.target.closest('a[href]');
  if (!(link instanceof HTMLAnchorElement) || link.target || link.hasAttribute('download')) return;
  if (event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (link.origin + link.pathname !== addressOfPage() || !link.hash.startsWith(HOME)) return;
  event.preventDefault();
  goTo(link.hash);
}

addEventListener('click', followLink);
addEventListener('popstate', () => router.arrive());
// The browser also reports the entries that are only passed on the way back, so the page hears only the event of `show`.
addEventListener('hashchange', (event) => event.isTrusted && event.stopImmediatePropagation(), { capture: true });
