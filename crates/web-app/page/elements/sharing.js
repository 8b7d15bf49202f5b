/** Links for other people. A loopback address leads each computer to itself, so there the page first says how to let others in. */
import { h, icon, iconButton, redraw } from '../dom.js';
import { addressForOthers, isLoopback, isRefusedName } from '../logic/addresses.js';
import { field } from '../parts/forms.js';
import { showNotice } from '../parts/notice.js';
import { addressOfInvitation, addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { copyField, copyText } from './copy.js';
import { commandHint } from './entrance.js';

export const sharing = {
  /** The command that lets other computers in, if the gateway knows one. */
  command: '',
  /** What the user has typed as this computer's address. */
  typed: '',
  /** The names under which the gateway answers, if it limits them. @type {string[] | undefined} */
  allowedNames: undefined,
};

/** The page's address for other people, if one is known. @returns {string | undefined} */
const reachableAddress = () => (isLoopback(location.hostname) ? addressForOthers(sharing.typed, addressOfPage()) : addressOfPage());

/** @param {string} command @returns {HTMLElement} */
function commandBox(command) {
  // Otherwise lines would break between the dashes of a flag.
  const words = command.split(' ').flatMap((word, index) => [index ? ' ' : '', h('span', null, word)]);
  const code = h('code', { class: 'share-command' }, words);
  const copy = async () => {
    getSelection()?.selectAllChildren(code);
    showNotice((await copyText(command)) ? t.team.copy.done : t.team.copy.failed);
  };
  return h('div', { class: 'command-box' }, code, iconButton('copy', t.setup.sharing.copyCommand, copy, { name: 'copy-command' }));
}

/** Warns of a typed name that would give a dead link. @returns {HTMLElement | false} */
function nameWarning() {
  const address = reachableAddress();
  if (!address || !isRefusedName(address, sharing.allowedNames)) return false;
  return h('div', { class: 'warning refused-name' }, icon('alert'), commandHint(t.setup.sharing.refusedName(address)));
}

/** Says how to let others in, and asks for the address that they will use. @param {() => void} changed @returns {HTMLElement | false} */
export function loopbackNotice(changed) {
  if (!isLoopback(location.hostname)) return false;
  const texts = t.setup.sharing;
  const warning = h('div', { role: 'status' }, nameWarning());
  const oninput = () => {
    sharing.typed = host.value;
    redraw(warning, nameWarning());
    changed();
  };
  const host = h('input', {
    name: 'host', value: sharing.typed, placeholder: texts.example, autocomplete: 'off', autocapitalize: 'none', spellcheck: false, oninput,
  });
  const hint = h('span', null, [...commandHint(texts.hostHint).childNodes]);
  const opening = h('div', { class: 'field' },
    h('p', null, sharing.command ? texts.restart : texts.listen),
    sharing.command ? commandBox(sharing.command) : commandHint(texts.howToListen),
    h('p', { class: 'hint' }, texts.reach(location.hostname)));
  const steps = [opening, field(texts.host, host, hint)];
  const items = steps.map((step, index) => h('li', null, h('span', { class: 'mark', 'aria-hidden': 'true' }, String(index + 1)), step));
  return h('div', { class: 'loopback' }, h('p', { class: 'hint' }, texts.twoSteps), h('ol', null, items), warning);
}

/**
 * An invitation to pass on, or else the page's address. While it would work only on this computer, it is folded away.
 * @param {string} name of the input @param {string} label @param {string} [invitation] @returns {HTMLElement}
 */
export function linkField(name, label, invitation) {
  const own = invitation ? addressOfInvitation(invitation) : addressOfPage();
  const address = reachableAddress();
  if (address) return copyField(name, label, address + own.slice(addressOfPage().length));
  const folded = h('details', { class: 'local-link' }, h('summary', null, t.setup.sharing.localLink), copyField(name, label, own));
  folded.dataset.identity = own;
  return folded;
}

/** The same, below the notice that it may need. @param {string} name @param {string} label @param {string} [invitation] @returns {HTMLElement} */
export function sharedLink(name, label, invitation) {
  const link = h('div');
  const draw = () => redraw(link, linkField(name, label, invitation));
  draw();
  return h('div', { class: 'shared-link' }, loopbackNotice(draw), link);
}
