//! What a push holds: a declarative Web Push message, which Safari shows by itself and the page's worker elsewhere.

use http::Uri;
use papo_chat::{Notification, Route};
use papo_markup::Node;
use papo_texts::Language;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::json;
use unicode_segmentation::UnicodeSegmentation;

/// Push services take 4096 bytes, of which encryption needs 103 (RFC 8291, section 4).
pub const MAX_PAYLOAD: usize = 3993;
/// No device shows more.
const MAX_TITLE: usize = 600;
const MAX_BODY: usize = 1000;

/// What `encodeURIComponent` escapes.
const COMPONENT: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'!')
    .remove(b'~')
    .remove(b'*')
    .remove(b'\'')
    .remove(b'(')
    .remove(b')');

/// Whether a route can be appended to this address of the page.
pub fn is_page(page: &str) -> bool {
    let is_web = |page: Uri| matches!(page.scheme_str(), Some("http" | "https"));
    !page.contains('#') && page.parse().is_ok_and(is_web)
}

/// The fragment that opens the conversation, as `routeTo` of the page makes it.
pub(crate) fn route(notification: &Notification) -> String {
    let (kind, name) = match &notification.route {
        Route::Channel(name) => ('c', name),
        Route::Private(name) => ('p', name),
        Route::Reminder { link, .. } | Route::LateMention { link, .. } => ('m', link),
        Route::Test | Route::SignIn => return "#/".to_owned(),
    };
    let thread = notification.thread.map(|root| format!("/t/{root}")).unwrap_or_default();
    format!("#/{kind}/{}{thread}", utf8_percent_encode(name, COMPONENT))
}

/// Returns the JSON for one browser, of at most [`MAX_PAYLOAD`] bytes; `None` if the addresses alone are longer.
pub fn payload(notification: &Notification, page: &str, language: &str) -> Option<String> {
    let language = Language::closest_to(language);
    let route = route(notification);
    let mut text = String::new();
    flatten(&papo_markup::parse(&notification.text, |_| None), &mut text);
    name_forward(&mut text, language);
    let mut data = json!({"route": route, "index": notification.index, "user": notification.receiver});
    match notification.route {
        Route::Reminder { message, .. } => data["reminder"] = message.into(),
        Route::LateMention { message, .. } => data["late"] = message.into(),
        Route::Test => data["test"] = true.into(),
        Route::SignIn => data["sign_in"] = true.into(),
        Route::Channel(_) | Route::Private(_) => {}
    }
    let (title, text) = fixed_text(&notification.route)
        .map_or((&*notification.title, text), |id| ("Papo", language.say(id, &[])));
    // Escapes make the size hard to predict.
    (0..5).find_map(|halvings| {
        let json = json!({
            "web_push": 8030,
            // Safari then asks the worker, which knows what has rung already.
            "mutable": true,
            "notification": {
                "title": shorten(title, MAX_TITLE >> halvings),
                "body": shorten(text.trim(), MAX_BODY >> halvings),
                "navigate": format!("{page}{route}"),
                "tag": route,
                "lang": language.tag(),
                "data": data,
            },
        });
        Some(json.to_string()).filter(|json| json.len() <= MAX_PAYLOAD)
    })
}

/// The id of what a push without a message says.
const fn fixed_text(route: &Route) -> Option<&'static str> {
    match route {
        Route::Test => Some("push-test"),
        Route::SignIn => Some("push-signIn"),
        Route::Channel(_) | Route::Private(_) | Route::Reminder { .. } | Route::LateMention { .. } => None,
    }
}

/// Puts a word in place of the address that ends a forward. The original stays out, since a push cannot be taken back.
fn name_forward(text: &mut String, language: &Language) {
    let last = text.trim_end().rfind('\n').map_or(0, |end| end + 1);
    if text[last..]
        .strip_prefix("↪ ")
        .is_some_and(|address| address.contains("#/m/") && !address.contains(' '))
    {
        text.replace_range(last.., &format!("↪ {}", language.say("push-forwarded", &[])));
    }
}

/// Appends the text without its formatting, each block on a line of its own.
fn flatten(nodes: &[Node], out: &mut String) {
    let end_line = |out: &mut String| {
        if !out.ends_with(['\n', '\u{a0}']) {
            out.push('\n');
        }
    };
    for node in nodes {
        match node {
            Node::Text(text) | Node::Code { text } | Node::Mention { text, .. } => out.push_str(text),
            Node::Break => out.push('\n'),
            Node::Rule => out.push_str("---\n"),
            Node::Block { text, .. } => {
                end_line(out);
                out.push_str(text);
                end_line(out);
            }
            Node::List { start, children } => {
                for (item, position) in children.iter().zip(0..) {
                    end_line(out);
                    let number = start.map(|start| format!("{}.", start.saturating_add(position)));
                    out.extend([number.as_deref().unwrap_or("•"), "\u{a0}"]);
                    flatten(item.children(), out);
                }
                end_line(out);
            }
            Node::Paragraph { children } | Node::Quote { children } | Node::Heading { children, .. } => {
                end_line(out);
                flatten(children, out);
                end_line(out);
            }
            _ => flatten(node.children(), out),
        }
    }
}

/// Cuts after at most `bytes`, and never inside a letter or an emoji.
fn shorten(text: &str, bytes: usize) -> String {
    if text.len() <= bytes {
        return text.to_owned();
    }
    let end = text.grapheme_indices(true).map(|(at, _)| at).take_while(|at| *at <= bytes).last();
    format!("{}…", text[..end.unwrap_or(0)].trim_end())
}
