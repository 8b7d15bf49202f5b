/** Formats times in the page's locale, and in the zone that the device has now. */
import { t } from './settings.js';

/** How often the device's clock is looked at, in milliseconds. No event announces another zone. */
const PAUSE = 2000;

/** The zone's offsets now, in winter and in summer. Asking for its name would take far longer. @returns {string} */
function zoneOffsets() {
  const now = new Date();
  const times = [now, new Date(now.getFullYear(), 0), new Date(now.getFullYear(), 6)];
  return times.map((time) => time.getTimezoneOffset()).join();
}

/** Changes whenever drawn times are outdated: with the zone, and at midnight. @returns {string} */
export const clockVersion = () => `${zoneOffsets()} ${new Date().toDateString()}`;

/** Calls `changed` when drawn times are outdated. @param {() => void} changed @param {AbortSignal} signal */
export function watchClock(changed, signal) {
  let version = clockVersion();
  const timer = setInterval(() => {
    if (version === clockVersion()) return;
    version = clockVersion();
    changed();
  }, PAUSE);
  signal.addEventListener('abort', () => clearInterval(timer));
}

/**
 * Like `Intl.DateTimeFormat`, which would keep the zone that the device had when the page was loaded.
 * @param {Intl.DateTimeFormatOptions} options @returns {() => Intl.DateTimeFormat}
 */
function formatOfZone(options) {
  /** @type {Intl.DateTimeFormat | undefined} */
  let format;
  let offsets = '';
  return () => {
    const present = zoneOffsets();
    if (!format || present !== offsets) format = new Intl.DateTimeFormat(t.locale, options);
    offsets = present;
    return format;
  };
}

/** @param {Intl.DateTimeFormatOptions} options @returns {Pick<Intl.DateTimeFormat, 'format' | 'formatToParts'>} */
export function timeFormat(options) {
  const current = formatOfZone(options);
  return {
    format: (time) => current().format(time),
    formatToParts: (time) => current().formatToParts(time),
  };
}
