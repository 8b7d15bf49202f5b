/** Links that apps build in the form of Slack's permalinks: the id of a conversation, and perhaps the time of a message in it. */
import { RequestError } from '../request-error.js';

/** As it follows `#/m/`, and `/archives/`. Slack's own ids are shorter. */
const LINK = /^([CD])(\d[\dA-Z]{10})(?:\/p(\d+))?$/;
const SLACK = /^https?:\/\/([\w-]+\.)*slack\.com\/$/i;

/** @param {string} link @returns {boolean} */
export const isArchiveLink = (link) => LINK.test(link);

/** Where such a link leads, whether it names Slack or this chat. @param {string} address @param {string} page @returns {string} */
export function withoutArchivePath(address, page) {
  const [, site = '', link = ''] = /^([^?#]*\/)archives\/([^?#]*?)\/?(?:\?|$)/.exec(address) ?? [];
  if (site !== page && !SLACK.test(site)) return address;
  return isArchiveLink(link) ? `${page}#/m/${link}` : address;
}

/**
 * Finds the place of such a link. What the user may not read is missing in the same way as what does not exist.
 * @param {import('../client.js').Client} client @param {string} link @returns {Promise<{id: string, thread?: number, found?: number}>}
 */
export async function locateArchived({ connection, store }, link) {
  const [, letter, id, micros] = LINK.exec(link) ?? [];
  const { ids } = await connection.ask('ids', { ids: [id] });
  const channel = ids.channels[0]?.channel;
  const person = ids.users.find((/** @type {{id: string}} */ user) => user.id === id)?.user;
  const place = store.idOf(letter === 'C' ? { channel } : { with: person });
  if (place && !micros) return { id: place };
  const messages = place ? (await connection.ask('lookup', { links: [`-${BigInt(micros).toString(16)}`] })).messages : [];
  // A bot knows its private conversation with the user by the user's id.
  const isMeant = (/** @type {{with?: string}} */ message) => store.idOf(message) === place || (person === store.user && !!message.with);
  const message = messages.find(isMeant);
  if (!message) throw new RequestError({ reason: 'no_such_message' });
  return { id: store.idOf(message) ?? '', thread: message.reply_to, found: message.index };
}
