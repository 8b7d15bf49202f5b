//! Which messages can be deleted.

use papo_protocol::operation::DeleteMessage;
use papo_protocol::{Operation, Refusal};

use super::support::{Chat, channel, join, login, message, name, publish};
use crate::operation::Rule;
use crate::records::record;

/// The answer when `author` deletes the last thing that `ana` did.
fn deleting(ana: Operation, author: &str) -> Result<DeleteMessage, Refusal> {
    let mut chat = Chat::founded();
    chat.apply("ana", None, login());
    chat.apply("bob", None, login());
    chat.apply("", None, channel("geral"));
    chat.apply("ana", None, ana);
    let last = chat.log.last().expect("just written");
    let mut delete = DeleteMessage::new(last.index);
    let record = record(&chat.state, last).expect("it is an operation");
    delete.authorize(&chat.state, &name(author), &record)?;
    Ok(delete)
}

#[test]
fn ones_own_message_can_be_deleted_where_it_was_said() {
    let public = deleting(publish("geral", "oi"), "ana").expect("it is hers");
    assert_eq!((public.channel.expect("in a channel").display(), public.dst), ("geral", None));
    let private = deleting(message("bob", "oi"), "ana").expect("it is hers");
    assert_eq!((private.channel, private.dst.expect("it has a recipient").display()), (None, "bob"));
}

#[test]
fn only_own_messages_can_be_deleted() {
    assert_eq!(deleting(publish("geral", "oi"), "bob"), Err(Refusal::Denied));
    assert_eq!(deleting(message("bob", "oi"), "bob"), Err(Refusal::NoSuchMessage));
    assert_eq!(deleting(join("geral"), "ana"), Err(Refusal::NoSuchMessage));
}
