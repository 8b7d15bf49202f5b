/** The page's texts in each language, as `scripts/page-texts` has compiled them. With LONG_TEXTS, they are as long as in a wordy language. */
import { readdirSync, readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { textsOf } from '../../crates/web-app/page/logic/texts.js';

const { LONG_TEXTS, PAGE_TEXTS } = process.env;

/** Makes the texts of the next catalogue two fifths longer. It also runs in browsers. */
export function lengthenTexts() {
  const longer = (text) => `${text} ${'länger '.repeat(40).slice(0, Math.min(60, Math.max(3, text.length * 0.4))).trim()}`;
  const lengthen = (value, key) => {
    // The page or its user types these.
    if (['decimalSign', 'firstChannel', 'everybody', 'size'].includes(key) || value[0] === '/') return value;
    if (typeof value === 'string') return longer(value);
    if (typeof value === 'function') return (...values) => longer(value(...values));
    if (Array.isArray(value)) return value.map(lengthen);
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, lengthen(inner, name)]));
  };
  let catalogue;
  Object.defineProperty(globalThis, 'papoTexts', {
    get: () => catalogue,
    set(given) {
      catalogue = { ...given, build: (...formats) => lengthen(given.build(...formats)) };
    },
  });
}

export const readLanguages = (folder) => Object.fromEntries(readdirSync(folder).filter((name) => name.endsWith('.js')).map((name) => {
  runInThisContext(readFileSync(`${folder}/${name}`, 'utf8'));
  return [globalThis.papoTexts.language, textsOf(globalThis.papoTexts)];
}));

if (LONG_TEXTS) lengthenTexts();
export const LANGUAGES = readLanguages(PAGE_TEXTS);
export const en = LANGUAGES.en;
export const pt = LANGUAGES['pt-BR'];
