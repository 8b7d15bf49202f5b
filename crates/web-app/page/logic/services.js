/** How the page sends each service outside the outbox. One that is not listed here is a direct write, which cannot wait unseen. */

/** They change nothing. The last ones are answered by the gateway itself. */
export const READS = new Set([
  'about', 'activity', 'admission_rules', 'apps', 'audit_trail', 'bot_status', 'calls', 'changed_lists', 'cluster', 'commands', 'custom_emoji',
  'departure', 'devices', 'directory', 'doubles', 'features', 'file', 'find_channels', 'find_people', 'full_preferences', 'handles', 'history', 'ids',
  'interaction_state', 'invitations', 'local_time', 'login_rules', 'lookup', 'mail_status', 'message_at', 'message_sources', 'messages',
  'named_invitations', 'notices', 'own_mail', 'people', 'people_updates', 'push', 'ranked_search', 'read_tokens', 'receipt', 'refused_logins',
  'retention_policy', 'review', 'saved', 'scheduled', 'search', 'second_factor', 'sidebar', 'storage', 'suspensions', 'team', 'threads', 'ties',
  'tokens', 'user_groups', 'users', 'views',
  'deadline', 'link_preview', 'preview', 'slack_manifest',
]);

/** They report what has already happened on this device, or prepare a file that nobody sees yet. So they are still right when they are late. */
const HOUSEKEEPING = new Set([
  'cancel_upload', 'leave_call', 'mark_read', 'read', 'subscribe', 'thread_context', 'time_zone', 'unsubscribe', 'upload', 'withdraw',
]);

/** What is asked of bots. `Interactions` checks the connection, shows the wait and withdraws them, since it must also follow the bot. */
const INTERACTIONS = new Set(['interact', 'press', 'run_command']);

/** The requests over HTTP that only look like writes, and the logout, which the device has already carried out. */
const UNATTENDED_CALLS = new Set(['POST chat', 'POST oidc/renew', 'POST session/greeting', 'POST session/second_factor', 'DELETE session']);

/** @param {string} service @returns {'patient' | 'once' | 'direct'} `patient` ones may wait for a connection, and be repeated */
export function deliveryOf(service) {
  if (READS.has(service) || HOUSEKEEPING.has(service)) return 'patient';
  return INTERACTIONS.has(service) ? 'once' : 'direct';
}

/** Whether a request over HTTP is a direct write. @param {string} method @param {string} address @returns {boolean} */
export const isDirectCall = (method, address) => method !== 'GET' && !UNATTENDED_CALLS.has(`${method} ${address}`);
