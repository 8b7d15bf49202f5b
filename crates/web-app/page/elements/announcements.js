import { h } from '../dom.js';
import { ask } from '../parts/ask.js';
import { checkbox, chipsField } from '../parts/inputs.js';
import { t } from '../settings.js';
import { isEqual } from './page.js';
import { pickPerson } from './pickers.js';

const MOST_POSTERS = 50;

/**
 * Lets the user choose who can post in a channel.
 * @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} channel @returns {Promise<boolean>}
 */
export function openAnnouncements(client, channel) {
  const texts = t.team.announcements;
  const posters = new Set(channel.about?.posters);
  const chips = chipsField(posters, {
    title: texts.posters, add: t.about.invite, most: MOST_POSTERS, labelOf: (user) => client.people.inSentence(user),
    pick: (choose) => pickPerson(client, texts.posters, choose),
  });
  const showPosters = () => (chips.hidden = !box.checked);
  const box = h('input', { type: 'checkbox', name: 'only', checked: !!channel.about?.posters, autofocus: true, onchange: showPosters });
  showPosters();
  return ask({ title: t.manage.announcements, text: texts.explain, action: t.save }, [checkbox(box, texts.only, texts.onlyHint), chips], async () => {
    const users = box.checked ? [...posters] : undefined;
    if (!isEqual(users, channel.about?.posters)) await client.change('announcements', channel.name, { users, remove: !users });
  }).isDone;
}
