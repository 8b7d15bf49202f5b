import { ClusterPage } from '../cluster-page.js';

/** @param {import('../../logic/client.js').Client} client @returns {HTMLElement} */
export const healthSection = (client) => Object.assign(new ClusterPage(), { client });

/** @param {{kind: string}} problem @returns {string} */
export const problemText = (problem) => problem.kind;
