/** Edits a person's title, department and telephone number. */
import { h, keep } from '../dom.js';
import { LONGEST_VALUE, PROFILE_FIELDS, saveProfile } from '../logic/profiles.js';
import { ask } from '../parts/ask.js';
import { field, form, section } from '../parts/forms.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.profiles;
/** What the browser may offer for the user's own profile. */
const AUTOCOMPLETE = { title: 'organization-title', department: 'off', phone: 'tel' };

/** @param {Client} client @param {string} user @returns {{fields: HTMLElement[], save: () => Promise<void>}} */
function profileEditor(client, user) {
  const shown = { ...client.people.get(user)?.profile };
  const inputs = PROFILE_FIELDS.map((name) => h('input', {
    name: `profile-${name}`, type: name === 'phone' ? 'tel' : 'text', value: shown[name] ?? '', dir: 'auto', maxLength: LONGEST_VALUE,
    autocomplete: user === client.user ? AUTOCOMPLETE[name] : 'off',
  }));
  return {
    fields: PROFILE_FIELDS.map((name, at) => field(texts.fields[name], inputs[at])),
    save: () => saveProfile(client, user, shown, Object.fromEntries(PROFILE_FIELDS.map((name, at) => [name, inputs[at].value]))),
  };
}

/** @type {import('./manage-person.js').Action} */
export async function editProfile(client, user) {
  const { connection, people } = client;
  await connection.beforeWrite(() => people.fetch());
  const { fields, save } = profileEditor(client, user);
  fields[0].querySelector('input')?.setAttribute('autofocus', '');
  return ask({ title: texts.titleOf(people.inFull(user)), text: texts.whoSees, action: t.save }, fields, save).isDone;
}

/** The user's own fields, in the settings. */
export class OwnProfile extends View {
  /** Whether the form has text that is not saved. */
  #isEdited = false;

  /** @returns {string} */
  get #stored() {
    return JSON.stringify(this.client.people.get(this.client.user)?.profile ?? {});
  }

  render() {
    const { features, people } = this.client;
    if (!features.offers('profile_field') || !people.hasAnswer) return [];
    // What somebody else has just set replaces the form, unless the user is at work in it.
    const shown = this.querySelector('form');
    const isInUse = this.#isEdited || shown?.contains(document.activeElement);
    const identity = (isInUse && shown?.dataset.identity) || this.#stored;
    return [section({ title: texts.title, hint: texts.whoSees, level: 'h3' }, keep(identity, this.#drawForm()))];
  }

  /** @returns {HTMLElement} */
  #drawForm() {
    const { fields, save } = profileEditor(this.client, this.client.user);
    const result = h('p', { class: 'hint', role: 'status' });
    const element = form(async () => {
      await save();
      this.#isEdited = false;
      keep(this.#stored, element);
      result.textContent = texts.saved;
    }, ...fields, h('div', { class: 'buttons' }, result, h('button', { name: 'save-profile' }, t.save)));
    element.addEventListener('input', () => {
      this.#isEdited = true;
      result.textContent = '';
    });
    return element;
  }
}

customElements.define('papo-own-profile', OwnProfile);
