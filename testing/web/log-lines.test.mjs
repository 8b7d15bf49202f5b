/** Which lines of a draft are shown as a log. The crate `markup` is tested against the same examples. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { regionsOf } from '../../crates/web-app/page/logic/markup/layout.js';
import { tidy } from '../../crates/web-app/page/logic/outgoing.js';

const { logs, texts } = JSON.parse(readFileSync(new URL('../../crates/markup/tests/markup/log_lines.json', import.meta.url), 'utf8'));

/** @param {string[]} lines */
const codeIn = (lines) => regionsOf(lines, []).filter(({ kind }) => kind === 'verbatim').map(({ first, end }) => lines.slice(first, end));

test('a log is one block of code, and the remarks around it are not', () => {
  for (const log of logs) {
    assert.deepEqual(codeIn(log), [log]);
    assert.deepEqual(codeIn(['@ana look at this:', ...log, 'Any idea?']), [log]);
  }
});

test('a coloured log is sent as the same block', () => {
  for (const log of logs) {
    const coloured = log.map((line) => line.replace(/\S+/, '\x1b[2;32m$&\x1b[0m')).join('\n');
    assert.deepEqual(codeIn(tidy(coloured).split('\n')), [log]);
  }
});

test('agendas, copied chats and talk about logs stay text', () => {
  for (const text of texts) assert.deepEqual(codeIn(text), []);
});
