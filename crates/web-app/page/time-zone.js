/** Tells the chat the device's time zone, so that colleagues see the user's local time. */
import { clockVersion } from './time.js';

/** @param {import('./logic/client.js').Client} client @returns {Promise<void>} */
async function share({ connection, user }) {
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const known = await connection.ask('local_time', { person: user });
  if (zone && known.time_zone !== zone) await connection.ask('time_zone', { time_zone: zone });
}

/** @param {import('./logic/client.js').Client} client @param {AbortSignal} signal */
export function shareTimeZone(client, signal) {
  let shared = '';
  client.addEventListener('change', () => {
    // A hidden page may be on a computer that was left at home.
    if (document.hidden || shared === clockVersion() || !client.features.hasAnswer) return;
    shared = clockVersion();
    // The chat may not know the zone, which the user cannot help.
    share(client).catch(() => {});
  }, { signal });
}
