//! Tokens, with which programs prove who they are, and the tokens of hooks, which only post to one channel.
//!
//! The log holds only the hash of a token. A token is random enough that its hash needs no salt.

use std::collections::{BTreeMap, BTreeSet};

use data_encoding::HEXLOWER;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::{SessionClaims, TOKEN_PREFIX, TokenDigest};
use serde::{Deserialize, Serialize};

use super::Programs;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::pairs::Pairs;
use crate::views::Change;
use crate::{ChatState, channels, programs};

/// The most tokens of an account, and the most hooks of a channel.
pub(crate) const MAX_TOKENS: usize = 50;

/// What a token is for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Purpose {
    /// It proves its account. The text is its label.
    Account(ErasableText),
    /// It posts to this channel.
    Hook(Index),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Token {
    pub(crate) entry: Index,
    pub(crate) user: Index,
    /// Who made it, and so has seen it.
    pub(crate) author: Index,
    pub(crate) purpose: Purpose,
    pub(crate) digest: TokenDigest,
    pub(crate) created: WallTime,
    pub(crate) only_reads: bool,
}

impl Token {
    /// Whether it lets that user read. A hook only posts, and alerts must not end with the person who set them up.
    pub(crate) fn gives_access_to(&self, user: Index) -> bool {
        self.user == user || self.author == user && matches!(self.purpose, Purpose::Account(_))
    }

    pub(crate) fn user(&self) -> Index {
        self.user
    }

    pub(crate) fn author(&self) -> Index {
        self.author
    }

    pub(crate) fn created(&self) -> WallTime {
        self.created
    }

    /// The channel to which it posts, if it is a hook's.
    pub(crate) fn channel(&self) -> Option<Index> {
        match self.purpose {
            Purpose::Hook(channel) => Some(channel),
            Purpose::Account(_) => None,
        }
    }
}

/// The valid tokens, and the ids of the others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Tokens {
    pub(super) by_id: BTreeMap<u64, Token>,
    /// Each token is found by its account, and by its author.
    pub(super) by_account: Pairs,
    /// A request that is repeated after days would derive the same token again.
    revoked: BTreeSet<u64>,
}

impl Tokens {
    pub(crate) fn add(&mut self, token: Token) {
        let id = token.digest.id();
        // A backup may bring a token that is here already.
        self.remove(id);
        self.by_account.insert(token.user, id);
        self.by_account.insert(token.author, id);
        self.by_id.insert(id, token);
    }

    fn remove(&mut self, id: u64) -> Option<Token> {
        let token = self.by_id.remove(&id)?;
        self.by_account.remove(token.user, id);
        self.by_account.remove(token.author, id);
        Some(token)
    }

    pub(crate) fn is_new(&self, digest: &TokenDigest) -> bool {
        !self.by_id.contains_key(&digest.id()) && !self.revoked.contains(&digest.id())
    }

    pub(crate) fn is_revoked(&self, id: u64) -> bool {
        self.revoked.contains(&id) && !self.by_id.contains_key(&id)
    }

    /// Comparing hashes reveals nothing about a token, however long it takes.
    fn find(&self, token: &str) -> Option<(u64, &Token)> {
        let digest = TokenDigest::of(token);
        self.by_id.get(&digest.id()).filter(|known| known.digest == digest).map(|known| (digest.id(), known))
    }
}

/// Makes a token that every servidor makes again for the same request, so that a retry is answered with it. `secret` is
/// something that only the requester has, and no disk.
pub fn derive_token(chat: &ChatState, prefix: &str, secret: &[u8], request_id: &[u8]) -> Option<String> {
    let key = blake3::derive_key("papo token", chat.accounts.session_key()?.secret());
    let mut hasher = blake3::Hasher::new_keyed(&key);
    let token = hasher.update(blake3::hash(secret).as_bytes()).update(request_id).finalize();
    Some(format!("{prefix}{}", HEXLOWER.encode(&token.as_bytes()[..20])))
}

impl Programs {
    /// The id of a valid token of either kind.
    pub fn token_id(&self, token: &str) -> Option<u64> {
        self.tokens.find(token).map(|(id, _)| id)
    }

    /// Whether this is a valid token that only reads.
    pub fn is_read_token(&self, token: &str) -> bool {
        token.starts_with(TOKEN_PREFIX) && self.tokens.find(token).is_some_and(|(_, token)| token.only_reads)
    }

    /// The id and the label of each token in the user's own name, the oldest first.
    pub fn own_tokens(&self, user: Index) -> Vec<(u64, String)> {
        let mut own: Vec<_> = self.tokens_of(user).collect();
        own.sort_by_key(|token| token.entry);
        let labelled = own.into_iter().filter_map(|token| match &token.purpose {
            Purpose::Account(label) => Some((token.digest.id(), label.text.to_string())),
            Purpose::Hook(_) => None,
        });
        labelled.collect()
    }

    /// Whether the token with that id has ended.
    pub fn has_token_ended(&self, id: u64) -> bool {
        self.token(id).is_none()
    }
}

/// The session that a token of an account stands for.
pub(crate) fn verify_token(chat: &ChatState, token: &str) -> Option<SessionClaims> {
    let (id, &Token { user, ref purpose, .. }) = chat.programs.tokens.find(token)?;
    let is_valid = matches!(purpose, Purpose::Account(_)) && !chat.accounts.is_removed(user);
    let valid_from = chat.accounts.valid_from(user).filter(|_| is_valid)?;
    Some(SessionClaims { user, valid_from, until: WallTime::NEVER, id })
}

/// The tokens of a channel's hooks, by their ids.
pub(crate) fn hooks_of(chat: &ChatState, channel: Index) -> Vec<&Token> {
    let mut hooks = chat.programs.tokens_among(chat.channels.hook_ids(channel));
    // A backup may have brought the same token for another channel.
    hooks.retain(|token| token.channel() == Some(channel));
    hooks
}

/// The account that a hook posts as, and its channel.
pub fn verify_hook(chat: &ChatState, token: &str) -> Option<(Index, Name)> {
    let (_, token) = chat.programs.tokens.find(token)?;
    let Purpose::Hook(channel) = token.purpose else { return None };
    Some((token.user, chat.channels.channel_names().name(channel)))
}

/// Ends those of the tokens that the user has or has made which `is_meant` selects.
fn revoke_tokens_with(chat: &mut ChatState, user: Index, is_meant: impl Fn(&Token) -> bool) {
    let ids = chat
        .programs
        .token_ids_of(user)
        .filter(|id| chat.programs.token(*id).is_some_and(&is_meant))
        .collect();
    revoke_tokens(chat, ids);
}

/// Keeps a token that a backup knows only as ended from being created again, as `papo apply` would try.
pub(crate) fn note_ended_token(chat: &mut ChatState, id: u64) {
    if chat.cluster.rules().lets_operators_manage_channels() && chat.programs.token(id).is_none() {
        chat.programs.tokens.revoked.insert(id);
    }
}

/// Ends these tokens, and erases their labels.
pub(super) fn revoke_tokens(chat: &mut ChatState, ids: BTreeSet<u64>) {
    for id in ids {
        let Some(token) = chat.programs.tokens.remove(id) else { continue };
        chat.programs.tokens.revoked.insert(id);
        match token.purpose {
            Purpose::Account(label) => {
                chat.erasures.push(ErasableData::Text(label.set));
                channels::replace_topics_of(chat, token.user, chat.last_applied() + 1);
                chat.note(Change::Account { user: token.user });
            }
            Purpose::Hook(channel) => {
                // It has no label, but its maker gets the room back with this.
                chat.erasures.push(ErasableData::Text(token.entry));
                chat.channels.remove_hook(channel, token.user, id);
                chat.programs.hooks.remove(id);
                programs::free_name_of_hooks(chat, token.user);
            }
        }
    }
}

/// Ends every token with which that user could read.
pub(super) fn revoke_tokens_of(chat: &mut ChatState, user: Index) {
    revoke_tokens_with(chat, user, |token| token.gives_access_to(user));
}

/// The same for those that were made after an entry.
pub(crate) fn revoke_tokens_after(chat: &mut ChatState, user: Index, entry: Index) {
    revoke_tokens_with(chat, user, |token| token.gives_access_to(user) && token.entry > entry);
}

/// Whether this entry ends a person's own tokens with their sessions. A backup says by itself which tokens have ended.
pub(crate) fn ends_own_tokens(chat: &ChatState, context: ApplyContext) -> bool {
    chat.cluster.rules().ends_own_tokens() && !context.is_imported
}

/// Ends the tokens in a person's own name.
pub(crate) fn revoke_own_tokens(chat: &mut ChatState, user: Index) {
    revoke_tokens_with(chat, user, |token| token.user == user && token.channel().is_none());
}

/// Ends the tokens that the user has made for bots.
pub(crate) fn revoke_bot_tokens_of(chat: &mut ChatState, user: Index) {
    revoke_tokens_with(chat, user, |token| token.user != user && token.gives_access_to(user));
}

/// Ends the token that stands for this session, if one does.
pub(super) fn revoke_token_of_session(chat: &mut ChatState, user: Index, session: u64) {
    revoke_tokens_with(chat, user, |token| token.user == user && token.digest.id() == session);
}
