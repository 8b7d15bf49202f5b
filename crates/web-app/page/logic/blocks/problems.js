/** Says beside a field what the chat would refuse. The chat's refusal names no field. */

/** @typedef {import('./layout.js').BlockElement} BlockElement */
/** @typedef {{name: 'missing' | 'short' | 'long' | 'whole' | 'number' | 'small' | 'large' | 'email' | 'url', limit?: number | string}} Problem */

/** @param {import('./layout.js').Field} field @param {string[]} values @returns {Problem | undefined} */
export function problemOf({ block, element }, [value]) {
  if (value === undefined) return block.optional ? undefined : { name: 'missing' };
  switch (element.type) {
    case 'text':
      return problemOfText(element, value);
    case 'number':
      return problemOfNumber(element, value);
    case 'email':
      return /^[^\s@]+@[^\s@]+$/.test(value) ? undefined : { name: 'email' };
    case 'url':
      return /^https?:\/\/\S+$/i.test(value) ? undefined : { name: 'url' };
    default:
      return undefined;
  }
}

/** @param {BlockElement} element @param {string} text @returns {Problem | undefined} */
function problemOfText({ min_length = 0, max_length = Infinity }, text) {
  const { length } = [...text];
  if (length < min_length) return { name: 'short', limit: min_length };
  return length > max_length ? { name: 'long', limit: max_length } : undefined;
}

/** @param {BlockElement} element @param {string} text @returns {Problem | undefined} */
function problemOfNumber({ decimal, min, max }, text) {
  if (!decimal && !/^-?\d+$/.test(text)) return { name: 'whole' };
  if (!/^-?(\d+(\.\d*)?|\.\d+)$/.test(text)) return { name: 'number' };
  if (min && Number(text) < Number(min)) return { name: 'small', limit: min };
  return max && Number(text) > Number(max) ? { name: 'large', limit: max } : undefined;
}
