/** What the sender's browser does to pictures. Servers never decode one. */
import { extensionOf, INLINE_PIXELS, MOST_PIXELS } from './logic/files/display.js';
import { formatOf, HEAD } from './logic/files/format.js';
import { withoutLocation } from './logic/files/location.js';

/** @typedef {import('./logic/files/format.js').Format} Format */

/** The formats that all browsers show. */
const COMMON = ['jpeg', 'png', 'gif', 'webp', 'avif'];
/** Enough for a message on a screen of double density. */
const THUMBNAIL_PIXELS = 600_000;
/** A picture with more pixels or bytes than this gets a thumbnail. A GIF would lose its motion, so it may be larger. */
const [SMALL_PIXELS, SMALL_BYTES, SMALL_GIF] = [2_100_000, 1 << 20, 8 << 20];
/** The largest canvas of an iPhone. */
const CANVAS_PIXELS = 4096 * 4096;
/** The side of a profile picture. */
const PORTRAIT = 256;
/** The largest profile picture or custom emoji that the chat takes. */
const UNSCALED_BYTES = 1 << 20;
/** The longer side of a custom emoji. */
const EMOJI = 128;
/** What the first bytes of an animated PNG, WebP or AVIF hold. */
const ANIMATED = /^.PNG.*acTL|^RIFF.*ANIM|^....ftypavis/s;

/**
 * Passes a picture to `use`. Browsers decode it only when it is drawn, so its size can be checked first.
 * @template T @param {Blob} blob @param {(image: HTMLImageElement, pixels: number) => Promise<T>} use
 * @returns {Promise<T | undefined>} nothing if this browser cannot read it, or it is too large
 */
async function withImage(blob, use) {
  const image = new Image();
  try {
    await new Promise((onload, onerror) => Object.assign(image, { onload, onerror, src: URL.createObjectURL(blob) }));
    const pixels = image.naturalWidth * image.naturalHeight;
    if (!pixels || pixels > MOST_PIXELS) return undefined;
    // Otherwise drawing would decode it, and the page would stand still meanwhile. Chromium refuses this for the largest pictures.
    await image.decode().catch(() => {});
    return await use(image, pixels);
  } catch {
    return undefined;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/**
 * Whether a canvas returns what was drawn. Against fingerprinting, some browsers return noise or white instead, until the user allows it.
 * Others change only the lowest bits, which nobody sees.
 * @returns {boolean}
 */
function isCanvasFaithful() {
  const pattern = Uint8ClampedArray.from({ length: 8 * 8 * 4 }, (_, n) => (n % 4 === 3 ? 255 : n));
  try {
    const context = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
    context.putImageData(new ImageData(pattern, 8), 0, 0);
    return context.getImageData(0, 0, 8, 8).data.every((value, n) => Math.abs(value - pattern[n]) <= 16);
  } catch {
    return false;
  }
}

/**
 * Encodes the middle of a picture, upright and without metadata. A browser that cannot write the type writes PNG.
 * @param {HTMLImageElement} image @param {number} scale @param {string} type @param {number} [side] makes it a square
 * @returns {Promise<Blob | undefined>} nothing without a faithful canvas
 */
async function redraw(image, scale, type, side) {
  if (!isCanvasFaithful()) return undefined;
  const [width, height] = [image.naturalWidth, image.naturalHeight].map((length) => Math.max(1, Math.round(length * scale)));
  const canvas = Object.assign(document.createElement('canvas'), { width: side ?? width, height: side ?? height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (canvas.width - width) / 2, (canvas.height - height) / 2, width, height);
  return new Promise((resolve) => canvas.toBlob((blob) => resolve(blob ?? undefined), type, 0.88));
}

/** @param {number} pixels @param {number} most @returns {number} */
const scaleFor = (pixels, most) => Math.min(1, Math.sqrt(most / pixels));

/** JPEG has no transparency. @param {Format | undefined} format @returns {string} */
const typeFor = (format) => (format === 'jpeg' || format === 'heic' ? 'image/jpeg' : 'image/webp');

/** Removes the location from a picture or a video, and makes a picture's thumbnail. @param {File} file @returns {Promise<import('./logic/files/uploads.js').Prepared>} */
export async function prepare(file) {
  const { blob, location, format } = await withoutLocation(file);
  const { name } = file;
  if (!format) return { name, blob, location };
  // With the type that a name suggests, a preview could be opened as a page.
  const picture = blob.slice(0, blob.size, `image/${format}`);
  // Few can open HEIC, and this one has changed anyway. Who sends a camera's raw file wants no JPEG instead.
  if (format === 'heic' ? location !== 'none' : location === 'possible' && format !== 'raw' && format !== 'sealed') {
    const jpeg = await withImage(picture, (image, pixels) => redraw(image, scaleFor(pixels, CANVAS_PIXELS), 'image/jpeg'));
    const renamed = `${name.slice(0, name.length - extensionOf(name).length)}.jpg`;
    if (jpeg) return { ...await prepare(new File([jpeg], renamed)), location: 'removed' };
  }
  const pictures = await withImage(picture, async (image, pixels) => {
    const isCommon = COMMON.includes(format);
    if (isCommon && pixels <= SMALL_PIXELS && blob.size <= (format === 'gif' ? SMALL_GIF : SMALL_BYTES)) return { preview: picture };
    const small = await redraw(image, scaleFor(pixels, THUMBNAIL_PIXELS), typeFor(format));
    // A screenshot is often smaller than its thumbnail, and sharper.
    const isNeeded = !isCommon || pixels > INLINE_PIXELS / 4 || (small && small.size < blob.size / 2);
    return { preview: small ?? (pixels <= INLINE_PIXELS ? picture : undefined), thumbnail: isNeeded ? small : undefined };
  });
  return { name, blob, location, ...pictures };
}

/**
 * Stands in for a picture that cannot be scaled: the file without its location. It fails with the reason `canvas` if that will not do.
 * @param {File} file @returns {Promise<Blob | undefined>}
 */
async function unscaled(file) {
  const { blob, location, format } = await withoutLocation(file);
  const picture = blob.slice(0, blob.size, `image/${format}`);
  const pixels = format && await withImage(picture, async (_, pixels) => pixels);
  if (!pixels) return undefined;
  if (COMMON.includes(format) && location !== 'possible' && blob.size <= UNSCALED_BYTES && pixels <= INLINE_PIXELS) return picture;
  throw Object.assign(new Error('the canvas cannot be read'), { reason: 'canvas', limit: UNSCALED_BYTES });
}

/** Makes a profile picture: the largest square in the middle. @param {File} file @returns {Promise<Blob | undefined>} nothing if it is no picture that this browser reads */
export async function portraitOf(file) {
  if (!isCanvasFaithful()) return unscaled(file);
  const format = formatOf(new Uint8Array(await file.slice(0, HEAD).arrayBuffer()));
  const crop = (/** @type {HTMLImageElement} */ image) => redraw(image, PORTRAIT / Math.min(image.naturalWidth, image.naturalHeight), typeFor(format), PORTRAIT);
  return format && withImage(file.slice(0, file.size, `image/${format}`), crop);
}

/** Makes a custom emoji. An animation keeps its size, since a canvas would stop it. @param {File} file @returns {Promise<Blob | undefined>} */
export async function emojiOf(file) {
  if (!isCanvasFaithful()) return unscaled(file);
  const { blob, location, format } = await withoutLocation(file);
  if (!format) return undefined;
  const picture = blob.slice(0, blob.size, `image/${format}`);
  const moves = format === 'gif' || ANIMATED.test(await blob.slice(0, 4096).text());
  return withImage(picture, async (image) => (moves && location !== 'possible'
    ? picture
    : redraw(image, Math.min(1, EMOJI / Math.max(image.naturalWidth, image.naturalHeight)), 'image/png')));
}
