//! Ends an answer at the [budget](super::budget), and says in `note` how to get the rest.

mod conversation;
mod ranking;
#[cfg(test)]
mod tests;

use std::mem;

use rmcp::model::JsonObject;
use serde_json::Value;

use super::budget::{ANSWER_BYTES, fitting, shrink, size};

/// Room for the keys that say how to go on.
const NOTE_BYTES: usize = 1000;
/// `people` has pages of its own, and names no ids. So a place in it is the page's `after`, plus this for each person to skip. No
/// index is so large, and the sum is still exact in JavaScript.
const PERSON_STEP: u64 = 1_000_000_000_000;
/// More channels than an answer has room for, because each takes over 80 bytes.
const CHANNELS: usize = ANSWER_BYTES / 80;

/// How a tool's answer goes on.
#[derive(Clone, Copy)]
pub(super) enum Paging {
    /// The next page is `before` this key of the last message.
    Before(&'static str),
    /// `lookup` reads the messages in `rest`.
    Rest,
    /// The same, but long texts are cut first.
    Ranking,
    /// Older and newer messages are read by their indices.
    Conversation,
    /// The chat returns the whole list under this key, so `after` is the number of items to skip.
    Whole(&'static str),
    /// The same for `directory`, which skips them itself.
    Channels,
    /// See [`PERSON_STEP`].
    People,
}

impl Paging {
    /// Returns the keys that the chat is to get.
    pub(super) fn of_read(self, keys: &JsonObject) -> JsonObject {
        let mut read = keys.clone();
        match (self, after(keys)) {
            (Self::Whole(_), Some(_)) => drop(read.remove("after")),
            (Self::Channels, after) => {
                read.retain(|key, _| key != "after" || after.is_none());
                read.insert("skip".to_owned(), after.unwrap_or(0).into());
                read.insert("count".to_owned(), CHANNELS.into());
            }
            (Self::People, Some(after)) => read["after"] = (after % PERSON_STEP).into(),
            _ => {}
        }
        read
    }

    /// Fits the chat's answer to a call with these keys into the budget.
    pub(super) fn fit(self, answer: &mut Value, keys: &JsonObject) {
        let after = after(keys).unwrap_or(0);
        let way_on = match self {
            Self::Before(key) => end_before(answer, key),
            Self::Rest => end_with_rest(answer),
            Self::Ranking => end_ranking(answer),
            Self::Conversation => conversation::end(answer, keys),
            Self::Whole(list) => end_list(answer, list, after, after, 1),
            Self::Channels => {
                let skipped = answer.as_object_mut().and_then(|keys| keys.remove("skipped")?.as_u64());
                end_list(answer, "channels", after, after.saturating_sub(skipped.unwrap_or(0)), 1)
            }
            Self::People => end_list(answer, "people", after, after / PERSON_STEP, PERSON_STEP),
        };
        if let Some(way_on) = way_on {
            answer["note"] = format!("This answer had no room for everything. {way_on}").into();
        }
    }
}

fn after(keys: &JsonObject) -> Option<u64> {
    // The chat takes `0.0` too.
    let after = keys.get("after")?.as_f64().filter(|after| *after >= 0.0 && after.fract() == 0.0)?;
    Some(after as u64)
}

fn end_before(answer: &mut Value, key: &str) -> Option<String> {
    cut(answer, "messages", 0)?;
    answer["next"] = answer["messages"].as_array()?.last()?[key].clone();
    answer["more"] = true.into();
    Some(format!("Ask again with {} as `before`.", answer["next"]))
}

fn end_with_rest(answer: &mut Value) -> Option<String> {
    let mut rest: Vec<_> =
        cut(answer, "messages", 0)?.iter().map(|message| message["index"].clone()).collect();
    if let Some(Value::Array(near)) = answer.get_mut("near") {
        near.retain(|index| !rest.contains(index));
    }
    rest.extend(take(answer, "rest"));
    answer["rest"] = rest.into();
    Some("To read the other messages, use `lookup` with `rest` as `targets`.".to_owned())
}

fn end_ranking(answer: &mut Value) -> Option<String> {
    let mut hits = take(answer, "messages");
    ranking::shorten_texts(&mut hits, room_in(answer));
    let has_cut_text = hits.iter().any(|hit| hit.get("shortened").is_some());
    answer["messages"] = hits.into();
    let whole = "To read a `shortened` message whole, give its `index` to `lookup`.";
    end_with_rest(answer).or_else(|| has_cut_text.then(|| whole.to_owned()))
}

/// Leaves out the first `skip` items. Each other adds `step` to the place in the list.
fn end_list(answer: &mut Value, list: &str, after: u64, skip: u64, step: u64) -> Option<String> {
    cut(answer, list, skip as usize)?;
    let next = after + step * answer[list].as_array()?.len() as u64;
    answer["next"] = next.into();
    Some(format!("For more `{list}`, ask again with {next} as `after`."))
}

/// Keeps the items after `skipped` that have room, and at least one. Returns the later ones, if there are any.
fn cut(answer: &mut Value, list: &str, skipped: usize) -> Option<Vec<Value>> {
    let mut items: Vec<_> = take(answer, list).into_iter().skip(skipped).collect();
    let room = room_in(answer);
    shrink(items.first_mut()?, room);
    let rest = items.split_off(fitting(&items, room).max(1));
    answer[list] = items.into();
    (!rest.is_empty()).then_some(rest)
}

/// Empties a list, and returns its items.
fn take(answer: &mut Value, list: &str) -> Vec<Value> {
    answer.get_mut(list).and_then(Value::as_array_mut).map(mem::take).unwrap_or_default()
}

/// Makes room in an answer whose lists are taken out, and returns how much there is.
fn room_in(answer: &mut Value) -> usize {
    let root = answer.get_mut("root").map(Value::take);
    shrink(answer, ANSWER_BYTES * 2 / 5);
    if let Some(mut root) = root {
        shrink(&mut root, ANSWER_BYTES * 2 / 5);
        answer["root"] = root;
    }
    (ANSWER_BYTES - NOTE_BYTES).saturating_sub(size(answer))
}
