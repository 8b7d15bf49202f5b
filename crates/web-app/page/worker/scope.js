/** The worker's surroundings. */

/** The types of a worker cannot be checked together with those of a page. @type {any} */
export const worker = self;
/** @type {ServiceWorkerRegistration} */
export const registration = worker.registration;
/** The page's address. Several chats may share an origin, each under its own path. */
export const scope = registration.scope;

/** Whether an address is that of this chat's page, with any query and fragment. @param {string} url @returns {boolean} */
export const isPage = (url) => [scope, `${scope}index.html`].includes(url.replace(/[?#].*/, ''));
