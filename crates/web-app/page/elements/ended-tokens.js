/** The user's own tokens end when they log out everywhere or get a new password. */
import { h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { checkbox } from '../parts/inputs.js';
import { t } from '../settings.js';

const texts = t.tokens.ending;

/** @param {string[]} labels @returns {HTMLElement} */
const drawLabels = (labels) => h('ul', { class: 'handover' }, labels.map((label) => h('li', null, h('bdi', null, label))));

/**
 * Lists the tokens that are about to end, and offers to keep them. Resolves to nothing if none would end.
 * @param {import('../logic/client.js').Client} client @returns {Promise<{element: HTMLElement, keep: HTMLInputElement} | undefined>}
 */
export async function tokenChoice(client) {
  // Tokens end since the cluster version that brought `suspensions`.
  if (!client.features.offers('suspensions')) return undefined;
  const { connection } = client;
  /** @type {import('../logic/tokens.js').Token[]} */
  const tokens = (await connection.beforeWrite(() => connection.ask('tokens'))).tokens;
  const labels = tokens.filter(({ user }) => user === client.user).map(({ name }) => name);
  if (!labels.length) return undefined;
  const keep = h('input', { type: 'checkbox', name: 'keep-tokens' });
  return { keep, element: h('div', { class: 'choices' }, h('p', null, texts.willEnd), drawLabels(labels), checkbox(keep, texts.keep, texts.keepHint)) };
}

/** Names the tokens that a reset of the password has ended. @param {string[]} [labels] @returns {Promise<void>} */
export async function showEndedTokens(labels = []) {
  if (!labels.length) return;
  const dialog = openDialog({ title: texts.title, kind: 'small' }, h('p', null, texts.haveEnded), drawLabels(labels));
  await new Promise((resolve) => dialog.addEventListener('close', resolve));
}
