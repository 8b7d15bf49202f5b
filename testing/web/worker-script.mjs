/** Runs the page's service worker in Node. */
import { readFileSync } from 'node:fs';
import { createContext, runInContext } from 'node:vm';

const ENTRY = new URL('../../crates/web-app/page/worker.js', import.meta.url);

/** Starts the worker anew. `import` would run each of its modules only once. @param {object} globals stand-ins for the browser's */
export function runWorker(globals) {
  const context = createContext(globals);
  const modules = new Map();
  const load = (url) => {
    if (modules.has(url.href)) return modules.get(url.href);
    const source = readFileSync(url, 'utf8');
    const names = [...source.matchAll(/^export (?:const|class|function|async function) (\w+)/gm)].map(([, name]) => name);
    const body = source.replace(/^import (.+) from (.+);/gm, 'const $1 = require($2);').replace(/^export /gm, '');
    const run = runInContext(`(require) => { 'use strict'; ${body}\nreturn { ${names} }; }`, context, url.pathname);
    modules.set(url.href, run((path) => load(new URL(path, url))));
    return modules.get(url.href);
  };
  load(ENTRY);
}
