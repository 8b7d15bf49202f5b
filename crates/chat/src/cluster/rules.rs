//! Every rule that depends on the cluster version, by name.
//!
//! A start may replay the whole log, and the digest covers each outcome. So an entry is always applied by the rules of the version
//! that was in force when it was written. Nothing else in this crate compares versions.

/// The rules of one cluster version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules(u32);

impl Rules {
    /// The rules of that version.
    pub const fn of(version: u32) -> Self {
        Self(version)
    }
}

macro_rules! rules {
    ($(since $version:literal { $($(#[$doc:meta])* $name:ident,)* })*) => {
        impl Rules {$($(
            $(#[$doc])*
            pub const fn $name(self) -> bool {
                self.0 >= $version
            }
        )*)*}
    };
}

// Only `apply` meets a version below 5, because no such chat is served.
rules! {
    since 2 {
        /// Messages can be unread, and the log holds their mentions.
        tracks_reading,
        /// The request ids of imports have a bound of their own.
        bounds_import_ids,
        /// Every member of a public channel may invite.
        lets_members_invite,
    }
    since 3 {
        /// Channels and messages pass to heirs, and the last administrator stays.
        has_inheritance,
        /// A reply is unread for all who follow every thread of its conversation.
        notifies_of_all_replies,
        /// An edit that adds a mention is unread from the edit on.
        notifies_of_edits,
    }
    since 4 {
        /// People are told what administrators have done to their accounts.
        gives_notices,
        /// Administrators may reset a second factor, and not only operators.
        lets_admins_reset_second_factors,
        /// Operators may revoke invitations, and those for one name can be revoked.
        revokes_any_invitation,
        /// A link that resets a password is checked again when its login is applied.
        rechecks_resets,
    }
    since 5 {
        /// No client can use up the request id of an import.
        separates_import_ids,
        /// The log holds readings of the wall clock. Before, an empty entry marked a jump.
        logs_clock,
        /// No password protects the operator's number, which a login without a name could give it.
        trusts_operator,
        /// Mailed invitations belong to their addresses, and all invitations to their issuers.
        tracks_invitations,
        /// An account that lost its password by a deactivation may reset it.
        resets_lost_passwords,
        /// The sessions of an account are listed as devices.
        lists_devices,
        /// People who recover their own account get a notice too.
        notices_own_recovery,
        /// The audit trail has the changes to somebody's own ways in.
        audits_own_changes,
        /// The logins that an administrator has admitted are withdrawn with the role.
        withdraws_admissions,
        /// An edit keeps the mentions of a handle that is renamed or removed.
        keeps_former_handles,
        /// A scheduled message to oneself is unread.
        marks_own_reminders,
        /// A removed preview stays away.
        remembers_declined_previews,
        /// Scheduled messages return to their author after a logout everywhere, or if their channel has become public.
        returns_exposed_messages,
    }
    since 6 {
        /// A chat with a team is closed, and has the password policy on.
        closes_for_team,
        /// Devices are logged with texts that can be erased.
        erases_devices,
        /// An invitation link ends when somebody who has used it loses access.
        ends_links_with_holders,
        /// A person's own tokens end with their sessions.
        ends_own_tokens,
        /// The tokens of somebody with single sign-on pause without a login.
        pauses_tokens,
        /// Only `reinstate` connects a suspended login again.
        guards_suspended_logins,
        /// A backup's age limit for the whole chat never erases what the chat has from elsewhere.
        guards_messages_from_restored_age,
        /// The scheduled messages of a deleted channel return to their authors.
        returns_messages_of_deleted_channels,
        /// The coordinator erases statuses that have ended.
        erases_ended_statuses,
        /// The coordinator sends copies of read markers to the other servidores.
        copies_markers,
        /// Backups have supplements.
        has_supplements,
        /// The audit trail has `change_address` also for an address that an administrator sets.
        audits_all_addresses,
        /// Pushes go on without content after a session of single sign-on has expired.
        pushes_after_sign_on,
        /// Profiles have fields, which a provider fills in.
        has_profile_fields,
        /// Groups fill channels, so a restore takes nobody's membership for granted.
        has_user_groups,
        /// Operators manage all channels, as `papo apply` needs.
        lets_operators_manage_channels,
        /// Somebody who is banned from a channel does not inherit it. An administrator may have joined it nevertheless.
        passes_over_banned_heirs,
    }
}
