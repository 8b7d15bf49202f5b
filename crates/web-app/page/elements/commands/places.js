/** The commands that open a screen, or do what a conversation's menus do. */
import { isolate } from '../../logic/names.js';
import { labelOf } from '../../logic/store.js';
import { goTo } from '../../navigation.js';
import { confirm } from '../../parts/dialog.js';
import { PEOPLE, SAVED } from '../../route.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { openDetails } from '../details.js';
import { archive, rename } from '../manage-channel.js';
import { openSettings } from '../settings-dialog.js';
import { channelOf, conversationIn, personAlone, withoutArguments } from './arguments.js';

const texts = t.everyday;

/** The channel, if the user has a right there. @param {import('../sending.js').Destination} destination @param {string} right */
function managed(destination, right) {
  const channel = channelOf(destination);
  if (!destination.client.may(channel, right)) throw complaint(t.errorText({ reason: 'denied' }));
  return channel;
}

/** @satisfies {Record<string, import('./running.js').Action>} */
export const PLACE_ACTIONS = {
  people: withoutArguments(() => goTo(PEOPLE)),
  saved: withoutArguments(() => goTo(SAVED)),
  settings: withoutArguments(({ client }) => openSettings(client)),
  who: withoutArguments((destination) => openDetails(destination.client, channelOf(destination), 'members')),
  archive: withoutArguments((destination) => archive(destination.client, managed(destination, 'archive'))),

  async rename(destination, { rest }) {
    await rename(destination.client, managed(destination, 'rename'), rest || undefined);
    return true;
  },

  async remove(destination, command) {
    const { client } = destination;
    const channel = managed(destination, 'remove');
    const user = await personAlone(destination, command);
    const title = texts.removeTitle(client.people.inSentence(user), isolate(labelOf(channel)));
    if (!(await confirm({ title, action: t.details.removeMember }))) return false;
    await client.change('remove', channel.name, { user });
    return true;
  },

  async star(destination, command) {
    const { client } = destination;
    const { arrangement } = client.preferences;
    const conversation = await conversationIn(destination, command);
    const favourite = !arrangement.of(conversation).favourite;
    await arrangement.arrange(conversation, { favourite });
    client.notice(() => (favourite ? texts.starred : texts.unstarred)(isolate(labelOf(conversation))));
    return true;
  },
};
