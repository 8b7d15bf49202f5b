//! Colours the code whose language is named.
//!
//! All pages share one thread, and a lexer cannot be interrupted. So the lexers are those of `hl-lite`, which read their input once,
//! without regular expressions and with nothing to load. The size of a block then limits its time, to about a millisecond.
//!
//! Tokens are offsets into a block's text, so a wrong one loses no character.

mod languages;

use std::cell::Cell;
use std::time::{Duration, Instant};

use papo_markup::{Node, Token};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_service::contain_panic;

/// What is left for the colours of one event. Once the time or the tokens are used up, further blocks stay plain.
pub(super) struct Highlighter {
    time: Cell<Duration>,
    tokens: Cell<usize>,
    lexer: fn(&str, &str) -> Vec<Token>,
}

impl Default for Highlighter {
    fn default() -> Self {
        Self { time: Duration::from_millis(25).into(), tokens: 20_000.into(), lexer: tokens_of }
    }
}

impl Highlighter {
    /// Adds the tokens to the blocks of a tree.
    pub(super) fn colour(&self, nodes: &mut [Node]) {
        for node in nodes {
            match node {
                Node::Block { text, language: Some(language), tokens } if self.admits(text) => {
                    let (start, language, text) = (Instant::now(), language.as_str(), text.as_str());
                    let lexer = self.lexer;
                    // A lexer's bug must not make a channel unreadable.
                    *tokens = contain_panic("highlighter", || lexer(language, text)).unwrap_or_default();
                    self.time.update(|left| left.saturating_sub(start.elapsed()));
                    self.tokens.update(|left| left.saturating_sub(tokens.len()));
                }
                Node::Quote { children } | Node::List { children, .. } | Node::Item { children } => {
                    self.colour(children);
                }
                _ => {}
            }
        }
    }

    fn admits(&self, code: &str) -> bool {
        code.len() <= MESSAGE_BYTES && !self.time.get().is_zero() && self.tokens.get() > 0
    }
}

fn tokens_of(language: &str, code: &str) -> Vec<Token> {
    let mut end = 0;
    let token = |(text, kind): languages::Part<'_>| {
        let start = end;
        end += text.encode_utf16().count();
        Some((start, end, kind?))
    };
    languages::split(&language.to_ascii_lowercase(), code).into_iter().filter_map(token).collect()
}

#[cfg(test)]
mod tests {
    use std::process::Command;
    use std::{env, thread};

    use papo_service::{Boot, Exit, Failure};
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::GatewaySettings;

    /// A language, code, and one of its tokens.
    const SAMPLES: [(&str, &str, &str, &str); 21] = [
        ("yml", "a: 😀 # why", "# why", "comment"),
        ("JSON", r#"{"a": 1}"#, "1", "constant"),
        ("toml", "a = 'b'", "'b'", "string"),
        ("tsx", "type A = 1", "type", "keyword"),
        ("js", "run()", "run", "name"),
        ("py", "def a(): pass", "def", "keyword"),
        ("rust", "let a: Vec", "Vec", "type"),
        ("go", "\tdefer a()", "defer", "keyword"),
        ("java", "final int a", "final", "keyword"),
        ("kotlin", "fun a()", "fun", "keyword"),
        ("c++", "#include <a>", "#include", "keyword"),
        ("c#", "using A;", "using", "keyword"),
        ("ruby", "a # it's\nend", "end", "keyword"),
        ("bash", "if a; then", "then", "keyword"),
        ("console", "it's\n$ echo 'a'", "'a'", "string"),
        ("sql", "-- it's\nSELECT 1", "SELECT", "keyword"),
        ("diff", "--- a\n-b", "-b", "deleted"),
        ("dockerfile", "FROM a", "FROM", "keyword"),
        ("html", "<a b='c'>", "'c'", "string"),
        ("css", "a { top: 1px }", "1px", "constant"),
        ("hcl", "a = 1 # why", "# why", "comment"),
    ];

    #[test]
    fn each_language_has_its_tokens() {
        for (language, code, text, kind) in SAMPLES {
            let units: Vec<_> = code.encode_utf16().collect();
            let tokens = tokens_of(language, code);
            let is_expected =
                |it: &Token| String::from_utf16_lossy(&units[it.0..it.1]) == text && it.2 == kind;
            assert!(tokens.iter().any(is_expected), "{language}: {tokens:?}");
        }
        assert_eq!(tokens_of("text", "let a = 1"), []);
    }

    #[test]
    fn blocks_stay_plain_without_a_language_and_beyond_the_limits() {
        let text = format!(
            "```\n1\n```\n```js\n{}\n```\n{}",
            "1 ".repeat(MESSAGE_BYTES),
            "> ```js\n> 1\n> ```\n".repeat(3)
        );
        for (time, tokens, coloured) in
            [(Duration::MAX, 9, 3), (Duration::MAX, 2, 2), (Duration::from_nanos(1), 9, 1)]
        {
            let mut tree = papo_markup::parse(&text, |_| None);
            Highlighter { time: time.into(), tokens: tokens.into(), lexer: tokens_of }.colour(&mut tree);
            assert_eq!(json!(tree).to_string().matches("tokens").count(), coloured);
        }
    }

    /// Prints the tree of three blocks, of which the first two make the lexer panic. Then panics elsewhere.
    fn show_with_a_broken_lexer(_: Boot<GatewaySettings>) -> Result<(), Failure> {
        let lexer = |language: &str, code: &str| {
            assert!(language != "py", "cannot read {code}");
            tokens_of(language, code)
        };
        let mut tree = papo_markup::parse("```py\n'secret'\n```\n```py\n2\n```\n```js\n1\n```", |_| None);
        Highlighter { lexer, time: Duration::MAX.into(), ..Highlighter::default() }.colour(&mut tree);
        println!("{}", json!(tree));
        panic!("another bug");
    }

    /// The test runs itself again as a service, because the panic hook belongs to a whole process.
    #[test]
    fn a_panic_of_a_lexer_costs_only_the_colours_of_its_block() {
        const IS_SERVICE: &str = "TEST_IS_SERVICE";
        if env::var_os(IS_SERVICE).is_some() {
            papo_service::run_from(Vec::new(), show_with_a_broken_lexer);
            return;
        }
        let service = Command::new(env::current_exe().unwrap())
            .args(["--exact", thread::current().name().unwrap(), "--nocapture"])
            .env_clear()
            .env(IS_SERVICE, "1")
            .output()
            .unwrap();
        let shown = String::from_utf8_lossy(&service.stdout);
        let log = String::from_utf8_lossy(&service.stderr);
        let expected = json!([
            { "type": "block", "text": "'secret'", "language": "py" },
            { "type": "block", "text": "2", "language": "py" },
            { "type": "block", "text": "1", "language": "js", "tokens": [[0, 1, "constant"]] },
        ]);
        assert!(shown.contains(&expected.to_string()), "{shown}{log}");
        assert_eq!(log.matches("a thread has panicked").count(), 1, "{log}");
        assert!(!log.contains("secret"), "{log}");
        assert!(log.contains("broken invariant: another bug"), "{log}");
        assert_eq!(service.status.code(), Some(Exit::BrokenInvariant as i32));
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(500))]

        #[test]
        fn the_parts_of_any_code_are_that_code(code in "([!-/:-@\\[-`{-~]|[ \t\r\nar1é😀]|--|<<|if|\n\\$ ){0,30}") {
            for (language, ..) in SAMPLES {
                let parts = languages::split(language, &code);
                prop_assert_eq!(&parts.iter().map(|part| part.0).collect::<String>(), &code);
            }
        }
    }
}
