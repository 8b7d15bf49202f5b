### Papo en español. Un modelo de lenguaje tradujo estos textos, y ninguna persona los ha revisado. Los comentarios están en en.ftl.

language-name = Español

others = { $n } más
quoted = «{ $text }»
close = Cerrar
cancel = Cancelar
save = Guardar
retry = Reintentar
loading = Cargando…
online = En línea
linkNotFound = Ese mensaje se eliminó o está en una conversación que no puedes ver.
missed =
    { $n ->
        [one] 1 mensaje nuevo mientras no estabas
       *[other] { $n } mensajes nuevos mientras no estabas
    }
restored = El chat se restauró desde una copia de seguridad. Pueden faltar los últimos mensajes.
rateLimited =
    { $seconds ->
        [0] Demasiados intentos. Espera un momento y vuelve a intentarlo.
        [one] Demasiados intentos. Espera 1 segundo y vuelve a intentarlo.
       *[other] Demasiados intentos. Espera { $seconds } segundos y vuelve a intentarlo.
    }
badRequest = El chat no acepta eso. Revisa lo que escribiste.

team-deletedAccount = (cuenta eliminada)
team-muted = Silenciada
team-joined =
    { $names ->
        [one] { LIST($names) } se unió
       *[other] { LIST($names) } se unieron
    }
team-home-greeting = Te damos la bienvenida, { $name }
team-home-join = Únete a un canal o escribe a alguien del equipo.
team-home-channelStep =
    .title = Crea el primer canal
    .text = Quien llegue después puede empezar ahí.
team-home-invitationStep =
    .title = Invita a tu equipo
    .text = Basta un enlace para todo el mundo.
team-home-firstChannel = general
team-home-channels = Canales de este chat
team-home-people = Quién está aquí
team-profile-title = Perfil
team-profile-displayName = Nombre visible
team-profile-hint = Los demás lo ven en lugar de «{ $user }», que sigue siendo tu nombre para iniciar sesión.
team-profile-rules = Un nombre visible tiene 64 letras como máximo y no lleva dos puntos.
team-profile-saved = Guardado. Los demás te ven como «{ $name }».
team-profile-offer = Los demás te ven como «{ $user }».
team-profile-choose = Elegir un nombre visible
team-profile-decline = Mantener este nombre
team-channels-title = Todos los canales
team-channels-none = Aún no hay ningún canal.
team-channels-empty =
    .title = Aún no hay canales
    .text = Crea uno para cada proyecto o tema.
team-channels-noneHere = Ese canal no existe.
team-channels-needsName = Ponle un nombre al canal.
team-channels-join = Unirse
team-channels-joinNamed = Unirse a #{ $name }
team-channels-default = Canal predeterminado
team-channels-defaultHint = Los nuevos miembros se unen automáticamente.
team-announcements-title = Anuncios
team-announcements-explain = En un canal de anuncios, solo algunas personas publican, fijan mensajes y cambian el tema. Todos pueden reaccionar y responder en hilos.
team-announcements-only = Solo para anuncios
team-announcements-onlyHint = Siempre pueden publicar quienes gestionan el canal, y también sus webhooks.
team-announcements-posters = Quién más puede publicar
team-announcements-note = Este canal es para anuncios. Todos pueden reaccionar y responder en hilos.
team-announcements-who = Aquí solo publican { LIST($names, "quienes gestionan el canal") }.
team-announcements-restricted = { $name } eligió quién puede publicar anuncios aquí
team-announcements-opened = { $name } permitió que todos publiquen aquí
team-abandoned-title = Canales privados y grupos abandonados
team-abandoned-hint = No queda ninguna persona activa en ellos. No puedes leerlos, pero sí eliminarlos.
team-abandoned-deleteNamed = Eliminar #{ $name }
team-abandoned-deleteText = Sus mensajes y archivos se borran, también para los miembros que reactives. No se puede deshacer.
team-people-title = Todas las personas
team-people-none = Esa cuenta no existe.
team-people-admin = administrador
team-people-adminMark = Admin
team-people-removed = cuenta desactivada
team-people-manage = Gestionar la cuenta de { $name }
team-manage-appoint = Nombrar administrador
team-manage-appointTitle = ¿Nombrar administrador a { $name }?
team-manage-appointText = Los administradores invitan y desactivan a personas, restablecen contraseñas, eliminan cuentas y nombran a otros administradores.
team-manage-appointed = { $name } ya tiene el rol de administrador.
team-manage-dismiss = Quitar el rol de administrador
team-manage-dismissTitle = ¿Quitar a { $name } el rol de administrador?
team-manage-dismissText = La cuenta se conserva. Los enlaces de invitación que creó dejan de funcionar.
team-manage-dismissSelf = No podrás devolverte el rol. Los enlaces de invitación que creaste dejan de funcionar.
team-manage-dismissed = { $name } ya no tiene el rol de administrador.
team-manage-byOperator = El operador de los servidores nombró a este administrador, y no puedes quitarle el rol.
team-manage-dismissFirst = Para eliminar la cuenta de un administrador o restablecer su contraseña, quítale antes el rol.
team-manage-editProfile = Editar perfil
team-manage-reset = Enlace para una nueva contraseña
team-manage-review = Revisar accesos recientes
team-manage-endSessions = Cerrar todas las sesiones
team-manage-resetFactor = Restablecer el segundo factor
team-manage-readmit = Reactivar
team-manage-mailInvitation = Invitar por correo
team-manage-claim = Enlace para el primer acceso
team-manage-makeGuest = Convertir en invitado
team-manage-guestUntil = Cambiar la fecha de fin
team-manage-makeMember = Convertir en miembro
team-manage-email = Cambiar la dirección de correo
team-manage-link = Enlace personal
team-manage-linkText = Envía este enlace solo a { $name }. Quien lo abra elige una nueva contraseña para la cuenta, lo que cierra sus sesiones y revoca sus tokens. Funciona una vez, en un plazo de 7 días.
team-manage-remove = Desactivar
team-manage-cleanUp = Limpiar tras un envío masivo
team-manage-deleteMessages = Eliminar todos los mensajes
team-manage-delete = Eliminar la cuenta
team-manage-deleteTitle = ¿Eliminar la cuenta de { $name }?
team-manage-deleteText = El nombre se borra y cualquiera podrá usarlo. Los mensajes que no se eliminen antes se conservan, sin nombre. No se puede deshacer.
team-manage-deleted = Se eliminó la cuenta de { $name }.
team-invite-title = Invitar a personas
team-invite-linkTitle = Invitar con un enlace
team-invite-linkHint = Cualquiera que lo abra puede crear una cuenta.
team-invite-namedTitle = Invitar a una persona por su nombre
team-invite-namedHint = El enlace solo crea una cuenta con este nombre. Funciona una vez, en un plazo de 7 días.
team-invite-hasAccount = { $name } ya tiene una cuenta. Para una nueva contraseña, ve a Personas, en Administración.
team-invite-uses = Para cuántas personas
team-invite-unlimited = Sin límite
team-invite-expiry = Validez
team-invite-lifetime =
    { $days ->
        [one] 1 día
       *[other]
            { IF($days) ->
                [yes] { $days } días
               *[no] Sin límite de tiempo
            }
    }
team-invite-create = Crear enlace
team-invite-linkBy = Enlace de { $name }
team-invite-open = Enlaces activos
team-invite-none = No hay enlaces activos.
team-invite-used =
    { IF($uses) ->
        [yes] Usos: { $used } de { $uses }
       *[no]
            { $used ->
                [0] Aún sin usar
                [one] Usado una vez
               *[other] Usado { $used } veces
            }
    }
team-invite-until = hasta el { $time }
team-invite-forever = no caduca
team-invite-revoke = Revocar
team-invite-revokeTitle = ¿Revocar este enlace?
team-invite-revokeText = Nadie más podrá crear una cuenta con él. Quienes ya tienen una la conservan.
team-invite-closed = El registro está cerrado en este chat, así que solo su operador puede crear invitaciones, con «papo invite».
team-invite-addressTitle = Envía esta dirección a tu equipo
team-invite-addressHint = Cualquiera que pueda abrirla puede crear una cuenta.
team-invite-address = Dirección del chat
team-invite-onlyAdmins = Solo los administradores pueden invitar a este chat
team-invite-ask = Pide un enlace a { LIST($names, type: "disjunction") }.
team-copy-action = Copiar
team-copy-done = Copiado.
team-copy-failed = El navegador no permite que la página copie. El texto está seleccionado: cópialo tú.
team-ended-removed =
    { IF($by) ->
        [yes] { $by } te quitó de { $place }.
       *[no] Te quitaron de { $place }.
    }
team-ended-archived = { $by } archivó { $place }.
team-ended-deleted = Se eliminó { $place }.
team-ended-unknown = Ya no estás en { $place }: te quitaron, saliste desde otro dispositivo o se eliminó.
team-ended-account = La cuenta de esta persona se eliminó, así que ya no puedes escribirle.
team-ended-unseen = Ya no compartes ningún canal con { $name }, así que no puedes escribirle.
team-ended-expelled = La cuenta de { $name } está desactivada y no recibe mensajes.

tokens-title = Tokens y bots
tokens-mark = Bot
tokens-botOf = Bot de { $owner }
tokens-badName = Ese nombre no sirve. Usa 64 letras como máximo, sin dos puntos ni caracteres invisibles.
tokens-lost = Se creó, pero su secreto se perdió por el camino. Revócalo y crea otro.
tokens-created =
    { IF($maker) ->
        [yes] creado el { $time } por { $maker }
       *[no] creado el { $time }
    }
tokens-revoke = Revocar
tokens-revokeNamed = Revocar { $name }
tokens-revokeTitle = ¿Revocar «{ $name }»?
tokens-revokeText = Todo lo que use este secreto deja de funcionar de inmediato. Los mensajes se conservan. No se puede deshacer.
tokens-command = Pruébalo con curl
tokens-hello = ¡Hola!
tokens-done = Listo
tokens-paused = En pausa hasta el próximo inicio de sesión único
tokens-ending-willEnd = También se revocan estos tokens a tu nombre. Los de los bots siguen funcionando.
tokens-ending-keep = Conservar estos tokens
tokens-ending-keepHint = Consérvalos solo si los creaste todos tú y nadie más los tiene.
tokens-ending-title = Tus tokens se revocaron
tokens-ending-haveEnded = Estos tokens dejaron de valer junto con tu contraseña anterior. Crea otros para los programas que aún uses.
tokens-token-title = Tus tokens
tokens-token-hint = Un token actúa en tu nombre hasta que lo revoques, cambies de contraseña o cierres todas tus sesiones.
tokens-token-name = Nombre del nuevo token
tokens-token-example = portátil
tokens-token-create = Crear token
tokens-token-needsPassword = Solo las cuentas con contraseña o inicio de sesión único pueden tener tokens.
tokens-token-shownTitle = Nuevo token de { $user }
tokens-token-once = Cópialo ahora: no se volverá a mostrar. Quien tenga el token puede leer y escribir con esta cuenta.
tokens-token-label = Token
tokens-token-terminal = El comando te envía un mensaje privado. En una terminal, inicia el programa cliente y pega el token en lugar del nombre. Los scripts lo pasan en PAPO_TOKEN.
tokens-bot-title = Bots
tokens-bot-hint = Un bot es una cuenta para un programa. Al principio no está en ningún canal.
tokens-bot-onlyAdmins = Solo los administradores pueden crear bots.
tokens-bot-none = Aún no hay bots.
tokens-bot-name = Nombre del nuevo bot
tokens-bot-create = Crear bot
tokens-bot-tokens =
    { $n ->
        [0] sin tokens
        [one] 1 token
       *[other] { $n } tokens
    }
tokens-bot-showAll = Mostrar los { $n } bots
tokens-bot-firstToken = primer token
tokens-bot-delete = Eliminar el bot
tokens-bot-deleteTitle = ¿Eliminar el bot { $name }?
tokens-bot-deleteText = Sus tokens dejan de funcionar y su nombre queda libre. Los mensajes que no se eliminen antes se conservan, sin nombre. No se puede deshacer.
tokens-hook-title = Webhooks
tokens-hook-name = Nombre del nuevo webhook
tokens-hook-hint = Una dirección con la que Alertmanager, Grafana, GitLab y otros publican aquí, con este nombre.
tokens-hook-create = Crear webhook
tokens-hook-taken = Ese nombre ya está en uso. Elige otro.
tokens-hook-shownTitle = Nuevo webhook { $name }
tokens-hook-once = Cópiala ahora: la dirección no se volverá a mostrar. Quien la tenga puede publicar en este canal.
tokens-hook-label = Dirección
tokens-hook-usage = Usa la dirección en un programa que pida un webhook de Slack o Mattermost.
tokens-factor-title = Autenticación de dos factores
tokens-factor-needsPassword = Protege las contraseñas, y tu cuenta no tiene. Con el inicio de sesión único, tu proveedor es quien pide el segundo factor.
tokens-factor-isOn = Está activada. Códigos de recuperación restantes: { $left }. Para obtener otros o cambiar de teléfono, desactívala y vuelve a activarla.
tokens-factor-setUp = Configurar
tokens-factor-scan = Escanea esto con una app de autenticación. Si la app está en este dispositivo, toca la imagen.
tokens-factor-qr = Código QR para tu app de autenticación
tokens-factor-secret = O escribe esta clave en la app
tokens-factor-firstCode = Código de la app
tokens-factor-enable = Activar
tokens-factor-enabled = Está activada, y se cerró la sesión en tus otros dispositivos.
tokens-factor-lost = Está activada, pero tus códigos de recuperación se perdieron por el camino. Recarga la página, desactívala en los ajustes y vuelve a activarla.
tokens-factor-recovery = Códigos de recuperación
tokens-factor-keep = Guarda estos códigos en un lugar seguro: no se volverán a mostrar. Si pierdes el teléfono, cada uno sirve una vez en lugar de la app.
tokens-factor-download = Descargar los códigos
tokens-factor-fileName = papo-codigos-de-recuperacion.txt
tokens-factor-fileTitle = Códigos de recuperación de { $user } para Papo en { $host }. Cada uno sirve una vez.
tokens-factor-kept = Ya los guardé
tokens-factor-disable = Desactivar
tokens-factor-disableTitle = ¿Desactivar la autenticación de dos factores?
tokens-factor-code = Código de verificación
tokens-factor-codeHint = Los 6 dígitos de tu app de autenticación.
tokens-factor-useRecovery = Usar un código de recuperación
tokens-factor-recoveryHint = Escribe uno de tus códigos de recuperación. Si no tienes ninguno, pide a un administrador o al operador del chat que restablezca tu segundo factor.
tokens-factor-confirmTitle = Confirma que eres tú
tokens-factor-confirm = Confirmar
tokens-factor-cancelled = Eso requiere un código, así que no se hizo.
tokens-factor-require = Exigirla a todos
tokens-factor-requireHint = En todos los inicios de sesión con contraseña. Los tokens siguen funcionando.
tokens-factor-requireTitle = ¿Exigir la autenticación de dos factores?
tokens-factor-requireText = Quienes inician sesión con contraseña tendrán que configurarla para volver a leer o escribir, incluso si están ahora en el chat.
tokens-factor-requireAction = Exigirla
tokens-factor-ownFirst = Configúrala primero en tu cuenta.
tokens-factor-requiredOf = Este chat la exige. Configúrala para continuar como { $user }.
tokens-leak-title = ¿Enviar un secreto?
tokens-leak-text = Este texto contiene un token o la dirección de un webhook. Quien lo lea podrá usarlo hasta que se revoque.
tokens-leak-action = Enviar de todos modos

errors-code_required = Escribe el código de tu app de autenticación o un código de recuperación.
errors-wrong_code = Ese código es incorrecto. Vuelve a intentarlo y revisa la hora de tu teléfono.
errors-code_used = Ese código ya se usó. Espera al siguiente.
errors-too_many_codes = Demasiados códigos incorrectos. Espera un minuto y vuelve a intentarlo. Cada nuevo error duplica la espera, hasta una hora.
errors-second_factor_required = Este chat exige la autenticación de dos factores. Configúrala primero.
errors-read_only_token = Este token es de solo lectura.
errors-not_a_bot = Esa cuenta no es un bot.
errors-built_in_command = Papo ya usa un comando con este nombre.
errors-command_taken = Otro bot tiene un comando con este nombre.
errors-too_many_commands = El chat ya tiene 1000 comandos. Quita uno primero.
errors-no_such_command = Ese comando se quitó o su bot está desactivado.
errors-no_such_control = El mensaje ya no tiene este botón u opción.
errors-ambiguous_control = El bot dio el mismo id a varios botones. Avisa a su propietario.
errors-bot_gone = El bot está desactivado o no está en esta conversación.
errors-too_many_interactions = Hay demasiados comandos y clics esperando a los bots. Vuelve a intentarlo en dos minutos.
errors-no_such_handle = Ya ningún canal tiene este alias.
errors-handle_taken = Ese nombre ya está en uso. Elige otra palabra.
errors-too_many_handles = El chat ya tiene 1000 alias. Quita uno primero.
errors-no_such_group = No hay ningún grupo de usuarios con ese nombre. Revisa su nombre y su origen.
errors-group_exists = Ya existe un grupo de usuarios con ese nombre.
errors-too_many_groups = Un canal puede vincularse a 20 grupos de usuarios, y el chat puede tener 10 000. Quita uno primero.
errors-mail_off = Este chat no envía correos. Consulta a un administrador.
errors-no_address = Esta cuenta no tiene una dirección de correo confirmada.
errors-too_many_mails = Se pidieron demasiados correos. Vuelve a intentarlo en una hora.
errors-bad_mail_link = Este enlace caducó, ya se usó o es de otra cuenta.
errors-address_taken = Otra cuenta ya tiene esta dirección de correo.
errors-no_free_place = A este enlace no le quedan usos: se agotaron o están reservados para personas invitadas por correo.
errors-account_in_use = Esta cuenta ya está en uso y no necesita invitación.
errors-no_such_view = El formulario ya no está abierto.
errors-view_changed = El bot acaba de cambiar lo que muestra. Revísalo y vuelve a intentarlo.
errors-submission_waits = El formulario ya se envió y está esperando al bot.
errors-invalid_values = Uno de los valores no está permitido. Revísalos y vuelve a intentarlo.
errors-bot_cannot_read = El bot no tiene permiso para leer esta conversación.
errors-time_has_passed = Esa hora ya pasó. Elige una futura.
errors-too_many_scheduled = Ya tienes 1000 mensajes programados. Retira uno primero.
errors-cannot_repeat = Un mensaje con archivos o en varias partes no puede repetirse.
errors-notify_anyway_forbidden = Esta persona no permite que le notifiquen mientras tiene las notificaciones silenciadas.
errors-notified_anyway_today = Ya usaste «Notificar de todos modos» con esta persona en las últimas 24 horas.
errors-no_subscription = Ninguno de tus dispositivos recibe notificaciones con Papo cerrado. Actívalas primero en alguno.
errors-query_too_long = Una búsqueda admite 64 palabras, 40 filtros y 8 KiB. En chino, japonés, coreano y tailandés, cada carácter cuenta como una palabra. Acórtala.
errors-weak_password = Esa contraseña es muy fácil de adivinar. Usa al menos 8 caracteres y evita tu nombre, las contraseñas comunes y las series como 12345678.
errors-passwords_off = Las contraseñas están desactivadas en este chat. Se entra con el inicio de sesión único, y solo el operador del chat puede invitar a alguien sin él.
errors-no_sign_on = Conecta primero tu cuenta al inicio de sesión único, o no podrías volver a entrar.
errors-account_deactivated = Esa cuenta está desactivada. Si esta persona puede volver, reactívala primero.
errors-not_a_person = Este nombre es de un bot, de un webhook o del alias de un canal. Una persona necesita una invitación con otro nombre.
errors-address_suspended = Esta dirección está suspendida porque pudo haberla puesto un intruso. Reemplázala o bórrala. Si es correcta, un administrador puede rehabilitarla al revisar la cuenta recuperada.
errors-login_suspended = Este inicio de sesión está suspendido porque pudo haberlo conectado un intruso. Si es correcto, un administrador puede rehabilitarlo al revisar la cuenta recuperada.
errors-no_such_device = Ese dispositivo ya no está en la lista.
errors-no_such_login = Ese inicio de sesión ya no está pendiente. Pide a la persona que vuelva a iniciar sesión.
errors-setup_ended = Este chat ya tiene administrador, así que el enlace de configuración ya no funciona.
errors-channel_replaced = El canal que viste ya no existe, y ahora otro tiene su nombre.
errors-user_replaced = La cuenta que viste ya no existe, y ahora otra tiene su nombre.
errors-made_public = El canal era privado cuando escribiste esto, y ahora es público.
errors-history_changed = El chat se restauró, así que puede que esta ya no sea la conversación que viste.
errors-text_changed = El mensaje cambió desde que lo viste.
errors-gone_meanwhile = El mensaje se eliminó mientras tanto, o ya no tienes permiso para leerlo.
errors-target_restored = El chat se restauró desde una copia de seguridad, así que no se envió lo que habías hecho con un mensaje. Vuelve a hacerlo.
errors-lookalike = El chat se restauró desde una copia de seguridad y tiene un mensaje tuyo con este texto. Compruébalo antes de volver a enviarlo.
errors-too_late = Lo que retiraste ya había llegado y no se puede deshacer.
errors-unchecked = Lo que retiraste no se vuelve a enviar, pero puede que ya hubiera llegado. Compruébalo.
errors-cancelled = Se canceló antes de enviarse.
errors-withdrawn = El chat no respondió a tiempo, así que tu cambio no se hizo. Vuelve a intentarlo.
errors-unconfirmed = No se sabe si tu cambio se hizo. Compruébalo antes de volver a intentarlo.
errors-disk_quota = Tus mensajes y archivos ocupan todo el espacio permitido a una cuenta. Elimina algunos mensajes largos o archivos.
errors-memory_quota = Ya creaste todo lo que se permite a una cuenta. Elimina los canales, bots, webhooks o archivos que ya no necesites.
errors-write_quota = Tu cuenta y sus programas han escrito demasiado últimamente. Cada hora se recupera algo de margen. Aún puedes leer y eliminar.
errors-share_quota = Tienes la mitad de todos los alias, comandos o emojis personalizados que admite el chat. Quita algunos primero.
errors-names_full = En el chat no caben más nombres. Un administrador puede eliminar canales o cuentas, o el operador puede añadir memoria.
errors-disk_full = El disco del chat está lleno, así que no se puede añadir nada. Aún se puede eliminar, y eso libera espacio. Avisa a un administrador.
errors-wrong_password = El nombre y la contraseña no coinciden. Revísalos y vuelve a intentarlo.
errors-user_exists = Alguien ya tiene ese nombre. Elige otro, o inicia sesión si es el tuyo.
errors-password_required = Elige una contraseña.
errors-invitation_required = Necesitas una invitación para crear una cuenta aquí. Pídesela a un administrador del chat.
errors-invitation_used = Esta invitación caducó, se agotó, se revocó o no se copió completa. Pide otra a un administrador del chat.
errors-invalid_session = Tu sesión terminó: caducó, se cambió la contraseña, la cerraste tú o un administrador, o se desactivó la cuenta. Vuelve a iniciar sesión.
errors-unavailable = El chat no respondió. Vuelve a intentarlo en unos segundos.
errors-not_ordered = El chat no cuenta ahora con la mayoría de sus servidores. No se guardó nada; vuelve a intentarlo en un rato.
errors-too_large = Es demasiado largo para enviarlo. Acórtalo o envíalo como archivo.
errors-channel_exists = Ese nombre no está disponible para un canal. Elige otro.
errors-no_such_channel = Ese canal no existe.
errors-no_such_user = No hay nadie con ese nombre. Revisa cómo se escribe.
errors-no_such_message = Ese mensaje no existe.
errors-archived = Este canal está archivado. Se puede leer, pero ya no cambia.
errors-too_many_names = Este canal ya ha tenido 20 nombres. Elige uno de ellos.
errors-too_many_reactions = Este mensaje no admite más reacciones.
errors-not_a_member = Únete primero al canal.
errors-not_closable = Solo se pueden cerrar las conversaciones privadas. Un canal puedes silenciarlo o salir de él.
errors-emoji_exists = Ya hay un emoji con ese nombre. Elige otro nombre.
errors-no_such_emoji = Este chat no tiene ese emoji.
errors-too_many_emoji = El chat ya tiene 50 000 emojis personalizados. Quita uno primero.
errors-bad_emoji_picture = Un emoji animado puede tener hasta 1 MiB y 2048 píxeles de lado. Elige uno más pequeño.
errors-too_many_saved = Ya tienes 1000 mensajes guardados. Quita uno primero.
errors-too_many_sections = Ya tienes 50 secciones. Quita una primero.
errors-no_such_section = Esa sección se quitó.
errors-too_many_arranged = Como máximo, 1000 conversaciones pueden estar en favoritos, cerradas o en secciones. Saca una primero.
errors-upgrade_unfinished = Eso solo funcionará cuando termine la actualización del chat.
errors-restored = El chat se restauró desde una copia de seguridad. Si vuelves a intentarlo, el texto irá a la conversación, no al hilo.
errors-denied = No tienes permiso para eso. El propietario del canal o un administrador pueden ayudarte.
errors-removed = Te quitaron de este canal. Su propietario puede volver a añadirte.
errors-expired = Pasó más de un día. Puede que haya llegado: compruébalo antes de volver a enviarlo.
errors-last_admin = El chat necesita un administrador. Nombra primero a otro.
errors-last_in_channel = Eres el último miembro activo de este canal privado, así que no puedes salir. Elige «Eliminar canal» en sus ajustes, o añade antes a alguien.
errors-guest_out_of_reach = Un invitado solo puede hablar en privado con las personas con las que comparte un canal.
errors-announcements_only = Solo algunas personas publican en este canal. Puedes reaccionar y responder en hilos.
errors-still_deleting = Los mensajes de esta persona aún se están eliminando. Vuelve a intentarlo cuando ya no estén.
errors-end_in_the_past = Esa fecha de fin ya pasó. Elige una posterior.
errors-no_password = Ese nombre no tiene contraseña, así que no puede ser administrador.
errors-too_many_invitations = Ya hay 100 enlaces de invitación activos. Revoca uno primero.
errors-no_such_invitation = Ese enlace de invitación se agotó, caducó o se revocó.
errors-too_many_tokens = Una cuenta o un canal puede tener 50 tokens o webhooks como máximo. Revoca uno primero.
errors-no_such_token = Ese token o webhook ya se revocó.
errors-bad_endpoint = El chat no puede enviar notificaciones al servicio push de este navegador.
errors-offline = No se pudo conectar con el chat. Revisa tu conexión y vuelve a intentarlo.
errors-cookies_blocked = Este navegador no guarda la cookie del chat, así que no puedes mantener la sesión. Permite las cookies de este sitio e inicia sesión.
errors-foreign_origin = Un proxy delante del chat cambia el encabezado Host. El operador del chat debe hacer que pase sin cambios, con su puerto (docs/proxies.md).
errors-unknown_host = El chat no responde con este nombre sin HTTPS. Usa la dirección IP del servidor en lugar del nombre. O pide a su operador que permita esta dirección con --page-url, o que configure HTTPS, con --behind-proxy si lo proporciona un proxy.
errors-https_required = Este chat necesita HTTPS. Ábrelo con https://. Si ya lo hiciste, su proxy debe enviar X-Forwarded-Proto (docs/proxies.md).
errors-websocket_required = El chat responde, pero un proxy o un firewall bloquea su WebSocket. El operador del chat puede solucionarlo (docs/proxies.md).
errors-gateway_full = El chat ya no admite más páginas abiertas.
errors-too_many_pages = Hay demasiadas páginas de este chat abiertas en tu red. Prueba a cerrar una.
errors-intercepted = Respondió algo que no es el chat, como un proxy o la página de acceso de una red. Recarga la página.
errors-bug = Esta solicitud se topó con un error de Papo. Avisa al operador del chat.
errors-other = No funcionó. Vuelve a intentarlo.

blocks-optional = (opcional)
blocks-choose = Elegir
blocks-names-text = Texto
blocks-names-number = Número
blocks-names-email = Correo
blocks-names-url = Enlace
blocks-names-date = Fecha
blocks-names-time = Hora
blocks-names-datetime = Fecha y hora
blocks-picture = Imagen
blocks-decimalSign = ,
blocks-clear = Borrar la selección
blocks-done = Listo
blocks-search = Buscar
blocks-nothing = No se encontró nada.
blocks-most = Puedes elegir hasta { $n }.
blocks-left =
    { $n ->
        [one] Queda 1
       *[other] Quedan { $n }
    }
blocks-tooMany = { $n } de más
blocks-pressEnter = Pulsa Enter para enviar.
blocks-responds = { $bot } podrá publicar en esa conversación.
blocks-suggestions-short =
    { $least ->
        [one] Escribe para buscar.
       *[other] Escribe al menos { $least } caracteres.
    }
blocks-suggestions-waiting = Consultando a { $bot }…
blocks-suggestions-answered = { $bot } no encontró nada.
blocks-suggestions-failed = { $bot } no respondió. Escribe de nuevo para reintentar.
blocks-problems-missing = Completa este campo.
blocks-problems-short = Usa al menos { $limit } caracteres.
blocks-problems-long =
    { $limit ->
        [one] Usa 1 carácter como máximo.
       *[other] Usa { $limit } caracteres como máximo.
    }
blocks-problems-whole = Escribe un número entero.
blocks-problems-number = Escribe un número, como 1500 o 1,5.
blocks-problems-small = El mínimo es { $limit }.
blocks-problems-large = El máximo es { $limit }.
blocks-problems-email = Escribe una dirección de correo.
blocks-problems-url = Escribe un enlace que empiece por https:// o http://.

bots-onlyYou = Solo tú puedes ver esto
bots-dismiss = Descartar
bots-elsewhere =
    { IF($isInThread) ->
        [yes] { $bot } te muestra un mensaje solo a ti, en un hilo de la conversación { $place }.
       *[no] { $bot } te muestra un mensaje solo a ti, en la conversación { $place }.
    }
bots-more = Más opciones
bots-asks = El bot { $bot } pregunta:
bots-confirm = Confirmar
bots-press = tu clic
bots-unreachable = No se pudo conectar con el chat, así que { $word } no se envió. Los comandos nunca quedan en espera: inténtalo más tarde. Para enviarlo como texto, empieza con /say.
bots-states-sending = Enviando { $what } a { $bot }…
bots-states-unsure = El chat no ha confirmado { $what }, así que puede que { $bot } lo tenga o no. Papo lo comprobará en cuanto pueda y no volverá a enviarlo.
bots-states-waiting = Esperando a que { $bot } responda a { $what }…
bots-states-slow = { $bot } aún no ha respondido a { $what }. El bot tiene hasta dos minutos.
bots-states-expired = { $bot } no respondió a { $what } y ya no lo recibirá.
bots-states-unsent = { $bot } no recibió { $what } ni lo recibirá después. Puedes volver a intentarlo.
bots-states-refused = { $bot } no recibió { $what }.
bots-states-unknown = No se sabe si { $bot } recibió { $what }. Compruébalo antes de volver a intentarlo.
bots-setUp = Configurar un bot de Slack
bots-name = Nombre
bots-needsName = Ponle un nombre al bot.
bots-add = Añadir
bots-incomplete = El bot se creó sin lo siguiente:
bots-tokens = Tokens
bots-tokensHint = Cada nuevo token incluye las tres variables para un programa de Slack.
bots-variables-hint = Inicia el programa de Slack con estas variables:
bots-variables-copy = Copiar las variables
bots-variables-olderBolt = Un Bolt antiguo enviaría este token a Slack.
bots-variables-preload = Las versiones de Bolt anteriores a 1.31 (Python) o 5.2 (JavaScript), y las apps que crean su propio WebClient, ignoran SLACK_API_URL. Inícialas con el archivo precargado, como explican sus primeras líneas:
bots-variables-relay = Esta app recibe solicitudes HTTP. Ejecuta este comando junto a ella, con su puerto, sus variables y su SLACK_SIGNING_SECRET:
bots-variables-copyRelay = Copiar el comando
bots-status-title = Conexión
bots-status-connected = Conectado
bots-status-away = Sin conectar
bots-status-never = El bot aún no se ha conectado en Socket Mode.
bots-status-current = No hay eventos en espera.
bots-status-uncounted = Puede haber eventos en espera.
bots-status-behind =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [one] Hay al menos 1 evento en espera desde el { $since }.
               *[other] Hay al menos { $n } eventos en espera desde el { $since }.
            }
       *[no]
            { $n ->
                [one] Hay 1 evento en espera desde el { $since }.
               *[other] Hay { $n } eventos en espera desde el { $since }.
            }
    }
bots-status-skip = Omitir lo pendiente
bots-status-skipTitle = ¿Omitir lo pendiente de { $bot }?
bots-status-skipText = El bot no recibirá ninguno de los eventos, comandos y clics que lo esperan. No se puede deshacer.
bots-channels-title = Canales
bots-channels-hint = El bot solo escucha las conversaciones en las que está.
bots-channels-add = Añadir a un canal
bots-channels-remove = Quitar de #{ $channel }
bots-commands-title = Comandos
bots-commands-hint = Se pueden ejecutar en cualquier conversación.
bots-commands-name = Comando
bots-commands-description = Descripción
bots-commands-add = Añadir el comando
bots-commands-remove = Quitar /{ $name }
bots-commands-invalid = El nombre es una palabra de hasta 32 letras, dígitos, guiones o guiones bajos, y la descripción tiene hasta 200 caracteres.
bots-settings-title = Ajustes
bots-settings-events = Eventos
bots-settings-chooseEvents = Enviar solo los eventos elegidos
bots-settings-chooseEventsHint = Si no, el bot recibe todos los mensajes, menciones, reacciones y entradas de miembros de sus conversaciones.
bots-settings-options = Opciones
bots-settings-home = Mostrar una pestaña Inicio
bots-settings-homeHint = La app la completa para cada persona.
bots-settings-addresses = Permitir que el bot vea direcciones de correo
bots-settings-addressesHint = Quien tenga uno de sus tokens podrá leer las direcciones de todos. Solo los administradores pueden cambiar esto.
bots-settings-escape = Comandos que reciben personas y canales como ids
bots-settings-assistant = Asistente
bots-settings-isAssistant = Este bot es un asistente
bots-settings-assistantHint = Si recibe assistant_thread_started, cada mensaje privado que se le envía inicia un chat aparte.
bots-settings-description = Qué hace
bots-settings-promptTitle = Sugerencia
bots-settings-promptMessage = Mensaje que envía
bots-settings-addPrompt = Añadir la sugerencia
bots-settings-shortcuts = Atajos
bots-settings-shortcutsHint = Aparecen en los menús de cada persona.
bots-settings-shortcut = Atajo
bots-settings-callback = ID de callback
bots-settings-where = Dónde
bots-settings-global = En todas partes
bots-settings-onMessages = En los mensajes
bots-settings-addShortcut = Añadir el atajo
bots-settings-remove = Quitar { $name }
bots-chats-new = Nuevo chat
bots-chats-working = está trabajando…
bots-chats-prompts = Sugerencias del asistente
bots-manifest-title = Manifiesto de Slack (opcional)
bots-manifest-hint = Pégalo en JSON o YAML para tomar sus comandos y ajustes, y ver qué ignora Papo.
bots-manifest-tooLong = Un manifiesto puede tener hasta 32 KiB.
bots-manifest-unread = No se pudo leer el manifiesto. Corrígelo o vacía su campo.
bots-manifest-found = El manifiesto configura { $parts }.
bots-manifest-commands =
    { $n ->
        [0] 0 comandos
        [one] 1 comando
       *[other] { $n } comandos
    }
bots-manifest-events =
    { $n ->
        [0] 0 eventos
        [one] 1 evento
       *[other] { $n } eventos
    }
bots-manifest-shortcuts =
    { $n ->
        [one] 1 atajo
       *[other] { $n } atajos
    }
bots-manifest-home = una pestaña Inicio
bots-manifest-assistant = un asistente
bots-manifest-adopt = Aplicar el manifiesto
bots-manifest-adoptHint = Añade sus comandos y reemplaza los ajustes de abajo.
bots-manifest-adopted = Se aplicó el manifiesto.
bots-manifest-partlyAdopted = Se aplicó el manifiesto, salvo los comandos que se indican abajo.
bots-manifest-lacks = Papo ignora estas partes:
bots-manifest-whole = Papo no ignora ninguna parte.
bots-manifest-wantsAddresses = La app pide direcciones de correo. Solo las recibe si un administrador lo permite en Opciones.
bots-manifest-kinds-event = Algunos eventos
bots-manifest-kinds-shortcut = Atajos incompletos, repetidos o sobrantes
bots-manifest-kinds-app_home = Ajustes de las pestañas de la app
bots-manifest-kinds-assistant = Partes del asistente
bots-manifest-kinds-unfurl = Vistas previas de enlaces
bots-manifest-kinds-workflow = Flujos de trabajo y sus pasos
bots-manifest-kinds-user_token = Tokens que actúan en nombre de un usuario
bots-manifest-kinds-oauth = Instalación con OAuth
bots-manifest-kinds-scope = Los métodos de algunos permisos (scopes)
bots-manifest-kinds-appearance = Cómo presenta Slack la app
bots-manifest-kinds-other = Otros ajustes
bots-assistants-title = Asistentes
bots-assistants-hint = Un asistente puede buscar y leer mediante MCP, con un token de solo lectura. No escribe nada ni marca nada como leído.
bots-assistants-address = Dirección MCP
bots-assistants-name = Nombre del nuevo token de solo lectura
bots-assistants-mark = solo lectura
bots-assistants-shownTitle = Nuevo token de solo lectura
bots-assistants-once = Cópialo ahora: no se volverá a mostrar. Quien tenga el token puede leer lo mismo que tú, incluidas tus conversaciones privadas.
bots-assistants-usage = Dale a tu asistente la dirección, y el token como su «bearer token».

handles-title = Alias
handles-none = Un nombre como @ventas, que menciona a los miembros de este canal.
handles-calls = { $handle } menciona a los miembros de este canal.
handles-set = Definir
handles-change = Cambiar
handles-text = En cualquier conversación, notifica a los miembros de este canal que también estén en ella.
handles-hint = Una palabra, como ventas.
handles-removeHint = Déjalo vacío para quitar el alias.
handles-visible = Este canal es privado, pero todo el equipo ve su alias y puede usarlo. No ve el canal ni a sus miembros.
handles-invalid = Usa una palabra, como ventas. Las que mencionan a todos, como all y here, están reservadas.
handles-team = Los miembros de un canal privado
handles-members =
    { $n ->
        [one] 1 miembro
       *[other] { $n } miembros
    }
handles-callTitle = ¿Notificar a tantas personas?
handles-callText = Con { $handles }, este mensaje menciona hasta a { $n } personas.
handles-more = Hay más personas que no recibieron la notificación.
handles-outside = { $name } pertenece a { $handle }, pero no está en esta conversación y no recibió la notificación.
handles-onlyHere = { $handle } solo notifica a sus miembros que estén en esta conversación, y puede que no haya ninguno.
handles-namesake = { $handle } menciona a los miembros de un canal, no a la persona con ese nombre. Para mencionarla, escribe @ y elígela en la lista.
handles-scheduled-outside = { $name } no está en esta conversación, así que el mensaje programado no le notificará.
handles-scheduled-nobody = { $text } no notificará a nadie aquí. Aún puedes cambiar el mensaje programado.
handles-all-title = Alias
handles-all-hint = Ninguna persona ni bot puede llamarse igual que un alias. Libera el alias si alguien necesita ese nombre.
handles-all-hidden = Un canal privado
handles-all-setBy = definido por { $name }
handles-all-free = Liberar
handles-all-freeText = El canal pierde su alias y el nombre se puede volver a usar. El canal y sus mensajes se conservan.

userGroups-title = Grupos de usuarios
userGroups-hint = Sus integrantes son miembros de este canal.
userGroups-none = Un grupo vinculado mantiene a sus integrantes en este canal.
userGroups-sources-sso = Inicio de sesión único
userGroups-sources-scim = Directorio de la empresa
userGroups-sources-file = Archivo del equipo
userGroups-tieGroup = Vincular un grupo
userGroups-tieTitle = Vincular un grupo de usuarios
userGroups-search = Busca un grupo o escribe su nombre exacto
userGroups-nothing = No hay grupos que mostrar. Escribe el nombre exacto de uno.
userGroups-exactName = Usar el nombre «{ $group }»
userGroups-tieQuestion = ¿Vincular «{ $group }» a { $channel }?
userGroups-tieText-sso = Las personas están en el canal mientras estén en este grupo del inicio de sesión único. Los cambios se aplican la próxima vez que inicien sesión.
userGroups-tieText-scim = Las personas están en el canal mientras estén en este grupo del directorio de la empresa.
userGroups-tieText-file = Las personas están en el canal mientras estén en este grupo del archivo del equipo.
userGroups-entering =
    { $n ->
        [0] Ahora no entra nadie
        [one] Ahora entra 1 persona
       *[other] Ahora entran { $n } personas
    }
userGroups-opensHistory = Este canal es privado. Quien esté en el grupo, o entre en él después, podrá leer todo el historial del canal.
userGroups-adminsDecide = Los administradores pueden cambiar los grupos del directorio y, así, dejar entrar a cualquiera.
userGroups-tie = Vincular
userGroups-untie = Desvincular
userGroups-untieNamed = Desvincular { $group }
userGroups-untieQuestion = ¿Desvincular «{ $group }» de { $channel }?
userGroups-untieText = Salen quienes solo estaban por este grupo. A nadie se le prohíbe volver.
userGroups-leaving =
    { $n ->
        [0] No sale nadie
        [one] Sale 1 persona
       *[other] Salen { $n } personas
    }
userGroups-tied =
    { IF($group) ->
        [yes] { $from } vinculó el grupo de usuarios «{ $group }» al canal
       *[no] { $from } vinculó un grupo de usuarios al canal
    }
userGroups-untied =
    { IF($group) ->
        [yes] { $from } desvinculó el grupo de usuarios «{ $group }» del canal
       *[no] { $from } desvinculó un grupo de usuarios del canal
    }

teamFile-mark = archivo del equipo
teamFile-sets = Esto lo define el archivo del equipo. Su próxima ejecución deshace cualquier cambio.
teamFile-channel = El archivo del equipo gestiona este canal.
teamFile-members = El archivo del equipo aporta algunos de los miembros.
teamFile-bot = El archivo del equipo gestiona este bot. Su próxima ejecución deshace los cambios en lo que define.
teamFile-hook = El archivo del equipo gestiona este webhook. Su próxima ejecución deshace los cambios en lo que define.
teamFile-tiesAgain = El archivo del equipo vincula este grupo. Su próxima ejecución volverá a vincularlo.
teamFile-needsToken = Este token viene del archivo del equipo, que nunca reactiva uno revocado. Un operador tendrá que poner un nuevo token en el archivo.

profiles-title = Tu trabajo
profiles-fields-title = Cargo
profiles-fields-department = Departamento
profiles-fields-phone = Teléfono
profiles-whoSees = Los miembros del chat ven estos campos y pueden buscar por ellos. Los invitados no los ven.
profiles-saved = Guardado.
profiles-titleOf = Perfil de { $name }

names-takenBy-person = Una persona tiene ese nombre. Elige otro.
names-takenBy-deactivated_person = Una persona con la cuenta desactivada tiene ese nombre. Elige otro.
names-takenBy-invited_person = Ese nombre está reservado para una persona con invitación. Elige otro o revoca la invitación.
names-takenBy-bot = Un bot tiene ese nombre. Elige otro.
names-takenBy-webhook = Un webhook tiene ese nombre. Elige otro.
names-takenBy-revoked_webhook = Un webhook revocado tenía ese nombre, y sus mensajes lo conservan. Elige otro.
names-takenBy-handle = Ese nombre es el alias que menciona a los miembros de un canal. Elige otro.
names-takenBy-channel = Un canal tiene ese nombre. Elige otro.
names-takenBy-archived_channel = Un canal archivado tiene ese nombre. Elige otro.
names-takenBy-renamed_channel = Ese es un nombre anterior de un canal, y todavía lleva a él. Elige otro.
names-takenBy-group = Una conversación de grupo tiene ese nombre. Elige otro.
names-errors-name_empty = Escribe un nombre.
names-errors-name_too_long = Ese nombre es demasiado largo. Usa 64 letras como máximo.
names-errors-name_edge = Un nombre no puede empezar ni terminar con un espacio.
names-errors-name_whitespace = Usa un solo espacio entre las palabras de un nombre.
names-errors-name_control = Un nombre no puede tener tabulaciones, saltos de línea ni otros caracteres de control.
names-errors-name_invisible = Ese nombre tiene un carácter invisible o desconocido. Si lo pegaste, escríbelo a mano.
names-errors-name_colon = Un nombre no puede llevar dos puntos.
names-errors-name_reserved = Papo se reserva ese nombre. Elige otro.
names-errors-name_blank = Un nombre necesita al menos un carácter visible.

mail-title = Correo
mail-invalid = Esta dirección de correo no es válida. Debe ser como nombre@example.org, con una sola @ y sin espacios, comas ni puntos consecutivos.
mail-forgotten-hint = Recibirás un correo con un enlace para elegir otra. Tus mensajes se conservan.
mail-forgotten-account = Nombre o dirección de correo
mail-forgotten-send = Enviar el enlace
mail-forgotten-sent = Si esta cuenta está activa y tiene una dirección confirmada, va en camino un enlace válido por una hora. Las cuentas con inicio de sesión único no lo reciben. Si no llega nada, mira en la carpeta de spam o consulta a un administrador.
mail-forgotten-paste = Tengo un enlace de un administrador
mail-forgotten-expired = Este enlace ya no funciona
mail-forgotten-expiredHint = Un enlace funciona una vez, y durante una hora. Pide otro.
mail-forgotten-resetTitle = Elige una nueva contraseña
mail-forgotten-resetHint = Tus mensajes se conservan, y se cierra la sesión en tus otros dispositivos.
mail-links-toChat = Ir al chat
mail-links-confirmTitle = Confirma tu dirección de correo
mail-links-confirmHint = La dirección que recibió este enlace pasará a ser la de la cuenta { $name }.
mail-links-logInHint = Primero inicia sesión en la cuenta que pidió este enlace.
mail-links-confirm = Confirmar la dirección
mail-links-another = Iniciar sesión en otra cuenta
mail-links-confirmed = Tu dirección está confirmada
mail-links-notAdopted = Tu dirección de correo no se guardó. Puedes añadirla en los ajustes.
mail-links-stopTitle = ¿Dejar de recibir correos sobre mensajes no leídos?
mail-links-stopHint = Se aplica a la cuenta que recibió el correo, y no hace falta iniciar sesión.
mail-links-stop = No recibir estos correos
mail-links-stopped = Ya no recibirás estos correos
mail-links-stoppedHint = Puedes volver a activarlos en los ajustes, en Notificaciones.
mail-links-badStop = Este enlace no funciona. Desactiva los correos en los ajustes, en Notificaciones.
mail-own-add = Añadir una dirección
mail-own-change = Cambiar la dirección
mail-own-unconfirmed = Si esta dirección es tuya, confírmala para poder restablecer tu contraseña con ella. Si no, reemplázala.
mail-own-eraseText = No recibirás ningún correo, ni siquiera si olvidas la contraseña.
mail-own-requestText = Se envía un enlace a esta dirección para confirmar que es tuya. Después servirá para restablecer tu contraseña.
mail-own-requested = Revisa tu correo
mail-own-requestedText = Va un enlace en camino a { $email }. Tu dirección cambiará cuando la confirmes ahí.
mail-own-goesTo = Los correos se envían a { $email }.
mail-own-noAddress = Tu cuenta no tiene dirección, así que no recibes correos.
mail-own-askAdmin = Tu cuenta no tiene dirección. Un administrador puede añadir una.
mail-own-unread = Avisarme por correo de menciones y mensajes privados no leídos
mail-own-unreadHint = Recibes un correo, y ninguno más hasta que vuelvas al chat.
mail-admin-off = El correo está desactivado
mail-admin-offText = Con el correo, el chat envía invitaciones, enlaces para contraseñas olvidadas y un aviso de menciones no leídas.
mail-admin-turnOn = Para activarlo, un operador define `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` y `PAPO_PAGE_URL` en los servidores (docs/optional-services.md#mail). El ensayo de una restauración nunca envía correos.
mail-admin-on = El correo está activado
mail-admin-failing = Los correos no están saliendo
mail-admin-problem = El último intento falló: { $reason }
mail-admin-waiting =
    { $n ->
        [one] 1 correo en espera.
       *[other] { $n } correos en espera.
    }
mail-admin-lastSent = El último salió el { $when }.
mail-admin-test = Correo de prueba
mail-admin-testing = Enviando…
mail-admin-testTaken = El servidor de correo lo aceptó. Comprueba que llegue.
mail-admin-testFailed = El correo no se envió: { $reason }
mail-admin-testUnknown = No se conoce el resultado. Envía otro correo de prueba.
mail-admin-failures = Últimos errores
mail-invite-title = Invitar por correo
mail-invite-hint = Cada persona elige su nombre. El correo va en el idioma de esta página.
mail-invite-addresses = Direcciones
mail-invite-addressesHint = Sepáralas con comas, espacios o saltos de línea.
mail-invite-role = Invitación
mail-invite-members = Para miembros
mail-invite-guestLink = Para añadir invitados, crea primero un enlace para ellos
mail-invite-send = Enviar las invitaciones
mail-invite-stray = «{ $word }» no es una dirección de correo. No se envió nada.
mail-invite-queued =
    { $n ->
        [one] Se está enviando 1 invitación.
       *[other] Se están enviando { $n } invitaciones.
    }
mail-invite-delivery-waiting = Correo en espera
mail-invite-delivery-sent = Correo enviado
mail-invite-delivery-refused = Correo rechazado
mail-invite-again = Volver a enviar
mail-invite-revokeText = Los enlaces de todas las invitaciones enviadas por correo a esta persona dejan de funcionar.
mail-invite-unknownAddress = Dirección desconocida
mail-invite-deactivated = Esta dirección es de una cuenta desactivada. Puedes reactivarla en Personas.
mail-invite-hasAccount = La dirección de esta invitación ya tiene una cuenta. Inicia sesión en ella o consulta a un administrador.
mail-invite-oneTitle = ¿Invitar a { $name }?
mail-invite-oneText = El correo se envía a { $email }. Quien lo lea obtiene esta cuenta y sus mensajes.
mail-invite-imported = Personas que aún no han iniciado sesión
mail-invite-importedHint = Estas cuentas vienen de una importación o de un directorio, y no tienen una invitación por correo activa, o el correo fue rechazado.
mail-invite-all =
    { $n ->
        [one] Invitar a 1 persona
       *[other] Invitar a { $n } personas
    }
mail-invite-allText = Cada una recibe un correo que lleva a su cuenta y a sus mensajes. Los correos no se pueden retirar.
mail-invite-withoutAddress =
    { $n ->
        [one] 1 cuenta no tiene dirección. Puedes añadirla en Personas.
       *[other] { $n } cuentas no tienen dirección. Puedes añadirlas en Personas.
    }

polls-create = Crear una encuesta
polls-question = Pregunta
polls-options = Opciones, una por línea
polls-hint = Todos ven quién votó y pueden elegir varias opciones.
polls-needsQuestion = Una encuesta necesita una pregunta.
polls-needsOptions = Una encuesta tiene de 2 a 10 opciones.
polls-stray = «{ $words }» está fuera de las comillas. Aquí las encuestas nunca son anónimas ni tienen límite de votos.
polls-votes =
    { $n ->
        [one] 1 voto
       *[other] { $n } votos
    }
polls-voted =
    { $n ->
        [one] 1 persona ha votado
       *[other] { $n } personas han votado
    }
polls-noVotes = Aún no hay votos. Todos ven quién vota.
polls-repeated = «{ $option }» aparece dos veces. Cada opción debe ser distinta.
polls-endTitle = ¿Convertir la encuesta en texto normal?
polls-endText = Una encuesta lleva 📊 y su pregunta en la primera línea, y luego de 2 a 10 líneas que empiezan cada una con un número distinto, como 1️⃣.
polls-questionTitle = ¿Cambiar una pregunta que tiene votos?
polls-questionText = Los votos se conservan, así que parecerán respuestas a la nueva pregunta. Para preguntar otra cosa, crea otra encuesta.
polls-editTitle = ¿Cambiar opciones que tienen votos?
polls-votesLost = Los votos de «{ $option }» dejarán de contar.
polls-votesMoved = Los votos de «{ $from }» contarán para «{ $to }».
polls-votesInherited = Los votos de una opción que se quitó contarán para «{ $option }».

forms-back = Atrás
forms-sendAgain = Volver a enviar
forms-unanswered = { $bot } no respondió, pero puede que haya recibido este formulario. Compruébalo antes de volver a enviarlo.
forms-unexplained = { $bot } recibió este formulario, pero no lo aceptó. Vuelve a enviarlo para ver por qué.
forms-says = { $bot } dice: { $error }
forms-problem =
    { $problem ->
        [view_too_large] Papo no puede mostrar lo que envió { $bot } porque es demasiado grande. Avisa al propietario del bot.
        [invalid_view] Papo no puede mostrar lo que envió { $bot } porque no es válido. Avisa al propietario del bot.
        [file_input] Papo no puede mostrar lo que envió { $bot } porque tiene un campo para archivos. Avisa al propietario del bot.
        [rich_text_input] Papo no puede mostrar lo que envió { $bot } porque tiene un campo de texto con formato. Avisa al propietario del bot.
        [dialog] Papo no puede mostrar lo que envió { $bot } porque es uno de los diálogos antiguos de Slack. Avisa al propietario del bot.
       *[other] Papo no puede mostrar lo que envió { $bot } porque necesita { $problem }. Avisa al propietario del bot.
    }
forms-ended =
    { IF($wasSent) ->
        [yes] El formulario «{ $title }» ya no está abierto. Es probable que el bot lo haya aceptado al final.
       *[no] El formulario «{ $title }» ya no está abierto.
    }
forms-aside = No has terminado «{ $title }» para { $bot }.
forms-asideSent = «{ $title }» espera la respuesta de { $bot }.
forms-resume = Continuar
forms-keep = Conservar
forms-discard = Descartar
forms-discardTitle = ¿Descartar este formulario?
forms-discardText = Se perderá lo que escribiste.
forms-discardSent = Ya lo enviaste, y { $bot } aún puede procesarlo. No verás la respuesta aquí.
forms-tabs = Pestañas de la app
forms-home = Inicio
forms-messages = Mensajes
forms-noHome = Aún no hay nada aquí
forms-noHomeText = { $bot } no ha completado esta pestaña para ti. Puede que el bot esté desconectado.
forms-apps = Apps
forms-findApp = Buscar una app o un atajo
forms-shortcuts = Atajos de apps
forms-moreShortcuts = Más atajos…
forms-findShortcut = Buscar un atajo
forms-nothing = No hay nada con este nombre.

previews-title = Vista previa del enlace
previews-dismiss = Enviar sin esta vista previa
previews-remove = Quitar la vista previa
previews-removeText = Se borra para todos. El mensaje y su enlace se conservan.

scheduled-title = Mensajes programados
scheduled-place = Programados
scheduled-later = Enviar más tarde
scheduled-schedule = Programar
scheduled-presets-hour = En una hora
scheduled-presets-today = Esta mañana
scheduled-presets-tomorrow = Mañana por la mañana
scheduled-presets-monday = El lunes por la mañana
scheduled-time = Día y hora
scheduled-zone = Tu zona horaria es { $zone }.
scheduled-twice = Los relojes se atrasan, así que esta hora se repite. El mensaje se enviará el { $when }.
scheduled-skipped = Ese día los relojes se adelantan y se saltan esta hora. Elige otra.
scheduled-needsTime = Elige un día y una hora.
scheduled-noCommand = { $word } no se puede programar. Para programarlo como texto, empieza con /say.
scheduled-offHours = { $name } está fuera de su horario laboral.
scheduled-sendAt = Enviar el { $when }
scheduled-waiting =
    { $n ->
        [one] Hay un mensaje programado para el { $when }.
       *[other] Hay { $n } mensajes programados, el primero para el { $when }.
    }
scheduled-scheduling = Programando…
scheduled-awaitsConnection = Un mensaje aún no está programado. Esta página necesita conexión antes de la hora de envío.
scheduled-awaitsFiles = Un mensaje se programará cuando se suban sus archivos. Deja esta página abierta.
scheduled-failed = Un mensaje no se programó.
scheduled-stuck = No se pudo subir uno de sus archivos.
scheduled-takeBack = Devolverlo al campo de texto
scheduled-show = Mostrar
scheduled-nothing = No hay nada programado
scheduled-change = Cambiar
scheduled-changeTitle = Cambiar el mensaje programado
scheduled-empty = Escribe algo o retira el mensaje.
scheduled-now = Enviar ahora
scheduled-nowTitle = ¿Enviar este mensaje ahora?
scheduled-withdraw = Retirar
scheduled-withdrawTitle = ¿Retirar este mensaje?
scheduled-withdrawText = No se envía, y se borran su texto y sus archivos.
scheduled-gone = Este mensaje se envió, se cambió o se retiró mientras tanto.
scheduled-goneOrNoThread = Esta respuesta se envió, se cambió o se retiró mientras tanto, o se eliminó su hilo.
scheduled-returned = Se te devolvió tu mensaje programado para { $place }.
scheduled-returnedToYou = Se te devolvió tu mensaje programado.
scheduled-returnedMany = Se te devolvieron { $n } mensajes programados, que no se enviarán.
scheduled-otherReason = El chat lo rechazó ({ $reason }).
scheduled-reasons-restored = El chat se restauró, así que quedó retenido. Comprueba si se envió antes de volver a enviarlo.
scheduled-reasons-channel_deleted = Su canal se eliminó, así que ahora va dirigido a ti. Copia su texto para enviarlo a otro lugar.
scheduled-reasons-archived = Ese canal está archivado.
scheduled-reasons-sessions_ended = Se cambió tu contraseña o se cerraron todas tus sesiones, así que quedó retenido. Envíalo solo si lo escribiste tú.
scheduled-reasons-denied = Ya no tienes permiso para publicar ahí.
scheduled-reasons-not_a_member = Ya no estás en ese canal.
scheduled-reasons-no_such_channel = Ya no puedes ver ese canal.
scheduled-reasons-no_such_user = La cuenta de su destinatario ya no existe.
scheduled-reasons-no_such_message = Su hilo se eliminó.

repeats-label = Repetir
repeats-kinds-never = Nunca
repeats-kinds-weekly = Ciertos días de la semana
repeats-kinds-monthly = Cada mes
repeats-weekdays = Días de la semana
repeats-needsWeekday = Elige al menos un día de la semana.
repeats-dayOfMonth = Día del mes
repeats-needsDay = Elige un día del 1 al 31.
repeats-everyDay = Todos los días
repeats-everyWeekday = De lunes a viernes
repeats-weekly = Todos los { LIST($days) }
repeats-days =
    .monday = lunes
    .tuesday = martes
    .wednesday = miércoles
    .thursday = jueves
    .friday = viernes
    .saturday = sábados
    .sunday = domingos
repeats-monthly = El día { $day } de cada mes
repeats-monthlyOrLast = El día { $day } de cada mes (o el último)
repeats-at = { $days }, { $time }
repeats-next = Próxima vez: { $when }.
repeats-reminder = Próximo recordatorio: { $day }, { $time }
repeats-stop = Dejar de repetir
repeats-stopped = Se enviará una última vez.
repeats-resume = Reanudar
repeats-goesOn = Además, seguirá repitiéndose como antes.
repeats-notSet = La hora se guardó, pero no se repite como elegiste.
repeats-notStopped = La hora se guardó, pero sigue repitiéndose.
repeats-gone = Se envió, se cambió o se quitó mientras tanto.
repeats-unclear = No se entendió cómo se repite, así que no se programó nada. Prueba con «every Monday at 9am», «every weekday» o «every month on the 1st». Si un texto solo parece una repetición, ponlo entre comillas.

onCall-anyHour-label = Notificarme a cualquier hora
onCall-anyHour-labelHint = También durante una pausa y fuera de tu horario laboral.
onCall-anyHour-title = A cualquier hora
onCall-anyHour-none = Para que una conversación te notifique en las pausas y fuera de tu horario laboral, elige «Notificarme a cualquier hora» en su campana.
onCall-anyHour-some = Estas conversaciones te notifican también durante una pausa y fuera de tu horario laboral.
onCall-anyHour-remove = Dejar de notificarme de { $place } a cualquier hora
onCall-anyHour-allow = Permitir que me notifiquen de todos modos
onCall-anyHour-allowHint = Mientras tengas las notificaciones silenciadas, cada persona puede notificarte un mensaje al día.
onCall-anyHour-noPager = Papo no sustituye a un sistema de guardias: una notificación no suena en un teléfono en silencio y puede no llegar.
onCall-silenced-until = { $name } no recibe notificaciones hasta { $when }.
onCall-silenced-paused = { $name } pausó las notificaciones.
onCall-silenced-notify = Notificar de todos modos
onCall-silenced-notifyHint = Puedes hacerlo una vez al día por persona.
onCall-silenced-notified = Notificaste a { $name } de todos modos.
onCall-hook-formats = También acepta los webhooks propios de Alertmanager, Grafana y GitHub, y mantiene un solo mensaje por alerta o pull request.
onCall-hook-settingsOf = Ajustes de { $name }
onCall-hook-explain = Si hay una alerta nueva, un estado empeora o dejan de llegar solicitudes, se menciona a quienes elijas. Para notificar a todo un canal, elige su alias.
onCall-hook-notify = Las alertas notifican a
onCall-hook-add = Añadir un miembro o un alias
onCall-hook-outsider = Las alertas solo pueden notificar a alias y a miembros de este canal. Quita a los demás.
onCall-hook-watch = Detectar silencios
onCall-hook-watchHint = Publica una vez cuando dejan de llegar solicitudes, y otra cuando vuelven.
onCall-hook-every = Esperar una solicitud cada
onCall-hook-unit = Unidad de tiempo
onCall-hook-units-second = segundos
onCall-hook-units-minute = minutos
onCall-hook-units-hour = horas
onCall-hook-units-day = días
onCall-hook-tooLong = Elige 45 días como máximo.
onCall-hook-language = Idioma de sus mensajes
onCall-hook-notifies = Notifica a { $names }
onCall-hook-expects = Espera una solicitud cada { $pause }
onCall-hook-silent = En silencio

everyday-commands-remind =
    .command = /remind
    .text = Crear un recordatorio: me to phone Ana in 20 minutes
everyday-commands-status =
    .command = /status
    .text = Definir o borrar tu estado
everyday-commands-pause =
    .command = /dnd
    .text = Pausar las notificaciones: 30m, until 3pm u off
everyday-commands-mute =
    .command = /mute
    .text = Silenciar esta conversación o hilo
everyday-commands-unmute =
    .command = /unmute
    .text = Dejar de silenciar esta conversación o hilo
everyday-commands-away =
    .command = /away
    .text = Indicar que estás ausente
everyday-commands-active =
    .command = /active
    .text = Borrar tu estado
everyday-commands-who =
    .command = /who
    .text = Ver los miembros
everyday-commands-star =
    .command = /star
    .text = Añadir a tus favoritos o quitar de ellos
everyday-commands-people =
    .command = /people
    .text = Ver a todas las personas
everyday-commands-saved =
    .command = /saved
    .text = Ver tus mensajes guardados
everyday-commands-settings =
    .command = /prefs
    .text = Abrir los ajustes
everyday-commands-rename =
    .command = /rename
    .text = Renombrar este canal
everyday-commands-remove =
    .command = /remove
    .text = Quitar a alguien de este canal
everyday-commands-archive =
    .command = /archive
    .text = Archivar este canal
everyday-alone = No escribas nada después de { $word }. Para enviar esto como texto, empieza con /say.
everyday-onlyName = Escribe solo un nombre después de { $word }.
everyday-onlyConversation = Escribe { $word } sin nada más, o con un #canal o un @nombre.
everyday-noChannel = No estás en ningún canal llamado { $name }.
everyday-muted = Conversación silenciada: { $place }.
everyday-unmuted = La conversación ya no está silenciada: { $place }.
everyday-followed = Sigues este hilo.
everyday-unfollowed = Ya no sigues este hilo.
everyday-starred = { $place } está en tus favoritos.
everyday-unstarred = { $place } ya no está en tus favoritos.
everyday-removeTitle = ¿Quitar a { $name } de { $place }?
everyday-remind-title = Nuevo recordatorio
everyday-remind-text = Texto
everyday-remind-own = Solo tú recibes este recordatorio.
everyday-remind-other = Se enviará a { $place } a esa hora, como un mensaje tuyo.
everyday-remind-needsTime = No se entendió a qué momento futuro te refieres. Elígelo abajo.
everyday-remind-needsText = Escribe el texto del recordatorio.
everyday-remind-once = Los recordatorios no se repiten, así que no se creó ninguno. Indica un solo momento, como «on Monday at 9am». Si un texto solo parece una repetición, ponlo entre comillas.
everyday-remind-scheduled = Tu mensaje a { $place } está programado para el { $when }.
everyday-status-away = Ausente
everyday-status-set = Tu estado: { $status }
everyday-status-cleared = Se borró tu estado.
everyday-status-tooLong = Un estado puede tener { $most } caracteres como máximo.
everyday-pause-usage = No se entendió por cuánto tiempo. Prueba con «{ $word } 30m», «{ $word } until 3pm» o «{ $word } off».
everyday-pause-ended = Las notificaciones vuelven a estar activadas.
everyday-reaction-unknown = No hay ningún emoji llamado { $name }. Para enviar esto como texto, empieza con /say.
everyday-reaction-noMessage = No había ningún mensaje al que reaccionar cuando empezaste a escribir, o se eliminó después.
everyday-reaction-unsent = El último mensaje aún no se ha enviado. Reacciona cuando se envíe.

files-size = { SIZE($bytes) }
files-reasons-file_too_large =
    { IF($limit) ->
        [yes] Demasiado grande: un archivo puede tener { SIZE($limit) } como máximo.
       *[no] Este chat no admite archivos.
    }
files-reasons-account_quota = Tus archivos pueden ocupar { SIZE($limit) }, y quedan { SIZE($free) }. Elimina mensajes con archivos para liberar espacio.
files-reasons-chat_quota = Los archivos del chat pueden ocupar { SIZE($limit) }, y quedan { SIZE($free) }. Consulta a un administrador del chat.
files-reasons-no_room = En los discos del chat no queda espacio para archivos. Consulta a un administrador del chat.
files-reasons-too_many_files = En la memoria del chat no caben más archivos. Consulta a un administrador del chat.
files-reasons-bucket_failed = El almacenamiento de archivos del chat no responde. Vuelve a intentarlo o avisa al operador del chat.
files-reasons-too_many_uploads = Tienes 100 archivos sin enviar. Envía o quita algunos primero.
files-reasons-no_such_file = El chat ya no tiene este archivo: lo que no se envía caduca tras unas horas.
files-reasons-interrupted = La página se cerró antes de que terminara la subida.
files-reasons-evicted = Este dispositivo ya no tiene el archivo.
files-reasons-unreadable = No se pudo leer el archivo. Cambió, se movió o es una carpeta.
files-reasons-location = Este archivo puede revelar dónde se creó, y Papo no puede quitar ese dato.
files-reasons-canvas = La protección de este navegador contra la huella digital impide reducir la imagen. Permite que este sitio lea datos de canvas, o elige un JPEG o PNG de { SIZE($limit) } como máximo.
files-reasons-proxy_limit = Un proxy rechaza las solicitudes de 512 KiB. El operador del chat puede solucionarlo (docs/proxies.md).
files-failed = { $name }: { $why }
files-attach = Adjuntar archivos
files-attached = Archivos adjuntos
files-drop = Suelta para adjuntar
files-nowhere = Para enviar un archivo, abre una conversación en la que puedas escribir.
files-behindDialog = Para adjuntar un archivo, cierra primero este diálogo.
files-folder = { $name } es una carpeta. Comprímela o elige los archivos que contiene.
files-tooMany = Un mensaje puede tener { $most } archivos como máximo. Envía los demás en el siguiente.
files-unsendable = Un archivo no se puede enviar tal como está. Soluciónalo o quítalo.
files-preparing = Preparando…
files-queued = En espera…
files-stalled = Esperando conexión
files-stayOpen = Deja esta página abierta: el dispositivo no puede guardar este archivo.
files-elsewhere = Subiendo en otra pestaña…
files-progress = { SIZE($sent) } de { SIZE($all) }
files-location-removed = ubicación eliminada
files-location-possible = puede revelar su ubicación
files-remove = Quitar { $name }
files-chooseAgain = Volver a elegirlo
files-anyway = Adjuntar de todos modos
files-held = Se enviará cuando se suban sus archivos.
files-stuck = No enviado: un archivo no se subió.
files-takeBack = Cancelar el envío
files-takenBack = El mensaje no se envió. Vuelve a estar en tu borrador.
files-deleteText = El mensaje y sus archivos desaparecen para todos. No se puede deshacer.
files-open = Ampliar { $name }
files-download = Descargar
files-downloadNamed = Descargar { $name }
files-share = Guardar o compartir
files-fetching = Descargando { SIZE($bytes) }…
files-fetched = El archivo está listo.
files-lost = Este archivo se perdió. Hay que volver a enviarlo.
files-notFetched = No se pudo descargar el archivo. Vuelve a intentarlo.
files-notShared = No se pudo compartir el archivo. Abre el chat en Safari para descargarlo.
files-notShown = Esta imagen no se puede mostrar aquí.
files-notLoaded = Se cargará cuando haya conexión.
files-notPlayed = Este navegador no pudo reproducir el archivo. Descárgalo.
files-previous = Imagen anterior
files-next = Imagen siguiente
files-zoom = Tamaño real
files-position = { $n } de { $all }
files-incoming-title = Compartir en…
files-incoming-hint = No se envía nada hasta que pulses Enviar.
files-incoming-leftOut =
    { $count ->
        [one] Se omitió un archivo. Puedes compartir { SIZE($bytes) } a la vez.
       *[other] Se omitieron { $count } archivos. Puedes compartir { SIZE($bytes) } a la vez.
    }
files-incoming-undecided = Elige una conversación, o pulsa Cerrar para descartar lo que compartiste.
files-incoming-gone = Lo que compartiste ya no está aquí. Vuelve a compartirlo.
files-incoming-problems-empty = La otra app no compartió nada que Papo pueda aceptar.
files-incoming-problems-failed = Este dispositivo no pudo guardar lo que compartiste. Adjúntalo o pégalo en la conversación.
files-incoming-problems-foreign = Otro sitio intentó compartir algo en Papo. Se ignoró.
files-incoming-problems-missed = Papo no estaba listo para lo que compartiste. Vuelve a compartirlo o adjúntalo en la conversación.
files-portrait-choose = Elegir una imagen
files-portrait-replace = Cambiar la imagen
files-portrait-remove = Quitar la imagen
files-portrait-saving = Guardando la imagen…
files-portrait-saved = Se guardó la imagen.
files-portrait-removed = Se quitó la imagen.
files-portrait-unreadable = Este navegador no puede leer ese archivo como imagen. Elige un JPEG, PNG o WebP.

notifications-title = Notificaciones
notifications-of = Notificaciones: { $conversation }
notifications-notifyOf = Notificarme de
notifications-levels-all = Todo
notifications-levels-mentions = Menciones
notifications-levels-none = Nada
notifications-levelHints-all = Todos los mensajes de esta conversación.
notifications-levelHints-mentions = Menciones, tus palabras clave y respuestas en tus hilos.
notifications-levelHints-none = Silencia la conversación, incluso las menciones. Los mensajes se siguen marcando como nuevos.
notifications-usual = predeterminado
notifications-channels-title = Predeterminado para canales
notifications-channels-hints-all = Se te notifica cada mensaje y cada respuesta.
notifications-channels-hints-mentions = Se te notifican las menciones, tus palabras clave y las respuestas en tus hilos.
notifications-channels-hints-none = Los canales se silencian, incluso para menciones y palabras clave.
notifications-channels-exceptions = Los canales con un ajuste propio lo conservan.
notifications-channels-follow = Predeterminado ({ $level })
notifications-channels-followHint = Sigue tu ajuste predeterminado para todos los canales.
notifications-keywords-title = Palabras clave
notifications-keywords-hint = Estas palabras y frases cuentan como menciones. Solo tú las ves.
notifications-keywords-label = Nuevas palabras clave, separadas por comas
notifications-keywords-example = p. ej., caída, Proyecto Apolo
notifications-keywords-add = Añadir
notifications-keywords-yours = Una de tus palabras clave
notifications-keywords-remove = Quitar { $keyword }
notifications-keywords-tooMany = Puedes tener hasta { $most } palabras clave.
notifications-keywords-tooLong = «{ $keyword }» tiene más de { $most } caracteres. Separa las palabras clave con comas.
notifications-keywords-noWord = «{ $keyword }» necesita una letra, un dígito o un emoji.
notifications-keywords-link = «{ $keyword }» es un enlace. Las palabras clave no se buscan en las direcciones.
notifications-offer = Activar notificaciones
notifications-limited = Notificaciones limitadas
notifications-notNow = Ahora no
notifications-turnOn = Activar en este dispositivo
notifications-turnOff = Desactivar en este dispositivo
notifications-retry = Reintentar
notifications-test-title = Prueba tus dispositivos
notifications-test-hint = Las notificaciones push web no suenan en un teléfono en silencio y pueden llegar tarde. Papo no sustituye a un sistema de guardias.
notifications-test-send = Enviar una prueba
notifications-test-sent = La prueba va en camino a todos tus dispositivos. Tarda lo mismo que la notificación de un mensaje.
notifications-pause = Pausar en todos tus dispositivos
notifications-halfHour = 30 minutos
notifications-hour = 1 hora
notifications-morning = Hasta mañana por la mañana
notifications-untilResumed = Hasta que las reanude
notifications-paused = Notificaciones en pausa
notifications-pausedUntil = Notificaciones en pausa hasta { $time }
notifications-pausedShort = En pausa
notifications-resume = Reanudar
notifications-states-insecure = Esta dirección usa HTTP sin cifrar, así que deja Papo abierto en una pestaña: emite un sonido y marca su icono. Hace falta HTTPS para las notificaciones del sistema, para grabar mensajes de voz, para abrirlo sin red y para instalar la app. Pide una dirección https:// al operador del chat.
notifications-states-home_screen = En iPhone y iPad, las notificaciones solo funcionan desde la pantalla de inicio. Toca Compartir, luego Añadir a pantalla de inicio, y abre Papo desde ahí.
notifications-states-unsupported = Este navegador no puede mostrar notificaciones. Usa otro o actualízalo; iPhone y iPad necesitan la versión 16.4 o posterior.
notifications-states-blocked = Las notificaciones están bloqueadas para esta página. Permítelas en los ajustes del navegador o del dispositivo. Puede que las ventanas privadas las bloqueen siempre.
notifications-states-unasked = Desactivadas en este dispositivo. Actívalas para enterarte de mensajes privados, menciones y respuestas.
notifications-states-unanswered = El navegador aún no ha permitido las notificaciones. Vuelve a intentarlo y elige Permitir. Su pregunta puede ser un icono en la barra de direcciones.
notifications-states-off = Desactivadas en este dispositivo. No afecta a tus otros dispositivos.
notifications-states-checking = Activadas mientras esta página esté abierta. Comprobando si también llegan con la página cerrada…
notifications-states-subscribed = Las notificaciones están activadas en este dispositivo, también con la página cerrada.
notifications-states-no_worker = Las notificaciones no llegan con la página cerrada, y los teléfonos no muestran ninguna: el navegador rechazó el service worker. Ocurre en ventanas privadas, con los datos de sitios bloqueados y si no confía en el certificado.
notifications-states-no_push_service = Las notificaciones solo llegan con esta página abierta: este navegador no tiene servicio push.
notifications-states-subscription_failed = Las notificaciones solo llegan con esta página abierta: el navegador no pudo suscribirse a su servicio push. Puede que ese servicio esté desactivado en los ajustes del navegador o que la red lo bloquee.
notifications-states-push_off = Las notificaciones solo llegan con esta página abierta: el operador del chat desactivó las notificaciones push.
notifications-states-bad_endpoint = Las notificaciones solo llegan con esta página abierta: el chat rechaza el servicio push de este navegador porque su dirección es privada o no es HTTPS.
notifications-states-not_stored = Las notificaciones solo llegan con esta página abierta: el chat no pudo guardar este dispositivo. La página sigue intentándolo.
notifications-unreadablePush = Hay un mensaje nuevo.

attention-more =
    { $count ->
        [one] y 1 conversación más
       *[other] y { $count } conversaciones más
    }
attention-dismiss = Descartar
attention-plainHttp = Limitado sin HTTPS
attention-sound-title = Sonido
attention-sound-label = Emitir un sonido con los mensajes nuevos y los recordatorios
attention-sound-hint = Suena en este navegador, una vez que hayas hecho clic o escrito en la página. Las notificaciones del sistema tienen su propio sonido.
attention-sound-play = Probar el sonido
attention-sound-refused = El navegador no emitió ningún sonido. Permite el sonido en esta página y revisa los altavoces.

sso-failures-not_configured = El inicio de sesión único no está configurado en este chat. Inicia sesión con una contraseña.
sso-failures-foreign_origin = Un proxy delante del chat cambia el encabezado Host. El operador del chat debe hacer que pase sin cambios, con su puerto (docs/proxies.md).
sso-failures-rate_limited = Llegan demasiados inicios de sesión desde tu red. Espera un momento y vuelve a intentarlo.
sso-failures-provider_down = El proveedor de identidad no responde. Vuelve a intentarlo en un rato. Las contraseñas siguen funcionando, si este chat las permite.
sso-failures-provider_untrusted = El chat no confía en el certificado del proveedor de identidad. El operador del chat encontrará los detalles en el log del gateway.
sso-failures-misconfigured = Los ajustes del chat y los del proveedor de identidad no coinciden. El operador del chat encontrará los detalles en el log del gateway.
sso-failures-refused = El inicio de sesión se canceló o se rechazó en el proveedor. Vuelve a intentarlo o pide acceso a su administrador.
sso-failures-state_lost = Este inicio de sesión tardó demasiado, ya se usó o empezó en otro navegador. Vuelve a intentarlo con las cookies de este sitio permitidas.
sso-failures-clock = Los relojes del chat y del proveedor de identidad difieren en más de un minuto. El operador del chat debe ponerlos en hora.
sso-failures-not_in_group = No estás en el grupo que puede usar este chat. Pide al administrador del proveedor de identidad que te añada.
sso-failures-too_many_groups = Estás en tantos grupos que el proveedor de identidad los omite. Pide a su administrador que envíe solo los grupos de este chat.
sso-failures-removed = Tu inicio de sesión coincide con una cuenta desactivada o eliminada. Consulta a un administrador de este chat, y dile si es tu primera vez aquí.
sso-failures-connect_first = Parece que ya tienes una cuenta aquí. Inicia sesión una vez con su contraseña para conectarla, o pide a un administrador que la conecte.
sso-failures-address_unverified = Una cuenta de este chat tiene tu dirección de correo, pero el proveedor de identidad no ha verificado que sea tuya. Verifícala allí o consulta a un administrador de este chat.
sso-failures-ask_administrator = Puede que ya tengas una cuenta aquí. Pide a un administrador de este chat que revise tu inicio de sesión en Personas, y luego vuelve a intentarlo.
sso-failures-login_suspended = Este inicio de sesión se suspendió al recuperar una cuenta. Si es tuyo, pide a un administrador de este chat que lo rehabilite.
sso-failures-unavailable = El chat no respondió. Vuelve a intentarlo en unos segundos.
sso-failures-session_ended = Tu sesión terminó antes de que se conectara la cuenta. Inicia sesión con tu contraseña y vuelve a conectarla.
sso-failures-already_connected = Ese inicio de sesión ya pertenece a otra cuenta de este chat. Usa esa cuenta o pide a un administrador que conserve solo una de las dos.
sso-enter = Iniciar sesión con { $label }
sso-enterAndConnect = Iniciar sesión y conectar
sso-or = o con una contraseña
sso-title = Inicio de sesión único
sso-connect = Conectar con { $label }
sso-connectHint = Así también podrás iniciar sesión en esta cuenta con { $label }.
sso-connected = Puedes iniciar sesión en esta cuenta con { $label }.
sso-confirm-title = ¿Es tuyo este inicio de sesión?
sso-confirm-text = Quien tenga este inicio de sesión podrá entrar en tu cuenta. Si no es tuyo, cancela y cierra primero la sesión en el proveedor.
sso-confirm-action = Conectar
sso-expired = Tu sesión caducó. Lo que escribas se enviará cuando se renueve.
sso-pushes-goOn = Este dispositivo sigue recibiendo notificaciones de mensajes nuevos, sin su contenido.
sso-pushes-stop = Cerrar sesión y detenerlas
sso-pushes-stopped = Este dispositivo ya no recibe notificaciones.
sso-justConnected = Tu cuenta ya está conectada al proveedor de identidad.

search-title = Buscar mensajes
search-submit = Buscar
search-placeholder = Buscar mensajes y archivos
search-here = Buscar en esta conversación
search-typed = Buscar esto en los mensajes
search-close = Cerrar la búsqueda
search-results = Resultados de la búsqueda
search-back = Volver a los resultados de «{ $query }»
search-searching = Buscando…
search-found =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [0] 0 resultados por ahora
                [one] 1 resultado por ahora
               *[other] { $n } resultados por ahora, los más recientes primero
            }
       *[no]
            { $n ->
                [0] 0 resultados
                [one] 1 resultado
               *[other] { $n } resultados, los más recientes primero
            }
    }
search-andNear =
    { $n ->
        [one] , y 1 similar
       *[other] , y { $n } similares
    }
search-foundOnlyNear =
    { $n ->
        [one] No hay resultados exactos, pero sí 1 similar
       *[other] No hay resultados exactos, pero sí { $n } similares
    }
search-foundRanked =
    { $n ->
        [one] 1 resultado
       *[other] { $n } resultados, los mejores primero
    }
search-foundBest = Los { $n } mejores resultados
search-near = Resultados similares
search-nearHint = Con algunas de tus palabras, o con otras formas o grafías de ellas. Los mejores van primero.
search-order = Ordenar los resultados
search-orders-date = Más recientes
search-orders-relevance = Más relevantes
search-cutShort = Se agotó el tiempo, así que se omitieron mensajes antiguos. Añade un filtro u ordena por los más recientes.
search-nearCutShort = Se agotó el tiempo, así que los resultados similares omiten mensajes antiguos. Añade un filtro para llegar a ellos.
search-nearFailed = Falló la búsqueda de resultados similares.
search-more = Mostrar más
search-older = Buscar en mensajes más antiguos
search-nothing = No hay resultados para «{ $query }». Prueba con otras palabras o menos filtros.
search-nothingYet = Por ahora no hay resultados para «{ $query }».
search-unknown = Ninguna persona o conversación que puedas ver coincide con { LIST($filters) }. Revisa el nombre o elígelo con los botones de arriba.
search-badDates = No hay ninguna fecha en { LIST($filters) }. Escríbela así: 2026-12-31.
search-unsupported = Papo no puede filtrar por { LIST($filters) }. Usa uno de los filtros de abajo, o comillas para buscar ese texto.
search-indexing = El índice de búsqueda aún se está creando ({ $percent } %). Mientras tanto, encontrar mensajes antiguos tarda más.
search-offline = Sin conexión. La búsqueda continuará en cuanto vuelva.
search-listOffline = Sin conexión. Esta lista solo tiene lo que este dispositivo ya conocía.
search-failed = La búsqueda falló.
search-inThread = En un hilo
search-privateWith = Conversación con { $name }
search-keys-from = from
search-keys-in = in
search-keys-after = after
search-keys-before = before
search-filters-from-label = De
search-filters-from-title = Mensajes de una persona o un webhook
search-filters-in-label = En
search-filters-in-title = Mensajes de una conversación
search-filters-after-label = Después
search-filters-after-title = Mensajes posteriores a un día
search-filters-before-label = Antes
search-filters-before-title = Mensajes anteriores a un día
search-findConversation = Buscar conversaciones
search-date = Día
search-dateHint = Ese día no se incluye.
search-help = Cómo buscar
search-helpText = La búsqueda encuentra mensajes y nombres de archivo con todas tus palabras, también como inicio de palabra o en otras formas. No importan las mayúsculas ni las tildes.
search-rankingHelp = También mira los primeros 64 KiB de los archivos de texto, pero no los PDF ni los de Office. Los resultados similares toleran una errata o que falte una palabra; las comillas y los filtros se respetan siempre.
search-examples-phrase =
    .example = "buenos días"
    .text = Exactamente estas palabras, en este orden
search-examples-either =
    .example = bug OR error -test
    .text = Cualquiera de las palabras, pero no la que lleva el signo menos
search-examples-prefix =
    .example = v2*
    .text = Palabras que empiezan así. Un número o una palabra de una o dos letras necesita el asterisco
search-examples-from =
    .example = from:@ana
    .text = De una persona o un webhook; from:me encuentra los tuyos
search-examples-in =
    .example = in:#general
    .text = En un canal; in:@ana, en tu conversación con una persona; in:@ana,@bia, en tu grupo con ellas
search-examples-with =
    .example = with:ana
    .text = En tus conversaciones privadas y grupos con una persona
search-examples-mentions =
    .example = mentions:me
    .text = Con una mención; to:me añade los mensajes privados
search-examples-on =
    .example = on:2026-12-31
    .text = Por día, mes o año; también after:yesterday y before:march, con las fechas en inglés
search-examples-since =
    .example = since:monday
    .text = Incluye ese día, a diferencia de after: y before:; también until:last week y during:march
search-examples-has =
    .example = has:link
    .text = También has:file, has:image, has:video, has:audio, has:reaction, has:👍 y ext:pdf
search-examples-is =
    .example = is:pinned
    .text = También is:saved, is:thread e is:dm
search-examples-not =
    .example = -in:#random
    .text = Excluye lo que encuentra este filtro
search-examples-repeated =
    .example = from:ana from:bia
    .text = De cualquiera de las dos personas; también puedes repetir in:, on: y ext:

retention-title = Retención de mensajes
retention-change = Cambiar
retention-changeFully = Cambiar la retención
retention-brief =
    { $days ->
        [one] Se conservan 1 día
       *[other] Se conservan { $days } días
    }
retention-here =
    { IF($days) ->
        [yes]
            { $days ->
                [one] Aquí los mensajes y archivos se borran después de 1 día.
               *[other] Aquí los mensajes y archivos se borran después de { $days } días.
            }
       *[no] Aquí los mensajes y archivos se conservan para siempre.
    }
retention-byChat = Se aplica a todo el chat.
retention-ofChat =
    { IF($days) ->
        [yes]
            { $days ->
                [one] En todo el chat, los mensajes y archivos se borran después de 1 día.
               *[other] En todo el chat, los mensajes y archivos se borran después de { $days } días.
            }
       *[no] Los mensajes y archivos se conservan para siempre, salvo que un canal tenga un límite.
    }
retention-event =
    { IF($days) ->
        [yes]
            { $days ->
                [one] { $from } configuró que los mensajes se borren después de 1 día
               *[other] { $from } configuró que los mensajes se borren después de { $days } días
            }
       *[no] { $from } quitó el límite de retención del canal
    }
retention-titleOf = Retención en { $name }
retention-titleOfChat = Retención en todo el chat
retention-explainChannel = Se aplica a todos los mensajes y archivos de este canal, y todos sus miembros ven el límite.
retention-explainChat = Se aplica a todos los canales y conversaciones privadas, y todos ven el límite. Un canal puede tener uno más corto.
retention-keep = Conservar para siempre
retention-likeChat =
    { $days ->
        [one] Seguir el límite del chat (1 día)
       *[other] Seguir el límite del chat ({ $days } días)
    }
retention-erase = Borrar después de un tiempo
retention-days = Antigüedad en días
retention-shorter = Si el límite del chat es más corto, se aplica ese.
retention-confirmTitle =
    { $days ->
        [one] ¿Borrar todo lo que tenga más de 1 día?
       *[other] ¿Borrar todo lo que tenga más de { $days } días?
    }
retention-confirmText =
    { IF($place) ->
        [yes]
            { $days ->
                [one] En { $place }, los mensajes y archivos anteriores al { $before } se borrarán ahora, para todos, incluso los fijados. Los más recientes se borrarán al cumplir 1 día. No se puede deshacer.
               *[other] En { $place }, los mensajes y archivos anteriores al { $before } se borrarán ahora, para todos, incluso los fijados. Los más recientes se borrarán al cumplir { $days } días. No se puede deshacer.
            }
       *[no]
            { $days ->
                [one] En todos los canales y conversaciones privadas, los mensajes y archivos anteriores al { $before } se borrarán ahora, para todos, incluso los fijados. Los más recientes se borrarán al cumplir 1 día. No se puede deshacer.
               *[other] En todos los canales y conversaciones privadas, los mensajes y archivos anteriores al { $before } se borrarán ahora, para todos, incluso los fijados. Los más recientes se borrarán al cumplir { $days } días. No se puede deshacer.
            }
    }
retention-confirmAction = Borrar mensajes antiguos

reading-messages = Mensajes no leídos arriba
reading-mentions = Menciones no leídas arriba
reading-held = Marcado como no leído
reading-jump = Ir
reading-jumpLabel = Ir a lo no leído
reading-markRead = Marcar como leído

forwarding-action = Reenviar
forwarding-choose = Reenviar a
forwarding-to = Reenviar a { $place }
forwarding-comment = Añade un comentario, si quieres
forwarding-sent = Reenviado a { $place }.
forwarding-closed = No puedes escribir a { $place }. Elige otra conversación.
forwarding-onlyPartners = Este mensaje es privado. Solo lo verán las personas de su conversación.
forwarding-onlyMembers = Solo los miembros de { $channel } verán este mensaje.
forwarding-notGuests = Los invitados solo verán este mensaje si están en { $channel }.
forwarding-copy-offer = Enviar una copia en su lugar
forwarding-copy-terms = Indica quién lo escribió y no notifica a las personas que menciona. Se conserva aunque el original se edite o se elimine.
forwarding-copy-files =
    { $n ->
        [one] También se copia el archivo.
       *[other] También se copian los { $n } archivos.
    }
forwarding-copy-action = Enviar una copia
forwarding-copy-copying = Copiando…
forwarding-copy-heading = { $author } escribió el { $day }:
forwarding-copy-sent = Se envió una copia a { $place }.
forwarding-copy-lostFile = El archivo { $name } se perdió, así que este mensaje no se puede copiar.
forwarding-copy-noFile = No se pudo copiar el archivo { $name }, así que no se envió nada. Vuelve a intentarlo.
forwarding-mark = Reenviado
forwarding-of = Mensaje de { $author }
forwarding-private = Conversación privada
forwarding-open = Ir al mensaje
forwarding-absent = Este mensaje se eliminó o no tienes permiso para leerlo.

viewing-view = Ver { $name }
viewing-readOn = Seguir leyendo
viewing-allFiles = Mostrar los { $n } archivos
viewing-fewerFiles = Mostrar menos archivos
viewing-wrap = Ajustar las líneas largas
viewing-copy = Copiar el texto
viewing-copyPart = Copiar la parte visible
viewing-lines =
    { $n ->
        [one] 1 línea
       *[other] { $n } líneas
    }
viewing-cut = Solo se muestra el principio: { $shown } de { $all }. Descarga el archivo para ver el resto.
viewing-notText = Este archivo no es de texto. Descárgalo para abrirlo.
viewing-gone = Este archivo ya no está disponible.
viewing-noneNearby = No hay imágenes en los mensajes cercanos. Pulsa de nuevo para buscar más lejos.
viewing-files =
    { $n ->
        [one] 1 archivo: { $names }
       *[other] { $n } archivos: { $names }
    }
viewing-reactions =
    { $n ->
        [one] 1 reacción
       *[other] { $n } reacciones
    }
viewing-more = Más sobre esta conversación

voice-name = Mensaje de voz
voice-record = Grabar un mensaje de voz
voice-asking = Esperando el micrófono…
voice-recording = Grabando
voice-stop = Detener
voice-discard = Descartar la grabación
voice-unsent = Aún sin enviar
voice-kept = La grabación se detuvo. Está en el borrador donde la empezaste.
voice-cut = La grabación llegó a su límite y se detuvo. Se conserva lo que dijiste hasta entonces.
voice-empty = No se grabó nada. Pulsa el micrófono una vez, habla y luego pulsa Detener.
voice-insecure = Los navegadores solo permiten el micrófono con HTTPS, y esta dirección no lo tiene. Pídeselo al operador del chat o adjunta una grabación de otra app.
voice-failed = No se pudo iniciar el micrófono. Cierra las otras apps que lo usen y vuelve a intentarlo.
voice-problems-NotAllowedError = El micrófono está bloqueado. Permítelo para este sitio en los ajustes del navegador o del dispositivo, y vuelve a intentarlo.
voice-problems-NotFoundError = No se encontró ningún micrófono. Conecta uno y vuelve a intentarlo.
voice-problems-NotSupportedError = Este navegador no puede grabar sonido. Adjunta una grabación de otra app.

calls-title = Llamada
calls-section = Llamadas
calls-message = 📞 Inició una llamada
calls-start = Iniciar una llamada
calls-join = Unirse a la llamada
calls-show = Mostrar la llamada
calls-leave = Salir de la llamada
calls-count =
    { $n ->
        [one] 1 persona
       *[other] { $n } personas
    }
calls-enter = Unirse
calls-callBack = Devolver la llamada
calls-running = Llamada en curso
calls-ended = Llamada finalizada
calls-missed = Llamada perdida
calls-empty = Ahora no hay nadie
calls-noAnswer = Sin respuesta de { $names }
calls-incoming = { $name } está llamando
calls-accept = Aceptar
calls-decline = Rechazar
calls-replaces = Si aceptas, sales de tu llamada actual.
calls-joining = Conectando…
calls-reconnecting = Reconectando…
calls-failed = Fuera de la llamada
calls-ringing = Llamando…
calls-alone = Solo estás tú
calls-with = Con { $names }
calls-you = { $name } (tú)
calls-screenOf = Pantalla de { $name }
calls-muted = Micrófono apagado
calls-speaking = Hablando
calls-microphone = Micrófono
calls-camera = Cámara
calls-screen = Compartir pantalla
calls-speaker = Altavoz
calls-devices = Elegir dispositivos
calls-defaultDevice = Predeterminado del sistema
calls-unnamedDevices = El navegador muestra estos dispositivos después de que enciendas uno.
calls-people = Personas en la llamada
calls-screens = Pantallas compartidas
calls-enlarge = Ampliar la llamada
calls-shrink = Volver a mostrar el chat
calls-soundBlocked = El navegador bloqueó el sonido de la llamada.
calls-startSound = Activar el sonido
calls-muteKey = mod Shift Espacio
calls-muteHint = Apagar o encender tu micrófono
calls-notHere = Ahora no puedes llamar en esta conversación.
calls-noMedia =
    { IF($address) ->
        [yes] El audio y el video no llegan a { $address } por el puerto { $port }, ni por UDP ni por TCP.
       *[no] El audio y el video no llegan al servidor de llamadas por el puerto { $port }, ni por UDP ni por TCP.
    }
calls-onlyTcp = El puerto { $port } solo responde por TCP. Las llamadas funcionan, pero pueden entrecortarse. Ábrelo también para UDP.
calls-mediaProblems-port = El puerto está cerrado. El operador del chat debe abrirlo, salvo que lo bloquee tu propia red.
calls-mediaProblems-loopback = La dirección es incorrecta: solo funciona en el propio servidor. El operador del chat debe poner una a la que lleguen los navegadores.
calls-mediaProblems-firefox = Firefox no envía llamadas a esta dirección. Usa otro navegador o configura la dirección de red de la máquina para las llamadas.
calls-mediaProblems-address = Puede que la dirección sea incorrecta, porque tú accedes al chat por otra. Si es correcta, el puerto está cerrado.
calls-mediaProblems-private = La dirección es privada, así que no sirve para quien esté fuera de la red del servidor. Si estás dentro, el puerto está cerrado.
calls-mediaProblems-media = Si esa es la dirección del servidor, el puerto está cerrado. Si no, la dirección es incorrecta. El operador del chat puede comprobar ambas cosas.
calls-problems-insecure = Los navegadores solo permiten el micrófono, la cámara y la pantalla con HTTPS, y esta dirección no lo tiene. Aquí solo puedes escuchar y mirar.
calls-problems-server = No se puede conectar con el servidor de llamadas (LiveKit). Si los mensajes siguen funcionando, el operador del chat debería revisarlo.
calls-problems-secret = El servidor de llamadas (LiveKit) rechaza este chat. El operador del chat debe dar a ambos el mismo secreto.
calls-problems-unsupervised = El coordinador no puede conectar con LiveKit, así que no puede sacar a nadie de una llamada. Revisa la URL y el secreto de los servidores.
calls-problems-slept = Saliste de la llamada porque este dispositivo estaba en suspensión.
calls-problems-gateway = La conexión de la llamada se bloqueó por el camino. Un proxy delante del chat debe dejar pasar los WebSockets de call/.
calls-problems-library = No se pudo cargar el script de llamadas. Recarga la página. Si no basta, el log del gateway le indica el motivo al operador.
calls-problems-unsupported = Este navegador no puede hacer llamadas o tiene WebRTC desactivado.
calls-problems-no_access = La llamada terminó o ya no tienes acceso a ella.
calls-problems-no_calls = Las llamadas están desactivadas: los servidores no tienen un servidor de llamadas, o este chat es el ensayo de una restauración.
calls-problems-call_running = Aquí estaba terminando otra llamada. Vuelve a intentarlo.
calls-isOff-microphone = Tu micrófono está apagado.
calls-isOff-camera = Tu cámara está apagada.
calls-isOff-screen = No estás compartiendo tu pantalla.
calls-deviceProblems-blocked = Da permiso a este sitio en los ajustes del navegador o del dispositivo, y vuelve a intentarlo.
calls-deviceProblems-missing = El navegador no encontró ningún dispositivo. Conecta uno y vuelve a intentarlo.
calls-deviceProblems-busy = No se pudo iniciar el dispositivo. Cierra las otras apps que lo usen y vuelve a intentarlo.
calls-deviceProblems-unplugged = El dispositivo se desconectó. Pulsa su botón para usar otro.
calls-test-title = Llamada de prueba
calls-test-hint = Comprueba la conexión entre este navegador y el servidor de llamadas, sin llamar a nadie. Pruébala desde cada red que use tu equipo.
calls-test-destination = Los navegadores envían el audio y el video a { $address }, puerto { $port }.
calls-test-start = Hacer una llamada de prueba
calls-test-running = Probando… Puede tardar medio minuto.
calls-test-passed = Las llamadas funcionan desde este navegador.
calls-test-failed = La prueba encontró un problema.
calls-test-works = Funciona.
calls-test-onlyHere = Esta máquina no lo necesita, pero todas las demás sí.
calls-test-checks-https = HTTPS
calls-test-checks-server = Servidor de llamadas
calls-test-checks-media = Dirección y puerto
calls-test-checks-udp = UDP
calls-test-checks-microphone = Micrófono

writing-toggle = Formato y vista previa
writing-formatting = Formato
writing-formats-bold = Negrita
writing-formats-italic = Cursiva
writing-formats-strike = Tachado
writing-formats-link = Enlace
writing-formats-list = Lista con viñetas
writing-formats-numbers = Lista numerada
writing-formats-quote = Cita
writing-formats-code = Código
writing-formats-block = Bloque de código
writing-inCode = No se puede dar formato al texto de un bloque de código.
writing-preview = Vista previa
writing-emptyPreview = Tu mensaje aparece aquí tal como lo verán los demás.
writing-noPreview = Este texto no tiene vista previa.
writing-previewFailed = La vista previa no está disponible ahora.
writing-tooLong =
    { $n ->
        [one] Al mensaje le sobra { $n } carácter.
       *[other] Al mensaje le sobran { $n } caracteres.
    }
writing-attachPaste = Adjuntar el texto pegado como archivo
writing-attachAll = Adjuntarlo como archivo
writing-fileName = texto
writing-stays = Tu texto sigue aquí.
writing-noFilesInEdit = Al editar no se puede añadir un archivo. Envíalo en un mensaje nuevo.
writing-nowhere = Aquí no hay ningún campo para ese texto. Elige un campo o una conversación en la que puedas escribir.
writing-correcting = Estás editando tu último mensaje. Enter guarda, Esc cancela.
writing-notCorrected = El mensaje que editabas ya no está. Puedes enviar este texto como uno nuevo.
writing-call = Iniciar una llamada
writing-callHint = Inicia una llamada. Cualquiera con el enlace puede unirse.
writing-callText = 📞 Únete a la llamada: { $address }
writing-noCalls = Este chat no tiene servicio de reuniones. Su operador puede configurar uno (docs/optional-services.md#calls).
writing-newcomer-added = Se añadió a { $name } y se le notificó tu mensaje.
writing-newcomer-joined = { $name } se unió después de tu mensaje y no recibió la notificación.
writing-newcomer-notify = Notificar a { $name }
writing-newcomer-notified = Se notificó tu mensaje a { $name }.
writing-commands-call =
    .command = /call
    .text = Iniciar una llamada
writing-commands-poll =
    .command = /poll
    .text = Crear una encuesta
writing-commands-message =
    .command = /msg
    .text = Escribir a alguien en privado
writing-commands-search =
    .command = /search
    .text = Buscar en todos los mensajes
writing-commands-join =
    .command = /join
    .text = Unirse a un canal
writing-commands-leave =
    .command = /leave
    .text = Salir de este canal
writing-commands-invite =
    .command = /invite
    .text = Añadir a alguien a este canal
writing-commands-subject =
    .command = /topic
    .text = Ver o cambiar el tema
writing-commands-me =
    .command = /me
    .text = Decir qué estás haciendo
writing-commands-shrug =
    .command = /shrug
    .text = Añadir ¯\_(ツ)_/¯
writing-commands-say =
    .command = /say
    .text = Enviar un comando como texto
writing-commands-help =
    .command = /help
    .text = Ver atajos, formato y comandos
writing-keys-attach =
    .keys = mod U
    .text = Adjuntar un archivo
writing-keys-react =
    .keys = mod Shift \
    .text = Reaccionar al último mensaje
writing-keys-indent =
    .keys = Tab / Shift Tab
    .text = Al inicio de un elemento de lista: aumentar o reducir la sangría
writing-keys-pastePlain =
    .keys = mod Shift V
    .text = Pegar como texto sin formato
writing-keys-commands =
    .keys = /
    .text = Al inicio de un mensaje: ver los comandos

content-copyCode = Copiar el código
content-copySource = Copiar el texto
content-notCopied = El navegador no permite que la página copie. Selecciona el texto y cópialo tú.
content-unfold = Mostrar más
content-fold = Mostrar menos
content-done = Hecho
content-notDone = Sin hacer

activity-title = Actividad
activity-filter = Mostrar
activity-unread = No leídos
activity-all = Todo
activity-nothingYet = Aún no hay nada para ti
activity-nothing = Aquí aparecen las menciones, los mensajes privados y las respuestas para ti.
activity-nothingUnread = Estás al día
activity-showRead = Mostrar actividad anterior
activity-older = Mostrar mensajes más antiguos
activity-earlier =
    { $n ->
        [one] Mostrar 1 mensaje anterior
       *[other] Mostrar { $n } mensajes anteriores
    }
activity-openWhole = Ir a la conversación
activity-calls-mention = Mención
activity-calls-private = Mensaje privado
activity-calls-reply = Respuestas
activity-calls-reminder = Recordatorio
activity-isRead = Leído
activity-arrivals =
    { $n ->
        [one] Mostrar 1 nuevo
       *[other] Mostrar { $n } nuevos
    }
activity-reply = Responder
activity-answered = Tú: { $text }
activity-markOne = Marcar como leído
activity-markAll = Marcar todo como leído
activity-markAllHint = Los demás mensajes de tus canales siguen como no leídos
activity-actions-more = Más acciones
activity-actions-unread = Marcar como no leído
activity-unreads-title = No leídos
activity-unreads-nothing = Aquí aparecen los mensajes nuevos de todas tus conversaciones.
activity-unreads-conversations =
    { $n ->
        [one] 1 conversación
       *[other] { $n } conversaciones
    }
activity-unreads-more = Mostrar más ({ $n })
activity-unreads-skip = Marcarlos todos como leídos
activity-unreads-restAtEnd = Los demás mensajes de { $name } siguen como no leídos, al final de la lista.
activity-unreads-undo = Deshacer
activity-unreads-question = ¿Marcar como leídos mensajes que no has visto?
activity-unreads-hidden =
    { $n ->
        [one] Hay 1 mensaje para ti que aún no aparece en la lista.
       *[other] Hay { $n } mensajes para ti que aún no aparecen en la lista.
    }
activity-unreads-absent = Sin leer, aún sin cargar
activity-unreads-hints-move =
    .keys = J K
    .text = Moverse
activity-unreads-hints-open =
    .keys = Enter
    .text = Abrir
activity-unreads-hints-markRead =
    .keys = Esc
    .text = Marcar como leído
activity-unreads-hints-undo =
    .keys = Z
    .text = Deshacer
activity-threads-nothingYet = Aún no hay hilos
activity-threads-follow = Seguir
activity-threads-unfollow = Dejar de seguir
activity-threads-followHint = Las respuestas de los hilos que sigues aparecen en Actividad
activity-threads-alsoTo = Enviar también a { $channel }
activity-threads-alsoToConversation = Enviar también a la conversación
activity-threads-alsoSent = Enviado también al canal
activity-threads-alsoSentToConversation = Enviado también a la conversación
activity-threads-replyTo =
    { IF($root) ->
        [yes] En respuesta a: { $root }
       *[no] En respuesta a un hilo
    }
activity-threads-lastReply = Última de { $name }, { $when }
activity-saved-title = Guardados
activity-saved-nothingYet = Aún no hay nada guardado
activity-saved-nothing = Elige «Guardar para después» o «Recordármelo» en el menú de un mensaje. Solo tú ves esta lista.
activity-saved-save = Guardar para después
activity-saved-unsave = Quitar de Guardados
activity-saved-remove = Quitar
activity-saved-done = Guardado para después.
activity-saved-removed = Se quitó de Guardados.
activity-saved-remind = Recordármelo
activity-saved-change = Cambiar el recordatorio
activity-saved-inMinutes = En { $n } minutos
activity-saved-inHours =
    { $n ->
        [one] En 1 hora
       *[other] En { $n } horas
    }
activity-saved-tomorrow = Mañana
activity-saved-nextWeek = La próxima semana
activity-saved-chosen = Otro momento
activity-saved-set = Crear recordatorio
activity-saved-past = Elige un momento futuro.
activity-saved-willRemind = Recordatorio programado para el { $when }.
activity-saved-cancel = Quitar recordatorio
activity-saved-cancelled = Se quitó el recordatorio. El mensaje sigue guardado.

keys-titles-moving = Navegación
keys-titles-places = Lugares
keys-titles-lists = No leídos, Actividad y otras listas
keys-titles-messages = Escritura y mensajes
keys-titles-formatting = Formato
keys-titles-mentions = Menciones y emojis
keys-titles-commands = Comandos
keys-titles-examples = Ejemplos de comandos
keys-titles-times = Fechas y horas en los comandos
keys-moving-jump =
    .keys = mod K
    .text = Buscar o ir a cualquier conversación
keys-moving-searchAll =
    .keys = mod G
    .text = Buscar en todos los mensajes
keys-moving-searchHere =
    .keys = mod F
    .text = Buscar en esta conversación
keys-moving-conversation =
    .keys = Alt ↑ / Alt ↓
    .text = Conversación anterior o siguiente
keys-moving-unreadConversation =
    .keys = Alt Shift ↑ / ↓
    .text = Conversación o hilo sin leer anterior o siguiente
keys-moving-markAll =
    .keys = Shift Esc
    .text = Marcar todo como leído
keys-moving-list =
    .keys = ↑ / ↓ / →
    .text = En la lista de conversaciones: de una a otra, y a su menú
keys-moving-pane =
    .keys = F6 / Shift F6
    .text = Panel siguiente o anterior; también con Ctrl
keys-moving-firstUnread =
    .keys = mod J
    .text = Ir al primer mensaje no leído
keys-moving-closePanel =
    .keys = mod .
    .text = Cerrar el panel
keys-moving-settings =
    .keys = mod ,
    .text = Abrir los ajustes
keys-spare = Si tu navegador se reserva alguno de estos atajos, pulsa la letra con { $keys }.
keys-places-unreads = Todos los mensajes no leídos
keys-places-activity = Actividad
keys-places-threads = Hilos
keys-places-saved = Guardados
keys-places-private = Conversaciones privadas
keys-places-write = Escribir a alguien
keys-places-channels = Todos los canales
keys-places-people = Todas las personas
keys-places-details = Detalles de esta conversación
keys-places-status = Tu estado
keys-lists-conversation =
    .keys = J / K
    .text = Conversación siguiente o anterior
keys-lists-open =
    .keys = Enter
    .text = Abrirla junto a la lista
keys-lists-markRead =
    .keys = M
    .text = Marcarla como leída
keys-lists-showNew =
    .keys = N
    .text = Mostrar lo que llegó mientras tanto
keys-lists-markAndGoOn =
    .keys = Esc
    .text = En No leídos: marcarla como leída y seguir
keys-lists-undo =
    .keys = Z / mod Z
    .text = En No leídos: deshacer la última marca
keys-formattingHint = Los mensajes usan Markdown. Los signos dentro de una palabra o una ruta no tienen efecto, y el HTML queda como texto.
keys-formatting-bold =
    .example = **negrita**
    .text = Negrita, con dos asteriscos
keys-formatting-italic =
    .example = *cursiva*  _cursiva_
    .text = Cursiva
keys-formatting-struck =
    .example = ~tachado~
    .text = Tachado; también con dos virgulillas
keys-formatting-code =
    .example = `código`
    .text = Código
keys-formatting-block =
    .example = ```yaml
    .text = Un bloque de código, hasta una línea con ```. El lenguaje es opcional y añade colores
keys-formatting-link =
    .example = [texto](dirección)
    .text = Un enlace. También puedes pegar una dirección sobre palabras seleccionadas
keys-formatting-lineStart =
    .example = #  >  -  1.
    .text = Al inicio de una línea, antes de un espacio: un título, una cita o una lista
keys-formatting-task =
    .example = - [ ]  - [x]
    .text = Una tarea, que se marca editando el mensaje
keys-formatting-table =
    .example = | a | b |
    .text = Una tabla, con |-|-| como segunda línea. Ahí, -: alinea a la derecha y :-: centra. Escribe \| para poner una barra en una celda. También puedes pegar celdas de una hoja de cálculo
keys-mentions-person =
    .example = @ana
    .text = Notificar a esa cuenta o, si no existe, al único miembro cuyo nombre visible empiece así
keys-mentions-all =
    .example = @all
    .text = Notificar a todos los miembros, salvo desde un hilo; también @channel y @everyone
keys-mentions-here =
    .example = @here
    .text = Notificar a los miembros en línea, o a todos si hay más de 50 en línea
keys-mentions-handle =
    .example = @ventas
    .text = Notificar a los miembros del canal con ese alias, si están en esta conversación
keys-mentions-emoji =
    .example = :tada:
    .text = Un emoji, por su nombre en GitHub o Slack; también :clap::skin-tone-4:
keys-mentions-react =
    .example = +:eyes:
    .text = Reaccionar al último mensaje
keys-commandsHint = Escríbelos al inicio de un mensaje. También funcionan los nombres en portugués. Puede que un bot use alguno de estos nombres.
keys-close =
    .command = /close
    .text = Cerrar esta conversación privada o salir de este canal
keys-examples-message =
    .example = /msg ana Hola
    .text = Escribir a alguien o a un #canal
keys-examples-poll =
    .example = /poll "¿Comemos?" "Pizza" "Sushi"
    .text = Una pregunta y de 2 a 10 opciones
keys-examples-remind =
    .example = /remind me to phone Ana at 3pm
    .text = Pon el texto entre comillas si incluye una fecha o una hora
keys-examples-schedule =
    .example = /remind #design Demo tomorrow
    .text = Programar un mensaje tuyo para un #canal o un @nombre
keys-examples-reminders =
    .example = /remind list
    .text = Ver tus mensajes programados
keys-examples-status =
    .example = /status :palm_tree: Ausente until Monday
    .text = Sin «until» ni «for», dura hasta que escribas /status clear
keys-examples-mute =
    .example = /mute #random
    .text = Silenciar otra conversación. En un hilo, con /mute a secas dejas de seguirlo
keys-timesHint = Las fechas y horas se escriben en inglés, y se entienden en la zona horaria de tu dispositivo. La región de tu navegador decide si 5/4 es en abril o en mayo.
keys-times-duration =
    .example = in 20 minutes
    .text = Dentro de 20 minutos. También «in 1h30» e «in two weeks»
keys-times-time =
    .example = at 3pm
    .text = Una hora. También «15:30», «at noon» y «tonight». De «at 1» a «at 6», es por la tarde
keys-times-day =
    .example = tomorrow
    .text = Un día, a las 9:00. También «on Friday», «next week», «March 15» y «2027-03-15»
keys-times-dayAndTime =
    .example = Friday at 3pm
    .text = Un día con su hora. También «Friday morning»

arranging-favourites = Favoritos
arranging-muted = Silenciadas
arranging-replies =
    { $n ->
        [one] 1 respuesta nueva
       *[other] { $n } respuestas nuevas
    }
arranging-beyond =
    { IF($calling) ->
        [yes] { $unread } sin leer · { $calling } para ti
       *[no] { $unread } sin leer
    }
arranging-edges-up = Mostrar las conversaciones no leídas de más arriba
arranging-edges-down = Mostrar las conversaciones no leídas de más abajo
arranging-nothingElse = No queda nada más por leer.
arranging-options = Opciones de { $name }
arranging-markRead = Marcar como leído
arranging-favourite = Añadir a favoritos
arranging-unfavourite = Quitar de favoritos
arranging-moveTo = Mover a «{ $name }»
arranging-takeOut = Sacar de «{ $name }»
arranging-moveToNew = Mover a una nueva sección
arranging-mute = Silenciar
arranging-unmute = Dejar de silenciar
arranging-close = Cerrar conversación
arranging-readAndClose = Marcar como leído y cerrar
arranging-reopen = Mantener en la lista
arranging-sectionOptions = Opciones de la sección { $name }
arranging-newSection = Nueva sección
arranging-name = Nombre de la sección
arranging-hint = Solo tú ves tus secciones, en todos tus dispositivos.
arranging-needsName = Ponle un nombre a la sección.
arranging-nameTaken = Ya tienes una sección con ese nombre. Elige otro.
arranging-empty = Mueve aquí una conversación desde su menú.
arranging-rename = Renombrar sección
arranging-up = Subir
arranging-down = Bajar
arranging-remove = Quitar sección
arranging-removeTitle = ¿Quitar la sección «{ $name }»?
arranging-removeText = Sus conversaciones siguen en tu lista.
arranging-status-title = Tu estado
arranging-status-open = Definir un estado
arranging-status-text = Estado
arranging-status-hint = Los demás lo ven cuando te escriben. No pausa tus notificaciones.
arranging-status-presets-meeting = 📅 En una reunión
arranging-status-presets-lunch = 🍽️ Comiendo
arranging-status-presets-sick = 🤒 Ausente por enfermedad
arranging-status-presets-holiday = 🌴 De vacaciones
arranging-status-end = Mostrarlo
arranging-status-ends-hour = Durante una hora
arranging-status-ends-tomorrow = Hasta el final del día
arranging-status-ends-monday = Hasta el lunes
arranging-status-ends-chosen = Hasta cuando yo elija
arranging-status-ends-never = Hasta que lo borre
arranging-status-time = Fecha y hora
arranging-status-clear = Borrar estado
arranging-status-needsText = Escribe un estado o elige uno.
arranging-status-needsFuture = Elige una fecha y una hora futuras.
arranging-status-until = { $text } hasta { $time }
arranging-hours-title = Horario laboral
arranging-hours-open = Definir horario laboral
arranging-hours-hint = Fuera de este horario solo se te notifican tus recordatorios. Los mensajes nuevos se siguen marcando, y quienes te escriben ven cuándo empieza tu horario. El horario puede pasar de la medianoche.
arranging-hours-always = Recibes notificaciones a cualquier hora.
arranging-hours-only = Solo recibes notificaciones en tu horario laboral: { $hours }.
arranging-hours-days = Días
arranging-hours-start = Desde
arranging-hours-end = Hasta
arranging-hours-zone = Zona horaria
arranging-hours-local = { $zone } (este dispositivo)
arranging-hours-clear = Notificar a cualquier hora
arranging-hours-needsDay = Elige al menos un día.
arranging-hours-outside = Fuera del horario laboral
arranging-hours-change = Cambiar

accounts-unclaimed = nunca ha iniciado sesión
accounts-secondFactor = usa un segundo factor
accounts-guest-mark = Invitado
accounts-guest-explain = Los invitados solo ven sus canales y a las personas que hay en ellos.
accounts-guest-warningTitle = Los canales públicos no son secretos.
accounts-guest-warning = Quien llegue al proxy ZeroMQ del chat, o pueda crear una cuenta, aún puede leerlos. Deja en canales privados lo que los invitados no deban ver.
accounts-guest-link = Solo acceso de invitado
accounts-guest-channels = Canales de los invitados
accounts-guest-addChannel = Añadir un canal
accounts-guest-needsChannel = Añade al menos un canal para los invitados.
accounts-guest-end = Último día de acceso (opcional)
accounts-guest-newEndHint = Su último día de acceso como invitado ya pasó. Si no eliges otro, se queda sin fecha de fin.
accounts-guest-endHint = La cuenta se desactiva al terminar ese día.
accounts-guest-linkFor =
    { IF($channels) ->
        [yes]
            { IF($end) ->
                [yes] Para invitados de { LIST($channels) }, con acceso { $end }
               *[no] Para invitados de { LIST($channels) }
            }
       *[no]
            { IF($end) ->
                [yes] Para invitados de canales que no puedes ver, con acceso { $end }
               *[no] Para invitados de canales que no puedes ver
            }
    }
accounts-guest-title = ¿Convertir a { $name } en invitado?
accounts-guest-keeps = Esta persona sigue en sus canales actuales, pero ya no es propietaria de ninguno.
accounts-guest-endTitle = ¿Hasta cuándo se queda { $name }?
accounts-guest-isGuest =
    { IF($end) ->
        [yes] { $name } tiene acceso de invitado { $end }.
       *[no] { $name } tiene acceso de invitado sin fecha de fin.
    }
accounts-guest-memberTitle = ¿Convertir a { $name } en miembro?
accounts-guest-memberText = Los miembros leen todos los canales públicos, ven a todo el mundo y no tienen fecha de fin.
accounts-guest-isMember = { $name } ya es miembro.
accounts-guest-noPassword = Cualquiera puede usar un nombre sin contraseña, así que no puede ser un invitado.
accounts-guest-noOwner = { $name } tiene acceso de invitado y no puede tener un canal en propiedad.
accounts-guest-self =
    { IF($end) ->
        [yes] Tienes acceso de invitado a este chat { $end }.
       *[no] Tienes acceso de invitado a este chat.
    }
accounts-guest-noChannel = Tienes acceso de invitado y ahora no estás en ningún canal. Pide a quien te invitó que te añada a uno.
accounts-guest-leave = Como tienes acceso de invitado, dejarás de ver este canal y no podrás volver por tu cuenta. Tendría que añadirte su propietario o un administrador.
accounts-email-title = Dirección de correo de { $name }
accounts-email-label = Dirección de correo
accounts-email-hint = Déjala vacía para borrar la dirección.
accounts-email-whoSees = Solo la ven esta persona, los administradores y los bots que ellos autoricen.
accounts-email-claims = El primer inicio de sesión único con esta dirección verificada obtiene la cuenta y sus mensajes.
accounts-email-own = Tu dirección de correo solo es visible para ti, los administradores y los bots que ellos autoricen.
accounts-email-erase = Borrar
accounts-email-eraseTitle = ¿Borrar tu dirección de correo?
accounts-email-eraseText = Solo un administrador o el directorio de tu empresa podrá volver a ponerla.
accounts-deactivate-title = ¿Desactivar a { $name }?
accounts-deactivate-text = Sus sesiones, su contraseña, sus tokens y sus notificaciones dejan de funcionar de inmediato. Sus mensajes se conservan. Puedes reactivar la cuenta más adelante.
accounts-deactivate-done = Se desactivó la cuenta de { $name }.
accounts-handover-admins = los administradores
accounts-handover-role = Pierde el rol de administrador.
accounts-handover-channel = #{ $name } pasa a { $heir }.
accounts-handover-abandoned = No queda nadie que pueda ser propietario de #{ $name }.
accounts-handover-hidden =
    { $n ->
        [one] 1 canal privado que no puedes ver se queda sin propietario.
       *[other] { $n } canales privados que no puedes ver se quedan sin propietario.
    }
accounts-handover-hook = El webhook «{ $name }» sigue publicando en #{ $channel } y pasa a { $heir }.
accounts-handover-bot = El bot { $name } pasa a los administradores.
accounts-handover-botToken = El bot { $name } pierde los tokens que creó esta persona.
accounts-handover-tokens =
    { $n ->
        [one] 1 token deja de funcionar.
       *[other] { $n } tokens dejan de funcionar.
    }
accounts-handover-links =
    { $n ->
        [one] 1 enlace de invitación que creó o usó deja de funcionar.
       *[other] { $n } enlaces de invitación que creó o usó dejan de funcionar.
    }
accounts-handover-nothing = Ningún canal, webhook o bot pasa a otra persona.
accounts-reactivate-title = ¿Reactivar a { $name }?
accounts-reactivate-text = Vuelve a sus canales. La contraseña y los tokens anteriores siguen sin valer.
accounts-reactivate-bySso = Puede volver a usar el inicio de sesión único.
accounts-reactivate-byLink = A continuación recibirás un enlace para que elija una nueva contraseña.
accounts-reactivate-byOperator = Solo el operador de los servidores puede crear su enlace para una nueva contraseña, con «papo invite».
accounts-reactivate-done = Se reactivó la cuenta de { $name }.
accounts-deletion-withMessages = Eliminar antes todos sus mensajes y archivos
accounts-deletion-hint = Desaparecen para todos, también en las conversaciones privadas. No se podrá hacer una vez eliminada la cuenta.
accounts-deletion-deactivates = Si eliges esto, la cuenta se desactiva de inmediato.
accounts-deletion-askAdministrator = Un administrador puede eliminar todos sus mensajes, pero solo mientras exista la cuenta.
accounts-deletion-waiting = Se están eliminando los mensajes, y después se eliminará la cuenta. Si cancelas o sales ahora, los mensajes se eliminan igualmente, pero la cuenta se conserva hasta que vuelvas a eliminarla.
accounts-deletion-stopped = No se eliminó la cuenta de { $name }.
accounts-deleteMessages-title = ¿Eliminar todos los mensajes de { $name }?
accounts-deleteMessages-text = Sus mensajes y archivos desaparecen para todos, en todos los canales y conversaciones privadas. No se puede deshacer.
accounts-deleteMessages-done = Se están eliminando los mensajes de { $name }.

logins-endedAccess = Tampoco se puede entrar con una cuenta desactivada, como la de un invitado cuyo acceso terminó. En ese caso, consulta a un administrador.
logins-onlyOperator = Solo el operador del chat puede hacer eso para otro administrador, o mientras el registro esté cerrado.
logins-refused-title = Inicios de sesión rechazados
logins-refused-hint = Estas personas intentaron usar el inicio de sesión único, y puede que ya tengan una cuenta. Si no es suya, admítelas como otra persona.
logins-refused-waiting =
    { $n ->
        [one] 1 inicio de sesión rechazado
       *[other] { $n } inicios de sesión rechazados
    }
logins-refused-nameless = Alguien sin nombre
logins-refused-verified = verificada
logins-refused-unverified = sin verificar
logins-refused-reasons-in_use = Coincide con la cuenta { $name }, que está en uso.
logins-refused-reasons-unverified = Coincide con la cuenta { $name }, pero sin pruebas.
logins-refused-reasons-deactivated = Coincide con la cuenta { $name }, que se desactivó.
logins-refused-reasons-disconnected = Antes estaba conectado a la cuenta { $name }.
logins-refused-reasons-deleted = Coincide con una cuenta que se eliminó.
logins-refused-reasons-same_name = Tiene el mismo nombre que { $name }.
logins-refused-reasons-ambiguous = Coincide con varias cuentas.
logins-refused-reasons-other_person = Coincide con la cuenta { $name }, que parece ser de otra persona.
logins-refused-remedies-in_use = Si es suya, debe elegir «Iniciar sesión y conectar» y escribir su contraseña.
logins-refused-remedies-unverified = Si es suya, haz que el proveedor verifique su dirección.
logins-refused-remedies-deactivated = Reactívala si esta persona puede volver. Asegúrate de que no sea alguien nuevo con la misma dirección.
logins-refused-remedies-disconnected = Una nueva contraseña desconectó este inicio de sesión. La persona debe elegir «Iniciar sesión y conectar» y escribir esa contraseña.
logins-refused-remedies-deleted = Si puede volver, admítela como otra persona. Si tenía acceso de invitado, vuelve a convertirla en invitado.
logins-refused-remedies-same_name = Pregúntale si la cuenta es suya, y luego conéctala.
logins-refused-remedies-ambiguous = Pregúntale cuál es la suya, y luego conéctala.
logins-refused-remedies-other_person = La cuenta tiene otro inicio de sesión, como ocurre al cambiar de proveedor. Pregúntale si es suya, y luego conéctala.
logins-refused-connect = Conectar
logins-refused-connectTitle = ¿Conectar este inicio de sesión a una cuenta?
logins-refused-connectText = Este inicio de sesión obtiene la cuenta, con sus mensajes privados, y reemplaza el inicio de sesión único que ella tenga. Se avisa a su titular.
logins-refused-noProof = El proveedor no ha verificado ninguna dirección para este inicio de sesión, así que cualquiera pudo escribir estos datos. Pregunta a la persona si fue ella.
logins-refused-account = Cuenta
logins-refused-connected = El próximo inicio de sesión entrará en la cuenta de { $name }.
logins-refused-ownAccount = Conecta tu propia cuenta en los ajustes, en «Inicio de sesión único».
logins-refused-admit = Admitir como otra persona
logins-refused-admitText = Su próximo inicio de sesión creará una cuenta nueva y vacía. Hazlo solo si aún no tiene ninguna.
logins-refused-stillConnected = Este inicio de sesión aún pertenece a una cuenta. Reactívala o elimínala, o conéctalo a otra.
logins-refused-admitted = El próximo inicio de sesión creará una cuenta nueva.
logins-refused-dismiss = Descartar
logins-doubles-title = Posibles cuentas duplicadas
logins-doubles-hint = Desactivar una cuenta solo afecta a la otra si el par está confirmado.
logins-doubles-pair = { $name } y { $other }
logins-doubles-reasons-address = Misma dirección de correo
logins-doubles-reasons-name = Nombres parecidos
logins-doubles-reasons-administrator = Emparejadas por un administrador
logins-doubles-confirmed = confirmado
logins-doubles-unconfirmed = sin confirmar
logins-doubles-isRemoved = La cuenta { $name } está desactivada
logins-doubles-decide = Decidir
logins-doubles-same = La misma persona
logins-doubles-questions-same = Al desactivar una cuenta se desactivarán las dos. Si el directorio de tu empresa ya desactivó una, la otra se desactiva ahora.
logins-doubles-different = Personas distintas
logins-doubles-questions-different = El par sale de esta lista, y al desactivar una de las cuentas la otra sigue activa.
logins-doubles-keep = Conservar solo { $name }
logins-doubles-keepText = La cuenta { $other } se desactiva, y su inicio de sesión único entra desde ahora en { $name }, con los mensajes privados que haya allí. No se mueve ningún mensaje.
logins-doubles-goesToo = La cuenta { $name } es de la misma persona, y también se desactiva.
logins-doubles-stays = La cuenta { $name } puede ser de la misma persona, y sigue activa.
logins-sessions-title = ¿Cerrar todas las sesiones de { $name }?
logins-sessions-text = Sus sesiones, tokens y notificaciones dejan de funcionar en todos los dispositivos, igual que las invitaciones que creó. Puede volver a iniciar sesión. Si un dispositivo perdido tiene su contraseña, o una sesión abierta en el proveedor de identidad, también hay que cambiar eso.
logins-sessions-done = Se cerraron todas las sesiones de { $name }.
logins-factor-title = ¿Restablecer el segundo factor de { $name }?
logins-factor-text = Bastará su contraseña para abrir la cuenta, hasta que vuelva a configurarlo. Asegúrate de que lo pidió esa persona.
logins-factor-done = Se restableció el segundo factor de { $name }.
logins-factor-byPassword = Desactivar con mi contraseña
logins-factor-byPasswordText = Tu contraseña basta durante un día después de usar tu último código de recuperación.
logins-factor-tooLate = Ese día ya pasó. Usa un código de tu app o pide a un administrador que restablezca tu segundo factor.
logins-passwords-hint = Al menos 8 caracteres. Unas cuantas palabras forman una buena contraseña.
logins-passwords-guard = Aplicar la política de contraseñas en todas partes
logins-passwords-guardHint = Igual que la app web, la terminal y otros programas rechazarán las nuevas contraseñas débiles y pedirán la actual. Los programas antiguos ya no podrán cambiar una contraseña.
logins-passwords-off = Desactivar las contraseñas
logins-passwords-offHint = Todos entran con el inicio de sesión único. Los tokens siguen funcionando.
logins-passwords-offNeedsSignOn = Antes hay que configurar el inicio de sesión único, o nadie podría entrar.
logins-passwords-offText = Se cierra la sesión de todos los que entraron con contraseña, quizá también la tuya. El operador puede readmitir a alguien con «papo invite».
logins-passwords-lockedOut =
    { $n ->
        [one] 1 persona solo tiene contraseña y se quedará sin acceso.
       *[other] { $n } personas solo tienen contraseña y se quedarán sin acceso.
    }
logins-passwords-areOff = Este chat usa el inicio de sesión único.
logins-passwords-use = Usar una contraseña
logins-passwords-drop = Quitar mi contraseña
logins-passwords-dropText = Solo podrás entrar con el inicio de sesión único. Se quita tu segundo factor de este chat, y puede que tengas que volver a iniciar sesión en tus dispositivos.
logins-passwords-dropped = Se quitó tu contraseña.
logins-passwords-disconnects = Usar este enlace desconecta el inicio de sesión único. Esta persona no podrá usarlo hasta que la cuenta vuelva a conectarse.
logins-invitations-title = Invitaciones activas
logins-invitations-by =
    { IF($name) ->
        [yes] De { $name }
       *[no] De un operador
    }
logins-invitations-revoke = Revocar la invitación para { $name }
logins-invitations-revokeText = El enlace deja de funcionar. Si el nombre tiene una cuenta, esta no cambia.
logins-invitations-guestHint = Este navegador tiene abierta la sesión de la cuenta de invitado { $name }. Un enlace para invitados añade sus canales a esa cuenta.
logins-invitations-join = Unirse como { $name }
logins-invitations-ended = Esta invitación ya no funciona
logins-invitations-reserved =
    { $n ->
        [one] 1 reservado por correo
       *[other] { $n } reservados por correo
    }
logins-invitations-blockedLinks = Enlaces que ahora no funcionan
logins-invitations-blocked = Invitaciones que ahora no funcionan
logins-invitations-obstacles-registration_closed = El registro está cerrado
logins-invitations-obstacles-passwords_off = Las contraseñas están desactivadas
logins-invitations-obstacles-account_protected = Ahora solo un operador puede invitar a esta persona
logins-invitations-obstacles-places_reserved = Los usos que le quedan están reservados para personas invitadas por correo
logins-invitations-notForGuest = Este enlace no añadió ningún canal: no es para invitados o ya no es válido. Consulta a quien te lo envió.
logins-notices-title = Avisos
logins-notices-dismiss = Entendido
logins-notices-kinds-login_connected = { $by } conectó un inicio de sesión único a tu cuenta.
logins-notices-kinds-address_changed = { $by } cambió tu dirección de correo.
logins-notices-kinds-sessions_ended = { $by } cerró todas tus sesiones y revocó tus tokens.
logins-notices-kinds-second_factor_reset = { $by } desactivó tu segundo factor. Puedes volver a configurarlo en los ajustes.
logins-notices-kinds-address_suspended = Tu dirección de correo se suspendió porque pudo haberla puesto otra persona. Reemplázala en los ajustes o pide a un administrador que la rehabilite.
logins-notices-kinds-login_suspended = Tu inicio de sesión único se suspendió porque pudo haberlo conectado otra persona. Si es tuyo, pide a un administrador que lo rehabilite.
logins-notices-kinds-admin_left = { $user } ya no tiene el rol de administrador.
logins-notices-kinds-link_ended = Se anuló un enlace de invitación porque { $user } podría haber vuelto con él.
logins-notices-newLink = Crear un nuevo enlace
logins-notices-newLinkTitle = Nuevo enlace de invitación
logins-notices-newLinkText = Da el mismo acceso que el que se anuló. Envíalo a quienes aún no se han unido.
logins-notices-other = { $by } modificó tu cuenta.

devices-title = Dispositivos
devices-hint = Si no reconoces alguno, cierra su sesión y cambia tu contraseña.
devices-hintWithoutPassword = Si no reconoces alguno, cierra su sesión y avisa a un administrador.
devices-current = Este dispositivo
devices-unknownBrowser = Navegador desconocido
devices-unknownProgram = Programa desconocido
devices-on = { $program } en { $system }
devices-justUsed = Usado en la última hora
devices-used = Último uso: { $ago }
devices-since = Desde el { $moment }
devices-showAll = Mostrar los { $count }
devices-end = Cerrar sesión
devices-endNamed = Cerrar sesión: { $name }
devices-endTitle = ¿Cerrar la sesión de { $name }?
devices-endText = Pierde el acceso y las notificaciones de inmediato. Los tokens y los mensajes programados se conservan.
devices-older-title = Sesiones antiguas
devices-older-missing = En esta lista pueden faltar los dispositivos que iniciaron sesión antes de actualizar o restaurar el chat.
devices-older-tooMany = Hay demasiadas sesiones para mostrarlas una a una.
devices-older-endTitle = ¿Cerrar las sesiones antiguas?
devices-older-endText = Este dispositivo y los demás de la lista mantienen su sesión.

recovery-suspends = Se suspenden las direcciones y los inicios de sesión que configuró en los últimos 30 días, también los de otras personas. Los revisarás a continuación.
recovery-title = Accesos concedidos por { $name }
recovery-hint = Esto se hizo con esta cuenta, o a través de ella, en los últimos 30 días. Si la usó otra persona, revisa cada elemento.
recovery-nothing = Esta cuenta no concedió ningún acceso en ese tiempo.
recovery-suspended = Suspendidos
recovery-suspendedHint = Estas direcciones no reciben correos, y estos inicios de sesión se rechazan. Reemplaza o borra las direcciones que su titular no reconozca, y rehabilita solo lo que sea suyo.
recovery-ownHint = Si son correctos, pide a un administrador que los rehabilite. Puedes borrar tu propia dirección o elegir otra en los ajustes.
recovery-working = No suspendidos
recovery-workingHint = Siguen funcionando hasta que alguien los anule. Si nadie reconoce un elemento, revócalo o quítalo, desactiva la cuenta, quita el rol de administrador o elimina el bot. Busca los ajustes modificados en el registro de auditoría.
recovery-kinds-address = Dirección de correo de { $user }
recovery-kinds-login = Inicio de sesión único de { $user }
recovery-kinds-password = Nueva contraseña de { $user }
recovery-kinds-second_factor = Cambio en el segundo factor de { $user }
recovery-kinds-account = Cuenta de { $user }
recovery-kinds-role = { $user } tiene el rol de administrador
recovery-kinds-bot = Bot { $user }
recovery-kinds-hook = Webhook { $user } en { $channel }
recovery-kinds-member = { $user } en { $channel }
recovery-kinds-link = Enlace de invitación que esta cuenta pudo copiar
recovery-suspendedAddress = Dirección suspendida: { $address }
recovery-suspendedLogin = Inicio de sesión único suspendido
recovery-throughAddress = Se restableció mediante una dirección de esta lista, así que puede conocerla un intruso. Recupera también esta cuenta.
recovery-linkBy = mediante un enlace de { $name }, que esta cuenta pudo copiar
recovery-replaced = ya se reemplazó
recovery-by = por { $name }
recovery-hidden =
    { $n ->
        [one] Hay 1 elemento más en canales privados que no puedes ver. El operador lo ve todo con «papo review».
       *[other] Hay { $n } elementos más en canales privados que no puedes ver. El operador lo ve todo con «papo review».
    }
recovery-more = Mostrar más
recovery-manage = Gestionar
recovery-revoke = Revocar
recovery-remove = Quitar
recovery-replace = Reemplazar
recovery-erase = Borrar
recovery-recover = Recuperar
recovery-recoverTitle = ¿Recuperar también la cuenta de { $name }?
recovery-recoverText = Sus sesiones y tokens dejan de funcionar, y se suspenden las direcciones y los inicios de sesión que configuró en los últimos 30 días.
recovery-thenLink = Después recibirás un enlace para una nueva contraseña. Envíaselo de inmediato, porque la contraseña actual funciona hasta que lo use.
recovery-thenOperator = La contraseña actual funciona hasta que el operador la restablezca con «papo invite».
recovery-questions-hook = ¿Revocar este webhook?
recovery-questions-link = ¿Revocar este enlace de invitación?
recovery-questions-member = ¿Quitar a esta persona del canal?
recovery-questions-address = ¿Borrar esta dirección de correo?
recovery-reinstate = Rehabilitar
recovery-reinstateAddress = ¿Rehabilitar esta dirección de correo?
recovery-reinstateLogin = ¿Rehabilitar este inicio de sesión?
recovery-reinstateAll = Rehabilitar estas { $n } direcciones
recovery-reinstateText = Quien controle una dirección o un inicio de sesión puede entrar en su cuenta y leer sus mensajes privados.

audit-title = Registro de auditoría
audit-hint = Los canales privados solo aparecen si puedes verlos.
audit-filters-actor = Hecho por
audit-filters-person = Afecta a
audit-filters-channel = Canal
audit-filters-action = Acción
audit-filters-since = Primer día
audit-filters-until = Último día
audit-anyAction = Cualquiera
audit-showFilters = Filtros
audit-apply = Filtrar
audit-clear = Borrar filtros
audit-nothing = Ningún evento coincide con estos filtros.
audit-more = Mostrar eventos más antiguos
audit-numberedAccount = (cuenta eliminada { $number })
audit-numberedChannel = (canal eliminado { $number })
audit-deletedChannel = (canal eliminado)
audit-sources-person = Alguien
audit-sources-operator = Un operador
audit-sources-provider = El inicio de sesión único
audit-sources-chat = El chat
audit-actions-appoint = Administrador nombrado
audit-actions-dismiss = Rol de administrador quitado
audit-actions-deactivate = Cuenta desactivada
audit-actions-reactivate = Cuenta reactivada
audit-actions-delete_account = Cuenta eliminada
audit-actions-delete_messages = Todos los mensajes eliminados
audit-actions-delete_creations = Creaciones eliminadas
audit-actions-remove_emoji = Emoji quitado
audit-actions-delete_file = Archivo quitado
audit-actions-delete_message = Mensaje eliminado
audit-actions-make_guest = Conversión en invitado
audit-actions-make_member = Conversión en miembro
audit-actions-provision = Cuenta creada
audit-actions-edit_account = Cuenta modificada
audit-actions-claim = Cuenta reclamada
audit-actions-invitation = Invitación creada
audit-actions-admin_invitation = Invitación de administrador creada
audit-actions-invitation_link = Enlace de invitación creado
audit-actions-guest_link = Enlace para invitados creado
audit-actions-revoke_invitation = Invitación revocada
audit-actions-reset_password = Contraseña restablecida
audit-actions-create_channel = Canal creado
audit-actions-add_member = Persona añadida a un canal
audit-actions-remove_member = Persona quitada de un canal
audit-actions-rename = Canal renombrado
audit-actions-archive = Canal archivado
audit-actions-unarchive = Canal desarchivado
audit-actions-make_public = Canal hecho público
audit-actions-transfer = Canal transferido
audit-actions-delete_channel = Canal eliminado
audit-actions-add_default = Canal predeterminado añadido
audit-actions-remove_default = Canal predeterminado quitado
audit-actions-restrict_posting = Publicación restringida
audit-actions-open_posting = Publicación abierta
audit-actions-set_handle = Alias definido
audit-actions-remove_handle = Alias quitado
audit-actions-retention = Retención cambiada
audit-actions-tie_group = Grupo de usuarios vinculado
audit-actions-untie_group = Grupo de usuarios desvinculado
audit-actions-set_group = Grupo de usuarios creado o modificado
audit-actions-delete_group = Grupo de usuarios eliminado
audit-actions-add_to_group = Persona añadida a un grupo de usuarios
audit-actions-remove_from_group = Persona quitada de un grupo de usuarios
audit-actions-declare = Gestión cedida al archivo del equipo
audit-actions-create_bot = Bot creado
audit-actions-create_token = Token creado
audit-actions-revoke_token = Token revocado
audit-actions-create_hook = Webhook creado
audit-actions-revoke_hook = Webhook revocado
audit-actions-enable_second_factor = Segundo factor activado
audit-actions-disable_second_factor = Segundo factor desactivado
audit-actions-require_second_factor = Segundo factor obligatorio
audit-actions-waive_second_factor = Segundo factor opcional
audit-actions-end_sessions = Sesiones cerradas
audit-actions-end_user_sessions = Sesiones de una persona cerradas
audit-actions-connect_login = Inicio de sesión conectado
audit-actions-admit_login = Inicio de sesión admitido
audit-actions-confirm_twin = Cuenta duplicada confirmada
audit-actions-deny_twin = Cuenta duplicada descartada
audit-actions-keep_account = Una de dos cuentas conservada
audit-actions-change_address = Dirección de correo cambiada
audit-actions-change_password = Contraseña cambiada
audit-actions-reinstate_address = Dirección de correo rehabilitada
audit-actions-reinstate_login = Inicio de sesión rehabilitado
audit-actions-drop_password = Contraseña quitada
audit-actions-guard_passwords = Política de contraseñas aplicada
audit-actions-relax_passwords = Política de contraseñas relajada
audit-actions-passwords_off = Contraseñas desactivadas
audit-actions-passwords_on = Contraseñas activadas
audit-actions-team_name = Equipo renombrado
audit-actions-team_picture = Imagen del equipo cambiada
audit-actions-show_addresses = Direcciones mostradas a un bot
audit-actions-hide_addresses = Direcciones ocultadas a un bot
audit-actions-registration_auto = Registro por invitación
audit-actions-registration_open = Registro abierto
audit-actions-registration_invite = Registro solo por invitación
audit-actions-registration_closed = Registro cerrado
audit-actions-admit_keyless = Clientes sin clave admitidos
audit-actions-refuse_keyless = Clientes sin clave bloqueados
audit-actions-device_copies_off = Copias en dispositivos desactivadas
audit-actions-device_copies_on = Copias en dispositivos activadas
audit-actions-export = Exportación
audit-actions-import = Importación
audit-actions-restore = Restauración
audit-actions-promote = Réplica de reserva promovida
audit-actions-accept_clock = Reloj aceptado
audit-actions-retire_archive = Archivo histórico retirado
audit-actions-upgrade = Actualización terminada
audit-actions-add_server = Servidor añadido
audit-actions-remove_server = Servidor quitado
audit-events-appoint = nombró administrador a { $user }
audit-events-dismiss = quitó a { $user } el rol de administrador
audit-events-deactivate = desactivó a { $user }
audit-events-reactivate =
    { IF($isSelf) ->
        [yes] volvió con una invitación
       *[no] reactivó a { $user }
    }
audit-events-delete_account =
    { IF($user_number) ->
        [yes]
            { IF($isSelf) ->
                [yes] eliminó su propia cuenta
               *[no] eliminó una cuenta, ahora { $user }
            }
       *[no] eliminó una cuenta
    }
audit-events-delete_messages = eliminó todos los mensajes de { $user }
audit-events-delete_creations =
    { IF($user) ->
        [yes] eliminó lo que había creado { $user }
       *[no] eliminó lo que habían creado las cuentas eliminadas
    }
audit-events-remove_emoji =
    { IF($user) ->
        [yes] quitó un emoji personalizado de { $user }
       *[no] quitó un emoji personalizado
    }
audit-events-delete_file =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] quitó un archivo de { $user } en { $channel }
               *[no] quitó un archivo de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] quitó un archivo en { $channel }
               *[no] quitó un archivo
            }
    }
audit-events-delete_message =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] eliminó un mensaje de { $user } en { $channel }
               *[no] eliminó un mensaje de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] eliminó un mensaje en { $channel }
               *[no] eliminó un mensaje
            }
    }
audit-events-make_guest = convirtió a { $user } en invitado { $until }
audit-events-make_member = convirtió a { $user } en miembro
audit-events-provision = creó la cuenta de { $user }
audit-events-edit_account = modificó la cuenta de { $user }
audit-events-claim = reclamó su cuenta
audit-events-invitation =
    { IF($user) ->
        [yes] creó una invitación para { $user }
       *[no] creó una invitación
    }
audit-events-admin_invitation =
    { IF($user) ->
        [yes] invitó a { $user } con el rol de administrador
       *[no] invitó a alguien con el rol de administrador
    }
audit-events-invitation_link = creó un enlace de invitación
audit-events-guest_link =
    { IF($channel) ->
        [yes] creó un enlace para invitados de { $channel } { $until }
       *[no] creó un enlace para invitados { $until }
    }
audit-events-revoke_invitation = revocó una invitación
audit-events-reset_password = eligió una nueva contraseña con una invitación
audit-events-create_channel = creó { $channel }
audit-events-add_member = añadió a { $user } a { $channel }
audit-events-remove_member = quitó a { $user } de { $channel }
audit-events-rename = renombró { $channel }
audit-events-archive = archivó { $channel }
audit-events-unarchive = desarchivó { $channel }
audit-events-make_public = hizo público { $channel }
audit-events-transfer = transfirió { $channel } a { $user }
audit-events-delete_channel =
    { IF($channel_number) ->
        [yes] eliminó un canal, ahora { $channel }
       *[no] eliminó un canal
    }
audit-events-add_default = añadió { $channel } a los canales predeterminados
audit-events-remove_default = quitó { $channel } de los canales predeterminados
audit-events-restrict_posting = eligió quién puede publicar en { $channel }
audit-events-open_posting = permitió que todos publiquen en { $channel }
audit-events-set_handle =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] definió el alias @{ $user } de { $channel }
               *[no] definió el alias @{ $user } de un canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] definió el alias de { $channel }
               *[no] definió el alias de un canal privado
            }
    }
audit-events-remove_handle =
    { IF($channel) ->
        [yes] quitó el alias de { $channel }
       *[no] quitó el alias de un canal privado
    }
audit-events-retention =
    { IF($channel) ->
        [yes]
            { $days ->
                [one] cambió la retención de { $channel } a 1 día
               *[other]
                    { IF($days) ->
                        [yes] cambió la retención de { $channel } a { $days } días
                       *[no] quitó el límite de retención de { $channel }
                    }
            }
       *[no]
            { $days ->
                [one] cambió la retención del chat a 1 día
               *[other]
                    { IF($days) ->
                        [yes] cambió la retención del chat a { $days } días
                       *[no] quitó el límite de retención del chat
                    }
            }
    }
audit-events-tie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] vinculó el grupo de usuarios «{ $group }» a { $channel }
               *[no] vinculó el grupo de usuarios «{ $group }» a un canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] vinculó un grupo de usuarios a { $channel }
               *[no] vinculó un grupo de usuarios a un canal privado
            }
    }
audit-events-untie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] desvinculó el grupo de usuarios «{ $group }» de { $channel }
               *[no] desvinculó el grupo de usuarios «{ $group }» de un canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] desvinculó un grupo de usuarios de { $channel }
               *[no] desvinculó un grupo de usuarios de un canal privado
            }
    }
audit-events-set_group =
    { IF($group) ->
        [yes] creó o modificó el grupo de usuarios «{ $group }»
       *[no] creó o modificó un grupo de usuarios
    }
audit-events-delete_group =
    { IF($group) ->
        [yes] eliminó el grupo de usuarios «{ $group }»
       *[no] eliminó un grupo de usuarios
    }
audit-events-add_to_group =
    { IF($group) ->
        [yes] añadió a { $user } al grupo de usuarios «{ $group }»
       *[no] añadió a { $user } a un grupo de usuarios
    }
audit-events-remove_from_group =
    { IF($group) ->
        [yes] quitó a { $user } del grupo de usuarios «{ $group }»
       *[no] quitó a { $user } de un grupo de usuarios
    }
audit-events-declare =
    { IF($user) ->
        [yes] cedió al archivo del equipo la gestión del bot { $user }
       *[no]
            { IF($channel) ->
                [yes] cedió al archivo del equipo la gestión de { $channel }
               *[no] cedió al archivo del equipo la gestión de un canal privado
            }
    }
audit-events-create_bot = creó el bot { $user }
audit-events-create_token =
    { IF($user) ->
        [yes] creó un token para { $user }
       *[no] creó un token
    }
audit-events-revoke_token =
    { IF($user) ->
        [yes] revocó un token de { $user }
       *[no] revocó un token
    }
audit-events-create_hook = creó el webhook { $user } en { $channel }
audit-events-revoke_hook = revocó el webhook { $user } en { $channel }
audit-events-enable_second_factor = activó su segundo factor
audit-events-disable_second_factor =
    { IF($user) ->
        [yes] desactivó el segundo factor de { $user }
       *[no] desactivó el segundo factor
    }
audit-events-require_second_factor = exigió un segundo factor a todas las personas con contraseña
audit-events-waive_second_factor = hizo opcional el segundo factor
audit-events-end_sessions = cerró todas las sesiones
audit-events-end_user_sessions = cerró todas las sesiones y revocó los tokens de { $user }
audit-events-connect_login = conectó un inicio de sesión a la cuenta de { $user }
audit-events-admit_login = admitió un inicio de sesión rechazado como una persona nueva
audit-events-confirm_twin = confirmó que { $user } y { $other } son la misma persona
audit-events-deny_twin = indicó que { $user } y { $other } son personas distintas
audit-events-keep_account = conservó la cuenta { $user } y desactivó { $other }
audit-events-change_address = cambió la dirección de correo de { $user }
audit-events-change_password = cambió su contraseña
audit-events-reinstate_address = rehabilitó la dirección de correo de { $user }
audit-events-reinstate_login = rehabilitó el inicio de sesión único de { $user }
audit-events-drop_password = quitó su contraseña
audit-events-guard_passwords = aplicó la política de contraseñas también a los programas
audit-events-relax_passwords = eximió a los programas de la política de contraseñas
audit-events-passwords_off = desactivó las contraseñas
audit-events-passwords_on = activó las contraseñas
audit-events-team_name = cambió el nombre del equipo
audit-events-team_picture = cambió la imagen del equipo
audit-events-show_addresses = permitió a { $user } ver las direcciones de correo
audit-events-hide_addresses = ocultó las direcciones de correo a { $user }
audit-events-registration_auto = exigió invitaciones, salvo con una clave de los servidores
audit-events-registration_open = permitió que cualquiera se registre
audit-events-registration_invite = exigió invitaciones sin excepciones
audit-events-registration_closed = dejó las invitaciones en manos del operador
audit-events-admit_keyless = admitió a los clientes sin clave
audit-events-refuse_keyless = exigió iniciar sesión a los clientes sin clave
audit-events-device_copies_off = impidió que los dispositivos guarden mensajes
audit-events-device_copies_on = permitió que los dispositivos guarden mensajes recientes
audit-events-export = exportó el chat
audit-exported-html = exportó el chat como páginas web
audit-exported-slack = exportó el chat en el formato de Slack
audit-exported-user = solo los mensajes de { $user }
audit-exported-channel =
    { IF($channel) ->
        [yes] solo { $channel }
       *[no] solo un canal privado
    }
audit-exported-since = desde el { $since }
audit-exported-until = hasta el { $until }
audit-exported-withPrivate = con conversaciones privadas
audit-exported-withoutPrivate = sin conversaciones privadas
audit-events-import = importó datos al chat
audit-events-restore = restauró el chat
audit-events-promote = promovió la réplica de reserva
audit-events-accept_clock = puso fin a la espera tras un salto del reloj
audit-events-retire_archive = retiró el archivo histórico { $place }
audit-events-upgrade = terminó la actualización a la versión de clúster { $version }
audit-events-add_server = añadió el servidor { $server }
audit-events-remove_server = quitó el servidor { $server }

customEmoji-open = Añadir emoji
customEmoji-title = Emojis personalizados
customEmoji-choose = Elegir una imagen
customEmoji-pictureHint = Las imágenes grandes se reducen. Un GIF puede tener hasta 1 MiB.
customEmoji-preview = La imagen elegida
customEmoji-needsPicture = Elige primero una imagen.
customEmoji-name = Nombre
customEmoji-nameHint = Todos en el chat, incluidos los invitados, podrán usarlo como :nombre:.
customEmoji-badName = Usa solo letras, dígitos, _, -, + o '. Un nombre puede tener 100 letras simples o 33 japonesas.
customEmoji-add = Añadir
customEmoji-filter = Buscar por nombre o persona
customEmoji-nothing = No se encontró ningún emoji.
customEmoji-more = { $n } más. Escribe un nombre para buscar.
customEmoji-remove = Quitar
customEmoji-removeOne = Quitar { $code }
customEmoji-removal = La imagen se borra para todos. Los mensajes y las reacciones mostrarán su nombre.

offline-asOf = Última actualización: { $time }.
offline-notHere = No está en este dispositivo
offline-later = Aparecerá cuando vuelva la conexión.
offline-noOlder = Los mensajes anteriores aparecerán cuando vuelva la conexión.
offline-noReplies = Las respuestas aparecerán cuando vuelva la conexión.
offline-partial = Esto es lo que tiene tu dispositivo. El resto aparecerá cuando vuelva la conexión.
offline-mustBeOpen = Para enviar, deja esta página abierta o vuelve a abrirla.
offline-refused = Algo que estaba en espera no se envió. Abre el chat para ver por qué.

setup-progress = Pasos de la configuración
setup-steps =
    .account = Cuenta
    .team = Equipo
    .invitation = Invitación
setup-join = Te damos la bienvenida a { $team }
setup-emptyChat = Aún no hay nadie aquí. Para administrar este chat, abre el enlace que muestra `papo setup`.
setup-noAdmin = Este chat no tiene administrador. Para serlo tú, abre el enlace que muestra `papo setup`.
setup-ended-title = Este chat ya está configurado
setup-ended-hint = Tiene un administrador, que puede invitarte o darte ese rol.
setup-expired-title = Este enlace de configuración ya no funciona
setup-expired-hint = Ejecuta `papo setup` donde funciona el chat y abre el enlace que muestra.
setup-account-title = Configura tu chat
setup-account-newHint = Crea tu cuenta. Con ella administrarás este chat.
setup-account-loginHint = Inicia sesión con la cuenta que administrará este chat. Su contraseña no cambia.
setup-account-imported = Si tu cuenta se importó, créala con ese nombre. Sus mensajes se conservan.
setup-account-loggedIn = Iniciaste sesión como { $name }.
setup-account-become = Asumir la administración
setup-account-another = Usar otra cuenta
setup-account-taken = Este nombre tiene una cuenta. Si es tuya, inicia sesión. Si aún no tiene contraseña, ponle una en la terminal con /password.
setup-account-used = Este enlace ya creó una cuenta o ya no es válido. Inicia sesión con esa cuenta o ejecuta «papo setup» para obtener otro enlace.
setup-team-title = Ponle nombre a tu equipo
setup-team-name = Nombre del equipo
setup-team-nameHint = Lo ven todos en el chat, y también las personas que invites.
setup-team-needsName = Ponle un nombre al equipo.
setup-team-saved = Guardado.
setup-team-picture = Imagen
setup-team-channel = Primer canal
setup-team-channelHint = Quien llega empieza ahí.
setup-team-next = Continuar
setup-team-skip = Omitir este paso
setup-invite-title = Invita a tu equipo
setup-invite-link = Envía este enlace a todos
setup-invite-signOn = Ahí se entra con el inicio de sesión único.
setup-invite-closed = El registro está cerrado en este chat. Para cada persona, ejecuta `papo invite` donde funciona el chat y envíale el código con la dirección de esta página.
setup-invite-open =
    .title = El registro está abierto
    .text = Cualquiera que llegue al chat puede crear una cuenta, incluso sin el enlace. Para admitir solo a personas con invitación, reinícialo sin `--registration open`.
setup-invite-plainHttp =
    .title = Algunas cosas necesitan HTTPS
    .text = Con HTTP simple no se cifra nada, y Papo solo suena en una pestaña abierta. Hace falta HTTPS para las notificaciones del sistema, para grabar mensajes de voz, para abrirlo sin red y para instalar la app (docs/install.md#plain-http).
setup-invite-finish = Abrir el chat
setup-sharing-twoSteps = En dos pasos tendrás un enlace que funciona en otras máquinas.
setup-sharing-restart = Reinicia el chat con este comando
setup-sharing-listen = Haz que el chat acepte conexiones de otras máquinas
setup-sharing-howToListen = Si aún no lo hace, inicia el gateway con `--listen 0.0.0.0:8080` o ponlo detrás de un proxy inverso.
setup-sharing-reach = Así podrá acceder cualquiera en tu red. { $host } solo funciona en esta máquina.
setup-sharing-host = Escribe la dirección del servidor para obtener el enlace
setup-sharing-hostHint = En Linux, la muestra `hostname -I`.
setup-sharing-refusedName = Sin HTTPS, el chat rechaza este nombre, así que el enlace aún no funcionará. Escribe la dirección IP en su lugar, o reinicia el chat con `--page-url` o `PAPO_PAGE_URL` con el valor { $address }
setup-sharing-example = Por ejemplo, 192.168.1.20
setup-sharing-copyCommand = Copiar el comando
setup-sharing-localLink = Enlace solo para esta máquina
setup-home-begin = Pon en marcha a tu equipo.
setup-home-teamStep =
    .title = Ponle nombre a tu equipo
    .text = Todos ven el nombre en la parte superior.

preferences-menu-changeStatus = Cambiar tu estado
preferences-menu-pause = Pausar notificaciones
preferences-menu-resume = Reanudar notificaciones
preferences-tabs-profile = Perfil
preferences-tabs-notifications = Notificaciones
preferences-tabs-appearance = Apariencia
preferences-tabs-security = Seguridad
preferences-tabs-usage = Uso
preferences-thisDevice = Este dispositivo
preferences-theme = Tema
preferences-themes-system = Sistema
preferences-themes-light = Claro
preferences-themes-dark = Oscuro
preferences-rows = Filas de mensajes
preferences-densities-comfortable = Amplias
preferences-densities-compact = Compactas
preferences-password-title = Contraseña
preferences-password-action = Cambiar
preferences-password-label = Cambiar contraseña
preferences-factorHint = Al iniciar sesión se te pedirá también un código de tu teléfono.
preferences-devices-title = Cerrar todas las sesiones
preferences-devices-hint = Tus tokens también se revocan, salvo que los conserves.
preferences-devices-action = Cerrar sesiones
preferences-devices-label = Cerrar sesiones en todos los dispositivos
preferences-tokens-title = Tokens y bots
preferences-tokens-hint = Para la terminal y para programas.
preferences-tokens-action = Gestionar
preferences-tokens-label = Gestionar tokens y bots
preferences-data-title = Tus datos
preferences-data-hint = Tu perfil, tus mensajes y tus archivos, en un zip.
preferences-data-action = Descargar
preferences-data-label = Descargar mis datos

messages-card-title = Perfil
messages-card-admin = Administrador
messages-card-member = Miembro
messages-card-guest = Invitado
messages-card-bot = Bot
messages-card-deactivated = Cuenta desactivada
messages-card-offline = Sin conexión
messages-card-localTime = { $time }, hora local
messages-card-owner = Pertenece a { $name }
messages-card-write = Escribir
messages-card-notes = Tus notas
messages-card-read = Conversación
messages-card-manage = Gestionar
messages-card-unknown = Esta cuenta se eliminó o no puedes verla.
messages-saved-mark = Guardado
messages-saved-today = hoy
messages-saved-tomorrow = mañana
messages-saved-due = Recordatorio: { $day }, { $time }
messages-saved-wasDue = Recordatorio vencido: { $day }, { $time }
messages-dates-title = Ir a una fecha
messages-dates-today = Hoy
messages-dates-yesterday = Ayer
messages-dates-week = Hace una semana
messages-dates-month = Hace un mes
messages-dates-beginning = El principio
messages-dates-choose = Elegir una fecha…
messages-dates-day = Fecha
messages-dates-go = Ir
messages-dates-empty = Esta conversación aún no tiene mensajes.
messages-dates-nothingSince = No se ha escrito nada desde ese día. Este es el mensaje más reciente.

waiting-title = Aún sin enviar
waiting-show = Mostrar todo
waiting-states-connecting = Conectando…
waiting-states-offline = Sin conexión.
waiting-states-lost = El chat se está recuperando.
waiting-notSent = No enviado.
waiting-waiting =
    { $n ->
        [one] 1 acción en espera.
       *[other] { $n } acciones en espera.
    }
waiting-failed =
    { $n ->
        [one] 1 acción falló.
       *[other] { $n } acciones fallaron.
    }
waiting-nothing = No hay nada en espera
waiting-notDone = Falló una acción que estaba en espera.
waiting-waits = En espera: { $what }
waiting-withdraw = Retirar
waiting-withdrawing = Se está retirando. Terminará cuando haya conexión.
waiting-deleteText = Aún no se ha confirmado. Si ya llegó, también se elimina allí.
waiting-inThread = Hilo en { $place }
waiting-kinds-message = Mensaje
waiting-kinds-reply = Respuesta
waiting-kinds-forward = Reenviar
waiting-kinds-edit = Editar
waiting-kinds-delete = Eliminar
waiting-kinds-detach = Quitar un archivo
waiting-kinds-react = Reaccionar con { $emoji }
waiting-kinds-unreact = Quitar { $emoji }
waiting-kinds-pin = Fijar
waiting-kinds-unpin = Desfijar
waiting-kinds-save = Guardar para después
waiting-kinds-unsave = Quitar de Guardados
waiting-kinds-remind = Crear un recordatorio
waiting-kinds-unremind = Quitar el recordatorio
waiting-kinds-follow = Seguir el hilo
waiting-kinds-unfollow = Dejar de seguir el hilo
waiting-kinds-unread = Marcar como no leído
waiting-kinds-read = Marcar como leído
waiting-direct-preparing = Esperando conexión. Esto aún no se ha enviado.
waiting-direct-sent = Esperando la respuesta del chat. Esto ya se envió y no se puede cancelar.
waiting-direct-unsure = El chat no ha respondido. Tu cambio se está retirando, salvo que ya haya llegado.
waiting-direct-tooLate = Era demasiado tarde para cancelar: el cambio ya había llegado al chat.
waiting-changed-sendAnyway = Enviar de todos modos…
waiting-changed-sendTitle = ¿Enviar a { $place } de todos modos?
waiting-changed-otherReaders = Puede que lo lean personas distintas de las que tenías en mente.
waiting-changed-send = Enviar de todos modos
waiting-changed-useMine = Reemplazarlo con mi edición
waiting-changed-whileEditing = Este mensaje cambió desde que empezaste a editarlo. Ahora dice:
waiting-changed-takeNew = Usar este
waiting-changed-keepMine = Conservar el mío
waiting-changed-choose = Elige primero con qué texto continuar.
waiting-changed-inForm = Alguien acaba de cambiar esto a «{ $text }». Vuelve a guardar para reemplazarlo.
waiting-changed-poll = La encuesta cambió desde que la viste, así que tu voto no se contó. Vuelve a votar.

health-asking = Consultando a los servidores…
health-well = Todo va bien
health-worksBut = El chat funciona, pero { LIST($caveats) }
health-caveats-unprotected = no lo protege ningún archivo histórico
health-caveats-erasing_waits = su fecha se movió varios días
health-caveats-disk_failing = un disco sigue fallando
health-problemCount =
    { $n ->
        [one] 1 problema requiere atención
       *[other] { $n } problemas requieren atención
    }
health-keepsWorking = El chat sigue funcionando, pero { $problems }
health-cannotWrite = Ahora no se puede escribir nada
health-down = El chat está caído
health-offline-title = Esta página no tiene conexión
health-offline-detail = Hasta que vuelva, usa `papo status` para ver los servidores.
health-answering =
    { $all ->
        [one] El servidor está en línea
       *[other] { $n } de { $all } servidores en línea
    }
health-coordinates = { $name } coordina
health-problemsLabel = Problemas
health-problems-no_answer = Ningún servidor responde: ejecuta `papo status` para ver si se detuvieron los servidores o el broker.
health-problems-no_coordinator = No hay coordinador: la mayoría de los servidores deben estar en marcha y comunicarse entre sí.
health-problems-missing = { $servidor } no responde: lee su log. En una sola máquina, es `logs/{ $servidor }.log`, en la carpeta del chat.
health-problems-not_ready = { $servidor } está en marcha, pero no está listo: espera mientras se pone al día y, si no, lee su log.
health-problems-cut_off = { $servidor } no recibe nada de { $other }, que está en marcha: revisa la red entre ellos.
health-problems-keys_refused = Se rechazan las claves de { $servidor }: da a todos los servicios archivos de claves del mismo conjunto.
health-problems-diverged = { $servidor } y { $other } tienen historiales distintos: detén el que difiera de la mayoría y conserva su disco.
health-problems-disk_full = El disco de { $servidor } está lleno, así que no guarda nada: libera espacio o amplíalo.
health-problems-disk_reserve = Al disco de { $servidor } solo le queda la reserva. Cuando le pase a la mayoría de los servidores, nadie podrá añadir nada: haz limpieza en Almacenamiento o amplía el disco.
health-problems-disk_fills_up = El disco de { $servidor } está casi lleno: libera espacio o amplíalo.
health-problems-rehearsal = Este chat es el ensayo de una restauración y no envía notificaciones push, correos ni mensajes programados: si reemplaza al original, ejecuta `papo promote`.
health-problems-mail = Los correos no están saliendo («{ $reason }»): revisa el servidor de correo y envía un correo de prueba desde Correo.
health-problems-calls = LiveKit falla («{ $reason }»), así que puede que las llamadas no funcionen, y no se puede sacar a nadie de ellas: comprueba que esté en marcha, con el mismo secreto que Papo.
health-problems-no_key = Sin una clave de operador no se puede ver el archivo histórico: ejecuta `papo status` con `--keys`.
health-problems-wrong_key = Se rechaza la clave: ejecuta `papo status` con las `--keys` de este chat.
health-problems-folder_gone = La carpeta de { $servidor } desapareció, así que rechaza las escrituras: devuélvela a su lugar, o guarda el chat con `(umask 077; papo export - > backup.jsonl)` antes de detener nada.
health-problems-set_aside = Los datos de { $servidor } se apartaron, y no hay un coordinador del que copiar: conserva esos datos y consulta `papo disk put-back`.
health-problems-no_broker = Ningún broker responde, así que nadie puede chatear: lee su log y reinícialo. En una sola máquina, reinicia Papo.
health-problems-no_proxy = Ningún proxy entrega a los gateways, así que los mensajes llegan tarde: lee su log y reinícialo. En una sola máquina, reinicia Papo.
health-problems-no_gateway = Ningún gateway informa a los servidores: lee su log y reinícialo. En una sola máquina, reinicia Papo.
health-problems-gateway_stuck = El servidor web del gateway { $gateway } está bloqueado: lee su log y reinícialo. En una sola máquina, reinicia Papo.
health-problems-gateway_cut_off = El gateway { $gateway } no recibe nada de ningún proxy, así que sus mensajes llegan tarde: revisa su `--proxy` y la red entre ellos.
health-problems-files_lost =
    { $count ->
        [one] El chat perdió 1 archivo: `papo files lost` da más datos sobre { $files }. Busca primero en el archivo histórico o en una copia de seguridad. Eliminar lo perdido apaga esta alarma, pero también lo borra de allí.
       *[other] El chat perdió { $count } archivos: `papo files lost` da más datos sobre { $files }. Busca primero en el archivo histórico o en una copia de seguridad. Eliminar lo perdido apaga esta alarma, pero también lo borra de allí.
    }
health-problems-files_unmended =
    { $count ->
        [one] { $servidor } no puede reparar 1 archivo: comprueba que todos los servidores estén en marcha y tengan espacio, y luego ejecuta `papo files check`.
       *[other] { $servidor } no puede reparar { $count } archivos: comprueba que todos los servidores estén en marcha y tengan espacio, y luego ejecuta `papo files check`.
    }
health-problems-files_given_up =
    { $count ->
        [one] { $servidor } pierde 1 archivo una y otra vez: excluye su carpeta del antivirus y luego ejecuta `papo files check`.
       *[other] { $servidor } pierde { $count } archivos una y otra vez: excluye su carpeta del antivirus y luego ejecuta `papo files check`.
    }
health-problems-files_unerased = { $servidor } no puede borrar los archivos eliminados: revisa los permisos de las rutas que indica su log.
health-problems-entries_lost =
    { $count ->
        [one] Ningún servidor tiene una copia válida de 1 entrada del log ({ $indices }): conserva todos los discos y no apartes ninguno. Rescata el chat con `papo export --from-disk`, desde todos los discos y, si hay un archivo histórico, desde una copia restaurada de este. `papo status` da los pasos exactos.
       *[other] Ningún servidor tiene una copia válida de { $count } entradas del log ({ $indices }): conserva todos los discos y no apartes ninguno. Rescata el chat con `papo export --from-disk`, desde todos los discos y, si hay un archivo histórico, desde una copia restaurada de este. `papo status` da los pasos exactos.
    }
health-problems-texts_lost =
    { $count ->
        [one] Ningún servidor tiene el texto de 1 entrada del log ({ $indices }): busca en el archivo histórico o en una copia de seguridad, como describe `papo status`. Editar o eliminar el mensaje apaga esta alarma, igual que `papo files forget`.
       *[other] Ningún servidor tiene el texto de { $count } entradas del log ({ $indices }): busca en el archivo histórico o en una copia de seguridad, como describe `papo status`. Editar o eliminar el mensaje apaga esta alarma, igual que `papo files forget`.
    }
health-problems-entries_unmended =
    { $count ->
        [one] { $servidor } aún no puede reparar 1 entrada de su log dañado ({ $indices }): no apartes ningún disco, comprueba que todos los servidores estén en marcha y tengan espacio, y luego ejecuta `papo files check`.
       *[other] { $servidor } aún no puede reparar { $count } entradas de su log dañado ({ $indices }): no apartes ningún disco, comprueba que todos los servidores estén en marcha y tengan espacio, y luego ejecuta `papo files check`.
    }
health-problems-waits_for_entry = { $servidor } tiene el log dañado, y no vota ni da servicio hasta tener una copia de la entrada { $indices }: no apartes ningún disco y comprueba que todos los servidores estén en marcha y tengan espacio.
health-problems-vote_lost = { $servidor } perdió su voto al dañarse su log, y solo la mayoría de los demás puede devolvérselo: no apartes ningún disco y ponlos en marcha. Si muy pocos tienen voto, el chat sigue detenido. Rescata el chat con `papo export --from-disk`, desde todos los discos y, si hay un archivo histórico, desde una copia restaurada de este.
health-problems-clock_ahead = Los mensajes nuevos llevan la fecha adelantada en { $ahead }: si el reloj de la máquina está bien, espera unas 1,1 veces ese tiempo, importa una copia de seguridad en un chat vacío o usa `papo restore --until`.
health-notesLabel = Notas
health-notes-erasing_waits = El reloj se adelantó { $step }, así que el borrado por antigüedad espera hasta { $until }: si la fecha es correcta, no hay que hacer nada, y `papo clock accept` pone fin a la espera. Si no, corrige el reloj antes de ese momento.
health-notes-clock_waits = Tras una pausa o un salto del reloj de { $step }, lo que venció, como los mensajes programados y el borrado, espera hasta { $until }: si la fecha es correcta, no hay que hacer nada, y `papo clock accept` pone fin a la espera. Si no, corrige el reloj antes de ese momento.
health-notes-disk_failing =
    { $occasions ->
        [one] El disco de { $servidor } sigue fallando y dañó su log una vez en los últimos 30 días: reemplázalo cuando `papo files check` no dé errores.
       *[other] El disco de { $servidor } sigue fallando y dañó su log { $occasions } veces en los últimos 30 días: reemplázalo cuando `papo files check` no dé errores.
    }
health-notes-log_mending =
    { $count ->
        [one] { $servidor } está reparando 1 entrada de su log dañado: mantén en marcha los demás servidores, porque tienen las copias.
       *[other] { $servidor } está reparando { $count } entradas de su log dañado: mantén en marcha los demás servidores, porque tienen las copias.
    }
health-notes-log_damaged =
    { $occasions ->
        [one]
            { $count ->
                [one] { $servidor } encontró su log dañado una vez en los últimos 30 días, y hasta ahora ha reparado 1 entrada: busca errores en su disco.
               *[other] { $servidor } encontró su log dañado una vez en los últimos 30 días, y hasta ahora ha reparado { $count } entradas: busca errores en su disco.
            }
       *[other]
            { $count ->
                [one] { $servidor } encontró su log dañado { $occasions } veces en los últimos 30 días, y hasta ahora ha reparado 1 entrada: busca errores en su disco.
               *[other] { $servidor } encontró su log dañado { $occasions } veces en los últimos 30 días, y hasta ahora ha reparado { $count } entradas: busca errores en su disco.
            }
    }
health-notes-gateway_silent = El gateway { $gateway } lleva { $silence } en silencio, mientras otros dan servicio: reinícialo, salvo que se haya quitado.
health-notes-bugs = { $servidor } se topó con un error y siguió adelante: informa de las líneas con «panicked» de su log.
health-notes-unprotected = Si se pierden los discos, solo una copia de seguridad recupera el chat, y Papo no puede saber si tienes una: configura `papo archive`.
health-flaws-unheard = Ningún archivador ha informado sobre el archivo histórico { $place }: inicia `papo archive` para él o retíralo con `papo archives retire`.
health-flaws-silent = El archivador de { $place } lleva { $silence } en silencio: inicia `papo archive` para ese archivo histórico o retíralo con `papo archives retire`.
health-flaws-failing = El archivador de { $place } informa «{ $reason }»: lee su log.
health-flaws-behind = El archivo histórico { $place } lleva al menos { $behind } incompleto: si no se pone al día, revisa la conexión con su almacenamiento.
health-flaws-shared_name = Varios archivadores informan como { $place }: detén todos menos uno, o da a cada uno su propio `--place-name`.
health-flaws-not_remembered = El chat tiene demasiados archivos históricos para recordar { $place }: retira uno con `papo archives retire`.
health-flaws-unverified = El archivo histórico { $place } aún no está verificado: espera a que su archivador lo relea.
health-unknownProblem = Hay un problema de tipo «{ $kind }»: ejecuta `papo status` para saber más.
health-picture = Servidores
health-roles-coordinator = Coordinador
health-roles-follower = Seguidor
health-roles-learner = Aún sin voto
health-roles-candidate = Candidato
health-roles-starting = En espera
health-noCoordinator = Sin coordinador
health-electing = Hay una elección en curso.
health-majority =
    { $all ->
        [one] El único servidor debe estar en marcha.
       *[other] Una elección necesita { $n } de los { $all } servidores.
    }
health-alone = Este es el único servidor, así que el chat se detiene con él. Con tres, puede fallar uno.
health-silent = Sin respuesta
health-unknown = Desconocido
health-rank = rango { $n }
health-uptime = activo desde hace { $time }
health-lastHeard = Última respuesta: { $time }
health-missed =
    { $n ->
        [one] 1 entrada por recuperar
       *[other] { $n } entradas por recuperar
    }
health-log = Log
health-lag = Retraso
health-upToDate = Al día
health-entries =
    { $n ->
        [one] 1 entrada
       *[other] { $n } entradas
    }
health-clock = Corrección del reloj
health-disk = Disco
health-used = { $size } en uso
health-free = { $size } libres
health-catchingUp =
    { IF($left) ->
        [yes] Poniéndose al día: { $percent } %, faltan { $left }
       *[no] Poniéndose al día: { $percent } %
    }
health-progressOf = Progreso de { $name }
health-caughtUp =
    { $n ->
        [one] Volvió y recuperó 1 entrada
       *[other] Volvió y recuperó { $n } entradas
    }
health-back = Volvió y no se había perdido nada
health-elections = Elecciones recientes
health-noElections = No ha habido ninguna desde que se iniciaron estos servidores.
health-elected = { $name } fue elegido
health-electedAgain = { $name } fue reelegido
health-electedAfterLoss = { $name } fue elegido tras la pérdida de { $previous }
health-tookOver = { $name } relevó a { $previous }
health-epoch = época { $epoch }
health-archive = Archivo histórico
health-archiveUnknown = Se muestra cuando responde la mayoría de los servidores.
health-notArchived = Ningún archivo histórico protege aún este chat.
health-howToArchive = Para sobrevivir a la pérdida de todos los discos, crea una clave con `papo archive-key` y mantén `papo archive` en marcha.
health-placeIsWell = Completo hasta hace { $behind } · verificado: { $time }
health-placeIsOriginals = Pertenece al chat original. Un ensayo no escribe nada allí.
health-flawNames-unheard = Sin archivador
health-flawNames-silent = Su archivador está en silencio
health-flawNames-failing = Con errores
health-flawNames-behind = Incompleto
health-flawNames-shared_name = Varios archivadores
health-flawNames-not_remembered = El chat no lo recuerda
health-flawNames-unverified = Aún sin verificar

frame-find = Buscar o ir a…
frame-searchAll = Buscar en los mensajes
frame-invite = Invitar a personas
frame-newChannel = Nuevo canal
frame-administration = Administración
frame-self = Tu estado y tus ajustes
frame-bar = Pantallas principales
frame-home = Inicio
frame-private = Privados
frame-noPrivate = Aún no hay conversaciones privadas
frame-browse = Explorar canales
frame-begin = Iniciar una conversación
frame-searchTitle = Encuentra todo lo que se dijo
frame-searchText = Escribe las palabras que recuerdes, o filtra por persona, lugar o fecha.
frame-jump = Ir a un canal o una persona
frame-you = Tú
frame-link-title = Mensaje
frame-link-waits = Este mensaje no está en este dispositivo. Se abrirá cuando vuelva la conexión.
frame-sheet-copyLink = Copiar enlace al mensaje
frame-sheet-select = Seleccionar texto
frame-sheet-selectHint = Mantén pulsada una palabra para seleccionarla.
frame-sheet-copyAddress = Copiar esta dirección web
frame-showHealth =
    { $problems ->
        [one] Detalles
       *[other] { $problems } problemas
    }

details-title = Detalles
details-tabs-about = Acerca de
details-tabs-members = Miembros
details-tabs-files = Archivos
details-tabs-settings = Ajustes
details-allNotifications = Ajustes de notificaciones
details-public = Canal público. Cualquier miembro del chat puede leerlo y unirse.
details-isDefault = Las personas nuevas se unen al crear su cuenta.
details-edit = Editar
details-editSubject = Editar el tema
details-subjectText = Se muestra bajo el nombre de la conversación.
details-findMembers = Buscar miembros
details-person = Nombre
details-addText = También verá los mensajes anteriores.
details-showMore = Mostrar más
details-removeMember = Quitar
details-removeNamed = Quitar a { $name } del canal
details-actions-leave = Salir
details-actions-rename = Renombrar
details-actions-announcements = Cambiar
details-actions-transfer = Transferir
details-actions-archive = Archivar
details-actions-unarchive = Desarchivar
details-actions-delete_channel = Eliminar
details-labels-announcements = Cambiar quién puede publicar
details-labels-transfer = Transferir canal
details-everybody = Todos los miembros
details-owner = Propietario
details-nobody = Nadie
details-archiveHint = Sus mensajes se podrán seguir leyendo.
details-deleteHint = Se borran todos sus mensajes.
details-noPins = Aún no hay nada fijado
details-noPinsText = Fija un mensaje y todos lo encontrarán aquí.
details-noFiles = Aún no hay archivos
details-noFilesText = Aquí aparecen las imágenes y los archivos que se envían en esta conversación.
details-indexing = La búsqueda aún se está preparando, así que pueden faltar archivos.
details-showMessage = Mostrar en la conversación: { $file }

admin-title = Administración
admin-sections-team = Equipo
admin-sections-people = Personas
admin-sections-invitations = Invitaciones
admin-sections-channels = Canales
admin-sections-programs = Programas
admin-sections-security = Seguridad
admin-sections-storage = Almacenamiento
admin-sections-health = Estado
admin-problems =
    { $n ->
        [one] 1 problema
       *[other] { $n } problemas
    }
admin-show = Mostrar
admin-people-search = Buscar por nombre o correo
admin-people-filters-all = Todos
admin-people-filters-admins = Administradores
admin-people-filters-guests = Invitados
admin-people-filters-bots = Bots
admin-people-filters-unused = Sin usar
admin-people-filters-deactivated = Desactivados
admin-channels-filters-all = Todos
admin-channels-filters-default = Predeterminados
admin-channels-filters-private = Privados
admin-channels-filters-archived = Archivados
admin-channels-hint = Las personas nuevas se unen a los canales predeterminados. Solo ves los canales privados en los que estás.
admin-channels-default = Predeterminado
admin-channels-defaultNamed = Predeterminado para personas nuevas: #{ $name }
admin-channels-unarchive = Desarchivar
admin-programs-hooksHint = Direcciones con las que otras herramientas publican en un canal.
admin-programs-addHook = Añadir un webhook
admin-programs-noHooks = Ninguno de los canales que puedes ver tiene un webhook.
admin-programs-hooksLater = Hasta que termine la actualización del chat, busca los webhooks en los ajustes de sus canales.
admin-programs-tokens = Tokens personales
admin-programs-tokensHint = Cada persona ve solo los suyos. Al cerrar las sesiones de alguien, en Personas, también se revocan sus tokens.
admin-security-registration = Registro
admin-security-rules-auto =
    .title = Por invitación
    .text = Las personas necesitan una invitación. Los programas que tienen una clave de los servidores, como la terminal del operador, no.
admin-security-rules-invite =
    .title = Por invitación, sin excepciones
    .text = Los programas y las terminales también necesitan una invitación.
admin-security-rules-open =
    .title = Abierto
    .text = Cualquiera que llegue al chat puede crear una cuenta.
admin-security-rules-closed =
    .title = Cerrado
    .text = Solo el operador de los servidores puede invitar.
admin-security-fixed = El operador lo definió con `--registration` o `PAPO_REGISTRATION`.
admin-security-confirmOpen-title = ¿Abrir el registro?
admin-security-confirmOpen-text = Cualquiera que llegue al chat podrá crear una cuenta y leer todos los canales públicos con su historial.
admin-security-confirmOpen-action = Abrir el registro
admin-security-keyless-label = Admitir clientes sin clave
admin-security-keyless-hint = Lo necesitan los clientes del proyecto del curso. Cualquier programa que llegue a los puertos de ZeroMQ podrá leer los canales públicos y escribir en ellos.
admin-security-keyless-fixed = El operador lo definió con --mode o PAPO_MODE.
admin-security-keyless-question-title = ¿Admitir clientes sin clave?
admin-security-keyless-question-text = Cualquier programa que llegue a los puertos de ZeroMQ podrá leer los canales públicos con su historial, sin tener cuenta.
admin-security-keyless-question-action = Admitirlos
admin-security-passwords = Contraseñas
admin-security-signOn = Se puede iniciar sesión con { $label }.
admin-security-noSignOn = Sin configurar. El operador puede añadir un proveedor (docs/single-sign-on.md).
admin-security-copies-title = Dispositivos
admin-security-copies-label = Guardar los mensajes recientes en los dispositivos de cada persona
admin-security-copies-hint = Así Papo se abre más rápido, y también sin conexión. Si lo desactivas, cada dispositivo borra su copia la próxima vez que se conecte. Los borradores y los mensajes en espera se conservan.
admin-storage-files = Archivos
admin-storage-total =
    { IF($quota) ->
        [yes] { $used } de { $quota } en uso
       *[no] { $used } en uso
    }
admin-storage-fileLimit = Un archivo puede tener hasta { $size }.
admin-storage-noFiles = Este chat no admite archivos nuevos.
admin-storage-accountLimit = Una cuenta puede usar hasta { $size }.
admin-storage-largest = Quién ocupa más con sus archivos
admin-storage-emoji =
    { IF($n) ->
        [yes] El chat tiene { $n }.
       *[no] El chat aún no tiene ninguno.
    }
admin-storage-manageEmoji = Gestionar

usage-meters-disk = Disco
usage-meters-memory = Memoria
usage-meters-writes = Escritura reciente
usage-channels =
    { $n ->
        [one] { $n } canal
       *[other] { $n } canales
    }
usage-bots =
    { $n ->
        [one] { $n } bot o webhook
       *[other] { $n } bots y webhooks
    }
usage-files =
    { $n ->
        [one] { $n } archivo
       *[other] { $n } archivos
    }
usage-own-hint = Cada cuenta tiene límites, para que ninguna agote los recursos del chat. Tus bots y webhooks cuentan como tuyos.
usage-own-hints-disk = Mensajes largos y archivos. Al eliminarlos recuperas el espacio.
usage-own-hints-memory = Canales, grupos, bots, webhooks y archivos. Al eliminarlos recuperas el espacio.
usage-own-hints-writes = Todo lo que envías o cambias. Cada hora se recupera algo de margen.
usage-heaviest-title = Quién usa el espacio
usage-heaviest-hint = Las cuentas más cercanas a uno de sus límites, cada una con sus bots y webhooks. Elige una para hacer limpieza.
usage-heaviest-none = Aún nadie usa espacio.
usage-heaviest-showAll = Mostrar las { $n }
usage-heaviest-groups-deleted = Cuentas eliminadas
usage-heaviest-groups-anonymous = Clientes sin sesión
usage-heaviest-clearing = limpieza en curso
usage-heaviest-onDisk = { $size } en disco
usage-cleanUp-title = ¿Limpiar lo que dejó { $name }?
usage-cleanUp-text = Elige qué hacer. Lo que se elimina no se puede recuperar.
usage-cleanUp-action = Limpiar
usage-cleanUp-steps-deactivate =
    .title = Desactivar la cuenta
    .text = Sus sesiones y tokens dejan de funcionar de inmediato. Puedes reactivarla más adelante.
usage-cleanUp-steps-delete_messages =
    .title = Eliminar todos sus mensajes y archivos
    .text = Desaparecen para todos, también en las conversaciones privadas.
usage-cleanUp-steps-delete_creations =
    .title = Eliminar lo que creó
    .text = Sus bots, webhooks, alias y emojis, y sus canales en los que nadie más ha escrito.
usage-cleanUp-steps-forget =
    .title = Eliminar la cuenta
    .text = El nombre se borra y cualquiera podrá usarlo.
usage-cleanUp-nothing = Elige al menos un paso.
usage-cleanUp-begun = Empezó la limpieza de lo que dejó { $name }.
usage-cleanUp-deletedTitle = ¿Limpiar lo que dejaron las cuentas eliminadas?
usage-cleanUp-deletedText = Se eliminan sus canales y grupos en los que nadie más ha escrito. No se puede deshacer.

login-tagline = El chat de tu equipo. Nada de lo que dices se pierde.
login-name = Nombre
login-password = Contraseña
login-newPassword = Elige una contraseña
login-invitation = Invitación
login-enter = Iniciar sesión
login-register = Crear cuenta
login-reset = Guardar la nueva contraseña
login-welcomeBack = Qué alegría verte
login-newHere = Crea tu cuenta
login-invited = Tienes una invitación
login-forgotten = ¿Olvidaste tu contraseña?
login-nameHint = Con él inicias sesión, y los demás lo ven. Puede tener espacios y tildes.
login-invitationHint = El código que empieza por «convite.», o el enlace completo.
login-resetHint = Pide a un administrador del chat un enlace para elegir una nueva contraseña, y ábrelo o pégalo aquí. Tus mensajes se conservan.
login-invitedHint = Tu equipo te espera. Elige un nombre y una contraseña, y listo.
login-named = Elige tu contraseña
login-namedHint = Esta invitación es para un nombre concreto. Si ya tiene cuenta, se reemplaza la contraseña y los mensajes se conservan.
login-expired = Esta invitación caducó
login-expiredHint = Pide otra a un administrador del chat, y ábrela o pégala aquí.
login-withoutInvitation = Continuar sin invitación
login-alreadyIn = Ya estás en este chat
login-alreadyInHint = Este navegador tiene abierta la sesión de { $name }, que no necesita invitación.
login-continueAs = Continuar como { $name }
login-anotherAccount = Usarla para una cuenta nueva
login-loggedOutOffline = Cerraste la sesión, y tus datos ya no están en este navegador. No se pudo conectar con el chat: la sesión terminará en cuanto esta página se conecte.
login-broken = La app web no pudo iniciarse. Recárgala o prueba con otro navegador. ({ $error })
login-toRegister = ¿Aún no tienes cuenta?
login-toLogin = ¿Ya tienes cuenta?
login-missing = Escribe tu nombre y tu contraseña.
login-unreachable = Buscando el chat…
login-unreachableHint = Aún no ha respondido. Papo sigue intentándolo.
login-showPassword = Mostrar la contraseña

sidebar-label = Conversaciones
sidebar-channels = Canales
sidebar-people = Conversaciones privadas
sidebar-browse = Buscar o crear canales
sidebar-talk = Hablar con alguien
sidebar-noChannels = Aún no estás en ningún canal.
sidebar-unread =
    { $n ->
        [one] 1 mensaje nuevo
       *[other] { $n } mensajes nuevos
    }
sidebar-mentions =
    { $n ->
        [one] uno te menciona
       *[other] { $n } te mencionan
    }
sidebar-more = { $n } más

status-websocket_required = { errors-websocket_required }
status-foreign_origin = { errors-foreign_origin }
status-unknown_host = { errors-unknown_host }
status-https_required = { errors-https_required }
status-gateway_full = { errors-gateway_full } Papo sigue intentándolo; lo que escribas se enviará después.
status-too_many_pages = { errors-too_many_pages } Papo sigue intentándolo; lo que escribas se enviará después.
status-connecting = Conectando…
status-offline = Sin conexión. Lo que escribas se enviará cuando vuelva.
status-lost = El chat se está recuperando. Lo que escribas se enviará en cuanto termine.

welcome-title = Elige una conversación
welcome-text = Tus canales y conversaciones están en la lista.

timeline-removeFile = Quitar archivo
timeline-removeFileTitle = ¿Quitar este archivo?
timeline-removeFileText = Se borra para todos y no se puede recuperar. El mensaje se conserva.
timeline-fileRemoved = Se quitó el archivo
timeline-label = Mensajes
timeline-newMessages = Nuevos
timeline-today = Hoy
timeline-yesterday = Ayer
timeline-toNewest = Ir a lo más reciente
timeline-deleted = Mensaje eliminado
timeline-textLost = El texto se perdió por un error de disco
timeline-edited = (editado)
timeline-deleteTitle = ¿Eliminar este mensaje?
timeline-deleteText = Su texto desaparece para todos. No se puede deshacer.
timeline-pending = Enviando…
timeline-stored = Guardado en la mayoría de los servidores
timeline-failed = No enviado.
timeline-editFailed = La edición no se guardó.
timeline-gone = Este canal no existe o no estás en él.
timeline-discard = Descartar
timeline-beginChannel = Aquí empieza { $name }
timeline-channelHint = Saluda. Quienes se unan después también lo verán.
timeline-beginPrivate = { LIST("Tú", $names) }
timeline-privateHint = Esta conversación solo es visible para ti y la otra persona.
timeline-outlivedHint = Ahora solo tú ves esta conversación.
timeline-selfHint = Un lugar para tus notas. Solo tú lo ves.
timeline-invited = { $from } añadió a { $user }
timeline-removed = { $from } quitó a { $user } del canal
timeline-subject =
    { IF($subject) ->
        [yes] { $from } cambió el tema a «{ $subject }»
       *[no] { $from } cambió el tema
    }
timeline-renamed =
    { IF($title) ->
        [yes] { $from } cambió el nombre del canal a «{ $title }»
       *[no] { $from } cambió el nombre del canal
    }
timeline-archived = { $from } archivó el canal
timeline-unarchived = { $from } desarchivó el canal
timeline-madePublic = Un operador hizo público este canal. Ahora todos pueden leer su historial completo.
timeline-transferred = { $from } transfirió el canal a { $user }

actions-label = Acciones del mensaje
actions-react = Añadir una reacción
actions-reply = Responder en hilo
actions-edit = Editar
actions-pin = Fijar
actions-unpin = Desfijar
actions-show = Mostrar en la conversación
actions-quote = Citar
actions-link = Copiar enlace
actions-delete = Eliminar
actions-address = Enlace al mensaje
actions-copied = Enlace copiado.

editor-label = Editar el mensaje
editor-hint = Enter guarda, Esc cancela
editor-empty = Un mensaje necesita texto. Para quitarlo, usa Eliminar.

reactions-who = Quién reaccionó
reactions-give = Reaccionar con { $emoji }
reactions-given =
    { $names ->
        [one] { LIST($names) } reaccionó con { $emoji }
       *[other] { LIST($names) } reaccionaron con { $emoji }
    }

emoji-search = Buscar emojis
emoji-nothing = Ningún emoji tiene ese nombre.
emoji-tone = Tono de piel
emoji-group = Grupos
emoji-groups-common = Más usados
emoji-groups-smileys = Caras
emoji-groups-people = Personas
emoji-groups-nature = Naturaleza
emoji-groups-food = Comida
emoji-groups-travel = Viajes
emoji-groups-activities = Actividades
emoji-groups-objects = Objetos
emoji-groups-symbols = Símbolos
emoji-groups-flags = Banderas
emoji-groups-custom = Personalizados

threads-title = Hilos
threads-one = Hilo
threads-replies =
    { $n ->
        [one] 1 respuesta
       *[other] { $n } respuestas
    }
threads-unread =
    { $n ->
        [one] 1 nueva
       *[other] { $n } nuevas
    }
threads-noReplies = Aún no hay respuestas
threads-placeholder = Responder…
threads-nothing = Aquí aparecen los hilos que sigues y aquellos en los que escribes o te mencionan.

pins-title = Mensajes fijados
pins-mark = Fijado
pins-by = Fijado por { $name }

manage-announcements = Quién puede publicar
manage-rename = Renombrar canal
manage-renameText = Los enlaces y scripts con el nombre anterior siguen funcionando.
manage-transfer = Transferir canal
manage-transferText = Esa persona reemplaza al propietario actual.
manage-firstOwnerText = Este canal no tiene propietario. Esa persona pasará a serlo.
manage-removedOwner = La cuenta de { $name } está desactivada y no puede ser propietaria de un canal.
manage-newOwner = Nuevo propietario
manage-archive = Archivar canal
manage-archiveTitle = ¿Archivar #{ $name }?
manage-archiveText = Sus mensajes se conservan, pero nadie podrá escribir hasta que se desarchive.
manage-unarchive = Desarchivar canal
manage-delete_channel = Eliminar canal
manage-deleteTitle = ¿Eliminar #{ $name }?
manage-deleteText = Todos sus mensajes desaparecen para todo el mundo. No se puede deshacer.
manage-typeName = Para confirmar, escribe «{ $name }»
manage-deleted = Se eliminó #{ $name }.

composer-placeholder = Mensaje a { $name }
composer-send = Enviar
composer-emoji = Emoji
composer-suggestions = Sugerencias
composer-tooLong =
    { $n ->
        [one] Al mensaje le sobra 1 carácter. Acórtalo o envíalo por partes.
       *[other] Al mensaje le sobran { $n } caracteres. Acórtalo o envíalo por partes.
    }
composer-control = La línea { $line } tiene un carácter de control invisible ({ $code }), que no se puede enviar.
composer-removeControls = Quitar esos caracteres
composer-inBlock = En un bloque de código, Enter añade una línea. Ciérralo con ``` o envía con { $keys }.
composer-everybody-all =
    .example = all
    .text = todos en esta conversación
composer-everybody-here =
    .example = here
    .text = los miembros en línea
composer-notHere = no está en esta conversación
composer-callTitle = ¿Notificar a todo el canal?
composer-callText =
    { $n ->
        [one] { $word } menciona a 1 persona como máximo.
       *[other] { $word } menciona hasta a { $n } personas.
    }
composer-draft = Borrador
composer-kept = Tu texto no se envió:
composer-notJoined = Estás viendo este canal sin ser miembro.
composer-join = Unirse al canal
composer-archived = Este canal está archivado.
composer-closed = El primer mensaje se eliminó, así que este hilo no admite más respuestas.
composer-readOnly = No puedes escribir aquí.
composer-typing =
    { $names ->
        [one] { LIST($names) } está escribiendo…
       *[other] { LIST($names) } están escribiendo…
    }
composer-severalTyping = Varias personas están escribiendo…

commands-title = ¿Enviar esto como mensaje?
commands-unknown = { $word } parece un comando, pero la app web no lo ejecuta. /help muestra los que sí.
commands-secret = { $word } parece un comando con una contraseña. Papo nunca acepta contraseñas en un mensaje: la tuya se cambia en los ajustes.
commands-buried = Una línea empieza por { $word }. En medio de un mensaje, eso no es un comando ni es privado.
commands-stacked = Otra línea empieza por { $word }. No se envió nada: envía los comandos de uno en uno.
commands-correct = { $word } parece una corrección, pero no hay un último mensaje tuyo al que se aplique.
commands-seenIn = Todo el texto sería visible en la conversación { $place }.
commands-asText = Enviar como texto
commands-needsName = Escribe un nombre después de { $word }.
commands-needsChannel = Eso solo funciona en un canal.
commands-onlyName = Escribe solo un nombre después de { $word }. Esa persona se añade a este canal.
commands-nobody = Nadie se llama «{ $name }». No se envió nada.
commands-several = Eso coincide con { LIST($names) }. No se envió nada. Pon el nombre entre comillas: { $word } "{ $first }"
commands-leaveTitle = ¿Salir de { $name }?
commands-leave = Salir
commands-subjectTitle = ¿Cambiar el tema de { $name }?
commands-correctTitle = ¿Corregir tu último mensaje?
commands-correctAction = Corregir

uncalled-outside = { $name } no está en esta conversación y no recibió la notificación.
uncalled-ambiguous = { $text } coincide con varias personas, así que no se notificó a nadie. Escribe el nombre completo.
uncalled-everybody = { $text } no funciona aquí, así que no se notificó a nadie.
uncalled-nobody = Aquí nadie se llama { $text }, así que no se notificó a nadie.
uncalled-add = Añadir a { $name }

unsent-failed =
    { $n ->
        [one] 1 mensaje no se envió.
       *[other] { $n } mensajes no se enviaron.
    }
unsent-waiting =
    { $n ->
        [one] 1 mensaje está en espera de envío.
       *[other] { $n } mensajes están en espera de envío.
    }
unsent-show = Ir a { $name }

about-subject = Tema
about-noSubject = Aún sin tema
about-members =
    { $n ->
        [one] 1 persona
       *[other] { $n } personas
    }
about-private = Canal privado. Solo lo ven sus miembros.
about-owner = Pertenece a { $name }.
about-isOwner = propietario
about-you = tú
about-invite = Añadir personas
about-addButton = Añadir
about-inviteButton = Invitar
about-leave = Salir del canal
about-leaveTitle = ¿Salir del canal?
about-leavePrivate = Para volver, alguien tendrá que añadirte.
about-group = Esta conversación solo la ven quienes están en ella.
about-leaveGroup = Salir de la conversación
about-leaveGroupText = Dejarás de ver sus mensajes.
about-leavePublic = Puedes volver cuando quieras.
about-more = y { $n } más

browse-title = Canales
browse-search = Buscar canales
browse-joined = Eres miembro
browse-archived = Archivado
browse-create = Crear el canal «{ $name }»
browse-createNew = Crear un canal
browse-name = Nombre del canal
browse-private = Privado
browse-privateHint = Solo las personas que se añadan ven el canal y lo que se dice en él.
browse-createButton = Crear canal
browse-nothing = Ningún canal tiene ese nombre.

people-title = Hablar con alguien
people-search = Buscar personas
people-nothing = Nadie tiene ese nombre.
people-several = Hablar con varias personas
people-add = Añadir personas
people-start = Empezar
people-drop = Quitar a { $name }
people-tooMany = Caben { $n } personas además de ti. Para más, crea un canal privado.

switcher-title = Buscar o ir a
switcher-nothing = No hay nada con ese nombre.

help-title = Atajos y comandos
help-keys-send =
    .keys = Enter
    .text = Enviar
help-keys-newLine =
    .keys = Shift Enter
    .text = Nueva línea
help-keys-paste =
    .keys = mod V
    .text = Adjuntar una imagen o un archivo copiados
help-keys-editLast =
    .keys = ↑
    .text = En el campo vacío: editar tu último mensaje
help-keys-toMessages =
    .keys = Shift ↑
    .text = Del campo vacío a los mensajes
help-keys-message =
    .keys = ↑ / ↓
    .text = De un mensaje a otro
help-keys-buttons =
    .keys = ← / →
    .text = Recorrer los botones del mensaje seleccionado
help-keys-actions =
    .keys = R, T, E, L
    .text = Reaccionar, abrir el hilo, editar, copiar el enlace
help-keys-moreActions =
    .keys = Q, F, C
    .text = Citar, reenviar, copiar el texto
help-keys-markUnread =
    .keys = U
    .text = Marcar el mensaje seleccionado como no leído
help-keys-delete =
    .keys = Supr
    .text = Eliminar el mensaje seleccionado
help-keys-cancel =
    .keys = Esc
    .text = Cancelar la edición, cerrar el panel o volver a lo más reciente
help-keys-complete =
    .keys = @  #  :
    .text = Completar un nombre, un canal o un emoji, con Tab
help-keys-shortcuts =
    .keys = mod /
    .text = Mostrar estos atajos

settings-title = Ajustes
settings-language = Idioma
settings-currentPassword = Contraseña actual
settings-needsPassword = Escribe tu contraseña actual para confirmar.
settings-wrongPassword = Esa no es tu contraseña actual. No se cambió nada.
settings-notLoggedOut = Todas tus sesiones siguen abiertas.
settings-passwordHint = Tendrás que volver a iniciar sesión en tus otros dispositivos.
settings-newPassword = Nueva contraseña
settings-passwordChanged = Contraseña cambiada.
settings-logout = Cerrar sesión
settings-unsent =
    { $n ->
        [one] 1 mensaje, borrador o acción aún no se ha enviado y se perderá.
       *[other] { $n } mensajes, borradores o acciones aún no se han enviado y se perderán.
    }
settings-logoutTitle = ¿Cerrar sesión de todos modos?

upgrade-title = La actualización no ha terminado
upgrade-rollBack = El chat funciona, pero las novedades están desactivadas. Aún puedes volver a la versión inmediatamente anterior sin perder ningún mensaje. A una más antigua solo se vuelve con una copia de seguridad.
upgrade-finish = Para terminar, ejecuta
upgrade-chart = , o en Kubernetes define en el chart el valor
upgrade-final = Después ya no podrás volver atrás.

splash-noScript = Papo necesita JavaScript.
splash-late = Papo aún no se ha cargado. Si sigue así, recarga la página. Puede que la red, un proxy o una extensión bloqueen sus archivos, o que el navegador sea demasiado antiguo.
splash-failed = No se pudo cargar un archivo de Papo. Puede que lo bloquee la red, un proxy o una extensión. Se volverá a intentar.
splash-old = Este navegador es demasiado antiguo. Papo necesita Safari 16.4, Firefox 128, Chrome 111 o versiones posteriores.

push-test = Esto es una prueba. Las notificaciones llegan a este dispositivo.
push-signIn = Inicia sesión para leer un mensaje nuevo.
push-forwarded = Reenviado

email-greeting = Hola, { $name }:
email-namelessGreeting = Hola:
email-openChat = Abrir el chat
email-list = { $others } y { $last }
email-moment = { $day }/{ $month }/{ $year }, { $time } UTC
email-invitation-subject = Invitación al chat
email-invitation-by = { $by } te invitó al chat de { $team }.
email-invitation-text = Tienes una invitación al chat de { $team }.
email-invitation-join = Para unirte, elige un nombre y una contraseña.
email-invitation-claim = Tu cuenta «{ $user }» está lista. Solo falta que elijas una contraseña.
email-invitation-accept = Aceptar la invitación
email-invitation-until = La invitación es válida hasta el { $until }.
email-invitation-keep = No reenvíes este correo: cualquiera que tenga el enlace puede unirse en tu lugar.
email-invitation-signOn = Inicia sesión con la cuenta de tu organización.
email-reset-subject = Elige una nueva contraseña
email-reset-text = Alguien pidió una nueva contraseña para tu cuenta «{ $user }» en el chat de { $team }.
email-reset-choose = Elegir una nueva contraseña
email-reset-note = El enlace funciona una vez, en un plazo de { $minutes } minutos. Si no lo pediste, ignora este correo: tu contraseña no cambia.
email-confirmation-subject = Confirma tu dirección de correo
email-confirmation-text = La cuenta «{ $user }» del chat de { $team } quiere usar esta dirección de correo.
email-confirmation-confirm = Confirmar la dirección
email-confirmation-note = Si esa cuenta no es tuya, ignora este correo.
email-unread-subject = Tienes mensajes no leídos
email-unread-text = Esto es lo que te espera en el chat de { $team }.
email-unread-mentions =
    { $count ->
        [one] 1 mención en #{ $channel }, de { $authors }
       *[other] { $count } menciones en #{ $channel }, de { $authors }
    }
email-unread-private =
    { $count ->
        [one] 1 mensaje privado de { $authors }
       *[other] { $count } mensajes privados de { $authors }
    }
email-unread-more =
    { $count ->
        [one] Hay 1 conversación más.
       *[other] Hay { $count } conversaciones más.
    }
email-unread-note = No recibirás otro correo como este hasta que vuelvas al chat.
email-unread-stop = No recibir estos correos
email-alert-subject = Cambió el acceso a tu cuenta
email-alert-text = Tu cuenta «{ $user }» del chat de { $team } se modificó el { $time }.
email-alert-addressReplaced = Esta dirección de correo se reemplazó por otra.
email-alert-addressRemoved = Se quitó esta dirección de correo.
email-alert-passwordSet = Se estableció una nueva contraseña.
email-alert-passwordRemoved = Se quitó la contraseña.
email-alert-factorOn = Se activó el segundo factor.
email-alert-factorOff = Se desactivó el segundo factor.
email-alert-loginConnected = Se conectó un inicio de sesión único.
email-alert-loginDisconnected = Se desconectó el inicio de sesión único.
email-alert-advice = Si no lo hiciste ni lo pediste tú, puede que otra persona tenga tu cuenta. Pide ahora a un administrador que cierre todas tus sesiones.
email-test-subject = Correo de prueba
email-test-text = El chat de { $team } puede enviar correos.
email-test-note = Si el enlace no abre el chat, pide a su operador que corrija PAPO_PAGE_URL.
