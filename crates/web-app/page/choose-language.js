// Chooses the page's language, and asks for its texts beside the other files. The build puts this script into index.html. Like main.js, it
// uses only syntax that old browsers know.
import { chooseLanguage } from './logic/language-choice.js';

/** What settings.js has stored. @returns {string | undefined} */
function chosenLanguage() {
  const { pathname } = new URL('.', location.href);
  try {
    return JSON.parse(localStorage.getItem(`papo${pathname === '/' ? '' : pathname}-settings`) || '{}').language;
  } catch (error) {
    console.warn('the chosen language cannot be read', error);
    return undefined;
  }
}

const links = /** @type {HTMLLinkElement[]} */ (Array.from(document.querySelectorAll('link[rel=papo-texts]')));
const wanted = [new URLSearchParams(location.search).get('lang'), chosenLanguage(), ...navigator.languages || [], navigator.language];
const language = chooseLanguage(wanted, links.map(({ hreflang }) => hreflang));
const [{ href }] = links.filter(({ hreflang }) => hreflang === language);
document.documentElement.lang = language;
document.head.append(Object.assign(document.createElement('link'), { id: 'texts', rel: 'preload', as: 'script', href }));
