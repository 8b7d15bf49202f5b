/**
 * The locale of dates and times: the words of the page's language, with the order and the clock of the browser's region.
 * @param {string} language @param {readonly string[]} wanted the browser's languages @returns {string}
 */
export function chooseLocale(language, wanted) {
  const locales = wanted.flatMap(parseLocale);
  const spoken = language === 'en' ? locales[0]?.language : new Intl.Locale(language).language;
  const own = locales.find((locale) => locale.language === spoken && locale.region) ?? locales.find((locale) => locale.language === spoken);
  if (!own) return language;
  const known = new Intl.DateTimeFormat(own.baseName).resolvedOptions().locale;
  if (language !== 'en') return known.startsWith(`${spoken}-`) ? known : language;
  if (spoken === 'en' && known === own.baseName) return known;
  // Browsers have English for few regions, so the region's own language gives the conventions.
  const native = spoken === 'en' ? new Intl.Locale('und', { region: own.region }).maximize() : own;
  const format = new Intl.DateTimeFormat(native.baseName, { day: 'numeric', month: 'long', hour: 'numeric' });
  const order = format.formatToParts(0).map(({ type }) => type);
  return `${order.indexOf('day') < order.indexOf('month') ? 'en-GB' : 'en'}-u-hc-${format.resolvedOptions().hour12 ? 'h12' : 'h23'}`;
}

/** Some systems report tags such as `en-US@posix` or `C`. @param {string} tag @returns {Intl.Locale[]} */
function parseLocale(tag) {
  try {
    return [new Intl.Locale(tag.replace(/[.@].*/, '').replace('_', '-'))];
  } catch {
    return [];
  }
}

/** A time without AM or PM, however the region spells them. @param {Intl.DateTimeFormat} format @param {Date} date @returns {string} */
export const withoutDayPeriod = (format, date) => format.formatToParts(date).map(({ type, value }) => (type === 'dayPeriod' ? '' : value)).join('').trim();
