/** Creating and editing a poll. */
import { button, h } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { flawOf, withoutControls } from '../../logic/outgoing.js';
import { optionsIn, readPollCommand } from '../../logic/polls/command.js';
import { changedVotes, changesQuestion, NUMBERS, pollText, repeatedIn, typedOptions } from '../../logic/polls/poll.js';
import { confirm, openDialog } from '../../parts/dialog.js';
import { field, form } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';

/** Sends a text, and returns whether it did. @typedef {(text: string) => Promise<boolean>} Post */

const texts = t.polls;

/** Throws what the user must correct. @param {string} question @param {string[]} options @returns {string} */
function checkedText(question, options) {
  if (!question) throw complaint(texts.needsQuestion);
  if (options.length < 2 || options.length > NUMBERS.length) throw complaint(texts.needsOptions);
  const repeated = repeatedIn(options);
  if (repeated) throw complaint(texts.repeated(repeated));
  const text = withoutControls(pollText(question, options));
  const flaw = flawOf(text);
  if (flaw && 'excess' in flaw) throw complaint(t.writing.tooLong(flaw.excess));
  return text;
}

/** Posts what follows `/poll`. A form asks for what is missing. @param {string} typed @param {Post} post @returns {Promise<boolean>} whether it was posted */
export async function createPoll(typed, post) {
  const { question, options, stray } = readPollCommand(typed);
  if (stray) throw complaint(texts.stray(stray));
  if (options.length > 1) return post(checkedText(question, options));

  const asked = h('input', { name: 'question', value: question, required: true, dir: 'auto', autocomplete: 'off', autofocus: !question });
  const offered = h('textarea', { name: 'options', class: 'lines-input', value: options.join('\n'), required: true, rows: 5, dir: 'auto', autofocus: !!question });
  const submit = async () => {
    if (await post(checkedText(asked.value.trim(), optionsIn(offered.value)))) dialog.close('done');
  };
  const dialog = openDialog({ title: texts.create, kind: 'small' }, form(submit, field(texts.question, asked), field(texts.options, offered, texts.hint),
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), h('button', { class: 'primary' }, t.composer.send))));
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'done')));
}

/** @param {{from?: string, to?: string}} change @returns {string} */
function describeChange({ from, to }) {
  if (to === undefined) return texts.votesLost(isolate(from ?? ''));
  return from === undefined ? texts.votesInherited(isolate(to)) : texts.votesMoved(isolate(from), isolate(to));
}

/**
 * Asks before an edit ends a poll, or gives votes another meaning. Throws if it makes two options equal.
 * @param {import('../../logic/entry.js').Entry} entry @param {string} text @returns {Promise<boolean>}
 */
export async function confirmPollEdit(entry, text) {
  const before = [...typedOptions(entry.text).values()];
  const after = [...typedOptions(text).values()];
  const repeated = repeatedIn(after);
  if (repeated && !repeatedIn(before)) throw complaint(texts.repeated(repeated));
  if (before.length && !after.length) return confirm({ title: texts.endTitle, text: texts.endText, action: t.save });
  const changes = changedVotes(entry, text).map(describeChange);
  if (changes.length && changesQuestion(entry, text)) changes.push(texts.questionText);
  if (changes.length) return confirm({ title: texts.editTitle, text: changes.join(' '), action: t.save });
  return !changesQuestion(entry, text) || confirm({ title: texts.questionTitle, text: texts.questionText, action: t.save });
}
