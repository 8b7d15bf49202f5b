import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { withoutLocation } from '../../crates/web-app/page/logic/files/location.js';
import { box, bytes, chunk, exif, exifSegment, heif, jpeg, motion, png, riff, SECONDS, segment, webp, xmp, xmpSegment } from './photos.mjs';

const PLACE = { gps: 'place' };
const IN_XMP = 'exif:GPSLatitude="23,33.03S" exif:GPSLongitude="46,38.0W">';
const TRACES = new RegExp(`${SECONDS}|23,33|23\\.55|Recife`);
/** EXIF with nothing but an orientation. */
const turned = (orientation) => bytes('MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0', [orientation], '\0\0\0\0\0\0');
const rawProfile = (content) => chunk('zTXt', 'Raw profile type exif\0\0', deflateSync(`\nexif\n${content.length}\n${content.toString('hex').replace(/.{72}/g, '$&\n')}\n`));

async function clean(file) {
  const { blob, location } = await withoutLocation(new Blob([file]));
  return { location, result: Buffer.from(await blob.arrayBuffer()) };
}

/** Files with a location, and what each must become. */
const REWRITTEN = {
  'JPEG, turned': [jpeg(exifSegment({ ...PLACE, orientation: 6 })), jpeg(segment(0xe1, 'Exif\0\0', turned(6)))],
  'JPEG, little-endian': [jpeg(exifSegment({ ...PLACE, orientation: 8, isLittle: true })), jpeg(segment(0xe1, 'Exif\0\0', turned(8)))],
  'JPEG, with a place in the notes of the maker too': [jpeg(exifSegment(PLACE), segment(0xe5, 'Recife'), segment(0xfe, 'Recife')), jpeg()],
  'JPEG, XMP only': [jpeg(exifSegment({ orientation: 3 }), xmpSegment(IN_XMP)), jpeg(segment(0xe1, 'Exif\0\0', turned(3)))],
  'JPEG, XMP elements': [jpeg(xmpSegment('><exif:GPSLatitude>23,33S</exif:GPSLatitude>')), jpeg()],
  'JPEG of a drone': [jpeg(xmpSegment('drone-dji:GpsLongtitude="-23.55">')), jpeg()],
  'JPEG, a city in XMP': [jpeg(xmpSegment('photoshop:City=\'Recife\'>')), jpeg()],
  'JPEG, a city in IPTC': [jpeg(segment(0xed, 'Photoshop 3.0\x008BIM\x04\x04\0\0\0\0\0\x0b\x1c\x02\x5a\0\x06Recife')), jpeg()],
  'JPEG, a second picture after it': [bytes(jpeg(segment(0xe2, 'MPF\0')), jpeg(exifSegment({ ...PLACE, orientation: 6 }))), jpeg()],
  'JPEG, a video after it': [bytes(jpeg(), motion), jpeg()],
  'JPEG, EXIF that is cut off': [jpeg(segment(0xe1, 'Exif\0\0', exif(PLACE).subarray(0, 60)), segment(0xe1, 'Exif\0\0', exif(PLACE).subarray(60))), jpeg()],
  PNG: [png(2, 2, chunk('eXIf', exif({ ...PLACE, orientation: 6 })), chunk('sRGB', [0])), png(2, 2, chunk('eXIf', turned(6)), chunk('sRGB', [0]))],
  'PNG, XMP': [png(2, 2, chunk('iTXt', 'XML:com.adobe.xmp\0\0\0\0\0', xmp(IN_XMP))), png(2, 2)],
  'PNG, compressed XMP': [png(2, 2, chunk('iTXt', 'XML:com.adobe.xmp\0\x01\0en\0\0', deflateSync(xmp(IN_XMP)))), png(2, 2)],
  'PNG of ImageMagick': [png(2, 2, rawProfile(bytes('Exif\0\0', exif(PLACE)))), png(2, 2)],
  'PNG of ImageMagick, as text': [png(2, 2, chunk('tEXt', 'exif:GPSLatitude\x0023/1, 33/1')), png(2, 2)],
  'PNG with a text that is too large to search': [png(2, 2, chunk('zTXt', 'a\0\0', deflateSync(Buffer.alloc(9 << 20)))), png(2, 2)],
  'WebP, turned': [webp(0x1c, riff('EXIF', exif({ ...PLACE, orientation: 5 })), riff('XMP ', xmp('>'))), webp(0x18, riff('EXIF', turned(5)))],
  'WebP, XMP': [webp(0x0c, riff('EXIF', 'Exif\0\0', exif()), riff('XMP ', xmp(IN_XMP))), webp(0)],
};

const IN_PLACE = {
  HEIC: heif('heic', '\0\0\0\x06Exif\0\0', exif({ ...PLACE, orientation: 6 }), xmp(IN_XMP)),
  AVIF: heif('avif', '\0\0\0\0', exif({ ...PLACE, isLittle: true })),
  'HEIC with a video': bytes(heif('heic'), motion),
  TIFF: bytes(exif(PLACE), 'pixels'),
  GIF: bytes('GIF89a pixels', xmp(IN_XMP)),
  'a JPEG without its end': jpeg(exifSegment(PLACE)).subarray(0, -3),
};

const free = ({ length }) => box('free', Buffer.alloc(length - 8));
const track = (kind, ...more) => box('trak', box('tkhd', 'turned'), box('mdia', box('minf', box('stbl', box('stsd', box(kind, '....'))))), ...more);
const movie = (...boxes) => bytes(box('ftyp', 'qt  '), box('mdat', 'frames +23.55-046.63'), box('moov', track('avc1'), ...boxes));
const ANDROID = box('udta', box('\xa9xyz', '\0\x12\x15\xc7-23.5505-046.6333/'));

/** The boxes in which videos name a place, and what puts each into a file. */
const MOVIES = {
  Android: [ANDROID, movie],
  iPhone: [box('meta', box('keys', box('mdta', 'com.apple.quicktime.location.name')), box('ilst', 'Recife')), movie],
  '3GPP': [box('udta', box('loci', '\0\0\0\0\x15\xc7\0\0WHHWWHHW')), movie],
  'in a track, and after it': [ANDROID, (place) => movie(track('mp4a', place), place)],
  XMP: [box('uuid', '0123456789abcdef', xmp(IN_XMP)), (place) => bytes(movie(), place)],
  'after frames with a size of 64 bits': [ANDROID, (place) => bytes(box('ftyp', 'mp42'), '\0\0\0\x01mdat\0\0\0\0\0\0\0\x16frames', box('moov', place))],
  'before frames that are cut off': [ANDROID, (place) => bytes(box('ftyp', 'mp42'), box('moov', place), '\x7f\0\0\0mdatframes')],
};

const WITHOUT = [
  movie(), bytes(movie(), 'bytes that are no box'), movie(box('udta', box('\xa9nam', '\0\0\0\0velocity'), '\0\0\0\0')),
  jpeg(), jpeg(exifSegment({ orientation: 6 }), xmpSegment('photoshop:City="" xmp:Rating="5">')), jpeg(exifSegment({ gps: 'zeros' })), bytes(jpeg(), jpeg(exifSegment())),
  png(2, 2, chunk('eXIf', exif()), rawProfile(exif()), chunk('tEXt', 'Software\0paint')), webp(8, riff('EXIF', exif())), heif('heic', exif()), exif(),
  bytes('PK\x03\x04', jpeg(exifSegment(PLACE))), bytes(xmp(IN_XMP)), bytes(''), bytes('\xff\xd8\xff'),
];

test('a location goes with all other metadata, and the pixels, the colours and the orientation stay', async () => {
  for (const [name, [file, expected]] of Object.entries(REWRITTEN)) assert.deepEqual(await clean(file), { location: 'removed', result: expected }, name);
});

test('in other formats a location is overwritten, and nothing moves', async () => {
  for (const [name, file] of Object.entries(IN_PLACE)) {
    const { location, result } = await clean(file);
    assert.match(file.toString('latin1'), TRACES, name);
    assert.doesNotMatch(result.toString('latin1'), TRACES, name);
    assert.deepEqual([location, result.length], ['removed', file.length], name);
    for (const kept of ['pixels', 'Cam', 'scan two', '\x01\x12\0\x03\0\0\0\x01\0\x06']) assert.equal(result.indexOf(kept, 0, 'latin1'), file.indexOf(kept, 0, 'latin1'), name);
  }
});

test('in a video the box with the location becomes padding, and nothing else changes', async () => {
  for (const [name, [place, build]] of Object.entries(MOVIES)) assert.deepEqual(await clean(build(place)), { location: 'removed', result: build(free(place)) }, name);
});

test('a file without a location is not touched', async () => {
  for (const [n, content] of WITHOUT.entries()) {
    const file = new Blob([content]);
    const { blob, location } = await withoutLocation(file);
    assert.ok(blob === file && location === 'none', `file ${n}`);
  }
});

test('a location that cannot be removed is reported', async () => {
  const files = [heif('crx '), bytes('II+\0 big'), heif('heic', 'mime\0application/rdf+xml\0deflate\0'), exif(PLACE).subarray(0, 130),
    bytes(exif(), '\x1c\x02\x5a\0\x06Recife\x1c\x02\0\0\x02\0\x04'),
    movie(track('gpmd'), ANDROID), movie(box('gps ', '....')), movie(ANDROID).subarray(0, -4)];
  for (const [n, file] of files.entries()) assert.equal((await clean(file)).location, 'possible', `file ${n}`);
});

test('no damage breaks the parser, and what it calls clean stays as it is when it is sent again', async () => {
  let seed = Number(process.env.SEED ?? 1);
  const below = (n) => (seed = (seed * 48271) % 2147483647) % n;
  const samples = [...Object.values(REWRITTEN).map(([file]) => file), ...Object.values(IN_PLACE), ...Object.values(MOVIES).map(([place, build]) => build(place)), ...WITHOUT]
    .filter(({ length }) => length > 0 && length < 2000);
  const damages = [
    (file, at) => bytes(file.subarray(0, at), [[0, 1, 0x7f, 0xff, below(256)][below(5)]], file.subarray(at + 1)),
    (file, at) => bytes(file.subarray(0, at), ['\xff\xff\xff\xff', '\0\0\0\x08', '\x08\0\0\0', '\0\0\0\0'][below(4)], file.subarray(at + 4)),
    (file, at) => file.subarray(0, at),
    (file, at) => bytes(file.subarray(0, at), file.subarray(below(file.length + 1))),
    (file, at) => bytes(file.subarray(0, at), samples[below(samples.length)].subarray(below(40))),
  ];
  const seen = new Set();
  for (let round = 0; round < Number(process.env.ROUNDS ?? 2000); round++) {
    let file = samples[below(samples.length)];
    for (let n = below(3); n >= 0; n--) file = damages[below(damages.length)](file, below(file.length + 1));
    const { location, result } = await clean(file);
    seen.add(location);
    if (location === 'none') assert.deepEqual(result, file);
    if (location === 'removed') assert.deepEqual(await clean(result), { location: 'none', result }, file.toString('hex'));
  }
  assert.equal(seen.size, 3);
});
