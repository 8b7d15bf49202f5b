import { button, h } from '../../dom.js';
import { slackVariables } from '../../logic/tokens.js';
import { addressOfPage } from '../../route.js';
import { t } from '../../settings.js';
import { copyText } from '../copy.js';

const texts = t.bots.variables;

/** The variables that point a Slack program at this chat. @param {string} token @param {string} [relay] its command @returns {HTMLElement} */
export function drawVariables(token, relay) {
  const lines = slackVariables(addressOfPage(), token);
  if (relay) lines.push(`SLACK_SIGNING_SECRET=${crypto.getRandomValues(new BigUint64Array(2)).join('')}`);
  const link = (/** @type {string} */ file) => h('a', { href: `api/preload/${file}`, download: file }, file);
  return h('div', { class: 'variables' }, h('p', null, texts.hint), drawCopyable(lines.join('\n'), texts.copy, 'copy-variables'),
    h('p', { class: 'older-bolt' }, h('strong', null, texts.olderBolt), ' ', texts.preload, ' ', link('sitecustomize.py'), ' (Python), ', link('papo.cjs'), ' (Node).'),
    relay && drawRelay(relay));
}

/** The command for an app that takes HTTP requests. @param {string} command @returns {HTMLElement} */
export const drawRelay = (command) => h('div', { class: 'relay' }, h('p', null, texts.relay), drawCopyable(command, texts.copyRelay, 'copy-relay'));

/** @param {string} text @param {string} label of its button @param {string} name @returns {HTMLElement[]} */
function drawCopyable(text, label, name) {
  const result = h('span', { class: 'hint', role: 'status' });
  const copy = async () => (result.textContent = (await copyText(`${text}\n`)) ? t.team.copy.done : t.team.copy.failed);
  return [h('pre', null, text), h('div', { class: 'row' }, button(label, copy, '', { name }), result)];
}
