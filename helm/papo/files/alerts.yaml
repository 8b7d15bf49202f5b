# Papo's alerts. docs/troubleshooting.md says what to do about each, and testing/e2e/chart/alerts/ tests when they fire.
# Practise only in a test chat, because drills destroy data (docs/drills.md).
#
# The chart puts the release's namespace, its full name and the address of the folder docs/ where %NAMESPACE%, %FULLNAME% and
# %RUNBOOKS% stand. Without the chart, replace them by hand. Everything is selected by `namespace` and `pod`, which PodMonitors,
# ServiceMonitors and most other ways of collecting give to each sample.
groups:
  - name: papo.promises
    rules:
      # To practise, run the drill `control-broken`, which loses messages and may also raise PapoRivalCoordinators.
      - alert: PapoPromiseBroken
        expr: sum(increase(papo_cliente_automatico_violations_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-cliente-automatico-.+"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: A bot found a promise of the chat broken
          description: "Bots found {{ $value | printf \"%.0f\" }} broken promises in the last 15 minutes. Messages may be lost, doubled or out of order."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papopromisebroken"
      - alert: PapoRivalCoordinators
        expr: sum(increase(papo_servidor_rivals_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: Two servidores claimed the same epoch
          description: This cannot happen while no disk forgets a vote. A disk was set back, or lies about what it has written.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paporivalcoordinators"

  - name: papo.availability
    rules:
      # To practise, cordon the nodes, and run the drill `majority-kill`.
      - alert: PapoNoCoordinator
        expr: (sum(papo_servidor_role{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+",role="coordinator"}) or vector(0)) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Nobody coordinates the chat
          description: No servidor says that it coordinates. Nothing can be written; history may still be read.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paponocoordinator"
      # To practise, run the drill `majority-kill`.
      - alert: PapoRequestsFail
        expr: |-
          sum(rate(papo_broker_requests_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-broker-.+",outcome=~"unavailable|unknown"}[2m]))
            / sum(rate(papo_broker_requests_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-broker-.+"}[2m]))
            > 0.01
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Requests of clients fail
          description: "{{ $value | humanizePercentage }} of all requests found no servidor that could carry them out in time."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paporequestsfail"
      # To practise, run the drill `bad-rollout` with `--duration 3m`.
      - alert: PapoNoServidorToSpare
        expr: |-
          sum(papo_servidor_serving{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"})
            <= floor(max(papo_servidor_members{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) / 2) + 1
          and max(papo_servidor_members{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: One more servidor lost, and nothing can be written
          description: "Only {{ $value | printf \"%.0f\" }} servidores serve: just the majority that every write needs."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoservidortospare"
      # To practise, scale deploy/papo-broker to 0.
      - alert: PapoNoBroker
        expr: absent(papo_broker_open_requests{namespace="%NAMESPACE%",pod=~"%FULLNAME%-broker-.+"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: There is no broker
          description: No broker tells its numbers. Clients cannot ask for anything.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paponobroker"
      # To practise, scale deploy/papo-proxy to 0.
      - alert: PapoNoProxy
        expr: absent(papo_proxy_subscribers{namespace="%NAMESPACE%",pod=~"%FULLNAME%-proxy-.+"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: There is no proxy
          description: No proxy tells its numbers. Messages are kept, but nobody is shown any until clients ask for what they missed.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoproxy"
      # To practise, scale deploy/papo-referencia to 0.
      - alert: PapoNoReferencia
        expr: absent(papo_referencia_live_servidores{namespace="%NAMESPACE%",pod=~"%FULLNAME%-referencia-.+"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: There is no referencia
          description: The chat goes on without it. A servidor that is new gets no rank until it is back.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paponoreferencia"
      # To practise, run the drill `process-kill` three times.
      - alert: PapoProcessRestarts
        expr: max by (pod) (changes(process_start_time_seconds{namespace="%NAMESPACE%",pod=~"%FULLNAME%-(servidor|broker|proxy|referencia|archive)-.+"}[15m])) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} starts again and again"
          description: "It was started {{ $value | printf \"%.0f\" }} times in the last 15 minutes."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papoprocessrestarts"

  - name: papo.replication
    rules:
      # To practise, run the drill `disk-loss` in a chat with a long history.
      - alert: PapoServidorLearns
        expr: max by (pod) (papo_servidor_role{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+",role="learner"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} runs, and does not vote"
          description: For ten minutes it has been catching up with a new disk, or it was never admitted, or was dismissed and still runs. A learner helps nobody survive a failure.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorlearns"
      # To practise, run the drill `partition` with `--duration 2m`.
      - alert: PapoServidorCutOff
        expr: |-
          papo_servidor_peer_alive{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"} == 0
            and on (peer) label_replace(papo_servidor_members{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}, "peer", "$1", "pod", "(.+)")
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} does not hear {{ $labels.peer }}, which runs"
          description: Both run and tell their numbers, but the network between them does not let them through.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorcutoff"
      # To practise, run the drill `partition` with `--duration 2m`, at a hundred messages a second.
      - alert: PapoServidorBehind
        expr: |-
          scalar(max(papo_servidor_log_commit_index{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}))
            - max by (pod) (papo_servidor_log_applied_index{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} is behind"
          description: "It has yet to apply {{ $value | printf \"%.0f\" }} entries that are committed."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paposervidorbehind"
      # To practise, run the drill `freeze` five times.
      - alert: PapoCoordinatorChanges
        expr: sum(increase(papo_servidor_elections_won_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: Leadership changes often
          description: "It changed hands {{ $value | printf \"%.0f\" }} times in the last 15 minutes. Each time clients wait for up to a second."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papocoordinatorchanges"

  - name: papo.load
    rules:
      # To practise, repeat the drill `freeze` with `--duration 3s`.
      - alert: PapoRequestsSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(papo_broker_request_duration_seconds_bucket{namespace="%NAMESPACE%",pod=~"%FULLNAME%-broker-.+"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Requests take long
          description: "One request in a hundred takes more than {{ $value | humanizeDuration }}."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paporequestsslow"
      # To practise, scale deploy/papo-cliente-automatico up.
      - alert: PapoBrokerOverloaded
        expr: sum by (pod) (rate(papo_broker_requests_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-broker-.+",outcome=~"overloaded|too_fast"}[5m])) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} turns clients away"
          description: "It refuses {{ $value | printf \"%.1f\" }} requests a second because there are too many."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papobrokeroverloaded"

  - name: papo.disk
    rules:
      # To practise, run the drill `disk-full`, with a `--max-fill` of at least the free MiB.
      - alert: PapoDiskFull
        expr: |-
          max by (pod) (papo_servidor_disk_full{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) == 1
            or max by (pod) (papo_servidor_disk_reserve{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.pod }} is full"
          description: At most its reserve is left. What was acknowledged is safe. If a majority is full, nothing can be added until something is deleted.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfull"
      # To practise, run the drill `disk-full` with `--duration 6m`.
      - alert: PapoDiskFillsUp
        expr: |-
          max by (pod) (
            papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
              / (papo_servidor_disk_free_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"} + papo_servidor_disk_used_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"})
          ) < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.pod }} is nearly full"
          description: "Only {{ $value | humanizePercentage }} is left. The log is never shortened: it is the history."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfillsup"
      # Files leave a quarter of a small disk to messages, so uploads are refused long before PapoDiskFillsUp fires.
      # To practise, send a file, and set files.messageReserve to the size of the disks.
      - alert: PapoFilesFillUp
        expr: |-
          min(papo_servidor_file_room_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) / (
            min(papo_servidor_file_room_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"})
              + max(papo_servidor_file_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+",place="disks"})
          ) < 0.15
            unless max(papo_servidor_file_bytes{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+",place="bucket"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: There is little room for files
          description: "Only {{ $value | humanizePercentage }} of the room for files is left. Without room, uploads are refused and messages go on."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papofilesfillup"
      # To practise, send a small file, and remove the newest file under /data/files at all servidores at once.
      - alert: PapoFilesDamaged
        expr: |-
          max(
            papo_servidor_lost_files{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
              + papo_servidor_unmended_files{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
              + papo_servidor_unerased_chunks{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
          ) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Files are lost, or cannot be repaired or erased
          description: "`papo files lost` says which files and servidores are affected. Messages and other files go on."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papofilesdamaged"
      # To practise, overwrite a letter of one message in /data/log.db at all servidores at once, and run `papo files check`.
      - alert: PapoLogDamaged
        expr: |-
          max(
            papo_servidor_lost_entries{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
              + papo_servidor_lost_texts{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
              + papo_servidor_unmended_entries{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}
          ) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Entries or texts of the log are lost, or cannot be repaired
          description: "`papo status` names them, and the way out. Empty no disk, because it may have the last copies of other entries."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papologdamaged"
      # The same limit as that of the note `disk_failing` of `papo status`.
      - alert: PapoDiskFailing
        expr: max by (pod) (papo_servidor_log_damage_occasions{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) >= 3
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.pod }} keeps failing"
          description: "Its log was found damaged {{ $value }} times in the last 30 days. Replace the disk."
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskfailing"
      # To practise, run the drill `disk-full`, or slow a disk with Chaos Mesh.
      - alert: PapoDiskStuck
        expr: sum by (pod) (increase(papo_servidor_resignations_total{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+",reason="disk"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} gave up leadership because of its disk"
          description: Its disk was full, or did not finish a write in time.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papodiskstuck"

  - name: papo.restore
    rules:
      - alert: PapoRehearsal
        expr: max(papo_servidor_rehearsal{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The restored chat is still a rehearsal
          description: It sends no pushes, mail or scheduled messages, and does not continue its archive. If it replaces the original, run `papo promote`.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#paporehearsal"
      # It is not in the group below, because the chat also misses an archiver that the chart no longer runs.
      # To practise, scale deploy/papo-archive to 0.
      - alert: PapoArchivePlaceFails
        expr: max(papo_servidor_archive_places_failing{namespace="%NAMESPACE%",pod=~"%FULLNAME%-servidor-.+"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A destination of the archive has no archiver, or is not whole
          description: A restore from there would lack messages, or fail. `papo status` names the destination and the cause.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchiveplacefails"

  # Only with archive.enabled. The chart puts archive.verifyEvery in place of the 86400 seconds.
  - name: papo.archive
    rules:
      # To practise, scale deploy/papo-archive to 0.
      - alert: PapoArchiveBehind
        expr: absent(papo_archive_behind_seconds{namespace="%NAMESPACE%",pod=~"%FULLNAME%-archive-.+"} < 30)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The archive is behind, or no archiver runs
          description: If all disks were lost now, the newest messages could not be restored.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchivebehind"
      # It looks back, so that it also fires for an archiver that dies in every verification.
      - alert: PapoArchiveNotVerified
        expr: |-
          time() - max(max_over_time(papo_archive_verified_timestamp_seconds{namespace="%NAMESPACE%",pod=~"%FULLNAME%-archive-.+"}[1h])) > 86400
            unless max(papo_archive_waiting{namespace="%NAMESPACE%",pod=~"%FULLNAME%-archive-.+"}) == 1
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: The archive has not been verified
          description: A verification is three hours overdue, so the archive may be damaged.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papoarchivenotverified"

  # Only with backup.enabled. The chart puts backup.maxAgeHours in place of the 26. The metrics are those of kube-state-metrics.
  - name: papo.backup
    rules:
      # To practise, set backup.maxAgeHours=1 in the daytime.
      - alert: PapoBackupOld
        expr: |-
          time() - (
            max(kube_cronjob_status_last_successful_time{namespace="%NAMESPACE%",cronjob="%FULLNAME%-backup"})
              or max(kube_cronjob_created{namespace="%NAMESPACE%",cronjob="%FULLNAME%-backup"})
              or vector(0)
          ) > 26 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: There is no recent backup
          description: The last verified backup is too old, there has never been one, or kube-state-metrics does not report on the CronJob.
          runbook_url: "%RUNBOOKS%/troubleshooting.md#papobackupold"
