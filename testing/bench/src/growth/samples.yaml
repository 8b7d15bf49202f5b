# How each request is made to succeed. Most services need no entry, because their keys come from their schemas and the two tables below.
#
# A step has these keys:
#   ask     a service, a method of Slack, a request of HTTP, or a command
#   by      a bearer, `operator`, `importer` or `gateway`; by default the administrator, and for Slack's methods the bot
#   with    its keys; `~` leaves one out
#   keep    variables, each with its place in the answer; `as micros`, `as ts` and `as code` convert a time or a secret
#   refused it must fail
#
# A sample is a step without those last two, and may also have these:
#   case    tells several samples of one request apart
#   before  steps before each round, which are not timed
#   undo    a step that takes the effect back, so that the next round has one too; it is timed along
#   after   steps after the last round
#   rounds  fewer rounds than usual, if each is slow or adds a person; such samples run late
#   once    it destroys something large, so it runs once, and last
#   effect  why its effect grows with the team, so that its cost may too
#   skip    why it is not timed
#
# `$name` is a variable. team.rs and round.rs set the first ones: `$n` counts the rounds, and `$someone` is another person in each.

# The value of a key that a schema requires.
required:
  user: $someone
  person: $writer
  dst: $writer
  target: $thread
  upto: $last_reply
  thread: $thread
  since: 0
  bot: robo
  name: nome$n
  file: $sent_file
  emoji: 🎉
  level: all
  interaction: $interaction
  query: $common_word

# The value of a key that is sent wherever a schema has it.
aims:
  channel: $everybody
  targets: [$thread]
  message: olá $n

# These run once, and their variables stay.
setup:
  - {ask: admission, with: {registration: open}}
  - {ask: bot, with: {name: robo}}
  - {ask: token, with: {bot: robo, new: segredo-$n}, keep: {bot: /token}}
  - {ask: invite, with: {user: robo}}
  - {ask: listen, by: $bot, with: {keep_position: true}}
  - {ask: command, with: {name: deploy}}
  - {ask: bot_settings, with: {assistant: true, home: true}}
  - {ask: bot_addresses}
  - {ask: handle, with: {handle: equipe}}
  - {ask: hook, with: {name: alertas, new: segredo-$n}, keep: {hook: /token}}
  - {ask: user_group, with: {id: &group scim-07070707070707070707070707070707, name: equipe}}
  - {ask: pin}
  - {ask: save}
  - {ask: lookup, keep: {thread_ts: /messages/0/timestamp as ts}}
  - {ask: message, with: {dst: robo}, keep: {question: /index}}
  - {ask: lookup, with: {targets: [$question]}, keep: {question_ts: /messages/0/timestamp as ts}}
  - {ask: channel, by: $bot, with: {channel: oficina}}
  - {ask: join, by: $bot, with: {channel: oficina}}
  - {ask: publish, with: {channel: oficina, files: [$file]}, keep: {file_message: /index}}
  - {ask: lookup, with: {targets: [$file_message]}, keep: {sent_file: /messages/0/files/0/id}}
  - {ask: "GET /scim/v2/Users?filter=externalId+eq+%22$last_person%22", keep: {scim_id: /Resources/0/id}}

# A variable that a round lacks is made by the recipe that keeps it.
recipes:
  - - ask: sso_login
      by: gateway
      with: {user: novo$n, issuer: bench, subject: novo$n, session_seconds: 3600}
      keep: {newcomer: /user, newcomer_session: /session}
    - {ask: join, by: $newcomer_session}
  - - {ask: login, by: gateway, with: {user: senha$n, password: $password}, keep: {holder: /user, holder_session: /session}}
  - - {ask: second_factor, by: $holder_session, keep: {secret: /secret, code: /secret as code}}
  - - ask: enable_second_factor
      by: $holder_session
      with: {secret: $secret, code: $code, password: $password}
      keep: {recovery_code: /recovery_codes/0}
  - - {ask: publish, keep: {message: /index}}
  - - {ask: publish, by: $someone_session, with: {reply_to: $thread}, keep: {reply: /index}}
  - - {ask: publish, by: $bot, keep: {bot_message: /index}}
  - - {ask: chat.postMessage, with: {channel: $everybody, text: olá}, keep: {bot_ts: /ts}}
  - - {ask: upload, with: {name: a.gif, size: 14}, keep: {upload: /file}}
  - - {ask: upload, with: {name: a.gif, size: 14}, keep: {file: /file}}
    - {ask: chunk, with: {file: $file, offset: 0, last: true, data: &picture "GIF89a\x02\0\x01\0\0\0\0;"}}
  - - {ask: upload, by: $bot, with: {name: a.txt, size: 3}, keep: {bot_file: /file}}
    - {ask: chunk, by: $bot, with: {file: $bot_file, offset: 0, last: true, data: abc}}
  - - {ask: schedule, with: {at: "2100-01-04T09:00:00Z"}, keep: {scheduled: /index}}
  - - {ask: hook, with: {name: gancho$n, new: segredo-$n}, keep: {token_id: /id}}
  - - {ask: invitation_link, with: {guest_of: [oficina]}, keep: {link: /invitation}}
  - - {ask: invitation_link}
    - {ask: invitations, keep: {link_id: /invitations/0/id}}
  - - {ask: features, keep: {earlier: /index}}
    - {ask: run_command, by: $someone_session, with: {name: deploy}, keep: {interaction: /index}}
    - {ask: bot_events, by: $bot, with: {since: $earlier, interactions_only: true}, keep: {interaction_micros: /events/0/timestamp as micros}}
  - - ask: views.open
      with: {trigger_id: $interaction.$interaction_micros.U0, view: &modal {type: modal, title: {type: plain_text, text: Obra}, blocks: []}}
      keep: {view: /view/id}
  - - {ask: chat.startStream, with: {channel: $everybody, thread_ts: $thread_ts, markdown_text: olá}, keep: {stream_ts: /ts}}
  - - {ask: POST /scim/v2/Users, with: {userName: lista$n@example.org}, keep: {listed_id: /id}}

samples:
  # Reading conversations.
  - {ask: messages}
  - {ask: messages, case: the long thread, with: {thread: $thread}}
  - {ask: messages, case: pinned, with: {pinned: true}}
  - {ask: messages, case: private, with: {channel: ~, with: $writer}}
  - {ask: messages_by_time}
  - {ask: messages_by_time, case: the long thread, with: {thread: $thread, forwards: true}}
  - {ask: message_at, with: {at: "2020-01-01T00:00:00Z"}}
  - {ask: sync}
  - {ask: sync, case: of a quiet person, by: $bot, with: {since: $file_message}}
  - {ask: own_messages}
  - {ask: own_messages, case: of a quiet person, by: $someone_session}
  - {ask: unread}
  - {ask: unread, case: of a quiet person, by: $someone_session}
  - {ask: activity}
  - {ask: activity, case: unread, with: {unread: true}}
  - {ask: search}
  - {ask: search, case: of one person, with: {query: "from:$last_person"}}
  - {ask: search, case: without most hits, with: {query: "$common_word -$common_word"}}
  - {ask: read, by: $someone_session}
  - {ask: receipt, with: {of: pedido}}

  # Reading people and channels.
  - {ask: find_people, with: {channel: ~}}
  - {ask: find_people, case: by name, with: {channel: ~, query: $last_person}}
  - {ask: find_people, case: members}
  - {ask: find_people, case: with a typo, with: {channel: ~, query: zzqx, similar: true}}
  - {ask: find_channels}
  - {ask: find_channels, case: by name, with: {query: oficina}}
  - {ask: accounts}
  - {ask: accounts, case: by address, with: {email: $last_person@example.org}}
  - {ask: presence, with: {users: [$writer]}}
  - {ask: describe, with: {users: [$writer], channels: [$everybody], email: $last_person@example.org}}
  - {ask: ids, with: {users: [$writer], channels: [$everybody]}}
  - {ask: directory_match, with: {user_name: $last_person@example.org, email: $last_person@example.org}}
  - {ask: departure, effect: looks at each channel of a person who is in all}
  - {ask: departure, case: of a quiet person, with: {person: $someone}}
  - {ask: audit, with: {channel: ~}}
  - {ask: audit, case: of one person, with: {channel: ~, person: $writer}}
  - {ask: second_factor}

  # Messages.
  - {ask: publish}
  - {ask: publish, case: a reply in the long thread, with: {reply_to: $thread}, rounds: 4}
  - {ask: publish, case: to all, with: {message: "@all olá $n"}}
  - {ask: edit}
  - {ask: delete, with: {target: $message}}
  - {ask: delete, case: a reply in the long thread, by: $someone_session, with: {target: $reply}, rounds: 2}
  - {ask: react, with: {remove: $odd}}
  - {ask: pin, with: {remove: $odd}, after: [{ask: pin}]}
  - {ask: follow, with: {remove: $odd}, after: [{ask: follow}]}
  - {ask: mark_unread, by: $someone_session}
  - {ask: mark_read, by: $someone_session, with: {target: $last_reply}}
  - {ask: mark_all_read, by: $someone_session}
  - ask: mention
    before: [{ask: publish, with: {channel: oficina, message: "@$someone"}, keep: {sent: /index}}, {ask: invite, with: {channel: oficina}}]
    with: {target: $sent}
  - {ask: schedule, by: $someone_session, with: {at: "2100-01-04T09:00:00Z"}}
  - {ask: unschedule, with: {target: $scheduled}}
  - {ask: repeat, with: {target: $scheduled, rule: {weekdays: [1], time: "09:00", time_zone: UTC}}}
  - ask: notify_anyway
    before: [{ask: message, with: {dst: $someone}, keep: {sent: /index}}]
    with: {target: $sent}
  - {ask: group, with: {users: [$writer, $someone]}}
  - ask: add_preview
    before: [{ask: publish, with: {message: "https://example.org/$n"}, keep: {sent: /index}}]
    with: {target: $sent, address: "https://example.org/$n", title: Obra}

  # Files.
  - {ask: upload, by: $someone_session}
  - {ask: chunk, with: {file: $upload, offset: 0, data: *picture}}
  - {ask: cancel_upload, with: {file: $upload}}
  - {ask: avatar, with: {file: $file}, effect: &told tells each channel of a person who is in all}
  - {ask: team_picture, with: {file: $file}}
  - {ask: add_emoji, with: {file: $file}}
  - {ask: remove_emoji, before: [{ask: add_emoji, with: {file: $file}}], with: {file: $file}}
  - {ask: detach, before: [{ask: publish, with: {files: [$file]}, keep: {sent: /index}}], with: {target: $sent, file: $file}}

  # Channels.
  - {ask: channel, by: $someone_session, with: {channel: sala$n}, rounds: 4}
  - {ask: join, by: $someone_session, before: [{ask: leave, by: $someone_session}]}
  - {ask: leave, by: $someone_session, undo: {ask: join, by: $someone_session}}
  - {ask: invite, with: {channel: $doomed}, before: [{ask: leave, by: $someone_session, with: {channel: $doomed}}]}
  - {ask: remove, undo: {ask: invite}}
  - {ask: subject, with: {subject: assunto $n}}
  - {ask: rename, with: {channel: $doomed, title: titulo$odd}}
  - {ask: archive, undo: {ask: unarchive}}
  - {ask: unarchive, undo: {ask: archive}, after: [{ask: unarchive}]}
  - {ask: transfer, undo: {ask: transfer, by: $someone_session, with: {user: $administrator}}}
  - {ask: default_channel, with: {remove: $odd}, after: [{ask: default_channel, with: {remove: true}}]}
  - {ask: announcements, with: {remove: $odd}, after: [{ask: announcements, with: {remove: true}}]}
  - {ask: retention, with: {days: 3650}}
  - {ask: handle, with: {channel: oficina, handle: grupo$n}, undo: {ask: handle, with: {channel: oficina, remove: true}}}
  - {ask: free_handle, before: [{ask: handle, with: {channel: oficina, handle: grupo$n}}], with: {handle: grupo$n}, rounds: 1}
  - {ask: delete_channel, case: an empty one, before: [{ask: channel, with: {channel: sala$n}}], with: {channel: sala$n}, rounds: 4}

  # Preferences.
  - {ask: profile, by: $someone_session, with: {display_name: Nome $n}}
  - {ask: pause, with: {seconds: 60}}
  - {ask: section, by: $someone_session, with: {name: Obras $n}}
  - {ask: arrange, with: {favourite: $odd}}
  - {ask: set_status, by: $someone_session, with: {text: ocupada $n}}
  - {ask: set_status, case: of a person in all channels, with: {text: ocupada $n}, effect: *told}
  - {ask: notify_default, by: $someone_session}
  - {ask: working_hours, with: {time_zone: UTC, days: [1], start: "09:00", end: "18:00"}}
  - {ask: time_zone, with: {time_zone: UTC}}
  - {ask: keywords, with: {keywords: [palavra$n]}}
  - {ask: allow_notify_anyway, with: {allowed: true}}
  - ask: subscribe
    by: $someone_session
    # The browser's keys are those in the example of RFC 8291.
    with: &browser
      endpoint: http://$outside/$n
      p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4
      auth: BTBZMqHH6r4Tts7J_aSIgg
      language: en
      page: http://localhost/
    undo: &unsubscribe {ask: unsubscribe, by: $someone_session, with: {endpoint: "http://$outside/$n"}}
  - ask: test_push
    by: $someone_session
    before: [{ask: subscribe, by: $someone_session, with: *browser}]
    undo: *unsubscribe
  - {ask: unsubscribe, with: {endpoint: "http://$outside/$n"}}

  # Logging in.
  - {ask: login}
  - {ask: login, case: a new name, by: gateway, with: {user: senha$n, password: $password}, rounds: 1}
  - {ask: password, by: $holder_session, with: {password: $password, new: outro segredo}, rounds: 1}
  - {ask: logout, by: $newcomer_session, rounds: 2}
  - {ask: end_device, by: $newcomer_session, with: {id: older}, rounds: 2}
  - {ask: enable_second_factor, by: $holder_session, with: {secret: $secret, code: $code, password: $password}, rounds: 1}
  - {ask: disable_second_factor, by: $holder_session, with: {code: $recovery_code}, rounds: 1}
  - {ask: require_second_factor, with: {remove: true}}
  - {ask: password_rules, with: {guarded: false}}
  - {ask: admission, with: {registration: open}}
  - {ask: sso_login, by: gateway, with: {user: $someone, issuer: bench, subject: $someone, session_seconds: 86400}}
  - {ask: sso_claims, by: gateway, with: {user: novo$n, identity: $identity, user_name: novo$n}, rounds: 2}
  - {ask: sso_email, by: gateway, with: {user: $newcomer, identity: $identity, email: novo$n@example.org}, rounds: 2}
  - {ask: sso_dismiss, by: gateway, with: {user: $someone, identity: $identity}}
  - ask: connect_login
    before: [&namesake {ask: sso_claims, by: gateway, with: {user: $holder, identity: $identity, user_name: novo$n}, refused: true}]
    with: &connection {identity: $identity, user: $holder}
    rounds: 1
  - {ask: dismiss_login, before: [*namesake], with: {identity: $identity}, rounds: 1}
  - {ask: drop_password, by: $holder_session, before: [*namesake, {ask: connect_login, with: *connection}], with: {password: $password}, rounds: 1}

  # Invitations and mail.
  - {ask: invitation_link}
  - {ask: revoke_invitation, with: {id: $link_id}}
  - {ask: accept_invitation, by: $newcomer_session, before: [{ask: guest, with: {user: $newcomer}}], with: {invitation: $link}, rounds: 2}
  - {ask: mail_invitation, with: {email: convite$n@example.org}, rounds: 2}
  - {ask: test_mail, with: {email: teste$n@example.org}, rounds: 1}
  - {ask: request_email, by: $holder_session, with: {email: senha$n@example.org, password: $password}, rounds: 1}
  - {ask: forgot_password, by: gateway, with: {account: $someone}}
  - {ask: mail_choices, with: {language: en}}
  - {ask: confirm_email, skip: &mail it needs the code in a mail}
  - {ask: stop_mail, skip: *mail}
  - {ask: setup, skip: &new only a chat without an administrator takes it}
  - {ask: setup_link, skip: *new}

  # Administration.
  - {ask: role, with: {admin: true}, undo: {ask: role, with: {admin: false}}}
  - {ask: email, with: {user: $someone, email: outro$n@example.org}}
  - {ask: display_name, with: {display_name: Nome $n}}
  - {ask: directory_entry, with: {user_name: $someone@example.org, external_id: $someone}}
  - {ask: directory_status, with: {state: active}}
  - {ask: team_name, with: {name: Obras $n}}
  - {ask: device_copies, with: {off: $odd}}
  - {ask: provision, rounds: 2}
  - {ask: guest, with: {user: $newcomer}, rounds: 2}
  - {ask: deactivate, with: {user: $newcomer}, rounds: 2}
  - {ask: reactivate, before: [{ask: deactivate, with: {user: $newcomer}}], with: {user: $newcomer}, rounds: 2}
  - {ask: end_sessions, with: {user: $newcomer}, rounds: 2}
  - {ask: forget, with: {user: $newcomer}, rounds: 2}
  - {ask: twin, with: {other: $writer, same: false}}
  - ask: keep_account
    before: [{ask: provision}, {ask: twin, with: {user: $newcomer, other: nome$n, same: true}}]
    with: {user: $newcomer, other: nome$n}
    rounds: 2

  # Bots.
  - {ask: bot, rounds: 2}
  - {ask: token, by: $someone_session, with: {new: segredo-$n}}
  - {ask: read_token, by: $someone_session, with: {new: segredo-$n}}
  - {ask: hook, with: {new: segredo-$n}, rounds: 2}
  - {ask: revoke_token, with: {id: $token_id}, rounds: 2}
  - {ask: command, with: {name: deploy, description: versão $n}}
  - {ask: run_command, by: $someone_session, with: {name: deploy}}
  - {ask: controls, by: $bot, with: &button {target: $bot_message, controls: '[{"action_id": "ok", "label": "Sim"}]'}}
  - {ask: press, by: $someone_session, before: [{ask: controls, by: $bot, with: *button}], with: {target: $bot_message, action_id: ok}}
  - {ask: interact, by: $someone_session, with: {kind: open_home, bot: robo}}
  - {ask: interaction_state, by: $someone_session}
  - {ask: acknowledge, by: $bot}
  - {ask: answer, by: $bot, with: {claim: true}}
  - {ask: show_ephemeral, by: $bot, with: {to: $someone}}
  - {ask: show_view, by: $bot, with: {action: publish, to: $someone, layout: "[]", source: "{}"}}
  - {ask: views, with: {with: robo}}
  - {ask: listen, by: $bot, with: {keep_position: true}}
  - {ask: heard, by: $bot}
  - {ask: bot_events, by: $bot}
  - {ask: bot_socket, by: $bot, with: {socket: 7}}
  - {ask: bot_settings, with: {assistant: true, home: true}}
  - {ask: join_stream, by: $bot, with: {target: $bot_message, writer: $n}}
  - {ask: sync_stream, by: $bot, before: [{ask: join_stream, by: $bot, with: {target: $bot_message, writer: $n}}], with: {target: $bot_message}}
  - {ask: message_sources, by: $bot}
  - {ask: show_status, by: $bot, with: {text: pensa}}
  - {ask: show_prompts, by: $bot, with: {with: $administrator, prompts: &prompts [{title: Resumo, message: Resuma o canal.}]}}
  - {ask: thread_title, by: $bot, with: {target: $question, title: título $n}}
  - {ask: thread_context, with: {target: $question}}

  # Calls, and the services of operators and gateways.
  - {ask: join_call, skip: &calls it needs LiveKit}
  - {ask: leave_call, skip: *calls}
  - {ask: status, by: operator}
  - {ask: export, by: operator}
  - {ask: save_markers, by: operator}
  - {ask: takeout, by: operator, with: {channel: ~}}
  - {ask: import, by: importer, with: {record: {service: publish, user: antiga, channel: oficina, message: olá $n}}}
  - {ask: restore, by: importer, with: {reserve: antiga$n}, rounds: 2}
  - {ask: accept_clock, by: operator}
  - {ask: retire_archive, skip: &archive it needs an archive; --only-archive measures those}

  # Slack's methods.
  - {ask: chat.postMessage, with: &post {channel: $everybody, text: olá $n}}
  - {ask: chat.meMessage, with: *post}
  - {ask: chat.update, with: {channel: $everybody, ts: $bot_ts, text: outro}}
  - {ask: chat.delete, with: {channel: $everybody, ts: $bot_ts}}
  - {ask: chat.getPermalink, with: {channel: $everybody, message_ts: $thread_ts}}
  - {ask: chat.postEphemeral, with: {channel: $everybody, user: $someone, text: olá}}
  - {ask: chat.scheduleMessage, with: &later {channel: $everybody, text: olá, post_at: $tomorrow}}
  - ask: chat.deleteScheduledMessage
    before: [{ask: chat.scheduleMessage, with: *later, keep: {id: /scheduled_message_id}}]
    with: {channel: $everybody, scheduled_message_id: $id}
  - {ask: chat.startStream, with: {channel: $everybody, thread_ts: $thread_ts, markdown_text: olá}, rounds: 1}
  - {ask: chat.appendStream, with: &piece {channel: $everybody, ts: $stream_ts, markdown_text: mais}, rounds: 1}
  - {ask: chat.stopStream, with: *piece, rounds: 1}
  - {ask: reactions.add, with: &reaction {channel: $everybody, timestamp: $thread_ts, name: tada}, undo: {ask: reactions.remove, with: *reaction}}
  - {ask: reactions.remove, before: [{ask: reactions.add, with: *reaction}], with: *reaction, rounds: 1}
  - {ask: reactions.get, with: {channel: $everybody, timestamp: $thread_ts}}
  - {ask: pins.add, with: &item {channel: $everybody, timestamp: $bot_ts}, undo: {ask: pins.remove, with: *item}}
  - {ask: pins.remove, before: [{ask: pins.add, with: *item}], with: *item}
  - {ask: pins.list, with: &everybody {channel: $everybody}}
  - {ask: files.getUploadURLExternal, with: {filename: a.txt, length: 3}, rounds: 2}
  - {ask: files.completeUploadExternal, with: {channel_id: $everybody, files: [{id: $bot_file}]}}
  - {ask: files.info, before: [{ask: publish, by: $bot, with: {files: [$bot_file]}}], with: {file: $bot_file}}
  - {ask: files.delete, with: {file: $bot_file}}
  - {ask: conversations.list, with: {limit: 20}}
  - {ask: conversations.list, case: all kinds, by: xoxb-$admin, with: {limit: 20, types: "public_channel,private_channel,mpim,im"}}
  - {ask: conversations.info, with: *everybody}
  - {ask: conversations.members, with: *everybody}
  - {ask: conversations.history, with: *everybody}
  - {ask: conversations.replies, with: {channel: $everybody, ts: $thread_ts, limit: 100}}
  - {ask: conversations.open, with: {users: $someone}}
  - {ask: conversations.mark, with: {channel: $everybody, ts: $thread_ts}}
  - {ask: conversations.join, with: *everybody}
  - {ask: conversations.leave, with: *everybody, undo: {ask: conversations.join, with: *everybody}}
  - {ask: conversations.create, with: {name: sala$n}, rounds: 2}
  - {ask: conversations.rename, by: xoxb-$admin, with: {channel: $doomed, name: titulo$odd}}
  - {ask: conversations.setTopic, by: xoxb-$admin, with: {channel: $everybody, topic: assunto $n}}
  - {ask: conversations.setPurpose, by: xoxb-$admin, with: {channel: $everybody, purpose: assunto $n}}
  - {ask: conversations.archive, by: xoxb-$admin, with: *everybody, undo: {ask: unarchive}}
  - {ask: conversations.unarchive, by: xoxb-$admin, before: [{ask: archive}], with: *everybody, rounds: 1}
  - {ask: conversations.invite, before: [{ask: leave, by: $someone_session}], with: {channel: $everybody, users: $someone}}
  - {ask: conversations.kick, by: xoxb-$admin, with: {channel: $everybody, user: $someone}, undo: {ask: invite}}
  - {ask: users.list, with: {limit: 100}}
  - {ask: users.list, case: everybody, rounds: 1}
  - {ask: users.conversations}
  - {ask: users.conversations, case: of another person, with: {user: $someone, limit: 20}}
  - {ask: users.info, with: {user: $someone}}
  - {ask: users.lookupByEmail, with: {email: $administrator@example.org}, before: [{ask: email, with: {user: $administrator, email: $administrator@example.org}}]}
  - {ask: users.setPresence, with: {presence: auto}}
  - {ask: usergroups.list}
  - {ask: usergroups.list, case: with counts, with: {include_count: true}, rounds: 1}
  - {ask: usergroups.users.list, with: {usergroup: equipe}, rounds: 1}
  - ask: usergroups.users.update
    before: [{ask: handle, by: $bot, with: {channel: oficina, handle: plantao}}]
    with: {usergroup: plantao, users: $someone}
  - {ask: bots.info, with: {bot: robo}}
  - {ask: search.messages, with: {query: $common_word}}
  - {ask: assistant.threads.setStatus, with: {channel_id: $everybody, thread_ts: $thread_ts, status: pensa}}
  - {ask: agents.sessions.setStatus, with: {channel_id: $everybody, thread_ts: $thread_ts, status: processing}}
  - {ask: assistant.threads.setSuggestedPrompts, with: {channel_id: "@$administrator", prompts: *prompts}}
  - {ask: assistant.threads.setTitle, with: &title {channel_id: "@$administrator", thread_ts: $question_ts, title: título $n}}
  - {ask: agents.sessions.rename, with: *title}
  - {ask: views.open, with: {trigger_id: $interaction.$interaction_micros.U0, view: *modal}}
  - {ask: views.push, skip: it needs a press within an open modal}
  - {ask: views.update, with: {view_id: $view, view: *modal}}
  - {ask: views.publish, with: {user_id: $someone, view: {type: home, blocks: []}}}

  # The gateway's other routes.
  - {ask: POST /hooks/$hook, with: {text: olá $n}}
  - {ask: POST /hooks/$hook, case: a change of an alert, with: {key: disco, state: firing, text: olá $n}}
  - {ask: report, skip: "only a webhook's address sends it"}
  - {ask: hook_settings, with: {id: $token_id}}
  - {ask: profile_field, with: {field: title, value: Cargo $n}}
  - {ask: user_group, with: {id: *group, name: equipe $n}}
  - {ask: user_groups}
  - ask: group_member
    with: {channel: ~, group: *group}
    undo: {ask: group_member, with: {channel: ~, group: *group, remove: true}}
  - {ask: group_members, with: {channel: ~, group: *group}}
  - {ask: tie, with: {source: sso, group: sre}, undo: {ask: tie, with: {source: sso, group: sre, remove: true}}}
  - {ask: ties, with: {source: sso, group: sre}}
  - {ask: sso_groups, by: gateway, with: {user: $someone, identity: $identity, groups: [grupo$n]}}
  - {ask: declare, by: operator}
  - {ask: inspect_team, by: operator}
  - {ask: GET /api/v1/files/$sent_file}
  - {ask: GET /api/v1/own_data, case: of a quiet person, by: $someone_session, rounds: 1}
  - {ask: POST /api/v1/messages, with: *everybody}
  - {ask: POST /mcp, with: {jsonrpc: "2.0", id: 1, method: tools/call, params: {name: directory, arguments: {}}}}
  - {ask: "GET /scim/v2/Users?count=100"}
  - {ask: "GET /scim/v2/Users?filter=externalId+eq+%22$last_person%22"}
  - {ask: GET /scim/v2/Users/$scim_id}
  - {ask: PATCH /scim/v2/Users/$scim_id, with: {Operations: [{op: replace, path: displayName, value: Nome $n}]}}
  - {ask: POST /scim/v2/Users, with: {userName: lista$n@example.org}, rounds: 2}
  - {ask: DELETE /scim/v2/Users/$listed_id, rounds: 2}

  # The commands of `papo`. One that is missing here is an error, because it cannot be run blindly.
  - {ask: papo status}
  - {ask: papo people}
  - {ask: papo invite}
  - {ask: papo invitations}
  - {ask: papo role $someone member}
  - {ask: papo deactivate $newcomer, rounds: 1}
  - {ask: papo reactivate $newcomer, before: [{ask: deactivate, with: {user: $newcomer}}], rounds: 1}
  - {ask: papo doubles}
  - {ask: papo apply, skip: its cost follows the file}
  - {ask: papo make-public sala$n --yes, before: [{ask: channel, with: {channel: sala$n, private: true}}]}
  - {ask: papo retention}
  - {ask: papo audit --limit 20}
  - {ask: papo audit --user $writer}
  - {ask: papo passwords}
  - {ask: papo second-factor waive}
  - {ask: papo logins}
  - {ask: papo logout $newcomer --yes, rounds: 1}
  - {ask: papo review $writer}
  - {ask: papo hook $everybody gancho$n}
  - {ask: papo bot robo$n}
  - {ask: papo token robo}
  - {ask: papo tokens}
  - {ask: papo revoke $token_id}
  - {ask: papo archives}
  - {ask: papo promote}
  - {ask: papo upgrade}
  - {ask: papo clock accept}
  - {ask: papo members}
  - {ask: papo files}
  - {ask: "papo health http://127.0.0.1:$probes/readyz"}
  - {ask: papo files check, effect: reads the whole log}
  - {ask: papo backup $folder/backups-$n}
  - {ask: papo export $folder/export-$n}
  - {ask: papo export --format slack $folder/slack-$n}
  - {ask: papo export --format html --channel oficina $folder/html-$n}
  - {ask: papo import, skip: --only-import and --only-moving-in measure it at two sizes}
  - {ask: papo archive, skip: *archive}
  - {ask: papo restore, skip: *archive}
  - {ask: papo setup, skip: *new}
  - {ask: papo disk, skip: it needs a stopped servidor}
  - {ask: papo cliente, skip: it needs a terminal}
  - {ask: papo local, skip: &service it runs until it is stopped}
  - {ask: papo servidor, skip: *service}
  - {ask: papo broker, skip: *service}
  - {ask: papo proxy, skip: *service}
  - {ask: papo referencia, skip: *service}
  - {ask: papo gateway, skip: *service}
  - {ask: papo relay, skip: *service}
  - {ask: papo archive-key, skip: &alone it asks no chat}
  - {ask: papo keys, skip: *alone}
  - {ask: papo call-config, skip: *alone}
  - {ask: papo completions, skip: *alone}
  - {ask: papo help, skip: *alone}
  - {ask: papo bench, skip: *alone}

  # What destroys the large things, in this order.
  - {ask: mark_all_read, case: in all channels, once: true, effect: marks each conversation}
  - {ask: delete_messages, case: of a quiet person, with: {user: $last_person}, once: true}
  - {ask: delete_messages, with: {user: $writer}, once: true, effect: erases a quarter of all messages}
  - {ask: deactivate, case: of a person in all channels, with: {user: $writer}, once: true, effect: changes each channel}
  - {ask: forget, case: of a person in all channels, with: {user: $leaver}, once: true, effect: changes each channel}
  - {ask: make_public, by: operator, with: {channel: $doomed}, once: true}
  - {ask: delete_channel, with: {channel: $doomed}, once: true, effect: erases a quarter of all messages}
  - {ask: delete, case: the first message of the long thread, once: true, effect: erases each reaction}
