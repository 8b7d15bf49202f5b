/** Recognizes what people type from the habits of other chats, and of the terminal client. */
import { withoutCode } from './outgoing.js';
import { holdsToken } from './tokens.js';

/**
 * `secret` is a command that takes a password, `buried` a private one after other lines, `stacked` one after a private message, and `unknown`
 * any other.
 * @typedef {keyof typeof WORDS | keyof typeof SHARED_WORDS | 'correct' | 'buried' | 'stacked' | 'unknown'} Kind
 */
/** `word` is as it was typed. @typedef {{kind: Kind, word: string, rest: string}} Command */

export const WORDS = {
  message: 'msg m dm pm w whisper tell query privmsg message',
  call: 'call chamada',
  poll: 'poll enquete',
  me: 'me eu',
  shrug: 'shrug',
  join: 'join j entrar',
  leave: 'leave part sair-do-canal',
  subject: 'topic subject assunto',
  invite: 'invite convidar',
  search: 'search find buscar busca procurar pesquisar',
  help: 'help ajuda ? shortcuts',
  say: 'say dizer',
  secret: 'password senha passwd pass login identify id auth register oper nickserv ns chanserv cs',
};
/** The chat does not reserve these words. A bot that has such a command gets it instead of the page. */
export const SHARED_WORDS = {
  remind: 'remind reminder lembrar lembrete lembre lembre-me lembrar-me',
  status: 'status',
  away: 'away ausente',
  active: 'active back voltei ativo',
  pause: 'dnd snooze pause pausar',
  mute: 'mute silenciar',
  unmute: 'unmute dessilenciar',
  who: 'who members quem membros',
  star: 'star favoritar',
  people: 'people pessoas',
  saved: 'saved salvas',
  settings: 'prefs settings configurações configuracoes',
  rename: 'rename renomear',
  remove: 'remove kick remover',
  archive: 'archive arquivar',
  join: 'open abrir',
  close: 'close fechar',
  call: 'huddle',
  help: 'keys atalhos',
};
/** @param {Record<string, string>} table @returns {Map<string, Kind>} */
const byWord = (table) => new Map(Object.entries(table).flatMap(([kind, words]) => words.split(' ').map((word) => [word, /** @type {Kind} */ (kind)])));
const SHARED_KINDS = byWord(SHARED_WORDS);
const KINDS = new Map([...byWord(WORDS), ...SHARED_KINDS]);

/** A slash and a word, after blanks and invisible marks. Input methods have a wide slash. */
const SLASHED = /^[\s\p{Cf}]*([/／]\p{Cf}*([\p{L}?]\S*))\s*([^]*)$/u;
/** The same with a name that a bot's command can have. */
const FOR_BOT = /^[\s\p{Cf}]*([/／]\p{Cf}*([\p{L}\p{N}][\p{L}\p{M}\p{N}_-]*))(?:\s+([^]*))?$/u;
/** A slip of the fingers before a command: another slash, a space, or the quotes of a copied example. */
const MISTYPED = /^[\s\p{Cf}"'“.]*((?:[/／]{1,2} ?|\\)(\p{L}+))(?:\s+([^]*))?$/u;
/** Paths and file names. */
const PATH = /[/*]|^[\p{L}\d_-]+\.\w/u;
const CORRECTION = /^s\/((?:\\.|[^\\/\n])+)\/((?:\\.|[^\\/\n])*)(?:\/(g?))?$/;
/** IRC's services, to which people send their passwords. Anybody could register such a name here. */
const SERVICE = /^@?(nick|chan|auth|oper)serv\b/i;

/** @param {string | undefined} word @returns {Kind | undefined} */
const kindOf = (word) => KINDS.get(word?.normalize('NFKC').toLowerCase() ?? '');
/** @param {Kind | undefined} kind */
const isPrivate = (kind) => kind === 'message' || kind === 'secret';

/** The first word for a command that begins with what was typed, in any language. @param {string} kind @param {string} begun @returns {string | undefined} */
export const wordFor = (kind, begun) => [...KINDS].find(([word, its]) => its === kind && word.startsWith(begun))?.[0];

/** Whether a text has a password or a token, and so must not stay on the disk. @param {string} text @returns {boolean} */
export const isSecret = (text) => commandIn(text)?.kind === 'secret' || holdsToken(text);

/** Returns the command that a text looks like, if any. @param {string} text @returns {Command | undefined} */
export function commandIn(text) {
  const first = leadingCommand(text);
  if (first?.kind === 'say' || first?.kind === 'secret') return first;
  for (const line of withoutCode(text.replace(/^[\s\p{Cf}]+/u, '')).split('\n').slice(1)) {
    const [, word, name, rest] = SLASHED.exec(line) ?? [];
    if (rest && isPrivate(kindOf(name))) return { kind: first?.kind === 'message' ? 'stacked' : 'buried', word, rest: '' };
  }
  return first;
}

/** The name under which the chat lists a command. @param {string} typed @returns {string} */
export const commandName = (typed) => typed.trim().normalize('NFKC').toLowerCase().replace(/^\//, '');

/** Returns the parts of a text that could be a bot's command. @param {string} text @returns {{word: string, name: string, rest: string} | undefined} */
export function botCommandIn(text) {
  const [, word, name, rest = ''] = FOR_BOT.exec(text) ?? [];
  if (!word) return undefined;
  const kind = commandIn(text)?.kind ?? 'unknown';
  return kind === 'unknown' || kind === SHARED_KINDS.get(commandName(name)) ? { word, name: commandName(name), rest } : undefined;
}

/** @param {string} text @returns {Command | undefined} */
function leadingCommand(text) {
  const [, word, name, rest] = SLASHED.exec(text) ?? [];
  if (word && !PATH.test(name)) {
    const kind = kindOf(name) ?? 'unknown';
    return { kind: kind === 'message' && SERVICE.test(rest) ? 'secret' : kind, word, rest };
  }
  const [, slip, meant] = MISTYPED.exec(text) ?? [];
  // `// help` is a comment in a program.
  if (slip && (slip.startsWith('// ') ? isPrivate(kindOf(meant)) : kindOf(meant))) return { kind: kindOf(meant) === 'secret' ? 'secret' : 'unknown', word: slip, rest: '' };
  return CORRECTION.test(text) ? { kind: 'correct', word: text, rest: '' } : undefined;
}

/** The text of `/me`: in italics, unless the marks could become part of a link, a name or other formatting. @param {string} text @returns {string} */
export const emote = (text) => (/[_*`\\\n@#/]|www\./i.test(text) ? text : `_${text}_`);

/** Applies `s/old/new/` to a text. Both parts are plain text. @param {string} command @param {string} text @returns {string} */
export function correct(command, text) {
  const [old, fresh, flags] = (CORRECTION.exec(command) ?? []).slice(1).map((part) => part?.replaceAll('\\/', '/'));
  return flags ? text.replaceAll(old, () => fresh) : text.replace(old, () => fresh);
}

/**
 * Finds the people whose name or display name begins a text. Names may have spaces, so several can fit; quotes say where the name ends.
 * @param {string} text @param {{user: string, display_name?: string}[]} people @returns {{user: string, rest: string}[]}
 */
export function addressees(text, people) {
  const typed = text.normalize().replace(/^@/, '');
  const [, quoted, after] = /^["“]@?(.+?)["”]\s*([^]*)$/.exec(typed) ?? [];
  /** @param {string} user @param {string | undefined} name */
  const fit = (user, name) => {
    if (!name) return [];
    const { length } = name.normalize();
    if ((quoted ?? typed.slice(0, length)).toLowerCase() !== name.normalize().toLowerCase()) return [];
    const rest = quoted ? after : /^[,:]?(?:\s+([^]*))?$/.exec(typed.slice(length))?.map((part) => part ?? '')[1];
    return rest === undefined ? [] : [{ user, rest, length, isAccount: name === user }];
  };
  const found = people.flatMap(({ user, display_name }) => [...fit(user, display_name), ...fit(user, user)].sort((a, b) => b.length - a.length).slice(0, 1));
  // Nobody can take another's messages by choosing their name as a display name.
  return found.filter((one) => one.isAccount || !found.some((other) => other.isAccount && other.length === one.length)).map(({ user, rest }) => ({ user, rest }));
}
