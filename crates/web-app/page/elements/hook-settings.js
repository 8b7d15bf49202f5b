/** Whom a hook's alerts notify, which calls it expects, and the language of its messages. */
import { h } from '../dom.js';
import { isolate } from '../logic/names.js';
import { PAUSE_UNITS, splitPause } from '../logic/tokens.js';
import { ask } from '../parts/ask.js';
import { field } from '../parts/forms.js';
import { checkbox, chipsField } from '../parts/inputs.js';
import { t } from '../settings.js';
import { complaint, explain } from './complaint.js';
import { Offers } from './offers.js';
import { pick } from './picker.js';
import { teamFileNote } from './team-file.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/tokens.js').Token} Token */
/** @typedef {import('../logic/tokens.js').HookSettings} HookSettings */

const MOST_NOTIFIED = 10;
/** In seconds. */
const LONGEST_PAUSE = 45 * PAUSE_UNITS.day;
const LANGUAGES = { en: 'English', pt: 'Português' };

const texts = t.onCall.hook;

/** @param {Client} client @param {string} name of a person or a handle @returns {string} */
const labelOf = ({ handles, people }, name) => (handles.find(name) ? isolate(`@${name}`) : people.inSentence(name));

/** @param {number} seconds @returns {string} */
function pauseText(seconds) {
  const { count, unit } = splitPause(seconds);
  return count.toLocaleString(t.locale, { style: 'unit', unit, unitDisplay: 'long' });
}

/** What a list says about a hook's settings. @param {Client} client @param {Token} hook @returns {string[]} */
export function settingsSummary(client, { settings }) {
  const { notify = [], expect_every } = settings ?? {};
  const names = t.list(notify.map((name) => labelOf(client, name)));
  return [names && texts.notifies(names), expect_every ? texts.expects(pauseText(expect_every)) : ''].filter(Boolean);
}

/** The mark of a hook whose calls have stopped. @param {Token} hook @returns {HTMLElement | false} */
export const silentTag = ({ settings }) => !!settings?.silent && h('span', { class: 'silent-tag' }, texts.silent);

/** @param {Client} client @param {string} channel @param {(name: string) => void} choose */
function pickNotified(client, channel, choose) {
  /** @returns {import('./picker.js').Item[]} */
  const first = () => client.handles.all.map(({ handle }) => ({ key: `@${handle}`, kind: 'people', name: `@${handle}`, alias: handle, choose: () => {} }));
  /** @type {import('../logic/finder/people.js').PeopleScope} */
  const people = { channel: client.store.get(`#${channel}`), kinds: ['person', 'guest'] };
  const offers = new Offers(client, { first, people, adapt: ({ name, alias = name }) => ({ choose: () => choose(alias) }) });
  pick({ title: texts.notify, placeholder: t.people.search, nothing: t.people.nothing, offers });
}

/** @param {number | undefined} seconds @returns {{elements: HTMLElement[], read: () => number | undefined}} */
function pauseField(seconds) {
  const first = splitPause(seconds ?? 5 * PAUSE_UNITS.minute);
  const count = h('input', { type: 'number', name: 'count', value: first.count, min: 1, required: true });
  // Only the API sets seconds.
  const units = Object.entries(texts.units).filter(([name]) => name !== 'second' || name === first.unit);
  const unit = h('select', { name: 'unit', 'aria-label': texts.unit }, units.map(([value, label]) => h('option', { value, selected: value === first.unit }, label)));
  const every = field(texts.every, h('span', { class: 'row pause' }, count, unit));
  const show = () => (every.hidden = count.disabled = !box.checked);
  const box = h('input', { type: 'checkbox', name: 'expects', checked: !!seconds, onchange: show });
  show();
  const read = () => {
    if (!box.checked) return undefined;
    const chosen = count.valueAsNumber * PAUSE_UNITS[unit.value];
    if (chosen > LONGEST_PAUSE) throw complaint(texts.tooLong);
    return chosen;
  };
  return { elements: [checkbox(box, texts.watch, texts.watchHint), every], read };
}

/** @param {Client} client @param {Token} hook @param {(keys: HookSettings & {id: number}) => Promise<unknown>} save */
export function openHookSettings(client, { id, name, channel = '', settings, declared }, save) {
  const notified = new Set(settings?.notify);
  const chips = chipsField(notified, {
    title: texts.notify, add: texts.add, most: MOST_NOTIFIED, labelOf: (one) => labelOf(client, one), pick: (choose) => pickNotified(client, channel, choose),
  });
  const pause = pauseField(settings?.expect_every);
  const language = h('select', { name: 'hook-language' },
    Object.entries(LANGUAGES).map(([value, label]) => h('option', { value, lang: value, selected: value === settings?.language }, label)));
  const question = { title: texts.settingsOf(isolate(name)), text: texts.explain, action: t.save };
  ask(question, [chips, ...pause.elements, field(texts.language, language), !!declared && teamFileNote(t.teamFile.hook)], async () => {
    await save({ id, notify: [...notified], expect_every: pause.read(), language: language.value }).catch(explain({ not_a_member: texts.outsider }));
  });
}
