/** How names of people and channels are shown, and how typed ones are read. */

const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\u2800]/gu;
/** Many of these in a row would push the account's name out of sight. */
const BLANKS = /[\s\u115f\u1160\u2800\u3164\uffa0][\s\u2800\p{Default_Ignorable_Code_Point}]*/gu;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}\p{Bidi_Control}]/u;
/** Latin letters, each with the digits and the Greek and Cyrillic letters that look like it in either case. The core's `spellings.rs` has them too. */
const LOOKALIKES = {
  a: 'аα', b: 'вβь', c: 'сϲ', d: 'ԁ', e: 'еε', h: 'нηһ', i: 'l1|іιӏı', j: 'ј', k: 'кκ', m: 'мμ', n: 'ν', o: '0оο', p: 'рρ', s: 'ѕ', t: 'тτ',
  x: 'хχ', y: 'уυ', z: 'ζ',
};
const LATIN = new Map(Object.entries(LOOKALIKES).flatMap(([latin, others]) => [...others].map((other) => [other, latin])));

/** Equal for names that a reader could take for each other. @param {string} name @returns {string} */
function skeleton(name) {
  const letters = [...name.normalize('NFKD').replace(INVISIBLE, '').toLowerCase()].map((letter) => LATIN.get(letter) ?? letter);
  return letters.join('').replace(/[^\p{L}\p{N}]/gu, '').replaceAll('rn', 'm');
}

/** Whether a display name could mislead, whoever else is in the chat: it imitates a label, has no letters, or mixes alphabets. @param {string} name */
const isSuspect = (name) => /[()]/.test(name.normalize('NFKC')) || !skeleton(name)
  || (/\p{Script=Latin}/u.test(name) && /(?![\p{Script=Latin}\p{Script=Common}])\p{L}/u.test(name));

/**
 * What to call each person. A display name that could be taken for somebody else is followed by the account's name.
 * @param {import('./people.js').Person[]} people @returns {string[]} in the same order
 */
export function labelsOf(people) {
  /** How many people go by each skeleton. @type {Map<string, number>} */
  const bearers = new Map();
  for (const { user, display_name = user } of people) {
    for (const name of new Set([skeleton(user), skeleton(display_name)])) bearers.set(name, (bearers.get(name) ?? 0) + 1);
  }
  return people.map(({ user, display_name, ambiguous }) => {
    const name = display_name?.replace(/\p{Bidi_Control}/gu, '').replace(BLANKS, ' ').trim();
    if (!name || name === user) return user;
    return bearers.get(skeleton(name)) === 1 && !ambiguous && !isSuspect(name) ? name : `${name} (${user})`;
  });
}

/** Keeps a right-to-left name from changing the order of the sentence around it. @param {string} name @returns {string} */
export const isolate = (name) => (RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name);

/** People write a channel's name with or without its sign. @param {string} typed @returns {string} */
export const channelIn = (typed) => typed.replace(/^[#＃\s]+/, '').trim().normalize();

/** People write a person's name with or without its sign. @param {string} typed @returns {string} */
export const personIn = (typed) => typed.replace(/^[@＠\s]+/, '').trim().normalize();

/** The chat ignores case in names. @param {string} name @returns {string} */
export const keyOf = (name) => name.normalize().toLowerCase();
