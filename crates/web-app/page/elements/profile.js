import { button, h, iconButton, isTouch } from '../dom.js';
import { isolate } from '../logic/names.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { OwnEmail } from './email.js';
import { endText } from './guests.js';
import { PictureChooser } from './picture-chooser.js';
import { OwnProfile } from './profile-fields.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

/**
 * A form for the user's display name.
 * @param {Client} client @param {string} name of the input, which must be unique on the page @param {() => void} [saved]
 * @returns {HTMLFormElement}
 */
function displayNameForm(client, name, saved) {
  const { user, people } = client;
  const input = h('input', { name, value: people.get(user)?.display_name ?? '', dir: 'auto', maxLength: 128, autocomplete: 'name' });
  const result = h('span', { role: 'status' }, t.team.profile.hint(isolate(user)));
  const save = async () => {
    const display_name = input.value.trim();
    if (display_name.includes(':') || [...display_name].length > 64) throw complaint(t.team.profile.rules);
    await client.connection.ask('profile', { display_name });
    await people.fetch();
    result.textContent = t.team.profile.saved(people.inSentence(user));
    saved?.();
  };
  return form(save, field(t.team.profile.displayName, h('span', { class: 'row' }, input, h('button', null, t.save)), result));
}

/** @param {Client} client @returns {HTMLElement} */
function pictureChooser(client) {
  const { people, user } = client;
  const adopt = async (/** @type {string | undefined} */ file) => {
    await client.connection.ask('avatar', { file });
    await people.fetch();
  };
  return new PictureChooser(client, { name: () => people.label(user), picture: () => people.pictureOf(user), adopt });
}

/** The tab of the settings for what others see of the user. @param {Client} client @returns {HTMLElement} */
export function profileSettings(client) {
  const end = endText(client.people.get(client.user)?.guest_until);
  return h('div', { class: 'sections divided' },
    h('div', { class: 'sections' }, pictureChooser(client), displayNameForm(client, 'display-name')),
    Object.assign(new OwnProfile(), { client }),
    Object.assign(new OwnEmail(), { client }),
    client.guest && h('p', { class: 'hint' }, t.accounts.guest.self(end)));
}

/** Offers a newcomer to choose a display name. It goes when that is done, on any device, or declined. */
export class NameOffer extends View {
  build() {
    const { client } = this;
    const texts = t.team.profile;
    const choose = () => {
      const dialog = openDialog({ title: texts.choose, kind: 'small' }, displayNameForm(client, 'first-display-name', () => {
        dialog.close();
        this.#leave();
      }));
      dialog.querySelector('input')?.focus();
    };
    this.setAttribute('role', 'region');
    this.setAttribute('aria-label', texts.title);
    this.replaceChildren(h('p', null, texts.offer(isolate(client.user)), ' ', button(texts.choose, choose, 'link')),
      iconButton('close', texts.decline, () => this.#leave()));
  }

  update() {
    const { people, user } = this.client;
    // A name with a space is a full name already.
    if (people.get(user)?.display_name || user.includes(' ')) this.remove();
  }

  /** Passes the focus on, which would otherwise be lost with the offer. */
  #leave() {
    this.remove();
    if (!isTouch()) document.querySelector('papo-composer')?.querySelector('textarea')?.focus();
  }
}

customElements.define('papo-name-offer', NameOffer);
