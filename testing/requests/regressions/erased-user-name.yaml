# An erased `user_name` was exported like an absent one, so no directory managed the restored account.
- start: open
- send: [{number: 0, service: login, via: client, data: {user: ana, password: um bom segredo}}]
- send: [{number: 1, service: directory_entry, via: operator, data: {request_id: a, user: ana, user_name: a.lima}}]
- send: [{number: 2, service: directory_entry, via: operator, data: {request_id: b, user: ana}}]
- backup
