/** How files are named, and in what size pictures are shown. */

/**
 * A file as the chat describes it. It has a `type` only if its bytes are those of a picture, audio or video.
 * @typedef {{id: string, name: string, size: number, type?: string, width?: number, height?: number, thumbnail?: string}} FileInfo
 */

/** A decoded pixel takes four bytes. Nothing larger than this is decoded unless the user opens it. */
export const INLINE_PIXELS = 26e6;
/** Nor is anything larger than this decoded at all. */
export const MOST_PIXELS = 130e6;
/** A larger picture is not fetched just because its message is on the screen. */
const INLINE_BYTES = 25 << 20;
/** The largest SVG that is shown as a picture. */
const DRAWING_BYTES = 4 << 20;
/** A tall picture is cut rather than made narrower than this, in pixels. */
const NARROWEST = 120;
/** The longest name that the chat takes. */
const LONGEST_NAME = 255;
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
/** The name that the page gives a recording, in any of its languages. Nothing else marks one, so older ones are found too. */
const VOICE_NAME = /^(Voice message|Mensagem de voz) \d{4}-\d\d-\d\d \d\d\.\d\d\.(?:m4a|ogg|weba)$/;

/** @param {{name: string}} file @returns {boolean} */
export const isVoiceMessage = ({ name }) => VOICE_NAME.test(name);

/** How the name of a recording begins. It is in no catalogue, since pages of all languages must recognize it. @param {string} language */
export const voiceName = (language) => (language === 'pt-BR' ? 'Mensagem de voz' : 'Voice message');

/** @param {FileInfo} file @returns {boolean} */
export const isPicture = ({ type }) => !!type?.startsWith('image/');

/** Earlier releases have stored sound in MP4 or WebM as a video. @param {FileInfo} file @returns {'audio' | 'video' | undefined} */
export function playerFor({ name, type = '' }) {
  if (type.startsWith('video/')) return /\.(m4a|weba)$/i.test(name) ? 'audio' : 'video';
  return type.startsWith('audio/') ? 'audio' : undefined;
}

/** @param {FileInfo} file @returns {number} 0 if it is unknown */
export const pixelsOf = ({ width = 0, height = 0 }) => width * height;

/** The id of the picture that stands for a file in a message, if there is one. @param {FileInfo} file @returns {string | undefined} */
export const inlineId = (file) => file.thumbnail ?? (isPicture(file) && pixelsOf(file) <= INLINE_PIXELS && file.size <= INLINE_BYTES ? file.id : undefined);

/** The chat gives an SVG no type, because it may hold scripts. @param {FileInfo} file @returns {boolean} */
export const isDrawing = ({ name, size, type }) => !type && /\.svg$/i.test(name) && size > 0 && size <= DRAWING_BYTES;

/** Whether the viewer of pictures shows a file. @param {FileInfo} file @returns {boolean} */
export const isViewable = (file) => !!inlineId(file) || (isPicture(file) && pixelsOf(file) <= MOST_PIXELS) || isDrawing(file);

/**
 * The room for a picture in a message, in pixels. It depends only on what the message says, so nothing moves when the picture arrives.
 * @param {FileInfo} file @param {boolean} isAlone whether the message has no other picture @returns {{width: number, height: number, isCut?: boolean}}
 */
export function boxOf({ width, height }, isAlone) {
  const [widest, highest] = isAlone ? [440, 320] : [260, 150];
  if (!width || !height) return isAlone ? { width: 300, height: 225 } : { width: 200, height: highest };
  const scale = Math.min(1, widest / width, highest / height);
  if (width >= NARROWEST && width * scale < NARROWEST && height > 1.5 * width) return { width: isAlone ? Math.min(width, 2 * NARROWEST) : NARROWEST, height: highest, isCut: true };
  // A finger must be able to hit it.
  return { width: Math.max(48, Math.round(width * scale)), height: Math.max(48, Math.round(height * scale)) };
}

/** @param {number} bytes @param {string} locale @returns {string} */
export function sizeText(bytes, locale) {
  const power = Math.max(0, UNITS.findLastIndex((_, n) => bytes >= 1024 ** n));
  const number = bytes / 1024 ** power;
  return `${number.toLocaleString(locale, { maximumFractionDigits: number < 100 ? 1 : 0 })}\u00a0${UNITS[power]}`;
}

/** The end of a name with its dot, or nothing. @param {string} name @returns {string} */
export const extensionOf = (name) => /(?<=.)\.[a-z\d]{1,10}$/i.exec(name)?.[0] ?? '';

/** A name that the chat takes. A long one keeps its extension. @param {string} name @returns {string} */
export function fittingName(name) {
  const [letters, extension] = [[...name], extensionOf(name)];
  return letters.length > LONGEST_NAME ? letters.slice(0, LONGEST_NAME - extension.length).join('') + extension : name || '_';
}

/** A message where only text can be shown. @param {string | null | undefined} text @param {{name: string}[]} [files] @returns {string} */
export function summaryOf(text, files = []) {
  const names = files.map(({ name }) => name.replace(VOICE_NAME, '$1')).join(', ');
  return [text, files.length > 0 && `${files.every(isVoiceMessage) ? '🎤' : '📎'} ${names}`].filter(Boolean).join('\n');
}
