/** The screens beside the sidebar, but for conversations and the start, and the bars above all screens. */
import { ACTIVITY, CHANNELS, INVITATIONS, isSearch, listOfAddress, PEOPLE, PRIVATE, SAVED, THREADS, TOKENS, UNREADS } from '../route.js';
import { AccountNotices } from './account-notices.js';
import { ActivityPage } from './activity-page.js';
import { adminPage } from './admin/index.js';
import { ModalBar } from './bot/modals.js';
import { CallBar } from './calls/bar.js';
import { channelsPage } from './channel-list.js';
import { HealthMark } from './health-mark.js';
import { invitationsPage } from './invitations-page.js';
import { peoplePage } from './people-list.js';
import { PrivatePage } from './private-page.js';
import { NameOffer } from './profile.js';
import { savedPage } from './saved-page.js';
import { ReturnedBar } from './scheduled/list.js';
import { ResultsBar, SearchPage } from './search-page.js';
import { ThreadsPage } from './threads-page.js';
import { tokensPage } from './tokens-page.js';
import { UnreadsPage } from './unreads-page.js';

/** @typedef {import('../logic/client.js').Client} Client */

/**
 * @param {Client} client @param {{registration: string, leaveSearch: () => void}} page
 * @returns {HTMLElement | undefined} nothing if the address selects nothing
 */
export function screenOfAddress(client, { registration, leaveSearch }) {
  const administration = client.admin && adminPage(client);
  if (administration) return administration;
  if (isSearch(location.hash)) return Object.assign(new SearchPage(), { client, leave: leaveSearch });
  switch (listOfAddress() ?? location.hash) {
    case ACTIVITY:
      return new ActivityPage(client);
    case UNREADS:
      return new UnreadsPage(client);
    case PRIVATE:
      return new PrivatePage(client);
    case THREADS:
      return new ThreadsPage(client);
    case SAVED:
      return savedPage(client);
    case CHANNELS:
      return client.guest ? undefined : channelsPage(client);
    case PEOPLE:
      return peoplePage(client);
    case INVITATIONS:
      return client.guest ? undefined : invitationsPage(client, registration);
    case TOKENS:
      return tokensPage(client);
  }
}

/** @param {Client} client @param {boolean} isNewcomer @returns {HTMLElement[]} */
export function createBars(client, isNewcomer) {
  const bars = [HealthMark, ...isNewcomer ? [NameOffer] : [], AccountNotices, ReturnedBar, ModalBar, CallBar, ResultsBar];
  return bars.map((Bar) => Object.assign(new Bar(), { client }));
}
