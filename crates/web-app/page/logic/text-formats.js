/** What the compiled texts call. `crates/texts/languages/en.ftl` describes the functions for translators. */
import { sizeText } from './files/display.js';
import { isolate } from './names.js';

/** Makes something at its first use, since each of `Intl`'s formats takes milliseconds. @template T @param {() => T} make @returns {() => T} */
function lazily(make) {
  /** @type {T} */
  let made;
  return () => (made ??= make());
}

/** @param {string} locale */
export function textFormats(locale) {
  const numbers = lazily(() => new Intl.NumberFormat(locale));
  const plurals = lazily(() => new Intl.PluralRules(locale));
  const plainLists = lazily(() => new Intl.ListFormat(locale));

  /** @param {unknown} value @returns {string} */
  function show(value) {
    if (typeof value === 'number') return numbers().format(value);
    const text = String(value ?? '');
    return text.includes('\u2068') ? text : isolate(text);
  }

  return {
    show,
    /** Whether a value selects a variant. @param {unknown} value @param {string | number} key @returns {boolean} */
    fits(value, key) {
      const selector = Array.isArray(value) ? value.length : value;
      return selector === key || (typeof selector === 'number' && typeof key === 'string' && plurals().select(selector) === key);
    },
    IF: (/** @type {unknown[]} */ [value]) => ((Array.isArray(value) ? value.length : value) ? 'yes' : 'no'),
    /** @param {unknown[]} items @param {Intl.ListFormatOptions} options @returns {string} */
    LIST(items, options) {
      const lists = Object.keys(options).length ? new Intl.ListFormat(locale, options) : plainLists();
      return lists.format(items.flat().map(show));
    },
    SIZE: (/** @type {number[]} */ [bytes = 0]) => sizeText(bytes, locale),
  };
}
