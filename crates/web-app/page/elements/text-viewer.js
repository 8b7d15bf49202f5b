import { button, h, icon, iconButton } from '../dom.js';
import { fetchStart } from '../files.js';
import { decodeText, linesIn, VIEWER_BYTES } from '../logic/files/text.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { copyText } from './copy.js';
import { downloadLink, whyNotFetched } from './download.js';

/** Shows a file as plain text, whatever its name says. @param {import('./gallery.js').Gallery} gallery @returns {void} */
export function openTextViewer(gallery) {
  const { file } = gallery;
  const isCut = file.size > VIEWER_BYTES;
  const text = h('pre', { class: 'wrapped', translate: false });
  const stage = h('div', { class: 'stage document', role: 'group', 'aria-label': file.name, tabIndex: 0, autofocus: true });
  const facts = h('p', { class: 'hint', role: 'status' });
  const wrap = iconButton('wrap', t.viewing.wrap, () => void (wrap.ariaPressed = String(text.classList.toggle('wrapped'))), { name: 'wrap', 'aria-pressed': 'true' });
  const copy = iconButton('copy', isCut ? t.viewing.copyPart : t.viewing.copy, copyAll, { name: 'copy', disabled: true });
  const dialog = openDialog({ title: file.name, kind: 'viewer' }, stage,
    h('div', { class: 'tools' }, facts, wrap, copy, h('a', { class: 'download', ...downloadLink(file) }, icon('download'), t.files.download)));
  const signal = gallery.watch(dialog);
  const say = (/** @type {import('../dom.js').Child[]} */ ...words) => stage.replaceChildren(h('p', { class: 'hint', role: 'status' }, words));
  dialog.addEventListener('keydown', (event) => {
    if (event.key !== 'a' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    getSelection()?.selectAllChildren(text);
  });
  load();

  async function load() {
    say(t.loading);
    stage.focus();
    try {
      const bytes = await fetchStart(file.id, VIEWER_BYTES, signal);
      if (!bytes) return say(t.viewing.gone);
      const decoded = decodeText(bytes, isCut);
      if (decoded === null) return say(t.viewing.notText);
      text.textContent = decoded;
      stage.replaceChildren(text);
      const size = t.files.size(file.size);
      facts.textContent = isCut ? t.viewing.cut(t.files.size(VIEWER_BYTES), size) : `${t.viewing.lines(linesIn(decoded))} · ${size}`;
      copy.disabled = false;
    } catch (error) {
      say(whyNotFetched(error), h('br'), button(t.retry, load, 'link'));
    }
  }

  async function copyAll() {
    const isCopied = await copyText(text.textContent);
    gallery.client?.notice((t) => t.team.copy[isCopied ? 'done' : 'failed']);
  }
}
