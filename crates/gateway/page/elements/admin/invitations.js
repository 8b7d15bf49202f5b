import { invitationsPage } from '../invitations-page.js';

/** @param {import('../../logic/client.js').Client} client @param {string} registration @returns {HTMLElement} */
export const invitationsSection = (client, registration) => invitationsPage(client, registration);
