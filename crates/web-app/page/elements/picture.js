import { addressOfFile, fetchStart } from '../files.js';
import { INLINE_PIXELS } from '../logic/files/display.js';
import { textOf } from '../logic/files/format.js';

/** The pauses after which a picture that has failed is loaded again, in milliseconds. The chat may have been busy. */
const PAUSES = [1000, 4000, 15_000];

/** The pictures that were loaded, and are small enough. They need not wait for the check again. @type {Set<string>} */
const checked = new Set();
/** The pauses that each failed picture has left. A new connection gives them all back. @type {WeakMap<HTMLImageElement, number[]>} */
let pausesLeft = new WeakMap();

/**
 * A picture of the chat. It stays invisible until its size is known, since a few kilobytes can unpack to gigabytes, and browsers decode
 * only what they paint. Its `data-state` is `loading`, `shown`, `huge` or `failed`.
 * @param {string} id @param {string} alt @param {number} [mostPixels] @returns {HTMLImageElement}
 */
export function picture(id, alt, mostPixels = INLINE_PIXELS) {
  const image = Object.assign(new Image(), { alt, loading: 'lazy', decoding: 'async', draggable: false, className: 'picture' });
  const { dataset } = image;
  Object.assign(dataset, { identity: id, state: checked.has(id) ? 'shown' : 'loading' });
  image.addEventListener('load', () => {
    const pixels = image.naturalWidth * image.naturalHeight;
    if (pixels <= INLINE_PIXELS) checked.add(id);
    dataset.state = pixels <= mostPixels ? 'shown' : 'huge';
  });
  image.addEventListener('error', () => {
    dataset.state = 'failed';
    const pauses = pausesLeft.get(image) ?? [...PAUSES];
    pausesLeft.set(image, pauses);
    if (pauses.length) setTimeout(() => image.isConnected && reloadIfFailed(image), pauses.shift());
  });
  image.src = addressOfFile(id);
  return image;
}

/**
 * An SVG as an image, in which browsers run no script and load nothing. Unlike a blob's address, a `data:` address does not get the
 * chat's origin if somebody opens it in a tab.
 * @param {import('../logic/files/display.js').FileInfo} file @param {AbortSignal} signal @returns {HTMLImageElement}
 */
export function drawing({ id, name, size }, signal) {
  const image = Object.assign(new Image(), { alt: name, draggable: false, className: 'picture drawing' });
  image.dataset.state = 'loading';
  fetchStart(id, size, signal)
    // An image without bytes fires `error`, as any other picture that has not come.
    .catch(() => undefined)
    .then((bytes) => Object.assign(image, { src: `data:image/svg+xml;base64,${bytes ? btoa(textOf(bytes)) : ''}` }).decode())
    .then(() => (image.dataset.state = 'shown'), () => (image.dataset.state = 'failed'));
  return image;
}

/** A custom emoji, or the text itself if it has no picture. @param {string} code @param {string} [file] @returns {HTMLElement | string} */
export const drawEmoji = (code, file) => (file ? Object.assign(picture(file, code), { title: code, className: 'picture custom-emoji' }) : code);

/** @param {HTMLImageElement} image */
function reloadIfFailed(image) {
  const { state, identity } = image.dataset;
  if (state === 'failed') image.setAttribute('src', identity ? addressOfFile(identity) : image.src);
}

/** Gives up the pictures that are on their way, since each would occupy a dead connection. They load again with those that have failed. */
export function dropLoadingPictures() {
  for (const image of document.querySelectorAll('img')) {
    if (!image.dataset.identity || image.complete) continue;
    image.dataset.state = 'failed';
    image.removeAttribute('src');
  }
}

/** Loads again what has failed. Call this when a connection is back. */
export function reloadFailedMedia() {
  pausesLeft = new WeakMap();
  for (const image of document.querySelectorAll('img')) reloadIfFailed(image);
  for (const excerpt of document.querySelectorAll('papo-excerpt')) /** @type {import('./text-excerpt.js').TextExcerpt} */ (excerpt).load();
  for (const player of /** @type {NodeListOf<HTMLMediaElement>} */ (document.querySelectorAll('audio, video'))) {
    const { error, currentTime } = player;
    if (!error) continue;
    player.load();
    player.currentTime = currentTime;
  }
}
