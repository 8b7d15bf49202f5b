# As alerts.test.yaml, in longer steps: these tests span more than a day.
rule_files: [../../../../helm/papo/files/alerts.yaml]
evaluation_interval: 15m
tests:
  - interval: 5m
    name: a backup succeeds in the third hour, and the next in the thirty-first
    input_series:
      - {series: 'kube_cronjob_created{namespace="%NAMESPACE%",cronjob="%FULLNAME%-backup"}', values: '0x400'}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="%NAMESPACE%",cronjob="%FULLNAME%-backup"}', values: '_x36 10800x335 111600x30'}
    alert_rule_test:
      - {eval_time: 28h, alertname: PapoBackupOld, exp_alerts: []}
      - {eval_time: 30h, alertname: PapoBackupOld, exp_alerts: &backup-old [{exp_labels: {severity: warning}, exp_annotations: {summary: "There is no recent backup", description: "The last verified backup is too old, there has never been one, or kube-state-metrics does not report on the CronJob.", runbook_url: "%RUNBOOKS%/troubleshooting.md#papobackupold"}}]}
      - {eval_time: 32h, alertname: PapoBackupOld, exp_alerts: []}
  - interval: 5m
    name: backups are switched on in the second hour, and none ever succeeds
    input_series:
      - {series: 'kube_cronjob_created{namespace="%NAMESPACE%",cronjob="%FULLNAME%-backup"}', values: '_x24 7200x400'}
    alert_rule_test:
      - {eval_time: 27h, alertname: PapoBackupOld, exp_alerts: []}
      - {eval_time: 29h, alertname: PapoBackupOld, exp_alerts: *backup-old}
  - interval: 5m
    name: nobody reports on backups
    alert_rule_test:
      - {eval_time: 27h, alertname: PapoBackupOld, exp_alerts: *backup-old}
