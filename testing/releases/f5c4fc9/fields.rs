//! The types that a program sends or receives through `papo-client` of release f5c4fc9, under the paths of that release.
//! It leaves out what `../2a59ace/fields.rs` names.
//! Never change this file: if it does not compile, the literals and patterns of existing programs do not either.
//! docs/developing/formats.md says where a new key goes instead.

/// Makes a pattern of each line, which compiles only while the type has these fields, all public.
/// Only an `open` one may have further fields: it is `#[non_exhaustive]`, or has private ones. Of an `enum`, the path is checked.
macro_rules! fields {
    ($($kind:ident $Type:ident $(::$Variant:ident)? { $($field:tt),* })*) => {
        $(pattern! { $kind $Type $(::$Variant)? { $($field),* } })*
    };
}

macro_rules! pattern {
    (exact $Type:ident $(::$Variant:ident)? { $($field:tt),* }) => {
        const _: fn(released::$Type) -> bool = |it| matches!(it, released::$Type $(::$Variant)? { $($field: _),* });
    };
    (open $Type:ident $(::$Variant:ident)? { $($field:tt),* }) => {
        const _: fn(released::$Type) -> bool = |it| matches!(it, released::$Type $(::$Variant)? { $($field: _,)* .. });
    };
    (enum $Type:ident {}) => {
        const _: fn(released::$Type) = |_| ();
    };
}

mod client {
    use papo_client as released;

    fields! {
        enum Answer {}
        enum ConversationName {}
        enum NotifyLevel {}
        enum Reason {}
        enum RequestOutcome {}
        enum StartError {}
        open Secret {}
        open Service {}
        open Signal::Ephemeral { id, user, channel, with, thread, message, controls, proof }
        open Signal::Interaction { interaction, state, bot, command, channel, with, thread }
    }
}

mod client_transfer {
    use papo_client::transfer as released;

    fields! {
        enum TransferError {}
    }
}

mod client_json {
    use papo_client::json as released;

    fields! {
        enum BadAsk {}
    }
}

mod client_operation {
    use papo_client::operation as released;

    fields! {
        enum ColorChange {}
        enum DirectoryStatus {}
        enum LevelChoice {}
        enum MailLanguage {}
        open AcceptInvitation { id }
        open Acknowledge { interaction }
        open AddPreview { 0 }
        open AddPreviewFields { target, address, title, description, revision, channel, dst }
        open ConfirmEmail { email }
        open ConnectLogin { identity, user }
        open CreateReadToken { keys }
        open DismissLogin { identity, admit, user }
        open DismissNotices {}
        open DropPassword { session_id }
        open EndSessions { user }
        open ExpireInteractions { upto }
        open Heard { upto }
        open KeepAccount { user, other }
        open KeepTraces { traces }
        open Listen { keep_position }
        open MailInvitation { email, link_id, user, everybody, language }
        open MakePublic { channel }
        open MentionNewcomer { target, user, channel, thread }
        open NoteInvitation { name, key, user, admin, replaces }
        open NoteMail {}
        open Press {}
        open PressFields { target, action_id, block_id, option, proof, control, bot, channel, dst, thread, ephemeral }
        open RecordArchive { place }
        open RefuseLogin { 0 }
        open RefuseLoginFields { identity, doubt, user, email, verified, user_name, display_name }
        open RemovePreview { target, channel, dst }
        open RequestEmail { email, language }
        open RetireArchive { place }
        open ReturnScheduled { writer, target, refusal }
        open RunCommand { name, text, channel, dst, thread }
        open ScheduleFields { channel, dst, message, at, reply_to, also_to_channel, files, target, now }
        open ScheduleMessage { 0 }
        open SetCommand { bot, name, description, remove }
        open SetControls {}
        open SetControlsFields { target, controls, caption, blocks, revision, channel, dst, thread }
        open SetDeviceCopies { off }
        open SetDirectoryStatus { user, state, reactivates, traces }
        open SetHandle { channel, handle, remove }
        open SetMailChoices { unread, language }
        open SetPasswordRules { guarded, off }
        open SetTeamName { name }
        open SetTeamPicture { file }
        open SetTimeZone { time_zone }
        open SetTwin { user, other, same }
        open SetUp {}
        open SkipBacklog { bot }
        open SsoClaims { 0 }
        open SsoClaimsFields { identity, external_id, email, verified, user_name, display_name, display_key, traces }
        open TestMail { email, language }
        open Unschedule { target }
        open Withdraw {}
    }
}

mod client_query {
    use papo_client::query as released;

    fields! {
        enum AuditAction {}
        enum AuditSource {}
        enum BotEventKind {}
        enum CallKind {}
        enum Doubt {}
        enum AuditAction {}
        enum Likeness {}
        open AuditTrail { audit, actor_number, person_number, channel_number }
        open BotEvent {
            service, index, timestamp, user, channel, with, about, thread, emoji, by, name, text, control, blocks,
            ephemeral, expires
        }
        open BotEventPage { events, upto, more, restored, listens, ids }
        open BotEvents { since, at, interactions_only, limit }
        open BotStatus { socket_mode, connected, behind, more, behind_since }
        open ChannelId { id, channel, title, private, group }
        open ClusterHealth {}
        open CommandInfo { name, description, bot }
        open CommandList { commands, built_in }
        open Commands {}
        open ControlList { messages, rest }
        open ControlledMessage { index, message, mentions, controls }
        open DescribeBot { bot }
        open DescribeInteraction { interaction }
        open DescribeMail {}
        open DescribeOwnMail {}
        open DirectoryMatch { account, doubt, managed, disposable, twin }
        open Double { user, other, reason, confirmed }
        open DoubleList { doubles, total }
        open Doubles { person }
        open Election { epoch, coordinator, timestamp, failover }
        open FindIds { users, channels, ids }
        open ForgotPassword { account, language }
        open FoundIds { ids, people }
        open FoundMessage { found, link, written }
        open Greet { link }
        open Greeting { empty, team, ended, resets }
        open HandleInfo { handle, channel, members, joined }
        open HandleList { handles }
        open HealthProblem { kind, text, servidor, other, place, flaw, reason, silent_ms, behind_ms }
        open HealthReport {
            servidores, coordinator, commit, cluster_version, supported_version, elections, archives, needs_operator
        }
        open InteractionInfo { state, bot }
        open LastingIds { team, users, channels }
        open LeaseSocket { socket, release }
        open Limit {}
        open LinkPreview { index, address, title, description }
        open ListHandles {}
        open ListPreviews { targets }
        open ListScheduled { after, limit }
        open LocalTime { person }
        open LoginRules {}
        open MailAttempt { index, timestamp, email, test, error }
        open MailStatus { enabled, waiting, problem, last_sent, attempts, uninvited, without_address }
        open MakeSetupLink {}
        open MatchDirectory { person, user_name, external_id, email, identity }
        open MessageAt { channel, with, at }
        open MessageControls { targets }
        open NamedInvitation { id, user, by, admin, until }
        open NamedInvitationPage { invitations, next }
        open NamedInvitations { after }
        open Notice { timestamp, kind, by, user, number }
        open NoticeList { notices }
        open Notices {}
        open OwnMail { enabled, email, unconfirmed, may_choose, unread, language }
        open PasswordRules { guarded, off, without_sign_on }
        open PeopleGap { after, before }
        open PeopleUpdates { since }
        open PersonZone { time_zone, off_until }
        open PlaceHealth { place, of_original, flaw, index, behind_ms, verified }
        open PreviewList { previews }
        open ReadTokenList { ids }
        open ReadTokens {}
        open Receipt { of, after }
        open RefusedLogin { identity, timestamp, reason, account, email, verified, user_name, display_name }
        open RefusedLoginList { logins }
        open RefusedLogins {}
        open ReplierList { threads }
        open Repliers { targets }
        open ScheduledMessage { index, channel, dst, message, at, reply_to, also_to_channel, files, refused }
        open ScheduledPage { messages, next }
        open ServidorHealth {
            name, answered, rank, role, applied, behind, catch_up_to, catch_up_seconds, clock_offset_ns, clock_bound_ns,
            disk_bytes, disk_free_bytes, uptime_ms, release
        }
        open SetupLink { invitation, page_url }
        open ShowEphemeral { interaction, to, channel, thread, id, message, controls }
        open SocketLease { granted, position }
        open StopMail { link }
        open Team {}
        open TeamInfo { name, picture, has_admin, device_copies_off }
        open ThreadRepliers { index, users }
        open ThreadRoot { index, link, user }
        open TrailEvent { event, by_number, user_number, channel_number, other, place }
        open TrailPage { events, next }
        open UpdatedPeople { gaps, people, stale }
        open UserId { id, user }
        open WriteReceipt { found, spent, next }
    }
}

mod wire_request {
    use papo_wire::request as released;

    fields! {
        enum Registration {}
        enum Sender {}
    }
}

mod core_chat {
    use papo_core::chat as released;

    fields! {
        enum InteractionState {}
        enum Reservation {}
        open Confirmation { title, text, confirm, deny }
        open Control { action_id, block_id, label, value, style, context, confirm, options }
        open InvitationGrant {}
        open MenuOption { label, value }
        open PasswordHash {}
        open TokenDigest {}
    }
}

mod core_log {
    use papo_core::log as released;

    fields! {
        enum NameRef {}
    }
}
