import { AUDIT, CLUSTER } from '../../route.js';
import { auditPage } from '../audit-page.js';
import { healthSection } from './health.js';

/**
 * The screen of the administration that the address selects, if any.
 * @param {import('../../logic/client.js').Client} client @param {string} registration @returns {HTMLElement | undefined}
 */
export function adminPage(client, registration) {
  void registration;
  if (location.hash === AUDIT && client.features.offers('audit')) return auditPage(client);
  return location.hash === CLUSTER ? healthSection(client) : undefined;
}
