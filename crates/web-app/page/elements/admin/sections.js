/** The sections of the administration, in the order of their list. A section is one line here, and the file that creates its content. */
import { callService } from '../../logic/calls/service.js';
import { badge } from '../../parts/row.js';
import { AUDIT, CLUSTER, INVITATIONS } from '../../route.js';
import { t } from '../../settings.js';
import { auditSection } from '../audit-page.js';
import { callsSection } from '../calls/admin.js';
import { mailSection } from '../mail/admin.js';
import { channelsSection } from './channels.js';
import { healthSection } from './health.js';
import { invitationsSection } from './invitations.js';
import { peopleSection } from './people.js';
import { programsSection } from './programs.js';
import { securitySection } from './security.js';
import { storageSection } from './storage.js';
import { teamSection } from './team.js';
import { waitingLogins } from './waiting-logins.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/**
 * @typedef {object} Section
 * @property {string} path  What follows the administration's address.
 * @property {string} title
 * @property {Parameters<typeof import('../../dom.js').icon>[0]} symbol
 * @property {(client: Client) => HTMLElement} create  The content, without a header.
 * @property {() => boolean} [isOff]  Whether the operator has left the feature out.
 * @property {string} [formerly]  An address of earlier releases that leads here.
 * @property {(client: Client) => import('../../dom.js').Child} [mark]  Shows in the list that something waits.
 */

const titles = t.admin.sections;

/** @param {Client} client */
function problems({ health }) {
  const count = health.problems.length;
  return badge(count, true, t.admin.problems(count));
}

/** @type {Section[]} */
export const SECTIONS = [
  { path: 'equipe', title: titles.team, symbol: 'team', create: teamSection },
  { path: 'pessoas', title: titles.people, symbol: 'people', create: peopleSection, mark: waitingLogins },
  { path: 'convites', title: titles.invitations, symbol: 'personAdd', create: invitationsSection, formerly: INVITATIONS },
  { path: 'email', title: t.mail.title, symbol: 'mail', create: mailSection },
  { path: 'canais', title: titles.channels, symbol: 'hash', create: channelsSection },
  { path: 'chamadas', title: t.calls.section, symbol: 'handset', create: callsSection, isOff: () => !callService.settings },
  { path: 'programas', title: titles.programs, symbol: 'bot', create: programsSection },
  { path: 'seguranca', title: titles.security, symbol: 'key', create: securitySection },
  { path: 'armazenamento', title: titles.storage, symbol: 'disk', create: storageSection },
  { path: 'auditoria', title: t.audit.title, symbol: 'list', create: auditSection, formerly: AUDIT },
  { path: 'saude', title: titles.health, symbol: 'pulse', create: healthSection, formerly: CLUSTER, mark: problems },
];
