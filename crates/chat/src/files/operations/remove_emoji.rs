use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RemoveEmoji;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for RemoveEmoji {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !context.is_restored {
            chat.files.emoji_maker(self.file).ok_or(Refusal::NoSuchEmoji)?;
            context.require(files::may_remove_emoji(chat, context.author, self.file))?;
            chat.note(Change::Emoji { removed: Some(self.file) });
        }
        files::remove_emoji(chat, self.file);
        Ok(())
    }
}

impl Consequences for RemoveEmoji {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        Some(format!("the custom emoji with the picture {} was removed", self.file))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let user = context.chat.files.emoji_maker(self.file)?;
        context.unless_personal(Act { user, ..context.act(AuditAction::RemoveEmoji) })
    }
}
