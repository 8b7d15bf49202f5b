import { RequestError } from '../logic/request-error.js';

/** An error that forms and notices show in these very words. @param {string} description @returns {RequestError} */
export const complaint = (description) => new RequestError({ reason: 'explained', description });

/** A handler for `catch` that replaces the usual sentences of some reasons. @param {Record<string, string>} sentences @returns {(failure: any) => never} */
export const explain = (sentences) => (failure) => {
  throw sentences[failure.reason] ? complaint(sentences[failure.reason]) : failure;
};
