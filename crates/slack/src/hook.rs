//! Puts the parts of a hook's payload together.

use papo_markup::OMISSION;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use serde_json::{Map, Value};

use crate::fields::LONG_BYTES;
use crate::fields::Origin::Hook;
use crate::mrkdwn::{Dialect, convert};
use crate::{Keyed, Message, PayloadError, attachment, blocks, body, calls, color, elements};

/// The parts of an attachment that may stand at the top of a body. Two come before the text, and two after it.
const AROUND_TEXT: [&[&str]; 4] = [
    &["pretext"],
    &["author_name", "author_link", "title", "title_link"],
    &["fields"],
    &["image_url", "thumb_url", "footer"],
];

/// A message of any length, whose texts still have the tags of [`calls`].
pub(crate) struct Draft {
    pub(crate) markdown: String,
    /// What is not shown, but calls too.
    pub(crate) unseen: String,
    pub(crate) color: Option<String>,
}

pub(crate) fn message(body: &[u8], content_type: &str) -> Result<Message, PayloadError> {
    let arguments = body::arguments(body, content_type)?;
    let unfurls_links = unfurls_links(&arguments);
    let keyed = keyed(&arguments);
    let mut shown = draft(&arguments, MESSAGE_BYTES).ok_or(PayloadError::NoText)?;
    let lacks_end = body::is_cut(&arguments) || calls::length(&shown.markdown) > LONG_BYTES;
    // Each reading of a long body takes megabytes.
    drop(arguments);
    if let Some(text) = shown.whole_message().filter(|_| !lacks_end) {
        return Ok(Message { text, color: shown.color, unfurls_links, whole_text: None, keyed });
    }
    let abridged =
        lacks_end.then(|| draft(&body::abridged_arguments(body, content_type).ok()?, MESSAGE_BYTES));
    if let Some(Draft { markdown, unseen, color }) = abridged.flatten() {
        shown = Draft { markdown, unseen: shown.unseen + &unseen, color: shown.color.or(color) };
    }
    let text = calls::finish_with_both_ends(&shown.markdown, &shown.unseen);
    Ok(Message {
        text,
        color: shown.color,
        unfurls_links,
        whole_text: Some(body::whole_text(body, content_type)?),
        keyed,
    })
}

fn keyed(arguments: &Map<String, Value>) -> Option<Keyed> {
    let text = |name| arguments.get(name).map(|value| Hook.text(value).trim().to_owned());
    let [key, state, time] = body::OF_REPORT.map(|name| text(name).unwrap_or_default());
    (!key.is_empty()).then_some(Keyed { key, state, time })
}

impl Draft {
    /// Returns the text of its message, if all of it fits there. Mentions can make it longer.
    fn whole_message(&self) -> Option<String> {
        let text = (calls::length(&self.markdown) <= MESSAGE_BYTES)
            .then(|| calls::finish(&self.markdown, &self.unseen))?;
        Some(text).filter(|text| {
            !text.ends_with(OMISSION) || calls::without_tags(&self.markdown).ends_with(OMISSION)
        })
    }
}

/// Returns as much of a payload as one message shows, or `None` if it has no content.
pub(crate) fn beginning(arguments: &Map<String, Value>) -> Option<String> {
    draft(arguments, MESSAGE_BYTES).map(|draft| calls::finish(&draft.markdown, &draft.unseen))
}

/// Converts a payload that will be shortened to `most` bytes. Returns `None` if it has no content.
pub(crate) fn draft(arguments: &Map<String, Value>, most: usize) -> Option<Draft> {
    let get = |key: &str| arguments.get(key).unwrap_or(&Value::Null);
    let is_off = |key| matches!(Hook.text(get(key)).trim().to_ascii_lowercase().as_str(), "false" | "0");
    let has_items = |list: &Value| Hook.items(list).any(Value::is_object);
    let attachments = match (get("attachments"), &get("props")["attachments"]) {
        (own, of_props) if Hook.items(own).len() == 0 => of_props,
        (own, _) => own,
    };
    let dialect = if is_off("mrkdwn") { Dialect::Plain } else { Dialect::Unknown };
    let text = Hook.paragraphs([
        convert(&Hook.content(get("text")), dialect),
        convert(&Hook.content(get("markdown_text")), Dialect::Markdown),
    ]);
    let calling = if is_off("mrkdwn") || is_off("link_names") { text.clone() } else { calls::allow(&text) };
    let blocks = blocks::render(Hook, get("blocks"));
    let below = attachment::render_all(Hook, attachments);
    // Beside blocks, `text` is only their summary for notifications.
    let main = if blocks.is_empty() || blocks == text {
        attachment::under(Hook, &text, &calling, &below)
    } else if elements::are_marks(&blocks) || !has_items(get("blocks")) {
        Hook.paragraphs([calling, blocks, below])
    } else {
        attachment::under(Hook, &blocks, &blocks, &below)
    };
    let [pretext, heading, fields, footer] = AROUND_TEXT.map(|keys| {
        let part = keys.iter().filter_map(|key| Some((*key, arguments.get(*key)?.clone()))).collect();
        // Senders that serve several chats repeat these parts in an attachment.
        let is_new = |part: &String| !format!("\n{main}\n").contains(&format!("\n{part}\n"));
        Some(attachment::render_all(Hook, &part)).filter(is_new).unwrap_or_default()
    });
    let is_blank = main.is_empty() && pretext.is_empty() && fields.is_empty();
    let main = if is_blank { convert(&Hook.text(get("fallback")), dialect) } else { main };
    // A title alone shows a payload of another format, whose sender must learn that its text is not read.
    let main = if is_blank && main.is_empty() {
        main
    } else {
        Hook.paragraphs([pretext, heading, main, fields, footer])
    };
    let main = Hook.paragraphs([main, convert(&Hook.text(&get("props")["card"]), Dialect::Markdown)]);
    if main.is_empty() && !has_items(attachments) && !has_items(get("blocks")) {
        return None;
    }
    let is_cut = main.is_empty() || body::is_cut(arguments) && !main.ends_with(OMISSION);
    let priority = Hook.text(&get("priority")["priority"]).trim().to_lowercase();
    let priority = Some(priority.as_str()).filter(|it| !matches!(*it, "" | "standard"));
    let parts =
        [priority.map(|it| elements::mark("priority", it)), Some(main), is_cut.then(|| OMISSION.to_owned())];
    let markdown = Hook.paragraphs(parts.into_iter().flatten());
    let mut unseen = text;
    if calls::length(&markdown) > most {
        let formatted =
            [get("markdown_text"), get("blocks"), attachments, get("pretext"), get("fields"), get("footer")]
                .into_iter()
                .chain((!is_off("mrkdwn")).then(|| get("text")));
        formatted.for_each(|part| calls::collect(part, &mut unseen));
    }
    Some(Draft { markdown, unseen, color: color::worst(get("color"), attachments, get("blocks")) })
}

/// Whether the message's link is to get a preview. By default Slack unfurls the links of a text, but no web pages in a layout.
pub fn unfurls_links(arguments: &Map<String, Value>) -> bool {
    let get = |key: &str| arguments.get(key).unwrap_or(&Value::Null);
    match Hook.text(get("unfurl_links")).trim().to_ascii_lowercase().as_str() {
        "" => {
            let layouts = [get("blocks"), get("attachments"), &get("props")["attachments"]];
            layouts.into_iter().all(|layout| Hook.items(layout).len() == 0)
        }
        value => matches!(value, "true" | "1"),
    }
}
