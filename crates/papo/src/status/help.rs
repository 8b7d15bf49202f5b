//! The end of `papo status --help`. `testing/web/health.test.mjs` compares its lists with the code and the web app.

pub(super) const REFERENCE: &str = "\
Keys of --json:
  healthy          Whether there is a coordinator, and every servidor answered
  needs_operator   The problems, each with `kind` and `text`. Those that follow from another are
                   left out. With `papo local`, `cause` quotes the error that ended a process
  notes            The notes, each with `kind` and `text`
  problems         This command's failed requests, refused keys, and releases that are too old
  coordinator      Its name, or empty. See also `coordinator_since` and `epoch`
  servidores       Each one's `name`, `answered`, `role`, `applied`, `digest`, `peers` and more
  gateways         The names of the gateways that report
  archives         The archive's destinations, each with its name in `place`, and its `flaw`
  archive          The report of the worst destination
  rehearsal        Whether the chat is a restored copy. `restored` says up to when
  cluster_version  The version in force. `supported_version` and `release` are the newest running

Kinds of problems, which fail --check:
  no_key           This command has no operator's key. In cron, give it --data or --keys
  wrong_key        This command's key is refused, so it can judge nothing else
  folder_gone      A servidor's folder was moved or deleted. Stop nothing before you export
  set_aside        A servidor's data was set aside, and there is no coordinator to copy from
  entries_lost     No servidor has some entries of the log. `entries` has the first 20
  entries_unmended A servidor cannot repair some entries of its log so far
  waits_for_entry  A servidor neither votes nor serves until another gives it a damaged entry
  vote_lost        Damage has cost a servidor its vote, and there is no coordinator to give it back
  no_answer        No servidor answers
  no_coordinator   No servidor coordinates, so nothing can be written
  no_broker        No servidor has heard a broker for two seconds
  no_proxy         No gateway hears a proxy, so messages arrive late
  no_gateway       No gateway reports
  gateway_cut_off  One gateway hears no proxy, although another does
  gateway_stuck    The web server of a gateway hangs
  missing          A servidor does not answer
  not_ready        A servidor does not vote, does not serve, or is far behind
  cut_off          A servidor does not hear another one, which runs
  keys_refused     Other services refuse a servidor's keys
  diverged         Two servidores belong to different chats, or differ at the same entry
  disk_full        A servidor's disk is full
  disk_reserve     A servidor's disk has only the reserve for logging in and deleting
  disk_fills_up    The chat has taken 85% of the room that it can get on a disk
  texts_lost       No servidor has the texts of some entries. `entries` has the first 20
  files_lost       Some files have no good copy. `files` has the ids of the first 20
  files_unmended   A servidor cannot repair its copies of some files
  files_given_up   A servidor keeps losing its copies of some files
  files_unerased   A servidor cannot remove deleted files
  clock_ahead      New messages are dated over a minute in the future
  rehearsal        The chat was restored, and is not promoted
  mail             The mail server takes no mails
  calls            The last three polls of LiveKit failed. Only a test call finds a closed port
  archive          A destination of the archive has a flaw

Flaws of a destination of the archive:
  unheard          No running servidor has heard of its archiver
  silent           Its archiver has not reported for 10 seconds
  failing          Its archiver reports a problem
  behind           It has been incomplete for 30 seconds, or ever since its archiver started
  shared_name      Several archivers use its name. Stop all but one, or use --place-name
  not_remembered   The chat already has 32 other destinations
  unverified       Its archiver has just started, and has not read it back yet

Kinds of notes, which pass --check:
  clock_waits      After a pause or a jump of the clock, due work waits ten minutes, up to `until`
  erasing_waits    After a jump of over four days, erasing by age waits a day
  disk_failing     A servidor's log was found damaged three times in 30 days. Replace its disk
  log_mending      A servidor is repairing entries of its log
  log_damaged      A servidor's log was found damaged in the last 30 days. It has repaired `count`
  gateway_silent   One gateway is silent while others serve. A new one, or ten minutes, ends this
  bugs             A servidor has survived a bug since it started
  unprotected      The chat has no archive. Check backup files with `papo backup --check-age`

A fault of a gateway or a proxy shows after ten seconds. One working broker and one working proxy
are enough to pass. Without a gateway, the proxies are not checked. To run without one, set
gateway.replicas=0 in the chart, or PAPO_EXPECT_GATEWAY=false with Compose.

docs/troubleshooting.md has the repairs.";
