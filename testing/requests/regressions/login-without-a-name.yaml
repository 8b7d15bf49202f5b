# The invitation registered an account without a name, and the backup counted as damaged.
- start: invite
- send: [{number: 0, service: invitation, via: operator, data: {}}]
- send: [{number: 1, service: login, via: client, data: {session: anything, invitation: $0/invitation, password: um bom segredo}}]
- send: [{number: 2, service: invitation, via: operator, data: {for: ana}}]
- backup
