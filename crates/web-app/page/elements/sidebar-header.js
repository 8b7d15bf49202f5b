/** The two ends of the sidebar: the team with its menu, and the user with theirs. */
import { button, h, icon, iconButton } from '../dom.js';
import { later } from '../later.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { row } from '../parts/row.js';
import { ADMIN, CHANNELS, INVITATIONS, PEOPLE } from '../route.js';
import { t } from '../settings.js';
import { waitingLogins } from './admin/waiting-logins.js';
import { statusText } from './away-note.js';
import { avatar } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** @param {Client} client @returns {string} */
const teamName = ({ team }) => team.name || 'Papo';

/** @param {Client} client @param {Element} anchor */
function openTeamMenu(client, anchor) {
  const { admin, guest } = client;
  openMenu(anchor, [
    !guest && menuItem('channels', 'hash', t.team.channels.title, CHANNELS),
    menuItem('people', 'people', t.team.people.title, PEOPLE),
    !guest && menuItem('invite', 'personAdd', t.frame.invite, INVITATIONS),
    SEPARATOR,
    !guest && menuItem('new-channel', 'plus', t.frame.newChannel, () => later.openCreation(client, '')),
    menuItem('new-section', 'list', t.arranging.newSection, () => later.openNewSection(client)),
    SEPARATOR,
    admin && menuItem('administration', 'shield', t.frame.administration, ADMIN, waitingLogins(client)),
  ], teamName(client));
}

/** @param {Client} client @returns {Record<string, any>} */
const opensSelfMenu = (client) => ({
  title: t.frame.self,
  'aria-haspopup': 'dialog',
  onclick: (/** @type {Event} */ { currentTarget }) => later.openSelfMenu(client, /** @type {HTMLElement} */ (currentTarget)),
});

/** The team's name. On a small screen, it also has what stands for the field and the footer. */
export class SidebarHeader extends View {
  isCompact = false;

  render() {
    const { client, isCompact } = this;
    const { team, people, user } = client;
    const picture = team.name || team.picture ? avatar(teamName(client), team.picture) : h('img', { class: 'avatar', src: 'icon.svg', alt: '' });
    const onclick = (/** @type {Event} */ { currentTarget }) => openTeamMenu(client, /** @type {Element} */ (currentTarget));
    const menu = button([picture, h('span', { class: 'name', dir: 'auto' }, teamName(client)), icon('expand'), waitingLogins(client)],
      null, 'team-name', { name: 'team-menu', 'aria-haspopup': 'dialog', onclick });
    const name = people.label(user);
    return [
      h('h1', null, menu),
      isCompact && iconButton('search', t.frame.find, () => later.openSwitcher(client), { class: 'icon-button jump' }),
      isCompact && button([avatar(name, people.pictureOf(user)), h('span', { class: 'spoken' }, t.frame.self)], null, 'icon-button self', opensSelfMenu(client)),
    ];
  }
}

/** The user's name and status. */
export class SidebarFooter extends View {
  render() {
    const { people, user } = this.client;
    const title = people.label(user);
    const look = { symbol: avatar(title, people.pictureOf(user)), title, detail: statusText(people.statusOf(user)), end: icon('more') };
    const options = opensSelfMenu(this.client);
    return [row({ ...look, press: options.onclick }, { class: 'self', ...options })];
  }
}

customElements.define('papo-sidebar-header', SidebarHeader);
customElements.define('papo-sidebar-footer', SidebarFooter);
