/** Whether the browser can ask for permission. It may do so only after a click. */
export const canAsk = () => 'Notification' in window && Notification.permission === 'default';

/** Registers the worker, which shows notifications, and focuses the page when one is clicked. */
export function registerWorker() {
  if (!navigator.serviceWorker) return;
  const address = '/worker.js';
  // The content security policy requires a trusted type for the script's address.
  const { trustedTypes } = /** @type {any} */ (window);
  const trusted = trustedTypes?.createPolicy('papo', { createScriptURL: () => address }).createScriptURL(address) ?? address;
  navigator.serviceWorker.register(trusted).catch(() => {});
  navigator.serviceWorker.addEventListener('message', ({ data }) => {
    location.hash = data;
  });
}

/** @param {{route: string, title: string, body: string}} notification of which there is one for each conversation and thread */
export async function notify({ route, title, body }) {
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const worker = await navigator.serviceWorker?.getRegistration();
  const options = { body, tag: route, icon: '/icon.svg', data: route };
  // The worker knows whether another page has the focus.
  if (worker?.active) worker.active.postMessage({ title, options });
  else new Notification(title, options);
}

/**
 * Shows the number of waiting messages in the title and on the installed app's icon.
 * @param {number} waiting @param {string} place
 */
export function showCount(waiting, place) {
  document.title = `${waiting ? `(${waiting}) ` : ''}${place ? `${place} · ` : ''}Papo`;
  navigator.setAppBadge?.(waiting).catch(() => {});
}
