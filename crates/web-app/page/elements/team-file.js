/** Says what the file of `papo apply` manages. Nothing is locked, because an urgent change must not wait for the file. */
import { h, icon } from '../dom.js';
import { t } from '../settings.js';

const texts = t.teamFile;

/** @param {string} text @returns {HTMLElement} */
export const teamFileNote = (text) => h('p', { class: 'hint team-file' }, icon('file'), h('span', null, text));

/**
 * The note beside a setting of a channel, if the file has it.
 * @param {import('../logic/store.js').Conversation} channel @param {'subject' | 'default' | 'handle' | 'owner' | 'retention' | 'members'} setting
 * @returns {HTMLElement | false}
 */
export const channelNote = ({ about }, setting) => !!about?.declared?.includes(setting) && teamFileNote(setting === 'members' ? texts.members : texts.sets);

/** The same for the whole chat. @param {import('../logic/client.js').Client} client @param {'name' | 'registration' | 'retention'} setting @returns {HTMLElement | false} */
export const chatNote = ({ team }, setting) => team.declared.includes(setting) && teamFileNote(texts.sets);

/** The mark after the name of a bot, a token or a tie. @param {boolean | undefined} isDeclared @returns {HTMLElement | false} */
export const teamFileTag = (isDeclared) => !!isDeclared && h('span', { class: 'team-file-tag' }, texts.mark);
