/** Formats times in the page's locale, and in the zone that the device has now. */
import { t } from './settings.js';

/**
 * Like `Intl.DateTimeFormat`, which would keep the zone that the device had when the page was loaded.
 * @param {Intl.DateTimeFormatOptions} options @returns {() => Intl.DateTimeFormat}
 */
function formatOfZone(options) {
  /** @type {Intl.DateTimeFormat | undefined} */
  let format;
  let offset = 0;
  return () => {
    const present = new Date().getTimezoneOffset();
    if (!format || present !== offset) format = new Intl.DateTimeFormat(t.locale, options);
    offset = present;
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
