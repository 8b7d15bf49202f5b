import { button, h, icon, iconButton } from '../dom.js';
import { addressOfFile, losses } from '../files.js';
import { later } from '../later.js';
import { boxOf, extensionOf, inlineId, isPicture, isViewable, isVoiceMessage, playerFor } from '../logic/files/display.js';
import { mayBeText } from '../logic/files/text.js';
import { t } from '../settings.js';
import { downloadLink, findObstacle } from './download.js';
import { Gallery } from './gallery.js';
import { picture } from './picture.js';
import { watchSound } from './playback.js';
import { TextExcerpt } from './text-excerpt.js';

/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */

/** A message with more files than the first number shows only the second number, until it is unfolded. */
const [MOST_UNFOLDED, FOLDED] = [6, 4];
/** A message with more text files than this shows the first lines of none. */
const MOST_EXCERPTS = 3;

/** The player that was started last, until it pauses. @type {{id: string, element: HTMLElement} | undefined} */
let playing;

/** The files of a message. The element is built only once it is on the page, and kept when its row is drawn again, so that a video plays on. */
class Attachments extends HTMLElement {
  /** Players fetch nothing until they are in sight. @type {IntersectionObserver | undefined} */
  #sight;
  #files;
  #canRemove;
  #lost;
  /** The chat announces no loss, so a message that is already shown learns of it from a request. */
  #hearLoss = (/** @type {Event} */ event) => {
    const id = /** @type {CustomEvent<string>} */ (event).detail;
    if (this.#lost.has(id) || !this.#files.some((file) => file.id === id || file.thumbnail === id)) return;
    this.#lost.add(id);
    if (this.contains(document.activeElement)) /** @type {HTMLElement | null} */ (this.closest('.message'))?.focus();
    this.#build();
    this.#watchPlayers();
  };

  /** @param {FileInfo[]} files @param {boolean} canRemove @param {string[]} lost */
  constructor(files, canRemove, lost) {
    super();
    this.#files = files;
    this.#canRemove = canRemove;
    this.#lost = new Set(lost);
  }

  connectedCallback() {
    if (!this.firstChild) this.#build();
    this.#watchPlayers();
    losses.addEventListener('lost', this.#hearLoss);
  }

  disconnectedCallback() {
    this.#sight?.disconnect();
    losses.removeEventListener('lost', this.#hearLoss);
  }

  #watchPlayers() {
    for (const player of this.querySelectorAll('[preload=none]')) {
      this.#sight ??= new IntersectionObserver((changes) => {
        for (const { target, isIntersecting } of changes) if (isIntersecting) target.setAttribute('preload', 'metadata');
      });
      this.#sight.observe(player);
    }
  }

  #build() {
    const files = this.#files.map((file) => (this.#lost.has(file.thumbnail ?? '') ? { ...file, thumbnail: undefined } : file));
    const isTile = (/** @type {FileInfo} */ file) => inlineId(file) && !this.#lost.has(file.id);
    const pictures = files.filter(isTile).map((file, _, { length }) =>
      h('div', { class: 'tile' }, drawPicture(file, length === 1, () => this.#open(file)), this.#drawRemove(file)));
    const others = files.filter((file) => !isTile(file)).map((file) => h('div', { class: 'file-row' }, this.#drawOther(file), this.#drawRemove(file)));
    this.classList.toggle('brief', this.#files.filter(mayBeText).length > MOST_EXCERPTS);
    this.replaceChildren(pictures.length ? h('div', { class: 'pictures' }, pictures) : '', ...others,
      this.#files.length > MOST_UNFOLDED ? drawFold([...pictures, ...others]) : '');
  }

  /** @param {FileInfo} file */
  #open(file) {
    (isViewable(file) ? later.openViewer : later.openTextViewer)(new Gallery(this, this.#files, file));
  }

  /** @param {FileInfo} file @returns {HTMLElement} */
  #drawOther(file) {
    if (this.#lost.has(file.id)) return drawLost(file);
    const kind = playerFor(file);
    if (kind) return this.#runningPlayer(file) ?? drawPlayer(file, kind);
    const open = () => this.#open(file);
    const excerpt = !isViewable(file) && mayBeText(file) && new TextExcerpt(file, open);
    return h('div', { class: 'file-box' }, drawCard(file), (excerpt || isViewable(file)) && iconButton('eye', t.viewing.view(file.name), open, { name: 'view' }), excerpt);
  }

  /** A message gets a new element when its files or the user's rights change, and that takes over what plays. @param {FileInfo} file */
  #runningPlayer({ id }) {
    if (playing?.id !== id) return undefined;
    const { element } = playing;
    return !element.isConnected || element.closest('.message') === this.closest('.message') ? element : undefined;
  }

  /** `MessageActions` handles the press. @param {FileInfo} file */
  #drawRemove({ id, name }) {
    return this.#canRemove && iconButton('trash', t.files.remove(name), null, { tabIndex: -1, 'data-action': 'detach', 'data-file': id });
  }
}

customElements.define('papo-attachments', Attachments);

/** @param {FileInfo[] | undefined} files @param {{canRemove?: boolean, lost?: string[]}} [options] @returns {HTMLElement | undefined} */
export function drawAttachments(files, { canRemove = false, lost = [] } = {}) {
  if (!files?.length) return undefined;
  const element = new Attachments(files, canRemove, lost);
  element.dataset.identity = [canRemove, ...files.map(({ id }) => id), ...lost].join();
  return element;
}

/** Hides all files but the first ones. @param {HTMLElement[]} files @returns {HTMLElement} the button that shows them */
function drawFold(files) {
  const control = button('', () => unfold(control.ariaExpanded !== 'true'), 'link', { name: 'all-files' });
  const unfold = (/** @type {boolean} */ isOpen) => {
    for (const file of files.slice(FOLDED)) file.hidden = !isOpen;
    Object.assign(control, { ariaExpanded: String(isOpen), textContent: isOpen ? t.viewing.fewerFiles : t.viewing.allFiles(files.length) });
  };
  unfold(false);
  return control;
}

/** @param {FileInfo} file @param {boolean} isAlone @param {() => void} open @returns {HTMLElement} */
function drawPicture(file, isAlone, open) {
  const { name } = file;
  const instead = h('span', { class: 'instead' }, icon('picture'), h('span', { class: 'name', dir: 'auto' }, name));
  const id = inlineId(file) ?? '';
  const image = picture(id, '');
  image.addEventListener('error', async () => {
    const isOffline = await findObstacle({ ...file, id }, t.files.stalled) === t.files.stalled;
    // The button's text must stay within its label, so the style sheet shows this.
    instead.dataset.why = isOffline ? t.files.stalled : '';
  });
  const frame = button([image, instead], open, 'frame', { title: name, 'aria-label': t.files.open(name) });
  const { width, height, isCut = false } = boxOf(file, isAlone);
  frame.classList.toggle('cut', isCut);
  frame.classList.toggle('small', width < 80);
  Object.assign(frame.style, { width: `${width}px`, aspectRatio: `${width} / ${height}` });
  return frame;
}

/** A link that downloads a file. The extension is said apart, since a long name could hide it. @param {FileInfo} file @returns {HTMLElement} */
function drawCard(file) {
  const { name, size } = file;
  const facts = [extensionOf(name).slice(1).toUpperCase(), t.files.size(size)].filter(Boolean).join(' · ');
  return h('a', { class: 'file', ...downloadLink(file), title: t.files.downloadNamed(name) },
    h('span', { class: 'kind' }, icon(isPicture(file) || isViewable(file) ? 'picture' : 'file')),
    h('span', { class: 'lines' }, h('span', { class: 'name', dir: 'auto' }, name), h('span', { class: 'hint' }, facts)),
    icon('download'));
}

/** Its name and its format are the page's own, and say nothing to a listener. @param {FileInfo} file @returns {HTMLElement} */
function drawVoiceCard(file) {
  return h('a', { class: 'file', ...downloadLink(file), title: t.files.downloadNamed(file.name) },
    h('span', { class: 'kind' }, icon('microphone')),
    h('span', { class: 'lines' }, h('span', { class: 'name' }, t.voice.name)),
    icon('download'));
}

/** A thumbnail that is left helps to find the picture elsewhere. @param {FileInfo} file @returns {HTMLElement} */
function drawLost({ name, thumbnail }) {
  return h('div', { class: 'file-box' }, h('div', { class: 'file lost', title: name },
    h('span', { class: 'kind' }, icon('file'), thumbnail && picture(thumbnail, '')),
    h('span', { class: 'lines' }, h('span', { class: 'name', dir: 'auto' }, name), h('span', { class: 'hint' }, t.files.lost)),
    icon('alert')));
}

/** @param {FileInfo} file @param {'audio' | 'video'} kind @returns {HTMLElement} */
function drawPlayer(file, kind) {
  const isVoice = kind === 'audio' && isVoiceMessage(file);
  const hint = h('p', { class: 'hint' });
  const player = h(kind, {
    controls: true, preload: 'none', playsInline: true, 'aria-label': isVoice ? t.voice.name : file.name,
    onerror: async () => {
      hint.textContent = t.loading;
      element.classList.add('failed');
      hint.textContent = await findObstacle(file, t.files.notLoaded) ?? t.files.notPlayed;
    },
    onloadedmetadata: () => element.classList.remove('failed'),
    onplay: () => (playing = { id: file.id, element }),
    onpause: () => {
      if (playing?.element === element) playing = undefined;
    },
  });
  if (kind === 'audio') watchSound(player, file.size);
  player.src = addressOfFile(file.id);
  const card = isVoice ? drawVoiceCard(file) : drawCard(file);
  const element = h('div', { class: `player ${kind}` }, h('div', { class: 'stage' }, player, hint), card);
  return element;
}
