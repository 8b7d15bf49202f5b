//! Every field of what a program sends or receives through `papo-client` of release 2a59ace, under the paths of that release.
//! Never change this file: if it does not compile, the literals and patterns of existing programs do not either.
//! docs/formats.md says where a new key goes instead.

/// Makes a pattern without `..` of each line, which compiles only while the type has exactly these fields, all public.
macro_rules! fields {
    ($(struct $Struct:ident { $($field:tt),* })* $(variant $Enum:ident::$Variant:ident { $($key:ident),* })*) => {
        $(const _: fn(released::$Struct) = |released::$Struct { $($field: _),* }| ();)*
        $(const _: fn(released::$Enum) -> bool = |it| matches!(it, released::$Enum::$Variant { $($key: _),* });)*
    };
}

mod client {
    use papo_client as released;

    fields! {
        struct Answered { request, service, seen, index, outcome }
        struct ChannelInfo {
            channel, title, subject, owner, private, archived, group, default, retention_days, announcements, posters,
            users
        }
        struct ClientSettings { brokers, proxies, refresh }
        struct Failure { service, reason, description, english, retry_after }
        struct Features { cluster_version, supported_version, services }
        struct HistoryPage { messages, more }
        struct ReactionGroup { emoji, variants, count }
        struct Record { index, time, clock, from, operation, request_id }
        struct Rights { own, others, departed, here }
        struct Saved { user, token, cluster, seen, complete, at, channels, left, mailbox, sent, delivered, written }
        struct SessionOptions { timing, progress, from_now }
        struct Shown { record, to, missed, own }
        struct Timing { retry, deadline, lost, quiet, busy }
        variant Ask::Login { user, saved, password, invitation, register }
        variant Ask::About { channel }
        variant Ask::History { of, page, limit }
        variant Ask::Inbox { page, limit }
        variant Ask::Invitation { user }
        variant Event::LoggedIn { user }
        variant Event::Following { channel, after }
        variant Event::Unfollowed { channel, upto }
        variant Event::Restored { upto }
        variant Event::CaughtUp { upto, missed }
        variant PageRange::Between { after, before }
        variant Signal::Read { channel, with, thread, upto }
        variant Signal::Typing { user, channel, thread }
        variant Signal::MemberJoined { channel, user, at }
        variant Signal::MemberLeft { channel, user, by }
        variant Signal::Person { user }
        variant Signal::Expired { channel, with, before }
        variant Signal::EmojiChanged { removed }
    }
}

mod client_session {
    use papo_client::session as released;

    fields! {
        struct CallId { 0 }
        variant Output::Send { call, attempt, payload }
    }
}

mod client_transfer {
    use papo_client::transfer as released;

    fields! {
        struct SourceChanged {}
    }
}

mod client_operation {
    use papo_client::operation as released;

    fields! {
        struct AddEmoji { name, file }
        struct ArchiveChannel { channel }
        struct Arrange { channel, with, favourite, section, closed }
        struct AttachFile { target, file, channel, dst }
        struct AuditNote { action, user }
        struct Ban { user, channel }
        struct CancelUpload { file }
        struct Color { 0 }
        struct CreateBot { name }
        struct CreateChannel { channel, private }
        struct CreateGroup { users, channel }
        struct CreateHook { channel, name, digest }
        struct CreateInvitationLink { uses, expires_in, id, secret, guest_of, guest_until }
        struct CreateToken { name, bot, digest }
        struct Deactivate { user }
        struct DeleteAccount { user }
        struct DeleteChannel { channel }
        struct DeleteMessage { target, channel, dst, thread }
        struct DeleteMessages { user }
        struct DetachFile { target, file, channel, dst, thread }
        struct DisableSecondFactor { user }
        struct EditMessage { target, message, channel, dst, thread, mentions, mentions_all, color }
        struct EnableSecondFactor { secret, step, session_id }
        struct EndGuest { user }
        struct Extensions { reply_to, mentions, mentions_all, color, bot, files, expired, also_to_channel }
        struct Follow { target, remove, channel, dst, thread }
        struct ImportMark { source, user, channel }
        struct InviteToChannel { channel, user }
        struct Join { channel }
        struct Leave { channel }
        struct Login { hash, grant }
        struct Logout { all, session_id }
        struct MarkAllRead {}
        struct MarkAsRead { target, earlier, channel, dst, thread }
        struct MarkUnread { target, channel, dst, thread }
        struct Marker { channel, with, thread, upto, users }
        struct Mentions { 0 }
        struct MentionsAll { 0 }
        struct MessagesDeleted { user, upto }
        struct OperationReply {
            status, message, user, session, admin, cluster, channel, title, subject, topic, inbox, since, invitation,
            token, id, registered, file, chunk_bytes, uncalled, recipient_status, guest, second_factor_required,
            recovery_codes, link
        }
        struct PauseNotifications { seconds }
        struct Pin { target, remove, channel, dst }
        struct Provision { name, user_name, external_id, attributes }
        struct React { target, emoji, remove, channel, dst }
        struct Reactivate { user }
        struct Remind { target, channel }
        struct RemoveEmoji { file }
        struct RenameChannel { channel, title, name }
        struct RequireSecondFactor { remove }
        struct RevokeInvitation { id }
        struct RevokeToken { id }
        struct SaveMarkers { markers }
        struct SaveMessage { target, remove, remind_at, channel, dst, thread }
        struct SendMessage { dst, message, extensions }
        struct SendToChannel { channel, message, extensions }
        struct SetAnnouncements { channel, users, remove }
        struct SetAvatar { file }
        struct SetDefaultChannel { channel, remove }
        struct SetDirectoryEntry { user, user_name, external_id, attributes, unlisted }
        struct SetDisplayName { user, display_name, display_key }
        struct SetEmail { user, email }
        struct SetGuest { user, until, remove }
        struct SetNotifyLevel { channel, with, level }
        struct SetPassword { hash }
        struct SetProfile { display_name, display_key }
        struct SetRetention { channel, days, whole_chat, replaced }
        struct SetRole { user, admin }
        struct SetSection { section, name, position, remove }
        struct SetStatus { text, until }
        struct SetSubject { channel, subject }
        struct SetWorkingHours { time_zone, days, start, end }
        struct SingleSignOn { admin, session_seconds, identity, issuer, subject }
        struct SsoEmail { identity, email }
        struct StartUpload { name, size, thumbnail, id, in_bucket, limits }
        struct Subscribe { 0 }
        struct SubscribeFields {
            endpoint, p256dh, auth, language, page, signing_key, id, session_id, valid_from, session_until
        }
        struct TransferChannel { channel, user }
        struct UnarchiveChannel { channel }
        struct Uncalled { text, user, ambiguous }
        struct Unsubscribe { id, endpoint }
        struct UploadChunk { file, offset, last, data, len, in_bucket, seal, media }
        struct UseCode { step, recovery }
    }
}

mod client_query {
    use papo_client::query as released;

    fields! {
        struct About { channel }
        struct AccountInfo {
            id, user, user_name, is_managed, external_id, attributes, email, display_name, active, unclaimed, admin,
            created
        }
        struct AccountPage { total, accounts }
        struct AccountStorage { user, bytes }
        struct Accounts { id, account, user_name, external_id, email, offset, limit }
        struct Activity { before, limit, unread }
        struct ArrangedConversation { channel, with, favourite, section, closed }
        struct Audit { before, limit, actor, person, channel, action, since, until }
        struct AuditEvent { index, timestamp, action, by, source, user, channels, days, until, id, server, version }
        struct AuditPage { events, next }
        struct ChangedPeople { people, deletions, stale }
        struct ChannelAge { channel, title, days }
        struct ChannelDirectory { channels, abandoned }
        struct ChannelEntry {
            channel, title, subject, private, archived, group, joined, default, announcements, members, users
        }
        struct ChannelEvent { index, timestamp, service, by, details }
        struct ChannelNames { channels }
        struct Channels {}
        struct ChosenLevel { channel, with, level }
        struct ChosenPreferences { conversations, paused, paused_until, working_hours, off_hours, hours_change_at }
        struct CustomEmoji { after }
        struct Departure { person }
        struct DescribeFile { file, backup }
        struct Directory {}
        struct Done {}
        struct Download { file, offset, backup }
        struct EmojiInfo { index, name, file, user, may_remove }
        struct EmojiPage { emoji, next, total, may_add }
        struct FilePart { data }
        struct FileState { info, received, complete }
        struct Handover { channels, hidden_channels, hooks, bots, tokens, bot_tokens, invitation_links }
        struct History { channel, with, after, before, limit }
        struct Invitations {}
        struct LastReply { index, user, timestamp }
        struct LateMention { at, index, thread }
        struct ListPage { messages, more, next, all }
        struct ListedMessage { message, channel, title, with, at, call, unread, remind_at }
        struct LookedUp { message, channel, with, revision, followers }
        struct Lookup { targets, links, before }
        struct LookupReply { messages, removed, rest, last_before }
        struct MarkRead { channel, with, thread, upto }
        struct MessagePage {
            channel, title, with, messages, root, events, events_omitted, older, newer, more, found, following, may
        }
        struct Messages { channel, with, thread, pinned, after, before, around, link, all_events, limit }
        struct Online { online }
        struct OpenInvitation { id, invitation, by, created, expires, uses, used, guest_of, guest_until }
        struct OpenInvitations { invitations }
        struct OwnMessage { index, timestamp, channel, with, reply_to, message, files }
        struct OwnMessagePage { messages, next }
        struct OwnMessages { after }
        struct PassedChannel { channel, to, abandoned }
        struct PassedHook { name, channel, to }
        struct People { after }
        struct PeopleChanges { since }
        struct PeoplePage { people, next }
        struct Person {
            user, display_name, avatar, status, admin, by_operator, removed, bot, owner, sso, sso_only, guest,
            unclaimed, guest_until, email, second_factor
        }
        struct PersonStatus { text, until }
        struct Preferences {}
        struct Presence { users }
        struct PresentMessage {
            index, user, message, timestamp, link, request_id, edited, reply_to, also_to_channel, mentions,
            mentions_all, bot, color, files, reactions, reaction_groups, replies, last_reply, pinned, pinned_by,
            pinned_at
        }
        struct PushInfo { key, subscribed }
        struct PushStatus { endpoint }
        struct RemovedMessage { index, channel, with }
        struct RetentionAges { days, may_set, channels }
        struct RetentionPolicy {}
        struct SaveMarkersNow {}
        struct SavedMessages { before, limit }
        struct Search { query, before, limit, utc_offset }
        struct SearchHit { message, channel, title, with, highlights }
        struct SearchPage { messages, more, next, indexing, unknown, bad_dates, unsupported }
        struct SecondFactor {}
        struct SecondFactorState { enabled, required, available, recovery_codes_left, secret, uri }
        struct Section { id, name }
        struct Sidebar {}
        struct SidebarLayout { sections, conversations }
        struct Storage {}
        struct StorageInfo {
            max_file_size, account_quota, chat_quota, account_used, chat_used, chunk_bytes, max_files, accounts
        }
        struct Sync { since, at, limit }
        struct Threads { before, limit }
        struct TokenInfo { id, name, user, channel, created, bot, by }
        struct TokenList { tokens, bots, may_create_bot }
        struct Tokens { channel }
        struct Typing { channel, with, thread }
        struct Unread {}
        struct UnreadConversation {
            channel, title, with, unread, mentions, upto, joined, last, threads, newest, marked, late, follows_all,
            chosen_threads
        }
        struct UnreadCounts { conversations, reminders }
        struct UnreadMessage { index, thread, mention }
        struct UnreadThread { thread, unread, mentions, first, marked }
        struct UserNames { users }
        struct Users {}
    }
}

mod wire_request {
    use papo_wire::request as released;

    fields! {
        struct Access { sender, registration, is_gateway }
        struct Request {
            author, request_id, seen, known, clock, timestamp, session, password, new, invitation, code,
            has_had_prelude, register, access, authenticated_user, token, body
        }
        variant Body::Import { operation, time, clock }
        variant Body::Invitation { user, is_admin }
        variant Body::Export { after, limit }
    }
}

mod wire_reply {
    use papo_wire::reply as released;

    fields! {
        struct ArchiveStatus { index, behind_ms, verified, problem, silent_ms }
        struct ExportPage { entries, provenance, remnants, more, upto }
        struct MemberStatus { name, rank, disk }
        struct Message { record, previous }
        struct PeerStatus { name, alive, index, address }
        struct Reply { time, clock, index, answer }
        struct RestoredStatus { index, digest, until }
        struct Status {
            name, rank, disk, cluster, role, epoch, coordinator, coordinator_since, members, desired, peers, last,
            commit, applied, digest, clock_offset_ns, clock_bound_ns, disk_bytes, disk_free_bytes, uptime_ms, version,
            cluster_version, supported_version, release, catch_up_to, catch_up_rate, catch_up_seconds, keys_refused_by,
            refuses_keys_of, rehearsal, restored, archive
        }
        struct SyncPage { messages, more, restored, upto, channels, inbox }
    }
}

mod wire_publication {
    use papo_wire::publication as released;

    fields! {
        struct Tip { of, index, time, clock }
    }
}

mod core_chat {
    use papo_core::chat as released;

    fields! {
        struct Attachment { id, info }
        struct ConversationTopic { of, secret }
        struct FileId { 0 }
        struct FileInfo { id, name, size, media_type, width, height, thumbnail, url }
        struct FileLimits { file, account, chat }
        struct Media { media_type, pixels }
        struct Provenance { ids, authenticated, restored, tracked, binding }
        variant RestoreStep::Record { operation, time, clock, is_authenticated, is_tracked }
    }
}

mod core_log {
    use papo_core::log as released;

    fields! {
        struct Blob { 0 }
        struct Name { display, key }
        struct Salt { 0 }
        struct SaltedPlaintext { salt, text }
        variant Text::Hashed { hash, plaintext }
    }
}

mod core_clock {
    use papo_core::clock as released;

    fields! {
        struct Now { instant, wall }
    }
}
