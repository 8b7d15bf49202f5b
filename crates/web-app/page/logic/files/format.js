/** What kind of picture a file is. Only its bytes count: names and the types that browsers derive from them are often wrong. */

/** `raw` has its metadata where this page finds it, and `sealed` where it does not. @typedef {'jpeg'|'png'|'gif'|'webp'|'avif'|'heic'|'tiff'|'raw'|'sealed'} Format */

/** So many bytes tell the format. */
export const HEAD = 64;

/* eslint-disable no-control-regex -- These match bytes. */
/** The first that matches counts. @type {[Format, RegExp][]} */
const SIGNATURES = [
  ['jpeg', /^\xff\xd8\xff/],
  ['png', /^\x89PNG\r\n\x1a\n/],
  ['gif', /^GIF8[79]a/],
  ['webp', /^RIFF[^]{4}WEBP/],
  ['avif', /^[^]{4}ftyp(avi[fs]|m[is]f1([^]{4})*?avi[fs])/],
  ['heic', /^[^]{4}ftyp(he[iv][cxms]|m[is]f1)/],
  ['tiff', /^(II\*\0|MM\0\*)/],
  // Olympus, Panasonic, Fujifilm and Photoshop.
  ['raw', /^(IIR[OS]|IIU\0|FUJIFILMCCD-RAW|8BPS\0)/],
  // BigTIFF, Canon's CR3 and JPEG XL with metadata.
  ['sealed', /^(II\+\0|MM\0\+|[^]{4}ftypcrx |\0\0\0\x0cJXL )/],
];
/* eslint-enable no-control-regex */

/** One character for each byte, so that regular expressions can search bytes. `TextDecoder` has no such encoding. @param {Uint8Array} bytes @returns {string} */
export function textOf(bytes) {
  let text = '';
  for (let at = 0; at < bytes.length; at += 8192) text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + 8192));
  return text;
}

/** @param {string} text of characters up to U+00FF @returns {Uint8Array<ArrayBuffer>} */
export const bytesOf = (text) => Uint8Array.from(text, (character) => character.charCodeAt(0));

/** @param {Uint8Array} bytes @returns {DataView} */
export const viewOf = (bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** @param {Uint8Array} bytes the beginning of a file @returns {Format | undefined} nothing if it is no picture */
export function formatOf(bytes) {
  const head = textOf(bytes.subarray(0, HEAD));
  return SIGNATURES.find(([, signature]) => signature.test(head))?.[0];
}
