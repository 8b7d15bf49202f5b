//! The files of messages, and profile pictures.

use papo_markup::write;
use serde_json::Value;

use super::Reader;
use crate::builder::append;
use crate::container::split;
use crate::json::{is_set, string};
use crate::text::{first_label, label};
use crate::timeline::{Bytes, Draft, DraftFile};
use crate::{Error, File};

/// The key of a packed file. It has only the id, because exporters change the names.
pub(super) fn key(path: &str) -> Option<String> {
    match path.to_ascii_lowercase().split('/').collect::<Vec<_>>()[..] {
        [.., kind @ ("__uploads" | "__avatars"), id, _] => Some(format!("{kind}/{id}")),
        // A channel may have this name too, and then it holds days.
        [.., "attachments", name] if name.starts_with('f') => {
            Some(format!("__uploads/{}", name.split_once('-')?.0))
        }
        _ => None,
    }
}

impl Reader<'_, '_> {
    pub(super) fn attach(&mut self, draft: &mut Draft, file: &Value, place: &str) -> Result<(), Error> {
        let key = first_label([&file["id"]]).unwrap_or_else(|| draft.files.len().to_string());
        let (mode, access) = (string(&file["mode"]), string(&file["file_access"]));
        let title = first_label([&file["title"], &file["name"]]).unwrap_or_default();
        if (mode == "external" || is_set(&file["is_external"]))
            && let Some(address) = first_link(file, &["external_url", "url_private", "url", "permalink"])
            && let Some(link) = write::link(&write::plain(&title), &address)
        {
            self.to.notes.changed.add("files of other services, which are links here", place);
            append(&mut draft.text, &link);
            return Ok(());
        }
        let is_canvas = matches!(&*mode, "quip" | "canvas" | "list");
        let bytes = match (self.to.packed(format!("__uploads/{key}"))?, &*mode, &*access) {
            (_, "tombstone", _) | (None, _, "file_not_found") => Bytes::Deleted,
            (Some(packed), ..) => packed,
            (_, "hidden_by_limit", _) => Bytes::Hidden,
            (_, _, "access_denied") => Bytes::Denied,
            _ if is_canvas => Bytes::Canvas,
            _ => first_link(file, &["url_private_download", "url_private"])
                .map_or(Bytes::Absent, |link| Bytes::Linked(link, file["size"].as_u64())),
        };
        let name = first_label([&file["name"]]).filter(|_| !is_canvas).unwrap_or_else(|| title.clone());
        if !name.starts_with(&title) {
            self.to.note_unused(file, &[("title", "titles of files")]);
        }
        draft.files.push(DraftFile { key, name, bytes });
        Ok(())
    }

    pub(super) fn picture(&self, id: &str, profile: &Value) -> Result<Option<File>, Error> {
        let is_default = |link: &str| {
            profile["is_custom_image"] == false
                || link.contains("gravatar.com/")
                || link.contains("//a.slack-edge.com/")
        };
        let link = first_link(profile, &["image_512", "image_192", "image_original", "image_72"])
            .filter(|it| !is_default(it));
        let name = label(split(link.as_deref().and_then(|it| it.split('?').next()).unwrap_or("picture")).1);
        let key = format!("__avatars/{id}");
        let bytes = self.to.packed(key.clone())?.or(link.map(|link| Bytes::Linked(link, None)));
        Ok(bytes.map(|bytes| DraftFile { key, name, bytes }.into()))
    }
}

fn first_link(record: &Value, keys: &[&str]) -> Option<String> {
    let is_link = |text: &&str| text.contains("://") && text.len() <= 4096;
    keys.iter().filter_map(|key| record[key].as_str()).find(is_link).map(str::to_owned)
}
