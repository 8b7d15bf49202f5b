//! The colour of an attachment.

/// Returns `#rrggbb` for one of Slack's names, a common name of CSS, or hexadecimal digits with or without `#`.
pub(crate) fn parse(color: &str) -> Option<String> {
    let color = color.trim().to_ascii_lowercase();
    let digits = match color.as_str() {
        "good" | "green" => "2eb886",
        "warning" | "yellow" => "daa038",
        "danger" | "red" => "d00000",
        "orange" => "eb6420",
        "blue" => "439fe0",
        "purple" => "9b59b6",
        "gray" | "grey" => "808080",
        other => other.strip_prefix('#').unwrap_or(other),
    };
    match digits.len() {
        _ if !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) => None,
        3 => Some(std::iter::once('#').chain(digits.chars().flat_map(|digit| [digit; 2])).collect()),
        // Gitea prints a number, without its leading zeros.
        4 | 5 if !color.starts_with('#') => Some(format!("#{digits:0>6}")),
        // The last two of eight digits are the opacity.
        6 | 8 => Some(format!("#{}", &digits[..6])),
        _ => None,
    }
}
