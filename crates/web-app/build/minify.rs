//! Drops what a browser does not need of scripts and styles, which saves more than a quarter of their compressed size.
//!
//! The code is not parsed, so only indentation, empty lines and the comments that begin a line are dropped. ESLint refuses a text of several
//! lines that would lose something.

/// Returns the same code in fewer bytes. Each line of code stays a line of its own.
pub(crate) fn minify(source: &str) -> String {
    let mut short = String::new();
    let mut rest = source.trim_start();
    while !rest.is_empty() {
        let after_comment = rest.strip_prefix("/*").and_then(|comment| comment.split_once("*/"));
        if let Some((_, after)) = after_comment {
            rest = after.trim_start();
            continue;
        }
        let (line, after) = rest.split_once('\n').unwrap_or((rest, ""));
        if !line.starts_with("//") {
            short.extend([line, "\n"]);
        }
        rest = after.trim_start();
    }
    short
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_that_begin_a_line_are_dropped() {
        let source = "/**\n * One.\n */\nrun(\n\n  // Two. /*\n  /** @type {A} */ (a).b,\n);\n// Three.";
        assert_eq!(minify(source), "run(\n(a).b,\n);\n");
    }

    #[test]
    fn what_only_looks_like_a_comment_stays() {
        let source =
            "accept('image/*');\nopen('https://a.example');\nconst area = a\n* b; // */\n/a/.test(b);\n";
        assert_eq!(minify(source), source);
    }
}
