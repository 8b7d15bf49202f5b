//! Tokens, with which programs prove who they are, and the tokens of hooks, which only post to one channel.
//!
//! The log holds only the hash of a token. A token is random enough that its hash needs no salt.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hasher;

use data_encoding::HEXLOWER;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Name};
use papo_protocol::{SessionClaims, TOKEN_PREFIX, TokenDigest};
use serde::{Deserialize, Serialize};

use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::state::ChatState;
use crate::views::Change;

/// The most tokens of an account, and the most hooks of a channel.
pub(super) const MAX_TOKENS: usize = 50;

/// What a token is for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Purpose {
    /// It proves its account. The text is its label.
    Account(ErasableText),
    /// It posts to this channel.
    Hook(Index),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Token {
    pub(super) entry: Index,
    pub(super) user: Index,
    /// Who made it, and so has seen it.
    pub(super) author: Index,
    pub(super) purpose: Purpose,
    pub(super) digest: TokenDigest,
    pub(super) created: WallTime,
    pub(super) only_reads: bool,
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
pub(super) struct Tokens {
    pub(super) by_id: BTreeMap<u64, Token>,
    /// The channel, the account and the id of each hook.
    hooks: BTreeSet<(Index, Index, u64)>,
    /// A request that is repeated after days would derive the same token again.
    revoked: BTreeSet<u64>,
}

impl Tokens {
    pub(super) fn add(&mut self, token: Token) {
        let id = token.digest.id();
        if let Purpose::Hook(channel) = token.purpose {
            self.hooks.insert((channel, token.user, id));
        }
        self.by_id.insert(id, token);
    }

    pub(super) fn is_new(&self, digest: &TokenDigest) -> bool {
        !self.by_id.contains_key(&digest.id()) && !self.revoked.contains(&digest.id())
    }

    pub(super) fn count(&self, is_meant: impl Fn(&Token) -> bool) -> usize {
        self.by_id.values().filter(|token| is_meant(token)).count()
    }

    /// Whether any hook posts under this account.
    pub(super) fn is_used_by(&self, user: Index) -> bool {
        self.hooks.iter().any(|(_, of, _)| *of == user)
    }

    /// Whether a hook of this account posts to the channel.
    pub(super) fn has_hook(&self, channel: Index, user: Index) -> bool {
        self.hooks.range((channel, user, 0)..=(channel, user, u64::MAX)).next().is_some()
    }

    /// Comparing hashes reveals nothing about a token, however long it takes.
    fn find(&self, token: &str) -> Option<(u64, &Token)> {
        let digest = TokenDigest::of(token);
        self.by_id.get(&digest.id()).filter(|known| known.digest == digest).map(|known| (digest.id(), known))
    }
}

impl ChatState {
    /// Makes a token that every servidor makes again for the same request, so that a retry is answered with it. `secret` is
    /// something that only the requester has, and no disk.
    pub fn derive_token(&self, prefix: &str, secret: &[u8], request_id: &[u8]) -> Option<String> {
        let key = blake3::derive_key("papo token", self.session_key()?.secret());
        let mut hasher = blake3::Hasher::new_keyed(&key);
        let token = hasher.update(blake3::hash(secret).as_bytes()).update(request_id).finalize();
        Some(format!("{prefix}{}", HEXLOWER.encode(&token.as_bytes()[..20])))
    }

    /// The id of a valid token of either kind.
    pub fn token_id(&self, token: &str) -> Option<u64> {
        self.programs.tokens.find(token).map(|(id, _)| id)
    }

    /// Whether this is a valid token that only reads.
    pub fn is_read_token(&self, token: &str) -> bool {
        token.starts_with(TOKEN_PREFIX)
            && self.programs.tokens.find(token).is_some_and(|(_, token)| token.only_reads)
    }

    /// The session that a token of an account stands for.
    pub(crate) fn verify_token(&self, token: &str) -> Option<SessionClaims> {
        let (id, &Token { user, ref purpose, .. }) = self.programs.tokens.find(token)?;
        let is_valid = matches!(purpose, Purpose::Account(_)) && !self.is_removed(user);
        let valid_from = self.accounts.valid_from(user).filter(|_| is_valid)?;
        Some(SessionClaims { user, valid_from, until: WallTime::NEVER, id })
    }

    /// The account that a hook posts as, and its channel.
    pub fn verify_hook(&self, token: &str) -> Option<(Index, Name)> {
        let (_, token) = self.programs.tokens.find(token)?;
        let Purpose::Hook(channel) = token.purpose else { return None };
        Some((token.user, self.channel_names().name(channel)))
    }

    /// Ends the tokens that `is_meant` selects, and erases their labels.
    pub(super) fn revoke_tokens(&mut self, is_meant: impl Fn(&Token) -> bool) {
        let ended: Vec<_> = self.programs.tokens.by_id.extract_if(.., |_, token| is_meant(token)).collect();
        for (id, token) in ended {
            self.programs.tokens.revoked.insert(id);
            match token.purpose {
                Purpose::Account(label) => {
                    self.erasures.push(ErasableData::Text(label.set));
                    self.replace_topics_of(token.user, self.last_applied() + 1);
                    self.note(Change::Account { user: token.user });
                }
                Purpose::Hook(channel) => {
                    self.programs.tokens.hooks.remove(&(channel, token.user, id));
                    self.free_name_of_hooks(token.user);
                }
            }
        }
    }

    /// Ends every token with which that user could read.
    pub(super) fn revoke_tokens_of(&mut self, user: Index) {
        self.revoke_tokens(|token| token.gives_access_to(user));
    }

    /// The same for those that were made after an entry.
    pub(crate) fn revoke_tokens_after(&mut self, user: Index, entry: Index) {
        self.revoke_tokens(|token| token.gives_access_to(user) && token.entry > entry);
    }

    /// Whether this entry ends a person's own tokens with their sessions. A backup says by itself which tokens have ended.
    pub(crate) fn ends_own_tokens(&self, context: ApplyContext) -> bool {
        self.rules().ends_own_tokens() && !context.is_imported
    }

    /// Ends the tokens in a person's own name.
    pub(crate) fn revoke_own_tokens(&mut self, user: Index) {
        self.revoke_tokens(|token| token.user == user && token.channel().is_none());
    }

    /// The id and the label of each token in the user's own name, the oldest first.
    pub fn own_tokens(&self, user: Index) -> Vec<(u64, String)> {
        let mut own: Vec<_> = self.tokens().filter(|token| token.user == user).collect();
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

    /// Ends the tokens that the user has made for bots.
    pub(crate) fn revoke_bot_tokens_of(&mut self, user: Index) {
        self.revoke_tokens(|token| token.user != user && token.gives_access_to(user));
    }

    /// Ends the token that stands for this session, if one does.
    pub(crate) fn revoke_token_of_session(&mut self, user: Index, session: u64) {
        self.revoke_tokens(|token| token.user == user && token.digest.id() == session);
    }
}
