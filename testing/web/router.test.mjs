/** Where the back key leads, in a browser that only has a history. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Router } from '../../crates/web-app/page/logic/router.js';
import { isTab, placeOfAddress } from '../../crates/web-app/page/route.js';

/** A tab that was opened at an address of the page. As in a browser, a step through its history takes effect later. */
class Tab {
  entries;
  position = 0;
  /** The steps that the page has asked for. */
  steps = [];
  dialogs = [];
  /** The address that the page shows. */
  shown;
  additions = 0;

  constructor(hash, isPhone) {
    this.entries = [{ hash, state: null }];
    this.isPhone = isPhone;
    this.load();
  }

  get entry() {
    return this.entries[this.position];
  }

  /** The addresses that the back key passes, up to the present one. */
  get trail() {
    return this.entries.slice(0, this.position + 1).map(({ hash }) => hash || '#/');
  }

  get openDialogs() {
    return this.dialogs.filter(({ open }) => open);
  }

  load(user = 'lia') {
    const tab = this;
    const entryAt = (url, state) => ({ hash: url === undefined ? this.entry.hash : url.replace('/papo', ''), state: structuredClone(state) });
    const history = {
      get state() {
        return tab.entry.state;
      },
      go: (step) => this.steps.push(step),
      pushState: (state, _, url) => this.add(entryAt(url, state)),
      replaceState: (state, _, url) => Object.assign(this.entry, entryAt(url, state)),
    };
    const location = {
      pathname: '/papo',
      search: '',
      get hash() {
        return tab.entry.hash;
      },
    };
    const show = () => (this.shown = location.hash || '#/');
    this.dialogs = [];
    this.router = new Router({ history, location, isPhone: () => this.isPhone, show });
    this.router.begin(user);
    show();
    this.wait();
  }

  add(entry) {
    this.additions += 1;
    this.position += 1;
    this.entries.splice(this.position, Infinity, entry);
  }

  move(step) {
    this.position += step;
    assert.ok(this.entry, 'the page has left itself');
    this.router.arrive();
  }

  wait() {
    while (this.steps.length) this.move(this.steps.shift());
  }

  visit(...addresses) {
    for (const address of addresses) {
      this.router.open(address);
      this.wait();
    }
  }

  type(hash) {
    if (hash === this.entry.hash) this.entry.state = null;
    else this.add({ hash, state: null });
    this.router.arrive();
  }

  openDialog() {
    const dialog = { open: true, isConnected: true, close: () => (dialog.open = false) };
    this.dialogs.push(dialog);
    this.router.noteDialog(dialog);
  }

  closeDialog() {
    this.openDialogs.at(-1)?.close();
    this.router.noteDialog();
  }

  press(step) {
    this.move(step);
    this.wait();
  }
}

test('on a phone, back passes the thread, its conversation, the tab and Home', () => {
  const tab = new Tab('', true);
  tab.visit('#/novidades', '#/busca', '#/conversas', '#/p/rui', '#/c/a', '#/c/a/t/1', '#/c/b/t/2');
  assert.deepEqual(tab.trail, ['#/', '#/conversas', '#/c/b', '#/c/b/t/2']);
  tab.visit('#/busca', '#/m/x');
  tab.router.replace('#/c/c/t/3');
  assert.deepEqual(tab.trail.slice(3), ['#/c/b/t/2', '#/busca', '#/c/c/t/3'], 'a hit in a thread lies directly on the results');
  tab.router.returnTo('#/busca');
  tab.wait();
  assert.deepEqual(tab.trail.slice(3), ['#/c/b/t/2', '#/busca']);
  assert.deepEqual(new Tab('#/c/a/t/1', true).trail, ['#/', '#/c/a', '#/c/a/t/1']);
});

test('on a wide screen, back and forward pass the conversations, and closing adds nothing', () => {
  const tab = new Tab('#/c/a/t/1', false);
  tab.router.close('#/c/a');
  tab.visit('#/c/b', '#/c/a', '#/c/a/t/2');
  tab.router.close('#/c/a');
  tab.wait();
  assert.deepEqual(tab.trail, ['#/c/a', '#/c/b', '#/c/a']);
  tab.press(-2);
  tab.press(1);
  assert.equal(tab.shown, '#/c/b');
  assert.ok(tab.router.isRevisit);
});

test('a channel that is gone and the finished setup are not opened again', () => {
  const tab = new Tab('', false);
  tab.visit('#/comecar', '#/comecar/convidar');
  tab.router.replace('#/c/a');
  tab.visit('#/c/gone', '#/c/b', '#/c/left', '#/c/left/fixadas');
  tab.router.leave();
  tab.wait();
  assert.deepEqual(tab.trail, ['#/', '#/c/a', '#/c/gone', '#/c/b', '#/']);
  tab.router.isGone = (address) => address === '#/c/gone';
  tab.press(-2);
  assert.equal(tab.shown, '#/c/a');
});

test('a tablet that is turned upright gets the way back of a phone', () => {
  const tab = new Tab('', false);
  tab.visit('#/c/a', '#/c/b', '#/c/a', '#/pessoas', '#/c/a');
  tab.isPhone = true;
  tab.router.begin('lia');
  tab.wait();
  assert.deepEqual(tab.trail, ['#/', '#/pessoas', '#/c/a']);
});

test('a popover keeps the way forward, a link to the shown screen closes dialogs, and a late answer does not', () => {
  const tab = new Tab('#/c/a', false);
  tab.visit('#/c/b');
  tab.press(-1);
  const popover = { open: true, isConnected: true, close: () => (popover.open = false) };
  tab.router.notePopover(popover);
  tab.press(1);
  assert.deepEqual([tab.shown, popover.open], ['#/c/b', false]);
  tab.openDialog();
  tab.visit('#/c/b');
  assert.deepEqual([tab.trail, tab.openDialogs], [['#/c/a', '#/c/b'], []]);
  tab.visit('#/m/x');
  tab.openDialog();
  tab.router.resolveLink('#/c/c');
  tab.wait();
  assert.deepEqual([tab.shown, tab.openDialogs.length], ['#/c/c', 1]);
});

test('the screens of another account are out of reach', async () => {
  const tab = new Tab('', false);
  tab.visit('#/p/rui', '#/c/a');
  tab.load('eva');
  assert.deepEqual(tab.trail, ['#/c/a']);
  tab.press(1);
  assert.deepEqual(tab.trail, ['#/c/a']);
  tab.visit('#/c/b');
  const forgotten = tab.router.forget();
  tab.wait();
  await forgotten;
  tab.press(1);
  assert.deepEqual(tab.trail, ['#/']);
});

const ADDRESSES = ['#/', '#/conversas', '#/novidades', '#/busca', '#/salvas', '#/canais', '#/administracao', '#/administracao/pessoas', '#/c/a', '#/c/b',
  '#/p/rui', '#/c/a/t/1', '#/c/a/t/2', '#/c/b/fixadas', '#/novidades/c/a', '#/novidades/c/a/t/1', '#/salvas/p/rui', '#/m/x'];

/** Between Home and the shown screen, a phone has at most one tab, and one conversation on each side of a search. */
function checkPhone(trail) {
  assert.equal(trail[0], '#/');
  assert.ok(trail.slice(2).every((address) => !isTab(address) || address === '#/busca'));
  const sides = trail.join(' ').split('#/busca');
  assert.ok(sides.length <= 2);
  for (const side of sides) {
    const places = side.split(' ').flatMap((address) => placeOfAddress(address) ?? []);
    assert.ok(places.length < 2 || (places.length === 2 && places[0].id === places[1].id && !places[0].panel && places[1].panel));
  }
}

test('after any way through the page, each press of back closes one thing, and none adds to the history', () => {
  for (let first = 1; first <= 300; first++) {
    let seed = first;
    const pick = (list) => list[(seed = (seed * 48271) % 2147483647) % list.length];
    const tab = new Tab(pick(ADDRESSES), first % 3 > 0);
    const arrive = (go) => {
      const address = pick(ADDRESSES);
      go(address);
      tab.wait();
      assert.equal(tab.shown, address, `seed ${first}`);
    };
    const goBack = (go) => {
      const { additions } = tab;
      go();
      tab.wait();
      assert.equal(tab.additions, additions, `seed ${first}`);
    };
    const actions = [
      () => arrive((address) => tab.router.open(address)),
      () => arrive((address) => tab.router.replace(address)),
      () => arrive((address) => tab.type(address)),
      () => arrive((address) => {
        // The step back for the dialog is still under way.
        tab.closeDialog();
        tab.router.open(address);
      }),
      () => arrive((address) => {
        tab.closeDialog();
        tab.type(address);
      }),
      () => tab.openDialog(),
      () => {
        tab.closeDialog();
        tab.openDialog();
      },
      () => goBack(() => tab.closeDialog()),
      () => goBack(() => tab.router.close(pick(['#/', '#/c/a', '#/novidades']))),
      () => goBack(() => tab.position > 0 && tab.move(-1)),
      () => tab.entries[tab.position + 1] && tab.move(1),
      () => tab.router.leave(),
      () => tab.load(),
    ];
    for (let step = 0; step < 60; step++) {
      pick(actions)();
      tab.wait();
      const screens = tab.trail.slice(0, tab.trail.length - tab.openDialogs.length);
      assert.equal(tab.shown, screens.at(-1), `seed ${first}`);
      assert.ok(screens.every((address, position) => address !== screens[position - 1]), `seed ${first}: ${screens}`);
      if (tab.isPhone) checkPhone(screens);
    }
    while (tab.position > 0) {
      const dialogs = tab.openDialogs.length;
      const expected = tab.trail.at(-2);
      goBack(() => tab.move(-1));
      assert.equal(tab.shown, expected, `seed ${first}`);
      assert.equal(tab.openDialogs.length, Math.max(0, dialogs - 1), `seed ${first}`);
    }
  }
});
