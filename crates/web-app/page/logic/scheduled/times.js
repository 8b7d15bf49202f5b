/** The times for which a message can be scheduled, in the device's zone. */

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const MORNING = 9;

/**
 * Returns the moments at which the device's clock shows a time, the earliest first. When clocks change, there may be none or two.
 * @param {string} local the value of a field for a date and a time @returns {Date[]}
 */
export function momentsAt(local) {
  const asUtc = Date.parse(`${local}Z`);
  const offsetAt = (/** @type {number} */ time) => new Date(time).getTimezoneOffset() * MINUTE;
  const offsets = [...new Set([asUtc - DAY, asUtc + DAY].map(offsetAt))];
  return offsets.filter((offset) => offsetAt(asUtc + offset) === offset).map((offset) => new Date(asUtc + offset));
}

/** Whether its weekday alone could mislead, as "Monday" does on a Monday. @param {Date} at @param {Date} now @returns {boolean} */
export const needsDate = (at, now) => at.getTime() - now.getTime() > 2 * DAY;

/** @param {Date} now @returns {{name: 'hour' | 'today' | 'tomorrow' | 'monday', at: Date}[]} */
export function presetsAt(now) {
  const morningIn = (/** @type {number} */ days) => new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, MORNING);
  const untilMonday = (8 - now.getDay()) % 7 || 7;
  /** @type {ReturnType<typeof presetsAt>} */
  const presets = [{ name: 'hour', at: new Date((Math.floor(now.getTime() / MINUTE) + 60) * MINUTE) }];
  if (now.getHours() < MORNING - 1) presets.push({ name: 'today', at: morningIn(0) });
  presets.push({ name: 'tomorrow', at: morningIn(1) });
  if (untilMonday > 1) presets.push({ name: 'monday', at: morningIn(untilMonday) });
  return presets;
}
