/** What people enter into the blocks of bots. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Form } from '../../crates/web-app/page/logic/blocks/form.js';
import { fieldsOf, partsOf } from '../../crates/web-app/page/logic/blocks/layout.js';
import { Suggestions } from '../../crates/web-app/page/logic/blocks/suggestions.js';

const options = (...values) => values.map((value) => ({ label: value, value }));
const input = (block_id, element, keys) => ({ type: 'input', block_id, label: block_id, element: { action_id: 'a', ...element }, ...keys });
const row = (element) => ({ type: 'actions', block_id: 'row', elements: [{ action_id: 'a', ...element }] });
const fieldAt = (form, position = 0) => fieldsOf(form.layout[position])[0];

test('an update keeps what was entered under the same ids, as far as it still fits', () => {
  const [text, checks] = [{ type: 'text' }, { type: 'checkboxes', options: options('x', 'y') }];
  const form = new Form([input('kept', text), input('retyped', text), input('gone', text), input('fewer', checks), input('untouched', text)]);
  for (const position of [0, 1, 2, 3]) form.set(fieldAt(form, position), ['x', 'y']);
  const gone = fieldAt(form, 2);
  const filled = { ...text, initial: ['new'] };
  form.update([input('untouched', filled), input('kept', filled), input('retyped', { type: 'date' }), input('fewer', { ...checks, options: options('y') })]);
  assert.equal(form.set(gone, ['late']), false);
  assert.deepEqual(form.values(), { untouched: { a: ['new'] }, kept: { a: ['x'] }, retyped: { a: [] }, fewer: { a: ['y'] } });
  assert.deepEqual(new Form(form.layout, { typed: JSON.parse(JSON.stringify(form.typed)) }).values(), form.values());
});

test('outside input blocks, a new initial value replaces the user’s choice', () => {
  const menu = (initial) => [row({ type: 'select', options: options('x', 'y', 'z'), initial: [initial] })];
  const form = new Form(menu('x'));
  form.set(fieldAt(form), ['y']);
  form.update(menu('x'));
  assert.deepEqual(form.values().row.a, ['y']);
  form.update(menu('z'));
  assert.deepEqual(form.values().row.a, ['z']);
});

test('a menu begins with the open conversation only if its filter allows that', () => {
  const menu = { type: 'conversations', default_to_current: true };
  const form = new Form([input('any', menu), input('public', { ...menu, include: ['public'] })], { current: { id: '#board', kind: 'private' } });
  assert.deepEqual([form.values(), form.isChanged], [{ any: { a: ['#board'] }, public: { a: [] } }, false]);
});

test('each problem is named, and goes when its input changes', () => {
  for (const [element, wrong, name, right] of [
    [{ type: 'text' }, ' ', 'missing', '0'],
    [{ type: 'text', min_length: 2 }, '🌮', 'short', 'ab'],
    [{ type: 'text', max_length: 2 }, 'abc', 'long', '🌮🌮'],
    [{ type: 'number' }, '1.5', 'whole', ' -3 '],
    [{ type: 'number', decimal: true }, '1e3', 'number', '.5'],
    [{ type: 'number', min: '0' }, '-1', 'small', '0'],
    [{ type: 'number', max: '9' }, '10', 'large', '9'],
    [{ type: 'email' }, 'ana@', 'email', 'ana@example.org '],
    [{ type: 'url' }, 'example.org', 'url', 'https://example.org'],
  ]) {
    const form = new Form([input('asked', element), input('optional', element, { optional: true })]);
    form.set(fieldAt(form), [wrong]);
    assert.deepEqual([form.validate(), form.errors.get('asked').name], [false, name]);
    form.set(fieldAt(form), [right]);
    assert.deepEqual([form.errors.size, form.validate()], [0, true], right);
  }
});

test('changes during an action follow as one, and a failure goes back to what the bot has got', async () => {
  const form = new Form([row({ type: 'checkboxes', options: options('x', 'y', 'z') })]);
  const field = fieldAt(form);
  const sent = [];
  const tick = (value) => {
    const before = form.get(field);
    form.set(field, [...before, value]);
    return form.dispatch(field, before, async () => sent.push(form.values().row.a) === 1);
  };
  await Promise.all(['x', 'y', 'z'].map(tick));
  assert.deepEqual([sent, form.get(field)], [[['x'], ['x', 'y', 'z']], ['x']]);
});

test('a menu of actions has a value only in its own action', () => {
  const form = new Form([row({ type: 'overflow', options: options('x') })]);
  form.set(fieldAt(form), ['x']);
  assert.deepEqual([form.values(fieldAt(form)), form.values()], [{ row: { a: ['x'] } }, {}]);
});

test('a run of texts ends at a control and at an attachment, and every part has its own key', () => {
  const [line, button] = [{ type: 'divider' }, row({ type: 'button' })];
  const parts = partsOf([line, line, button, line, { type: 'attachment' }, line, button]);
  assert.deepEqual(parts.map(({ blocks, attachment }) => [blocks.length, !!attachment]), [[2, false], [1, false], [1, false], [1, true], [1, true]]);
  assert.equal(new Set(parts.map(({ key }) => key)).size, parts.length);
});

test('a bot is asked only for the last query, and its late answer to an earlier one is dropped', async () => {
  const asked = [];
  let answerFirst;
  const ask = async (query) => (asked.push(query) === 1 ? new Promise((resolve) => (answerFirst = resolve)) : options(query));
  const suggestions = new Suggestions(2, ask, () => {});
  const [first, ...later] = ['ab', 'a', 'ac', 'acd'].map((query) => suggestions.search(query));
  await Promise.all(later);
  answerFirst(options('ab'));
  await first;
  assert.deepEqual([asked, suggestions.options], [['ab', 'acd'], options('acd')]);
});
