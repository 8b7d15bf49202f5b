use papo_protocol::Refusal;
use papo_protocol::log::NameRef;
use papo_protocol::operation::SetAvatar;

use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for SetAvatar {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        chat.accounts.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        match files::set_avatar(chat, user, self.file) {
            // A backup lacks the pictures that were replaced.
            Err(_) if context.is_restored => {}
            result => result?,
        }
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetAvatar {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.files.avatar(scene.context.author).is_some();
        had_one.then(|| format!("the picture of {} was replaced or removed", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
