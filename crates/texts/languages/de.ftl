### Papo auf Deutsch. Ein Sprachmodell hat diese Texte übersetzt, und kein Mensch hat sie geprüft. Die Kommentare stehen in en.ftl.

language-name = Deutsch

others = { $n } weitere
quoted = „{ $text }“
close = Schließen
cancel = Abbrechen
save = Speichern
retry = Erneut versuchen
loading = Wird geladen…
online = Online
linkNotFound = Diese Nachricht wurde gelöscht oder steht in einer Unterhaltung, die du nicht sehen kannst.
missed =
    { $n ->
        [one] 1 neue Nachricht, während du weg warst
       *[other] { $n } neue Nachrichten, während du weg warst
    }
restored = Der Chat wurde aus einem Backup wiederhergestellt. Die neuesten Nachrichten können fehlen.
rateLimited =
    { $seconds ->
        [0] Zu viele Versuche. Warte kurz und versuche es erneut.
        [one] Zu viele Versuche. Warte 1 Sekunde und versuche es erneut.
       *[other] Zu viele Versuche. Warte { $seconds } Sekunden und versuche es erneut.
    }
badRequest = Das nimmt der Chat nicht an. Prüfe deine Eingabe.

team-deletedAccount = (gelöschtes Konto)
team-muted = Stummgeschaltet
team-joined =
    { $names ->
        [one] { LIST($names) } ist beigetreten
       *[other] { LIST($names) } sind beigetreten
    }
team-home-greeting = Willkommen, { $name }
team-home-join = Tritt einem Kanal bei oder schreibe jemandem aus dem Team.
team-home-channelStep =
    .title = Erstelle einen ersten Kanal
    .text = Alle, die später kommen, können dort anfangen.
team-home-invitationStep =
    .title = Lade dein Team ein
    .text = Ein Link reicht für alle.
team-home-firstChannel = allgemein
team-home-channels = Kanäle dieses Chats
team-home-people = Wer hier ist
team-profile-title = Profil
team-profile-displayName = Anzeigename
team-profile-hint = Andere sehen ihn statt „{ $user }“. Zum Anmelden bleibt dein Name gleich.
team-profile-rules = Ein Anzeigename hat höchstens 64 Zeichen und keinen Doppelpunkt.
team-profile-saved = Gespeichert. Andere sehen dich als „{ $name }“.
team-profile-offer = Andere sehen dich als „{ $user }“.
team-profile-choose = Anzeigenamen wählen
team-profile-decline = Namen behalten
team-channels-title = Alle Kanäle
team-channels-none = Es gibt noch keinen Kanal.
team-channels-empty =
    .title = Noch keine Kanäle
    .text = Erstelle einen für jedes Projekt oder Thema.
team-channels-noneHere = Einen solchen Kanal gibt es nicht.
team-channels-needsName = Gib dem Kanal einen Namen.
team-channels-join = Beitreten
team-channels-joinNamed = #{ $name } beitreten
team-channels-default = Standardkanal
team-channels-defaultHint = Neue Mitglieder treten ihm automatisch bei.
team-announcements-title = Ankündigungen
team-announcements-explain = In einem Kanal für Ankündigungen können nur bestimmte Personen posten, anheften und das Thema ändern. Alle können reagieren und in Threads antworten.
team-announcements-only = Nur für Ankündigungen
team-announcements-onlyHint = Die Personen, die den Kanal verwalten, und seine Webhooks können immer posten.
team-announcements-posters = Wer außerdem posten darf
team-announcements-note = Dieser Kanal ist für Ankündigungen. Alle können reagieren und in Threads antworten.
team-announcements-who = Hier posten nur { LIST($names, "die Personen, die den Kanal verwalten") }.
team-announcements-restricted = { $name } hat festgelegt, wer hier Ankündigungen posten darf
team-announcements-opened = { $name } hat allen erlaubt, hier zu posten
team-abandoned-title = Verwaiste private Kanäle und Gruppen
team-abandoned-hint = Darin ist keine aktive Person mehr. Du kannst sie nicht lesen, aber löschen.
team-abandoned-deleteNamed = #{ $name } löschen
team-abandoned-deleteText = Die Nachrichten und Dateien werden gelöscht, auch für Mitglieder, die du reaktivierst. Das lässt sich nicht rückgängig machen.
team-people-title = Alle Personen
team-people-none = Ein solches Konto gibt es nicht.
team-people-admin = Admin
team-people-adminMark = Admin
team-people-removed = deaktiviert
team-people-manage = { $name } verwalten
team-manage-appoint = Zum Admin machen
team-manage-appointTitle = { $name } zum Admin machen?
team-manage-appointText = Admins laden Personen ein und deaktivieren sie, setzen neue Passwörter, löschen Konten und ernennen weitere Admins.
team-manage-appointed = { $name } ist jetzt Admin.
team-manage-dismiss = Adminrechte entziehen
team-manage-dismissTitle = { $name } die Adminrechte entziehen?
team-manage-dismissText = Das Konto bleibt. Die damit erstellten Einladungslinks werden ungültig.
team-manage-dismissSelf = Du kannst dich nicht selbst wieder ernennen. Die von dir erstellten Einladungslinks werden ungültig.
team-manage-dismissed = { $name } ist nicht mehr Admin.
team-manage-byOperator = Diesen Admin hat der Betreiber der Server ernannt. Du kannst die Rechte nicht entziehen.
team-manage-dismissFirst = Um das Konto eines Admins zu löschen oder ein neues Passwort zu setzen, entziehe zuerst die Adminrechte.
team-manage-editProfile = Profil bearbeiten
team-manage-reset = Link für ein neues Passwort
team-manage-review = Zuletzt vergebene Zugänge prüfen
team-manage-endSessions = Alle Sitzungen beenden
team-manage-resetFactor = Zweiten Faktor zurücksetzen
team-manage-readmit = Reaktivieren
team-manage-mailInvitation = Per E-Mail einladen
team-manage-claim = Link für die erste Anmeldung
team-manage-makeGuest = Zum Gast machen
team-manage-guestUntil = Enddatum ändern
team-manage-makeMember = Zum Mitglied machen
team-manage-email = E-Mail-Adresse ändern
team-manage-link = Persönlicher Link
team-manage-linkText = Sende diesen Link nur an { $name }. Wer ihn öffnet, wählt ein neues Passwort für das Konto und beendet damit dessen Sitzungen und Tokens. Er funktioniert einmal, innerhalb von 7 Tagen.
team-manage-remove = Deaktivieren
team-manage-cleanUp = Nach Spam aufräumen
team-manage-deleteMessages = Alle Nachrichten löschen
team-manage-delete = Konto löschen
team-manage-deleteTitle = Konto von { $name } löschen?
team-manage-deleteText = Der Name wird gelöscht und ist dann für alle frei. Nachrichten, die nicht vorher gelöscht werden, bleiben ohne Namen erhalten. Das lässt sich nicht rückgängig machen.
team-manage-deleted = Das Konto von { $name } wurde gelöscht.
team-invite-title = Personen einladen
team-invite-linkTitle = Mit einem Link einladen
team-invite-linkHint = Alle, die ihn öffnen, können ein Konto erstellen.
team-invite-namedTitle = Eine Person namentlich einladen
team-invite-namedHint = Der Link erstellt nur ein Konto mit diesem Namen. Er funktioniert einmal, innerhalb von 7 Tagen.
team-invite-hasAccount = { $name } hat schon ein Konto. Ein neues Passwort gibt es in der Verwaltung unter „Personen“.
team-invite-uses = Für wie viele Personen
team-invite-unlimited = Unbegrenzt
team-invite-expiry = Gültigkeit
team-invite-lifetime =
    { $days ->
        [one] 1 Tag
       *[other]
            { IF($days) ->
                [yes] { $days } Tage
               *[no] Unbefristet
            }
    }
team-invite-create = Link erstellen
team-invite-linkBy = Link von { $name }
team-invite-open = Aktive Links
team-invite-none = Es gibt keinen aktiven Link.
team-invite-used =
    { IF($uses) ->
        [yes] { $used } von { $uses } genutzt
       *[no]
            { $used ->
                [0] Noch nicht genutzt
                [one] Einmal genutzt
               *[other] { $used }-mal genutzt
            }
    }
team-invite-until = bis { $time }
team-invite-forever = läuft nicht ab
team-invite-revoke = Widerrufen
team-invite-revokeTitle = Diesen Link widerrufen?
team-invite-revokeText = Niemand kann damit mehr ein Konto erstellen. Wer schon eins hat, bleibt.
team-invite-closed = In diesem Chat ist die Registrierung geschlossen. Nur der Betreiber kann Einladungen erstellen, mit „papo invite“.
team-invite-addressTitle = Sende deinem Team diese Adresse
team-invite-addressHint = Alle, die sie öffnen können, können ein Konto erstellen.
team-invite-address = Adresse des Chats
team-invite-onlyAdmins = Nur Admins können Personen in diesen Chat einladen
team-invite-ask = Bitte { LIST($names, type: "disjunction") } um einen Link.
team-copy-action = Kopieren
team-copy-done = Kopiert.
team-copy-failed = Der Browser erlaubt der Seite das Kopieren nicht. Der Text ist markiert: Kopiere ihn selbst.
team-ended-removed =
    { IF($by) ->
        [yes] { $by } hat dich aus { $place } entfernt.
       *[no] Du wurdest aus { $place } entfernt.
    }
team-ended-archived = { $by } hat { $place } archiviert.
team-ended-deleted = { $place } wurde gelöscht.
team-ended-unknown = Du bist nicht mehr in { $place }: Du wurdest entfernt, bist auf einem anderen Gerät ausgetreten, oder die Unterhaltung wurde gelöscht.
team-ended-account = Das Konto dieser Person wurde gelöscht. Du kannst ihr nicht mehr schreiben.
team-ended-unseen = Du hast keinen gemeinsamen Kanal mehr mit { $name } und kannst dieser Person daher nicht schreiben.
team-ended-expelled = { $name } ist deaktiviert und erhält keine Nachrichten.

tokens-title = Tokens und Bots
tokens-mark = Bot
tokens-botOf = Bot von { $owner }
tokens-badName = Dieser Name geht nicht. Verwende höchstens 64 Zeichen, ohne Doppelpunkt und ohne unsichtbare Zeichen.
tokens-lost = Das Erstellen hat geklappt, aber das Secret ging unterwegs verloren. Widerrufe es und erstelle ein neues.
tokens-created =
    { IF($maker) ->
        [yes] erstellt am { $time } von { $maker }
       *[no] erstellt am { $time }
    }
tokens-revoke = Widerrufen
tokens-revokeNamed = { $name } widerrufen
tokens-revokeTitle = „{ $name }“ widerrufen?
tokens-revokeText = Alles, was dieses Secret nutzt, funktioniert sofort nicht mehr. Die Nachrichten bleiben. Das lässt sich nicht rückgängig machen.
tokens-command = Mit curl ausprobieren
tokens-hello = Hallo!
tokens-done = Fertig
tokens-paused = Pausiert bis zum nächsten Single Sign-on
tokens-ending-willEnd = Auch diese Tokens in deinem Namen werden ungültig. Die Tokens von Bots funktionieren weiter.
tokens-ending-keep = Diese Tokens behalten
tokens-ending-keepHint = Behalte sie nur, wenn du jedes selbst erstellt hast und niemand sonst es hat.
tokens-ending-title = Deine Tokens sind ungültig
tokens-ending-haveEnded = Diese Tokens sind mit deinem alten Passwort ungültig geworden. Erstelle neue für die Programme, die du noch nutzt.
tokens-token-title = Deine Tokens
tokens-token-hint = Ein Token handelt in deinem Namen, bis du es widerrufst, ein neues Passwort bekommst oder dich überall abmeldest.
tokens-token-name = Name eines neuen Tokens
tokens-token-example = Laptop
tokens-token-create = Token erstellen
tokens-token-needsPassword = Nur Konten mit Passwort oder Single Sign-on können Tokens haben.
tokens-token-shownTitle = Neues Token von { $user }
tokens-token-once = Kopiere es jetzt: Es wird nicht noch einmal angezeigt. Wer das Token hat, kann mit diesem Konto lesen und schreiben.
tokens-token-label = Token
tokens-token-terminal = Der Befehl sendet dir eine Direktnachricht. Starte im Terminal cliente und füge das Token statt eines Namens ein. Skripte übergeben es in PAPO_TOKEN.
tokens-bot-title = Bots
tokens-bot-hint = Ein Bot ist ein Konto für ein Programm. Anfangs ist er in keinem Kanal.
tokens-bot-onlyAdmins = Nur Admins können Bots erstellen.
tokens-bot-none = Es gibt noch keinen Bot.
tokens-bot-name = Name eines neuen Bots
tokens-bot-create = Bot erstellen
tokens-bot-tokens =
    { $n ->
        [0] kein Token
        [one] 1 Token
       *[other] { $n } Tokens
    }
tokens-bot-showAll = Alle { $n } Bots anzeigen
tokens-bot-firstToken = erstes Token
tokens-bot-delete = Bot löschen
tokens-bot-deleteTitle = Bot { $name } löschen?
tokens-bot-deleteText = Seine Tokens werden ungültig, und sein Name wird frei. Nachrichten, die nicht vorher gelöscht werden, bleiben ohne Namen erhalten. Das lässt sich nicht rückgängig machen.
tokens-hook-title = Webhooks
tokens-hook-name = Name eines neuen Webhooks
tokens-hook-hint = Eine Adresse, über die Alertmanager, Grafana, GitLab und andere unter diesem Namen hier posten.
tokens-hook-create = Webhook erstellen
tokens-hook-taken = Dieser Name ist vergeben. Wähle einen anderen.
tokens-hook-shownTitle = Neuer Webhook { $name }
tokens-hook-once = Kopiere die Adresse jetzt: Sie wird nicht noch einmal angezeigt. Wer sie hat, kann in diesem Kanal posten.
tokens-hook-label = Adresse
tokens-hook-usage = Gib die Adresse einem Programm, das nach einem Webhook für Slack oder Mattermost fragt.
tokens-factor-title = Zwei-Faktor-Authentifizierung
tokens-factor-needsPassword = Sie schützt Passwörter, und dein Konto hat keins. Bei Single Sign-on fragt dein Anbieter nach dem zweiten Faktor.
tokens-factor-isOn = Sie ist eingeschaltet. Übrige Wiederherstellungscodes: { $left }. Für neue Codes oder ein anderes Handy schalte sie aus und wieder ein.
tokens-factor-setUp = Einrichten
tokens-factor-scan = Scanne das mit einer Authenticator-App. Ist die App auf diesem Gerät, tippe auf das Bild.
tokens-factor-qr = QR-Code für deine Authenticator-App
tokens-factor-secret = Oder gib diesen Schlüssel in der App ein
tokens-factor-firstCode = Code aus der App
tokens-factor-enable = Einschalten
tokens-factor-enabled = Sie ist eingeschaltet, und deine anderen Geräte sind abgemeldet.
tokens-factor-lost = Sie ist eingeschaltet, aber deine Wiederherstellungscodes gingen unterwegs verloren. Lade die Seite neu und schalte die Funktion in den Einstellungen aus und wieder ein.
tokens-factor-recovery = Wiederherstellungscodes
tokens-factor-keep = Bewahre diese Codes sicher auf: Sie werden nicht noch einmal angezeigt. Wenn du dein Handy verlierst, ersetzt jeder Code einmal die App.
tokens-factor-download = Codes herunterladen
tokens-factor-fileName = papo-wiederherstellungscodes.txt
tokens-factor-fileTitle = Wiederherstellungscodes von { $user } für Papo auf { $host }. Jeder funktioniert einmal.
tokens-factor-kept = Ich habe sie gesichert
tokens-factor-disable = Ausschalten
tokens-factor-disableTitle = Zwei-Faktor-Authentifizierung ausschalten?
tokens-factor-code = Bestätigungscode
tokens-factor-codeHint = Die 6 Ziffern in deiner Authenticator-App.
tokens-factor-useRecovery = Wiederherstellungscode verwenden
tokens-factor-recoveryHint = Gib einen deiner Wiederherstellungscodes ein. Wenn du keinen hast, bitte einen Admin oder den Betreiber des Chats, deinen zweiten Faktor zurückzusetzen.
tokens-factor-confirmTitle = Bestätige, dass du es bist
tokens-factor-confirm = Bestätigen
tokens-factor-cancelled = Dafür ist ein Code nötig, daher wurde es nicht ausgeführt.
tokens-factor-require = Für alle vorschreiben
tokens-factor-requireHint = Gilt für jede Anmeldung mit Passwort. Tokens funktionieren weiter.
tokens-factor-requireTitle = Zwei-Faktor-Authentifizierung vorschreiben?
tokens-factor-requireText = Wer sich mit Passwort anmeldet, muss sie einrichten, um wieder lesen oder schreiben zu können. Das gilt auch für alle, die gerade im Chat sind.
tokens-factor-requireAction = Vorschreiben
tokens-factor-ownFirst = Richte sie zuerst für dein eigenes Konto ein.
tokens-factor-requiredOf = Dieser Chat schreibt sie vor. Richte sie ein, um als { $user } fortzufahren.
tokens-leak-title = Ein Secret senden?
tokens-leak-text = Dieser Text enthält ein Token oder die Adresse eines Webhooks. Wer ihn liest, kann diesen Zugang nutzen, bis er widerrufen wird.
tokens-leak-action = Trotzdem senden

errors-code_required = Gib den Code aus deiner Authenticator-App oder einen Wiederherstellungscode ein.
errors-wrong_code = Dieser Code ist falsch. Versuche es erneut und prüfe die Uhrzeit auf deinem Handy.
errors-code_used = Dieser Code wurde schon verwendet. Warte auf den nächsten.
errors-too_many_codes = Zu viele falsche Codes. Warte eine Minute und versuche es erneut. Jeder weitere falsche Code verdoppelt die Wartezeit, bis zu einer Stunde.
errors-second_factor_required = Dieser Chat schreibt die Zwei-Faktor-Authentifizierung vor. Richte sie zuerst ein.
errors-read_only_token = Dieses Token kann nur lesen.
errors-not_a_bot = Dieses Konto ist kein Bot.
errors-built_in_command = Papo nutzt selbst einen Befehl mit diesem Namen.
errors-command_taken = Ein anderer Bot hat einen Befehl mit diesem Namen.
errors-too_many_commands = Der Chat hat schon 1.000 Befehle. Entferne zuerst einen.
errors-no_such_command = Dieser Befehl wurde entfernt, oder sein Bot ist deaktiviert.
errors-no_such_control = Die Nachricht hat diesen Button oder diese Option nicht mehr.
errors-ambiguous_control = Der Bot hat mehreren Buttons dieselbe ID gegeben. Sag seinem Inhaber Bescheid.
errors-bot_gone = Der Bot ist deaktiviert oder nicht in dieser Unterhaltung.
errors-too_many_interactions = Zu viele Befehle und Klicks warten auf Bots. Versuche es in zwei Minuten erneut.
errors-no_such_handle = Kein Kanal hat mehr dieses Handle.
errors-handle_taken = Dieser Name ist vergeben. Wähle ein anderes Wort.
errors-too_many_handles = Der Chat hat schon 1.000 Handles. Entferne zuerst eins.
errors-no_such_group = Es gibt keine Benutzergruppe mit diesem Namen. Prüfe Namen und Quelle.
errors-group_exists = Es gibt schon eine Benutzergruppe mit diesem Namen.
errors-too_many_groups = Ein Kanal kann mit 20 Benutzergruppen verknüpft sein, und der Chat kann 10.000 haben. Entferne zuerst eine.
errors-mail_off = Dieser Chat sendet keine E-Mails. Wende dich an einen Admin.
errors-no_address = Dieses Konto hat keine bestätigte E-Mail-Adresse.
errors-too_many_mails = Es wurden zu viele E-Mails angefordert. Versuche es in einer Stunde erneut.
errors-bad_mail_link = Dieser Link ist abgelaufen, wurde schon verwendet oder gehört zu einem anderen Konto.
errors-address_taken = Ein anderes Konto hat schon diese E-Mail-Adresse.
errors-no_free_place = Dieser Link hat keinen Platz mehr frei: Alle sind genutzt oder für per E-Mail Eingeladene reserviert.
errors-account_in_use = Dieses Konto wird schon genutzt und braucht keine Einladung.
errors-no_such_view = Das Formular ist nicht mehr geöffnet.
errors-view_changed = Der Bot hat seine Anzeige gerade geändert. Sieh sie dir an und versuche es erneut.
errors-submission_waits = Das Formular wurde schon gesendet und wartet auf den Bot.
errors-invalid_values = Einer der Werte ist nicht erlaubt. Prüfe sie und versuche es erneut.
errors-bot_cannot_read = Der Bot darf diese Unterhaltung nicht lesen.
errors-time_has_passed = Dieser Zeitpunkt ist vorbei. Wähle einen in der Zukunft.
errors-too_many_scheduled = Du hast schon 1.000 geplante Nachrichten. Ziehe zuerst eine zurück.
errors-cannot_repeat = Eine Nachricht mit Dateien oder in mehreren Teilen lässt sich nicht wiederholen.
errors-notify_anyway_forbidden = Diese Person lässt sich in ihrer Ruhezeit nicht von anderen benachrichtigen.
errors-notified_anyway_today = Du hast diese Person in den letzten 24 Stunden schon einmal trotz Ruhezeit benachrichtigt.
errors-no_subscription = Keins deiner Geräte erhält Benachrichtigungen, während Papo geschlossen ist. Schalte sie zuerst für eins ein.
errors-query_too_long = Eine Suche kann 64 Wörter, 40 Filter und 8 KiB umfassen. Im Chinesischen, Japanischen, Koreanischen und Thailändischen zählt jedes Zeichen als Wort. Kürze sie.
errors-weak_password = Dieses Passwort ist zu leicht zu erraten. Verwende mindestens 8 Zeichen und weder deinen Namen noch ein gängiges Passwort oder eine Folge wie 12345678.
errors-passwords_off = In diesem Chat sind Passwörter ausgeschaltet. Alle melden sich per Single Sign-on an, und nur der Betreiber des Chats kann jemanden ohne Single Sign-on einladen.
errors-no_sign_on = Verbinde zuerst dein eigenes Konto mit Single Sign-on, sonst könntest du dich nicht mehr anmelden.
errors-account_deactivated = Dieses Konto ist deaktiviert. Reaktiviere es zuerst, wenn die Person zurückkommen darf.
errors-not_a_person = Dieser Name gehört einem Bot, einem Webhook oder dem Handle eines Kanals. Eine Person braucht eine Einladung für einen anderen Namen.
errors-address_suspended = Diese Adresse ist gesperrt, weil Unbefugte sie eingetragen haben könnten. Ersetze oder lösche sie. Wenn sie stimmt, kann ein Admin sie bei der Prüfung des wiederhergestellten Kontos entsperren.
errors-login_suspended = Dieser Login ist gesperrt, weil Unbefugte ihn verbunden haben könnten. Wenn er stimmt, kann ein Admin ihn bei der Prüfung des wiederhergestellten Kontos entsperren.
errors-no_such_device = Dieses Gerät steht nicht mehr in der Liste.
errors-no_such_login = Dieser Login wartet nicht mehr. Bitte die Person, sich erneut anzumelden.
errors-setup_ended = Dieser Chat hat schon einen Admin, daher funktioniert der Einrichtungslink nicht mehr.
errors-channel_replaced = Den Kanal, den du gesehen hast, gibt es nicht mehr. Ein anderer trägt jetzt seinen Namen.
errors-user_replaced = Das Konto, das du gesehen hast, gibt es nicht mehr. Ein anderes trägt jetzt seinen Namen.
errors-made_public = Der Kanal war privat, als du das geschrieben hast, und ist jetzt öffentlich.
errors-history_changed = Der Chat wurde wiederhergestellt. Das ist vielleicht nicht mehr die Unterhaltung, die du gesehen hast.
errors-text_changed = Die Nachricht wurde geändert, seit du sie gesehen hast.
errors-gone_meanwhile = Die Nachricht wurde inzwischen gelöscht, oder du darfst sie nicht mehr lesen.
errors-target_restored = Der Chat wurde aus einem Backup wiederhergestellt. Was du vorher mit einer Nachricht gemacht hast, wurde daher nicht gesendet. Bitte wiederhole es.
errors-lookalike = Der Chat wurde aus einem Backup wiederhergestellt und enthält eine Nachricht von dir mit diesem Text. Sieh nach, bevor du sie erneut sendest.
errors-too_late = Was du zurückgezogen hast, war schon angekommen und lässt sich nicht rückgängig machen.
errors-unchecked = Was du zurückgezogen hast, wird nicht erneut gesendet, kann aber schon angekommen sein. Bitte sieh nach.
errors-cancelled = Vor dem Senden abgebrochen.
errors-withdrawn = Der Chat hat nicht rechtzeitig geantwortet, daher wurde deine Änderung nicht übernommen. Versuche es erneut.
errors-unconfirmed = Es ist unklar, ob deine Änderung übernommen wurde. Sieh nach, bevor du es erneut versuchst.
errors-disk_quota = Deine Nachrichten und Dateien belegen den ganzen Platz, der einem Konto zusteht. Lösche einige lange Nachrichten oder Dateien.
errors-memory_quota = Du hast so viel erstellt, wie ein Konto darf. Lösche Kanäle, Bots, Webhooks oder Dateien, die du nicht mehr brauchst.
errors-write_quota = Dein Konto und seine Programme haben zuletzt zu viel geschrieben. Jede Stunde wird wieder etwas frei. Lesen und Löschen geht weiterhin.
errors-share_quota = Du hast die Hälfte aller Handles, Befehle oder eigenen Emojis, die der Chat fassen kann. Entferne zuerst einige.
errors-names_full = Der Chat hat keinen Platz für weitere Namen. Ein Admin kann Kanäle oder Konten löschen, oder der Betreiber kann den Arbeitsspeicher erweitern.
errors-disk_full = Die Festplatte des Chats ist voll, daher lässt sich nichts hinzufügen. Löschen geht weiterhin und schafft Platz. Sag einem Admin Bescheid.
errors-wrong_password = Name und Passwort passen nicht zusammen. Prüfe beides und versuche es erneut.
errors-user_exists = Diesen Namen hat schon jemand. Wähle einen anderen oder melde dich an, wenn es deiner ist.
errors-password_required = Wähle ein Passwort.
errors-invitation_required = Um hier ein Konto zu erstellen, brauchst du eine Einladung. Bitte einen Admin des Chats darum.
errors-invitation_used = Diese Einladung ist abgelaufen, aufgebraucht, widerrufen oder wurde nicht vollständig kopiert. Bitte einen Admin des Chats um eine neue.
errors-invalid_session = Deine Sitzung ist beendet: Sie ist abgelaufen, das Passwort wurde geändert, sie wurde von dir oder einem Admin beendet, oder das Konto wurde deaktiviert. Melde dich erneut an.
errors-unavailable = Der Chat hat nicht geantwortet. Versuche es in ein paar Sekunden erneut.
errors-not_ordered = Dem Chat fehlt gerade die Mehrheit der Server. Nichts wurde gespeichert; versuche es später erneut.
errors-too_large = Das ist zu lang zum Senden. Kürze es oder sende es als Datei.
errors-channel_exists = Dieser Name ist für einen Kanal nicht verfügbar. Wähle einen anderen.
errors-no_such_channel = Einen solchen Kanal gibt es nicht.
errors-no_such_user = Es gibt niemanden mit diesem Namen. Prüfe die Schreibweise.
errors-no_such_message = Eine solche Nachricht gibt es nicht.
errors-archived = Dieser Kanal ist archiviert. Er ist lesbar, ändert sich aber nicht mehr.
errors-too_many_names = Dieser Kanal hatte schon 20 Namen. Wähle einen davon.
errors-too_many_reactions = Diese Nachricht kann keine weiteren Reaktionen erhalten.
errors-not_a_member = Tritt zuerst dem Kanal bei.
errors-not_closable = Nur private Unterhaltungen lassen sich schließen. Einen Kanal kannst du stummschalten oder verlassen.
errors-emoji_exists = Es gibt schon ein Emoji mit diesem Namen. Wähle einen anderen.
errors-no_such_emoji = Dieses Emoji gibt es in diesem Chat nicht.
errors-too_many_emoji = Der Chat hat schon 50.000 eigene Emojis. Entferne zuerst eins.
errors-bad_emoji_picture = Ein animiertes Emoji darf bis zu 1 MiB und 2048 Pixel pro Seite haben. Wähle ein kleineres.
errors-too_many_saved = Du hast schon 1.000 gespeicherte Nachrichten. Entferne zuerst eine.
errors-too_many_sections = Du hast schon 50 Abschnitte. Entferne zuerst einen.
errors-no_such_section = Dieser Abschnitt wurde entfernt.
errors-too_many_arranged = Höchstens 1.000 Unterhaltungen können Favoriten, geschlossen oder in Abschnitten sein. Nimm zuerst eine heraus.
errors-upgrade_unfinished = Das geht erst, wenn das Upgrade des Chats abgeschlossen ist.
errors-restored = Der Chat wurde aus einem Backup wiederhergestellt. Wenn du es erneut versuchst, geht der Text in die Unterhaltung, nicht in den Thread.
errors-denied = Dazu fehlt dir die Berechtigung. Der Inhaber des Kanals oder ein Admin kann helfen.
errors-removed = Du wurdest aus diesem Kanal entfernt. Sein Inhaber kann dich wieder hinzufügen.
errors-expired = Es ist mehr als ein Tag vergangen. Vielleicht ist es angekommen: Sieh nach, bevor du es erneut sendest.
errors-last_admin = Der Chat braucht einen Admin. Ernenne zuerst einen anderen.
errors-last_in_channel = Du bist das letzte aktive Mitglied dieses privaten Kanals und kannst ihn daher nicht verlassen. Wähle in seinen Einstellungen „Kanal löschen“ oder füge zuerst jemanden hinzu.
errors-guest_out_of_reach = Gäste können sich nur mit Personen privat unterhalten, mit denen sie einen Kanal teilen.
errors-announcements_only = In diesem Kanal posten nur bestimmte Personen. Du kannst reagieren und in Threads antworten.
errors-still_deleting = Die Nachrichten dieser Person werden noch gelöscht. Versuche es danach erneut.
errors-end_in_the_past = Dieses Enddatum ist vorbei. Wähle ein späteres.
errors-no_password = Dieser Name hat kein Passwort und kann daher nicht Admin sein.
errors-too_many_invitations = Es gibt schon 100 offene Einladungslinks. Widerrufe zuerst einen.
errors-no_such_invitation = Dieser Einladungslink ist aufgebraucht, abgelaufen oder widerrufen.
errors-too_many_tokens = Ein Konto oder Kanal kann höchstens 50 Tokens oder Webhooks haben. Widerrufe zuerst ein Token oder einen Webhook.
errors-no_such_token = Dieses Token oder dieser Webhook wurde schon widerrufen.
errors-bad_endpoint = Der Chat kann keine Benachrichtigungen an den Push-Dienst dieses Browsers senden.
errors-offline = Der Chat war nicht erreichbar. Prüfe deine Verbindung und versuche es erneut.
errors-cookies_blocked = Dieser Browser speichert das Cookie des Chats nicht, daher kannst du nicht angemeldet bleiben. Erlaube Cookies für diese Website und melde dich an.
errors-foreign_origin = Ein Proxy vor dem Chat ändert den Host-Header. Der Betreiber des Chats muss ihn samt Port unverändert weitergeben (docs/proxies.md).
errors-unknown_host = Ohne HTTPS antwortet der Chat nicht unter diesem Namen. Ersetze den Namen durch die IP-Adresse des Servers. Oder bitte den Betreiber, diese Adresse mit --page-url zu erlauben oder HTTPS einzurichten, mit --behind-proxy, wenn ein Proxy es bereitstellt.
errors-https_required = Dieser Chat braucht HTTPS. Öffne ihn mit https://. Falls du das getan hast, muss sein Proxy X-Forwarded-Proto senden (docs/proxies.md).
errors-websocket_required = Der Chat antwortet, aber ein Proxy oder eine Firewall blockiert seinen WebSocket. Der Betreiber des Chats kann das beheben (docs/proxies.md).
errors-gateway_full = Der Chat hat so viele offene Seiten, wie er bedienen kann.
errors-too_many_pages = In deinem Netzwerk sind zu viele Seiten dieses Chats geöffnet. Es hilft, eine zu schließen.
errors-intercepted = Statt des Chats hat etwas anderes geantwortet, etwa ein Proxy oder die Anmeldeseite eines Netzwerks. Lade die Seite neu.
errors-bug = Diese Anfrage ist auf einen Fehler in Papo gestoßen. Sag dem Betreiber des Chats Bescheid.
errors-other = Das hat nicht geklappt. Versuche es erneut.

blocks-optional = (optional)
blocks-choose = Auswählen
blocks-names-text = Text
blocks-names-number = Zahl
blocks-names-email = E-Mail
blocks-names-url = Link
blocks-names-date = Datum
blocks-names-time = Uhrzeit
blocks-names-datetime = Datum und Uhrzeit
blocks-picture = Bild
blocks-decimalSign = ,
blocks-clear = Auswahl aufheben
blocks-done = Fertig
blocks-search = Suchen
blocks-nothing = Nichts gefunden.
blocks-most = Du kannst bis zu { $n } auswählen.
blocks-left = Noch { $n }
blocks-tooMany = { $n } zu viel
blocks-pressEnter = Drücke Enter zum Senden.
blocks-responds = { $bot } kann dann in dieser Unterhaltung posten.
blocks-suggestions-short =
    { $least ->
        [one] Tippe etwas ein, um zu suchen.
       *[other] Gib mindestens { $least } Zeichen ein.
    }
blocks-suggestions-waiting = { $bot } wird gefragt…
blocks-suggestions-answered = { $bot } hat nichts gefunden.
blocks-suggestions-failed = { $bot } hat nicht geantwortet. Tippe weiter, um es erneut zu versuchen.
blocks-problems-missing = Fülle dieses Feld aus.
blocks-problems-short = Verwende mindestens { $limit } Zeichen.
blocks-problems-long = Verwende höchstens { $limit } Zeichen.
blocks-problems-whole = Gib eine ganze Zahl ein.
blocks-problems-number = Gib eine Zahl ein, etwa 1500 oder 1,5.
blocks-problems-small = Das Minimum ist { $limit }.
blocks-problems-large = Das Maximum ist { $limit }.
blocks-problems-email = Gib eine E-Mail-Adresse ein.
blocks-problems-url = Gib einen Link ein, der mit https:// oder http:// beginnt.

bots-onlyYou = Nur für dich sichtbar
bots-dismiss = Ausblenden
bots-elsewhere =
    { IF($isInThread) ->
        [yes] { $bot } zeigt nur dir eine Nachricht, in einem Thread der Unterhaltung { $place }.
       *[no] { $bot } zeigt nur dir eine Nachricht, in der Unterhaltung { $place }.
    }
bots-more = Weitere Optionen
bots-asks = Der Bot { $bot } fragt:
bots-confirm = Bestätigen
bots-press = deine Aktion
bots-unreachable = Der Chat war nicht erreichbar, daher wurde { $word } nicht gesendet. Befehle warten nie: Versuche es später erneut. Um es als Text zu senden, beginne mit /say.
bots-states-sending = Papo sendet { $what } an { $bot }…
bots-states-unsure = Der Chat hat { $what } nicht bestätigt. Ob das bei { $bot } angekommen ist, ist unklar. Papo prüft es so bald wie möglich und sendet es nicht erneut.
bots-states-waiting = Papo wartet, bis { $bot } auf { $what } antwortet…
bots-states-slow = { $bot } hat auf { $what } noch nicht geantwortet. Der Bot hat bis zu zwei Minuten Zeit.
bots-states-expired = { $bot } hat auf { $what } nicht geantwortet. Die Zustellung wurde eingestellt.
bots-states-unsent = { $bot } hat { $what } nicht erhalten, und das wird auch nicht nachgeholt. Du kannst es erneut versuchen.
bots-states-refused = { $bot } hat { $what } nicht erhalten.
bots-states-unknown = Es ist unklar, ob { $bot } { $what } erhalten hat. Sieh nach, bevor du es erneut versuchst.
bots-setUp = Slack-Bot einrichten
bots-name = Name
bots-needsName = Gib dem Bot einen Namen.
bots-add = Hinzufügen
bots-incomplete = Der Bot wurde ohne Folgendes erstellt:
bots-tokens = Tokens
bots-tokensHint = Zu jedem neuen Token gibt es die drei Variablen für ein Slack-Programm.
bots-variables-hint = Starte das Slack-Programm mit diesen Variablen:
bots-variables-copy = Variablen kopieren
bots-variables-olderBolt = Ein älteres Bolt würde dieses Token an Slack senden.
bots-variables-preload = Bolt vor 1.31 (Python) oder 5.2 (JavaScript) und Apps, die ihren eigenen WebClient erzeugen, ignorieren SLACK_API_URL. Starte sie mit der vorab geladenen Datei, wie es deren erste Zeilen erklären:
bots-variables-relay = Diese App nimmt HTTP-Anfragen an. Führe daneben diesen Befehl aus, mit dem Port der App, ihren Variablen und ihrem SLACK_SIGNING_SECRET:
bots-variables-copyRelay = Befehl kopieren
bots-status-title = Verbindung
bots-status-connected = Verbunden
bots-status-away = Nicht verbunden
bots-status-never = Der Bot hat sich noch nicht im Socket Mode verbunden.
bots-status-current = Es wartet kein Ereignis.
bots-status-uncounted = Möglicherweise warten Ereignisse.
bots-status-behind =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [one] Mindestens 1 Ereignis wartet seit { $since }.
               *[other] Mindestens { $n } Ereignisse warten seit { $since }.
            }
       *[no]
            { $n ->
                [one] 1 Ereignis wartet seit { $since }.
               *[other] { $n } Ereignisse warten seit { $since }.
            }
    }
bots-status-skip = Rückstand überspringen
bots-status-skipTitle = Rückstand von { $bot } überspringen?
bots-status-skipText = Der Bot erhält die Ereignisse, Befehle und Klicks, die auf ihn warten, nicht mehr. Das lässt sich nicht rückgängig machen.
bots-channels-title = Kanäle
bots-channels-hint = Der Bot liest nur in Unterhaltungen mit, in denen er ist.
bots-channels-add = Zu einem Kanal hinzufügen
bots-channels-remove = Aus #{ $channel } entfernen
bots-commands-title = Befehle
bots-commands-hint = Sie lassen sich in jeder Unterhaltung ausführen.
bots-commands-name = Befehl
bots-commands-description = Beschreibung
bots-commands-add = Befehl hinzufügen
bots-commands-remove = /{ $name } entfernen
bots-commands-invalid = Ein Name ist ein Wort aus bis zu 32 Buchstaben, Ziffern, Binde- oder Unterstrichen, und eine Beschreibung hat bis zu 200 Zeichen.
bots-settings-title = Einstellungen
bots-settings-events = Ereignisse
bots-settings-chooseEvents = Nur ausgewählte Ereignisse senden
bots-settings-chooseEventsHint = Sonst erhält der Bot alle Nachrichten, Erwähnungen, Reaktionen und Beitritte in seinen Unterhaltungen.
bots-settings-options = Optionen
bots-settings-home = Start-Tab anzeigen
bots-settings-homeHint = Die App füllt ihn für jede Person.
bots-settings-addresses = Bot darf E-Mail-Adressen sehen
bots-settings-addressesHint = Wer eins seiner Tokens hat, kann dann die Adressen aller lesen. Nur Admins können das ändern.
bots-settings-escape = Befehle, die Personen und Kanäle als IDs erhalten
bots-settings-assistant = Assistent
bots-settings-isAssistant = Dieser Bot ist ein Assistent
bots-settings-assistantHint = Wenn er assistant_thread_started erhält, beginnt jede Direktnachricht an ihn einen eigenen Chat.
bots-settings-description = Was er tut
bots-settings-promptTitle = Vorgeschlagener Prompt
bots-settings-promptMessage = Nachricht, die er sendet
bots-settings-addPrompt = Prompt hinzufügen
bots-settings-shortcuts = Shortcuts
bots-settings-shortcutsHint = Alle finden sie in ihren Menüs.
bots-settings-shortcut = Shortcut
bots-settings-callback = Callback-ID
bots-settings-where = Wo
bots-settings-global = Überall
bots-settings-onMessages = Bei Nachrichten
bots-settings-addShortcut = Shortcut hinzufügen
bots-settings-remove = { $name } entfernen
bots-chats-new = Neuer Chat
bots-chats-working = arbeitet…
bots-chats-prompts = Vorschläge des Assistenten
bots-manifest-title = Slack-Manifest (optional)
bots-manifest-hint = Füge es als JSON oder YAML ein, um seine Befehle und Einstellungen zu übernehmen und zu sehen, was Papo ignoriert.
bots-manifest-tooLong = Ein Manifest darf bis zu 32 KiB groß sein.
bots-manifest-unread = Das Manifest konnte nicht gelesen werden. Korrigiere es oder leere das Feld.
bots-manifest-found = Das Manifest enthält { $parts }.
bots-manifest-commands =
    { $n ->
        [0] keine Befehle
        [one] 1 Befehl
       *[other] { $n } Befehle
    }
bots-manifest-events =
    { $n ->
        [0] keine Ereignisse
        [one] 1 Ereignis
       *[other] { $n } Ereignisse
    }
bots-manifest-shortcuts =
    { $n ->
        [one] 1 Shortcut
       *[other] { $n } Shortcuts
    }
bots-manifest-home = einen Start-Tab
bots-manifest-assistant = einen Assistenten
bots-manifest-adopt = Manifest anwenden
bots-manifest-adoptHint = Das fügt seine Befehle hinzu und ersetzt die Einstellungen unten.
bots-manifest-adopted = Das Manifest wurde angewendet.
bots-manifest-partlyAdopted = Das Manifest wurde angewendet, bis auf die unten genannten Befehle.
bots-manifest-lacks = Papo ignoriert diese Teile davon:
bots-manifest-whole = Papo ignoriert nichts davon.
bots-manifest-wantsAddresses = Die App fragt nach E-Mail-Adressen. Sie erhält sie nur, wenn ein Admin das unter „Optionen“ erlaubt.
bots-manifest-kinds-event = Einige Ereignisse
bots-manifest-kinds-shortcut = Unvollständige, doppelte oder überzählige Shortcuts
bots-manifest-kinds-app_home = Einstellungen für die Tabs der App
bots-manifest-kinds-assistant = Teile des Assistenten
bots-manifest-kinds-unfurl = Linkvorschauen
bots-manifest-kinds-workflow = Workflows und ihre Schritte
bots-manifest-kinds-user_token = Tokens, die für eine Person handeln
bots-manifest-kinds-oauth = Installation mit OAuth
bots-manifest-kinds-scope = Die Methoden einiger Scopes
bots-manifest-kinds-appearance = Wie Slack die App darstellt
bots-manifest-kinds-other = Andere Einstellungen
bots-assistants-title = Assistenten
bots-assistants-hint = Ein Assistent kann über MCP suchen und lesen, mit einem Token, das nur liest. Er schreibt nichts und markiert nichts als gelesen.
bots-assistants-address = MCP-Adresse
bots-assistants-name = Name eines neuen Tokens, das nur liest
bots-assistants-mark = liest nur
bots-assistants-shownTitle = Neues Token, das nur liest
bots-assistants-once = Kopiere es jetzt: Es wird nicht noch einmal angezeigt. Wer das Token hat, kann alles lesen, was du lesen kannst, auch deine privaten Unterhaltungen.
bots-assistants-usage = Gib deinem Assistenten die Adresse und das Token als Bearer-Token.

handles-title = Handle
handles-none = Ein Name wie @design, der die Mitglieder dieses Kanals erwähnt.
handles-calls = { $handle } erwähnt die Mitglieder dieses Kanals.
handles-set = Festlegen
handles-change = Ändern
handles-text = In jeder Unterhaltung benachrichtigt es die Mitglieder dieses Kanals, die auch dort sind.
handles-hint = Ein Wort, etwa design.
handles-removeHint = Lass das Feld leer, um das Handle zu entfernen.
handles-visible = Dieser Kanal ist privat, aber alle im Team sehen sein Handle und können es nutzen. Den Kanal und seine Mitglieder sehen sie nicht.
handles-invalid = Verwende ein Wort, etwa design. Wörter, die alle erwähnen, wie all und here, sind vergeben.
handles-team = Die Mitglieder eines privaten Kanals
handles-members =
    { $n ->
        [one] 1 Mitglied
       *[other] { $n } Mitglieder
    }
handles-callTitle = So viele Personen benachrichtigen?
handles-callText = Mit { $handles } erwähnt diese Nachricht bis zu { $n } Personen.
handles-more = Auch weitere Personen wurden nicht benachrichtigt.
handles-outside = { $name } gehört zu { $handle }, ist aber nicht in dieser Unterhaltung und wurde nicht benachrichtigt.
handles-onlyHere = { $handle } benachrichtigt nur die Mitglieder, die in dieser Unterhaltung sind, also vielleicht niemanden.
handles-namesake = { $handle } erwähnt die Mitglieder eines Kanals, nicht die Person mit diesem Namen. Um die Person zu erwähnen, tippe @ und wähle sie aus der Liste.
handles-scheduled-outside = { $name } ist nicht in dieser Unterhaltung und wird über die geplante Nachricht daher nicht benachrichtigt.
handles-scheduled-nobody = { $text } wird hier niemanden benachrichtigen. Du kannst die geplante Nachricht noch ändern.
handles-all-title = Handles
handles-all-hint = Keine Person und kein Bot kann wie ein Handle heißen. Gib das Handle frei, wenn jemand den Namen braucht.
handles-all-hidden = Ein privater Kanal
handles-all-setBy = festgelegt von { $name }
handles-all-free = Freigeben
handles-all-freeText = Der Kanal verliert sein Handle, und der Name ist wieder verfügbar. Der Kanal und seine Nachrichten bleiben.

userGroups-title = Benutzergruppen
userGroups-hint = Wer in ihnen ist, ist Mitglied dieses Kanals.
userGroups-none = Wer in einer verknüpften Gruppe ist, bleibt in diesem Kanal.
userGroups-sources-sso = Single Sign-on
userGroups-sources-scim = Firmenverzeichnis
userGroups-sources-file = Teamdatei
userGroups-tieGroup = Gruppe verknüpfen
userGroups-tieTitle = Benutzergruppe verknüpfen
userGroups-search = Gruppe suchen oder genauen Namen eingeben
userGroups-nothing = Es gibt keine Gruppe zum Anzeigen. Gib den genauen Namen einer Gruppe ein.
userGroups-exactName = Namen „{ $group }“ verwenden
userGroups-tieQuestion = „{ $group }“ mit { $channel } verknüpfen?
userGroups-tieText-sso = Personen sind im Kanal, solange sie in dieser Gruppe des Single Sign-on sind. Eine Änderung gilt ab ihrer nächsten Anmeldung.
userGroups-tieText-scim = Personen sind im Kanal, solange sie in dieser Gruppe des Firmenverzeichnisses sind.
userGroups-tieText-file = Personen sind im Kanal, solange sie in dieser Gruppe der Teamdatei sind.
userGroups-entering =
    { $n ->
        [0] Niemand kommt jetzt dazu
        [one] 1 Person kommt jetzt dazu
       *[other] { $n } Personen kommen jetzt dazu
    }
userGroups-opensHistory = Dieser Kanal ist privat. Alle, die in der Gruppe sind oder später dazukommen, können seinen ganzen Verlauf lesen.
userGroups-adminsDecide = Admins können die Gruppen des Verzeichnisses ändern und so beliebige Personen hereinlassen.
userGroups-tie = Verknüpfen
userGroups-untie = Lösen
userGroups-untieNamed = { $group } lösen
userGroups-untieQuestion = „{ $group }“ von { $channel } lösen?
userGroups-untieText = Wer nur über diese Gruppe im Kanal ist, verlässt ihn. Niemand wird gesperrt.
userGroups-leaving =
    { $n ->
        [0] Niemand geht
        [one] 1 Person geht
       *[other] { $n } Personen gehen
    }
userGroups-tied =
    { IF($group) ->
        [yes] { $from } hat die Benutzergruppe „{ $group }“ mit dem Kanal verknüpft
       *[no] { $from } hat eine Benutzergruppe mit dem Kanal verknüpft
    }
userGroups-untied =
    { IF($group) ->
        [yes] { $from } hat die Benutzergruppe „{ $group }“ vom Kanal gelöst
       *[no] { $from } hat eine Benutzergruppe vom Kanal gelöst
    }

teamFile-mark = Teamdatei
teamFile-sets = Das legt die Teamdatei fest. Ihr nächster Lauf macht Änderungen rückgängig.
teamFile-channel = Die Teamdatei verwaltet diesen Kanal.
teamFile-members = Einige Mitglieder kommen aus der Teamdatei.
teamFile-bot = Die Teamdatei verwaltet diesen Bot. Ihr nächster Lauf macht Änderungen an ihren Vorgaben rückgängig.
teamFile-hook = Die Teamdatei verwaltet diesen Webhook. Ihr nächster Lauf macht Änderungen an ihren Vorgaben rückgängig.
teamFile-tiesAgain = Die Teamdatei verknüpft diese Gruppe. Ihr nächster Lauf verknüpft sie erneut.
teamFile-needsToken = Dieses Token stammt aus der Teamdatei, die ein widerrufenes Token nie wieder aktiviert. Ein Betreiber muss dann ein neues in die Datei eintragen.

profiles-title = Deine Arbeit
profiles-fields-title = Position
profiles-fields-department = Abteilung
profiles-fields-phone = Telefon
profiles-whoSees = Die Mitglieder des Chats sehen diese Felder und können danach suchen. Gäste sehen sie nicht.
profiles-saved = Gespeichert.
profiles-titleOf = Profil von { $name }

names-takenBy-person = Eine Person hat diesen Namen. Wähle einen anderen.
names-takenBy-deactivated_person = Eine Person mit deaktiviertem Konto hat diesen Namen. Wähle einen anderen.
names-takenBy-invited_person = Dieser Name ist für eine eingeladene Person reserviert. Wähle einen anderen oder widerrufe die Einladung.
names-takenBy-bot = Ein Bot hat diesen Namen. Wähle einen anderen.
names-takenBy-webhook = Ein Webhook hat diesen Namen. Wähle einen anderen.
names-takenBy-revoked_webhook = Ein widerrufener Webhook hatte diesen Namen, und seine Nachrichten behalten ihn. Wähle einen anderen.
names-takenBy-handle = Dieser Name ist das Handle, das die Mitglieder eines Kanals erwähnt. Wähle einen anderen.
names-takenBy-channel = Ein Kanal hat diesen Namen. Wähle einen anderen.
names-takenBy-archived_channel = Ein archivierter Kanal hat diesen Namen. Wähle einen anderen.
names-takenBy-renamed_channel = Das ist ein früherer Name eines umbenannten Kanals, der noch dorthin führt. Wähle einen anderen.
names-takenBy-group = Eine Gruppenunterhaltung hat diesen Namen. Wähle einen anderen.
names-errors-name_empty = Gib einen Namen ein.
names-errors-name_too_long = Dieser Name ist zu lang. Verwende höchstens 64 Zeichen.
names-errors-name_edge = Ein Name darf nicht mit einem Leerzeichen beginnen oder enden.
names-errors-name_whitespace = Verwende zwischen den Wörtern eines Namens nur einzelne Leerzeichen.
names-errors-name_control = Ein Name darf keine Tabulatoren, Zeilenumbrüche oder anderen Steuerzeichen enthalten.
names-errors-name_invisible = Dieser Name enthält ein unsichtbares oder unbekanntes Zeichen. Wenn du ihn eingefügt hast, tippe ihn stattdessen ein.
names-errors-name_colon = Ein Name darf keinen Doppelpunkt enthalten.
names-errors-name_reserved = Diesen Namen reserviert Papo für sich. Wähle einen anderen.
names-errors-name_blank = Ein Name braucht mindestens ein sichtbares Zeichen.

mail-title = E-Mail
mail-invalid = Das ist keine gültige E-Mail-Adresse. Sie muss wie name@example.org aussehen, mit einem @ und ohne Leerzeichen, Kommas oder doppelte Punkte.
mail-forgotten-hint = Du erhältst eine E-Mail mit einem Link, über den du ein neues wählst. Deine Nachrichten bleiben.
mail-forgotten-account = Name oder E-Mail-Adresse
mail-forgotten-send = Link senden
mail-forgotten-sent = Wenn dieses Konto aktiv ist und eine bestätigte Adresse hat, ist ein Link unterwegs, der eine Stunde gilt. Konten mit Single Sign-on erhalten keinen. Wenn nichts ankommt, sieh im Spam-Ordner nach oder wende dich an einen Admin.
mail-forgotten-paste = Ich habe einen Link von einem Admin
mail-forgotten-expired = Dieser Link funktioniert nicht mehr
mail-forgotten-expiredHint = Ein Link funktioniert einmal und eine Stunde lang. Fordere einen neuen an.
mail-forgotten-resetTitle = Wähle ein neues Passwort
mail-forgotten-resetHint = Deine Nachrichten bleiben, und deine anderen Geräte werden abgemeldet.
mail-links-toChat = Zum Chat
mail-links-confirmTitle = Bestätige deine E-Mail-Adresse
mail-links-confirmHint = Die Adresse, an die dieser Link ging, wird zur Adresse des Kontos { $name }.
mail-links-logInHint = Melde dich zuerst mit dem Konto an, das diesen Link angefordert hat.
mail-links-confirm = Adresse bestätigen
mail-links-another = Mit anderem Konto anmelden
mail-links-confirmed = Deine Adresse ist bestätigt
mail-links-notAdopted = Deine E-Mail-Adresse wurde nicht gespeichert. Du kannst sie in den Einstellungen hinzufügen.
mail-links-stopTitle = E-Mails zu ungelesenen Nachrichten abbestellen?
mail-links-stopHint = Das gilt für das Konto, das die E-Mail erhalten hat, und geht ohne Anmeldung.
mail-links-stop = Diese E-Mails abbestellen
mail-links-stopped = Diese E-Mails sind abbestellt
mail-links-stoppedHint = Du kannst sie in den Einstellungen unter „Benachrichtigungen“ wieder einschalten.
mail-links-badStop = Dieser Link funktioniert nicht. Schalte die E-Mails in den Einstellungen unter „Benachrichtigungen“ aus.
mail-own-add = Adresse hinzufügen
mail-own-change = Adresse ändern
mail-own-unconfirmed = Wenn das deine Adresse ist, bestätige sie, damit du darüber dein Passwort zurücksetzen kannst. Sonst ersetze sie.
mail-own-eraseText = Du erhältst dann keine E-Mails, auch nicht bei einem vergessenen Passwort.
mail-own-requestText = An diese Adresse geht ein Link, mit dem du bestätigst, dass sie dir gehört. Danach lässt sich darüber dein Passwort zurücksetzen.
mail-own-requested = Sieh in dein Postfach
mail-own-requestedText = Ein Link ist unterwegs an { $email }. Deine Adresse ändert sich, sobald du sie dort bestätigst.
mail-own-goesTo = E-Mails gehen an { $email }.
mail-own-noAddress = Dein Konto hat keine Adresse, daher erhältst du keine E-Mails.
mail-own-askAdmin = Dein Konto hat keine Adresse. Ein Admin kann eine eintragen.
mail-own-unread = E-Mail bei ungelesenen Erwähnungen und Direktnachrichten
mail-own-unreadHint = Du erhältst eine E-Mail und keine weitere, bis du wieder da warst.
mail-admin-off = E-Mail ist ausgeschaltet
mail-admin-offText = Per E-Mail sendet der Chat Einladungen, Links für vergessene Passwörter und einen Hinweis auf ungelesene Erwähnungen.
mail-admin-turnOn = Zum Einschalten setzt ein Betreiber `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` und `PAPO_PAGE_URL` für die Server (docs/optional-services.md#mail). Der Probelauf einer Wiederherstellung sendet nie E-Mails.
mail-admin-on = E-Mail ist eingeschaltet
mail-admin-failing = E-Mails gehen nicht raus
mail-admin-problem = Der letzte Versuch ist fehlgeschlagen: { $reason }
mail-admin-waiting =
    { $n ->
        [one] 1 E-Mail wartet.
       *[other] { $n } E-Mails warten.
    }
mail-admin-lastSent = Die letzte wurde am { $when } gesendet.
mail-admin-test = Test-E-Mail
mail-admin-testing = Wird gesendet…
mail-admin-testTaken = Der Mailserver hat die E-Mail angenommen. Prüfe, ob sie ankommt.
mail-admin-testFailed = Die E-Mail wurde nicht gesendet: { $reason }
mail-admin-testUnknown = Das Ergebnis ist unbekannt. Sende noch eine Test-E-Mail.
mail-admin-failures = Letzte Fehler
mail-invite-title = Per E-Mail einladen
mail-invite-hint = Jede Person wählt ihren Namen selbst. Die E-Mail ist in der Sprache dieser Seite.
mail-invite-addresses = Adressen
mail-invite-addressesHint = Trenne sie durch Kommas, Leerzeichen oder Zeilen.
mail-invite-role = Einladung
mail-invite-members = Für Mitglieder
mail-invite-guestLink = Um Gäste einzuladen, erstelle zuerst einen Link für sie
mail-invite-send = Einladungen senden
mail-invite-stray = „{ $word }“ ist keine E-Mail-Adresse. Nichts wurde gesendet.
mail-invite-queued =
    { $n ->
        [one] 1 Einladung wird gesendet.
       *[other] { $n } Einladungen werden gesendet.
    }
mail-invite-delivery-waiting = E-Mail wartet
mail-invite-delivery-sent = E-Mail gesendet
mail-invite-delivery-refused = E-Mail abgelehnt
mail-invite-again = Erneut senden
mail-invite-revokeText = Die Links in allen Einladungen, die diese Person per E-Mail erhalten hat, werden ungültig.
mail-invite-unknownAddress = Unbekannte Adresse
mail-invite-deactivated = Diese Adresse gehört zu einem deaktivierten Konto. Du kannst es unter „Personen“ reaktivieren.
mail-invite-hasAccount = Zur Adresse dieser Einladung gibt es schon ein Konto. Melde dich damit an oder wende dich an einen Admin.
mail-invite-oneTitle = { $name } einladen?
mail-invite-oneText = Die E-Mail geht an { $email }. Wer sie liest, erhält dieses Konto und seine Nachrichten.
mail-invite-imported = Personen, die sich noch nicht angemeldet haben
mail-invite-importedHint = Diese Konten stammen aus einem Import oder Verzeichnis. Sie haben keine aktive Einladung per E-Mail, oder die E-Mail wurde abgelehnt.
mail-invite-all =
    { $n ->
        [one] 1 Person einladen
       *[other] { $n } Personen einladen
    }
mail-invite-allText = Jede Person erhält eine E-Mail, die zu ihrem Konto und dessen Nachrichten führt. E-Mails lassen sich nicht zurückholen.
mail-invite-withoutAddress =
    { $n ->
        [one] 1 Konto hat keine Adresse. Du kannst sie unter „Personen“ eintragen.
       *[other] { $n } Konten haben keine Adresse. Du kannst die Adressen unter „Personen“ eintragen.
    }

polls-create = Umfrage erstellen
polls-question = Frage
polls-options = Optionen, eine pro Zeile
polls-hint = Alle sehen, wer abgestimmt hat, und können mehrere Optionen wählen.
polls-needsQuestion = Eine Umfrage braucht eine Frage.
polls-needsOptions = Eine Umfrage hat 2 bis 10 Optionen.
polls-stray = „{ $words }“ steht außerhalb der Anführungszeichen. Umfragen sind hier nie anonym und haben kein Stimmenlimit.
polls-votes =
    { $n ->
        [one] 1 Stimme
       *[other] { $n } Stimmen
    }
polls-voted =
    { $n ->
        [one] 1 Person hat abgestimmt
       *[other] { $n } Personen haben abgestimmt
    }
polls-noVotes = Noch keine Stimmen. Alle sehen, wer abstimmt.
polls-repeated = „{ $option }“ kommt doppelt vor. Die Optionen müssen verschieden sein.
polls-endTitle = Umfrage in normalen Text umwandeln?
polls-endText = Eine Umfrage hat in der ersten Zeile 📊 und ihre Frage, danach 2 bis 10 Zeilen, die jeweils mit einer anderen Zahl wie 1️⃣ beginnen.
polls-questionTitle = Frage ändern, obwohl es schon Stimmen gibt?
polls-questionText = Die Stimmen bleiben und sehen dann wie Antworten auf die neue Frage aus. Um etwas anderes zu fragen, erstelle eine neue Umfrage.
polls-editTitle = Optionen ändern, die schon Stimmen haben?
polls-votesLost = Die Stimmen für „{ $option }“ zählen dann nicht mehr.
polls-votesMoved = Die Stimmen für „{ $from }“ zählen dann für „{ $to }“.
polls-votesInherited = Die Stimmen für eine entfernte Option zählen dann für „{ $option }“.

forms-back = Zurück
forms-sendAgain = Erneut senden
forms-unanswered = { $bot } hat nicht geantwortet, das Formular aber vielleicht erhalten. Sieh nach, bevor du es erneut sendest.
forms-unexplained = { $bot } hat das Formular erhalten, aber nicht angenommen. Sende es erneut, um den Grund zu sehen.
forms-says = { $bot } meldet: { $error }
forms-problem =
    { $problem ->
        [view_too_large] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil es zu groß ist. Sag dem Inhaber des Bots Bescheid.
        [invalid_view] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil es ungültig ist. Sag dem Inhaber des Bots Bescheid.
        [file_input] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil es ein Feld für Dateien enthält. Sag dem Inhaber des Bots Bescheid.
        [rich_text_input] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil es ein Feld für formatierten Text enthält. Sag dem Inhaber des Bots Bescheid.
        [dialog] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil es einer der älteren Dialoge von Slack ist. Sag dem Inhaber des Bots Bescheid.
       *[other] Papo kann nicht anzeigen, was { $bot } gesendet hat, weil dafür { $problem } nötig ist. Sag dem Inhaber des Bots Bescheid.
    }
forms-ended =
    { IF($wasSent) ->
        [yes] Das Formular „{ $title }“ ist nicht mehr geöffnet. Der Bot hat es wohl doch angenommen.
       *[no] Das Formular „{ $title }“ ist nicht mehr geöffnet.
    }
forms-aside = Du hast „{ $title }“ für { $bot } noch nicht abgeschlossen.
forms-asideSent = „{ $title }“ wartet auf die Antwort von { $bot }.
forms-resume = Fortsetzen
forms-keep = Behalten
forms-discard = Verwerfen
forms-discardTitle = Dieses Formular verwerfen?
forms-discardText = Deine Eingaben gehen verloren.
forms-discardSent = Du hast es schon gesendet, und { $bot } kann es noch verarbeiten. Die Antwort siehst du hier dann nicht.
forms-tabs = Tabs der App
forms-home = Start
forms-messages = Nachrichten
forms-noHome = Hier ist noch nichts
forms-noHomeText = { $bot } hat diesen Tab für dich nicht gefüllt. Vielleicht ist der Bot offline.
forms-apps = Apps
forms-findApp = App oder Shortcut suchen
forms-shortcuts = App-Shortcuts
forms-moreShortcuts = Weitere Shortcuts…
forms-findShortcut = Shortcut suchen
forms-nothing = Nichts hat diesen Namen.

previews-title = Linkvorschau
previews-dismiss = Ohne diese Vorschau senden
previews-remove = Vorschau entfernen
previews-removeText = Sie wird für alle gelöscht. Die Nachricht und ihr Link bleiben.

scheduled-title = Geplante Nachrichten
scheduled-place = Geplant
scheduled-later = Später senden
scheduled-schedule = Planen
scheduled-presets-hour = In einer Stunde
scheduled-presets-today = Heute früh
scheduled-presets-tomorrow = Morgen früh
scheduled-presets-monday = Montag früh
scheduled-time = Tag und Uhrzeit
scheduled-zone = Deine Zeitzone ist { $zone }.
scheduled-twice = Die Uhren werden zurückgestellt, daher gibt es diese Uhrzeit zweimal. Die Nachricht wird am { $when } gesendet.
scheduled-skipped = An diesem Tag werden die Uhren vorgestellt und überspringen diese Uhrzeit. Wähle eine andere.
scheduled-needsTime = Wähle einen Tag und eine Uhrzeit.
scheduled-noCommand = { $word } lässt sich nicht planen. Um es als Text zu planen, beginne mit /say.
scheduled-offHours = Für { $name } ist gerade keine Arbeitszeit.
scheduled-sendAt = Am { $when } senden
scheduled-waiting =
    { $n ->
        [one] Eine Nachricht ist für { $when } geplant.
       *[other] { $n } Nachrichten sind geplant, die erste für { $when }.
    }
scheduled-scheduling = Wird geplant…
scheduled-awaitsConnection = Eine Nachricht ist noch nicht geplant. Diese Seite braucht vor dem Sendezeitpunkt eine Verbindung.
scheduled-awaitsFiles = Eine Nachricht wird geplant, sobald ihre Dateien hochgeladen sind. Lass diese Seite geöffnet.
scheduled-failed = Eine Nachricht wurde nicht geplant.
scheduled-stuck = Eine ihrer Dateien konnte nicht hochgeladen werden.
scheduled-takeBack = Zurück ins Eingabefeld
scheduled-show = Anzeigen
scheduled-nothing = Nichts geplant
scheduled-change = Ändern
scheduled-changeTitle = Geplante Nachricht ändern
scheduled-empty = Schreibe etwas oder ziehe die Nachricht zurück.
scheduled-now = Jetzt senden
scheduled-nowTitle = Diese Nachricht jetzt senden?
scheduled-withdraw = Zurückziehen
scheduled-withdrawTitle = Diese Nachricht zurückziehen?
scheduled-withdrawText = Sie wird nicht gesendet, und ihr Text und ihre Dateien werden gelöscht.
scheduled-gone = Diese Nachricht wurde inzwischen gesendet, geändert oder zurückgezogen.
scheduled-goneOrNoThread = Diese Antwort wurde inzwischen gesendet, geändert oder zurückgezogen, oder ihr Thread wurde gelöscht.
scheduled-returned = Deine geplante Nachricht an { $place } ist zurückgekommen.
scheduled-returnedToYou = Deine geplante Nachricht ist zurückgekommen.
scheduled-returnedMany = { $n } deiner geplanten Nachrichten sind zurückgekommen und werden nicht gesendet.
scheduled-otherReason = Der Chat hat sie abgelehnt ({ $reason }).
scheduled-reasons-restored = Der Chat wurde wiederhergestellt, daher wird sie zurückgehalten. Prüfe, ob sie schon gesendet wurde, bevor du sie erneut sendest.
scheduled-reasons-channel_deleted = Ihr Kanal wurde gelöscht, daher ist sie jetzt an dich adressiert. Kopiere den Text, um ihn woandershin zu senden.
scheduled-reasons-archived = Dieser Kanal ist archiviert.
scheduled-reasons-sessions_ended = Dein Passwort wurde geändert oder alle deine Sitzungen wurden beendet, daher wird sie zurückgehalten. Sende sie nur, wenn du sie geschrieben hast.
scheduled-reasons-denied = Du darfst dort nicht mehr posten.
scheduled-reasons-not_a_member = Du bist nicht mehr in diesem Kanal.
scheduled-reasons-no_such_channel = Du kannst diesen Kanal nicht mehr sehen.
scheduled-reasons-no_such_user = Das Empfängerkonto gibt es nicht mehr.
scheduled-reasons-no_such_message = Ihr Thread wurde gelöscht.

repeats-label = Wiederholen
repeats-kinds-never = Nie
repeats-kinds-weekly = An bestimmten Wochentagen
repeats-kinds-monthly = Monatlich
repeats-weekdays = Wochentage
repeats-needsWeekday = Wähle mindestens einen Wochentag.
repeats-dayOfMonth = Tag des Monats
repeats-needsDay = Wähle einen Tag von 1 bis 31.
repeats-everyDay = Jeden Tag
repeats-everyWeekday = Montag bis Freitag
repeats-weekly = Jeden { LIST($days) }
repeats-days =
    .monday = Montag
    .tuesday = Dienstag
    .wednesday = Mittwoch
    .thursday = Donnerstag
    .friday = Freitag
    .saturday = Samstag
    .sunday = Sonntag
repeats-monthly = Jeden Monat am { $day }.
repeats-monthlyOrLast = Jeden Monat am { $day }. (oder am letzten Tag)
repeats-at = { $days } um { $time }
repeats-next = Nächstes Mal: { $when }.
repeats-reminder = Nächste Erinnerung: { $day } um { $time }
repeats-stop = Nicht mehr wiederholen
repeats-stopped = Sie wird noch einmal gesendet, dann nicht mehr.
repeats-resume = Fortsetzen
repeats-goesOn = Sie wird außerdem wie bisher wiederholt.
repeats-notSet = Der Zeitpunkt ist gespeichert, die gewählte Wiederholung aber nicht.
repeats-notStopped = Der Zeitpunkt ist gespeichert, aber die Wiederholung läuft weiter.
repeats-gone = Sie wurde inzwischen gesendet, geändert oder entfernt.
repeats-unclear = Die Wiederholung war nicht zu erkennen, daher wurde nichts eingestellt. Versuche „every Monday at 9am“, „every weekday“ oder „every month on the 1st“. Setze einen Text, der nur nach Wiederholung klingt, in Anführungszeichen.

onCall-anyHour-label = Jederzeit benachrichtigen
onCall-anyHour-labelHint = Auch während einer Pause und außerhalb deiner Arbeitszeit.
onCall-anyHour-title = Jederzeit
onCall-anyHour-none = Damit dich eine Unterhaltung auch in Pausen und außerhalb deiner Arbeitszeit erreicht, wähle bei ihrer Glocke „Jederzeit benachrichtigen“.
onCall-anyHour-some = Diese Unterhaltungen benachrichtigen dich auch während einer Pause und außerhalb deiner Arbeitszeit.
onCall-anyHour-remove = Bei { $place } nicht mehr jederzeit benachrichtigen
onCall-anyHour-allow = Andere dürfen mich trotzdem benachrichtigen
onCall-anyHour-allowHint = In deiner Ruhezeit kann dich jede Person über eine Nachricht pro Tag benachrichtigen.
onCall-anyHour-noPager = Papo ersetzt keinen Pager: Eine Benachrichtigung klingelt nicht auf einem stummen Handy und kommt vielleicht nicht an.
onCall-silenced-until = { $name } wird bis { $when } nicht benachrichtigt.
onCall-silenced-paused = { $name } hat Benachrichtigungen pausiert.
onCall-silenced-notify = Trotzdem benachrichtigen
onCall-silenced-notifyHint = Das geht pro Person einmal am Tag.
onCall-silenced-notified = Du hast { $name } trotzdem benachrichtigt.
onCall-hook-formats = Die Adresse nimmt auch die eigenen Webhooks von Alertmanager, Grafana und GitHub an und führt pro Alarm oder Pull Request eine Nachricht.
onCall-hook-settingsOf = Einstellungen von { $name }
onCall-hook-explain = Bei einem neuen Alarm, einem schlechteren Zustand und ausbleibenden Aufrufen werden alle erwähnt, die du auswählst. Um einen ganzen Kanal zu benachrichtigen, wähle sein Handle.
onCall-hook-notify = Bei Alarm benachrichtigen
onCall-hook-add = Mitglied oder Handle hinzufügen
onCall-hook-outsider = Alarme können nur Handles und Mitglieder dieses Kanals benachrichtigen. Nimm die anderen heraus.
onCall-hook-watch = Stille melden
onCall-hook-watchHint = Der Webhook postet einmal, wenn die Aufrufe ausbleiben, und erneut, wenn sie wieder kommen.
onCall-hook-every = Aufruf erwartet alle
onCall-hook-unit = Zeiteinheit
onCall-hook-units-second = Sekunden
onCall-hook-units-minute = Minuten
onCall-hook-units-hour = Stunden
onCall-hook-units-day = Tage
onCall-hook-tooLong = Wähle höchstens 45 Tage.
onCall-hook-language = Sprache seiner Nachrichten
onCall-hook-notifies = Benachrichtigt { $names }
onCall-hook-expects = Erwarteter Abstand der Aufrufe: { $pause }
onCall-hook-silent = Still

everyday-commands-remind =
    .command = /remind
    .text = Erinnerung erstellen: me to phone Ana in 20 minutes
everyday-commands-status =
    .command = /status
    .text = Status festlegen oder löschen
everyday-commands-pause =
    .command = /dnd
    .text = Benachrichtigungen pausieren: 30m, until 3pm oder off
everyday-commands-mute =
    .command = /mute
    .text = Diese Unterhaltung oder diesen Thread stummschalten
everyday-commands-unmute =
    .command = /unmute
    .text = Stummschaltung der Unterhaltung oder des Threads aufheben
everyday-commands-away =
    .command = /away
    .text = Dich als abwesend zeigen
everyday-commands-active =
    .command = /active
    .text = Status löschen
everyday-commands-who =
    .command = /who
    .text = Mitglieder anzeigen
everyday-commands-star =
    .command = /star
    .text = Zu Favoriten hinzufügen oder daraus entfernen
everyday-commands-people =
    .command = /people
    .text = Alle Personen anzeigen
everyday-commands-saved =
    .command = /saved
    .text = Gespeicherte Nachrichten anzeigen
everyday-commands-settings =
    .command = /prefs
    .text = Einstellungen öffnen
everyday-commands-rename =
    .command = /rename
    .text = Diesen Kanal umbenennen
everyday-commands-remove =
    .command = /remove
    .text = Jemanden aus diesem Kanal entfernen
everyday-commands-archive =
    .command = /archive
    .text = Diesen Kanal archivieren
everyday-alone = Schreibe nichts hinter { $word }. Um das als Text zu senden, beginne mit /say.
everyday-onlyName = Schreibe hinter { $word } nur einen Namen.
everyday-onlyConversation = Schreibe { $word } allein oder mit einem #Kanal oder @Namen.
everyday-noChannel = Du bist in keinem Kanal namens { $name }.
everyday-muted = { $place } ist stummgeschaltet.
everyday-unmuted = { $place } ist nicht mehr stummgeschaltet.
everyday-followed = Du folgst diesem Thread.
everyday-unfollowed = Du folgst diesem Thread nicht mehr.
everyday-starred = { $place } ist ein Favorit.
everyday-unstarred = { $place } ist kein Favorit mehr.
everyday-removeTitle = { $name } aus { $place } entfernen?
everyday-remind-title = Neue Erinnerung
everyday-remind-text = Text
everyday-remind-own = Nur du erhältst diese Erinnerung.
everyday-remind-other = Das wird zu diesem Zeitpunkt als Nachricht von dir an { $place } gesendet.
everyday-remind-needsTime = Es war nicht zu erkennen, welchen künftigen Zeitpunkt du meinst. Wähle ihn unten.
everyday-remind-needsText = Schreibe den Text der Erinnerung.
everyday-remind-once = Erinnerungen wiederholen sich nicht, daher wurde keine erstellt. Nenne einen einzelnen Zeitpunkt, etwa „on Monday at 9am“. Setze einen Text, der nur nach Wiederholung klingt, in Anführungszeichen.
everyday-remind-scheduled = Deine Nachricht an { $place } ist für { $when } geplant.
everyday-status-away = Abwesend
everyday-status-set = Dein Status: { $status }
everyday-status-cleared = Dein Status ist gelöscht.
everyday-status-tooLong = Ein Status darf höchstens { $most } Zeichen haben.
everyday-pause-usage = Die Dauer war nicht zu erkennen. Versuche „{ $word } 30m“, „{ $word } until 3pm“ oder „{ $word } off“.
everyday-pause-ended = Benachrichtigungen sind wieder eingeschaltet.
everyday-reaction-unknown = Es gibt kein Emoji namens { $name }. Um das als Text zu senden, beginne mit /say.
everyday-reaction-noMessage = Als du zu tippen begonnen hast, gab es keine Nachricht zum Reagieren, oder sie wurde inzwischen gelöscht.
everyday-reaction-unsent = Die letzte Nachricht ist noch nicht gesendet. Reagiere danach.

files-size = { SIZE($bytes) }
files-reasons-file_too_large =
    { IF($limit) ->
        [yes] Zu groß: Eine Datei darf höchstens { SIZE($limit) } haben.
       *[no] Dieser Chat nimmt keine Dateien an.
    }
files-reasons-account_quota = Deine Dateien dürfen { SIZE($limit) } belegen, { SIZE($free) } sind noch frei. Lösche Nachrichten mit Dateien, um Platz zu schaffen.
files-reasons-chat_quota = Die Dateien des Chats dürfen { SIZE($limit) } belegen, { SIZE($free) } sind noch frei. Wende dich an einen Admin des Chats.
files-reasons-no_room = Auf den Festplatten des Chats ist kein Platz mehr für Dateien. Wende dich an einen Admin des Chats.
files-reasons-too_many_files = Der Chat hat so viele Dateien, wie sein Arbeitsspeicher fasst. Wende dich an einen Admin des Chats.
files-reasons-bucket_failed = Der Dateispeicher des Chats antwortet nicht. Versuche es erneut oder sag dem Betreiber des Chats Bescheid.
files-reasons-too_many_uploads = Du hast 100 Dateien, die noch nicht gesendet sind. Sende oder entferne zuerst einige.
files-reasons-no_such_file = Der Chat hat diese Datei nicht mehr: Was nicht gesendet wird, verfällt nach einigen Stunden.
files-reasons-interrupted = Die Seite wurde geschlossen, bevor das Hochladen fertig war.
files-reasons-evicted = Dieses Gerät hat die Datei nicht mehr.
files-reasons-unreadable = Die Datei konnte nicht gelesen werden. Sie wurde geändert oder verschoben, oder es ist ein Ordner.
files-reasons-location = Diese Datei verrät vielleicht, wo sie entstanden ist, und Papo kann das nicht entfernen.
files-reasons-canvas = Der Fingerprinting-Schutz dieses Browsers verhindert das Skalieren des Bildes. Erlaube dieser Website, Canvas-Daten zu lesen, oder wähle ein JPEG oder PNG mit höchstens { SIZE($limit) }.
files-reasons-proxy_limit = Ein Proxy lehnt Anfragen mit 512 KiB ab. Der Betreiber des Chats kann das beheben (docs/proxies.md).
files-failed = { $name }: { $why }
files-attach = Dateien anhängen
files-attached = Angehängte Dateien
files-drop = Zum Anhängen ablegen
files-nowhere = Um eine Datei zu senden, öffne eine Unterhaltung, in der du schreiben kannst.
files-behindDialog = Um eine Datei anzuhängen, schließe zuerst diesen Dialog.
files-folder = { $name } ist ein Ordner. Komprimiere ihn oder wähle die Dateien darin.
files-tooMany = Eine Nachricht kann höchstens { $most } Dateien haben. Sende die übrigen mit der nächsten.
files-unsendable = Eine Datei lässt sich so nicht senden. Behebe das oder entferne sie.
files-preparing = Wird vorbereitet…
files-queued = Wartet…
files-stalled = Wartet auf Verbindung
files-stayOpen = Lass diese Seite geöffnet: Das Gerät kann diese Datei nicht speichern.
files-elsewhere = Wird in einem anderen Tab hochgeladen…
files-progress = { SIZE($sent) } von { SIZE($all) }
files-location-removed = Standort entfernt
files-location-possible = verrät vielleicht den Standort
files-remove = { $name } entfernen
files-chooseAgain = Erneut auswählen
files-anyway = Trotzdem anhängen
files-held = Wird gesendet, sobald die Dateien hochgeladen sind.
files-stuck = Nicht gesendet: Eine Datei wurde nicht hochgeladen.
files-takeBack = Senden abbrechen
files-takenBack = Die Nachricht wurde nicht gesendet. Sie ist wieder in deinem Entwurf.
files-deleteText = Die Nachricht und ihre Dateien verschwinden für alle. Das lässt sich nicht rückgängig machen.
files-open = { $name } vergrößern
files-download = Herunterladen
files-downloadNamed = { $name } herunterladen
files-share = Speichern oder teilen
files-fetching = { SIZE($bytes) } werden heruntergeladen…
files-fetched = Die Datei ist bereit.
files-lost = Diese Datei ist verloren. Sie muss erneut gesendet werden.
files-notFetched = Die Datei konnte nicht heruntergeladen werden. Versuche es erneut.
files-notShared = Die Datei konnte nicht geteilt werden. Öffne den Chat in Safari, um sie herunterzuladen.
files-notShown = Dieses Bild kann hier nicht angezeigt werden.
files-notLoaded = Wird geladen, sobald eine Verbindung besteht.
files-notPlayed = Dieser Browser konnte die Datei nicht abspielen. Lade sie herunter.
files-previous = Vorheriges Bild
files-next = Nächstes Bild
files-zoom = Originalgröße
files-position = { $n } von { $all }
files-incoming-title = Teilen mit…
files-incoming-hint = Nichts wird gesendet, bis du „Senden“ drückst.
files-incoming-leftOut =
    { $count ->
        [one] Eine Datei wurde ausgelassen. Du kannst { SIZE($bytes) } auf einmal teilen.
       *[other] { $count } Dateien wurden ausgelassen. Du kannst { SIZE($bytes) } auf einmal teilen.
    }
files-incoming-undecided = Wähle eine Unterhaltung oder drücke „Schließen“, um das Geteilte zu verwerfen.
files-incoming-gone = Was du geteilt hast, ist nicht mehr da. Teile es erneut.
files-incoming-problems-empty = Die andere App hat nichts geteilt, was Papo annehmen kann.
files-incoming-problems-failed = Dieses Gerät konnte das Geteilte nicht speichern. Hänge es stattdessen in der Unterhaltung an oder füge es dort ein.
files-incoming-problems-foreign = Eine andere Website wollte etwas mit Papo teilen. Das wurde ignoriert.
files-incoming-problems-missed = Papo war für das Geteilte noch nicht bereit. Teile es erneut oder hänge es in der Unterhaltung an.
files-portrait-choose = Bild auswählen
files-portrait-replace = Bild ändern
files-portrait-remove = Bild entfernen
files-portrait-saving = Bild wird gespeichert…
files-portrait-saved = Das Bild ist gespeichert.
files-portrait-removed = Das Bild ist entfernt.
files-portrait-unreadable = Dieser Browser kann die Datei nicht als Bild lesen. Wähle ein JPEG, PNG oder WebP.

notifications-title = Benachrichtigungen
notifications-of = Benachrichtigungen: { $conversation }
notifications-notifyOf = Benachrichtigen über
notifications-levels-all = Alles
notifications-levels-mentions = Erwähnungen
notifications-levels-none = Nichts
notifications-levelHints-all = Jede Nachricht in dieser Unterhaltung.
notifications-levelHints-mentions = Erwähnungen, deine Stichwörter und Antworten in deinen Threads.
notifications-levelHints-none = Schaltet die Unterhaltung stumm, auch Erwähnungen. Nachrichten werden weiter als neu markiert.
notifications-usual = Standard
notifications-channels-title = Standard für Kanäle
notifications-channels-hints-all = Du wirst über jede Nachricht und Antwort benachrichtigt.
notifications-channels-hints-mentions = Du wirst über Erwähnungen, deine Stichwörter und Antworten in deinen Threads benachrichtigt.
notifications-channels-hints-none = Kanäle sind stummgeschaltet, auch bei Erwähnungen und Stichwörtern.
notifications-channels-exceptions = Ein Kanal mit eigener Einstellung behält sie.
notifications-channels-follow = Standard ({ $level })
notifications-channels-followHint = Folgt deinem Standard für alle Kanäle.
notifications-keywords-title = Stichwörter
notifications-keywords-hint = Diese Wörter und Wendungen zählen als Erwähnungen. Nur du siehst sie.
notifications-keywords-label = Neue Stichwörter, durch Kommas getrennt
notifications-keywords-example = z. B. Ausfall, Projekt Apollo
notifications-keywords-add = Hinzufügen
notifications-keywords-yours = Eins deiner Stichwörter
notifications-keywords-remove = { $keyword } entfernen
notifications-keywords-tooMany = Du kannst bis zu { $most } Stichwörter haben.
notifications-keywords-tooLong = „{ $keyword }“ hat mehr als { $most } Zeichen. Trenne Stichwörter durch Kommas.
notifications-keywords-noWord = „{ $keyword }“ braucht einen Buchstaben, eine Ziffer oder ein Emoji.
notifications-keywords-link = „{ $keyword }“ ist ein Link. In Adressen wird nicht nach Stichwörtern gesucht.
notifications-offer = Benachrichtigungen einschalten
notifications-limited = Benachrichtigungen sind eingeschränkt
notifications-notNow = Nicht jetzt
notifications-turnOn = Für dieses Gerät einschalten
notifications-turnOff = Für dieses Gerät ausschalten
notifications-retry = Erneut versuchen
notifications-test-title = Geräte testen
notifications-test-hint = Web-Push klingelt nicht auf einem stummen Handy und kann verspätet ankommen. Papo ersetzt keinen Pager.
notifications-test-send = Test senden
notifications-test-sent = Der Test ist unterwegs an alle deine Geräte. Er braucht so lange wie die Benachrichtigung über eine Nachricht.
notifications-pause = Auf allen Geräten pausieren
notifications-halfHour = 30 Minuten
notifications-hour = 1 Stunde
notifications-morning = Bis morgen früh
notifications-untilResumed = Bis auf Weiteres
notifications-paused = Benachrichtigungen pausiert
notifications-pausedUntil = Benachrichtigungen pausiert bis { $time }
notifications-pausedShort = Pausiert
notifications-resume = Fortsetzen
notifications-states-insecure = Diese Adresse nutzt nur HTTP. Lass Papo daher in einem Tab geöffnet: Es spielt einen Ton ab und markiert sein Symbol. Systembenachrichtigungen, das Aufnehmen von Sprachnachrichten, das Öffnen ohne Netz und das Installieren der App brauchen HTTPS. Bitte den Betreiber des Chats um eine Adresse mit https://.
notifications-states-home_screen = Auf iPhone und iPad funktionieren Benachrichtigungen nur vom Home-Bildschirm aus. Tippe auf „Teilen“, dann auf „Zum Home-Bildschirm“, und öffne Papo von dort.
notifications-states-unsupported = Dieser Browser kann keine Benachrichtigungen anzeigen. Nutze einen anderen oder aktualisiere ihn; iPhone und iPad brauchen mindestens Version 16.4.
notifications-states-blocked = Benachrichtigungen sind für diese Seite blockiert. Erlaube sie in den Einstellungen des Browsers oder Geräts. Private Fenster blockieren sie womöglich immer.
notifications-states-unasked = Auf diesem Gerät ausgeschaltet. Schalte sie ein, um von Direktnachrichten, Erwähnungen und Antworten zu erfahren.
notifications-states-unanswered = Der Browser hat Benachrichtigungen noch nicht erlaubt. Versuche es erneut und wähle „Zulassen“ oder „Erlauben“. Seine Frage kann ein Symbol in der Adressleiste sein.
notifications-states-off = Auf diesem Gerät ausgeschaltet. Deine anderen Geräte sind nicht betroffen.
notifications-states-checking = Eingeschaltet, solange diese Seite geöffnet ist. Es wird geprüft, ob sie auch bei geschlossener Seite ankommen…
notifications-states-subscribed = Benachrichtigungen sind für dieses Gerät eingeschaltet, auch bei geschlossener Seite.
notifications-states-no_worker = Benachrichtigungen kommen bei geschlossener Seite nicht an, und Handys zeigen gar keine: Der Browser hat den Service Worker abgelehnt. Das tut er in privaten Fenstern, bei blockierten Websitedaten und wenn er dem Zertifikat nicht vertraut.
notifications-states-no_push_service = Benachrichtigungen kommen nur, solange diese Seite geöffnet ist: Dieser Browser hat keinen Push-Dienst.
notifications-states-subscription_failed = Benachrichtigungen kommen nur, solange diese Seite geöffnet ist: Der Browser konnte sich nicht bei seinem Push-Dienst anmelden. Vielleicht ist der Dienst in den Browsereinstellungen ausgeschaltet oder wird vom Netzwerk blockiert.
notifications-states-push_off = Benachrichtigungen kommen nur, solange diese Seite geöffnet ist: Der Betreiber des Chats hat Push ausgeschaltet.
notifications-states-bad_endpoint = Benachrichtigungen kommen nur, solange diese Seite geöffnet ist: Der Chat lehnt den Push-Dienst dieses Browsers ab, weil dessen Adresse privat ist oder kein HTTPS nutzt.
notifications-states-not_stored = Benachrichtigungen kommen nur, solange diese Seite geöffnet ist: Der Chat konnte dieses Gerät nicht speichern. Die Seite versucht es weiter.
notifications-unreadablePush = Es gibt eine neue Nachricht.

attention-more =
    { $count ->
        [one] und 1 weitere Unterhaltung
       *[other] und { $count } weitere Unterhaltungen
    }
attention-dismiss = Ausblenden
attention-plainHttp = Ohne HTTPS eingeschränkt
attention-sound-title = Ton
attention-sound-label = Bei neuen Nachrichten und Erinnerungen einen Ton abspielen
attention-sound-hint = Er erklingt in diesem Browser, sobald du auf der Seite geklickt oder getippt hast. Systembenachrichtigungen haben ihren eigenen Ton.
attention-sound-play = Ton testen
attention-sound-refused = Der Browser hat keinen Ton abgespielt. Erlaube Ton für diese Seite und prüfe die Lautsprecher.

sso-failures-not_configured = Single Sign-on ist in diesem Chat nicht eingerichtet. Melde dich mit einem Passwort an.
sso-failures-foreign_origin = Ein Proxy vor dem Chat ändert den Host-Header. Der Betreiber des Chats muss ihn samt Port unverändert weitergeben (docs/proxies.md).
sso-failures-rate_limited = Aus deinem Netzwerk kommen zu viele Anmeldungen. Warte kurz und versuche es erneut.
sso-failures-provider_down = Der Login-Anbieter antwortet nicht. Versuche es später erneut. Passwörter funktionieren weiter, wenn dieser Chat sie erlaubt.
sso-failures-provider_untrusted = Der Chat vertraut dem Zertifikat des Login-Anbieters nicht. Der Betreiber des Chats findet die Details im Log des Gateways.
sso-failures-misconfigured = Die Einstellungen des Chats und des Login-Anbieters passen nicht zusammen. Der Betreiber des Chats findet die Details im Log des Gateways.
sso-failures-refused = Die Anmeldung wurde beim Anbieter abgebrochen oder abgelehnt. Versuche es erneut oder bitte dessen Admin um Zugang.
sso-failures-state_lost = Diese Anmeldung hat zu lange gedauert, wurde schon verwendet oder in einem anderen Browser begonnen. Erlaube Cookies für diese Website und versuche es erneut.
sso-failures-clock = Die Uhren des Chats und des Login-Anbieters weichen um mehr als eine Minute voneinander ab. Der Betreiber des Chats muss sie richtig stellen.
sso-failures-not_in_group = Du bist nicht in der Gruppe, die diesen Chat nutzen darf. Bitte den Admin des Login-Anbieters, dich hinzuzufügen.
sso-failures-too_many_groups = Du bist in so vielen Gruppen, dass der Login-Anbieter sie weglässt. Bitte dessen Admin, nur die Gruppen dieses Chats zu senden.
sso-failures-removed = Dein Login passt zu einem Konto, das deaktiviert oder gelöscht wurde. Wende dich an einen Admin dieses Chats und sag dazu, falls du hier neu bist.
sso-failures-connect_first = Du scheinst hier schon ein Konto zu haben. Melde dich einmal mit dessen Passwort an, um es zu verbinden, oder bitte einen Admin darum.
sso-failures-address_unverified = Ein Konto hier hat deine E-Mail-Adresse, aber der Login-Anbieter hat nicht verifiziert, dass sie dir gehört. Verifiziere sie dort oder wende dich an einen Admin dieses Chats.
sso-failures-ask_administrator = Vielleicht hast du hier schon ein Konto. Bitte einen Admin dieses Chats, sich deinen Login unter „Personen“ anzusehen, und versuche es dann erneut.
sso-failures-login_suspended = Dieser Login wurde bei der Wiederherstellung eines Kontos gesperrt. Wenn er dir gehört, bitte einen Admin dieses Chats, ihn zu entsperren.
sso-failures-unavailable = Der Chat hat nicht geantwortet. Versuche es in ein paar Sekunden erneut.
sso-failures-session_ended = Deine Sitzung endete, bevor das Konto verbunden war. Melde dich mit deinem Passwort an und verbinde es erneut.
sso-failures-already_connected = Dieser Login gehört schon zu einem anderen Konto dieses Chats. Nutze jenes Konto oder bitte einen Admin, nur eins der beiden zu behalten.
sso-enter = Mit { $label } anmelden
sso-enterAndConnect = Anmelden und verbinden
sso-or = oder mit Passwort
sso-title = Single Sign-on
sso-connect = Mit { $label } verbinden
sso-connectHint = Dann kannst du dich bei diesem Konto auch mit { $label } anmelden.
sso-connected = Du kannst dich bei diesem Konto mit { $label } anmelden.
sso-confirm-title = Ist das dein Login?
sso-confirm-text = Wer diesen Login hat, kommt dann in dein Konto. Wenn es nicht deiner ist, brich ab und melde dich zuerst beim Anbieter ab.
sso-confirm-action = Verbinden
sso-expired = Deine Sitzung ist abgelaufen. Was du schreibst, wird gesendet, sobald sie erneuert ist.
sso-pushes-goOn = Dieses Gerät wird weiter über neue Nachrichten benachrichtigt, ohne deren Inhalt.
sso-pushes-stop = Abmelden und das beenden
sso-pushes-stopped = Dieses Gerät erhält keine Benachrichtigungen mehr.
sso-justConnected = Dein Konto ist jetzt mit dem Login-Anbieter verbunden.

search-title = Nachrichten durchsuchen
search-submit = Suchen
search-placeholder = Nachrichten und Dateien suchen
search-here = Diese Unterhaltung durchsuchen
search-typed = In den Nachrichten danach suchen
search-close = Suche schließen
search-results = Suchergebnisse
search-back = Zurück zu den Ergebnissen für „{ $query }“
search-searching = Suche läuft…
search-found =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [0] Bisher 0 Ergebnisse
                [one] Bisher 1 Ergebnis
               *[other] Bisher { $n } Ergebnisse, neueste zuerst
            }
       *[no]
            { $n ->
                [0] 0 Ergebnisse
                [one] 1 Ergebnis
               *[other] { $n } Ergebnisse, neueste zuerst
            }
    }
search-andNear =
    { $n ->
        [one] , dazu 1 ähnliches
       *[other] , dazu { $n } ähnliche
    }
search-foundOnlyNear =
    { $n ->
        [one] Keine genauen Ergebnisse, aber 1 ähnliches
       *[other] Keine genauen Ergebnisse, aber { $n } ähnliche
    }
search-foundRanked =
    { $n ->
        [one] 1 Ergebnis
       *[other] { $n } Ergebnisse, beste zuerst
    }
search-foundBest = Die { $n } besten Ergebnisse
search-near = Ähnliche Ergebnisse
search-nearHint = Mit einigen deiner Wörter oder mit anderen Formen oder Schreibweisen. Die besten stehen oben.
search-order = Ergebnisse sortieren
search-orders-date = Neueste
search-orders-relevance = Relevanteste
search-cutShort = Die Zeit hat nicht gereicht, daher fehlen ältere Nachrichten. Füge einen Filter hinzu oder sortiere nach „Neueste“.
search-nearCutShort = Die Zeit hat nicht gereicht, daher fehlen ältere Nachrichten in den ähnlichen Ergebnissen. Füge einen Filter hinzu, um sie zu erreichen.
search-nearFailed = Die Suche nach ähnlichen Ergebnissen ist fehlgeschlagen.
search-more = Mehr anzeigen
search-older = Ältere Nachrichten durchsuchen
search-nothing = Nichts gefunden für „{ $query }“. Versuche es mit anderen Wörtern oder weniger Filtern.
search-nothingYet = Bisher nichts gefunden für „{ $query }“.
search-unknown = Keine Person oder Unterhaltung, die du sehen kannst, passt zu { LIST($filters) }. Prüfe den Namen oder wähle ihn mit den Buttons oben.
search-badDates = In { LIST($filters) } steht kein Datum. Schreibe es wie 2026-12-31.
search-unsupported = Papo kann nicht nach { LIST($filters) } filtern. Nutze einen der Filter unten oder Anführungszeichen, um nach diesem Text zu suchen.
search-indexing = Der Suchindex wird noch aufgebaut ({ $percent } %). Bis dahin dauert die Suche nach alten Nachrichten länger.
search-offline = Keine Verbindung. Die Suche geht weiter, sobald sie wieder da ist.
search-listOffline = Keine Verbindung. Diese Liste enthält nur, was dieses Gerät schon kannte.
search-failed = Die Suche ist fehlgeschlagen.
search-inThread = In einem Thread
search-privateWith = Unterhaltung mit { $name }
search-keys-from = from
search-keys-in = in
search-keys-after = after
search-keys-before = before
search-filters-from-label = Von
search-filters-from-title = Nachrichten von einer Person oder einem Webhook
search-filters-in-label = In
search-filters-in-title = Nachrichten in einer Unterhaltung
search-filters-after-label = Nach
search-filters-after-title = Nachrichten nach einem Tag
search-filters-before-label = Vor
search-filters-before-title = Nachrichten vor einem Tag
search-findConversation = Unterhaltungen suchen
search-date = Tag
search-dateHint = Der Tag selbst zählt nicht mit.
search-help = So suchst du
search-helpText = Die Suche findet Nachrichten und Dateinamen mit allen deinen Wörtern, auch als Wortanfang oder in anderen Formen. Großschreibung und Akzente spielen keine Rolle.
search-rankingHelp = Sie durchsucht auch die ersten 64 KiB von Textdateien, aber keine PDF- oder Office-Dateien. Ähnliche Ergebnisse verzeihen einen Tippfehler oder ein fehlendes Wort; Anführungszeichen und Filter gelten immer.
search-examples-phrase =
    .example = "guten Morgen"
    .text = Genau diese Wörter, in dieser Reihenfolge
search-examples-either =
    .example = Bug OR Fehler -Test
    .text = Eins der Wörter, aber nicht das mit dem Minus
search-examples-prefix =
    .example = v2*
    .text = Wörter, die so beginnen. Eine Zahl oder ein Wort aus ein oder zwei Buchstaben braucht den Stern
search-examples-from =
    .example = from:@ana
    .text = Von einer Person oder einem Webhook; from:me findet deine eigenen
search-examples-in =
    .example = in:#allgemein
    .text = In einem Kanal; in:@ana in deiner Unterhaltung mit einer Person, in:@ana,@bia in deiner Gruppe mit beiden
search-examples-with =
    .example = with:ana
    .text = In deinen privaten Unterhaltungen und Gruppen mit einer Person
search-examples-mentions =
    .example = mentions:me
    .text = Mit einer Erwähnung; to:me findet zusätzlich Direktnachrichten
search-examples-on =
    .example = on:2026-12-31
    .text = Nach Tag, Monat oder Jahr; auch after:yesterday und before:march
search-examples-since =
    .example = since:monday
    .text = Einschließlich dieses Tages, anders als after: und before:; auch until:last week und during:march
search-examples-has =
    .example = has:link
    .text = Auch has:file, has:image, has:video, has:audio, has:reaction, has:👍 und ext:pdf
search-examples-is =
    .example = is:pinned
    .text = Auch is:saved, is:thread und is:dm
search-examples-not =
    .example = -in:#random
    .text = Ohne das, was dieser Filter findet
search-examples-repeated =
    .example = from:ana from:bia
    .text = Von einer der Personen; auch in:, on: und ext: kannst du wiederholen

retention-title = Aufbewahrung von Nachrichten
retention-change = Ändern
retention-changeFully = Aufbewahrung ändern
retention-brief =
    { $days ->
        [one] 1 Tag aufbewahrt
       *[other] { $days } Tage aufbewahrt
    }
retention-here =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Nachrichten und Dateien werden hier nach 1 Tag gelöscht.
               *[other] Nachrichten und Dateien werden hier nach { $days } Tagen gelöscht.
            }
       *[no] Nachrichten und Dateien werden hier unbegrenzt aufbewahrt.
    }
retention-byChat = Das gilt für den ganzen Chat.
retention-ofChat =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Im ganzen Chat werden Nachrichten und Dateien nach 1 Tag gelöscht.
               *[other] Im ganzen Chat werden Nachrichten und Dateien nach { $days } Tagen gelöscht.
            }
       *[no] Nachrichten und Dateien werden unbegrenzt aufbewahrt, sofern ein Kanal keine Frist setzt.
    }
retention-event =
    { IF($days) ->
        [yes]
            { $days ->
                [one] { $from } hat festgelegt, dass Nachrichten nach 1 Tag gelöscht werden
               *[other] { $from } hat festgelegt, dass Nachrichten nach { $days } Tagen gelöscht werden
            }
       *[no] { $from } hat die Aufbewahrungsfrist des Kanals aufgehoben
    }
retention-titleOf = Aufbewahrung in { $name }
retention-titleOfChat = Aufbewahrung im ganzen Chat
retention-explainChannel = Das gilt für alle Nachrichten und Dateien dieses Kanals, und alle Mitglieder sehen die Frist.
retention-explainChat = Das gilt für alle Kanäle und privaten Unterhaltungen, und alle sehen die Frist. Ein Kanal kann eine kürzere haben.
retention-keep = Unbegrenzt aufbewahren
retention-likeChat =
    { $days ->
        [one] Frist des Chats übernehmen (1 Tag)
       *[other] Frist des Chats übernehmen ({ $days } Tage)
    }
retention-erase = Nach einer Frist löschen
retention-days = Alter in Tagen
retention-shorter = Ist die Frist des Chats kürzer, gilt diese.
retention-confirmTitle =
    { $days ->
        [one] Alles löschen, was älter als 1 Tag ist?
       *[other] Alles löschen, was älter als { $days } Tage ist?
    }
retention-confirmText =
    { IF($place) ->
        [yes]
            { $days ->
                [one] In { $place } werden die Nachrichten und Dateien aus der Zeit vor dem { $before } jetzt für alle gelöscht, auch angeheftete. Neuere folgen, sobald sie 1 Tag alt sind. Das lässt sich nicht rückgängig machen.
               *[other] In { $place } werden die Nachrichten und Dateien aus der Zeit vor dem { $before } jetzt für alle gelöscht, auch angeheftete. Neuere folgen, sobald sie { $days } Tage alt sind. Das lässt sich nicht rückgängig machen.
            }
       *[no]
            { $days ->
                [one] In allen Kanälen und privaten Unterhaltungen werden die Nachrichten und Dateien aus der Zeit vor dem { $before } jetzt für alle gelöscht, auch angeheftete. Neuere folgen, sobald sie 1 Tag alt sind. Das lässt sich nicht rückgängig machen.
               *[other] In allen Kanälen und privaten Unterhaltungen werden die Nachrichten und Dateien aus der Zeit vor dem { $before } jetzt für alle gelöscht, auch angeheftete. Neuere folgen, sobald sie { $days } Tage alt sind. Das lässt sich nicht rückgängig machen.
            }
    }
retention-confirmAction = Alte Nachrichten löschen

reading-messages = Ungelesene Nachrichten oben
reading-mentions = Ungelesene Erwähnungen oben
reading-held = Als ungelesen markiert
reading-jump = Springen
reading-jumpLabel = Zum Ungelesenen springen
reading-markRead = Als gelesen markieren

forwarding-action = Weiterleiten
forwarding-choose = Weiterleiten an
forwarding-to = An { $place } weiterleiten
forwarding-comment = Kommentar hinzufügen (optional)
forwarding-sent = An { $place } weitergeleitet.
forwarding-closed = Du kannst nicht an { $place } schreiben. Wähle eine andere Unterhaltung.
forwarding-onlyPartners = Diese Nachricht ist privat. Nur die Personen aus ihrer Unterhaltung werden sie sehen.
forwarding-onlyMembers = Nur die Mitglieder von { $channel } werden diese Nachricht sehen.
forwarding-notGuests = Gäste sehen diese Nachricht nur, wenn sie in { $channel } sind.
forwarding-copy-offer = Stattdessen Kopie senden
forwarding-copy-terms = Sie nennt, von wem sie stammt, und benachrichtigt keine erwähnten Personen. Sie bleibt, wenn das Original bearbeitet oder gelöscht wird.
forwarding-copy-files =
    { $n ->
        [one] Die Datei wird mitkopiert.
       *[other] Die { $n } Dateien werden mitkopiert.
    }
forwarding-copy-action = Kopie senden
forwarding-copy-copying = Wird kopiert…
forwarding-copy-heading = { $author } schrieb am { $day }:
forwarding-copy-sent = Eine Kopie wurde an { $place } gesendet.
forwarding-copy-lostFile = Die Datei { $name } ist verloren, daher lässt sich diese Nachricht nicht kopieren.
forwarding-copy-noFile = Die Datei { $name } konnte nicht kopiert werden, daher wurde nichts gesendet. Versuche es erneut.
forwarding-mark = Weitergeleitet
forwarding-of = Nachricht von { $author }
forwarding-private = Private Unterhaltung
forwarding-open = Zur Nachricht
forwarding-absent = Diese Nachricht wurde gelöscht, oder du darfst sie nicht lesen.

viewing-view = { $name } ansehen
viewing-readOn = Weiterlesen
viewing-allFiles = Alle { $n } Dateien anzeigen
viewing-fewerFiles = Weniger Dateien anzeigen
viewing-wrap = Lange Zeilen umbrechen
viewing-copy = Text kopieren
viewing-copyPart = Angezeigten Teil kopieren
viewing-lines =
    { $n ->
        [one] 1 Zeile
       *[other] { $n } Zeilen
    }
viewing-cut = Die ersten { $shown } von { $all }. Lade die Datei herunter, um den Rest zu sehen.
viewing-notText = Diese Datei ist kein Text. Lade sie zum Öffnen herunter.
viewing-gone = Diese Datei ist nicht mehr verfügbar.
viewing-noneNearby = Kein Bild in den benachbarten Nachrichten. Drücke erneut, um weiterzusuchen.
viewing-files =
    { $n ->
        [one] 1 Datei: { $names }
       *[other] { $n } Dateien: { $names }
    }
viewing-reactions =
    { $n ->
        [one] 1 Reaktion
       *[other] { $n } Reaktionen
    }
viewing-more = Mehr zu dieser Unterhaltung

voice-name = Sprachnachricht
voice-record = Sprachnachricht aufnehmen
voice-asking = Warten auf das Mikrofon…
voice-recording = Aufnahme läuft
voice-stop = Stopp
voice-discard = Aufnahme verwerfen
voice-unsent = Noch nicht gesendet
voice-kept = Die Aufnahme wurde beendet. Sie wartet in dem Entwurf, in dem du sie begonnen hast.
voice-cut = Die Aufnahme hat ihr Limit erreicht und wurde beendet. Was du bis dahin gesagt hast, bleibt erhalten.
voice-empty = Es wurde nichts aufgenommen. Drücke einmal auf das Mikrofon, sprich und drücke dann „Stopp“.
voice-insecure = Browser erlauben das Mikrofon nur über HTTPS, und das fehlt dieser Adresse. Bitte den Betreiber des Chats darum oder hänge eine Aufnahme aus einer anderen App an.
voice-failed = Das Mikrofon konnte nicht gestartet werden. Schließe andere Apps, die es nutzen, und versuche es erneut.
voice-problems-NotAllowedError = Das Mikrofon ist blockiert. Erlaube es in den Einstellungen deines Browsers oder Geräts für diese Website und versuche es erneut.
voice-problems-NotFoundError = Kein Mikrofon gefunden. Schließe eins an und versuche es erneut.
voice-problems-NotSupportedError = Dieser Browser kann keinen Ton aufnehmen. Hänge stattdessen eine Aufnahme aus einer anderen App an.

calls-title = Anruf
calls-section = Anrufe
calls-message = 📞 Hat einen Anruf gestartet
calls-start = Anruf starten
calls-join = Anruf beitreten
calls-show = Anruf anzeigen
calls-leave = Anruf verlassen
calls-count =
    { $n ->
        [one] 1 Person
       *[other] { $n } Personen
    }
calls-enter = Beitreten
calls-callBack = Zurückrufen
calls-running = Laufender Anruf
calls-ended = Anruf beendet
calls-missed = Verpasster Anruf
calls-empty = Gerade ist niemand dabei
calls-noAnswer = Keine Antwort von { $names }
calls-incoming = { $name } ruft an
calls-accept = Annehmen
calls-decline = Ablehnen
calls-replaces = Wenn du annimmst, verlässt du deinen aktuellen Anruf.
calls-joining = Wird verbunden…
calls-reconnecting = Wird neu verbunden…
calls-failed = Nicht im Anruf
calls-ringing = Es klingelt…
calls-alone = Nur du bist hier
calls-with = Mit { $names }
calls-you = { $name } (du)
calls-screenOf = Bildschirm von { $name }
calls-muted = Mikrofon aus
calls-speaking = Spricht
calls-microphone = Mikrofon
calls-camera = Kamera
calls-screen = Bildschirm teilen
calls-speaker = Lautsprecher
calls-devices = Geräte auswählen
calls-defaultDevice = Systemstandard
calls-unnamedDevices = Der Browser zeigt diese Geräte an, sobald du eins eingeschaltet hast.
calls-people = Personen im Anruf
calls-screens = Geteilte Bildschirme
calls-enlarge = Anruf vergrößern
calls-shrink = Chat wieder anzeigen
calls-soundBlocked = Der Browser hat den Ton des Anrufs blockiert.
calls-startSound = Ton abspielen
calls-muteKey = mod Shift Leertaste
calls-muteHint = Mikrofon aus- oder einschalten
calls-notHere = In dieser Unterhaltung kannst du gerade nicht anrufen.
calls-noMedia =
    { IF($address) ->
        [yes] Ton und Video erreichen { $address } auf Port { $port } weder per UDP noch per TCP.
       *[no] Ton und Video erreichen den Anrufserver auf Port { $port } weder per UDP noch per TCP.
    }
calls-onlyTcp = Port { $port } antwortet nur per TCP. Anrufe funktionieren, können aber stocken. Öffne ihn auch für UDP.
calls-mediaProblems-port = Der Port ist geschlossen. Der Betreiber des Chats muss ihn öffnen, sofern nicht dein eigenes Netzwerk ihn blockiert.
calls-mediaProblems-loopback = Die Adresse ist falsch: Sie funktioniert nur auf dem Server selbst. Der Betreiber des Chats muss eine einstellen, die Browser erreichen.
calls-mediaProblems-firefox = Firefox sendet keine Anrufe an diese Adresse. Nutze einen anderen Browser oder stelle für Anrufe die Netzwerkadresse des Rechners ein.
calls-mediaProblems-address = Die Adresse ist vielleicht falsch, denn du erreichst den Chat unter einer anderen. Wenn sie stimmt, ist der Port geschlossen.
calls-mediaProblems-private = Die Adresse ist privat und daher für alle außerhalb des Servernetzwerks falsch. Wenn du in diesem Netzwerk bist, ist der Port geschlossen.
calls-mediaProblems-media = Wenn das die Adresse des Servers ist, ist der Port geschlossen. Sonst ist die Adresse falsch. Der Betreiber des Chats kann beides prüfen.
calls-problems-insecure = Browser erlauben Mikrofon, Kamera und Bildschirm nur über HTTPS, und das fehlt dieser Adresse. Hier kannst du nur zuhören und zusehen.
calls-problems-server = Der Anrufserver (LiveKit) ist nicht erreichbar. Wenn Nachrichten noch funktionieren, sollte der Betreiber des Chats ihn prüfen.
calls-problems-secret = Der Anrufserver (LiveKit) lehnt diesen Chat ab. Der Betreiber des Chats muss beiden dasselbe Secret geben.
calls-problems-unsupervised = Der Koordinator erreicht LiveKit nicht und kann daher niemanden aus einem Anruf entfernen. Prüfe die URL und das Secret der Server.
calls-problems-slept = Du hast den Anruf verlassen, weil dieses Gerät im Ruhezustand war.
calls-problems-gateway = Die Verbindung des Anrufs wurde unterwegs blockiert. Ein Proxy vor dem Chat muss WebSockets unter call/ durchlassen.
calls-problems-library = Das Skript für Anrufe konnte nicht geladen werden. Lade die Seite neu. Hilft das nicht, findet der Betreiber den Grund im Log des Gateways.
calls-problems-unsupported = Dieser Browser unterstützt keine Anrufe, oder WebRTC ist darin ausgeschaltet.
calls-problems-no_access = Der Anruf ist beendet, oder du hast keinen Zugang mehr dazu.
calls-problems-no_calls = Anrufe sind ausgeschaltet: Die Server haben keinen Anrufserver, oder dieser Chat ist der Probelauf einer Wiederherstellung.
calls-problems-call_running = Hier ging gerade ein anderer Anruf zu Ende. Versuche es erneut.
calls-isOff-microphone = Dein Mikrofon ist aus.
calls-isOff-camera = Deine Kamera ist aus.
calls-isOff-screen = Dein Bildschirm wird nicht geteilt.
calls-deviceProblems-blocked = Erlaube dieser Website den Zugriff in den Einstellungen deines Browsers oder Geräts und versuche es erneut.
calls-deviceProblems-missing = Der Browser hat kein solches Gerät gefunden. Schließe eins an und versuche es erneut.
calls-deviceProblems-busy = Das Gerät konnte nicht gestartet werden. Schließe andere Apps, die es nutzen, und versuche es erneut.
calls-deviceProblems-unplugged = Das Gerät wurde getrennt. Drücke seinen Button, um ein anderes zu nutzen.
calls-test-title = Testanruf
calls-test-hint = Er prüft den Weg von diesem Browser zum Anrufserver und klingelt bei niemandem. Probiere ihn in jedem Netzwerk aus, das dein Team nutzt.
calls-test-destination = Browser senden Ton und Video an { $address }, Port { $port }.
calls-test-start = Testanruf starten
calls-test-running = Test läuft… Das kann eine halbe Minute dauern.
calls-test-passed = Anrufe funktionieren in diesem Browser.
calls-test-failed = Der Test hat ein Problem gefunden.
calls-test-works = Funktioniert.
calls-test-onlyHere = Dieser Rechner braucht es nicht, aber alle anderen.
calls-test-checks-https = HTTPS
calls-test-checks-server = Anrufserver
calls-test-checks-media = Adresse und Port
calls-test-checks-udp = UDP
calls-test-checks-microphone = Mikrofon

writing-toggle = Formatierung und Vorschau
writing-formatting = Formatierung
writing-formats-bold = Fett
writing-formats-italic = Kursiv
writing-formats-strike = Durchgestrichen
writing-formats-link = Link
writing-formats-list = Aufzählung
writing-formats-numbers = Nummerierte Liste
writing-formats-quote = Zitat
writing-formats-code = Code
writing-formats-block = Codeblock
writing-inCode = Text in einem Codeblock lässt sich nicht formatieren.
writing-preview = Vorschau
writing-emptyPreview = Hier erscheint deine Nachricht so, wie die anderen sie sehen werden.
writing-noPreview = Für diesen Text gibt es keine Vorschau.
writing-previewFailed = Die Vorschau ist gerade nicht verfügbar.
writing-tooLong = Die Nachricht ist { $n } Zeichen zu lang.
writing-attachPaste = Eingefügten Text als Datei anhängen
writing-attachAll = Als Datei anhängen
writing-fileName = text
writing-stays = Dein Text ist noch da.
writing-noFilesInEdit = Beim Bearbeiten lässt sich keine Datei hinzufügen. Sende sie in einer neuen Nachricht.
writing-nowhere = Hier gibt es kein Feld für diesen Text. Wähle ein Feld oder eine Unterhaltung, in der du schreiben kannst.
writing-correcting = Du bearbeitest deine letzte Nachricht. Enter speichert, Esc bricht ab.
writing-notCorrected = Die Nachricht, die du bearbeitet hast, ist nicht mehr da. Du kannst diesen Text als neue senden.
writing-call = Anruf starten
writing-callHint = Anruf starten. Alle mit dem Link können beitreten.
writing-callText = 📞 Anruf beitreten: { $address }
writing-noCalls = Dieser Chat hat keinen Meeting-Dienst. Der Betreiber kann einen einrichten (docs/optional-services.md#calls).
writing-newcomer-added = { $name } wurde hinzugefügt und über deine Nachricht benachrichtigt.
writing-newcomer-joined = { $name } ist nach deiner Nachricht beigetreten und wurde nicht benachrichtigt.
writing-newcomer-notify = { $name } benachrichtigen
writing-newcomer-notified = { $name } wurde über deine Nachricht benachrichtigt.
writing-commands-call =
    .command = /call
    .text = Anruf starten
writing-commands-poll =
    .command = /poll
    .text = Umfrage erstellen
writing-commands-message =
    .command = /msg
    .text = Jemandem privat schreiben
writing-commands-search =
    .command = /search
    .text = Alle Nachrichten durchsuchen
writing-commands-join =
    .command = /join
    .text = Einem Kanal beitreten
writing-commands-leave =
    .command = /leave
    .text = Diesen Kanal verlassen
writing-commands-invite =
    .command = /invite
    .text = Jemanden zu diesem Kanal hinzufügen
writing-commands-subject =
    .command = /topic
    .text = Thema anzeigen oder ändern
writing-commands-me =
    .command = /me
    .text = Sagen, was du gerade tust
writing-commands-shrug =
    .command = /shrug
    .text = ¯\_(ツ)_/¯ anfügen
writing-commands-say =
    .command = /say
    .text = Befehl als Text senden
writing-commands-help =
    .command = /help
    .text = Tastenkürzel, Formatierung und Befehle anzeigen
writing-keys-attach =
    .keys = mod U
    .text = Datei anhängen
writing-keys-react =
    .keys = mod Shift \
    .text = Auf die letzte Nachricht reagieren
writing-keys-indent =
    .keys = Tab / Shift Tab
    .text = Am Anfang eines Listenpunkts: ein- oder ausrücken
writing-keys-pastePlain =
    .keys = mod Shift V
    .text = Als reinen Text einfügen
writing-keys-commands =
    .keys = /
    .text = Am Anfang einer Nachricht: Befehle anzeigen

content-copyCode = Code kopieren
content-copySource = Text kopieren
content-notCopied = Der Browser erlaubt der Seite das Kopieren nicht. Markiere den Text und kopiere ihn selbst.
content-unfold = Mehr anzeigen
content-fold = Weniger anzeigen
content-done = Erledigt
content-notDone = Nicht erledigt

activity-title = Aktivität
activity-filter = Anzeigen
activity-unread = Ungelesen
activity-all = Alle
activity-nothingYet = Noch nichts für dich
activity-nothing = Hier erscheinen Erwähnungen, Direktnachrichten und Antworten für dich.
activity-nothingUnread = Du bist auf dem Laufenden
activity-showRead = Frühere Aktivität anzeigen
activity-older = Ältere Nachrichten anzeigen
activity-earlier =
    { $n ->
        [one] 1 frühere Nachricht anzeigen
       *[other] { $n } frühere Nachrichten anzeigen
    }
activity-openWhole = Zur Unterhaltung
activity-calls-mention = Erwähnung
activity-calls-private = Direktnachricht
activity-calls-reply = Antworten
activity-calls-reminder = Erinnerung
activity-isRead = Gelesen
activity-arrivals = { $n } neue anzeigen
activity-reply = Antworten
activity-answered = Du: { $text }
activity-markOne = Als gelesen markieren
activity-markAll = Alle als gelesen markieren
activity-markAllHint = Die anderen Nachrichten deiner Kanäle bleiben ungelesen
activity-actions-more = Weitere Aktionen
activity-actions-unread = Als ungelesen markieren
activity-unreads-title = Ungelesen
activity-unreads-nothing = Hier erscheinen neue Nachrichten aus allen deinen Unterhaltungen.
activity-unreads-conversations =
    { $n ->
        [one] 1 Unterhaltung
       *[other] { $n } Unterhaltungen
    }
activity-unreads-more = Mehr anzeigen ({ $n })
activity-unreads-skip = Alle als gelesen markieren
activity-unreads-restAtEnd = Die weiteren Nachrichten von { $name } bleiben ungelesen, am Ende der Liste.
activity-unreads-undo = Rückgängig
activity-unreads-question = Ungesehene Nachrichten als gelesen markieren?
activity-unreads-hidden =
    { $n ->
        [one] 1 Nachricht für dich wird in der Liste noch nicht angezeigt.
       *[other] { $n } Nachrichten für dich werden in der Liste noch nicht angezeigt.
    }
activity-unreads-absent = Ungelesen, aber nicht geladen
activity-unreads-hints-move =
    .keys = J K
    .text = Wechseln
activity-unreads-hints-open =
    .keys = Enter
    .text = Öffnen
activity-unreads-hints-markRead =
    .keys = Esc
    .text = Als gelesen markieren
activity-unreads-hints-undo =
    .keys = Z
    .text = Rückgängig
activity-threads-nothingYet = Noch keine Threads
activity-threads-follow = Folgen
activity-threads-unfollow = Nicht mehr folgen
activity-threads-followHint = Antworten in Threads, denen du folgst, erscheinen unter „Aktivität“
activity-threads-alsoTo = Auch an { $channel } senden
activity-threads-alsoToConversation = Auch an die Unterhaltung senden
activity-threads-alsoSent = Auch an den Kanal gesendet
activity-threads-alsoSentToConversation = Auch an die Unterhaltung gesendet
activity-threads-replyTo =
    { IF($root) ->
        [yes] Antwort auf: { $root }
       *[no] Antwort in einem Thread
    }
activity-threads-lastReply = Zuletzt von { $name }, { $when }
activity-saved-title = Gespeichert
activity-saved-nothingYet = Noch nichts gespeichert
activity-saved-nothing = Wähle im Menü einer Nachricht „Für später speichern“ oder „Erinnere mich“. Nur du siehst diese Liste.
activity-saved-save = Für später speichern
activity-saved-unsave = Aus „Gespeichert“ entfernen
activity-saved-remove = Entfernen
activity-saved-done = Für später gespeichert.
activity-saved-removed = Aus „Gespeichert“ entfernt.
activity-saved-remind = Erinnere mich
activity-saved-change = Erinnerung ändern
activity-saved-inMinutes = In { $n } Minuten
activity-saved-inHours =
    { $n ->
        [one] In 1 Stunde
       *[other] In { $n } Stunden
    }
activity-saved-tomorrow = Morgen
activity-saved-nextWeek = Nächste Woche
activity-saved-chosen = Anderer Zeitpunkt
activity-saved-set = Erinnerung erstellen
activity-saved-past = Wähle einen Zeitpunkt in der Zukunft.
activity-saved-willRemind = Erinnerung für { $when } erstellt.
activity-saved-cancel = Erinnerung entfernen
activity-saved-cancelled = Erinnerung entfernt. Die Nachricht bleibt gespeichert.

keys-titles-moving = Navigation
keys-titles-places = Ansichten
keys-titles-lists = Ungelesen, Aktivität und andere Listen
keys-titles-messages = Schreiben und Nachrichten
keys-titles-formatting = Formatierung
keys-titles-mentions = Erwähnungen und Emojis
keys-titles-commands = Befehle
keys-titles-examples = Beispiele für Befehle
keys-titles-times = Zeitangaben in Befehlen
keys-moving-jump =
    .keys = mod K
    .text = Suchen oder zu einer Unterhaltung springen
keys-moving-searchAll =
    .keys = mod G
    .text = Alle Nachrichten durchsuchen
keys-moving-searchHere =
    .keys = mod F
    .text = Diese Unterhaltung durchsuchen
keys-moving-conversation =
    .keys = Alt ↑ / Alt ↓
    .text = Vorherige oder nächste Unterhaltung
keys-moving-unreadConversation =
    .keys = Alt Shift ↑ / ↓
    .text = Zurück oder weiter zu ungelesenen Unterhaltungen und Threads
keys-moving-markAll =
    .keys = Shift Esc
    .text = Alles als gelesen markieren
keys-moving-list =
    .keys = ↑ / ↓ / →
    .text = In der Liste der Unterhaltungen: von einer zur nächsten und zu ihrem Menü
keys-moving-pane =
    .keys = F6 / Shift F6
    .text = Nächster oder vorheriger Bereich; auch mit Strg
keys-moving-firstUnread =
    .keys = mod J
    .text = Zur ersten ungelesenen Nachricht
keys-moving-closePanel =
    .keys = mod .
    .text = Seitenbereich schließen
keys-moving-settings =
    .keys = mod ,
    .text = Einstellungen öffnen
keys-spare = Wenn dein Browser eins dieser Kürzel selbst belegt, drücke den Buchstaben mit { $keys }.
keys-places-unreads = Alle ungelesenen Nachrichten
keys-places-activity = Aktivität
keys-places-threads = Threads
keys-places-saved = Gespeichert
keys-places-private = Private Unterhaltungen
keys-places-write = Jemandem schreiben
keys-places-channels = Alle Kanäle
keys-places-people = Alle Personen
keys-places-details = Details dieser Unterhaltung
keys-places-status = Dein Status
keys-lists-conversation =
    .keys = J / K
    .text = Nächste oder vorherige Unterhaltung
keys-lists-open =
    .keys = Enter
    .text = Neben der Liste öffnen
keys-lists-markRead =
    .keys = M
    .text = Als gelesen markieren
keys-lists-showNew =
    .keys = N
    .text = Anzeigen, was inzwischen angekommen ist
keys-lists-markAndGoOn =
    .keys = Esc
    .text = In „Ungelesen“: als gelesen markieren und weiter
keys-lists-undo =
    .keys = Z / mod Z
    .text = In „Ungelesen“: letzte Markierung rückgängig machen
keys-formattingHint = Nachrichten nutzen Markdown. Zeichen innerhalb eines Worts oder Pfads bewirken nichts, und HTML bleibt Text.
keys-formatting-bold =
    .example = **fett**
    .text = Fett, mit zwei Sternchen
keys-formatting-italic =
    .example = *kursiv*  _kursiv_
    .text = Kursiv
keys-formatting-struck =
    .example = ~gestrichen~
    .text = Durchgestrichen; auch mit zwei Tilden
keys-formatting-code =
    .example = `Code`
    .text = Code
keys-formatting-block =
    .example = ```yaml
    .text = Ein Codeblock, bis zu einer Zeile mit ```. Die Sprache ist optional und sorgt für Farben
keys-formatting-link =
    .example = [Text](Adresse)
    .text = Ein Link. Du kannst auch eine Adresse über markierten Wörtern einfügen
keys-formatting-lineStart =
    .example = #  >  -  1.
    .text = Am Zeilenanfang, vor einem Leerzeichen: Überschrift, Zitat oder Liste
keys-formatting-task =
    .example = - [ ]  - [x]
    .text = Eine Aufgabe, die du abhakst, indem du die Nachricht bearbeitest
keys-formatting-table =
    .example = | a | b |
    .text = Eine Tabelle, mit |-|-| als zweiter Zeile. Dort steht -: für rechtsbündig und :-: für zentriert. Schreibe \| für einen senkrechten Strich in einer Zelle. Du kannst auch Zellen aus einer Tabellenkalkulation einfügen
keys-mentions-person =
    .example = @ana
    .text = Dieses Konto benachrichtigen, sonst das einzige Mitglied, dessen Anzeigename so beginnt
keys-mentions-all =
    .example = @all
    .text = Alle Mitglieder benachrichtigen, aber nicht aus einem Thread; auch @channel und @everyone
keys-mentions-here =
    .example = @here
    .text = Die Mitglieder benachrichtigen, die online sind, oder alle, wenn es mehr als 50 sind
keys-mentions-handle =
    .example = @design
    .text = Die Mitglieder des Kanals mit diesem Handle benachrichtigen, wenn sie in dieser Unterhaltung sind
keys-mentions-emoji =
    .example = :tada:
    .text = Ein Emoji, mit seinem Namen bei GitHub oder Slack; auch :clap::skin-tone-4:
keys-mentions-react =
    .example = +:eyes:
    .text = Auf die letzte Nachricht reagieren
keys-commandsHint = Tippe sie am Anfang einer Nachricht. Die portugiesischen Namen funktionieren auch. Ein Bot kann einige dieser Namen belegt haben.
keys-close =
    .command = /close
    .text = Diese private Unterhaltung schließen oder diesen Kanal verlassen
keys-examples-message =
    .example = /msg ana Hallo
    .text = An jemanden oder an einen #Kanal schreiben
keys-examples-poll =
    .example = /poll "Mittagessen?" "Pizza" "Sushi"
    .text = Eine Frage und 2 bis 10 Optionen
keys-examples-remind =
    .example = /remind me to phone Ana at 3pm
    .text = Setze den Text in Anführungszeichen, wenn er selbst eine Zeit nennt
keys-examples-schedule =
    .example = /remind #design Demo tomorrow
    .text = Eine Nachricht von dir an einen #Kanal oder @Namen planen
keys-examples-reminders =
    .example = /remind list
    .text = Deine geplanten Nachrichten anzeigen
keys-examples-status =
    .example = /status :palm_tree: Urlaub until Monday
    .text = Ohne „until“ oder „for“ gilt er bis /status clear
keys-examples-mute =
    .example = /mute #random
    .text = Eine andere Unterhaltung stummschalten. Mit /mute allein folgst du einem Thread nicht mehr
keys-timesHint = Zeitangaben tippst du auf Englisch. Sie gelten in der Zeitzone deines Geräts. Die Region deines Browsers entscheidet, ob 5/4 im April oder im Mai liegt.
keys-times-duration =
    .example = in 20 minutes
    .text = Auch „in 1h30“ und „in two weeks“
keys-times-time =
    .example = at 3pm
    .text = Auch „15:30“, „at noon“ und „tonight“. Von „at 1“ bis „at 6“ ist der Nachmittag gemeint
keys-times-day =
    .example = tomorrow
    .text = Ein Tag, um 9:00. Auch „on Friday“, „next week“, „March 15“ und „2027-03-15“
keys-times-dayAndTime =
    .example = Friday at 3pm
    .text = Ein Tag mit Uhrzeit. Auch „Friday morning“

arranging-favourites = Favoriten
arranging-muted = Stummgeschaltet
arranging-replies =
    { $n ->
        [one] 1 neue Antwort
       *[other] { $n } neue Antworten
    }
arranging-beyond =
    { IF($calling) ->
        [yes] { $unread } ungelesen · { $calling } für dich
       *[no] { $unread } ungelesen
    }
arranging-edges-up = Ungelesene Unterhaltungen weiter oben anzeigen
arranging-edges-down = Ungelesene Unterhaltungen weiter unten anzeigen
arranging-nothingElse = Sonst ist nichts ungelesen.
arranging-options = Optionen für { $name }
arranging-markRead = Als gelesen markieren
arranging-favourite = Zu Favoriten hinzufügen
arranging-unfavourite = Aus Favoriten entfernen
arranging-moveTo = Nach „{ $name }“ verschieben
arranging-takeOut = Aus „{ $name }“ entfernen
arranging-moveToNew = In neuen Abschnitt verschieben
arranging-mute = Stummschalten
arranging-unmute = Stummschaltung aufheben
arranging-close = Unterhaltung schließen
arranging-readAndClose = Als gelesen markieren und schließen
arranging-reopen = In der Liste behalten
arranging-sectionOptions = Optionen für den Abschnitt { $name }
arranging-newSection = Neuer Abschnitt
arranging-name = Name des Abschnitts
arranging-hint = Nur du siehst deine Abschnitte, auf allen deinen Geräten.
arranging-needsName = Gib dem Abschnitt einen Namen.
arranging-nameTaken = Du hast schon einen Abschnitt mit diesem Namen. Wähle einen anderen.
arranging-empty = Verschiebe eine Unterhaltung über ihr Menü hierher.
arranging-rename = Abschnitt umbenennen
arranging-up = Nach oben
arranging-down = Nach unten
arranging-remove = Abschnitt entfernen
arranging-removeTitle = Abschnitt „{ $name }“ entfernen?
arranging-removeText = Seine Unterhaltungen bleiben in deiner Liste.
arranging-status-title = Dein Status
arranging-status-open = Status festlegen
arranging-status-text = Status
arranging-status-hint = Andere sehen ihn, wenn sie dir schreiben. Er pausiert deine Benachrichtigungen nicht.
arranging-status-presets-meeting = 📅 Im Meeting
arranging-status-presets-lunch = 🍽️ Mittagspause
arranging-status-presets-sick = 🤒 Krank
arranging-status-presets-holiday = 🌴 Im Urlaub
arranging-status-end = Anzeigen
arranging-status-ends-hour = Eine Stunde lang
arranging-status-ends-tomorrow = Bis zum Ende des Tages
arranging-status-ends-monday = Bis Montag
arranging-status-ends-chosen = Bis zu einem bestimmten Zeitpunkt
arranging-status-ends-never = Bis ich ihn lösche
arranging-status-time = Datum und Uhrzeit
arranging-status-clear = Status löschen
arranging-status-needsText = Schreibe einen Status oder wähle einen aus.
arranging-status-needsFuture = Wähle einen Zeitpunkt in der Zukunft.
arranging-status-until = { $text } bis { $time }
arranging-hours-title = Arbeitszeit
arranging-hours-open = Arbeitszeit festlegen
arranging-hours-hint = Außerhalb dieser Zeit wirst du nur über deine Erinnerungen benachrichtigt. Neue Nachrichten werden weiter markiert, und wer dir schreibt, sieht, wann deine Arbeitszeit beginnt. Sie darf über Mitternacht gehen.
arranging-hours-always = Du wirst jederzeit benachrichtigt.
arranging-hours-only = Du wirst nur während deiner Arbeitszeit benachrichtigt: { $hours }.
arranging-hours-days = Tage
arranging-hours-start = Von
arranging-hours-end = Bis
arranging-hours-zone = Zeitzone
arranging-hours-local = { $zone } (dieses Gerät)
arranging-hours-clear = Jederzeit benachrichtigen
arranging-hours-needsDay = Wähle mindestens einen Tag.
arranging-hours-outside = Außerhalb der Arbeitszeit
arranging-hours-change = Ändern

accounts-unclaimed = war noch nie angemeldet
accounts-secondFactor = nutzt einen zweiten Faktor
accounts-guest-mark = Gast
accounts-guest-explain = Gäste sehen nur ihre eigenen Kanäle und die Personen darin.
accounts-guest-warningTitle = Öffentliche Kanäle sind nicht geheim.
accounts-guest-warning = Wer den ZeroMQ-Proxy des Chats erreicht oder ein Konto erstellen kann, kann sie trotzdem lesen. Was Gäste nicht sehen dürfen, gehört in private Kanäle.
accounts-guest-link = Nur Gastzugang
accounts-guest-channels = Kanäle der Gäste
accounts-guest-addChannel = Kanal hinzufügen
accounts-guest-needsChannel = Füge mindestens einen Kanal für die Gäste hinzu.
accounts-guest-end = Letzter Tag des Zugangs (optional)
accounts-guest-newEndHint = Der letzte Tag als Gast ist vorbei. Ohne einen neuen bleibt die Person ohne Enddatum.
accounts-guest-endHint = Am Ende dieses Tages wird das Konto deaktiviert.
accounts-guest-linkFor =
    { IF($channels) ->
        [yes]
            { IF($end) ->
                [yes] Für Gäste von { LIST($channels) }, mit Zugang { $end }
               *[no] Für Gäste von { LIST($channels) }
            }
       *[no]
            { IF($end) ->
                [yes] Für Gäste von Kanälen, die du nicht sehen kannst, mit Zugang { $end }
               *[no] Für Gäste von Kanälen, die du nicht sehen kannst
            }
    }
accounts-guest-title = { $name } zum Gast machen?
accounts-guest-keeps = Diese Person bleibt in ihren bisherigen Kanälen, aber keiner gehört ihr mehr.
accounts-guest-endTitle = Wie lange bleibt { $name }?
accounts-guest-isGuest =
    { IF($end) ->
        [yes] { $name } ist Gast { $end }.
       *[no] { $name } ist Gast ohne Enddatum.
    }
accounts-guest-memberTitle = { $name } zum Mitglied machen?
accounts-guest-memberText = Mitglieder lesen alle öffentlichen Kanäle, sehen alle Personen und haben kein Enddatum.
accounts-guest-isMember = { $name } ist jetzt Mitglied.
accounts-guest-noPassword = Einen Namen ohne Passwort können alle nutzen, daher kann er kein Gast sein.
accounts-guest-noOwner = { $name } ist Gast und kann nicht Inhaber eines Kanals sein.
accounts-guest-self =
    { IF($end) ->
        [yes] Du bist { $end } Gast in diesem Chat.
       *[no] Du bist Gast in diesem Chat.
    }
accounts-guest-noChannel = Du bist Gast und derzeit in keinem Kanal. Bitte die Person, die dich eingeladen hat, dich zu einem hinzuzufügen.
accounts-guest-leave = Als Gast siehst du diesen Kanal dann nicht mehr und kannst nicht selbst zurückkommen. Sein Inhaber oder ein Admin müsste dich hinzufügen.
accounts-email-title = E-Mail-Adresse von { $name }
accounts-email-label = E-Mail-Adresse
accounts-email-hint = Lass das Feld leer, um die Adresse zu löschen.
accounts-email-whoSees = Nur diese Person, die Admins und von ihnen zugelassene Bots sehen sie.
accounts-email-claims = Das erste Single Sign-on mit dieser verifizierten Adresse erhält das Konto und seine Nachrichten.
accounts-email-own = Nur du, die Admins und von ihnen zugelassene Bots sehen deine E-Mail-Adresse.
accounts-email-erase = Löschen
accounts-email-eraseTitle = Deine E-Mail-Adresse löschen?
accounts-email-eraseText = Nur ein Admin oder dein Firmenverzeichnis kann sie wieder eintragen.
accounts-deactivate-title = { $name } deaktivieren?
accounts-deactivate-text = Sitzungen, Passwort, Tokens und Benachrichtigungen enden sofort. Die Nachrichten bleiben. Du kannst das Konto später reaktivieren.
accounts-deactivate-done = { $name } wurde deaktiviert.
accounts-handover-admins = die Admins
accounts-handover-role = Die Person ist dann nicht mehr Admin.
accounts-handover-channel = #{ $name } geht an { $heir } über.
accounts-handover-abandoned = Es bleibt niemand, der #{ $name } übernehmen kann.
accounts-handover-hidden =
    { $n ->
        [one] 1 privater Kanal, den du nicht sehen kannst, verliert seinen Inhaber.
       *[other] { $n } private Kanäle, die du nicht sehen kannst, verlieren ihren Inhaber.
    }
accounts-handover-hook = Der Webhook „{ $name }“ postet weiter in #{ $channel } und geht an { $heir } über.
accounts-handover-bot = Der Bot { $name } geht an die Admins über.
accounts-handover-botToken = Der Bot { $name } verliert die Tokens, die diese Person erstellt hat.
accounts-handover-tokens =
    { $n ->
        [one] 1 Token wird ungültig.
       *[other] { $n } Tokens werden ungültig.
    }
accounts-handover-links =
    { $n ->
        [one] 1 Einladungslink, den die Person erstellt oder genutzt hat, wird ungültig.
       *[other] { $n } Einladungslinks, die die Person erstellt oder genutzt hat, werden ungültig.
    }
accounts-handover-nothing = Kein Kanal, Webhook oder Bot geht an jemand anderen über.
accounts-reactivate-title = { $name } reaktivieren?
accounts-reactivate-text = Die Person kehrt in ihre Kanäle zurück. Das alte Passwort und die alten Tokens bleiben ungültig.
accounts-reactivate-bySso = Sie kann wieder Single Sign-on nutzen.
accounts-reactivate-byLink = Als Nächstes erhältst du einen Link, mit dem sie ein neues Passwort wählt.
accounts-reactivate-byOperator = Ihren Link für ein neues Passwort kann nur der Betreiber der Server erstellen, mit „papo invite“.
accounts-reactivate-done = { $name } wurde reaktiviert.
accounts-deletion-withMessages = Zuerst alle Nachrichten und Dateien des Kontos löschen
accounts-deletion-hint = Sie verschwinden für alle, auch in privaten Unterhaltungen. Nach dem Löschen des Kontos geht das nicht mehr.
accounts-deletion-deactivates = Wenn du das wählst, wird das Konto sofort deaktiviert.
accounts-deletion-askAdministrator = Ein Admin kann alle Nachrichten des Kontos löschen, aber nur, solange es existiert.
accounts-deletion-waiting = Die Nachrichten werden gelöscht, danach das Konto. Wenn du jetzt abbrichst oder gehst, verschwinden die Nachrichten trotzdem, aber das Konto bleibt, bis du es erneut löschst.
accounts-deletion-stopped = Das Konto von { $name } wurde nicht gelöscht.
accounts-deleteMessages-title = Alle Nachrichten von { $name } löschen?
accounts-deleteMessages-text = Die Nachrichten und Dateien verschwinden für alle, in allen Kanälen und privaten Unterhaltungen. Das lässt sich nicht rückgängig machen.
accounts-deleteMessages-done = Die Nachrichten von { $name } werden gelöscht.

logins-endedAccess = Auch ein deaktiviertes Konto kann sich nicht anmelden, etwa das eines Gastes, dessen Zugang abgelaufen ist. Wende dich dann an einen Admin.
logins-onlyOperator = Für einen anderen Admin oder bei geschlossener Registrierung kann das nur der Betreiber des Chats.
logins-refused-title = Abgelehnte Logins
logins-refused-hint = Diese Personen haben Single Sign-on versucht und haben vielleicht schon ein Konto. Wenn es nicht ihres ist, lass sie als andere Person zu.
logins-refused-waiting =
    { $n ->
        [one] 1 abgelehnter Login
       *[other] { $n } abgelehnte Logins
    }
logins-refused-nameless = Jemand ohne Namen
logins-refused-verified = verifiziert
logins-refused-unverified = nicht verifiziert
logins-refused-reasons-in_use = Passt zum Konto { $name }, das schon genutzt wird.
logins-refused-reasons-unverified = Passt zum Konto { $name }, aber ohne Nachweis.
logins-refused-reasons-deactivated = Passt zum Konto { $name }, das deaktiviert wurde.
logins-refused-reasons-disconnected = War früher mit { $name } verbunden.
logins-refused-reasons-deleted = Passt zu einem Konto, das gelöscht wurde.
logins-refused-reasons-same_name = Hat denselben Namen wie { $name }.
logins-refused-reasons-ambiguous = Passt zu mehreren Konten.
logins-refused-reasons-other_person = Passt zum Konto { $name }, das jemand anderem zu gehören scheint.
logins-refused-remedies-in_use = Wenn es der Person gehört, wählt sie „Anmelden und verbinden“ und gibt das Passwort ein.
logins-refused-remedies-unverified = Wenn es der Person gehört, lass den Anbieter ihre Adresse verifizieren.
logins-refused-remedies-deactivated = Reaktiviere es, wenn die Person zurückkommen darf. Vergewissere dich, dass es niemand Neues mit derselben Adresse ist.
logins-refused-remedies-disconnected = Ein neues Passwort hat diesen Login getrennt. Die Person wählt „Anmelden und verbinden“ und gibt dieses Passwort ein.
logins-refused-remedies-deleted = Wenn die Person zurückkommen darf, lass sie als andere Person zu. Mach einen früheren Gast wieder zum Gast.
logins-refused-remedies-same_name = Frage die Person, ob das Konto ihr gehört, und verbinde es dann.
logins-refused-remedies-ambiguous = Frage die Person, welches ihr gehört, und verbinde es dann.
logins-refused-remedies-other_person = Das Konto hat einen anderen Login, etwa nach einem Anbieterwechsel. Frage die Person, ob es ihr gehört, und verbinde es dann.
logins-refused-connect = Verbinden
logins-refused-connectTitle = Diesen Login mit einem Konto verbinden?
logins-refused-connectText = Dieser Login erhält das Konto samt Direktnachrichten und ersetzt dessen bisheriges Single Sign-on. Der Inhaber des Kontos wird informiert.
logins-refused-noProof = Der Anbieter hat für diesen Login keine Adresse verifiziert, die Angaben könnten also von irgendwem stammen. Frage die Person, ob sie es war.
logins-refused-account = Konto
logins-refused-connected = Die nächste Anmeldung führt in das Konto von { $name }.
logins-refused-ownAccount = Verbinde dein eigenes Konto in den Einstellungen unter „Single Sign-on“.
logins-refused-admit = Als andere Person zulassen
logins-refused-admitText = Die nächste Anmeldung erstellt ein neues, leeres Konto. Tu das nur, wenn die Person noch keins hat.
logins-refused-stillConnected = Dieser Login gehört noch zu einem Konto. Reaktiviere oder lösche es, oder verbinde den Login mit einem anderen.
logins-refused-admitted = Die nächste Anmeldung erstellt ein neues Konto.
logins-refused-dismiss = Verwerfen
logins-doubles-title = Mögliche doppelte Konten
logins-doubles-hint = Das Deaktivieren eines Kontos trifft das andere nur, wenn das Paar bestätigt ist.
logins-doubles-pair = { $name } und { $other }
logins-doubles-reasons-address = Gleiche E-Mail-Adresse
logins-doubles-reasons-name = Ähnliche Namen
logins-doubles-reasons-administrator = Von einem Admin zugeordnet
logins-doubles-confirmed = bestätigt
logins-doubles-unconfirmed = nicht bestätigt
logins-doubles-isRemoved = { $name } ist deaktiviert
logins-doubles-decide = Entscheiden
logins-doubles-same = Dieselbe Person
logins-doubles-questions-same = Das Deaktivieren eines Kontos deaktiviert dann beide. Hat dein Firmenverzeichnis eins schon beendet, endet jetzt auch das andere.
logins-doubles-different = Verschiedene Personen
logins-doubles-questions-different = Das Paar verschwindet aus dieser Liste. Wird eins der Konten deaktiviert, bleibt das andere aktiv.
logins-doubles-keep = Nur { $name } behalten
logins-doubles-keepText = { $other } wird deaktiviert, und das zugehörige Single Sign-on führt ab jetzt in das Konto { $name }, samt den Direktnachrichten dort. Keine Nachricht wird verschoben.
logins-doubles-goesToo = { $name } gehört derselben Person und wird auch deaktiviert.
logins-doubles-stays = { $name } gehört vielleicht derselben Person und bleibt aktiv.
logins-sessions-title = Alle Sitzungen von { $name } beenden?
logins-sessions-text = Sitzungen, Tokens und Benachrichtigungen dieser Person enden auf allen Geräten, ebenso die von ihr erstellten Einladungen. Sie kann sich wieder anmelden. Wenn ein verlorenes Gerät ihr Passwort kennt oder beim Login-Anbieter angemeldet ist, muss auch das geändert werden.
logins-sessions-done = Alle Sitzungen von { $name } sind beendet.
logins-factor-title = Zweiten Faktor von { $name } zurücksetzen?
logins-factor-text = Dann öffnet das Passwort allein das Konto, bis die Person ihn wieder einrichtet. Vergewissere dich, dass die Anfrage von ihr kam.
logins-factor-done = Der zweite Faktor von { $name } wurde zurückgesetzt.
logins-factor-byPassword = Mit meinem Passwort ausschalten
logins-factor-byPasswordText = Nachdem du deinen letzten Wiederherstellungscode verwendet hast, genügt einen Tag lang dein Passwort.
logins-factor-tooLate = Dieser Tag ist vorbei. Verwende einen Code aus deiner App oder bitte einen Admin, deinen zweiten Faktor zurückzusetzen.
logins-passwords-hint = Mindestens 8 Zeichen. Ein paar Wörter ergeben ein gutes Passwort.
logins-passwords-guard = Passwortrichtlinie überall anwenden
logins-passwords-guardHint = Wie die Web-App lehnen dann auch das Terminal und andere Programme schwache neue Passwörter ab und fragen nach dem aktuellen. Ältere Programme können kein Passwort mehr ändern.
logins-passwords-off = Passwörter ausschalten
logins-passwords-offHint = Alle melden sich per Single Sign-on an. Tokens funktionieren weiter.
logins-passwords-offNeedsSignOn = Zuerst muss Single Sign-on eingerichtet sein, sonst könnte sich niemand anmelden.
logins-passwords-offText = Alle, die sich mit Passwort angemeldet haben, werden abgemeldet, vielleicht auch du. Der Betreiber kann jemanden mit „papo invite“ wieder hereinlassen.
logins-passwords-lockedOut =
    { $n ->
        [one] 1 Person hat nur ein Passwort und wird ausgesperrt.
       *[other] { $n } Personen haben nur ein Passwort und werden ausgesperrt.
    }
logins-passwords-areOff = Dieser Chat nutzt Single Sign-on.
logins-passwords-use = Passwort verwenden
logins-passwords-drop = Mein Passwort entfernen
logins-passwords-dropText = Du meldest dich dann nur noch per Single Sign-on an. Dein zweiter Faktor in diesem Chat wird entfernt, und deine Geräte müssen sich vielleicht neu anmelden.
logins-passwords-dropped = Dein Passwort wurde entfernt.
logins-passwords-disconnects = Dieser Link trennt Single Sign-on, sobald er genutzt wird. Es wird für diese Person abgelehnt, bis das Konto wieder verbunden ist.
logins-invitations-title = Aktive Einladungen
logins-invitations-by =
    { IF($name) ->
        [yes] Von { $name }
       *[no] Von einem Betreiber
    }
logins-invitations-revoke = Einladung für { $name } widerrufen
logins-invitations-revokeText = Der Link wird ungültig. Gibt es zu dem Namen ein Konto, bleibt es unverändert.
logins-invitations-guestHint = Dieser Browser ist als Gast { $name } angemeldet. Ein Link für Gäste fügt diesem Konto seine Kanäle hinzu.
logins-invitations-join = Als { $name } beitreten
logins-invitations-ended = Diese Einladung gilt nicht mehr
logins-invitations-reserved = { $n } per E-Mail reserviert
logins-invitations-blockedLinks = Links, die derzeit nicht funktionieren
logins-invitations-blocked = Einladungen, die derzeit nicht funktionieren
logins-invitations-obstacles-registration_closed = Die Registrierung ist geschlossen
logins-invitations-obstacles-passwords_off = Passwörter sind ausgeschaltet
logins-invitations-obstacles-account_protected = Nur ein Betreiber kann diese Person jetzt einladen
logins-invitations-obstacles-places_reserved = Die freien Plätze sind für per E-Mail Eingeladene reserviert
logins-invitations-notForGuest = Dieser Link hat keinen Kanal hinzugefügt: Er ist nicht für Gäste oder nicht mehr gültig. Frage die Person, die ihn gesendet hat.
logins-notices-title = Hinweise
logins-notices-dismiss = Verstanden
logins-notices-kinds-login_connected = { $by } hat einen Login per Single Sign-on mit deinem Konto verbunden.
logins-notices-kinds-address_changed = { $by } hat deine E-Mail-Adresse geändert.
logins-notices-kinds-sessions_ended = { $by } hat alle deine Sitzungen und Tokens beendet.
logins-notices-kinds-second_factor_reset = { $by } hat deinen zweiten Faktor ausgeschaltet. Du kannst ihn in den Einstellungen wieder einrichten.
logins-notices-kinds-address_suspended = Deine E-Mail-Adresse wurde gesperrt, weil Unbefugte sie eingetragen haben könnten. Ersetze sie in den Einstellungen oder bitte einen Admin, sie zu entsperren.
logins-notices-kinds-login_suspended = Dein Single Sign-on wurde gesperrt, weil Unbefugte es verbunden haben könnten. Wenn es deins ist, bitte einen Admin, es zu entsperren.
logins-notices-kinds-admin_left = { $user } ist nicht mehr Admin.
logins-notices-kinds-link_ended = Ein Einladungslink wurde ungültig, weil { $user } damit hätte zurückkommen können.
logins-notices-newLink = Neuen Link erstellen
logins-notices-newLinkTitle = Neuer Einladungslink
logins-notices-newLinkText = Er gibt denselben Zugang wie der ungültig gewordene. Sende ihn an alle, die noch beitreten sollen.
logins-notices-other = { $by } hat dein Konto geändert.

devices-title = Geräte
devices-hint = Wenn du eins nicht kennst, melde es ab und ändere dein Passwort.
devices-hintWithoutPassword = Wenn du eins nicht kennst, melde es ab und sag einem Admin Bescheid.
devices-current = Dieses Gerät
devices-unknownBrowser = Unbekannter Browser
devices-unknownProgram = Unbekanntes Programm
devices-on = { $program } auf { $system }
devices-justUsed = In der letzten Stunde genutzt
devices-used = Zuletzt genutzt { $ago }
devices-since = Seit { $moment }
devices-showAll = Alle { $count } anzeigen
devices-end = Abmelden
devices-endNamed = Abmelden: { $name }
devices-endTitle = { $name } abmelden?
devices-endText = Das Gerät verliert sofort seinen Zugang und seine Benachrichtigungen. Tokens und geplante Nachrichten bleiben.
devices-older-title = Ältere Sitzungen
devices-older-missing = Geräte, die sich vor einem Upgrade oder einer Wiederherstellung des Chats angemeldet haben, können in dieser Liste fehlen.
devices-older-tooMany = Es sind zu viele Sitzungen, um sie einzeln aufzuführen.
devices-older-endTitle = Ältere Sitzungen abmelden?
devices-older-endText = Dieses Gerät und die anderen in der Liste bleiben angemeldet.

recovery-suspends = Die Adressen und Logins, die diese Person in den letzten 30 Tagen eingetragen hat, werden gesperrt, auch die von anderen. Du prüfst sie als Nächstes.
recovery-title = Von { $name } vergebene Zugänge
recovery-hint = Das geschah in den letzten 30 Tagen mit diesem Konto oder auf dem Weg über dieses Konto. Wenn jemand anderes es genutzt hat, prüfe jeden Eintrag.
recovery-nothing = Dieses Konto hat in dieser Zeit keinen Zugang vergeben.
recovery-suspended = Gesperrt
recovery-suspendedHint = Diese Adressen erhalten keine E-Mails, und diese Logins werden abgelehnt. Ersetze oder lösche eine Adresse, die die betroffene Person nicht kennt, und entsperre nur, was ihr gehört.
recovery-ownHint = Wenn sie stimmen, bitte einen Admin, sie zu entsperren. Deine eigene Adresse kannst du löschen oder in den Einstellungen durch eine andere ersetzen.
recovery-working = Nicht gesperrt
recovery-workingHint = Diese funktionieren weiter, bis jemand sie beendet. Wenn niemand einen Eintrag kennt, widerrufe oder entferne ihn, deaktiviere das Konto, entziehe die Adminrechte oder lösche den Bot. Geänderte Einstellungen findest du im Audit-Log.
recovery-kinds-address = E-Mail-Adresse von { $user }
recovery-kinds-login = Single Sign-on von { $user }
recovery-kinds-password = Neues Passwort von { $user }
recovery-kinds-second_factor = Änderung am zweiten Faktor von { $user }
recovery-kinds-account = Konto von { $user }
recovery-kinds-role = { $user } ist Admin
recovery-kinds-bot = Bot { $user }
recovery-kinds-hook = Webhook { $user } in { $channel }
recovery-kinds-member = { $user } in { $channel }
recovery-kinds-link = Einladungslink, den dieses Konto kopieren konnte
recovery-suspendedAddress = Gesperrte Adresse: { $address }
recovery-suspendedLogin = Single Sign-on gesperrt
recovery-throughAddress = Es wurde über eine Adresse aus dieser Liste zurückgesetzt, Unbefugte könnten es also kennen. Stelle auch dieses Konto wieder her.
recovery-linkBy = über einen Link von { $name }, den dieses Konto kopieren konnte
recovery-replaced = inzwischen ersetzt
recovery-by = von { $name }
recovery-hidden =
    { $n ->
        [one] 1 weiterer Eintrag liegt in privaten Kanälen, die du nicht sehen kannst. Der Betreiber sieht alle mit „papo review“.
       *[other] { $n } weitere Einträge liegen in privaten Kanälen, die du nicht sehen kannst. Der Betreiber sieht alle mit „papo review“.
    }
recovery-more = Mehr anzeigen
recovery-manage = Verwalten
recovery-revoke = Widerrufen
recovery-remove = Entfernen
recovery-replace = Ersetzen
recovery-erase = Löschen
recovery-recover = Wiederherstellen
recovery-recoverTitle = Auch das Konto von { $name } wiederherstellen?
recovery-recoverText = Die Sitzungen und Tokens dieser Person enden, und die Adressen und Logins, die sie in den letzten 30 Tagen eingetragen hat, werden gesperrt.
recovery-thenLink = Danach erhältst du einen Link für ein neues Passwort. Sende ihn der Person sofort, denn das bisherige Passwort gilt, bis sie ihn nutzt.
recovery-thenOperator = Das bisherige Passwort gilt, bis der Betreiber es mit „papo invite“ zurücksetzt.
recovery-questions-hook = Diesen Webhook widerrufen?
recovery-questions-link = Diesen Einladungslink widerrufen?
recovery-questions-member = Diese Person aus dem Kanal entfernen?
recovery-questions-address = Diese E-Mail-Adresse löschen?
recovery-reinstate = Entsperren
recovery-reinstateAddress = Diese E-Mail-Adresse entsperren?
recovery-reinstateLogin = Diesen Login entsperren?
recovery-reinstateAll = Diese { $n } Adressen entsperren
recovery-reinstateText = Wer eine Adresse oder einen Login kontrolliert, kommt in das zugehörige Konto und kann dort die Direktnachrichten lesen.

audit-title = Audit-Log
audit-hint = Private Kanäle erscheinen nur, wenn du sie sehen kannst.
audit-filters-actor = Ausgeführt von
audit-filters-person = Betrifft
audit-filters-channel = Kanal
audit-filters-action = Aktion
audit-filters-since = Erster Tag
audit-filters-until = Letzter Tag
audit-anyAction = Alle
audit-showFilters = Filter
audit-apply = Filtern
audit-clear = Filter zurücksetzen
audit-nothing = Kein Ereignis passt zu diesen Filtern.
audit-more = Ältere Ereignisse anzeigen
audit-numberedAccount = (gelöschtes Konto { $number })
audit-numberedChannel = (gelöschter Kanal { $number })
audit-deletedChannel = (gelöschter Kanal)
audit-sources-person = Jemand
audit-sources-operator = Ein Betreiber
audit-sources-provider = Single Sign-on
audit-sources-chat = Der Chat
audit-actions-appoint = Admin ernannt
audit-actions-dismiss = Adminrechte entzogen
audit-actions-deactivate = Konto deaktiviert
audit-actions-reactivate = Konto reaktiviert
audit-actions-delete_account = Konto gelöscht
audit-actions-delete_messages = Alle Nachrichten gelöscht
audit-actions-delete_creations = Erstelltes gelöscht
audit-actions-remove_emoji = Emoji entfernt
audit-actions-delete_file = Datei entfernt
audit-actions-delete_message = Nachricht gelöscht
audit-actions-make_guest = Zum Gast gemacht
audit-actions-make_member = Zum Mitglied gemacht
audit-actions-provision = Konto erstellt
audit-actions-edit_account = Konto geändert
audit-actions-claim = Konto übernommen
audit-actions-invitation = Einladung erstellt
audit-actions-admin_invitation = Admin eingeladen
audit-actions-invitation_link = Einladungslink erstellt
audit-actions-guest_link = Einladungslink für Gäste
audit-actions-revoke_invitation = Einladung widerrufen
audit-actions-reset_password = Passwort zurückgesetzt
audit-actions-create_channel = Kanal erstellt
audit-actions-add_member = Zu Kanal hinzugefügt
audit-actions-remove_member = Aus Kanal entfernt
audit-actions-rename = Kanal umbenannt
audit-actions-archive = Kanal archiviert
audit-actions-unarchive = Kanal dearchiviert
audit-actions-make_public = Kanal öffentlich gemacht
audit-actions-transfer = Kanal übergeben
audit-actions-delete_channel = Kanal gelöscht
audit-actions-add_default = Standardkanal hinzugefügt
audit-actions-remove_default = Standardkanal entfernt
audit-actions-restrict_posting = Posten eingeschränkt
audit-actions-open_posting = Posten freigegeben
audit-actions-set_handle = Handle festgelegt
audit-actions-remove_handle = Handle entfernt
audit-actions-retention = Aufbewahrung geändert
audit-actions-tie_group = Benutzergruppe verknüpft
audit-actions-untie_group = Benutzergruppe gelöst
audit-actions-set_group = Benutzergruppe erstellt oder geändert
audit-actions-delete_group = Benutzergruppe gelöscht
audit-actions-add_to_group = Zu Benutzergruppe hinzugefügt
audit-actions-remove_from_group = Aus Benutzergruppe entfernt
audit-actions-declare = Von der Teamdatei übernommen
audit-actions-create_bot = Bot erstellt
audit-actions-create_token = Token erstellt
audit-actions-revoke_token = Token widerrufen
audit-actions-create_hook = Webhook erstellt
audit-actions-revoke_hook = Webhook widerrufen
audit-actions-enable_second_factor = Zweiter Faktor eingeschaltet
audit-actions-disable_second_factor = Zweiter Faktor ausgeschaltet
audit-actions-require_second_factor = Zweiter Faktor vorgeschrieben
audit-actions-waive_second_factor = Zweiter Faktor optional gemacht
audit-actions-end_sessions = Sitzungen beendet
audit-actions-end_user_sessions = Sitzungen einer Person beendet
audit-actions-connect_login = Login verbunden
audit-actions-admit_login = Login zugelassen
audit-actions-confirm_twin = Doppeltes Konto bestätigt
audit-actions-deny_twin = Doppeltes Konto verneint
audit-actions-keep_account = Eins von zwei Konten behalten
audit-actions-change_address = E-Mail-Adresse geändert
audit-actions-change_password = Passwort geändert
audit-actions-reinstate_address = E-Mail-Adresse entsperrt
audit-actions-reinstate_login = Login entsperrt
audit-actions-drop_password = Passwort entfernt
audit-actions-guard_passwords = Passwortrichtlinie angewendet
audit-actions-relax_passwords = Passwortrichtlinie gelockert
audit-actions-passwords_off = Passwörter ausgeschaltet
audit-actions-passwords_on = Passwörter eingeschaltet
audit-actions-team_name = Team umbenannt
audit-actions-team_picture = Teambild geändert
audit-actions-show_addresses = Adressen für Bot freigegeben
audit-actions-hide_addresses = Adressen vor Bot verborgen
audit-actions-registration_auto = Registrierung per Einladung
audit-actions-registration_open = Registrierung geöffnet
audit-actions-registration_invite = Registrierung nur per Einladung
audit-actions-registration_closed = Registrierung geschlossen
audit-actions-admit_keyless = Clients ohne Schlüssel zugelassen
audit-actions-refuse_keyless = Clients ohne Schlüssel ausgesperrt
audit-actions-device_copies_off = Kopien auf Geräten ausgeschaltet
audit-actions-device_copies_on = Kopien auf Geräten eingeschaltet
audit-actions-export = Export
audit-actions-import = Import
audit-actions-restore = Wiederherstellung
audit-actions-promote = Standby hochgestuft
audit-actions-accept_clock = Uhrzeit akzeptiert
audit-actions-retire_archive = Archiv stillgelegt
audit-actions-upgrade = Upgrade abgeschlossen
audit-actions-add_server = Server hinzugefügt
audit-actions-remove_server = Server entfernt
audit-events-appoint = hat { $user } zum Admin gemacht
audit-events-dismiss = hat { $user } die Adminrechte entzogen
audit-events-deactivate = hat { $user } deaktiviert
audit-events-reactivate =
    { IF($isSelf) ->
        [yes] ist mit einer Einladung zurückgekommen
       *[no] hat { $user } reaktiviert
    }
audit-events-delete_account =
    { IF($user_number) ->
        [yes]
            { IF($isSelf) ->
                [yes] hat das eigene Konto gelöscht
               *[no] hat ein Konto gelöscht, jetzt { $user }
            }
       *[no] hat ein Konto gelöscht
    }
audit-events-delete_messages = hat alle Nachrichten von { $user } gelöscht
audit-events-delete_creations =
    { IF($user) ->
        [yes] hat gelöscht, was { $user } erstellt hatte
       *[no] hat gelöscht, was gelöschte Konten erstellt hatten
    }
audit-events-remove_emoji =
    { IF($user) ->
        [yes] hat ein Emoji von { $user } entfernt
       *[no] hat ein Emoji entfernt
    }
audit-events-delete_file =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] hat eine Datei von { $user } in { $channel } entfernt
               *[no] hat eine Datei von { $user } entfernt
            }
       *[no]
            { IF($channel) ->
                [yes] hat eine Datei in { $channel } entfernt
               *[no] hat eine Datei entfernt
            }
    }
audit-events-delete_message =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] hat eine Nachricht von { $user } in { $channel } gelöscht
               *[no] hat eine Nachricht von { $user } gelöscht
            }
       *[no]
            { IF($channel) ->
                [yes] hat eine Nachricht in { $channel } gelöscht
               *[no] hat eine Nachricht gelöscht
            }
    }
audit-events-make_guest =
    { IF($until) ->
        [yes] hat { $user } { $until } zum Gast gemacht
       *[no] hat { $user } zum Gast gemacht
    }
audit-events-make_member = hat { $user } zum Mitglied gemacht
audit-events-provision = hat das Konto von { $user } erstellt
audit-events-edit_account = hat das Konto von { $user } geändert
audit-events-claim = hat das eigene Konto übernommen
audit-events-invitation =
    { IF($user) ->
        [yes] hat eine Einladung für { $user } erstellt
       *[no] hat eine Einladung erstellt
    }
audit-events-admin_invitation =
    { IF($user) ->
        [yes] hat { $user } als Admin eingeladen
       *[no] hat jemanden als Admin eingeladen
    }
audit-events-invitation_link = hat einen Einladungslink erstellt
audit-events-guest_link =
    { IF($channel) ->
        [yes]
            { IF($until) ->
                [yes] hat einen Link für Gäste von { $channel } erstellt, mit Zugang { $until }
               *[no] hat einen Link für Gäste von { $channel } erstellt
            }
       *[no]
            { IF($until) ->
                [yes] hat einen Link für Gäste erstellt, mit Zugang { $until }
               *[no] hat einen Link für Gäste erstellt
            }
    }
audit-events-revoke_invitation = hat eine Einladung widerrufen
audit-events-reset_password = hat mit einer Einladung ein neues Passwort gesetzt
audit-events-create_channel = hat { $channel } erstellt
audit-events-add_member = hat { $user } zu { $channel } hinzugefügt
audit-events-remove_member = hat { $user } aus { $channel } entfernt
audit-events-rename = hat { $channel } umbenannt
audit-events-archive = hat { $channel } archiviert
audit-events-unarchive = hat { $channel } dearchiviert
audit-events-make_public = hat { $channel } öffentlich gemacht
audit-events-transfer = hat { $channel } an { $user } übergeben
audit-events-delete_channel =
    { IF($channel_number) ->
        [yes] hat einen Kanal gelöscht, jetzt { $channel }
       *[no] hat einen Kanal gelöscht
    }
audit-events-add_default = hat { $channel } zum Standardkanal gemacht
audit-events-remove_default = hat { $channel } aus den Standardkanälen entfernt
audit-events-restrict_posting = hat festgelegt, wer in { $channel } posten darf
audit-events-open_posting = hat allen erlaubt, in { $channel } zu posten
audit-events-set_handle =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] hat das Handle @{ $user } für { $channel } festgelegt
               *[no] hat das Handle @{ $user } für einen privaten Kanal festgelegt
            }
       *[no]
            { IF($channel) ->
                [yes] hat das Handle von { $channel } festgelegt
               *[no] hat das Handle eines privaten Kanals festgelegt
            }
    }
audit-events-remove_handle =
    { IF($channel) ->
        [yes] hat das Handle von { $channel } entfernt
       *[no] hat das Handle eines privaten Kanals entfernt
    }
audit-events-retention =
    { IF($channel) ->
        [yes]
            { $days ->
                [one] hat die Aufbewahrung in { $channel } auf 1 Tag gesetzt
               *[other]
                    { IF($days) ->
                        [yes] hat die Aufbewahrung in { $channel } auf { $days } Tage gesetzt
                       *[no] hat die Aufbewahrung in { $channel } auf unbegrenzt gesetzt
                    }
            }
       *[no]
            { $days ->
                [one] hat die Aufbewahrung im Chat auf 1 Tag gesetzt
               *[other]
                    { IF($days) ->
                        [yes] hat die Aufbewahrung im Chat auf { $days } Tage gesetzt
                       *[no] hat die Aufbewahrung im Chat auf unbegrenzt gesetzt
                    }
            }
    }
audit-events-tie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] hat die Benutzergruppe „{ $group }“ mit { $channel } verknüpft
               *[no] hat die Benutzergruppe „{ $group }“ mit einem privaten Kanal verknüpft
            }
       *[no]
            { IF($channel) ->
                [yes] hat eine Benutzergruppe mit { $channel } verknüpft
               *[no] hat eine Benutzergruppe mit einem privaten Kanal verknüpft
            }
    }
audit-events-untie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] hat die Benutzergruppe „{ $group }“ von { $channel } gelöst
               *[no] hat die Benutzergruppe „{ $group }“ von einem privaten Kanal gelöst
            }
       *[no]
            { IF($channel) ->
                [yes] hat eine Benutzergruppe von { $channel } gelöst
               *[no] hat eine Benutzergruppe von einem privaten Kanal gelöst
            }
    }
audit-events-set_group =
    { IF($group) ->
        [yes] hat die Benutzergruppe „{ $group }“ erstellt oder geändert
       *[no] hat eine Benutzergruppe erstellt oder geändert
    }
audit-events-delete_group =
    { IF($group) ->
        [yes] hat die Benutzergruppe „{ $group }“ gelöscht
       *[no] hat eine Benutzergruppe gelöscht
    }
audit-events-add_to_group =
    { IF($group) ->
        [yes] hat { $user } zur Benutzergruppe „{ $group }“ hinzugefügt
       *[no] hat { $user } zu einer Benutzergruppe hinzugefügt
    }
audit-events-remove_from_group =
    { IF($group) ->
        [yes] hat { $user } aus der Benutzergruppe „{ $group }“ entfernt
       *[no] hat { $user } aus einer Benutzergruppe entfernt
    }
audit-events-declare =
    { IF($user) ->
        [yes] hat der Teamdatei die Verwaltung des Bots { $user } übertragen
       *[no]
            { IF($channel) ->
                [yes] hat der Teamdatei die Verwaltung von { $channel } übertragen
               *[no] hat der Teamdatei die Verwaltung eines privaten Kanals übertragen
            }
    }
audit-events-create_bot = hat den Bot { $user } erstellt
audit-events-create_token =
    { IF($user) ->
        [yes] hat ein Token für { $user } erstellt
       *[no] hat ein Token erstellt
    }
audit-events-revoke_token =
    { IF($user) ->
        [yes] hat ein Token von { $user } widerrufen
       *[no] hat ein Token widerrufen
    }
audit-events-create_hook = hat den Webhook { $user } in { $channel } erstellt
audit-events-revoke_hook = hat den Webhook { $user } in { $channel } widerrufen
audit-events-enable_second_factor = hat den eigenen zweiten Faktor eingeschaltet
audit-events-disable_second_factor =
    { IF($user) ->
        [yes] hat den zweiten Faktor von { $user } ausgeschaltet
       *[no] hat den zweiten Faktor ausgeschaltet
    }
audit-events-require_second_factor = hat allen mit Passwort einen zweiten Faktor vorgeschrieben
audit-events-waive_second_factor = hat den zweiten Faktor optional gemacht
audit-events-end_sessions = hat alle Sitzungen beendet
audit-events-end_user_sessions = hat alle Sitzungen und Tokens von { $user } beendet
audit-events-connect_login = hat einen Login mit dem Konto von { $user } verbunden
audit-events-admit_login = hat einen abgelehnten Login als neue Person zugelassen
audit-events-confirm_twin = hat bestätigt, dass { $user } und { $other } dieselbe Person sind
audit-events-deny_twin = hat vermerkt, dass { $user } und { $other } verschiedene Personen sind
audit-events-keep_account = hat { $user } behalten und { $other } deaktiviert
audit-events-change_address = hat die E-Mail-Adresse von { $user } geändert
audit-events-change_password = hat das eigene Passwort geändert
audit-events-reinstate_address = hat die E-Mail-Adresse von { $user } entsperrt
audit-events-reinstate_login = hat das Single Sign-on von { $user } entsperrt
audit-events-drop_password = hat das eigene Passwort entfernt
audit-events-guard_passwords = hat die Passwortrichtlinie auch auf Programme angewendet
audit-events-relax_passwords = hat Programme von der Passwortrichtlinie ausgenommen
audit-events-passwords_off = hat Passwörter ausgeschaltet
audit-events-passwords_on = hat Passwörter eingeschaltet
audit-events-team_name = hat den Namen des Teams geändert
audit-events-team_picture = hat das Bild des Teams geändert
audit-events-show_addresses = hat E-Mail-Adressen für { $user } freigegeben
audit-events-hide_addresses = hat E-Mail-Adressen vor { $user } verborgen
audit-events-registration_auto = hat Einladungen vorgeschrieben, außer mit einem Schlüssel der Server
audit-events-registration_open = hat die Registrierung für alle geöffnet
audit-events-registration_invite = hat Einladungen ohne Ausnahme vorgeschrieben
audit-events-registration_closed = hat das Einladen dem Betreiber überlassen
audit-events-admit_keyless = hat Clients ohne Schlüssel zugelassen
audit-events-refuse_keyless = hat Clients ohne Schlüssel eine Anmeldung vorgeschrieben
audit-events-device_copies_off = hat Geräten untersagt, Nachrichten zu speichern
audit-events-device_copies_on = hat Geräten erlaubt, aktuelle Nachrichten zu speichern
audit-events-export = hat den Chat exportiert
audit-exported-html = hat den Chat als Webseiten exportiert
audit-exported-slack = hat den Chat im Slack-Format exportiert
audit-exported-user = nur die Nachrichten von { $user }
audit-exported-channel =
    { IF($channel) ->
        [yes] nur { $channel }
       *[no] nur einen privaten Kanal
    }
audit-exported-since = ab { $since }
audit-exported-until = bis { $until }
audit-exported-withPrivate = mit privaten Unterhaltungen
audit-exported-withoutPrivate = ohne private Unterhaltungen
audit-events-import = hat Daten in den Chat importiert
audit-events-restore = hat den Chat wiederhergestellt
audit-events-promote = hat den Standby hochgestuft
audit-events-accept_clock = hat die Wartezeit nach einem Sprung der Uhr beendet
audit-events-retire_archive = hat das Archiv { $place } stillgelegt
audit-events-upgrade = hat das Upgrade auf Clusterversion { $version } abgeschlossen
audit-events-add_server = hat den Server { $server } hinzugefügt
audit-events-remove_server = hat den Server { $server } entfernt

customEmoji-open = Emoji hinzufügen
customEmoji-title = Eigene Emojis
customEmoji-choose = Bild auswählen
customEmoji-pictureHint = Große Bilder werden verkleinert. Ein GIF darf bis zu 1 MiB groß sein.
customEmoji-preview = Das ausgewählte Bild
customEmoji-needsPicture = Wähle zuerst ein Bild.
customEmoji-name = Name
customEmoji-nameHint = Alle im Chat, auch Gäste, können es dann als :name: nutzen.
customEmoji-badName = Verwende nur Buchstaben, Ziffern, _, -, + oder '. Ein Name darf 100 einfache oder 33 japanische Zeichen haben.
customEmoji-add = Hinzufügen
customEmoji-filter = Nach Name oder Person suchen
customEmoji-nothing = Kein Emoji gefunden.
customEmoji-more = Noch { $n }. Gib zum Suchen einen Namen ein.
customEmoji-remove = Entfernen
customEmoji-removeOne = { $code } entfernen
customEmoji-removal = Das Bild wird für alle gelöscht. Nachrichten und Reaktionen zeigen dann seinen Namen.

offline-asOf = Stand: { $time }.
offline-notHere = Nicht auf diesem Gerät
offline-later = Das erscheint, sobald die Verbindung wieder da ist.
offline-noOlder = Frühere Nachrichten erscheinen, sobald die Verbindung wieder da ist.
offline-noReplies = Die Antworten erscheinen, sobald die Verbindung wieder da ist.
offline-partial = Das ist alles, was dein Gerät hat. Der Rest erscheint, sobald die Verbindung wieder da ist.
offline-mustBeOpen = Lass diese Seite zum Senden geöffnet oder öffne sie erneut.
offline-refused = Etwas, das gewartet hat, wurde nicht gesendet. Öffne den Chat, um den Grund zu sehen.

setup-progress = Schritte der Einrichtung
setup-steps =
    .account = Konto
    .team = Team
    .invitation = Einladung
setup-join = Willkommen bei { $team }
setup-emptyChat = Noch ist niemand hier. Um diesen Chat zu verwalten, öffne den Link, den `papo setup` ausgibt.
setup-noAdmin = Dieser Chat hat keinen Admin. Um Admin zu werden, öffne den Link, den `papo setup` ausgibt.
setup-ended-title = Dieser Chat ist schon eingerichtet
setup-ended-hint = Er hat einen Admin, der dich einladen oder dir diese Rolle geben kann.
setup-expired-title = Dieser Einrichtungslink funktioniert nicht mehr
setup-expired-hint = Führe `papo setup` dort aus, wo der Chat läuft, und öffne den ausgegebenen Link.
setup-account-title = Richte deinen Chat ein
setup-account-newHint = Erstelle dein Konto. Damit verwaltest du diesen Chat.
setup-account-loginHint = Melde dich mit dem Konto an, das diesen Chat verwalten soll. Sein Passwort bleibt.
setup-account-imported = Wenn dein Konto importiert wurde, erstelle es unter diesem Namen. Seine Nachrichten bleiben.
setup-account-loggedIn = Du bist als { $name } angemeldet.
setup-account-become = Admin werden
setup-account-another = Anderes Konto verwenden
setup-account-taken = Zu diesem Namen gibt es ein Konto. Wenn es deins ist, melde dich an. Hat es noch kein Passwort, gib ihm im Terminal mit /password eins.
setup-account-used = Dieser Link hat schon ein Konto erstellt oder ist abgelaufen. Melde dich mit dem Konto an oder führe „papo setup“ aus, um einen neuen Link zu erhalten.
setup-team-title = Benenne dein Team
setup-team-name = Name des Teams
setup-team-nameHint = Alle im Chat sehen ihn, ebenso die Personen, die du einlädst.
setup-team-needsName = Gib dem Team einen Namen.
setup-team-saved = Gespeichert.
setup-team-picture = Bild
setup-team-channel = Erster Kanal
setup-team-channelHint = Alle, die dazukommen, fangen dort an.
setup-team-next = Weiter
setup-team-skip = Schritt überspringen
setup-invite-title = Lade dein Team ein
setup-invite-link = Sende allen diesen Link
setup-invite-signOn = Dort melden sich alle per Single Sign-on an.
setup-invite-closed = In diesem Chat ist die Registrierung geschlossen. Führe für jede Person `papo invite` dort aus, wo der Chat läuft, und sende ihr den Code mit der Adresse dieser Seite.
setup-invite-open =
    .title = Die Registrierung ist offen
    .text = Alle, die den Chat erreichen, können ein Konto erstellen, auch ohne den Link. Um nur Eingeladene zuzulassen, starte ihn ohne `--registration open` neu.
setup-invite-plainHttp =
    .title = Manches braucht HTTPS
    .text = Über einfaches HTTP ist nichts verschlüsselt, und Papo meldet sich nur in einem offenen Tab. Systembenachrichtigungen, das Aufnehmen von Sprachnachrichten, das Öffnen ohne Netz und das Installieren der App brauchen HTTPS (docs/install.md#plain-http).
setup-invite-finish = Chat öffnen
setup-sharing-twoSteps = In zwei Schritten erhältst du einen Link, der auf anderen Computern funktioniert.
setup-sharing-restart = Starte den Chat mit diesem Befehl neu
setup-sharing-listen = Mach den Chat für andere Computer erreichbar
setup-sharing-howToListen = Falls er das noch nicht ist, starte das Gateway mit `--listen 0.0.0.0:8080` oder setze es hinter einen Reverse-Proxy.
setup-sharing-reach = Dann erreichen ihn alle in deinem Netzwerk. { $host } funktioniert nur auf diesem Computer.
setup-sharing-host = Gib die Adresse des Servers ein, um den Link zu erhalten
setup-sharing-hostHint = Unter Linux gibt `hostname -I` sie aus.
setup-sharing-refusedName = Ohne HTTPS lehnt der Chat diesen Namen ab, daher funktioniert der Link noch nicht. Gib stattdessen die IP-Adresse ein, oder starte den Chat neu und setze dabei `--page-url` oder `PAPO_PAGE_URL` auf { $address }
setup-sharing-example = Zum Beispiel 192.168.1.20
setup-sharing-copyCommand = Befehl kopieren
setup-sharing-localLink = Link nur für diesen Computer
setup-home-begin = Leg mit deinem Team los.
setup-home-teamStep =
    .title = Benenne dein Team
    .text = Alle sehen den Namen ganz oben.

preferences-menu-changeStatus = Status ändern
preferences-menu-pause = Benachrichtigungen pausieren
preferences-menu-resume = Benachrichtigungen fortsetzen
preferences-tabs-profile = Profil
preferences-tabs-notifications = Benachrichtigungen
preferences-tabs-appearance = Darstellung
preferences-tabs-security = Sicherheit
preferences-tabs-usage = Nutzung
preferences-thisDevice = Dieses Gerät
preferences-theme = Design
preferences-themes-system = System
preferences-themes-light = Hell
preferences-themes-dark = Dunkel
preferences-rows = Nachrichtenzeilen
preferences-densities-comfortable = Großzügig
preferences-densities-compact = Kompakt
preferences-password-title = Passwort
preferences-password-action = Ändern
preferences-password-label = Passwort ändern
preferences-factorHint = Zum Anmelden brauchst du dann auch einen Code von deinem Handy.
preferences-devices-title = Überall abmelden
preferences-devices-hint = Auch deine Tokens werden ungültig, sofern du sie nicht behältst.
preferences-devices-action = Abmelden
preferences-devices-label = Überall abmelden
preferences-tokens-title = Tokens und Bots
preferences-tokens-hint = Für das Terminal und für Programme.
preferences-tokens-action = Verwalten
preferences-tokens-label = Tokens und Bots verwalten
preferences-data-title = Deine Daten
preferences-data-hint = Dein Profil, deine Nachrichten und Dateien als ZIP-Datei.
preferences-data-action = Herunterladen
preferences-data-label = Meine Daten herunterladen

messages-card-title = Profil
messages-card-admin = Admin
messages-card-member = Mitglied
messages-card-guest = Gast
messages-card-bot = Bot
messages-card-deactivated = Deaktiviert
messages-card-offline = Offline
messages-card-localTime = { $time } Ortszeit
messages-card-owner = Gehört { $name }
messages-card-write = Nachricht
messages-card-notes = Deine Notizen
messages-card-read = Unterhaltung
messages-card-manage = Verwalten
messages-card-unknown = Dieses Konto wurde gelöscht, oder du kannst es nicht sehen.
messages-saved-mark = Gespeichert
messages-saved-today = heute
messages-saved-tomorrow = morgen
messages-saved-due = Erinnerung fällig: { $day } um { $time }
messages-saved-wasDue = Erinnerung war fällig: { $day } um { $time }
messages-dates-title = Zu einem Datum springen
messages-dates-today = Heute
messages-dates-yesterday = Gestern
messages-dates-week = Vor einer Woche
messages-dates-month = Vor einem Monat
messages-dates-beginning = Zum Anfang
messages-dates-choose = Datum wählen…
messages-dates-day = Datum
messages-dates-go = Los
messages-dates-empty = Diese Unterhaltung hat noch keine Nachrichten.
messages-dates-nothingSince = Seit diesem Tag wurde nichts geschrieben. Das ist die neueste Nachricht.

waiting-title = Noch nicht gesendet
waiting-show = Alle anzeigen
waiting-states-connecting = Wird verbunden…
waiting-states-offline = Keine Verbindung.
waiting-states-lost = Der Chat erholt sich gerade.
waiting-notSent = Nicht gesendet.
waiting-waiting =
    { $n ->
        [one] 1 Aktion wartet.
       *[other] { $n } Aktionen warten.
    }
waiting-failed =
    { $n ->
        [one] 1 Aktion ist fehlgeschlagen.
       *[other] { $n } Aktionen sind fehlgeschlagen.
    }
waiting-nothing = Nichts wartet
waiting-notDone = Eine wartende Aktion ist fehlgeschlagen.
waiting-waits = Wartet: { $what }
waiting-withdraw = Zurückziehen
waiting-withdrawing = Wird zurückgezogen, sobald eine Verbindung besteht.
waiting-deleteText = Sie wurde noch nicht bestätigt. Falls sie angekommen ist, wird sie auch dort gelöscht.
waiting-inThread = Thread in { $place }
waiting-kinds-message = Nachricht
waiting-kinds-reply = Antwort
waiting-kinds-forward = Weiterleiten
waiting-kinds-edit = Bearbeiten
waiting-kinds-delete = Löschen
waiting-kinds-detach = Datei entfernen
waiting-kinds-react = Mit { $emoji } reagieren
waiting-kinds-unreact = { $emoji } zurücknehmen
waiting-kinds-pin = Anheften
waiting-kinds-unpin = Nicht mehr anheften
waiting-kinds-save = Für später speichern
waiting-kinds-unsave = Aus „Gespeichert“ entfernen
waiting-kinds-remind = Erinnerung erstellen
waiting-kinds-unremind = Erinnerung entfernen
waiting-kinds-follow = Thread folgen
waiting-kinds-unfollow = Thread nicht mehr folgen
waiting-kinds-unread = Als ungelesen markieren
waiting-kinds-read = Als gelesen markieren
waiting-direct-preparing = Warten auf die Verbindung. Das wurde noch nicht gesendet.
waiting-direct-sent = Warten auf die Antwort des Chats. Das wurde gesendet und lässt sich nicht mehr abbrechen.
waiting-direct-unsure = Der Chat hat nicht geantwortet. Deine Änderung wird zurückgezogen, sofern sie nicht schon angekommen ist.
waiting-direct-tooLate = Zum Abbrechen war es zu spät: Die Änderung hatte den Chat schon erreicht.
waiting-changed-sendAnyway = Trotzdem senden…
waiting-changed-sendTitle = Trotzdem an { $place } senden?
waiting-changed-otherReaders = Dort lesen vielleicht andere mit als die, für die du das geschrieben hast.
waiting-changed-send = Trotzdem senden
waiting-changed-useMine = Durch meine Fassung ersetzen
waiting-changed-whileEditing = Diese Nachricht wurde geändert, seit du sie bearbeitest. Sie lautet jetzt:
waiting-changed-takeNew = Diese übernehmen
waiting-changed-keepMine = Meine behalten
waiting-changed-choose = Wähle zuerst, mit welchem Text du weitermachst.
waiting-changed-inForm = Jemand hat das gerade in „{ $text }“ geändert. Speichere erneut, um es zu ersetzen.
waiting-changed-poll = Die Umfrage wurde geändert, seit du sie gesehen hast, daher wurde deine Stimme nicht gezählt. Bitte stimme erneut ab.

health-asking = Server werden abgefragt…
health-well = Alles in Ordnung
health-worksBut = Der Chat läuft, aber { LIST($caveats) }
health-caveats-unprotected = kein Archiv schützt ihn
health-caveats-erasing_waits = sein Datum ist um Tage gesprungen
health-caveats-disk_failing = eine Festplatte hat immer wieder Fehler
health-problemCount =
    { $n ->
        [one] 1 Problem muss behoben werden
       *[other] { $n } Probleme müssen behoben werden
    }
health-keepsWorking = Der Chat läuft weiter, aber { $problems }
health-cannotWrite = Gerade kann nichts geschrieben werden
health-down = Der Chat ist ausgefallen
health-offline-title = Diese Seite hat keine Verbindung
health-offline-detail = Bis sie wieder da ist, siehst du die Server mit `papo status`.
health-answering =
    { $all ->
        [one] Der Server ist online
       *[other] { $n } von { $all } Servern online
    }
health-coordinates = { $name } koordiniert
health-problemsLabel = Probleme
health-problems-no_answer = Kein Server antwortet: Führe `papo status` aus, um zu sehen, ob die Server oder der Broker gestoppt sind.
health-problems-no_coordinator = Es gibt keinen Koordinator: Die Mehrheit der Server muss laufen und sich gegenseitig erreichen.
health-problems-missing = { $servidor } antwortet nicht: Lies sein Log. Auf einem einzelnen Rechner ist das `logs/{ $servidor }.log` im Ordner des Chats.
health-problems-not_ready = { $servidor } läuft, ist aber nicht bereit: Warte, solange er aufholt, und lies sonst sein Log.
health-problems-cut_off = { $servidor } hört { $other } nicht, obwohl dieser läuft: Prüfe das Netzwerk zwischen beiden.
health-problems-keys_refused = Die Schlüssel von { $servidor } werden abgelehnt: Gib allen Diensten Schlüsseldateien aus demselben Satz.
health-problems-diverged = { $servidor } und { $other } haben verschiedene Verläufe: Stoppe den Server, der von der Mehrheit abweicht, und bewahre seine Festplatte auf.
health-problems-disk_full = Die Festplatte von { $servidor } ist voll, daher speichert er nichts: Schaffe Platz oder vergrößere sie.
health-problems-disk_reserve = Auf der Festplatte von { $servidor } ist nur noch die Reserve frei. Sobald das für die meisten Server gilt, kann niemand mehr etwas hinzufügen: Räume unter „Speicher“ auf oder vergrößere die Festplatte.
health-problems-disk_fills_up = Die Festplatte von { $servidor } ist fast voll: Schaffe Platz oder vergrößere sie.
health-problems-rehearsal = Dieser Chat ist der Probelauf einer Wiederherstellung und sendet keine Pushes, E-Mails oder geplanten Nachrichten: Wenn er das Original ersetzt, führe `papo promote` aus.
health-problems-mail = E-Mails gehen nicht raus („{ $reason }“): Prüfe den Mailserver und sende unter „E-Mail“ eine Test-E-Mail.
health-problems-calls = LiveKit hat einen Fehler („{ $reason }“). Anrufe funktionieren daher vielleicht nicht, und niemand lässt sich aus einem entfernen: Prüfe, ob es läuft und dasselbe Secret wie Papo hat.
health-problems-no_key = Ohne Betreiberschlüssel ist das Archiv nicht sichtbar: Führe `papo status` mit `--keys` aus.
health-problems-wrong_key = Der Schlüssel wird abgelehnt: Führe `papo status` mit den `--keys` dieses Chats aus.
health-problems-folder_gone = Der Ordner von { $servidor } ist weg, daher lehnt er Schreibvorgänge ab: Lege ihn zurück oder sichere den Chat mit `(umask 077; papo export - > backup.jsonl)`, bevor du etwas stoppst.
health-problems-set_aside = Die Daten von { $servidor } wurden beiseitegelegt, und es gibt keinen Koordinator, von dem er kopieren kann: Bewahre diese Daten auf und sieh dir `papo disk put-back` an.
health-problems-no_broker = Kein Broker antwortet, daher kann niemand chatten: Lies sein Log und starte ihn neu. Auf einem einzelnen Rechner starte Papo neu.
health-problems-no_proxy = Kein Proxy beliefert die Gateways, daher kommen Nachrichten verspätet an: Lies sein Log und starte ihn neu. Auf einem einzelnen Rechner starte Papo neu.
health-problems-no_gateway = Kein Gateway meldet sich bei den Servern: Lies sein Log und starte es neu. Auf einem einzelnen Rechner starte Papo neu.
health-problems-gateway_stuck = Der Webserver des Gateways { $gateway } hängt: Lies sein Log und starte es neu. Auf einem einzelnen Rechner starte Papo neu.
health-problems-gateway_cut_off = Das Gateway { $gateway } hört keinen Proxy, daher kommen seine Nachrichten verspätet an: Prüfe sein `--proxy` und das Netzwerk zwischen beiden.
health-problems-files_lost =
    { $count ->
        [one] Der Chat hat 1 Datei verloren: `papo files lost` sagt mehr zu { $files }. Sieh zuerst im Archiv oder in einem Backup nach. Das Verlorene zu löschen beendet diesen Alarm, löscht es aber auch dort.
       *[other] Der Chat hat { $count } Dateien verloren: `papo files lost` sagt mehr zu { $files }. Sieh zuerst im Archiv oder in einem Backup nach. Das Verlorene zu löschen beendet diesen Alarm, löscht es aber auch dort.
    }
health-problems-files_unmended =
    { $count ->
        [one] { $servidor } kann 1 Datei nicht reparieren: Sorge dafür, dass alle Server laufen und Platz haben, und führe dann `papo files check` aus.
       *[other] { $servidor } kann { $count } Dateien nicht reparieren: Sorge dafür, dass alle Server laufen und Platz haben, und führe dann `papo files check` aus.
    }
health-problems-files_given_up =
    { $count ->
        [one] { $servidor } verliert immer wieder 1 Datei: Nimm seinen Ordner vom Virenscanner aus und führe dann `papo files check` aus.
       *[other] { $servidor } verliert immer wieder { $count } Dateien: Nimm seinen Ordner vom Virenscanner aus und führe dann `papo files check` aus.
    }
health-problems-files_unerased = { $servidor } kann gelöschte Dateien nicht entfernen: Prüfe die Berechtigungen der Pfade in seinem Log.
health-problems-entries_lost =
    { $count ->
        [one] Kein Server hat eine intakte Kopie von 1 Eintrag des Logs ({ $indices }): Bewahre alle Festplatten auf und lege keine beiseite. Rette den Chat mit `papo export --from-disk`, von allen Festplatten und, falls es ein Archiv gibt, von einer daraus wiederhergestellten Kopie. `papo status` nennt die genauen Schritte.
       *[other] Kein Server hat eine intakte Kopie von { $count } Einträgen des Logs ({ $indices }): Bewahre alle Festplatten auf und lege keine beiseite. Rette den Chat mit `papo export --from-disk`, von allen Festplatten und, falls es ein Archiv gibt, von einer daraus wiederhergestellten Kopie. `papo status` nennt die genauen Schritte.
    }
health-problems-texts_lost =
    { $count ->
        [one] Kein Server hat den Text von 1 Eintrag des Logs ({ $indices }): Sieh im Archiv oder in einem Backup nach, wie `papo status` es beschreibt. Das Bearbeiten oder Löschen der Nachricht beendet diesen Alarm, ebenso `papo files forget`.
       *[other] Kein Server hat den Text von { $count } Einträgen des Logs ({ $indices }): Sieh im Archiv oder in einem Backup nach, wie `papo status` es beschreibt. Das Bearbeiten oder Löschen der Nachrichten beendet diesen Alarm, ebenso `papo files forget`.
    }
health-problems-entries_unmended =
    { $count ->
        [one] { $servidor } kann 1 Eintrag seines beschädigten Logs bisher nicht reparieren ({ $indices }): Lege keine Festplatte beiseite, sorge dafür, dass alle Server laufen und Platz haben, und führe dann `papo files check` aus.
       *[other] { $servidor } kann { $count } Einträge seines beschädigten Logs bisher nicht reparieren ({ $indices }): Lege keine Festplatte beiseite, sorge dafür, dass alle Server laufen und Platz haben, und führe dann `papo files check` aus.
    }
health-problems-waits_for_entry = { $servidor } hat ein beschädigtes Log. Er stimmt nicht ab und bedient keine Anfragen, bis er eine Kopie von Eintrag { $indices } hat: Lege keine Festplatte beiseite und sorge dafür, dass alle Server laufen und Platz haben.
health-problems-vote_lost = { $servidor } hat durch sein beschädigtes Log seine Stimme verloren, und nur eine Mehrheit der anderen kann sie ihm zurückgeben: Lege keine Festplatte beiseite und bringe die anderen zum Laufen. Haben zu wenige eine Stimme, bleibt der Chat gestoppt. Rette den Chat mit `papo export --from-disk`, von allen Festplatten und, falls es ein Archiv gibt, von einer daraus wiederhergestellten Kopie.
health-problems-clock_ahead = Neue Nachrichten sind um { $ahead } vordatiert: Wenn die Uhr des Rechners stimmt, warte etwa 1,1-mal so lange, importiere ein Backup in einen leeren Chat oder nutze `papo restore --until`.
health-notesLabel = Hinweise
health-notes-erasing_waits = Die Uhr ist um { $step } vorgesprungen, daher wartet das Löschen nach Alter bis { $until }: Wenn das Datum stimmt, ist nichts zu tun, und `papo clock accept` beendet die Wartezeit. Sonst korrigiere vorher die Uhr.
health-notes-clock_waits = Nach einer Pause oder einem Sprung der Uhr von { $step } wartet alles Fällige, etwa geplante Nachrichten und das Löschen, bis { $until }: Wenn das Datum stimmt, ist nichts zu tun, und `papo clock accept` beendet die Wartezeit. Sonst korrigiere vorher die Uhr.
health-notes-disk_failing =
    { $occasions ->
        [one] Die Festplatte von { $servidor } hat immer wieder Fehler und hat sein Log in den letzten 30 Tagen einmal beschädigt: Ersetze sie, sobald `papo files check` fehlerfrei durchläuft.
       *[other] Die Festplatte von { $servidor } hat immer wieder Fehler und hat sein Log in den letzten 30 Tagen { $occasions }-mal beschädigt: Ersetze sie, sobald `papo files check` fehlerfrei durchläuft.
    }
health-notes-log_mending =
    { $count ->
        [one] { $servidor } repariert 1 Eintrag seines beschädigten Logs: Lass die anderen Server laufen, denn sie haben die Kopien.
       *[other] { $servidor } repariert { $count } Einträge seines beschädigten Logs: Lass die anderen Server laufen, denn sie haben die Kopien.
    }
health-notes-log_damaged =
    { $occasions ->
        [one]
            { $count ->
                [one] { $servidor } hat sein Log in den letzten 30 Tagen einmal beschädigt vorgefunden und bisher 1 Eintrag repariert: Suche nach Fehlern seiner Festplatte.
               *[other] { $servidor } hat sein Log in den letzten 30 Tagen einmal beschädigt vorgefunden und bisher { $count } Einträge repariert: Suche nach Fehlern seiner Festplatte.
            }
       *[other]
            { $count ->
                [one] { $servidor } hat sein Log in den letzten 30 Tagen { $occasions }-mal beschädigt vorgefunden und bisher 1 Eintrag repariert: Suche nach Fehlern seiner Festplatte.
               *[other] { $servidor } hat sein Log in den letzten 30 Tagen { $occasions }-mal beschädigt vorgefunden und bisher { $count } Einträge repariert: Suche nach Fehlern seiner Festplatte.
            }
    }
health-notes-gateway_silent = Das Gateway { $gateway } schweigt seit { $silence }, während andere arbeiten: Starte es neu, sofern es nicht entfernt wurde.
health-notes-bugs = { $servidor } ist auf einen Programmfehler gestoßen und läuft weiter: Melde die Zeilen mit „panicked“ aus seinem Log.
health-notes-unprotected = Gehen die Festplatten verloren, bringt nur ein Backup den Chat zurück, und Papo weiß nicht, ob du eins hast: Richte `papo archive` ein.
health-flaws-unheard = Für das Archiv { $place } hat sich kein Archivierer gemeldet: Starte dafür `papo archive` oder lege es mit `papo archives retire` still.
health-flaws-silent = Der Archivierer von { $place } schweigt seit { $silence }: Starte `papo archive` für das Archiv oder lege es mit `papo archives retire` still.
health-flaws-failing = Der Archivierer von { $place } meldet „{ $reason }“: Lies sein Log.
health-flaws-behind = Das Archiv { $place } ist seit mindestens { $behind } unvollständig: Wenn es nicht aufholt, prüfe die Verbindung zu seinem Speicher.
health-flaws-shared_name = Mehrere Archivierer melden sich als { $place }: Stoppe alle bis auf einen oder gib jedem einen eigenen `--place-name`.
health-flaws-not_remembered = Der Chat hat zu viele Archive, um sich { $place } zu merken: Lege eins mit `papo archives retire` still.
health-flaws-unverified = Das Archiv { $place } ist noch nicht geprüft: Warte, bis sein Archivierer es zurückgelesen hat.
health-unknownProblem = Es gibt ein Problem der Art „{ $kind }“: Führe `papo status` aus, um mehr zu erfahren.
health-picture = Server
health-roles-coordinator = Koordinator
health-roles-follower = Follower
health-roles-learner = Noch ohne Stimme
health-roles-candidate = Kandidat
health-roles-starting = Wartet
health-noCoordinator = Kein Koordinator
health-electing = Eine Wahl läuft.
health-majority =
    { $all ->
        [one] Der einzige Server muss laufen.
       *[other] Eine Wahl braucht { $n } der { $all } Server.
    }
health-alone = Das ist der einzige Server: Steht er, steht auch der Chat. Bei dreien darf einer ausfallen.
health-silent = Keine Antwort
health-unknown = Unbekannt
health-rank = Rang { $n }
health-uptime = läuft seit { $time }
health-lastHeard = Letzte Antwort: { $time }
health-missed =
    { $n ->
        [one] 1 Eintrag aufzuholen
       *[other] { $n } Einträge aufzuholen
    }
health-log = Log
health-lag = Rückstand
health-upToDate = Aktuell
health-entries =
    { $n ->
        [one] 1 Eintrag
       *[other] { $n } Einträge
    }
health-clock = Uhrkorrektur
health-disk = Festplatte
health-used = { $size } belegt
health-free = { $size } frei
health-catchingUp =
    { IF($left) ->
        [yes] Holt auf: { $percent } %, noch { $left }
       *[no] Holt auf: { $percent } %
    }
health-progressOf = Fortschritt von { $name }
health-caughtUp =
    { $n ->
        [one] Ist zurück und hat 1 Eintrag aufgeholt
       *[other] Ist zurück und hat { $n } Einträge aufgeholt
    }
health-back = Ist zurück und hat nichts verpasst
health-elections = Letzte Wahlen
health-noElections = Seit dem Start dieser Server gab es keine.
health-elected = { $name } wurde gewählt
health-electedAgain = { $name } wurde wiedergewählt
health-electedAfterLoss = { $name } wurde nach dem Ausfall von { $previous } gewählt
health-tookOver = { $name } hat von { $previous } übernommen
health-epoch = Epoche { $epoch }
health-archive = Archiv
health-archiveUnknown = Es wird angezeigt, wenn die Mehrheit der Server antwortet.
health-notArchived = Noch schützt kein Archiv diesen Chat.
health-howToArchive = Um den Verlust aller Festplatten zu überstehen, erzeuge mit `papo archive-key` einen Schlüssel und lass `papo archive` dauerhaft laufen.
health-placeIsWell = Vollständig bis vor { $behind } · geprüft: { $time }
health-placeIsOriginals = Es gehört zum ursprünglichen Chat. Ein Probelauf schreibt dort nichts.
health-flawNames-unheard = Kein Archivierer
health-flawNames-silent = Archivierer schweigt
health-flawNames-failing = Fehlerhaft
health-flawNames-behind = Unvollständig
health-flawNames-shared_name = Mehrere Archivierer
health-flawNames-not_remembered = Vom Chat nicht erfasst
health-flawNames-unverified = Noch nicht geprüft

frame-find = Suchen oder springen…
frame-searchAll = Nachrichten durchsuchen
frame-invite = Personen einladen
frame-newChannel = Neuer Kanal
frame-administration = Verwaltung
frame-self = Dein Status und deine Einstellungen
frame-bar = Hauptansichten
frame-home = Start
frame-private = Privat
frame-noPrivate = Noch keine privaten Unterhaltungen
frame-browse = Kanäle durchsuchen
frame-begin = Unterhaltung beginnen
frame-searchTitle = Finde alles, was gesagt wurde
frame-searchText = Gib die Wörter ein, an die du dich erinnerst, oder grenze die Suche nach Person, Unterhaltung oder Datum ein.
frame-jump = Zu Kanal oder Person springen
frame-you = Du
frame-link-title = Nachricht
frame-link-waits = Diese Nachricht ist nicht auf diesem Gerät. Sie öffnet sich, sobald die Verbindung wieder da ist.
frame-sheet-copyLink = Link zur Nachricht kopieren
frame-sheet-select = Text markieren
frame-sheet-selectHint = Halte ein Wort gedrückt, um es zu markieren.
frame-sheet-copyAddress = Diese Webadresse kopieren
frame-showHealth =
    { $problems ->
        [one] Details
       *[other] { $problems } Probleme
    }

details-title = Details
details-tabs-about = Info
details-tabs-members = Mitglieder
details-tabs-files = Dateien
details-tabs-settings = Einstellungen
details-allNotifications = Benachrichtigungen einstellen
details-public = Öffentlicher Kanal. Alle Mitglieder des Chats können ihn lesen und ihm beitreten.
details-isDefault = Neue Mitglieder treten ihm bei, wenn sie ihr Konto erstellen.
details-edit = Bearbeiten
details-editSubject = Thema bearbeiten
details-subjectText = Es steht unter dem Namen der Unterhaltung.
details-findMembers = Mitglieder suchen
details-person = Name
details-addText = Wer dazukommt, sieht auch die früheren Nachrichten.
details-showMore = Mehr anzeigen
details-removeMember = Entfernen
details-removeNamed = { $name } aus dem Kanal entfernen
details-actions-leave = Verlassen
details-actions-rename = Umbenennen
details-actions-announcements = Ändern
details-actions-transfer = Übergeben
details-actions-archive = Archivieren
details-actions-unarchive = Dearchivieren
details-actions-delete_channel = Löschen
details-labels-announcements = Ändern, wer posten darf
details-labels-transfer = Kanal übergeben
details-everybody = Alle Mitglieder
details-owner = Inhaber
details-nobody = Niemand
details-archiveHint = Seine Nachrichten bleiben lesbar.
details-deleteHint = Alle seine Nachrichten werden gelöscht.
details-noPins = Noch nichts angeheftet
details-noPinsText = Hefte eine Nachricht an, dann finden alle sie hier.
details-noFiles = Noch keine Dateien
details-noFilesText = Hier erscheinen Bilder und Dateien, die in dieser Unterhaltung gesendet werden.
details-indexing = Die Suche wird noch vorbereitet, daher können Dateien fehlen.
details-showMessage = In der Unterhaltung anzeigen: { $file }

admin-title = Verwaltung
admin-sections-team = Team
admin-sections-people = Personen
admin-sections-invitations = Einladungen
admin-sections-channels = Kanäle
admin-sections-programs = Programme
admin-sections-security = Sicherheit
admin-sections-storage = Speicher
admin-sections-health = Zustand
admin-problems =
    { $n ->
        [one] 1 Problem
       *[other] { $n } Probleme
    }
admin-show = Anzeigen
admin-people-search = Nach Name oder E-Mail-Adresse suchen
admin-people-filters-all = Alle
admin-people-filters-admins = Admins
admin-people-filters-guests = Gäste
admin-people-filters-bots = Bots
admin-people-filters-unused = Ungenutzt
admin-people-filters-deactivated = Deaktiviert
admin-channels-filters-all = Alle
admin-channels-filters-default = Standard
admin-channels-filters-private = Privat
admin-channels-filters-archived = Archiviert
admin-channels-hint = Neue Mitglieder treten den Standardkanälen bei. Du siehst nur die privaten Kanäle, in denen du bist.
admin-channels-default = Standard
admin-channels-defaultNamed = Standard für neue Mitglieder: #{ $name }
admin-channels-unarchive = Dearchivieren
admin-programs-hooksHint = Adressen, über die andere Tools in einem Kanal posten.
admin-programs-addHook = Webhook hinzufügen
admin-programs-noHooks = Keiner der Kanäle, die du sehen kannst, hat einen Webhook.
admin-programs-hooksLater = Bis das Upgrade des Chats abgeschlossen ist, findest du Webhooks in den Einstellungen ihrer Kanäle.
admin-programs-tokens = Persönliche Tokens
admin-programs-tokensHint = Alle sehen nur ihre eigenen. Wenn du unter „Personen“ die Sitzungen einer Person beendest, widerrufst du auch ihre Tokens.
admin-security-registration = Registrierung
admin-security-rules-auto =
    .title = Per Einladung
    .text = Personen brauchen eine Einladung. Programme mit einem Schlüssel der Server, etwa das Terminal des Betreibers, brauchen keine.
admin-security-rules-invite =
    .title = Per Einladung, ohne Ausnahme
    .text = Auch Programme und Terminals brauchen eine Einladung.
admin-security-rules-open =
    .title = Offen
    .text = Alle, die den Chat erreichen, können ein Konto erstellen.
admin-security-rules-closed =
    .title = Geschlossen
    .text = Nur der Betreiber der Server kann Personen einladen.
admin-security-fixed = Der Betreiber hat das mit `--registration` oder `PAPO_REGISTRATION` festgelegt.
admin-security-confirmOpen-title = Registrierung öffnen?
admin-security-confirmOpen-text = Alle, die den Chat erreichen, können dann ein Konto erstellen und alle öffentlichen Kanäle samt Verlauf lesen.
admin-security-confirmOpen-action = Registrierung öffnen
admin-security-keyless-label = Clients ohne Schlüssel zulassen
admin-security-keyless-hint = Die Clients des Kursprojekts brauchen das. Jedes Programm, das die ZeroMQ-Ports erreicht, kann dann öffentliche Kanäle lesen und darin schreiben.
admin-security-keyless-fixed = Der Betreiber hat das mit --mode oder PAPO_MODE festgelegt.
admin-security-keyless-question-title = Clients ohne Schlüssel zulassen?
admin-security-keyless-question-text = Jedes Programm, das die ZeroMQ-Ports erreicht, kann dann ohne Konto öffentliche Kanäle samt Verlauf lesen.
admin-security-keyless-question-action = Zulassen
admin-security-passwords = Passwörter
admin-security-signOn = Personen können sich mit { $label } anmelden.
admin-security-noSignOn = Nicht eingerichtet. Der Betreiber kann einen Anbieter hinzufügen (docs/single-sign-on.md).
admin-security-copies-title = Geräte
admin-security-copies-label = Aktuelle Nachrichten auf den Geräten speichern
admin-security-copies-hint = Papo öffnet sich dann schneller und auch offline. Wenn du das ausschaltest, löscht jedes Gerät seine Kopie bei der nächsten Verbindung. Entwürfe und wartende Nachrichten bleiben.
admin-storage-files = Dateien
admin-storage-total =
    { IF($quota) ->
        [yes] { $used } von { $quota } belegt
       *[no] { $used } belegt
    }
admin-storage-fileLimit = Eine Datei darf bis zu { $size } groß sein.
admin-storage-noFiles = Dieser Chat nimmt keine neuen Dateien an.
admin-storage-accountLimit = Ein Konto darf bis zu { $size } belegen.
admin-storage-largest = Wessen Dateien den Platz belegen
admin-storage-emoji =
    { IF($n) ->
        [yes] Der Chat hat { $n }.
       *[no] Der Chat hat noch keine.
    }
admin-storage-manageEmoji = Verwalten

usage-meters-disk = Festplatte
usage-meters-memory = Arbeitsspeicher
usage-meters-writes = Zuletzt geschrieben
usage-channels =
    { $n ->
        [one] { $n } Kanal
       *[other] { $n } Kanäle
    }
usage-bots =
    { $n ->
        [one] { $n } Bot oder Webhook
       *[other] { $n } Bots und Webhooks
    }
usage-files =
    { $n ->
        [one] { $n } Datei
       *[other] { $n } Dateien
    }
usage-own-hint = Jedes Konto hat Limits, damit keins den ganzen Chat belegt. Deine Bots und Webhooks zählen zu deinem Konto.
usage-own-hints-disk = Lange Nachrichten und Dateien. Löschen gibt den Platz wieder frei.
usage-own-hints-memory = Kanäle, Gruppen, Bots, Webhooks und Dateien. Löschen gibt den Platz wieder frei.
usage-own-hints-writes = Alles, was du sendest oder änderst. Jede Stunde wird wieder etwas frei.
usage-heaviest-title = Wer den Platz belegt
usage-heaviest-hint = Die Konten, die einem ihrer Limits am nächsten sind, jeweils mit ihren Bots und Webhooks. Wähle eins, um dort aufzuräumen.
usage-heaviest-none = Noch belegt niemand Platz.
usage-heaviest-showAll = Alle { $n } anzeigen
usage-heaviest-groups-deleted = Gelöschte Konten
usage-heaviest-groups-anonymous = Clients ohne Anmeldung
usage-heaviest-clearing = wird aufgeräumt
usage-heaviest-onDisk = { $size } auf der Festplatte
usage-cleanUp-title = Bei { $name } aufräumen?
usage-cleanUp-text = Wähle, was geschehen soll. Gelöschtes lässt sich nicht zurückholen.
usage-cleanUp-action = Aufräumen
usage-cleanUp-steps-deactivate =
    .title = Konto deaktivieren
    .text = Seine Sitzungen und Tokens enden sofort. Du kannst es später reaktivieren.
usage-cleanUp-steps-delete_messages =
    .title = Alle seine Nachrichten und Dateien löschen
    .text = Sie verschwinden für alle, auch in privaten Unterhaltungen.
usage-cleanUp-steps-delete_creations =
    .title = Löschen, was es erstellt hat
    .text = Seine Bots, Webhooks, Handles und Emojis sowie seine Kanäle, in denen niemand sonst geschrieben hat.
usage-cleanUp-steps-forget =
    .title = Konto löschen
    .text = Der Name wird gelöscht und ist dann für alle frei.
usage-cleanUp-nothing = Wähle mindestens einen Schritt.
usage-cleanUp-begun = Das Aufräumen bei { $name } hat begonnen.
usage-cleanUp-deletedTitle = Bei gelöschten Konten aufräumen?
usage-cleanUp-deletedText = Ihre Kanäle und Gruppen, in denen niemand sonst geschrieben hat, werden gelöscht. Das lässt sich nicht rückgängig machen.

login-tagline = Der Chat für dein Team. Nichts, was du sagst, geht verloren.
login-name = Name
login-password = Passwort
login-newPassword = Wähle ein Passwort
login-invitation = Einladung
login-enter = Anmelden
login-register = Konto erstellen
login-reset = Neues Passwort speichern
login-welcomeBack = Schön, dich zu sehen
login-newHere = Erstelle dein Konto
login-invited = Du bist eingeladen
login-forgotten = Passwort vergessen?
login-nameHint = Damit meldest du dich an, und andere sehen ihn. Er darf Leerzeichen, Umlaute und Akzente enthalten.
login-invitationHint = Der Code, der mit „convite.“ beginnt, oder der ganze Link.
login-resetHint = Bitte einen Admin des Chats um einen Link für ein neues Passwort. Öffne ihn oder füge ihn hier ein. Deine Nachrichten bleiben.
login-invitedHint = Dein Team wartet. Wähle einen Namen und ein Passwort, und schon bist du dabei.
login-named = Wähle dein Passwort
login-namedHint = Diese Einladung gilt für einen Namen. Gibt es dazu ein Konto, wird das Passwort ersetzt, und die Nachrichten bleiben.
login-expired = Diese Einladung ist abgelaufen
login-expiredHint = Bitte einen Admin des Chats um eine neue. Öffne sie oder füge sie hier ein.
login-withoutInvitation = Ohne Einladung fortfahren
login-alreadyIn = Du bist schon in diesem Chat
login-alreadyInHint = Dieser Browser ist als { $name } angemeldet. Dieses Konto braucht keine Einladung.
login-continueAs = Als { $name } fortfahren
login-anotherAccount = Für ein neues Konto verwenden
login-loggedOutOffline = Du bist abgemeldet, und deine Daten sind aus diesem Browser entfernt. Der Chat war nicht erreichbar: Die Sitzung endet, sobald diese Seite ihn erreicht.
login-broken = Die Web-App konnte nicht starten. Lade sie neu oder versuche einen anderen Browser. ({ $error })
login-toRegister = Noch kein Konto?
login-toLogin = Schon ein Konto?
login-missing = Gib deinen Namen und dein Passwort ein.
login-unreachable = Chat wird gesucht…
login-unreachableHint = Er hat noch nicht geantwortet. Papo versucht es weiter.
login-showPassword = Passwort anzeigen

sidebar-label = Unterhaltungen
sidebar-channels = Kanäle
sidebar-people = Private Unterhaltungen
sidebar-browse = Kanäle suchen oder erstellen
sidebar-talk = Jemandem schreiben
sidebar-noChannels = Du bist noch in keinem Kanal.
sidebar-unread =
    { $n ->
        [one] 1 neue Nachricht
       *[other] { $n } neue Nachrichten
    }
sidebar-mentions =
    { $n ->
        [one] eine erwähnt dich
       *[other] { $n } erwähnen dich
    }
sidebar-more = { $n } weitere

status-websocket_required = { errors-websocket_required }
status-foreign_origin = { errors-foreign_origin }
status-unknown_host = { errors-unknown_host }
status-https_required = { errors-https_required }
status-gateway_full = { errors-gateway_full } Papo versucht es weiter; was du schreibst, wird danach gesendet.
status-too_many_pages = { errors-too_many_pages } Papo versucht es weiter; was du schreibst, wird danach gesendet.
status-connecting = Wird verbunden…
status-offline = Keine Verbindung. Was du schreibst, wird gesendet, sobald sie wieder da ist.
status-lost = Der Chat erholt sich gerade. Was du schreibst, wird gleich danach gesendet.

welcome-title = Wähle eine Unterhaltung
welcome-text = Deine Kanäle und Unterhaltungen stehen in der Liste.

timeline-removeFile = Datei entfernen
timeline-removeFileTitle = Diese Datei entfernen?
timeline-removeFileText = Sie wird für alle gelöscht und lässt sich nicht zurückholen. Die Nachricht bleibt.
timeline-fileRemoved = Datei entfernt
timeline-label = Nachrichten
timeline-newMessages = Neu
timeline-today = Heute
timeline-yesterday = Gestern
timeline-toNewest = Zur neuesten Nachricht
timeline-deleted = Nachricht gelöscht
timeline-textLost = Der Text ging durch einen Festplattenfehler verloren
timeline-edited = (bearbeitet)
timeline-deleteTitle = Diese Nachricht löschen?
timeline-deleteText = Ihr Text verschwindet für alle. Das lässt sich nicht rückgängig machen.
timeline-pending = Wird gesendet…
timeline-stored = Von der Mehrheit der Server gespeichert
timeline-failed = Nicht gesendet.
timeline-editFailed = Die Änderung wurde nicht gespeichert.
timeline-gone = Diesen Kanal gibt es nicht, oder du bist nicht darin.
timeline-discard = Verwerfen
timeline-beginChannel = Hier beginnt { $name }
timeline-channelHint = Sag Hallo. Auch wer später beitritt, wird es sehen.
timeline-beginPrivate = { LIST("Du", $names) }
timeline-privateHint = Nur ihr beide seht diese Unterhaltung.
timeline-outlivedHint = Nur noch du siehst diese Unterhaltung.
timeline-selfHint = Ein Platz für deine Notizen. Nur du siehst ihn.
timeline-invited = { $from } hat { $user } hinzugefügt
timeline-removed = { $from } hat { $user } aus dem Kanal entfernt
timeline-subject =
    { IF($subject) ->
        [yes] { $from } hat das Thema in „{ $subject }“ geändert
       *[no] { $from } hat das Thema geändert
    }
timeline-renamed =
    { IF($title) ->
        [yes] { $from } hat den Kanal in „{ $title }“ umbenannt
       *[no] { $from } hat den Kanal umbenannt
    }
timeline-archived = { $from } hat den Kanal archiviert
timeline-unarchived = { $from } hat den Kanal dearchiviert
timeline-madePublic = Ein Betreiber hat diesen Kanal öffentlich gemacht. Alle können jetzt seinen ganzen Verlauf lesen.
timeline-transferred = { $from } hat den Kanal an { $user } übergeben

actions-label = Nachrichtenaktionen
actions-react = Reaktion hinzufügen
actions-reply = Im Thread antworten
actions-edit = Bearbeiten
actions-pin = Anheften
actions-unpin = Nicht mehr anheften
actions-show = In der Unterhaltung anzeigen
actions-quote = Zitieren
actions-link = Link kopieren
actions-delete = Löschen
actions-address = Link zur Nachricht
actions-copied = Link kopiert.

editor-label = Nachricht bearbeiten
editor-hint = Enter speichert, Esc bricht ab
editor-empty = Eine Nachricht braucht einen Text. Um sie zu entfernen, wähle „Löschen“.

reactions-who = Wer reagiert hat
reactions-give = Mit { $emoji } reagieren
reactions-given =
    { $names ->
        [one] { LIST($names) } hat mit { $emoji } reagiert
       *[other] { LIST($names) } haben mit { $emoji } reagiert
    }

emoji-search = Emoji suchen
emoji-nothing = Kein Emoji hat diesen Namen.
emoji-tone = Hautfarbe
emoji-group = Gruppen
emoji-groups-common = Häufig verwendet
emoji-groups-smileys = Smileys
emoji-groups-people = Personen
emoji-groups-nature = Natur
emoji-groups-food = Essen
emoji-groups-travel = Reisen
emoji-groups-activities = Aktivitäten
emoji-groups-objects = Objekte
emoji-groups-symbols = Symbole
emoji-groups-flags = Flaggen
emoji-groups-custom = Eigene

threads-title = Threads
threads-one = Thread
threads-replies =
    { $n ->
        [one] 1 Antwort
       *[other] { $n } Antworten
    }
threads-unread = { $n } neu
threads-noReplies = Noch keine Antworten
threads-placeholder = Antworten…
threads-nothing = Hier erscheinen Threads, in denen du schreibst oder erwähnt wirst oder denen du folgst.

pins-title = Angeheftete Nachrichten
pins-mark = Angeheftet
pins-by = Angeheftet von { $name }

manage-announcements = Wer posten darf
manage-rename = Kanal umbenennen
manage-renameText = Links und Skripte mit dem alten Namen funktionieren weiter.
manage-transfer = Kanal übergeben
manage-transferText = Diese Person ersetzt den bisherigen Inhaber.
manage-firstOwnerText = Dieser Kanal hat keinen Inhaber. Diese Person übernimmt ihn.
manage-removedOwner = { $name } ist deaktiviert und kann nicht Inhaber eines Kanals sein.
manage-newOwner = Neuer Inhaber
manage-archive = Kanal archivieren
manage-archiveTitle = #{ $name } archivieren?
manage-archiveText = Seine Nachrichten bleiben, aber niemand kann schreiben, bis er dearchiviert wird.
manage-unarchive = Kanal dearchivieren
manage-delete_channel = Kanal löschen
manage-deleteTitle = #{ $name } löschen?
manage-deleteText = Alle seine Nachrichten verschwinden für alle. Das lässt sich nicht rückgängig machen.
manage-typeName = Gib zur Bestätigung „{ $name }“ ein
manage-deleted = #{ $name } wurde gelöscht.

composer-placeholder = Nachricht an { $name }
composer-send = Senden
composer-emoji = Emoji
composer-suggestions = Vorschläge
composer-tooLong = Die Nachricht ist { $n } Zeichen zu lang. Kürze sie oder sende sie in Teilen.
composer-control = Zeile { $line } enthält ein unsichtbares Steuerzeichen ({ $code }), das sich nicht senden lässt.
composer-removeControls = Solche Zeichen entfernen
composer-inBlock = In einem Codeblock fügt Enter eine Zeile ein. Schließe ihn mit ``` oder sende mit { $keys }.
composer-everybody-all =
    .example = all
    .text = alle in dieser Unterhaltung
composer-everybody-here =
    .example = here
    .text = die Mitglieder, die online sind
composer-notHere = nicht in dieser Unterhaltung
composer-callTitle = Den ganzen Kanal benachrichtigen?
composer-callText =
    { $n ->
        [one] { $word } erwähnt bis zu 1 Person.
       *[other] { $word } erwähnt bis zu { $n } Personen.
    }
composer-draft = Entwurf
composer-kept = Dein Text wurde nicht gesendet:
composer-notJoined = Du siehst diesen Kanal, ohne Mitglied zu sein.
composer-join = Kanal beitreten
composer-archived = Dieser Kanal ist archiviert.
composer-closed = Die erste Nachricht wurde gelöscht, daher sind in diesem Thread keine Antworten mehr möglich.
composer-readOnly = Du kannst hier nicht schreiben.
composer-typing =
    { $names ->
        [one] { LIST($names) } schreibt…
       *[other] { LIST($names) } schreiben…
    }
composer-severalTyping = Mehrere Personen schreiben…

commands-title = Das als Nachricht senden?
commands-unknown = { $word } sieht wie ein Befehl aus, aber die Web-App führt ihn nicht aus. /help zeigt, welche sie kennt.
commands-secret = { $word } sieht wie ein Befehl mit Passwort aus. Papo nimmt nie ein Passwort in einer Nachricht an: Deins änderst du in den Einstellungen.
commands-buried = Eine Zeile beginnt mit { $word }. Mitten in einer Nachricht ist das kein Befehl und nicht privat.
commands-stacked = Eine weitere Zeile beginnt mit { $word }. Nichts wurde gesendet: Sende Befehle einzeln.
commands-correct = { $word } sieht wie eine Korrektur aus, aber es gibt keine letzte Nachricht von dir, die sie ändern würde.
commands-seenIn = Der ganze Text wäre in der Unterhaltung { $place } sichtbar.
commands-asText = Als Text senden
commands-needsName = Schreibe einen Namen hinter { $word }.
commands-needsChannel = Das geht nur in einem Kanal.
commands-onlyName = Schreibe hinter { $word } nur einen Namen. Die Person wird zu diesem Kanal hinzugefügt.
commands-nobody = Niemand heißt „{ $name }“. Nichts wurde gesendet.
commands-several = Das passt zu { LIST($names) }. Nichts wurde gesendet. Setze den Namen in Anführungszeichen: { $word } "{ $first }"
commands-leaveTitle = { $name } verlassen?
commands-leave = Verlassen
commands-subjectTitle = Thema von { $name } ändern?
commands-correctTitle = Deine letzte Nachricht korrigieren?
commands-correctAction = Korrigieren

uncalled-outside = { $name } ist nicht in dieser Unterhaltung und wurde nicht benachrichtigt.
uncalled-ambiguous = { $text } passt zu mehreren Personen, daher wurde niemand benachrichtigt. Schreibe den ganzen Namen.
uncalled-everybody = { $text } funktioniert hier nicht, daher wurde niemand benachrichtigt.
uncalled-nobody = Hier heißt niemand { $text }, daher wurde niemand benachrichtigt.
uncalled-add = { $name } hinzufügen

unsent-failed =
    { $n ->
        [one] 1 Nachricht wurde nicht gesendet.
       *[other] { $n } Nachrichten wurden nicht gesendet.
    }
unsent-waiting =
    { $n ->
        [one] 1 Nachricht wartet auf das Senden.
       *[other] { $n } Nachrichten warten auf das Senden.
    }
unsent-show = Zu { $name }

about-subject = Thema
about-noSubject = Noch kein Thema
about-members =
    { $n ->
        [one] 1 Person
       *[other] { $n } Personen
    }
about-private = Privater Kanal. Nur seine Mitglieder sehen ihn.
about-owner = Er gehört { $name }.
about-isOwner = Inhaber
about-you = du
about-invite = Personen hinzufügen
about-addButton = Hinzufügen
about-inviteButton = Einladen
about-leave = Kanal verlassen
about-leaveTitle = Kanal verlassen?
about-leavePrivate = Du kannst nur zurückkommen, wenn dich jemand hinzufügt.
about-group = Nur die Personen in dieser Unterhaltung sehen sie.
about-leaveGroup = Unterhaltung verlassen
about-leaveGroupText = Du siehst ihre Nachrichten dann nicht mehr.
about-leavePublic = Du kannst jederzeit zurückkommen.
about-more = und { $n } mehr

browse-title = Kanäle
browse-search = Kanäle suchen
browse-joined = Beigetreten
browse-archived = Archiviert
browse-create = Kanal „{ $name }“ erstellen
browse-createNew = Kanal erstellen
browse-name = Kanalname
browse-private = Privat
browse-privateHint = Nur wer hinzugefügt wird, sieht den Kanal und was darin geschrieben wird.
browse-createButton = Kanal erstellen
browse-nothing = Kein Kanal hat diesen Namen.

people-title = Jemandem schreiben
people-search = Personen suchen
people-nothing = Niemand hat diesen Namen.
people-several = Mehreren Personen schreiben
people-add = Personen hinzufügen
people-start = Starten
people-drop = { $name } weglassen
people-tooMany = Außer dir ist Platz für { $n } Personen. Für mehr erstelle einen privaten Kanal.

switcher-title = Suchen oder springen
switcher-nothing = Nichts hat diesen Namen.

help-title = Tastenkürzel und Befehle
help-keys-send =
    .keys = Enter
    .text = Senden
help-keys-newLine =
    .keys = Shift Enter
    .text = Neue Zeile
help-keys-paste =
    .keys = mod V
    .text = Kopiertes Bild oder kopierte Datei anhängen
help-keys-editLast =
    .keys = ↑
    .text = Im leeren Feld: deine letzte Nachricht bearbeiten
help-keys-toMessages =
    .keys = Shift ↑
    .text = Vom leeren Feld zu den Nachrichten
help-keys-message =
    .keys = ↑ / ↓
    .text = Von Nachricht zu Nachricht
help-keys-buttons =
    .keys = ← / →
    .text = Durch die Buttons der ausgewählten Nachricht
help-keys-actions =
    .keys = R, T, E, L
    .text = Reagieren, Thread öffnen, bearbeiten, Link kopieren
help-keys-moreActions =
    .keys = Q, F, C
    .text = Zitieren, weiterleiten, Text kopieren
help-keys-markUnread =
    .keys = U
    .text = Ausgewählte Nachricht als ungelesen markieren
help-keys-delete =
    .keys = Entf
    .text = Ausgewählte Nachricht löschen
help-keys-cancel =
    .keys = Esc
    .text = Bearbeiten abbrechen, Seitenbereich schließen oder zurück zur neuesten Nachricht
help-keys-complete =
    .keys = @  #  :
    .text = Namen, Kanal oder Emoji mit Tab vervollständigen
help-keys-shortcuts =
    .keys = mod /
    .text = Diese Tastenkürzel anzeigen

settings-title = Einstellungen
settings-language = Sprache
settings-currentPassword = Aktuelles Passwort
settings-needsPassword = Gib zur Bestätigung dein aktuelles Passwort ein.
settings-wrongPassword = Das ist nicht dein aktuelles Passwort. Nichts wurde geändert.
settings-notLoggedOut = Du bist noch überall angemeldet.
settings-passwordHint = Deine anderen Geräte müssen sich dann neu anmelden.
settings-newPassword = Neues Passwort
settings-passwordChanged = Passwort geändert.
settings-logout = Abmelden
settings-unsent =
    { $n ->
        [one] Eine Nachricht, ein Entwurf oder eine Aktion wurde noch nicht gesendet und geht verloren.
       *[other] { $n } Nachrichten, Entwürfe oder Aktionen wurden noch nicht gesendet und gehen verloren.
    }
settings-logoutTitle = Trotzdem abmelden?

upgrade-title = Das Upgrade ist nicht abgeschlossen
upgrade-rollBack = Der Chat läuft, aber neue Funktionen sind ausgeschaltet. Du kannst noch zur unmittelbar vorherigen Version zurückkehren, ohne eine Nachricht zu verlieren. Zu einer älteren führt nur ein Backup.
upgrade-finish = Nutze zum Abschließen den Befehl
upgrade-chart = , oder setze in Kubernetes den Chart-Wert
upgrade-final = Danach kannst du nicht mehr zurück.

splash-noScript = Papo braucht JavaScript.
splash-late = Papo ist noch nicht geladen. Wenn das so bleibt, lade die Seite neu. Vielleicht blockiert das Netzwerk, ein Proxy oder eine Erweiterung die Dateien, oder der Browser ist zu alt.
splash-failed = Eine Datei von Papo konnte nicht geladen werden. Vielleicht wird sie vom Netzwerk, einem Proxy oder einer Erweiterung blockiert. Papo versucht es erneut.
splash-old = Dieser Browser ist zu alt. Papo braucht Safari 16.4, Firefox 128, Chrome 111 oder neuer.

push-test = Das ist ein Test. Push-Benachrichtigungen erreichen dieses Gerät.
push-signIn = Melde dich an, um eine neue Nachricht zu lesen.
push-forwarded = Weitergeleitet

email-greeting = Hallo { $name }!
email-namelessGreeting = Hallo!
email-openChat = Chat öffnen
email-list = { $others } und { $last }
email-moment = { $day }.{ $month }.{ $year }, { $time } UTC
email-invitation-subject = Einladung zum Chat
email-invitation-by = { $by } hat dich in den Chat von { $team } eingeladen.
email-invitation-text = Du bist in den Chat von { $team } eingeladen.
email-invitation-join = Wähle zum Beitreten einen Namen und ein Passwort.
email-invitation-claim = Dein Konto „{ $user }“ ist bereit. Du musst nur noch ein Passwort wählen.
email-invitation-accept = Einladung annehmen
email-invitation-until = Die Einladung gilt bis { $until }.
email-invitation-keep = Leite diese E-Mail nicht weiter: Wer den Link hat, kann an deiner Stelle beitreten.
email-invitation-signOn = Melde dich mit dem Konto deiner Organisation an.
email-reset-subject = Wähle ein neues Passwort
email-reset-text = Jemand hat für dein Konto „{ $user }“ im Chat von { $team } ein neues Passwort angefordert.
email-reset-choose = Neues Passwort wählen
email-reset-note = Der Link funktioniert einmal, innerhalb von { $minutes } Minuten. Wenn du ihn nicht angefordert hast, ignoriere diese E-Mail: Dein Passwort bleibt unverändert.
email-confirmation-subject = Bestätige deine E-Mail-Adresse
email-confirmation-text = Das Konto „{ $user }“ im Chat von { $team } möchte diese E-Mail-Adresse verwenden.
email-confirmation-confirm = Adresse bestätigen
email-confirmation-note = Wenn das nicht dein Konto ist, ignoriere diese E-Mail.
email-unread-subject = Du hast ungelesene Nachrichten
email-unread-text = Das wartet im Chat von { $team } auf dich.
email-unread-mentions =
    { $count ->
        [one] 1 Erwähnung in #{ $channel } von { $authors }
       *[other] { $count } Erwähnungen in #{ $channel } von { $authors }
    }
email-unread-private =
    { $count ->
        [one] 1 Direktnachricht von { $authors }
       *[other] { $count } Direktnachrichten von { $authors }
    }
email-unread-more =
    { $count ->
        [one] Es gibt 1 weitere Unterhaltung.
       *[other] Es gibt { $count } weitere Unterhaltungen.
    }
email-unread-note = Du erhältst keine weitere E-Mail dieser Art, bis du wieder im Chat warst.
email-unread-stop = Diese E-Mails abbestellen
email-alert-subject = Der Zugang zu deinem Konto hat sich geändert
email-alert-text = Dein Konto „{ $user }“ im Chat von { $team } wurde am { $time } geändert.
email-alert-addressReplaced = Diese E-Mail-Adresse wurde durch eine andere ersetzt.
email-alert-addressRemoved = Diese E-Mail-Adresse wurde entfernt.
email-alert-passwordSet = Ein neues Passwort wurde gesetzt.
email-alert-passwordRemoved = Das Passwort wurde entfernt.
email-alert-factorOn = Der zweite Faktor wurde eingeschaltet.
email-alert-factorOff = Der zweite Faktor wurde ausgeschaltet.
email-alert-loginConnected = Ein Login per Single Sign-on wurde verbunden.
email-alert-loginDisconnected = Der Login per Single Sign-on wurde getrennt.
email-alert-advice = Wenn du das weder selbst getan noch darum gebeten hast, hat vielleicht jemand anderes dein Konto. Bitte sofort einen Admin, alle deine Sitzungen zu beenden.
email-test-subject = Test-E-Mail
email-test-text = Der Chat von { $team } kann E-Mails senden.
email-test-note = Wenn der Link den Chat nicht öffnet, bitte den Betreiber, PAPO_PAGE_URL zu korrigieren.
