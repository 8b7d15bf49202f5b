/**
 * Finds a location in EXIF, XMP and IPTC, and in the video of a motion photo.
 *
 * It searches for them wherever they are, since every maker of phones wraps and nests them in another way.
 */
import { bytesOf, textOf, viewOf } from './format.js';

/** A range of bytes: its beginning, and the position after its end. @typedef {[number, number]} Range */
/** An entry of a TIFF directory. `at` is its position in the searched bytes. @typedef {{at: number, tag: number, type: number, count: number, value: number}} Field */

/* eslint-disable no-control-regex -- These match bytes. */
/** EXIF is a TIFF file. Two makers of cameras begin theirs differently. */
const TIFF = /II\*\0|MM\0\*|^II(R[OS]|U\0)/g;
/** A place in XMP, as an attribute or an element that is not empty. */
const XMP_PLACE = /:((GPS)?(Dest)?(Latitude|Longt?itude)|GPSCoordinates|City|(Sub)?location(Created|Shown)?)(\s?=\s?["'][^"']|>[^<]| rdf:|\0[^\0])/i;
/** A city or a place within it in IPTC. Its mark is so short that it counts only after IPTC's beginning, or before another record. */
const IPTC_PLACE = /(8BIM\x04\x04|\x1c\x02\0\0\x02)[^]{0,4000}?\x1c\x02[\x5a\x5c]\0[^\0]|\x1c\x02[\x5a\x5c]\0[^\0][^\0-\x1f]{2,64}\x1c\x02/;
/** Coordinates as videos have them (ISO 6709). */
const COORDINATES = /[+-]\d\d\.\d{2,20}[+-]\d{3}\.\d{2,20}/g;
/** XMP that HEIF has compressed. */
const COMPRESSED_XMP = /application\/rdf\+xml\0[a-z]{4,8}\0/;
/* eslint-enable no-control-regex */

const [ORIENTATION, SUB_DIRECTORIES, EXIF, GPS] = [0x112, 0x14a, 0x8769, 0x8825];
/** The latitude and longitude of the camera and of the motif, and the name of the area. */
const PLACE_TAGS = [0x02, 0x04, 0x14, 0x16, 0x1c];
/** The size of a value, by its type. */
const SIZES = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4];
const FIELD = 12;
/** No real directory has more entries, and no real GPS value more bytes. */
const MOST = 1024;
/** The number of directories that are read in one search, so that no file keeps the page busy. */
const MOST_DIRECTORIES = 2000;

/** A TIFF structure within other bytes. */
class Tiff {
  #view;
  #isLittle;

  /** @param {Uint8Array} bytes @param {number} start where the header is, from which all offsets count */
  constructor(bytes, start) {
    this.#view = viewOf(bytes);
    this.#isLittle = bytes[start] === 0x49;
    this.start = start;
    this.first = this.long(start + 4);
  }

  /** @param {number} at @returns {number} 0 outside the bytes */
  short(at) {
    return at + 2 <= this.#view.byteLength ? this.#view.getUint16(at, this.#isLittle) : 0;
  }

  /** @param {number} at @returns {number} 0 outside the bytes */
  long(at) {
    return at + 4 <= this.#view.byteLength ? this.#view.getUint32(at, this.#isLittle) : 0;
  }

  /** The entries of a directory, as far as they exist. @param {number} offset @returns {{fields: Field[], range: Range, isWhole: boolean}} */
  directory(offset) {
    const start = this.start + offset;
    const claimed = this.short(start);
    const room = Math.floor((this.#view.byteLength - start - 2) / FIELD);
    const length = offset < 8 ? 0 : Math.max(0, Math.min(claimed, room, MOST));
    const fields = Array.from({ length }, (_, n) => {
      const at = start + 2 + n * FIELD;
      return { at, tag: this.short(at), type: this.short(at + 2), count: this.long(at + 4), value: this.long(at + 8) };
    });
    return { fields, range: [start, start + 2 + length * FIELD], isWhole: room >= 0 && length === claimed };
  }

  /** @param {Field} field @returns {Range} where its value is */
  rangeOf({ at, type, count, value }) {
    const size = (SIZES[type] ?? 0) * count;
    const start = size > 4 ? this.start + value : at + 8;
    return [start, start + size];
  }

  /** Phones without a position write the entries all the same, with zeros. @param {Field} field @returns {boolean} */
  isPlace(field) {
    const [start, end] = this.rangeOf(field);
    if (!PLACE_TAGS.includes(field.tag) || !field.count) return false;
    const isFractions = SIZES[field.type] === 8 && field.count <= 3 && end <= this.#view.byteLength;
    return !isFractions || Array.from({ length: field.count }, (_, n) => this.long(start + 8 * n)).some(Boolean);
  }
}

/**
 * Finds the GPS directories that hold a place, and their values.
 * @param {Uint8Array} bytes @param {string} text the same bytes @returns {{ranges: Range[], isAll: boolean}} `isAll` unless some are out of reach
 */
function findGps(bytes, text) {
  /** @type {Range[]} */
  const ranges = [];
  let [isAll, left] = [true, MOST_DIRECTORIES];
  for (const { index } of text.matchAll(TIFF)) {
    const tiff = new Tiff(bytes, index);
    // The loop also visits what it adds, and each directory once.
    const offsets = new Set([tiff.first]);
    for (const offset of offsets) {
      const { fields, range: [, end] } = tiff.directory(offset);
      if (fields.length && --left < 0) return { ranges, isAll: false };
      if (fields.length && SIZES[fields[0].type]) offsets.add(tiff.long(end));
      for (const field of fields.filter(({ type }) => type === 4 || type === 13)) {
        if (field.tag === EXIF || field.tag === SUB_DIRECTORIES) {
          for (let n = 0; n < Math.min(field.count, 16); n++) offsets.add(tiff.long(tiff.rangeOf(field)[0] + 4 * n));
        }
        if (field.tag !== GPS || field.count !== 1 || !field.value) continue;
        if (--left < 0) return { ranges, isAll: false };
        const gps = tiff.directory(field.value);
        if (!gps.isWhole) isAll = false;
        if (!gps.isWhole || !gps.fields.some((one) => tiff.isPlace(one))) continue;
        const values = gps.fields.map((one) => tiff.rangeOf(one));
        const sound = values.filter(([start, end]) => end - start <= MOST && end <= bytes.length);
        if (sound.length < values.length) isAll = false;
        ranges.push(gps.range, ...sound);
      }
    }
  }
  return { ranges, isAll };
}

/** Whether some metadata names a place, or may do so. @param {Uint8Array} bytes @returns {boolean} */
export function hasLocation(bytes) {
  const text = textOf(bytes);
  const { ranges, isAll } = findGps(bytes, text);
  return ranges.length > 0 || !isAll || [XMP_PLACE, IPTC_PLACE, COORDINATES, COMPRESSED_XMP].some((pattern) => text.search(pattern) >= 0);
}

/** Overwrites the locations that it can. Nothing moves, so all offsets within the file stay right. @param {Uint8Array} bytes @returns {boolean} whether none is left */
export function blankLocation(bytes) {
  const text = textOf(bytes);
  const { ranges, isAll } = findGps(bytes, text);
  for (const [start, end] of ranges) bytes.fill(0, start, end);
  for (const { 0: found, index } of text.matchAll(COORDINATES)) bytes.fill(0x20, index, index + found.length);
  let start = -1;
  for (const { 0: tag, index } of text.matchAll(/<rdf:RDF\b[^<>]*>|<\/rdf:RDF>/g)) {
    if (tag[1] !== '/') start = index + tag.length;
    else if (start >= 0 && XMP_PLACE.test(text.slice(start, index))) bytes.fill(0x20, start, index);
    if (tag[1] === '/') start = -1;
  }
  return isAll && !hasLocation(bytes);
}

/** EXIF that says only how a picture is turned. @param {Uint8Array} bytes that may contain EXIF @returns {Uint8Array | undefined} nothing if it is upright */
export function orientationOnly(bytes) {
  const start = textOf(bytes.subarray(0, 16)).search(TIFF);
  if (start < 0) return undefined;
  const tiff = new Tiff(bytes, start);
  const field = tiff.directory(tiff.first).fields.find(({ tag }) => tag === ORIENTATION);
  const orientation = !field ? 1 : field.type === 4 ? field.value : tiff.short(field.at + 8);
  if (orientation < 2 || orientation > 8) return undefined;
  return bytesOf(`MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`);
}
