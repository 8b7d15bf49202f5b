/** @typedef {'pt-BR' | 'en'} Language */

/** The page's languages, each with its own name. @type {[Language, string][]} */
export const LANGUAGES = [['pt-BR', 'Português'], ['en', 'English']];

/** The first wanted language that the page has, in any regional form; otherwise English. @param {unknown[]} wanted @returns {Language} */
export function chooseLanguage(wanted) {
  const found = wanted.map((tag) => /^(pt|en)\b/i.exec(String(tag))?.[1].toLowerCase()).find(Boolean);
  return found === 'pt' ? 'pt-BR' : 'en';
}
