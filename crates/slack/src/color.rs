//! The colour of an attachment.

use std::cmp::Reverse;

use papo_protocol::operation::Color;
use serde_json::Value;

use crate::fields::Origin::Hook;

/// Returns the first of the most alarming colours. A message has one bar, and a failure must not stand beside a green one.
pub(crate) fn worst(own: &Value, attachments: &Value, blocks: &Value) -> Option<String> {
    let all = attachments.as_array().map_or(std::slice::from_ref(attachments), Vec::as_slice);
    let levels = Hook.items(blocks).filter(|it| it["type"] == "alert").filter_map(|it| {
        match it["level"].as_str()? {
            "error" => parse("danger"),
            "success" => parse("good"),
            level => parse(level),
        }
    });
    all.iter()
        .map(|it| &it["color"])
        .chain([own])
        .filter_map(|it| parse(&Hook.text(it)))
        .chain(levels)
        .min_by_key(|it| Reverse(alarm(it)))
}

/// Ranks `#rrggbb` by its hue: red, orange, yellow, and then all others.
fn alarm(color: &str) -> u8 {
    let [_, red, green, blue] =
        u32::from_str_radix(&color[1..], 16).unwrap_or(0).to_be_bytes().map(i32::from);
    let chroma = red.max(green) - red.min(green).min(blue);
    if chroma < 32 || blue > red {
        return 0;
    }
    let hue = if red >= green { 60 * (green - blue) / chroma } else { 120 + 60 * (blue - red) / chroma };
    match hue {
        -30..18 => 3,
        18..36 => 2,
        36..66 => 1,
        _ => 0,
    }
}

/// Returns `#rrggbb` for one of Slack's names, a common name of CSS, or hexadecimal digits with or without `#`.
pub(crate) fn parse(color: &str) -> Option<String> {
    let color = color.trim().to_ascii_lowercase();
    if let Ok(known) = color.parse::<Color>() {
        return Some(known.to_string());
    }
    let digits = color.strip_prefix('#').unwrap_or(&color);
    match digits.len() {
        _ if !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) => None,
        3 => Some(std::iter::once('#').chain(digits.chars().flat_map(|digit| [digit; 2])).collect()),
        // Gitea prints a number, without its leading zeros.
        4 | 5 if !color.starts_with('#') => Some(format!("#{digits:0>6}")),
        // The last two of eight digits are the opacity.
        8 => Some(format!("#{}", &digits[..6])),
        _ => None,
    }
}
