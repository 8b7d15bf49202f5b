/**
 * Keeps one whole version of the page on the device, and replaces it when the gateway serves another, whether newer or older.
 *
 * The index names its scripts and its styles, the assets. It is written last, so that a version takes over at once or not at all.
 *
 * The worker also refreshes the page by itself, because a version that does not run cannot ask for its successor.
 */
import { within } from '../logic/waits.js';
import { deleteAllFiles, deleteFiles, isIntact, readFile, writeFile } from './cache.js';
import { languageOf, neededAssets } from './language.js';
import { scope } from './scope.js';

/** @typedef {{version: string, assets: string[]}} Index */
/** @typedef {Index & {response: Response, files: Map<string, Promise<Response | undefined>>, isOutdated: boolean}} Page */

/** Stands for the version of something that is not Papo's page, such as the login of a proxy. */
export const FOREIGN = 'foreign';
/** An entry that exists while the page's address answers with something that could not be kept. */
const OUTDATED = `${scope}outdated`;
/** The files that the page can do without, and that are kept before their first use. */
const EXTRAS = ['icon.svg', 'icons/192.png', 'icons/badge.png', 'icons/marked.svg', 'manifest.webmanifest'].map((path) => scope + path);
/** A word in the media type of each kind of file. Proxies and portals answer with HTML instead. @type {Record<string, string>} */
const TYPES = { js: 'javascript', css: 'css', svg: 'svg', png: 'png', json: 'json', webmanifest: 'json' };
/** How long the index may take, and how long all files; in milliseconds. */
const INDEX_PATIENCE = 10_000;
const PATIENCE = 120_000;

/** Whether a status only says that no gateway can be reached. 511 comes with the login of a network. @param {Response} response @returns {boolean} */
export const isOutage = ({ status }) => [404, 408, 429].includes(status) || (status >= 500 && status !== 511);

/** @param {string} html @returns {Index | undefined} undefined unless it is a whole index of Papo */
function parseIndex(html) {
  const version = html.match(/<meta name="papo-version" content="([^"]+)"/)?.[1];
  const assets = [...html.matchAll(/href="(assets\/[\w.-]+)"/g)].map(([, path]) => scope + path);
  return version && assets.length && html.includes('</html>') ? { version, assets } : undefined;
}

/** The kept index, whose assets are still being checked. @returns {Promise<Page | undefined>} */
export async function readIndex() {
  const [response, outdated] = await Promise.all([readFile(scope), readFile(OUTDATED)]);
  const index = response && parseIndex(await response.clone().text());
  if (!index) return undefined;
  const files = new Map(index.assets.map((url) => [url, readFile(url)]));
  return { ...index, response, files, isOutdated: !!outdated };
}

/** The page, if all its assets are there. One language is enough. @param {Page | undefined} page @returns {Promise<Page | undefined>} */
export async function ifWhole(page) {
  const missing = page ? await missingFrom(page) : [];
  const languages = page?.assets.filter(languageOf) ?? [];
  const lacksTexts = languages.length > 0 && languages.every((url) => missing.includes(url));
  return missing.every(languageOf) && !lacksTexts ? page : undefined;
}

/** @param {Page} page @returns {Promise<string[]>} the assets that are not kept */
async function missingFrom({ assets, files }) {
  const kept = await Promise.all(assets.map((url) => files.get(url)));
  return assets.filter((_, n) => !kept[n]);
}

const readPage = () => readIndex().then(ifWhole);

/** Whether a response is a file of the kind that its address names. @param {string} url @param {Response} response @returns {boolean} */
function isExpected(url, { status, redirected, headers }) {
  const type = TYPES[url.slice(url.lastIndexOf('.') + 1)];
  return status === 200 && !redirected && !!headers.get('content-type')?.includes(type);
}

/** @param {string} url @param {RequestCache} cache @returns {Promise<Response>} */
async function download(url, cache) {
  const response = await fetch(url, { cache, signal: AbortSignal.timeout(PATIENCE) });
  if (!isExpected(url, response)) throw new Error(`${url} was answered with something else`);
  return response;
}

/**
 * Takes an asset from the browser's cache, where the page has left it, or else from the gateway. Throws if that lacks it.
 * @param {string} url @returns {Promise<Response | undefined>} undefined if something on the way has changed it
 */
async function downloadAsset(url) {
  const known = await download(url, 'default').catch(() => undefined);
  if (known && (await isIntact(url, known))) return known;
  // A CDN may have given a failure a lifetime, and the next request may reach another gateway.
  const fresh = await download(url, 'reload');
  return (await isIntact(url, fresh)) ? fresh : undefined;
}

/** Keeps a file that the page can do without, if the response is that file. @param {string} url @param {Response} response @returns {Promise<void>} */
export async function keepExtra(url, response) {
  if (!isExpected(url, response)) return;
  try {
    if (response.headers.get('content-type')?.includes('json')) await response.clone().json();
    await writeFile(url, response);
  } catch (error) {
    console.warn('a file could not be kept', error);
  }
}

/** Adds the missing extras to a kept page. @returns {Promise<void>} */
export async function keepExtras() {
  if (!(await readFile(scope))) return;
  await Promise.allSettled(EXTRAS.map(async (url) => (await readFile(url)) ?? keepExtra(url, await download(url, 'no-cache'))));
}

/** Lets the network go first at later visits. The kept page stays for those without a network. @returns {Promise<void>} */
async function markOutdated() {
  await writeFile(OUTDATED, new Response('outdated')).catch(deleteAllFiles).catch(() => {});
}

/**
 * Makes a version the kept one. Throws if the gateways lack one of its assets.
 * @param {Response} response the index @param {Index} index what it says @returns {Promise<void>}
 */
async function keep(response, index) {
  const kept = await readPage();
  const wanted = await neededAssets(index.assets);
  if (kept?.version === index.version && !(await missingFrom(kept)).some((url) => wanted.includes(url))) {
    // The headers may change without the version.
    await writeFile(scope, response).catch(() => {});
    if (kept.isOutdated) await deleteFiles((url) => url === OUTDATED).catch(() => {});
    return;
  }
  const assets = await Promise.all(wanted.map(downloadAsset));
  if (!assets.every((asset) => !!asset)) return markOutdated();
  // A page of the last version may be loading right now.
  const needed = [scope, ...index.assets, ...kept?.assets ?? []];
  try {
    await Promise.all(assets.map((asset, n) => writeFile(wanted[n], asset)));
    await writeFile(scope, response);
    // WebKit's cache can drop all entries without an error, until it is deleted.
    if (!(await readFile(scope))) throw new Error('the cache has dropped the index');
    await deleteFiles((url) => !needed.includes(url));
  } catch (error) {
    console.warn('the page could not be kept', error);
    await deleteAllFiles().catch(() => {});
  }
}

/**
 * Keeps what the page's address has answered, if it is the page. Throws if a part of it is missing.
 * @param {Response} response @returns {Promise<string | undefined>} its version
 */
export async function keepAnswer(response) {
  if (isOutage(response)) return undefined;
  const index = response.status === 200 ? parseIndex(await response.clone().text()) : undefined;
  if (index) await keep(response, index);
  else await markOutdated();
  return index?.version ?? FOREIGN;
}

/** @returns {Promise<Response>} */
const fetchIndex = () => fetch(scope, {
  cache: 'no-cache',
  redirect: 'manual',
  // Proxies send only those to their login who ask for a page.
  headers: { accept: 'text/html' },
  signal: AbortSignal.timeout(INDEX_PATIENCE),
});

/** @type {Promise<string | undefined> | undefined} */
let refreshing;

/**
 * Brings the kept page up to date.
 * @returns {Promise<string | undefined>} the version that opens from now on; undefined if no whole version could be fetched
 */
export function refresh() {
  refreshing ??= within(fetchIndex().then(keepAnswer).catch(() => undefined), PATIENCE).finally(() => (refreshing = undefined));
  return refreshing;
}

/**
 * Keeps the page while the worker is installed. Chromium compiles a script in advance only if it is written then, so one that an earlier
 * worker has kept is written again.
 * @returns {Promise<void>}
 */
export async function keepAtInstall() {
  const before = await readPage();
  const version = await refresh();
  const assets = before && before.version === version ? before.assets : [];
  for (const url of assets) {
    const asset = await readFile(url);
    if (asset) await writeFile(url, asset);
  }
  await keepExtras();
}
