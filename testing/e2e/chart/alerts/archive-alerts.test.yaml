# As alerts.test.yaml, in longer steps: these tests span more than a day.
rule_files: [../../../../helm/papo/files/alerts.yaml]
evaluation_interval: 15m
tests:
  - interval: 30m
    name: an archiver that is mostly down verifies after one hour, and again after thirty
    input_series:
      - {series: 'papo_archive_verified_timestamp_seconds{namespace="%NAMESPACE%",pod="%FULLNAME%-archive-a-b"}', values: '0 0 3600x57 108000x2'}
    alert_rule_test:
      - {eval_time: 27h, alertname: PapoArchiveNotVerified, exp_alerts: []}
      - {eval_time: 29h, alertname: PapoArchiveNotVerified, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "The archive has not been verified", description: "A verification is three hours overdue, so the archive may be damaged.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchivenotverified"}}]}
      - {eval_time: 30h, alertname: PapoArchiveNotVerified, exp_alerts: []}
  - interval: 4m
    name: a rehearsal of 28 hours has only its own alert
    input_series:
      - {series: 'papo_servidor_rehearsal{namespace="%NAMESPACE%",pod="%FULLNAME%-servidor-0"}', values: '1x420 0x5'}
      - {series: 'papo_archive_waiting{namespace="%NAMESPACE%",pod="%FULLNAME%-archive-a-b"}', values: '1x420 0x5'}
      - {series: 'papo_archive_verified_timestamp_seconds{namespace="%NAMESPACE%",pod="%FULLNAME%-archive-a-b"}', values: '0x425'}
    alert_rule_test:
      - {eval_time: 10m, alertname: PapoRehearsal, exp_alerts: []}
      - {eval_time: 20m, alertname: PapoRehearsal, exp_alerts: [{exp_labels: {severity: warning}, exp_annotations: {summary: "The restored chat is still a rehearsal", description: "It sends no pushes, mail or scheduled messages, and does not continue its archive. If it replaces the original, run `papo promote`.", runbook_url: "%RUNBOOKS%/troubleshooting.md#paporehearsal"}}]}
      - {eval_time: 28h, alertname: PapoArchiveNotVerified, exp_alerts: []}
      - {eval_time: 28h15m, alertname: PapoRehearsal, exp_alerts: []}
