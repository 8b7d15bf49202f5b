import { RequestError } from '../request-error.js';
import { within } from '../waits.js';
import { PATIENCE } from './finder.js';
import { peopleFinder } from './people.js';

/** The most words of a name that are looked for, and the most people for each number of words. The exact names come first. */
const NAME_WORDS = 5;
const NAMESAKES = 20;

/**
 * Returns people among whom are all whose names begin a text. It throws if the tab cannot tell.
 * @param {import('../client.js').Client} client @param {string} text @returns {Promise<import('../people.js').Person[]>}
 */
export async function peopleAtStartOf(client, text) {
  const { people, connection } = client;
  // Somebody may have just registered.
  if (connection.state === 'online') await within(people.fetch(), PATIENCE);
  const words = text.replace(/^@?["“]?@?/, '').split(/\s+/, NAME_WORDS);
  const queries = words.map((_, n) => words.slice(0, n + 1).join(' ').replace(/[,:"”]+$/, ''));
  const results = await Promise.all(queries.map((query) => peopleFinder(client, {}, NAMESAKES).settle(query)));
  // Among the few people of a partial list, `/msg Ana Silva …` could find only Ana.
  if (people.isPartial && results.some(({ state }) => state !== 'known')) throw new RequestError({ reason: 'offline' });
  return people.active();
}
