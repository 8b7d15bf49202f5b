import { storableLanguage } from '../../logic/mail/own-mail.js';
import { language } from '../../settings.js';

/** The page's language, as the requests for mails name it. */
export const pageLanguage = language === 'pt-BR' ? 'pt' : language;

/** The language of the mails that this page asks for. @param {import('../../logic/client.js').Client} client @returns {string} */
export const mailLanguage = (client) => storableLanguage(pageLanguage, client.features);
