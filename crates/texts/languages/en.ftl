### Papo in English. The other catalogues translate this one, and docs/contributing.md says how.
###
### A comment that ends in parentheses lists the variables in the order in which the page gives them. A text can call these functions:
###
###   IF($value)     is "yes" unless the value is missing, empty, zero or false.
###   LIST($items)   joins its arguments with "and". With `type: "disjunction"`, it joins them with "or".
###   SIZE($bytes)   is a size such as "1.5 MiB".
###
### A list selects a plural form by its length.

## The language

# The name of the language, in that language.
language-name = English

## Words of many screens

# Ends a list of names that is too long.
others = { $n } others
quoted = “{ $text }”
close = Close
cancel = Cancel
save = Save
retry = Try again
loading = Loading…
online = Online
linkNotFound = That message was deleted, or is in a conversation that you cannot see.
missed =
    { $n ->
        [one] 1 new message while you were away
       *[other] { $n } new messages while you were away
    }
restored = The chat was restored from a backup. The latest messages may be gone.
rateLimited =
    { $seconds ->
        [0] Too many attempts. Wait a moment and try again.
        [one] Too many attempts. Wait 1 second and try again.
       *[other] Too many attempts. Wait { $seconds } seconds and try again.
    }
# $description is the explanation of the servers, which is in Portuguese.
# ($description)
badRequest = The chat does not accept that. Check what you wrote.

## The team, its channels and invitations

team-deletedAccount = (deleted account)
team-muted = Muted
team-joined = { LIST($names) } joined
team-home-greeting = Welcome, { $name }
team-home-join = Join a channel, or write to a colleague.
team-home-channelStep =
    .title = Create a first channel
    .text = Everybody who comes later can start there.
team-home-invitationStep =
    .title = Invite your team
    .text = One link is enough for all of them.
team-home-firstChannel = general
team-home-channels = Channels of this chat
team-home-people = Who is here
team-profile-title = Profile
team-profile-displayName = Display name
team-profile-hint = Others see it instead of “{ $user }”, which stays your name for logging in.
team-profile-rules = A display name has at most 64 letters, and no colon.
team-profile-saved = Saved. Others see you as “{ $name }”.
team-profile-offer = Others see you as “{ $user }”.
team-profile-choose = Choose a display name
team-profile-decline = Keep this name
team-channels-title = All channels
team-channels-none = There is no channel yet.
team-channels-empty =
    .title = No channels yet
    .text = Create one for each project or subject.
team-channels-noneHere = There is no such channel.
team-channels-needsName = Give the channel a name.
team-channels-join = Join
team-channels-joinNamed = Join #{ $name }
team-channels-default = Default channel
team-channels-defaultHint = New members join it automatically.
team-announcements-title = Announcements
team-announcements-explain = In a channel for announcements, only some people post, pin and change the subject. Everybody can react, and reply in threads.
team-announcements-only = Only for announcements
team-announcements-onlyHint = The people who manage the channel, and its webhooks, can always post.
team-announcements-posters = Who else can post
team-announcements-note = This channel is for announcements. Everybody can react, and reply in threads.
team-announcements-who = Only { LIST($names, "the people who manage the channel") } post here.
team-announcements-restricted = { $name } chose who can post announcements here
team-announcements-opened = { $name } let everybody post here
team-abandoned-title = Abandoned private channels and groups
team-abandoned-hint = No active person is left in these. You cannot read them, but you can delete them.
team-abandoned-deleteNamed = Delete #{ $name }
team-abandoned-deleteText = Its messages and files are erased, also for a member whom you reactivate. This cannot be undone.
team-people-title = All people
team-people-none = There is no such account.
team-people-admin = administrator
team-people-adminMark = Admin
team-people-removed = deactivated
team-people-manage = Manage { $name }
team-manage-appoint = Make administrator
team-manage-appointTitle = Make { $name } an administrator?
team-manage-appointText = Administrators invite and deactivate people, set new passwords, delete accounts, and appoint other administrators.
team-manage-appointed = { $name } is an administrator now.
team-manage-dismiss = Dismiss as administrator
team-manage-dismissTitle = Dismiss { $name } as administrator?
team-manage-dismissText = The account stays. The invitation links that it has created stop working.
team-manage-dismissSelf = You cannot appoint yourself again. The invitation links that you have created stop working.
team-manage-dismissed = { $name } is no longer an administrator.
team-manage-byOperator = The operator of the servers appointed this administrator, whom you cannot dismiss.
team-manage-dismissFirst = To delete an administrator’s account or set a new password, dismiss them first.
team-manage-editProfile = Edit profile
team-manage-reset = Link to set a new password
team-manage-review = Review recent access
team-manage-endSessions = End all sessions
team-manage-resetFactor = Reset the second factor
team-manage-readmit = Reactivate
team-manage-mailInvitation = Invite by e-mail
team-manage-claim = Link for the first login
team-manage-makeGuest = Make guest
team-manage-guestUntil = Change the end date
team-manage-makeMember = Make member
team-manage-email = Change the e-mail address
team-manage-link = Personal link
team-manage-linkText = Send this link only to { $name }. Whoever opens it chooses a new password for the account, which ends its sessions and tokens. It works once, within 7 days.
team-manage-remove = Deactivate
team-manage-cleanUp = Clean up after a flood
team-manage-deleteMessages = Delete all messages
team-manage-delete = Delete the account
team-manage-deleteTitle = Delete the account of { $name }?
team-manage-deleteText = The name is erased, and anybody can take it. Messages that are not deleted first stay, without a name. This cannot be undone.
team-manage-deleted = The account of { $name } was deleted.
team-invite-title = Invite people
team-invite-linkTitle = Invite with a link
team-invite-linkHint = Everybody who opens it can create an account.
team-invite-namedTitle = Invite one person by name
team-invite-namedHint = The link creates an account with this name only. It works once, within 7 days.
team-invite-hasAccount = { $name } has an account already. For a new password, use People in the administration.
team-invite-uses = For how many people
team-invite-unlimited = No limit
team-invite-expiry = Valid for
team-invite-lifetime =
    { $days ->
        [one] 1 day
       *[other]
            { IF($days) ->
                [yes] { $days } days
               *[no] No time limit
            }
    }
team-invite-create = Create link
team-invite-linkBy = Link by { $name }
team-invite-open = Active links
team-invite-none = There is no active link.
# ($used, $uses)
team-invite-used =
    { IF($uses) ->
        [yes] { $used } of { $uses } used
       *[no]
            { $used ->
                [0] Not used yet
                [one] Used once
               *[other] Used { $used } times
            }
    }
team-invite-until = until { $time }
team-invite-forever = does not expire
team-invite-revoke = Revoke
team-invite-revokeTitle = Revoke this link?
team-invite-revokeText = Nobody can create an account with it any more. Those who have one stay.
team-invite-closed = Registration is closed in this chat, so only its operator can make invitations, with “papo invite”.
team-invite-addressTitle = Send your team this address
team-invite-addressHint = Everybody who can open it can create an account.
team-invite-address = Address of the chat
team-invite-onlyAdmins = Only administrators can invite people to this chat
team-invite-ask = Ask { LIST($names, type: "disjunction") } for a link.
team-copy-action = Copy
team-copy-done = Copied.
team-copy-failed = The browser does not let the page copy. The text is selected: copy it yourself.
# ($place, $by)
team-ended-removed =
    { IF($by) ->
        [yes] { $by } removed you from { $place }.
       *[no] You were removed from { $place }.
    }
# ($place, $by)
team-ended-archived = { $by } archived { $place }.
team-ended-deleted = { $place } was deleted.
team-ended-unknown = You are no longer in { $place }: you were removed or left it on another device, or it was deleted.
# ()
team-ended-account = This person’s account was deleted, so you cannot write to them any more.
team-ended-unseen = You share no channel with { $name } any more, so you cannot write to them.
team-ended-expelled = { $name } is deactivated, and gets no messages.

## Tokens, bots, webhooks and the second factor

tokens-title = Tokens and bots
tokens-mark = Bot
tokens-botOf = { $owner }’s bot
tokens-badName = That name does not work. Use at most 64 letters, with no colon and no invisible characters.
tokens-lost = It was created, but its secret was lost on the way. Revoke it, and create another.
# ($time, $maker)
tokens-created =
    { IF($maker) ->
        [yes] created { $time } by { $maker }
       *[no] created { $time }
    }
tokens-revoke = Revoke
tokens-revokeNamed = Revoke { $name }
tokens-revokeTitle = Revoke “{ $name }”?
tokens-revokeText = Whatever uses this secret stops working at once. The messages stay. This cannot be undone.
tokens-command = Try it with curl
tokens-hello = Hello!
tokens-done = Done
tokens-paused = Paused until the next single sign-on
tokens-ending-willEnd = These tokens in your name end too. The tokens of bots keep working.
tokens-ending-keep = Keep these tokens
tokens-ending-keepHint = Keep them only if you made each one, and nobody else has it.
tokens-ending-title = Your tokens have ended
tokens-ending-haveEnded = These tokens have ended with your old password. Make new ones for the programs that you still use.
tokens-token-title = Your tokens
tokens-token-hint = A token acts in your name until you revoke it, get a new password, or log out everywhere.
tokens-token-name = Name of a new token
tokens-token-example = laptop
tokens-token-create = Create token
tokens-token-needsPassword = Only accounts with a password or single sign-on can have tokens.
tokens-token-shownTitle = New token of { $user }
tokens-token-once = Copy it now: it is not shown again. Anybody who has the token can read and write as this account.
tokens-token-label = Token
tokens-token-terminal = The command sends you a private message. At a terminal, start cliente and paste the token in place of a name. Scripts give it in PAPO_TOKEN.
tokens-bot-title = Bots
tokens-bot-hint = A bot is an account for a program. It begins in no channel.
tokens-bot-onlyAdmins = Only administrators can create bots.
tokens-bot-none = There is no bot yet.
tokens-bot-name = Name of a new bot
tokens-bot-create = Create bot
tokens-bot-tokens =
    { $n ->
        [0] no token
        [one] 1 token
       *[other] { $n } tokens
    }
tokens-bot-showAll = Show all { $n } bots
tokens-bot-firstToken = first token
tokens-bot-delete = Delete the bot
tokens-bot-deleteTitle = Delete the bot { $name }?
tokens-bot-deleteText = Its tokens stop working, and its name becomes free. Messages that are not deleted first stay, without a name. This cannot be undone.
tokens-hook-title = Webhooks
tokens-hook-name = Name of a new webhook
tokens-hook-hint = An address through which Alertmanager, Grafana, GitLab and others post here, under this name.
tokens-hook-create = Create webhook
tokens-hook-taken = That name is taken. Choose another one.
tokens-hook-shownTitle = New webhook { $name }
tokens-hook-once = Copy it now: it is not shown again. Anybody who has the address can post to this channel.
tokens-hook-label = Address
tokens-hook-usage = Give the address to a program that asks for a Slack or Mattermost webhook.
tokens-factor-title = Two-factor authentication
tokens-factor-needsPassword = It protects passwords, and your account has none. With single sign-on, your provider asks for the second factor.
tokens-factor-isOn = It is on. Recovery codes left: { $left }. For new ones, or for another phone, turn it off and on again.
tokens-factor-setUp = Set up
tokens-factor-scan = Scan this with an authenticator app. If the app is on this device, tap the picture.
tokens-factor-qr = QR code for your authenticator app
tokens-factor-secret = Or give the app this key
tokens-factor-firstCode = Code from the app
tokens-factor-enable = Turn on
tokens-factor-enabled = It is on, and your other devices are logged out.
tokens-factor-lost = It is on, but your recovery codes were lost on the way. Reload the page, and turn it off and on again in the settings.
tokens-factor-recovery = Recovery codes
tokens-factor-keep = Keep these codes in a safe place: they are not shown again. If you lose your phone, each one works once instead of the app.
tokens-factor-download = Download the codes
tokens-factor-fileName = papo-recovery-codes.txt
# ($user, $host)
tokens-factor-fileTitle = Recovery codes of { $user } for Papo at { $host }. Each works once.
tokens-factor-kept = I have saved them
tokens-factor-disable = Turn off
tokens-factor-disableTitle = Turn off two-factor authentication?
tokens-factor-code = Verification code
tokens-factor-codeHint = The 6 digits in your authenticator app.
tokens-factor-useRecovery = Use a recovery code
tokens-factor-recoveryHint = Enter one of your recovery codes. If you have none, ask an administrator or the operator of the chat to reset your second factor.
tokens-factor-confirmTitle = Confirm that it is you
tokens-factor-confirm = Confirm
tokens-factor-cancelled = That needs a code, so it was not done.
tokens-factor-require = Require for everyone
tokens-factor-requireHint = For all logins with a password. Tokens keep working.
tokens-factor-requireTitle = Require two-factor authentication?
tokens-factor-requireText = People who log in with a password must set it up before they can read or write again, also those who are in the chat right now.
tokens-factor-requireAction = Require it
tokens-factor-ownFirst = Set it up for your own account first.
tokens-factor-requiredOf = This chat requires it. Set it up to continue as { $user }.
tokens-leak-title = Send a secret?
tokens-leak-text = This text contains a token or the address of a webhook. Anybody who reads it can use it until it is revoked.
tokens-leak-action = Send anyway

## What went wrong, and what to do. An id ends in a reason of the gateway

errors-code_required = Enter the code from your authenticator app, or a recovery code.
errors-wrong_code = That code is wrong. Try again, and check the time on your phone.
errors-code_used = That code was used already. Wait for the next one.
errors-too_many_codes = Too many wrong codes. Wait a minute and try again. Each further wrong code doubles the wait, up to an hour.
errors-second_factor_required = This chat requires two-factor authentication. Set it up first.
errors-read_only_token = This token only reads.
errors-not_a_bot = That account is not a bot.
errors-built_in_command = Papo itself uses a command with this name.
errors-command_taken = Another bot has a command with this name.
errors-too_many_commands = The chat has 1,000 commands already. Remove one first.
errors-no_such_command = That command was removed, or its bot is deactivated.
errors-no_such_control = The message no longer has this button or option.
errors-ambiguous_control = The bot gave several buttons the same id. Tell its owner.
errors-bot_gone = The bot is deactivated, or is not in this conversation.
errors-too_many_interactions = Too many commands and presses are waiting for bots. Try again in two minutes.
errors-no_such_handle = No channel has this handle any more.
errors-handle_taken = That name is taken. Choose another word.
errors-too_many_handles = The chat has 1,000 handles already. Remove one first.
errors-no_such_group = There is no user group with that name. Check its name and its source.
errors-group_exists = A user group with that name exists already.
errors-too_many_groups = A channel can be tied to 20 user groups, and the chat can have 10,000. Remove one first.
errors-mail_off = This chat sends no mail. Ask an administrator.
errors-no_address = This account has no confirmed e-mail address.
errors-too_many_mails = Too many mails were asked for. Try again in an hour.
errors-bad_mail_link = This link has expired, was used already, or belongs to another account.
errors-address_taken = Another account has this e-mail address already.
errors-no_free_place = This link has no place left: all are used, or reserved for people who were mailed.
errors-account_in_use = This account is in use already, and needs no invitation.
errors-no_such_view = The form is no longer open.
errors-view_changed = The bot has just changed what it shows. Look at it, and try again.
errors-submission_waits = The form was already sent, and is waiting for the bot.
errors-invalid_values = One of the values is not allowed. Check them, and try again.
errors-bot_cannot_read = The bot may not read this conversation.
errors-time_has_passed = This time has passed. Choose one in the future.
errors-too_many_scheduled = You have 1,000 scheduled messages already. Withdraw one first.
errors-cannot_repeat = A message with files, or in several parts, cannot repeat.
errors-notify_anyway_forbidden = This person does not let others notify them while they are silenced.
errors-notified_anyway_today = You have already notified this person anyway in the last 24 hours.
errors-no_subscription = None of your devices gets notifications while Papo is closed. Turn them on for one first.
errors-query_too_long = A search can have 64 words, 40 filters and 8 KiB. In Chinese, Japanese, Korean and Thai, each character counts as a word. Shorten it.
errors-weak_password = That password is too easy to guess. Use at least 8 characters, and not your name, a common password or a run like 12345678.
errors-passwords_off = Passwords are turned off in this chat. People log in with single sign-on, and only the chat’s operator can invite somebody without it.
errors-no_sign_on = Connect your own account to single sign-on first, or you could not log in again.
errors-account_deactivated = That account is deactivated. Reactivate it first, if this person may come back.
errors-not_a_person = This name belongs to a bot, a webhook or the handle of a channel. A person needs an invitation for another name.
errors-address_suspended = This address is suspended, because a thief may have set it. Replace it or erase it. If it is right, an administrator can reinstate it in the review of the recovered account.
errors-login_suspended = This login is suspended, because a thief may have connected it. If it is right, an administrator can reinstate it in the review of the recovered account.
errors-no_such_device = That device is no longer in the list.
errors-no_such_login = That login no longer waits. Ask the person to log in again.
errors-setup_ended = This chat has an administrator already, so the setup link no longer works.
errors-channel_replaced = The channel that you saw is gone, and another one has its name now.
errors-user_replaced = The account that you saw is gone, and another one has its name now.
errors-made_public = The channel was private when you wrote this, and is public now.
errors-history_changed = The chat was restored, so this may no longer be the conversation that you saw.
errors-text_changed = The message has changed since you saw it.
errors-gone_meanwhile = The message was deleted meanwhile, or you may no longer read it.
errors-target_restored = The chat was restored from a backup, so what you did to a message before was not sent. Please do it again.
errors-lookalike = The chat was restored from a backup, and has a message of yours with this text. Check before you send it again.
errors-too_late = What you withdrew had already arrived, and cannot be undone.
errors-unchecked = What you withdrew is not sent again, but it may have arrived before. Please check.
errors-cancelled = Cancelled before it was sent.
errors-withdrawn = The chat did not answer in time, so your change was not made. Try again.
errors-unconfirmed = I cannot tell whether your change was made. Check before you try again.
errors-disk_quota = Your messages and files take all the room that one account may have. Delete some long messages or files.
errors-memory_quota = You have created as much as one account may. Delete channels, bots, webhooks or files that you no longer need.
errors-write_quota = Your account and its programs have written too much lately. Some room returns every hour. Reading and deleting still work.
errors-share_quota = You have half of all the handles, commands or custom emoji that the chat can hold. Remove some first.
errors-names_full = The chat has no room for more names. An administrator can delete channels or accounts, or the operator can add memory.
errors-disk_full = The chat’s disk is full, so nothing can be added. Deleting still works, and frees room. Tell an administrator.
errors-wrong_password = Name and password do not match. Check both and try again.
errors-user_exists = Somebody has that name. Choose another one, or log in if it is yours.
errors-password_required = Choose a password.
errors-invitation_required = You need an invitation to create an account here. Ask an administrator of the chat for one.
errors-invitation_used = This invitation has expired, was used up or revoked, or was not copied whole. Ask an administrator of the chat for another one.
errors-invalid_session = Your session has ended: it expired, the password was changed, you or an administrator ended it, or the account was deactivated. Log in again.
errors-unavailable = The chat did not answer. Try again in a few seconds.
errors-not_ordered = The chat has no majority of servers right now. Nothing was stored; try again in a while.
errors-too_large = That is too long to be sent. Shorten it, or send it as a file.
errors-channel_exists = That name is not available for a channel. Choose another one.
errors-no_such_channel = There is no such channel.
errors-no_such_user = There is nobody with that name. Check the spelling.
errors-no_such_message = There is no such message.
errors-archived = This channel is archived. It can be read, but no longer changes.
errors-too_many_names = This channel has had 20 names already. Choose one of them.
errors-too_many_reactions = This message takes no more reactions.
errors-not_a_member = Join the channel first.
errors-not_closable = Only private conversations can be closed. Mute or leave a channel instead.
errors-emoji_exists = There is an emoji with that name already. Choose another name.
errors-no_such_emoji = This chat does not have that emoji.
errors-too_many_emoji = The chat has 50,000 custom emoji already. Remove one first.
errors-bad_emoji_picture = An animated emoji can have up to 1 MiB and 2048 pixels a side. Choose a smaller one.
errors-too_many_saved = You have 1,000 saved messages already. Remove one first.
errors-too_many_sections = You have 50 sections already. Remove one first.
errors-no_such_section = That section was removed.
errors-too_many_arranged = At most 1,000 conversations can be favourites, closed or in sections. Take one out first.
errors-upgrade_unfinished = That works only once the upgrade of the chat is finished.
errors-restored = The chat was restored from a backup. If you try again, the text goes to the conversation, not to the thread.
errors-denied = You have no permission for that. The owner of the channel or an administrator can help.
errors-removed = You were removed from this channel. Its owner can add you again.
errors-expired = More than a day has passed. It may have arrived: check before you send it again.
errors-last_admin = The chat needs an administrator. Appoint another one first.
errors-last_in_channel = You are the last active member of this private channel, so you cannot leave it. Choose “Delete channel” in its settings, or add somebody first.
errors-guest_out_of_reach = A guest can talk in private only with people who share a channel with them.
errors-announcements_only = Only some people post in this channel. You can react, and reply in threads.
errors-still_deleting = This person’s messages are still being deleted. Try again when they are gone.
errors-end_in_the_past = That end date has passed. Choose a later one.
errors-no_password = That name has no password, so it cannot be an administrator.
errors-too_many_invitations = There are 100 open invitation links already. Revoke one first.
errors-no_such_invitation = That invitation link was used up, has expired or was revoked.
errors-too_many_tokens = An account or a channel can have at most 50 tokens or webhooks. Revoke one first.
errors-no_such_token = That token or webhook was revoked already.
errors-bad_endpoint = The chat cannot send notifications to this browser’s push service.
errors-offline = I could not reach the chat. Check your connection and try again.
errors-cookies_blocked = This browser does not keep the chat’s cookie, so you cannot stay logged in. Allow cookies for this site, and log in.
errors-foreign_origin = A proxy in front of the chat changes the Host header. The chat’s operator must pass it on unchanged, with its port (docs/proxies.md).
errors-unknown_host = The chat does not answer under this name without HTTPS. Put the server’s IP address in place of the name. Or ask its operator to allow this address with --page-url, or to set up HTTPS, with --behind-proxy if a proxy provides it.
errors-https_required = This chat needs HTTPS. Open it with https://. If you did, its proxy must send X-Forwarded-Proto (docs/proxies.md).
errors-websocket_required = The chat answers, but a proxy or firewall blocks its WebSocket. The chat’s operator can fix that (docs/proxies.md).
errors-gateway_full = The chat has as many open pages as it can hold.
errors-too_many_pages = Too many pages of this chat are open in your network. Closing one helps.
errors-intercepted = Something other than the chat has answered, such as a proxy or the login page of a network. Reload the page.
errors-bug = This request has met a bug in Papo. Tell the chat’s operator.
errors-other = That did not work. Try again.

## Buttons, menus and fields of apps

blocks-optional = (optional)
blocks-choose = Choose
# For the elements that have no label.
blocks-names-text = Text
blocks-names-number = Number
blocks-names-email = E-mail
blocks-names-url = Link
blocks-names-date = Date
blocks-names-time = Time
blocks-names-datetime = Date and time
blocks-picture = Picture
blocks-decimalSign = .
blocks-clear = Clear the choice
blocks-done = Done
blocks-search = Search
blocks-nothing = Nothing was found.
blocks-most = You can choose up to { $n }.
blocks-left = { $n } left
blocks-tooMany = { $n } too many
blocks-pressEnter = Press Enter to send.
blocks-responds = { $bot } will be able to post in that conversation.
# ({ $least })
blocks-suggestions-short =
    { $least ->
        [one] Type to search.
       *[other] Type at least { $least } characters.
    }
# ({ $bot })
blocks-suggestions-waiting = Asking { $bot }…
# ({ $bot })
blocks-suggestions-answered = { $bot } found nothing.
# ({ $bot })
blocks-suggestions-failed = { $bot } did not answer. Type again to retry.
# ($limit)
blocks-problems-missing = Fill in this field.
blocks-problems-short = Use at least { $limit } characters.
blocks-problems-long =
    { $limit ->
        [one] Use at most 1 character.
       *[other] Use at most { $limit } characters.
    }
# ($limit)
blocks-problems-whole = Enter a whole number.
# ($limit)
blocks-problems-number = Enter a number, such as 1500 or 1.5.
blocks-problems-small = The minimum is { $limit }.
blocks-problems-large = The maximum is { $limit }.
# ($limit)
blocks-problems-email = Enter an e-mail address.
# ($limit)
blocks-problems-url = Enter a link that begins with https:// or http://.

## The settings of bots

bots-onlyYou = Only you can see this
bots-dismiss = Dismiss
# ($bot, $place, $isInThread)
bots-elsewhere =
    { IF($isInThread) ->
        [yes] { $bot } shows a message only to you, in a thread of the conversation { $place }.
       *[no] { $bot } shows a message only to you, in the conversation { $place }.
    }
bots-more = More options
bots-asks = The bot { $bot } asks:
bots-confirm = Confirm
bots-press = your press
bots-unreachable = I could not reach the chat, so { $word } was not sent. Commands never wait: try again later. To send it as text, begin with /say.
# ($what, $bot)
bots-states-sending = Sending { $what } to { $bot }…
# ($what, $bot)
bots-states-unsure = The chat has not confirmed { $what }, so { $bot } may or may not have it. I will check as soon as I can, and will not send it again.
# ($what, $bot)
bots-states-waiting = Waiting for { $bot } to answer { $what }…
# ($what, $bot)
bots-states-slow = { $bot } has not answered { $what } yet. The bot has up to two minutes.
# ($what, $bot)
bots-states-expired = { $bot } did not answer { $what }, and will no longer get it.
# ($what, $bot)
bots-states-unsent = { $bot } did not get { $what }, and will not get it later. You can try again.
# ($what, $bot)
bots-states-refused = { $bot } did not get { $what }.
# ($what, $bot)
bots-states-unknown = I cannot tell whether { $bot } got { $what }. Check before you try again.
bots-setUp = Set up a Slack bot
bots-name = Name
bots-needsName = Give the bot a name.
bots-add = Add
bots-incomplete = The bot was created without the following:
bots-tokens = Tokens
bots-tokensHint = Each new token comes with the three variables for a Slack program.
bots-variables-hint = Start the Slack program with these variables:
bots-variables-copy = Copy the variables
bots-variables-olderBolt = An older Bolt would send this token to Slack.
bots-variables-preload = Bolt before 1.31 (Python) or 5.2 (JavaScript), and apps that make their own WebClient, ignore SLACK_API_URL. Start them with the preloaded file, as its first lines explain:
bots-variables-relay = This app takes HTTP requests. Run this command beside it, with the app’s port, its variables and its SLACK_SIGNING_SECRET:
bots-variables-copyRelay = Copy the command
bots-status-title = Connection
bots-status-connected = Connected
bots-status-away = Not connected
bots-status-never = The bot has not connected in Socket Mode yet.
bots-status-current = No event is waiting.
bots-status-uncounted = Events may be waiting.
# ($n, $hasMore, $since)
bots-status-behind =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [one] At least 1 event has been waiting since { $since }.
               *[other] At least { $n } events have been waiting since { $since }.
            }
       *[no]
            { $n ->
                [one] 1 event has been waiting since { $since }.
               *[other] { $n } events have been waiting since { $since }.
            }
    }
bots-status-skip = Skip the backlog
bots-status-skipTitle = Skip the backlog of { $bot }?
bots-status-skipText = The bot will get none of the events, commands and presses that wait for it. This cannot be undone.
bots-channels-title = Channels
bots-channels-hint = The bot hears only the conversations that it is in.
bots-channels-add = Add to a channel
bots-channels-remove = Remove from #{ $channel }
bots-commands-title = Commands
bots-commands-hint = People can run them in any conversation.
bots-commands-name = Command
bots-commands-description = Description
bots-commands-add = Add the command
bots-commands-remove = Remove /{ $name }
bots-commands-invalid = A name is one word of up to 32 letters, digits, hyphens or underscores, and a description has up to 200 characters.
bots-settings-title = Settings
bots-settings-events = Events
bots-settings-chooseEvents = Send only the chosen events
bots-settings-chooseEventsHint = Otherwise the bot gets all messages, mentions, reactions and joins in its conversations.
bots-settings-options = Options
bots-settings-home = Show a Home tab
bots-settings-homeHint = The app fills it for each person.
bots-settings-addresses = Let the bot see e-mail addresses
bots-settings-addressesHint = Anybody with one of its tokens can then read everybody’s address. Only administrators can change this.
bots-settings-escape = Commands that get people and channels as ids
bots-settings-assistant = Assistant
bots-settings-isAssistant = This bot is an assistant
bots-settings-assistantHint = If it gets assistant_thread_started, each private message to it starts a chat of its own.
bots-settings-description = What it does
bots-settings-promptTitle = Suggested prompt
bots-settings-promptMessage = Message that it sends
bots-settings-addPrompt = Add the prompt
bots-settings-shortcuts = Shortcuts
bots-settings-shortcutsHint = People find them in their menus.
bots-settings-shortcut = Shortcut
bots-settings-callback = Callback ID
bots-settings-where = Where
bots-settings-global = Everywhere
bots-settings-onMessages = On messages
bots-settings-addShortcut = Add the shortcut
bots-settings-remove = Remove { $name }
bots-chats-new = New chat
bots-chats-working = is working…
bots-chats-prompts = Suggestions of the assistant
bots-manifest-title = Slack manifest (optional)
bots-manifest-hint = Paste it as JSON or YAML to take its commands and settings, and to see what Papo ignores.
bots-manifest-tooLong = A manifest can have up to 32 KiB.
bots-manifest-unread = The manifest could not be read. Correct it, or empty its field.
bots-manifest-found = The manifest sets up { $parts }.
bots-manifest-commands =
    { $n ->
        [0] no commands
        [one] 1 command
       *[other] { $n } commands
    }
bots-manifest-events =
    { $n ->
        [0] no events
        [one] 1 event
       *[other] { $n } events
    }
bots-manifest-shortcuts =
    { $n ->
        [one] 1 shortcut
       *[other] { $n } shortcuts
    }
bots-manifest-home = a Home tab
bots-manifest-assistant = an assistant
bots-manifest-adopt = Apply the manifest
bots-manifest-adoptHint = This adds its commands, and replaces the settings below.
bots-manifest-adopted = The manifest is applied.
bots-manifest-partlyAdopted = The manifest is applied, except for the commands that are named below.
bots-manifest-lacks = Papo ignores these parts of it:
bots-manifest-whole = Papo ignores nothing in it.
bots-manifest-wantsAddresses = The app asks for e-mail addresses. It gets them only if an administrator allows that under Options.
bots-manifest-kinds-event = Some events
bots-manifest-kinds-shortcut = Shortcuts that are incomplete, repeated or too many
bots-manifest-kinds-app_home = Settings of the app’s tabs
bots-manifest-kinds-assistant = Parts of the assistant
bots-manifest-kinds-unfurl = Link previews
bots-manifest-kinds-workflow = Workflows and their steps
bots-manifest-kinds-user_token = Tokens that act for a user
bots-manifest-kinds-oauth = Installation with OAuth
bots-manifest-kinds-scope = The methods of some scopes
bots-manifest-kinds-appearance = How Slack presents the app
bots-manifest-kinds-other = Other settings
bots-assistants-title = Assistants
bots-assistants-hint = An assistant can search and read through MCP, with a token that only reads. It writes nothing, and marks nothing as read.
bots-assistants-address = MCP address
bots-assistants-name = Name of a new token that only reads
bots-assistants-mark = only reads
bots-assistants-shownTitle = New token that only reads
bots-assistants-once = Copy it now: it is not shown again. Anybody who has the token can read all that you can, including your private conversations.
bots-assistants-usage = Give your assistant the address, and the token as its bearer token.

## Handles

handles-title = Handle
handles-none = A name such as @designers, which mentions this channel’s members.
handles-calls = { $handle } mentions this channel’s members.
handles-set = Set
handles-change = Change
handles-text = In any conversation, it notifies those members of this channel who are there too.
handles-hint = One word, such as designers.
handles-removeHint = Leave it empty to remove the handle.
handles-visible = This channel is private, but all colleagues see its handle and can use it. They do not see the channel or its members.
handles-invalid = Use one word, such as designers. Words that mention everybody, such as all and here, are taken.
handles-team = The members of a private channel
handles-members =
    { $n ->
        [one] 1 member
       *[other] { $n } members
    }
handles-callTitle = Notify so many people?
# ($handles, $n)
handles-callText = With { $handles }, this message mentions up to { $n } people.
handles-more = More people were not notified.
# ($name, $handle)
handles-outside = { $name } belongs to { $handle }, but is not in this conversation, and was not notified.
handles-onlyHere = { $handle } notifies only those of its members who are in this conversation, which may be nobody.
handles-namesake = { $handle } mentions a channel’s members, and not the person of that name. To mention the person, type @ and choose them from the list.
handles-scheduled-outside = { $name } is not in this conversation, so the scheduled message will not notify them.
handles-scheduled-nobody = { $text } will notify nobody here. You can still change the scheduled message.
handles-all-title = Handles
handles-all-hint = No person or bot can have the name of a handle. Free the handle if somebody needs its name.
handles-all-hidden = A private channel
handles-all-setBy = set by { $name }
handles-all-free = Free
handles-all-freeText = The channel loses its handle, and the name can be used again. The channel and its messages stay.

## User groups

userGroups-title = User groups
userGroups-hint = Their people are members of this channel.
userGroups-none = A tied group keeps its people in this channel.
userGroups-sources-sso = Single sign-on
userGroups-sources-scim = Company directory
userGroups-sources-file = Team file
userGroups-tieGroup = Tie a group
userGroups-tieTitle = Tie a user group
userGroups-search = Find a group, or type its exact name
userGroups-nothing = There is no group to list. Type the exact name of one.
userGroups-exactName = Use the name “{ $group }”
# ($group, $channel)
userGroups-tieQuestion = Tie “{ $group }” to { $channel }?
userGroups-tieText-sso = People are in the channel while they are in this group of single sign-on. A change counts from their next login.
userGroups-tieText-scim = People are in the channel while they are in this group of the company directory.
userGroups-tieText-file = People are in the channel while they are in this group of the team file.
userGroups-entering =
    { $n ->
        [0] Nobody enters now
        [one] 1 person enters now
       *[other] { $n } people enter now
    }
userGroups-opensHistory = This channel is private. Everybody in the group, and everybody who joins it later, can read the channel’s whole history.
userGroups-adminsDecide = Administrators can change the directory’s groups, and so let anybody in.
userGroups-tie = Tie
userGroups-untie = Untie
userGroups-untieNamed = Untie { $group }
# ($group, $channel)
userGroups-untieQuestion = Untie “{ $group }” from { $channel }?
userGroups-untieText = People leave if only this group has brought them. Nobody is banned.
userGroups-leaving =
    { $n ->
        [0] Nobody leaves
        [one] 1 person leaves
       *[other] { $n } people leave
    }
# ($from, $group)
userGroups-tied =
    { IF($group) ->
        [yes] { $from } tied the user group “{ $group }” to the channel
       *[no] { $from } tied a user group to the channel
    }
# ($from, $group)
userGroups-untied =
    { IF($group) ->
        [yes] { $from } untied the user group “{ $group }” from the channel
       *[no] { $from } untied a user group from the channel
    }

## What the team file manages

teamFile-mark = team file
teamFile-sets = The team file sets this. Its next run undoes a change.
teamFile-channel = The team file manages this channel.
teamFile-members = The team file brings some of the members.
teamFile-bot = The team file manages this bot. Its next run undoes a change to what it sets.
teamFile-hook = The team file manages this webhook. Its next run undoes a change to what it sets.
teamFile-tiesAgain = The team file ties this group. Its next run ties it again.
teamFile-needsToken = This token comes from the team file, which never revives a revoked one. An operator must then give the file a new token.

## Profiles

profiles-title = Your work
profiles-fields-title = Job title
profiles-fields-department = Department
profiles-fields-phone = Phone
profiles-whoSees = The members of the chat see these fields, and can search by them. Guests do not see them.
profiles-saved = Saved.
profiles-titleOf = Profile of { $name }

## Names that are refused

# The keys are the values of `taken_by` in a failure.
names-takenBy-person = A person has that name. Choose another one.
names-takenBy-deactivated_person = A person whose account is deactivated has that name. Choose another one.
names-takenBy-invited_person = That name is kept for a person who is invited. Choose another one, or revoke the invitation.
names-takenBy-bot = A bot has that name. Choose another one.
names-takenBy-webhook = A webhook has that name. Choose another one.
names-takenBy-revoked_webhook = A revoked webhook had that name, and its messages keep it. Choose another one.
names-takenBy-handle = That name is the handle that mentions the members of a channel. Choose another one.
names-takenBy-channel = A channel has that name. Choose another one.
names-takenBy-archived_channel = An archived channel has that name. Choose another one.
names-takenBy-renamed_channel = That is a former name of a renamed channel, and still leads there. Choose another one.
names-takenBy-group = A group conversation has that name. Choose another one.
# The keys are the values of `name_error` in a failure.
names-errors-name_empty = Enter a name.
names-errors-name_too_long = That name is too long. Use at most 64 letters.
names-errors-name_edge = A name cannot begin or end with a space.
names-errors-name_whitespace = Use only single spaces between the words of a name.
names-errors-name_control = A name cannot have tabs, line breaks or other control characters.
names-errors-name_invisible = That name has an invisible or unknown character. If you pasted it, type it instead.
names-errors-name_colon = A name cannot have a colon.
names-errors-name_reserved = Papo reserves that name for itself. Choose another one.
names-errors-name_blank = A name needs at least one visible character.

## The screens about e-mail

mail-title = E-mail
mail-invalid = This is not a valid e-mail address. It must look like name@example.org, with one @ and no spaces, commas or double dots.
mail-forgotten-hint = You get a mail with a link to choose a new one. Your messages stay.
mail-forgotten-account = Name or e-mail address
mail-forgotten-send = Send the link
mail-forgotten-sent = If this account is active and has a confirmed address, a link is on its way, and works for an hour. Accounts with single sign-on get none. If nothing arrives, look in your spam folder, or ask an administrator.
mail-forgotten-paste = I have a link from an administrator
mail-forgotten-expired = This link no longer works
mail-forgotten-expiredHint = A link works once, and for an hour. Ask for another one.
mail-forgotten-resetTitle = Choose a new password
mail-forgotten-resetHint = Your messages stay, and your other devices are logged out.
mail-links-toChat = Go to the chat
mail-links-confirmTitle = Confirm your e-mail address
mail-links-confirmHint = The address that got this link becomes that of the account { $name }.
mail-links-logInHint = First log in to the account that asked for this link.
mail-links-confirm = Confirm the address
mail-links-another = Log in to another account
mail-links-confirmed = Your address is confirmed
mail-links-notAdopted = Your e-mail address was not saved. You can add it in the settings.
mail-links-stopTitle = Stop the mails about unread messages?
mail-links-stopHint = This holds for the account that got the mail, and needs no login.
mail-links-stop = Stop these mails
mail-links-stopped = These mails have stopped
mail-links-stoppedHint = You can turn them on again in the settings, under Notifications.
mail-links-badStop = This link does not work. Turn the mails off in the settings, under Notifications.
mail-own-add = Add an address
mail-own-change = Change the address
mail-own-unconfirmed = If this address is yours, confirm it, so that it can reset your password. Otherwise replace it.
mail-own-eraseText = You then get no mails, not even for a forgotten password.
mail-own-requestText = A link goes to this address, to confirm that it is yours. It can then be used to reset your password.
mail-own-requested = Check your mail
mail-own-requestedText = A link is on its way to { $email }. Your address changes when you confirm it there.
mail-own-goesTo = Mails go to { $email }.
mail-own-noAddress = Your account has no address, so you get no mails.
mail-own-askAdmin = Your account has no address. An administrator can set one.
mail-own-unread = Mail me about unread mentions and private messages
mail-own-unreadHint = You get one mail, and no other until you have been back.
mail-admin-off = E-mail is off
mail-admin-offText = With e-mail, the chat sends invitations, links for forgotten passwords, and a note about unread mentions.
mail-admin-turnOn = To turn it on, an operator sets `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` and `PAPO_PAGE_URL` for the servers (docs/optional-services.md#mail). The rehearsal of a restore never sends mail.
mail-admin-on = E-mail is on
mail-admin-failing = Mails are not getting out
mail-admin-problem = The last attempt failed: { $reason }
mail-admin-waiting =
    { $n ->
        [one] 1 mail waits.
       *[other] { $n } mails wait.
    }
mail-admin-lastSent = The last one left on { $when }.
mail-admin-test = Test mail
mail-admin-testing = Sending…
mail-admin-testTaken = The mail server has taken the mail. Check that it arrives.
mail-admin-testFailed = The mail was not sent: { $reason }
mail-admin-testUnknown = The result is unknown. Send another test mail.
mail-admin-failures = Latest failures
mail-invite-title = Invite by e-mail
mail-invite-hint = Each person chooses their own name. The mail is in the language of this page.
mail-invite-addresses = Addresses
mail-invite-addressesHint = Separate them with commas, spaces or lines.
mail-invite-role = Invitation
mail-invite-members = For members
mail-invite-guestLink = To invite guests, first create a link for them
mail-invite-send = Send the invitations
mail-invite-stray = “{ $word }” is no e-mail address. Nothing was sent.
mail-invite-queued =
    { $n ->
        [one] 1 invitation is being sent.
       *[other] { $n } invitations are being sent.
    }
mail-invite-delivery-waiting = Mail waiting
mail-invite-delivery-sent = Mail sent
mail-invite-delivery-refused = Mail refused
mail-invite-again = Send again
mail-invite-revokeText = The links in all invitations that were mailed to this person stop working.
mail-invite-unknownAddress = Unknown address
mail-invite-deactivated = This address belongs to a deactivated account. You can reactivate it under People.
mail-invite-hasAccount = The address of this invitation has an account already. Log in to it, or ask an administrator.
mail-invite-oneTitle = Invite { $name }?
mail-invite-oneText = The mail goes to { $email }. Its reader gets this account and its messages.
mail-invite-imported = People who have not logged in yet
mail-invite-importedHint = These accounts came from an import or a directory, and have no active invitation by mail, or its mail was refused.
mail-invite-all =
    { $n ->
        [one] Invite 1 person
       *[other] Invite { $n } people
    }
mail-invite-allText = Each gets a mail that leads to their own account and its messages. Mails cannot be taken back.
mail-invite-withoutAddress =
    { $n ->
        [one] 1 account has no address. You can set it under People.
       *[other] { $n } accounts have no address. You can set theirs under People.
    }

## Polls

polls-create = Create a poll
polls-question = Question
polls-options = Options, one on each line
polls-hint = Everybody sees who voted, and can choose several options.
polls-needsQuestion = A poll needs a question.
polls-needsOptions = A poll has 2 to 10 options.
polls-stray = “{ $words }” is outside the quotes. Polls here are never anonymous, and have no limit of votes.
polls-votes =
    { $n ->
        [one] 1 vote
       *[other] { $n } votes
    }
polls-voted =
    { $n ->
        [one] 1 person has voted
       *[other] { $n } people have voted
    }
polls-noVotes = No votes yet. Everybody sees who votes.
polls-repeated = “{ $option }” is there twice. Each option must be different.
polls-endTitle = Turn the poll into plain text?
polls-endText = A poll has 📊 and its question on the first line, and then 2 to 10 lines that each begin with a different number, such as 1️⃣.
polls-questionTitle = Change a question that has votes?
polls-questionText = The votes stay, so they will look like answers to the new question. To ask something else, create a new poll.
polls-editTitle = Change options that have votes?
polls-votesLost = The votes for “{ $option }” will no longer count.
# ($from, $to)
polls-votesMoved = The votes for “{ $from }” will count for “{ $to }”.
polls-votesInherited = The votes for an option that was removed will count for “{ $option }”.

## The forms and tabs of apps

forms-back = Back
forms-sendAgain = Send again
forms-unanswered = { $bot } did not answer, but may have got this form. Check before you send it again.
forms-unexplained = { $bot } got this form, but did not accept it. Send it again to see why.
# ($bot, $error)
forms-says = { $bot } says: { $error }
# ($bot, $problem)
forms-problem =
    { $problem ->
        [view_too_large] Papo cannot show what { $bot } sent, because it is too large. Tell the bot’s owner.
        [invalid_view] Papo cannot show what { $bot } sent, because it is not valid. Tell the bot’s owner.
        [file_input] Papo cannot show what { $bot } sent, because it has a field for files. Tell the bot’s owner.
        [rich_text_input] Papo cannot show what { $bot } sent, because it has a field for formatted text. Tell the bot’s owner.
        [dialog] Papo cannot show what { $bot } sent, because it is one of Slack’s older dialogs. Tell the bot’s owner.
       *[other] Papo cannot show what { $bot } sent, because it needs { $problem }. Tell the bot’s owner.
    }
# ($title, $wasSent)
forms-ended =
    { IF($wasSent) ->
        [yes] The form “{ $title }” is no longer open. The bot has probably accepted it after all.
       *[no] The form “{ $title }” is no longer open.
    }
# ($title, $bot)
forms-aside = You have not finished “{ $title }” for { $bot }.
# ($title, $bot)
forms-asideSent = “{ $title }” is waiting for { $bot } to answer.
forms-resume = Continue
forms-keep = Keep
forms-discard = Discard
forms-discardTitle = Discard this form?
forms-discardText = What you have entered will be lost.
forms-discardSent = You have already sent it, and { $bot } may still act on it. You will not see the answer here.
forms-tabs = The app’s tabs
forms-home = Home
forms-messages = Messages
forms-noHome = Nothing here yet
forms-noHomeText = { $bot } has not filled this tab for you. The bot may be offline.
forms-apps = Apps
forms-findApp = Find an app or a shortcut
forms-shortcuts = App shortcuts
forms-moreShortcuts = More shortcuts…
forms-findShortcut = Find a shortcut
forms-nothing = Nothing has this name.

## Previews of links

previews-title = Preview of the link
previews-dismiss = Send without this preview
previews-remove = Remove the preview
previews-removeText = It is erased for everybody. The message and its link stay.

## Scheduled messages

scheduled-title = Scheduled messages
scheduled-place = Scheduled
scheduled-later = Send later
scheduled-schedule = Schedule
scheduled-presets-hour = In an hour
scheduled-presets-today = This morning
scheduled-presets-tomorrow = Tomorrow morning
scheduled-presets-monday = Monday morning
scheduled-time = Day and time
scheduled-zone = Your time zone is { $zone }.
scheduled-twice = The clocks go back, so this time occurs twice. The message is sent { $when }.
scheduled-skipped = The clocks go forward on that day, and skip this time. Choose another one.
scheduled-needsTime = Choose a day and a time.
scheduled-noCommand = { $word } cannot be scheduled. To schedule it as text, begin with /say.
scheduled-offHours = { $name } is outside their working hours.
scheduled-sendAt = Send { $when }
# ($n, $when)
scheduled-waiting =
    { $n ->
        [one] A message is scheduled for { $when }.
       *[other] { $n } messages are scheduled, the first for { $when }.
    }
scheduled-scheduling = Scheduling…
scheduled-awaitsConnection = A message is not scheduled yet. This page needs a connection before its time.
scheduled-awaitsFiles = A message is scheduled once its files are uploaded. Keep this page open.
scheduled-failed = A message was not scheduled.
scheduled-stuck = One of its files could not be uploaded.
scheduled-takeBack = Put it back in the field
scheduled-show = Show
scheduled-nothing = Nothing is scheduled
scheduled-change = Change
scheduled-changeTitle = Change the scheduled message
scheduled-empty = Write something, or withdraw the message.
scheduled-now = Send now
scheduled-nowTitle = Send this message now?
scheduled-withdraw = Withdraw
scheduled-withdrawTitle = Withdraw this message?
scheduled-withdrawText = It is not sent, and its text and files are erased.
scheduled-gone = This message was sent, changed or withdrawn meanwhile.
scheduled-goneOrNoThread = This reply was sent, changed or withdrawn meanwhile, or its thread was deleted.
scheduled-returned = Your scheduled message for { $place } came back.
scheduled-returnedToYou = Your scheduled message came back.
scheduled-returnedMany = { $n } of your scheduled messages came back, and will not be sent.
scheduled-otherReason = The chat refused it ({ $reason }).
# Why a message was returned, where the usual sentence does not fit.
scheduled-reasons-restored = The chat was restored, so it is held back. Check whether it was sent before you send it again.
scheduled-reasons-channel_deleted = Its channel was deleted, so it is now addressed to you. Copy its text to send it elsewhere.
scheduled-reasons-archived = That channel is archived.
scheduled-reasons-sessions_ended = Your password was changed or all your sessions were ended, so it is held back. Send it only if you wrote it.
scheduled-reasons-denied = You may no longer post there.
scheduled-reasons-not_a_member = You are no longer in that channel.
scheduled-reasons-no_such_channel = You can no longer see that channel.
scheduled-reasons-no_such_user = Its recipient’s account is gone.
scheduled-reasons-no_such_message = Its thread was deleted.

## Repeating messages and reminders

repeats-label = Repeat
repeats-kinds-never = Never
repeats-kinds-weekly = On chosen weekdays
repeats-kinds-monthly = Monthly
repeats-weekdays = Weekdays
repeats-needsWeekday = Choose at least one weekday.
repeats-dayOfMonth = Day of the month
repeats-needsDay = Choose a day from 1 to 31.
repeats-everyDay = Every day
repeats-everyWeekday = Every weekday
# $days are from repeats-days. $first is the number of the first of them, from 1 for Monday to 7.
# ($days, $first)
repeats-weekly = Every { LIST($days) }
repeats-days =
    .monday = Monday
    .tuesday = Tuesday
    .wednesday = Wednesday
    .thursday = Thursday
    .friday = Friday
    .saturday = Saturday
    .sunday = Sunday
repeats-monthly = Every month on day { $day }
repeats-monthlyOrLast = Every month on day { $day } (or the last day)
# ($days, $time)
repeats-at = { $days } at { $time }
repeats-next = Next: { $when }.
# ($day, $time)
repeats-reminder = Next reminder { $day } at { $time }
repeats-stop = Stop repeating
repeats-stopped = It is sent once more, and then no longer.
repeats-resume = Resume
repeats-goesOn = It also goes on repeating, as before.
repeats-notSet = The time is saved, but it does not repeat as you chose.
repeats-notStopped = The time is saved, but it still repeats.
repeats-gone = It was sent, changed or removed meanwhile.
repeats-unclear = I could not tell how this repeats, so nothing was set. Try “every Monday at 9am”, “every weekday” or “every month on the 1st”. Put quotes around a text that only sounds like a repetition.

## Alerts and being on call

onCall-anyHour-label = Notify me at any hour
onCall-anyHour-labelHint = Also during a pause, and outside your working hours.
onCall-anyHour-title = At any hour
onCall-anyHour-none = To let a conversation pass a pause and your working hours, choose “Notify me at any hour” at its bell.
onCall-anyHour-some = These conversations notify you during a pause, and outside your working hours too.
onCall-anyHour-remove = Stop notifying me of { $place } at any hour
onCall-anyHour-allow = Let others notify me anyway
onCall-anyHour-allowHint = While you are silenced, each person can notify you of one message a day.
onCall-anyHour-noPager = Papo replaces no pager: a notification cannot ring through a silenced phone, and may not arrive.
# ($name, $when)
onCall-silenced-until = { $name } is not notified until { $when }.
onCall-silenced-paused = { $name } has paused notifications.
onCall-silenced-notify = Notify anyway
onCall-silenced-notifyHint = You can do this once a day for each person.
onCall-silenced-notified = You notified { $name } anyway.
onCall-hook-formats = It also takes the own webhooks of Alertmanager, Grafana and GitHub, and keeps one message for each alert or pull request.
onCall-hook-settingsOf = Settings of { $name }
onCall-hook-explain = A new alert, a worse state and missing calls mention those whom you choose. To notify a whole channel, choose its handle.
onCall-hook-notify = Alerts notify
onCall-hook-add = Add a member or a handle
onCall-hook-outsider = Alerts can notify only handles and members of this channel. Take the others out.
onCall-hook-watch = Notice silence
onCall-hook-watchHint = It posts once when the calls stop, and again when they return.
onCall-hook-every = Expect a call every
onCall-hook-unit = Unit of time
onCall-hook-units-second = seconds
onCall-hook-units-minute = minutes
onCall-hook-units-hour = hours
onCall-hook-units-day = days
onCall-hook-tooLong = Choose at most 45 days.
onCall-hook-language = Language of its messages
onCall-hook-notifies = Notifies { $names }
onCall-hook-expects = Expects a call every { $pause }
onCall-hook-silent = Silent

## Everyday commands. The chat knows only the English and the Portuguese commands

everyday-commands-remind =
    .command = /remind
    .text = Set a reminder: me to phone Ana in 20 minutes
everyday-commands-status =
    .command = /status
    .text = Set or clear your status
everyday-commands-pause =
    .command = /dnd
    .text = Pause notifications: 30m, until 3pm, or off
everyday-commands-mute =
    .command = /mute
    .text = Mute this conversation or thread
everyday-commands-unmute =
    .command = /unmute
    .text = Unmute this conversation or thread
everyday-commands-away =
    .command = /away
    .text = Say that you are away
everyday-commands-active =
    .command = /active
    .text = Clear your status
everyday-commands-who =
    .command = /who
    .text = List the members
everyday-commands-star =
    .command = /star
    .text = Add to your favourites, or remove from them
everyday-commands-people =
    .command = /people
    .text = List all people
everyday-commands-saved =
    .command = /saved
    .text = Show your saved messages
everyday-commands-settings =
    .command = /prefs
    .text = Open the settings
everyday-commands-rename =
    .command = /rename
    .text = Rename this channel
everyday-commands-remove =
    .command = /remove
    .text = Remove somebody from this channel
everyday-commands-archive =
    .command = /archive
    .text = Archive this channel
everyday-alone = Write nothing after { $word }. To send this as text, begin with /say.
everyday-onlyName = Write only a name after { $word }.
everyday-onlyConversation = Write { $word } alone, or with a #channel or an @name.
everyday-noChannel = You are in no channel named { $name }.
everyday-muted = { $place } is muted.
everyday-unmuted = { $place } is not muted any more.
everyday-followed = You follow this thread.
everyday-unfollowed = You do not follow this thread any more.
everyday-starred = { $place } is a favourite.
everyday-unstarred = { $place } is not a favourite any more.
# ($name, $place)
everyday-removeTitle = Remove { $name } from { $place }?
everyday-remind-title = New reminder
everyday-remind-text = Text
everyday-remind-own = Only you get this reminder.
everyday-remind-other = This is sent to { $place } at that time, as a message from you.
everyday-remind-needsTime = I could not tell which time in the future you mean. Choose it below.
everyday-remind-needsText = Write the text of the reminder.
everyday-remind-once = Reminders do not repeat, so none was set. Name one time, such as “on Monday at 9am”. Put quotes around a text that only sounds like a repetition.
# ($place, $when)
everyday-remind-scheduled = Your message to { $place } is scheduled for { $when }.
everyday-status-away = Away
everyday-status-set = Your status: { $status }
everyday-status-cleared = Your status is cleared.
everyday-status-tooLong = A status can have at most { $most } characters.
everyday-pause-usage = I could not tell for how long. Try “{ $word } 30m”, “{ $word } until 3pm” or “{ $word } off”.
everyday-pause-ended = Notifications are on again.
everyday-reaction-unknown = There is no emoji named { $name }. To send this as text, begin with /say.
everyday-reaction-noMessage = There was no message to react to when you began to type, or it has been deleted since.
everyday-reaction-unsent = The last message is not sent yet. React once it is.

## Files

files-size = { SIZE($bytes) }
# ({ $limit })
files-reasons-file_too_large =
    { IF($limit) ->
        [yes] Too large: a file can have at most { SIZE($limit) }.
       *[no] This chat takes no files.
    }
# ({ $limit, $free })
files-reasons-account_quota = Your files may take { SIZE($limit) }, and { SIZE($free) } is left. Delete messages with files to make room.
# ({ $limit, $free })
files-reasons-chat_quota = The chat’s files may take { SIZE($limit) }, and { SIZE($free) } is left. Ask an administrator of the chat.
# ()
files-reasons-no_room = The chat’s disks have no more room for files. Ask an administrator of the chat.
# ()
files-reasons-too_many_files = The chat has as many files as its memory holds. Ask an administrator of the chat.
# ()
files-reasons-bucket_failed = The chat’s storage for files does not answer. Try again, or tell the chat’s operator.
# ()
files-reasons-too_many_uploads = You have 100 files that are not sent yet. Send or remove some first.
# ()
files-reasons-no_such_file = The chat no longer has this file: what is not sent expires after some hours.
# ()
files-reasons-interrupted = The page was closed before the upload ended.
# ()
files-reasons-evicted = This device no longer has the file.
# ()
files-reasons-unreadable = I could not read the file. It has changed or moved, or it is a folder.
# ()
files-reasons-location = This file may reveal where it was made, and I cannot remove that.
# ({ $limit })
files-reasons-canvas = This browser’s protection against fingerprinting keeps me from scaling the picture. Allow this site to read canvas data, or choose a JPEG or PNG of at most { SIZE($limit) }.
# ()
files-reasons-proxy_limit = A proxy refuses requests of 512 KiB. The chat’s operator can fix that (docs/proxies.md).
# ($name, $why)
files-failed = { $name }: { $why }
files-attach = Attach files
files-attached = Attached files
files-drop = Drop to attach
files-nowhere = To send a file, open a conversation in which you can write.
files-behindDialog = To attach a file, close this dialog first.
files-folder = { $name } is a folder. Compress it, or choose the files in it.
files-tooMany = A message can have at most { $most } files. Send the others in the next one.
files-unsendable = A file cannot be sent as it is. Fix that, or remove it.
files-preparing = Preparing…
files-queued = Waiting…
files-stalled = Waiting for a connection
files-stayOpen = Keep this page open: the device cannot store this file.
files-elsewhere = Uploading in another tab…
# ($sent, $all)
files-progress = { SIZE($sent) } of { SIZE($all) }
files-location-removed = location removed
files-location-possible = may reveal its location
files-remove = Remove { $name }
files-chooseAgain = Choose it again
files-anyway = Attach it anyway
files-held = Will be sent when its files are uploaded.
files-stuck = Not sent: a file was not uploaded.
files-takeBack = Cancel sending
files-takenBack = The message was not sent. It is back in your draft.
files-deleteText = The message and its files disappear for everybody. This cannot be undone.
files-open = Enlarge { $name }
files-download = Download
files-downloadNamed = Download { $name }
files-share = Save or share
files-fetching = Downloading { SIZE($bytes) }…
files-fetched = The file is ready.
files-lost = This file is lost. It must be sent again.
files-notFetched = The file could not be downloaded. Try again.
files-notShared = The file could not be shared. Open the chat in Safari to download it.
files-notShown = This picture cannot be shown here.
files-notLoaded = It will load when there is a connection.
files-notPlayed = This browser could not play the file. Download it.
files-previous = Previous picture
files-next = Next picture
files-zoom = Actual size
# ($n, $all)
files-position = { $n } of { $all }
files-incoming-title = Share to…
files-incoming-hint = Nothing is sent until you press Send.
# ($count, $bytes)
files-incoming-leftOut =
    { $count ->
        [one] One file was left out. You can share { SIZE($bytes) } at a time.
       *[other] { $count } files were left out. You can share { SIZE($bytes) } at a time.
    }
files-incoming-undecided = Choose a conversation, or press Close to discard what you shared.
files-incoming-gone = What you shared is no longer here. Share it again.
files-incoming-problems-empty = The other app shared nothing that Papo can take.
files-incoming-problems-failed = This device could not store what you shared. Attach or paste it in the conversation instead.
files-incoming-problems-foreign = Another site tried to share something to Papo. It was ignored.
files-incoming-problems-missed = Papo was not ready for what you shared. Share it again, or attach it in the conversation.
files-portrait-choose = Choose a picture
files-portrait-replace = Change the picture
files-portrait-remove = Remove the picture
files-portrait-saving = Saving the picture…
files-portrait-saved = The picture is saved.
files-portrait-removed = The picture is removed.
files-portrait-unreadable = This browser cannot read that file as a picture. Choose a JPEG, PNG or WebP.

## Notifications and status

notifications-title = Notifications
notifications-of = Notifications: { $conversation }
notifications-notifyOf = Notify me of
notifications-levels-all = Everything
notifications-levels-mentions = Mentions
notifications-levels-none = Nothing
notifications-levelHints-all = Every message in this conversation.
notifications-levelHints-mentions = Mentions, your keywords, and replies in your threads.
notifications-levelHints-none = Mutes the conversation, even mentions. Messages are still marked as new.
notifications-usual = default
notifications-channels-title = Default for channels
notifications-channels-hints-all = Every message and reply notifies you.
notifications-channels-hints-mentions = Mentions, your keywords and replies in your threads notify you.
notifications-channels-hints-none = Channels are muted, even for mentions and keywords.
notifications-channels-exceptions = A channel with a choice of its own keeps it.
notifications-channels-follow = Default ({ $level })
notifications-channels-followHint = Follows your default for all channels.
notifications-keywords-title = Keywords
notifications-keywords-hint = These words and phrases count as mentions. Only you see them.
notifications-keywords-label = New keywords, separated by commas
notifications-keywords-example = e.g. outage, Project Apollo
notifications-keywords-add = Add
notifications-keywords-yours = One of your keywords
notifications-keywords-remove = Remove { $keyword }
notifications-keywords-tooMany = You can have up to { $most } keywords.
# ($keyword, $most)
notifications-keywords-tooLong = “{ $keyword }” has more than { $most } characters. Separate keywords with commas.
notifications-keywords-noWord = “{ $keyword }” needs a letter, a digit or an emoji.
notifications-keywords-link = “{ $keyword }” is a link. Keywords are not looked for in addresses.
notifications-offer = Turn on notifications
notifications-limited = Notifications are limited
notifications-notNow = Not now
notifications-turnOn = Turn on for this device
notifications-turnOff = Turn off for this device
notifications-retry = Try again
notifications-test-title = Test your devices
notifications-test-hint = Web push cannot override a silenced phone, and may arrive late. Papo replaces no pager.
notifications-test-send = Send a test
notifications-test-sent = The test is on its way to all your devices. It takes as long as the notification of a message.
notifications-pause = Pause on all your devices
notifications-halfHour = 30 minutes
notifications-hour = 1 hour
notifications-morning = Until tomorrow morning
notifications-untilResumed = Until I resume
notifications-paused = Notifications paused
notifications-pausedUntil = Notifications paused until { $time }
notifications-pausedShort = Paused
notifications-resume = Resume
notifications-states-insecure = This address uses plain HTTP, so keep Papo open in a tab: it plays a sound and marks its icon. The system’s notifications, recording voice messages, opening without a network and installing the app need HTTPS. Ask the person who runs the chat for an https:// address.
notifications-states-home_screen = On iPhone and iPad, notifications work only from the Home Screen. Tap Share, then Add to Home Screen, and open Papo from there.
notifications-states-unsupported = This browser cannot show notifications. Use another one, or update it; iPhone and iPad need version 16.4 or later.
notifications-states-blocked = Notifications are blocked for this page. Allow them in the settings of the browser or the device. Private windows may always block them.
notifications-states-unasked = Off on this device. Turn them on to be notified of private messages, mentions and replies.
notifications-states-unanswered = The browser has not allowed notifications yet. Try again and choose Allow. Its question may be an icon in the address bar.
notifications-states-off = Off on this device. Your other devices are not affected.
notifications-states-checking = On while this page is open. Checking whether they also reach a closed page…
notifications-states-subscribed = Notifications are on for this device, also when the page is closed.
notifications-states-no_worker = Notifications cannot reach a closed page, and phones show none at all: the browser has refused the service worker. It does so in private windows, with blocked site data, and if it does not trust the certificate.
notifications-states-no_push_service = Notifications come only while this page is open: this browser has no push service.
notifications-states-subscription_failed = Notifications come only while this page is open: the browser could not subscribe at its push service. That service may be turned off in the browser’s settings, or blocked by the network.
notifications-states-push_off = Notifications come only while this page is open: the person who runs the chat has turned push off.
notifications-states-bad_endpoint = Notifications come only while this page is open: the chat refuses this browser’s push service, because its address is private or not HTTPS.
notifications-states-not_stored = Notifications come only while this page is open: the chat could not store this device. The page keeps trying.
notifications-unreadablePush = There is a new message.

## What calls for attention

attention-more =
    { $count ->
        [one] and 1 other conversation
       *[other] and { $count } other conversations
    }
attention-dismiss = Dismiss
attention-plainHttp = Limited without HTTPS
attention-sound-title = Sound
attention-sound-label = Play a sound for new messages and reminders
attention-sound-hint = It plays in this browser, once you have clicked or typed in the page. The system’s notifications have their own sound.
attention-sound-play = Try the sound
attention-sound-refused = The browser played no sound. Allow sound for this page, and check the speakers.

## Single sign-on. An id in sso-failures ends in a cause of the gateway

sso-failures-not_configured = Single sign-on is not set up in this chat. Log in with a password.
sso-failures-foreign_origin = A proxy in front of the chat changes the Host header. The chat’s operator must pass it on unchanged, with its port (docs/proxies.md).
sso-failures-rate_limited = Too many logins come from your network. Wait a moment and try again.
sso-failures-provider_down = The login provider does not answer. Try again in a while. Passwords still work, if this chat allows them.
sso-failures-provider_untrusted = The chat does not trust the login provider’s certificate. The chat’s operator finds the details in the gateway’s log.
sso-failures-misconfigured = The settings of the chat and the login provider do not match. The chat’s operator finds the details in the gateway’s log.
sso-failures-refused = The login was cancelled or refused at the provider. Try again, or ask its administrator for access.
sso-failures-state_lost = This login took too long, was already used, or began in another browser. Try again, with cookies allowed for this site.
sso-failures-clock = The clocks of the chat and the login provider differ by more than a minute. The chat’s operator must set them right.
sso-failures-not_in_group = You are not in the group that may use this chat. Ask the login provider’s administrator to add you.
sso-failures-too_many_groups = You are in so many groups that the login provider leaves them out. Ask its administrator to send only the groups of this chat.
sso-failures-removed = Your login matches an account that was deactivated or deleted. Ask an administrator of this chat, and tell them if you are new here.
sso-failures-connect_first = You seem to have an account here already. Log in with its password once to connect it, or ask an administrator to connect it.
sso-failures-address_unverified = An account here has your e-mail address, but the login provider has not verified that it is yours. Verify it there, or ask an administrator of this chat.
sso-failures-ask_administrator = You may have an account here already. Ask an administrator of this chat to look at your login under People, and then try again.
sso-failures-login_suspended = This login was suspended when an account was recovered. If it is yours, ask an administrator of this chat to reinstate it.
sso-failures-unavailable = The chat did not answer. Try again in a few seconds.
sso-failures-session_ended = Your session ended before the account was connected. Log in with your password, and connect it again.
sso-failures-already_connected = That login already belongs to another account of this chat. Use that account, or ask an administrator to keep only one of the two.
sso-enter = Log in with { $label }
sso-enterAndConnect = Log in and connect
sso-or = or with a password
sso-title = Single sign-on
sso-connect = Connect to { $label }
sso-connectHint = Then you can log in to this account with { $label }, too.
sso-connected = You can log in to this account with { $label }.
sso-confirm-title = Is this your login?
sso-confirm-text = Whoever has this login will be able to enter your account. If it is not yours, cancel, and log out at the provider first.
sso-confirm-action = Connect
sso-expired = Your session has expired. What you write will be sent once it is renewed.
sso-pushes-goOn = This device is still notified of new messages, without their content.
sso-pushes-stop = Log out and stop that
sso-pushes-stopped = This device gets no more notifications.
sso-justConnected = Your account is now connected to the login provider.

## Search. The chat knows only the English and the Portuguese filters

search-title = Search messages
search-submit = Search
search-placeholder = Search messages and files
search-here = Search this conversation
search-typed = Search the messages for this
search-close = Close the search
search-results = Search results
search-back = Back to the results for “{ $query }”
search-searching = Searching…
# ($n, $hasMore)
search-found =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [0] 0 results so far
                [one] 1 result so far
               *[other] { $n } results so far, newest first
            }
       *[no]
            { $n ->
                [0] 0 results
                [one] 1 result
               *[other] { $n } results, newest first
            }
    }
search-andNear = , and { $n } similar
search-foundOnlyNear = No exact results, but { $n } similar
search-foundRanked =
    { $n ->
        [one] 1 result
       *[other] { $n } results, best first
    }
search-foundBest = The { $n } best results
search-near = Similar results
search-nearHint = With some of your words, or with other forms or spellings of them. The best come first.
search-order = Sort the results
search-orders-date = Newest
search-orders-relevance = Most relevant
search-cutShort = The time ran out, so older messages were left out. Add a filter, or sort by newest.
search-nearCutShort = The time ran out, so the similar results leave out older messages. Add a filter to reach them.
search-nearFailed = The search for similar results failed.
search-more = Show more
search-older = Search older messages
search-nothing = Nothing found for “{ $query }”. Try other words, or fewer filters.
search-nothingYet = Nothing found for “{ $query }” so far.
search-unknown = No person or conversation that you can see fits { LIST($filters) }. Check the name, or choose it with the buttons above.
search-badDates = There is no date in { LIST($filters) }. Write it like 2026-12-31.
search-unsupported = Papo cannot filter by { LIST($filters) }. Use one of the filters below, or quotes to search for that text.
search-indexing = The search index is still being built ({ $percent }%). Until then, finding old messages takes longer.
search-offline = No connection. The search goes on as soon as it is back.
search-listOffline = No connection. This list has only what this device already knew.
search-failed = The search failed.
search-inThread = In a thread
search-privateWith = Conversation with { $name }
search-keys-from = from
search-keys-in = in
search-keys-after = after
search-keys-before = before
search-filters-from-label = From
search-filters-from-title = Messages from a person or a webhook
search-filters-in-label = In
search-filters-in-title = Messages in a conversation
search-filters-after-label = After
search-filters-after-title = Messages after a day
search-filters-before-label = Before
search-filters-before-title = Messages before a day
search-findConversation = Find conversations
search-date = Day
search-dateHint = The day itself is left out.
search-help = How to search
search-helpText = A search finds messages and file names with all your words, also as beginnings or in other forms. Case and accents do not matter.
search-rankingHelp = It also looks at the first 64 KiB of text files, but not PDF or Office files. Similar results forgive a typo or a missing word, while quotes and filters always hold.
search-examples-phrase =
    .example = "good morning"
    .text = Exactly these words, in this order
search-examples-either =
    .example = bug OR error -test
    .text = Either word, but not the one with a minus
search-examples-prefix =
    .example = v2*
    .text = Words that begin like this. A number, or a word of one or two letters, needs the star
search-examples-from =
    .example = from:@ana
    .text = From a person or a webhook; from:me finds your own
search-examples-in =
    .example = in:#general
    .text = In a channel; in:@ana in your conversation with a person, in:@ana,@bia in your group with them
search-examples-with =
    .example = with:ana
    .text = In your private conversations and groups with a person
search-examples-mentions =
    .example = mentions:me
    .text = With a mention; to:me adds private messages
search-examples-on =
    .example = on:2026-12-31
    .text = By day, month or year; also after:yesterday and before:march
search-examples-since =
    .example = since:monday
    .text = With that day, unlike after: and before:; also until:last week and during:march
search-examples-has =
    .example = has:link
    .text = Also has:file, has:image, has:video, has:audio, has:reaction, has:👍 and ext:pdf
search-examples-is =
    .example = is:pinned
    .text = Also is:saved, is:thread and is:dm
search-examples-not =
    .example = -in:#random
    .text = Not what this filter finds
search-examples-repeated =
    .example = from:ana from:bia
    .text = From either person; you can also repeat in:, on: and ext:

## Retention

retention-title = Message retention
retention-change = Change
retention-changeFully = Change retention
retention-brief =
    { $days ->
        [one] Kept for 1 day
       *[other] Kept for { $days } days
    }
retention-here =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Messages and files here are erased after 1 day.
               *[other] Messages and files here are erased after { $days } days.
            }
       *[no] Messages and files here are kept forever.
    }
retention-byChat = That applies to the whole chat.
retention-ofChat =
    { IF($days) ->
        [yes]
            { $days ->
                [one] In the whole chat, messages and files are erased after 1 day.
               *[other] In the whole chat, messages and files are erased after { $days } days.
            }
       *[no] Messages and files are kept forever, unless a channel sets a limit.
    }
# ($from, $days)
retention-event =
    { IF($days) ->
        [yes]
            { $days ->
                [one] { $from } set messages to be erased after 1 day
               *[other] { $from } set messages to be erased after { $days } days
            }
       *[no] { $from } removed the channel’s retention limit
    }
retention-titleOf = Retention in { $name }
retention-titleOfChat = Retention in the whole chat
retention-explainChannel = This applies to all messages and files of this channel, and all members see the limit.
retention-explainChat = This applies to all channels and private conversations, and everybody sees the limit. A channel can have a shorter one.
retention-keep = Keep forever
retention-likeChat =
    { $days ->
        [one] Follow the chat’s limit (1 day)
       *[other] Follow the chat’s limit ({ $days } days)
    }
retention-erase = Erase after a time
retention-days = Age in days
retention-shorter = If the chat’s limit is shorter, that one applies.
retention-confirmTitle =
    { $days ->
        [one] Erase everything older than 1 day?
       *[other] Erase everything older than { $days } days?
    }
# ($place, $before, $days)
retention-confirmText =
    { IF($place) ->
        [yes]
            { $days ->
                [one] In { $place }, the messages and files from before { $before } will be erased now, for everybody, even pinned ones. Newer ones follow once they are 1 day old. This cannot be undone.
               *[other] In { $place }, the messages and files from before { $before } will be erased now, for everybody, even pinned ones. Newer ones follow once they are { $days } days old. This cannot be undone.
            }
       *[no]
            { $days ->
                [one] In all channels and private conversations, the messages and files from before { $before } will be erased now, for everybody, even pinned ones. Newer ones follow once they are 1 day old. This cannot be undone.
               *[other] In all channels and private conversations, the messages and files from before { $before } will be erased now, for everybody, even pinned ones. Newer ones follow once they are { $days } days old. This cannot be undone.
            }
    }
retention-confirmAction = Erase old messages

## Reading

reading-messages = Unread messages above
reading-mentions = Unread mentions above
reading-held = Marked as unread
reading-jump = Jump
reading-jumpLabel = Jump to what is unread
reading-markRead = Mark as read

## Forwarding

forwarding-action = Forward
forwarding-choose = Forward to
forwarding-to = Forward to { $place }
forwarding-comment = Add a comment, if you like
forwarding-sent = Forwarded to { $place }.
forwarding-closed = You cannot write to { $place }. Choose another conversation.
forwarding-onlyPartners = This message is private. Only the people in its conversation will see it.
forwarding-onlyMembers = Only the members of { $channel } will see this message.
forwarding-notGuests = Guests will see this message only if they are in { $channel }.
forwarding-copy-offer = Send a copy instead
forwarding-copy-terms = It names the author, and notifies nobody whom it mentions. It stays if the original is edited or deleted.
forwarding-copy-files =
    { $n ->
        [one] The file is copied too.
       *[other] The { $n } files are copied too.
    }
forwarding-copy-action = Send a copy
forwarding-copy-copying = Copying…
# ($author, $day)
forwarding-copy-heading = { $author } wrote on { $day }:
forwarding-copy-sent = A copy was sent to { $place }.
forwarding-copy-lostFile = The file { $name } is lost, so this message cannot be copied.
forwarding-copy-noFile = The file { $name } could not be copied, so nothing was sent. Try again.
forwarding-mark = Forwarded
forwarding-of = Message from { $author }
forwarding-private = Private conversation
forwarding-open = Go to the message
forwarding-absent = This message was deleted, or you may not read it.

## Viewing files and reactions

viewing-view = View { $name }
viewing-readOn = Read on
viewing-allFiles = Show all { $n } files
viewing-fewerFiles = Show fewer files
viewing-wrap = Wrap long lines
viewing-copy = Copy the text
viewing-copyPart = Copy the part that is shown
viewing-lines =
    { $n ->
        [one] 1 line
       *[other] { $n } lines
    }
# ($shown, $all)
viewing-cut = The first { $shown } of { $all }. Download the file for the rest.
viewing-notText = This file is not text. Download it to open it.
viewing-gone = This file is no longer available.
viewing-noneNearby = No picture in the nearest messages. Press again to look further.
# ($n, $names)
viewing-files =
    { $n ->
        [one] 1 file: { $names }
       *[other] { $n } files: { $names }
    }
viewing-reactions =
    { $n ->
        [one] 1 reaction
       *[other] { $n } reactions
    }
viewing-more = More about this conversation

## Voice messages

voice-name = Voice message
voice-record = Record a voice message
voice-asking = Waiting for the microphone…
voice-recording = Recording
voice-stop = Stop
voice-discard = Discard the recording
voice-unsent = Not sent yet
voice-kept = The recording has stopped. It waits in the draft where you began it.
voice-cut = The recording has reached its limit, and has stopped. What you said until then is kept.
voice-empty = Nothing was recorded. Press the microphone once, speak, and then press Stop.
voice-insecure = Browsers allow the microphone only over HTTPS, which this address lacks. Ask the chat’s operator for it, or attach a recording from another app.
voice-failed = The microphone could not be started. Close other apps that use it, and try again.
# By the names of the browser's errors.
voice-problems-NotAllowedError = The microphone is blocked. Allow it for this site in the settings of your browser or device, and try again.
voice-problems-NotFoundError = No microphone was found. Connect one, and try again.
voice-problems-NotSupportedError = This browser cannot record sound. Attach a recording from another app instead.

## Calls

calls-title = Call
calls-section = Calls
calls-message = 📞 Started a call
calls-start = Start a call
calls-join = Join the call
calls-show = Show the call
calls-leave = Leave the call
calls-count =
    { $n ->
        [one] 1 person
       *[other] { $n } people
    }
calls-enter = Join
calls-callBack = Call back
calls-running = Ongoing call
calls-ended = Call ended
calls-missed = Missed call
calls-empty = Nobody is in it now
calls-noAnswer = No answer from { $names }
calls-incoming = { $name } is calling
calls-accept = Accept
calls-decline = Decline
calls-replaces = If you accept, you leave your current call.
calls-joining = Connecting…
calls-reconnecting = Reconnecting…
calls-failed = Not in the call
calls-ringing = Ringing…
calls-alone = Only you are here
calls-with = With { $names }
calls-you = { $name } (you)
calls-screenOf = { $name }’s screen
calls-muted = Microphone off
calls-speaking = Speaking
calls-microphone = Microphone
calls-camera = Camera
calls-screen = Share the screen
calls-speaker = Speaker
calls-devices = Choose devices
calls-defaultDevice = System default
calls-unnamedDevices = The browser lists these devices after you have turned one on.
calls-people = People in the call
calls-screens = Shared screens
calls-enlarge = Enlarge the call
calls-shrink = Show the chat again
calls-soundBlocked = The browser has blocked the sound of the call.
calls-startSound = Play the sound
calls-muteKey = mod Shift Space
calls-muteHint = Turn your microphone off or on
calls-notHere = You cannot call in this conversation right now.
# ($address, $port)
calls-noMedia =
    { IF($address) ->
        [yes] Sound and video cannot reach { $address } on port { $port }, by UDP or TCP.
       *[no] Sound and video cannot reach the call server on port { $port }, by UDP or TCP.
    }
calls-onlyTcp = Port { $port } answers only by TCP. Calls work, but may stutter. Open it for UDP too.
calls-mediaProblems-port = The port is closed. The chat’s operator must open it, unless your own network blocks it.
calls-mediaProblems-loopback = The address is wrong: it works only on the server itself. The chat’s operator must set one that browsers reach.
calls-mediaProblems-firefox = Firefox sends no calls to this address. Use another browser, or set the machine’s network address for calls.
calls-mediaProblems-address = The address may be wrong, because you reach the chat at another one. If it is right, the port is closed.
calls-mediaProblems-private = The address is private, so it is wrong for people outside the server’s network. If you are inside it, the port is closed.
calls-mediaProblems-media = If that is the server’s address, the port is closed. Otherwise the address is wrong. The chat’s operator can check both.
# By their reasons.
calls-problems-insecure = Browsers allow microphone, camera and screen only over HTTPS, which this address lacks. Here you can only listen and watch.
calls-problems-server = The call server (LiveKit) cannot be reached. If messages still work, the chat’s operator should check it.
calls-problems-secret = The call server (LiveKit) refuses this chat. The chat’s operator must give both the same secret.
calls-problems-unsupervised = The coordinator cannot reach LiveKit, so it cannot remove anybody from a call. Check the URL and the secret of the servidores.
calls-problems-slept = You have left the call, because this device was asleep.
calls-problems-gateway = The connection of the call was blocked on its way. A proxy in front of the chat must pass WebSockets under call/.
calls-problems-library = The script for calls could not be loaded. Reload the page. If that does not help, the gateway’s log tells the operator why.
calls-problems-unsupported = This browser cannot make calls, or WebRTC is turned off in it.
calls-problems-no_access = The call has ended, or you no longer have access to it.
calls-problems-no_calls = Calls are off: the servidores have no call server, or this chat is the rehearsal of a restore.
calls-problems-call_running = Another call was just ending here. Try again.
calls-isOff-microphone = Your microphone is off.
calls-isOff-camera = Your camera is off.
calls-isOff-screen = Your screen is not shared.
# By their reasons.
calls-deviceProblems-blocked = Allow it for this site in the settings of your browser or device, and try again.
calls-deviceProblems-missing = The browser has found none. Connect one, and try again.
calls-deviceProblems-busy = It could not be started. Close other apps that use it, and try again.
calls-deviceProblems-unplugged = The device was disconnected. Press its button to use another one.
calls-test-title = Test call
calls-test-hint = It checks the way from this browser to the call server, and rings nobody. Try it from each network that your team uses.
# ($address, $port)
calls-test-destination = Browsers send sound and video to { $address }, port { $port }.
calls-test-start = Make a test call
calls-test-running = Testing… This can take half a minute.
calls-test-passed = Calls work from this browser.
calls-test-failed = The test has found a problem.
calls-test-works = It works.
calls-test-onlyHere = This machine does not need it, but all others do.
calls-test-checks-https = HTTPS
calls-test-checks-server = Call server
calls-test-checks-media = Address and port
calls-test-checks-udp = UDP
calls-test-checks-microphone = Microphone

## Writing

writing-toggle = Formatting and preview
writing-formatting = Formatting
writing-formats-bold = Bold
writing-formats-italic = Italic
writing-formats-strike = Strikethrough
writing-formats-link = Link
writing-formats-list = Bulleted list
writing-formats-numbers = Numbered list
writing-formats-quote = Quote
writing-formats-code = Code
writing-formats-block = Code block
writing-inCode = Text in a block of code cannot be formatted.
writing-preview = Preview
writing-emptyPreview = Your message appears here as the others will see it.
writing-noPreview = This text has no preview.
writing-previewFailed = The preview is not available now.
writing-tooLong =
    { $n ->
        [one] The message is too long by { $n } character.
       *[other] The message is too long by { $n } characters.
    }
writing-attachPaste = Attach the pasted text as a file
writing-attachAll = Attach it as a file
writing-fileName = text
writing-stays = Your text is still here.
writing-noFilesInEdit = An edit cannot add a file. Send that in a new message.
writing-nowhere = There is no field for that text here. Choose a field, or a conversation in which you can write.
writing-correcting = You are editing your last message. Enter saves, Esc cancels.
writing-notCorrected = The message that you were editing is no longer here. You can send this text as a new one.
writing-call = Start a call
writing-callHint = Start a call. Anybody with the link can join.
writing-callText = 📞 Join the call: { $address }
writing-noCalls = This chat has no meeting service. Its operator can set one (docs/optional-services.md#calls).
writing-newcomer-added = { $name } was added, and notified of your message.
writing-newcomer-joined = { $name } joined after your message, and was not notified.
writing-newcomer-notify = Notify { $name }
writing-newcomer-notified = { $name } was notified of your message.
writing-commands-call =
    .command = /call
    .text = Start a call
writing-commands-poll =
    .command = /poll
    .text = Create a poll
writing-commands-message =
    .command = /msg
    .text = Write to somebody in private
writing-commands-search =
    .command = /search
    .text = Search all messages
writing-commands-join =
    .command = /join
    .text = Join a channel
writing-commands-leave =
    .command = /leave
    .text = Leave this channel
writing-commands-invite =
    .command = /invite
    .text = Add somebody to this channel
writing-commands-subject =
    .command = /topic
    .text = Show or change the subject
writing-commands-me =
    .command = /me
    .text = Say what you are doing
writing-commands-shrug =
    .command = /shrug
    .text = Add ¯\_(ツ)_/¯
writing-commands-say =
    .command = /say
    .text = Send a command as text
writing-commands-help =
    .command = /help
    .text = Show keys, formatting and commands
writing-keys-attach =
    .keys = mod U
    .text = Attach a file
writing-keys-react =
    .keys = mod Shift \
    .text = React to the last message
writing-keys-indent =
    .keys = Tab / Shift Tab
    .text = At the start of a list item: move it in or out
writing-keys-pastePlain =
    .keys = mod Shift V
    .text = Paste as plain text
writing-keys-commands =
    .keys = /
    .text = At the start of a message: list the commands

## The content of messages

content-copyCode = Copy the code
content-copySource = Copy the text
content-notCopied = The browser does not let the page copy. Select the text, and copy it yourself.
content-unfold = Show more
content-fold = Show less
content-done = Done
content-notDone = Not done

## Activity, threads and unread messages

activity-title = Activity
activity-filter = Show
activity-unread = Unread
activity-all = All
activity-nothingYet = Nothing for you yet
activity-nothing = Mentions, private messages and replies for you appear here.
activity-nothingUnread = You are all caught up
activity-showRead = Show earlier activity
activity-older = Show older messages
activity-earlier = Show { $n } earlier messages
activity-openWhole = Go to the conversation
# Why a message is listed.
activity-calls-mention = Mention
activity-calls-private = Private message
activity-calls-reply = Replies
activity-calls-reminder = Reminder
activity-isRead = Read
activity-arrivals = Show { $n } new
activity-reply = Reply
activity-answered = You: { $text }
activity-markOne = Mark as read
activity-markAll = Mark all as read
activity-markAllHint = The other messages of your channels stay unread
activity-actions-more = More actions
activity-actions-unread = Mark as unread
activity-unreads-title = Unreads
activity-unreads-nothing = New messages from all your conversations appear here.
activity-unreads-conversations =
    { $n ->
        [one] 1 conversation
       *[other] { $n } conversations
    }
activity-unreads-more = Show more ({ $n })
activity-unreads-skip = Mark all of them as read
activity-unreads-restAtEnd = The further messages of { $name } stay unread, at the end of the list.
activity-unreads-undo = Undo
activity-unreads-question = Mark unseen messages as read?
activity-unreads-hidden =
    { $n ->
        [one] 1 message that is meant for you is not shown in the list yet.
       *[other] { $n } messages that are meant for you are not shown in the list yet.
    }
activity-unreads-absent = Unread, but not loaded
activity-unreads-hints-move =
    .keys = J K
    .text = Move
activity-unreads-hints-open =
    .keys = Enter
    .text = Open
activity-unreads-hints-markRead =
    .keys = Esc
    .text = Mark as read
activity-unreads-hints-undo =
    .keys = Z
    .text = Undo
activity-threads-nothingYet = No threads yet
activity-threads-follow = Follow
activity-threads-unfollow = Unfollow
activity-threads-followHint = Replies in threads that you follow appear in Activity
activity-threads-alsoTo = Also send to { $channel }
activity-threads-alsoToConversation = Also send to the conversation
activity-threads-alsoSent = Also sent to the channel
activity-threads-alsoSentToConversation = Also sent to the conversation
activity-threads-replyTo =
    { IF($root) ->
        [yes] In reply to: { $root }
       *[no] In reply to a thread
    }
# ($name, $when)
activity-threads-lastReply = Last by { $name }, { $when }
activity-saved-title = Saved
activity-saved-nothingYet = Nothing is saved yet
activity-saved-nothing = Choose “Save for later” or “Remind me” in the menu of a message. Only you see this list.
activity-saved-save = Save for later
activity-saved-unsave = Remove from Saved
activity-saved-remove = Remove
activity-saved-done = Saved for later.
activity-saved-removed = Removed from Saved.
activity-saved-remind = Remind me
activity-saved-change = Change the reminder
activity-saved-inMinutes = In { $n } minutes
activity-saved-inHours =
    { $n ->
        [one] In 1 hour
       *[other] In { $n } hours
    }
activity-saved-tomorrow = Tomorrow
activity-saved-nextWeek = Next week
activity-saved-chosen = Another time
activity-saved-set = Set reminder
activity-saved-past = Choose a time in the future.
activity-saved-willRemind = Reminder set for { $when }.
activity-saved-cancel = Remove reminder
activity-saved-cancelled = Reminder removed. The message stays saved.

## The help about keys, formatting and commands. In .keys, "mod" stands for Ctrl or Cmd

keys-titles-moving = Getting around
keys-titles-places = Places
keys-titles-lists = Unreads, Activity and other lists
keys-titles-messages = Writing and messages
keys-titles-formatting = Formatting
keys-titles-mentions = Mentions and emoji
keys-titles-commands = Commands
keys-titles-examples = Examples of commands
keys-titles-times = Times in commands
keys-moving-jump =
    .keys = mod K
    .text = Search, or jump to any conversation
keys-moving-searchAll =
    .keys = mod G
    .text = Search all messages
keys-moving-searchHere =
    .keys = mod F
    .text = Search this conversation
keys-moving-conversation =
    .keys = Alt ↑ / Alt ↓
    .text = Previous or next conversation
keys-moving-unreadConversation =
    .keys = Alt Shift ↑ / ↓
    .text = Previous or next unread conversation or thread
keys-moving-markAll =
    .keys = Shift Esc
    .text = Mark everything as read
keys-moving-list =
    .keys = ↑ / ↓ / →
    .text = In the list of conversations: from one to the next, and to its menu
keys-moving-pane =
    .keys = F6 / Shift F6
    .text = Next or previous pane; also with Ctrl
keys-moving-firstUnread =
    .keys = mod J
    .text = Go to the first unread message
keys-moving-closePanel =
    .keys = mod .
    .text = Close the panel
keys-moving-settings =
    .keys = mod ,
    .text = Open the settings
keys-spare = If your browser keeps one of these for itself, press the letter with { $keys }.
keys-places-unreads = All unread messages
keys-places-activity = Activity
keys-places-threads = Threads
keys-places-saved = Saved
keys-places-private = Private conversations
keys-places-write = Write to somebody
keys-places-channels = All channels
keys-places-people = All people
keys-places-details = Details of this conversation
keys-places-status = Your status
keys-lists-conversation =
    .keys = J / K
    .text = Next or previous conversation
keys-lists-open =
    .keys = Enter
    .text = Open it beside the list
keys-lists-markRead =
    .keys = M
    .text = Mark it as read
keys-lists-showNew =
    .keys = N
    .text = Show what has arrived meanwhile
keys-lists-markAndGoOn =
    .keys = Esc
    .text = In Unreads: mark it as read, and go on
keys-lists-undo =
    .keys = Z / mod Z
    .text = In Unreads: undo the last marking
keys-formattingHint = Messages use Markdown. Marks inside a word or a path mean nothing, and HTML stays text.
keys-formatting-bold =
    .example = **bold**
    .text = Bold, with two asterisks
keys-formatting-italic =
    .example = *italic*  _italic_
    .text = Italic
keys-formatting-struck =
    .example = ~struck~
    .text = Strikethrough; also with two tildes
keys-formatting-code =
    .example = `code`
    .text = Code
keys-formatting-block =
    .example = ```yaml
    .text = A block of code, up to a line with ```. The language is optional, and adds colours
keys-formatting-link =
    .example = [text](address)
    .text = A link. You can also paste an address over selected words
keys-formatting-lineStart =
    .example = #  >  -  1.
    .text = At the start of a line, before a space: a heading, a quotation or a list
keys-formatting-task =
    .example = - [ ]  - [x]
    .text = A task, which you tick by editing the message
keys-formatting-table =
    .example = | a | b |
    .text = A table, with |-|-| as its second line. There, -: aligns to the right and :-: centres. Write \| for a pipe in a cell. You can also paste cells from a spreadsheet
keys-mentions-person =
    .example = @ana
    .text = Notify that account, or else the one member whose display name begins like this
keys-mentions-all =
    .example = @all
    .text = Notify all members, but not from a thread; also @channel and @everyone
keys-mentions-here =
    .example = @here
    .text = Notify the members who are online, or all if more than 50 are
keys-mentions-handle =
    .example = @designers
    .text = Notify the members of the channel with that handle, if they are in this conversation
keys-mentions-emoji =
    .example = :tada:
    .text = An emoji, by its name at GitHub or Slack; also :clap::skin-tone-4:
keys-mentions-react =
    .example = +:eyes:
    .text = React to the last message
keys-commandsHint = Type them at the start of a message. The Portuguese names work too. A bot may have taken some of these names.
keys-close =
    .command = /close
    .text = Close this private conversation, or leave this channel
keys-examples-message =
    .example = /msg ana Hello
    .text = Write to somebody, or to a #channel
keys-examples-poll =
    .example = /poll "Lunch?" "Pizza" "Sushi"
    .text = A question, and 2 to 10 options
keys-examples-remind =
    .example = /remind me to phone Ana at 3pm
    .text = Put the text in quotes if it names a time itself
keys-examples-schedule =
    .example = /remind #design Demo tomorrow
    .text = Schedule a message from you to a #channel or an @name
keys-examples-reminders =
    .example = /remind list
    .text = Show your scheduled messages
keys-examples-status =
    .example = /status :palm_tree: Away until Monday
    .text = Without “until” or “for”, it lasts until /status clear
keys-examples-mute =
    .example = /mute #random
    .text = Mute another conversation. In a thread, /mute alone unfollows it
keys-timesHint = Times are in your device’s zone. Your browser’s region decides whether 5/4 is in April or in May.
keys-times-duration =
    .example = in 20 minutes
    .text = Also “in 1h30” and “in two weeks”
keys-times-time =
    .example = at 3pm
    .text = Also “15:30”, “at noon” and “tonight”. From “at 1” to “at 6”, it is the afternoon
keys-times-day =
    .example = tomorrow
    .text = A day, at 9:00. Also “on Friday”, “next week”, “March 15” and “2027-03-15”
keys-times-dayAndTime =
    .example = Friday at 3pm
    .text = A day with a time. Also “Friday morning”

## Arranging the sidebar

arranging-favourites = Favourites
arranging-muted = Muted
arranging-replies =
    { $n ->
        [one] 1 new reply
       *[other] { $n } new replies
    }
# ($unread, $calling)
arranging-beyond =
    { IF($calling) ->
        [yes] { $unread } unread · { $calling } for you
       *[no] { $unread } unread
    }
arranging-edges-up = Show unread conversations further up
arranging-edges-down = Show unread conversations further down
arranging-nothingElse = Nothing else is unread.
arranging-options = Options for { $name }
arranging-markRead = Mark as read
arranging-favourite = Add to favourites
arranging-unfavourite = Remove from favourites
arranging-moveTo = Move to “{ $name }”
arranging-takeOut = Take out of “{ $name }”
arranging-moveToNew = Move to a new section
arranging-mute = Mute
arranging-unmute = Unmute
arranging-close = Close conversation
arranging-readAndClose = Mark as read and close
arranging-reopen = Keep in the list
arranging-sectionOptions = Options for the section { $name }
arranging-newSection = New section
arranging-name = Name of the section
arranging-hint = Only you see your sections, on all your devices.
arranging-needsName = Give the section a name.
arranging-nameTaken = You have a section with that name already. Choose another one.
arranging-empty = Move a conversation here from its menu.
arranging-rename = Rename section
arranging-up = Move up
arranging-down = Move down
arranging-remove = Remove section
arranging-removeTitle = Remove the section “{ $name }”?
arranging-removeText = Its conversations stay in your list.
arranging-status-title = Your status
arranging-status-open = Set a status
arranging-status-text = Status
arranging-status-hint = People see it when they write to you. It does not pause your notifications.
arranging-status-presets-meeting = 📅 In a meeting
arranging-status-presets-lunch = 🍽️ At lunch
arranging-status-presets-sick = 🤒 Off sick
arranging-status-presets-holiday = 🌴 On holiday
arranging-status-end = Show it
arranging-status-ends-hour = For one hour
arranging-status-ends-tomorrow = Until the end of today
arranging-status-ends-monday = Until Monday
arranging-status-ends-chosen = Until a time that I choose
arranging-status-ends-never = Until I clear it
arranging-status-time = Date and time
arranging-status-clear = Clear status
arranging-status-needsText = Write a status, or choose one.
arranging-status-needsFuture = Choose a date and time in the future.
# ($text, $time)
arranging-status-until = { $text } until { $time }
arranging-hours-title = Working hours
arranging-hours-open = Set working hours
arranging-hours-hint = Outside these hours, only your reminders notify you. New messages are still marked, and people who write to you see when your hours begin. The hours may run past midnight.
arranging-hours-always = You are notified at any hour.
arranging-hours-only = You are notified only during your working hours: { $hours }.
arranging-hours-days = Days
arranging-hours-start = From
arranging-hours-end = To
arranging-hours-zone = Time zone
arranging-hours-local = { $zone } (this device)
arranging-hours-clear = Notify at any hour
arranging-hours-needsDay = Choose at least one day.
arranging-hours-outside = Outside working hours
arranging-hours-change = Change

## Accounts and guests

accounts-unclaimed = has never logged in
accounts-secondFactor = uses a second factor
accounts-guest-mark = Guest
accounts-guest-explain = Guests see only their own channels, and the people in them.
accounts-guest-warningTitle = Public channels are not secret.
accounts-guest-warning = Anybody who reaches the chat’s ZeroMQ proxy, or can create an account, still reads them. Keep what guests must not see in private channels.
accounts-guest-link = Guest access only
accounts-guest-channels = The guests’ channels
accounts-guest-addChannel = Add a channel
accounts-guest-needsChannel = Add at least one channel for the guests.
accounts-guest-end = Last day of access (optional)
accounts-guest-newEndHint = Their last day as a guest has passed. Without a new one, they stay with no end date.
accounts-guest-endHint = The account is deactivated when that day ends.
# ($channels, $end)
accounts-guest-linkFor =
    { IF($channels) ->
        [yes]
            { IF($end) ->
                [yes] For guests of { LIST($channels) }, with access { $end }
               *[no] For guests of { LIST($channels) }
            }
       *[no]
            { IF($end) ->
                [yes] For guests of channels that you cannot see, with access { $end }
               *[no] For guests of channels that you cannot see
            }
    }
accounts-guest-title = Make { $name } a guest?
accounts-guest-keeps = This person stays in their present channels, but no longer owns any.
accounts-guest-endTitle = How long does { $name } stay?
# ($name, $end)
accounts-guest-isGuest =
    { IF($end) ->
        [yes] { $name } is a guest { $end }.
       *[no] { $name } is a guest with no end date.
    }
accounts-guest-memberTitle = Make { $name } a member?
accounts-guest-memberText = Members read all public channels, see everybody, and have no end date.
accounts-guest-isMember = { $name } is a member now.
accounts-guest-noPassword = Anybody can use a name that has no password, so it cannot be a guest.
accounts-guest-noOwner = { $name } is a guest, and cannot own a channel.
accounts-guest-self =
    { IF($end) ->
        [yes] You are a guest of this chat { $end }.
       *[no] You are a guest of this chat.
    }
accounts-guest-noChannel = You are a guest, and in no channel at present. Ask the person who invited you to add you to one.
accounts-guest-leave = As a guest, you will no longer see this channel, and cannot come back by yourself. Its owner or an administrator would have to add you.
accounts-email-title = E-mail address of { $name }
accounts-email-label = E-mail address
accounts-email-hint = Leave it empty to erase the address.
accounts-email-whoSees = Only this person, the administrators and the bots that they allow see it.
accounts-email-claims = The first single sign-on with this verified address gets the account and its messages.
accounts-email-own = Only you, the administrators and the bots that they allow see your e-mail address.
accounts-email-erase = Erase
accounts-email-eraseTitle = Erase your e-mail address?
accounts-email-eraseText = Only an administrator or your company’s directory can set it again.
accounts-deactivate-title = Deactivate { $name }?
accounts-deactivate-text = Their sessions, password, tokens and notifications end at once. Their messages stay. You can reactivate the account later.
accounts-deactivate-done = { $name } was deactivated.
accounts-handover-admins = the administrators
accounts-handover-role = They stop being an administrator.
# ($name, $heir)
accounts-handover-channel = #{ $name } passes to { $heir }.
accounts-handover-abandoned = Nobody is left who can own #{ $name }.
accounts-handover-hidden =
    { $n ->
        [one] 1 private channel that you cannot see loses its owner.
       *[other] { $n } private channels that you cannot see lose their owner.
    }
# ($name, $channel, $heir)
accounts-handover-hook = The webhook “{ $name }” goes on posting in #{ $channel }, and passes to { $heir }.
accounts-handover-bot = The bot { $name } passes to the administrators.
accounts-handover-botToken = The bot { $name } loses the tokens that this person made.
accounts-handover-tokens =
    { $n ->
        [one] 1 token stops working.
       *[other] { $n } tokens stop working.
    }
accounts-handover-links =
    { $n ->
        [one] 1 invitation link that they made or used stops working.
       *[other] { $n } invitation links that they made or used stop working.
    }
accounts-handover-nothing = No channel, webhook or bot passes to anybody else.
accounts-reactivate-title = Reactivate { $name }?
accounts-reactivate-text = They return to their channels. The old password and tokens stay invalid.
accounts-reactivate-bySso = They can use single sign-on again.
accounts-reactivate-byLink = Next you get a link with which they choose a new password.
accounts-reactivate-byOperator = Only the operator of the servers can make their link for a new password, with “papo invite”.
accounts-reactivate-done = { $name } was reactivated.
accounts-deletion-withMessages = Delete all its messages and files first
accounts-deletion-hint = They disappear for everybody, also in private conversations. This is not possible once the account is deleted.
accounts-deletion-deactivates = If you choose this, the account is deactivated at once.
accounts-deletion-askAdministrator = An administrator can delete all its messages, but only while the account exists.
accounts-deletion-waiting = The messages are being deleted, and the account is next. If you cancel or leave now, the messages still go, but the account stays until you delete it again.
accounts-deletion-stopped = The account of { $name } was not deleted.
accounts-deleteMessages-title = Delete all messages of { $name }?
accounts-deleteMessages-text = Their messages and files disappear for everybody, in all channels and private conversations. This cannot be undone.
accounts-deleteMessages-done = The messages of { $name } are being deleted.

## Logins

logins-endedAccess = A deactivated account cannot log in either, such as that of a guest whose access has ended. Then ask an administrator.
logins-onlyOperator = Only the chat’s operator can do that for another administrator, or while registration is closed.
logins-refused-title = Refused logins
logins-refused-hint = These people tried single sign-on, and may have an account already. If it is not theirs, admit them as somebody else.
logins-refused-waiting =
    { $n ->
        [one] 1 refused login
       *[other] { $n } refused logins
    }
logins-refused-nameless = Somebody without a name
logins-refused-verified = verified
logins-refused-unverified = not verified
logins-refused-reasons-in_use = Matches { $name }, which is in use.
logins-refused-reasons-unverified = Matches { $name }, but without proof.
logins-refused-reasons-deactivated = Matches { $name }, which was deactivated.
logins-refused-reasons-disconnected = Was connected to { $name } before.
# ()
logins-refused-reasons-deleted = Matches an account that was deleted.
logins-refused-reasons-same_name = Has the same name as { $name }.
# ()
logins-refused-reasons-ambiguous = Matches several accounts.
logins-refused-reasons-other_person = Matches { $name }, which seems to be somebody else’s.
logins-refused-remedies-in_use = If it is theirs, they choose “Log in and connect”, and enter its password.
logins-refused-remedies-unverified = If it is theirs, have the provider verify their address.
logins-refused-remedies-deactivated = Reactivate it if they may return. Make sure that this is no newcomer with the same address.
logins-refused-remedies-disconnected = A new password has disconnected this login. They choose “Log in and connect”, and enter that password.
logins-refused-remedies-deleted = If they may return, admit them as somebody else. Make a former guest a guest again.
logins-refused-remedies-same_name = Ask them whether the account is theirs, and then connect it.
logins-refused-remedies-ambiguous = Ask them which one is theirs, and then connect it.
logins-refused-remedies-other_person = The account has another login, as after a change of provider. Ask them whether it is theirs, and then connect it.
logins-refused-connect = Connect
logins-refused-connectTitle = Connect this login to an account?
logins-refused-connectText = This login gets the account, with its private messages, in place of any single sign-on that it has. The account’s owner is told.
logins-refused-noProof = The provider has verified no address for this login, so anybody could have typed these details. Ask the person whether it was them.
logins-refused-account = Account
logins-refused-connected = The next login enters the account of { $name }.
logins-refused-ownAccount = Connect your own account in the settings, under “Single sign-on”.
logins-refused-admit = Admit as somebody else
logins-refused-admitText = Their next login creates a new, empty account. Do this only if they have none yet.
logins-refused-stillConnected = This login still belongs to an account. Reactivate or delete that one, or connect the login to another.
logins-refused-admitted = The next login creates a new account.
logins-refused-dismiss = Dismiss
logins-doubles-title = Possible duplicate accounts
logins-doubles-hint = Deactivating an account reaches the other one only if the pair is confirmed.
# ($name, $other)
logins-doubles-pair = { $name } and { $other }
logins-doubles-reasons-address = Same e-mail address
logins-doubles-reasons-name = Similar names
logins-doubles-reasons-administrator = Paired by an administrator
logins-doubles-confirmed = confirmed
logins-doubles-unconfirmed = not confirmed
logins-doubles-isRemoved = { $name } is deactivated
logins-doubles-decide = Decide
logins-doubles-same = Same person
logins-doubles-questions-same = Deactivating one account then deactivates both. If your company’s directory has ended one already, the other ends now.
logins-doubles-different = Different people
logins-doubles-questions-different = The pair leaves this list, and deactivating one of the accounts leaves the other active.
logins-doubles-keep = Keep only { $name }
# ($name, $other)
logins-doubles-keepText = { $other } is deactivated, and its single sign-on enters { $name } from now on, with the private messages there. No message moves.
logins-doubles-goesToo = { $name } belongs to the same person, and is deactivated too.
logins-doubles-stays = { $name } may belong to the same person, and stays active.
logins-sessions-title = End all sessions of { $name }?
logins-sessions-text = Their sessions, tokens and notifications end on every device, and so do the invitations that they made. They can log in again. If a lost device knows their password, or is logged in at the login provider, that must be changed too.
logins-sessions-done = All sessions of { $name } have ended.
logins-factor-title = Reset the second factor of { $name }?
logins-factor-text = Their password alone then opens the account, until they set it up again. Make sure that the request came from them.
logins-factor-done = The second factor of { $name } was reset.
logins-factor-byPassword = Turn off with my password
logins-factor-byPasswordText = Your password is enough for one day after you used your last recovery code.
logins-factor-tooLate = That day is over. Use a code from your app, or ask an administrator to reset your second factor.
logins-passwords-hint = At least 8 characters. A few words make a good one.
logins-passwords-guard = Apply the password policy everywhere
logins-passwords-guardHint = Like the web app, the terminal and other programs then refuse weak new passwords, and ask for the current one. Older programs can no longer change a password.
logins-passwords-off = Turn passwords off
logins-passwords-offHint = Everybody logs in with single sign-on. Tokens keep working.
logins-passwords-offNeedsSignOn = Single sign-on must be set up first, or nobody could log in.
logins-passwords-offText = Everybody who logged in with a password is logged out, and that may include you. The operator can let somebody back in with “papo invite”.
logins-passwords-lockedOut =
    { $n ->
        [one] 1 person has only a password, and will be locked out.
       *[other] { $n } people have only a password, and will be locked out.
    }
logins-passwords-areOff = This chat uses single sign-on.
logins-passwords-use = Use a password
logins-passwords-drop = Remove my password
logins-passwords-dropText = You then log in only with single sign-on. Your second factor in this chat is removed, and your devices may have to log in again.
logins-passwords-dropped = Your password was removed.
logins-passwords-disconnects = Using this link disconnects single sign-on. It is refused for this person until the account is connected again.
logins-invitations-title = Active invitations
logins-invitations-by =
    { IF($name) ->
        [yes] By { $name }
       *[no] By an operator
    }
logins-invitations-revoke = Revoke the invitation for { $name }
logins-invitations-revokeText = The link stops working. If the name has an account, that stays as it is.
logins-invitations-guestHint = This browser is logged in as the guest { $name }. A link for guests adds its channels to that account.
logins-invitations-join = Join as { $name }
logins-invitations-ended = This invitation no longer works
logins-invitations-reserved = { $n } reserved by mail
logins-invitations-blockedLinks = Links that do not work now
logins-invitations-blocked = Invitations that do not work now
logins-invitations-obstacles-registration_closed = Registration is closed
logins-invitations-obstacles-passwords_off = Passwords are off
logins-invitations-obstacles-account_protected = Only an operator can invite this person now
logins-invitations-obstacles-places_reserved = Its free places are reserved for people who were mailed
logins-invitations-notForGuest = This link added no channel: it is not for guests, or no longer valid. Ask the person who sent it.
logins-notices-title = Notices
logins-notices-dismiss = Got it
logins-notices-kinds-login_connected = { $by } connected a single sign-on login to your account.
logins-notices-kinds-address_changed = { $by } changed your e-mail address.
logins-notices-kinds-sessions_ended = { $by } ended all your sessions and tokens.
logins-notices-kinds-second_factor_reset = { $by } turned off your second factor. You can set it up again in the settings.
# ()
logins-notices-kinds-address_suspended = Your e-mail address was suspended, because a stranger may have set it. Replace it in the settings, or ask an administrator to reinstate it.
# ()
logins-notices-kinds-login_suspended = Your single sign-on was suspended, because a stranger may have connected it. If it is yours, ask an administrator to reinstate it.
# ($_, $user)
logins-notices-kinds-admin_left = { $user } is no longer an administrator.
# ($_, $user)
logins-notices-kinds-link_ended = An invitation link has ended, because { $user } could have come back with it.
logins-notices-newLink = Make a new link
logins-notices-newLinkTitle = New invitation link
logins-notices-newLinkText = It gives the same access as the one that has ended. Send it to the people who have yet to join.
logins-notices-other = { $by } changed your account.

## Devices

devices-title = Devices
devices-hint = If you do not recognise one, log it out and change your password.
devices-hintWithoutPassword = If you do not recognise one, log it out and tell an administrator.
devices-current = This device
devices-unknownBrowser = Unknown browser
devices-unknownProgram = Unknown program
# ($program, $system)
devices-on = { $program } on { $system }
devices-justUsed = Used in the last hour
devices-used = Last used { $ago }
devices-since = Since { $moment }
devices-showAll = Show all { $count }
devices-end = Log out
devices-endNamed = Log out: { $name }
devices-endTitle = Log out { $name }?
devices-endText = It loses its access and its notifications at once. Tokens and scheduled messages stay.
devices-older-title = Older sessions
devices-older-missing = Devices that logged in before the chat was upgraded or restored may be missing from this list.
devices-older-tooMany = There are too many sessions to list one by one.
devices-older-endTitle = Log out the older sessions?
devices-older-endText = This device and the others in the list stay logged in.

## Recovering an account

recovery-suspends = The addresses and logins that they set in the last 30 days are suspended, also those of other people. You review them next.
recovery-title = Access given by { $name }
recovery-hint = This was done with this account in the last 30 days, or through it. If somebody else has used it, check each item.
recovery-nothing = This account has given no access in that time.
recovery-suspended = Suspended
recovery-suspendedHint = These addresses get no mail, and these logins are refused. Replace or erase an address that its owner does not recognise, and reinstate only what is theirs.
recovery-ownHint = If they are right, ask an administrator to reinstate them. You can erase your own address, or choose another one in the settings.
recovery-working = Not suspended
recovery-workingHint = These keep working until somebody ends them. If nobody recognises an item, revoke or remove it, deactivate the account, dismiss the administrator, or delete the bot. Look up a changed setting in the audit trail.
recovery-kinds-address = E-mail address of { $user }
recovery-kinds-login = Single sign-on of { $user }
recovery-kinds-password = New password of { $user }
recovery-kinds-second_factor = Change to the second factor of { $user }
recovery-kinds-account = Account of { $user }
recovery-kinds-role = { $user } is an administrator
recovery-kinds-bot = Bot { $user }
# ($user, $channel)
recovery-kinds-hook = Webhook { $user } in { $channel }
# ($user, $channel)
recovery-kinds-member = { $user } in { $channel }
# ()
recovery-kinds-link = Invitation link that this account could copy
recovery-suspendedAddress = Suspended address: { $address }
recovery-suspendedLogin = Single sign-on suspended
recovery-throughAddress = It was reset through an address in this list, so a thief may know it. Recover this account too.
recovery-linkBy = through a link of { $name }, which this account could copy
recovery-replaced = since replaced
recovery-by = by { $name }
recovery-hidden =
    { $n ->
        [one] 1 more item is in private channels that you cannot see. The operator sees all with “papo review”.
       *[other] { $n } more items are in private channels that you cannot see. The operator sees all with “papo review”.
    }
recovery-more = Show more
recovery-manage = Manage
recovery-revoke = Revoke
recovery-remove = Remove
recovery-replace = Replace
recovery-erase = Erase
recovery-recover = Recover
recovery-recoverTitle = Recover the account of { $name } too?
recovery-recoverText = Their sessions and tokens end, and the addresses and logins that they set in the last 30 days are suspended.
recovery-thenLink = You then get a link for a new password. Send it to them at once, because the present password works until they use it.
recovery-thenOperator = The present password works until the operator resets it with “papo invite”.
recovery-questions-hook = Revoke this webhook?
recovery-questions-link = Revoke this invitation link?
recovery-questions-member = Remove this person from the channel?
recovery-questions-address = Erase this e-mail address?
recovery-reinstate = Reinstate
recovery-reinstateAddress = Reinstate this e-mail address?
recovery-reinstateLogin = Reinstate this login?
recovery-reinstateAll = Reinstate these { $n } addresses
recovery-reinstateText = Whoever controls an address or a login can enter its account, and read the private messages there.

## The audit trail. An action has a name for the filter, and an event a sentence without its subject

audit-title = Audit trail
audit-hint = Private channels appear only if you can see them.
audit-filters-actor = Done by
audit-filters-person = Done to
audit-filters-channel = Channel
audit-filters-action = Action
audit-filters-since = First day
audit-filters-until = Last day
audit-anyAction = Any
audit-showFilters = Filters
audit-apply = Filter
audit-clear = Clear filters
audit-nothing = No event fits these filters.
audit-more = Show older events
audit-numberedAccount = (deleted account { $number })
audit-numberedChannel = (deleted channel { $number })
audit-deletedChannel = (deleted channel)
audit-sources-person = Somebody
audit-sources-operator = An operator
audit-sources-provider = Single sign-on
audit-sources-chat = The chat
audit-actions-appoint = Administrator appointed
audit-actions-dismiss = Administrator dismissed
audit-actions-deactivate = Account deactivated
audit-actions-reactivate = Account reactivated
audit-actions-delete_account = Account deleted
audit-actions-delete_messages = All messages deleted
audit-actions-delete_creations = Creations deleted
audit-actions-remove_emoji = Emoji removed
audit-actions-delete_file = File removed
audit-actions-delete_message = Message deleted
audit-actions-make_guest = Made a guest
audit-actions-make_member = Made a member
audit-actions-provision = Account created
audit-actions-edit_account = Account changed
audit-actions-claim = Account claimed
audit-actions-invitation = Invitation created
audit-actions-admin_invitation = Administrator invited
audit-actions-invitation_link = Invitation link created
audit-actions-guest_link = Invitation link for guests
audit-actions-revoke_invitation = Invitation revoked
audit-actions-reset_password = Password reset
audit-actions-create_channel = Channel created
audit-actions-add_member = Added to a channel
audit-actions-remove_member = Removed from a channel
audit-actions-rename = Channel renamed
audit-actions-archive = Channel archived
audit-actions-unarchive = Channel unarchived
audit-actions-make_public = Channel made public
audit-actions-transfer = Channel handed over
audit-actions-delete_channel = Channel deleted
audit-actions-add_default = Default channel added
audit-actions-remove_default = Default channel removed
audit-actions-restrict_posting = Posting restricted
audit-actions-open_posting = Posting opened
audit-actions-set_handle = Handle set
audit-actions-remove_handle = Handle removed
audit-actions-retention = Retention changed
audit-actions-tie_group = User group tied
audit-actions-untie_group = User group untied
audit-actions-set_group = User group created or changed
audit-actions-delete_group = User group deleted
audit-actions-add_to_group = Added to a user group
audit-actions-remove_from_group = Removed from a user group
audit-actions-declare = Taken over by the team file
audit-actions-create_bot = Bot created
audit-actions-create_token = Token created
audit-actions-revoke_token = Token revoked
audit-actions-create_hook = Webhook created
audit-actions-revoke_hook = Webhook revoked
audit-actions-enable_second_factor = Second factor turned on
audit-actions-disable_second_factor = Second factor turned off
audit-actions-require_second_factor = Second factor required
audit-actions-waive_second_factor = Second factor made optional
audit-actions-end_sessions = Sessions ended
audit-actions-end_user_sessions = Sessions of a person ended
audit-actions-connect_login = Login connected
audit-actions-admit_login = Login admitted
audit-actions-confirm_twin = Doubled account confirmed
audit-actions-deny_twin = Doubled account denied
audit-actions-keep_account = One of two accounts kept
audit-actions-change_address = E-mail address changed
audit-actions-change_password = Password changed
audit-actions-reinstate_address = E-mail address reinstated
audit-actions-reinstate_login = Login reinstated
audit-actions-drop_password = Password removed
audit-actions-guard_passwords = Password policy applied
audit-actions-relax_passwords = Password policy relaxed
audit-actions-passwords_off = Passwords turned off
audit-actions-passwords_on = Passwords turned on
audit-actions-team_name = Team renamed
audit-actions-team_picture = Team’s picture changed
audit-actions-show_addresses = Addresses shown to a bot
audit-actions-hide_addresses = Addresses hidden from a bot
audit-actions-registration_auto = Registration by invitation
audit-actions-registration_open = Registration opened
audit-actions-registration_invite = Registration only by invitation
audit-actions-registration_closed = Registration closed
audit-actions-admit_keyless = Clients without a key let in
audit-actions-refuse_keyless = Clients without a key shut out
audit-actions-device_copies_off = Copies on devices turned off
audit-actions-device_copies_on = Copies on devices turned on
audit-actions-export = Export
audit-actions-import = Import
audit-actions-restore = Restore
audit-actions-promote = Standby promoted
audit-actions-accept_clock = Clock accepted
audit-actions-retire_archive = Archive retired
audit-actions-upgrade = Upgrade finished
audit-actions-add_server = Server added
audit-actions-remove_server = Server removed
# ({ $user })
audit-events-appoint = made { $user } an administrator
# ({ $user })
audit-events-dismiss = dismissed { $user } as administrator
# ({ $user })
audit-events-deactivate = deactivated { $user }
# ({ $user, $isSelf })
audit-events-reactivate =
    { IF($isSelf) ->
        [yes] came back with an invitation
       *[no] reactivated { $user }
    }
# ({ $user, $user_number, $isSelf })
audit-events-delete_account =
    { IF($user_number) ->
        [yes]
            { IF($isSelf) ->
                [yes] deleted their own account
               *[no] deleted an account, now { $user }
            }
       *[no] deleted an account
    }
# ({ $user })
audit-events-delete_messages = deleted all messages of { $user }
# ({ $user })
audit-events-delete_creations =
    { IF($user) ->
        [yes] deleted what { $user } had created
       *[no] deleted what deleted accounts had created
    }
# ({ $user })
audit-events-remove_emoji =
    { IF($user) ->
        [yes] removed a custom emoji of { $user }
       *[no] removed a custom emoji
    }
# ({ $user, $channel })
audit-events-delete_file =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] removed a file of { $user } in { $channel }
               *[no] removed a file of { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] removed a file in { $channel }
               *[no] removed a file
            }
    }
# ({ $user, $channel })
audit-events-delete_message =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] deleted a message of { $user } in { $channel }
               *[no] deleted a message of { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] deleted a message in { $channel }
               *[no] deleted a message
            }
    }
# ({ $user, $until })
audit-events-make_guest = made { $user } a guest { $until }
# ({ $user })
audit-events-make_member = made { $user } a member
# ({ $user })
audit-events-provision = created the account of { $user }
# ({ $user })
audit-events-edit_account = changed the account of { $user }
# ()
audit-events-claim = claimed their account
# ({ $user })
audit-events-invitation =
    { IF($user) ->
        [yes] created an invitation for { $user }
       *[no] created an invitation
    }
# ({ $user })
audit-events-admin_invitation =
    { IF($user) ->
        [yes] invited { $user } to be an administrator
       *[no] invited somebody to be an administrator
    }
# ()
audit-events-invitation_link = created an invitation link
# ({ $channel, $until })
audit-events-guest_link =
    { IF($channel) ->
        [yes] created a link for guests of { $channel } { $until }
       *[no] created a link for guests { $until }
    }
# ()
audit-events-revoke_invitation = revoked an invitation
# ()
audit-events-reset_password = set a new password with an invitation
# ({ $channel })
audit-events-create_channel = created { $channel }
# ({ $user, $channel })
audit-events-add_member = added { $user } to { $channel }
# ({ $user, $channel })
audit-events-remove_member = removed { $user } from { $channel }
# ({ $channel })
audit-events-rename = renamed { $channel }
# ({ $channel })
audit-events-archive = archived { $channel }
# ({ $channel })
audit-events-unarchive = unarchived { $channel }
# ({ $channel })
audit-events-make_public = made { $channel } public
# ({ $channel, $user })
audit-events-transfer = handed { $channel } over to { $user }
# ({ $channel, $channel_number })
audit-events-delete_channel =
    { IF($channel_number) ->
        [yes] deleted a channel, now { $channel }
       *[no] deleted a channel
    }
# ({ $channel })
audit-events-add_default = made { $channel } a default channel
# ({ $channel })
audit-events-remove_default = took { $channel } out of the default channels
# ({ $channel })
audit-events-restrict_posting = chose who can post in { $channel }
# ({ $channel })
audit-events-open_posting = let everybody post in { $channel }
# ({ $channel, $user })
audit-events-set_handle =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] set the handle @{ $user } of { $channel }
               *[no] set the handle @{ $user } of a private channel
            }
       *[no]
            { IF($channel) ->
                [yes] set the handle of { $channel }
               *[no] set the handle of a private channel
            }
    }
# ({ $channel })
audit-events-remove_handle =
    { IF($channel) ->
        [yes] removed the handle of { $channel }
       *[no] removed the handle of a private channel
    }
# ({ $channel, $days })
audit-events-retention =
    { IF($channel) ->
        [yes]
            { $days ->
                [one] set the retention of { $channel } to 1 day
               *[other]
                    { IF($days) ->
                        [yes] set the retention of { $channel } to { $days } days
                       *[no] set the retention of { $channel } to no limit
                    }
            }
       *[no]
            { $days ->
                [one] set the retention of the chat to 1 day
               *[other]
                    { IF($days) ->
                        [yes] set the retention of the chat to { $days } days
                       *[no] set the retention of the chat to no limit
                    }
            }
    }
# ({ $group, $channel })
audit-events-tie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] tied the user group “{ $group }” to { $channel }
               *[no] tied the user group “{ $group }” to a private channel
            }
       *[no]
            { IF($channel) ->
                [yes] tied a user group to { $channel }
               *[no] tied a user group to a private channel
            }
    }
# ({ $group, $channel })
audit-events-untie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] untied the user group “{ $group }” from { $channel }
               *[no] untied the user group “{ $group }” from a private channel
            }
       *[no]
            { IF($channel) ->
                [yes] untied a user group from { $channel }
               *[no] untied a user group from a private channel
            }
    }
# ({ $group })
audit-events-set_group =
    { IF($group) ->
        [yes] created or changed the user group “{ $group }”
       *[no] created or changed a user group
    }
# ({ $group })
audit-events-delete_group =
    { IF($group) ->
        [yes] deleted the user group “{ $group }”
       *[no] deleted a user group
    }
# ({ $user, $group })
audit-events-add_to_group =
    { IF($group) ->
        [yes] added { $user } to the user group “{ $group }”
       *[no] added { $user } to a user group
    }
# ({ $user, $group })
audit-events-remove_from_group =
    { IF($group) ->
        [yes] removed { $user } from the user group “{ $group }”
       *[no] removed { $user } from a user group
    }
# ({ $user, $channel })
audit-events-declare =
    { IF($user) ->
        [yes] let the team file manage the bot { $user }
       *[no]
            { IF($channel) ->
                [yes] let the team file manage { $channel }
               *[no] let the team file manage a private channel
            }
    }
# ({ $user })
audit-events-create_bot = created the bot { $user }
# ({ $user })
audit-events-create_token =
    { IF($user) ->
        [yes] created a token for { $user }
       *[no] created a token
    }
# ({ $user })
audit-events-revoke_token =
    { IF($user) ->
        [yes] revoked a token of { $user }
       *[no] revoked a token
    }
# ({ $user, $channel })
audit-events-create_hook = created the webhook { $user } in { $channel }
# ({ $user, $channel })
audit-events-revoke_hook = revoked the webhook { $user } in { $channel }
# ()
audit-events-enable_second_factor = turned their second factor on
# ({ $user })
audit-events-disable_second_factor =
    { IF($user) ->
        [yes] turned off the second factor of { $user }
       *[no] turned off the second factor
    }
# ()
audit-events-require_second_factor = required a second factor of everybody with a password
# ()
audit-events-waive_second_factor = made the second factor optional
# ()
audit-events-end_sessions = ended all sessions
# ({ $user })
audit-events-end_user_sessions = ended all sessions and tokens of { $user }
# ({ $user })
audit-events-connect_login = connected a login to the account of { $user }
# ()
audit-events-admit_login = admitted a refused login as a new person
# ({ $user, $other })
audit-events-confirm_twin = confirmed that { $user } and { $other } are one person
# ({ $user, $other })
audit-events-deny_twin = noted that { $user } and { $other } are different people
# ({ $user, $other })
audit-events-keep_account = kept { $user }, and deactivated { $other }
# ({ $user })
audit-events-change_address = changed the e-mail address of { $user }
# ()
audit-events-change_password = changed their password
# ({ $user })
audit-events-reinstate_address = reinstated the e-mail address of { $user }
# ({ $user })
audit-events-reinstate_login = reinstated the single sign-on of { $user }
# ()
audit-events-drop_password = removed their password
# ()
audit-events-guard_passwords = applied the password policy to programs too
# ()
audit-events-relax_passwords = exempted programs from the password policy
# ()
audit-events-passwords_off = turned passwords off
# ()
audit-events-passwords_on = turned passwords on
# ()
audit-events-team_name = changed the team’s name
# ()
audit-events-team_picture = changed the team’s picture
# ({ $user })
audit-events-show_addresses = let { $user } see e-mail addresses
# ({ $user })
audit-events-hide_addresses = hid e-mail addresses from { $user }
# ()
audit-events-registration_auto = required invitations, except with a key of the servers
# ()
audit-events-registration_open = let anybody register
# ()
audit-events-registration_invite = required invitations without exceptions
# ()
audit-events-registration_closed = left inviting to the operator
# ()
audit-events-admit_keyless = let in clients without a key
# ()
audit-events-refuse_keyless = required a login of clients without a key
# ()
audit-events-device_copies_off = stopped devices from keeping messages
# ()
audit-events-device_copies_on = let devices keep recent messages
# ()
audit-events-export = exported the chat
# These parts are joined by commas.
audit-exported-html = exported the chat as web pages
audit-exported-slack = exported the chat in Slack’s format
audit-exported-user = only the messages of { $user }
audit-exported-channel =
    { IF($channel) ->
        [yes] only { $channel }
       *[no] only a private channel
    }
audit-exported-since = from { $since }
audit-exported-until = until { $until }
audit-exported-withPrivate = with private conversations
audit-exported-withoutPrivate = without private conversations
# ()
audit-events-import = imported data into the chat
# ()
audit-events-restore = restored the chat
# ()
audit-events-promote = promoted the standby
# ()
audit-events-accept_clock = ended the wait after a step of the clock
# ({ $place })
audit-events-retire_archive = retired the archive { $place }
# ({ $version })
audit-events-upgrade = finished the upgrade to cluster version { $version }
# ({ $server })
audit-events-add_server = added the server { $server }
# ({ $server })
audit-events-remove_server = removed the server { $server }

## Custom emoji

customEmoji-open = Add emoji
customEmoji-title = Custom emoji
customEmoji-choose = Choose a picture
customEmoji-pictureHint = Large pictures are scaled down. A GIF can have up to 1 MiB.
customEmoji-preview = The chosen picture
customEmoji-needsPicture = Choose a picture first.
customEmoji-name = Name
customEmoji-nameHint = Everybody in the chat, including guests, can then use it as :name:.
customEmoji-badName = Use only letters, digits, _, -, + or '. A name can have 100 plain letters, or 33 Japanese ones.
customEmoji-add = Add
customEmoji-filter = Find by name or person
customEmoji-nothing = No emoji was found.
customEmoji-more = { $n } more. Type a name to search.
customEmoji-remove = Remove
customEmoji-removeOne = Remove { $code }
customEmoji-removal = The picture is erased for everybody. Messages and reactions then show its name.

## Working offline

offline-asOf = Last updated: { $time }.
offline-notHere = Not on this device
offline-later = This will appear when the connection is back.
offline-noOlder = Earlier messages will appear when the connection is back.
offline-noReplies = The replies will appear when the connection is back.
offline-partial = This is what your device has. The rest will appear when the connection is back.
offline-mustBeOpen = To send, keep this page open or reopen it.
offline-refused = Something that was waiting was not sent. Open the chat to see why.

## Setting up a new chat

setup-progress = Steps of the setup
setup-steps =
    .account = Account
    .team = Team
    .invitation = Invitation
setup-join = Welcome to { $team }
setup-emptyChat = Nobody is here yet. To administer this chat, open the link that `papo setup` prints.
setup-noAdmin = This chat has no administrator. To become one, open the link that `papo setup` prints.
setup-ended-title = This chat is set up already
setup-ended-hint = It has an administrator, who can invite you or give you that role.
setup-expired-title = This setup link no longer works
setup-expired-hint = Run `papo setup` where the chat runs, and open the link that it prints.
setup-account-title = Set up your chat
setup-account-newHint = Create your account. It will administer this chat.
setup-account-loginHint = Log in with the account that will administer this chat. Its password stays.
setup-account-imported = If your account was imported, create it under that name. Its messages stay.
setup-account-loggedIn = You are logged in as { $name }.
setup-account-become = Become the administrator
setup-account-another = Use another account
setup-account-taken = This name has an account. If it is yours, log in. If it has no password yet, give it one in the terminal with /password.
setup-account-used = This link has created an account already, or has ended. Log in with that account, or run “papo setup” for a new link.
setup-team-title = Name your team
setup-team-name = Name of the team
setup-team-nameHint = Everybody in the chat sees it, and so do the people whom you invite.
setup-team-needsName = Give the team a name.
setup-team-saved = Saved.
setup-team-picture = Picture
setup-team-channel = First channel
setup-team-channelHint = Everybody who comes starts there.
setup-team-next = Continue
setup-team-skip = Skip this step
setup-invite-title = Invite your team
setup-invite-link = Send everybody this link
setup-invite-signOn = People log in there with single sign-on.
setup-invite-closed = Registration is closed in this chat. For each person, run `papo invite` where the chat runs, and send them the code with this page’s address.
setup-invite-open =
    .title = Registration is open
    .text = Anybody who reaches the chat can create an account, also without the link. To admit only invited people, restart it without `--registration open`.
setup-invite-plainHttp =
    .title = Some things need HTTPS
    .text = Over plain HTTP, nothing is encrypted, and Papo rings only in an open tab. The system’s notifications, recording voice messages, opening without a network and installing the app need HTTPS (docs/install.md#plain-http).
setup-invite-finish = Open the chat
setup-sharing-twoSteps = Two steps give you a link that works on other computers.
setup-sharing-restart = Restart the chat with this command
setup-sharing-listen = Let the chat listen for other computers
setup-sharing-howToListen = If it does not yet, start the gateway with `--listen 0.0.0.0:8080`, or put it behind a reverse proxy.
setup-sharing-reach = Everybody on your network can then reach it. { $host } works only on this computer.
setup-sharing-host = Enter the server’s address to get the link
setup-sharing-hostHint = On Linux, `hostname -I` prints it.
setup-sharing-refusedName = Without HTTPS, the chat refuses this name, so the link will not work yet. Enter the IP address instead, or restart the chat with `--page-url` or `PAPO_PAGE_URL` set to { $address }
setup-sharing-example = For example, 192.168.1.20
setup-sharing-copyCommand = Copy the command
setup-sharing-localLink = Link for this computer only
setup-home-begin = Get your team started.
setup-home-teamStep =
    .title = Name your team
    .text = Everybody sees the name at the top.

## Preferences

preferences-menu-changeStatus = Change your status
preferences-menu-pause = Pause notifications
preferences-menu-resume = Resume notifications
preferences-tabs-profile = Profile
preferences-tabs-notifications = Notifications
preferences-tabs-appearance = Appearance
preferences-tabs-security = Security
preferences-tabs-usage = Usage
preferences-thisDevice = This device
preferences-theme = Theme
preferences-themes-system = System
preferences-themes-light = Light
preferences-themes-dark = Dark
preferences-rows = Rows of messages
preferences-densities-comfortable = Comfortable
preferences-densities-compact = Compact
preferences-password-title = Password
preferences-password-action = Change
preferences-password-label = Change password
preferences-factorHint = Logging in then also takes a code from your phone.
preferences-devices-title = Log out everywhere
preferences-devices-hint = Your tokens end too, unless you keep them.
preferences-devices-action = Log out
preferences-devices-label = Log out everywhere
preferences-tokens-title = Tokens and bots
preferences-tokens-hint = For the terminal, and for programs.
preferences-tokens-action = Manage
preferences-tokens-label = Manage tokens and bots
preferences-data-title = Your data
preferences-data-hint = Your profile, messages and files, as a zip file.
preferences-data-action = Download
preferences-data-label = Download my data

## Messages

messages-card-title = Profile
messages-card-admin = Administrator
messages-card-member = Member
messages-card-guest = Guest
messages-card-bot = Bot
messages-card-deactivated = Deactivated
messages-card-offline = Offline
messages-card-localTime = { $time } local time
messages-card-owner = Belongs to { $name }
messages-card-write = Message
messages-card-notes = Your notes
messages-card-read = Conversation
messages-card-manage = Manage
messages-card-unknown = This account was deleted, or you cannot see it.
messages-saved-mark = Saved
messages-saved-today = today
messages-saved-tomorrow = tomorrow
# ($day, $time)
messages-saved-due = Reminder due { $day } at { $time }
# ($day, $time)
messages-saved-wasDue = Reminder was due { $day } at { $time }
messages-dates-title = Go to a date
messages-dates-today = Today
messages-dates-yesterday = Yesterday
messages-dates-week = A week ago
messages-dates-month = A month ago
messages-dates-beginning = The beginning
messages-dates-choose = Choose a date…
messages-dates-day = Date
messages-dates-go = Go
messages-dates-empty = This conversation has no messages yet.
messages-dates-nothingSince = Nothing was written since that day. This is the newest message.

## Actions that wait to be sent

waiting-title = Not sent yet
waiting-show = Show all
waiting-states-connecting = Connecting…
waiting-states-offline = No connection.
waiting-states-lost = The chat is recovering.
waiting-notSent = Not sent.
waiting-waiting =
    { $n ->
        [one] 1 action is waiting.
       *[other] { $n } actions are waiting.
    }
waiting-failed =
    { $n ->
        [one] 1 action has failed.
       *[other] { $n } actions have failed.
    }
waiting-nothing = Nothing is waiting
waiting-notDone = An action that was waiting has failed.
waiting-waits = Waiting: { $what }
waiting-withdraw = Withdraw
waiting-withdrawing = Being withdrawn. This ends once there is a connection.
waiting-deleteText = It has not been confirmed yet. If it has arrived, it is deleted there too.
waiting-inThread = Thread in { $place }
waiting-kinds-message = Message
waiting-kinds-reply = Reply
waiting-kinds-forward = Forward
waiting-kinds-edit = Edit
waiting-kinds-delete = Delete
waiting-kinds-detach = Remove a file
waiting-kinds-react = React with { $emoji }
waiting-kinds-unreact = Take back { $emoji }
waiting-kinds-pin = Pin
waiting-kinds-unpin = Unpin
waiting-kinds-save = Save for later
waiting-kinds-unsave = Remove from Saved
waiting-kinds-remind = Set a reminder
waiting-kinds-unremind = Remove the reminder
waiting-kinds-follow = Follow the thread
waiting-kinds-unfollow = Stop following the thread
waiting-kinds-unread = Mark as unread
waiting-kinds-read = Mark as read
waiting-direct-preparing = Waiting for the connection. This has not been sent yet.
waiting-direct-sent = Waiting for the chat’s answer. This was sent, and can no longer be cancelled.
waiting-direct-unsure = The chat has not answered. Your change is being withdrawn, unless it has already arrived.
waiting-direct-tooLate = It was too late to cancel: the change had already reached the chat.
waiting-changed-sendAnyway = Send anyway…
waiting-changed-sendTitle = Send to { $place } anyway?
waiting-changed-otherReaders = It may have other readers than you wrote this for.
waiting-changed-send = Send anyway
waiting-changed-useMine = Replace it with my edit
waiting-changed-whileEditing = This message has changed since you began to edit it. It now reads:
waiting-changed-takeNew = Take this
waiting-changed-keepMine = Keep mine
waiting-changed-choose = First choose which text to go on with.
waiting-changed-inForm = Somebody has just changed this to “{ $text }”. Save again to replace it.
waiting-changed-poll = The poll has changed since you saw it, so your vote was not counted. Please vote again.

## The health of the servers. A problem is one sentence with the next step, and commands are between backticks

health-asking = Asking the servers…
health-well = All is well
health-worksBut = The chat works, but { LIST($caveats) }
# The notes that the headline names.
health-caveats-unprotected = no archive protects it
health-caveats-erasing_waits = its date has moved by days
health-caveats-disk_failing = a disk keeps failing
health-problemCount =
    { $n ->
        [one] 1 problem needs attention
       *[other] { $n } problems need attention
    }
health-keepsWorking = The chat keeps working, but { $problems }
health-cannotWrite = Nothing can be written right now
health-down = The chat is down
health-offline-title = This page has no connection
health-offline-detail = Until it is back, use `papo status` to see the servers.
# ($n, $all)
health-answering =
    { $all ->
        [one] The server is online
       *[other] { $n } of { $all } servers online
    }
health-coordinates = { $name } coordinates
health-problemsLabel = Problems
# ()
health-problems-no_answer = No server answers: run `papo status` to see whether the servers or the broker have stopped.
# ()
health-problems-no_coordinator = There is no coordinator: a majority of the servers must run, and reach each other.
# ({ $servidor })
health-problems-missing = { $servidor } does not answer: read its log. On one machine, that is `logs/{ $servidor }.log` in the chat’s folder.
# ({ $servidor })
health-problems-not_ready = { $servidor } runs, but is not ready: wait while it catches up, and otherwise read its log.
# ({ $servidor, $other })
health-problems-cut_off = { $servidor } does not hear { $other }, which runs: check the network between them.
# ({ $servidor })
health-problems-keys_refused = The keys of { $servidor } are refused: give all services key files of the same set.
# ({ $servidor, $other })
health-problems-diverged = { $servidor } and { $other } have different histories: stop the one that differs from the majority, and keep its disk.
# ({ $servidor })
health-problems-disk_full = The disk of { $servidor } is full, so it stores nothing: make room or enlarge it.
# ({ $servidor })
health-problems-disk_reserve = The disk of { $servidor } has only its reserve left. Once that holds for most servidores, nobody can add anything: clean up under Storage, or enlarge the disk.
# ({ $servidor })
health-problems-disk_fills_up = The disk of { $servidor } is nearly full: make room or enlarge it.
# ()
health-problems-rehearsal = This chat is the rehearsal of a restore, and sends no pushes, mail or scheduled messages: if it replaces the original, run `papo promote`.
# ({ $reason })
health-problems-mail = Mails are not getting out (“{ $reason }”): check the mail server, and send a test mail under E-mail.
# ({ $reason })
health-problems-calls = LiveKit fails (“{ $reason }”), so calls may not work, and nobody can be removed from one: check that it runs, with the secret that Papo has.
# ()
health-problems-no_key = Without an operator’s key, the archive cannot be seen: run `papo status` with `--keys`.
# ()
health-problems-wrong_key = The key is refused: run `papo status` with the `--keys` of this chat.
# ({ $servidor })
health-problems-folder_gone = The folder of { $servidor } is gone, so it refuses writes: put it back, or save the chat with `(umask 077; papo export - > backup.jsonl)` before you stop anything.
# ({ $servidor })
health-problems-set_aside = The data of { $servidor } was set aside, and there is no coordinator to copy from: keep that data, and see `papo disk put-back`.
# ()
health-problems-no_broker = No broker answers, so nobody can chat: read its log, and restart it. On one machine, restart Papo.
# ()
health-problems-no_proxy = No proxy delivers to the gateways, so messages arrive late: read its log, and restart it. On one machine, restart Papo.
# ()
health-problems-no_gateway = No gateway reports to the servers: read its log, and restart it. On one machine, restart Papo.
# ({ $gateway })
health-problems-gateway_stuck = The web server of the gateway { $gateway } is stuck: read its log, and restart it. On one machine, restart Papo.
# ({ $gateway })
health-problems-gateway_cut_off = The gateway { $gateway } hears no proxy, so its messages arrive late: check its `--proxy`, and the network between them.
# ({ $count, $files })
health-problems-files_lost =
    { $count ->
        [one] The chat has lost 1 file: `papo files lost` tells more about { $files }. Look in the archive or a backup first. Deleting what is lost ends this alarm, but erases it there too.
       *[other] The chat has lost { $count } files: `papo files lost` tells more about { $files }. Look in the archive or a backup first. Deleting what is lost ends this alarm, but erases it there too.
    }
# ({ $servidor, $count })
health-problems-files_unmended =
    { $count ->
        [one] { $servidor } cannot repair 1 file: see that all servers run and have room, then run `papo files check`.
       *[other] { $servidor } cannot repair { $count } files: see that all servers run and have room, then run `papo files check`.
    }
# ({ $servidor, $count })
health-problems-files_given_up =
    { $count ->
        [one] { $servidor } keeps losing 1 file: exclude its folder from the virus scanner, then run `papo files check`.
       *[other] { $servidor } keeps losing { $count } files: exclude its folder from the virus scanner, then run `papo files check`.
    }
# ({ $servidor })
health-problems-files_unerased = { $servidor } cannot erase deleted files: check the permissions of the paths in its log.
# ({ $count, $indices })
health-problems-entries_lost =
    { $count ->
        [one] No server has a good copy of 1 entry of the log ({ $indices }): keep all disks, and set none aside. Rescue the chat with `papo export --from-disk`, from all disks and, if there is an archive, from a restored copy of it. `papo status` has the exact steps.
       *[other] No server has a good copy of { $count } entries of the log ({ $indices }): keep all disks, and set none aside. Rescue the chat with `papo export --from-disk`, from all disks and, if there is an archive, from a restored copy of it. `papo status` has the exact steps.
    }
# ({ $count, $indices })
health-problems-texts_lost =
    { $count ->
        [one] No server has the text of 1 entry of the log ({ $indices }): look in the archive or a backup, as `papo status` describes. Editing or deleting the message ends this alarm, and so does `papo files forget`.
       *[other] No server has the text of { $count } entries of the log ({ $indices }): look in the archive or a backup, as `papo status` describes. Editing or deleting the message ends this alarm, and so does `papo files forget`.
    }
# ({ $servidor, $count, $indices })
health-problems-entries_unmended =
    { $count ->
        [one] { $servidor } cannot repair 1 entry of its damaged log so far ({ $indices }): set no disk aside, see that all servers run and have room, then run `papo files check`.
       *[other] { $servidor } cannot repair { $count } entries of its damaged log so far ({ $indices }): set no disk aside, see that all servers run and have room, then run `papo files check`.
    }
# ({ $servidor, $indices })
health-problems-waits_for_entry = { $servidor } has a damaged log, and neither votes nor serves until it has a copy of entry { $indices }: set no disk aside, and see that all servers run and have room.
# ({ $servidor })
health-problems-vote_lost = { $servidor } has lost its vote with its damaged log, and only a majority of the others can give it back: set no disk aside, and get them running. If too few have a vote, the chat stays stopped. Rescue the chat with `papo export --from-disk`, from all disks and, if there is an archive, from a restored copy of it.
# ({ $ahead })
health-problems-clock_ahead = New messages are dated { $ahead } in the future: if the machine’s clock is right, wait about 1.1 times as long, or import a backup into an empty chat, or use `papo restore --until`.
health-notesLabel = Notes
# ({ $step, $until })
health-notes-erasing_waits = The clock has moved { $step } ahead, so erasing by age waits until { $until }: if the date is right, nothing needs doing, and `papo clock accept` ends the wait. Otherwise correct the clock before then.
# ({ $step, $until })
health-notes-clock_waits = After a pause or a step of the clock of { $step }, what became due, such as scheduled messages and erasing, waits until { $until }: if the date is right, nothing needs doing, and `papo clock accept` ends the wait. Otherwise correct the clock before then.
# ({ $servidor, $occasions })
health-notes-disk_failing =
    { $occasions ->
        [one] The disk of { $servidor } keeps failing, and has damaged its log once in the last 30 days: replace it once `papo files check` passes.
       *[other] The disk of { $servidor } keeps failing, and has damaged its log { $occasions } times in the last 30 days: replace it once `papo files check` passes.
    }
# ({ $servidor, $count })
health-notes-log_mending =
    { $count ->
        [one] { $servidor } is repairing 1 entry of its damaged log: keep the other servers running, because they have the copies.
       *[other] { $servidor } is repairing { $count } entries of its damaged log: keep the other servers running, because they have the copies.
    }
# ({ $servidor, $count, $occasions })
health-notes-log_damaged =
    { $occasions ->
        [one]
            { $count ->
                [one] { $servidor } has found its log damaged once in the last 30 days, and has repaired 1 entry so far: look for errors of its disk.
               *[other] { $servidor } has found its log damaged once in the last 30 days, and has repaired { $count } entries so far: look for errors of its disk.
            }
       *[other]
            { $count ->
                [one] { $servidor } has found its log damaged { $occasions } times in the last 30 days, and has repaired 1 entry so far: look for errors of its disk.
               *[other] { $servidor } has found its log damaged { $occasions } times in the last 30 days, and has repaired { $count } entries so far: look for errors of its disk.
            }
    }
# ({ $gateway, $silence })
health-notes-gateway_silent = The gateway { $gateway } has been silent for { $silence }, while others serve: restart it, unless it was removed.
# ({ $servidor })
health-notes-bugs = { $servidor } has met a bug, and gone on: report the lines with “panicked” in its log.
# ()
health-notes-unprotected = If the disks are lost, only a backup brings the chat back, and Papo cannot tell whether you keep one: set up `papo archive`.
# ({ $place })
health-flaws-unheard = No archiver has reported for the archive { $place }: start `papo archive` for it, or give it up with `papo archives retire`.
# ({ $place, $silence })
health-flaws-silent = The archiver of { $place } has been silent for { $silence }: start `papo archive` for it, or give it up with `papo archives retire`.
# ({ $place, $reason })
health-flaws-failing = The archiver of { $place } reports “{ $reason }”: read its log.
# ({ $place, $behind })
health-flaws-behind = The archive { $place } has been incomplete for at least { $behind }: if it does not catch up, check the line to its storage.
# ({ $place })
health-flaws-shared_name = Several archivers report as { $place }: stop all but one, or give each its own `--place-name`.
# ({ $place })
health-flaws-not_remembered = The chat has too many archives to remember { $place }: give one up with `papo archives retire`.
# ({ $place })
health-flaws-unverified = The archive { $place } is not verified yet: wait until its archiver has read it back.
health-unknownProblem = There is a problem of the kind “{ $kind }”: run `papo status` to learn more.
health-picture = Servers
health-roles-coordinator = Coordinator
health-roles-follower = Follower
health-roles-learner = No vote yet
health-roles-candidate = Candidate
health-roles-starting = Waiting
health-noCoordinator = No coordinator
health-electing = An election is under way.
# ($n, $all)
health-majority =
    { $all ->
        [one] The only server must run.
       *[other] An election needs { $n } of the { $all } servers.
    }
health-alone = This is the only server, so the chat stops when it does. With three, one may fail.
health-silent = No answer
health-unknown = Unknown
health-rank = rank { $n }
health-uptime = up { $time }
health-lastHeard = Last answer: { $time }
health-missed =
    { $n ->
        [one] 1 entry to catch up on
       *[other] { $n } entries to catch up on
    }
health-log = Log
health-lag = Lag
health-upToDate = Up to date
health-entries =
    { $n ->
        [one] 1 entry
       *[other] { $n } entries
    }
health-clock = Clock correction
health-disk = Disk
health-used = { $size } used
health-free = { $size } free
# ($percent, $left)
health-catchingUp =
    { IF($left) ->
        [yes] Catching up: { $percent }%, { $left } left
       *[no] Catching up: { $percent }%
    }
health-progressOf = Progress of { $name }
health-caughtUp =
    { $n ->
        [one] Came back, and caught up on 1 entry
       *[other] Came back, and caught up on { $n } entries
    }
health-back = Came back, and had missed nothing
health-elections = Recent elections
health-noElections = There has been none since these servers started.
health-elected = { $name } was elected
health-electedAgain = { $name } was elected again
# ($name, $previous)
health-electedAfterLoss = { $name } was elected after { $previous } was lost
# ($name, $previous)
health-tookOver = { $name } took over from { $previous }
health-epoch = epoch { $epoch }
health-archive = Archive
health-archiveUnknown = It is shown when a majority of the servers answers.
health-notArchived = No archive protects this chat yet.
health-howToArchive = To survive the loss of all disks, make a key with `papo archive-key`, and keep `papo archive` running.
# ($behind, $time)
health-placeIsWell = Complete until { $behind } ago · verified { $time }
health-placeIsOriginals = It belongs to the original chat. A rehearsal writes nothing there.
health-flawNames-unheard = No archiver
health-flawNames-silent = Its archiver is silent
health-flawNames-failing = Failing
health-flawNames-behind = Incomplete
health-flawNames-shared_name = Several archivers
health-flawNames-not_remembered = Not remembered by the chat
health-flawNames-unverified = Not verified yet

## The frame of the page

frame-find = Search or jump to…
frame-searchAll = Search the messages
frame-invite = Invite people
frame-newChannel = New channel
frame-administration = Administration
frame-self = Your status and settings
frame-bar = Main screens
frame-home = Home
frame-private = Private
frame-noPrivate = No private conversations yet
frame-browse = Browse channels
frame-begin = Start a conversation
frame-searchTitle = Find anything that was said
frame-searchText = Type the words that you remember, or narrow the search by person, place or date.
frame-jump = Go to a channel or person
frame-you = You
frame-link-title = Message
frame-link-waits = This message is not on this device. It opens when the connection is back.
frame-sheet-copyLink = Copy link to the message
frame-sheet-select = Select text
frame-sheet-selectHint = Hold a word to select it.
frame-sheet-copyAddress = Copy this web address
frame-showHealth =
    { $problems ->
        [one] Details
       *[other] { $problems } problems
    }

## The details of a conversation

details-title = Details
details-tabs-about = About
details-tabs-members = Members
details-tabs-files = Files
details-tabs-settings = Settings
details-allNotifications = Notification settings
details-public = Public channel. Every member of the chat can read and join it.
details-isDefault = Newcomers join it when they create an account.
details-edit = Edit
details-editSubject = Edit the subject
details-subjectText = It is shown under the name of the conversation.
details-findMembers = Find members
details-person = Name
details-addText = They will also see the earlier messages.
details-showMore = Show more
details-removeMember = Remove
details-removeNamed = Remove { $name } from the channel
details-actions-leave = Leave
details-actions-rename = Rename
details-actions-announcements = Change
details-actions-transfer = Hand over
details-actions-archive = Archive
details-actions-unarchive = Unarchive
details-actions-delete_channel = Delete
details-labels-announcements = Change who can post
details-labels-transfer = Hand over channel
details-everybody = All members
details-owner = Owner
details-nobody = Nobody
details-archiveHint = Its messages stay readable.
details-deleteHint = All its messages are erased.
details-noPins = Nothing is pinned yet
details-noPinsText = Pin a message, and everybody finds it here.
details-noFiles = No files yet
details-noFilesText = Pictures and files that are sent in this conversation appear here.
details-indexing = The search is still being prepared, so files may be missing.
details-showMessage = Show in the conversation: { $file }

## Administration

admin-title = Administration
admin-sections-team = Team
admin-sections-people = People
admin-sections-invitations = Invitations
admin-sections-channels = Channels
admin-sections-programs = Programs
admin-sections-security = Security
admin-sections-storage = Storage
admin-sections-health = Health
admin-problems =
    { $n ->
        [one] 1 problem
       *[other] { $n } problems
    }
admin-show = Show
admin-people-search = Find by name or e-mail address
admin-people-filters-all = All
admin-people-filters-admins = Administrators
admin-people-filters-guests = Guests
admin-people-filters-bots = Bots
admin-people-filters-unused = Unused
admin-people-filters-deactivated = Deactivated
admin-channels-filters-all = All
admin-channels-filters-default = Default
admin-channels-filters-private = Private
admin-channels-filters-archived = Archived
admin-channels-hint = Newcomers join the default channels. You see only the private channels that you are in.
admin-channels-default = Default
admin-channels-defaultNamed = Default for newcomers: #{ $name }
admin-channels-unarchive = Unarchive
admin-programs-hooksHint = Addresses through which other tools post to a channel.
admin-programs-addHook = Add a webhook
admin-programs-noHooks = None of the channels that you can see has a webhook.
admin-programs-hooksLater = Until the upgrade of the chat is finished, look for webhooks in the settings of their channels.
admin-programs-tokens = Personal tokens
admin-programs-tokensHint = People see only their own. Ending somebody’s sessions, under People, also revokes their tokens.
admin-security-registration = Registration
admin-security-rules-auto =
    .title = By invitation
    .text = People need an invitation. Programs that hold a key of the servers, such as the operator’s terminal, need none.
admin-security-rules-invite =
    .title = By invitation, without exceptions
    .text = Programs and terminals need an invitation too.
admin-security-rules-open =
    .title = Open
    .text = Anybody who reaches the chat can create an account.
admin-security-rules-closed =
    .title = Closed
    .text = Only the operator of the servers can invite people.
admin-security-fixed = The operator has set this with `--registration` or `PAPO_REGISTRATION`.
admin-security-confirmOpen-title = Open registration?
admin-security-confirmOpen-text = Anybody who reaches the chat can then create an account, and read all public channels with their history.
admin-security-confirmOpen-action = Open registration
admin-security-keyless-label = Let in clients without a key
admin-security-keyless-hint = The course project’s clients need this. Any program that reaches the ZeroMQ ports can then read public channels and write in them.
admin-security-keyless-fixed = The operator has set this with --mode or PAPO_MODE.
admin-security-keyless-question-title = Let in clients without a key?
admin-security-keyless-question-text = Any program that reaches the ZeroMQ ports can then read public channels with their history, without an account.
admin-security-keyless-question-action = Let them in
admin-security-passwords = Passwords
admin-security-signOn = People can log in with { $label }.
admin-security-noSignOn = Not set up. The operator can add a provider (docs/single-sign-on.md).
admin-security-copies-title = Devices
admin-security-copies-label = Keep recent messages on people’s devices
admin-security-copies-hint = Papo then opens faster, and also offline. If you turn this off, each device erases its copy the next time it connects. Drafts and waiting messages stay.
admin-storage-files = Files
# ($used, $quota)
admin-storage-total =
    { IF($quota) ->
        [yes] { $used } of { $quota } used
       *[no] { $used } used
    }
admin-storage-fileLimit = A file can have up to { $size }.
admin-storage-noFiles = This chat takes no new files.
admin-storage-accountLimit = An account can use up to { $size }.
admin-storage-largest = Whose files take the room
admin-storage-emoji =
    { IF($n) ->
        [yes] The chat has { $n }.
       *[no] The chat has none yet.
    }
admin-storage-manageEmoji = Manage

## Storage

usage-meters-disk = Disk
usage-meters-memory = Memory
usage-meters-writes = Recent writing
usage-channels =
    { $n ->
        [one] { $n } channel
       *[other] { $n } channels
    }
usage-bots =
    { $n ->
        [one] { $n } bot or webhook
       *[other] { $n } bots and webhooks
    }
usage-files =
    { $n ->
        [one] { $n } file
       *[other] { $n } files
    }
usage-own-hint = Each account has limits, so that none can use up the chat. Your bots and webhooks count as yours.
usage-own-hints-disk = Long messages and files. Deleting them gives the room back.
usage-own-hints-memory = Channels, groups, bots, webhooks and files. Deleting them gives the room back.
usage-own-hints-writes = Everything that you send or change. Some room returns every hour.
usage-heaviest-title = Who uses the room
usage-heaviest-hint = The accounts closest to one of their limits, each with its bots and webhooks. Choose one to clean up after it.
usage-heaviest-none = Nobody uses any room yet.
usage-heaviest-showAll = Show all { $n }
usage-heaviest-groups-deleted = Deleted accounts
usage-heaviest-groups-anonymous = Clients without a login
usage-heaviest-clearing = being cleaned up
usage-heaviest-onDisk = { $size } on disk
usage-cleanUp-title = Clean up after { $name }?
usage-cleanUp-text = Choose what to do. What is deleted cannot be brought back.
usage-cleanUp-action = Clean up
usage-cleanUp-steps-deactivate =
    .title = Deactivate the account
    .text = Its sessions and tokens end at once. You can reactivate it later.
usage-cleanUp-steps-delete_messages =
    .title = Delete all its messages and files
    .text = They disappear for everybody, also in private conversations.
usage-cleanUp-steps-delete_creations =
    .title = Delete what it has created
    .text = Its bots, webhooks, handles and emoji, and its channels in which nobody else has written.
usage-cleanUp-steps-forget =
    .title = Delete the account
    .text = The name is erased, and anybody can take it.
usage-cleanUp-nothing = Choose at least one step.
usage-cleanUp-begun = The clean-up after { $name } has begun.
usage-cleanUp-deletedTitle = Clean up after deleted accounts?
usage-cleanUp-deletedText = Their channels and groups in which nobody else has written are deleted. This cannot be undone.

## Logging in

login-tagline = Your team’s chat. Nothing you say gets lost.
login-name = Name
login-password = Password
login-newPassword = Choose a password
login-invitation = Invitation
login-enter = Log in
login-register = Create account
login-reset = Save the new password
login-welcomeBack = Good to see you
login-newHere = Create your account
login-invited = You are invited
login-forgotten = Forgot your password?
login-nameHint = You log in with it, and others see it. It may have spaces and accents.
login-invitationHint = The code that begins with “convite.”, or the whole link.
login-resetHint = Ask an administrator of the chat for a link to set a new password, and open it or paste it here. Your messages stay.
login-invitedHint = Your team is waiting. Choose a name and a password, and you are in.
login-named = Choose your password
login-namedHint = This invitation is for one name. If it has an account, the password is replaced and the messages stay.
login-expired = This invitation has expired
login-expiredHint = Ask an administrator of the chat for another one, and open it or paste it here.
login-withoutInvitation = Continue without an invitation
login-alreadyIn = You are in this chat already
login-alreadyInHint = This browser is logged in as { $name }, who needs no invitation.
login-continueAs = Continue as { $name }
login-anotherAccount = Use it for a new account
login-loggedOutOffline = You are logged out, and your data is gone from this browser. The chat could not be reached: the session ends as soon as this page reaches it.
login-broken = The web app could not start. Reload it, or try another browser. ({ $error })
login-toRegister = No account yet?
login-toLogin = Have an account?
login-missing = Fill in your name and your password.
login-unreachable = Looking for the chat…
login-unreachableHint = It has not answered yet. I keep trying.
login-showPassword = Show the password

## The sidebar

sidebar-label = Conversations
sidebar-channels = Channels
sidebar-people = Private conversations
sidebar-browse = Find or create channels
sidebar-talk = Talk to somebody
sidebar-noChannels = You are in no channel yet.
sidebar-unread =
    { $n ->
        [one] 1 new message
       *[other] { $n } new messages
    }
sidebar-mentions =
    { $n ->
        [one] one mentions you
       *[other] { $n } mention you
    }
sidebar-more = { $n } more

## The connection

status-websocket_required = { errors-websocket_required }
status-foreign_origin = { errors-foreign_origin }
status-unknown_host = { errors-unknown_host }
status-https_required = { errors-https_required }
status-gateway_full = { errors-gateway_full } I keep trying; what you write will be sent afterwards.
status-too_many_pages = { errors-too_many_pages } I keep trying; what you write will be sent afterwards.
status-connecting = Connecting…
status-offline = No connection. What you write will be sent when it is back.
status-lost = The chat is recovering. What you write will be sent right after.

## Before a conversation is chosen

welcome-title = Choose a conversation
welcome-text = Your channels and conversations are in the list.

## The messages of a conversation

timeline-removeFile = Remove file
timeline-removeFileTitle = Remove this file?
timeline-removeFileText = It is erased for everybody, and cannot be brought back. The message stays.
timeline-fileRemoved = File removed
timeline-label = Messages
timeline-newMessages = New
timeline-today = Today
timeline-yesterday = Yesterday
timeline-toNewest = Jump to the newest
timeline-deleted = Message deleted
timeline-textLost = The text was lost to a disk failure
timeline-edited = (edited)
timeline-deleteTitle = Delete this message?
timeline-deleteText = Its text disappears for everybody. This cannot be undone.
timeline-pending = Sending…
timeline-stored = Stored by a majority of the servers
timeline-failed = Not sent.
timeline-editFailed = The edit was not saved.
timeline-gone = This channel does not exist, or you are not in it.
timeline-discard = Discard
timeline-beginChannel = This is where { $name } begins
timeline-channelHint = Say hello. People who join later will see it, too.
timeline-beginPrivate = { LIST("You", $names) }
timeline-privateHint = Only the two of you see this conversation.
timeline-outlivedHint = Only you see this conversation now.
timeline-selfHint = A place for your notes. Only you see it.
# ($from, $user)
timeline-invited = { $from } added { $user }
# ($from, $user)
timeline-removed = { $from } removed { $user } from the channel
# ($from, $subject)
timeline-subject =
    { IF($subject) ->
        [yes] { $from } changed the subject to “{ $subject }”
       *[no] { $from } changed the subject
    }
# ($from, $title)
timeline-renamed =
    { IF($title) ->
        [yes] { $from } renamed the channel to “{ $title }”
       *[no] { $from } renamed the channel
    }
timeline-archived = { $from } archived the channel
timeline-unarchived = { $from } unarchived the channel
timeline-madePublic = An operator made this channel public. Everybody can now read its whole history.
# ($from, $user)
timeline-transferred = { $from } handed the channel over to { $user }

## The actions of a message

actions-label = Message actions
actions-react = Add a reaction
actions-reply = Reply in thread
actions-edit = Edit
actions-pin = Pin
actions-unpin = Unpin
actions-show = Show in the conversation
actions-quote = Quote
actions-link = Copy link
actions-delete = Delete
actions-address = Link to the message
actions-copied = Link copied.

## Editing a message

editor-label = Edit the message
editor-hint = Enter saves, Esc cancels
editor-empty = A message needs a text. To remove it, use Delete.

## Reactions

reactions-who = Who reacted
reactions-give = React with { $emoji }
# ($names, $emoji)
reactions-given = { LIST($names) } reacted with { $emoji }

## Choosing an emoji

emoji-search = Find emoji
emoji-nothing = No emoji has that name.
emoji-tone = Skin tone
emoji-group = Groups
emoji-groups-common = Frequently used
emoji-groups-smileys = Smileys
emoji-groups-people = People
emoji-groups-nature = Nature
emoji-groups-food = Food
emoji-groups-travel = Travel
emoji-groups-activities = Activities
emoji-groups-objects = Objects
emoji-groups-symbols = Symbols
emoji-groups-flags = Flags
emoji-groups-custom = Custom

## Threads

threads-title = Threads
threads-one = Thread
threads-replies =
    { $n ->
        [one] 1 reply
       *[other] { $n } replies
    }
threads-unread =
    { $n ->
        [one] 1 new
       *[other] { $n } new
    }
threads-noReplies = No replies yet
threads-placeholder = Reply…
threads-nothing = Threads that you write in, are mentioned in or follow appear here.

## Pinned messages

pins-title = Pinned messages
pins-mark = Pinned
pins-by = Pinned by { $name }

## Managing a channel

manage-announcements = Who can post
manage-rename = Rename channel
manage-renameText = Links and scripts with the old name keep working.
manage-transfer = Hand over channel
manage-transferText = That person replaces the present owner.
manage-firstOwnerText = This channel has no owner. That person becomes its owner.
manage-removedOwner = { $name } is deactivated, and cannot own a channel.
manage-newOwner = New owner
manage-archive = Archive channel
manage-archiveTitle = Archive #{ $name }?
manage-archiveText = Its messages stay, but nobody can write until it is unarchived.
manage-unarchive = Unarchive channel
manage-delete_channel = Delete channel
manage-deleteTitle = Delete #{ $name }?
manage-deleteText = All its messages disappear for everybody. This cannot be undone.
manage-typeName = To confirm, type “{ $name }”
manage-deleted = #{ $name } was deleted.

## The field for a new message

composer-placeholder = Message { $name }
composer-send = Send
composer-emoji = Emoji
composer-suggestions = Suggestions
composer-tooLong =
    { $n ->
        [one] The message is too long by 1 character. Shorten it, or send it in parts.
       *[other] The message is too long by { $n } characters. Shorten it, or send it in parts.
    }
# ($code, $line)
composer-control = Line { $line } has an invisible control character ({ $code }), which cannot be sent.
composer-removeControls = Remove such characters
composer-inBlock = In a block of code, Enter adds a line. Close it with ```, or send with { $keys }.
# The chat knows only the English and the Portuguese words that are typed here.
composer-everybody-all =
    .example = all
    .text = everybody in this conversation
composer-everybody-here =
    .example = here
    .text = the members who are online
composer-notHere = not in this conversation
composer-callTitle = Notify the whole channel?
# ($word, $n)
composer-callText =
    { $n ->
        [one] { $word } mentions up to 1 person.
       *[other] { $word } mentions up to { $n } people.
    }
composer-draft = Draft
composer-kept = Your text was not sent:
composer-notJoined = You are looking at this channel from outside.
composer-join = Join channel
composer-archived = This channel is archived.
composer-closed = The first message was deleted, so this thread takes no more replies.
composer-readOnly = You cannot write here.
composer-typing =
    { $names ->
        [one] { LIST($names) } is typing…
       *[other] { LIST($names) } are typing…
    }
composer-severalTyping = Several people are typing…

## What commands answer

commands-title = Send this as a message?
commands-unknown = { $word } looks like a command, but the web app does not carry it out. /help lists those that it does.
commands-secret = { $word } looks like a command with a password. Papo never takes a password in a message: yours is changed in the settings.
commands-buried = A line begins with { $word }. In the middle of a message, that is no command and not private.
commands-stacked = Another line begins with { $word }. Nothing was sent: send one command at a time.
commands-correct = { $word } looks like a correction, but there is no last message of yours that it would change.
commands-seenIn = The whole text would be visible in the conversation { $place }.
commands-asText = Send as text
commands-needsName = Write a name after { $word }.
commands-needsChannel = That works only in a channel.
commands-onlyName = Write only a name after { $word }. The person is added to this channel.
commands-nobody = Nobody is named “{ $name }”. Nothing was sent.
# ($word, $names, $first)
commands-several = That fits { LIST($names) }. Nothing was sent. Put the name in quotes: { $word } "{ $first }"
commands-leaveTitle = Leave { $name }?
commands-leave = Leave
commands-subjectTitle = Change the subject of { $name }?
commands-correctTitle = Correct your last message?
commands-correctAction = Correct

## Mentions that reach nobody

uncalled-outside = { $name } is not in this conversation, and was not notified.
uncalled-ambiguous = { $text } fits several people, so nobody was notified. Write the whole name.
uncalled-everybody = { $text } does not work here, so nobody was notified.
uncalled-nobody = Nobody here is named { $text }, so nobody was notified.
uncalled-add = Add { $name }

## Messages that are not sent

unsent-failed =
    { $n ->
        [one] 1 message was not sent.
       *[other] { $n } messages were not sent.
    }
unsent-waiting =
    { $n ->
        [one] 1 message is waiting to be sent.
       *[other] { $n } messages are waiting to be sent.
    }
unsent-show = Go to { $name }

## About a channel

about-subject = Subject
about-noSubject = No subject yet
about-members =
    { $n ->
        [one] 1 person
       *[other] { $n } people
    }
about-private = Private channel. Only its members see it.
about-owner = { $name } owns it.
about-isOwner = owner
about-you = you
about-invite = Add people
about-addButton = Add
about-inviteButton = Invite
about-leave = Leave channel
about-leaveTitle = Leave the channel?
about-leavePrivate = To come back, somebody will have to add you.
about-group = Only the people in this conversation see it.
about-leaveGroup = Leave conversation
about-leaveGroupText = You will no longer see its messages.
about-leavePublic = You can come back whenever you like.
about-more = and { $n } more

## Browsing channels

browse-title = Channels
browse-search = Find channels
browse-joined = Joined
browse-archived = Archived
browse-create = Create the channel “{ $name }”
browse-createNew = Create a channel
browse-name = Channel name
browse-private = Private
browse-privateHint = Only people who are added see the channel and what is said in it.
browse-createButton = Create channel
browse-nothing = No channel has that name.

## People

people-title = Talk to somebody
people-search = Find people
people-nothing = Nobody has that name.
people-several = Talk to several people
people-add = Add people
people-start = Start
people-drop = Leave { $name } out
people-tooMany = There is room for { $n } people besides you. For more, create a private channel.

## Jumping to a conversation

switcher-title = Search or jump
switcher-nothing = Nothing has that name.

## The help about the keys for messages

help-title = Shortcuts and commands
help-keys-send =
    .keys = Enter
    .text = Send
help-keys-newLine =
    .keys = Shift Enter
    .text = New line
help-keys-paste =
    .keys = mod V
    .text = Attach a copied picture or file
help-keys-editLast =
    .keys = ↑
    .text = In the empty field: edit your last message
help-keys-toMessages =
    .keys = Shift ↑
    .text = From the empty field to the messages
help-keys-message =
    .keys = ↑ / ↓
    .text = From message to message
help-keys-buttons =
    .keys = ← / →
    .text = Through the buttons of the selected message
help-keys-actions =
    .keys = R, T, E, L
    .text = React, open the thread, edit, copy the link
help-keys-moreActions =
    .keys = Q, F, C
    .text = Quote, forward, copy the text
help-keys-markUnread =
    .keys = U
    .text = Mark the selected message as unread
help-keys-delete =
    .keys = Delete
    .text = Delete the selected message
help-keys-cancel =
    .keys = Esc
    .text = Cancel the edit, close the panel, or go back to the newest
help-keys-complete =
    .keys = @  #  :
    .text = Complete a name, a channel or an emoji, with Tab
help-keys-shortcuts =
    .keys = mod /
    .text = Show these shortcuts

## Settings

settings-title = Settings
settings-language = Language
settings-currentPassword = Current password
settings-needsPassword = Enter your current password to confirm.
settings-wrongPassword = That is not your current password. Nothing was changed.
settings-notLoggedOut = You are still logged in everywhere.
settings-passwordHint = Your other devices will have to log in again.
settings-newPassword = New password
settings-passwordChanged = Password changed.
settings-logout = Log out
settings-unsent =
    { $n ->
        [one] 1 message, draft or action was not sent yet and will be lost.
       *[other] { $n } messages, drafts or actions were not sent yet and will be lost.
    }
settings-logoutTitle = Log out anyway?

## An unfinished upgrade

upgrade-title = The upgrade is not finished
upgrade-rollBack = The chat works, but new features are off. You can still roll back to the release just before this one without losing a message. Only a backup leads back to an older one.
upgrade-finish = To finish, run
upgrade-chart = , or on Kubernetes set the chart value
upgrade-final = After that you cannot roll back.

## Before the page runs. These texts cannot call functions

splash-noScript = Papo needs JavaScript.
splash-late = Papo has not loaded yet. If this stays, reload the page. The network, a proxy or an extension may be blocking its files, or the browser is too old.
splash-failed = A file of Papo could not be loaded. The network, a proxy or an extension may be blocking it. I will try again.
splash-old = This browser is too old. Papo needs Safari 16.4, Firefox 128, Chrome 111 or later.

## Pushes. These texts cannot call functions

push-test = This is a test. Pushes reach this device.
push-signIn = Sign in to read a new message.
push-forwarded = Forwarded

## Mails. These texts cannot call functions, and each can use $team and $user

email-greeting = Hello { $name },
email-namelessGreeting = Hello,
email-openChat = Open the chat
email-list = { $others } and { $last }
email-moment = { $year }-{ $month }-{ $day }, { $time } UTC
email-invitation-subject = Invitation to the chat
email-invitation-by = { $by } has invited you to the { $team } chat.
email-invitation-text = You are invited to the { $team } chat.
email-invitation-join = To join, choose a name and a password.
email-invitation-claim = Your account “{ $user }” is ready. You only need to choose a password.
email-invitation-accept = Accept the invitation
email-invitation-until = The invitation is valid until { $until }.
email-invitation-keep = Do not forward this mail: anybody with the link can join in your place.
email-invitation-signOn = Log in with the account of your organization.
email-reset-subject = Choose a new password
email-reset-text = Somebody has asked for a new password for your account “{ $user }” in the { $team } chat.
email-reset-choose = Choose a new password
email-reset-note = The link works once, within { $minutes } minutes. If you did not ask for it, ignore this mail: your password stays the same.
email-confirmation-subject = Confirm your e-mail address
email-confirmation-text = The account “{ $user }” in the { $team } chat wants to use this e-mail address.
email-confirmation-confirm = Confirm the address
email-confirmation-note = If that account is not yours, ignore this mail.
email-unread-subject = You have unread messages
email-unread-text = Here is what is waiting for you in the { $team } chat.
email-unread-mentions =
    { $count ->
        [one] 1 mention in #{ $channel }, from { $authors }
       *[other] { $count } mentions in #{ $channel }, from { $authors }
    }
email-unread-private =
    { $count ->
        [one] 1 private message from { $authors }
       *[other] { $count } private messages from { $authors }
    }
email-unread-more =
    { $count ->
        [one] There is 1 more conversation.
       *[other] There are { $count } more conversations.
    }
email-unread-note = You will get no other mail like this until you have been back to the chat.
email-unread-stop = Stop these mails
email-alert-subject = Access to your account has changed
email-alert-text = Your account “{ $user }” in the { $team } chat was changed on { $time }.
email-alert-addressReplaced = This e-mail address was replaced by another one.
email-alert-addressRemoved = This e-mail address was removed.
email-alert-passwordSet = A new password was set.
email-alert-passwordRemoved = The password was removed.
email-alert-factorOn = The second factor was turned on.
email-alert-factorOff = The second factor was turned off.
email-alert-loginConnected = A login of single sign-on was connected.
email-alert-loginDisconnected = The login of single sign-on was disconnected.
email-alert-advice = If you neither did this nor asked for it, somebody else may have your account. Ask an administrator now to end all your sessions.
email-test-subject = Test mail
email-test-text = The { $team } chat can send mail.
email-test-note = If the link does not open the chat, ask its operator to correct PAPO_PAGE_URL.
