import { language } from '../../settings.js';

/** The page's language, as the requests for mails name it. */
export const mailLanguage = language === 'en' ? 'en' : 'pt';
