import { h } from './dom.js';

/** Lets the user pick files. It never resolves if they cancel. @param {{multiple?: boolean, accept?: string}} [options] @returns {Promise<File[]>} */
export const chooseFiles = (options) => new Promise((resolve) => {
  // Safari forgets an input that is not on the page.
  document.querySelector('body > [type=file]')?.remove();
  const input = h('input', { type: 'file', hidden: true, ...options });
  input.addEventListener('change', () => {
    resolve([...input.files ?? []]);
    input.remove();
  });
  document.body.append(input);
  input.click();
});
