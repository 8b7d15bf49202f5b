import { Searches } from '../searches.js';
import { search } from '../text.js';
import { Finder } from './finder.js';

/** As the service `user_groups` reports it. @typedef {{id: string, source: import('../user-groups/ties.js').GroupSource, name: string, members: number}} UserGroup */

/**
 * Administrators find all user groups, and others their own.
 * @param {import('../client.js').Client} client @param {(group: UserGroup) => boolean} includes @returns {Finder<UserGroup>}
 */
export const userGroupFinder = (client, includes) => new Finder(client, {
  holding: 'partial',
  basis: [],
  searches: new Searches((keys) => client.connection.ask('user_groups', keys), () => client.changed()),
  keys: {},
  itemsOf: ({ groups }) => groups,
  keyOf: ({ id }) => id,
  includes,
  held: (found) => found,
  search: (groups, query) => search(groups, query, ({ name }) => name),
});
