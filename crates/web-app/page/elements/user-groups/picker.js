/** Asks which user group to tie to a channel. */
import { untilSettled } from '../../logic/finder/finder.js';
import { userGroupFinder } from '../../logic/finder/user-groups.js';
import { isolate } from '../../logic/names.js';
import { t } from '../../settings.js';
import { pick } from '../picker.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/user-groups/ties.js').GroupName} GroupName */
/** @typedef {import('../picker.js').Item} Item */

/** @type {GroupName['source'][]} */
const SOURCES = ['sso', 'scim', 'file'];
const texts = t.userGroups;

/** Where a group comes from, and its size. @param {{source: GroupName['source'], members: number}} group @returns {string} */
export const describeGroup = ({ source, members }) => `${texts.sources[source]} · ${t.about.members(members)}`;

/** @param {GroupName} name @returns {string} */
const keyOfGroup = ({ source, group }) => `${source} ${group}`;

/** @param {Client} client @param {import('../../logic/user-groups/ties.js').Ties} ties @param {(name: GroupName) => void} choose */
export function pickUserGroup(client, ties, choose) {
  const finder = userGroupFinder(client, ({ source, name }) => !ties.has({ source, group: name }));
  /** @param {GroupName} name @returns {Item} */
  const itemOf = (name) => ({ key: keyOfGroup(name), name: name.group, choose: () => choose(name) });
  /** @type {{typed: string, limit: number, found: unknown} | undefined} */
  let latest;
  /** @type {import('../picker.js').PickerOptions['offers']} */
  const offers = {
    find(typed, limit) {
      const found = finder.find(typed, limit);
      latest = { typed, limit, found };
      const items = found.items.map((one) => ({ ...itemOf({ source: one.source, group: one.name }), kind: /** @type {const} */ ('people'), detail: describeGroup(one) }));
      return { items, unlisted: found.total - items.length, state: found.state, failure: found.failure };
    },
    follow(element, redraw) {
      const check = () => {
        if (!element.isConnected) client.removeEventListener('change', check);
        else if (latest && latest.found !== finder.find(latest.typed, latest.limit)) redraw();
      };
      client.addEventListener('change', check);
    },
    settled: (isPending) => untilSettled(client, isPending),
  };
  // The user is not shown the groups of others, nor one of single sign-on before its first login.
  /** @param {string} group @param {Item[]} offered @returns {Item[]} */
  const extra = (group, offered) => SOURCES.map((source) => ({ source, group }))
    .filter((name) => group && !ties.has(name) && !offered.some(({ key }) => key === keyOfGroup(name)))
    .map((name) => ({ ...itemOf(name), kind: 'plus', name: texts.exactName(isolate(group)), detail: texts.sources[name.source] }));
  pick({ title: texts.tieTitle, placeholder: texts.search, nothing: texts.nothing, offers, extra });
}
