### Papo en français. Un modèle de langage a traduit ces textes, et personne ne les a relus. Les commentaires sont dans en.ftl.

language-name = Français

others =
    { $n ->
        [one] { $n } autre
       *[other] { $n } autres
    }
quoted = « { $text } »
close = Fermer
cancel = Annuler
save = Enregistrer
retry = Réessayer
loading = Chargement…
online = En ligne
linkNotFound = Ce message a été supprimé, ou se trouve dans une conversation que vous ne pouvez pas voir.
missed =
    { $n ->
        [one] { $n } nouveau message pendant votre absence
       *[other] { $n } nouveaux messages pendant votre absence
    }
restored = Le chat a été restauré à partir d’une sauvegarde. Les derniers messages ont peut-être disparu.
rateLimited =
    { $seconds ->
        [0] Trop de tentatives. Patientez un instant et réessayez.
        [one] Trop de tentatives. Patientez { $seconds } seconde et réessayez.
       *[other] Trop de tentatives. Patientez { $seconds } secondes et réessayez.
    }
badRequest = Le chat n’accepte pas cela. Vérifiez ce que vous avez écrit.

team-deletedAccount = (compte supprimé)
team-muted = En sourdine
team-joined =
    { $names ->
        [one] { LIST($names) } a rejoint le canal
       *[other] { LIST($names) } ont rejoint le canal
    }
team-home-greeting = Bienvenue, { $name }
team-home-join = Rejoignez un canal, ou écrivez à un collègue.
team-home-channelStep =
    .title = Créez un premier canal
    .text = Tous ceux qui arriveront ensuite pourront y commencer.
team-home-invitationStep =
    .title = Invitez votre équipe
    .text = Un seul lien suffit pour tout le monde.
team-home-firstChannel = général
team-home-channels = Canaux de ce chat
team-home-people = Qui est là
team-profile-title = Profil
team-profile-displayName = Nom d’affichage
team-profile-hint = Les autres le voient à la place de « { $user } », qui reste votre nom de connexion.
team-profile-rules = Un nom d’affichage compte au plus 64 lettres, sans deux-points.
team-profile-saved = Enregistré. Les autres vous voient sous le nom « { $name } ».
team-profile-offer = Les autres vous voient sous le nom « { $user } ».
team-profile-choose = Choisir un nom d’affichage
team-profile-decline = Garder ce nom
team-channels-title = Tous les canaux
team-channels-none = Il n’y a pas encore de canal.
team-channels-empty =
    .title = Pas encore de canal
    .text = Créez-en un par projet ou par sujet.
team-channels-noneHere = Ce canal n’existe pas.
team-channels-needsName = Donnez un nom au canal.
team-channels-join = Rejoindre
team-channels-joinNamed = Rejoindre #{ $name }
team-channels-default = Canal par défaut
team-channels-defaultHint = Les nouveaux membres le rejoignent automatiquement.
team-announcements-title = Annonces
team-announcements-explain = Dans un canal d’annonces, seules certaines personnes publient, épinglent et changent le sujet. Tout le monde peut réagir et répondre dans les fils.
team-announcements-only = Réservé aux annonces
team-announcements-onlyHint = Les responsables du canal et ses webhooks peuvent toujours publier.
team-announcements-posters = Qui d’autre peut publier
team-announcements-note = Ce canal est réservé aux annonces. Tout le monde peut réagir et répondre dans les fils.
team-announcements-who = Seuls { LIST($names, "les responsables du canal") } publient ici.
team-announcements-restricted = { $name } a choisi qui peut publier des annonces ici
team-announcements-opened = { $name } a autorisé tout le monde à publier ici
team-abandoned-title = Canaux privés et groupes abandonnés
team-abandoned-hint = Il n’y reste aucune personne active. Vous ne pouvez pas les lire, mais vous pouvez les supprimer.
team-abandoned-deleteNamed = Supprimer #{ $name }
team-abandoned-deleteText = Ses messages et ses fichiers seront effacés, même pour un membre que vous réactiveriez. Cette action est irréversible.
team-people-title = Toutes les personnes
team-people-none = Ce compte n’existe pas.
team-people-admin = administrateur
team-people-adminMark = Admin
team-people-removed = désactivé
team-people-manage = Gérer { $name }
team-manage-appoint = Nommer administrateur
team-manage-appointTitle = Nommer { $name } administrateur ?
team-manage-appointText = Les administrateurs invitent des personnes, désactivent et suppriment des comptes, réinitialisent les mots de passe et nomment d’autres administrateurs.
team-manage-appointed = { $name } est maintenant administrateur.
team-manage-dismiss = Retirer le rôle d’administrateur
team-manage-dismissTitle = Retirer le rôle d’administrateur à { $name } ?
team-manage-dismissText = Le compte est conservé. Les liens d’invitation qu’il a créés cesseront de fonctionner.
team-manage-dismissSelf = Vous ne pourrez pas reprendre ce rôle vous-même. Les liens d’invitation que vous avez créés cesseront de fonctionner.
team-manage-dismissed = { $name } n’est plus administrateur.
team-manage-byOperator = L’opérateur des serveurs a nommé cet administrateur : vous ne pouvez pas lui retirer son rôle.
team-manage-dismissFirst = Pour supprimer le compte d’un administrateur ou réinitialiser son mot de passe, retirez-lui d’abord son rôle.
team-manage-editProfile = Modifier le profil
team-manage-reset = Lien de nouveau mot de passe
team-manage-review = Vérifier les accès récents
team-manage-endSessions = Fermer toutes les sessions
team-manage-resetFactor = Réinitialiser le second facteur
team-manage-readmit = Réactiver
team-manage-mailInvitation = Inviter par e-mail
team-manage-claim = Lien de première connexion
team-manage-makeGuest = Convertir en invité
team-manage-guestUntil = Modifier la date de fin
team-manage-makeMember = Convertir en membre
team-manage-email = Modifier l’adresse e-mail
team-manage-link = Lien personnel
team-manage-linkText = N’envoyez ce lien qu’à { $name }. Quiconque l’ouvre choisit un nouveau mot de passe pour le compte, ce qui met fin à ses sessions et à ses jetons. Il est valable une fois, pendant 7 jours.
team-manage-remove = Désactiver
team-manage-cleanUp = Nettoyer après un abus
team-manage-deleteMessages = Supprimer tous les messages
team-manage-delete = Supprimer le compte
team-manage-deleteTitle = Supprimer le compte de { $name } ?
team-manage-deleteText = Le nom sera effacé, et n’importe qui pourra le prendre. Les messages qui ne sont pas supprimés avant resteront, sans nom. Cette action est irréversible.
team-manage-deleted = Le compte de { $name } a été supprimé.
team-invite-title = Inviter des personnes
team-invite-linkTitle = Inviter avec un lien
team-invite-linkHint = Quiconque l’ouvre peut créer un compte.
team-invite-namedTitle = Inviter une personne par son nom
team-invite-namedHint = Le lien ne crée un compte qu’avec ce nom. Il est valable une fois, pendant 7 jours.
team-invite-hasAccount = { $name } a déjà un compte. Pour un nouveau mot de passe, allez dans Personnes, dans l’administration.
team-invite-uses = Nombre de personnes
team-invite-unlimited = Sans limite
team-invite-expiry = Validité
team-invite-lifetime =
    { $days ->
        [1] 1 jour
       *[other]
            { IF($days) ->
                [yes] { $days } jours
               *[no] Illimitée
            }
    }
team-invite-create = Créer le lien
team-invite-linkBy = Lien de { $name }
team-invite-open = Liens actifs
team-invite-none = Il n’y a aucun lien actif.
team-invite-used =
    { IF($uses) ->
        [yes] Utilisé { $used } fois sur { $uses }
       *[no]
            { $used ->
                [0] Pas encore utilisé
                [1] Utilisé une fois
               *[other] Utilisé { $used } fois
            }
    }
team-invite-until = jusqu’au { $time }
team-invite-forever = n’expire pas
team-invite-revoke = Révoquer
team-invite-revokeTitle = Révoquer ce lien ?
team-invite-revokeText = Plus personne ne pourra créer de compte avec ce lien. Les comptes déjà créés sont conservés.
team-invite-closed = Les inscriptions sont fermées dans ce chat : seul son opérateur peut créer des invitations, avec « papo invite ».
team-invite-addressTitle = Envoyez cette adresse à votre équipe
team-invite-addressHint = Quiconque peut l’ouvrir peut créer un compte.
team-invite-address = Adresse du chat
team-invite-onlyAdmins = Seuls les administrateurs peuvent inviter des personnes dans ce chat
team-invite-ask = Demandez un lien à { LIST($names, type: "disjunction") }.
team-copy-action = Copier
team-copy-done = Copié.
team-copy-failed = Le navigateur n’autorise pas la page à copier. Le texte est sélectionné : copiez-le vous-même.
team-ended-removed =
    { IF($by) ->
        [yes] { $by } vous a retiré de { $place }.
       *[no] On vous a retiré de { $place }.
    }
team-ended-archived = { $by } a archivé { $place }.
team-ended-deleted = { $place } a été supprimé.
team-ended-unknown = Vous n’êtes plus dans { $place } : on vous en a retiré, vous l’avez quitté sur un autre appareil, ou il a été supprimé.
team-ended-account = Le compte de cette personne a été supprimé : vous ne pouvez plus lui écrire.
team-ended-unseen = Vous n’avez plus de canal en commun avec { $name } : vous ne pouvez plus lui écrire.
team-ended-expelled = Le compte de { $name } est désactivé et ne reçoit aucun message.

tokens-title = Jetons et bots
tokens-mark = Bot
tokens-botOf = Bot de { $owner }
tokens-badName = Ce nom ne convient pas. Utilisez au plus 64 lettres, sans deux-points ni caractères invisibles.
tokens-lost = Il a été créé, mais son secret s’est perdu en route. Révoquez-le et créez-en un autre.
tokens-created =
    { IF($maker) ->
        [yes] créé le { $time } par { $maker }
       *[no] créé le { $time }
    }
tokens-revoke = Révoquer
tokens-revokeNamed = Révoquer { $name }
tokens-revokeTitle = Révoquer « { $name } » ?
tokens-revokeText = Tout ce qui utilise ce secret cessera aussitôt de fonctionner. Les messages sont conservés. Cette action est irréversible.
tokens-command = Essayer avec curl
tokens-hello = Bonjour
tokens-done = Terminé
tokens-paused = En pause jusqu’à la prochaine authentification unique
tokens-ending-willEnd = Ces jetons à votre nom seront révoqués aussi. Ceux des bots continueront de fonctionner.
tokens-ending-keep = Garder ces jetons
tokens-ending-keepHint = Ne les gardez que si vous les avez tous créés et que personne d’autre ne les détient.
tokens-ending-title = Vos jetons ont été révoqués
tokens-ending-haveEnded = Ces jetons ont pris fin avec votre ancien mot de passe. Créez-en de nouveaux pour les programmes que vous utilisez encore.
tokens-token-title = Vos jetons
tokens-token-hint = Un jeton agit en votre nom jusqu’à ce que vous le révoquiez, changiez de mot de passe ou vous déconnectiez partout.
tokens-token-name = Nom du nouveau jeton
tokens-token-example = portable
tokens-token-create = Créer le jeton
tokens-token-needsPassword = Seuls les comptes avec un mot de passe ou l’authentification unique peuvent avoir des jetons.
tokens-token-shownTitle = Nouveau jeton de { $user }
tokens-token-once = Copiez-le maintenant : il ne sera plus affiché. Quiconque détient le jeton peut lire et écrire au nom de ce compte.
tokens-token-label = Jeton
tokens-token-terminal = La commande vous envoie un message privé. Dans un terminal, lancez cliente et collez le jeton à la place d’un nom. Les scripts le fournissent dans PAPO_TOKEN.
tokens-bot-title = Bots
tokens-bot-hint = Un bot est un compte destiné à un programme. Au départ, il n’est dans aucun canal.
tokens-bot-onlyAdmins = Seuls les administrateurs peuvent créer des bots.
tokens-bot-none = Il n’y a pas encore de bot.
tokens-bot-name = Nom du nouveau bot
tokens-bot-create = Créer le bot
tokens-bot-tokens =
    { $n ->
        [0] aucun jeton
        [one] { $n } jeton
       *[other] { $n } jetons
    }
tokens-bot-showAll = Afficher les { $n } bots
tokens-bot-firstToken = premier jeton
tokens-bot-delete = Supprimer le bot
tokens-bot-deleteTitle = Supprimer le bot { $name } ?
tokens-bot-deleteText = Ses jetons cesseront de fonctionner, et son nom sera libéré. Les messages qui ne sont pas supprimés avant resteront, sans nom. Cette action est irréversible.
tokens-hook-title = Webhooks
tokens-hook-name = Nom du nouveau webhook
tokens-hook-hint = Une adresse par laquelle Alertmanager, Grafana, GitLab et d’autres publient ici, sous ce nom.
tokens-hook-create = Créer le webhook
tokens-hook-taken = Ce nom est déjà pris. Choisissez-en un autre.
tokens-hook-shownTitle = Nouveau webhook { $name }
tokens-hook-once = Copiez l’adresse maintenant : elle ne sera plus affichée. Quiconque la détient peut publier dans ce canal.
tokens-hook-label = Adresse
tokens-hook-usage = Donnez l’adresse à un programme qui demande un webhook Slack ou Mattermost.
tokens-factor-title = Authentification à deux facteurs
tokens-factor-needsPassword = Elle protège les mots de passe, et votre compte n’en a pas. Avec l’authentification unique, c’est votre fournisseur qui demande le second facteur.
tokens-factor-isOn = Elle est activée. Codes de récupération restants : { $left }. Pour en obtenir de nouveaux ou changer de téléphone, désactivez-la puis réactivez-la.
tokens-factor-setUp = Configurer
tokens-factor-scan = Scannez ce code avec une application d’authentification. Si elle est sur cet appareil, touchez l’image.
tokens-factor-qr = Code QR pour votre application d’authentification
tokens-factor-secret = Ou donnez cette clé à l’application
tokens-factor-firstCode = Code de l’application
tokens-factor-enable = Activer
tokens-factor-enabled = Elle est activée, et vos autres appareils sont déconnectés.
tokens-factor-lost = Elle est activée, mais vos codes de récupération se sont perdus en route. Rechargez la page, puis désactivez-la et réactivez-la dans les paramètres.
tokens-factor-recovery = Codes de récupération
tokens-factor-keep = Gardez ces codes en lieu sûr : ils ne seront plus affichés. Si vous perdez votre téléphone, chacun peut remplacer l’application une fois.
tokens-factor-download = Télécharger les codes
tokens-factor-fileName = papo-codes-de-recuperation.txt
tokens-factor-fileTitle = Codes de récupération de { $user } pour Papo sur { $host }. Chacun est valable une fois.
tokens-factor-kept = Je les ai enregistrés
tokens-factor-disable = Désactiver
tokens-factor-disableTitle = Désactiver l’authentification à deux facteurs ?
tokens-factor-code = Code de vérification
tokens-factor-codeHint = Les 6 chiffres de votre application d’authentification.
tokens-factor-useRecovery = Utiliser un code de récupération
tokens-factor-recoveryHint = Saisissez l’un de vos codes de récupération. Si vous n’en avez pas, demandez à un administrateur ou à l’opérateur du chat de réinitialiser votre second facteur.
tokens-factor-confirmTitle = Confirmez votre identité
tokens-factor-confirm = Confirmer
tokens-factor-cancelled = Cette action exige un code : elle n’a pas été effectuée.
tokens-factor-require = Exiger pour tous
tokens-factor-requireHint = Pour toutes les connexions par mot de passe. Les jetons continuent de fonctionner.
tokens-factor-requireTitle = Exiger l’authentification à deux facteurs ?
tokens-factor-requireText = Les personnes qui se connectent par mot de passe devront la configurer avant de pouvoir de nouveau lire ou écrire, même celles qui sont dans le chat en ce moment.
tokens-factor-requireAction = Exiger
tokens-factor-ownFirst = Configurez-la d’abord pour votre propre compte.
tokens-factor-requiredOf = Ce chat l’exige. Configurez-la pour continuer en tant que { $user }.
tokens-leak-title = Envoyer un secret ?
tokens-leak-text = Ce texte contient un jeton ou l’adresse d’un webhook. Quiconque le lit pourra s’en servir jusqu’à sa révocation.
tokens-leak-action = Envoyer quand même

errors-code_required = Saisissez le code de votre application d’authentification, ou un code de récupération.
errors-wrong_code = Ce code est incorrect. Réessayez, et vérifiez l’heure de votre téléphone.
errors-code_used = Ce code a déjà été utilisé. Attendez le suivant.
errors-too_many_codes = Trop de codes incorrects. Patientez une minute et réessayez. Chaque nouvelle erreur double l’attente, jusqu’à une heure.
errors-second_factor_required = Ce chat exige l’authentification à deux facteurs. Configurez-la d’abord.
errors-read_only_token = Ce jeton est en lecture seule.
errors-not_a_bot = Ce compte n’est pas un bot.
errors-built_in_command = Papo utilise lui-même une commande de ce nom.
errors-command_taken = Un autre bot a une commande de ce nom.
errors-too_many_commands = Le chat a déjà 1 000 commandes. Retirez-en d’abord une.
errors-no_such_command = Cette commande a été retirée, ou son bot est désactivé.
errors-no_such_control = Le message n’a plus ce bouton ou cette option.
errors-ambiguous_control = Le bot a donné le même ID à plusieurs boutons. Prévenez son propriétaire.
errors-bot_gone = Le bot est désactivé, ou n’est pas dans cette conversation.
errors-too_many_interactions = Trop de commandes et de clics attendent des bots. Réessayez dans deux minutes.
errors-no_such_handle = Plus aucun canal n’a cet alias.
errors-handle_taken = Ce nom est déjà pris. Choisissez un autre mot.
errors-too_many_handles = Le chat a déjà 1 000 alias. Retirez-en d’abord un.
errors-no_such_group = Aucun groupe d’utilisateurs ne porte ce nom. Vérifiez son nom et sa source.
errors-group_exists = Un groupe d’utilisateurs porte déjà ce nom.
errors-too_many_groups = Un canal peut être lié à 20 groupes d’utilisateurs, et le chat peut en avoir 10 000. Retirez-en d’abord un.
errors-mail_off = Ce chat n’envoie pas d’e-mails. Adressez-vous à un administrateur.
errors-no_address = Ce compte n’a pas d’adresse e-mail confirmée.
errors-too_many_mails = Trop d’e-mails ont été demandés. Réessayez dans une heure.
errors-bad_mail_link = Ce lien a expiré, a déjà été utilisé ou appartient à un autre compte.
errors-address_taken = Un autre compte a déjà cette adresse e-mail.
errors-no_free_place = Ce lien n’a plus de place : toutes sont prises, ou réservées à des personnes invitées par e-mail.
errors-account_in_use = Ce compte est déjà utilisé et n’a pas besoin d’invitation.
errors-no_such_view = Le formulaire n’est plus ouvert.
errors-view_changed = Le bot vient de modifier ce qu’il affiche. Vérifiez, puis réessayez.
errors-submission_waits = Le formulaire a déjà été envoyé et attend le bot.
errors-invalid_values = L’une des valeurs n’est pas autorisée. Vérifiez-les et réessayez.
errors-bot_cannot_read = Le bot n’a pas le droit de lire cette conversation.
errors-time_has_passed = Ce moment est passé. Choisissez-en un dans le futur.
errors-too_many_scheduled = Vous avez déjà 1 000 messages programmés. Retirez-en d’abord un.
errors-cannot_repeat = Un message avec des fichiers, ou en plusieurs parties, ne peut pas se répéter.
errors-notify_anyway_forbidden = Cette personne n’autorise pas les autres à la notifier quand ses notifications sont coupées.
errors-notified_anyway_today = Vous avez déjà forcé une notification pour cette personne ces dernières 24 heures.
errors-no_subscription = Aucun de vos appareils ne reçoit de notifications quand Papo est fermé. Activez-les d’abord sur l’un d’eux.
errors-query_too_long = Une recherche est limitée à 64 mots, 40 filtres et 8 KiB. En chinois, japonais, coréen et thaï, chaque caractère compte pour un mot. Raccourcissez-la.
errors-weak_password = Ce mot de passe est trop facile à deviner. Utilisez au moins 8 caractères, et évitez votre nom, un mot de passe courant ou une suite comme 12345678.
errors-passwords_off = Les mots de passe sont désactivés dans ce chat. On s’y connecte par authentification unique, et seul l’opérateur du chat peut inviter quelqu’un sans elle.
errors-no_sign_on = Associez d’abord votre propre compte à l’authentification unique, sinon vous ne pourriez plus vous connecter.
errors-account_deactivated = Ce compte est désactivé. Réactivez-le d’abord, si cette personne peut revenir.
errors-not_a_person = Ce nom appartient à un bot, à un webhook ou à l’alias d’un canal. Une personne doit être invitée sous un autre nom.
errors-address_suspended = Cette adresse est suspendue, car un intrus l’a peut-être définie. Remplacez-la ou effacez-la. Si elle est correcte, un administrateur peut la rétablir en vérifiant les accès du compte récupéré.
errors-login_suspended = Cet identifiant est suspendu, car un intrus l’a peut-être associé. S’il est correct, un administrateur peut le rétablir en vérifiant les accès du compte récupéré.
errors-no_such_device = Cet appareil n’est plus dans la liste.
errors-no_such_login = Cette connexion n’est plus en attente. Demandez à la personne de se reconnecter.
errors-setup_ended = Ce chat a déjà un administrateur : le lien de configuration ne fonctionne plus.
errors-channel_replaced = Le canal que vous avez vu n’existe plus, et un autre porte maintenant son nom.
errors-user_replaced = Le compte que vous avez vu n’existe plus, et un autre porte maintenant son nom.
errors-made_public = Le canal était privé quand vous avez écrit ceci, et il est maintenant public.
errors-history_changed = Le chat a été restauré : ce n’est peut-être plus la conversation que vous avez vue.
errors-text_changed = Le message a changé depuis que vous l’avez vu.
errors-gone_meanwhile = Le message a été supprimé entre-temps, ou vous n’avez plus le droit de le lire.
errors-target_restored = Le chat a été restauré à partir d’une sauvegarde : votre action précédente sur un message n’a pas été envoyée. Veuillez la refaire.
errors-lookalike = Le chat a été restauré à partir d’une sauvegarde, et contient un message de vous avec ce texte. Vérifiez avant de le renvoyer.
errors-too_late = Ce que vous avez retiré était déjà arrivé, et ne peut pas être annulé.
errors-unchecked = Ce que vous avez retiré ne sera pas renvoyé, mais est peut-être déjà arrivé. Veuillez vérifier.
errors-cancelled = Annulé avant l’envoi.
errors-withdrawn = Le chat n’a pas répondu à temps : votre modification n’a pas été effectuée. Réessayez.
errors-unconfirmed = Impossible de savoir si votre modification a été effectuée. Vérifiez avant de réessayer.
errors-disk_quota = Vos messages et fichiers occupent tout l’espace autorisé pour un compte. Supprimez de longs messages ou des fichiers.
errors-memory_quota = Vous avez créé tout ce qu’un compte peut créer. Supprimez les canaux, bots, webhooks ou fichiers dont vous n’avez plus besoin.
errors-write_quota = Votre compte et ses programmes ont trop écrit récemment. Un peu de marge revient chaque heure. Vous pouvez toujours lire et supprimer.
errors-share_quota = Vous avez la moitié des alias, commandes ou émojis personnalisés que le chat peut contenir. Retirez-en d’abord quelques-uns.
errors-names_full = Le chat n’a plus de place pour d’autres noms. Un administrateur peut supprimer des canaux ou des comptes, ou l’opérateur peut ajouter de la mémoire.
errors-disk_full = Le disque du chat est plein : rien ne peut être ajouté. Supprimer reste possible, et libère de l’espace. Prévenez un administrateur.
errors-wrong_password = Le nom et le mot de passe ne correspondent pas. Vérifiez-les et réessayez.
errors-user_exists = Quelqu’un porte déjà ce nom. Choisissez-en un autre, ou connectez-vous si c’est le vôtre.
errors-password_required = Choisissez un mot de passe.
errors-invitation_required = Il faut une invitation pour créer un compte ici. Demandez-en une à un administrateur du chat.
errors-invitation_used = Cette invitation a expiré, est épuisée, a été révoquée ou n’a pas été copiée en entier. Demandez-en une autre à un administrateur du chat.
errors-invalid_session = Votre session a pris fin : elle a expiré, le mot de passe a changé, elle a été fermée par vous ou par un administrateur, ou le compte a été désactivé. Reconnectez-vous.
errors-unavailable = Le chat n’a pas répondu. Réessayez dans quelques secondes.
errors-not_ordered = Le chat n’a pas de majorité de serveurs pour le moment. Rien n’a été enregistré ; réessayez plus tard.
errors-too_large = C’est trop long pour être envoyé. Raccourcissez le texte, ou envoyez-le comme fichier.
errors-channel_exists = Ce nom n’est pas disponible pour un canal. Choisissez-en un autre.
errors-no_such_channel = Ce canal n’existe pas.
errors-no_such_user = Personne ne porte ce nom. Vérifiez l’orthographe.
errors-no_such_message = Ce message n’existe pas.
errors-archived = Ce canal est archivé. On peut le lire, mais il ne change plus.
errors-too_many_names = Ce canal a déjà porté 20 noms. Choisissez l’un d’eux.
errors-too_many_reactions = Ce message n’accepte plus de réactions.
errors-not_a_member = Rejoignez d’abord le canal.
errors-not_closable = Seules les conversations privées peuvent être fermées. Un canal se met en sourdine ou se quitte.
errors-emoji_exists = Un émoji porte déjà ce nom. Choisissez-en un autre.
errors-no_such_emoji = Ce chat n’a pas cet émoji.
errors-too_many_emoji = Le chat a déjà 50 000 émojis personnalisés. Retirez-en d’abord un.
errors-bad_emoji_picture = Un émoji animé est limité à 1 MiB et 2048 pixels de côté. Choisissez-en un plus petit.
errors-too_many_saved = Vous avez déjà 1 000 messages enregistrés. Retirez-en d’abord un.
errors-too_many_sections = Vous avez déjà 50 sections. Supprimez-en d’abord une.
errors-no_such_section = Cette section a été supprimée.
errors-too_many_arranged = Au plus 1 000 conversations peuvent être en favoris, fermées ou dans des sections. Retirez-en d’abord une.
errors-upgrade_unfinished = Cela ne fonctionnera qu’une fois la mise à niveau du chat terminée.
errors-restored = Le chat a été restauré à partir d’une sauvegarde. Si vous réessayez, le texte ira dans la conversation, et non dans le fil.
errors-denied = Vous n’avez pas l’autorisation nécessaire. Le propriétaire du canal ou un administrateur peut vous aider.
errors-removed = On vous a retiré de ce canal. Son propriétaire peut vous y rajouter.
errors-expired = Plus d’un jour s’est écoulé. L’envoi a peut-être abouti : vérifiez avant de recommencer.
errors-last_admin = Le chat a besoin d’un administrateur. Nommez-en d’abord un autre.
errors-last_in_channel = Vous êtes le dernier membre actif de ce canal privé : vous ne pouvez pas le quitter. Choisissez « Supprimer le canal » dans ses paramètres, ou ajoutez d’abord quelqu’un.
errors-guest_out_of_reach = Un invité ne peut discuter en privé qu’avec les personnes qui ont un canal en commun avec lui.
errors-announcements_only = Seules certaines personnes publient dans ce canal. Vous pouvez réagir et répondre dans les fils.
errors-still_deleting = Les messages de cette personne sont encore en cours de suppression. Réessayez quand ils auront disparu.
errors-end_in_the_past = Cette date de fin est passée. Choisissez une date ultérieure.
errors-no_password = Ce nom n’a pas de mot de passe : il ne peut pas être administrateur.
errors-too_many_invitations = Il y a déjà 100 liens d’invitation actifs. Révoquez-en d’abord un.
errors-no_such_invitation = Ce lien d’invitation est épuisé, a expiré ou a été révoqué.
errors-too_many_tokens = Un compte ou un canal peut avoir au plus 50 jetons ou webhooks. Révoquez-en d’abord un.
errors-no_such_token = Ce jeton ou ce webhook a déjà été révoqué.
errors-bad_endpoint = Le chat ne peut pas envoyer de notifications au service push de ce navigateur.
errors-offline = Impossible de joindre le chat. Vérifiez votre connexion et réessayez.
errors-cookies_blocked = Ce navigateur ne conserve pas le cookie du chat : votre session ne peut pas rester ouverte. Autorisez les cookies pour ce site, puis connectez-vous.
errors-foreign_origin = Un proxy placé devant le chat modifie l’en-tête Host. L’opérateur du chat doit le transmettre tel quel, avec son port (docs/proxies.md).
errors-unknown_host = Le chat ne répond pas sous ce nom sans HTTPS. Remplacez le nom par l’adresse IP du serveur. Ou demandez à son opérateur d’autoriser cette adresse avec --page-url, ou de configurer HTTPS, avec --behind-proxy si un proxy le fournit.
errors-https_required = Ce chat exige HTTPS. Ouvrez-le avec https://. Si c’est déjà le cas, son proxy doit envoyer X-Forwarded-Proto (docs/proxies.md).
errors-websocket_required = Le chat répond, mais un proxy ou un pare-feu bloque son WebSocket. L’opérateur du chat peut y remédier (docs/proxies.md).
errors-gateway_full = Le chat a atteint son maximum de pages ouvertes.
errors-too_many_pages = Trop de pages de ce chat sont ouvertes sur votre réseau. En fermer une peut aider.
errors-intercepted = Autre chose que le chat a répondu, par exemple un proxy ou la page de connexion d’un réseau. Rechargez la page.
errors-bug = Cette requête a rencontré un bug de Papo. Prévenez l’opérateur du chat.
errors-other = Cela n’a pas fonctionné. Réessayez.

blocks-optional = (facultatif)
blocks-choose = Choisir
blocks-names-text = Texte
blocks-names-number = Nombre
blocks-names-email = E-mail
blocks-names-url = Lien
blocks-names-date = Date
blocks-names-time = Heure
blocks-names-datetime = Date et heure
blocks-picture = Image
blocks-decimalSign = ,
blocks-clear = Effacer le choix
blocks-done = Terminé
blocks-search = Rechercher
blocks-nothing = Aucun résultat.
blocks-most = Vous pouvez en choisir jusqu’à { $n }.
blocks-left = Encore { $n }
blocks-tooMany = { $n } de trop
blocks-pressEnter = Appuyez sur Entrée pour envoyer.
blocks-responds = { $bot } pourra publier dans cette conversation.
blocks-suggestions-short =
    { $least ->
        [1] Écrivez pour rechercher.
       *[other] Saisissez au moins { $least } caractères.
    }
blocks-suggestions-waiting = En attente de { $bot }…
blocks-suggestions-answered = { $bot } n’a rien trouvé.
blocks-suggestions-failed = { $bot } n’a pas répondu. Écrivez de nouveau pour réessayer.
blocks-problems-missing = Remplissez ce champ.
blocks-problems-short = Utilisez au moins { $limit } caractères.
blocks-problems-long =
    { $limit ->
        [one] Utilisez au plus { $limit } caractère.
       *[other] Utilisez au plus { $limit } caractères.
    }
blocks-problems-whole = Saisissez un nombre entier.
blocks-problems-number = Saisissez un nombre, par exemple 1500 ou 1,5.
blocks-problems-small = Le minimum est { $limit }.
blocks-problems-large = Le maximum est { $limit }.
blocks-problems-email = Saisissez une adresse e-mail.
blocks-problems-url = Saisissez un lien commençant par https:// ou http://.

bots-onlyYou = Visible uniquement par vous
bots-dismiss = Ignorer
bots-elsewhere =
    { IF($isInThread) ->
        [yes] { $bot } affiche un message pour vous uniquement, dans un fil de la conversation { $place }.
       *[no] { $bot } affiche un message pour vous uniquement, dans la conversation { $place }.
    }
bots-more = Plus d’options
bots-asks = Le bot { $bot } demande :
bots-confirm = Confirmer
bots-press = votre clic
bots-unreachable = Impossible de joindre le chat : la commande { $word } n’a pas été envoyée. Les commandes ne sont jamais mises en attente : réessayez plus tard. Pour l’envoyer comme texte, commencez par /say.
bots-states-sending = Envoi de { $what } à { $bot }…
bots-states-unsure = Le chat n’a pas confirmé { $what } : la réception par { $bot } est incertaine. Papo vérifiera dès que possible, sans refaire l’envoi.
bots-states-waiting = En attente de la réponse de { $bot } à { $what }…
bots-states-slow = { $bot } n’a pas encore répondu à { $what }. Le bot dispose de deux minutes.
bots-states-expired = { $bot } n’a pas répondu à { $what }, et ne le recevra plus.
bots-states-unsent = { $bot } n’a pas reçu { $what }, et ne le recevra pas plus tard. Vous pouvez réessayer.
bots-states-refused = { $bot } n’a pas reçu { $what }.
bots-states-unknown = Impossible de savoir si { $bot } a reçu { $what }. Vérifiez avant de réessayer.
bots-setUp = Configurer un bot Slack
bots-name = Nom
bots-needsName = Donnez un nom au bot.
bots-add = Ajouter
bots-incomplete = Le bot a été créé sans les éléments suivants :
bots-tokens = Jetons
bots-tokensHint = Chaque nouveau jeton est fourni avec les trois variables d’un programme Slack.
bots-variables-hint = Lancez le programme Slack avec ces variables :
bots-variables-copy = Copier les variables
bots-variables-olderBolt = Une ancienne version de Bolt enverrait ce jeton à Slack.
bots-variables-preload = Bolt avant 1.31 (Python) ou 5.2 (JavaScript), et les applications qui créent leur propre WebClient, ignorent SLACK_API_URL. Lancez-les avec le fichier préchargé, comme l’expliquent ses premières lignes :
bots-variables-relay = Cette application reçoit des requêtes HTTP. Exécutez cette commande à côté d’elle, avec son port, ses variables et son SLACK_SIGNING_SECRET :
bots-variables-copyRelay = Copier la commande
bots-status-title = Connexion
bots-status-connected = Connecté
bots-status-away = Non connecté
bots-status-never = Le bot ne s’est pas encore connecté en Socket Mode.
bots-status-current = Aucun événement en attente.
bots-status-uncounted = Des événements sont peut-être en attente.
bots-status-behind =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [one] Au moins { $n } événement attend depuis le { $since }.
               *[other] Au moins { $n } événements attendent depuis le { $since }.
            }
       *[no]
            { $n ->
                [one] { $n } événement attend depuis le { $since }.
               *[other] { $n } événements attendent depuis le { $since }.
            }
    }
bots-status-skip = Vider la file d’attente
bots-status-skipTitle = Vider la file d’attente de { $bot } ?
bots-status-skipText = Le bot ne recevra aucun des événements, commandes et clics qui l’attendent. Cette action est irréversible.
bots-channels-title = Canaux
bots-channels-hint = Le bot ne suit que les conversations dont il fait partie.
bots-channels-add = Ajouter à un canal
bots-channels-remove = Retirer de #{ $channel }
bots-commands-title = Commandes
bots-commands-hint = On peut les lancer dans toutes les conversations.
bots-commands-name = Commande
bots-commands-description = Description
bots-commands-add = Ajouter la commande
bots-commands-remove = Retirer /{ $name }
bots-commands-invalid = Un nom est un seul mot d’au plus 32 lettres, chiffres, tirets ou tirets bas, et une description compte au plus 200 caractères.
bots-settings-title = Paramètres
bots-settings-events = Événements
bots-settings-chooseEvents = N’envoyer que les événements choisis
bots-settings-chooseEventsHint = Sinon, le bot reçoit tous les messages, mentions, réactions et arrivées de ses conversations.
bots-settings-options = Options
bots-settings-home = Afficher un onglet Accueil
bots-settings-homeHint = L’application le remplit pour chaque personne.
bots-settings-addresses = Autoriser le bot à voir les adresses e-mail
bots-settings-addressesHint = Quiconque détient l’un de ses jetons peut alors lire l’adresse de tout le monde. Seuls les administrateurs peuvent modifier ce paramètre.
bots-settings-escape = Commandes qui reçoivent les personnes et les canaux sous forme d’ID
bots-settings-assistant = Assistant
bots-settings-isAssistant = Ce bot est un assistant
bots-settings-assistantHint = S’il reçoit assistant_thread_started, chaque message privé qui lui est adressé ouvre une nouvelle discussion.
bots-settings-description = Ce qu’il fait
bots-settings-promptTitle = Suggestion
bots-settings-promptMessage = Message qu’elle envoie
bots-settings-addPrompt = Ajouter la suggestion
bots-settings-shortcuts = Raccourcis
bots-settings-shortcutsHint = Chacun les trouve dans ses menus.
bots-settings-shortcut = Raccourci
bots-settings-callback = ID de callback
bots-settings-where = Où
bots-settings-global = Partout
bots-settings-onMessages = Sur les messages
bots-settings-addShortcut = Ajouter le raccourci
bots-settings-remove = Retirer { $name }
bots-chats-new = Nouvelle discussion
bots-chats-working = travaille…
bots-chats-prompts = Suggestions de l’assistant
bots-manifest-title = Manifeste Slack (facultatif)
bots-manifest-hint = Collez-le en JSON ou en YAML pour reprendre ses commandes et ses paramètres, et voir ce que Papo ignore.
bots-manifest-tooLong = Un manifeste est limité à 32 KiB.
bots-manifest-unread = Impossible de lire le manifeste. Corrigez-le, ou videz son champ.
bots-manifest-found = Contenu du manifeste : { $parts }.
bots-manifest-commands =
    { $n ->
        [0] aucune commande
        [one] { $n } commande
       *[other] { $n } commandes
    }
bots-manifest-events =
    { $n ->
        [0] aucun événement
        [one] { $n } événement
       *[other] { $n } événements
    }
bots-manifest-shortcuts =
    { $n ->
        [one] { $n } raccourci
       *[other] { $n } raccourcis
    }
bots-manifest-home = un onglet Accueil
bots-manifest-assistant = un assistant
bots-manifest-adopt = Appliquer le manifeste
bots-manifest-adoptHint = Cela ajoute ses commandes et remplace les paramètres ci-dessous.
bots-manifest-adopted = Le manifeste est appliqué.
bots-manifest-partlyAdopted = Le manifeste est appliqué, sauf les commandes indiquées ci-dessous.
bots-manifest-lacks = Papo en ignore ces parties :
bots-manifest-whole = Papo n’en ignore rien.
bots-manifest-wantsAddresses = L’application demande les adresses e-mail. Elle ne les obtient que si un administrateur l’autorise dans Options.
bots-manifest-kinds-event = Certains événements
bots-manifest-kinds-shortcut = Raccourcis incomplets, en double ou en trop
bots-manifest-kinds-app_home = Paramètres des onglets de l’application
bots-manifest-kinds-assistant = Des éléments de l’assistant
bots-manifest-kinds-unfurl = Aperçus de liens
bots-manifest-kinds-workflow = Flux de travail et leurs étapes
bots-manifest-kinds-user_token = Jetons agissant pour un utilisateur
bots-manifest-kinds-oauth = Installation avec OAuth
bots-manifest-kinds-scope = Les méthodes de certaines portées
bots-manifest-kinds-appearance = La présentation de l’application dans Slack
bots-manifest-kinds-other = Autres paramètres
bots-assistants-title = Assistants
bots-assistants-hint = Un assistant peut rechercher et lire via MCP, avec un jeton en lecture seule. Il n’écrit rien et ne marque rien comme lu.
bots-assistants-address = Adresse MCP
bots-assistants-name = Nom du nouveau jeton en lecture seule
bots-assistants-mark = lecture seule
bots-assistants-shownTitle = Nouveau jeton en lecture seule
bots-assistants-once = Copiez-le maintenant : il ne sera plus affiché. Quiconque détient le jeton peut lire tout ce que vous pouvez lire, y compris vos conversations privées.
bots-assistants-usage = Donnez l’adresse à votre assistant, et le jeton comme « bearer token ».

handles-title = Alias
handles-none = Un nom comme @designers, qui mentionne les membres de ce canal.
handles-calls = { $handle } mentionne les membres de ce canal.
handles-set = Définir
handles-change = Modifier
handles-text = Dans toute conversation, il notifie les membres de ce canal qui s’y trouvent aussi.
handles-hint = Un seul mot, par exemple designers.
handles-removeHint = Laissez vide pour retirer l’alias.
handles-visible = Ce canal est privé, mais tous les collègues voient son alias et peuvent l’utiliser. Ils ne voient ni le canal ni ses membres.
handles-invalid = Utilisez un seul mot, par exemple designers. Les mots qui mentionnent tout le monde, comme all et here, sont réservés.
handles-team = Les membres d’un canal privé
handles-members =
    { $n ->
        [one] { $n } membre
       *[other] { $n } membres
    }
handles-callTitle = Notifier autant de personnes ?
handles-callText = Avec { $handles }, ce message mentionne jusqu’à { $n } personnes.
handles-more = D’autres personnes n’ont pas été notifiées.
handles-outside = { $name } fait partie de { $handle }, mais n’est pas dans cette conversation et n’a pas reçu de notification.
handles-onlyHere = { $handle } ne notifie que ses membres présents dans cette conversation, donc peut-être personne.
handles-namesake = { $handle } mentionne les membres d’un canal, et non la personne de ce nom. Pour la mentionner, tapez @ et choisissez-la dans la liste.
handles-scheduled-outside = { $name } n’est pas dans cette conversation et ne recevra pas de notification pour le message programmé.
handles-scheduled-nobody = { $text } ne notifiera personne ici. Vous pouvez encore modifier le message programmé.
handles-all-title = Alias
handles-all-hint = Aucune personne ni aucun bot ne peut porter le nom d’un alias. Libérez l’alias si quelqu’un a besoin de ce nom.
handles-all-hidden = Un canal privé
handles-all-setBy = défini par { $name }
handles-all-free = Libérer
handles-all-freeText = Le canal perdra son alias, et le nom pourra resservir. Le canal et ses messages sont conservés.

userGroups-title = Groupes d’utilisateurs
userGroups-hint = Leurs membres font partie de ce canal.
userGroups-none = Un groupe lié maintient ses membres dans ce canal.
userGroups-sources-sso = Authentification unique
userGroups-sources-scim = Annuaire de l’entreprise
userGroups-sources-file = Fichier d’équipe
userGroups-tieGroup = Lier un groupe
userGroups-tieTitle = Lier un groupe d’utilisateurs
userGroups-search = Rechercher un groupe, ou saisir son nom exact
userGroups-nothing = Aucun groupe à afficher. Saisissez le nom exact d’un groupe.
userGroups-exactName = Utiliser le nom « { $group } »
userGroups-tieQuestion = Lier « { $group } » à { $channel } ?
userGroups-tieText-sso = Les personnes sont dans le canal tant qu’elles sont dans ce groupe de l’authentification unique. Un changement prend effet à leur prochaine connexion.
userGroups-tieText-scim = Les personnes sont dans le canal tant qu’elles sont dans ce groupe de l’annuaire de l’entreprise.
userGroups-tieText-file = Les personnes sont dans le canal tant qu’elles sont dans ce groupe du fichier d’équipe.
userGroups-entering =
    { $n ->
        [0] Personne n’entre maintenant
        [one] { $n } personne entre maintenant
       *[other] { $n } personnes entrent maintenant
    }
userGroups-opensHistory = Ce canal est privé. Tous les membres du groupe, actuels et futurs, pourront lire tout l’historique du canal.
userGroups-adminsDecide = Les administrateurs peuvent modifier les groupes de l’annuaire, et donc faire entrer n’importe qui.
userGroups-tie = Lier
userGroups-untie = Délier
userGroups-untieNamed = Délier { $group }
userGroups-untieQuestion = Délier « { $group } » de { $channel } ?
userGroups-untieText = Les personnes présentes uniquement par ce groupe quitteront le canal. Personne n’est banni.
userGroups-leaving =
    { $n ->
        [0] Personne ne part
        [one] { $n } personne part
       *[other] { $n } personnes partent
    }
userGroups-tied =
    { IF($group) ->
        [yes] { $from } a lié le groupe d’utilisateurs « { $group } » au canal
       *[no] { $from } a lié un groupe d’utilisateurs au canal
    }
userGroups-untied =
    { IF($group) ->
        [yes] { $from } a délié le groupe d’utilisateurs « { $group } » du canal
       *[no] { $from } a délié un groupe d’utilisateurs du canal
    }

teamFile-mark = fichier d’équipe
teamFile-sets = Défini par le fichier d’équipe. Sa prochaine exécution annulera toute modification.
teamFile-channel = Le fichier d’équipe gère ce canal.
teamFile-members = Certains membres viennent du fichier d’équipe.
teamFile-bot = Le fichier d’équipe gère ce bot. Sa prochaine exécution annulera toute modification de ce qu’il définit.
teamFile-hook = Le fichier d’équipe gère ce webhook. Sa prochaine exécution annulera toute modification de ce qu’il définit.
teamFile-tiesAgain = Le fichier d’équipe lie ce groupe. Sa prochaine exécution le liera de nouveau.
teamFile-needsToken = Ce jeton vient du fichier d’équipe, qui ne rétablit jamais un jeton révoqué. Un opérateur devra alors mettre un nouveau jeton dans le fichier.

profiles-title = Votre travail
profiles-fields-title = Fonction
profiles-fields-department = Service
profiles-fields-phone = Téléphone
profiles-whoSees = Les membres du chat voient ces champs et peuvent s’en servir pour chercher. Les invités ne les voient pas.
profiles-saved = Enregistré.
profiles-titleOf = Profil de { $name }

names-takenBy-person = Une personne porte déjà ce nom. Choisissez-en un autre.
names-takenBy-deactivated_person = Une personne dont le compte est désactivé porte ce nom. Choisissez-en un autre.
names-takenBy-invited_person = Ce nom est réservé à une personne invitée. Choisissez-en un autre, ou révoquez l’invitation.
names-takenBy-bot = Un bot porte déjà ce nom. Choisissez-en un autre.
names-takenBy-webhook = Un webhook porte déjà ce nom. Choisissez-en un autre.
names-takenBy-revoked_webhook = Un webhook révoqué portait ce nom, et ses messages le conservent. Choisissez-en un autre.
names-takenBy-handle = Ce nom est l’alias qui mentionne les membres d’un canal. Choisissez-en un autre.
names-takenBy-channel = Un canal porte déjà ce nom. Choisissez-en un autre.
names-takenBy-archived_channel = Un canal archivé porte ce nom. Choisissez-en un autre.
names-takenBy-renamed_channel = C’est l’ancien nom d’un canal renommé, et il y mène toujours. Choisissez-en un autre.
names-takenBy-group = Une conversation de groupe porte déjà ce nom. Choisissez-en un autre.
names-errors-name_empty = Saisissez un nom.
names-errors-name_too_long = Ce nom est trop long. Utilisez au plus 64 lettres.
names-errors-name_edge = Un nom ne peut ni commencer ni finir par un espace.
names-errors-name_whitespace = Ne mettez qu’un seul espace entre les mots d’un nom.
names-errors-name_control = Un nom ne peut pas contenir de tabulations, de sauts de ligne ni d’autres caractères de contrôle.
names-errors-name_invisible = Ce nom contient un caractère invisible ou inconnu. Si vous l’avez collé, tapez-le plutôt.
names-errors-name_colon = Un nom ne peut pas contenir de deux-points.
names-errors-name_reserved = Papo se réserve ce nom. Choisissez-en un autre.
names-errors-name_blank = Un nom doit contenir au moins un caractère visible.

mail-title = E-mail
mail-invalid = Cette adresse e-mail n’est pas valide. Elle doit ressembler à nom@example.org, avec un seul @, sans espaces, virgules ni points consécutifs.
mail-forgotten-hint = Vous recevrez un e-mail avec un lien pour en choisir un nouveau. Vos messages sont conservés.
mail-forgotten-account = Nom ou adresse e-mail
mail-forgotten-send = Envoyer le lien
mail-forgotten-sent = Si ce compte est actif et a une adresse confirmée, un lien valable une heure est en route. Les comptes à authentification unique n’en reçoivent pas. Si rien n’arrive, regardez dans vos courriers indésirables, ou adressez-vous à un administrateur.
mail-forgotten-paste = J’ai un lien d’un administrateur
mail-forgotten-expired = Ce lien ne fonctionne plus
mail-forgotten-expiredHint = Un lien est valable une fois, pendant une heure. Demandez-en un autre.
mail-forgotten-resetTitle = Choisissez un nouveau mot de passe
mail-forgotten-resetHint = Vos messages sont conservés, et vos autres appareils seront déconnectés.
mail-links-toChat = Aller au chat
mail-links-confirmTitle = Confirmez votre adresse e-mail
mail-links-confirmHint = L’adresse qui a reçu ce lien deviendra celle du compte { $name }.
mail-links-logInHint = Connectez-vous d’abord au compte qui a demandé ce lien.
mail-links-confirm = Confirmer l’adresse
mail-links-another = Se connecter à un autre compte
mail-links-confirmed = Votre adresse est confirmée
mail-links-notAdopted = Votre adresse e-mail n’a pas été enregistrée. Vous pouvez l’ajouter dans les paramètres.
mail-links-stopTitle = Ne plus recevoir d’e-mails sur les messages non lus ?
mail-links-stopHint = Cela vaut pour le compte qui a reçu l’e-mail, sans avoir à se connecter.
mail-links-stop = Ne plus recevoir ces e-mails
mail-links-stopped = Vous ne recevrez plus ces e-mails
mail-links-stoppedHint = Vous pouvez les réactiver dans les paramètres, sous Notifications.
mail-links-badStop = Ce lien ne fonctionne pas. Désactivez les e-mails dans les paramètres, sous Notifications.
mail-own-add = Ajouter une adresse
mail-own-change = Modifier l’adresse
mail-own-unconfirmed = Si cette adresse est la vôtre, confirmez-la pour qu’elle puisse servir à réinitialiser votre mot de passe. Sinon, remplacez-la.
mail-own-eraseText = Vous ne recevrez plus aucun e-mail, même pour un mot de passe oublié.
mail-own-requestText = Un lien sera envoyé à cette adresse pour confirmer que c’est la vôtre. Elle pourra ensuite servir à réinitialiser votre mot de passe.
mail-own-requested = Consultez vos e-mails
mail-own-requestedText = Un lien est en route vers { $email }. Votre adresse changera quand vous l’aurez confirmée.
mail-own-goesTo = Les e-mails sont envoyés à { $email }.
mail-own-noAddress = Votre compte n’a pas d’adresse : vous ne recevez aucun e-mail.
mail-own-askAdmin = Votre compte n’a pas d’adresse. Un administrateur peut en définir une.
mail-own-unread = Me signaler par e-mail les mentions et messages privés non lus
mail-own-unreadHint = Vous recevez un seul e-mail, et aucun autre avant votre retour.
mail-admin-off = L’e-mail est désactivé
mail-admin-offText = Avec l’e-mail, le chat envoie des invitations, des liens pour les mots de passe oubliés et un avis sur les mentions non lues.
mail-admin-turnOn = Pour l’activer, un opérateur définit `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` et `PAPO_PAGE_URL` pour les serveurs (docs/optional-services.md#mail). Un essai de restauration n’envoie jamais d’e-mails.
mail-admin-on = L’e-mail est activé
mail-admin-failing = Les e-mails ne partent pas
mail-admin-problem = La dernière tentative a échoué : { $reason }
mail-admin-waiting =
    { $n ->
        [one] { $n } e-mail en attente.
       *[other] { $n } e-mails en attente.
    }
mail-admin-lastSent = Le dernier est parti le { $when }.
mail-admin-test = E-mail de test
mail-admin-testing = Envoi…
mail-admin-testTaken = Le serveur de messagerie a accepté l’e-mail. Vérifiez qu’il arrive.
mail-admin-testFailed = L’e-mail n’a pas été envoyé : { $reason }
mail-admin-testUnknown = Le résultat est inconnu. Envoyez un autre e-mail de test.
mail-admin-failures = Derniers échecs
mail-invite-title = Inviter par e-mail
mail-invite-hint = Chaque personne choisit son nom. L’e-mail est dans la langue de cette page.
mail-invite-addresses = Adresses
mail-invite-addressesHint = Séparez-les par des virgules, des espaces ou des sauts de ligne.
mail-invite-role = Invitation
mail-invite-members = Pour des membres
mail-invite-guestLink = Pour des invités, créez-leur d’abord un lien
mail-invite-send = Envoyer les invitations
mail-invite-stray = « { $word } » n’est pas une adresse e-mail. Rien n’a été envoyé.
mail-invite-queued =
    { $n ->
        [one] { $n } invitation est en cours d’envoi.
       *[other] { $n } invitations sont en cours d’envoi.
    }
mail-invite-delivery-waiting = E-mail en attente
mail-invite-delivery-sent = E-mail envoyé
mail-invite-delivery-refused = E-mail refusé
mail-invite-again = Renvoyer
mail-invite-revokeText = Les liens de toutes les invitations envoyées par e-mail à cette personne cesseront de fonctionner.
mail-invite-unknownAddress = Adresse inconnue
mail-invite-deactivated = Cette adresse appartient à un compte désactivé. Vous pouvez le réactiver dans Personnes.
mail-invite-hasAccount = L’adresse de cette invitation a déjà un compte. Connectez-vous à ce compte, ou adressez-vous à un administrateur.
mail-invite-oneTitle = Inviter { $name } ?
mail-invite-oneText = L’e-mail sera envoyé à { $email }. La personne qui le lira obtiendra ce compte et ses messages.
mail-invite-imported = Personnes qui ne se sont pas encore connectées
mail-invite-importedHint = Ces comptes viennent d’un import ou d’un annuaire. Ils n’ont pas d’invitation active par e-mail, ou l’e-mail a été refusé.
mail-invite-all =
    { $n ->
        [one] Inviter { $n } personne
       *[other] Inviter { $n } personnes
    }
mail-invite-allText = Chacune recevra un e-mail qui mène à son compte et à ses messages. Un e-mail envoyé ne peut pas être rappelé.
mail-invite-withoutAddress =
    { $n ->
        [one] { $n } compte n’a pas d’adresse. Vous pouvez la définir dans Personnes.
       *[other] { $n } comptes n’ont pas d’adresse. Vous pouvez les définir dans Personnes.
    }

polls-create = Créer un sondage
polls-question = Question
polls-options = Options, une par ligne
polls-hint = Tout le monde voit qui a voté, et peut choisir plusieurs options.
polls-needsQuestion = Un sondage doit avoir une question.
polls-needsOptions = Un sondage a de 2 à 10 options.
polls-stray = « { $words } » est hors des guillemets. Ici, les sondages ne sont jamais anonymes et n’ont pas de limite de votes.
polls-votes =
    { $n ->
        [one] { $n } vote
       *[other] { $n } votes
    }
polls-voted =
    { $n ->
        [one] { $n } personne a voté
       *[other] { $n } personnes ont voté
    }
polls-noVotes = Pas encore de vote. Tout le monde voit qui vote.
polls-repeated = « { $option } » figure deux fois. Chaque option doit être différente.
polls-endTitle = Transformer le sondage en texte simple ?
polls-endText = Un sondage a 📊 et sa question sur la première ligne, puis 2 à 10 lignes qui commencent chacune par un numéro différent, comme 1️⃣.
polls-questionTitle = Modifier une question qui a des votes ?
polls-questionText = Les votes sont conservés et passeront pour des réponses à la nouvelle question. Pour demander autre chose, créez un nouveau sondage.
polls-editTitle = Modifier des options qui ont des votes ?
polls-votesLost = Les votes pour « { $option } » ne compteront plus.
polls-votesMoved = Les votes pour « { $from } » compteront pour « { $to } ».
polls-votesInherited = Les votes d’une option retirée compteront pour « { $option } ».

forms-back = Retour
forms-sendAgain = Renvoyer
forms-unanswered = { $bot } n’a pas répondu, mais a peut-être reçu ce formulaire. Vérifiez avant de le renvoyer.
forms-unexplained = { $bot } a reçu ce formulaire, mais ne l’a pas accepté. Renvoyez-le pour savoir pourquoi.
forms-says = { $bot } indique : { $error }
forms-problem =
    { $problem ->
        [view_too_large] Papo ne peut pas afficher ce que { $bot } a envoyé, car c’est trop volumineux. Prévenez le propriétaire du bot.
        [invalid_view] Papo ne peut pas afficher ce que { $bot } a envoyé, car ce n’est pas valide. Prévenez le propriétaire du bot.
        [file_input] Papo ne peut pas afficher ce que { $bot } a envoyé, car cela contient un champ de fichiers. Prévenez le propriétaire du bot.
        [rich_text_input] Papo ne peut pas afficher ce que { $bot } a envoyé, car cela contient un champ de texte mis en forme. Prévenez le propriétaire du bot.
        [dialog] Papo ne peut pas afficher ce que { $bot } a envoyé, car c’est une ancienne boîte de dialogue de Slack. Prévenez le propriétaire du bot.
       *[other] Papo ne peut pas afficher ce que { $bot } a envoyé, car cela nécessite { $problem }. Prévenez le propriétaire du bot.
    }
forms-ended =
    { IF($wasSent) ->
        [yes] Le formulaire « { $title } » n’est plus ouvert. Le bot a sans doute fini par l’accepter.
       *[no] Le formulaire « { $title } » n’est plus ouvert.
    }
forms-aside = Vous n’avez pas terminé « { $title } » pour { $bot }.
forms-asideSent = « { $title } » attend la réponse de { $bot }.
forms-resume = Continuer
forms-keep = Garder
forms-discard = Abandonner
forms-discardTitle = Abandonner ce formulaire ?
forms-discardText = Ce que vous avez saisi sera perdu.
forms-discardSent = Vous l’avez déjà envoyé, et { $bot } peut encore y donner suite. Vous ne verrez pas la réponse ici.
forms-tabs = Onglets de l’application
forms-home = Accueil
forms-messages = Messages
forms-noHome = Rien pour le moment
forms-noHomeText = { $bot } n’a pas rempli cet onglet pour vous. Le bot est peut-être hors ligne.
forms-apps = Applications
forms-findApp = Rechercher une application ou un raccourci
forms-shortcuts = Raccourcis d’applications
forms-moreShortcuts = Plus de raccourcis…
forms-findShortcut = Rechercher un raccourci
forms-nothing = Rien ne porte ce nom.

previews-title = Aperçu du lien
previews-dismiss = Envoyer sans cet aperçu
previews-remove = Retirer l’aperçu
previews-removeText = Il sera effacé pour tout le monde. Le message et son lien sont conservés.

scheduled-title = Messages programmés
scheduled-place = Programmés
scheduled-later = Envoyer plus tard
scheduled-schedule = Programmer
scheduled-presets-hour = Dans une heure
scheduled-presets-today = Ce matin
scheduled-presets-tomorrow = Demain matin
scheduled-presets-monday = Lundi matin
scheduled-time = Jour et heure
scheduled-zone = Votre fuseau horaire est { $zone }.
scheduled-twice = Avec le changement d’heure, cette heure existe deux fois. Le message sera envoyé le { $when }.
scheduled-skipped = Avec le changement d’heure, cette heure n’existe pas ce jour-là. Choisissez-en une autre.
scheduled-needsTime = Choisissez un jour et une heure.
scheduled-noCommand = Impossible de programmer { $word }. Pour le programmer comme texte, commencez par /say.
scheduled-offHours = { $name } est en dehors de ses heures de travail.
scheduled-sendAt = Envoyer le { $when }
scheduled-waiting =
    { $n ->
        [1] Un message est programmé pour le { $when }.
       *[other] { $n } messages sont programmés, le premier pour le { $when }.
    }
scheduled-scheduling = Programmation…
scheduled-awaitsConnection = Un message n’est pas encore programmé. Cette page doit retrouver une connexion avant l’heure prévue.
scheduled-awaitsFiles = Un message sera programmé une fois ses fichiers téléversés. Gardez cette page ouverte.
scheduled-failed = Un message n’a pas été programmé.
scheduled-stuck = L’un de ses fichiers n’a pas pu être téléversé.
scheduled-takeBack = Le remettre dans le champ
scheduled-show = Afficher
scheduled-nothing = Rien n’est programmé
scheduled-change = Modifier
scheduled-changeTitle = Modifier le message programmé
scheduled-empty = Écrivez quelque chose, ou retirez le message.
scheduled-now = Envoyer maintenant
scheduled-nowTitle = Envoyer ce message maintenant ?
scheduled-withdraw = Retirer
scheduled-withdrawTitle = Retirer ce message ?
scheduled-withdrawText = Il ne sera pas envoyé, et son texte et ses fichiers seront effacés.
scheduled-gone = Ce message a été envoyé, modifié ou retiré entre-temps.
scheduled-goneOrNoThread = Cette réponse a été envoyée, modifiée ou retirée entre-temps, ou son fil a été supprimé.
scheduled-returned = Votre message programmé pour { $place } vous a été retourné.
scheduled-returnedToYou = Votre message programmé vous a été retourné.
scheduled-returnedMany = { $n } de vos messages programmés vous ont été retournés et ne seront pas envoyés.
scheduled-otherReason = Le chat l’a refusé ({ $reason }).
scheduled-reasons-restored = Le chat a été restauré : le message est donc retenu. Vérifiez s’il a été envoyé avant de le renvoyer.
scheduled-reasons-channel_deleted = Son canal a été supprimé : il vous est donc adressé. Copiez son texte pour l’envoyer ailleurs.
scheduled-reasons-archived = Ce canal est archivé.
scheduled-reasons-sessions_ended = Votre mot de passe a changé ou toutes vos sessions ont été fermées : le message est donc retenu. Ne l’envoyez que si vous l’avez écrit.
scheduled-reasons-denied = Vous n’avez plus le droit d’y publier.
scheduled-reasons-not_a_member = Vous n’êtes plus dans ce canal.
scheduled-reasons-no_such_channel = Vous ne pouvez plus voir ce canal.
scheduled-reasons-no_such_user = Le compte de son destinataire n’existe plus.
scheduled-reasons-no_such_message = Son fil a été supprimé.

repeats-label = Répéter
repeats-kinds-never = Jamais
repeats-kinds-weekly = Certains jours de la semaine
repeats-kinds-monthly = Chaque mois
repeats-weekdays = Jours de la semaine
repeats-needsWeekday = Choisissez au moins un jour de la semaine.
repeats-dayOfMonth = Jour du mois
repeats-needsDay = Choisissez un jour de 1 à 31.
repeats-everyDay = Tous les jours
repeats-everyWeekday = Du lundi au vendredi
repeats-weekly = Chaque { LIST($days) }
repeats-days =
    .monday = lundi
    .tuesday = mardi
    .wednesday = mercredi
    .thursday = jeudi
    .friday = vendredi
    .saturday = samedi
    .sunday = dimanche
repeats-monthly =
    { $day ->
        [1] Le 1er de chaque mois
       *[other] Le { $day } de chaque mois
    }
repeats-monthlyOrLast = Le { $day } de chaque mois (ou le dernier jour)
repeats-at = { $days } à { $time }
repeats-next = Prochaine fois : { $when }.
repeats-reminder = Prochain rappel { $day } à { $time }
repeats-stop = Ne plus répéter
repeats-stopped = Il sera envoyé une dernière fois.
repeats-resume = Reprendre
repeats-goesOn = Il continuera aussi de se répéter, comme avant.
repeats-notSet = L’heure est enregistrée, mais pas la répétition que vous avez choisie.
repeats-notStopped = L’heure est enregistrée, mais la répétition continue.
repeats-gone = Il a été envoyé, modifié ou retiré entre-temps.
repeats-unclear = Papo n’a pas compris la répétition : rien n’a été défini. Essayez « every Monday at 9am », « every weekday » ou « every month on the 1st ». Mettez entre guillemets un texte qui ne fait que ressembler à une répétition.

onCall-anyHour-label = Me notifier à toute heure
onCall-anyHour-labelHint = Même pendant une pause, et en dehors de vos heures de travail.
onCall-anyHour-title = À toute heure
onCall-anyHour-none = Pour qu’une conversation ignore les pauses et vos heures de travail, choisissez « Me notifier à toute heure » sous sa cloche.
onCall-anyHour-some = Ces conversations vous notifient même pendant une pause et en dehors de vos heures de travail.
onCall-anyHour-remove = Ne plus me notifier à toute heure pour { $place }
onCall-anyHour-allow = Autoriser les autres à me notifier quand même
onCall-anyHour-allowHint = Quand vos notifications sont coupées, chaque personne peut vous notifier d’un message par jour.
onCall-anyHour-noPager = Papo ne remplace pas un bipeur : une notification ne fait pas sonner un téléphone en mode silencieux, et peut ne pas arriver.
onCall-silenced-until = { $name } ne reçoit pas de notifications jusqu’à { $when }.
onCall-silenced-paused = { $name } a mis ses notifications en pause.
onCall-silenced-notify = Notifier quand même
onCall-silenced-notifyHint = C’est possible une fois par jour et par personne.
onCall-silenced-notified = Vous avez quand même notifié { $name }.
onCall-hook-formats = Il accepte aussi les webhooks propres à Alertmanager, Grafana et GitHub, et tient à jour un seul message par alerte ou pull request.
onCall-hook-settingsOf = Paramètres de { $name }
onCall-hook-explain = Une nouvelle alerte, une aggravation ou des requêtes manquantes mentionnent les personnes que vous choisissez. Pour notifier tout un canal, choisissez son alias.
onCall-hook-notify = Les alertes notifient
onCall-hook-add = Ajouter un membre ou un alias
onCall-hook-outsider = Les alertes ne peuvent notifier que des alias et des membres de ce canal. Retirez les autres.
onCall-hook-watch = Détecter le silence
onCall-hook-watchHint = Il publie un message quand les requêtes cessent, et un autre quand elles reprennent.
onCall-hook-every = Intervalle entre les requêtes
onCall-hook-unit = Unité de temps
onCall-hook-units-second = secondes
onCall-hook-units-minute = minutes
onCall-hook-units-hour = heures
onCall-hook-units-day = jours
onCall-hook-tooLong = Choisissez au plus 45 jours.
onCall-hook-language = Langue de ses messages
onCall-hook-notifies = Notifie { $names }
onCall-hook-expects = Attend des requêtes à { $pause } d’intervalle
onCall-hook-silent = Silencieux

everyday-commands-remind =
    .command = /remind
    .text = Créer un rappel : me to phone Ana in 20 minutes
everyday-commands-status =
    .command = /status
    .text = Définir ou effacer votre statut
everyday-commands-pause =
    .command = /dnd
    .text = Mettre les notifications en pause : 30m, until 3pm ou off
everyday-commands-mute =
    .command = /mute
    .text = Mettre en sourdine cette conversation ou ce fil
everyday-commands-unmute =
    .command = /unmute
    .text = Annuler la sourdine de cette conversation ou de ce fil
everyday-commands-away =
    .command = /away
    .text = Signaler votre absence
everyday-commands-active =
    .command = /active
    .text = Effacer votre statut
everyday-commands-who =
    .command = /who
    .text = Afficher les membres
everyday-commands-star =
    .command = /star
    .text = Ajouter aux favoris, ou en retirer
everyday-commands-people =
    .command = /people
    .text = Afficher toutes les personnes
everyday-commands-saved =
    .command = /saved
    .text = Afficher vos messages enregistrés
everyday-commands-settings =
    .command = /prefs
    .text = Ouvrir les paramètres
everyday-commands-rename =
    .command = /rename
    .text = Renommer ce canal
everyday-commands-remove =
    .command = /remove
    .text = Retirer quelqu’un de ce canal
everyday-commands-archive =
    .command = /archive
    .text = Archiver ce canal
everyday-alone = N’écrivez rien après { $word }. Pour envoyer ceci comme texte, commencez par /say.
everyday-onlyName = N’écrivez qu’un nom après { $word }.
everyday-onlyConversation = Écrivez { $word } seul, ou avec un #canal ou un @nom.
everyday-noChannel = Vous n’êtes dans aucun canal nommé { $name }.
everyday-muted = { $place } est en sourdine.
everyday-unmuted = { $place } n’est plus en sourdine.
everyday-followed = Vous suivez ce fil.
everyday-unfollowed = Vous ne suivez plus ce fil.
everyday-starred = { $place } est dans vos favoris.
everyday-unstarred = { $place } n’est plus dans vos favoris.
everyday-removeTitle = Retirer { $name } de { $place } ?
everyday-remind-title = Nouveau rappel
everyday-remind-text = Texte
everyday-remind-own = Ce rappel n’est envoyé qu’à vous.
everyday-remind-other = Ceci sera envoyé à { $place } à ce moment-là, comme un message de votre part.
everyday-remind-needsTime = Papo n’a pas compris de quel moment futur il s’agit. Choisissez-le ci-dessous.
everyday-remind-needsText = Écrivez le texte du rappel.
everyday-remind-once = Les rappels ne se répètent pas : aucun n’a été créé. Indiquez un seul moment, comme « on Monday at 9am ». Mettez entre guillemets un texte qui ne fait que ressembler à une répétition.
everyday-remind-scheduled = Votre message à { $place } est programmé pour le { $when }.
everyday-status-away = Indisponible
everyday-status-set = Votre statut : { $status }
everyday-status-cleared = Votre statut est effacé.
everyday-status-tooLong = Un statut compte au plus { $most } caractères.
everyday-pause-usage = Papo n’a pas compris la durée. Essayez « { $word } 30m », « { $word } until 3pm » ou « { $word } off ».
everyday-pause-ended = Les notifications ont repris.
everyday-reaction-unknown = Aucun émoji ne s’appelle { $name }. Pour envoyer ceci comme texte, commencez par /say.
everyday-reaction-noMessage = Il n’y avait aucun message auquel réagir quand vous avez commencé à écrire, ou il a été supprimé depuis.
everyday-reaction-unsent = Le dernier message n’est pas encore envoyé. Réagissez quand il le sera.

files-size = { SIZE($bytes) }
files-reasons-file_too_large =
    { IF($limit) ->
        [yes] Trop volumineux : un fichier est limité à { SIZE($limit) }.
       *[no] Ce chat n’accepte pas de fichiers.
    }
files-reasons-account_quota = Vos fichiers peuvent occuper { SIZE($limit) }, et il reste { SIZE($free) }. Supprimez des messages avec des fichiers pour libérer de l’espace.
files-reasons-chat_quota = Les fichiers du chat peuvent occuper { SIZE($limit) }, et il reste { SIZE($free) }. Adressez-vous à un administrateur du chat.
files-reasons-no_room = Les disques du chat n’ont plus d’espace pour les fichiers. Adressez-vous à un administrateur du chat.
files-reasons-too_many_files = Le chat a autant de fichiers que sa mémoire le permet. Adressez-vous à un administrateur du chat.
files-reasons-bucket_failed = Le stockage de fichiers du chat ne répond pas. Réessayez, ou prévenez l’opérateur du chat.
files-reasons-too_many_uploads = Vous avez 100 fichiers pas encore envoyés. Envoyez-en ou retirez-en d’abord quelques-uns.
files-reasons-no_such_file = Le chat n’a plus ce fichier : ce qui n’est pas envoyé expire après quelques heures.
files-reasons-interrupted = La page a été fermée avant la fin du téléversement.
files-reasons-evicted = Cet appareil n’a plus le fichier.
files-reasons-unreadable = Impossible de lire le fichier. Il a été modifié ou déplacé, ou c’est un dossier.
files-reasons-location = Ce fichier peut révéler où il a été créé, et Papo ne peut pas retirer cette information.
files-reasons-canvas = La protection de ce navigateur contre les empreintes numériques empêche de redimensionner l’image. Autorisez ce site à lire les données de canvas, ou choisissez un JPEG ou un PNG d’au plus { SIZE($limit) }.
files-reasons-proxy_limit = Un proxy refuse les requêtes de 512 KiB. L’opérateur du chat peut y remédier (docs/proxies.md).
files-failed = { $name } : { $why }
files-attach = Joindre des fichiers
files-attached = Fichiers joints
files-drop = Déposez pour joindre
files-nowhere = Pour envoyer un fichier, ouvrez une conversation où vous pouvez écrire.
files-behindDialog = Pour joindre un fichier, fermez d’abord cette fenêtre.
files-folder = { $name } est un dossier. Compressez-le, ou choisissez les fichiers qu’il contient.
files-tooMany = Un message peut avoir au plus { $most } fichiers. Envoyez les autres dans le suivant.
files-unsendable = Un fichier ne peut pas être envoyé tel quel. Corrigez le problème, ou retirez-le.
files-preparing = Préparation…
files-queued = En attente…
files-stalled = En attente de connexion
files-stayOpen = Gardez cette page ouverte : l’appareil ne peut pas stocker ce fichier.
files-elsewhere = Téléversement dans un autre onglet…
files-progress = { SIZE($sent) } sur { SIZE($all) }
files-location-removed = localisation retirée
files-location-possible = peut révéler sa localisation
files-remove = Retirer { $name }
files-chooseAgain = Le choisir de nouveau
files-anyway = Le joindre quand même
files-held = Sera envoyé une fois ses fichiers téléversés.
files-stuck = Non envoyé : un fichier n’a pas été téléversé.
files-takeBack = Annuler l’envoi
files-takenBack = Le message n’a pas été envoyé. Il est de retour dans votre brouillon.
files-deleteText = Le message et ses fichiers disparaîtront pour tout le monde. Cette action est irréversible.
files-open = Agrandir { $name }
files-download = Télécharger
files-downloadNamed = Télécharger { $name }
files-share = Enregistrer ou partager
files-fetching = Téléchargement de { SIZE($bytes) }…
files-fetched = Le fichier est prêt.
files-lost = Ce fichier est perdu. Il faut le renvoyer.
files-notFetched = Impossible de télécharger le fichier. Réessayez.
files-notShared = Impossible de partager le fichier. Ouvrez le chat dans Safari pour le télécharger.
files-notShown = Cette image ne peut pas être affichée ici.
files-notLoaded = Le chargement se fera au retour de la connexion.
files-notPlayed = Ce navigateur n’a pas pu lire le fichier. Téléchargez-le.
files-previous = Image précédente
files-next = Image suivante
files-zoom = Taille réelle
files-position = { $n } sur { $all }
files-incoming-title = Partager dans…
files-incoming-hint = Rien n’est envoyé tant que vous n’appuyez pas sur Envoyer.
files-incoming-leftOut =
    { $count ->
        [1] Un fichier a été ignoré. Vous pouvez partager { SIZE($bytes) } à la fois.
       *[other] { $count } fichiers ont été ignorés. Vous pouvez partager { SIZE($bytes) } à la fois.
    }
files-incoming-undecided = Choisissez une conversation, ou appuyez sur Fermer pour abandonner ce partage.
files-incoming-gone = Ce que vous avez partagé n’est plus là. Partagez-le de nouveau.
files-incoming-problems-empty = L’autre application n’a rien partagé que Papo puisse accepter.
files-incoming-problems-failed = Cet appareil n’a pas pu stocker ce que vous avez partagé. Joignez-le ou collez-le plutôt dans la conversation.
files-incoming-problems-foreign = Un autre site a tenté de partager quelque chose dans Papo. Cela a été ignoré.
files-incoming-problems-missed = Papo n’était pas prêt à recevoir ce que vous avez partagé. Partagez-le de nouveau, ou joignez-le dans la conversation.
files-portrait-choose = Choisir une image
files-portrait-replace = Changer l’image
files-portrait-remove = Retirer l’image
files-portrait-saving = Enregistrement de l’image…
files-portrait-saved = L’image est enregistrée.
files-portrait-removed = L’image est retirée.
files-portrait-unreadable = Ce navigateur ne peut pas lire ce fichier comme une image. Choisissez un JPEG, un PNG ou un WebP.

notifications-title = Notifications
notifications-of = Notifications : { $conversation }
notifications-notifyOf = Me notifier pour
notifications-levels-all = Tout
notifications-levels-mentions = Mentions
notifications-levels-none = Rien
notifications-levelHints-all = Tous les messages de cette conversation.
notifications-levelHints-mentions = Les mentions, vos mots-clés et les réponses dans vos fils.
notifications-levelHints-none = Met la conversation en sourdine, mentions comprises. Les messages restent marqués comme nouveaux.
notifications-usual = par défaut
notifications-channels-title = Par défaut pour les canaux
notifications-channels-hints-all = Chaque message et chaque réponse vous notifient.
notifications-channels-hints-mentions = Les mentions, vos mots-clés et les réponses dans vos fils vous notifient.
notifications-channels-hints-none = Les canaux sont en sourdine, même pour les mentions et les mots-clés.
notifications-channels-exceptions = Un canal qui a son propre réglage le conserve.
notifications-channels-follow = Par défaut ({ $level })
notifications-channels-followHint = Suit votre réglage par défaut pour tous les canaux.
notifications-keywords-title = Mots-clés
notifications-keywords-hint = Ces mots et expressions comptent comme des mentions. Personne d’autre ne les voit.
notifications-keywords-label = Nouveaux mots-clés, séparés par des virgules
notifications-keywords-example = p. ex. panne, projet Apollo
notifications-keywords-add = Ajouter
notifications-keywords-yours = L’un de vos mots-clés
notifications-keywords-remove = Retirer { $keyword }
notifications-keywords-tooMany = Vous pouvez avoir jusqu’à { $most } mots-clés.
notifications-keywords-tooLong = « { $keyword } » dépasse { $most } caractères. Séparez les mots-clés par des virgules.
notifications-keywords-noWord = « { $keyword } » doit contenir une lettre, un chiffre ou un émoji.
notifications-keywords-link = « { $keyword } » est un lien. Les mots-clés ne sont pas recherchés dans les adresses.
notifications-offer = Activer les notifications
notifications-limited = Notifications limitées
notifications-notNow = Plus tard
notifications-turnOn = Activer sur cet appareil
notifications-turnOff = Désactiver sur cet appareil
notifications-retry = Réessayer
notifications-test-title = Tester vos appareils
notifications-test-hint = Le push web ne passe pas outre le mode silencieux d’un téléphone, et peut arriver en retard. Papo ne remplace pas un bipeur.
notifications-test-send = Envoyer un test
notifications-test-sent = Le test est en route vers tous vos appareils. Il met autant de temps que la notification d’un message.
notifications-pause = Mettre en pause sur tous vos appareils
notifications-halfHour = 30 minutes
notifications-hour = 1 heure
notifications-morning = Jusqu’à demain matin
notifications-untilResumed = Jusqu’à nouvel ordre
notifications-paused = Notifications en pause
notifications-pausedUntil = Notifications en pause jusqu’à { $time }
notifications-pausedShort = En pause
notifications-resume = Reprendre
notifications-states-insecure = Cette adresse utilise HTTP sans chiffrement. Gardez donc Papo ouvert dans un onglet : il émet un son et marque son icône. Les notifications du système, l’enregistrement de messages vocaux, l’ouverture sans réseau et l’installation de l’application exigent HTTPS. Demandez une adresse en https:// à la personne qui gère le chat.
notifications-states-home_screen = Sur iPhone et iPad, les notifications ne fonctionnent que depuis l’écran d’accueil. Touchez Partager, puis Sur l’écran d’accueil, et ouvrez Papo depuis celui-ci.
notifications-states-unsupported = Ce navigateur ne peut pas afficher de notifications. Utilisez-en un autre, ou mettez-le à jour ; sur iPhone et iPad, il faut la version 16.4 ou ultérieure.
notifications-states-blocked = Les notifications sont bloquées pour cette page. Autorisez-les dans les paramètres du navigateur ou de l’appareil. Les fenêtres privées peuvent les bloquer dans tous les cas.
notifications-states-unasked = Désactivées sur cet appareil. Activez-les pour ne pas manquer les messages privés, les mentions et les réponses.
notifications-states-unanswered = Le navigateur n’a pas encore autorisé les notifications. Réessayez et choisissez Autoriser. Sa demande peut prendre la forme d’une icône dans la barre d’adresse.
notifications-states-off = Désactivées sur cet appareil. Vos autres appareils ne sont pas concernés.
notifications-states-checking = Activées tant que cette page est ouverte. Papo vérifie si elles arrivent aussi quand elle est fermée…
notifications-states-subscribed = Les notifications sont activées sur cet appareil, même quand la page est fermée.
notifications-states-no_worker = Les notifications n’arrivent pas quand la page est fermée, et les téléphones n’en affichent aucune : le navigateur a refusé le service worker. Il le fait dans les fenêtres privées, si les données de site sont bloquées, et s’il ne fait pas confiance au certificat.
notifications-states-no_push_service = Les notifications n’arrivent que si cette page est ouverte : ce navigateur n’a pas de service push.
notifications-states-subscription_failed = Les notifications n’arrivent que si cette page est ouverte : le navigateur n’a pas pu s’abonner à son service push. Ce service est peut-être désactivé dans les paramètres du navigateur, ou bloqué par le réseau.
notifications-states-push_off = Les notifications n’arrivent que si cette page est ouverte : la personne qui gère le chat a désactivé le push.
notifications-states-bad_endpoint = Les notifications n’arrivent que si cette page est ouverte : le chat refuse le service push de ce navigateur, car son adresse est privée ou n’est pas en HTTPS.
notifications-states-not_stored = Les notifications n’arrivent que si cette page est ouverte : le chat n’a pas pu enregistrer cet appareil. La page continue d’essayer.
notifications-unreadablePush = Il y a un nouveau message.

attention-more =
    { $count ->
        [one] et { $count } autre conversation
       *[other] et { $count } autres conversations
    }
attention-dismiss = Ignorer
attention-plainHttp = Limité sans HTTPS
attention-sound-title = Son
attention-sound-label = Émettre un son pour les nouveaux messages et les rappels
attention-sound-hint = Il est émis dans ce navigateur, dès que vous avez cliqué ou écrit dans la page. Les notifications du système ont leur propre son.
attention-sound-play = Tester le son
attention-sound-refused = Le navigateur n’a émis aucun son. Autorisez le son pour cette page, et vérifiez les haut-parleurs.

sso-failures-not_configured = L’authentification unique n’est pas configurée dans ce chat. Connectez-vous avec un mot de passe.
sso-failures-foreign_origin = Un proxy placé devant le chat modifie l’en-tête Host. L’opérateur du chat doit le transmettre tel quel, avec son port (docs/proxies.md).
sso-failures-rate_limited = Trop de connexions proviennent de votre réseau. Patientez un instant et réessayez.
sso-failures-provider_down = Le fournisseur d’identité ne répond pas. Réessayez plus tard. Les mots de passe fonctionnent toujours, si ce chat les autorise.
sso-failures-provider_untrusted = Le chat ne fait pas confiance au certificat du fournisseur d’identité. L’opérateur du chat trouvera les détails dans le journal de la passerelle.
sso-failures-misconfigured = Les paramètres du chat et du fournisseur d’identité ne concordent pas. L’opérateur du chat trouvera les détails dans le journal de la passerelle.
sso-failures-refused = La connexion a été annulée ou refusée chez le fournisseur. Réessayez, ou demandez l’accès à son administrateur.
sso-failures-state_lost = Cette connexion a pris trop de temps, a déjà servi ou a commencé dans un autre navigateur. Réessayez, en autorisant les cookies pour ce site.
sso-failures-clock = Les horloges du chat et du fournisseur d’identité diffèrent de plus d’une minute. L’opérateur du chat doit les régler.
sso-failures-not_in_group = Vous n’êtes pas dans le groupe autorisé à utiliser ce chat. Demandez à l’administrateur du fournisseur d’identité de vous y ajouter.
sso-failures-too_many_groups = Vous êtes dans tant de groupes que le fournisseur d’identité les omet. Demandez à son administrateur de n’envoyer que les groupes de ce chat.
sso-failures-removed = Votre identifiant correspond à un compte désactivé ou supprimé. Adressez-vous à un administrateur de ce chat, et précisez-lui si vous venez d’arriver.
sso-failures-connect_first = Vous semblez déjà avoir un compte ici. Connectez-vous une fois avec son mot de passe pour l’associer, ou demandez à un administrateur de l’associer.
sso-failures-address_unverified = Un compte a ici votre adresse e-mail, mais le fournisseur d’identité n’a pas vérifié que c’est la vôtre. Faites-la vérifier chez lui, ou adressez-vous à un administrateur de ce chat.
sso-failures-ask_administrator = Vous avez peut-être déjà un compte ici. Demandez à un administrateur de ce chat d’examiner votre connexion dans Personnes, puis réessayez.
sso-failures-login_suspended = Cet identifiant a été suspendu lors de la récupération d’un compte. Si c’est le vôtre, demandez à un administrateur de ce chat de le rétablir.
sso-failures-unavailable = Le chat n’a pas répondu. Réessayez dans quelques secondes.
sso-failures-session_ended = Votre session a pris fin avant l’association du compte. Connectez-vous avec votre mot de passe, et associez-le de nouveau.
sso-failures-already_connected = Cet identifiant appartient déjà à un autre compte de ce chat. Utilisez ce compte, ou demandez à un administrateur de ne garder que l’un des deux.
sso-enter = Se connecter avec { $label }
sso-enterAndConnect = Se connecter et associer
sso-or = ou avec un mot de passe
sso-title = Authentification unique
sso-connect = Associer à { $label }
sso-connectHint = Vous pourrez alors aussi vous connecter à ce compte avec { $label }.
sso-connected = Vous pouvez vous connecter à ce compte avec { $label }.
sso-confirm-title = Est-ce votre identifiant ?
sso-confirm-text = Quiconque détient cet identifiant pourra accéder à votre compte. Si ce n’est pas le vôtre, annulez, et déconnectez-vous d’abord chez le fournisseur.
sso-confirm-action = Associer
sso-expired = Votre session a expiré. Ce que vous écrivez sera envoyé dès son renouvellement.
sso-pushes-goOn = Cet appareil est toujours notifié des nouveaux messages, sans leur contenu.
sso-pushes-stop = Se déconnecter et y mettre fin
sso-pushes-stopped = Cet appareil ne reçoit plus de notifications.
sso-justConnected = Votre compte est maintenant associé au fournisseur d’identité.

search-title = Rechercher des messages
search-submit = Rechercher
search-placeholder = Rechercher des messages et des fichiers
search-here = Rechercher dans cette conversation
search-typed = Rechercher ceci dans les messages
search-close = Fermer la recherche
search-results = Résultats de la recherche
search-back = Retour aux résultats pour « { $query } »
search-searching = Recherche…
search-found =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [0] Aucun résultat pour l’instant
                [one] { $n } résultat pour l’instant
               *[other] { $n } résultats pour l’instant, les plus récents d’abord
            }
       *[no]
            { $n ->
                [0] Aucun résultat
                [one] { $n } résultat
               *[other] { $n } résultats, les plus récents d’abord
            }
    }
search-andNear =
    { $n ->
        [one] , et { $n } similaire
       *[other] , et { $n } similaires
    }
search-foundOnlyNear =
    { $n ->
        [one] Aucun résultat exact, mais { $n } similaire
       *[other] Aucun résultat exact, mais { $n } similaires
    }
search-foundRanked =
    { $n ->
        [one] { $n } résultat
       *[other] { $n } résultats, les meilleurs d’abord
    }
search-foundBest = Les { $n } meilleurs résultats
search-near = Résultats similaires
search-nearHint = Avec certains de vos mots, ou sous d’autres formes ou orthographes. Les meilleurs d’abord.
search-order = Trier les résultats
search-orders-date = Plus récents
search-orders-relevance = Plus pertinents
search-cutShort = Faute de temps, les messages plus anciens ont été ignorés. Ajoutez un filtre, ou triez par les plus récents.
search-nearCutShort = Faute de temps, les résultats similaires ignorent les messages plus anciens. Ajoutez un filtre pour les atteindre.
search-nearFailed = La recherche de résultats similaires a échoué.
search-more = Afficher plus
search-older = Rechercher dans les messages plus anciens
search-nothing = Aucun résultat pour « { $query } ». Essayez d’autres mots, ou moins de filtres.
search-nothingYet = Aucun résultat pour « { $query } » pour l’instant.
search-unknown = Aucune personne ou conversation visible pour vous ne correspond à { LIST($filters) }. Vérifiez le nom, ou choisissez-le avec les boutons ci-dessus.
search-badDates = Il n’y a pas de date dans { LIST($filters) }. Écrivez-la sous la forme 2026-12-31.
search-unsupported = Papo ne peut pas filtrer par { LIST($filters) }. Utilisez l’un des filtres ci-dessous, ou des guillemets pour rechercher ce texte.
search-indexing = L’index de recherche est en cours de création ({ $percent } %). D’ici là, trouver d’anciens messages prend plus de temps.
search-offline = Pas de connexion. La recherche reprendra dès son retour.
search-listOffline = Pas de connexion. Cette liste ne contient que ce que cet appareil connaissait déjà.
search-failed = La recherche a échoué.
search-inThread = Dans un fil
search-privateWith = Conversation avec { $name }
search-keys-from = from
search-keys-in = in
search-keys-after = after
search-keys-before = before
search-filters-from-label = De
search-filters-from-title = Messages d’une personne ou d’un webhook
search-filters-in-label = Dans
search-filters-in-title = Messages d’une conversation
search-filters-after-label = Après
search-filters-after-title = Messages après une date
search-filters-before-label = Avant
search-filters-before-title = Messages avant une date
search-findConversation = Rechercher des conversations
search-date = Jour
search-dateHint = Le jour lui-même est exclu.
search-help = Comment rechercher
search-helpText = La recherche trouve les messages et les noms de fichiers qui contiennent tous vos mots, même en début de mot ou sous d’autres formes. La casse et les accents sont ignorés.
search-rankingHelp = Elle parcourt aussi les 64 premiers KiB des fichiers texte, mais pas les fichiers PDF ou Office. Les résultats similaires tolèrent une faute de frappe ou un mot manquant, mais les guillemets et les filtres s’appliquent toujours.
search-examples-phrase =
    .example = "bonne journée"
    .text = Exactement ces mots, dans cet ordre
search-examples-either =
    .example = bug OR erreur -test
    .text = L’un ou l’autre mot, mais pas celui précédé d’un moins
search-examples-prefix =
    .example = v2*
    .text = Les mots qui commencent ainsi. Un nombre, ou un mot d’une ou deux lettres, exige l’astérisque
search-examples-from =
    .example = from:@ana
    .text = D’une personne ou d’un webhook ; from:me trouve vos propres messages
search-examples-in =
    .example = in:#general
    .text = Dans un canal ; in:@ana dans votre conversation avec une personne, in:@ana,@bia dans votre groupe avec elles
search-examples-with =
    .example = with:ana
    .text = Dans vos conversations privées et vos groupes avec une personne
search-examples-mentions =
    .example = mentions:me
    .text = Avec une mention ; to:me ajoute les messages privés
search-examples-on =
    .example = on:2026-12-31
    .text = Par jour, mois ou année ; aussi after:yesterday et before:march
search-examples-since =
    .example = since:monday
    .text = Ce jour inclus, contrairement à after: et before: (aussi until:last week et during:march)
search-examples-has =
    .example = has:link
    .text = Aussi has:file, has:image, has:video, has:audio, has:reaction, has:👍 et ext:pdf
search-examples-is =
    .example = is:pinned
    .text = Aussi is:saved, is:thread et is:dm
search-examples-not =
    .example = -in:#random
    .text = Sauf ce que trouve ce filtre
search-examples-repeated =
    .example = from:ana from:bia
    .text = De l’une ou l’autre personne ; vous pouvez aussi répéter in:, on: et ext:

retention-title = Conservation des messages
retention-change = Modifier
retention-changeFully = Modifier la conservation
retention-brief =
    { $days ->
        [one] Conservation : { $days } jour
       *[other] Conservation : { $days } jours
    }
retention-here =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Ici, les messages et les fichiers sont effacés après { $days } jour.
               *[other] Ici, les messages et les fichiers sont effacés après { $days } jours.
            }
       *[no] Ici, les messages et les fichiers sont conservés indéfiniment.
    }
retention-byChat = Cela vaut pour tout le chat.
retention-ofChat =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Dans tout le chat, les messages et les fichiers sont effacés après { $days } jour.
               *[other] Dans tout le chat, les messages et les fichiers sont effacés après { $days } jours.
            }
       *[no] Les messages et les fichiers sont conservés indéfiniment, sauf si un canal fixe une limite.
    }
retention-event =
    { IF($days) ->
        [yes]
            { $days ->
                [one] { $from } a activé l’effacement des messages après { $days } jour
               *[other] { $from } a activé l’effacement des messages après { $days } jours
            }
       *[no] { $from } a retiré la limite de conservation du canal
    }
retention-titleOf = Conservation dans { $name }
retention-titleOfChat = Conservation dans tout le chat
retention-explainChannel = Cela vaut pour tous les messages et fichiers de ce canal, et tous les membres voient la limite.
retention-explainChat = Cela vaut pour tous les canaux et toutes les conversations privées, et tout le monde voit la limite. Un canal peut en avoir une plus courte.
retention-keep = Conserver indéfiniment
retention-likeChat =
    { $days ->
        [one] Suivre la limite du chat ({ $days } jour)
       *[other] Suivre la limite du chat ({ $days } jours)
    }
retention-erase = Effacer après un délai
retention-days = Délai en jours
retention-shorter = Si la limite du chat est plus courte, c’est elle qui s’applique.
retention-confirmTitle =
    { $days ->
        [1] Effacer tout ce qui a plus d’un jour ?
       *[other] Effacer tout ce qui a plus de { $days } jours ?
    }
retention-confirmText =
    { IF($place) ->
        [yes]
            { $days ->
                [one] Dans { $place }, les messages et fichiers antérieurs au { $before } seront effacés maintenant, pour tout le monde, même s’ils sont épinglés. Les plus récents suivront quand ils auront { $days } jour. Cette action est irréversible.
               *[other] Dans { $place }, les messages et fichiers antérieurs au { $before } seront effacés maintenant, pour tout le monde, même s’ils sont épinglés. Les plus récents suivront quand ils auront { $days } jours. Cette action est irréversible.
            }
       *[no]
            { $days ->
                [one] Dans tous les canaux et toutes les conversations privées, les messages et fichiers antérieurs au { $before } seront effacés maintenant, pour tout le monde, même s’ils sont épinglés. Les plus récents suivront quand ils auront { $days } jour. Cette action est irréversible.
               *[other] Dans tous les canaux et toutes les conversations privées, les messages et fichiers antérieurs au { $before } seront effacés maintenant, pour tout le monde, même s’ils sont épinglés. Les plus récents suivront quand ils auront { $days } jours. Cette action est irréversible.
            }
    }
retention-confirmAction = Effacer les anciens messages

reading-messages = Messages non lus plus haut
reading-mentions = Mentions non lues plus haut
reading-held = Marqué comme non lu
reading-jump = Y aller
reading-jumpLabel = Aller aux messages non lus
reading-markRead = Marquer comme lu

forwarding-action = Transférer
forwarding-choose = Transférer à
forwarding-to = Transférer à { $place }
forwarding-comment = Ajoutez un commentaire, si vous voulez
forwarding-sent = Transféré à { $place }.
forwarding-closed = Vous ne pouvez pas écrire à { $place }. Choisissez une autre conversation.
forwarding-onlyPartners = Ce message est privé. Seules les personnes de sa conversation le verront.
forwarding-onlyMembers = Seuls les membres de { $channel } verront ce message.
forwarding-notGuests = Les invités ne verront ce message que s’ils sont dans { $channel }.
forwarding-copy-offer = Envoyer plutôt une copie
forwarding-copy-terms = Elle nomme l’auteur et ne notifie pas les personnes mentionnées. Elle reste si l’original est modifié ou supprimé.
forwarding-copy-files =
    { $n ->
        [1] Le fichier est copié aussi.
       *[other] Les { $n } fichiers sont copiés aussi.
    }
forwarding-copy-action = Envoyer une copie
forwarding-copy-copying = Copie…
forwarding-copy-heading = Le { $day }, { $author } a écrit :
forwarding-copy-sent = Une copie a été envoyée à { $place }.
forwarding-copy-lostFile = Le fichier { $name } est perdu : ce message ne peut pas être copié.
forwarding-copy-noFile = Impossible de copier le fichier { $name } : rien n’a été envoyé. Réessayez.
forwarding-mark = Transféré
forwarding-of = Message de { $author }
forwarding-private = Conversation privée
forwarding-open = Aller au message
forwarding-absent = Ce message a été supprimé, ou vous n’avez pas le droit de le lire.

viewing-view = Afficher { $name }
viewing-readOn = Lire la suite
viewing-allFiles = Afficher les { $n } fichiers
viewing-fewerFiles = Afficher moins de fichiers
viewing-wrap = Retour à la ligne automatique
viewing-copy = Copier le texte
viewing-copyPart = Copier la partie affichée
viewing-lines =
    { $n ->
        [one] { $n } ligne
       *[other] { $n } lignes
    }
viewing-cut = Début du fichier : { $shown } sur { $all }. Téléchargez-le pour voir la suite.
viewing-notText = Ce fichier n’est pas du texte. Téléchargez-le pour l’ouvrir.
viewing-gone = Ce fichier n’est plus disponible.
viewing-noneNearby = Aucune image dans les messages voisins. Appuyez de nouveau pour chercher plus loin.
viewing-files =
    { $n ->
        [one] { $n } fichier : { $names }
       *[other] { $n } fichiers : { $names }
    }
viewing-reactions =
    { $n ->
        [one] { $n } réaction
       *[other] { $n } réactions
    }
viewing-more = En savoir plus sur cette conversation

voice-name = Message vocal
voice-record = Enregistrer un message vocal
voice-asking = En attente du micro…
voice-recording = Enregistrement
voice-stop = Arrêter
voice-discard = Supprimer l’enregistrement
voice-unsent = Pas encore envoyé
voice-kept = L’enregistrement s’est arrêté. Il attend dans le brouillon où vous l’avez commencé.
voice-cut = L’enregistrement a atteint sa limite et s’est arrêté. Ce que vous avez dit jusque-là est conservé.
voice-empty = Rien n’a été enregistré. Appuyez une fois sur le micro, parlez, puis appuyez sur Arrêter.
voice-insecure = Les navigateurs n’autorisent le micro qu’en HTTPS, ce que cette adresse n’offre pas. Demandez HTTPS à l’opérateur du chat, ou joignez un enregistrement d’une autre application.
voice-failed = Impossible de démarrer le micro. Fermez les autres applications qui l’utilisent, et réessayez.
voice-problems-NotAllowedError = Le micro est bloqué. Autorisez-le pour ce site dans les paramètres de votre navigateur ou de votre appareil, et réessayez.
voice-problems-NotFoundError = Aucun micro n’a été trouvé. Branchez-en un, et réessayez.
voice-problems-NotSupportedError = Ce navigateur ne peut pas enregistrer de son. Joignez plutôt un enregistrement d’une autre application.

calls-title = Appel
calls-section = Appels
calls-message = 📞 A lancé un appel
calls-start = Lancer un appel
calls-join = Rejoindre l’appel
calls-show = Afficher l’appel
calls-leave = Quitter l’appel
calls-count =
    { $n ->
        [one] { $n } personne
       *[other] { $n } personnes
    }
calls-enter = Rejoindre
calls-callBack = Rappeler
calls-running = Appel en cours
calls-ended = Appel terminé
calls-missed = Appel manqué
calls-empty = Personne n’y participe pour le moment
calls-noAnswer = Pas de réponse de { $names }
calls-incoming = { $name } appelle
calls-accept = Accepter
calls-decline = Refuser
calls-replaces = Si vous acceptez, vous quittez votre appel en cours.
calls-joining = Connexion…
calls-reconnecting = Reconnexion…
calls-failed = Hors de l’appel
calls-ringing = Ça sonne…
calls-alone = Il n’y a que vous
calls-with = Avec { $names }
calls-you = { $name } (vous)
calls-screenOf = Écran de { $name }
calls-muted = Micro coupé
calls-speaking = Parle
calls-microphone = Micro
calls-camera = Caméra
calls-screen = Partager l’écran
calls-speaker = Haut-parleur
calls-devices = Choisir les périphériques
calls-defaultDevice = Par défaut du système
calls-unnamedDevices = Le navigateur liste ces périphériques une fois que vous en avez activé un.
calls-people = Participants à l’appel
calls-screens = Écrans partagés
calls-enlarge = Agrandir l’appel
calls-shrink = Revenir au chat
calls-soundBlocked = Le navigateur a bloqué le son de l’appel.
calls-startSound = Activer le son
calls-muteKey = mod Shift Espace
calls-muteHint = Couper ou activer votre micro
calls-notHere = Vous ne pouvez pas appeler dans cette conversation pour le moment.
calls-noMedia =
    { IF($address) ->
        [yes] Le son et la vidéo n’atteignent pas { $address } sur le port { $port }, ni en UDP ni en TCP.
       *[no] Le son et la vidéo n’atteignent pas le serveur d’appels sur le port { $port }, ni en UDP ni en TCP.
    }
calls-onlyTcp = Le port { $port } ne répond qu’en TCP. Les appels fonctionnent, mais peuvent être saccadés. Ouvrez-le aussi en UDP.
calls-mediaProblems-port = Le port est fermé. L’opérateur du chat doit l’ouvrir, à moins que votre propre réseau ne le bloque.
calls-mediaProblems-loopback = L’adresse est incorrecte : elle ne fonctionne que sur le serveur lui-même. L’opérateur du chat doit en définir une que les navigateurs peuvent joindre.
calls-mediaProblems-firefox = Firefox n’envoie pas d’appels à cette adresse. Utilisez un autre navigateur, ou définissez l’adresse réseau de la machine pour les appels.
calls-mediaProblems-address = L’adresse est peut-être incorrecte, car vous accédez au chat par une autre. Si elle est correcte, le port est fermé.
calls-mediaProblems-private = L’adresse est privée : elle ne convient pas aux personnes hors du réseau du serveur. Si vous êtes sur ce réseau, le port est fermé.
calls-mediaProblems-media = Si c’est bien l’adresse du serveur, le port est fermé. Sinon, l’adresse est incorrecte. L’opérateur du chat peut vérifier les deux.
calls-problems-insecure = Les navigateurs n’autorisent le micro, la caméra et l’écran qu’en HTTPS, ce que cette adresse n’offre pas. Ici, vous pouvez seulement écouter et regarder.
calls-problems-server = Le serveur d’appels (LiveKit) est injoignable. Si les messages fonctionnent toujours, l’opérateur du chat devrait le vérifier.
calls-problems-secret = Le serveur d’appels (LiveKit) refuse ce chat. L’opérateur du chat doit donner le même secret aux deux.
calls-problems-unsupervised = Le coordinateur ne peut pas joindre LiveKit, et ne peut donc retirer personne d’un appel. Vérifiez l’URL et le secret des serveurs.
calls-problems-slept = Vous avez quitté l’appel, car cet appareil était en veille.
calls-problems-gateway = La connexion de l’appel a été bloquée en route. Un proxy placé devant le chat doit laisser passer les WebSockets sous call/.
calls-problems-library = Impossible de charger le script des appels. Rechargez la page. Si cela ne suffit pas, l’opérateur trouvera la cause dans le journal de la passerelle.
calls-problems-unsupported = Ce navigateur ne peut pas passer d’appels, ou WebRTC y est désactivé.
calls-problems-no_access = L’appel est terminé, ou vous n’y avez plus accès.
calls-problems-no_calls = Les appels sont désactivés : aucun serveur d’appels n’est configuré, ou ce chat est un essai de restauration.
calls-problems-call_running = Un autre appel était en train de se terminer ici. Réessayez.
calls-isOff-microphone = Votre micro est coupé.
calls-isOff-camera = Votre caméra est éteinte.
calls-isOff-screen = Votre écran n’est pas partagé.
calls-deviceProblems-blocked = Autorisez l’accès pour ce site dans les paramètres de votre navigateur ou de votre appareil, et réessayez.
calls-deviceProblems-missing = Le navigateur n’a trouvé aucun périphérique. Branchez-en un, et réessayez.
calls-deviceProblems-busy = Impossible de démarrer le périphérique. Fermez les autres applications qui l’utilisent, et réessayez.
calls-deviceProblems-unplugged = Le périphérique a été débranché. Appuyez sur son bouton pour en utiliser un autre.
calls-test-title = Appel de test
calls-test-hint = Il vérifie le chemin entre ce navigateur et le serveur d’appels, sans appeler personne. Essayez-le depuis chaque réseau que votre équipe utilise.
calls-test-destination = Les navigateurs envoient le son et la vidéo à { $address }, port { $port }.
calls-test-start = Lancer un appel de test
calls-test-running = Test en cours… Cela peut prendre 30 secondes.
calls-test-passed = Les appels fonctionnent depuis ce navigateur.
calls-test-failed = Le test a détecté un problème.
calls-test-works = Cela fonctionne.
calls-test-onlyHere = Cette machine n’en a pas besoin, mais toutes les autres, si.
calls-test-checks-https = HTTPS
calls-test-checks-server = Serveur d’appels
calls-test-checks-media = Adresse et port
calls-test-checks-udp = UDP
calls-test-checks-microphone = Micro

writing-toggle = Mise en forme et aperçu
writing-formatting = Mise en forme
writing-formats-bold = Gras
writing-formats-italic = Italique
writing-formats-strike = Barré
writing-formats-link = Lien
writing-formats-list = Liste à puces
writing-formats-numbers = Liste numérotée
writing-formats-quote = Citation
writing-formats-code = Code
writing-formats-block = Bloc de code
writing-inCode = Le texte d’un bloc de code ne peut pas être mis en forme.
writing-preview = Aperçu
writing-emptyPreview = Votre message apparaît ici tel que les autres le verront.
writing-noPreview = Ce texte n’a pas d’aperçu.
writing-previewFailed = L’aperçu n’est pas disponible pour le moment.
writing-tooLong =
    { $n ->
        [one] Le message a { $n } caractère de trop.
       *[other] Le message a { $n } caractères de trop.
    }
writing-attachPaste = Joindre le texte collé comme fichier
writing-attachAll = Le joindre comme fichier
writing-fileName = texte
writing-stays = Votre texte est toujours là.
writing-noFilesInEdit = Une modification ne peut pas ajouter de fichier. Envoyez-le dans un nouveau message.
writing-nowhere = Il n’y a pas de champ pour ce texte ici. Choisissez un champ, ou une conversation où vous pouvez écrire.
writing-correcting = Vous modifiez votre dernier message. Entrée pour enregistrer, Échap pour annuler.
writing-notCorrected = Le message que vous modifiiez n’est plus là. Vous pouvez envoyer ce texte comme nouveau message.
writing-call = Lancer un appel
writing-callHint = Lancer un appel. Quiconque a le lien peut le rejoindre.
writing-callText = 📞 Rejoindre l’appel : { $address }
writing-noCalls = Ce chat n’a pas de service de réunion. Son opérateur peut en définir un (docs/optional-services.md#calls).
writing-newcomer-added = { $name } fait maintenant partie du canal, et a reçu une notification de votre message.
writing-newcomer-joined = { $name } a rejoint le canal après votre message, et n’a pas reçu de notification.
writing-newcomer-notify = Notifier { $name }
writing-newcomer-notified = { $name } a reçu une notification de votre message.
writing-commands-call =
    .command = /call
    .text = Lancer un appel
writing-commands-poll =
    .command = /poll
    .text = Créer un sondage
writing-commands-message =
    .command = /msg
    .text = Écrire à quelqu’un en privé
writing-commands-search =
    .command = /search
    .text = Rechercher dans tous les messages
writing-commands-join =
    .command = /join
    .text = Rejoindre un canal
writing-commands-leave =
    .command = /leave
    .text = Quitter ce canal
writing-commands-invite =
    .command = /invite
    .text = Ajouter quelqu’un à ce canal
writing-commands-subject =
    .command = /topic
    .text = Afficher ou modifier le sujet
writing-commands-me =
    .command = /me
    .text = Dire ce que vous faites
writing-commands-shrug =
    .command = /shrug
    .text = Ajouter ¯\_(ツ)_/¯
writing-commands-say =
    .command = /say
    .text = Envoyer une commande comme texte
writing-commands-help =
    .command = /help
    .text = Afficher les raccourcis, la mise en forme et les commandes
writing-keys-attach =
    .keys = mod U
    .text = Joindre un fichier
writing-keys-react =
    .keys = mod Shift \
    .text = Réagir au dernier message
writing-keys-indent =
    .keys = Tab / Shift Tab
    .text = Au début d’un élément de liste : augmenter ou réduire son retrait
writing-keys-pastePlain =
    .keys = mod Shift V
    .text = Coller en texte brut
writing-keys-commands =
    .keys = /
    .text = Au début d’un message : afficher les commandes

content-copyCode = Copier le code
content-copySource = Copier le texte
content-notCopied = Le navigateur n’autorise pas la page à copier. Sélectionnez le texte et copiez-le vous-même.
content-unfold = Afficher plus
content-fold = Afficher moins
content-done = Fait
content-notDone = À faire

activity-title = Activité
activity-filter = Afficher
activity-unread = Non lus
activity-all = Tout
activity-nothingYet = Rien pour vous pour le moment
activity-nothing = Les mentions, les messages privés et les réponses qui vous concernent apparaissent ici.
activity-nothingUnread = Vous êtes à jour
activity-showRead = Afficher l’activité précédente
activity-older = Afficher les messages plus anciens
activity-earlier =
    { $n ->
        [one] Afficher { $n } message précédent
       *[other] Afficher { $n } messages précédents
    }
activity-openWhole = Aller à la conversation
activity-calls-mention = Mention
activity-calls-private = Message privé
activity-calls-reply = Réponses
activity-calls-reminder = Rappel
activity-isRead = Lu
activity-arrivals =
    { $n ->
        [one] Afficher { $n } nouveauté
       *[other] Afficher { $n } nouveautés
    }
activity-reply = Répondre
activity-answered = Vous : { $text }
activity-markOne = Marquer comme lu
activity-markAll = Tout marquer comme lu
activity-markAllHint = Les autres messages de vos canaux restent non lus
activity-actions-more = Plus d’actions
activity-actions-unread = Marquer comme non lu
activity-unreads-title = Non lus
activity-unreads-nothing = Les nouveaux messages de toutes vos conversations apparaissent ici.
activity-unreads-conversations =
    { $n ->
        [one] { $n } conversation
       *[other] { $n } conversations
    }
activity-unreads-more = Afficher plus ({ $n })
activity-unreads-skip = Tous les marquer comme lus
activity-unreads-restAtEnd = Les messages suivants de { $name } restent non lus, en fin de liste.
activity-unreads-undo = Annuler
activity-unreads-question = Marquer comme lus des messages non vus ?
activity-unreads-hidden =
    { $n ->
        [one] { $n } message qui vous est destiné n’est pas encore affiché dans la liste.
       *[other] { $n } messages qui vous sont destinés ne sont pas encore affichés dans la liste.
    }
activity-unreads-absent = Non lu, mais pas chargé
activity-unreads-hints-move =
    .keys = J K
    .text = Naviguer
activity-unreads-hints-open =
    .keys = Enter
    .text = Ouvrir
activity-unreads-hints-markRead =
    .keys = Esc
    .text = Marquer comme lu
activity-unreads-hints-undo =
    .keys = Z
    .text = Annuler
activity-threads-nothingYet = Pas encore de fil
activity-threads-follow = Suivre
activity-threads-unfollow = Ne plus suivre
activity-threads-followHint = Les réponses des fils que vous suivez apparaissent dans Activité
activity-threads-alsoTo = Envoyer aussi dans { $channel }
activity-threads-alsoToConversation = Envoyer aussi dans la conversation
activity-threads-alsoSent = Aussi envoyé dans le canal
activity-threads-alsoSentToConversation = Aussi envoyé dans la conversation
activity-threads-replyTo =
    { IF($root) ->
        [yes] En réponse à : { $root }
       *[no] En réponse à un fil
    }
activity-threads-lastReply = Dernière de { $name }, { $when }
activity-saved-title = Enregistrés
activity-saved-nothingYet = Rien n’est encore enregistré
activity-saved-nothing = Choisissez « Enregistrer pour plus tard » ou « Me le rappeler » dans le menu d’un message. Personne d’autre ne voit cette liste.
activity-saved-save = Enregistrer pour plus tard
activity-saved-unsave = Retirer des Enregistrés
activity-saved-remove = Retirer
activity-saved-done = Enregistré pour plus tard.
activity-saved-removed = Retiré des Enregistrés.
activity-saved-remind = Me le rappeler
activity-saved-change = Modifier le rappel
activity-saved-inMinutes = Dans { $n } minutes
activity-saved-inHours =
    { $n ->
        [one] Dans { $n } heure
       *[other] Dans { $n } heures
    }
activity-saved-tomorrow = Demain
activity-saved-nextWeek = La semaine prochaine
activity-saved-chosen = Un autre moment
activity-saved-set = Créer le rappel
activity-saved-past = Choisissez un moment dans le futur.
activity-saved-willRemind = Rappel prévu le { $when }.
activity-saved-cancel = Retirer le rappel
activity-saved-cancelled = Rappel retiré. Le message reste enregistré.

keys-titles-moving = Navigation
keys-titles-places = Écrans
keys-titles-lists = Non lus, Activité et autres listes
keys-titles-messages = Rédaction et messages
keys-titles-formatting = Mise en forme
keys-titles-mentions = Mentions et émojis
keys-titles-commands = Commandes
keys-titles-examples = Exemples de commandes
keys-titles-times = Dates et heures dans les commandes
keys-moving-jump =
    .keys = mod K
    .text = Rechercher, ou aller à une conversation
keys-moving-searchAll =
    .keys = mod G
    .text = Rechercher dans tous les messages
keys-moving-searchHere =
    .keys = mod F
    .text = Rechercher dans cette conversation
keys-moving-conversation =
    .keys = Alt ↑ / Alt ↓
    .text = Conversation précédente ou suivante
keys-moving-unreadConversation =
    .keys = Alt Shift ↑ / ↓
    .text = Conversation ou fil non lu précédent ou suivant
keys-moving-markAll =
    .keys = Shift Esc
    .text = Tout marquer comme lu
keys-moving-list =
    .keys = ↑ / ↓ / →
    .text = Dans la liste des conversations : de l’une à l’autre, et vers son menu
keys-moving-pane =
    .keys = F6 / Shift F6
    .text = Volet suivant ou précédent ; aussi avec Ctrl
keys-moving-firstUnread =
    .keys = mod J
    .text = Aller au premier message non lu
keys-moving-closePanel =
    .keys = mod .
    .text = Fermer le panneau
keys-moving-settings =
    .keys = mod ,
    .text = Ouvrir les paramètres
keys-spare = Si votre navigateur se réserve l’un de ces raccourcis, appuyez sur la lettre avec { $keys }.
keys-places-unreads = Tous les messages non lus
keys-places-activity = Activité
keys-places-threads = Fils
keys-places-saved = Enregistrés
keys-places-private = Conversations privées
keys-places-write = Écrire à quelqu’un
keys-places-channels = Tous les canaux
keys-places-people = Toutes les personnes
keys-places-details = Détails de cette conversation
keys-places-status = Votre statut
keys-lists-conversation =
    .keys = J / K
    .text = Conversation suivante ou précédente
keys-lists-open =
    .keys = Enter
    .text = L’ouvrir à côté de la liste
keys-lists-markRead =
    .keys = M
    .text = La marquer comme lue
keys-lists-showNew =
    .keys = N
    .text = Afficher ce qui est arrivé entre-temps
keys-lists-markAndGoOn =
    .keys = Esc
    .text = Dans Non lus : la marquer comme lue et continuer
keys-lists-undo =
    .keys = Z / mod Z
    .text = Dans Non lus : annuler le dernier marquage
keys-formattingHint = Les messages utilisent Markdown. Les signes à l’intérieur d’un mot ou d’un chemin n’ont aucun effet, et le HTML reste du texte.
keys-formatting-bold =
    .example = **gras**
    .text = Gras, avec deux astérisques
keys-formatting-italic =
    .example = *italique*  _italique_
    .text = Italique
keys-formatting-struck =
    .example = ~barré~
    .text = Barré ; aussi avec deux tildes
keys-formatting-code =
    .example = `code`
    .text = Code
keys-formatting-block =
    .example = ```yaml
    .text = Un bloc de code, jusqu’à une ligne avec ```. Le langage est facultatif, et ajoute des couleurs
keys-formatting-link =
    .example = [texte](adresse)
    .text = Un lien. Vous pouvez aussi coller une adresse sur des mots sélectionnés
keys-formatting-lineStart =
    .example = #  >  -  1.
    .text = En début de ligne, avant un espace : un titre, une citation ou une liste
keys-formatting-task =
    .example = - [ ]  - [x]
    .text = Une tâche, que vous cochez en modifiant le message
keys-formatting-table =
    .example = | a | b |
    .text = Un tableau, avec |-|-| en deuxième ligne. Dans celle-ci, -: aligne à droite et :-: centre. Écrivez \| pour une barre verticale dans une cellule. Vous pouvez aussi coller des cellules d’un tableur
keys-mentions-person =
    .example = @ana
    .text = Notifier ce compte, ou à défaut le seul membre dont le nom d’affichage commence ainsi
keys-mentions-all =
    .example = @all
    .text = Notifier tous les membres, sauf depuis un fil ; aussi @channel et @everyone
keys-mentions-here =
    .example = @here
    .text = Notifier les membres en ligne, ou tous si plus de 50 le sont
keys-mentions-handle =
    .example = @designers
    .text = Notifier les membres du canal qui a cet alias, s’ils sont dans cette conversation
keys-mentions-emoji =
    .example = :tada:
    .text = Un émoji, par son nom anglais sur GitHub ou Slack ; aussi :clap::skin-tone-4:
keys-mentions-react =
    .example = +:eyes:
    .text = Réagir au dernier message
keys-commandsHint = Tapez-les au début d’un message. Les noms portugais fonctionnent aussi. Un bot a peut-être pris certains de ces noms.
keys-close =
    .command = /close
    .text = Fermer cette conversation privée, ou quitter ce canal
keys-examples-message =
    .example = /msg ana Hello
    .text = Écrire à quelqu’un, ou dans un #canal
keys-examples-poll =
    .example = /poll "Lunch?" "Pizza" "Sushi"
    .text = Une question, et 2 à 10 options
keys-examples-remind =
    .example = /remind me to phone Ana at 3pm
    .text = Mettez le texte entre guillemets s’il contient lui-même une date ou une heure
keys-examples-schedule =
    .example = /remind #design Demo tomorrow
    .text = Programmer un message de votre part pour un #canal ou un @nom
keys-examples-reminders =
    .example = /remind list
    .text = Afficher vos messages programmés
keys-examples-status =
    .example = /status :palm_tree: Away until Monday
    .text = Sans « until » ni « for », il dure jusqu’à /status clear
keys-examples-mute =
    .example = /mute #random
    .text = Mettre une autre conversation en sourdine. Dans un fil, /mute seul arrête de le suivre
keys-timesHint = Les dates et les heures se tapent en anglais, dans le fuseau horaire de votre appareil. La région de votre navigateur détermine si 5/4 est en avril ou en mai.
keys-times-duration =
    .example = in 20 minutes
    .text = Une durée. Aussi « in 1h30 » et « in two weeks »
keys-times-time =
    .example = at 3pm
    .text = Une heure. Aussi « 15:30 », « at noon » et « tonight ». De « at 1 » à « at 6 », c’est l’après-midi
keys-times-day =
    .example = tomorrow
    .text = Un jour, à 9:00. Aussi « on Friday », « next week », « March 15 » et « 2027-03-15 »
keys-times-dayAndTime =
    .example = Friday at 3pm
    .text = Un jour et une heure. Aussi « Friday morning »

arranging-favourites = Favoris
arranging-muted = En sourdine
arranging-replies =
    { $n ->
        [one] { $n } nouvelle réponse
       *[other] { $n } nouvelles réponses
    }
arranging-beyond =
    { IF($calling) ->
        [yes] { $unread } à lire · { $calling } pour vous
       *[no] { $unread } à lire
    }
arranging-edges-up = Afficher les conversations non lues plus haut
arranging-edges-down = Afficher les conversations non lues plus bas
arranging-nothingElse = Il n’y a rien d’autre à lire.
arranging-options = Options de { $name }
arranging-markRead = Marquer comme lu
arranging-favourite = Ajouter aux favoris
arranging-unfavourite = Retirer des favoris
arranging-moveTo = Déplacer vers « { $name } »
arranging-takeOut = Retirer de « { $name } »
arranging-moveToNew = Déplacer vers une nouvelle section
arranging-mute = Mettre en sourdine
arranging-unmute = Annuler la sourdine
arranging-close = Fermer la conversation
arranging-readAndClose = Marquer comme lu et fermer
arranging-reopen = Garder dans la liste
arranging-sectionOptions = Options de la section { $name }
arranging-newSection = Nouvelle section
arranging-name = Nom de la section
arranging-hint = Vos sections ne sont visibles que par vous, sur tous vos appareils.
arranging-needsName = Donnez un nom à la section.
arranging-nameTaken = Vous avez déjà une section de ce nom. Choisissez-en un autre.
arranging-empty = Déplacez une conversation ici depuis son menu.
arranging-rename = Renommer la section
arranging-up = Monter
arranging-down = Descendre
arranging-remove = Supprimer la section
arranging-removeTitle = Supprimer la section « { $name } » ?
arranging-removeText = Ses conversations restent dans votre liste.
arranging-status-title = Votre statut
arranging-status-open = Définir un statut
arranging-status-text = Statut
arranging-status-hint = Les autres le voient quand ils vous écrivent. Il ne met pas vos notifications en pause.
arranging-status-presets-meeting = 📅 En réunion
arranging-status-presets-lunch = 🍽️ En pause déjeuner
arranging-status-presets-sick = 🤒 Malade
arranging-status-presets-holiday = 🌴 En vacances
arranging-status-end = L’afficher
arranging-status-ends-hour = Pendant une heure
arranging-status-ends-tomorrow = Jusqu’à la fin de la journée
arranging-status-ends-monday = Jusqu’à lundi
arranging-status-ends-chosen = Jusqu’au moment de mon choix
arranging-status-ends-never = Jusqu’à ce que je l’efface
arranging-status-time = Date et heure
arranging-status-clear = Effacer le statut
arranging-status-needsText = Écrivez un statut, ou choisissez-en un.
arranging-status-needsFuture = Choisissez une date et une heure dans le futur.
arranging-status-until = { $text } jusqu’à { $time }
arranging-hours-title = Heures de travail
arranging-hours-open = Définir les heures de travail
arranging-hours-hint = En dehors de ces heures, seuls vos rappels vous notifient. Les nouveaux messages restent signalés, et ceux qui vous écrivent voient quand vos heures commencent. La plage peut dépasser minuit.
arranging-hours-always = Vous recevez des notifications à toute heure.
arranging-hours-only = Vous ne recevez des notifications que pendant vos heures de travail : { $hours }.
arranging-hours-days = Jours
arranging-hours-start = De
arranging-hours-end = À
arranging-hours-zone = Fuseau horaire
arranging-hours-local = { $zone } (cet appareil)
arranging-hours-clear = Notifier à toute heure
arranging-hours-needsDay = Choisissez au moins un jour.
arranging-hours-outside = Hors des heures de travail
arranging-hours-change = Modifier

accounts-unclaimed = aucune connexion à ce jour
accounts-secondFactor = utilise un second facteur
accounts-guest-mark = Invité
accounts-guest-explain = Les invités ne voient que leurs propres canaux et les personnes qui s’y trouvent.
accounts-guest-warningTitle = Les canaux publics ne sont pas secrets.
accounts-guest-warning = Quiconque atteint le proxy ZeroMQ du chat, ou peut créer un compte, peut quand même les lire. Gardez dans des canaux privés ce que les invités ne doivent pas voir.
accounts-guest-link = Accès invité uniquement
accounts-guest-channels = Canaux des invités
accounts-guest-addChannel = Ajouter un canal
accounts-guest-needsChannel = Ajoutez au moins un canal pour les invités.
accounts-guest-end = Dernier jour d’accès (facultatif)
accounts-guest-newEndHint = Son dernier jour d’accès invité est passé. Sans nouvelle date, cette personne restera sans date de fin.
accounts-guest-endHint = Le compte sera désactivé à la fin de ce jour.
accounts-guest-linkFor =
    { IF($channels) ->
        [yes]
            { IF($end) ->
                [yes] Pour les invités de { LIST($channels) }, avec accès { $end }
               *[no] Pour les invités de { LIST($channels) }
            }
       *[no]
            { IF($end) ->
                [yes] Pour les invités de canaux que vous ne pouvez pas voir, avec accès { $end }
               *[no] Pour les invités de canaux que vous ne pouvez pas voir
            }
    }
accounts-guest-title = Convertir { $name } en invité ?
accounts-guest-keeps = Cette personne reste dans ses canaux actuels, mais n’est plus propriétaire d’aucun.
accounts-guest-endTitle = Jusqu’à quand reste { $name } ?
accounts-guest-isGuest =
    { IF($end) ->
        [yes] { $name } a un accès invité { $end }.
       *[no] { $name } a un accès invité sans date de fin.
    }
accounts-guest-memberTitle = Convertir { $name } en membre ?
accounts-guest-memberText = Les membres lisent tous les canaux publics, voient tout le monde et n’ont pas de date de fin.
accounts-guest-isMember = { $name } est maintenant membre.
accounts-guest-noPassword = N’importe qui peut utiliser un nom sans mot de passe : il ne peut donc pas être celui d’un invité.
accounts-guest-noOwner = { $name } a un accès invité, et ne peut pas être propriétaire d’un canal.
accounts-guest-self =
    { IF($end) ->
        [yes] Vous avez un accès invité à ce chat { $end }.
       *[no] Vous avez un accès invité à ce chat.
    }
accounts-guest-noChannel = Vous avez un accès invité, et n’êtes actuellement dans aucun canal. Demandez à la personne qui vous a envoyé l’invitation de vous ajouter à un canal.
accounts-guest-leave = En tant qu’invité, vous ne verrez plus ce canal et ne pourrez pas y revenir par vous-même. Son propriétaire ou un administrateur devra vous ajouter.
accounts-email-title = Adresse e-mail de { $name }
accounts-email-label = Adresse e-mail
accounts-email-hint = Laissez vide pour effacer l’adresse.
accounts-email-whoSees = Seuls cette personne, les administrateurs et les bots qu’ils autorisent la voient.
accounts-email-claims = La première authentification unique avec cette adresse vérifiée obtient le compte et ses messages.
accounts-email-own = Votre adresse e-mail n’est visible que par vous, les administrateurs et les bots qu’ils autorisent.
accounts-email-erase = Effacer
accounts-email-eraseTitle = Effacer votre adresse e-mail ?
accounts-email-eraseText = Seul un administrateur ou l’annuaire de votre entreprise pourra la redéfinir.
accounts-deactivate-title = Désactiver { $name } ?
accounts-deactivate-text = Ses sessions, son mot de passe, ses jetons et ses notifications prendront fin aussitôt. Ses messages sont conservés. Vous pourrez réactiver le compte plus tard.
accounts-deactivate-done = Le compte de { $name } a été désactivé.
accounts-handover-admins = l’équipe d’administration
accounts-handover-role = Cette personne perd son rôle d’administrateur.
accounts-handover-channel = #{ $name } passe à { $heir }.
accounts-handover-abandoned = Il ne reste personne qui puisse être propriétaire de #{ $name }.
accounts-handover-hidden =
    { $n ->
        [one] { $n } canal privé que vous ne pouvez pas voir perd son propriétaire.
       *[other] { $n } canaux privés que vous ne pouvez pas voir perdent leur propriétaire.
    }
accounts-handover-hook = Le webhook « { $name } » continue de publier dans #{ $channel }, et passe à { $heir }.
accounts-handover-bot = Le bot { $name } passe à l’équipe d’administration.
accounts-handover-botToken = Le bot { $name } perd les jetons créés par cette personne.
accounts-handover-tokens =
    { $n ->
        [one] { $n } jeton cesse de fonctionner.
       *[other] { $n } jetons cessent de fonctionner.
    }
accounts-handover-links =
    { $n ->
        [one] { $n } lien d’invitation créé ou utilisé par cette personne cesse de fonctionner.
       *[other] { $n } liens d’invitation créés ou utilisés par cette personne cessent de fonctionner.
    }
accounts-handover-nothing = Aucun canal, webhook ou bot ne passe à quelqu’un d’autre.
accounts-reactivate-title = Réactiver { $name } ?
accounts-reactivate-text = Cette personne retrouvera ses canaux. Son ancien mot de passe et ses anciens jetons restent invalides.
accounts-reactivate-bySso = Elle pourra de nouveau utiliser l’authentification unique.
accounts-reactivate-byLink = Vous recevrez ensuite un lien qui lui permettra de choisir un nouveau mot de passe.
accounts-reactivate-byOperator = Seul l’opérateur des serveurs peut créer son lien de nouveau mot de passe, avec « papo invite ».
accounts-reactivate-done = Le compte de { $name } a été réactivé.
accounts-deletion-withMessages = Supprimer d’abord tous ses messages et fichiers
accounts-deletion-hint = Ils disparaîtront pour tout le monde, même dans les conversations privées. Ce ne sera plus possible une fois le compte supprimé.
accounts-deletion-deactivates = Avec cette option, le compte est désactivé aussitôt.
accounts-deletion-askAdministrator = Un administrateur peut supprimer tous ses messages, mais seulement tant que le compte existe.
accounts-deletion-waiting = Les messages sont en cours de suppression, et le compte suivra. Si vous annulez ou partez maintenant, les messages disparaîtront quand même, mais le compte restera jusqu’à ce que vous le supprimiez de nouveau.
accounts-deletion-stopped = Le compte de { $name } n’a pas été supprimé.
accounts-deleteMessages-title = Supprimer tous les messages de { $name } ?
accounts-deleteMessages-text = Ses messages et fichiers disparaîtront pour tout le monde, dans tous les canaux et toutes les conversations privées. Cette action est irréversible.
accounts-deleteMessages-done = Les messages de { $name } sont en cours de suppression.

logins-endedAccess = Un compte désactivé ne peut pas non plus se connecter, par exemple celui d’un invité dont l’accès a pris fin. Dans ce cas, adressez-vous à un administrateur.
logins-onlyOperator = Seul l’opérateur du chat peut le faire pour un autre administrateur, ou quand les inscriptions sont fermées.
logins-refused-title = Connexions refusées
logins-refused-hint = Ces personnes ont essayé l’authentification unique, et ont peut-être déjà un compte. Si ce n’est pas le leur, admettez-les comme nouvelles personnes.
logins-refused-waiting =
    { $n ->
        [one] { $n } connexion refusée
       *[other] { $n } connexions refusées
    }
logins-refused-nameless = Une personne sans nom
logins-refused-verified = vérifiée
logins-refused-unverified = non vérifiée
logins-refused-reasons-in_use = Correspond au compte { $name }, qui est utilisé.
logins-refused-reasons-unverified = Correspond au compte { $name }, mais sans preuve.
logins-refused-reasons-deactivated = Correspond au compte { $name }, qui a été désactivé.
logins-refused-reasons-disconnected = Était auparavant associé au compte { $name }.
logins-refused-reasons-deleted = Correspond à un compte supprimé.
logins-refused-reasons-same_name = Porte le même nom que { $name }.
logins-refused-reasons-ambiguous = Correspond à plusieurs comptes.
logins-refused-reasons-other_person = Correspond au compte { $name }, qui semble appartenir à quelqu’un d’autre.
logins-refused-remedies-in_use = Si c’est le sien, la personne choisit « Se connecter et associer » et saisit le mot de passe du compte.
logins-refused-remedies-unverified = Si c’est le sien, faites vérifier son adresse par le fournisseur.
logins-refused-remedies-deactivated = Réactivez-le si la personne peut revenir. Assurez-vous qu’il ne s’agit pas d’un nouvel arrivant avec la même adresse.
logins-refused-remedies-disconnected = Un nouveau mot de passe a dissocié cet identifiant. La personne choisit « Se connecter et associer » et saisit ce mot de passe.
logins-refused-remedies-deleted = Si elle peut revenir, admettez-la comme nouvelle personne. Reconvertissez un ancien invité en invité.
logins-refused-remedies-same_name = Demandez-lui si ce compte est le sien, puis associez-le.
logins-refused-remedies-ambiguous = Demandez-lui lequel est le sien, puis associez-le.
logins-refused-remedies-other_person = Le compte a un autre identifiant, comme après un changement de fournisseur. Demandez à la personne si c’est son compte, puis associez-le.
logins-refused-connect = Associer
logins-refused-connectTitle = Associer cet identifiant à un compte ?
logins-refused-connectText = Cet identifiant obtiendra le compte, avec ses messages privés, et remplacera son éventuelle authentification unique. Le titulaire du compte sera prévenu.
logins-refused-noProof = Le fournisseur n’a vérifié aucune adresse pour cet identifiant : n’importe qui a pu saisir ces informations. Demandez à la personne si c’était bien elle.
logins-refused-account = Compte
logins-refused-connected = La prochaine connexion ouvrira le compte de { $name }.
logins-refused-ownAccount = Associez votre propre compte dans les paramètres, sous « Authentification unique ».
logins-refused-admit = Admettre comme nouvelle personne
logins-refused-admitText = Sa prochaine connexion créera un nouveau compte, vide. Ne le faites que si elle n’en a pas encore.
logins-refused-stillConnected = Cet identifiant appartient encore à un compte. Réactivez ou supprimez ce compte, ou associez l’identifiant à un autre.
logins-refused-admitted = La prochaine connexion créera un nouveau compte.
logins-refused-dismiss = Ignorer
logins-doubles-title = Doublons de comptes possibles
logins-doubles-hint = Désactiver un compte ne touche l’autre que si la paire est confirmée.
logins-doubles-pair = { $name } et { $other }
logins-doubles-reasons-address = Même adresse e-mail
logins-doubles-reasons-name = Noms similaires
logins-doubles-reasons-administrator = Rapprochés par un administrateur
logins-doubles-confirmed = confirmé
logins-doubles-unconfirmed = non confirmé
logins-doubles-isRemoved = Le compte { $name } est désactivé
logins-doubles-decide = Décider
logins-doubles-same = Même personne
logins-doubles-questions-same = Désactiver un compte désactivera alors les deux. Si l’annuaire de votre entreprise en a déjà désactivé un, l’autre le sera maintenant.
logins-doubles-different = Personnes différentes
logins-doubles-questions-different = La paire quitte cette liste, et désactiver l’un des comptes laissera l’autre actif.
logins-doubles-keep = Ne garder que { $name }
logins-doubles-keepText = Le compte { $other } sera désactivé, et son authentification unique ouvrira désormais le compte { $name }, avec ses messages privés. Aucun message n’est déplacé.
logins-doubles-goesToo = Le compte { $name } appartient à la même personne, et sera désactivé aussi.
logins-doubles-stays = Le compte { $name } appartient peut-être à la même personne, et reste actif.
logins-sessions-title = Fermer toutes les sessions de { $name } ?
logins-sessions-text = Ses sessions, ses jetons et ses notifications prendront fin sur tous les appareils, ainsi que les invitations que cette personne a créées. Elle pourra se reconnecter. Si un appareil perdu connaît son mot de passe, ou est connecté chez le fournisseur d’identité, il faut aussi y remédier.
logins-sessions-done = Toutes les sessions de { $name } sont fermées.
logins-factor-title = Réinitialiser le second facteur de { $name } ?
logins-factor-text = Son mot de passe suffira alors à ouvrir le compte, jusqu’à la configuration d’un nouveau second facteur. Assurez-vous que la demande vient bien de cette personne.
logins-factor-done = Le second facteur de { $name } a été réinitialisé.
logins-factor-byPassword = Désactiver avec mon mot de passe
logins-factor-byPasswordText = Votre mot de passe suffit pendant un jour après l’utilisation de votre dernier code de récupération.
logins-factor-tooLate = Ce délai est écoulé. Utilisez un code de votre application, ou demandez à un administrateur de réinitialiser votre second facteur.
logins-passwords-hint = Au moins 8 caractères. Quelques mots font un bon mot de passe.
logins-passwords-guard = Appliquer partout la politique de mots de passe
logins-passwords-guardHint = Comme l’application web, le terminal et les autres programmes refusent alors les nouveaux mots de passe faibles, et demandent le mot de passe actuel. Les anciens programmes ne peuvent plus changer de mot de passe.
logins-passwords-off = Désactiver les mots de passe
logins-passwords-offHint = Tout le monde se connecte par authentification unique. Les jetons continuent de fonctionner.
logins-passwords-offNeedsSignOn = Il faut d’abord configurer l’authentification unique, sinon personne ne pourrait se connecter.
logins-passwords-offText = Toutes les personnes connectées par mot de passe seront déconnectées, et vous peut-être aussi. L’opérateur peut redonner l’accès à quelqu’un avec « papo invite ».
logins-passwords-lockedOut =
    { $n ->
        [one] { $n } personne n’a qu’un mot de passe, et perdra son accès.
       *[other] { $n } personnes n’ont qu’un mot de passe, et perdront leur accès.
    }
logins-passwords-areOff = Ce chat utilise l’authentification unique.
logins-passwords-use = Utiliser un mot de passe
logins-passwords-drop = Supprimer mon mot de passe
logins-passwords-dropText = Vous ne vous connecterez plus que par authentification unique. Votre second facteur dans ce chat sera supprimé, et vos appareils devront peut-être se reconnecter.
logins-passwords-dropped = Votre mot de passe a été supprimé.
logins-passwords-disconnects = Utiliser ce lien dissocie l’authentification unique. Elle sera refusée à cette personne jusqu’à ce que le compte soit de nouveau associé.
logins-invitations-title = Invitations actives
logins-invitations-by =
    { IF($name) ->
        [yes] Par { $name }
       *[no] Par un opérateur
    }
logins-invitations-revoke = Révoquer l’invitation pour { $name }
logins-invitations-revokeText = Le lien cessera de fonctionner. Si ce nom a un compte, celui-ci reste inchangé.
logins-invitations-guestHint = Ce navigateur est connecté au compte invité { $name }. Un lien pour invités ajoute ses canaux à ce compte.
logins-invitations-join = Rejoindre en tant que { $name }
logins-invitations-ended = Cette invitation ne fonctionne plus
logins-invitations-reserved =
    { $n ->
        [one] { $n } place réservée par e-mail
       *[other] { $n } places réservées par e-mail
    }
logins-invitations-blockedLinks = Liens inutilisables pour le moment
logins-invitations-blocked = Invitations inutilisables pour le moment
logins-invitations-obstacles-registration_closed = Les inscriptions sont fermées
logins-invitations-obstacles-passwords_off = Les mots de passe sont désactivés
logins-invitations-obstacles-account_protected = Seul un opérateur peut désormais inviter cette personne
logins-invitations-obstacles-places_reserved = Ses places libres sont réservées à des personnes invitées par e-mail
logins-invitations-notForGuest = Ce lien n’a ajouté aucun canal : il n’est pas destiné aux invités, ou n’est plus valable. Adressez-vous à la personne qui l’a envoyé.
logins-notices-title = Avis
logins-notices-dismiss = Compris
logins-notices-kinds-login_connected = { $by } a associé un identifiant d’authentification unique à votre compte.
logins-notices-kinds-address_changed = { $by } a modifié votre adresse e-mail.
logins-notices-kinds-sessions_ended = { $by } a fermé toutes vos sessions et révoqué vos jetons.
logins-notices-kinds-second_factor_reset = { $by } a désactivé votre second facteur. Vous pouvez le reconfigurer dans les paramètres.
logins-notices-kinds-address_suspended = Votre adresse e-mail a été suspendue, car un inconnu l’a peut-être définie. Remplacez-la dans les paramètres, ou demandez à un administrateur de la rétablir.
logins-notices-kinds-login_suspended = Votre authentification unique a été suspendue, car un inconnu l’a peut-être associée. Si c’est la vôtre, demandez à un administrateur de la rétablir.
logins-notices-kinds-admin_left = { $user } n’est plus administrateur.
logins-notices-kinds-link_ended = Un lien d’invitation a été révoqué, car { $user } aurait pu s’en servir pour revenir.
logins-notices-newLink = Créer un nouveau lien
logins-notices-newLinkTitle = Nouveau lien d’invitation
logins-notices-newLinkText = Il donne le même accès que celui qui a été révoqué. Envoyez-le aux personnes qui n’ont pas encore rejoint le chat.
logins-notices-other = { $by } a modifié votre compte.

devices-title = Appareils
devices-hint = Si vous n’en reconnaissez pas un, déconnectez-le et changez votre mot de passe.
devices-hintWithoutPassword = Si vous n’en reconnaissez pas un, déconnectez-le et prévenez un administrateur.
devices-current = Cet appareil
devices-unknownBrowser = Navigateur inconnu
devices-unknownProgram = Programme inconnu
devices-on = { $program } sur { $system }
devices-justUsed = Utilisé il y a moins d’une heure
devices-used = Dernière utilisation { $ago }
devices-since = Depuis le { $moment }
devices-showAll = Tout afficher ({ $count })
devices-end = Déconnecter
devices-endNamed = Déconnecter : { $name }
devices-endTitle = Déconnecter { $name } ?
devices-endText = Cet appareil perdra aussitôt son accès et ses notifications. Les jetons et les messages programmés sont conservés.
devices-older-title = Anciennes sessions
devices-older-missing = Les appareils connectés avant la mise à niveau ou la restauration du chat peuvent manquer dans cette liste.
devices-older-tooMany = Il y a trop de sessions pour les lister une par une.
devices-older-endTitle = Fermer les anciennes sessions ?
devices-older-endText = Cet appareil et les autres de la liste restent connectés.

recovery-suspends = Les adresses et les identifiants que cette personne a définis ces 30 derniers jours seront suspendus, y compris ceux d’autres personnes. Vous les vérifierez ensuite.
recovery-title = Accès donnés par { $name }
recovery-hint = Voici ce qui a été fait avec ce compte, ou par son intermédiaire, ces 30 derniers jours. Si quelqu’un d’autre l’a utilisé, vérifiez chaque élément.
recovery-nothing = Ce compte n’a donné aucun accès pendant cette période.
recovery-suspended = Suspendus
recovery-suspendedHint = Ces adresses ne reçoivent pas d’e-mails, et ces identifiants sont refusés. Remplacez ou effacez une adresse que son titulaire ne reconnaît pas, et ne rétablissez que ce qui lui appartient.
recovery-ownHint = S’ils sont corrects, demandez à un administrateur de les rétablir. Vous pouvez effacer votre propre adresse, ou en choisir une autre dans les paramètres.
recovery-working = Non suspendus
recovery-workingHint = Ces accès fonctionnent tant que personne n’y met fin. Si personne ne reconnaît un élément, révoquez-le ou retirez-le, désactivez le compte, retirez le rôle d’administrateur ou supprimez le bot. Pour un paramètre modifié, consultez le journal d’audit.
recovery-kinds-address = Adresse e-mail de { $user }
recovery-kinds-login = Authentification unique de { $user }
recovery-kinds-password = Nouveau mot de passe de { $user }
recovery-kinds-second_factor = Modification du second facteur de { $user }
recovery-kinds-account = Compte de { $user }
recovery-kinds-role = { $user } est administrateur
recovery-kinds-bot = Bot { $user }
recovery-kinds-hook = Webhook { $user } dans { $channel }
recovery-kinds-member = { $user } dans { $channel }
recovery-kinds-link = Lien d’invitation que ce compte pouvait copier
recovery-suspendedAddress = Adresse suspendue : { $address }
recovery-suspendedLogin = Authentification unique suspendue
recovery-throughAddress = Il a été réinitialisé via une adresse de cette liste : un intrus le connaît peut-être. Récupérez aussi ce compte.
recovery-linkBy = via un lien de { $name }, que ce compte pouvait copier
recovery-replaced = remplacé depuis
recovery-by = par { $name }
recovery-hidden =
    { $n ->
        [one] { $n } autre élément se trouve dans des canaux privés que vous ne pouvez pas voir. L’opérateur voit tout avec « papo review ».
       *[other] { $n } autres éléments se trouvent dans des canaux privés que vous ne pouvez pas voir. L’opérateur voit tout avec « papo review ».
    }
recovery-more = Afficher plus
recovery-manage = Gérer
recovery-revoke = Révoquer
recovery-remove = Retirer
recovery-replace = Remplacer
recovery-erase = Effacer
recovery-recover = Récupérer
recovery-recoverTitle = Récupérer aussi le compte de { $name } ?
recovery-recoverText = Ses sessions et ses jetons prendront fin, et les adresses et les identifiants que cette personne a définis ces 30 derniers jours seront suspendus.
recovery-thenLink = Vous recevrez ensuite un lien de nouveau mot de passe. Envoyez-le-lui aussitôt, car le mot de passe actuel fonctionne tant que le lien n’a pas servi.
recovery-thenOperator = Le mot de passe actuel fonctionne jusqu’à ce que l’opérateur le réinitialise avec « papo invite ».
recovery-questions-hook = Révoquer ce webhook ?
recovery-questions-link = Révoquer ce lien d’invitation ?
recovery-questions-member = Retirer cette personne du canal ?
recovery-questions-address = Effacer cette adresse e-mail ?
recovery-reinstate = Rétablir
recovery-reinstateAddress = Rétablir cette adresse e-mail ?
recovery-reinstateLogin = Rétablir cet identifiant ?
recovery-reinstateAll = Rétablir ces { $n } adresses
recovery-reinstateText = Quiconque contrôle une adresse ou un identifiant peut accéder à son compte et y lire les messages privés.

audit-title = Journal d’audit
audit-hint = Les canaux privés n’apparaissent que si vous pouvez les voir.
audit-filters-actor = Auteur
audit-filters-person = Personne concernée
audit-filters-channel = Canal
audit-filters-action = Action
audit-filters-since = Premier jour
audit-filters-until = Dernier jour
audit-anyAction = Toutes
audit-showFilters = Filtres
audit-apply = Filtrer
audit-clear = Effacer les filtres
audit-nothing = Aucun événement ne correspond à ces filtres.
audit-more = Afficher les événements plus anciens
audit-numberedAccount = (compte supprimé { $number })
audit-numberedChannel = (canal supprimé { $number })
audit-deletedChannel = (canal supprimé)
audit-sources-person = Quelqu’un
audit-sources-operator = Un opérateur
audit-sources-provider = L’authentification unique
audit-sources-chat = Le chat
audit-actions-appoint = Administrateur nommé
audit-actions-dismiss = Rôle d’administrateur retiré
audit-actions-deactivate = Compte désactivé
audit-actions-reactivate = Compte réactivé
audit-actions-delete_account = Compte supprimé
audit-actions-delete_messages = Tous les messages supprimés
audit-actions-delete_creations = Créations supprimées
audit-actions-remove_emoji = Émoji retiré
audit-actions-delete_file = Fichier retiré
audit-actions-delete_message = Message supprimé
audit-actions-make_guest = Conversion en invité
audit-actions-make_member = Conversion en membre
audit-actions-provision = Compte créé
audit-actions-edit_account = Compte modifié
audit-actions-claim = Compte pris en main
audit-actions-invitation = Invitation créée
audit-actions-admin_invitation = Administrateur invité
audit-actions-invitation_link = Lien d’invitation créé
audit-actions-guest_link = Lien pour invités créé
audit-actions-revoke_invitation = Invitation révoquée
audit-actions-reset_password = Mot de passe réinitialisé
audit-actions-create_channel = Canal créé
audit-actions-add_member = Ajout à un canal
audit-actions-remove_member = Retrait d’un canal
audit-actions-rename = Canal renommé
audit-actions-archive = Canal archivé
audit-actions-unarchive = Canal désarchivé
audit-actions-make_public = Canal rendu public
audit-actions-transfer = Canal cédé
audit-actions-delete_channel = Canal supprimé
audit-actions-add_default = Canal par défaut ajouté
audit-actions-remove_default = Canal par défaut retiré
audit-actions-restrict_posting = Publication restreinte
audit-actions-open_posting = Publication ouverte
audit-actions-set_handle = Alias défini
audit-actions-remove_handle = Alias retiré
audit-actions-retention = Conservation modifiée
audit-actions-tie_group = Groupe d’utilisateurs lié
audit-actions-untie_group = Groupe d’utilisateurs délié
audit-actions-set_group = Groupe d’utilisateurs créé ou modifié
audit-actions-delete_group = Groupe d’utilisateurs supprimé
audit-actions-add_to_group = Ajout à un groupe d’utilisateurs
audit-actions-remove_from_group = Retrait d’un groupe d’utilisateurs
audit-actions-declare = Reprise par le fichier d’équipe
audit-actions-create_bot = Bot créé
audit-actions-create_token = Jeton créé
audit-actions-revoke_token = Jeton révoqué
audit-actions-create_hook = Webhook créé
audit-actions-revoke_hook = Webhook révoqué
audit-actions-enable_second_factor = Second facteur activé
audit-actions-disable_second_factor = Second facteur désactivé
audit-actions-require_second_factor = Second facteur exigé
audit-actions-waive_second_factor = Second facteur rendu facultatif
audit-actions-end_sessions = Sessions fermées
audit-actions-end_user_sessions = Sessions d’une personne fermées
audit-actions-connect_login = Identifiant associé
audit-actions-admit_login = Connexion admise
audit-actions-confirm_twin = Doublon de compte confirmé
audit-actions-deny_twin = Doublon de compte écarté
audit-actions-keep_account = Un seul des deux comptes gardé
audit-actions-change_address = Adresse e-mail modifiée
audit-actions-change_password = Mot de passe modifié
audit-actions-reinstate_address = Adresse e-mail rétablie
audit-actions-reinstate_login = Identifiant rétabli
audit-actions-drop_password = Mot de passe supprimé
audit-actions-guard_passwords = Politique de mots de passe appliquée
audit-actions-relax_passwords = Politique de mots de passe assouplie
audit-actions-passwords_off = Mots de passe désactivés
audit-actions-passwords_on = Mots de passe activés
audit-actions-team_name = Équipe renommée
audit-actions-team_picture = Image de l’équipe modifiée
audit-actions-show_addresses = Adresses montrées à un bot
audit-actions-hide_addresses = Adresses masquées à un bot
audit-actions-registration_auto = Inscriptions sur invitation
audit-actions-registration_open = Inscriptions ouvertes
audit-actions-registration_invite = Inscriptions sur invitation uniquement
audit-actions-registration_closed = Inscriptions fermées
audit-actions-admit_keyless = Clients sans clé admis
audit-actions-refuse_keyless = Clients sans clé refusés
audit-actions-device_copies_off = Copies sur les appareils désactivées
audit-actions-device_copies_on = Copies sur les appareils activées
audit-actions-export = Export
audit-actions-import = Import
audit-actions-restore = Restauration
audit-actions-promote = Instance de secours promue
audit-actions-accept_clock = Horloge acceptée
audit-actions-retire_archive = Archive abandonnée
audit-actions-upgrade = Mise à niveau terminée
audit-actions-add_server = Serveur ajouté
audit-actions-remove_server = Serveur retiré
audit-events-appoint = a nommé { $user } administrateur
audit-events-dismiss = a retiré le rôle d’administrateur à { $user }
audit-events-deactivate = a désactivé { $user }
audit-events-reactivate =
    { IF($isSelf) ->
        [yes] a fait son retour avec une invitation
       *[no] a réactivé { $user }
    }
audit-events-delete_account =
    { IF($user_number) ->
        [yes]
            { IF($isSelf) ->
                [yes] a supprimé son propre compte
               *[no] a supprimé un compte, désormais { $user }
            }
       *[no] a supprimé un compte
    }
audit-events-delete_messages = a supprimé tous les messages de { $user }
audit-events-delete_creations =
    { IF($user) ->
        [yes] a supprimé les créations de { $user }
       *[no] a supprimé les créations de comptes supprimés
    }
audit-events-remove_emoji =
    { IF($user) ->
        [yes] a retiré un émoji personnalisé de { $user }
       *[no] a retiré un émoji personnalisé
    }
audit-events-delete_file =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] a retiré un fichier de { $user } dans { $channel }
               *[no] a retiré un fichier de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] a retiré un fichier dans { $channel }
               *[no] a retiré un fichier
            }
    }
audit-events-delete_message =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] a supprimé un message de { $user } dans { $channel }
               *[no] a supprimé un message de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] a supprimé un message dans { $channel }
               *[no] a supprimé un message
            }
    }
audit-events-make_guest = a converti { $user } en invité { $until }
audit-events-make_member = a converti { $user } en membre
audit-events-provision = a créé le compte de { $user }
audit-events-edit_account = a modifié le compte de { $user }
audit-events-claim = a pris en main son compte
audit-events-invitation =
    { IF($user) ->
        [yes] a créé une invitation pour { $user }
       *[no] a créé une invitation
    }
audit-events-admin_invitation =
    { IF($user) ->
        [yes] a invité { $user } à devenir administrateur
       *[no] a invité quelqu’un à devenir administrateur
    }
audit-events-invitation_link = a créé un lien d’invitation
audit-events-guest_link =
    { IF($channel) ->
        [yes] a créé un lien pour les invités de { $channel } { $until }
       *[no] a créé un lien pour invités { $until }
    }
audit-events-revoke_invitation = a révoqué une invitation
audit-events-reset_password = a défini un nouveau mot de passe avec une invitation
audit-events-create_channel = a créé { $channel }
audit-events-add_member = a ajouté { $user } à { $channel }
audit-events-remove_member = a retiré { $user } de { $channel }
audit-events-rename = a renommé { $channel }
audit-events-archive = a archivé { $channel }
audit-events-unarchive = a désarchivé { $channel }
audit-events-make_public = a rendu { $channel } public
audit-events-transfer = a cédé { $channel } à { $user }
audit-events-delete_channel =
    { IF($channel_number) ->
        [yes] a supprimé un canal, désormais { $channel }
       *[no] a supprimé un canal
    }
audit-events-add_default = a ajouté { $channel } aux canaux par défaut
audit-events-remove_default = a retiré { $channel } des canaux par défaut
audit-events-restrict_posting = a choisi qui peut publier dans { $channel }
audit-events-open_posting = a autorisé tout le monde à publier dans { $channel }
audit-events-set_handle =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] a défini l’alias @{ $user } de { $channel }
               *[no] a défini l’alias @{ $user } d’un canal privé
            }
       *[no]
            { IF($channel) ->
                [yes] a défini l’alias de { $channel }
               *[no] a défini l’alias d’un canal privé
            }
    }
audit-events-remove_handle =
    { IF($channel) ->
        [yes] a retiré l’alias de { $channel }
       *[no] a retiré l’alias d’un canal privé
    }
audit-events-retention =
    { IF($channel) ->
        [yes]
            { $days ->
                [1] a fixé la conservation dans { $channel } à 1 jour
               *[other]
                    { IF($days) ->
                        [yes] a fixé la conservation dans { $channel } à { $days } jours
                       *[no] a retiré la limite de conservation de { $channel }
                    }
            }
       *[no]
            { $days ->
                [1] a fixé la conservation dans le chat à 1 jour
               *[other]
                    { IF($days) ->
                        [yes] a fixé la conservation dans le chat à { $days } jours
                       *[no] a retiré la limite de conservation du chat
                    }
            }
    }
audit-events-tie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] a lié le groupe d’utilisateurs « { $group } » à { $channel }
               *[no] a lié le groupe d’utilisateurs « { $group } » à un canal privé
            }
       *[no]
            { IF($channel) ->
                [yes] a lié un groupe d’utilisateurs à { $channel }
               *[no] a lié un groupe d’utilisateurs à un canal privé
            }
    }
audit-events-untie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] a délié le groupe d’utilisateurs « { $group } » de { $channel }
               *[no] a délié le groupe d’utilisateurs « { $group } » d’un canal privé
            }
       *[no]
            { IF($channel) ->
                [yes] a délié un groupe d’utilisateurs de { $channel }
               *[no] a délié un groupe d’utilisateurs d’un canal privé
            }
    }
audit-events-set_group =
    { IF($group) ->
        [yes] a créé ou modifié le groupe d’utilisateurs « { $group } »
       *[no] a créé ou modifié un groupe d’utilisateurs
    }
audit-events-delete_group =
    { IF($group) ->
        [yes] a supprimé le groupe d’utilisateurs « { $group } »
       *[no] a supprimé un groupe d’utilisateurs
    }
audit-events-add_to_group =
    { IF($group) ->
        [yes] a ajouté { $user } au groupe d’utilisateurs « { $group } »
       *[no] a ajouté { $user } à un groupe d’utilisateurs
    }
audit-events-remove_from_group =
    { IF($group) ->
        [yes] a retiré { $user } du groupe d’utilisateurs « { $group } »
       *[no] a retiré { $user } d’un groupe d’utilisateurs
    }
audit-events-declare =
    { IF($user) ->
        [yes] a confié le bot { $user } au fichier d’équipe
       *[no]
            { IF($channel) ->
                [yes] a confié { $channel } au fichier d’équipe
               *[no] a confié un canal privé au fichier d’équipe
            }
    }
audit-events-create_bot = a créé le bot { $user }
audit-events-create_token =
    { IF($user) ->
        [yes] a créé un jeton pour { $user }
       *[no] a créé un jeton
    }
audit-events-revoke_token =
    { IF($user) ->
        [yes] a révoqué un jeton de { $user }
       *[no] a révoqué un jeton
    }
audit-events-create_hook = a créé le webhook { $user } dans { $channel }
audit-events-revoke_hook = a révoqué le webhook { $user } dans { $channel }
audit-events-enable_second_factor = a activé son second facteur
audit-events-disable_second_factor =
    { IF($user) ->
        [yes] a désactivé le second facteur de { $user }
       *[no] a désactivé le second facteur
    }
audit-events-require_second_factor = a exigé un second facteur de toutes les personnes ayant un mot de passe
audit-events-waive_second_factor = a rendu le second facteur facultatif
audit-events-end_sessions = a fermé toutes les sessions
audit-events-end_user_sessions = a fermé toutes les sessions et révoqué les jetons de { $user }
audit-events-connect_login = a associé un identifiant au compte de { $user }
audit-events-admit_login = a admis une connexion refusée comme nouvelle personne
audit-events-confirm_twin = a confirmé que { $user } et { $other } sont la même personne
audit-events-deny_twin = a indiqué que { $user } et { $other } sont des personnes différentes
audit-events-keep_account = a gardé { $user } et désactivé { $other }
audit-events-change_address = a modifié l’adresse e-mail de { $user }
audit-events-change_password = a modifié son mot de passe
audit-events-reinstate_address = a rétabli l’adresse e-mail de { $user }
audit-events-reinstate_login = a rétabli l’authentification unique de { $user }
audit-events-drop_password = a supprimé son mot de passe
audit-events-guard_passwords = a étendu la politique de mots de passe aux programmes
audit-events-relax_passwords = a exempté les programmes de la politique de mots de passe
audit-events-passwords_off = a désactivé les mots de passe
audit-events-passwords_on = a activé les mots de passe
audit-events-team_name = a modifié le nom de l’équipe
audit-events-team_picture = a modifié l’image de l’équipe
audit-events-show_addresses = a autorisé { $user } à voir les adresses e-mail
audit-events-hide_addresses = a masqué les adresses e-mail à { $user }
audit-events-registration_auto = a exigé une invitation, sauf avec une clé des serveurs
audit-events-registration_open = a ouvert les inscriptions à tous
audit-events-registration_invite = a exigé une invitation, sans exception
audit-events-registration_closed = a réservé les invitations à l’opérateur
audit-events-admit_keyless = a admis les clients sans clé
audit-events-refuse_keyless = a exigé que les clients sans clé s’identifient
audit-events-device_copies_off = a interdit aux appareils de garder des messages
audit-events-device_copies_on = a autorisé les appareils à garder les messages récents
audit-events-export = a exporté le chat
audit-exported-html = a exporté le chat en pages web
audit-exported-slack = a exporté le chat au format de Slack
audit-exported-user = uniquement les messages de { $user }
audit-exported-channel =
    { IF($channel) ->
        [yes] uniquement { $channel }
       *[no] uniquement un canal privé
    }
audit-exported-since = à partir du { $since }
audit-exported-until = jusqu’au { $until }
audit-exported-withPrivate = avec les conversations privées
audit-exported-withoutPrivate = sans les conversations privées
audit-events-import = a importé des données dans le chat
audit-events-restore = a restauré le chat
audit-events-promote = a promu l’instance de secours
audit-events-accept_clock = a mis fin à l’attente après un saut de l’horloge
audit-events-retire_archive = a abandonné l’archive { $place }
audit-events-upgrade = a terminé la mise à niveau vers la version de cluster { $version }
audit-events-add_server = a ajouté le serveur { $server }
audit-events-remove_server = a retiré le serveur { $server }

customEmoji-open = Ajouter un émoji
customEmoji-title = Émojis personnalisés
customEmoji-choose = Choisir une image
customEmoji-pictureHint = Les grandes images sont réduites. Un GIF est limité à 1 MiB.
customEmoji-preview = L’image choisie
customEmoji-needsPicture = Choisissez d’abord une image.
customEmoji-name = Nom
customEmoji-nameHint = Tout le monde dans le chat, invités compris, pourra l’utiliser sous la forme :nom:.
customEmoji-badName = N’utilisez que des lettres, des chiffres, _, -, + ou '. Un nom peut compter 100 lettres sans accent, ou 33 caractères japonais.
customEmoji-add = Ajouter
customEmoji-filter = Rechercher par nom ou par personne
customEmoji-nothing = Aucun émoji trouvé.
customEmoji-more = { $n } de plus. Saisissez un nom pour rechercher.
customEmoji-remove = Retirer
customEmoji-removeOne = Retirer { $code }
customEmoji-removal = L’image sera effacée pour tout le monde. Les messages et les réactions afficheront alors son nom.

offline-asOf = Dernière mise à jour : { $time }.
offline-notHere = Pas sur cet appareil
offline-later = Ceci apparaîtra au retour de la connexion.
offline-noOlder = Les messages précédents apparaîtront au retour de la connexion.
offline-noReplies = Les réponses apparaîtront au retour de la connexion.
offline-partial = Voici ce que contient votre appareil. Le reste apparaîtra au retour de la connexion.
offline-mustBeOpen = Pour envoyer, gardez cette page ouverte ou rouvrez-la.
offline-refused = Un élément en attente n’a pas été envoyé. Ouvrez le chat pour savoir pourquoi.

setup-progress = Étapes de la configuration
setup-steps =
    .account = Compte
    .team = Équipe
    .invitation = Invitation
setup-join = Bienvenue chez { $team }
setup-emptyChat = Il n’y a encore personne. Pour administrer ce chat, ouvrez le lien qu’affiche `papo setup`.
setup-noAdmin = Ce chat n’a pas d’administrateur. Pour le devenir, ouvrez le lien qu’affiche `papo setup`.
setup-ended-title = Ce chat est déjà configuré
setup-ended-hint = Il a un administrateur, qui peut vous inviter ou vous donner ce rôle.
setup-expired-title = Ce lien de configuration ne fonctionne plus
setup-expired-hint = Exécutez `papo setup` là où tourne le chat, et ouvrez le lien affiché.
setup-account-title = Configurez votre chat
setup-account-newHint = Créez votre compte. Il administrera ce chat.
setup-account-loginHint = Connectez-vous avec le compte qui administrera ce chat. Son mot de passe ne change pas.
setup-account-imported = Si votre compte a été importé, créez-le sous ce nom. Ses messages sont conservés.
setup-account-loggedIn = Vous utilisez le compte { $name }.
setup-account-become = Devenir administrateur
setup-account-another = Utiliser un autre compte
setup-account-taken = Ce nom a déjà un compte. Si c’est le vôtre, connectez-vous. S’il n’a pas encore de mot de passe, donnez-lui-en un dans le terminal avec /password.
setup-account-used = Ce lien a déjà créé un compte, ou a expiré. Connectez-vous avec ce compte, ou exécutez « papo setup » pour obtenir un nouveau lien.
setup-team-title = Nommez votre équipe
setup-team-name = Nom de l’équipe
setup-team-nameHint = Tout le monde le voit dans le chat, ainsi que les personnes que vous invitez.
setup-team-needsName = Donnez un nom à l’équipe.
setup-team-saved = Enregistré.
setup-team-picture = Image
setup-team-channel = Premier canal
setup-team-channelHint = Tous les arrivants y commencent.
setup-team-next = Continuer
setup-team-skip = Passer cette étape
setup-invite-title = Invitez votre équipe
setup-invite-link = Envoyez ce lien à tout le monde
setup-invite-signOn = On s’y connecte par authentification unique.
setup-invite-closed = Les inscriptions sont fermées dans ce chat. Pour chaque personne, exécutez `papo invite` là où tourne le chat, et envoyez-lui le code avec l’adresse de cette page.
setup-invite-open =
    .title = Les inscriptions sont ouvertes
    .text = Quiconque accède au chat peut créer un compte, même sans le lien. Pour n’admettre que les personnes invitées, redémarrez-le sans `--registration open`.
setup-invite-plainHttp =
    .title = Certaines fonctions exigent HTTPS
    .text = En simple HTTP, rien n’est chiffré, et Papo ne sonne que dans un onglet ouvert. Les notifications du système, l’enregistrement de messages vocaux, l’ouverture sans réseau et l’installation de l’application exigent HTTPS (docs/install.md#plain-http).
setup-invite-finish = Ouvrir le chat
setup-sharing-twoSteps = En deux étapes, obtenez un lien qui fonctionne sur d’autres ordinateurs.
setup-sharing-restart = Redémarrez le chat avec cette commande
setup-sharing-listen = Ouvrez le chat aux autres ordinateurs
setup-sharing-howToListen = Si ce n’est pas déjà fait, lancez la passerelle avec `--listen 0.0.0.0:8080`, ou placez-la derrière un proxy inverse.
setup-sharing-reach = Tout le monde sur votre réseau pourra alors y accéder. { $host } ne fonctionne que sur cet ordinateur.
setup-sharing-host = Saisissez l’adresse du serveur pour obtenir le lien
setup-sharing-hostHint = Sous Linux, `hostname -I` l’affiche.
setup-sharing-refusedName = Sans HTTPS, le chat refuse ce nom : le lien ne fonctionnera pas encore. Saisissez plutôt l’adresse IP, ou redémarrez le chat en réglant `--page-url` ou `PAPO_PAGE_URL` sur { $address }
setup-sharing-example = Par exemple 192.168.1.20
setup-sharing-copyCommand = Copier la commande
setup-sharing-localLink = Lien pour cet ordinateur uniquement
setup-home-begin = Aidez votre équipe à démarrer.
setup-home-teamStep =
    .title = Nommez votre équipe
    .text = Tout le monde voit ce nom en haut.

preferences-menu-changeStatus = Modifier votre statut
preferences-menu-pause = Mettre les notifications en pause
preferences-menu-resume = Reprendre les notifications
preferences-tabs-profile = Profil
preferences-tabs-notifications = Notifications
preferences-tabs-appearance = Apparence
preferences-tabs-security = Sécurité
preferences-tabs-usage = Utilisation
preferences-thisDevice = Cet appareil
preferences-theme = Thème
preferences-themes-system = Système
preferences-themes-light = Clair
preferences-themes-dark = Sombre
preferences-rows = Affichage des messages
preferences-densities-comfortable = Aéré
preferences-densities-compact = Compact
preferences-password-title = Mot de passe
preferences-password-action = Modifier
preferences-password-label = Modifier le mot de passe
preferences-factorHint = La connexion demande alors aussi un code de votre téléphone.
preferences-devices-title = Se déconnecter partout
preferences-devices-hint = Vos jetons seront aussi révoqués, sauf si vous les gardez.
preferences-devices-action = Se déconnecter
preferences-devices-label = Se déconnecter partout
preferences-tokens-title = Jetons et bots
preferences-tokens-hint = Pour le terminal et les programmes.
preferences-tokens-action = Gérer
preferences-tokens-label = Gérer les jetons et les bots
preferences-data-title = Vos données
preferences-data-hint = Votre profil, vos messages et vos fichiers, dans un fichier zip.
preferences-data-action = Télécharger
preferences-data-label = Télécharger mes données

messages-card-title = Profil
messages-card-admin = Administrateur
messages-card-member = Membre
messages-card-guest = Invité
messages-card-bot = Bot
messages-card-deactivated = Désactivé
messages-card-offline = Hors ligne
messages-card-localTime = { $time }, heure locale
messages-card-owner = Appartient à { $name }
messages-card-write = Message
messages-card-notes = Vos notes
messages-card-read = Conversation
messages-card-manage = Gérer
messages-card-unknown = Ce compte a été supprimé, ou vous ne pouvez pas le voir.
messages-saved-mark = Enregistré
messages-saved-today = aujourd’hui
messages-saved-tomorrow = demain
messages-saved-due = Rappel prévu { $day } à { $time }
messages-saved-wasDue = Rappel échu { $day } à { $time }
messages-dates-title = Aller à une date
messages-dates-today = Aujourd’hui
messages-dates-yesterday = Hier
messages-dates-week = Il y a une semaine
messages-dates-month = Il y a un mois
messages-dates-beginning = Le début
messages-dates-choose = Choisir une date…
messages-dates-day = Date
messages-dates-go = Y aller
messages-dates-empty = Cette conversation n’a pas encore de message.
messages-dates-nothingSince = Rien n’a été écrit depuis ce jour. Voici le message le plus récent.

waiting-title = Pas encore envoyé
waiting-show = Tout afficher
waiting-states-connecting = Connexion…
waiting-states-offline = Pas de connexion.
waiting-states-lost = Le chat se rétablit.
waiting-notSent = Non envoyé.
waiting-waiting =
    { $n ->
        [one] { $n } action est en attente.
       *[other] { $n } actions sont en attente.
    }
waiting-failed =
    { $n ->
        [one] { $n } action a échoué.
       *[other] { $n } actions ont échoué.
    }
waiting-nothing = Rien n’est en attente
waiting-notDone = Une action en attente a échoué.
waiting-waits = En attente : { $what }
waiting-withdraw = Retirer
waiting-withdrawing = Retrait en cours. Il se terminera au retour de la connexion.
waiting-deleteText = Il n’a pas encore été confirmé. S’il est arrivé, il sera aussi supprimé du chat.
waiting-inThread = Fil dans { $place }
waiting-kinds-message = Message
waiting-kinds-reply = Réponse
waiting-kinds-forward = Transférer
waiting-kinds-edit = Modifier
waiting-kinds-delete = Supprimer
waiting-kinds-detach = Retirer un fichier
waiting-kinds-react = Réagir avec { $emoji }
waiting-kinds-unreact = Retirer { $emoji }
waiting-kinds-pin = Épingler
waiting-kinds-unpin = Désépingler
waiting-kinds-save = Enregistrer pour plus tard
waiting-kinds-unsave = Retirer des Enregistrés
waiting-kinds-remind = Créer un rappel
waiting-kinds-unremind = Retirer le rappel
waiting-kinds-follow = Suivre le fil
waiting-kinds-unfollow = Ne plus suivre le fil
waiting-kinds-unread = Marquer comme non lu
waiting-kinds-read = Marquer comme lu
waiting-direct-preparing = En attente de connexion. Ceci n’a pas encore été envoyé.
waiting-direct-sent = En attente de la réponse du chat. Ceci a été envoyé, et ne peut plus être annulé.
waiting-direct-unsure = Le chat n’a pas répondu. Votre modification est en cours de retrait, sauf si elle est déjà arrivée.
waiting-direct-tooLate = Il était trop tard pour annuler : la modification avait déjà atteint le chat.
waiting-changed-sendAnyway = Envoyer quand même…
waiting-changed-sendTitle = Envoyer quand même à { $place } ?
waiting-changed-otherReaders = Les lecteurs ne sont peut-être plus ceux pour qui vous avez écrit.
waiting-changed-send = Envoyer quand même
waiting-changed-useMine = Remplacer par ma version
waiting-changed-whileEditing = Ce message a changé depuis que vous avez commencé à le modifier. Voici son texte actuel :
waiting-changed-takeNew = Prendre celui-ci
waiting-changed-keepMine = Garder le mien
waiting-changed-choose = Choisissez d’abord avec quel texte continuer.
waiting-changed-inForm = Quelqu’un vient de remplacer ceci par « { $text } ». Enregistrez de nouveau pour l’écraser.
waiting-changed-poll = Le sondage a changé depuis que vous l’avez vu : votre vote n’a pas été compté. Veuillez voter de nouveau.

health-asking = Interrogation des serveurs…
health-well = Tout va bien
health-worksBut = Le chat fonctionne, mais { LIST($caveats) }
health-caveats-unprotected = aucune archive ne le protège
health-caveats-erasing_waits = sa date s’est décalée de plusieurs jours
health-caveats-disk_failing = un disque a des pannes répétées
health-problemCount =
    { $n ->
        [one] { $n } problème demande votre attention
       *[other] { $n } problèmes demandent votre attention
    }
health-keepsWorking = Le chat continue de fonctionner, mais { $problems }
health-cannotWrite = Aucune écriture n’est possible pour le moment
health-down = Le chat est en panne
health-offline-title = Cette page n’a pas de connexion
health-offline-detail = En attendant son retour, utilisez `papo status` pour voir les serveurs.
health-answering =
    { $all ->
        [1] Le serveur est en ligne
       *[other]
            { $n ->
                [one] { $n } serveur sur { $all } en ligne
               *[other] { $n } serveurs sur { $all } en ligne
            }
    }
health-coordinates = { $name } coordonne
health-problemsLabel = Problèmes
health-problems-no_answer = Aucun serveur ne répond : exécutez `papo status` pour voir si les serveurs ou le broker se sont arrêtés.
health-problems-no_coordinator = Il n’y a pas de coordinateur : une majorité des serveurs doivent tourner et communiquer entre eux.
health-problems-missing = { $servidor } ne répond pas : lisez son journal. Sur une seule machine, c’est `logs/{ $servidor }.log` dans le dossier du chat.
health-problems-not_ready = { $servidor } tourne, mais n’est pas prêt : attendez qu’il rattrape son retard, sinon lisez son journal.
health-problems-cut_off = { $servidor } n’entend pas { $other }, qui tourne : vérifiez le réseau entre eux.
health-problems-keys_refused = Les clés de { $servidor } sont refusées : donnez à tous les services des fichiers de clés du même jeu.
health-problems-diverged = { $servidor } et { $other } ont des historiques différents : arrêtez celui qui diffère de la majorité, et gardez son disque.
health-problems-disk_full = Le disque de { $servidor } est plein, et ne stocke plus rien : libérez de l’espace ou agrandissez-le.
health-problems-disk_reserve = Le disque de { $servidor } n’a plus que sa réserve. Quand ce sera le cas de la plupart des serveurs, personne ne pourra plus rien ajouter : faites le ménage dans Stockage, ou agrandissez le disque.
health-problems-disk_fills_up = Le disque de { $servidor } est presque plein : libérez de l’espace ou agrandissez-le.
health-problems-rehearsal = Ce chat est un essai de restauration, et n’envoie ni push, ni e-mails, ni messages programmés : s’il remplace l’original, exécutez `papo promote`.
health-problems-mail = Les e-mails ne partent pas (« { $reason } ») : vérifiez le serveur de messagerie, et envoyez un e-mail de test dans E-mail.
health-problems-calls = LiveKit échoue (« { $reason } »), les appels risquent donc de ne pas fonctionner, et personne ne peut en être retiré : vérifiez qu’il tourne, avec le même secret que Papo.
health-problems-no_key = Sans clé d’opérateur, l’archive n’est pas visible : exécutez `papo status` avec `--keys`.
health-problems-wrong_key = La clé est refusée : exécutez `papo status` avec les `--keys` de ce chat.
health-problems-folder_gone = Le dossier de { $servidor } a disparu, et ce serveur refuse donc les écritures : remettez-le en place, ou sauvegardez le chat avec `(umask 077; papo export - > backup.jsonl)` avant d’arrêter quoi que ce soit.
health-problems-set_aside = Les données de { $servidor } ont été mises de côté, et il n’y a pas de coordinateur d’où les recopier : gardez ces données, et consultez `papo disk put-back`.
health-problems-no_broker = Aucun broker ne répond, personne ne peut donc discuter : lisez son journal et redémarrez-le. Sur une seule machine, redémarrez Papo.
health-problems-no_proxy = Aucun proxy ne dessert les passerelles, les messages arrivent donc en retard : lisez son journal et redémarrez-le. Sur une seule machine, redémarrez Papo.
health-problems-no_gateway = Aucune passerelle ne se signale aux serveurs : lisez son journal et redémarrez-la. Sur une seule machine, redémarrez Papo.
health-problems-gateway_stuck = Le serveur web de la passerelle { $gateway } est bloqué : lisez son journal et redémarrez-la. Sur une seule machine, redémarrez Papo.
health-problems-gateway_cut_off = La passerelle { $gateway } n’entend aucun proxy, ses messages arrivent donc en retard : vérifiez son `--proxy` et le réseau entre eux.
health-problems-files_lost =
    { $count ->
        [one] Le chat a perdu { $count } fichier : `papo files lost` en dit plus sur { $files }. Cherchez d’abord dans l’archive ou une sauvegarde. Supprimer ce qui est perdu met fin à cette alerte, mais l’y efface aussi.
       *[other] Le chat a perdu { $count } fichiers : `papo files lost` en dit plus sur { $files }. Cherchez d’abord dans l’archive ou une sauvegarde. Supprimer ce qui est perdu met fin à cette alerte, mais l’y efface aussi.
    }
health-problems-files_unmended =
    { $count ->
        [one] { $servidor } ne peut pas réparer { $count } fichier : vérifiez que tous les serveurs tournent et ont de l’espace, puis exécutez `papo files check`.
       *[other] { $servidor } ne peut pas réparer { $count } fichiers : vérifiez que tous les serveurs tournent et ont de l’espace, puis exécutez `papo files check`.
    }
health-problems-files_given_up =
    { $count ->
        [one] { $servidor } perd sans cesse { $count } fichier : excluez son dossier de l’antivirus, puis exécutez `papo files check`.
       *[other] { $servidor } perd sans cesse { $count } fichiers : excluez son dossier de l’antivirus, puis exécutez `papo files check`.
    }
health-problems-files_unerased = { $servidor } ne peut pas effacer les fichiers supprimés : vérifiez les droits des chemins cités dans son journal.
health-problems-entries_lost =
    { $count ->
        [1] Aucun serveur n’a de copie intacte d’une entrée du journal ({ $indices }) : gardez tous les disques, et n’en mettez aucun de côté. Récupérez les données du chat avec `papo export --from-disk`, à partir de tous les disques et, s’il y a une archive, d’une copie restaurée de celle-ci. `papo status` donne les étapes exactes.
       *[other] Aucun serveur n’a de copie intacte de { $count } entrées du journal ({ $indices }) : gardez tous les disques, et n’en mettez aucun de côté. Récupérez les données du chat avec `papo export --from-disk`, à partir de tous les disques et, s’il y a une archive, d’une copie restaurée de celle-ci. `papo status` donne les étapes exactes.
    }
health-problems-texts_lost =
    { $count ->
        [1] Aucun serveur n’a le texte d’une entrée du journal ({ $indices }) : cherchez dans l’archive ou une sauvegarde, comme l’indique `papo status`. Modifier ou supprimer le message met fin à cette alerte, tout comme `papo files forget`.
       *[other] Aucun serveur n’a le texte de { $count } entrées du journal ({ $indices }) : cherchez dans l’archive ou une sauvegarde, comme l’indique `papo status`. Modifier ou supprimer le message met fin à cette alerte, tout comme `papo files forget`.
    }
health-problems-entries_unmended =
    { $count ->
        [one] { $servidor } ne peut pas encore réparer { $count } entrée de son journal endommagé ({ $indices }) : ne mettez aucun disque de côté, vérifiez que tous les serveurs tournent et ont de l’espace, puis exécutez `papo files check`.
       *[other] { $servidor } ne peut pas encore réparer { $count } entrées de son journal endommagé ({ $indices }) : ne mettez aucun disque de côté, vérifiez que tous les serveurs tournent et ont de l’espace, puis exécutez `papo files check`.
    }
health-problems-waits_for_entry = { $servidor } a un journal endommagé, et ne vote ni ne répond tant qu’il n’a pas de copie de l’entrée { $indices } : ne mettez aucun disque de côté, et vérifiez que tous les serveurs tournent et ont de l’espace.
health-problems-vote_lost = { $servidor } a perdu sa voix avec son journal endommagé, et seule une majorité des autres peut la lui rendre : ne mettez aucun disque de côté, et remettez-les en marche. Si trop peu ont une voix, le chat reste arrêté. Récupérez les données du chat avec `papo export --from-disk`, à partir de tous les disques et, s’il y a une archive, d’une copie restaurée de celle-ci.
health-problems-clock_ahead = Les nouveaux messages sont datés avec { $ahead } d’avance : si l’horloge de la machine est juste, attendez environ 1,1 fois cette durée, importez une sauvegarde dans un chat vide, ou utilisez `papo restore --until`.
health-notesLabel = Remarques
health-notes-erasing_waits = L’horloge a avancé de { $step }, l’effacement par ancienneté attend donc jusqu’au { $until } : si la date est juste, il n’y a rien à faire, et `papo clock accept` met fin à l’attente. Sinon, corrigez l’horloge d’ici là.
health-notes-clock_waits = Après une pause ou un saut d’horloge de { $step }, ce qui est arrivé à échéance, comme les messages programmés et l’effacement, attend jusqu’au { $until } : si la date est juste, il n’y a rien à faire, et `papo clock accept` met fin à l’attente. Sinon, corrigez l’horloge d’ici là.
health-notes-disk_failing =
    { $occasions ->
        [1] Le disque de { $servidor } a des pannes répétées, et a endommagé son journal une fois ces 30 derniers jours : remplacez-le dès que `papo files check` réussit.
       *[other] Le disque de { $servidor } a des pannes répétées, et a endommagé son journal { $occasions } fois ces 30 derniers jours : remplacez-le dès que `papo files check` réussit.
    }
health-notes-log_mending =
    { $count ->
        [one] { $servidor } répare { $count } entrée de son journal endommagé : laissez tourner les autres serveurs, car ils ont les copies.
       *[other] { $servidor } répare { $count } entrées de son journal endommagé : laissez tourner les autres serveurs, car ils ont les copies.
    }
health-notes-log_damaged =
    { $occasions ->
        [1]
            { $count ->
                [one] { $servidor } a trouvé son journal endommagé une fois ces 30 derniers jours, et a réparé { $count } entrée jusqu’ici : cherchez des erreurs sur son disque.
               *[other] { $servidor } a trouvé son journal endommagé une fois ces 30 derniers jours, et a réparé { $count } entrées jusqu’ici : cherchez des erreurs sur son disque.
            }
       *[other]
            { $count ->
                [one] { $servidor } a trouvé son journal endommagé { $occasions } fois ces 30 derniers jours, et a réparé { $count } entrée jusqu’ici : cherchez des erreurs sur son disque.
               *[other] { $servidor } a trouvé son journal endommagé { $occasions } fois ces 30 derniers jours, et a réparé { $count } entrées jusqu’ici : cherchez des erreurs sur son disque.
            }
    }
health-notes-gateway_silent = La passerelle { $gateway } est silencieuse depuis { $silence }, alors que d’autres fonctionnent : redémarrez-la, sauf si elle a été retirée.
health-notes-bugs = { $servidor } a rencontré un bug, et a continué : signalez les lignes de son journal qui contiennent « panicked ».
health-notes-unprotected = Si les disques sont perdus, seule une sauvegarde peut rétablir le chat, et Papo ne sait pas si vous en avez une : configurez `papo archive`.
health-flaws-unheard = Aucun archiveur ne s’est signalé pour l’archive { $place } : lancez `papo archive` pour elle, ou abandonnez-la avec `papo archives retire`.
health-flaws-silent = L’archiveur de { $place } est silencieux depuis { $silence } : lancez `papo archive` pour cette archive, ou abandonnez-la avec `papo archives retire`.
health-flaws-failing = L’archiveur de { $place } signale « { $reason } » : lisez son journal.
health-flaws-behind = L’archive { $place } est incomplète depuis au moins { $behind } : si elle ne rattrape pas son retard, vérifiez la liaison avec son stockage.
health-flaws-shared_name = Plusieurs archiveurs se signalent sous le nom { $place } : n’en gardez qu’un en marche, ou donnez à chacun son propre `--place-name`.
health-flaws-not_remembered = Le chat a trop d’archives pour mémoriser { $place } : abandonnez-en une avec `papo archives retire`.
health-flaws-unverified = L’archive { $place } n’est pas encore vérifiée : attendez que son archiveur l’ait relue.
health-unknownProblem = Il y a un problème de type « { $kind } » : exécutez `papo status` pour en savoir plus.
health-picture = Serveurs
health-roles-coordinator = Coordinateur
health-roles-follower = Suiveur
health-roles-learner = Pas encore de voix
health-roles-candidate = Candidat
health-roles-starting = En attente
health-noCoordinator = Pas de coordinateur
health-electing = Une élection est en cours.
health-majority =
    { $all ->
        [1] L’unique serveur doit tourner.
       *[other] Une élection nécessite { $n } des { $all } serveurs.
    }
health-alone = C’est le seul serveur : le chat s’arrête avec lui. Avec trois, l’un d’eux peut tomber en panne.
health-silent = Pas de réponse
health-unknown = Inconnu
health-rank = rang { $n }
health-uptime = actif depuis { $time }
health-lastHeard = Dernière réponse : { $time }
health-missed =
    { $n ->
        [one] { $n } entrée à rattraper
       *[other] { $n } entrées à rattraper
    }
health-log = Journal
health-lag = Retard
health-upToDate = À jour
health-entries =
    { $n ->
        [one] { $n } entrée
       *[other] { $n } entrées
    }
health-clock = Correction d’horloge
health-disk = Disque
health-used = { $size } utilisés
health-free = { $size } libres
health-catchingUp =
    { IF($left) ->
        [yes] Rattrapage : { $percent } %, encore { $left }
       *[no] Rattrapage : { $percent } %
    }
health-progressOf = Progression de { $name }
health-caughtUp =
    { $n ->
        [one] De retour, a rattrapé { $n } entrée
       *[other] De retour, a rattrapé { $n } entrées
    }
health-back = De retour, n’avait rien manqué
health-elections = Élections récentes
health-noElections = Il n’y en a pas eu depuis le démarrage de ces serveurs.
health-elected = { $name } a été élu
health-electedAgain = { $name } a été réélu
health-electedAfterLoss = { $name } a été élu après la perte de { $previous }
health-tookOver = { $name } a pris le relais de { $previous }
health-epoch = époque { $epoch }
health-archive = Archive
health-archiveUnknown = Elle s’affiche quand une majorité des serveurs répond.
health-notArchived = Aucune archive ne protège encore ce chat.
health-howToArchive = Pour survivre à la perte de tous les disques, créez une clé avec `papo archive-key`, et laissez tourner `papo archive`.
health-placeIsWell = Complète jusqu’à il y a { $behind } · vérifiée : { $time }
health-placeIsOriginals = Elle appartient au chat d’origine. Un essai de restauration n’y écrit rien.
health-flawNames-unheard = Pas d’archiveur
health-flawNames-silent = Son archiveur est silencieux
health-flawNames-failing = En échec
health-flawNames-behind = Incomplète
health-flawNames-shared_name = Plusieurs archiveurs
health-flawNames-not_remembered = Non mémorisée par le chat
health-flawNames-unverified = Pas encore vérifiée

frame-find = Rechercher ou aller à…
frame-searchAll = Rechercher dans les messages
frame-invite = Inviter des personnes
frame-newChannel = Nouveau canal
frame-administration = Administration
frame-self = Votre statut et vos paramètres
frame-bar = Écrans principaux
frame-home = Accueil
frame-private = Privé
frame-noPrivate = Pas encore de conversation privée
frame-browse = Parcourir les canaux
frame-begin = Démarrer une conversation
frame-searchTitle = Retrouvez tout ce qui a été dit
frame-searchText = Saisissez les mots dont vous vous souvenez, ou affinez la recherche par personne, conversation ou date.
frame-jump = Aller à un canal ou à une personne
frame-you = Vous
frame-link-title = Message
frame-link-waits = Ce message n’est pas sur cet appareil. Il s’ouvrira au retour de la connexion.
frame-sheet-copyLink = Copier le lien du message
frame-sheet-select = Sélectionner du texte
frame-sheet-selectHint = Appuyez longuement sur un mot pour le sélectionner.
frame-sheet-copyAddress = Copier cette adresse web
frame-showHealth =
    { $problems ->
        [1] Détails
       *[other] { $problems } problèmes
    }

details-title = Détails
details-tabs-about = À propos
details-tabs-members = Membres
details-tabs-files = Fichiers
details-tabs-settings = Paramètres
details-allNotifications = Paramètres de notification
details-public = Canal public. Tous les membres du chat peuvent le lire et le rejoindre.
details-isDefault = Les nouveaux arrivants le rejoignent à la création de leur compte.
details-edit = Modifier
details-editSubject = Modifier le sujet
details-subjectText = Il s’affiche sous le nom de la conversation.
details-findMembers = Rechercher des membres
details-person = Nom
details-addText = Cette personne verra aussi les messages précédents.
details-showMore = Afficher plus
details-removeMember = Retirer
details-removeNamed = Retirer { $name } du canal
details-actions-leave = Quitter
details-actions-rename = Renommer
details-actions-announcements = Modifier
details-actions-transfer = Céder
details-actions-archive = Archiver
details-actions-unarchive = Désarchiver
details-actions-delete_channel = Supprimer
details-labels-announcements = Modifier qui peut publier
details-labels-transfer = Céder le canal
details-everybody = Tous les membres
details-owner = Propriétaire
details-nobody = Personne
details-archiveHint = Ses messages restent lisibles.
details-deleteHint = Tous ses messages seront effacés.
details-noPins = Rien n’est encore épinglé
details-noPinsText = Épinglez un message, et tout le monde le retrouvera ici.
details-noFiles = Pas encore de fichier
details-noFilesText = Les images et les fichiers envoyés dans cette conversation apparaissent ici.
details-indexing = La recherche est encore en préparation : des fichiers peuvent manquer.
details-showMessage = Afficher dans la conversation : { $file }

admin-title = Administration
admin-sections-team = Équipe
admin-sections-people = Personnes
admin-sections-invitations = Invitations
admin-sections-channels = Canaux
admin-sections-programs = Programmes
admin-sections-security = Sécurité
admin-sections-storage = Stockage
admin-sections-health = État
admin-problems =
    { $n ->
        [one] { $n } problème
       *[other] { $n } problèmes
    }
admin-show = Afficher
admin-people-search = Rechercher par nom ou adresse e-mail
admin-people-filters-all = Tous
admin-people-filters-admins = Administrateurs
admin-people-filters-guests = Invités
admin-people-filters-bots = Bots
admin-people-filters-unused = Inutilisés
admin-people-filters-deactivated = Désactivés
admin-channels-filters-all = Tous
admin-channels-filters-default = Par défaut
admin-channels-filters-private = Privés
admin-channels-filters-archived = Archivés
admin-channels-hint = Les nouveaux arrivants rejoignent les canaux par défaut. Vous ne voyez que les canaux privés dont vous faites partie.
admin-channels-default = Par défaut
admin-channels-defaultNamed = Par défaut pour les nouveaux arrivants : #{ $name }
admin-channels-unarchive = Désarchiver
admin-programs-hooksHint = Des adresses par lesquelles d’autres outils publient dans un canal.
admin-programs-addHook = Ajouter un webhook
admin-programs-noHooks = Aucun des canaux que vous pouvez voir n’a de webhook.
admin-programs-hooksLater = Tant que la mise à niveau du chat n’est pas terminée, cherchez les webhooks dans les paramètres de leurs canaux.
admin-programs-tokens = Jetons personnels
admin-programs-tokensHint = Chacun ne voit que les siens. Fermer les sessions de quelqu’un, dans Personnes, révoque aussi ses jetons.
admin-security-registration = Inscriptions
admin-security-rules-auto =
    .title = Sur invitation
    .text = Les personnes ont besoin d’une invitation. Les programmes qui détiennent une clé des serveurs, comme le terminal de l’opérateur, n’en ont pas besoin.
admin-security-rules-invite =
    .title = Sur invitation, sans exception
    .text = Les programmes et les terminaux ont aussi besoin d’une invitation.
admin-security-rules-open =
    .title = Ouvertes
    .text = Quiconque accède au chat peut créer un compte.
admin-security-rules-closed =
    .title = Fermées
    .text = Seul l’opérateur des serveurs peut inviter des personnes.
admin-security-fixed = L’opérateur a défini ce paramètre avec `--registration` ou `PAPO_REGISTRATION`.
admin-security-confirmOpen-title = Ouvrir les inscriptions ?
admin-security-confirmOpen-text = Quiconque accède au chat pourra alors créer un compte, et lire tous les canaux publics avec leur historique.
admin-security-confirmOpen-action = Ouvrir les inscriptions
admin-security-keyless-label = Admettre les clients sans clé
admin-security-keyless-hint = Les clients du projet de cours en ont besoin. Tout programme qui atteint les ports ZeroMQ peut alors lire les canaux publics et y écrire.
admin-security-keyless-fixed = L’opérateur a défini ce paramètre avec --mode ou PAPO_MODE.
admin-security-keyless-question-title = Admettre les clients sans clé ?
admin-security-keyless-question-text = Tout programme qui atteint les ports ZeroMQ pourra alors lire les canaux publics avec leur historique, sans compte.
admin-security-keyless-question-action = Les admettre
admin-security-passwords = Mots de passe
admin-security-signOn = On peut se connecter avec { $label }.
admin-security-noSignOn = Non configurée. L’opérateur peut ajouter un fournisseur (docs/single-sign-on.md).
admin-security-copies-title = Appareils
admin-security-copies-label = Garder les messages récents sur les appareils de chacun
admin-security-copies-hint = Papo s’ouvre alors plus vite, et même hors ligne. Si vous désactivez cette option, chaque appareil efface sa copie à sa prochaine connexion. Les brouillons et les messages en attente sont conservés.
admin-storage-files = Fichiers
admin-storage-total =
    { IF($quota) ->
        [yes] { $used } utilisés sur { $quota }
       *[no] { $used } utilisés
    }
admin-storage-fileLimit = Un fichier est limité à { $size }.
admin-storage-noFiles = Ce chat n’accepte pas de nouveaux fichiers.
admin-storage-accountLimit = Un compte peut utiliser jusqu’à { $size }.
admin-storage-largest = Espace occupé par les fichiers de chacun
admin-storage-emoji =
    { IF($n) ->
        [yes] Le chat en a { $n }.
       *[no] Le chat n’en a pas encore.
    }
admin-storage-manageEmoji = Gérer

usage-meters-disk = Disque
usage-meters-memory = Mémoire
usage-meters-writes = Écritures récentes
usage-channels =
    { $n ->
        [one] { $n } canal
       *[other] { $n } canaux
    }
usage-bots =
    { $n ->
        [one] { $n } bot ou webhook
       *[other] { $n } bots et webhooks
    }
usage-files =
    { $n ->
        [one] { $n } fichier
       *[other] { $n } fichiers
    }
usage-own-hint = Chaque compte a des limites, pour qu’aucun ne puisse saturer le chat. Vos bots et webhooks comptent dans les vôtres.
usage-own-hints-disk = Longs messages et fichiers. Les supprimer libère l’espace.
usage-own-hints-memory = Canaux, groupes, bots, webhooks et fichiers. Les supprimer libère l’espace.
usage-own-hints-writes = Tout ce que vous envoyez ou modifiez. Un peu de marge revient chaque heure.
usage-heaviest-title = Qui occupe l’espace
usage-heaviest-hint = Les comptes les plus proches de l’une de leurs limites, chacun avec ses bots et ses webhooks. Choisissez-en un pour le nettoyer.
usage-heaviest-none = Personne n’occupe encore d’espace.
usage-heaviest-showAll = Tout afficher ({ $n })
usage-heaviest-groups-deleted = Comptes supprimés
usage-heaviest-groups-anonymous = Clients non identifiés
usage-heaviest-clearing = nettoyage en cours
usage-heaviest-onDisk = { $size } sur le disque
usage-cleanUp-title = Nettoyer le compte de { $name } ?
usage-cleanUp-text = Choisissez quoi faire. Ce qui est supprimé ne peut pas être récupéré.
usage-cleanUp-action = Nettoyer
usage-cleanUp-steps-deactivate =
    .title = Désactiver le compte
    .text = Ses sessions et ses jetons prendront fin aussitôt. Vous pourrez le réactiver plus tard.
usage-cleanUp-steps-delete_messages =
    .title = Supprimer tous ses messages et fichiers
    .text = Ils disparaîtront pour tout le monde, même dans les conversations privées.
usage-cleanUp-steps-delete_creations =
    .title = Supprimer ce qu’il a créé
    .text = Ses bots, webhooks, alias et émojis, et ses canaux où personne d’autre n’a écrit.
usage-cleanUp-steps-forget =
    .title = Supprimer le compte
    .text = Le nom sera effacé, et n’importe qui pourra le prendre.
usage-cleanUp-nothing = Choisissez au moins une étape.
usage-cleanUp-begun = Le nettoyage a commencé pour { $name }.
usage-cleanUp-deletedTitle = Nettoyer les comptes supprimés ?
usage-cleanUp-deletedText = Leurs canaux et groupes où personne d’autre n’a écrit seront supprimés. Cette action est irréversible.

login-tagline = Le chat de votre équipe. Rien de ce que vous dites ne se perd.
login-name = Nom
login-password = Mot de passe
login-newPassword = Choisissez un mot de passe
login-invitation = Invitation
login-enter = Se connecter
login-register = Créer un compte
login-reset = Enregistrer le mot de passe
login-welcomeBack = Bon retour parmi nous
login-newHere = Créez votre compte
login-invited = Vous avez une invitation
login-forgotten = Mot de passe oublié ?
login-nameHint = Il sert à vous connecter, et les autres le voient. Il peut contenir des espaces et des accents.
login-invitationHint = Le code qui commence par « convite. », ou le lien entier.
login-resetHint = Demandez un lien de nouveau mot de passe à un administrateur du chat, puis ouvrez-le ou collez-le ici. Vos messages sont conservés.
login-invitedHint = Votre équipe vous attend. Choisissez un nom et un mot de passe, et c’est parti.
login-named = Choisissez votre mot de passe
login-namedHint = Cette invitation vaut pour un seul nom. S’il a déjà un compte, le mot de passe est remplacé et les messages sont conservés.
login-expired = Cette invitation a expiré
login-expiredHint = Demandez-en une autre à un administrateur du chat, puis ouvrez-la ou collez-la ici.
login-withoutInvitation = Continuer sans invitation
login-alreadyIn = Vous êtes déjà dans ce chat
login-alreadyInHint = Ce navigateur est connecté au compte { $name }, qui n’a pas besoin d’invitation.
login-continueAs = Continuer en tant que { $name }
login-anotherAccount = L’utiliser pour un nouveau compte
login-loggedOutOffline = La déconnexion est faite, et vos données sont effacées de ce navigateur. Le chat était injoignable : la session prendra fin dès que cette page pourra le joindre.
login-broken = L’application web n’a pas pu démarrer. Rechargez-la, ou essayez un autre navigateur. ({ $error })
login-toRegister = Pas encore de compte ?
login-toLogin = Déjà un compte ?
login-missing = Saisissez votre nom et votre mot de passe.
login-unreachable = Recherche du chat…
login-unreachableHint = Il n’a pas encore répondu. Papo continue d’essayer.
login-showPassword = Afficher le mot de passe

sidebar-label = Conversations
sidebar-channels = Canaux
sidebar-people = Conversations privées
sidebar-browse = Rechercher ou créer des canaux
sidebar-talk = Écrire à quelqu’un
sidebar-noChannels = Vous n’êtes encore dans aucun canal.
sidebar-unread =
    { $n ->
        [one] { $n } nouveau message
       *[other] { $n } nouveaux messages
    }
sidebar-mentions =
    { $n ->
        [one] { $n } vous mentionne
       *[other] { $n } vous mentionnent
    }
sidebar-more = { $n } de plus

status-websocket_required = { errors-websocket_required }
status-foreign_origin = { errors-foreign_origin }
status-unknown_host = { errors-unknown_host }
status-https_required = { errors-https_required }
status-gateway_full = { errors-gateway_full } Papo continue d’essayer ; ce que vous écrivez sera envoyé ensuite.
status-too_many_pages = { errors-too_many_pages } Papo continue d’essayer ; ce que vous écrivez sera envoyé ensuite.
status-connecting = Connexion…
status-offline = Pas de connexion. Ce que vous écrivez sera envoyé à son retour.
status-lost = Le chat se rétablit. Ce que vous écrivez sera envoyé juste après.

welcome-title = Choisissez une conversation
welcome-text = Vos canaux et vos conversations sont dans la liste.

timeline-removeFile = Retirer le fichier
timeline-removeFileTitle = Retirer ce fichier ?
timeline-removeFileText = Il sera effacé pour tout le monde, et ne pourra pas être récupéré. Le message est conservé.
timeline-fileRemoved = Fichier retiré
timeline-label = Messages
timeline-newMessages = Nouveau
timeline-today = Aujourd’hui
timeline-yesterday = Hier
timeline-toNewest = Aller aux plus récents
timeline-deleted = Message supprimé
timeline-textLost = Le texte a été perdu dans une panne de disque
timeline-edited = (modifié)
timeline-deleteTitle = Supprimer ce message ?
timeline-deleteText = Son texte disparaîtra pour tout le monde. Cette action est irréversible.
timeline-pending = Envoi…
timeline-stored = Stocké par une majorité des serveurs
timeline-failed = Non envoyé.
timeline-editFailed = La modification n’a pas été enregistrée.
timeline-gone = Ce canal n’existe pas, ou vous n’en faites pas partie.
timeline-discard = Abandonner
timeline-beginChannel = C’est le début de { $name }
timeline-channelHint = Dites bonjour. Les personnes qui arriveront plus tard le verront aussi.
timeline-beginPrivate = { LIST("Vous", $names) }
timeline-privateHint = Cette conversation n’est visible que par vous deux.
timeline-outlivedHint = Cette conversation n’est plus visible que par vous.
timeline-selfHint = Un espace pour vos notes. Personne d’autre ne le voit.
timeline-invited = { $from } a ajouté { $user }
timeline-removed = { $from } a retiré { $user } du canal
timeline-subject =
    { IF($subject) ->
        [yes] { $from } a changé le sujet en « { $subject } »
       *[no] { $from } a changé le sujet
    }
timeline-renamed =
    { IF($title) ->
        [yes] { $from } a renommé le canal en « { $title } »
       *[no] { $from } a renommé le canal
    }
timeline-archived = { $from } a archivé le canal
timeline-unarchived = { $from } a désarchivé le canal
timeline-madePublic = Un opérateur a rendu ce canal public. Tout le monde peut désormais lire tout son historique.
timeline-transferred = { $from } a cédé le canal à { $user }

actions-label = Actions du message
actions-react = Ajouter une réaction
actions-reply = Répondre dans un fil
actions-edit = Modifier
actions-pin = Épingler
actions-unpin = Désépingler
actions-show = Afficher dans la conversation
actions-quote = Citer
actions-link = Copier le lien
actions-delete = Supprimer
actions-address = Lien du message
actions-copied = Lien copié.

editor-label = Modifier le message
editor-hint = Entrée pour enregistrer, Échap pour annuler
editor-empty = Un message doit avoir un texte. Pour le retirer, utilisez Supprimer.

reactions-who = Qui a réagi
reactions-give = Réagir avec { $emoji }
reactions-given =
    { $names ->
        [one] { LIST($names) } a réagi avec { $emoji }
       *[other] { LIST($names) } ont réagi avec { $emoji }
    }

emoji-search = Rechercher un émoji
emoji-nothing = Aucun émoji ne porte ce nom.
emoji-tone = Couleur de peau
emoji-group = Catégories
emoji-groups-common = Fréquemment utilisés
emoji-groups-smileys = Smileys
emoji-groups-people = Personnes
emoji-groups-nature = Nature
emoji-groups-food = Nourriture
emoji-groups-travel = Voyages
emoji-groups-activities = Activités
emoji-groups-objects = Objets
emoji-groups-symbols = Symboles
emoji-groups-flags = Drapeaux
emoji-groups-custom = Personnalisés

threads-title = Fils
threads-one = Fil
threads-replies =
    { $n ->
        [one] { $n } réponse
       *[other] { $n } réponses
    }
threads-unread =
    { $n ->
        [one] { $n } nouvelle
       *[other] { $n } nouvelles
    }
threads-noReplies = Pas encore de réponse
threads-placeholder = Répondre…
threads-nothing = Les fils où vous écrivez, où l’on vous mentionne ou que vous suivez apparaissent ici.

pins-title = Messages épinglés
pins-mark = Épinglé
pins-by = Épinglé par { $name }

manage-announcements = Qui peut publier
manage-rename = Renommer le canal
manage-renameText = Les liens et les scripts qui utilisent l’ancien nom continuent de fonctionner.
manage-transfer = Céder le canal
manage-transferText = Cette personne remplacera le propriétaire actuel.
manage-firstOwnerText = Ce canal n’a pas de propriétaire. Cette personne le deviendra.
manage-removedOwner = Le compte de { $name } est désactivé, et ne peut pas être propriétaire d’un canal.
manage-newOwner = Nouveau propriétaire
manage-archive = Archiver le canal
manage-archiveTitle = Archiver #{ $name } ?
manage-archiveText = Ses messages sont conservés, mais personne ne pourra écrire tant qu’il ne sera pas désarchivé.
manage-unarchive = Désarchiver le canal
manage-delete_channel = Supprimer le canal
manage-deleteTitle = Supprimer #{ $name } ?
manage-deleteText = Tous ses messages disparaîtront pour tout le monde. Cette action est irréversible.
manage-typeName = Pour confirmer, saisissez « { $name } »
manage-deleted = #{ $name } a été supprimé.

composer-placeholder = Écrire à { $name }
composer-send = Envoyer
composer-emoji = Émoji
composer-suggestions = Suggestions
composer-tooLong =
    { $n ->
        [one] Le message a { $n } caractère de trop. Raccourcissez-le, ou envoyez-le en plusieurs parties.
       *[other] Le message a { $n } caractères de trop. Raccourcissez-le, ou envoyez-le en plusieurs parties.
    }
composer-control = La ligne { $line } contient un caractère de contrôle invisible ({ $code }), qui ne peut pas être envoyé.
composer-removeControls = Retirer ces caractères
composer-inBlock = Dans un bloc de code, Entrée ajoute une ligne. Fermez-le avec ```, ou envoyez avec { $keys }.
composer-everybody-all =
    .example = all
    .text = tout le monde dans cette conversation
composer-everybody-here =
    .example = here
    .text = les membres en ligne
composer-notHere = pas dans cette conversation
composer-callTitle = Notifier tout le canal ?
composer-callText =
    { $n ->
        [one] { $word } mentionne jusqu’à { $n } personne.
       *[other] { $word } mentionne jusqu’à { $n } personnes.
    }
composer-draft = Brouillon
composer-kept = Votre texte n’a pas été envoyé :
composer-notJoined = Vous consultez ce canal sans en faire partie.
composer-join = Rejoindre le canal
composer-archived = Ce canal est archivé.
composer-closed = Le premier message a été supprimé : ce fil n’accepte plus de réponses.
composer-readOnly = Vous ne pouvez pas écrire ici.
composer-typing =
    { $names ->
        [one] { LIST($names) } écrit…
       *[other] { LIST($names) } écrivent…
    }
composer-severalTyping = Plusieurs personnes écrivent…

commands-title = Envoyer ceci comme message ?
commands-unknown = { $word } ressemble à une commande, mais l’application web ne l’exécute pas. /help liste celles qu’elle exécute.
commands-secret = { $word } ressemble à une commande avec un mot de passe. Papo n’accepte jamais de mot de passe dans un message : le vôtre se modifie dans les paramètres.
commands-buried = Une ligne commence par { $word }. Au milieu d’un message, ce n’est pas une commande, et ce n’est pas privé.
commands-stacked = Une autre ligne commence par { $word }. Rien n’a été envoyé : envoyez une commande à la fois.
commands-correct = { $word } ressemble à une correction, mais il n’y a pas de dernier message de vous qu’elle modifierait.
commands-seenIn = Tout le texte serait visible dans la conversation { $place }.
commands-asText = Envoyer comme texte
commands-needsName = Écrivez un nom après { $word }.
commands-needsChannel = Cela ne fonctionne que dans un canal.
commands-onlyName = N’écrivez qu’un nom après { $word }. La personne sera ajoutée à ce canal.
commands-nobody = Personne ne s’appelle « { $name } ». Rien n’a été envoyé.
commands-several = Cela correspond à { LIST($names) }. Rien n’a été envoyé. Mettez le nom entre guillemets : { $word } "{ $first }"
commands-leaveTitle = Quitter { $name } ?
commands-leave = Quitter
commands-subjectTitle = Modifier le sujet de { $name } ?
commands-correctTitle = Corriger votre dernier message ?
commands-correctAction = Corriger

uncalled-outside = { $name } n’est pas dans cette conversation, et n’a pas reçu de notification.
uncalled-ambiguous = { $text } correspond à plusieurs personnes : personne n’a été notifié. Écrivez le nom complet.
uncalled-everybody = { $text } ne fonctionne pas ici : personne n’a été notifié.
uncalled-nobody = Personne ici ne s’appelle { $text } : personne n’a été notifié.
uncalled-add = Ajouter { $name }

unsent-failed =
    { $n ->
        [one] { $n } message n’a pas été envoyé.
       *[other] { $n } messages n’ont pas été envoyés.
    }
unsent-waiting =
    { $n ->
        [one] { $n } message attend d’être envoyé.
       *[other] { $n } messages attendent d’être envoyés.
    }
unsent-show = Aller à { $name }

about-subject = Sujet
about-noSubject = Pas encore de sujet
about-members =
    { $n ->
        [one] { $n } personne
       *[other] { $n } personnes
    }
about-private = Canal privé. Seuls ses membres le voient.
about-owner = { $name } en est propriétaire.
about-isOwner = propriétaire
about-you = vous
about-invite = Ajouter des personnes
about-addButton = Ajouter
about-inviteButton = Inviter
about-leave = Quitter le canal
about-leaveTitle = Quitter le canal ?
about-leavePrivate = Pour revenir, il faudra que quelqu’un vous ajoute.
about-group = Seules les personnes de cette conversation la voient.
about-leaveGroup = Quitter la conversation
about-leaveGroupText = Vous ne verrez plus ses messages.
about-leavePublic = Vous pouvez revenir quand vous voulez.
about-more = et { $n } de plus

browse-title = Canaux
browse-search = Rechercher des canaux
browse-joined = Membre
browse-archived = Archivé
browse-create = Créer le canal « { $name } »
browse-createNew = Créer un canal
browse-name = Nom du canal
browse-private = Privé
browse-privateHint = Seules les personnes ajoutées voient le canal et ce qui s’y dit.
browse-createButton = Créer le canal
browse-nothing = Aucun canal ne porte ce nom.

people-title = Écrire à quelqu’un
people-search = Rechercher des personnes
people-nothing = Personne ne porte ce nom.
people-several = Écrire à plusieurs personnes
people-add = Ajouter des personnes
people-start = Démarrer
people-drop = Retirer { $name }
people-tooMany = Il y a de la place pour { $n } personnes en plus de vous. Au-delà, créez un canal privé.

switcher-title = Rechercher ou aller à
switcher-nothing = Rien ne porte ce nom.

help-title = Raccourcis et commandes
help-keys-send =
    .keys = Enter
    .text = Envoyer
help-keys-newLine =
    .keys = Shift Enter
    .text = Nouvelle ligne
help-keys-paste =
    .keys = mod V
    .text = Joindre une image ou un fichier copié
help-keys-editLast =
    .keys = ↑
    .text = Dans le champ vide : modifier votre dernier message
help-keys-toMessages =
    .keys = Shift ↑
    .text = Du champ vide aux messages
help-keys-message =
    .keys = ↑ / ↓
    .text = D’un message à l’autre
help-keys-buttons =
    .keys = ← / →
    .text = Parcourir les boutons du message sélectionné
help-keys-actions =
    .keys = R, T, E, L
    .text = Réagir, ouvrir le fil, modifier, copier le lien
help-keys-moreActions =
    .keys = Q, F, C
    .text = Citer, transférer, copier le texte
help-keys-markUnread =
    .keys = U
    .text = Marquer le message sélectionné comme non lu
help-keys-delete =
    .keys = Delete
    .text = Supprimer le message sélectionné
help-keys-cancel =
    .keys = Esc
    .text = Annuler la modification, fermer le panneau ou revenir aux plus récents
help-keys-complete =
    .keys = @  #  :
    .text = Compléter un nom, un canal ou un émoji, avec Tab
help-keys-shortcuts =
    .keys = mod /
    .text = Afficher ces raccourcis

settings-title = Paramètres
settings-language = Langue
settings-currentPassword = Mot de passe actuel
settings-needsPassword = Saisissez votre mot de passe actuel pour confirmer.
settings-wrongPassword = Ce n’est pas votre mot de passe actuel. Rien n’a été modifié.
settings-notLoggedOut = Vos sessions restent ouvertes partout.
settings-passwordHint = Vos autres appareils devront se reconnecter.
settings-newPassword = Nouveau mot de passe
settings-passwordChanged = Mot de passe modifié.
settings-logout = Se déconnecter
settings-unsent =
    { $n ->
        [one] { $n } message, brouillon ou action n’a pas encore été envoyé et sera perdu.
       *[other] { $n } messages, brouillons ou actions n’ont pas encore été envoyés et seront perdus.
    }
settings-logoutTitle = Se déconnecter quand même ?

upgrade-title = La mise à niveau n’est pas terminée
upgrade-rollBack = Le chat fonctionne, mais les nouvelles fonctions sont désactivées. Vous pouvez encore revenir à la version juste avant celle-ci sans perdre de message. Seule une sauvegarde permet de revenir à une version plus ancienne.
upgrade-finish = Pour terminer, exécutez
upgrade-chart = , ou, sur Kubernetes, définissez la valeur de chart
upgrade-final = Vous ne pourrez alors plus revenir en arrière.

splash-noScript = Papo a besoin de JavaScript.
splash-late = Papo n’est pas encore chargé. Si cela dure, rechargez la page. Le réseau, un proxy ou une extension bloque peut-être ses fichiers, ou le navigateur est trop ancien.
splash-failed = Un fichier de Papo n’a pas pu être chargé. Le réseau, un proxy ou une extension le bloque peut-être. Papo va réessayer.
splash-old = Ce navigateur est trop ancien. Papo nécessite Safari 16.4, Firefox 128, Chrome 111 ou une version ultérieure.

push-test = Ceci est un test. Les notifications push arrivent sur cet appareil.
push-signIn = Connectez-vous pour lire un nouveau message.
push-forwarded = Transféré

email-greeting = Bonjour { $name },
email-namelessGreeting = Bonjour,
email-openChat = Ouvrir le chat
email-list = { $others } et { $last }
email-moment = { $day }/{ $month }/{ $year } à { $time } UTC
email-invitation-subject = Invitation à rejoindre le chat
email-invitation-by = { $by } vous invite à rejoindre le chat { $team }.
email-invitation-text = Vous avez une invitation à rejoindre le chat { $team }.
email-invitation-join = Pour le rejoindre, choisissez un nom et un mot de passe.
email-invitation-claim = Votre compte « { $user } » est prêt. Il ne vous reste qu’à choisir un mot de passe.
email-invitation-accept = Accepter l’invitation
email-invitation-until = L’invitation est valable jusqu’au { $until }.
email-invitation-keep = Ne transférez pas cet e-mail : quiconque a le lien peut rejoindre le chat à votre place.
email-invitation-signOn = Connectez-vous avec le compte de votre organisation.
email-reset-subject = Choisissez un nouveau mot de passe
email-reset-text = Quelqu’un a demandé un nouveau mot de passe pour votre compte « { $user } » dans le chat { $team }.
email-reset-choose = Choisir un nouveau mot de passe
email-reset-note = Le lien est valable une fois, pendant { $minutes } minutes. Si vous ne l’avez pas demandé, ignorez cet e-mail : votre mot de passe ne change pas.
email-confirmation-subject = Confirmez votre adresse e-mail
email-confirmation-text = Le compte « { $user } » du chat { $team } souhaite utiliser cette adresse e-mail.
email-confirmation-confirm = Confirmer l’adresse
email-confirmation-note = Si ce compte n’est pas le vôtre, ignorez cet e-mail.
email-unread-subject = Vous avez des messages non lus
email-unread-text = Voici ce qui vous attend dans le chat { $team }.
email-unread-mentions =
    { $count ->
        [one] { $count } mention dans #{ $channel }, de { $authors }
       *[other] { $count } mentions dans #{ $channel }, de { $authors }
    }
email-unread-private =
    { $count ->
        [one] { $count } message privé de { $authors }
       *[other] { $count } messages privés de { $authors }
    }
email-unread-more =
    { $count ->
        [one] Il y a { $count } autre conversation.
       *[other] Il y a { $count } autres conversations.
    }
email-unread-note = Vous ne recevrez pas d’autre e-mail de ce type avant votre retour dans le chat.
email-unread-stop = Ne plus recevoir ces e-mails
email-alert-subject = L’accès à votre compte a changé
email-alert-text = Votre compte « { $user } » du chat { $team } a été modifié le { $time }.
email-alert-addressReplaced = Cette adresse e-mail a été remplacée par une autre.
email-alert-addressRemoved = Cette adresse e-mail a été retirée.
email-alert-passwordSet = Un nouveau mot de passe a été défini.
email-alert-passwordRemoved = Le mot de passe a été supprimé.
email-alert-factorOn = Le second facteur a été activé.
email-alert-factorOff = Le second facteur a été désactivé.
email-alert-loginConnected = Un identifiant d’authentification unique a été associé.
email-alert-loginDisconnected = L’identifiant d’authentification unique a été dissocié.
email-alert-advice = Si vous n’avez ni fait ni demandé cela, quelqu’un d’autre a peut-être accès à votre compte. Demandez tout de suite à un administrateur de fermer toutes vos sessions.
email-test-subject = E-mail de test
email-test-text = Le chat { $team } peut envoyer des e-mails.
email-test-note = Si le lien n’ouvre pas le chat, demandez à son opérateur de corriger PAPO_PAGE_URL.
