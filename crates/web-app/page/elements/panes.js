/** Moves the focus from one part of the page to the next. */

const PANES = 'papo-incoming-calls, papo-call .call-controls, papo-message-notice, papo-sidebar, papo-app-home > *, .content .log, .pane > papo-composer, .content:not(:has(.log)), papo-bottom-bar';
/** What takes the focus in a pane, the best first. */
const TARGETS = ['textarea:not([data-control])', 'a[aria-current]', 'input', 'a[href], button:enabled'];

/** @param {HTMLElement} element @returns {boolean} */
const isVisible = (element) => element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';

/** @param {ParentNode} parent @param {string} selector @returns {HTMLElement[]} */
const visibleIn = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]).filter(isVisible);

/** @param {HTMLElement} pane @returns {HTMLElement | undefined} */
const targetIn = (pane) => (pane.matches('.log') ? pane : TARGETS.flatMap((selector) => visibleIn(pane, selector)).at(0));

/** Goes round the sidebar, the lists of messages and their fields. @param {1 | -1} step @returns {void} */
export function focusPane(step) {
  const focused = document.activeElement ?? document.body;
  const others = visibleIn(document, PANES).filter((pane) => !pane.contains(focused));
  const targets = others.flatMap((pane) => targetIn(pane) ?? []);
  const earlier = targets.filter((target) => focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING);
  const next = step > 0 ? targets[earlier.length] ?? targets.at(0) : earlier.at(-1) ?? targets.at(-1);
  // After a key with Ctrl, Chromium would not show where the focus is.
  next?.focus(/** @type {FocusOptions} */ ({ focusVisible: true }));
}
