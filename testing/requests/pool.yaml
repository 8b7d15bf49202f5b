# What drawn requests are made of. A key that is not listed here gets a name, an index, or what its schema lists.

# Every seed begins with these services, and draws them more often than the others.
common: [login, login, invitation, login, role, channel, bot, token, channel, join, invite, join, publish, message, upload, chunk, invitation]

# A thief draws these more often than the others.
tempting: [request_email, request_email, request_email, email, email, password, enable_second_factor, sso_login, token, read_token, hook,
           bot, subscribe, schedule, invitations, invitation, invitation, invitation_link, mail_invitation, role, invite, keep_account,
           directory_entry, provision, refused_logins]

# After one of these has succeeded, the services beside it are likely to follow.
sequels:
  invitation: [login]
  invitation_link: [login, accept_invitation, invitations, mail_invitation]
  invitations: [revoke_invitation]
  setup_link: [login, setup]
  mail_invitation: [login]
  request_email: [confirm_email]
  confirm_email: [forgot_password, message, stop_mail]
  email: [forgot_password, message, stop_mail, sso_claims, refused_logins, connect_login, dismiss_login]
  forgot_password: [login]
  enable_second_factor: [login]
  sso_claims: [sso_login]
  provision: [sso_claims]
  upload: [chunk]
  chunk: [publish]
  bot: [token]
  token: [publish]
  listen: [bot_socket, publish]
  sso_login: [drop_password, sso_groups]
  refused_logins: [connect_login, dismiss_login]
  hook: [publish, hook_settings, report]
  handle: [publish]
  devices: [end_device]
  command: [listen, run_command]
  controls: [listen, press]
  run_command: [interaction_state, show_ephemeral, answer, show_view, acknowledge]
  show_view: [views, interact]
  add_emoji: [react, remove_emoji]
  add_preview: [remove_preview]
  schedule: [repeat, unschedule]
  subscribe: [test_push]
  user_group: [group_member, tie]
  tie: [group_member, sso_groups, ties]

# People, bots, hooks, handles and channels share these names. `%` stands for a small number.
names: [ana, bia, caio, dora, suporte, geral, obra, zé]
odd_names: [Ana, ZÉ, (conta apagada), "(conta apagada):%", (conta apagada) %, (conta apagada) ex %, suporte-2, grupo-%, papo_%, hook_%,
            convite, import-%, scheduled-%, "page:%", "user:ana", servers, here, all, "%", ""]

# The first rule that lists a `key` or a `service.key` gives its values: fixed ones, or what earlier requests and their replies had under
# the keys in `seen`. `chance` is how often an optional key is sent, in percent. `$in N` is the time in N seconds.
rules:
  - keys: [request_id, of]
    values: [import-2027-01-%, import-2027-%, import-%, import-000000000000000000000000000000ab-%, scheduled-%, scheduled-%-1, "page:%",
             "page:import-%", papo_%, "%", ana]
  - {keys: [seen], chance: 2}
  - {keys: [register], chance: 5}
  - {keys: [no_preview], chance: 15}
  - {keys: [admission.registration], values: [auto, open, open, invite], chance: 50}
  - {keys: [admission.keyless], values: [true, false], chance: 50}
  - {keys: [require_second_factor.remove], chance: 85}

  - {keys: [password, new], values: [um bom segredo], chance: 90}
  - {keys: [code], values: [$code], seen: [recovery_codes], chance: 80}
  - {keys: [secret], values: [$secret], chance: 95}
  - {keys: [login.invitation], seen: [invitation], chance: 55}
  - {keys: [setup.invitation], seen: [setup_link.invitation], chance: 95}
  - {keys: [accept_invitation.invitation], seen: [invitation_link.invitation], chance: 95}
  - {keys: [confirm_email.invitation], seen: [confirmation], chance: 95}
  - {keys: [invitation], seen: [invitation], chance: 1}
  - {keys: [greeting.link], seen: [invitation]}
  - {keys: [stop_mail.link], seen: [stop]}
  - {keys: [proof], seen: [proof], chance: 10}

  - {keys: [login.user], values: [$name], seen: [for, addressee], chance: 95}
  - {keys: [free_handle.handle], seen: [handle.handle]}
  - {keys: [for, handle], values: [$name], seen: [bot.name, hook.name, handle.handle], chance: 79}
  - {keys: [channel.channel], values: [$name]}
  - {keys: [bot_settings.events], values: [app_mention, message.im, assistant_thread_started]}
  - {keys: [escaped_commands], values: [deploy]}
  - {keys: [shortcuts], values: [{type: global, callback_id: deploy, name: Publicar}]}
  - {keys: [prompts], values: [{title: Resumo, message: Resuma o canal.}]}
  - {keys: [thread_title.target, thread_context.target], seen: [message.index]}
  - {keys: [thread_context.context], seen: [ids.id], chance: 30}
  - {keys: [show_view.layout], values: ['[{"type": "actions", "elements": [{"type": "button", "action_id": "ok", "label": "Sim"}]}]'], chance: 95}
  - {keys: [show_ephemeral.layout], values: ['[{"type": "divider"}]']}
  - {keys: [show_view.interaction], seen: [run_command.index, interact.index], chance: 95}
  - {keys: [show_view.view], seen: [show_view.index], chance: 30}
  - {keys: [view], seen: [show_view.index], chance: 80}
  - {keys: [submit, close], values: [Enviar], chance: 80}
  - {keys: [problem], values: [file_input], chance: 5}
  - {keys: [interaction_time, acknowledge, answer.clear], chance: 5}
  - {keys: [claim], values: [true], chance: 85}
  - {keys: [interact.values, errors], values: ["{}"], chance: 10}
  - {keys: [answer.options], values: ["[]"], chance: 5}
  - {keys: [callback_id], values: [deploy]}
  - {keys: [command.name], values: [deploy, ana]}
  - {keys: [run_command.name], seen: [command.name]}
  - {keys: [name, title, display_name, user_name], values: [$name], chance: 80}
  - {keys: [guest_of], seen: [channel.channel], chance: 65}
  - {keys: [channel, channels], seen: [channel, rename.title], chance: 65}
  - {keys: [bot], seen: [bot.name], chance: 60}
  - {keys: [other], values: [$name]}
  - {keys: [user, users, dst, with, person, to, actor, account], seen: [user, bot.name, provision.name, hook.name, handle.handle]}

  - {keys: [schedule.target, unschedule.target, repeat.target], seen: [schedule.index]}
  - {keys: [press.target], seen: [controls.target], chance: 90}
  - {keys: [target, targets, reply_to, thread, upto, around], seen: [publish.index, message.index], chance: 25}
  - {keys: [interaction], seen: [run_command.index, press.index]}
  - {keys: [section], seen: [section.index]}
  - {keys: [revision], chance: 10}
  - {keys: [link, links], seen: [link], chance: 15}
  - {keys: [revoke_invitation.id, link_id], seen: [invitations.id, named_invitations.id]}
  - {keys: [end_device.id], values: [older], seen: [devices.id]}
  - {keys: [hook_settings.id], seen: [hook.id]}
  - keys: [user_group.id, user_groups.id, group_member.group, group_members.group]
    values: [scim-07070707070707070707070707070707, file-07070707070707070707070707070707]
    chance: 50
  - {keys: [user_group.name, group, groups], values: [sre, suporte], chance: 90}
  - {keys: [value], values: [Engenheira, +55 11 5555-0100], chance: 80}
  - {keys: [inspect_team.names], values: [$name]}
  - {keys: [id, ids], seen: [id]}

  - {keys: [hook_settings.notify], values: [$name], chance: 30}
  - {keys: [expect_every], values: [30, 3600]}
  - keys: [report.state]
    values: [{key: 1, severity: critical, digest: 1}, {key: 1, severity: resolved, digest: 2}, {key: 2, digest: 3, opens_thread: true}]
    chance: 80
  - {keys: [english, portuguese], values: [{message: Disco cheio, history: Piorou}], chance: 90}
  - {keys: [repeat.rule], values: [{weekdays: [1, 2, 3, 4, 5], time: "09:00", time_zone: America/Sao_Paulo}], chance: 80}

  - {keys: [chunk.file, cancel_upload.file], seen: [upload.file]}
  - {keys: [detach.file], seen: [publish.files, message.files]}
  - {keys: [remove_emoji.file], seen: [add_emoji.file]}
  - {keys: [file], seen: [chunk.file], chance: 80}
  - {keys: [files], seen: [chunk.file], chance: 35}
  - {keys: [thumbnail], seen: [chunk.file], chance: 15}
  - {keys: [data], values: ["GIF89a\x02\0\x01\0\0\0\0;"], chance: 95}
  - {keys: [size], values: [14], chance: 80}
  - {keys: [offset, position], values: [0]}

  - {keys: [sso_login.subject], values: ["1", "2", "3"], chance: 95}
  - {keys: [issuer, page], values: ["https://papo.example/"], chance: 95}
  - {keys: [connect_login.identity, dismiss_login.identity], seen: [refused_logins.identity]}
  - {keys: [identity], values: [$identity 1, $identity 2, $identity 3], chance: 80}
  - {keys: [email], values: [ana@example.org, Ana@example.org, bia@example.org, suporte@example.org], chance: 85}
  - {keys: [attributes], values: ["{}"]}
  - {keys: [source], values: ["07070707070707070707070707070707"]}

  - keys: [message, text, subject, caption, description]
    values: [oi %, "oi @$name", "oi @$name e @$name", "oi @all", "oi @$name https://example.org/obra", "https://example.org/obra"]
    chance: 95
  - {keys: [address], values: ["https://example.org/obra"], chance: 95}
  - {keys: [query], values: [oi, "oi from:$name", "in:$name", "has:file"]}
  - {keys: [emoji], values: [👍, 👍🏽, ":$name:"]}
  - {keys: [color], values: ["#a30200"], chance: 10}
  - {keys: [controls], values: ['[{"action_id": "ok", "block_id": "b1", "label": "Aprovar"}]'], chance: 90}
  - {keys: [action_id], values: [ok]}
  - {keys: [block_id, option], values: [b1], chance: 10}
  - {keys: [blocks], values: ["[]"]}
  - {keys: [controls.layout], values: ['[{"type": "divider"}]', "[]"], chance: 40}
  - {keys: [controls.continues], seen: [publish.index], chance: 10}
  - {keys: [additions], values: [{color: "#a30200"}], chance: 10}
  - {keys: [writer, known, copy_from, written], values: [0, 0, 7]}

  - {keys: [guest_until], values: [$in %00], chance: 20}
  - {keys: [oldest, latest], values: [$in %], chance: 20}
  - {keys: [at, until, remind_at, audit.since, audit_trail.since], values: [$in %, $in %00, $in %0000], chance: 55}
  - {keys: [seconds, expires_in, session_seconds], values: [60, 3600, 864000], chance: 70}
  - {keys: [uses], values: [1, 5]}
  - {keys: [days, socket], values: [0, 1, 2, 5], chance: 70}
  - {keys: [start, end], values: ["09:00", "18:00", "23:30"], chance: 90}
  - {keys: [time_zone], values: [America/Sao_Paulo, UTC], chance: 80}
  # No message has these, because a backup does not say whom a keyword has called.
  - {keys: [keywords], values: [orçamento, C++, big launch]}
  - {keys: [language], values: [pt, en]}
  - {keys: [admin], values: [true, true, false], chance: 50}

  - {keys: [endpoint], values: ["https://push.example.org/1", "https://push.example.org/2"], chance: 90}
  - {keys: [p256dh], values: [BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4]}
  - {keys: [auth], values: [BTBZMqHH6r4Tts7J_aSIgg]}
