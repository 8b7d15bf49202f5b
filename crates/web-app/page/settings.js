import { chooseLocale } from './logic/language.js';
import { textsOf } from './logic/texts.js';
import { browserShelf, scope } from './storage.js';

/** The settings of this browser. They are shared by all users and survive a logout. */
const KEY = `papo${scope}-settings`;

/** @typedef {{language?: string, theme?: 'light' | 'dark', rows?: 'compact', isSilent?: boolean}} Settings */

/** @returns {Settings} */
function load() {
  try {
    const { language, theme, rows, isSilent } = JSON.parse(browserShelf.getItem(KEY) ?? '{}');
    return { language, theme, rows, isSilent };
  } catch {
    return {};
  }
}

export const settings = load();

/** The loader has run the texts that choose-language.js has asked for. @type {import('./logic/texts.js').Catalogue} */
const catalogue = /** @type {any} */ (window).papoTexts;

/** The language of the page: the chosen one, or else what the browser asks for. */
export const language = catalogue.language;

/** The page's languages, each with its own name. */
export const LANGUAGES = catalogue.languages;

/** All texts of the page, and the locale of its dates and times. */
export const t = textsOf(catalogue, chooseLocale(language, [...navigator.languages, navigator.language]));

/** @param {Settings} changes @returns {boolean} whether they are stored. If not, they last until the page is closed. */
export function change(changes) {
  Object.assign(settings, changes);
  apply();
  try {
    browserShelf.setItem(KEY, JSON.stringify(settings));
    return true;
  } catch {
    return false;
  }
}

/** Loads the page again in another language. Without storage, the address holds the choice. @param {Settings['language']} chosen */
export function changeLanguage(chosen) {
  const address = new URL(location.href);
  if (change({ language: chosen })) address.searchParams.delete('lang');
  else address.searchParams.set('lang', chosen ?? '');
  history.replaceState(history.state, '', address);
  location.reload();
}

addEventListener('storage', ({ key }) => {
  if (key !== KEY) return;
  Object.assign(settings, load());
  apply();
});

/** Without a chosen theme, the page follows the system. */
export function apply() {
  document.documentElement.lang = language;
  document.documentElement.dataset.theme = settings.theme ?? '';
  document.documentElement.dataset.rows = settings.rows ?? '';
}
