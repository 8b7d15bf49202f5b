/** The dialog in which an administrator stops an account that floods the chat, and deletes what it has left. */
import { h } from '../dom.js';
import { deleteInOrder } from '../logic/account-deletion.js';
import { ask } from '../parts/ask.js';
import { checkbox } from '../parts/inputs.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { twinWarnings } from './doubles.js';
import { setText } from './page.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** In the order in which they are sent. What an active account writes meanwhile would stay. */
const STEPS = /** @type {const} */ (['deactivate', 'delete_messages', 'delete_creations']);
const texts = t.usage.cleanUp;

/** An administrator must be dismissed first. @param {Client} client @param {string} user @returns {boolean} */
export function mayCleanUp({ features, people, user: self }, user) {
  const { admin, by_operator } = people.get(user) ?? {};
  return features.offers('delete_creations') && user !== self && !admin && !by_operator;
}

/**
 * No step is chosen in advance, because the account that uses most is usually just a busy colleague.
 * @param {Client} client @param {string} user @param {HTMLElement} [usage] what it uses @returns {Promise<boolean>} whether it was done
 */
export async function cleanUp(client, user, usage) {
  client.requireConnection();
  const { connection, people } = client;
  const name = people.inFull(user);
  const isActive = !people.get(user)?.removed;
  const twins = isActive ? await twinWarnings(client, user) : [];
  const steps = STEPS.filter((step) => isActive || step !== 'deactivate');
  const boxes = new Map([...steps, /** @type {const} */ ('forget')].map((step) => [step, h('input', { type: 'checkbox', name: step })]));
  const choices = [...boxes].flatMap(([step, box]) => {
    const [label, hint] = texts.steps[step];
    return [checkbox(box, label, hint), ...(step === 'deactivate' ? twins : [])];
  });
  const progress = h('p', { class: 'warning deletion-progress', role: 'status' });
  const closing = new AbortController();

  const carryOut = async () => {
    const first = steps.filter((step) => boxes.get(step)?.checked);
    if (boxes.get('forget')?.checked) {
      const waiting = () => setText(progress, t.accounts.deletion.waiting);
      const isDeleted = await deleteInOrder(connection, user, { first, waiting, signal: closing.signal });
      return client.notice(() => (isDeleted ? t.team.manage.deleted(name) : t.accounts.deletion.stopped(name)));
    }
    if (!first.length) throw complaint(texts.nothing);
    for (const service of first) await connection.ask(service, { user });
    client.notice(() => texts.begun(name));
  };
  const submit = () => carryOut().finally(() => {
    setText(progress, '');
    people.refresh();
  });
  const question = { title: texts.title(name), text: texts.text, action: texts.action, isDangerous: true };
  return ask(question, [usage ?? false, ...choices, progress], submit).isDone.finally(() => closing.abort());
}

/** Deleted accounts have no names, so they are cleaned up together. @param {Client} client @returns {Promise<boolean>} */
export function cleanUpDeleted({ connection }) {
  const question = { title: texts.deletedTitle, text: texts.deletedText, action: texts.action, isDangerous: true };
  return ask(question, [], () => connection.ask('delete_creations')).isDone;
}
