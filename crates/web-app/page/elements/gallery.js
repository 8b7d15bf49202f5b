import { isViewable } from '../logic/files/display.js';

/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */

/** The most pages of messages that one step fetches in search of a picture. */
const PAGES = 10;

/** The file that a viewer shows, among those of its timeline or its list. A file of a linked or unsent message has only its own message's around it. */
export class Gallery {
  #origin;
  #own;
  #timeline;
  #list;

  /** @param {HTMLElement} origin shows the files of a message @param {FileInfo[]} own those files @param {FileInfo} file */
  constructor(origin, own, file) {
    this.#origin = origin;
    this.#own = own;
    this.#timeline = /** @type {import('./timeline.js').Timeline | null} */ (origin.closest('papo-timeline'));
    this.#list = /** @type {import('./file-list.js').FileList | null} */ (origin.closest('papo-files'));
    this.client = /** @type {import('./view.js').View | null} */ (origin.closest('papo-timeline, papo-linked, papo-files'))?.client;
    this.file = file;
  }

  get #entries() {
    if (this.#list) return this.#list.entries;
    return this.#timeline?.isConnected ? this.#timeline.feed.entries : [];
  }

  /** The file's message, if the timeline has it. */
  get entry() {
    return this.#entries.find(({ files }) => files?.some(({ id }) => id === this.file.id));
  }

  /** The pictures that are known so far, and the file's position among them. @returns {{pictures: FileInfo[], at: number}} */
  get place() {
    const pictures = (this.entry ? this.#entries.flatMap(({ files }) => files ?? []) : this.#own).filter(isViewable);
    return { pictures, at: pictures.findIndex(({ id }) => id === this.file.id) };
  }

  /** @param {number} by -1 or 1 @returns {FileInfo | undefined} */
  neighbour(by) {
    const { pictures, at } = this.place;
    return pictures[at + by];
  }

  /** Whether the conversation has messages in that direction that are not fetched yet. @param {number} by @returns {boolean} */
  continues(by) {
    return !!this.entry && !!this.#timeline?.conversation && !!this.#timeline.feed[by < 0 ? 'older' : 'newer'];
  }

  /** Fetches messages until one has a picture. @param {number} by @param {AbortSignal} signal @returns {Promise<void>} */
  async search(by, signal) {
    for (let page = 0; page < PAGES && !signal.aborted && !this.neighbour(by) && this.continues(by); page++) {
      await this.#timeline?.feed[by < 0 ? 'loadOlder' : 'loadNewer']?.();
      if (this.#timeline?.feed.failure) throw this.#timeline.feed.failure;
    }
  }

  /**
   * Closes a viewer once its file is deleted.
   * @param {HTMLDialogElement} dialog @param {() => void} [update] is called after other changes @returns {AbortSignal} of the dialog's closing
   */
  watch(dialog, update) {
    const closing = new AbortController();
    dialog.addEventListener('close', () => closing.abort());
    this.client?.addEventListener('change', () => {
      if (this.entry || (this.#origin.isConnected && this.#own.some(({ id }) => id === this.file.id))) return update?.();
      closing.abort();
      dialog.close();
      if (this.#timeline?.isConnected && this.#timeline.feed.loaded === 'yes') this.client?.notice((t) => t.viewing.gone);
    }, { signal: closing.signal });
    return closing.signal;
  }
}
