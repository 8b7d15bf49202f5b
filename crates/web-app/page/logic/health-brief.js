/**
 * A problem's sentence for one line: without its next step, which follows a colon, and without an error that it quotes in brackets.
 * @param {string} sentence @returns {string}
 */
export const briefOf = (sentence) => /^(?:[“„«].*[”“»]|(?!\s?: ).)*/s.exec(sentence.replace(/ \([“„«].*[”“»]\)/s, ''))?.[0] ?? sentence;
