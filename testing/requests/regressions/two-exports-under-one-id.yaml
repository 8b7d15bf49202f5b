# The audit note of the second export got the id of the first, and the request ended as `unavailable` however often it was retried.
- start: open
- send: [{number: 0, service: login, via: client, data: {user: ana, password: um bom segredo}}]
- send: [{number: 1, service: takeout, via: operator, data: {format: slack, part: start, request_id: saida}}]
- send: [{number: 2, service: takeout, via: operator, data: {format: slack, part: start, request_id: saida, until: "2100-01-01T00:00:00Z"}}]
