import { h } from '../dom.js';

/** @param {HTMLInputElement} input @param {string} label @param {string} hint @returns {HTMLElement} */
export const checkbox = (input, label, hint) => h('label', { class: 'check' }, input, h('span', null, label, h('span', { class: 'hint' }, hint)));

/**
 * An input for a person, which suggests names and display names. `client.people.resolve` turns its text into an account.
 * @param {import('../logic/client.js').Client} client @param {string} name @param {(user: string) => boolean} isSuggested
 * @returns {[HTMLInputElement, HTMLElement]}
 */
export function personInput({ people }, name, isSuggested) {
  const list = h('datalist', { id: `${name}-people` });
  let suggested = '';
  const suggest = () => {
    const options = people.active().filter(({ user }) => isSuggested(user))
      .map(({ user, bot }) => ({ value: user, label: people.markedAuthor({ from: user, bot }) }));
    // Browsers close an open list whose options are replaced.
    if (JSON.stringify(options) !== suggested) list.replaceChildren(...options.map((option) => h('option', option)));
    suggested = JSON.stringify(options);
  };
  people.refresh();
  suggest();
  return [h('input', { name, list: list.id, required: true, autocomplete: 'off', onfocus: suggest, oninput: suggest }), list];
}
