/** What may notify the user during a pause and outside their working hours. */
import { button, h, icon } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { section } from '../parts/forms.js';
import { ruleSwitch } from '../parts/inputs.js';
import { t } from '../settings.js';
import { View } from './view.js';

/** @typedef {import('../logic/store.js').Conversation} Conversation */

const texts = t.onCall.anyHour;

/** The switch among a conversation's choices. @param {import('../logic/client.js').Client} client @param {Conversation} conversation @returns {HTMLElement | false} */
export function anyHourSwitch({ features, preferences }, conversation) {
  const rule = { name: 'any-hour', label: texts.label, hint: texts.labelHint, isOn: preferences.ringsAtAnyHour(conversation) };
  return features.offers('any_hour') && ruleSwitch(rule, (isOn) => preferences.setAnyHour(conversation, isOn));
}

/** Lists those conversations in the settings, and lets the user forbid "Notify anyway". */
export class AnyHourSettings extends View {
  render() {
    const { client } = this;
    const { features, preferences } = client;
    if (!features.offers('any_hour')) return [];
    const chip = (/** @type {Conversation} */ conversation) => button([h('bdi', null, labelOf(conversation)), icon('close')],
      () => client.attempt(preferences.setAnyHour(conversation, false)), '', { 'aria-label': texts.remove(labelOf(conversation)) });
    const chips = preferences.anyHourConversations.map(chip);
    const rule = { name: 'allow-notify-anyway', label: texts.allow, hint: texts.allowHint, isOn: preferences.allowsNotifyAnyway };
    return [section({ title: texts.title, hint: chips.length ? texts.some : texts.none, level: 'h3' },
      chips.length > 0 && h('div', { class: 'chips' }, chips),
      features.offers('allow_notify_anyway') && ruleSwitch(rule, (isOn) => preferences.allowNotifyAnyway(isOn)),
      h('p', { class: 'hint' }, texts.noPager))];
  }
}

customElements.define('papo-any-hour', AnyHourSettings);
