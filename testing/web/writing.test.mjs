import assert from 'node:assert/strict';
import { test } from 'node:test';
import { splitAtChannels } from '../../crates/web-app/page/logic/channels.js';
import { addressees, commandIn, correct, emote } from '../../crates/web-app/page/logic/commands.js';
import { begunIn, endsInDoubtfulEmoji } from '../../crates/web-app/page/logic/completion.js';
import { complete } from '../../crates/web-app/page/logic/text.js';
import { codeIn, readInvitation } from '../../crates/web-app/page/logic/invitation.js';
import { callToAll, endsInBlock, flawOf, tidy, withoutControls } from '../../crates/web-app/page/logic/outgoing.js';
import { withDisplayNames } from '../../crates/web-app/page/logic/tree.js';

const FENCE = '```';

test('commands of other chats and of the terminal are recognized, however they are typed', () => {
  const kinds = {
    message: ['/msg ana oi', '/DM @ana oi', '  /w ana', '\n/query ana', '\u200b/msg ana oi', '／ｍｓｇ ana oi', '/msg\u00a0ana\noi', '/msg'],
    secret: ['/password x', '/senha', '/login ana x', '/msg NickServ identify x', '/ns id x', '/ senha x', '\\login x'],
    unknown: ['/giphy cats', '/apagar-conta', '/histórico', '/msg:ana oi', '/msg@ana.s oi', '/ msg ana oi', '//msg ana oi', '\\msg ana oi', '"/msg ana oi"', '/constructor'],
    buried: ['ok\n/msg ana secret', 'ok\n  /senha x', '/me waves\n/msg ana secret', '/shrug\n/dm ana secret', '/topic a\n/msg ana secret'],
    stacked: ['/msg ana oi\n/msg bia secret'],
    say: ['/say a\n/msg ana oi'],
    correct: ['s/a/b/', 's/a/b', 's/a b//g'],
    me: ['/me waves'], join: ['/join #a', '/entrar a'], leave: ['/leave', '/part'], subject: ['/topic x', '/assunto'], help: ['/?'],
  };
  for (const [kind, texts] of Object.entries(kinds)) for (const text of texts) assert.equal(commandIn(text)?.kind, kind, text);
});

test('paths, comments and code are no commands', () => {
  const texts = ['/usr/bin/env', '/etc/ is full', '/index.html', '/r/rust', '// help needed', '/* x */', '/', '/ 2', '/24 network', 'and/or',
    'try /msg', '`/msg ana`', `${FENCE}\n/msg ana oi\n${FENCE}`, 'routes:\n/login\n/users', 's/he said', 's/a/b/ is sed', '.join it', '"help me"', '"Me too"'];
  for (const text of texts) assert.equal(commandIn(text), undefined, text);
});

test('a private message goes only to the one person whom it names', () => {
  const people = [{ user: 'Ana' }, { user: 'Ana Maria' }, { user: 'tb', display_name: 'Tom Baker' }, { user: 'eva', display_name: 'ana' }];
  const found = (text) => addressees(text, people).map(({ user, rest }) => `${user}|${rest}`);
  assert.deepEqual(found('@ANA: oi\ntchau'), ['Ana|oi\ntchau']);
  assert.deepEqual(found('tom baker hi'), ['tb|hi']);
  assert.deepEqual(found('Ana Maria is late'), ['Ana|Maria is late', 'Ana Maria|is late']);
  assert.deepEqual(found('"Ana" Maria is late'), ['Ana|Maria is late']);
  assert.deepEqual(['Anabela oi', 'Tom hi', 'tb'].map(found), [[], [], ['tb|']]);
});

test('/me puts no marks where they would change a link or a name', () => {
  assert.equal(emote('waves'), '_waves_');
  for (const text of ['reads https://example.org/a', 'reads www.example.org', 'pokes @Tom', 'joins #a', 'one\n\ntwo', 'likes a_b']) assert.equal(emote(text), text);
});

test('a correction replaces plain text', () => {
  assert.deepEqual(['s/./$&/', 's/a/o/g', 's/a\\/a//'].map((command) => correct(command, 'a/a.')), ['a/a$&', 'o/o.', '.']);
});

test('a text loses only the codes of a terminal and the space around it', () => {
  for (const text of ['main.rs:100:5', 'https://a.example/:x:/ fd00:100::1', '  if a:\n\tb', '[31m', '👩‍👩‍👧 "a" -- b...']) assert.equal(tidy(text), text);
  assert.equal(tidy(' \n\n  a\n  b \n'), '  a\n  b');
  assert.equal(tidy('    oi '), 'oi');
  assert.equal(tidy('\x1b[1;31mFAILED\x1b(B\x1b[m\x1b[2K \x1b]8;;file:///a\x1b\\a.rs\x1b]8;;\x07 \x1b[38:5:1m3'), 'FAILED a.rs 3');
});

test('what the chat would refuse is named', () => {
  assert.deepEqual(['a\nb\x07', '\0', '\ud83d', 'a\tb\f😀', 'é'.repeat(4096), 'é'.repeat(4099)].map(flawOf),
    [{ code: 'U+0007', line: 2 }, { code: 'U+0000', line: 1 }, { code: 'U+D83D', line: 1 }, undefined, undefined, { excess: 3 }]);
});

test('Enter adds a line only in an open block of code', () => {
  for (const text of [FENCE, `see\n${FENCE}rust\nfn`, `${FENCE}\na\n${FENCE}\n${FENCE}`, `\`${FENCE}\n${FENCE}`]) assert.ok(endsInBlock(text), text);
  for (const text of [`use ${FENCE} for code`, `${FENCE}a${FENCE}`, `${FENCE}\na${FENCE}`, `${FENCE}\na\n${FENCE}\nb`, '`a']) assert.ok(!endsInBlock(text), text);
});

test('a call to everybody is found outside code and addresses', () => {
  assert.deepEqual(['hi @all!', '(@Here)', '@todos', '`@all`', 'a@all.example', '@allan', '@all-stars', 'x.example/@channel'].map(callToAll),
    ['@all', '@Here', '@todos', ...Array(5).fill(undefined)]);
});

test('a sign begins a word in every script, as it does for the chat', () => {
  for (const before of ['', '请看', 'こんにちは、', '안녕', '"', '**', ' _', 'cc:', 'oi,', '¿', '👋', '@ana/', 'https://x.example，']) {
    for (const sign of '@＠') {
      assert.deepEqual(begunIn(`${before}${sign}li`), ['@', 'li'], before);
      assert.equal(callToAll(`${before}${sign}all请看`), `${sign}all`, before);
    }
  }
  for (const before of ['a', 'é', 'я', 'ดู', '1', 'a_', 'x.example/', '\\', '\u2060', 'https://x.example/?to=']) assert.deepEqual(begunIn(`${before}@li`), [], before);
  assert.deepEqual(['＃ge', '请看#ge', '「：smi', '好的:smi'].map(begunIn), [['#', 'ge'], ['#', 'ge'], [':', 'smi'], [':', 'smi']]);
  assert.deepEqual(['color:#fa', 'std::fs', 'f(x):id'].map(begunIn), [[], [], []]);
  assert.deepEqual(['原因：bug', '好的 :bug', '请看@li'].map(endsInDoubtfulEmoji), [true, false, false]);
  assert.deepEqual(complete(['li', 'ana'], 'ｌ', (name) => [name]), ['li']);
});

test('words are completed from their beginning, and not in code or addresses', () => {
  assert.deepEqual(['@', 'hi @Tom B', '(#ge', 'a :+1', '`a` @b', 'a@b', 'C#', '`@a', `${FENCE}\n@a`, 'a:100', '@Tom ', '# '].map(begunIn),
    [['@', ''], ['@', 'Tom B'], ['#', 'ge'], [':', '+1'], ['@', 'b'], [], [], [], [], [], [], []]);
  assert.deepEqual(complete(['Mariana', 'Dona Ana', 'Anabela', 'Ána', 'Ana'], 'ana', (name) => [name]), ['Ana', 'Ána', 'Anabela', 'Dona Ana']);
});

test('only a whole name of a channel that exists becomes a link', () => {
  const channels = [{ channel: 'dev' }, { channel: 'dev ops' }, { channel: 'old', title: 'new' }];
  const marked = (text) => splitAtChannels(text, () => channels, () => {}).map((part) => (part.channel ? `[${part.text}>${part.channel}]` : part)).join('');
  assert.equal(marked('#DEV, (#dev ops) #new. #old'), '[#DEV>dev], ([#dev ops>dev ops]) [#new>old]. [#old>old]');
  assert.equal(marked('#developers #dev-x a#dev /#dev ##dev #12'), '#developers #dev-x a#dev /#dev ##dev #12');
});

test('an invitation is found in what was pasted, and says whose it is and whether it has expired', () => {
  const code = (nanos) => `convite.1f.${nanos}.user.7ac3a9.0.abc`;
  assert.equal(codeIn(`Join: <https://a.example/#convite=${code(1)}>.`), code(1));
  assert.deepEqual(readInvitation(code(1)), { hasExpired: true, isAdmin: false, isSetup: false, isReset: false, user: 'zé' });
  assert.equal(readInvitation(code(`${Date.now() + 60_000}000000`)).hasExpired, false);
  assert.deepEqual(readInvitation('convite.12.secret'), { hasExpired: false, isAdmin: false, isSetup: false, isReset: false, user: '' });
  assert.ok(readInvitation('convite.1f.1.setup..0.abc').isSetup);
});

test('no text breaks a parser, and none is changed by being shown or sent', () => {
  const parts = [...'/\\ \n\t`@#:"*.sé😀\x1b[]m\x07\u200b', '\ud83d', FENCE, 'msg', 's/', 'dev', 'all', 'convite.', '31'];
  let seed = 24;
  const random = (n) => (seed = (seed * 48271) % 2147483647) % n;
  for (let run = 0; run < 20_000; run++) {
    const text = Array.from({ length: random(12) }, () => parts[random(parts.length)]).join('');
    const context = JSON.stringify(text);
    assert.equal(splitAtChannels(text, () => [{ channel: 'dev' }], () => {}).map((part) => part.text ?? part).join(''), text, context);
    assert.equal(flawOf(withoutControls(text)), undefined, context);
    if (!text.includes('\x1b')) assert.equal(tidy(text).trim(), text.trim(), context);
    assert.ok(text.endsWith(begunIn(text).join('')), context);
    assert.match(commandIn(`/msg ${text}`).kind, /^(message|stacked)$/, context);
    assert.equal(withDisplayNames([text], [{ user: 'd', display_name: 'dev' }]).map((part) => (part.user ? '@dev' : part)).join(''), text, context);
    if (commandIn(text)?.kind === 'correct') assert.equal(typeof correct(text, text), 'string', context);
    for (const { rest } of addressees(text, [{ user: 'dev' }])) assert.ok(text.normalize().endsWith(rest), context);
    assert.equal(readInvitation(codeIn(text)).user, '', context);
  }
});
