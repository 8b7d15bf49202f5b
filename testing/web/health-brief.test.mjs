import assert from 'node:assert/strict';
import { test } from 'node:test';
import { briefOf } from '../../crates/web-app/page/logic/health-brief.js';
import { en, pt } from './texts.mjs';

test('the line about a problem never ends inside a quotation', () => {
  const reason = 'error: “refused” (111): try later';
  assert.equal(briefOf(en.health.problems.mail({ reason })), 'Mails are not getting out');
  assert.equal(briefOf(pt.health.problems.mail({ reason })), 'Os e-mails não estão saindo');
  assert.equal(briefOf(en.health.problems.missing({ servidor: 'servidor-3' })), 'servidor-3 does not answer');
  assert.equal(briefOf(`The archiver reports “${reason}”: read its log.`), `The archiver reports “${reason}”`);
});
