/** Downloads. On the Home Screen of iOS a link to a file opens a preview with no way back, so there the file goes to the share sheet. */
import { button, h } from '../dom.js';
import { addressOfFile, fetchStart, refusalIn } from '../files.js';
import { openDialog } from '../parts/dialog.js';
import { showNotice } from '../parts/notice.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */

/** Apps in a Mac's Dock are `standalone` too, and can download. @returns {boolean} */
const needsShareSheet = () => 'standalone' in navigator && !!navigator.standalone && navigator.maxTouchPoints > 0 && 'share' in navigator;

/** Says why a file has not come. @param {unknown} error @returns {string} */
export function whyNotFetched(error) {
  const reason = error instanceof Error && error.cause;
  if (reason === 'file_lost') return t.files.lost;
  return (reason === 'bucket_failed' && t.files.why({ reason })) || t.files.notFetched;
}

/**
 * Asks for a file's first byte, because links, pictures and players do not tell why they fail.
 * @param {FileInfo} file @param {string} [offline] what to say if the gateway cannot be reached
 * @returns {Promise<string | undefined>} why the file does not come, if that is known
 */
export const findObstacle = ({ id }, offline) =>
  fetchStart(id, 1).then(() => undefined, (error) => (error instanceof TypeError ? offline : error.cause && whyNotFetched(error)));

/**
 * The properties of a link that downloads a file: one of the chat, or one that the page has made.
 * @param {FileInfo | File} file @param {string} [href] @returns {{href: string, download: string, onclick: (event: Event) => void}}
 */
export function downloadLink(file, href = file instanceof File ? URL.createObjectURL(file) : `${addressOfFile(file.id)}?download`) {
  const onclick = (/** @type {Event} */ event) => {
    if (needsShareSheet()) {
      event.preventDefault();
      share(file, href);
    } else if ('id' in file && file.size) {
      findObstacle(file).then((why) => why && showNotice(t.files.failed(file.name, why)));
    }
  };
  return { href, download: file.name, onclick };
}

/** Fetches a file behind a dialog that can cancel it, and opens the share sheet. @param {FileInfo | File} file @param {string} address @returns {void} */
function share(file, address) {
  const { name, size, type } = file;
  const fetching = new AbortController();
  const status = h('p', { role: 'status' });
  const action = button(t.files.share, attempt, 'primary');
  const dialog = openDialog({ title: name, kind: 'small' }, status, h('div', { class: 'buttons' }, action));
  dialog.addEventListener('close', () => fetching.abort());
  let fetched = file instanceof File ? file : undefined;
  attempt();

  async function attempt() {
    action.disabled = true;
    try {
      if (!fetched) {
        status.textContent = size ? t.files.fetching(size) : t.loading;
        const response = await fetch(address, { signal: fetching.signal });
        if (!response.ok) throw await refusalIn(response);
        fetched = new File([await response.blob()], name, { type });
      }
      status.textContent = t.files.fetched;
      await navigator.share({ files: [fetched] });
      dialog.close();
    } catch (error) {
      const cause = /** @type {Error} */ (error).name;
      if (cause === 'AbortError') dialog.close();
      // The sheet opens only shortly after a tap, so a slow download needs another one.
      else if (cause !== 'NotAllowedError') status.textContent = fetched ? t.files.notShared : whyNotFetched(error);
      action.disabled = false;
    }
  }
}
