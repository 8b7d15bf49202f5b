// Loads the page, or says why it cannot. While gateways are replaced, one of its files may be asked of a gateway that lacks it. So the
// build puts this script into index.html, and it tries again. It uses only syntax that old browsers know, since it must tell them that they
// are old.

const KEY = 'papo-failed-loads';
/** The pause between two attempts begins at a second, and doubles so many times. */
const MOST_DOUBLINGS = 5;
const { trustedTypes } = /** @type {any} */ (window);
/** The content security policy requires a trusted type for the address of a script. */
const policy = trustedTypes && trustedTypes.createPolicy('loader', { createScriptURL: String });

/** Shows one of the explanations in index.html. @param {string} cause */
function explain(cause) {
  document.querySelectorAll('.splash [data-cause]').forEach((part) => {
    part.toggleAttribute('hidden', part.getAttribute('data-cause') !== cause);
  });
}

/** Counts a failed load, or forgets them all. @param {boolean} hasFailed @returns {number} the failures before this one */
function count(hasFailed) {
  try {
    const failures = Number(sessionStorage.getItem(KEY)) || 0;
    if (hasFailed) sessionStorage.setItem(KEY, String(failures + 1));
    else sessionStorage.removeItem(KEY);
    return failures;
  } catch (error) {
    console.warn('failed loads cannot be counted', error);
    return MOST_DOUBLINGS;
  }
}

/** Says that a file is missing, and loads the page again after a pause. @param {string} address */
function retry(address) {
  explain('failed');
  const reload = () => location.reload();
  // A CDN may have given the failure a lifetime, and a reload alone would find it in the browser's cache.
  const refetch = () => fetch(address, { cache: 'reload' }).then((response) => response.blob()).then(reload, reload);
  setTimeout(refetch, 1000 * 2 ** Math.min(count(true), MOST_DOUBLINGS));
}

/**
 * Runs a classic script. Chromium compiles such a script when the worker first keeps it, but no module.
 * @param {string} address @param {() => void} done is called if it has run
 */
function run(address, done) {
  const script = document.createElement('script');
  let hasThrown = false;
  addEventListener('error', ({ filename }) => filename === address && (hasThrown = true));
  script.onload = () => (hasThrown ? retry(address) : done());
  script.onerror = () => retry(address);
  script.src = policy ? policy.createScriptURL(address) : address;
  document.head.append(script);
}

/** Runs the page's texts and its script, unless its styles are missing. */
function load() {
  const [style, texts, app] = ['style', 'texts', 'app'].map((id) => /** @type {HTMLLinkElement} */ (document.getElementById(id)).href);
  // Browsers differ in what they tell about a sheet that has failed, so this looks for one of its colours.
  if (!getComputedStyle(document.documentElement).getPropertyValue('--muted')) return retry(style);
  run(texts, () => run(app, () => count(false)));
}

document.querySelectorAll('.splash p').forEach((text) => {
  if (text.getAttribute('lang') !== document.documentElement.lang) text.remove();
});
if (!('HTMLDialogElement' in window && 'findLast' in Array.prototype && 'ariaLabel' in Element.prototype && 'WebSocket' in window)) {
  explain('old');
} else {
  load();
}
