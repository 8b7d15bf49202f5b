//! Turns the view that a bot has sent into the keys of `show_view`.

use std::collections::{BTreeSet, HashMap};

use papo_protocol::operation::{ShowView, ShowViewFields};
use papo_protocol::wire::json::Bounds;
use papo_slack::layout::{self, LayoutError};
use serde_json::{Map, Value};

use crate::admission::body::parse_in_turn;
use crate::routes::slack::call::Caller;
use crate::routes::slack::error::Error;
use crate::routes::slack::mentions::{names_of, picks_of};

/// What a bot decides about a view. Bots also send back the keys that they were given, such as `state`.
pub(super) const KEYS: &[&str] = &[
    "type",
    "title",
    "submit",
    "close",
    "blocks",
    "callback_id",
    "external_id",
    "private_metadata",
    "clear_on_close",
    "notify_on_close",
];
/// Slack's limits.
const MAX_BYTES: usize = 250 * 1024;
const MAX_BLOCKS: usize = 100;
const MAX_CHARS: [(&str, usize); 3] =
    [("callback_id", 255), ("external_id", 255), ("private_metadata", 3000)];
/// A longer title or label is cut. Slack refuses more than 24 characters.
const LABEL_CHARS: usize = 48;
/// A view that is full of short options has about so many values.
pub(super) const BOUNDS: Bounds = Bounds { keys: None, shorten_after: usize::MAX, values: 25_000 };

/// The problem of a view that breaks a rule.
pub(super) const INVALID: &str = "invalid_view";

/// Why a view cannot be shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    TooLarge,
    /// With Slack's name for what Papo lacks.
    Unsupported(&'static str),
    /// With the key that is wrong, and what it must be.
    Invalid(&'static str, &'static str),
}

pub(super) struct Content {
    /// The keys that say what the view shows.
    fields: ShowViewFields,
    /// The view with the ids that were filled in.
    pub(super) source: String,
}

impl Content {
    /// The JSON is parsed twice, because it must not wait in memory for the names of its ids. `reader` names the person.
    /// A view without an `external_id` gets `inherited_id`.
    pub(super) async fn read(
        caller: &Caller,
        json: &str,
        is_home: bool,
        reader: &str,
        inherited_id: Option<&str>,
    ) -> Result<Result<Self, Fault>, Error> {
        // Some clients put the view's JSON into a text.
        let json = serde_json::from_str::<String>(json).unwrap_or_else(|_| json.to_owned());
        let memory = &caller.web.memory;
        let inherited_id = inherited_id.map(str::to_owned);
        let (source, mentioned, picked) =
            match parse_in_turn(memory, move || identify(&json, is_home, inherited_id)).await? {
                Ok(identified) => identified,
                Err(fault) => return Ok(Err(fault)),
            };
        let names = names_of(caller, &mentioned, Some(reader)).await?;
        let picks = picks_of(caller, &picked, reader).await?;
        Ok(parse_in_turn(memory, move || Self::convert(source, &names, &picks)).await?)
    }

    fn convert(
        source: String,
        names: &HashMap<String, String>,
        picks: &HashMap<String, String>,
    ) -> Result<Self, Fault> {
        let mut view: Map<String, Value> = serde_json::from_str(&source).unwrap_or_default();
        papo_slack::replace_ids(&mut view, &|id| names.get(id).cloned());
        let blocks = layout::convert(&view, &|id| picks.get(id).cloned())?;
        let view = Value::Object(view);
        let mut fields = ShowViewFields::default();
        if view["type"] == "modal" {
            let label = |key, is_required| {
                let label = layout::plain(&view[key], LABEL_CHARS);
                if is_required && label.is_empty() {
                    return Err(Fault::Invalid(key, "a `plain_text` object"));
                }
                Ok(Some(label.into()))
            };
            fields.title = label("title", true)?;
            fields.submit = label("submit", blocks.has_inputs())?;
            fields.close = label("close", false)?;
            fields.notify_on_close = view["notify_on_close"] == true;
            fields.clear_on_close = view["clear_on_close"] == true;
        }
        let blocks = blocks.to_json();
        if blocks.len().max(source.len()) > ShowView::MAX_BYTES {
            return Err(Fault::TooLarge);
        }
        fields.layout = Some(blocks.into());
        fields.external_id = view["external_id"].as_str().map(|id| id.trim().into());
        Ok(Self { fields, source })
    }

    /// Adds the content to the keys that say where it goes.
    pub(super) fn at(&self, place: ShowViewFields) -> ShowViewFields {
        ShowViewFields {
            action: place.action,
            interaction: place.interaction,
            interaction_time: place.interaction_time,
            acknowledge: place.acknowledge,
            view: place.view,
            revision: place.revision,
            to: place.to,
            source: Some(self.source.as_str().into()),
            ..self.fields.clone()
        }
    }
}

/// Checks a view. Returns its source, the ids that its texts mention, and those that its menus begin with.
fn identify(
    json: &str,
    is_home: bool,
    inherited_id: Option<String>,
) -> Result<(String, BTreeSet<String>, BTreeSet<String>), Fault> {
    let mut view = match (Bounds { keys: Some(KEYS), ..BOUNDS }).parse(json.as_bytes()) {
        Ok(view) if view.to_string().len() > MAX_BYTES => return Err(Fault::TooLarge),
        Err(error) if error.is_data() => return Err(Fault::TooLarge),
        Ok(Value::Object(view)) => view,
        _ => return Err(Fault::Invalid("view", "a JSON object")),
    };
    view.retain(|_, value| !value.is_null());
    if let Some(id) = inherited_id
        && view.get("external_id").is_none_or(|given| given == "")
    {
        view.insert("external_id".to_owned(), id.into());
    }
    let kind = if is_home { "home" } else { "modal" };
    if view.get("type").is_none_or(|given| given != kind) {
        return Err(Fault::Invalid("type", kind));
    }
    if view.get("blocks").and_then(Value::as_array).is_none_or(|blocks| blocks.len() > MAX_BLOCKS) {
        return Err(Fault::Invalid("blocks", "a list of up to 100 blocks"));
    }
    for (key, most) in MAX_CHARS {
        if view.get(key).is_some_and(|value| value.as_str().is_none_or(|text| text.chars().count() > most)) {
            return Err(Fault::Invalid(key, "a text: up to 255 characters for ids, and 3000 for metadata"));
        }
    }
    layout::identify(&mut view);
    let mentioned = papo_slack::mentioned_ids(&view);
    let picked = layout::picked_ids(&view);
    Ok((Value::Object(view).to_string(), mentioned, picked))
}

impl Fault {
    /// The word that the person's client gets.
    pub(super) const fn problem(self) -> &'static str {
        match self {
            Self::TooLarge => "view_too_large",
            Self::Unsupported(name) => name,
            Self::Invalid(..) => INVALID,
        }
    }
}

impl From<LayoutError> for Fault {
    fn from(error: LayoutError) -> Self {
        match error {
            LayoutError::Unsupported(name) => Self::Unsupported(name),
            LayoutError::Invalid(rule) => Self::Invalid("blocks", rule),
        }
    }
}

impl From<Fault> for Error {
    fn from(fault: Fault) -> Self {
        match fault {
            Fault::TooLarge => Self::new(
                fault.problem(),
                "The view is too large: the limit is 250 kB.",
                "A view é grande demais: o máximo é 250 kB.",
            ),
            Fault::Unsupported(name) => Self::new(
                "invalid_arguments",
                format!("Papo does not support the element `{name}`."),
                format!("O Papo não tem o elemento `{name}`."),
            ),
            Fault::Invalid(key, rule) => Self::new(
                "invalid_arguments",
                format!("In this view, `{key}` must be {rule}."),
                format!("Nesta view, `{key}` falta ou não é válido."),
            ),
        }
    }
}
