import { h, icon, iconButton } from '../dom.js';
import { isDrawing, isPicture, MOST_PIXELS, pixelsOf } from '../logic/files/display.js';
import { isolate } from '../logic/names.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { downloadLink, findObstacle } from './download.js';
import { setText } from './page.js';
import { drawing, picture } from './picture.js';

const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });
/** How far a finger must move sideways to turn to another picture, in pixels. */
const SWIPE = 50;

/** Shows a picture large, and leads to the others of its timeline. @param {import('./gallery.js').Gallery} gallery @returns {void} */
export function openViewer(gallery) {
  let isSearching = false;
  const stage = h('div', { class: 'stage', role: 'group', tabIndex: 0, autofocus: true, onclick: () => setZoom(!isZoomed()) });
  const facts = h('p', { class: 'hint', role: 'status' });
  const zoom = iconButton('search', t.files.zoom, () => setZoom(!isZoomed()));
  const download = h('a', { class: 'download' }, icon('download'), t.files.download);
  const previous = iconButton('back', t.files.previous, () => step(-1), { name: 'previous', 'data-repeats': '' });
  const next = iconButton('forward', t.files.next, () => step(1), { name: 'next', 'data-repeats': '' });
  const dialog = openDialog({ title: gallery.file.name, kind: 'viewer' }, stage, h('div', { class: 'tools' }, previous, next, facts, zoom, download));
  const signal = gallery.watch(dialog, drawTools);
  const isZoomed = () => stage.classList.contains('zoomed');

  /** @param {boolean} isOn */
  function setZoom(isOn) {
    stage.classList.toggle('zoomed', isOn);
    zoom.setAttribute('aria-pressed', String(isOn));
    // A long screenshot is read from its top.
    const { width = 0, height = 0 } = gallery.file;
    stage.scrollTo((stage.scrollWidth - stage.clientWidth) / 2, height > 2 * width ? 0 : (stage.scrollHeight - stage.clientHeight) / 2);
  }

  /** @param {number} by */
  async function step(by) {
    if (isSearching) return;
    if (!gallery.neighbour(by) && gallery.continues(by)) {
      isSearching = true;
      drawTools();
      await gallery.search(by, signal).then(
        () => !signal.aborted && !gallery.neighbour(by) && gallery.continues(by) && gallery.client?.notice((t) => t.viewing.noneNearby),
        (failure) => gallery.client?.notice((t) => t.errorText(failure)));
      isSearching = false;
    }
    const file = gallery.neighbour(by);
    if (file) show(file);
    else drawTools();
  }

  /** @param {import('../logic/files/display.js').FileInfo} file */
  function show(file) {
    const { id, name, thumbnail } = gallery.file = file;
    dialog.querySelector('h2')?.replaceChildren(name);
    stage.setAttribute('aria-label', name);
    const whole = isDrawing(file) ? drawing(file, signal) : isPicture(file) && pixelsOf(file) <= MOST_PIXELS && picture(id, name, MOST_PIXELS);
    const instead = h('p', { class: 'hint instead' }, t.files.notShown);
    if (whole) whole.addEventListener('error', async () => instead.replaceChildren(await findObstacle(file, t.files.notLoaded) ?? t.files.notShown));
    // The thumbnail is there at once, and stays if the picture itself cannot be shown.
    stage.replaceChildren(whole || '', thumbnail ? picture(thumbnail, name) : '', h('p', { class: 'hint loading' }, t.loading), instead);
    Object.assign(download, downloadLink(file));
    setZoom(false);
    drawTools();
  }

  function drawTools() {
    const { file: { size, width, height }, place: { pictures, at }, entry, client } = gallery;
    const ends = [-1, 1].map((by) => !gallery.neighbour(by) && !gallery.continues(by));
    // A button that is really disabled would lose the focus, and with it the arrow keys.
    [previous.ariaDisabled, next.ariaDisabled] = ends.map(String);
    previous.hidden = next.hidden = ends.every(Boolean);
    const isCounted = pictures.length > 1 && !gallery.continues(-1) && !gallery.continues(1);
    setText(facts, isSearching ? t.loading : [
      isCounted && t.files.position(at + 1, pictures.length),
      entry && `${isolate(client?.people.markedAuthor(entry) ?? '')}, ${moment.format(new Date(entry.timestamp))}`,
      width && `${width} × ${height}`, t.files.size(size),
    ].filter(Boolean).join(' · '));
  }

  // In the actual size, the arrows and a finger scroll.
  dialog.addEventListener('keydown', ({ key, altKey }) => {
    if (!isZoomed() && !altKey && (key === 'ArrowLeft' || key === 'ArrowRight')) step(key === 'ArrowLeft' ? -1 : 1);
  });
  watchSwipes(stage, isZoomed, step);
  show(gallery.file);
}

/** @param {HTMLElement} element @param {() => boolean} scrolls @param {(by: number) => unknown} turn gets 1 for a swipe to the left @returns {void} */
function watchSwipes(element, scrolls, turn) {
  /** @type {Touch | undefined} */
  let start;
  element.addEventListener('touchstart', ({ touches }) => {
    // Two fingers enlarge the page, and one then moves it.
    start = touches.length === 1 && (visualViewport?.scale ?? 1) < 1.05 && !scrolls() ? touches[0] : undefined;
  });
  // The browser would take a swipe for its back key.
  element.addEventListener('touchmove', (event) => start && event.preventDefault(), { passive: false });
  element.addEventListener('touchend', ({ changedTouches: [end] }) => {
    if (!start) return;
    const [left, up] = [start.clientX - end.clientX, start.clientY - end.clientY];
    if (Math.abs(left) > Math.max(SWIPE, Math.abs(up))) turn(Math.sign(left));
  });
}
