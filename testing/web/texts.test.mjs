/** The compiled texts, and the choice of a language. `crates/texts/tests` compares the catalogues themselves. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { briefOf } from '../../crates/web-app/page/logic/health-brief.js';
import { chooseLanguage } from '../../crates/web-app/page/logic/language-choice.js';
import { textsOf } from '../../crates/web-app/page/logic/texts.js';
import { en, LANGUAGES, pt, readLanguages } from './texts.mjs';

const { de, es, fr } = LANGUAGES;

test('the language is the first of the whole list that the page has', () => {
  const lists = [['de-AT', 'en'], ['nl', 'PT-pt', 'en'], [null, undefined, 'fr_FR.UTF-8'], ['enm', 'pt'], ['ja'], []];
  assert.deepEqual(lists.map((wanted) => chooseLanguage(wanted, Object.keys(LANGUAGES))), ['de', 'pt-BR', 'fr', 'pt-BR', 'en', 'en']);
  assert.deepEqual(['pt-pt', 'pt-AO'].map((tag) => chooseLanguage([tag], ['en', 'pt-BR', 'pt-PT'])), ['pt-PT', 'pt-BR']);
});

test('a new language is one file, and English fills its gaps with the English plurals', (context) => {
  const folder = mkdtempSync(`${tmpdir()}/papo-texts-`);
  context.after(() => rmSync(folder, { recursive: true }));
  copyFileSync('crates/texts/languages/en.ftl', `${folder}/en.ftl`);
  writeFileSync(`${folder}/ru.ftl`, `language-name = Русский
close = "\\n" </script> \${ "{" }1{ "}" }
errors-gateway_full = Чат полон.
setup-steps =
    .team = Команда
polls-votes = { $n ->
    [0] Нет голосов
   *[many] { $n } голосов
    [one] { $n } голос
    [few] { $n } голоса
}
`);
  execFileSync(`${process.env.CARGO_TARGET_DIR ?? 'target'}/debug/page-texts`, [folder, folder]);
  const { ru } = readLanguages(folder);
  assert.deepEqual([0, 1, 3, 5, 21, 1001].map(ru.polls.votes), ['Нет голосов', '1 голос', '3 голоса', '5 голосов', '21 голос', '1\u00a0001 голос']);
  assert.equal(ru.close, '"\\n" </script> ${1}');
  assert.deepEqual([ru.cancel, ru.setup.steps], [en.cancel, [en.setup.steps[0], 'Команда', en.setup.steps[2]]]);
  assert.deepEqual([21, 1001].map(ru.threads.replies), ['21 replies', '1,001 replies']);
  assert.match(ru.status.gateway_full, /^Чат полон\. I keep trying/);
});

test('numbers, sizes and lists follow the language', () => {
  const all = [en, pt, de, es, fr];
  assert.deepEqual(all.map((t) => /[\d.,\s]+\d/.exec(t.polls.votes(12_345))[0]), ['12,345', '12.345', '12.345', '12.345', '12\u202f345']);
  assert.deepEqual(all.map((t) => t.files.size(1536).split('\u00a0')[0]), ['1.5', '1,5', '1,5', '1,5', '1,5']);
  assert.deepEqual(all.map((t) => /Ana.*Caio/.exec(t.team.joined(['Ana', 'Bia', 'Caio']))[0]),
    ['Ana, Bia, and Caio', 'Ana, Bia e Caio', 'Ana, Bia und Caio', 'Ana, Bia y Caio', 'Ana, Bia et Caio']);
  assert.equal(en.team.joined(en.fewNames([...'abcdef'])), 'a, b, c, d, and 2 others joined');
});

test('numbers follow the reader’s region too', () => {
  const catalogue = { language: 'es', build: (own) => ({ number: own.show(12_345.5), size: own.SIZE([1536]) }) };
  assert.deepEqual(['es-ES', 'es-MX'].map((locale) => textsOf(catalogue, locale)).map(({ number, size }) => [number, size]),
    [['12.345,5', '1,5\u00a0KiB'], ['12,345.5', '1.5\u00a0KiB']]);
});

/** Each text that is a function, with its id. */
const functionsOf = (group, path = []) => Object.entries(group).flatMap(([key, value]) => {
  if (typeof value === 'function') return [[[...path, key].join('-'), value]];
  return typeof value === 'object' ? functionsOf(value, [...path, key]) : [];
});

test('no language shows a number as another, as a French singular could for zero', () => {
  const originals = new Map(functionsOf(en).filter(([id]) => !['fewNames', 'list', 'errorText', 'files-why'].includes(id)));
  for (const [language, t] of Object.entries(LANGUAGES)) {
    for (const [id, translated] of functionsOf(t).filter(([id]) => originals.has(id))) {
      for (const number of [0, 2, 21]) {
        const values = /^\(\{/.test(translated) ? [new Proxy({}, { get: () => number })] : Array(4).fill(number);
        const shows = (text) => new RegExp(`\\b${number}\\b`).test(text(...values));
        if (shows(originals.get(id))) assert.ok(shows(translated) || (!number && !/\b1\b/.test(translated(...values))), `${language}: ${id} with ${number}`);
      }
    }
  }
});

test('a right-to-left name cannot reorder its sentence, and is isolated only once', () => {
  for (const name of ['דוח', '\u2068דוח\u2069']) assert.equal(en.files.remove(name), 'Remove \u2068דוח\u2069');
});

test('a refusal is explained in the reader’s language, unless only the servers know it', () => {
  const refusal = { reason: 'bad_request', description: 'Falta o canal.' };
  assert.deepEqual([pt, de].map((t) => t.errorText(refusal)), ['Falta o canal.', de.badRequest('')]);
  assert.equal(en.errorText({ reason: 'rate_limited', retry_after_ms: 1200 }), 'Too many attempts. Wait 2 seconds and try again.');
  assert.deepEqual([{ reason: 'constructor' }, { reason: 'later', message: 'Later.' }].map(de.errorText), [de.errors.other, 'Later.']);
});

test('in every language, a problem fits one line without its next step and its quoted error', () => {
  for (const [language, t] of Object.entries(LANGUAGES)) {
    assert.doesNotMatch(briefOf(t.health.problems.mail({ reason: 'SMTP: 550' })), /:|550|\s$/, language);
  }
});
