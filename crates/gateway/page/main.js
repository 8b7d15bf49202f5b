// Loads the page, or says why it cannot. While gateways are replaced, one of its files may be asked of a gateway that lacks it. So this
// file imports nothing directly, and tries again. It uses only syntax that old browsers know, since it must tell them that they are old.

const KEY = 'papo-failed-loads';
const MOST_RETRIES = 10;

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
    // About half a minute between the attempts.
    return MOST_RETRIES / 2;
  }
}

if (!('HTMLDialogElement' in window && 'findLast' in Array.prototype && 'ariaLabel' in Element.prototype && 'WebSocket' in window)) {
  explain('old');
} else {
  import('./app.js').then(() => count(false), (error) => {
    console.error(error);
    explain('failed');
    const failures = count(true);
    if (failures < MOST_RETRIES) setTimeout(() => location.reload(), 1000 * 2 ** failures);
  });
}
