/** Shows after how many days messages are erased, and lets administrators and a channel's owner change that. */
import { button, h } from '../dom.js';
import { DAY, MOST_DAYS } from '../logic/retention.js';
import { labelOf } from '../logic/store.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form, section } from '../parts/forms.js';
import { cancelButton } from '../parts/submission.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { channelNote, chatNote } from './team-file.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** What the field offers while no age is set. */
const SUGGESTED_DAYS = 365;

const moment = timeFormat({ dateStyle: 'long', timeStyle: 'short' });

/** @param {Client} client @param {Conversation} [channel] @returns {string} */
function describe({ retention }, channel) {
  if (!channel) return t.retention.ofChat(retention.days);
  const days = retention.daysOf(channel);
  return days === retention.ownDaysOf(channel) ? t.retention.here(days) : `${t.retention.here(days)} ${t.retention.byChat}`;
}

/** @param {Client} client @param {Conversation} [channel] @returns {HTMLElement | false} */
const noteOf = (client, channel) => (channel ? channelNote(channel, 'retention') : chatNote(client, 'retention'));

/** The present limit, for a view to render. @param {Client} client @param {Conversation} [channel] without one, it is about the whole chat @returns {HTMLElement} */
export function retentionPart(client, channel) {
  const mayChange = channel ? client.may(channel, 'retention') : client.retention.maySet;
  const options = { name: 'retention', 'aria-label': t.retention.changeFully };
  const action = mayChange && button(t.retention.change, () => openRetention(client, channel), '', options);
  return section({ title: t.retention.title, hint: describe(client, channel), action, level: channel ? 'h3' : 'h2' }, noteOf(client, channel));
}

class RetentionSection extends View {
  /** @type {Conversation | undefined} */
  channel;

  build() {
    this.classList.add('section');
    this.client.retention.refresh();
  }

  render() {
    this.hidden = !this.client.retention.hasAnswer;
    return [retentionPart(this.client, this.channel)];
  }
}

customElements.define('papo-retention', RetentionSection);

/** The same as an element that looks after itself. @param {Client} client @param {Conversation} [channel] @returns {HTMLElement} */
export const retentionSection = (client, channel) => Object.assign(new RetentionSection(), { client, channel });

/** @param {Client} client @param {Conversation} [channel] */
function openRetention(client, channel) {
  const { retention } = client;
  const texts = t.retention;
  const present = channel ? retention.ownDaysOf(channel) : retention.days;
  const input = h('input', { name: 'days', type: 'number', inputMode: 'numeric', min: 1, max: MOST_DAYS, required: true, value: present || SUGGESTED_DAYS });
  const age = field(texts.days, input);
  const showAge = () => (age.hidden = input.disabled = !erases.checked);
  const [keeps, erases] = ['keep', 'erase'].map((value) =>
    h('input', { type: 'radio', name: 'retention', value, checked: (value === 'erase') === present > 0, onchange: showAge }));
  const save = async () => {
    const days = erases.checked ? input.valueAsNumber : 0;
    if (days && days !== present && !(await confirmErasing(days, channel))) return;
    await retention.set(days, channel);
    dialog.close();
  };
  const ofChat = channel ? retention.days : 0;
  const dialog = openDialog({ title: channel ? texts.titleOf(labelOf(channel)) : texts.titleOfChat, kind: 'small' }, form(save,
    h('p', null, channel ? texts.explainChannel : texts.explainChat),
    h('div', { class: 'choices', role: 'radiogroup', 'aria-label': texts.title },
      h('label', { class: 'check' }, keeps, ofChat ? texts.likeChat(ofChat) : texts.keep), h('label', { class: 'check' }, erases, texts.erase)),
    age,
    ofChat > 0 && h('p', { class: 'hint' }, texts.shorter),
    noteOf(client, channel),
    h('div', { class: 'buttons' }, cancelButton(() => dialog.close()), h('button', { class: 'primary' }, t.save))));
  showAge();
}

/** @param {number} days @param {Conversation} [channel] @returns {Promise<boolean>} */
const confirmErasing = (days, channel) => confirm({
  title: t.retention.confirmTitle(days),
  text: t.retention.confirmText(channel && labelOf(channel), moment.format(Date.now() - days * DAY), days),
  action: t.retention.confirmAction,
});
