//! Reads the answer of `emoji.list`.

use std::io::Read;
use std::iter::successors;

use papo_import_formats::{CustomEmoji, File, Link, Location};
use serde_json::Value;

use super::Unavailable;

const ALIAS: &str = "alias:";
/// This also ends a circle.
const MAX_ALIASES: usize = 8;

/// An alias becomes an emoji of its own, with the same picture.
pub(super) fn read(answer: impl Read) -> Result<Vec<CustomEmoji>, Unavailable> {
    let answer: Value = serde_json::from_reader(answer).map_err(|_| Unavailable::Unexpected)?;
    if answer["ok"] != true {
        return Err(match answer["error"].as_str().unwrap_or_default() {
            "invalid_auth" | "not_authed" | "account_inactive" | "token_revoked" | "token_expired" => {
                Unavailable::TokenRefused
            }
            "missing_scope" | "not_allowed_token_type" => Unavailable::MissingScope,
            "ratelimited" => Unavailable::RateLimited,
            _ => Unavailable::Unexpected,
        });
    }
    let list = &answer["emoji"];
    let emoji = |name: &String| {
        let chain = successors(list[name].as_str(), |value| list[value.strip_prefix(ALIAS)?].as_str());
        let location = match chain.take(MAX_ALIASES).find(|value| !value.starts_with(ALIAS)) {
            Some(link) => Location::Linked(Link(link.to_owned())),
            None => Location::Missing("aliases of a standard or deleted emoji"),
        };
        let picture = File { key: name.clone(), name: name.clone(), size: None, location };
        CustomEmoji { name: name.clone(), picture }
    };
    Ok(list.as_object().into_iter().flat_map(|list| list.keys()).map(emoji).collect())
}
