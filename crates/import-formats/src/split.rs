//! Splits a long text into messages.

/// The longest first line of a code block that is repeated, and so the room that is kept for closing one.
const FENCE_BYTES: usize = 64;

/// Returns at least one part, each of at most `most` bytes. A code block that is cut is closed, and opened again.
pub(crate) fn split(text: String, most: usize) -> Vec<String> {
    if text.len() <= most {
        return vec![text];
    }
    let (mut parts, mut rest, mut part) = (Vec::new(), text.as_str(), String::new());
    while part.len() + rest.len() > most {
        let end = rest.floor_char_boundary(most - part.len() - FENCE_BYTES - 1);
        let after = |separator| rest[..end].rfind(separator).filter(|at| *at > end / 2).map(|at| at + 1);
        let (head, tail) = rest.split_at(after('\n').or_else(|| after(' ')).unwrap_or(end));
        part += head;
        let next = open_fence(&part).map(|line| format!("{line}\n")).unwrap_or_default();
        if !next.is_empty() && !part.ends_with('\n') {
            part.push('\n');
        }
        part += backticks(&next);
        parts.push(std::mem::replace(&mut part, next));
        rest = tail;
    }
    parts.push(part + rest);
    parts
}

/// The first line of the code block in which the text ends.
fn open_fence(text: &str) -> Option<&str> {
    let fences = text.lines().filter(|line| line.starts_with("```") && line.len() <= FENCE_BYTES);
    fences.fold(None, |open, line| {
        let (fence, info) = line.split_at(backticks(line).len());
        match open {
            None => (!info.contains('`')).then_some(line),
            Some(open) if info.trim().is_empty() && fence.len() >= backticks(open).len() => None,
            open => open,
        }
    })
}

fn backticks(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches('`').len()]
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_code_block_goes_on_in_the_next_part() {
        let code = "let x = 1;\n".repeat(50);
        let parts = split(format!("```rust\n{code}```"), 256);
        let inner = |part: &String| part.strip_prefix("```rust\n")?.strip_suffix("```").map(str::to_owned);
        assert!(parts.len() > 1);
        assert_eq!(parts.iter().map(inner).collect::<Option<String>>(), Some(code));
    }

    proptest! {
        #[test]
        fn the_parts_fit_and_only_fences_are_added(text in "([a-zç😀 \n]{0,300}(\n`{3,70}\n)?){0,8}") {
            let parts = split(text.clone(), 256);
            prop_assert!(parts.iter().all(|part| part.len() <= 256));
            let added: &[char] = if text.contains('`') { &['`', '\n'] } else { &[] };
            prop_assert_eq!(parts.concat().replace(added, ""), text.replace(added, ""));
        }
    }
}
