//! What Papo's own exports add to Slack's format, mostly under the key `papo` of a record.

use serde_json::Value;

use super::{Reader, files};
use crate::container::{Entry, split};
use crate::json::{is_set, string};
use crate::text::{first_label, label};
use crate::timeline::{Draft, DraftFile};
use crate::{CustomEmoji, Error, File};

/// The file that lists the custom emoji.
pub const EMOJI_LIST: &str = "papo_emoji.json";
/// Ends the made-up address of somebody who has none.
pub const NO_EMAIL_DOMAIN: &str = "@papo.invalid";

/// Reads what a message has besides Slack's keys. Its `text` must still be there.
pub(super) fn complete(draft: &mut Draft, message: &mut Value) {
    let own = &message["papo"];
    if own.is_object() {
        draft.typed = Some(string(own.get("text").unwrap_or(&message["text"])).into_owned());
        draft.color = first_label([&own["color"]]);
        draft.is_deleted = is_set(&own["deleted"]);
        // They only repeat the pages and the messages to which the text links.
        message["attachments"] = Value::Null;
    }
}

/// A flag of a person. Papo's own value wins, because other importers may need another one.
pub(super) fn flag(user: &Value, key: &str) -> bool {
    is_set(user["papo"].get(key).unwrap_or(&user[key]))
}

impl Reader<'_, '_> {
    pub(super) fn emoji(&mut self, entry: &Entry) -> Result<(), Error> {
        self.to.contents.lists_emoji = true;
        self.list(EMOJI_LIST, entry, |this, record| {
            match first_label([&record["name"]]).zip(this.packed_picture(record)?) {
                Some((name, picture)) => this.to.contents.emoji.push(CustomEmoji { name, picture }),
                None => this.to.notes.left_out.add("custom emoji without a name or a picture", EMOJI_LIST),
            }
            Ok(())
        })
    }

    /// The file at the path in a record's `picture`.
    pub(super) fn packed_picture(&self, record: &Value) -> Result<Option<File>, Error> {
        let path = string(&record["picture"]);
        let Some(key) = files::key(&path) else { return Ok(None) };
        let name = label(split(&path).1);
        Ok(self.to.packed(key.clone())?.map(|bytes| DraftFile { key, name, bytes }.into()))
    }
}
