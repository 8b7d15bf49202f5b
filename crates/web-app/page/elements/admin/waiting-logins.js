import { badge } from '../../parts/row.js';
import { t } from '../../settings.js';

/** The count of the logins that wait for an administrator. @param {import('../../logic/client.js').Client} client @returns {HTMLElement | false} */
export function waitingLogins({ accountNews }) {
  const count = accountNews.refusedLogins.length;
  return badge(count, true, t.logins.refused.waiting(count));
}
