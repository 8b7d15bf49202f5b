/** Asks to finish an upgrade. */
import { h } from '../dom.js';
import { t } from '../settings.js';

/** @returns {HTMLElement} */
export const howToFinish = () => h('p', null,
  t.upgrade.finish, ' ', h('code', null, 'papo upgrade finish'), t.upgrade.chart, ' ', h('code', null, 'upgrade.finish=true'), '. ', t.upgrade.final);

/** What is shown instead of a chat whose cluster version is too old for the page. @returns {HTMLElement} */
export const upgradeRequest = () => h('main', { class: 'unreachable upgrade' }, h('div', { class: 'welcome', role: 'status' },
  h('img', { src: 'icon.svg', alt: '' }), h('h1', null, t.upgrade.title), h('p', null, t.upgrade.required), howToFinish(),
  h('p', null, t.upgrade.waiting)));
