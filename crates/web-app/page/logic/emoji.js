import { MEANINGS } from './emoji-meanings.js';
import { fold, NameQuery } from './text.js';

/** A custom one has a `file`, and `emoji` is its `:name:`. @typedef {{emoji: string, name: string, group: string, codes: string[], tones: string[], word?: string, file?: string}} Emoji */

/** The most common emoji, each with a Portuguese word. The gateway knows only English names. */
const WORDS = new Map(`
👍 joinha|👎 negativo|👏 palmas|🙏 obrigado|👋 oi|🤝 combinado|💪 força|🤞 tomara|👀 olhos|🫶 carinho
😀 sorriso|😄 feliz|😁 dentes|😂 rindo|🤣 morrendo|😅 ufa|😊 contente|🙂 leve|😉 piscada|😍 apaixonado
😘 beijo|😎 legal|🤔 pensando|🤨 desconfiado|😐 neutro|🙄 revirando|😴 sono|😢 triste|😭 chorando|😱 susto
😡 bravo|🤯 explodiu|🥳 festa|🤗 abraço|🤷 sei_la|🤦 vergonha|❤️ coração|💚 verde|💔 partido|🔥 fogo
✨ brilho|⭐ estrela|🎉 parabéns|🎂 bolo|☕ café|🍕 pizza|🍺 cerveja|🌧️ chuva|☀️ sol|🌱 muda
🐛 bug|🚀 foguete|🚚 caminhão|✅ feito|❌ não|⚠️ atenção|❓ pergunta|❗ importante|💡 ideia|📌 fixado
📎 anexo|📅 agenda|⏰ relógio|💯 cem`
  .trim().split(/[|\n]/).map((item) => /** @type {[string, string]} */ (item.split(' '))));

export const COMMON = [...WORDS.keys()];

/** The skin tones, from light to dark. */
export const TONES = ['🏻', '🏼', '🏽', '🏾', '🏿'];

/** Converts the gateway's `emoji.json`. Without it, there are only the common emoji. @param {any[][]} [rows] @returns {Emoji[]} */
export const catalogOf = (rows = COMMON.map((emoji) => [emoji, WORDS.get(emoji), '', [], []])) =>
  rows.map(([emoji, name, group, codes, tones]) => ({ emoji, name, group, codes, tones, word: WORDS.get(emoji) }));

/** The order among equally good matches. */
const USUAL = new Map([...new Set([...MEANINGS.keys(), ...COMMON])].map((emoji, place) => [emoji, place]));

/** A hyphen at the start belongs to `-1`. @param {string} name */
const spaced = (name) => fold(name).replace(/(?!^)[\s_:-]+/g, ' ');

/** Folding all names again would delay every key. @type {WeakMap<Emoji, string[]>} */
const folded = new WeakMap();

/** All that finds an emoji. @param {Emoji} item @returns {string[]} */
function namesOf(item) {
  const { emoji, word = emoji, codes, name } = item;
  const names = folded.get(item) ?? [...MEANINGS.get(emoji) ?? [], word, ...codes, name, emoji].map(spaced);
  folded.set(item, names);
  return names;
}

/**
 * Searches by meaning, shortcode or name. The best matches come first, and among those the most usual emoji.
 * @param {Emoji[]} catalog @param {string} typed @returns {Emoji[]}
 */
export function findEmoji(catalog, typed) {
  const code = typed.replace(/::skin-tone.*|:|(?<=.)\p{Emoji_Modifier}/gu, '').trim();
  const query = new NameQuery(spaced(code));
  const rankOf = (/** @type {Emoji} */ item) => {
    // A team's own emoji, and a whole `:code:`, are meant literally.
    if (item.file ? item.name === code : typed.endsWith(':') && item.codes.includes(code)) return -1;
    return query.fitOfFolded(namesOf(item));
  };
  const found = catalog.map((item) => ({ item, rank: rankOf(item), place: USUAL.get(item.emoji) ?? USUAL.size })).filter(({ rank }) => rank < Infinity);
  return found.sort((a, b) => a.rank - b.rank || a.place - b.place).map(({ item }) => item);
}

/** The emoji in a skin tone, if it has one. @param {Emoji} item @param {string} [tone] */
export const inTone = ({ emoji, tones }, tone) =>
  (tone && tones.find((variant) => TONES.every((other) => variant.includes(other) === (other === tone)))) || emoji;
