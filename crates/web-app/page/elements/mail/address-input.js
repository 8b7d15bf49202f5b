import { h } from '../../dom.js';

/**
 * An input for one e-mail address. With the type `email`, browsers would refuse or rewrite addresses by a rule of their own.
 * @param {string} name @param {object} options @returns {HTMLInputElement}
 */
export const addressInput = (name, options) =>
  h('input', { name, inputMode: 'email', autocapitalize: 'none', spellcheck: false, autocomplete: 'email', ...options });
