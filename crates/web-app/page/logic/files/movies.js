/**
 * Removes from an MP4 or QuickTime file where it was recorded. Only the headers of its boxes and its metadata are read.
 *
 * A box that names a place becomes padding of the same size, so all offsets within the file stay right.
 */
import { bytesOf, textOf, viewOf } from './format.js';
import { hasLocation } from './metadata.js';

/** `start` is the position of its header. @typedef {{type: string, start: number, content: number, end: number}} Box */

/** The boxes on the way to the metadata, and to the descriptions of the tracks. */
const PARENTS = ['moov', 'trak', 'mdia', 'minf', 'stbl'];
const METADATA = ['udta', 'meta', 'uuid'];
/** The boxes of QuickTime and 3GPP for a place, after their size, and Apple's keys. */
// eslint-disable-next-line no-control-regex -- This matches bytes.
const PLACE = /\0\0[\0-\x03][^](\xa9xyz|loci)|com\.apple\.quicktime\.location\./;
/** Action cameras and drones record their way as a track between the frames. */
const ROUTE = /gpmd|camm|djmd|com\.apple\.quicktime\.location\./;
/** No real file has more boxes, or more bytes of metadata. */
const [MOST_BOXES, MOST_BYTES] = [50_000, 64 << 20];

/** @param {Blob} file @param {number} start @param {number} end @returns {Promise<Uint8Array>} */
const read = async (file, start, end) => new Uint8Array(await file.slice(start, end).arrayBuffer());

/** @param {Uint8Array} head the beginning of a file that is no picture @returns {boolean} */
export const isMovie = (head) => textOf(head.subarray(4, 8)) === 'ftyp';

/** @param {Uint8Array} bytes @returns {boolean} */
const namesPlace = (bytes) => PLACE.test(textOf(bytes)) || hasLocation(bytes);

/** @param {Blob} file @param {number} start @param {number} limit the end of its parent @returns {Promise<Box | undefined>} nothing if it is damaged */
async function boxAt(file, start, limit) {
  const header = await read(file, start, Math.min(start + 16, limit));
  const view = viewOf(header);
  const isLarge = view.getUint32(0) === 1 && header.length === 16;
  // The size 0 means all that is left.
  const size = isLarge ? Number(view.getBigUint64(8)) : view.getUint32(0) || limit - start;
  const [type, content] = [textOf(header.subarray(4, 8)), start + (isLarge ? 16 : 8)];
  const isSound = start + size >= content && (start + size <= limit || type === 'mdat');
  return isSound ? { type, start, content, end: Math.min(start + size, limit) } : undefined;
}

/** @param {Blob} file @returns {Promise<{located: Box[], isAll: boolean}>} `isAll` unless a place may be elsewhere too */
async function findPlaces(file) {
  /** @type {Box[]} */
  const located = [];
  let [isAll, boxesLeft, bytesLeft] = [true, MOST_BOXES, MOST_BYTES];
  // The loop also visits what it adds.
  const parents = [{ content: 0, end: file.size }];
  for (const { content, end } of parents) {
    for (let at = content; at + 8 <= end;) {
      // After damage, the rest of the parent can only be searched.
      const box = await boxAt(file, at, end) ?? { type: '', start: at, content: at, end };
      const isRead = ['', 'stsd', ...METADATA].includes(box.type);
      if (isRead) bytesLeft -= box.end - box.content;
      if (--boxesLeft < 0 || bytesLeft < 0) return { located, isAll: false };
      at = box.end;
      if (PARENTS.includes(box.type)) parents.push(box);
      // Dashboard cameras list their positions there.
      if (box.type === 'gps ') isAll = false;
      if (!isRead) continue;
      const bytes = await read(file, box.content, box.end);
      if (box.type === 'stsd') isAll &&= !ROUTE.test(textOf(bytes));
      else if (!box.type) isAll &&= !namesPlace(bytes);
      else if (namesPlace(bytes)) located.push(box);
    }
  }
  return { located, isAll };
}

/** @param {Blob} file @returns {Promise<{blob: Blob, location: import('./location.js').Location}>} the file itself if it names no place */
export async function movieWithoutLocation(file) {
  const { located, isAll } = await findPlaces(file);
  if (!located.length) return { blob: file, location: isAll ? 'none' : 'possible' };
  const pieces = [];
  let done = 0;
  for (const { start, content, end } of located.sort((one, other) => one.start - other.start)) {
    pieces.push(file.slice(done, start + 4), bytesOf('free'), file.slice(start + 8, content), new Uint8Array(end - content));
    done = end;
  }
  return { blob: new Blob([...pieces, file.slice(done)], { type: file.type }), location: isAll ? 'removed' : 'possible' };
}
