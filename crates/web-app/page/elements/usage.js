/** How much of its limits an account uses. */
import { h } from '../dom.js';
import { t } from '../settings.js';
import { answerOf } from './admin/answer.js';

/**
 * As the service `storage` reports it. `writes` is in per cent of the allowance.
 * @typedef {{user?: string, of: 'account' | 'deleted' | 'anonymous', disk: number, memory: number, writes: number, channels: number,
 *   bots: number, files: number, clearing?: boolean}} Usage
 */
/** In bytes. One that is absent is turned off. @typedef {{disk?: number, memory?: number}} Limits */

const texts = t.usage;
const { size } = t.files;
const PERCENT = new Intl.NumberFormat(t.locale, { style: 'percent' });

/** @param {number} share @returns {string} */
export const percentText = (share) => PERCENT.format(share);

/** The part of each limit that is used, where 1 is all. @param {Usage} usage @param {Limits} limits */
export const sharesOf = ({ disk, memory, writes }, limits) =>
  ({ disk: disk / (limits.disk ?? Infinity), memory: memory / (limits.memory ?? Infinity), writes: writes / 100 });

/** @param {number} share @param {string} label @returns {HTMLElement} */
export const drawMeter = (share, label) => h('meter', { high: 0.9, value: share, 'aria-label': label });

/** What an account has made. @param {Usage} usage @returns {string[]} */
export const countsOf = (usage) => /** @type {const} */ (['channels', 'bots', 'files']).flatMap((kind) => (usage[kind] ? texts[kind](usage[kind]) : []));

/** @param {Usage} usage @param {Limits} limits @param {Partial<typeof texts.meters>} [hints] @returns {HTMLElement} */
export function drawUsage(usage, limits, hints = {}) {
  const shares = sharesOf(usage, limits);
  const parts = /** @type {const} */ (['disk', 'memory', 'writes']).map((kind) => {
    const limit = kind === 'writes' ? 100 : limits[kind];
    const amount = kind === 'writes' ? percentText(shares.writes) : t.admin.storage.total(size(usage[kind]), limit ? size(limit) : '');
    return h('div', { 'data-usage': kind },
      h('p', null, h('strong', null, texts.meters[kind]), h('span', null, amount)),
      !!limit && drawMeter(shares[kind], texts.meters[kind]),
      hints[kind] && h('p', { class: 'hint' }, hints[kind]));
  });
  const counts = countsOf(usage);
  return h('div', { class: 'usage-meters' }, parts, counts.length > 0 && h('p', { class: 'hint' }, counts.join(' · ')));
}

/** The tab of the settings with the user's own use. @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export const ownUsage = (client) => answerOf(client, 'storage', ({ usage, limits = {}, account_used, account_quota }) => [
  h('p', { class: 'hint' }, texts.own.hint),
  usage && drawUsage(usage, limits, texts.own.hints),
  // Files have a limit of their own, which is all that an older servidor reports.
  (!usage || account_used > 0) && h('p', null, `${t.admin.storage.files}: ${t.admin.storage.total(size(account_used), account_quota ? size(account_quota) : '')}`),
]);
