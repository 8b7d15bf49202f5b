//! The subjects by which the document groups its requests, and its longer texts. All descriptions are Markdown.

/// What holds for all requests.
pub(super) const INTRODUCTION: &str =
    "This API offers everything that a person can do in the chat. Most requests are a `POST` with a JSON
object as the body, and an empty body means `{}`. They need the header `Authorization: Bearer`, with
a token or with the `session` of a `login`. The web app's cookie is accepted only for files and for
`own_data`.

Every write gets an `index`, which is its position in the chat's log. Requests name a message by its
index. To read your own writes at another gateway, pass the last answer's `index` as `seen`.

If a key or a value is ignored, the answer says so in `warnings`. But a request that makes a
channel, a token, an invitation or a guest, or that logs out, is refused if it has an unknown key.
The type `Failure` lists all error codes. Failures are explained in English or Portuguese, as
`Accept-Language` asks.

A message may have 8 KiB and mention 50 people. A name may have 64 letters. Reads return 50 messages
at a time, or up to 200 with `limit`, and at most 512 KiB. A body may have 64 KiB and 1024 JSON
values, unless it is a file. `show_view`, `show_ephemeral` and `interact` may have 600 KiB. Headers
may have 32 KiB, and one HTTP/2 connection carries 128 requests at once.

Servidores allow each account 1000 requests a second. Each gateway also applies these limits by
itself, and its flags change them:

* One token may make 100 requests a second, or 500 in a burst (`--requests-per-token`).
* One IP address may make 300 requests a second, or 1500 in a burst (`--requests-per-address`).
  Requests for files are counted separately, and may come five times as fast.
* One IP address may make 2 logins a second, or 120 in a burst (`--logins-per-address`). Logouts,
  password changes, codes, `forgot_password` and `stop_mail` count as logins.
* One account may have 100 event streams and sockets open (`--streams-per-account`). Each of its
  browser tabs in a call counts as one.

Other limits follow from a gateway's memory (`--memory-limit`). With 128 MiB it holds 4000 browser
tabs or 1000 event streams, or 2600 tabs if it terminates TLS itself. With 320 MiB it holds 10,000
tabs, and it never holds more tabs or streams than that. A tab in a call takes the memory of five.
These figures assume twenty conversations for each person.

Requests in progress and unread answers share 10 MiB in a gateway of 128 MiB. When that is full, the
oldest request of the address that holds the most gets 503, or loses its connection. Such a gateway
needs more memory, or a second one beside it.";

/// Follows the description of `expect`.
pub(super) const EXPECT: &str = r#"Names are used again, texts are edited, and a restore gives an index to another message. With
`expect`, no other write can come between the check and the effect. For example, `{"target": 41,
"message": "We meet at 11", "expect": {"revision": 57}}` edits only the text that you saw.

* `id` and `as_of` are refused with `channel_replaced` or `user_replaced`. Prefer `id`, because
  `as_of` also refuses a channel that was renamed after any other was deleted.
* `private` is refused with `made_public`, and `link` with `no_such_message`.
* `revision` is refused with `text_changed`. In a reply it concerns the first message of the thread.
  Reactions, pins and replies do not change a revision. A scheduled message needs none, because each
  change gives it a new index.

Ids and links outlast a restore, and indices do not, so read again after one. An index that the chat
has not reached gets `history_changed`, but one that it has used again cannot be told apart.

A write that had succeeded gets its first answer when you repeat it. After a refusal, its text is
erased, and you need a new `Idempotency-Key`. A channel or a person that you may not see is answered
as if it did not exist.

No check is skipped. An unknown key or a wrong value gets `bad_request`, and so does `expect` in
`login`, `password` and `invitation`. A key that does not fit the write gets `bad_expectation`.
Reads ignore `expect`."#;

/// The description of `POST /hooks/TOKEN`.
pub(super) const HOOK: &str = r#"The body is JSON, or a form with the JSON in its field `payload`, or a form with fields such as
`text`. Papo repairs line breaks in a string, single quotes and trailing commas. The body may be
compressed with gzip or deflate, and may have 1 MiB uncompressed.

The message shows these parts:

* `text` is Slack's mrkdwn or ordinary Markdown. `"mrkdwn": false` turns formatting off.
* `attachments`, Mattermost's `props.attachments` and `blocks` become text, tables and links.
  `blocks` replace `text`. Pictures become links, and a chart is shown as its numbers.
* Buttons without an address, menus, inputs and unknown blocks leave a mark such as `[button:
  Approve]`. So does Mattermost's `priority`, and its `props.card` becomes a text at the end.
* A `color` is `good`, `warning`, `danger` or hexadecimal, and puts a bar beside the message. Of
  several, red wins over orange, orange over yellow, and yellow over the rest.
* `color`, `fields`, `pretext`, `title`, `author_name` and `footer` also work at the top of the
  body. A `title` alone is refused.
* `channel`, `username`, icons, `unfurl_media` and an attachment's `ts` are ignored.

`<@ana>`, `<!channel>` and `<!here>` notify people in every formatted text, but not in titles, in
plain text or between backticks. If such a mention is in a part that is not shown, the first line
repeats it. A plain `@ana` or `@all` notifies only where it is visible in the top-level formatted
`text`, outside any link. `"link_names": false` turns plain mentions off.

Of a text over 8 KiB, the message shows the beginning and the end, and its file `message.txt` has
all of it. A text file in a multipart form goes into that file too. If the chat has files turned
off, or has no room, the text is posted as several messages, and is refused over 128 KiB.

If previews are on, the first link gets one, unless the body has `"unfurl_links": false`. A message
with `blocks` or `attachments` gets one only with `"unfurl_links": true`.

A repeated request appears twice, unless both have the same `Idempotency-Key` or `X-Gitea-Delivery`.
Alertmanager sends neither. Papo logs no token, but the error log of a reverse proxy may have the
path of a failed request."#;

/// The statuses with which a hook refuses a request.
pub(super) const HOOK_REFUSALS: &str = "The text says why it is refused.

* 400: The body is beyond repair, or has too many values, no text, or a file that is no text.
* 404: The token is wrong, or the channel is deleted.
* 405: The method is not POST.
* 410: The channel is archived.
* 413: The body is too large, or the text needs a file that the chat does not take.
* 415: The compression cannot be read.
* 422: The `Idempotency-Key` was used for another message.
* 429: There are too many messages, or over five wrong tokens a second. Alertmanager gets 503
  instead, which it retries.";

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
        requests: "publish message edit delete detach react pin mention typing schedule scheduled unschedule receipt withdraw \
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
lost file gets 410, and its message lists it in `lost_files`.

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
        name: "catching up",
        requests: "unread read mark_read mark_unread mark_all_read activity threads follow save saved sidebar section arrange \
            changed_lists full_activity full_threads full_saved",
        description: "These requests concern only your own account, and nobody else sees their results. Each conversation
has a read marker, which is the index up to which you have read it. Times are RFC 3339.",
    },
    Subject {
        name: "notifications",
        requests: "preferences notify notify_default keywords pause working_hours push subscribe unsubscribe full_preferences",
        description: "These requests choose what notifies you, when, and on which browsers.",
    },
    Subject {
        name: "people",
        requests: "people people_updates people_changes find_people users presence full_presence profile avatar set_status \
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
        requests: "hook incoming_webhook",
        description: "A webhook lets a program post to one channel, in Slack's format.",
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
            delete_messages email display_name end_sessions review suspensions reinstate audit audit_trail cluster",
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
