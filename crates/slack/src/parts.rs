//! A message of the Web API, as the one or more messages that Papo needs for it.

use std::collections::{BTreeSet, HashMap};

use papo_markup::OMISSION;
use papo_protocol::Layout;
use papo_protocol::operation::SetControls;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use serde_json::{Map, Value, json};

use crate::fields::LONG_BYTES;
use crate::fields::Origin::Hook;
use crate::{Interactive, Source, attachment, blocks, body, calls, hook, layout, replace_ids};

type Arguments = Map<String, Value>;

/// The most bytes of the blocks of one part. The rest is for mentions.
const GROUP_BYTES: usize = MESSAGE_BYTES - 512;
/// The most parts. [`LONG_BYTES`] need fewer, unless they are mostly at signs.
const MAX_PARTS: usize = 40;

/// What the ids in a message stand for.
#[derive(Clone, Debug, Default)]
pub struct IdNames {
    /// For the [`mentioned_ids`](crate::mentioned_ids).
    pub in_texts: HashMap<String, String>,
    /// For the [`picked_ids`](layout::picked_ids).
    pub in_menus: HashMap<String, String>,
}

/// What a program posts.
#[derive(Clone, Debug)]
pub struct LongMessage {
    /// At least one.
    pub parts: Vec<Part>,
    /// The worst colour of an attachment, as `#rrggbb`.
    pub color: Option<String>,
    /// What the program gets back.
    pub source: Source,
    /// Whether its end is missing.
    pub is_cut: bool,
}

/// One message of Papo.
#[derive(Clone, Debug, Default)]
pub struct Part {
    /// Markdown that is valid as the text of a message.
    pub text: String,
    /// Its controls, for clients that draw no layout.
    pub interactive: Option<Interactive>,
    /// It is empty if the part has no whole block.
    pub layout: Layout,
    /// Its own blocks and attachments.
    pub source: Source,
    /// Whether its blocks have inputs that no layout could be made of.
    pub has_failed_layout: bool,
}

impl LongMessage {
    /// Reads [`arguments`](crate::arguments) that are [identified](layout::identify).
    ///
    /// Returns `None` if there is nothing to show.
    pub fn read(arguments: &Arguments, names: &IdNames) -> Option<Self> {
        let named = with_names(arguments, names);
        let whole = hook::draft(&named, LONG_BYTES)?;
        let length = calls::length(&whole.markdown);
        let mut called = BTreeSet::new();
        let mut parts = Vec::new();
        let source = Source::of(arguments);
        if length <= MESSAGE_BYTES || !source.has_lists() {
            parts = parts_of(arguments, &named, &whole, names, &mut called);
        } else {
            for group in groups(arguments, &named) {
                let named = with_names(&group, names);
                let Some(draft) = hook::draft(&named, LONG_BYTES) else { continue };
                parts.extend(parts_of(&group, &named, &draft, names, &mut called));
            }
        }
        let is_cut = length > LONG_BYTES || parts.len() > MAX_PARTS || body::is_cut(arguments);
        parts.truncate(MAX_PARTS);
        // The file with the whole text goes with a later part, which an update can delete.
        if (!parts.last()?.text.ends_with(OMISSION) || parts.len() == 1) && is_cut {
            parts.push(Part { text: OMISSION.to_owned(), ..Part::default() });
        }
        Some(Self { parts, color: whole.color, source, is_cut })
    }

    /// The Markdown of all parts.
    pub fn text(&self) -> String {
        self.parts.iter().map(|part| part.text.as_str()).collect::<Vec<_>>().join("\n\n")
    }

    /// Returns the write that stores what goes beside a part, and whether that has the whole source. A later part is given the `ts` of the
    /// first, or an empty text if that is not known.
    pub fn beside(&self, part: &Part, first_ts: Option<&str>) -> (SetControls, bool) {
        let mut write = part.controls();
        let needs_source = first_ts.is_none() && !self.source.is_plain() || part.has_elements();
        if !needs_source && part.layout.is_empty() {
            return (write, true);
        }
        write.layout = Some(part.layout.to_json().into());
        // A press must bring all blocks, because bots send them back in an update.
        let whole = if needs_source { &self.source } else { &Source::default() };
        let own = whole.with_blocks_of(&part.source);
        let mut only_layout = SetControls::new(0, &[]);
        only_layout.layout.clone_from(&write.layout);
        for (source, is_whole) in [(whole, true), (&whole.without_summary(), true), (&own, false)] {
            for write in [&mut write].into_iter().chain((!part.layout.is_empty()).then_some(&mut only_layout))
            {
                write.blocks = Some(source.to_json(first_ts).into());
                if write.fits() {
                    return (write.clone(), is_whole);
                }
            }
        }
        write.layout = Some(Layout::default().to_json().into());
        write.blocks = Some(whole.only_metadata().to_json(first_ts).into());
        (write, false)
    }
}

impl Part {
    /// Whether people can press or enter something.
    pub fn has_elements(&self) -> bool {
        self.interactive.is_some() || self.layout.elements().next().is_some()
    }

    fn controls(&self) -> SetControls {
        let Some(interactive) = &self.interactive else { return SetControls::new(0, &[]) };
        let mut write = SetControls::new(0, &interactive.controls);
        write.caption = Some(interactive.caption.as_str().into());
        write
    }
}

fn with_names(arguments: &Arguments, names: &IdNames) -> Arguments {
    let mut named = arguments.clone();
    if !names.in_texts.is_empty() {
        replace_ids(&mut named, &|id| names.in_texts.get(id).cloned());
    }
    named
}

/// A text that is too long even by itself is split, and its controls go under its end.
fn parts_of(
    arguments: &Arguments,
    named: &Arguments,
    draft: &hook::Draft,
    names: &IdNames,
    called: &mut BTreeSet<String>,
) -> Vec<Part> {
    let texts = calls::finish_in_parts(&draft.markdown, &draft.unseen, called);
    let mut parts: Vec<_> = texts.into_iter().map(|text| Part { text, ..Part::default() }).collect();
    let Some((last, earlier)) = parts.split_last_mut() else { return parts };
    last.interactive = Interactive::from_arguments(named);
    last.source = Source::default().with_blocks_of(&Source::of(arguments));
    match layout::convert(named, &|id| names.in_menus.get(id).cloned()) {
        Ok(layout) if earlier.is_empty() => last.layout = layout,
        Ok(layout) => {
            let controls = last.interactive.as_ref().map_or(0, |interactive| interactive.controls.len());
            last.has_failed_layout = layout.elements().count() > controls;
        }
        Err(_) => last.has_failed_layout = true,
    }
    if let Some(interactive) = last.interactive.as_mut().filter(|_| !earlier.is_empty()) {
        interactive.caption.clone_from(&last.text);
    }
    parts
}

/// Divides the blocks and attachments among messages, so that each keeps its look and its controls.
fn groups(arguments: &Arguments, named: &Arguments) -> Vec<Arguments> {
    let mut first = arguments.clone();
    let mut items = Vec::new();
    for key in ["blocks", "attachments"] {
        let Some((given, named)) = first.remove(key).zip(named.get(key)) else { continue };
        let render = if key == "blocks" { blocks::render } else { attachment::render_all };
        let lengths = Hook.items(named).map(|item| calls::length(&render(Hook, item)));
        items.extend(Hook.items(&given).zip(lengths).map(|(item, length)| (key, item.clone(), length)));
    }
    // Beside blocks, `text` is only their summary.
    let is_summary = items.first().is_some_and(|(key, ..)| *key == "blocks");
    let text = if is_summary { None } else { hook::draft(&first, LONG_BYTES) };
    let mut used = text.map_or(0, |draft| calls::length(&draft.markdown));
    let mut total = used;
    let mut groups = Vec::new();
    let mut group = first;
    for (key, item, length) in items {
        if total > LONG_BYTES {
            break;
        }
        if used > 0 && length > 0 && used + length > GROUP_BYTES {
            groups.push(std::mem::take(&mut group));
            used = 0;
        }
        if used + length > 0 {
            used += length + blocks::RULE.len();
        }
        total += length;
        if let Value::Array(list) = group.entry(key).or_insert_with(|| json!([])) {
            list.push(item);
        }
    }
    groups.push(group);
    groups
}
