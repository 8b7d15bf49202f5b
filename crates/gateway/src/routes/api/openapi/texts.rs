//! The document's longer texts, in Markdown.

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

A repeated request without a `key` appears twice, unless both have the same `Idempotency-Key` or
`X-Gitea-Delivery`. Papo logs no token, but the error log of a reverse proxy may have the path of a
failed request.

**One message for each key.** With a `key`, the first delivery posts a message. Each later one
replaces its text, and its thread keeps them all. After the `state` `resolved`, the next state starts
another message. A text can then have 8 KiB, and gets no preview.

* Only the first message and a worse state notify. With `warning` or `firing`, they mention the
  people and handles of `hook_settings`.
* A delivery that says what the message says adds nothing. Nor does one with an earlier `time`, or
  with the `Idempotency-Key` of one of the key's last 100. Without those, deliveries count in the
  order in which they arrive.
* A key belongs to its hook, and ends with its message. A hook keeps the 5000 keys that were
  reported last.

The body may also have the own format of one of these senders, who bring their own keys:

* Alertmanager and Grafana get one message for each group of alerts. The label `severity` gives the
  state: `info` and `none` mention nobody, `warning` is a warning, and anything else is firing. An
  alert that joins the group notifies too. An alert that began before the group was resolved is
  taken for a late delivery: for an hour if it was resolved itself, and otherwise for five minutes.
* GitHub gets one message for each pull request, issue, push and release. Reviews go into the pull
  request's thread. A failed `workflow_run` fires, except in a fork, and the next success on its
  branch resolves it. Other events get `ok` and no message. GitHub's signature is not checked.

Each delivery that gets `ok` counts as a call for `expect_every` of `hook_settings`. With that
setting, an empty body is enough, and posts nothing."#;

/// The statuses with which a hook refuses a request.
pub(super) const HOOK_REFUSALS: &str = "The text says why it is refused.

* 400: The body is beyond repair, or has too many values, no text, or a file that is no text.
  Or it has a wrong `state` or `time`, or breaks the format of its sender.
* 404: The token is wrong, or the channel is deleted.
* 405: The method is not POST.
* 410: The channel is archived.
* 413: The body is too large, or the text needs a file, and has a `key` or a chat that takes none.
* 415: The compression cannot be read.
* 422: The `Idempotency-Key` was used for another message.
* 429: There are too many messages, or over five wrong tokens a second. Alertmanager gets 503
  instead, which it retries.";

#[cfg(test)]
mod tests {
    use papo_protocol::query::PAGE_BYTES;
    use papo_protocol::wire::limits::{MESSAGE_BYTES, NAME_LETTERS, REQUEST_BYTES, VIEW_REQUEST_BYTES};

    use super::*;

    #[test]
    fn the_introduction_states_the_limits_of_the_protocol() {
        let text = INTRODUCTION.replace('\n', " ");
        for limit in [
            format!("A message may have {} KiB", MESSAGE_BYTES / 1024),
            format!("A name may have {NAME_LETTERS} letters"),
            format!("and at most {} KiB", PAGE_BYTES / 1024),
            format!("A body may have {} KiB", REQUEST_BYTES / 1024),
            format!("`interact` may have {} KiB", VIEW_REQUEST_BYTES / 1024),
        ] {
            assert!(text.contains(&limit), "{limit}");
        }
    }
}
