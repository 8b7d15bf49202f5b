/** @param {string} tag @returns {string} */
const withoutRegion = (tag) => tag.split(/[-_.@]/)[0];

/**
 * The first wanted language that the page has, in that or another regional form; otherwise English.
 * @param {unknown[]} wanted @param {string[]} offered @returns {string}
 */
export function chooseLanguage(wanted, offered) {
  /** @param {string} tag */
  const closest = (tag) => offered.find((it) => it.toLowerCase() === tag) || offered.find((it) => withoutRegion(it) === withoutRegion(tag));
  return wanted.map((tag) => closest(String(tag).toLowerCase())).find(Boolean) || 'en';
}
