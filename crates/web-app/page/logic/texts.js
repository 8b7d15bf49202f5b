/** Completes the compiled texts of a language with the rules that choose among them. */
import { textFormats } from './text-formats.js';

/** @typedef {ReturnType<typeof textFormats>} Formats */
/**
 * What the script of a language sets as `papoTexts`. `languages` has the tag and the name of each one. The texts that the language lacks
 * use the English formats.
 * @typedef {{language: string, languages: [string, string][], build: (own: Formats, english: Formats) => CompiledTexts}} Catalogue
 */
/** @typedef {{reason?: string, description?: string, message?: string, retry_after_ms?: number, taken_by?: string, name_error?: string}} Failure */
/** @typedef {ReturnType<typeof textsOf>} Texts */

/**
 * The text for a word from the chat, which may be one of a later release.
 * @template {object} T @param {T} table @param {string | undefined} word @returns {T[keyof T] | undefined}
 */
export const textFor = (table, word = '') => (Object.hasOwn(table, word) ? table[/** @type {keyof T} */ (word)] : undefined);

/** @param {CompiledTexts} texts @param {Failure} failure @returns {string} */
function errorText({ names, errors, rateLimited, badRequest }, { reason = 'other', description, message, retry_after_ms = 0, taken_by, name_error }) {
  if (reason === 'rate_limited') return rateLimited(Math.ceil(retry_after_ms / 1000));
  const aboutName = textFor(names.takenBy, taken_by) ?? textFor(names.errors, name_error);
  if (aboutName) return aboutName;
  if (reason === 'bad_request') return badRequest(description || message);
  return textFor(errors, reason) ?? (description || message || errors.other);
}

/** @param {Catalogue} catalogue @param {string} [locale] the language in the reader's region, for numbers, lists, dates and times */
export function textsOf({ language, build }, locale = language) {
  const formats = textFormats(locale);
  const texts = build(formats, textFormats('en'));
  return {
    ...texts,
    locale,
    list: (/** @type {string[]} */ items) => formats.LIST(items, {}),
    /** Replaces the end of a list of more than `most` names by their number. @param {string[]} names */
    fewNames: (names, most = 5, shown = most - 1) => (names.length > most ? [...names.slice(0, shown), texts.others(names.length - shown)] : names),
    errorText: (/** @type {Failure} */ failure) => errorText(texts, failure),
    files: {
      ...texts.files,
      /** Why an upload has ended, if that is particular to files. @param {import('./files/transfer.js').UploadFailure} failure */
      why: (failure) => textFor(texts.files.reasons, failure.reason)?.(failure),
    },
  };
}
