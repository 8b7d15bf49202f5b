# When alerts fire, and when not: promtool test rules testing/e2e/chart/alerts/alerts.test.yaml (testing/e2e/chart/run does that, too)
rule_files: [../../../../helm/papo/files/alerts.yaml]
evaluation_interval: 15s
tests:
  - interval: 15s
    name: all is well
    input_series:
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",role="coordinator"}', values: '1x40'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1",role="coordinator"}', values: '0x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '1x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '3x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '3x40'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",peer="%FULLNAME%-servidor-1"}', values: '1x40'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",peer="%FULLNAME%-servidor-2"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PapoNoCoordinator, exp_alerts: []}
      - {eval_time: 5m, alertname: PapoNoServidorToSpare, exp_alerts: []}
      - {eval_time: 5m, alertname: PapoServidorCutOff, exp_alerts: []}
  - interval: 15s
    name: two of three and one cut off, nobody coordinates, requests fail
    input_series:
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",role="coordinator"}', values: '0x40'}
      - {series: 'papo_servidor_role{namespace="other",pod="%FULLNAME%-servidor-0",role="coordinator"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '3x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '3x40'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",peer="%FULLNAME%-servidor-1"}', values: '0x40'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="unavailable"}', values: '0+10x40'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="answered"}', values: '0+90x40'}
      - {series: 'papo_servidor_disk_full{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x40'}
      - {series: 'papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x40'}
      - {series: 'papo_servidor_disk_used_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '9x40'}
      - {series: 'papo_servidor_log_commit_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '5000x40'}
      - {series: 'papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '100x40'}
      - {series: 'papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '5000x40'}
      - {series: 'process_start_time_seconds{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1 2 3 4 4x40'}
    alert_rule_test:
      - {eval_time: 6m, alertname: PapoNoCoordinator, exp_alerts: [{exp_labels: {severity: critical}, exp_annotations: {summary: Nobody coordinates the chat, description: "No servidor says that it coordinates. Nothing can be written; history may still be read.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponocoordinator"}}]}
      - {eval_time: 6m, alertname: PapoNoServidorToSpare, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "One more servidor lost, and nothing can be written", description: "Only 2 servidores serve: just the majority that every write needs.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoservidortospare"}}]}
      - {eval_time: 6m, alertname: PapoServidorCutOff, exp_alerts: [{exp_labels: {severity: warning, namespace: "%NAMESPACE%", pod: "%FULLNAME%-servidor-0", peer: "%FULLNAME%-servidor-1"}, exp_annotations: {summary: "%FULLNAME%-servidor-0 does not hear %FULLNAME%-servidor-1, which runs", description: "Both run and tell their numbers, but the network between them does not let them through.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorcutoff"}}]}
      - {eval_time: 6m, alertname: PapoRequestsFail, exp_alerts: [{exp_labels: {severity: critical}, exp_annotations: {summary: Requests of clients fail, description: "10% of all requests found no servidor that could carry them out in time.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paporequestsfail"}}]}
      - {eval_time: 6m, alertname: PapoDiskFull, exp_alerts: [{exp_labels: {severity: critical, pod: "%FULLNAME%-servidor-0"}, exp_annotations: {summary: The disk of %FULLNAME%-servidor-0 is full, description: "At most its reserve is left. What was acknowledged is safe. If a majority is full, nothing can be added until something is deleted.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfull"}}]}
      - {eval_time: 6m, alertname: PapoDiskFillsUp, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-0"}, exp_annotations: {summary: The disk of %FULLNAME%-servidor-0 is nearly full, description: "Only 10% is left. The log is never shortened: it is the history.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfillsup"}}]}
      - {eval_time: 6m, alertname: PapoServidorBehind, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-1"}, exp_annotations: {summary: "%FULLNAME%-servidor-1 is behind", description: "It has yet to apply 4900 entries that are committed.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorbehind"}}]}
      - {eval_time: 6m, alertname: PapoProcessRestarts, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-1"}, exp_annotations: {summary: "%FULLNAME%-servidor-1 starts again and again", description: "It was started 3 times in the last 15 minutes.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papoprocessrestarts"}}]}
      - {eval_time: 6m, alertname: PapoNoProxy, exp_alerts: [{exp_labels: {severity: critical, namespace: "%NAMESPACE%"}, exp_annotations: {summary: There is no proxy, description: "No proxy tells its numbers. Messages are kept, but nobody is shown any until clients ask for what they missed.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoproxy"}}]}
      - {eval_time: 6m, alertname: PapoNoBroker, exp_alerts: [{exp_labels: {severity: critical, namespace: "%NAMESPACE%"}, exp_annotations: {summary: There is no broker, description: "No broker tells its numbers. Clients cannot ask for anything.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponobroker"}}]}
  - interval: 15s
    name: five of which one and then two do not serve
    input_series:
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-3"}', values: '5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-4"}', values: '5x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '1x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-3"}', values: '1x12 0x28'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-4"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 3m, alertname: PapoNoServidorToSpare, exp_alerts: []}
      - {eval_time: 9m, alertname: PapoNoServidorToSpare, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "One more servidor lost, and nothing can be written", description: "Only 3 servidores serve: just the majority that every write needs.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoservidortospare"}}]}
  - interval: 15s
    name: three become four and five, and one more runs that nobody admitted
    input_series:
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '3x4 4x4 5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '3x4 4x4 5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '3x4 4x4 5x40'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-3"}', values: '3x4 4x4 5x40'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x48'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x48'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '1x48'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-3"}', values: '0x4 1x44'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-4",role="learner"}', values: '1x60'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PapoNoServidorToSpare, exp_alerts: []}
      - {eval_time: 10m, alertname: PapoNoServidorToSpare, exp_alerts: []}
      - {eval_time: 9m, alertname: PapoServidorLearns, exp_alerts: []}
      - {eval_time: 11m, alertname: PapoServidorLearns, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-4"}, exp_annotations: {summary: "%FULLNAME%-servidor-4 runs, and does not vote", description: "For ten minutes it has been catching up with a new disk, or it was never admitted, or was dismissed and still runs. A learner helps nobody survive a failure.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorlearns"}}]}
  - interval: 15s
    name: a whole install at work, with every number just below what is told of
    input_series:
      - {series: 'papo_cliente_automatico_violations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-cliente-automatico-a-b"}', values: '3x84'}
      - {series: 'papo_servidor_rivals_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '2x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",role="coordinator"}', values: '1x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",role="learner"}', values: '0x84'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x84'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '3x84'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",peer="%FULLNAME%-servidor-1"}', values: '1x84'}
      - {series: 'papo_servidor_log_commit_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '5000x84'}
      - {series: 'papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '5000x84'}
      - {series: 'papo_servidor_disk_full{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x84'}
      - {series: 'papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '15x84'}
      - {series: 'papo_servidor_disk_used_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '85x84'}
      - {series: 'papo_servidor_rivals_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '2x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1",role="coordinator"}', values: '0x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1",role="learner"}', values: '0x84'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x84'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '3x84'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1",peer="%FULLNAME%-servidor-2"}', values: '1x84'}
      - {series: 'papo_servidor_log_commit_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '5000x84'}
      - {series: 'papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '5000x84'}
      - {series: 'papo_servidor_disk_full{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '0x84'}
      - {series: 'papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '15x84'}
      - {series: 'papo_servidor_disk_used_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '85x84'}
      - {series: 'papo_servidor_rivals_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '2x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2",role="coordinator"}', values: '0x84'}
      - {series: 'papo_servidor_role{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2",role="learner"}', values: '0x84'}
      - {series: 'papo_servidor_serving{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '1x84'}
      - {series: 'papo_servidor_members{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '3x84'}
      - {series: 'papo_servidor_peer_alive{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2",peer="%FULLNAME%-servidor-0"}', values: '1x84'}
      - {series: 'papo_servidor_log_commit_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '5000x84'}
      - {series: 'papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '4000x84'}
      - {series: 'papo_servidor_disk_full{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '0x84'}
      - {series: 'papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '15x84'}
      - {series: 'papo_servidor_disk_used_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-2"}', values: '85x84'}
      - {series: 'papo_servidor_elections_won_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x40 1 2 3x42'}
      - {series: 'papo_servidor_elections_won_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '0x40 1x44'}
      - {series: 'papo_servidor_resignations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",reason="disk"}', values: '5x84'}
      - {series: 'papo_servidor_resignations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",reason="no_majority"}', values: '0x40 1x44'}
      - {series: 'papo_broker_open_requests{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b"}', values: '7x84'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="answered"}', values: '0+199x84'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="unavailable"}', values: '0+1x84'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="overloaded"}', values: '9x84'}
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="0.5"}', values: '0+180x84'}
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="1"}', values: '0+199x84'}
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="+Inf"}', values: '0+200x84'}
      - {series: 'papo_proxy_subscribers{namespace="%NAMESPACE%",pod="%FULLNAME%-proxy-a-b"}', values: '0x84'}
      - {series: 'papo_referencia_live_servidores{namespace="%NAMESPACE%",pod="%FULLNAME%-referencia-a-b"}', values: '3x84'}
      - {series: 'process_start_time_seconds{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '1x40 2 3x43'}
    alert_rule_test:
      - {eval_time: 20m, alertname: PapoPromiseBroken, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoRivalCoordinators, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoNoCoordinator, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoRequestsFail, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoNoServidorToSpare, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoNoBroker, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoNoProxy, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoNoReferencia, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoProcessRestarts, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoServidorLearns, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoServidorCutOff, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoServidorBehind, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoCoordinatorChanges, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoRequestsSlow, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoBrokerOverloaded, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoDiskFull, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoDiskFillsUp, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoDiskStuck, exp_alerts: []}
  - interval: 15s
    name: a promise is broken, two coordinators claim one epoch, and leadership changes often until a disk gives up
    input_series:
      - {series: 'papo_cliente_automatico_violations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-cliente-automatico-a-b"}', values: '0x20 2x40'}
      - {series: 'papo_servidor_rivals_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x20 1x40'}
      - {series: 'papo_servidor_elections_won_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x20 1 2 3x38'}
      - {series: 'papo_servidor_elections_won_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '0x20 1 2x39'}
      - {series: 'papo_servidor_resignations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",reason="disk"}', values: '0x20 1x40'}
      - {series: 'papo_servidor_resignations_total{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1",reason="no_majority"}', values: '0x20 1x40'}
    alert_rule_test:
      - {eval_time: 10m, alertname: PapoPromiseBroken, exp_alerts: [{exp_labels: {severity: critical}, exp_annotations: {summary: "A bot found a promise of the chat broken", description: "Bots found 2 broken promises in the last 15 minutes. Messages may be lost, doubled or out of order.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papopromisebroken"}}]}
      - {eval_time: 10m, alertname: PapoRivalCoordinators, exp_alerts: [{exp_labels: {severity: critical}, exp_annotations: {summary: "Two servidores claimed the same epoch", description: "This cannot happen while no disk forgets a vote. A disk was set back, or lies about what it has written.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paporivalcoordinators"}}]}
      - {eval_time: 10m, alertname: PapoCoordinatorChanges, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "Leadership changes often", description: "It changed hands 5 times in the last 15 minutes. Each time clients wait for up to a second.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papocoordinatorchanges"}}]}
      - {eval_time: 10m, alertname: PapoDiskStuck, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-0"}, exp_annotations: {summary: "%FULLNAME%-servidor-0 gave up leadership because of its disk", description: "Its disk was full, or did not finish a write in time.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskstuck"}}]}
  - interval: 15s
    name: brokers are slow and turn clients away, and the referencia is gone
    input_series:
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="1"}', values: '0+90x60'}
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="2"}', values: '0+100x60'}
      - {series: 'papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",le="+Inf"}', values: '0+100x60'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="overloaded"}', values: '0+15x60'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-a-b",outcome="too_fast"}', values: '0+15x60'}
      - {series: 'papo_broker_requests_total{namespace="%NAMESPACE%",pod="%FULLNAME%-broker-c-d",outcome="answered"}', values: '0+99x60'}
    alert_rule_test:
      - {eval_time: 4m, alertname: PapoRequestsSlow, exp_alerts: []}
      - {eval_time: 12m, alertname: PapoRequestsSlow, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "Requests take long", description: "One request in a hundred takes more than 1.9s.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paporequestsslow"}}]}
      - {eval_time: 12m, alertname: PapoBrokerOverloaded, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-broker-a-b"}, exp_annotations: {summary: "%FULLNAME%-broker-a-b turns clients away", description: "It refuses 2.0 requests a second because there are too many.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papobrokeroverloaded"}}]}
      - {eval_time: 4m, alertname: PapoNoReferencia, exp_alerts: []}
      - {eval_time: 6m, alertname: PapoNoReferencia, exp_alerts: [{exp_labels: {severity: warning, namespace: "%NAMESPACE%"}, exp_annotations: {summary: "There is no referencia", description: "The chat goes on without it. A servidor that is new gets no rank until it is back.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoreferencia"}}]}
  - interval: 1m
    name: files fill one disk, and then go to a bucket
    input_series:
      - {series: 'papo_servidor_file_room_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '500x10 100x50'}
      - {series: 'papo_servidor_file_room_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '900x60'}
      - {series: 'papo_servidor_file_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",place="disks"}', values: '500x10 900x50'}
      - {series: 'papo_servidor_file_bytes{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0",place="bucket"}', values: '0x40 7x20'}
    alert_rule_test:
      - {eval_time: 20m, alertname: PapoFilesFillUp, exp_alerts: []}
      - {eval_time: 30m, alertname: PapoFilesFillUp, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "There is little room for files", description: "Only 10% of the room for files is left. Without room, uploads are refused and messages go on.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papofilesfillup"}}]}
      - {eval_time: 45m, alertname: PapoFilesFillUp, exp_alerts: []}
  - interval: 1m
    name: a copy waits for a restart, and later a file is lost until it is deleted
    input_series:
      - {series: 'papo_servidor_unmended_files{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x3 0x30'}
      - {series: 'papo_servidor_lost_files{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x9 1x10 0x10'}
      - {series: 'papo_servidor_unerased_chunks{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 3m, alertname: PapoFilesDamaged, exp_alerts: []}
      - {eval_time: 18m, alertname: PapoFilesDamaged, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "Files are lost, or cannot be repaired or erased", description: "`papo files lost` says which files and servidores are affected. Messages and other files go on.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papofilesdamaged"}}]}
      - {eval_time: 25m, alertname: PapoFilesDamaged, exp_alerts: []}
  - interval: 1m
    name: a repair waits for a restart, and later a text is lost, an entry is lost, and one stays unrepaired
    input_series:
      - {series: 'papo_servidor_unmended_entries{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x3 0x45 1x9'}
      - {series: 'papo_servidor_lost_texts{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x9 1x9 0x40'}
      - {series: 'papo_servidor_lost_entries{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0x29 1x9 0x20'}
    alert_rule_test:
      - {eval_time: 3m, alertname: PapoLogDamaged, exp_alerts: []}
      - {eval_time: 18m, alertname: PapoLogDamaged, exp_alerts: &log-damaged [{exp_labels: {severity: critical}, exp_annotations: {summary: "Entries or texts of the log are lost, or cannot be repaired", description: "`papo status` names them, and the way out. Empty no disk, because it may have the last copies of other entries.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papologdamaged"}}]}
      - {eval_time: 25m, alertname: PapoLogDamaged, exp_alerts: []}
      - {eval_time: 38m, alertname: PapoLogDamaged, exp_alerts: *log-damaged}
      - {eval_time: 58m, alertname: PapoLogDamaged, exp_alerts: *log-damaged}
  - interval: 1m
    name: two disks are damaged twice, and one of them a third time until it is replaced
    input_series:
      - {series: 'papo_servidor_log_damage_occasions{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '2x30'}
      - {series: 'papo_servidor_log_damage_occasions{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '2x9 3x9 0x10'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PapoDiskFailing, exp_alerts: []}
      - {eval_time: 15m, alertname: PapoDiskFailing, exp_alerts: [{exp_labels: {severity: warning, pod: "%FULLNAME%-servidor-1"}, exp_annotations: {summary: "The disk of %FULLNAME%-servidor-1 keeps failing", description: "Its log was found damaged 3 times in the last 30 days. Replace the disk.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfailing"}}]}
      - {eval_time: 25m, alertname: PapoDiskFailing, exp_alerts: []}
  - interval: 1m
    name: a short outage, a long one, and then the archiver is gone while that of another chat runs
    input_series:
      - {series: 'papo_archive_behind_seconds{namespace="%NAMESPACE%",pod="%FULLNAME%-archive-a-b"}', values: '1x4 50 1x3 60+60x4 1x4 stale'}
      - {series: 'papo_archive_behind_seconds{namespace="other",pod="%FULLNAME%-archive-a-b"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 5m, alertname: PapoArchiveBehind, exp_alerts: []}
      - {eval_time: 13m, alertname: PapoArchiveBehind, exp_alerts: &archive-behind [{exp_labels: {severity: critical}, exp_annotations: {summary: "The archive is behind, or no archiver runs", description: "If all disks were lost now, the newest messages could not be restored.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchivebehind"}}]}
      - {eval_time: 16m, alertname: PapoArchiveBehind, exp_alerts: []}
      - {eval_time: 23m, alertname: PapoArchiveBehind, exp_alerts: *archive-behind}
  - interval: 1m
    name: an archiver restarts, and later stays away under two coordinators until its place is retired
    input_series:
      - {series: 'papo_servidor_archive_places_failing{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '0 1 1 0 1x2 0x9'}
      - {series: 'papo_servidor_archive_places_failing{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-1"}', values: '0x6 1x4 0x4'}
    alert_rule_test:
      - {eval_time: 2m, alertname: PapoArchivePlaceFails, exp_alerts: []}
      - {eval_time: 10m, alertname: PapoArchivePlaceFails, exp_alerts: [{exp_labels: {severity: critical}, exp_annotations: {summary: "A destination of the archive has no archiver, or is not whole", description: "A restore from there would lack messages, or fail. `papo status` names the destination and the cause.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchiveplacefails"}}]}
      - {eval_time: 13m, alertname: PapoArchivePlaceFails, exp_alerts: []}
