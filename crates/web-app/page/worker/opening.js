/** Answers the requests for the page and its files, from the device or from the network. */
import { pause, within } from '../logic/waits.js';
import { isAsset, readFile } from './cache.js';
import { FOREIGN, ifWhole, isOutage, keepAnswer, keepAtInstall, keepExtra, keepExtras, readIndex, refresh } from './kept-page.js';
import { languageOf } from './language.js';
import { isPage, scope } from './scope.js';

/** How long the cache may take until the network is asked too, and until it is given up; in milliseconds. */
const CACHE_HEAD_START = 500;
const CACHE_PATIENCE = 5000;
/** How long a reload waits for the network, in milliseconds. */
const NETWORK_HEAD_START = 3000;
/** A page that runs asks for a refresh within this time, in milliseconds. */
const START = 3000;
const FILE = /^(assets\/[\w.-]+|icons\/[\w.-]+|icon\.svg|manifest\.webmanifest|emoji\.json)$/;
/** The page's frequent requests, which need no worker. */
const DIRECT = ['api/*', 'session', 'session/*', 'version'];

/** The ids of the pages that were opened from the device, and have not yet asked for a refresh. @type {Set<string>} */
const opened = new Set();
/** The assets of the latest of these pages, by address. Each is used once. @type {Map<string, Promise<Response | undefined>>} */
let assets = new Map();
let askedAt = 0;
/** Whether a page has just been told that something else answers at its address. */
let isLeaving = false;

/** @param {Response | undefined} response @returns {Response} */
function required(response) {
  if (!response) throw new Error('there is no response');
  return response;
}

/**
 * Asks the network, and takes the kept file if that fails or is slower.
 * @param {Request} request @param {Promise<Response | undefined>} kept @param {number} headStart of the network @returns {Promise<Response>}
 */
async function fetchOr(request, kept, headStart) {
  const network = fetch(request);
  const answer = network.then((response) => (isOutage(response) ? undefined : response), () => undefined);
  const fallback = within(answer, headStart).then((response) => response ?? within(kept, CACHE_PATIENCE));
  return Promise.any([answer.then(required), fallback.then(required)]).catch(() => network);
}

/** @param {Request} request @returns {boolean} */
const isReload = ({ cache }) => cache === 'no-cache' || cache === 'reload';

/** Whether an index soon turns out to lack its assets, as while old and new gateways are mixed. @param {Response} index @returns {Promise<boolean>} */
async function isIncomplete(index) {
  const hasFailed = keepAnswer(index.clone()).then(() => false, () => true);
  return !!(await within(hasFailed, NETWORK_HEAD_START));
}

/** @param {Request} request @param {ReturnType<typeof readIndex>} reading @returns {Promise<Response>} */
async function choosePage(request, reading) {
  const page = await within(reading, CACHE_HEAD_START);
  // A damaged asset comes from the network. If that lacks it too, the loader in the index reloads.
  if (page && !page.isOutdated && !isReload(request)) return page.response;
  const whole = reading.then(ifWhole);
  const response = await fetchOr(request, whole.then((kept) => kept?.response), NETWORK_HEAD_START);
  if (!page || page.isOutdated || response === page.response || !(await within(whole, CACHE_HEAD_START))) return response;
  return (await isIncomplete(response)) ? page.response : response;
}

/** @param {any} event @returns {Promise<Response>} */
async function openPage({ request, resultingClientId }) {
  const reading = readIndex();
  const response = await choosePage(request, reading);
  reading.then((page) => {
    if (page?.response !== response) return;
    opened.add(resultingClientId);
    assets = page.files;
  });
  return response;
}

/**
 * Without a network, a newly chosen language has to wait, and the page opens in the kept one.
 * @param {Request} request @param {Promise<Response | undefined>} kept @returns {Promise<Response>}
 */
async function fetchTexts(request, kept) {
  const response = await fetchOr(request, kept, 0).catch(() => undefined);
  if (response && !isOutage(response)) return response;
  const others = (await readIndex())?.assets.filter(languageOf) ?? [];
  const substitute = (await Promise.all(others.map(readFile))).find(Boolean);
  if (!substitute) return response ?? Response.error();
  // With its own headers, the tab would remember it under this address.
  return new Response(substitute.body, { headers: { 'content-type': 'text/javascript', 'cache-control': 'no-store' } });
}

/** @param {any} event @returns {Promise<Response>} */
async function openFile(event) {
  const { request } = event;
  const kept = assets.get(request.url) ?? readFile(request.url);
  assets.delete(request.url);
  const file = await within(kept, CACHE_HEAD_START);
  if (file) return file;
  if (languageOf(request.url)) return fetchTexts(request, kept);
  const response = await fetchOr(request, kept, 0);
  // Assets are kept only together with their index.
  if (!isAsset(request.url)) event.waitUntil(keepExtra(request.url, response.clone()));
  return response;
}

/** Refreshes the kept page unless the opened one asks for that, since a version that does not run must be replaced too. @returns {Promise<void>} */
async function watchStart() {
  const startedAt = Date.now();
  await pause(START);
  if (askedAt < startedAt) await refresh();
}

/** Answers a request if it is for the page or one of its files. All others are left to the browser. @param {any} event */
export function answerFetch(event) {
  const { method, mode, url } = event.request;
  if (method !== 'GET' || !url.startsWith(scope)) return;
  if (mode !== 'navigate') {
    if (FILE.test(url.slice(scope.length))) event.respondWith(openFile(event));
    return;
  }
  if (!isPage(url)) return;
  // A proxy's login may be slow, or ask for a password in the browser's own dialog.
  const isForProxy = isLeaving && isReload(event.request);
  isLeaving = false;
  if (!isForProxy) event.respondWith(openPage(event));
  event.waitUntil(watchStart());
}

/** Refreshes the kept page for an open one, and answers as `updates.js` expects. @param {any} event a message @returns {Promise<void>} */
export async function refreshForPage({ source, ports }) {
  askedAt = Date.now();
  const version = await refresh();
  const isFromDevice = opened.delete(source.id);
  isLeaving = isFromDevice && version === FOREIGN;
  ports[0].postMessage({ version, isFromDevice });
  await within(keepExtras(), CACHE_PATIENCE);
}

/** Keeps the page at a first visit. Notifications need the worker too, so this never fails. @param {any} event @returns {Promise<unknown>} */
export function install(event) {
  const rules = DIRECT.map((urlPattern) => ({ condition: { urlPattern }, source: 'network' }));
  // Browsers that know such rules do not wake the worker for these requests.
  const addRules = async () => event.addRoutes?.(rules);
  return Promise.allSettled([addRules(), within(keepAtInstall(), CACHE_PATIENCE)]);
}
