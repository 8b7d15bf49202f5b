/** The code in what a user has pasted: a whole link, or a code with the punctuation of a sentence. @param {string} text @returns {string} */
export const codeIn = (text) => /convite\.[\w.-]*[\w-]/.exec(text)?.[0] ?? text.trim();

/**
 * Reads what an invitation for one person says about itself, for the login form. Only the servidor can check it. Links for a team say nothing.
 * @param {string} code @returns {{hasExpired: boolean, isAdmin: boolean, isSetup: boolean, isReset: boolean, user: string}}
 */
export function readInvitation(code) {
  const [, nanos, role, hex = ''] = /^convite\.[\da-f]+\.(\d+)\.(admin|user|setup|reset|mail)\.((?:[\da-f]{2})*)\./.exec(code) ?? [];
  const bytes = Uint8Array.from(hex.match(/../g) ?? [], (byte) => parseInt(byte, 16));
  const user = new TextDecoder().decode(bytes);
  return { hasExpired: Number(nanos) / 1e6 < Date.now(), isAdmin: role === 'admin', isSetup: role === 'setup', isReset: role === 'reset', user };
}

/**
 * As the service `named_invitations` reports it.
 * @typedef {{id: number, user: string, by?: string, admin?: boolean, until: string, mail?: 'waiting' | 'sent' | 'refused', email?: string,
 *   newcomer?: boolean, link_id?: number, guest?: boolean, obstacle?: string}} Invitation
 */

/** All open invitations for one name or address. @param {import('./client.js').Client} client @returns {Promise<Invitation[]>} */
export async function fetchInvitations({ connection }) {
  const pages = [await connection.ask('named_invitations')];
  while (pages.at(-1)?.next != null) pages.push(await connection.ask('named_invitations', { after: pages.at(-1)?.next }));
  return pages.flatMap(({ invitations }) => invitations);
}
