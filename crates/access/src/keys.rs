//! Which exports and imports need an operator's key.

use papo_core::chat::operation::{DeleteMessage, EditMessage, Requester};
use papo_core::chat::{ChatState, Operation, RestoreStep};
use papo_core::log::{Name, NameKind, NameRef};
use papo_wire::request::{Body, Sender};

use crate::Received;

impl Received {
    /// Whether it restores a deletion, an edit, an expulsion, a revocation or an age, with which a stranger could remove what is
    /// here. A restore may delete the accounts and the messages that it has made for deleted ones.
    fn restores_a_removal(&self, chat: &ChatState) -> bool {
        let Body::Restore(RestoreStep::Record { operation, .. }) = &self.body else { return false };
        match operation {
            Operation::DeleteAccount(deletion) => {
                let user = deletion.user.as_ref().map_or(self.author.as_ref(), NameRef::name);
                !user.is_some_and(|user| user.display.starts_with(Name::DELETED_USER))
            }
            Operation::SetAvatar(_) => {
                self.author.as_ref().and_then(|it| chat.avatar(chat.id_of(NameKind::User, it)?)).is_some()
            }
            Operation::CancelUpload(_)
            | Operation::RevokeToken(_)
            | Operation::SetRetention(_)
            | Operation::RemoveEmoji(_)
            | Operation::ImportMark(_)
            | Operation::AttachFile(_) => true,
            Operation::DetachFile(detach) => chat.file_info(detach.file).is_some(),
            Operation::Ban(ban) => ban.channel.is_none(),
            Operation::DeleteMessage(DeleteMessage { target, .. })
            | Operation::EditMessage(EditMessage { target, .. }) => !chat.was_restored_without_text(*target),
            _ => false,
        }
    }

    /// Whether this needs a key that the sender lacks: an operator's for an export or import, a gateway's for single sign-on.
    pub fn lacks_key(&self, chat: &ChatState) -> bool {
        if matches!(&self.body, Body::Write(operation) if operation.handler().requester() == Requester::Gateway)
        {
            return !self.access.is_gateway && self.access.sender < Sender::Trusted;
        }
        self.body.needs_trust()
            && match self.access.sender {
                Sender::Client => true,
                Sender::OpenClient => {
                    chat.has_had_private_data()
                        || chat.has_scheduled_messages()
                        || self.body.imports_private_data()
                        || self.restores_a_removal(chat)
                }
                Sender::Trusted | Sender::Operator => false,
            }
    }
}
