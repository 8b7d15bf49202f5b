/** The dialog that deletes the account of a person or a bot, and offers to delete its messages first. */
import { h } from '../dom.js';
import { deleteInOrder } from '../logic/account-deletion.js';
import { ask } from '../parts/ask.js';
import { checkbox } from '../parts/inputs.js';
import { t } from '../settings.js';
import { setText } from './page.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.accounts.deletion;

/**
 * What an account writes while its messages are being deleted would stay. But a deactivation also hits the person's other accounts.
 * @param {Client} client @param {string} user @returns {Promise<boolean>}
 */
async function shouldDeactivate({ connection, people }, user) {
  const { removed, bot } = people.get(user) ?? {};
  if (removed) return false;
  if (bot) return true;
  const { doubles } = await connection.ask('doubles', { person: user });
  return !doubles.some((/** @type {{confirmed?: boolean}} */ pair) => pair.confirmed);
}

/**
 * @param {Client} client @param {string} user @param {{deleteTitle: (name: string) => string, deleteText: string, delete: string}} [words]
 * @returns {Promise<boolean>} whether the account was deleted
 */
export async function deleteAccount(client, user, words = t.team.manage) {
  client.requireConnection();
  const name = client.people.inFull(user);
  const deactivates = client.admin && await shouldDeactivate(client, user);
  const withMessages = h('input', { type: 'checkbox', name: 'with-messages' });
  const hint = deactivates ? `${texts.hint} ${texts.deactivates}` : texts.hint;
  const offer = client.admin ? checkbox(withMessages, texts.withMessages, hint) : h('p', { class: 'hint' }, texts.askAdministrator);
  const progress = h('p', { class: 'warning deletion-progress', role: 'status' });
  const closing = new AbortController();

  const submit = async () => {
    /** @type {('deactivate' | 'delete_messages')[]} */
    const steps = deactivates ? ['deactivate', 'delete_messages'] : ['delete_messages'];
    const options = { first: withMessages.checked ? steps : [], waiting: () => setText(progress, texts.waiting), signal: closing.signal };
    withMessages.disabled = true;
    accept.ariaDisabled = 'true';
    try {
      const isDeleted = await deleteInOrder(client.connection, user, options);
      client.notice(() => (isDeleted ? t.team.manage.deleted(name) : texts.stopped(name)));
    } finally {
      withMessages.disabled = false;
      accept.ariaDisabled = null;
      setText(progress, '');
      client.people.refresh();
    }
  };
  const question = { title: words.deleteTitle(name), text: words.deleteText, action: words.delete, isDangerous: true };
  const { accept, isDone } = ask(question, [offer, progress], submit);
  return isDone.finally(() => closing.abort());
}
