use papo_protocol::Refusal;
use papo_protocol::query::{CustomEmoji, EmojiInfo, EmojiPage, QueryReply};

use crate::files;
use crate::query::{Asker, Plan, QueryRule};

/// The most emoji in one reply.
const PAGE: usize = 1000;

impl QueryRule for CustomEmoji {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let mut later = chat.files.emoji_after(self.after.unwrap_or(0)).map(|(index, name, file)| {
            let maker = chat
                .files
                .emoji_maker(file)
                .filter(|it| chat.accounts.user_names().is_listed(*it) && asker.may_see(*it));
            EmojiInfo {
                index,
                name: name.to_owned(),
                file,
                user: maker.map(|maker| chat.accounts.user_names().display(maker).to_owned()),
                may_remove: files::may_remove_emoji(chat, user, file),
            }
        });
        let emoji: Vec<_> = later.by_ref().take(PAGE).collect();
        let next = later.next().and(emoji.last()).map(|last| last.index);
        let may_add = !chat.channels.is_guest(user);
        let page = EmojiPage { emoji, next, total: chat.files.emoji_count(), may_add };
        Ok(Plan::Reply(QueryReply::CustomEmoji(Box::new(page))))
    }
}
