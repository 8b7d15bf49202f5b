//! `pins.add`, `.remove` and `.list`, and `reactions.get`. Slack calls the message of such a method an item.

use papo_client::operation::Pin;
use papo_client::query::{Limit, Messages, PAGE_ITEMS, PresentMessage};
use papo_client::{Failure, Refusal};
use papo_protocol::log::NameKind;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Timestamp;
use super::names::Place;
use super::{messages, reactions, reading};

async fn target(call: &Call<'_>, place: &Place) -> Result<PresentMessage, Error> {
    let ts = call.arguments.require("timestamp").map_err(|error| error.named("no_item_specified"))?;
    Timestamp::parse(ts).ok_or_else(|| Error::bad_argument("timestamp").named("bad_timestamp"))?;
    messages::target(call, place, ts).await
}

pub(super) async fn pin(call: &Call<'_>, remove: bool) -> Result<Value, Error> {
    let pin = Pin::new(target(call, &call.place().await?).await?.index, remove);
    if reactions::write_change(call, pin.into(), usize::from(remove)).await? {
        Ok(json!({}))
    } else if remove {
        Err(Error::new("no_pin", "The message is not pinned.", "A mensagem não está fixada."))
    } else {
        Err(Error::new("already_pinned", "The message is already pinned.", "A mensagem já está fixada."))
    }
}

/// One page is enough, because Slack allows only 100 pins.
pub(super) async fn pins(call: &Call<'_>) -> Result<Value, Error> {
    let mut place = call.place().await?;
    let query = Messages {
        channel: place.channel(),
        with: place.person(),
        pinned: true,
        limit: Limit::new(PAGE_ITEMS),
        ..Messages::default()
    };
    let mut pinned = call.ask(query).await?.messages;
    pinned.sort_by(|one, other| other.pinned_at.cmp(&one.pinned_at));
    let users = pinned.iter().filter_map(|message| message.pinned_by.clone()).collect();
    place.names.add(call, NameKind::User, users).await?;
    let mut items = items(call, &place, &pinned).await?;
    for (item, message) in items.iter_mut().zip(&pinned) {
        let time = message.pinned_at.as_ref().unwrap_or(&message.timestamp);
        item["created"] = Timestamp::of_time(time).seconds().into();
        item["created_by"] = place.names.user(message.pinned_by.as_ref().unwrap_or(&message.user)).into();
    }
    Ok(json!({ "items": items }))
}

pub(super) async fn reactions(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let message = target(call, &place).await?;
    let item = items(call, &place, &[message]).await?.pop();
    Ok(item.ok_or_else(|| Failure::new(None, Refusal::NoSuchMessage.into()))?)
}

async fn items(call: &Call<'_>, place: &Place, messages: &[PresentMessage]) -> Result<Vec<Value>, Error> {
    let shown = reading::show_in(call, place, messages).await?;
    let items = shown.into_iter().zip(messages).map(|(mut shown, message)| {
        shown["permalink"] = reading::permalink(call, message).into();
        json!({ "type": "message", "channel": place.id(), "message": shown })
    });
    Ok(items.collect())
}
