use serde::{Deserialize, Serialize};

/// The result of applying an entry. A refusal is a result like any other: retries get it again.
pub type Outcome = papo_replica::Outcome<Refusal>;

/// Defines the refusals: each with its code in the digest, its word on the wire, and its sentence for people.
macro_rules! refusals {
    ($($(#[$doc:meta])+ $Refusal:ident = $code:literal, $word:literal, $portuguese:literal, $english:literal;)*) => {
        /// Why a request in the log changed nothing. Retries get the same refusal.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
        pub enum Refusal {
            $($(#[$doc])+ $Refusal,)*
        }

        impl Refusal {
            /// All of them.
            pub const ALL: &[Self] = &[$(Self::$Refusal),*];

            /// The word for it on the wire (`data.reason`) and in metrics.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$Refusal => $word,)* }
            }

            /// The sentence for people, in Portuguese.
            pub const fn description(self) -> &'static str {
                match self { $(Self::$Refusal => $portuguese,)* }
            }

            /// The sentence for people, in English.
            pub const fn english(self) -> &'static str {
                match self { $(Self::$Refusal => $english,)* }
            }

            /// Its number in digests.
            pub const fn code(self) -> u16 {
                match self { $(Self::$Refusal => $code,)* }
            }
        }
    };
}

refusals! {
    /// The name of the user, or one that looks like it, is taken.
    UserExists = 1, "user_exists", "Usuário já existe",
        "This name is taken.";
    /// The name of the channel, or one that looks like it, is taken.
    ChannelExists = 2, "channel_exists", "Canal já existe",
        "There is a channel with this name already.";
    /// There is no such channel.
    NoSuchChannel = 3, "no_such_channel", "Canal não existe.",
        "There is no such channel.";
    /// There is no such user.
    NoSuchUser = 4, "no_such_user", "Usuário não existe.",
        "There is no such user.";
    /// The recipient of a private message does not exist.
    NoSuchRecipient = 5, "no_such_user", "Usuário de destino não existe.",
        "The recipient does not exist.";
    /// There is no such message.
    NoSuchMessage = 6, "no_such_message", "Mensagem não existe.",
        "There is no such message.";
    /// The author has no right to do that.
    Denied = 7, "denied", "Você não pode fazer isso.",
        "You have no permission for that.";
    /// The name is not valid for a servidor.
    BadServerName = 8, "bad_server_name", "Nenhum servidor pode ter esse nome.",
        "No servidor can have this name.";
    /// There are already as many members as allowed.
    TooManyMembers = 9, "too_many_members", "Já há membros demais.",
        "There are as many members as allowed.";
    /// The last member cannot be removed.
    LastMember = 10, "last_member", "O último membro não pode sair.",
        "The last member cannot leave.";
    /// The author did not prove the name.
    NotAuthenticated = 12, "not_authenticated", "Este nome tem dono: entre com ele antes.",
        "This name belongs to somebody: log in with it first.";
    /// The author was banned from the channel.
    Banned = 13, "removed", "Você foi tirado deste canal. Quem cuida dele pode convidar você de volta.",
        "You were removed from this channel. Its owner can invite you again.";
    /// The invitation was used already, or has expired.
    InvitationUsed = 14, "invitation_used", "Este convite já foi usado, ou venceu.",
        "This invitation was used already, or has expired.";
    /// The channel is archived.
    Archived = 15, "archived", "Este canal está arquivado: ninguém escreve nele.",
        "This channel is archived: nobody can write in it.";
    /// The message has as many reactions as allowed.
    TooManyReactions = 16, "too_many_reactions", "Uma mensagem pode ter 1000 reações, com até 50 emojis diferentes.",
        "A message can have 1000 reactions, with up to 50 different emoji.";
    /// A group would have too few or too many people.
    BadGroup = 17, "bad_group", "Uma conversa em grupo tem de 3 a 20 pessoas, contando você.",
        "A group conversation has 3 to 20 people, including you.";
    /// The channel has had as many names as allowed.
    TooManyNames = 18, "too_many_names", "Este canal já teve 20 nomes. Escolha um deles.",
        "This channel has had 20 names already. Choose one of them.";
    /// The chat would have no administrator left.
    LastAdmin = 19, "last_admin", "O chat ficaria sem administrador. Nomeie outro antes.",
        "The chat would have no administrator left. Appoint another one first.";
    /// As many invitation links are open as allowed.
    TooManyInvitations = 20, "too_many_invitations", "Já há 100 links de convite abertos. Revogue algum antes.",
        "There are 100 open invitation links already. Revoke one first.";
    /// There is no such invitation link.
    NoSuchInvitation = 21, "no_such_invitation", "Link de convite não existe.",
        "There is no such invitation link.";
    /// Servidores do not send pushes to that address.
    BadEndpoint = 22, "bad_endpoint", "O chat só envia notificações a endereços públicos com HTTPS, e só se o operador permitir.",
        "The chat sends notifications only to public addresses with HTTPS, and only if its operator allows that.";
    /// The account has as many tokens, or the channel as many hooks, as allowed.
    TooManyTokens = 23, "too_many_tokens", "Uma conta pode ter 50 tokens, e um canal 50 webhooks. Revogue algum antes.",
        "An account can have 50 tokens, and a channel 50 hooks. Revoke one first.";
    /// There is no such token or hook.
    NoSuchToken = 24, "no_such_token", "Token não existe.",
        "There is no such token.";
    /// There is no such file, or the author may not use it.
    NoSuchFile = 25, "no_such_file", "Arquivo não existe.",
        "There is no such file.";
    /// The file is larger than allowed.
    FileTooLarge = 26, "file_too_large", "O arquivo é maior do que este chat permite.",
        "The file is larger than this chat allows.";
    /// The author's files would exceed their quota.
    AccountQuota = 27, "account_quota", "Seus arquivos passariam da cota da sua conta. Apague alguns antes.",
        "Your files would exceed the quota of your account. Delete some first.";
    /// All files together would exceed their quota.
    ChatQuota = 28, "chat_quota", "Os arquivos deste chat passariam da cota dele. Apague alguns, ou fale com quem o opera.",
        "The files of this chat would exceed its quota. Delete some, or ask its operator.";
    /// The file would take room that a disk keeps for messages.
    NoRoom = 29, "no_room", "Os discos do chat não têm espaço para este arquivo: o que resta é das mensagens. Fale com quem o opera.",
        "The disks of the chat have no room for this file: what is left is kept for messages. Ask its operator.";
    /// Most disks have only their reserve left. Only a servidor says so, never the log.
    DiskFull = 190, "disk_full", "O chat está com o disco cheio, e nada pode ser acrescentado. Apagar ainda funciona, e libera espaço. Avise um administrador.",
        "The chat has a full disk, so nothing can be added. Deleting still works, and frees room. Tell an administrator.";
    /// The chunk is not the next one of its file.
    WrongOffset = 30, "wrong_offset", "Este não é o próximo pedaço do arquivo, ou não tem o tamanho certo.",
        "This is not the next part of the file, or it has the wrong size.";
    /// Bytes of the file are missing.
    IncompleteFile = 31, "incomplete_file", "O arquivo ainda não chegou inteiro.",
        "The file has not arrived in full yet.";
    /// The author has as many unsent files as allowed.
    TooManyUploads = 32, "too_many_uploads", "Você tem 100 arquivos que não estão em nenhuma mensagem. Envie ou cancele algum antes.",
        "You have 100 files that are in no message. Send or cancel one first.";
    /// The file cannot be a profile picture or a thumbnail.
    NotAPicture = 33, "not_a_picture", "Isso pede uma imagem PNG, JPEG, GIF, WebP ou AVIF. Uma foto de perfil pode ter até 1 MiB.",
        "This needs a PNG, JPEG, GIF, WebP or AVIF picture. A profile picture can have up to 1 MiB.";
    /// An edit would leave a message with neither text nor files.
    EmptyMessage = 34, "empty_message", "A mensagem está vazia.",
        "The message is empty.";
    /// The bucket has not stored or returned a chunk. Only a servidor says so, never the log.
    BucketFailed = 35, "bucket_failed", "O bucket dos arquivos não responde como deveria. Tente de novo, ou fale com quem opera o chat.",
        "The bucket for files does not answer as it should. Try again, or ask the operator of the chat.";
    /// The servidores have no memory for more files. Only a servidor says so, never the log.
    TooManyFiles = 36, "too_many_files", "O chat tem tantos arquivos quantos cabem na memória dos servidores. Apague alguns, ou fale com quem o opera.",
        "The chat has as many files as the memory of its servidores holds. Delete some, or ask its operator.";
    /// Nobody would be left to manage the private channel.
    LastInChannel = 37, "last_in_channel", "Ninguém mais ficaria neste canal privado. Convide alguém antes, ou apague o canal.",
        "Nobody would be left in this private channel. Invite somebody first, or delete the channel.";
    /// Only members of a channel have anything unread in it.
    NotAMember = 38, "not_a_member", "Entre no canal antes.",
        "Join the channel first.";
    /// The author has no such section.
    NoSuchSection = 39, "no_such_section", "Seção não existe.",
        "There is no such section.";
    /// The author has as many sections as allowed.
    TooManySections = 40, "too_many_sections", "Você já tem 50 seções. Remova alguma antes.",
        "You have 50 sections already. Remove one first.";
    /// The author has arranged as many conversations as allowed.
    TooManyArranged = 41, "too_many_arranged", "Você já tem 1000 conversas favoritas, fechadas ou em seções. Tire alguma antes.",
        "You have 1000 conversations that are favourites, closed or in sections. Take one out first.";
    /// A channel cannot be closed.
    NotClosable = 42, "not_closable", "Só conversas privadas podem ser fechadas. Saia do canal, ou silencie-o.",
        "Only private conversations can be closed. Leave the channel, or mute it.";
    /// The author has saved as many messages as allowed.
    TooManySaved = 43, "too_many_saved", "Você já tem 1000 mensagens salvas. Tire alguma antes.",
        "You have 1000 saved messages already. Take one out first.";
    /// The author shares no channel with that guest.
    GuestOutOfReach = 44, "guest_out_of_reach", "Só quem está em um canal com um convidado pode escrever para ele.",
        "Only people who share a channel with a guest can write to them.";
    /// The end date of a guest has passed.
    EndInThePast = 45, "end_in_the_past", "A data final já passou. Escolha uma no futuro.",
        "The end date has passed. Choose one in the future.";
    /// The messages of the account are being deleted.
    StillDeleting = 46, "still_deleting", "As mensagens desta conta ainda estão sendo apagadas. Tente de novo daqui a pouco.",
        "The messages of this account are still being deleted. Try again in a moment.";
    /// Another person has that name in the company's directory.
    UserNameTaken = 47, "user_name_taken", "Outra pessoa já tem este userName.",
        "Another person has this userName already.";
    /// The request needs a code of the second factor.
    CodeRequired = 48, "code_required", "Esta conta tem um segundo fator: informe o código dele. No terminal e em scripts, use um token.",
        "This account has a second factor: give its code. In the terminal and in scripts, use a token.";
    /// The code is wrong.
    WrongCode = 49, "wrong_code", "O código está errado.",
        "The code is wrong.";
    /// The code, or a later one, was used.
    CodeUsed = 50, "code_used", "Este código já foi usado. Use o próximo.",
        "This code was used already. Use the next one.";
    /// Too many codes were wrong.
    TooManyCodes = 51, "too_many_codes", "Houve códigos errados demais. Espere um minuto, ou até uma hora se foram muitos.",
        "Too many codes were wrong. Wait a minute, or up to an hour if there were many.";
    /// The author needs a second factor first.
    SecondFactorRequired = 52, "second_factor_required", "Ative antes um segundo fator, na página do chat.",
        "Turn on a second factor first, in the web app.";
    /// Only some people may post in the channel.
    AnnouncementsOnly = 53, "announcements_only", "Só algumas pessoas publicam neste canal de anúncios. Você pode reagir e responder.",
        "Only some people post in this channel for announcements. You can react and reply.";
    /// A standard or a custom emoji has that name.
    EmojiExists = 54, "emoji_exists", "Já existe um emoji com este nome.",
        "There is an emoji with this name already.";
    /// There is no such custom emoji.
    NoSuchEmoji = 55, "no_such_emoji", "Emoji não existe.",
        "There is no such emoji.";
    /// The chat has as many custom emoji as allowed.
    TooManyEmoji = 56, "too_many_emoji", "O chat já tem 50.000 emojis personalizados. Remova algum antes.",
        "The chat has 50,000 custom emoji already. Remove one first.";
    /// The file cannot be a custom emoji.
    BadEmojiPicture = 57, "bad_emoji_picture", "Um emoji é uma imagem PNG, JPEG, GIF, WebP ou AVIF de até 1 MiB e 2048 pixels de lado.",
        "An emoji is a PNG, JPEG, GIF, WebP or AVIF picture of up to 1 MiB and 2048 pixels a side.";
    /// The session cannot end: without it, a name that has no password could never be proven again.
    NoPassword = 11, "no_password", "Este nome não tem senha: sem a sessão, ninguém mais entraria com ele. Dê-lhe uma senha antes.",
        "This name has no password: without the session, nobody could log in with it again. Give it a password first.";
    /// The new password is too easy to guess.
    WeakPassword = 58, "weak_password", "Escolha uma senha de 8 caracteres ou mais, que não seja o seu nome, uma sequência ou uma senha comum.",
        "Choose a password of 8 or more characters that is not your name, a sequence or a common password.";
    /// The chat accepts no passwords.
    PasswordsOff = 59, "passwords_off", "As senhas estão desligadas neste chat. Entre pelo login único, ou use um token.",
        "Passwords are turned off in this chat. Use single sign-on, or a token.";
    /// The author would be locked out.
    NoSignOn = 60, "no_sign_on", "Conecte antes a sua conta ao login único.",
        "Connect your account to single sign-on first.";
    /// No refused login has that identity.
    NoSuchLogin = 61, "no_such_login", "Este login recusado não está mais na lista.",
        "This refused login is no longer in the list.";
    /// The account must be active for that.
    AccountDeactivated = 62, "account_deactivated", "Esta conta está desativada. Reative-a antes.",
        "This account is deactivated. Reactivate it first.";
    /// The person seems to have an account with a password.
    ConnectFirst = 63, "connect_first", "Parece que você já tem uma conta. Entre com a senha dela e conecte este login, ou peça isso a um administrador.",
        "You seem to have an account already. Log in with its password and connect this login, or ask an administrator to.";
    /// An account waits for the person, but nothing proves that it is theirs.
    AddressUnverified = 64, "address_unverified", "Confirme o seu e-mail no provedor, ou peça a um administrador que conecte este login à sua conta.",
        "Verify your e-mail address at the provider, or ask an administrator to connect this login to your account.";
    /// Only an administrator can say who the person is.
    AskAdministrator = 65, "ask_administrator", "Um administrador precisa decidir qual conta é a sua.",
        "An administrator must decide which account is yours.";
    /// The channel is not private.
    AlreadyPublic = 66, "already_public", "Este canal já é público.",
        "This channel is public already.";
    /// The channel is a group or an imported private conversation.
    PrivateConversation = 67, "private_conversation", "Uma conversa particular nunca se torna pública.",
        "A private conversation never becomes public.";
    /// A setup link works only while the chat has no administrator.
    SetupEnded = 68, "setup_ended", "Este chat já tem um administrador, e por isso o link de configuração não vale mais.",
        "This chat has an administrator already, so the setup link no longer works.";
    /// The request came with a token that only reads. Only a servidor says so, never the log.
    ReadOnlyToken = 69, "read_only_token", "Este token só serve para ler.",
        "This token only reads.";
    /// The account is a person's or a hook's.
    NotABot = 70, "not_a_bot", "Isto pede a conta de um bot.",
        "This needs the account of a bot.";
    /// Clients handle a command of that name themselves.
    BuiltInCommand = 71, "built_in_command", "O Papo já usa um comando com este nome. Escolha outro.",
        "Papo itself uses a command with this name. Choose another one.";
    /// Another bot has that command.
    CommandTaken = 72, "command_taken", "Outro bot já tem um comando com este nome.",
        "Another bot has a command with this name already.";
    /// The chat has as many commands as allowed.
    TooManyCommands = 73, "too_many_commands", "O chat já tem 1000 comandos. Remova algum antes.",
        "The chat has 1000 commands already. Remove one first.";
    /// No bot that the author can reach has that command.
    NoSuchCommand = 74, "no_such_command", "Comando não existe.",
        "There is no such command.";
    /// The message has no such button, menu or option.
    NoSuchControl = 75, "no_such_control", "A mensagem não tem este botão ou esta opção, ou não tem mais.",
        "The message does not have this button or option, or no longer has it.";
    /// Several controls of the message fit the request.
    AmbiguousControl = 76, "ambiguous_control", "Vários botões têm este `action_id`. Informe também o `block_id`.",
        "Several buttons have this `action_id`. Give the `block_id` too.";
    /// The bot can no longer get a press of that message.
    BotGone = 77, "bot_gone", "O bot desta mensagem foi desativado, ou não está nesta conversa.",
        "The bot of this message is deactivated, or is not in this conversation.";
    /// As many commands and presses wait as allowed.
    TooManyInteractions = 78, "too_many_interactions", "Há comandos e cliques demais esperando por bots. Tente de novo em dois minutos.",
        "Too many commands and presses are waiting for bots. Try again in two minutes.";
    /// The command or the press is unknown, too old, or somebody else's.
    NoSuchInteraction = 79, "no_such_interaction", "Este comando ou clique não existe, ou tem mais de meia hora.",
        "There is no such command or press, or it is older than half an hour.";
    /// The bot has answered other bots too often.
    BotLoop = 80, "bot_loop", "Este bot já respondeu a outros bots 30 vezes em um minuto, ou 300 em uma hora. Talvez estejam respondendo um ao outro.",
        "This bot has answered other bots 30 times in a minute, or 300 times in an hour. They may be answering each other.";
    /// An account or another channel has that name.
    HandleTaken = 81, "handle_taken", "Uma conta ou outro canal já usa este nome.",
        "A person, a bot or another channel already has this name.";
    /// The chat has as many handles as allowed.
    TooManyHandles = 82, "too_many_handles", "Já há 1000 canais com um nome para menções. Remova algum antes.",
        "The chat has 1000 handles already. Remove one first.";
    /// The author has no such scheduled message.
    NotScheduled = 83, "no_such_message", "Esta mensagem não está agendada. Talvez já tenha sido enviada, alterada ou cancelada.",
        "This message is not scheduled. It may have been sent, changed or withdrawn.";
    /// The time of a scheduled message has passed.
    TimeHasPassed = 84, "time_has_passed", "Este horário já passou. Escolha um no futuro.",
        "This time has passed. Choose one in the future.";
    /// The author has as many scheduled messages as allowed.
    TooManyScheduled = 85, "too_many_scheduled", "Você já tem 1000 mensagens agendadas. Cancele alguma antes.",
        "You have 1000 scheduled messages already. Withdraw one first.";
    /// A scheduled message is held back after a restore. No request gets this answer.
    Restored = 86, "restored", "O chat foi restaurado, e esta mensagem talvez já tenha sido enviada. Agende-a de novo, se quiser.",
        "The chat was restored, and this message may have been sent already. Schedule it again if you want to.";
    /// The chat has no mail server, or is a rehearsal. Only a servidor says so, never the log.
    MailOff = 87, "mail_off", "Este chat não envia e-mails: o operador não indicou um servidor, ou isto é um ensaio de restauração.",
        "This chat sends no mail: its operator has named no server, or this is the rehearsal of a restore.";
    /// The account has no e-mail address.
    NoAddress = 88, "no_address", "Esta conta não tem endereço de e-mail.",
        "This account has no e-mail address.";
    /// The author has asked for too many mails, or too many wait.
    TooManyMails = 89, "too_many_mails", "Foram pedidos e-mails demais. Tente de novo em uma hora.",
        "Too many mails were asked for. Try again in an hour.";
    /// The link of a mail does not work.
    BadMailLink = 90, "bad_mail_link", "Este link venceu, já foi usado, ou é de outra conta.",
        "This link has expired, was used already, or belongs to another account.";
    /// Another account has that e-mail address.
    AddressTaken = 91, "address_taken", "Outra conta já tem este endereço de e-mail.",
        "Another account has this e-mail address already.";
    /// The account needs no invitation.
    AccountInUse = 92, "account_in_use", "Esta conta já está em uso, e não precisa de convite.",
        "This account is in use already, and needs no invitation.";
    /// A scheduled message is held back, because a thief may have written it. No request gets this answer.
    SessionsEnded = 93, "sessions_ended", "Um administrador encerrou todas as suas sessões. Agende esta mensagem de novo, se ela for sua.",
        "An administrator has ended all your sessions. Schedule this message again if it is yours.";
    /// An invitation is for the name of a bot, a hook or a handle. Only a servidor says so, never the log.
    NotAPerson = 94, "not_a_person", "Este nome é de um bot, de um webhook ou das menções de um canal. Uma pessoa precisa de um convite para outro nome.",
        "This name belongs to a bot, a webhook or the handle of a channel. A person needs an invitation for another name.";
    /// The request has met a bug, and a retry would meet it again. Only a service says so, never the log.
    /// A write has had no effect, unless the bug was in making its answer.
    Bug = 95, "bug", "Este pedido esbarrou em um defeito do Papo. Avise quem opera o chat.",
        "This request has met a bug in Papo. Tell the operator of the chat.";
    /// No channel has that handle.
    NoSuchHandle = 96, "no_such_handle", "Nenhum canal tem este nome para menções.", "No channel has this handle.";
    /// No servidor has a good copy of a chunk, or the bucket has lost it. Only a servidor says so, never the log.
    FileLost = 97, "file_lost", "Este arquivo se perdeu: o chat não tem mais uma cópia intacta. Ele precisa ser enviado de novo.",
        "This file is lost: the chat no longer has a good copy. It must be sent again.";
    /// The author's list of devices has no such row.
    NoSuchDevice = 98, "no_such_device", "Este aparelho não está na sua lista. Consulte a lista de novo.",
        "This device is not in your list. Look at the list again.";
    /// The name is that of another channel than the author expected.
    ChannelReplaced = 99, "channel_replaced", "Este nome agora é de outro canal, e não daquele que você viu.",
        "This name now belongs to another channel than the one that you saw.";
    /// The name is that of another account than the author expected.
    UserReplaced = 100, "user_replaced", "Este nome agora é de outra conta, e não daquela que você viu.",
        "This name now belongs to another account than the one that you saw.";
    /// The author expected a private channel.
    MadePublic = 101, "made_public", "Isto foi escrito para um canal privado, mas o canal agora é público.",
        "This was written for a private channel, but the channel is public now.";
    /// The text has a later revision than the author expected.
    TextChanged = 102, "text_changed", "O texto mudou depois que você o viu.",
        "The text has changed since you saw it.";
    /// A key of the expectation is about something that the write does not have.
    BadExpectation = 103, "bad_expectation",
        "`expect` não serve para este pedido: `id` pede um canal ou uma pessoa, `private` um canal, `link` uma mensagem, e `revision` um texto.",
        "`expect` does not fit this request: `id` needs a channel or a person, `private` a channel, `link` a message, and `revision` a text.";
    /// The expectation has an index that the log has not reached.
    HistoryChanged = 104, "history_changed", "`expect` tem um índice a que este chat não chegou. Talvez ele tenha sido restaurado: leia de novo.",
        "`expect` has an index that this chat has not reached. It may have been restored, so read again.";
    /// The coordinator has no room for more streamed answers.
    TooMuchStreamed = 105, "too_much_streamed", "Há respostas demais sendo transmitidas agora. Envie esta de uma só vez.",
        "Too many answers are being streamed now. Send this one as a whole.";
    /// The author has no such modal or Home tab.
    NoSuchView = 106, "no_such_view", "Este formulário não existe, ou já foi fechado.",
        "This form does not exist, or has been closed.";
    /// The view has another revision, or another view lies on it.
    ViewChanged = 107, "view_changed", "O formulário mudou depois que você o viu.",
        "The form has changed since you saw it.";
    /// An earlier submission of the view waits for its bot.
    SubmissionWaits = 108, "submission_waits", "Este formulário já foi enviado, e o bot ainda não respondeu.",
        "This form has been sent already, and the bot has not answered yet.";
    /// The values do not fit the layout.
    InvalidValues = 109, "invalid_values", "Um campo obrigatório está vazio, um texto não segue as regras do seu campo, ou uma escolha não está entre as oferecidas.",
        "A required field is empty, a text breaks the rules of its field, or a choice is not among those offered.";
    /// A shortcut is for a message that its bot may not read.
    BotCannotRead = 110, "bot_cannot_read", "Este bot não pode ler esta conversa, e por isso não recebe a mensagem.",
        "This bot may not read this conversation, so it cannot get the message.";
    /// The interaction has opened a modal already.
    TriggerUsed = 111, "trigger_used", "Esta interação já abriu um formulário.",
        "This interaction has opened a form already.";
    /// The interaction is too old to open a modal.
    TriggerExpired = 112, "trigger_expired", "Uma interação só abre um formulário em até três minutos.",
        "An interaction can open a form only within three minutes.";
    /// The stack has as many modals as allowed.
    PushLimitReached = 113, "push_limit_reached", "Já há três formulários um sobre o outro.",
        "Three forms lie on each other already.";
    /// Another view of the bot has that `external_id`.
    DuplicateExternalId = 114, "duplicate_external_id", "Outro formulário deste bot já tem este `external_id`.",
        "Another view of this bot has this `external_id` already.";
    /// The chat has no LiveKit server, or is a rehearsal.
    NoCalls = 115, "no_calls", "Este chat não tem chamadas: elas não foram configuradas, ou ele é um ensaio de restauração.",
        "This chat has no calls: they are not set up, or it is the rehearsal of a restore.";
    /// A conversation has one call at a time.
    CallRunning = 116, "call_running", "Esta conversa já tem uma chamada. Entre nela.",
        "This conversation has a call already. Join that one.";
    /// The call has ended, or the asker may not be in it.
    NoSuchCall = 117, "no_such_call", "Esta chamada terminou, ou você não pode participar dela.",
        "This call has ended, or you may not take part in it.";
    /// A flag of the servers decides this, or an operator has closed registration.
    SetByOperator = 118, "set_by_operator", "Só quem opera os servidores pode mudar isso, com `--registration` ou `--mode`.",
        "Only the operator of the servers can change this, with `--registration` or `--mode`.";
    /// The request would set the address that a recovery has suspended. Only a servidor says so, never the log.
    AddressSuspended = 125, "address_suspended", "Este e-mail está suspenso, porque um invasor pode tê-lo definido. Informe outro, ou apague-o. Se ele está certo, um administrador pode restabelecê-lo.",
        "This e-mail address is suspended, because a thief may have set it. Enter another one, or erase it. If it is right, an administrator can reinstate it.";
    /// The request would connect the login that a recovery has suspended.
    LoginSuspended = 126, "login_suspended", "Este login está suspenso, porque um invasor pode tê-lo conectado. Se ele está certo, um administrador pode restabelecê-lo.",
        "This login is suspended, because a thief may have connected it. If it is right, an administrator can reinstate it.";
    /// A scheduled message has lost its channel.
    ChannelDeleted = 140, "channel_deleted", "O canal foi apagado. Esta mensagem agora está endereçada a você.",
        "The channel was deleted. This message is now addressed to you.";
    /// The update of a modal has no title. Only a servidor says so, never the log.
    TitleRequired = 119, "title_required", "Um formulário precisa de `title`, também ao ser atualizado.",
        "A modal needs a `title`, also when it is updated.";
    /// Another section of the author has that name. Only a servidor says so, never the log.
    SectionExists = 170, "section_exists", "Você já tem uma seção com este nome.",
        "You have a section with this name already.";
    /// Each place of the link is used, or reserved for somebody who was mailed. Only a servidor says so, never the log.
    NoFreePlace = 150, "no_free_place", "Este link de convite não tem mais vaga: todas foram usadas, ou estão reservadas para quem recebeu um e-mail.",
        "This invitation link has no place left: all are used, or reserved for people who were mailed.";
    /// A search is past one of its limits. Only a service says so, never the log.
    QueryTooLong = 212, "query_too_long", "Uma busca pode ter 64 palavras, 40 filtros e 8192 bytes. Em chinês, japonês, coreano e tailandês, cada caractere conta como uma palavra. Encurte-a.",
        "A search can have 64 words, 40 filters and 8192 bytes. In Chinese, Japanese, Korean and Thai, each character counts as a word. Shorten it.";
    /// The author's long texts and files take their share of the disks. Only a servidor says this and the next four, never the log.
    DiskQuota = 180, "disk_quota", "Suas mensagens longas e seus arquivos passariam da parte dos discos que cabe a uma conta. Apague alguns antes.",
        "Your long messages and files would exceed one account's share of the disks. Delete some first.";
    /// What the author has made takes their share of the memory.
    MemoryQuota = 181, "memory_quota", "Você já criou tantos canais, grupos, bots, webhooks e arquivos quantos uma conta pode ter. Apague alguns antes.",
        "You have made as many channels, groups, bots, hooks and files as one account may have. Delete some first.";
    /// The author has used up their allowance of writes.
    WriteQuota = 182, "write_quota", "Esta conta escreveu demais nos últimos tempos. Parte da cota volta a cada hora, e apagar ainda funciona.",
        "This account has written too much lately. Part of its quota returns each hour, and deleting still works.";
    /// The author has half of something of which the chat has a fixed number.
    ShareQuota = 183, "share_quota", "Você já tem metade dos nomes para menções, comandos ou emojis que o chat pode ter. Remova algum antes.",
        "You have half of the handles, commands or emoji that the chat can have. Remove one first.";
    /// The names of accounts and channels take their part of the memory.
    NamesFull = 184, "names_full", "O chat tem tantos nomes de contas e canais quantos cabem na memória dos servidores. Um administrador pode apagar alguns, e quem opera o chat pode dar mais memória.",
        "The chat has as many names of accounts and channels as the memory of its servers holds. An administrator can delete some, and its operator can add memory.";
    /// Another report for the same key, or a call, has come between the decision about this one and its entry.
    ReportOvertaken = 200, "report_overtaken", "Outra entrega sobre o mesmo assunto chegou ao mesmo tempo. Tente de novo.",
        "Another delivery about the same thing arrived at the same time. Try again.";
    /// No browser of the author gets pushes.
    NoSubscription = 201, "no_subscription", "Nenhum navegador seu recebe notificações push. Ative-as em um antes.",
        "None of your browsers gets pushes. Turn on notifications in one first.";
    /// The person does not let others notify them while they are silenced.
    NotifyAnywayForbidden = 202, "notify_anyway_forbidden", "Esta pessoa não permite ser notificada enquanto está em silêncio.",
        "This person does not let others notify them while they are silenced.";
    /// The author has notified that person anyway within the last day.
    NotifiedAnywayToday = 203, "notified_anyway_today", "Você já notificou esta pessoa mesmo assim nas últimas 24 horas.",
        "You have already notified this person anyway in the last 24 hours.";
    /// A scheduled message has files, or is a part of a long text.
    CannotRepeat = 204, "cannot_repeat", "Uma mensagem com arquivos, ou em várias partes, não pode se repetir.",
        "A message with files, or in several parts, cannot repeat.";
    /// No user group has that id or that name.
    NoSuchGroup = 220, "no_such_group", "Este grupo de usuários não existe.",
        "This user group does not exist.";
    /// Another user group of the same source has that name. Only a servidor says so, never the log.
    GroupExists = 221, "group_exists", "Já existe um grupo de usuários com este nome.",
        "A user group with this name exists already.";
    /// The chat has as many user groups as it may have, or the channel as many ties.
    TooManyGroups = 222, "too_many_groups", "Um canal pode estar ligado a 20 grupos de usuários, e o chat pode ter 10.000. Remova algum antes.",
        "A channel can be tied to 20 user groups, and the chat can have 10,000. Remove one first.";
}

/// An outcome as a number. It is part of the state's digest.
pub const fn code(outcome: Outcome) -> u16 {
    match outcome {
        Outcome::Done => 0,
        Outcome::Refused(refusal) => refusal.code(),
    }
}
