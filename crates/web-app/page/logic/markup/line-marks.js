/** What the marks of one line show. `crates/markup/src/verbatim.rs` has the same rules under the same names, and explains them. */

/** @param {string} line @returns {boolean} */
export const isItem = (line) => /^\d*[-*•.)] /.test(line);

/** @param {string} line @returns {number} */
export const indentation = (line) => line.replaceAll('\t', '    ').search(/[^ ]|$/);

/** @param {string} line @returns {boolean} */
export function isFormatted(line) {
  const [before, inner, after] = line.split('**');
  const isBold = after !== undefined && /^$| $/.test(before) && !/^$|^[ /(]|[ /(]$/.test(inner);
  return isBold || /^(?:>|↪|- \[[ x]\]) |\]\(http/.test(line);
}
