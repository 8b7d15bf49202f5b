/** A reporter for Node's tests. It names each skipped test, and adds each story whose tests have all passed to the file `PLAYED`. */
import { appendFileSync } from 'node:fs';
import { basename } from 'node:path';

/** @param {AsyncIterable<{type: string, data: object}>} events @returns {AsyncGenerator<string>} */
export default async function* report(events) {
  /** @type {Map<string, boolean>} */
  const stories = new Map();
  for await (const { type, data } of events) {
    if (type !== 'test:pass' && type !== 'test:fail') continue;
    const story = basename(data.file ?? '', '.mjs');
    const excuse = data.skip || data.todo;
    if (excuse) yield `SKIPPED: "${data.name}" in the story ${story}. ${excuse === true ? 'It gives no reason.' : excuse}\n`;
    const hasPassed = type === 'test:pass' && !excuse;
    stories.set(story, hasPassed && stories.get(story) !== false);
  }
  if (!process.env.PLAYED) return;
  for (const [story, isWhole] of stories) {
    if (isWhole) appendFileSync(process.env.PLAYED, `${story}\n`);
  }
}
