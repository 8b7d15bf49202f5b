/** What a recovery has suspended in one account. @typedef {{address?: boolean, login?: boolean}} Suspension */

/**
 * The suspensions by account: all for an administrator, and otherwise the user's own.
 * @param {import('./client.js').Client} client @returns {Promise<Map<string, Suspension>>}
 */
export async function fetchSuspensions({ connection, features }) {
  if (!features.offers('suspensions')) return new Map();
  const pages = [await connection.ask('suspensions')];
  while (pages.at(-1)?.next != null) pages.push(await connection.ask('suspensions', { after: pages.at(-1)?.next }));
  return new Map(pages.flatMap(({ suspensions }) => suspensions).map(({ user, address, login }) => [user, { address, login }]));
}
