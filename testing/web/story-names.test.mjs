/** The stories of features share one chat, and CI plays a different few each time. So a name that two of them take would fail only by chance. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

/** These start a chat of their own. */
const APART = ['finding', 'large-chat', 'mail', 'quotas', 'setup'];

const TAKING = {
  channel: /(?:meet\(|service: 'channel', channel: |'channel', \{ channel: )('.+?')/g,
  person: /(?:arrive\w*\(context, |Account\.register\()('.+?')|\[('[^\]]+')\]\.map\(\(\w+\) => Account\.register/g,
};

for (const [kind, pattern] of Object.entries(TAKING)) {
  test(`no two stories create the same ${kind}`, () => {
    const stories = read('features.mjs').match(/(?<=stories\/)[\w-]+/g).filter((story) => !APART.includes(story));
    const owners = new Map();
    for (const story of stories) {
      const names = [...read(`stories/${story}.mjs`).matchAll(pattern)].flatMap(([, one, several]) => (one ?? several).toLowerCase().split(', '));
      for (const name of names) {
        assert.equal(owners.get(name) ?? story, story, `both take ${name}`);
        owners.set(name, story);
      }
    }
    assert.ok(owners.size > stories.length, 'the pattern still finds the names');
  });
}
