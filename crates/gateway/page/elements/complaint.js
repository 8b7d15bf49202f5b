import { RequestError } from '../logic/connection.js';

/** An error that forms and notices show in these very words. @param {string} description @returns {RequestError} */
export const complaint = (description) => new RequestError({ reason: 'explained', description });
