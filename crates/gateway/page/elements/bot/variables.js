import { button, h } from '../../dom.js';
import { slackVariables } from '../../logic/tokens.js';
import { addressOfPage } from '../../route.js';
import { t } from '../../settings.js';
import { copyText } from '../copy.js';

/** The variables that point a Slack program at this chat, with a button that copies them. @param {string} token @returns {HTMLElement} */
export function drawVariables(token) {
  const texts = t.bots.variables;
  const lines = slackVariables(addressOfPage(), token);
  const result = h('span', { class: 'hint', role: 'status' });
  const copy = async () => (result.textContent = (await copyText(`${lines.join('\n')}\n`)) ? t.team.copy.done : t.team.copy.failed);
  return h('div', { class: 'variables' }, h('p', null, texts.hint), h('pre', null, lines.join('\n')),
    h('div', { class: 'row' }, button(texts.copy, copy, '', { name: 'copy-variables' }), result));
}
