//! Recognizes code and the output of programs that were pasted without backticks.
//!
//! A wrong guess costs little: the lines are shown as typed, and their links and mentions still work.

use crate::log_lines::is_log;

/// How lines of scripts, diffs, traces and listings start, and no sentence does.
const OPENINGS: [&str; 11] = [
    "#!/",
    "#include ",
    "diff --git ",
    "@@ -",
    "Traceback (most",
    "goroutine 1",
    "<?xml",
    "/**",
    "SELECT ",
    "drwx",
    "-rw-",
];
/// After `# `, these show that it starts a comment and not a heading.
const COMMANDS: &str = "apt apt-get brew cargo cd chmod cp curl def docker echo export git helm import kubectl ls mkdir mv npm npx pip \
                        python python3 rm source ssh sudo systemctl terraform yarn CMD COPY ENV FROM GROUP ORDER RUN WHERE";
/// After the name of a command, these show a sentence about it.
const VERBS: &str = "is was has keeps does fails failed é está foi não caiu";

/// Whether a line and the next one, which may be empty, show that they are not Markdown.
pub(crate) fn is_evident(line: &str, next: &str) -> bool {
    let (content, following) = (line.trim(), next.trim());
    if is_formatted(line) || is_formatted(next) || following.is_empty() || is_prose(line) && is_prose(next) {
        return line.starts_with("#!/");
    }
    is_opening(content)
        || line.starts_with("--- ") && next.starts_with("+++ ")
        || line
            .strip_prefix("$ ")
            .is_some_and(|command| command.starts_with(|c: char| c.is_ascii_lowercase() || c == '.'))
        || content.starts_with("# ") && is_statement(following)
        || following.starts_with("# ") && is_statement(content)
        || indentation(next) > indentation(line) && opens_block(content, following)
        || is_yaml_list(content, following)
        || is_output(line)
        || is_output(next) && !is_prose(line)
        || is_aligned(line, next)
}

/// Whether lines after a blank one belong to the code before it.
pub(crate) fn continues(lines: &[&str]) -> bool {
    let is_code = |line: &&str| {
        indentation(line) > 1 || is_statement(line) || line.ends_with([';', '{', '}']) || line.contains("\"$")
    };
    let is_added = |line: &&str| line.starts_with('+') && !line.starts_with("+1");
    match lines {
        [first, ..] if is_log(first) => true,
        [first, second, ..] if first.starts_with("# ") && second.starts_with(char::is_lowercase) => true,
        [first, ..] if first.starts_with(['+', '-', ' ']) && lines.iter().any(is_added) => true,
        [first, ..] if is_item(first) => false,
        _ => lines.iter().take_while(|line| !is_prose(line)).any(is_code),
    }
}

/// Whether a line before or after pasted ones is the writer's own remark.
pub(crate) fn is_prose(line: &str) -> bool {
    if is_formatted(line) {
        return !line.starts_with('+');
    }
    if !line.starts_with(|c: char| c.is_alphabetic() || "@`".contains(c)) {
        return line.starts_with(|c: char| c.is_ascii_digit()) && is_item(line);
    }
    let has_mention = line.contains(' ') && line.split(' ').any(|word| word.starts_with('@'));
    let is_sentence = line.ends_with(['?', '!', '.', ':']) || line.split(' ').count() > 3 || has_mention;
    let has_code = line.contains(['=', '{', ';', '$', '|', '\t', '(', '"'])
        || line.contains("  ")
        || line.contains(": ")
        || line.split(' ').any(|word| word.len() > 1 && word.starts_with(['-', '/']));
    // These may have a colon or parentheses.
    let is_remark = line.starts_with('@') && !line.contains('(')
        || line.starts_with(char::is_uppercase) && line.ends_with(['?', ':']) && !line.contains("  ");
    is_sentence && (!has_code || is_remark) && !is_statement(line) && !is_opening(line) && !is_log(line)
}

/// Whether a line has a quotation, a task, a labelled link or bold text, which are hardly ever an accident.
pub(crate) fn is_formatted(line: &str) -> bool {
    let is_bold = line.split_once("**").is_some_and(|(before, rest)| {
        let inner = rest.split_once("**").map_or("", |(inner, _)| inner);
        (before.is_empty() || before.ends_with(' '))
            && !inner.is_empty()
            && inner.trim_matches([' ', '/', '(']) == inner
    });
    ["> ", "↪ ", "- [ ] ", "- [x] "].iter().any(|start| line.starts_with(start))
        || line.contains("](http")
        || is_bold
}

/// The columns before the first character. A tab counts as four.
pub(crate) fn indentation(line: &str) -> usize {
    line.bytes().take_while(|byte| b" \t".contains(byte)).map(|byte| if byte == b'\t' { 4 } else { 1 }).sum()
}

fn is_opening(line: &str) -> bool {
    OPENINGS.iter().any(|opening| line.starts_with(opening))
}

pub(crate) fn is_item(line: &str) -> bool {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_digit());
    ["- ", "* ", "• ", ". ", ") "].iter().any(|mark| rest.starts_with(mark))
}

fn is_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphabetic())
        && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-./".contains(&byte))
}

/// Whether a line is `key:` or `key: value`.
fn has_key(line: &str) -> bool {
    line.split(' ').next().and_then(|word| word.strip_suffix(':')).is_some_and(is_name)
}

/// People write `Note: this`, and configuration files `note: this`.
fn is_setting(line: &str) -> bool {
    has_key(line) && line.starts_with(|c: char| c.is_ascii_lowercase())
}

fn is_statement(line: &str) -> bool {
    is_setting(line)
        || line.split_once('=').is_some_and(|(name, _)| is_name(name.trim_end()))
        || line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).is_some_and(is_name)
        || line.starts_with("./")
        || is_command(line)
}

fn is_command(line: &str) -> bool {
    let has = |list: &str, word: &str| list.split(' ').any(|listed| listed == word);
    let mut words = line.split(' ');
    words.next().is_some_and(|word| has(COMMANDS, word)) && words.next().is_some_and(|word| !has(VERBS, word))
}

fn opens_block(line: &str, inner: &str) -> bool {
    ["{", "[", "(", "):", " \\", "; then", "; do", ": |"].iter().any(|end| line.ends_with(end))
        && !is_item(inner)
        && !line.ends_with(":(")
        || line.starts_with('<') && inner.starts_with('<')
        || line.ends_with(':')
            && !is_item(line)
            && (has_key(line) && has_key(inner) && inner.split_whitespace().count() <= 2
                || is_statement(inner))
        || line.strip_prefix("- ").is_some_and(is_setting) && is_setting(inner)
}

/// A single `todo:` above dashes starts an ordinary list. Below a key with a value, it is YAML.
fn is_yaml_list(line: &str, next: &str) -> bool {
    is_setting(line) && line.split(' ').count() == 2 && is_setting(next) && !next.contains(' ')
}

/// Whether a line is part of a stack trace or a drawing.
fn is_output(line: &str) -> bool {
    let content = line.trim_start();
    let is_call = content.starts_with("at ") && content.contains(['(', '/']);
    indentation(line) > 0 && (is_call || content.starts_with("File \"") || content.starts_with("--> "))
        || [":in `", "--+--", "─┼─", "├─", "└─"].iter().any(|sign| line.contains(sign))
}

/// Whether two lines have a column that starts at the same place, after several spaces.
fn is_aligned(line: &str, next: &str) -> bool {
    let columns = |line: &str| -> Vec<usize> {
        let (mut gap, mut last, mut columns) = (0, '.', Vec::new());
        for (at, c) in line.chars().enumerate() {
            // Some people type two spaces after a sentence.
            if c != ' ' && gap > 1 && !".!?".contains(last) {
                columns.push(at);
            }
            (gap, last) = if c == ' ' { (gap + 1, last) } else { (0, c) };
        }
        columns
    };
    if [line, next]
        .iter()
        .any(|line| !line.contains("  ") || line.contains('`') || is_item(line.trim_start()))
    {
        return false;
    }
    let (above, below) = (columns(line), columns(next));
    // Columns of numbers end at the same place instead.
    above.len().min(below.len()) > 2 || above.iter().any(|at| below.contains(at))
}
