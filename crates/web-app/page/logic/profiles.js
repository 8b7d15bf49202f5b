/** What a profile says about a person besides their name. */
import { isolate } from './names.js';
import { FIT, NameQuery, ranked } from './text.js';

/** @typedef {{title?: string, department?: string, phone?: string}} Profile */
/** @typedef {import('./people.js').Person} Person */

/** In the order in which the chat searches them. @type {(keyof Profile)[]} */
export const PROFILE_FIELDS = ['title', 'department', 'phone'];
/** The most characters of a field. */
export const LONGEST_VALUE = 128;
/** A telephone number, or a part that is searched for, has at least this many digits. */
const PHONE_DIGITS = 3;
/** The first number of a text. An extension or a second number after it must not be dialled with it. */
const NUMBER = /(\+[\s(]*)?\d[\d\s()./\p{Pd}]*/u;

/** @param {string} text @returns {string} */
const digitsOf = (text) => text.replace(/\D/g, '');

/** The address that dials a number in any notation. @param {string} phone @returns {string | undefined} */
export function addressOfPhone(phone) {
  const [number = '', plus] = NUMBER.exec(phone) ?? [];
  // The zero of `+49 (0)30` is dialled only without the country's code.
  const digits = digitsOf(plus ? number.replace('(0)', '') : number);
  return digits.length < PHONE_DIGITS ? undefined : `tel:${plus ? '+' : ''}${digits}`;
}

/** What a list says about somebody's work. @param {Person} [person] @returns {string} */
export const jobOf = (person) => [person?.profile?.title, person?.profile?.department].flatMap((text) => (text ? isolate(text) : [])).join(' · ');

/** The one text in which a profile is searched, so that typed words may be spread over the fields and the name. @param {Person} [person] @returns {string} */
export function profileText(person) {
  const values = PROFILE_FIELDS.flatMap((field) => person?.profile?.[field] ?? []);
  return values.length ? [...values, person?.display_name ?? person?.user].join(' ') : '';
}

/**
 * Returns the items whose profiles fit, the best first. A number fits however it is grouped. This repeats `fit_of_profile` in
 * `crates/chat/src/descriptions/reads/find_people/search.rs`.
 * @template T @param {T[]} items @param {string} typed @param {(item: T) => Person | undefined} personOf @returns {T[]}
 */
export function searchProfiles(items, typed, personOf) {
  const [query, digits] = [new NameQuery(typed), digitsOf(typed)];
  const isNumber = digits.length >= PHONE_DIGITS && !/\p{Alphabetic}/u.test(typed);
  return ranked(items, (item) => {
    const person = personOf(item);
    const text = profileText(person);
    const isInPhone = isNumber && digitsOf(person?.profile?.phone ?? '').includes(digits);
    return text ? Math.min(query.fit(text), isInPhone ? FIT.inside : Infinity) : Infinity;
  });
}

/**
 * Writes only the fields that were changed, so that the others keep what the directory or another device has set meanwhile.
 * @param {import('./client.js').Client} client @param {string} user
 * @param {Profile} shown what the form began with. It follows each write, since a later one may fail @param {Profile} typed
 * @returns {Promise<void>}
 */
export async function saveProfile(client, user, shown, typed) {
  for (const field of PROFILE_FIELDS) {
    const value = typed[field]?.trim() ?? '';
    if (value === (shown[field] ?? '')) continue;
    await client.connection.ask('profile_field', { user: user === client.user ? undefined : user, field, value });
    shown[field] = value;
  }
  await client.people.fetch();
}
