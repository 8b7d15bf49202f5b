import { h } from '../../dom.js';

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const teamSection = (client) => h('div', null, client.team.name);
