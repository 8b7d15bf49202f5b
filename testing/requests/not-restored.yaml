# What may differ after a restore: a whole `service`, a `service.key`, or a `.key` of any reply. See docs/backups.md.

# These describe one install, or places in its log.
- cluster
- people_changes
- people_updates
- notices.number
- push.key
- sync.upto
- unread.upto
- .request_id
- .topic
- .topics
- .inbox
- audit.index
- audit_trail.index
- audit.by_number
- audit_trail.by_number
- audit.user_number
- audit_trail.user_number
- audit.channel_number
- audit_trail.channel_number
# The import names the open invitations for one person, whose links end with the install. So do its mails.
- audit.email
- audit_trail.email
- named_invitations
- mail_status
- invitations.reserved
- invitations.obstacle
# It counts a restored invitation for every administrator, and no replaced password. `own_mail` and `people` show what is suspended.
- review
# A place in the log, and 30 days without single sign-on, which count from the restore.
- suspensions.next
- read_tokens.paused
# A backup lacks the refused requests by which a name may have entered the log.
- describe.created
# Nor does it say which text a message has continued, once that message is gone.
- history.continues
- sync.continues
# Everybody logs in again.
- devices
# Scheduled messages return to their authors.
- scheduled.refused
# Bots may have handled the earlier events after the backup, so they get none again. They show their views anew.
- bot_events
- views
- bot_status.behind
- bot_status.behind_since
- bot_status.connected
# An upload that no message has taken belongs to a session, and expires.
- storage.account_used
- storage.accounts
- storage.chat_used
# Those uploads count as use too. So do recent writes and invitations into channels, for which an import charges nobody.
- storage.usage
- storage.heaviest
# This only stops a gateway that is fetching a preview, and none fetches one for a restored message.
- previews.declined

# These reads change something, or draw a new secret each time.
- read
- typing
- presence
- full_presence
- save_markers
- show_ephemeral
- sync_stream
- show_status
- show_prompts
- join_call
- leave_call
- setup_link
- takeout
- second_factor.secret
- second_factor.uri
