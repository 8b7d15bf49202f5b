import { h, keep } from '../../dom.js';
import { field, form, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { PictureChooser } from '../picture-chooser.js';
import { teamNameInput } from '../setup-steps.js';
import { chatNote } from '../team-file.js';
import { View } from '../view.js';

/** @typedef {import('../../logic/client.js').Client} Client */

/** Lets an administrator change the team's name and picture. */
class TeamSettings extends View {
  render() {
    const { client } = this;
    const { team } = client;
    const texts = t.setup.team;
    if (!team.hasAnswer) return [h('p', { class: 'hint', role: 'status' }, t.loading)];
    const subject = {
      name: () => team.name ?? 'Papo',
      picture: () => team.picture,
      showsLogo: () => !team.name && !team.picture,
      adopt: (/** @type {string | undefined} */ file) => team.setPicture(file),
    };
    // A name that somebody else has just set replaces the form, unless the user is in it.
    const shown = this.querySelector('form');
    const identity = shown?.contains(document.activeElement) ? shown.dataset.identity : `name ${team.name}`;
    return [
      h('section', { class: 'section' }, keep(identity ?? '', this.#nameForm()), chatNote(client, 'name')),
      section({ title: texts.picture }, keep('picture', new PictureChooser(client, subject))),
    ];
  }

  /** @returns {HTMLElement} */
  #nameForm() {
    const { client } = this;
    const texts = t.setup.team;
    const input = teamNameInput(client);
    const result = h('span', { role: 'status' }, texts.nameHint);
    const save = async () => {
      result.textContent = texts.nameHint;
      await client.team.rename(input.value);
      result.textContent = texts.saved;
    };
    return form(save, field(texts.name, h('span', { class: 'row' }, input, h('button', null, t.save)), result));
  }
}

customElements.define('papo-team-settings', TeamSettings);

/** @param {Client} client @returns {HTMLElement} */
export const teamSection = (client) => Object.assign(new TeamSettings(), { client, className: 'sections' });
