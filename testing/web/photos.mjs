/** Pictures with the metadata that cameras and programs give them. */
import { deflateSync } from 'node:zlib';

export const bytes = (...parts) => Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : Buffer.from(part))));
const number = (value, size, isLittle) => {
  const buffer = Buffer.alloc(size);
  buffer[isLittle ? 'writeUIntLE' : 'writeUIntBE'](value, 0, size);
  return buffer;
};

/** The numerator of the seconds of every latitude here. It reads the same in both byte orders, so a search for it finds what is left. */
export const SECONDS = 'WHHW';

/** EXIF, which is also a TIFF file. `gps` is `place`, `zeros` as from a phone without a position, or nothing. */
export function exif({ gps, orientation = 1, isLittle = false } = {}) {
  const [short, long] = [2, 4].map((size) => (value) => number(value, size, isLittle));
  const field = (tag, type, count, value) => bytes(short(tag), short(type), long(count), bytes(value, '\0\0\0\0').subarray(0, 4));
  const directory = (...fields) => bytes(short(fields.length), ...fields, long(0));
  const first = directory(field(0x10f, 2, 4, 'Cam'), field(0x112, 3, 1, short(orientation)), gps ? field(0x8825, 4, 1, long(50)) : field(0x131, 2, 4, 'App'));
  const degrees = gps === 'place' ? bytes(long(23), long(1), long(33), long(1), SECONDS, long(1e8)) : bytes(...[0, 1, 0, 1, 0, 1].map(long));
  const place = bytes(directory(field(1, 2, 2, 'S'), field(2, 5, 3, long(104)), field(3, 2, 2, 'W'), field(4, 5, 3, long(128))), degrees, degrees);
  return bytes(isLittle ? 'II' : 'MM', short(42), long(8), first, gps ? place : '');
}

export const xmp = (properties) => `<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="r"><rdf:Description ${properties}</rdf:Description></rdf:RDF></x:xmpmeta>`;

export const segment = (marker, ...content) => bytes([0xff, marker], number(bytes(...content).length + 2, 2), ...content);
export const exifSegment = (options) => segment(0xe1, 'Exif\0\0', exif(options));
export const xmpSegment = (properties) => segment(0xe1, 'http://ns.adobe.com/xap/1.0/\0', xmp(properties));
/** The structure of a JPEG with two scans, which no decoder could show. */
export const jpeg = (...segments) => bytes('\xff\xd8', segment(0xe0, 'JFIF\0....'), ...segments, segment(0xe2, 'ICC_PROFILE\0..'), segment(0xdb, 'tables \xff\xd9'),
  segment(0xda, '..'), 'scan \xff\0 one \xff\xd0', segment(0xc4, '\xff\xe1'), segment(0xda, '..'), 'scan two \xff\xff\xd9');

const CRC = Array.from({ length: 256 }, (_, n) => Array.from({ length: 8 }).reduce((crc) => (crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1), n));
export function chunk(type, ...content) {
  const all = bytes(type, ...content);
  return bytes(number(all.length - 4, 4), all, number(~all.reduce((crc, byte) => CRC[(crc ^ byte) & 255] ^ (crc >>> 8), -1) >>> 0, 4));
}
/** A black PNG that browsers can show. */
export const png = (width, height, ...chunks) => bytes('\x89PNG\r\n\x1a\n', chunk('IHDR', number(width, 4), number(height, 4), [1, 0, 0, 0, 0]), ...chunks,
  chunk('IDAT', deflateSync(Buffer.alloc((Math.ceil(width / 8) + 1) * height))), chunk('IEND'));

export const riff = (type, ...content) => bytes(type, number(bytes(...content).length, 4, true), ...content, bytes(...content).length % 2 ? '\0' : '');
export const webp = (flags, ...chunks) => riff('RIFF', 'WEBP', riff('VP8X', [flags], '.........'), riff('VP8 ', 'odd'), ...chunks);

export const box = (type, ...content) => bytes(number(bytes(...content).length + 8, 4), type, ...content);
export const heif = (brand, ...items) => bytes(box('ftyp', brand, '\0\0\0\0mif1'), box('meta', '....'), box('mdat', ...items, 'pixels'));
/** The video of a motion photo. */
export const motion = bytes(box('ftyp', 'mp42'), box('moov', box('udta', box('\xa9xyz', '\0\x12\x15\xc7-23.5505-046.6333/'))));

/** A second of silence. */
export const wav = () => riff('RIFF', 'WAVE', riff('fmt ', ...[[1, 2], [1, 2], [8000, 4], [8000, 4], [1, 2], [8, 2]].map(([value, size]) => number(value, size, true))),
  riff('data', Buffer.alloc(8000, 128)));
