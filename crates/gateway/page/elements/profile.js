import { h } from '../dom.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { field, form } from './forms.js';

/** @typedef {import('../logic/client.js').Client} Client */

/**
 * A form for the user's display name.
 * @param {Client} client @param {string} name of the input, which must be unique on the page @param {() => void} [saved]
 * @returns {HTMLFormElement}
 */
export function displayNameForm(client, name, saved) {
  const { user, people } = client;
  const input = h('input', { name, value: people.get(user)?.display_name ?? '', dir: 'auto', maxLength: 128, autocomplete: 'name' });
  const result = h('span', { role: 'status' }, t.team.profile.hint(user));
  const save = async () => {
    const display_name = input.value.trim();
    if (display_name.includes(':') || [...display_name].length > 64) throw complaint(t.team.profile.rules);
    await client.connection.ask('profile', { display_name });
    people.refresh();
    result.textContent = t.team.profile.saved(display_name || user);
    saved?.();
  };
  return form(save, field(t.team.profile.displayName, h('span', { class: 'row' }, input, h('button', null, t.save)), result));
}

/** The section of the settings for the user's display name. It is hidden while an upgrade is unfinished. @param {Client} client @returns {HTMLElement} */
export function profileSection(client) {
  const section = displayNameForm(client, 'display-name');
  section.prepend(h('h3', null, t.team.profile.title));
  section.hidden = !client.features.offers('profile');
  return section;
}
