import assert from 'node:assert/strict';
import { test } from 'node:test';
import { optionsIn, readPollCommand } from '../../crates/web-app/page/logic/polls/command.js';
import {
  changedVotes, changesQuestion, changesVotes, NUMBERS, pollOf, pollText, repeatedIn, votersOf, withEarlierNumbers, withoutLostVotes,
  withoutVotes,
} from '../../crates/web-app/page/logic/polls/poll.js';
import { withReaction } from '../../crates/web-app/page/logic/reactions.js';
import { randomTexts } from './random-texts.mjs';

const text = pollText('Lunch?', ['Pizza', 'Sushi']);
const labels = (message) => pollOf(message)?.options.map(({ words }) => words.join(''));

test('the command takes quotes of any kind, or lines', () => {
  for (const typed of ['"Lunch?" "Pizza" "Sushi"', '“Lunch?” ”Pizza", „Sushi“', '"Lunch?"\n"Pizza"\n"Sushi"', 'Lunch?\n- Pizza\n\n2. Sushi']) {
    assert.deepEqual(readPollCommand(typed), { question: 'Lunch?', options: ['Pizza', 'Sushi'], stray: '' }, typed);
  }
  assert.equal(readPollCommand('"Lunch?" "Pizza" "Sushi" anonymous').stray, 'anonymous');
  assert.equal(readPollCommand('"Dune" or not?\nYes\nNo').question, '"Dune" or not?');
  assert.deepEqual(readPollCommand(''), { question: '', options: [], stray: '' });
});

test('a list is no poll without the mark, with a number twice, or with a line after it', () => {
  for (const other of [text.slice(3), '📊 Sales\n1. North\n2. South', text.replace('2', '1'), `${text}\nand more`, pollText('Lunch?', ['Pizza'])]) {
    assert.equal(pollOf({ text: other }), undefined, other);
  }
  assert.deepEqual(labels({ text: text.replaceAll('\ufe0f', '').replace('\n', '\n\n') }), ['Pizza', 'Sushi']);
});

test('variants of a number are one vote, and only a change of a voted option or question is warned of', () => {
  const given = [[NUMBERS[0], 'ana'], ['1\u20e3', 'ana'], ['1\u20e3', 'bia'], [NUMBERS[2], 'bia'], ['👍', 'bia']];
  const entry = given.reduce((before, [emoji, user]) => withReaction(before, emoji, user, true), { text });
  assert.deepEqual(votersOf(entry, NUMBERS[0]), ['ana', 'bia']);
  assert.deepEqual(withoutVotes(entry).reaction_groups.map(({ emoji }) => emoji), ['👍']);
  assert.deepEqual(withoutLostVotes(entry).reaction_groups.map(({ emoji }) => emoji), [NUMBERS[0], '👍']);
  const edits = [pollText('Lunch?', ['Sushi', 'Pizza']), 'never mind', pollText('Lunch today?', ['Pizza', 'Soup'])];
  assert.deepEqual(edits.map((edit) => changesVotes(entry, edit)), [true, true, false]);
  assert.deepEqual(edits.map((edit) => changesQuestion(entry, edit)), [false, true, true]);
  assert.equal(changesQuestion({ text }, edits[2]), false);
});

test('numbers are removed only if they count up from 1, and the options differ without them', () => {
  assert.deepEqual(optionsIn('1. Pizza\n2) 3. March'), ['Pizza', '3. March']);
  for (const lines of [['3. March', '10. March', '17. March'], ['1. March', '2. March'], ['1. May', '8. June'], ['1. May', 'Never'], ['1. May']]) {
    assert.deepEqual(optionsIn(lines.join('\n')), lines);
  }
  assert.equal(repeatedIn(['Pizza', 'Sushi', 'pizza']), 'pizza');
});

test('options keep their votes when others are removed, moved or inserted', () => {
  const entry = withReaction({ text: pollText('Lunch?', ['Pizza', 'Sushi', 'Soup']) }, NUMBERS[1], 'ana', true);
  const renumbered = [['Sushi', 'Soup'], ['Soup', 'Pizza', 'Sushi'], ['Salad', 'Pizza', 'Sushi', 'Soup']].map((options) => pollText('Lunch?', options));
  for (const edit of [entry.text.replace(/\n.*Pizza/, ''), ...renumbered]) {
    const saved = { text: withEarlierNumbers(entry, edit) };
    assert.deepEqual(labels(saved), labels({ text: edit }));
    assert.deepEqual(pollOf(saved).options.filter(({ emoji }) => votersOf(entry, emoji).length).map(({ words }) => words), [['Sushi']]);
    assert.equal(changesVotes(entry, saved.text), false);
  }
});

test('an edit says what becomes of the votes, and a new option does not get those of a removed one', () => {
  const entry = withReaction({ text: pollText('Lunch?', ['Pizza', 'Sushi', 'Soup']) }, NUMBERS[2], 'ana', true);
  assert.deepEqual(changedVotes(entry, entry.text.replace('Soup', 'Stew')), [{ from: 'Soup', to: 'Stew' }]);
  assert.deepEqual(changedVotes(entry, text), [{ from: 'Soup', to: undefined }]);
  const shortened = { ...entry, text };
  const added = pollText('Lunch?', ['Pizza', 'Sushi', 'Salad']);
  assert.deepEqual(changedVotes(shortened, added), [{ from: undefined, to: 'Salad' }]);
  assert.equal(withEarlierNumbers(shortened, added), added.replace(NUMBERS[2], NUMBERS[3]));
});

test('whatever the command reads comes back from its text', () => {
  let polls = 0;
  for (const typed of randomTexts(['"', '” “', '\n', ' ', 'a', '- ', '*', '📊', NUMBERS[1], '\ud83d', ','])) {
    const { question, options } = readPollCommand(typed);
    const isPoll = options.length >= 2 && options.length <= 10;
    assert.deepEqual(labels({ text: pollText(question, options) }), isPoll ? options : undefined, JSON.stringify(typed));
    polls += isPoll;
  }
  assert.ok(polls > 100);
});
