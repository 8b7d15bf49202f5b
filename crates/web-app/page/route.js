/** The part of the address after `#` says what is shown, so that links and the back button work. */

/** What is open beside a conversation. @typedef {import('./logic/feed.js').Selection} Panel */

export const HOME = '#/';
export const CLUSTER = '#/servidores';
export const THREADS = '#/respostas';
export const ACTIVITY = '#/novidades';
export const UNREADS = '#/nao-lidas';
export const SAVED = '#/salvas';
const SEARCH = '#/busca';
const SEARCH_BY_RELEVANCE = '#/busca/relevancia';
export const CHANNELS = '#/canais';
export const PEOPLE = '#/pessoas';
export const INVITATIONS = '#/convites';
export const AUDIT = '#/auditoria';
export const TOKENS = '#/tokens';
export const PRIVATE = '#/conversas';
export const ADMIN = '#/administracao';
/** Each step of the setup has an address, so a reload continues it. */
export const SETUP = '#/comecar';

/** @param {import('./logic/search.js').Order} order @returns {string} */
export const addressOfSearch = (order) => (order === 'relevance' ? SEARCH_BY_RELEVANCE : SEARCH);

/** The order of the search in the address. @returns {import('./logic/search.js').Order} */
export const orderOfAddress = () => (location.hash === SEARCH_BY_RELEVANCE ? 'relevance' : 'date');

/** @param {string} hash @returns {boolean} */
export const isSearch = (hash) => hash === SEARCH || hash === SEARCH_BY_RELEVANCE;

/** Whether a phone's bottom bar leads to this address. @param {string} hash @returns {boolean} */
export const isTab = (hash) => hash.length < 3 || [PRIVATE, ACTIVITY].includes(hash) || isSearch(hash);

/** The list of messages in the address, if any. A conversation that is open beside it follows in the address. @param {string} [hash] */
export const listOfAddress = (hash = location.hash) => [ACTIVITY, UNREADS, THREADS, SAVED].find((list) => `${hash}/`.startsWith(`${list}/`));

/** @param {string} hash @returns {string} */
const withoutList = (hash) => hash.replace(listOfAddress(hash) ?? '#', '#');

/** @param {string | null} id of a conversation @param {Panel} [panel] @param {string} [list] the address of the list beside which it opens */
export function routeTo(id, panel, list) {
  if (!id) return list ?? '#/';
  return `${list ?? '#'}/${id[0] === '#' ? 'c' : 'p'}/${encodeURIComponent(id.slice(1))}${panel?.thread ? `/t/${panel.thread}` : panel?.pinned ? '/fixadas' : ''}`;
}

/** The whole address of the page. */
export const addressOfPage = () => `${location.origin}${location.pathname}`;

/** The whole address that opens an invitation. @param {string} invitation */
export const addressOfInvitation = (invitation) => `${addressOfPage()}#convite=${invitation}`;

/** The whole address that opens a message. @param {string} link @param {string} [list] as for `routeTo` */
export const addressOfMessage = (link, list = '#') => `${addressOfPage()}${list}/m/${encodeURIComponent(link)}`;

/** @param {string | undefined} part of an address */
function decode(part) {
  try {
    return part && decodeURIComponent(part);
  } catch {
    return undefined;
  }
}

/** The conversation in the address, if any. @param {string} [hash] @returns {{id: string, panel?: Panel} | undefined} */
export function placeOfAddress(hash = location.hash) {
  const [, kind, encoded, thread, pinned] = /^#\/([cp])\/(.+?)(?:\/t\/([1-9]\d{0,14})|(\/fixadas))?$/.exec(withoutList(hash)) ?? [];
  const name = decode(encoded);
  const panel = thread ? { thread: Number(thread) } : pinned ? { pinned: true } : undefined;
  return name ? { id: (kind === 'c' ? '#' : '@') + name, panel } : undefined;
}

/** The link to a message in the address, if any. @param {string} [hash] */
export const linkOfAddress = (hash = location.hash) => decode(/^#\/m\/(.+)$/.exec(withoutList(hash))?.[1]);

/** The invitation in the address, if any. */
export const invitationOfAddress = () => /^#convite=([^&]+)/.exec(location.hash)?.[1] ?? '';
