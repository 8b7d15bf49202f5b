# What may differ after a restore: a whole `service`, a `service.key`, or a `.key` of any reply. See docs/operating/backups.md.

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
# A backup has only a part of the audit trail.
- audit
- audit_trail
# Invitations for one person are lost, and so are mails.
- named_invitations
- mail_status
# A backup has neither replaced passwords nor who has invited a person. `own_mail` and `people` show what is suspended.
- review
# A place in the log, and 30 days without single sign-on, which count from the restore.
- suspensions.next
- read_tokens.paused
# A backup lacks the refused requests by which a name may have entered the log.
- describe.created
# Everybody logs in again.
- devices
# Scheduled messages return to their authors.
- scheduled.refused
# Bots get no events from before the restore, and show their views anew.
- bot_events
- views
- bot_status.behind
- bot_status.behind_since
- bot_status.connected
# Uploads that were never sent are lost.
- storage.account_used
- storage.accounts
- storage.chat_used
# A backup does not say why a message has no preview.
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
