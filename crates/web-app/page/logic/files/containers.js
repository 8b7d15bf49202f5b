/** Takes JPEG, PNG and WebP apart into the picture and its metadata, and puts them together again. Pixels are never touched. */
import { bytesOf, textOf, viewOf } from './format.js';

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/**
 * A piece of a file. One that the picture does not need has `metadata`, its content, which is null if it cannot be read.
 * @typedef {{bytes: Bytes, metadata?: Uint8Array | null}} Part
 */
/**
 * `split` returns nothing if the file is too damaged to tell what is what. `wrap` makes a piece of EXIF.
 * @typedef {{split: (bytes: Bytes) => Promise<Part[] | undefined>, wrap: (exif: Uint8Array) => Bytes, finish?: (pieces: Bytes[]) => void}} Container
 */

/** No real file has more pieces. */
const MOST_PARTS = 100_000;
/** What all the compressed texts of a PNG may unpack to. */
const MOST_INFLATED = 8 << 20;

/** What follows the end of a picture: phones put further pictures and videos there. @param {Bytes} bytes @returns {Part} */
const trailer = (bytes) => ({ bytes, metadata: bytes });

/** Comments, and the segments of applications except those that say how to show the colours. @param {number} marker @param {Uint8Array} content @returns {boolean} */
function isJpegMetadata(marker, content) {
  const name = textOf(content.subarray(0, 11));
  const isNeeded = (marker === 0xe0 && name.startsWith('JFIF')) || (marker === 0xe2 && name === 'ICC_PROFILE') || (marker === 0xee && name.startsWith('Adobe'));
  return !isNeeded && (marker === 0xfe || marker >> 4 === 0xe);
}

/** @type {Container} */
const jpeg = {
  async split(bytes) {
    /** @type {Part[]} */
    const parts = [];
    let [done, hasScan] = [0, false];
    for (let at = bytes.indexOf(0xff, 2); at >= 0 && at + 1 < bytes.length; at = bytes.indexOf(0xff, at)) {
      const marker = bytes[at + 1];
      if (marker === 0xd9) return hasScan ? [...parts, { bytes: bytes.subarray(done, at + 2) }, trailer(bytes.subarray(at + 2))] : undefined;
      // Padding, an escaped byte within a scan, or a marker without content.
      if (marker === 0xff || marker < 0xc0 || (marker >= 0xd0 && marker <= 0xd8)) {
        at += 1;
        continue;
      }
      const end = at + 2 + ((bytes[at + 2] << 8) | bytes[at + 3]);
      if (end < at + 4 || end > bytes.length || parts.length > MOST_PARTS) return undefined;
      const content = bytes.subarray(at + 4, end);
      hasScan ||= marker === 0xda;
      if (isJpegMetadata(marker, content)) {
        parts.push({ bytes: bytes.subarray(done, at) }, { bytes: bytes.subarray(at, end), metadata: content });
        done = end;
      }
      at = end;
    }
    return undefined;
  },

  wrap: (exif) => Uint8Array.of(0xff, 0xe1, 0, exif.length + 8, ...bytesOf('Exif\0\0'), ...exif),
};

/** The chunks that a picture needs: those that no decoder may skip, transparency, colours, resolution and animation. */
const PNG_PICTURE = /^([A-Z]...|tRNS|cHRM|gAMA|iCCP|sBIT|sRGB|cICP|mDCV|cLLI|bKGD|pHYs|acTL|fcTL|fdAT)$/;

/** @param {Bytes} bytes @param {{left: number}} budget @returns {Promise<Uint8Array | null>} null if they are damaged, or too many */
async function inflate(bytes, budget) {
  // Each stream costs something, however little it holds.
  budget.left -= 16 << 10;
  if (budget.left < 0) return null;
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
  const pieces = [];
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      budget.left -= piece.value.length;
      if (budget.left < 0) return await reader.cancel().then(() => null);
      pieces.push(piece.value);
    }
  } catch {
    return null;
  }
  return new Uint8Array(await new Blob(pieces).arrayBuffer());
}

/** Unpacks a text of a PNG. ImageMagick and others keep EXIF, XMP and IPTC there, in hex. @param {string} type @param {Bytes} content @param {{left: number}} budget */
async function readPngChunk(type, content, budget) {
  if (!/^(tEXt|zTXt|iTXt)$/.test(type)) return content;
  const after = (/** @type {number} */ at) => content.indexOf(0, at) + 1;
  const named = after(0);
  const start = type === 'iTXt' ? after(after(named + 2)) : type === 'zTXt' ? named + 1 : named;
  const isPacked = type === 'zTXt' || (type === 'iTXt' && content[named] === 1);
  const value = isPacked ? await inflate(content.subarray(start), budget) : content.subarray(start);
  if (!value) return null;
  const [name, text] = [textOf(content.subarray(0, named)), textOf(value)];
  if (!name.startsWith('Raw profile type')) return bytesOf(name + text);
  const hex = text.split('\n').slice(3).join('').replace(/\s/g, '');
  return Uint8Array.from({ length: hex.length >> 1 }, (_, n) => parseInt(hex.slice(2 * n, 2 * n + 2), 16));
}

/** @param {Uint8Array} bytes @returns {number} */
function crc32(bytes) {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** @type {Container} */
const png = {
  async split(bytes) {
    /** @type {Part[]} */
    const parts = [{ bytes: bytes.subarray(0, 8) }];
    const [view, budget] = [viewOf(bytes), { left: MOST_INFLATED }];
    for (let at = 8; at + 12 <= bytes.length && parts.length < MOST_PARTS;) {
      const [type, end] = [textOf(bytes.subarray(at + 4, at + 8)), at + 12 + view.getUint32(at)];
      if (end > bytes.length) break;
      const metadata = PNG_PICTURE.test(type) ? undefined : await readPngChunk(type, bytes.subarray(at + 8, end - 4), budget);
      parts.push({ bytes: bytes.subarray(at, end), metadata });
      if (type === 'IEND') return [...parts, trailer(bytes.subarray(end))];
      at = end;
    }
    return undefined;
  },

  wrap(exif) {
    const chunk = Uint8Array.of(0, 0, 0, exif.length, ...bytesOf('eXIf'), ...exif, 0, 0, 0, 0);
    viewOf(chunk).setUint32(chunk.length - 4, crc32(chunk.subarray(4, -4)));
    return chunk;
  },
};

const WEBP_PICTURE = ['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ANIM', 'ANMF', 'ICCP'];
/** The flags by which the first chunk announces EXIF and XMP. */
const [HAS_EXIF, HAS_XMP] = [8, 4];

/** @type {Container} */
const webp = {
  async split(bytes) {
    /** @type {Part[]} */
    const parts = [{ bytes: bytes.subarray(0, 12) }];
    const view = viewOf(bytes);
    const last = Math.min(bytes.length, 8 + view.getUint32(4, true));
    let at = 12;
    while (at + 8 <= last) {
      const [type, size] = [textOf(bytes.subarray(at, at + 4)), view.getUint32(at + 4, true)];
      if (at + 8 + size > bytes.length || parts.length > MOST_PARTS) return undefined;
      const end = at + 8 + size + (size % 2);
      parts.push({ bytes: bytes.subarray(at, end), metadata: WEBP_PICTURE.includes(type) ? undefined : bytes.subarray(at + 8, at + 8 + size) });
      at = end;
    }
    const hasPicture = parts.some((part) => /^(VP8[ L]|ANMF)/.test(textOf(part.bytes.subarray(0, 4))));
    return hasPicture ? [...parts, trailer(bytes.subarray(at))] : undefined;
  },

  wrap: (exif) => Uint8Array.of(...bytesOf('EXIF'), exif.length, 0, 0, 0, ...exif),

  finish(pieces) {
    const find = (/** @type {string} */ type) => pieces.find((piece) => textOf(piece.subarray(0, 4)) === type);
    viewOf(pieces[0]).setUint32(4, pieces.reduce((sum, { length }) => sum + length, -8), true);
    const header = find('VP8X');
    if (header) header[8] = (header[8] & ~(HAS_EXIF | HAS_XMP)) | (find('EXIF') ? HAS_EXIF : 0);
  },
};

/** @type {Partial<Record<import('./format.js').Format, Container>>} */
export const CONTAINERS = { jpeg, png, webp };
