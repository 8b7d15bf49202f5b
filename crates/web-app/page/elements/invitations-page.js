import { h } from '../dom.js';
import { section } from '../parts/forms.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { commandHint } from './entrance.js';
import { page, pageHeader } from './page.js';
import { sharedLink } from './sharing.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** An administrator is refused an invitation only if registration is closed. @param {Client} client @param {{reason?: string}} failure @returns {unknown} */
export const whyNoInvitation = (client, failure) =>
  (failure.reason === 'denied' && client.admin ? complaint(t.team.invite.closed) : failure);

/** @param {Client} client @returns {HTMLElement} */
function whomToAsk({ people }) {
  const texts = t.team.invite;
  const admins = people.admins().map(({ user }) => people.inSentence(user));
  return section({ title: texts.onlyAdmins }, admins.length ? h('p', null, texts.ask(admins)) : people.hasAnswer && commandHint(t.setup.noAdmin));
}

/** What somebody who is no administrator can do to bring people in. @param {Client} client @param {string} registration @returns {HTMLElement} */
export function invitationsPage(client, registration) {
  const texts = t.team.invite;
  const content = registration === 'open'
    ? section({ title: texts.addressTitle, hint: texts.addressHint }, sharedLink('address', texts.address))
    : whomToAsk(client);
  return page(pageHeader(client, 'personAdd', texts.title), content);
}
