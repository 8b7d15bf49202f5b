import { CONTAINERS } from './containers.js';
import { formatOf, HEAD } from './format.js';
import { blankLocation, hasLocation, orientationOnly } from './metadata.js';
import { isMovie, movieWithoutLocation } from './movies.js';

/** `possible`: the file may still say where it was made. @typedef {'none' | 'removed' | 'possible'} Location */

/** A larger picture is not searched, since it would have to be in memory twice. */
const MOST_BYTES = 256 << 20;

/**
 * Removes from a picture or a video where it was taken, without encoding it again. A file that names no place is returned as it is.
 *
 * Makers also note the place in formats of their own. So where the structure allows it, all metadata goes, except the orientation.
 * @param {Blob} file @returns {Promise<{blob: Blob, location: Location, format?: import('./format.js').Format}>}
 */
export async function withoutLocation(file) {
  const head = new Uint8Array(await file.slice(0, HEAD).arrayBuffer());
  const format = formatOf(head);
  if (!format) return isMovie(head) ? movieWithoutLocation(file) : { blob: file, location: 'none' };
  if (format === 'sealed' || file.size > MOST_BYTES) return { blob: file, location: 'possible', format };
  const bytes = new Uint8Array(await file.arrayBuffer());
  const container = CONTAINERS[format];
  const parts = await container?.split(bytes);
  const isLocated = parts ? parts.some(({ metadata }) => metadata === null || (metadata && hasLocation(metadata))) : hasLocation(bytes);
  if (!isLocated) return { blob: file, location: 'none', format };
  if (container && parts) return { blob: new Blob(withoutMetadata(container, parts)), location: 'removed', format };
  // The texts of a damaged PNG may be compressed, and so out of sight.
  const isClean = blankLocation(bytes) && format !== 'png';
  return { blob: new Blob([bytes]), location: isClean ? 'removed' : 'possible', format };
}

/** @param {import('./containers.js').Container} container @param {import('./containers.js').Part[]} parts */
function withoutMetadata({ wrap, finish }, parts) {
  let isTurned = false;
  // The last part is what follows the picture. The orientation in there is that of another one.
  const pieces = parts.slice(0, -1).flatMap(({ bytes, metadata }) => {
    if (metadata === undefined) return [bytes];
    const exif = !isTurned && metadata && orientationOnly(metadata);
    isTurned ||= !!exif;
    return exif ? [wrap(exif)] : [];
  });
  finish?.(pieces);
  return pieces;
}
