use papo_core::chat::operation::ConversationRef;
use papo_core::chat::{ChatState, Operation};
use papo_core::log::{Name, NameKind};
use papo_wire::names;

/// Sets whom the text of an operation mentions: only people who may read it.
pub fn find_mentions(chat: &ChatState, operation: &mut Operation) {
    let Some((text, _)) = operation.handler_mut().mentions_mut() else { return };
    let Some(text) = text.as_str().filter(|text| text.contains('@')).map(str::to_owned) else { return };
    let id = |kind, name: Option<&Name>| chat.id_of(kind, name?);
    let find = |spelling: &str| {
        let name = names::refer(spelling).ok()?;
        let display = chat.user(&name)?.to_owned();
        let user = id(NameKind::User, Some(&name));
        let may_read = match operation.handler().conversation()? {
            ConversationRef::Channel(channel) => chat.may_read(user, id(NameKind::Channel, channel.name())?),
            ConversationRef::User(dst) => id(NameKind::User, dst.name()) == user,
        };
        may_read.then_some(Name { display, key: name.key })
    };
    let found = papo_markup::mentions(&text, find);
    if let Some((_, mentions)) = operation.handler_mut().mentions_mut() {
        mentions.0 = found.into_iter().map(Into::into).collect();
    }
}
