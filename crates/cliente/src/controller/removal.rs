//! Explains to a user that they are no longer in a channel.

use papo_client::{ConversationName, Reason, Record, Refusal};

use super::pending::{Pending, is_speech};
use super::{Chat, Controller, Notice};
use crate::command::quoted;
use crate::language::say;

impl<C: Chat> Controller<C> {
    pub(super) fn unfollowed(&mut self, channel: String) {
        let is_leaving = self.pending.values().any(Pending::is_leaving);
        let mut unasked = false;
        if let Some(me) = &mut self.me {
            unasked = !is_leaving && me.following.find(&channel).is_some();
            if unasked {
                me.lost.insert(&channel);
                me.lost.insert(self.known.titles.renamed(&channel).unwrap_or(&channel));
            }
            me.leave(&channel);
        }
        self.notices.push(Notice::Unfollowed { channel, unasked });
    }

    /// Explains the refusal of a message in a channel that the user was in. Servidores deny that a private one exists.
    pub(super) fn why_shut_out(&self, own: &Record, reason: Reason) -> Option<String> {
        let ConversationName::Channel(channel) = own.conversation()? else { return None };
        let me = self.me.as_ref().filter(|_| self.interactive && is_speech(own))?;
        me.lost.find(&channel).or_else(|| me.following.find(&channel))?;
        (reason == Refusal::NoSuchChannel.into()).then(|| {
            say!(
                "alguém tirou você do canal, ou o apagou; ↑ traz o seu texto de volta",
                "somebody removed you from the channel, or deleted it; ↑ brings your text back"
            )
        })
    }

    /// What to do about a channel that was not found.
    pub(super) fn instead_of_joining(&self, channel: &str) -> String {
        if self.me.as_ref().is_some_and(|me| me.lost.find(channel).is_some()) {
            return say!(
                "ele foi apagado, ou é privado: para voltar, só com um convite de lá",
                "it was deleted, or it is private: to come back, somebody in it must invite you"
            );
        }
        match channel.strip_prefix('@').and_then(|user| self.known.users.find(user)).map(quoted) {
            Some(user) => say!(
                "para escrever em particular: /msg {user} MENSAGEM",
                "to write in private: /msg {user} MESSAGE"
            ),
            None => say!("para criar: /canal {channel}", "to create it: /channel {channel}"),
        }
    }
}
