//! Chooses the lexer for a language.

use std::collections::HashSet;
use std::sync::LazyLock;

use hl_lite::{Kind, Lang, highlight};

/// A piece of code, and the kind that gives it a colour.
pub(super) type Part<'a> = (&'a str, Option<&'static str>);

/// The languages that `hl-lite` lacks: their names, the lexer that knows their strings and comments, and their keywords.
const RELATIVES: [(&str, Lang, &str); 10] = [
    (
        "go golang",
        Lang::JavaScript,
        "break case chan const continue default defer else fallthrough for func go goto if import interface map nil package range \
         return select struct switch type var",
    ),
    (
        "java groovy gradle",
        Lang::JavaScript,
        "abstract assert boolean break byte case catch char class continue def default do double else enum extends final finally float \
         for if implements import instanceof int interface long new package private protected public record return short static super \
         switch synchronized this throw throws try var void volatile while",
    ),
    (
        "kotlin kt kts",
        Lang::JavaScript,
        "abstract as break by catch class companion const continue data do else enum finally for fun if import in inline interface \
         internal is lateinit object open override package private protected return sealed super suspend this throw try val var when while",
    ),
    (
        "c h c++ cpp cc cxx hpp",
        Lang::JavaScript,
        "#define #else #endif #if #ifdef #ifndef #include #pragma auto bool break case catch char class const constexpr continue default \
         delete do double else enum extern float for goto if inline int long namespace new nullptr override private protected public \
         return short sizeof static struct switch template this throw try typedef typename union unsigned using virtual void while",
    ),
    (
        "c# cs csharp",
        Lang::JavaScript,
        "abstract as async await base bool break case catch class const continue decimal default do double else enum finally for foreach \
         get if in int interface internal is long namespace new out override private protected public readonly record ref return sealed \
         set static string struct switch this throw try using var virtual void while",
    ),
    (
        "swift",
        Lang::JavaScript,
        "as async await break case catch class default defer do else enum extension for func guard if import in init let nil override \
         private protocol public return self static struct switch throw throws try var where while",
    ),
    (
        "php",
        Lang::JavaScript,
        "as break case catch class const echo else elseif extends final fn for foreach function if implements interface match namespace \
         new private protected public require return static switch throw try use while",
    ),
    (
        "ruby rb",
        Lang::Python,
        "begin case class def do else elsif end ensure false if in module next nil raise require rescue return self then true unless \
         until when while yield",
    ),
    (
        "hcl terraform tf",
        Lang::Python,
        "data false for if in locals module null output provider resource terraform true variable",
    ),
    (
        SQL,
        Lang::JavaScript,
        "add all alter and as asc begin between by case column commit constraint create cross default delete desc distinct drop else end \
         exists explain foreign from full grant group having if ilike in index inner insert interval into is join key left like limit not \
         null offset on or order outer over partition primary references returning right rollback select set table then union unique \
         update using values view when where with",
    ),
];
const SQL: &str = "sql mysql postgres postgresql pgsql plsql psql sqlite tsql";

static KEYWORDS: LazyLock<[HashSet<&str>; RELATIVES.len()]> =
    LazyLock::new(|| RELATIVES.map(|(.., words)| words.split(' ').collect()));

/// Splits code into parts. There are none if the language, in lower case, is unknown.
pub(super) fn split<'a>(language: &str, code: &'a str) -> Vec<Part<'a>> {
    let lines = code.split_inclusive('\n');
    match language {
        "diff" | "patch" => lines.map(|line| (line, change(line))).collect(),
        // An apostrophe in the output of a command starts no string.
        "console" | "terminal" | "shell-session" if code.contains("$ ") => lines
            .flat_map(|line| if line.contains("$ ") { lex(Lang::Bash, line) } else { vec![(line, None)] })
            .collect(),
        "env" | "dotenv" | "makefile" | "shell-session" => lex(Lang::Bash, code),
        "ini" | "properties" => lex(Lang::Toml, code),
        "scss" | "less" => lex(Lang::Css, code),
        "python3" => lex(Lang::Python, code),
        _ => Lang::from_slug(language)
            .map(|lexer| lex(lexer, code))
            .or_else(|| lex_relative(language, code))
            .unwrap_or_default(),
    }
}

fn lex(lexer: Lang, code: &str) -> Vec<Part<'_>> {
    highlight(lexer, code).into_iter().map(|span| (span.text, colour(span.kind))).collect()
}

fn lex_relative<'a>(language: &str, code: &'a str) -> Option<Vec<Part<'a>>> {
    let at = RELATIVES.iter().position(|(names, ..)| names.split(' ').any(|name| name == language))?;
    let (names, lexer, _) = RELATIVES[at];
    // The copy has the same offsets as the code.
    let copy = if names == SQL { code.to_ascii_lowercase().replace("--", "//") } else { code.to_owned() };
    let (mut parts, mut end) = (Vec::new(), 0);
    let mut push = |text: &str, kind| {
        parts.push((&code[end..end + text.len()], colour(kind)));
        end += text.len();
    };
    for span in highlight(lexer, &copy) {
        if matches!(span.kind, Kind::String | Kind::Comment) {
            push(span.text, span.kind);
            continue;
        }
        for piece in span.text.split_inclusive(char::is_whitespace) {
            let (word, space) = piece.split_at(piece.trim_end().len());
            match span.kind {
                _ if KEYWORDS[at].contains(word) => push(word, Kind::Keyword),
                Kind::Keyword => push(word, Kind::Plain),
                kind => push(word, kind),
            }
            push(space, Kind::Plain);
        }
    }
    Some(parts)
}

fn change(line: &str) -> Option<&'static str> {
    let starts = [
        ("+++ ", "comment"),
        ("--- ", "comment"),
        ("diff ", "comment"),
        ("index ", "comment"),
        ("@@", "name"),
        ("+", "inserted"),
        ("-", "deleted"),
    ];
    starts.into_iter().find_map(|(start, kind)| line.starts_with(start).then_some(kind))
}

const fn colour(kind: Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::Plain | Kind::Operator | Kind::Punctuation => return None,
        Kind::Keyword | Kind::Tag => "keyword",
        Kind::String => "string",
        Kind::Comment => "comment",
        Kind::Number | Kind::Constant | Kind::Variable => "constant",
        Kind::Function | Kind::Property | Kind::Attribute => "name",
        Kind::Type => "type",
    })
}
