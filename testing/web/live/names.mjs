/** A small chat's page judges names by itself, and a large chat's page asks the servidor. Both must show the same. */
import assert from 'node:assert/strict';
import { labelsOf } from '../../../crates/web-app/page/logic/names.js';
import { searchLoosely } from '../../../crates/web-app/page/logic/text.js';

/** Each line has spellings that a reader could confuse, and some that only come close. */
const SPELLINGS = [
  ['Rui Lima', 'rui l1ma', 'Rui |ima', 'Ruı Lirna', 'Rui Luna'],
  ['Zoé Prado', 'Zoe Prad0', 'Ζοε Ρrαdο', 'Zoé-Prado', 'Zoé Pardo'],
  ['Jack Sheyb', 'јаск ѕнеув', 'Jαϲκ Sηeυβ', 'Jack Sһeyь', 'Jacques Sheyb'],
  ['Max Dent', 'мах ԁenт', 'μaχ deντ', 'Ｍａｘ Dent', 'Max Dante'],
  ['Ilia Mor', 'іӏιa Mоr', 'Ilia\u3164Mor', 'Ilha Mor'],
  ['Οδυσσεύς', 'ΟΔΥΣΣΕΥΣ', 'İpek Işık', 'Ipek Isik', 'अनिल', 'अनल', '李小龙', '李 小龙'],
];

/** Makes an account for each spelling. @param {import('./account.mjs').Account} admin */
export async function addNamesakes(admin) {
  for (const [n, display_name] of SPELLINGS.flat().entries()) {
    await admin.ask('provision', { name: `namesake${n}` });
    await admin.ask('display_name', { user: `namesake${n}`, display_name });
  }
}

/** @param {import('./account.mjs').Account} reader */
export async function compareLabels(reader) {
  const { people } = await reader.ask('people');
  const found = await reader.ask('find_people', { users: people.map(({ user }) => user) });
  const alone = people.flatMap((person) => labelsOf([{ ...person, ambiguous: found.ambiguous.includes(person.user) }]));
  assert.deepEqual(alone, labelsOf(people));
  assert.ok(alone.includes('Rui Luna'));
  assert.ok(!alone.includes('Rui Lima'));
}

/** The beginnings of a name, as they are and with each kind of slip. @param {string} name */
function* typings(name) {
  const letters = [...name];
  for (const length of [3, 5, 9]) {
    const [first, second, third, ...rest] = letters.slice(0, length);
    yield [first, second, third, ...rest].join('');
    yield [first, third, second, ...rest].join('');
    yield [first, third, ...rest].join('');
    yield [first, 'q', third, ...rest, 'q'].join('');
  }
}

/** @param {import('./account.mjs').Account} reader */
export async function compareSearches(reader) {
  const { people } = await reader.ask('people');
  const shown = (some, query) => {
    const named = some.filter(({ user }) => user.startsWith('namesake'));
    return searchLoosely(named, query, (person) => person.display_name).map(({ user }) => user).sort();
  };
  for (const query of new Set(SPELLINGS.flat().flatMap((name) => [...typings(name)]))) {
    const found = await reader.ask('find_people', { query, similar: true, limit: 200 });
    assert.deepEqual({ query, users: shown(found.people, query) }, { query, users: shown(people, query) });
  }
}
