/** The modals and Home tabs of bots. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldsOf } from '../../crates/web-app/page/logic/blocks/layout.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';
import { en } from './texts.mjs';

const input = (block_id) => ({ type: 'input', block_id, label: block_id, element: { type: 'text', action_id: 'text' } });
const FIRST = { view: 102, revision: 102, root: 102, trigger: 101, bot: 'ci', title: 'Ticket', submit: 'Send', layout: [input('title')] };
const SECOND = { ...FIRST, view: 105, revision: 105, previous: 102 };
const TYPED = { title: { text: ['secret'] } };

/** A page, and what its chat would answer. */
class Tab {
  views = [];
  state = { state: 'waiting' };
  notices = [];

  static async open(shelf = new Shelf()) {
    const session = await Session.open(shelf);
    const { client } = session;
    const tab = Object.assign(new Tab(), { session, shelf, client, modals: client.modals });
    client.addEventListener('notice', ({ detail }) => tab.notices.push(detail(en)));
    await session.answer('features', { cluster_version: 5 });
    return tab;
  }

  static async withForm() {
    const tab = await Tab.open();
    await tab.runShortcut();
    await tab.serve([FIRST]);
    return tab;
  }

  static async withSubmission() {
    const tab = await Tab.withForm();
    tab.type();
    tab.modals.shown.submit();
    await tab.store(103);
    await tab.serve([{ ...FIRST, submission: 103, waiting: true }]);
    return tab;
  }

  async runShortcut() {
    this.client.interactions.start({ bot: 'ci', label: 'New' }, { kind: 'shortcut' });
    await this.store(101);
    this.session.gateway.tell({ event: 'interaction', interaction: 101, state: 'answered' });
  }

  async store(index) {
    await this.session.answer('deadline', { deadline: 7 });
    return this.session.answer('interact', { event: 'answer', outcome: 'stored', index });
  }

  /** Answers the page's reads for some seconds, without any signal. */
  async serve(views = this.views, state = this.state, seconds = 20) {
    const { session } = this;
    Object.assign(this, { views, state });
    for (let second = 0; second < seconds; second++) {
      while (session.open('interaction_state').length) await session.answer('interaction_state', state);
      while (session.open('views').length) {
        const [{ view }] = session.open('views');
        await session.answer('views', { views: views.filter((one) => !view || one.view === view) });
      }
      await session.wait(1000);
    }
  }

  type() {
    this.modals.shown.form.set(fieldsOf(input('title'))[0], ['secret']);
    this.modals.shown.save();
  }

  get hasText() {
    const { shelf } = this;
    return Array.from(shelf, (_, position) => shelf.getItem(shelf.key(position))).join().includes('secret');
  }
}

test('a modal opens only for an interaction of this tab, even if its signal is lost', async () => {
  const tab = await Tab.open();
  tab.session.gateway.tell({ event: 'view', bot: 'ci', view: 102, trigger: 99 });
  assert.deepEqual(tab.session.open('views'), []);
  await tab.runShortcut();
  await tab.serve([{ ...FIRST, trigger: 99 }], undefined, 3);
  assert.equal(tab.modals.shown, undefined);
  await tab.serve([FIRST]);
  assert.equal(tab.modals.shown.id, 102);
});

test('a form that is left before its submission has been sent is not sent later', async () => {
  const tab = await Tab.withForm();
  tab.type();
  const modal = tab.modals.shown;
  modal.submit();
  tab.modals.leave(FIRST.root);
  await tab.session.answer('deadline', { deadline: 7 });
  assert.deepEqual([tab.session.open('interact'), modal.attempt.state, tab.hasText], [[], 'unsent', true]);
});

test('a refused modal is reported, even if the signal overtakes its trigger', async () => {
  const tab = await Tab.open();
  tab.session.gateway.tell({ event: 'view', bot: 'ci', trigger: 101, problem: 'file_input' });
  assert.deepEqual(tab.notices, []);
  await tab.runShortcut();
  assert.match(tab.notices.join(), /a field for files/);
});

test('what is typed survives an update, a modal above, leaving and a reload', async () => {
  const tab = await Tab.withForm();
  tab.type();
  const updated = { ...FIRST, revision: 104, title: 'Bug', layout: [{ type: 'divider' }, input('title')] };
  await tab.serve([updated, SECOND]);
  tab.modals.leave(102);
  assert.deepEqual([tab.modals.shown, tab.modals.aside.length, tab.session.open('deadline')], [undefined, 1, []]);
  tab.modals.resume(102);
  tab.modals.close(tab.modals.shown, false);
  assert.equal((await tab.store(106)).view, 105);
  assert.equal(tab.modals.shown.content.title, 'Bug');
  const reloaded = await Tab.open(tab.shelf);
  await reloaded.serve([updated]);
  assert.deepEqual(reloaded.modals.shown.form.values(), TYPED);
});

test('leaving an untouched stack closes it, if need be after a reload', async () => {
  const tab = await Tab.withForm();
  await tab.serve([FIRST, SECOND]);
  tab.session.gateway.break();
  tab.modals.leave(102);
  const reloaded = await Tab.open(tab.shelf);
  await reloaded.serve([FIRST, SECOND], undefined, 1);
  const { kind, view, all } = await reloaded.store(106);
  assert.deepEqual([kind, view, all, reloaded.modals.shown, reloaded.modals.aside], ['close', 105, true, undefined, []]);
});

test('leaving the result of a submitted form closes it', async () => {
  const tab = await Tab.withSubmission();
  await tab.serve([{ ...FIRST, revision: 104, submit: undefined, layout: [] }], { state: 'answered' });
  assert.deepEqual([tab.hasText, tab.modals.shown.isUnexplained], [false, false]);
  tab.modals.leave(102);
  assert.deepEqual([(await tab.store(105)).kind, tab.modals.aside], ['close', []]);
});

test('a form is sent once, and only if it is complete', async () => {
  const tab = await Tab.withForm();
  tab.modals.shown.submit();
  assert.deepEqual(tab.session.open('deadline'), []);
  tab.type();
  tab.modals.shown.submit();
  tab.modals.shown.submit();
  assert.deepEqual(JSON.parse((await tab.store(103)).values), TYPED);
  tab.modals.shown.submit();
  assert.deepEqual(tab.session.open('deadline'), []);
});

test('a choice that meets an update is repeated, and a press is not', async () => {
  for (const [isPress, repeats] of [[false, 1], [true, 0]]) {
    const { client, session } = await Tab.open();
    client.interactions.act({ key: 'view', ...FIRST }, { block_id: 'title', action_id: 'text', label: 'Go', values: {}, isPress });
    await session.answer('deadline', { deadline: 7 });
    await session.answer('interact', { event: 'answer', reason: 'view_changed' });
    assert.equal(session.open('deadline').length, repeats);
  }
});

test('errors that come during a reload are shown', async () => {
  const tab = await Tab.open((await Tab.withSubmission()).shelf);
  await tab.serve([FIRST], { state: 'answered', errors: { title: 'Taken', other: 'Closed today' } });
  const { form, strayErrors, isBusy } = tab.modals.shown;
  assert.deepEqual([form.errors.get('title'), strayErrors, isBusy], ['Taken', ['Closed today'], false]);
});

for (const state of [{ state: 'expired' }, { event: 'answer', reason: 'no_such_interaction' }]) {
  test(`an unanswered form waits for the user, and takes a late answer: ${state.state ?? state.reason}`, async () => {
    const tab = await Tab.withSubmission();
    await tab.serve([{ ...FIRST, submission: 103 }], state);
    const modal = tab.modals.shown;
    assert.deepEqual([modal.isUnanswered, modal.form.values(), tab.session.open('deadline')], [true, TYPED, []]);
    await tab.serve([FIRST], { state: 'expired', errors: { title: 'Taken' } }, 40);
    assert.deepEqual([modal.isUnanswered, modal.form.errors.get('title')], [false, 'Taken']);
  });
}

const ENDINGS = {
  accepted: (tab) => tab.serve([], { state: 'answered' }),
  discarded: (tab) => tab.modals.close(tab.modals.shown, false),
  restored: (tab) => tab.session.gateway.tell({ event: 'restored', index: 1 }),
  'logged out': (tab) => tab.client.forget(),
};
for (const [name, end] of Object.entries(ENDINGS)) {
  test(`what was typed is erased: ${name}`, async () => {
    const tab = await Tab.withSubmission();
    assert.ok(tab.hasText);
    await end(tab);
    assert.deepEqual([tab.hasText, tab.modals.shown], [false, undefined]);
  });
}

test('a bot hears of a visit once, and its Home is kept for the next', async () => {
  const tab = await Tab.open();
  const { homes, apps } = tab.client;
  apps.listed = [{ bot: 'ci', usable: true, home: true, hears_opening: true }];
  homes.open('ci', 'home');
  const { kind, tab: opened } = await tab.store(101);
  await tab.serve([{ ...FIRST, home: true }]);
  assert.deepEqual([kind, opened, tab.session.open('deadline')], ['open_home', 'home', []]);
  homes.leave();
  assert.equal(homes.of('ci').content.view, 102);
});
