/** @type {typeof import('./pt-BR.js').default} */
export default {
};
