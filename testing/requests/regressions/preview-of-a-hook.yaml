# After the lookup of its message, the hook's token was taken for a session that had ended, and the request began again.
- start: open
- send: [{number: 0, service: login, via: client, data: {user: ana, password: um bom segredo}}]
- send: [{number: 1, service: channel, via: client, data: {session: $0/session, channel: geral}}]
- send: [{number: 2, service: hook, via: client, data: {session: $0/session, channel: geral, name: obra}}]
- send: [{number: 3, service: publish, via: gateway, data: {session: $2/token, channel: geral, message: "https://example.org/obra"}}]
- send: [{number: 4, service: add_preview, via: gateway, data: {session: $2/token, target: $3/index, address: "https://example.org/obra", title: Obra}}]
