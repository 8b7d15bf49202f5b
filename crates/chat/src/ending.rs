//! **The one list of what can end.** Every subject matches it without `_`, and ends what it keeps for that session, account or channel.

use papo_protocol::log::Index;

use crate::{
    ChatState, accounts, apps, attention, calls, channels, files, handles, mail, previews, programs,
    recovery, schedule, user_groups,
};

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
    /// Tells the subjects that repeat parts of a message's text that it is replaced or gone.
    pub(super) fn end_text(&mut self, message: Index) {
        previews::remove_preview(self, message);
        apps::remove_thread_title(self, message);
    }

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
            usage: _,
            credentials: _,
            outbox: _,
            invitations: _,
            preferences: _,
            recovery: _,
            user_groups: _,
            declarations: _,
            // These keep nothing for a session, an account or a channel. A preview ends with the text of its message.
            previews: _,
            administration: _,
            changes: _,
            erasures: _,
        } = self;
        let index = applied.index + 1;
        channels::end_in_channels(self, ending, index);
        programs::end_in_programs(self, ending);
        self.declarations.end_in_declarations(ending);
        user_groups::end_in_user_groups(self, ending);
        handles::end_in_handles(self, ending, index);
        files::end_in_files(self, ending);
        self.messages.end_in_messages(ending);
        // Reminders are found by the saved messages, which are among the preferences.
        attention::end_in_attention(self, ending);
        crate::preferences::end_in_preferences(self, ending);
        calls::end_in_calls(self, ending);
        apps::end_in_apps(self, ending);
        schedule::end_in_schedule(self, ending);
        mail::end_in_mail(self, ending);
        recovery::end_in_recovery(self, ending);
        self.retention.end_in_retention(ending);
        self.usage.end_in_usage(ending);
        crate::invitations::end_in_invitations(self, ending);
        crate::credentials::end_in_credentials(self, ending);
        // Accounts go last, because the other subjects still ask who has the name.
        accounts::end_in_accounts(self, ending, index);
    }
}
