//! **The one list of what can end.** Every subject matches it without `_`, and ends what it keeps for that session, account or channel.

use papo_protocol::log::Index;

use super::ChatState;

/// Something that has ended. An id is that of the account, or of the channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// Sessions of an account. Whether its tokens go on is for the operation to say.
    Sessions(Index, EndedSessions),
    /// The key that has signed all sessions and invitations.
    SessionKey,
    /// All sessions and tokens of an account, because somebody else may have had them.
    Credentials(Index),
    /// An account, until it is reactivated.
    AccountDeactivated(Index),
    AccountDeleted(Index),
    ChannelDeleted(Index),
}

/// Which sessions of an account have ended, by their ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EndedSessions {
    One(u64),
    AllBut(u64),
    All,
}

impl ChatState {
    /// Tells every subject what the entry that is being applied has ended.
    pub(super) fn end(&mut self, ending: Ending) {
        // This pattern keeps a new subject from compiling until it is added below.
        let Self {
            applied,
            dedup_table: _,
            cluster: _,
            timekeeping: _,
            accounts: _,
            channels: _,
            handles: _,
            programs: _,
            files: _,
            messages: _,
            schedule: _,
            attention: _,
            calls: _,
            apps: _,
            retention: _,
            logins: _,
            mails: _,
            recovery: _,
            // These keep nothing for a session, an account or a channel. A preview ends with the text of its message.
            previews: _,
            administration: _,
            changes: _,
            erasures: _,
        } = self;
        let index = applied.index + 1;
        self.end_in_channels(ending, index);
        self.end_in_programs(ending);
        self.end_in_handles(ending, index);
        self.end_in_files(ending);
        self.end_in_messages(ending);
        self.end_in_attention(ending);
        self.end_in_calls(ending);
        self.end_in_apps(ending);
        self.end_in_schedule(ending);
        self.end_in_mail(ending);
        self.end_in_recovery(ending);
        self.end_in_retention(ending);
        self.end_in_logins(ending);
        // Accounts go last, because the other subjects still ask who has the name.
        self.end_in_accounts(ending, index);
    }
}
