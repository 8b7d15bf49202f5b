//! The subjects by which the document groups its requests. Their descriptions are Markdown.

/// A tag of the document.
pub(super) struct Subject {
    pub(super) name: &'static str,
    /// The ids of its operations, separated by spaces.
    pub(super) requests: &'static str,
    pub(super) description: &'static str,
}

/// Returns the name of the subject that lists this operation.
pub(super) fn of(request: &str) -> Option<&'static str> {
    ALL.iter().find(|subject| subject.requests.split(' ').any(|it| it == request)).map(|subject| subject.name)
}

/// In reading order. Generated clients name their modules after them.
pub(super) const ALL: &[Subject] = &[
    Subject {
        name: "messages",
        requests: "publish message edit delete detach react pin mention typing schedule scheduled unschedule repeat receipt withdraw \
            link_preview remove_preview",
        description: "A `target` or `reply_to` that is missing, deleted, unreadable or in another conversation is refused
with `no_such_message`.

A restore changes indices, but a message's `link` still finds it. Its `url` is the web app's
address, then `#/m/`, then the link. To forward a message, send a text whose last paragraph is `↪`,
a space, and that address.

A text is a poll if its first line begins with 📊, and each other line with a different emoji from
1️⃣ to 🔟. Votes are reactions.

If previews of links are on, the gateway adds one shortly after `publish`, `message` or `edit`.
Streams then get the record `add_preview`.",
    },
    Subject {
        name: "reading",
        requests: "messages lookup search ranked_search messages_by_time message_at repliers previews history sync own_messages \
            full_messages full_lookup full_search",
        description: "A conversation is named by `channel`, or by `with` and a person's name. `messages` returns messages
as they are now. `history` and `sync` instead return records: a message, and later its edits and
reactions, one by one. An import appends its messages to their conversations, whatever their times
are.

A read whose name begins with `full_` is an alias of the read without that prefix.",
    },
    Subject {
        name: "events",
        requests: "events",
        description: "One stream brings everything that an account receives.",
    },
    Subject {
        name: "files",
        requests: "send_file get_file upload send_part file cancel_upload storage own_data add_emoji remove_emoji custom_emoji",
        description: "Upload a file with `send_file`, and name its id in the `files` of a message. Behind a proxy that
limits bodies, or over a bad connection, begin with `upload`, and send the parts with `send_part`. A
lost file gets 410, and its message lists it in `lost_files`. An upload that is in no message is
erased after six hours (`--upload-expiry`). An account can have 100 such uploads.

An upload is ended after 30 seconds without progress, and a download after 60
(`--transfer-timeout`). A gateway with 128 MiB serves 11 uploads, 44 downloads over 1 MiB and 11
smaller ones at once. With more memory it serves up to 64, 256 and 64. One IP address may use half
of them, and one token a quarter. A further transfer waits for up to a minute, and then gets 429. An
upload over HTTP/2 gets 429 without waiting.",
    },
    Subject {
        name: "channels",
        requests: "channel channels directory find_channels about short_about join leave invite remove transfer group subject \
            rename announcements default_channel archive unarchive delete_channel handle handles free_handle retention \
            retention_policy",
        description: "A renamed channel keeps its first name in `channel`, and has its present one in `title`. Requests
may use any of its names.",
    },
    Subject {
        name: "user groups",
        requests: "tie ties user_groups user_group group_member group_members",
        description: "A user group comes from single sign-on, SCIM or the file of `papo apply`, and fills the channels to
which it is tied. It is not the `group` that is a private conversation of several people.",
    },
    Subject {
        name: "catching up",
        requests: "unread read mark_read mark_unread mark_all_read activity threads follow save saved sidebar section arrange \
            changed_lists full_activity full_threads full_saved",
        description: "These requests concern only your own account, and nobody else sees their results. Each conversation
has a read marker, which is the index up to which you have read it. Times are RFC 3339.",
    },
    Subject {
        name: "notifications",
        requests: "preferences notify notify_default keywords pause working_hours any_hour notify_anyway \
            allow_notify_anyway push subscribe unsubscribe test_push full_preferences",
        description: "These requests choose what notifies you, when, and on which browsers.",
    },
    Subject {
        name: "people",
        requests: "people people_updates people_changes find_people users presence full_presence profile profile_field avatar set_status \
            time_zone local_time team ids describe",
        description: "The replies of `people`, `directory` and `about` grow with the chat. In a large one, use
`find_people`, `find_channels` and `short_about`.",
    },
    Subject {
        name: "accounts",
        requests: "login logout password drop_password login_rules admission_rules accept_invitation second_factor \
            enable_second_factor disable_second_factor devices end_device notices dismiss_notices token read_token \
            tokens read_tokens revoke_token forget features",
        description: "A script gets a bot's token with `login`, `bot` and `token`. With a second factor, `login` and
`token` each need a fresh `code`. If `login` is refused with `passwords_off`, make the token in the
web app. A session works in place of a token, but expires. Give a lasting script a token, because
each login adds a session. The list of devices takes a login's program and system from `User-Agent`.",
    },
    Subject {
        name: "mail",
        requests: "own_mail mail_choices request_email confirm_email forgot_password stop_mail mail_invitation test_mail \
            mail_status",
        description: "`language` is `pt` or `en`. Without a mail server, a request for a mail is refused with `mail_off`.
Any other answer only says that the mail is waiting to be sent.",
    },
    Subject {
        name: "calls",
        requests: "calls join_call leave_call call_room",
        description: r#"To start a call, add `"call": true` to a `publish` or a `message`. The message's index names the
call. Bots cannot start or join one, and threads and your own notes have none. A call that nobody
joins ends after a minute. Only the web app carries sound and pictures.

Streams get the signals `call_changed` and `call_ended`. Signals can be lost, so read `calls` again
after a reconnection."#,
    },
    Subject {
        name: "webhooks",
        requests: "hook hook_settings incoming_webhook",
        description: "A webhook lets a program post to one channel, in the format of Slack, Alertmanager, Grafana or GitHub.",
    },
    Subject {
        name: "bots",
        requests: "bot bot_settings bot_addresses apps slack_manifest apply_manifest bot_status skip_backlog listen bot_events \
            heard bot_socket sync_stream join_stream thread_context thread_title show_status show_prompts",
        description: "A gateway sends `listen`, `bot_events`, `heard`, `bot_socket`, `sync_stream` and `join_stream` for
the Slack apps that use it. A bot that reads `events` needs none of them.",
    },
    Subject {
        name: "interactions",
        requests: "command commands run_command controls message_controls message_sources press acknowledge interaction_state \
            show_ephemeral show_view views interact answer",
        description: r#"An interaction is a `run_command`, a `press` or an `interact`. It is named by the `index` of its
answer, and expires unless the bot acknowledges it within two minutes. A person can have 200
waiting, and the chat 10,000.

The bot gets it in `events`, with a `response_url`. Post the answer there as JSON, such as `{"text":
"Done"}`. `acknowledge`, or a message of the bot in that conversation, also counts as an answer.
Skip an event whose `expires` has passed. A submitted modal stays open until `acknowledge`, `answer`
or `show_view` answers it.

A view is a modal or a Home tab that a bot shows to one person. The `layout` of a request is a JSON
text with up to 200 blocks, such as `[{"type": "section", "text": {"markdown": "Release 2.4 is
ready."}}]`. The `layout` of the type `PresentMessage` describes all blocks."#,
    },
    Subject {
        name: "administration",
        requests: "setup team_name team_picture device_copies admission password_rules require_second_factor role invitation \
            invitation_link invitations named_invitations revoke_invitation guest departure deactivate reactivate \
            delete_messages delete_creations email display_name end_sessions review suspensions reinstate audit \
            audit_trail cluster",
        description: "These requests are for administrators, unless they say otherwise. Some need the right to invite a
name, such as `email`, `connect_login`, `keep_account` and resetting a second factor. Only an
operator has that right for another administrator, or while registration is `closed`.",
    },
    Subject {
        name: "directory",
        requests: "accounts provision directory_entry directory_match directory_status refused_logins connect_login \
            dismiss_login doubles twin keep_account",
        description: "With these requests, administrators match accounts to single sign-on and to the company's directory.",
    },
];
