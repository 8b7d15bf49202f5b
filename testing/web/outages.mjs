/** Crashes servidores of the chat that `scripts/with-local` has started, and keeps them down. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const data = join(dirname(process.env.PAPO_KEYS), '..');
/** The process of `papo local`, while it is held. @type {number | undefined} */
let supervisor;

/** Kills a servidor. `papo local` would restart it at once, so that is held until `revive`. @param {string} name */
export function crash(name) {
  const { pid } = JSON.parse(readFileSync(join(data, 'processes.json'), 'utf8')).find((one) => one.name === name);
  supervisor ??= Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]);
  process.kill(supervisor, 'SIGSTOP');
  process.kill(pid, 'SIGKILL');
}

/** Lets `papo local` start all that have crashed. */
export function revive() {
  if (supervisor) process.kill(supervisor, 'SIGCONT');
  supervisor = undefined;
}
process.once('exit', revive);

/**
 * Crashes the coordinator under an administrator's page that shows the health, and waits until the picture has the new one.
 * @param {object} page @returns {Promise<string>} the servidor that has crashed
 */
export async function stageFailover(page) {
  await page.waitForSelector('.health-verdict[data-health=good]');
  const lost = await page.getAttribute('.health-lead [data-role=coordinator]', 'data-servidor');
  crash(lost);
  await page.waitForSelector(`papo-cluster:has(.health-verdict[data-health=warning]) [data-servidor="${lost}"][data-condition=silent]`);
  return lost;
}
