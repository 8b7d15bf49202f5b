import { RequestError } from '../logic/request-error.js';

/** An error that forms and notices show in these very words. @param {string} description @returns {RequestError} */
export const complaint = (description) => new RequestError({ reason: 'explained', description });

/**
 * A handler for `catch` that replaces the usual sentences of some reasons, unless the chat has said exactly why a name does not work.
 * @param {Record<string, string>} sentences @returns {(failure: any) => never}
 */
export const explain = (sentences) => (failure) => {
  const isExact = !!(failure.taken_by ?? failure.name_error);
  throw sentences[failure.reason] && !isExact ? complaint(sentences[failure.reason]) : failure;
};
