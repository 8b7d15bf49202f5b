//! Lays a mail out as plain text and as HTML. Every text is cleaned here, so no name can add a line or markup.

const PAGE_STYLE: &str = "max-width:560px;margin:0 auto;padding:16px;font:16px/1.5 system-ui,Arial,sans-serif;overflow-wrap:anywhere";
const BUTTON_STYLE: &str = "display:inline-block;padding:10px 20px;border-radius:8px;background:#0b7a5c;color:#fff;font-weight:600;text-decoration:none";
const LINK_STYLE: &str = "color:#0b7a5c";
const NOTE_STYLE: &str = "font-size:14px;color:#5c6662";
const RULE_STYLE: &str = "margin:32px 0;border:0;border-top:1px solid #ccc";
/// Asks SendGrid and SES not to lead a link, which may be a secret, through their counters of clicks.
const NO_TRACKING: &str = "clicktracking=\"off\" ses:no-track";

/// A mail in one language.
pub(crate) struct Version {
    pub(crate) language: &'static str,
    pub(crate) subject: String,
    pub(crate) blocks: Vec<Block>,
}

/// A paragraph. Links have their label first, and then their address.
pub(crate) enum Block {
    Text(String),
    /// Small print.
    Note(String),
    Link(String, String),
    Button(String, String),
}

pub(crate) fn plain(versions: &[Version]) -> String {
    let paragraph = |block: &Block| match block {
        Block::Text(text) | Block::Note(text) => format!("{}\n", one_line(text)),
        Block::Link(label, url) | Block::Button(label, url) => format!("{}:\n{url}\n", one_line(label)),
    };
    let section = |version: &Version| version.blocks.iter().map(paragraph).collect::<Vec<_>>().join("\n");
    versions.iter().map(section).collect::<Vec<_>>().join("\n* * *\n\n")
}

pub(crate) fn html(versions: &[Version]) -> String {
    let sections: Vec<_> = versions.iter().map(html_section).collect();
    let body = sections.join(&format!("<hr style=\"{RULE_STYLE}\">\n"));
    format!(
        "<!doctype html>\n<html><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\"></head>\n\
         <body><div style=\"{PAGE_STYLE}\">\n{body}</div></body></html>\n"
    )
}

fn html_section(Version { language, subject, blocks }: &Version) -> String {
    let link = |label: &str, url: &str, style| {
        format!("<p><a {NO_TRACKING} href=\"{}\" style=\"{style}\">{}</a></p>\n", escape(url), escape(label))
    };
    let paragraphs = blocks.iter().map(|block| match block {
        Block::Text(text) => format!("<p>{}</p>\n", escape(text)),
        Block::Note(text) => format!("<p style=\"{NOTE_STYLE}\">{}</p>\n", escape(text)),
        Block::Link(label, url) => link(label, url, LINK_STYLE),
        Block::Button(label, url) => link(label, url, BUTTON_STYLE),
    });
    let paragraphs: String = paragraphs.collect();
    format!(
        "<div lang=\"{language}\">\n<h1 style=\"font-size:20px\">{}</h1>\n{paragraphs}</div>\n",
        escape(subject)
    )
}

fn escape(text: &str) -> String {
    one_line(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// Replaces line breaks, control characters and overrides of the writing direction with a space.
pub(crate) fn one_line(text: &str) -> String {
    let is_gap = |it: char| {
        it.is_whitespace()
            || it.is_control()
            || matches!(it, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    text.split(is_gap).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}
