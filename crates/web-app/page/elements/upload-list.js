import { chooseFiles } from '../choose-files.js';
import { button, h, icon, iconButton, isTouch } from '../dom.js';
import { inlineId } from '../logic/files/display.js';
import { lengthText } from '../logic/files/recording.js';
import { isWithheld } from '../logic/files/uploads.js';
import { t } from '../settings.js';
import { setText } from './page.js';
import { picture } from './picture.js';
import { watchSound } from './playback.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/files/uploads.js').Upload} Upload */

/** One upload: its preview, how far it is, and what the user can do about it. */
class Tile {
  #symbol = h('span', { class: 'kind' }, icon('file'));
  #name = h('span', { class: 'name', dir: 'auto' });
  #state = h('span', { class: 'hint' });
  #progress = h('progress', { max: 1 });
  #fix = button('', () => this.#repair(), 'link');
  #remove;
  /** What the preview shows: bytes on this device, or a file's id. @type {Blob | string | undefined} */
  #shown;
  /** The address of a voice message's bytes, once they have a player. */
  #soundAddress = '';
  #client;

  /** @param {Client} client @param {Upload} upload @param {(upload: Upload) => void} remove */
  constructor(client, upload, remove) {
    this.#client = client;
    this.upload = upload;
    this.#remove = iconButton(upload.seconds ? 'trash' : 'close', '', null, {
      // This button appears where Stop was, so a double click there would discard the recording.
      onclick: (/** @type {MouseEvent} */ { detail }) => (!upload.seconds || detail < 2) && remove(this.upload),
    });
    if (upload.seconds) this.#symbol.replaceChildren(icon('microphone'));
    this.element = h('li', { class: 'upload' }, this.#symbol, h('span', { class: 'lines' }, this.#name, this.#state, this.#fix, this.#progress), this.#remove);
  }

  /** @param {Upload} upload */
  update(upload) {
    this.upload = upload;
    const { uploads } = this.#client;
    const { name, size, info, seconds } = upload;
    const [job, failure] = [uploads.jobOf(upload), uploads.failureOf(upload)];
    this.element.dataset.state = failure ? 'failed' : info || isWithheld(upload) ? 'complete' : 'running';
    setText(this.#name, seconds ? t.voice.name : name);
    setText(this.#state, failure ? t.files.why(failure) ?? t.errorText(failure) : this.#describe());
    this.#name.title = this.#progress.ariaLabel = name;
    this.#remove.title = this.#remove.ariaLabel = seconds ? t.voice.discard : t.files.remove(name);
    this.#progress.hidden = this.element.dataset.state !== 'running' || (this.#isOffline && !job?.transfer.sent);
    this.#progress.value = (job?.transfer.sent ?? 0) / (size || 1);
    this.#fix.hidden = !failure || failure.reason === 'file_too_large' || (!!seconds && this.#needsFile);
    setText(this.#fix, this.#needsFile ? t.files.chooseAgain : failure?.reason === 'location' ? t.files.anyway : t.retry);
    if (seconds) this.#addPlayer(uploads.previewOf(upload));
    else this.#preview(uploads.previewOf(upload) ?? (info && inlineId(info)));
  }

  remove() {
    this.element.remove();
    URL.revokeObjectURL(this.#soundAddress);
  }

  /** The download saves a recording that this browser cannot play, or that the chat refuses. @param {Blob | undefined} sound */
  #addPlayer(sound) {
    if (!sound || this.#soundAddress) return;
    this.#soundAddress = URL.createObjectURL(sound);
    const player = h('audio', { controls: true, preload: 'metadata', src: this.#soundAddress, 'aria-label': t.voice.name });
    watchSound(player, sound.size);
    const link = { href: this.#soundAddress, download: this.upload.name, title: t.files.download, 'aria-label': t.files.download };
    this.#remove.before(h('span', { class: 'sound' }, player, h('a', { class: 'icon-button', ...link }, icon('download'))));
  }

  get #needsFile() {
    return !this.#client.uploads.hasBytes(this.upload);
  }

  /** @returns {string} */
  #describe() {
    const { size, info, location = 'none' } = this.upload;
    const job = this.#client.uploads.jobOf(this.upload);
    const state = info ? t.files.size(size) : this.#describeProgress();
    const saysLocation = location !== 'none' && (info || this.#isOffline);
    const mustStay = !info && job && (job.isRefused || this.#client.drawer.hasUnsavedText);
    return [state, saysLocation && t.files.location[location], mustStay && t.files.stayOpen].filter(Boolean).join(' · ');
  }

  get #isOffline() {
    return this.#client.connection.state !== 'online';
  }

  /** @returns {string} */
  #describeProgress() {
    if (isWithheld(this.upload)) return `${lengthText(this.upload.seconds ?? 0)} · ${t.voice.unsent}`;
    const job = this.#client.uploads.jobOf(this.upload);
    if (!job) return this.#isOffline ? t.files.stalled : t.files.elsewhere;
    const { file, stage, transfer: { sent, isStalled } } = job;
    if (file) return t.files.preparing;
    if (isStalled || this.#isOffline) return t.files.stalled;
    return stage === 'sending' ? t.files.progress(sent, this.upload.size) : t.files.queued;
  }

  /** @param {Blob | string | undefined} source */
  #preview(source) {
    // The device's copy takes the place of the same picture.
    const isCopy = source instanceof Blob && this.#shown instanceof Blob && source.size === this.#shown.size;
    if (source === this.#shown || isCopy) return;
    this.#shown = source;
    const release = () => URL.revokeObjectURL(image?.src ?? '');
    /** @type {HTMLImageElement | undefined} */
    const image = source instanceof Blob ? h('img', { alt: '', draggable: false, onload: release, onerror: release, src: URL.createObjectURL(source) })
      : source ? picture(source, '') : undefined;
    this.#symbol.replaceChildren(icon(image ? 'picture' : 'file'), image ?? '');
  }

  /** @returns {Promise<void>} */
  async #repair() {
    const { uploads } = this.#client;
    // The pressed button is about to go.
    this.#remove.focus();
    if (!this.#needsFile) return uploads.retry(this.upload);
    const [file] = await chooseFiles();
    if (file && uploads.get(this.upload.key)) uploads.replace(this.upload, file);
  }
}

/** The files of a draft, or of a message that waits for them. */
export class UploadList extends View {
  /** @type {Map<string, Tile>} */
  #tiles = new Map();
  #list = h('ul', { 'aria-label': t.files.attached, 'aria-live': 'off' });
  #progressed = () => this.update();
  #listed;
  #remove;

  /** @param {Client} client @param {() => Upload[]} listed @param {(upload: Upload) => void} remove */
  constructor(client, listed, remove) {
    super();
    this.client = client;
    this.#listed = listed;
    this.#remove = (/** @type {Upload} */ upload) => {
      const field = this.closest('.pane')?.querySelector('papo-composer textarea');
      remove(upload);
      if (field instanceof HTMLElement && !isTouch()) field.focus();
    };
  }

  build() {
    this.replaceChildren(this.#list);
    this.client.uploads.addEventListener('progress', this.#progressed);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.uploads.removeEventListener('progress', this.#progressed);
    // A list that has only moved plays on.
    if (this.isConnected) return;
    for (const tile of this.#tiles.values()) tile.remove();
    this.#tiles.clear();
  }

  update() {
    const uploads = this.#listed();
    this.hidden = !uploads.length;
    for (const [key, tile] of this.#tiles) {
      if (uploads.some((upload) => upload.key === key)) continue;
      tile.remove();
      this.#tiles.delete(key);
    }
    uploads.forEach((upload, n) => {
      const tile = this.#tiles.get(upload.key) ?? new Tile(this.client, upload, this.#remove);
      this.#tiles.set(upload.key, tile);
      const { element } = tile;
      const before = element.dataset.state;
      tile.update(upload);
      if (this.#list.children[n] !== element) this.#list.insertBefore(element, this.#list.children[n] ?? null);
      // A draft has room for only a few files, and a failed one keeps it from being sent.
      if (before !== 'failed' && element.dataset.state === 'failed') this.#list.scrollBy(0, element.getBoundingClientRect().top - this.#list.getBoundingClientRect().top);
    });
  }
}

customElements.define('papo-uploads', UploadList);

/**
 * The files of a message that waits for them. Removing one returns the rest to the draft, since the text may speak of it.
 * @param {Client} client @param {import('../logic/outbox.js').Write} write @returns {HTMLElement}
 */
export function drawHeldFiles(client, write) {
  const list = new UploadList(client, () => client.uploads.inWrite(write), (upload) => {
    const hasMore = !!write.request.message || client.uploads.inWrite(write).length > 1;
    client.held.takeBack(write);
    client.uploads.remove(upload);
    if (hasMore) client.notice((t) => t.files.takenBack);
  });
  list.dataset.identity = write.request.request_id;
  return list;
}
