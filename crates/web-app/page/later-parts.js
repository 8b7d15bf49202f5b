/** What the first screens reach through `later.js`. A module stays out of the first script only while nothing there imports it. */
import { joinCall } from './elements/calls/joining.js';
import { runCommand, startPoll } from './elements/commands/running.js';
import { openLevels } from './elements/conversation-level.js';
import { openCreation } from './elements/create-channel.js';
import { openCustomEmoji } from './elements/custom-emoji.js';
import { openDetails } from './elements/details.js';
import { dropPassword } from './elements/drop-password.js';
import { requiredSetup } from './elements/factor-setup.js';
import { forward } from './elements/forward.js';
import { logOutWithoutChat } from './elements/logout.js';
import { openManagement } from './elements/manage-person.js';
import { openAddMember } from './elements/member-list.js';
import { openMessageSheet } from './elements/message-sheet.js';
import { focusPane } from './elements/panes.js';
import { openChannels, openPeople, openSwitcher, pickRecipient } from './elements/pickers.js';
import { editScheduled } from './elements/scheduled/editor.js';
import { chooseTime } from './elements/scheduled/send-later.js';
import { createBars, screenOfAddress } from './elements/screens.js';
import { openSearch, searchIn } from './elements/search-opening.js';
import { openSelfMenu } from './elements/self-menu.js';
import { openSettings } from './elements/settings-dialog.js';
import { openShortcuts } from './elements/shortcuts.js';
import { openConversationMenu, openNewSection, openSectionMenu } from './elements/sidebar-menus.js';
import { openStatus } from './elements/status-dialog.js';
import { attachText } from './elements/text-file.js';
import { openTextViewer } from './elements/text-viewer.js';
import { openDateMenu } from './elements/timeline-dates.js';
import { openViewer } from './elements/viewer.js';
import { openWaitingList } from './elements/waiting-list.js';
import { openWorkingHours } from './elements/working-hours.js';
import { provide } from './later.js';
import { prepare } from './pictures.js';

export const PARTS = {
  attachText, chooseTime, createBars, dropPassword, editScheduled, focusPane, forward, joinCall, logOutWithoutChat, openAddMember,
  openChannels, openConversationMenu, openCreation, openCustomEmoji, openDateMenu, openDetails, openLevels, openManagement,
  openMessageSheet, openNewSection, openPeople, openSearch, openSectionMenu, openSelfMenu, openSettings, openShortcuts, openStatus,
  openSwitcher, openTextViewer, openViewer, openWaitingList, openWorkingHours, pickRecipient, prepare, requiredSetup, runCommand,
  screenOfAddress, searchIn, startPoll,
};

provide(PARTS);
