### O Papo em português do Brasil. Os comentários estão em en.ftl.

language-name = Português

others = mais { $n }
quoted = “{ $text }”
close = Fechar
cancel = Cancelar
save = Salvar
retry = Tentar de novo
loading = Carregando…
online = On-line
linkNotFound = Essa mensagem foi apagada, ou está numa conversa que você não pode ver.
missed =
    { $n ->
        [1] 1 mensagem nova enquanto você estava fora
       *[other] { $n } mensagens novas enquanto você estava fora
    }
restored = O chat voltou a um backup. As últimas mensagens podem não existir mais.
rateLimited =
    { $seconds ->
        [0] Foram tentativas demais. Espere um pouco e tente de novo.
        [1] Foram tentativas demais. Espere 1 segundo e tente de novo.
       *[other] Foram tentativas demais. Espere { $seconds } segundos e tente de novo.
    }
badRequest =
    { IF($description) ->
        [yes] { $description }
       *[no] O chat não aceita isso. Confira o que você escreveu.
    }

team-deletedAccount = (conta apagada)
team-muted = Silenciada
team-joined =
    { $names ->
        [1] { LIST($names) } entrou
       *[other] { LIST($names) } entraram
    }
team-home-greeting = Boas-vindas, { $name }
team-home-join = Entre em um canal, ou escreva para alguém da equipe.
team-home-channelStep =
    .title = Crie o primeiro canal
    .text = Quem chegar depois pode começar por ele.
team-home-invitationStep =
    .title = Convide sua equipe
    .text = Um link basta para todo mundo.
team-home-firstChannel = geral
team-home-channels = Canais deste chat
team-home-people = Quem está aqui
team-profile-title = Perfil
team-profile-displayName = Nome de exibição
team-profile-hint = Os outros o veem no lugar de “{ $user }”, que continua sendo seu nome para entrar.
team-profile-rules = Um nome de exibição tem no máximo 64 letras, e não tem dois-pontos.
team-profile-saved = Salvo. Os outros veem você como “{ $name }”.
team-profile-offer = Os outros veem você como “{ $user }”.
team-profile-choose = Escolher um nome de exibição
team-profile-decline = Manter este nome
team-channels-title = Todos os canais
team-channels-none = Ainda não há nenhum canal.
team-channels-empty =
    .title = Nenhum canal ainda
    .text = Crie um para cada projeto ou assunto.
team-channels-noneHere = Não há nenhum canal assim.
team-channels-needsName = Dê um nome ao canal.
team-channels-join = Entrar
team-channels-joinNamed = Entrar em #{ $name }
team-channels-default = Canal padrão
team-channels-defaultHint = Quem criar uma conta de agora em diante já entra nele.
team-announcements-title = Anúncios
team-announcements-explain = Em um canal de anúncios, só algumas pessoas publicam, fixam mensagens e mudam o assunto. Todo mundo pode reagir e responder.
team-announcements-only = Só para anúncios
team-announcements-onlyHint = Quem cuida do canal e os webhooks dele sempre podem publicar.
team-announcements-posters = Quem mais pode publicar
team-announcements-note = Este canal é para anúncios. Todo mundo pode reagir e responder às mensagens.
team-announcements-who = Só { LIST($names, "as pessoas que cuidam do canal") } publicam aqui.
team-announcements-restricted = { $name } escolheu quem pode publicar anúncios aqui
team-announcements-opened = { $name } deixou todo mundo publicar aqui
team-abandoned-title = Canais privados e grupos abandonados
team-abandoned-hint = Não resta ninguém ativo neles. Você não pode lê-los, mas pode apagá-los.
team-abandoned-deleteNamed = Apagar #{ $name }
team-abandoned-deleteText = As mensagens e os arquivos dele são apagados, também para quem tiver a conta reativada. Não dá para voltar atrás.
team-people-title = Todas as pessoas
team-people-none = Não há nenhuma conta assim.
team-people-admin = administra o chat
team-people-adminMark = Admin
team-people-removed = conta desativada
team-people-manage = Gerenciar { $name }
team-manage-appoint = Adicionar à administração
team-manage-appointTitle = Adicionar { $name } à administração?
team-manage-appointText = Quem administra convida e tira pessoas, redefine senhas, apaga contas e adiciona outras pessoas à administração.
team-manage-appointed = { $name } agora administra o chat.
team-manage-dismiss = Tirar da administração
team-manage-dismissTitle = Tirar { $name } da administração?
team-manage-dismissText = A conta continua. Os links de convite que ela criou deixam de valer.
team-manage-dismissSelf = Você não poderá voltar por conta própria. Os links de convite que você criou deixam de valer.
team-manage-dismissed = { $name } não administra mais o chat.
team-manage-byOperator = O operador nomeou essa pessoa. Você não pode tirá-la da administração.
team-manage-dismissFirst = Para apagar a conta dessa pessoa ou redefinir a senha dela, tire-a antes da administração.
team-manage-editProfile = Editar perfil
team-manage-reset = Link para uma senha nova
team-manage-review = Revisar acessos recentes
team-manage-endSessions = Encerrar todas as sessões
team-manage-resetFactor = Redefinir a verificação em duas etapas
team-manage-readmit = Reativar
team-manage-mailInvitation = Convidar por e-mail
team-manage-claim = Link para o primeiro acesso
team-manage-makeGuest = Tornar convidado
team-manage-guestUntil = Alterar a data final
team-manage-makeMember = Tornar membro
team-manage-email = Alterar o e-mail
team-manage-link = Link pessoal
team-manage-linkText = Mande este link só para { $name }. Quem o abrir escolhe uma senha nova para a conta, o que encerra as sessões e os tokens dela. Ele vale uma vez, por 7 dias.
team-manage-remove = Desativar
team-manage-cleanUp = Limpar depois de um abuso
team-manage-deleteMessages = Apagar todas as mensagens
team-manage-delete = Apagar a conta
team-manage-deleteTitle = Apagar a conta de { $name }?
team-manage-deleteText = O nome é apagado, e qualquer pessoa poderá usá-lo. As mensagens que não forem apagadas antes continuam, sem nome. Não dá para voltar atrás.
team-manage-deleted = A conta de { $name } foi apagada.
team-invite-title = Convidar pessoas
team-invite-linkTitle = Convidar com um link
team-invite-linkHint = Quem o abrir pode criar uma conta.
team-invite-namedTitle = Convidar uma pessoa pelo nome
team-invite-namedHint = O link só cria uma conta com este nome. Ele vale uma vez, por 7 dias.
team-invite-hasAccount = { $name } já tem conta. Para uma senha nova, use Pessoas, na administração.
team-invite-uses = Para quantas pessoas
team-invite-unlimited = Sem limite
team-invite-expiry = Vale por
team-invite-lifetime =
    { $days ->
        [1] 1 dia
       *[other]
            { IF($days) ->
                [yes] { $days } dias
               *[no] Sem prazo
            }
    }
team-invite-create = Criar link
team-invite-linkBy = Link de { $name }
team-invite-open = Links ativos
team-invite-none = Nenhum link ativo.
team-invite-used =
    { IF($uses) ->
        [yes] Usos: { $used } de { $uses }
       *[no]
            { $used ->
                [0] Ainda não foi usado
                [1] Usado 1 vez
               *[other] Usado { $used } vezes
            }
    }
team-invite-until = até { $time }
team-invite-forever = sem prazo
team-invite-revoke = Revogar
team-invite-revokeTitle = Revogar este link?
team-invite-revokeText = Ninguém mais cria uma conta com ele. Quem já criou continua no chat.
team-invite-closed = O cadastro deste chat está fechado. Só o operador cria convites, com “papo invite”.
team-invite-addressTitle = Mande este endereço para sua equipe
team-invite-addressHint = Quem conseguir abri-lo pode criar uma conta.
team-invite-address = Endereço do chat
team-invite-onlyAdmins = Só quem administra este chat pode convidar pessoas
team-invite-ask = Peça um link a { LIST($names, type: "disjunction") }.
team-copy-action = Copiar
team-copy-done = Copiado.
team-copy-failed = O navegador não deixa a página copiar. O texto está selecionado: copie-o você.
team-ended-removed =
    { IF($by) ->
        [yes] { $by } tirou você de { $place }.
       *[no] Tiraram você de { $place }.
    }
team-ended-archived = { $by } arquivou { $place }.
team-ended-deleted = { $place } foi apagado.
team-ended-unknown = Você não está mais em { $place }: tiraram você, você saiu em outro aparelho, ou o canal foi apagado.
team-ended-account = A conta dessa pessoa foi apagada, por isso não dá mais para escrever a ela.
team-ended-unseen = Você não tem mais um canal em comum com { $name }, por isso não dá para escrever a essa pessoa.
team-ended-expelled = A conta { $name } está desativada, e não recebe mensagens.

tokens-title = Tokens e bots
tokens-mark = Bot
tokens-botOf = bot de { $owner }
tokens-badName = Esse nome não serve. Use até 64 letras, sem dois-pontos nem caracteres invisíveis.
tokens-lost = Foi criado, mas o segredo se perdeu no caminho. Revogue-o e crie outro.
tokens-created =
    { IF($maker) ->
        [yes] criado em { $time } por { $maker }
       *[no] criado em { $time }
    }
tokens-revoke = Revogar
tokens-revokeNamed = Revogar { $name }
tokens-revokeTitle = Revogar “{ $name }”?
tokens-revokeText = O que usa esse segredo para de funcionar na hora. As mensagens ficam. Não dá para desfazer.
tokens-command = Teste com curl
tokens-hello = Olá!
tokens-done = Pronto
tokens-paused = Pausado até o próximo login único
tokens-ending-willEnd = Estes tokens em seu nome também terminam. Os tokens de bots continuam valendo.
tokens-ending-keep = Manter estes tokens
tokens-ending-keepHint = Mantenha-os só se você criou cada um, e mais ninguém os tem.
tokens-ending-title = Seus tokens terminaram
tokens-ending-haveEnded = Estes tokens terminaram com a senha antiga. Crie outros para os programas que você ainda usa.
tokens-token-title = Seus tokens
tokens-token-hint = Um token age em seu nome até você revogá-lo, trocar a senha ou sair em todos os aparelhos.
tokens-token-name = Nome do novo token
tokens-token-example = notebook
tokens-token-create = Criar token
tokens-token-needsPassword = Só contas com senha ou login único podem ter tokens.
tokens-token-shownTitle = Novo token de { $user }
tokens-token-once = Copie agora: ele não aparece de novo. Quem tem o token pode ler e escrever como essa conta.
tokens-token-label = Token
tokens-token-terminal = O comando envia uma mensagem privada para você. No terminal, abra o cliente e cole o token no lugar do nome. Scripts o passam em PAPO_TOKEN.
tokens-bot-title = Bots
tokens-bot-hint = Um bot é uma conta para um programa. Ele começa sem nenhum canal.
tokens-bot-onlyAdmins = Só quem administra o chat pode criar bots.
tokens-bot-none = Ainda não há nenhum bot.
tokens-bot-name = Nome do novo bot
tokens-bot-create = Criar bot
tokens-bot-tokens =
    { $n ->
        [0] nenhum token
        [1] 1 token
       *[other] { $n } tokens
    }
tokens-bot-showAll = Mostrar todos os { $n } bots
tokens-bot-firstToken = primeiro token
tokens-bot-delete = Apagar o bot
tokens-bot-deleteTitle = Apagar o bot { $name }?
tokens-bot-deleteText = Os tokens dele param de funcionar, e o nome fica livre. As mensagens que não forem apagadas antes ficam, sem nome. Não dá para desfazer.
tokens-hook-title = Webhooks
tokens-hook-name = Nome do novo webhook
tokens-hook-hint = Um endereço pelo qual Alertmanager, Grafana, GitLab e outros escrevem aqui, com esse nome.
tokens-hook-create = Criar webhook
tokens-hook-taken = Esse nome já está em uso. Escolha outro.
tokens-hook-shownTitle = Novo webhook { $name }
tokens-hook-once = Copie agora: ele não aparece de novo. Quem tem o endereço pode escrever neste canal.
tokens-hook-label = Endereço
tokens-hook-usage = Use o endereço onde um programa pede um webhook do Slack ou do Mattermost.
tokens-factor-title = Verificação em duas etapas
tokens-factor-needsPassword = Ela protege senhas, e a sua conta não tem uma. No login único, quem pede a segunda etapa é o seu provedor.
tokens-factor-isOn = Está ativada. Códigos de recuperação restantes: { $left }. Para ter novos, ou trocar de celular, desative e ative de novo.
tokens-factor-setUp = Configurar
tokens-factor-scan = Leia a imagem com um aplicativo autenticador. Se ele está neste aparelho, toque nela.
tokens-factor-qr = Código QR para o seu aplicativo autenticador
tokens-factor-secret = Ou informe esta chave no aplicativo
tokens-factor-firstCode = Código do app
tokens-factor-enable = Ativar
tokens-factor-enabled = Está ativada, e os seus outros aparelhos foram desconectados.
tokens-factor-lost = Está ativada, mas os códigos de recuperação se perderam no caminho. Recarregue a página, desative e ative de novo.
tokens-factor-recovery = Códigos de recuperação
tokens-factor-keep = Guarde estes códigos em lugar seguro: eles não aparecem de novo. Se você perder o celular, cada um vale uma vez no lugar do aplicativo.
tokens-factor-download = Baixar os códigos
tokens-factor-fileName = papo-codigos-de-recuperacao.txt
tokens-factor-fileTitle = Códigos de recuperação de { $user } para o Papo em { $host }. Cada um vale uma vez.
tokens-factor-kept = Já guardei
tokens-factor-disable = Desativar
tokens-factor-disableTitle = Desativar a verificação em duas etapas?
tokens-factor-code = Código de verificação
tokens-factor-codeHint = Os 6 dígitos do seu aplicativo autenticador.
tokens-factor-useRecovery = Usar um código de recuperação
tokens-factor-recoveryHint = Digite um dos seus códigos de recuperação. Se não tiver nenhum, peça a um administrador ou ao operador para desativar a sua verificação.
tokens-factor-confirmTitle = Confirme que é você
tokens-factor-confirm = Confirmar
tokens-factor-cancelled = Isso pede um código, então não foi feito.
tokens-factor-require = Exigir de todo mundo
tokens-factor-requireHint = Vale para todos os logins com senha. Os tokens continuam funcionando.
tokens-factor-requireTitle = Exigir a verificação em duas etapas?
tokens-factor-requireText = Quem entra com senha precisa configurá-la antes de voltar a ler ou escrever, inclusive quem está no chat agora.
tokens-factor-requireAction = Exigir
tokens-factor-ownFirst = Configure-a antes na sua própria conta.
tokens-factor-requiredOf = Ela é obrigatória neste chat. Configure-a para continuar como { $user }.
tokens-leak-title = Enviar um segredo?
tokens-leak-text = Este texto contém um token ou o endereço de um webhook. Quem ler poderá usá-lo até que seja revogado.
tokens-leak-action = Enviar mesmo assim

errors-code_required = Digite o código do seu aplicativo autenticador, ou um código de recuperação.
errors-wrong_code = Esse código está errado. Tente de novo, e confira a hora do seu celular.
errors-code_used = Esse código já foi usado. Espere o próximo.
errors-too_many_codes = Códigos errados demais. Espere um minuto e tente de novo. Cada novo erro dobra a espera, até uma hora.
errors-second_factor_required = Este chat exige a verificação em duas etapas. Configure-a primeiro.
errors-read_only_token = Este token só serve para ler.
errors-not_a_bot = Essa conta não é um bot.
errors-built_in_command = O próprio Papo usa um comando com este nome.
errors-command_taken = Outro bot tem um comando com este nome.
errors-too_many_commands = O chat já tem 1.000 comandos. Remova um antes.
errors-no_such_command = Esse comando foi removido, ou o bot dele está desativado.
errors-no_such_control = A mensagem não tem mais este botão ou esta opção.
errors-ambiguous_control = O bot deu o mesmo id a vários botões. Avise quem cuida dele.
errors-bot_gone = O bot está desativado, ou não está nesta conversa.
errors-too_many_interactions = Há comandos e cliques demais esperando por bots. Tente de novo em dois minutos.
errors-no_such_handle = Nenhum canal tem mais este nome para menções.
errors-handle_taken = Esse nome já está em uso. Escolha outra palavra.
errors-too_many_handles = Já há 1.000 canais com um nome para menções. Remova algum antes.
errors-no_such_group = Não há um grupo de usuários com esse nome. Confira o nome e a origem dele.
errors-group_exists = Já existe um grupo de usuários com esse nome.
errors-too_many_groups = Um canal pode ter 20 grupos de usuários vinculados, e o chat pode ter 10.000. Remova algum antes.
errors-mail_off = Este chat não envia e-mails. Fale com quem o administra.
errors-no_address = Esta conta não tem endereço de e-mail confirmado.
errors-too_many_mails = Foram pedidos e-mails demais. Tente de novo em uma hora.
errors-bad_mail_link = Este link venceu, já foi usado, ou é de outra conta.
errors-address_taken = Outra conta já tem este endereço de e-mail.
errors-no_free_place = Este link não tem mais vaga: todas foram usadas, ou estão reservadas para quem recebeu um e-mail.
errors-account_in_use = Esta conta já está em uso, e não precisa de convite.
errors-no_such_view = O formulário não está mais aberto.
errors-view_changed = O bot acabou de mudar o que mostra. Confira e tente de novo.
errors-submission_waits = O formulário já foi enviado, e espera a resposta do bot.
errors-invalid_values = Um dos valores não é permitido. Confira e tente de novo.
errors-bot_cannot_read = O bot não pode ler esta conversa.
errors-time_has_passed = Este horário já passou. Escolha um no futuro.
errors-too_many_scheduled = Você já tem 1.000 mensagens agendadas. Descarte alguma antes.
errors-cannot_repeat = Uma mensagem com arquivos, ou em várias partes, não pode se repetir.
errors-notify_anyway_forbidden = Esta pessoa não permite ser notificada enquanto está em silêncio.
errors-notified_anyway_today = Você já notificou esta pessoa mesmo assim nas últimas 24 horas.
errors-no_subscription = Nenhum aparelho seu recebe notificações com o Papo fechado. Ative-as em um antes.
errors-query_too_long = Uma busca pode ter 64 palavras, 40 filtros e 8 KiB. Em chinês, japonês, coreano e tailandês, cada caractere conta como uma palavra. Encurte-a.
errors-weak_password = Essa senha é fácil demais de adivinhar. Use ao menos 8 caracteres, e evite o seu nome, senhas comuns e sequências como 12345678.
errors-passwords_off = As senhas estão desativadas neste chat. A entrada é pelo login único, e só o operador pode convidar alguém sem ele.
errors-no_sign_on = Conecte antes a sua própria conta ao login único, senão você não conseguiria entrar de novo.
errors-account_deactivated = Essa conta está desativada. Reative-a antes, se a pessoa puder voltar.
errors-not_a_person = Este nome é de um bot, de um webhook ou das menções de um canal. Uma pessoa precisa de um convite para outro nome.
errors-address_suspended = Este e-mail está suspenso, porque um invasor pode tê-lo definido. Troque-o ou apague-o. Se ele está certo, quem administra o chat pode restabelecê-lo na revisão da conta recuperada.
errors-login_suspended = Este login está suspenso, porque um invasor pode tê-lo conectado. Se ele está certo, quem administra o chat pode restabelecê-lo na revisão da conta recuperada.
errors-no_such_device = Esse aparelho não está mais na lista.
errors-no_such_login = Esse login não está mais esperando. Peça à pessoa que tente entrar de novo.
errors-setup_ended = Este chat já tem um administrador, e por isso o link de configuração não vale mais.
errors-channel_replaced = O canal que você viu não existe mais, e agora outro tem o nome dele.
errors-user_replaced = A conta que você viu não existe mais, e agora outra tem o nome dela.
errors-made_public = O canal era privado quando você escreveu isto, e agora é público.
errors-history_changed = O chat foi restaurado, então esta talvez não seja mais a conversa que você viu.
errors-text_changed = A mensagem mudou depois que você a viu.
errors-gone_meanwhile = A mensagem foi apagada nesse meio-tempo, ou você não pode mais lê-la.
errors-target_restored = O chat voltou a um backup, então o que você tinha feito com uma mensagem não foi enviado. Faça de novo.
errors-lookalike = O chat voltou a um backup, e tem uma mensagem sua com este texto. Confira antes de enviar de novo.
errors-too_late = Você desistiu de algo que já tinha chegado, e que não pode ser desfeito.
errors-unchecked = Aquilo de que você desistiu não será reenviado, mas pode ter chegado antes. Confira.
errors-cancelled = Cancelado antes do envio.
errors-withdrawn = O chat não respondeu a tempo, então a sua mudança não foi feita. Tente de novo.
errors-unconfirmed = Não dá para saber se a sua mudança foi feita. Confira antes de tentar de novo.
errors-disk_quota = Suas mensagens e seus arquivos ocupam todo o espaço que uma conta pode ter. Apague algumas mensagens longas ou arquivos.
errors-memory_quota = Você já criou tudo o que uma conta pode criar. Apague canais, bots, webhooks ou arquivos de que não precisa mais.
errors-write_quota = Sua conta e os programas dela escreveram demais nos últimos tempos. Um pouco de espaço volta a cada hora. Ler e apagar ainda funcionam.
errors-share_quota = Você tem metade de todos os nomes para menções, comandos ou emojis personalizados que cabem no chat. Remova alguns antes.
errors-names_full = O chat não tem espaço para mais nomes. Quem o administra pode apagar canais ou contas, ou o operador pode dar mais memória.
errors-disk_full = O disco do chat está cheio, e nada pode ser acrescentado. Apagar ainda funciona, e libera espaço. Avise quem administra o chat.
errors-wrong_password = Nome ou senha não conferem. Confira os dois e tente de novo.
errors-user_exists = Esse nome já é de alguém. Escolha outro, ou entre se ele for seu.
errors-password_required = Escolha uma senha.
errors-invitation_required = Para criar uma conta aqui é preciso um convite. Peça um a quem administra o chat.
errors-invitation_used = Esse convite venceu, se esgotou, foi revogado ou não foi copiado inteiro. Peça outro a quem administra o chat.
errors-invalid_session = Sua sessão terminou: ela venceu, a senha foi trocada, você ou um administrador a encerrou, ou a conta foi desativada. Entre de novo.
errors-unavailable = O chat não respondeu. Tente de novo em alguns segundos.
errors-not_ordered = O chat está sem maioria de servidores agora. Nada foi gravado; tente de novo daqui a pouco.
errors-too_large = Isso é longo demais para ser enviado. Encurte o texto, ou envie-o como arquivo.
errors-channel_exists = Esse nome não está disponível para um canal. Escolha outro.
errors-no_such_channel = Esse canal não existe.
errors-no_such_user = Não há ninguém com esse nome. Confira como se escreve.
errors-no_such_message = Essa mensagem não existe mais.
errors-archived = Este canal está arquivado. Ele pode ser lido, mas não muda mais.
errors-too_many_names = Este canal já teve 20 nomes. Escolha um deles.
errors-too_many_reactions = Esta mensagem não aceita mais reações.
errors-not_a_member = Entre no canal antes.
errors-not_closable = Só conversas particulares podem ser fechadas. Silencie o canal, ou saia dele.
errors-emoji_exists = Já existe um emoji com esse nome. Escolha outro.
errors-no_such_emoji = Este chat não tem esse emoji.
errors-too_many_emoji = O chat já tem 50.000 emojis personalizados. Remova um antes.
errors-bad_emoji_picture = Um emoji animado pode ter até 1 MiB e 2048 pixels de lado. Escolha um menor.
errors-too_many_saved = Você já tem 1.000 mensagens salvas. Tire uma antes.
errors-too_many_sections = Você já tem 50 seções. Remova uma antes.
errors-no_such_section = Essa seção foi removida.
errors-too_many_arranged = Até 1.000 conversas podem estar nas favoritas, fechadas ou em seções. Tire uma antes.
errors-upgrade_unfinished = Isso só funciona quando a atualização do chat for concluída.
errors-restored = O chat voltou a um backup. Se você tentar de novo, o texto vai para a conversa, não como resposta.
errors-denied = Você não tem permissão para isso. Quem cuida do canal ou do chat pode ajudar.
errors-removed = Você foi tirado deste canal. Quem cuida dele pode adicionar você de novo.
errors-expired = Passou mais de um dia. Talvez já tenha chegado: confira antes de enviar de novo.
errors-last_admin = O chat precisa de alguém que o administre. Nomeie outra pessoa antes.
errors-last_in_channel = Você é a última pessoa ativa neste canal privado, por isso não pode sair. Escolha “Apagar o canal” nas configurações dele, ou adicione alguém antes.
errors-guest_out_of_reach = Convidados só conversam em particular com quem está em algum canal deles.
errors-announcements_only = Só algumas pessoas publicam neste canal. Você pode reagir e responder às mensagens.
errors-still_deleting = As mensagens dessa pessoa ainda estão sendo apagadas. Tente de novo quando terminar.
errors-end_in_the_past = Essa data final já passou. Escolha uma mais adiante.
errors-no_password = Esse nome não tem senha, por isso não pode administrar o chat.
errors-too_many_invitations = Já há 100 links de convite em aberto. Revogue um antes.
errors-no_such_invitation = Esse link de convite se esgotou, venceu ou foi revogado.
errors-too_many_tokens = Uma conta ou um canal pode ter até 50 tokens ou webhooks. Revogue um antes.
errors-no_such_token = Esse token ou webhook já foi revogado.
errors-bad_endpoint = O chat não pode enviar notificações ao serviço de push deste navegador.
errors-offline = Não consegui falar com o chat. Confira sua conexão e tente de novo.
errors-cookies_blocked = Este navegador não guarda o cookie do chat, e sem ele não dá para continuar. Permita cookies deste site e entre.
errors-foreign_origin = Um proxy na frente do chat muda o cabeçalho Host. Quem opera o chat precisa repassá-lo como veio, com a porta (docs/proxies.md).
errors-unknown_host = O chat não atende por este nome sem HTTPS. Troque o nome pelo endereço IP do servidor. Ou peça a quem o opera que permita este endereço com --page-url, ou configure HTTPS, com --behind-proxy se houver um proxy.
errors-https_required = Este chat exige HTTPS. Abra-o com https://. Se já abriu, o proxy dele precisa enviar X-Forwarded-Proto (docs/proxies.md).
errors-websocket_required = O chat responde, mas um proxy ou firewall barra o WebSocket dele. Quem opera o chat pode corrigir isso (docs/proxies.md).
errors-gateway_full = O chat está com todas as páginas abertas que consegue atender.
errors-too_many_pages = Há páginas demais deste chat abertas na sua rede. Fechar uma ajuda.
errors-intercepted = Quem respondeu não foi o chat, e sim um proxy ou a página de entrada de uma rede. Recarregue a página.
errors-bug = Este pedido esbarrou em um defeito do Papo. Avise quem opera o chat.
errors-other = Não deu certo. Tente de novo.

blocks-optional = (opcional)
blocks-choose = Escolher
blocks-names-text = Texto
blocks-names-number = Número
blocks-names-email = E-mail
blocks-names-url = Link
blocks-names-date = Data
blocks-names-time = Horário
blocks-names-datetime = Data e horário
blocks-picture = Imagem
blocks-decimalSign = ,
blocks-clear = Limpar a escolha
blocks-done = Pronto
blocks-search = Buscar
blocks-nothing = Nada encontrado.
blocks-most = Você pode escolher até { $n }.
blocks-left =
    { $n ->
        [1] Resta 1
       *[other] Restam { $n }
    }
blocks-tooMany = { $n } a mais
blocks-pressEnter = Aperte Enter para enviar.
blocks-responds = { $bot } poderá escrever nessa conversa.
blocks-suggestions-short =
    { $least ->
        [1] Digite para buscar.
       *[other] Digite pelo menos { $least } caracteres.
    }
blocks-suggestions-waiting = Perguntando a { $bot }…
blocks-suggestions-answered = { $bot } não encontrou nada.
blocks-suggestions-failed = { $bot } não respondeu. Digite de novo para tentar outra vez.
blocks-problems-missing = Preencha este campo.
blocks-problems-short = Use pelo menos { $limit } caracteres.
blocks-problems-long =
    { $limit ->
        [1] Use no máximo 1 caractere.
       *[other] Use no máximo { $limit } caracteres.
    }
blocks-problems-whole = Digite um número inteiro.
blocks-problems-number = Digite um número, como 1500 ou 1,5.
blocks-problems-small = O mínimo é { $limit }.
blocks-problems-large = O máximo é { $limit }.
blocks-problems-email = Digite um endereço de e-mail.
blocks-problems-url = Digite um link que comece com https:// ou http://.

bots-onlyYou = Só você vê isto
bots-dismiss = Dispensar
bots-elsewhere =
    { IF($isInThread) ->
        [yes] { $bot } mostra uma mensagem só para você, nas respostas a uma mensagem da conversa { $place }.
       *[no] { $bot } mostra uma mensagem só para você, na conversa { $place }.
    }
bots-more = Mais opções
bots-asks = O bot { $bot } pergunta:
bots-confirm = Confirmar
bots-press = seu clique
bots-unreachable = Não consegui falar com o chat, então { $word } não foi enviado. Comandos nunca ficam esperando: tente mais tarde. Para enviar como texto, comece com /dizer.
bots-states-sending = Enviando { $what } para { $bot }…
bots-states-unsure = O chat não confirmou { $what }, então { $bot } pode ter recebido ou não. Vou conferir assim que der, e não vou enviar de novo.
bots-states-waiting = Esperando { $bot } responder a { $what }…
bots-states-slow = { $bot } ainda não respondeu a { $what }. O bot tem até dois minutos.
bots-states-expired = { $bot } não respondeu a { $what }, e não vai mais receber isso.
bots-states-unsent = { $bot } não recebeu { $what }, nem vai receber depois. Você pode tentar de novo.
bots-states-refused = { $bot } não recebeu { $what }.
bots-states-unknown = Não dá para saber se { $bot } recebeu { $what }. Confira antes de tentar de novo.
bots-setUp = Configurar um bot do Slack
bots-name = Nome
bots-needsName = Dê um nome ao bot.
bots-add = Adicionar
bots-incomplete = O bot foi criado sem o seguinte:
bots-tokens = Tokens
bots-tokensHint = Cada token novo vem com as três variáveis para um programa do Slack.
bots-variables-hint = Inicie o programa do Slack com estas variáveis:
bots-variables-copy = Copiar as variáveis
bots-variables-olderBolt = Um Bolt mais antigo enviaria este token ao Slack.
bots-variables-preload = O Bolt anterior ao 1.31 (Python) ou ao 5.2 (JavaScript) e os apps que criam o próprio WebClient ignoram SLACK_API_URL. Inicie-os com o arquivo de pré-carga, como explicam as primeiras linhas dele:
bots-variables-relay = Este app recebe pedidos HTTP. Rode este comando ao lado dele, com a porta, as variáveis e o SLACK_SIGNING_SECRET do app:
bots-variables-copyRelay = Copiar o comando
bots-status-title = Conexão
bots-status-connected = Conectado
bots-status-away = Desconectado
bots-status-never = O bot ainda não se conectou em Socket Mode.
bots-status-current = Nenhum evento está esperando.
bots-status-uncounted = Pode haver eventos esperando.
bots-status-behind =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [1] Pelo menos 1 evento espera desde { $since }.
               *[other] Pelo menos { $n } eventos esperam desde { $since }.
            }
       *[no]
            { $n ->
                [1] 1 evento espera desde { $since }.
               *[other] { $n } eventos esperam desde { $since }.
            }
    }
bots-status-skip = Pular os atrasados
bots-status-skipTitle = Pular os eventos atrasados de { $bot }?
bots-status-skipText = O bot não vai receber nenhum dos eventos, comandos e cliques que esperam por ele. Não dá para desfazer.
bots-channels-title = Canais
bots-channels-hint = O bot só ouve as conversas em que está.
bots-channels-add = Adicionar a um canal
bots-channels-remove = Remover de #{ $channel }
bots-commands-title = Comandos
bots-commands-hint = As pessoas podem usá-los em qualquer conversa.
bots-commands-name = Comando
bots-commands-description = Descrição
bots-commands-add = Adicionar o comando
bots-commands-remove = Remover /{ $name }
bots-commands-invalid = O nome é uma palavra de até 32 letras, dígitos, hifens ou sublinhados, e a descrição tem até 200 caracteres.
bots-settings-title = Configurações
bots-settings-events = Eventos
bots-settings-chooseEvents = Enviar só os eventos escolhidos
bots-settings-chooseEventsHint = Senão, o bot recebe todas as mensagens, menções, reações e entradas nas conversas dele.
bots-settings-options = Opções
bots-settings-home = Mostrar a aba Início
bots-settings-homeHint = O app a preenche para cada pessoa.
bots-settings-addresses = Deixar o bot ver endereços de e-mail
bots-settings-addressesHint = Quem tiver um token dele poderá ler o endereço de todos. Só administradores podem mudar isto.
bots-settings-escape = Comandos que recebem pessoas e canais como ids
bots-settings-assistant = Assistente
bots-settings-isAssistant = Este bot é um assistente
bots-settings-assistantHint = Se ele recebe assistant_thread_started, cada mensagem privada para ele começa um chat próprio.
bots-settings-description = O que ele faz
bots-settings-promptTitle = Sugestão de pergunta
bots-settings-promptMessage = Mensagem que ela envia
bots-settings-addPrompt = Adicionar a sugestão
bots-settings-shortcuts = Atalhos
bots-settings-shortcutsHint = As pessoas os encontram nos menus.
bots-settings-shortcut = Atalho
bots-settings-callback = ID de callback
bots-settings-where = Onde
bots-settings-global = Em todo lugar
bots-settings-onMessages = Nas mensagens
bots-settings-addShortcut = Adicionar o atalho
bots-settings-remove = Remover { $name }
bots-chats-new = Novo chat
bots-chats-working = está trabalhando…
bots-chats-prompts = Sugestões do assistente
bots-manifest-title = Manifesto do Slack (opcional)
bots-manifest-hint = Cole em JSON ou YAML para aproveitar os comandos e as configurações e ver o que o Papo ignora.
bots-manifest-tooLong = Um manifesto pode ter até 32 KiB.
bots-manifest-unread = Não deu para ler o manifesto. Corrija-o ou esvazie o campo.
bots-manifest-found = O que o manifesto configura: { $parts }.
bots-manifest-commands =
    { $n ->
        [0] nenhum comando
        [1] 1 comando
       *[other] { $n } comandos
    }
bots-manifest-events =
    { $n ->
        [0] nenhum evento
        [1] 1 evento
       *[other] { $n } eventos
    }
bots-manifest-shortcuts =
    { $n ->
        [1] 1 atalho
       *[other] { $n } atalhos
    }
bots-manifest-home = a aba Início
bots-manifest-assistant = um assistente
bots-manifest-adopt = Aplicar o manifesto
bots-manifest-adoptHint = Isto adiciona os comandos dele e substitui as configurações abaixo.
bots-manifest-adopted = O manifesto foi aplicado.
bots-manifest-partlyAdopted = O manifesto foi aplicado, menos os comandos indicados abaixo.
bots-manifest-lacks = O Papo ignora estas partes dele:
bots-manifest-whole = O Papo não ignora nada dele.
bots-manifest-wantsAddresses = O app pede endereços de e-mail. Ele só os recebe se um administrador permitir, em Opções.
bots-manifest-kinds-event = Alguns eventos
bots-manifest-kinds-shortcut = Atalhos incompletos, repetidos ou em excesso
bots-manifest-kinds-app_home = Configurações das abas do app
bots-manifest-kinds-assistant = Partes do assistente
bots-manifest-kinds-unfurl = Prévias de links
bots-manifest-kinds-workflow = Fluxos de trabalho e suas etapas
bots-manifest-kinds-user_token = Tokens que agem por uma pessoa
bots-manifest-kinds-oauth = Instalação com OAuth
bots-manifest-kinds-scope = Os métodos de alguns escopos
bots-manifest-kinds-appearance = Como o Slack apresenta o app
bots-manifest-kinds-other = Outras configurações
bots-assistants-title = Assistentes
bots-assistants-hint = Um assistente pode buscar e ler por MCP, com um token que só lê. Ele não escreve nada, nem marca nada como lido.
bots-assistants-address = Endereço MCP
bots-assistants-name = Nome do novo token que só lê
bots-assistants-mark = só lê
bots-assistants-shownTitle = Novo token que só lê
bots-assistants-once = Copie agora: ele não aparece de novo. Quem tem o token pode ler tudo o que você pode, inclusive suas conversas privadas.
bots-assistants-usage = Passe ao seu assistente o endereço, e o token como bearer token.

handles-title = Nome para menções
handles-none = Um nome como @designers, que menciona os membros deste canal.
handles-calls = { $handle } menciona os membros deste canal.
handles-set = Definir
handles-change = Alterar
handles-text = Em qualquer conversa, ele avisa os membros deste canal que também estão nela.
handles-hint = Uma palavra, como designers.
handles-removeHint = Deixe vazio para remover o nome.
handles-visible = Este canal é privado, mas todos os colegas veem este nome e podem usá-lo. Eles não veem o canal nem os membros.
handles-invalid = Use uma só palavra, como designers. As que mencionam todo mundo, como todos e aqui, já estão em uso.
handles-team = Os membros de um canal privado
handles-members =
    { $n ->
        [1] 1 membro
       *[other] { $n } membros
    }
handles-callTitle = Avisar tanta gente?
handles-callText = Com { $handles }, esta mensagem menciona até { $n } pessoas.
handles-more = Outras pessoas também não receberam notificação.
handles-outside = { $name } faz parte de { $handle }, mas não está nesta conversa, e não recebeu notificação.
handles-onlyHere = { $handle } só avisa os membros que estão nesta conversa, e pode ser que nenhum esteja.
handles-namesake = { $handle } menciona os membros de um canal, e não a pessoa com esse nome. Para mencionar a pessoa, digite @ e escolha na lista.
handles-scheduled-outside = { $name } não está nesta conversa, e não vai receber notificação da mensagem agendada.
handles-scheduled-nobody = { $text } não vai avisar ninguém aqui. Você ainda pode alterar a mensagem agendada.
handles-all-title = Nomes para menções
handles-all-hint = Nenhuma pessoa ou bot pode ter um destes nomes. Libere o nome se alguém precisar dele.
handles-all-hidden = Um canal privado
handles-all-setBy = definido por { $name }
handles-all-free = Liberar
handles-all-freeText = O canal perde o nome para menções, que pode ser usado de novo. O canal e as mensagens ficam.

userGroups-title = Grupos de usuários
userGroups-hint = As pessoas deles são membros deste canal.
userGroups-none = Um grupo vinculado mantém as pessoas dele neste canal.
userGroups-sources-sso = Login único
userGroups-sources-scim = Diretório da empresa
userGroups-sources-file = Arquivo da equipe
userGroups-tieGroup = Vincular grupo
userGroups-tieTitle = Vincular um grupo de usuários
userGroups-search = Buscar um grupo, ou digitar o nome exato
userGroups-nothing = Nenhum grupo para listar. Digite o nome exato de um.
userGroups-exactName = Usar o nome “{ $group }”
userGroups-tieQuestion = Vincular “{ $group }” a { $channel }?
userGroups-tieText-sso = As pessoas ficam no canal enquanto estão neste grupo do login único. Uma mudança vale a partir do próximo login de cada uma.
userGroups-tieText-scim = As pessoas ficam no canal enquanto estão neste grupo do diretório da empresa.
userGroups-tieText-file = As pessoas ficam no canal enquanto estão neste grupo do arquivo da equipe.
userGroups-entering =
    { $n ->
        [0] Ninguém entra agora
        [1] 1 pessoa entra agora
       *[other] { $n } pessoas entram agora
    }
userGroups-opensHistory = Este canal é privado. Todos do grupo, e quem entrar nele depois, podem ler todo o histórico do canal.
userGroups-adminsDecide = Quem administra o chat pode alterar os grupos do diretório, e assim deixar qualquer pessoa entrar.
userGroups-tie = Vincular
userGroups-untie = Desvincular
userGroups-untieNamed = Desvincular { $group }
userGroups-untieQuestion = Desvincular “{ $group }” de { $channel }?
userGroups-untieText = Só sai quem está no canal apenas por este grupo. Ninguém fica impedido de voltar.
userGroups-leaving =
    { $n ->
        [0] Ninguém sai
        [1] 1 pessoa sai
       *[other] { $n } pessoas saem
    }
userGroups-tied =
    { IF($group) ->
        [yes] { $from } vinculou o grupo de usuários “{ $group }” ao canal
       *[no] { $from } vinculou um grupo de usuários ao canal
    }
userGroups-untied =
    { IF($group) ->
        [yes] { $from } desvinculou o grupo de usuários “{ $group }” do canal
       *[no] { $from } desvinculou um grupo de usuários do canal
    }

teamFile-mark = arquivo da equipe
teamFile-sets = O arquivo da equipe define isto. A próxima aplicação dele desfaz uma mudança.
teamFile-channel = O arquivo da equipe gerencia este canal.
teamFile-members = O arquivo da equipe traz parte dos membros.
teamFile-bot = O arquivo da equipe gerencia este bot. A próxima aplicação dele desfaz uma mudança no que ele define.
teamFile-hook = O arquivo da equipe gerencia este webhook. A próxima aplicação dele desfaz uma mudança no que ele define.
teamFile-tiesAgain = O arquivo da equipe vincula este grupo. A próxima aplicação dele refaz o vínculo.
teamFile-needsToken = Este token vem do arquivo da equipe, que nunca reativa um token revogado. O operador terá de pôr um novo no lugar.

profiles-title = Seu trabalho
profiles-fields-title = Cargo
profiles-fields-department = Departamento
profiles-fields-phone = Telefone
profiles-whoSees = Os membros do chat veem estes campos, e podem buscar por eles. Os convidados não os veem.
profiles-saved = Salvo.
profiles-titleOf = Perfil de { $name }

names-takenBy-person = Esse nome é de uma pessoa. Escolha outro.
names-takenBy-deactivated_person = Esse nome é de uma pessoa cuja conta está desativada. Escolha outro.
names-takenBy-invited_person = Esse nome está guardado para uma pessoa convidada. Escolha outro, ou revogue o convite.
names-takenBy-bot = Esse nome é de um bot. Escolha outro.
names-takenBy-webhook = Esse nome é de um webhook. Escolha outro.
names-takenBy-revoked_webhook = Esse nome era de um webhook revogado, e continua nas mensagens dele. Escolha outro.
names-takenBy-handle = Esse nome já serve para mencionar os membros de um canal. Escolha outro.
names-takenBy-channel = Esse nome é de um canal. Escolha outro.
names-takenBy-archived_channel = Esse nome é de um canal arquivado. Escolha outro.
names-takenBy-renamed_channel = Esse é um nome antigo de um canal renomeado, e ainda leva a ele. Escolha outro.
names-takenBy-group = Esse nome é de uma conversa em grupo. Escolha outro.
names-errors-name_empty = Informe um nome.
names-errors-name_too_long = Esse nome é longo demais. Use até 64 letras.
names-errors-name_edge = Um nome não pode começar nem terminar com espaço.
names-errors-name_whitespace = Use só espaços simples entre as palavras de um nome.
names-errors-name_control = Um nome não pode ter tabulações, quebras de linha nem outros caracteres de controle.
names-errors-name_invisible = Esse nome tem um caractere invisível ou desconhecido. Se você o colou, tente digitá-lo.
names-errors-name_colon = Um nome não pode ter dois-pontos.
names-errors-name_reserved = O Papo reserva esse nome para si. Escolha outro.
names-errors-name_blank = Um nome precisa de pelo menos um caractere visível.

mail-title = E-mail
mail-invalid = Este não é um endereço de e-mail válido. Ele deve ser como nome@example.org, com um só @ e sem espaços, vírgulas ou pontos duplos.
mail-forgotten-hint = Você recebe um e-mail com um link para escolher outra. Suas mensagens ficam.
mail-forgotten-account = Nome ou endereço de e-mail
mail-forgotten-send = Enviar o link
mail-forgotten-sent = Se esta conta está ativa e tem um endereço confirmado, um link está a caminho, e vale por uma hora. Contas com login único não o recebem. Se nada chegar, veja a pasta de spam, ou fale com quem administra o chat.
mail-forgotten-paste = Tenho um link de quem administra o chat
mail-forgotten-expired = Este link não vale mais
mail-forgotten-expiredHint = Um link vale uma vez, e por uma hora. Peça outro.
mail-forgotten-resetTitle = Escolha uma nova senha
mail-forgotten-resetHint = Suas mensagens ficam, e as sessões nos outros aparelhos terminam.
mail-links-toChat = Ir para o chat
mail-links-confirmTitle = Confirme seu endereço de e-mail
mail-links-confirmHint = O endereço que recebeu este link passa a ser o da conta { $name }.
mail-links-logInHint = Antes, entre na conta que pediu este link.
mail-links-confirm = Confirmar o endereço
mail-links-another = Entrar em outra conta
mail-links-confirmed = Seu endereço está confirmado
mail-links-notAdopted = Seu endereço de e-mail não foi salvo. Você pode informá-lo no seu perfil.
mail-links-stopTitle = Parar os e-mails sobre mensagens não lidas?
mail-links-stopHint = Isso vale para a conta que recebeu o e-mail, e não é preciso entrar nela.
mail-links-stop = Parar estes e-mails
mail-links-stopped = Estes e-mails pararam
mail-links-stoppedHint = Você pode reativá-los nas configurações, em Notificações.
mail-links-badStop = Este link não funciona. Desative os e-mails nas configurações, em Notificações.
mail-own-add = Informar um endereço
mail-own-change = Alterar o endereço
mail-own-unconfirmed = Se este endereço é seu, confirme-o, para que ele sirva para redefinir sua senha. Se não é, troque-o.
mail-own-eraseText = Você deixa de receber e-mails, mesmo se esquecer a senha.
mail-own-requestText = Um link vai para este endereço, para confirmar que é seu. Depois ele serve para redefinir sua senha.
mail-own-requested = Veja seu e-mail
mail-own-requestedText = Um link está a caminho de { $email }. Seu endereço muda quando você o confirmar por lá.
mail-own-goesTo = Os e-mails vão para { $email }.
mail-own-noAddress = Sua conta não tem endereço, por isso você não recebe e-mails.
mail-own-askAdmin = Sua conta não tem endereço. Quem administra o chat pode informar um.
mail-own-unread = Avisar por e-mail de menções e mensagens particulares não lidas
mail-own-unreadHint = Você recebe um e-mail, e nenhum outro até voltar ao chat.
mail-admin-off = O e-mail está desligado
mail-admin-offText = Com e-mail, o chat envia convites, links para senhas esquecidas e um aviso de menções não lidas.
mail-admin-turnOn = Para ligá-lo, quem opera o chat define `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` e `PAPO_PAGE_URL` nos servidores (docs/optional-services.md#mail). Um ensaio de restauração nunca envia e-mails.
mail-admin-on = O e-mail está ligado
mail-admin-failing = Os e-mails não estão saindo
mail-admin-problem = A última tentativa falhou: { $reason }
mail-admin-waiting =
    { $n ->
        [1] 1 e-mail na fila.
       *[other] { $n } e-mails na fila.
    }
mail-admin-lastSent = O último saiu em { $when }.
mail-admin-test = E-mail de teste
mail-admin-testing = Enviando…
mail-admin-testTaken = O servidor de e-mail aceitou a mensagem. Veja se ela chega.
mail-admin-testFailed = O e-mail não foi enviado: { $reason }
mail-admin-testUnknown = O resultado é desconhecido. Envie outro teste.
mail-admin-failures = Últimas falhas
mail-invite-title = Convidar por e-mail
mail-invite-hint = Cada pessoa escolhe o próprio nome. O e-mail vai no idioma desta página.
mail-invite-addresses = Endereços
mail-invite-addressesHint = Separe-os com vírgulas, espaços ou linhas.
mail-invite-role = Convite
mail-invite-members = Para membros
mail-invite-guestLink = Para convidados, crie antes um link para eles
mail-invite-send = Enviar os convites
mail-invite-stray = “{ $word }” não é um endereço de e-mail. Nada foi enviado.
mail-invite-queued =
    { $n ->
        [1] 1 convite está sendo enviado.
       *[other] { $n } convites estão sendo enviados.
    }
mail-invite-delivery-waiting = E-mail na fila
mail-invite-delivery-sent = E-mail enviado
mail-invite-delivery-refused = E-mail recusado
mail-invite-again = Reenviar
mail-invite-revokeText = Os links de todos os convites enviados a esta pessoa deixam de valer.
mail-invite-unknownAddress = Endereço desconhecido
mail-invite-deactivated = Este endereço é de uma conta desativada. Você pode reativá-la em Pessoas.
mail-invite-hasAccount = O endereço deste convite já tem uma conta. Entre nela, ou fale com quem administra o chat.
mail-invite-oneTitle = Convidar { $name }?
mail-invite-oneText = O e-mail vai para { $email }. Quem o ler fica com esta conta e com as mensagens dela.
mail-invite-imported = Pessoas que ainda não entraram
mail-invite-importedHint = Estas contas vieram de uma importação ou de um diretório, e não têm convite ativo por e-mail, ou o e-mail foi recusado.
mail-invite-all =
    { $n ->
        [1] Convidar 1 pessoa
       *[other] Convidar { $n } pessoas
    }
mail-invite-allText = Cada pessoa recebe um e-mail que leva à própria conta e às suas mensagens. Não é possível desfazer o envio.
mail-invite-withoutAddress =
    { $n ->
        [1] 1 conta não tem endereço. Você pode informá-lo em Pessoas.
       *[other] { $n } contas não têm endereço. Você pode informá-los em Pessoas.
    }

polls-create = Criar uma enquete
polls-question = Pergunta
polls-options = Opções, uma por linha
polls-hint = Todos veem quem votou, e podem escolher várias opções.
polls-needsQuestion = Uma enquete precisa de uma pergunta.
polls-needsOptions = Uma enquete tem de 2 a 10 opções.
polls-stray = “{ $words }” está fora das aspas. Aqui as enquetes nunca são anônimas, e não têm limite de votos.
polls-votes =
    { $n ->
        [1] 1 voto
       *[other] { $n } votos
    }
polls-voted =
    { $n ->
        [1] 1 pessoa votou
       *[other] { $n } pessoas votaram
    }
polls-noVotes = Ainda sem votos. Todos veem quem vota.
polls-repeated = “{ $option }” aparece duas vezes. As opções precisam ser diferentes.
polls-endTitle = Transformar a enquete em texto comum?
polls-endText = Uma enquete tem 📊 e a pergunta na primeira linha, e depois de 2 a 10 linhas, cada uma começando com um número diferente, como 1️⃣.
polls-questionTitle = Alterar uma pergunta que já tem votos?
polls-questionText = Os votos ficam, e vão parecer respostas à nova pergunta. Para perguntar outra coisa, crie uma nova enquete.
polls-editTitle = Alterar opções que já têm votos?
polls-votesLost = Os votos em “{ $option }” deixam de contar.
polls-votesMoved = Os votos em “{ $from }” passam a valer para “{ $to }”.
polls-votesInherited = Os votos de uma opção removida passam a valer para “{ $option }”.

forms-back = Voltar
forms-sendAgain = Enviar de novo
forms-unanswered = { $bot } não respondeu, mas pode ter recebido este formulário. Confira antes de enviar de novo.
forms-unexplained = { $bot } recebeu este formulário, mas não o aceitou. Envie de novo para ver o motivo.
forms-says = { $bot } diz: { $error }
forms-problem =
    { $problem ->
        [view_too_large] O Papo não consegue mostrar o que { $bot } enviou, porque é grande demais. Avise quem cuida do bot.
        [invalid_view] O Papo não consegue mostrar o que { $bot } enviou, porque não é válido. Avise quem cuida do bot.
        [file_input] O Papo não consegue mostrar o que { $bot } enviou, porque tem um campo para arquivos. Avise quem cuida do bot.
        [rich_text_input] O Papo não consegue mostrar o que { $bot } enviou, porque tem um campo para texto formatado. Avise quem cuida do bot.
        [dialog] O Papo não consegue mostrar o que { $bot } enviou, porque é um dos diálogos antigos do Slack. Avise quem cuida do bot.
       *[other] O Papo não consegue mostrar o que { $bot } enviou, porque precisa de { $problem }. Avise quem cuida do bot.
    }
forms-ended =
    { IF($wasSent) ->
        [yes] O formulário “{ $title }” não está mais aberto. O bot provavelmente acabou aceitando o envio.
       *[no] O formulário “{ $title }” não está mais aberto.
    }
forms-aside = Você não terminou “{ $title }” para { $bot }.
forms-asideSent = “{ $title }” espera a resposta de { $bot }.
forms-resume = Continuar
forms-keep = Manter
forms-discard = Descartar
forms-discardTitle = Descartar este formulário?
forms-discardText = O que você preencheu vai se perder.
forms-discardSent = Você já o enviou, e { $bot } ainda pode processá-lo. Você não verá a resposta aqui.
forms-tabs = Abas do app
forms-home = Início
forms-messages = Mensagens
forms-noHome = Ainda não há nada aqui
forms-noHomeText = { $bot } não preencheu esta aba para você. O bot pode estar desconectado.
forms-apps = Apps
forms-findApp = Procure um app ou um atalho
forms-shortcuts = Atalhos dos apps
forms-moreShortcuts = Mais atalhos…
forms-findShortcut = Procure um atalho
forms-nothing = Nada tem esse nome.

previews-title = Prévia do link
previews-dismiss = Enviar sem esta prévia
previews-remove = Remover a prévia
previews-removeText = Ela será apagada para todos. A mensagem e o link ficam.

scheduled-title = Mensagens agendadas
scheduled-place = Agendadas
scheduled-later = Enviar depois
scheduled-schedule = Agendar
scheduled-presets-hour = Em uma hora
scheduled-presets-today = Hoje de manhã
scheduled-presets-tomorrow = Amanhã de manhã
scheduled-presets-monday = Segunda de manhã
scheduled-time = Dia e hora
scheduled-zone = Seu fuso horário é { $zone }.
scheduled-twice = Os relógios voltam, e este horário ocorre duas vezes. A mensagem sai { $when }.
scheduled-skipped = Nesse dia os relógios avançam e pulam este horário. Escolha outro.
scheduled-needsTime = Escolha o dia e a hora.
scheduled-noCommand = Não é possível agendar { $word }. Para agendar como texto, comece com /dizer.
scheduled-offHours = { $name } está fora do horário de trabalho.
scheduled-sendAt = Enviar { $when }
scheduled-waiting =
    { $n ->
        [1] Uma mensagem está agendada para { $when }.
       *[other] { $n } mensagens estão agendadas, a primeira para { $when }.
    }
scheduled-scheduling = Agendando…
scheduled-awaitsConnection = Uma mensagem ainda não foi agendada. Esta página precisa de conexão antes do horário dela.
scheduled-awaitsFiles = Uma mensagem será agendada quando os arquivos subirem. Deixe esta página aberta.
scheduled-failed = Uma mensagem não foi agendada.
scheduled-stuck = Um dos arquivos dela não subiu.
scheduled-takeBack = Voltar para o campo
scheduled-show = Ver
scheduled-nothing = Nada está agendado
scheduled-change = Alterar
scheduled-changeTitle = Alterar a mensagem agendada
scheduled-empty = Escreva algo, ou descarte a mensagem.
scheduled-now = Enviar agora
scheduled-nowTitle = Enviar esta mensagem agora?
scheduled-withdraw = Descartar
scheduled-withdrawTitle = Descartar esta mensagem?
scheduled-withdrawText = Ela não será enviada, e o texto e os arquivos serão apagados.
scheduled-gone = Esta mensagem já foi enviada, alterada ou descartada.
scheduled-goneOrNoThread = Esta resposta já foi enviada, alterada ou descartada, ou a mensagem original foi apagada.
scheduled-returned = Sua mensagem agendada para { $place } foi devolvida.
scheduled-returnedToYou = Sua mensagem agendada foi devolvida.
scheduled-returnedMany = { $n } das suas mensagens agendadas foram devolvidas, e não serão enviadas.
scheduled-otherReason = O chat a recusou ({ $reason }).
scheduled-reasons-restored = O chat foi restaurado, por isso ela ficou retida. Veja se já foi enviada antes de enviar de novo.
scheduled-reasons-channel_deleted = O canal dela foi apagado, por isso agora está endereçada a você. Copie o texto para enviá-lo em outro lugar.
scheduled-reasons-archived = Esse canal está arquivado.
scheduled-reasons-sessions_ended = Sua senha mudou ou todas as suas sessões foram encerradas, por isso ela ficou retida. Só a envie se foi você quem escreveu.
scheduled-reasons-denied = Você não pode mais publicar lá.
scheduled-reasons-not_a_member = Você não está mais nesse canal.
scheduled-reasons-no_such_channel = Você não tem mais acesso a esse canal.
scheduled-reasons-no_such_user = A conta de destino não existe mais.
scheduled-reasons-no_such_message = A mensagem que ela respondia foi apagada.

repeats-label = Repetir
repeats-kinds-never = Nunca
repeats-kinds-weekly = Em dias da semana
repeats-kinds-monthly = Todo mês
repeats-weekdays = Dias da semana
repeats-needsWeekday = Escolha pelo menos um dia da semana.
repeats-dayOfMonth = Dia do mês
repeats-needsDay = Escolha um dia de 1 a 31.
repeats-everyDay = Todo dia
repeats-everyWeekday = Todo dia útil
repeats-weekly =
    { $first ->
        [6] Todo { LIST($days) }
        [7] Todo { LIST($days) }
       *[other] Toda { LIST($days) }
    }
repeats-days =
    .monday = segunda
    .tuesday = terça
    .wednesday = quarta
    .thursday = quinta
    .friday = sexta
    .saturday = sábado
    .sunday = domingo
repeats-monthly = Todo mês no dia { $day }
repeats-monthlyOrLast = Todo mês no dia { $day } (ou no último)
repeats-at = { $days } às { $time }
repeats-next = Próxima vez: { $when }.
repeats-reminder = Próximo lembrete: { $day }, { $time }
repeats-stop = Parar de repetir
repeats-stopped = Ela será enviada só mais uma vez.
repeats-resume = Retomar
repeats-goesOn = Ela também continua se repetindo, como antes.
repeats-notSet = O horário foi salvo, mas não a repetição que você escolheu.
repeats-notStopped = O horário foi salvo, mas a repetição continua.
repeats-gone = Houve um envio, uma alteração ou uma remoção nesse meio-tempo.
repeats-unclear = Não entendi como isso se repete, então nada foi criado. Tente “toda segunda às 9h”, “todo dia útil” ou “todo mês no dia 1”. Ponha entre aspas um texto que só parece uma repetição.

onCall-anyHour-label = Notificar a qualquer hora
onCall-anyHour-labelHint = Também durante uma pausa e fora do seu horário de trabalho.
onCall-anyHour-title = A qualquer hora
onCall-anyHour-none = Para uma conversa passar pela pausa e pelo horário de trabalho, marque “Notificar a qualquer hora” no sino dela.
onCall-anyHour-some = Estas conversas notificam você também durante uma pausa e fora do seu horário de trabalho.
onCall-anyHour-remove = Não notificar mais de { $place } a qualquer hora
onCall-anyHour-allow = Permitir que me notifiquem mesmo assim
onCall-anyHour-allowHint = Enquanto você está em silêncio, cada pessoa pode notificar você de uma mensagem por dia.
onCall-anyHour-noPager = O Papo não substitui um pager: uma notificação não toca em um telefone no silencioso, e pode não chegar.
onCall-silenced-until = { $name } não recebe notificações até { $when }.
onCall-silenced-paused = { $name } pausou as notificações.
onCall-silenced-notify = Notificar mesmo assim
onCall-silenced-notifyHint = Você pode fazer isso uma vez por dia para cada pessoa.
onCall-silenced-notified = Você notificou { $name } mesmo assim.
onCall-hook-formats = Ele também aceita os webhooks próprios do Alertmanager, do Grafana e do GitHub, e mantém uma mensagem para cada alerta ou pull request.
onCall-hook-settingsOf = Configurações de { $name }
onCall-hook-explain = Um alerta novo, uma piora e a falta de chamadas mencionam quem você escolher. Para notificar um canal inteiro, escolha o nome para menções dele.
onCall-hook-notify = Os alertas notificam
onCall-hook-add = Adicionar
onCall-hook-outsider = Os alertas só podem notificar membros deste canal e nomes para menções. Tire os outros.
onCall-hook-watch = Perceber o silêncio
onCall-hook-watchHint = Ele avisa uma vez quando as chamadas param, e de novo quando voltam.
onCall-hook-every = Esperar uma chamada a cada
onCall-hook-unit = Unidade de tempo
onCall-hook-units-second = segundos
onCall-hook-units-minute = minutos
onCall-hook-units-hour = horas
onCall-hook-units-day = dias
onCall-hook-tooLong = Escolha no máximo 45 dias.
onCall-hook-language = Idioma das mensagens dele
onCall-hook-notifies = Notifica { $names }
onCall-hook-expects = Espera uma chamada a cada { $pause }
onCall-hook-silent = Em silêncio

everyday-commands-remind =
    .command = /lembrar
    .text = Criar um lembrete: ligar para Ana em 20 minutos
everyday-commands-status =
    .command = /status
    .text = Definir ou limpar seu status
everyday-commands-pause =
    .command = /pausar
    .text = Pausar as notificações: 30m, até 15h ou desligar
everyday-commands-mute =
    .command = /silenciar
    .text = Silenciar esta conversa ou estas respostas
everyday-commands-unmute =
    .command = /dessilenciar
    .text = Deixar de silenciar
everyday-commands-away =
    .command = /ausente
    .text = Avisar que você está ausente
everyday-commands-active =
    .command = /voltei
    .text = Limpar seu status
everyday-commands-who =
    .command = /quem
    .text = Listar os membros
everyday-commands-star =
    .command = /favoritar
    .text = Pôr nos favoritos ou tirar de lá
everyday-commands-people =
    .command = /pessoas
    .text = Listar todas as pessoas
everyday-commands-saved =
    .command = /salvas
    .text = Ver suas mensagens salvas
everyday-commands-settings =
    .command = /configurações
    .text = Abrir as configurações
everyday-commands-rename =
    .command = /renomear
    .text = Renomear este canal
everyday-commands-remove =
    .command = /remover
    .text = Remover alguém deste canal
everyday-commands-archive =
    .command = /arquivar
    .text = Arquivar este canal
everyday-alone = Não escreva nada depois de { $word }. Para enviar como texto, comece com /dizer.
everyday-onlyName = Escreva só um nome depois de { $word }.
everyday-onlyConversation = Escreva só { $word }, ou acrescente um #canal ou um @nome.
everyday-noChannel = Você não está em nenhum canal com o nome { $name }.
everyday-muted = Você silenciou { $place }.
everyday-unmuted = Você deixou de silenciar { $place }.
everyday-followed = Você segue estas respostas.
everyday-unfollowed = Você deixou de seguir estas respostas.
everyday-starred = { $place } está nos favoritos.
everyday-unstarred = { $place } saiu dos favoritos.
everyday-removeTitle = Remover { $name } de { $place }?
everyday-remind-title = Novo lembrete
everyday-remind-text = Texto
everyday-remind-own = Só você recebe este lembrete.
everyday-remind-other = O texto será enviado para { $place } nesse horário, como uma mensagem sua.
everyday-remind-needsTime = Não entendi qual horário futuro você quer. Escolha abaixo.
everyday-remind-needsText = Escreva o texto do lembrete.
everyday-remind-once = Lembretes não se repetem, então nenhum foi criado. Diga um horário só, como “segunda às 9h”. Ponha entre aspas um texto que só parece uma repetição.
everyday-remind-scheduled = Sua mensagem para { $place } está agendada para { $when }.
everyday-status-away = Ausente
everyday-status-set = Seu status: { $status }
everyday-status-cleared = Seu status foi apagado.
everyday-status-tooLong = Um status pode ter no máximo { $most } caracteres.
everyday-pause-usage = Não entendi por quanto tempo. Tente “{ $word } 30m”, “{ $word } até 15h” ou “{ $word } desligar”.
everyday-pause-ended = As notificações voltaram.
everyday-reaction-unknown = Não existe emoji com o nome { $name }. Para enviar como texto, comece com /dizer.
everyday-reaction-noMessage = Não havia mensagem para reagir quando você começou a digitar, ou ela foi apagada depois.
everyday-reaction-unsent = A última mensagem ainda não foi enviada. Reaja quando ela for.

files-size = { SIZE($bytes) }
files-reasons-file_too_large =
    { IF($limit) ->
        [yes] Grande demais: um arquivo pode ter até { SIZE($limit) }.
       *[no] Este chat não aceita arquivos.
    }
files-reasons-account_quota = Seus arquivos podem ocupar { SIZE($limit) }, e o espaço livre é de { SIZE($free) }. Apague mensagens com arquivos para liberar espaço.
files-reasons-chat_quota = Os arquivos do chat podem ocupar { SIZE($limit) }, e o espaço livre é de { SIZE($free) }. Fale com quem administra o chat.
files-reasons-no_room = Os discos do chat não têm mais espaço para arquivos. Fale com quem administra o chat.
files-reasons-too_many_files = O chat tem tantos arquivos quantos cabem na memória dele. Fale com quem administra o chat.
files-reasons-bucket_failed = O armazenamento de arquivos do chat não responde. Tente de novo, ou avise quem opera o chat.
files-reasons-too_many_uploads = Você tem 100 arquivos que ainda não foram enviados. Envie ou remova alguns antes.
files-reasons-no_such_file = O chat não tem mais esse arquivo: o que não é enviado vence depois de algumas horas.
files-reasons-interrupted = A página foi fechada antes do fim do envio.
files-reasons-evicted = Este aparelho não tem mais o arquivo.
files-reasons-unreadable = Não consegui ler o arquivo. Ele mudou, foi movido ou é uma pasta.
files-reasons-location = Este arquivo pode revelar onde foi feito, e não consigo remover essa informação.
files-reasons-canvas = A proteção deste navegador contra rastreamento me impede de reduzir a imagem. Permita que este site leia dados de canvas, ou escolha um JPEG ou PNG de até { SIZE($limit) }.
files-reasons-proxy_limit = Um proxy recusa pedidos de 512 KiB. Quem opera o chat pode resolver (docs/proxies.md).
files-failed = { $name }: { $why }
files-attach = Anexar arquivos
files-attached = Arquivos anexados
files-drop = Solte para anexar
files-nowhere = Para enviar um arquivo, abra uma conversa em que você pode escrever.
files-behindDialog = Para anexar um arquivo, feche esta janela antes.
files-folder = { $name } é uma pasta. Compacte-a, ou escolha os arquivos dela.
files-tooMany = Uma mensagem pode ter até { $most } arquivos. Envie os outros na próxima.
files-unsendable = Um arquivo não pode ser enviado assim. Resolva isso, ou remova-o.
files-preparing = Preparando…
files-queued = Na fila…
files-stalled = Aguardando conexão
files-stayOpen = Deixe esta página aberta: o aparelho não consegue guardar este arquivo.
files-elsewhere = Sendo enviado em outra aba…
files-progress = { SIZE($sent) } de { SIZE($all) }
files-location-removed = localização removida
files-location-possible = pode revelar a localização
files-remove = Remover { $name }
files-chooseAgain = Escolher de novo
files-anyway = Anexar mesmo assim
files-held = Vai ser enviada quando os arquivos chegarem.
files-stuck = Não enviada: um arquivo não chegou.
files-takeBack = Cancelar o envio
files-takenBack = A mensagem não foi enviada. Ela voltou ao seu rascunho.
files-deleteText = A mensagem e os arquivos dela somem para todos, e não dá para voltar atrás.
files-open = Ampliar { $name }
files-download = Baixar
files-downloadNamed = Baixar { $name }
files-share = Salvar ou compartilhar
files-fetching = Baixando { SIZE($bytes) }…
files-fetched = O arquivo está pronto.
files-lost = Este arquivo se perdeu. É preciso enviá-lo de novo.
files-notFetched = Não deu para baixar o arquivo. Tente de novo.
files-notShared = Não deu para compartilhar o arquivo. Abra o chat no Safari para baixá-lo.
files-notShown = Não dá para mostrar esta imagem aqui.
files-notLoaded = Vai carregar quando houver conexão.
files-notPlayed = Este navegador não conseguiu tocar o arquivo. Baixe-o.
files-previous = Imagem anterior
files-next = Próxima imagem
files-zoom = Tamanho real
files-position = { $n } de { $all }
files-incoming-title = Compartilhar com…
files-incoming-hint = Nada é enviado até você apertar Enviar.
files-incoming-leftOut =
    { $count ->
        [1] Um arquivo ficou de fora. Dá para compartilhar { SIZE($bytes) } por vez.
       *[other] { $count } arquivos ficaram de fora. Dá para compartilhar { SIZE($bytes) } por vez.
    }
files-incoming-undecided = Escolha uma conversa, ou aperte Fechar para descartar o que você compartilhou.
files-incoming-gone = O que você compartilhou não está mais aqui. Compartilhe de novo.
files-incoming-problems-empty = O outro app não compartilhou nada que o Papo aceite.
files-incoming-problems-failed = Este aparelho não conseguiu guardar o que você compartilhou. Anexe ou cole na conversa.
files-incoming-problems-foreign = Outro site tentou compartilhar algo com o Papo. Isso foi ignorado.
files-incoming-problems-missed = O Papo não estava pronto para receber o que você compartilhou. Compartilhe de novo, ou anexe na conversa.
files-portrait-choose = Escolher uma foto
files-portrait-replace = Alterar foto
files-portrait-remove = Remover a foto
files-portrait-saving = Salvando a foto…
files-portrait-saved = A foto foi salva.
files-portrait-removed = A foto foi removida.
files-portrait-unreadable = Este navegador não lê esse arquivo como imagem. Escolha um JPEG, PNG ou WebP.

notifications-title = Notificações
notifications-of = Notificações: { $conversation }
notifications-notifyOf = Notificar sobre
notifications-levels-all = Tudo
notifications-levels-mentions = Menções
notifications-levels-none = Nada
notifications-levelHints-all = Todas as mensagens desta conversa.
notifications-levelHints-mentions = Menções, suas palavras-chave e respostas onde você participa.
notifications-levelHints-none = Silencia a conversa, até as menções. As mensagens ainda são marcadas como novas.
notifications-usual = padrão
notifications-channels-title = Padrão dos canais
notifications-channels-hints-all = Toda mensagem e resposta notifica você.
notifications-channels-hints-mentions = Menções, suas palavras-chave e respostas onde você participa notificam você.
notifications-channels-hints-none = Os canais ficam silenciados, até para menções e palavras-chave.
notifications-channels-exceptions = Um canal com escolha própria fica com ela.
notifications-channels-follow = Padrão ({ $level })
notifications-channels-followHint = Segue o seu padrão para todos os canais.
notifications-keywords-title = Palavras-chave
notifications-keywords-hint = Estas palavras e expressões contam como menções. Só você as vê.
notifications-keywords-label = Novas palavras-chave, separadas por vírgulas
notifications-keywords-example = ex.: orçamento, Projeto Ipê
notifications-keywords-add = Adicionar
notifications-keywords-yours = Uma das suas palavras-chave
notifications-keywords-remove = Remover { $keyword }
notifications-keywords-tooMany = Você pode ter até { $most } palavras-chave.
notifications-keywords-tooLong = “{ $keyword }” tem mais de { $most } caracteres. Separe as palavras-chave com vírgulas.
notifications-keywords-noWord = “{ $keyword }” precisa de uma letra, um algarismo ou um emoji.
notifications-keywords-link = “{ $keyword }” é um link. Palavras-chave não são procuradas em endereços.
notifications-offer = Ativar as notificações
notifications-limited = Notificações limitadas
notifications-notNow = Agora não
notifications-turnOn = Ativar neste aparelho
notifications-turnOff = Desativar neste aparelho
notifications-retry = Tentar de novo
notifications-test-title = Teste seus aparelhos
notifications-test-hint = Uma notificação push não toca em um celular no silencioso, e pode atrasar. O Papo não substitui um pager.
notifications-test-send = Enviar um teste
notifications-test-sent = O teste está a caminho de todos os seus aparelhos. Ele demora tanto quanto a notificação de uma mensagem.
notifications-pause = Pausar em todos os seus aparelhos
notifications-halfHour = 30 minutos
notifications-hour = 1 hora
notifications-morning = Até amanhã de manhã
notifications-untilResumed = Até eu retomar
notifications-paused = Notificações pausadas
notifications-pausedUntil = Notificações pausadas até { $time }
notifications-pausedShort = Pausadas
notifications-resume = Retomar
notifications-states-insecure = Este endereço usa HTTP simples, então deixe o Papo aberto em uma aba: ele toca um som e marca seu ícone. É preciso HTTPS para receber notificações do sistema, gravar mensagens de voz, abrir sem rede e instalar o aplicativo. Peça um endereço https:// a quem cuida do chat.
notifications-states-home_screen = No iPhone e no iPad, as notificações só funcionam pela Tela de Início. Toque em Compartilhar, depois em Adicionar à Tela de Início, e abra o Papo por lá.
notifications-states-unsupported = Este navegador não mostra notificações. Use outro, ou atualize este; iPhone e iPad precisam da versão 16.4 ou mais nova.
notifications-states-blocked = As notificações desta página estão bloqueadas. Permita-as nas configurações do navegador ou do aparelho. Janelas anônimas podem bloqueá-las sempre.
notifications-states-unasked = Desativadas neste aparelho. Ative-as para saber de mensagens particulares, menções e respostas.
notifications-states-unanswered = O navegador ainda não permitiu as notificações. Tente de novo e escolha Permitir. A pergunta dele pode ser um ícone na barra de endereço.
notifications-states-off = Desativadas neste aparelho. Seus outros aparelhos não mudam.
notifications-states-checking = Ativadas com esta página aberta. Conferindo se também chegam com ela fechada…
notifications-states-subscribed = As notificações estão ativadas neste aparelho, mesmo com a página fechada.
notifications-states-no_worker = As notificações não chegam com a página fechada, e celulares não mostram nenhuma: o navegador recusou o service worker. Isso acontece em janelas anônimas, com os dados do site bloqueados, e se ele não confia no certificado.
notifications-states-no_push_service = As notificações só chegam com esta página aberta: este navegador não tem serviço de push.
notifications-states-subscription_failed = As notificações só chegam com esta página aberta: o navegador não conseguiu se inscrever no serviço de push dele. Esse serviço pode estar desativado nas configurações do navegador, ou bloqueado pela rede.
notifications-states-push_off = As notificações só chegam com esta página aberta: quem cuida do chat desativou o push.
notifications-states-bad_endpoint = As notificações só chegam com esta página aberta: o chat recusa o serviço de push deste navegador, porque o endereço dele é privado ou não é HTTPS.
notifications-states-not_stored = As notificações só chegam com esta página aberta: o chat não conseguiu guardar este aparelho. A página continua tentando.
notifications-unreadablePush = Há uma mensagem nova.

attention-more =
    { $count ->
        [1] e mais 1 conversa
       *[other] e mais { $count } conversas
    }
attention-dismiss = Dispensar
attention-plainHttp = Limitado sem HTTPS
attention-sound-title = Som
attention-sound-label = Tocar um som para novas mensagens e lembretes
attention-sound-hint = Ele toca neste navegador, depois que você clica ou digita na página. As notificações do sistema têm seu próprio som.
attention-sound-play = Testar o som
attention-sound-refused = O navegador não tocou o som. Permita o som nesta página, e confira os alto-falantes.

sso-failures-not_configured = O login único não está configurado neste chat. Entre com uma senha.
sso-failures-foreign_origin = Um proxy na frente do chat altera o cabeçalho Host. Quem opera o chat precisa repassá-lo intacto, com a porta (docs/proxies.md).
sso-failures-rate_limited = Há logins demais vindos da sua rede. Espere um pouco e tente de novo.
sso-failures-provider_down = O provedor de login não responde. Tente de novo daqui a pouco. As senhas continuam valendo, se este chat as aceita.
sso-failures-provider_untrusted = O chat não confia no certificado do provedor de login. Quem opera o chat encontra os detalhes no log do gateway.
sso-failures-misconfigured = As configurações do chat e do provedor de login não combinam. Quem opera o chat encontra os detalhes no log do gateway.
sso-failures-refused = O login foi cancelado ou recusado no provedor. Tente de novo, ou peça acesso a quem o administra.
sso-failures-state_lost = Este login demorou demais, já foi usado ou começou em outro navegador. Tente de novo, com os cookies deste site permitidos.
sso-failures-clock = Os relógios do chat e do provedor de login diferem em mais de um minuto. Quem opera o chat precisa acertá-los.
sso-failures-not_in_group = Você não está no grupo que pode usar este chat. Peça a quem administra o provedor de login para adicionar você.
sso-failures-too_many_groups = Você está em tantos grupos que o provedor de login os omite. Peça a quem o administra para enviar só os grupos deste chat.
sso-failures-removed = O seu login corresponde a uma conta desativada ou apagada. Fale com um administrador deste chat, e avise se você nunca teve conta aqui.
sso-failures-connect_first = Parece que você já tem uma conta aqui. Entre uma vez com a senha dela para conectá-la, ou peça a um administrador que a conecte.
sso-failures-address_unverified = Uma conta daqui tem o seu e-mail, mas o provedor de login não verificou que ele é seu. Verifique-o lá, ou fale com um administrador deste chat.
sso-failures-ask_administrator = Talvez você já tenha uma conta aqui. Peça a um administrador deste chat que veja o seu login em Pessoas, e depois tente de novo.
sso-failures-login_suspended = Este login foi suspenso na recuperação de uma conta. Se ele é seu, peça a um administrador deste chat que o restabeleça.
sso-failures-unavailable = O chat não respondeu. Tente de novo em alguns segundos.
sso-failures-session_ended = Sua sessão terminou antes de a conta ser conectada. Entre com a sua senha e conecte de novo.
sso-failures-already_connected = Esse login já pertence a outra conta deste chat. Use aquela conta, ou peça a um administrador para manter só uma das duas.
sso-enter = Entrar com { $label }
sso-enterAndConnect = Entrar e conectar
sso-or = ou com uma senha
sso-title = Login único
sso-connect = Conectar a { $label }
sso-connectHint = Depois você também poderá entrar nesta conta com { $label }.
sso-connected = Você pode entrar nesta conta com { $label }.
sso-confirm-title = Este login é seu?
sso-confirm-text = Quem tem este login poderá entrar na sua conta. Se não for o seu, cancele e saia antes do provedor.
sso-confirm-action = Conectar
sso-expired = Sua sessão venceu. O que você escrever será enviado quando ela for renovada.
sso-pushes-goOn = Este aparelho ainda é avisado de novas mensagens, sem o conteúdo delas.
sso-pushes-stop = Sair e parar os avisos
sso-pushes-stopped = Este aparelho não recebe mais notificações.
sso-justConnected = Sua conta agora está conectada ao provedor de login.

search-title = Buscar mensagens
search-submit = Buscar
search-placeholder = Buscar mensagens e arquivos
search-here = Buscar nesta conversa
search-typed = Buscar isto nas mensagens
search-close = Fechar a busca
search-results = Resultados da busca
search-back = Voltar aos resultados de “{ $query }”
search-searching = Buscando…
search-found =
    { IF($hasMore) ->
        [yes]
            { $n ->
                [0] 0 resultados até aqui
                [1] 1 resultado até aqui
               *[other] { $n } resultados até aqui, do mais novo ao mais antigo
            }
       *[no]
            { $n ->
                [0] 0 resultados
                [1] 1 resultado
               *[other] { $n } resultados, do mais novo ao mais antigo
            }
    }
search-andNear =
    { $n ->
        [1] , e 1 parecido
       *[other] , e { $n } parecidos
    }
search-foundOnlyNear =
    { $n ->
        [1] Nenhum resultado exato, mas 1 parecido
       *[other] Nenhum resultado exato, mas { $n } parecidos
    }
search-foundRanked =
    { $n ->
        [1] 1 resultado
       *[other] { $n } resultados, os melhores primeiro
    }
search-foundBest = Os { $n } melhores resultados
search-near = Resultados parecidos
search-nearHint = Com parte das suas palavras, ou com outras formas ou grafias delas. Os melhores vêm primeiro.
search-order = Ordenar os resultados
search-orders-date = Recentes
search-orders-relevance = Relevantes
search-cutShort = O tempo acabou, e as mensagens mais antigas ficaram de fora. Use um filtro, ou ordene pelos recentes.
search-nearCutShort = O tempo acabou, e os resultados parecidos não incluem as mensagens mais antigas. Use um filtro para chegar a elas.
search-nearFailed = A busca por resultados parecidos falhou.
search-more = Mostrar mais
search-older = Buscar nas mensagens mais antigas
search-nothing = Nada encontrado para “{ $query }”. Tente outras palavras, ou menos filtros.
search-nothingYet = Nada encontrado para “{ $query }” até aqui.
search-unknown = Não há pessoa nem conversa sua para { LIST($filters) }. Confira o nome, ou escolha-o nos botões acima.
search-badDates = Não há data em { LIST($filters) }. Escreva-a como 31/12/2026.
search-unsupported = O Papo não filtra por { LIST($filters) }. Use um dos filtros abaixo, ou aspas para buscar esse texto.
search-indexing = O índice da busca ainda está sendo montado ({ $percent } %). Até lá, buscar mensagens antigas demora mais.
search-offline = Sem conexão. A busca continua assim que ela voltar.
search-listOffline = Sem conexão. Esta lista tem só o que este aparelho já conhecia.
search-failed = A busca falhou.
search-inThread = Resposta
search-privateWith = Conversa com { $name }
search-keys-from = de
search-keys-in = em
search-keys-after = depois
search-keys-before = antes
search-filters-from-label = De
search-filters-from-title = Mensagens de uma pessoa ou um webhook
search-filters-in-label = Em
search-filters-in-title = Mensagens em uma conversa
search-filters-after-label = Depois
search-filters-after-title = Mensagens depois de um dia
search-filters-before-label = Antes
search-filters-before-title = Mensagens antes de um dia
search-findConversation = Buscar conversas
search-date = Dia
search-dateHint = O próprio dia fica de fora.
search-help = Como buscar
search-helpText = A busca acha mensagens e nomes de arquivos com todas as palavras, também como começo ou em outras formas. Maiúsculas e acentos não importam.
search-rankingHelp = Ela também lê os primeiros 64 KiB de arquivos de texto, mas não os de PDF ou do Office. Os resultados parecidos toleram um erro de digitação ou uma palavra ausente, mas aspas e filtros sempre valem.
search-examples-phrase =
    .example = "bom dia"
    .text = Exatamente estas palavras, nesta ordem
search-examples-either =
    .example = bug OU erro -teste
    .text = Uma das palavras, mas não a que tem o sinal de menos
search-examples-prefix =
    .example = v2*
    .text = Palavras que começam assim. Um número, ou uma palavra de uma ou duas letras, precisa do asterisco
search-examples-from =
    .example = de:@ana
    .text = De uma pessoa ou um webhook; de:eu acha as suas
search-examples-in =
    .example = em:#geral
    .text = Num canal; em:@ana na conversa com uma pessoa, em:@ana,@bia no seu grupo com elas
search-examples-with =
    .example = com:ana
    .text = Nas suas conversas particulares e nos seus grupos com uma pessoa
search-examples-mentions =
    .example = menciona:eu
    .text = Com uma menção; para:mim inclui as mensagens privadas
search-examples-on =
    .example = em:31/12/2026
    .text = Por dia, mês ou ano; também depois:ontem e antes:março
search-examples-since =
    .example = desde:segunda
    .text = Com esse dia, ao contrário de depois: e antes:; também até:ontem e durante:março
search-examples-has =
    .example = tem:link
    .text = Também tem:arquivo, tem:imagem, tem:vídeo, tem:áudio, tem:reação, tem:👍 e ext:pdf
search-examples-is =
    .example = é:fixada
    .text = Também é:salva, é:resposta e é:privada
search-examples-not =
    .example = -em:#geral
    .text = Sem o que este filtro acha
search-examples-repeated =
    .example = de:ana de:bia
    .text = De qualquer uma das duas; você também pode repetir em: e ext:

retention-title = Retenção de mensagens
retention-change = Alterar
retention-changeFully = Alterar a retenção
retention-brief =
    { $days ->
        [1] Retenção: 1 dia
       *[other] Retenção: { $days } dias
    }
retention-here =
    { IF($days) ->
        [yes]
            { $days ->
                [1] Aqui, mensagens e arquivos são apagados após 1 dia.
               *[other] Aqui, mensagens e arquivos são apagados após { $days } dias.
            }
       *[no] Aqui, mensagens e arquivos ficam guardados para sempre.
    }
retention-byChat = Isso vale para o chat inteiro.
retention-ofChat =
    { IF($days) ->
        [yes]
            { $days ->
                [1] Em todo o chat, mensagens e arquivos são apagados após 1 dia.
               *[other] Em todo o chat, mensagens e arquivos são apagados após { $days } dias.
            }
       *[no] Mensagens e arquivos ficam guardados para sempre, a não ser que um canal defina um prazo.
    }
retention-event =
    { IF($days) ->
        [yes]
            { $days ->
                [1] { $from } definiu que as mensagens são apagadas após 1 dia
               *[other] { $from } definiu que as mensagens são apagadas após { $days } dias
            }
       *[no] { $from } tirou o prazo de retenção do canal
    }
retention-titleOf = Retenção em { $name }
retention-titleOfChat = Retenção no chat inteiro
retention-explainChannel = Vale para todas as mensagens e arquivos deste canal, e todos os membros veem o prazo.
retention-explainChat = Vale para todos os canais e conversas particulares, e todos veem o prazo. Um canal pode ter um prazo menor.
retention-keep = Guardar para sempre
retention-likeChat =
    { $days ->
        [1] Seguir o prazo do chat (1 dia)
       *[other] Seguir o prazo do chat ({ $days } dias)
    }
retention-erase = Apagar após um prazo
retention-days = Prazo em dias
retention-shorter = Se o prazo do chat for menor, vale o do chat.
retention-confirmTitle =
    { $days ->
        [1] Apagar tudo o que tem mais de 1 dia?
       *[other] Apagar tudo o que tem mais de { $days } dias?
    }
retention-confirmText =
    { IF($place) ->
        [yes]
            { $days ->
                [1] Em { $place }, as mensagens e os arquivos de antes de { $before } serão apagados agora, para todos, mesmo os fixados. Os mais novos, assim que tiverem 1 dia. Não dá para desfazer.
               *[other] Em { $place }, as mensagens e os arquivos de antes de { $before } serão apagados agora, para todos, mesmo os fixados. Os mais novos, assim que tiverem { $days } dias. Não dá para desfazer.
            }
       *[no]
            { $days ->
                [1] Em todos os canais e conversas particulares, as mensagens e os arquivos de antes de { $before } serão apagados agora, para todos, mesmo os fixados. Os mais novos, assim que tiverem 1 dia. Não dá para desfazer.
               *[other] Em todos os canais e conversas particulares, as mensagens e os arquivos de antes de { $before } serão apagados agora, para todos, mesmo os fixados. Os mais novos, assim que tiverem { $days } dias. Não dá para desfazer.
            }
    }
retention-confirmAction = Apagar mensagens antigas

reading-messages = Não lidas acima
reading-mentions = Falam com você acima
reading-held = Marcada como não lida
reading-jump = Ver
reading-jumpLabel = Ver o que não foi lido
reading-markRead = Marcar como lidas

forwarding-action = Encaminhar
forwarding-choose = Encaminhar para
forwarding-to = Encaminhar para { $place }
forwarding-comment = Comente, se quiser
forwarding-sent = Encaminhada para { $place }.
forwarding-closed = Você não pode escrever para { $place }. Escolha outra conversa.
forwarding-onlyPartners = Esta mensagem é particular. Só quem está na conversa dela vai vê-la.
forwarding-onlyMembers = Só os membros de { $channel } vão ver esta mensagem.
forwarding-notGuests = Convidados só vão ver esta mensagem se estiverem em { $channel }.
forwarding-copy-offer = Enviar uma cópia no lugar dela
forwarding-copy-terms = A cópia diz quem escreveu, e não avisa as pessoas mencionadas. Ela fica mesmo se a original for editada ou apagada.
forwarding-copy-files =
    { $n ->
        [1] O arquivo também é copiado.
       *[other] Os { $n } arquivos também são copiados.
    }
forwarding-copy-action = Enviar uma cópia
forwarding-copy-copying = Copiando…
forwarding-copy-heading = { $author } escreveu em { $day }:
forwarding-copy-sent = Uma cópia foi enviada para { $place }.
forwarding-copy-lostFile = O arquivo { $name } se perdeu, e por isso não é possível copiar esta mensagem.
forwarding-copy-noFile = Não foi possível copiar o arquivo { $name }, e nada foi enviado. Tente de novo.
forwarding-mark = Encaminhada
forwarding-of = Mensagem de { $author }
forwarding-private = Conversa particular
forwarding-open = Ir para a mensagem
forwarding-absent = Esta mensagem foi apagada, ou você não pode lê-la.

viewing-view = Ver { $name }
viewing-readOn = Continuar lendo
viewing-allFiles = Mostrar os { $n } arquivos
viewing-fewerFiles = Mostrar menos arquivos
viewing-wrap = Quebrar linhas longas
viewing-copy = Copiar o texto
viewing-copyPart = Copiar a parte mostrada
viewing-lines =
    { $n ->
        [1] 1 linha
       *[other] { $n } linhas
    }
viewing-cut = Os primeiros { $shown } de { $all }. Baixe o arquivo para ler o resto.
viewing-notText = Este arquivo não é texto. Baixe-o para abrir.
viewing-gone = Este arquivo não está mais disponível.
viewing-noneNearby = Não há imagem nas mensagens mais próximas. Aperte de novo para buscar mais longe.
viewing-files =
    { $n ->
        [1] 1 arquivo: { $names }
       *[other] { $n } arquivos: { $names }
    }
viewing-reactions =
    { $n ->
        [1] 1 reação
       *[other] { $n } reações
    }
viewing-more = Mais sobre esta conversa

voice-name = Mensagem de voz
voice-record = Gravar uma mensagem de voz
voice-asking = Aguardando o microfone…
voice-recording = Gravando
voice-stop = Parar
voice-discard = Descartar a gravação
voice-unsent = Ainda não enviada
voice-kept = A gravação parou. Ela ficou no rascunho em que você a começou.
voice-cut = A gravação chegou ao limite e parou. O que você disse até ali foi guardado.
voice-empty = Nada foi gravado. Aperte o microfone uma vez, fale e depois aperte Parar.
voice-insecure = Os navegadores só liberam o microfone com HTTPS, que este endereço não tem. Peça isso a quem opera o chat, ou anexe uma gravação de outro aplicativo.
voice-failed = Não foi possível ligar o microfone. Feche outros aplicativos que o usam e tente de novo.
voice-problems-NotAllowedError = O microfone está bloqueado. Libere-o para este site nas configurações do navegador ou do aparelho e tente de novo.
voice-problems-NotFoundError = Nenhum microfone foi encontrado. Conecte um e tente de novo.
voice-problems-NotSupportedError = Este navegador não grava som. Anexe uma gravação de outro aplicativo.

calls-title = Chamada
calls-section = Chamadas
calls-message = 📞 Iniciou uma chamada
calls-start = Iniciar uma chamada
calls-join = Entrar na chamada
calls-show = Mostrar a chamada
calls-leave = Sair da chamada
calls-count =
    { $n ->
        [1] 1 pessoa
       *[other] { $n } pessoas
    }
calls-enter = Entrar
calls-callBack = Retornar
calls-running = Em chamada
calls-ended = Chamada encerrada
calls-missed = Chamada perdida
calls-empty = Ninguém está nela agora
calls-noAnswer = Sem resposta de { $names }
calls-incoming = { $name } está ligando
calls-accept = Atender
calls-decline = Recusar
calls-replaces = Ao atender, você sai da chamada atual.
calls-joining = Conectando…
calls-reconnecting = Reconectando…
calls-failed = Fora da chamada
calls-ringing = Chamando…
calls-alone = Só você está aqui
calls-with = Com { $names }
calls-you = { $name } (você)
calls-screenOf = Tela de { $name }
calls-muted = Microfone desligado
calls-speaking = Falando
calls-microphone = Microfone
calls-camera = Câmera
calls-screen = Compartilhar a tela
calls-speaker = Alto-falante
calls-devices = Escolher dispositivos
calls-defaultDevice = Padrão do sistema
calls-unnamedDevices = O navegador lista esses dispositivos depois que você liga um deles.
calls-people = Pessoas na chamada
calls-screens = Telas compartilhadas
calls-enlarge = Ampliar a chamada
calls-shrink = Voltar a mostrar o chat
calls-soundBlocked = O navegador bloqueou o som da chamada.
calls-startSound = Ligar o som
calls-muteKey = mod Shift Espaço
calls-muteHint = Desligar ou ligar o microfone
calls-notHere = Você não pode fazer uma chamada nesta conversa agora.
calls-noMedia =
    { IF($address) ->
        [yes] O som e o vídeo não alcançam { $address } na porta { $port }, nem por UDP nem por TCP.
       *[no] O som e o vídeo não alcançam o servidor de chamadas na porta { $port }, nem por UDP nem por TCP.
    }
calls-onlyTcp = A porta { $port } só responde por TCP. As chamadas funcionam, mas podem engasgar. Abra-a também para UDP.
calls-mediaProblems-port = A porta está fechada. Quem opera o chat precisa abri-la, a menos que o bloqueio seja da sua rede.
calls-mediaProblems-loopback = O endereço está errado: ele só funciona no próprio servidor. Quem opera o chat precisa definir um que os navegadores alcancem.
calls-mediaProblems-firefox = O Firefox não envia chamadas a esse endereço. Use outro navegador, ou defina o endereço de rede da máquina para as chamadas.
calls-mediaProblems-address = O endereço pode estar errado, pois você acessa o chat por outro. Se estiver certo, a porta está fechada.
calls-mediaProblems-private = O endereço é privado, portanto está errado para quem está fora da rede do servidor. Se você está nela, a porta está fechada.
calls-mediaProblems-media = Se esse é o endereço do servidor, a porta está fechada. Senão, o endereço está errado. Quem opera o chat pode conferir os dois.
calls-problems-insecure = Os navegadores só liberam microfone, câmera e tela com HTTPS, que este endereço não tem. Aqui só dá para ouvir e assistir.
calls-problems-server = O servidor de chamadas (LiveKit) está fora de alcance. Se as mensagens ainda funcionam, quem opera o chat deve verificá-lo.
calls-problems-secret = O servidor de chamadas (LiveKit) recusa este chat. Quem opera o chat precisa dar o mesmo segredo aos dois.
calls-problems-unsupervised = O coordenador não alcança o LiveKit, então não consegue tirar ninguém de uma chamada. Confira a URL e o segredo dos servidores.
calls-problems-slept = Você saiu da chamada, porque este aparelho estava em repouso.
calls-problems-gateway = A conexão da chamada foi barrada no caminho. Um proxy na frente do chat precisa repassar WebSockets em call/.
calls-problems-library = O script das chamadas não carregou. Recarregue a página. Se não adiantar, o log do gateway diz o motivo a quem opera o chat.
calls-problems-unsupported = Este navegador não faz chamadas, ou está com o WebRTC desligado.
calls-problems-no_access = A chamada terminou, ou você não tem mais acesso a ela.
calls-problems-no_calls = As chamadas estão desligadas: os servidores não têm um servidor de chamadas, ou este chat é o ensaio de uma restauração.
calls-problems-call_running = Outra chamada estava terminando aqui. Tente de novo.
calls-isOff-microphone = Seu microfone está desligado.
calls-isOff-camera = Sua câmera está desligada.
calls-isOff-screen = Sua tela não está sendo compartilhada.
calls-deviceProblems-blocked = Libere o acesso para este site nas configurações do navegador ou do aparelho e tente de novo.
calls-deviceProblems-missing = O navegador não encontrou o dispositivo. Conecte um e tente de novo.
calls-deviceProblems-busy = O dispositivo não iniciou. Feche outros aplicativos que o usam e tente de novo.
calls-deviceProblems-unplugged = O dispositivo foi desconectado. Aperte o botão dele para usar outro.
calls-test-title = Chamada de teste
calls-test-hint = Ela confere o caminho deste navegador até o servidor de chamadas, sem tocar para ninguém. Teste de cada rede que a equipe usa.
calls-test-destination = Os navegadores enviam som e vídeo para { $address }, porta { $port }.
calls-test-start = Fazer uma chamada de teste
calls-test-running = Testando… Isso pode levar meio minuto.
calls-test-passed = As chamadas funcionam neste navegador.
calls-test-failed = O teste encontrou um problema.
calls-test-works = Funciona.
calls-test-onlyHere = Esta máquina não precisa dele, mas todas as outras precisam.
calls-test-checks-https = HTTPS
calls-test-checks-server = Servidor de chamadas
calls-test-checks-media = Endereço e porta
calls-test-checks-udp = UDP
calls-test-checks-microphone = Microfone

writing-toggle = Formatação e prévia
writing-formatting = Formatação
writing-formats-bold = Negrito
writing-formats-italic = Itálico
writing-formats-strike = Riscado
writing-formats-link = Link
writing-formats-list = Lista com marcadores
writing-formats-numbers = Lista numerada
writing-formats-quote = Citação
writing-formats-code = Código
writing-formats-block = Bloco de código
writing-inCode = O texto de um bloco de código não pode ser formatado.
writing-preview = Prévia
writing-emptyPreview = Sua mensagem aparece aqui como os outros vão vê-la.
writing-noPreview = Este texto não tem prévia.
writing-previewFailed = A prévia não está disponível agora.
writing-tooLong =
    { $n ->
        [1] A mensagem tem { $n } caractere a mais do que cabe.
       *[other] A mensagem tem { $n } caracteres a mais do que cabe.
    }
writing-attachPaste = Anexar o texto colado como arquivo
writing-attachAll = Anexar como arquivo
writing-fileName = texto
writing-stays = Seu texto continua aqui.
writing-noFilesInEdit = Uma edição não pode acrescentar um arquivo. Envie-o em uma nova mensagem.
writing-nowhere = Aqui não há campo para esse texto. Escolha um campo, ou uma conversa em que você possa escrever.
writing-correcting = Você está editando sua última mensagem. Enter salva, Esc cancela.
writing-notCorrected = A mensagem que você editava não está mais aqui. Você pode enviar este texto como uma nova.
writing-call = Iniciar uma chamada
writing-callHint = Iniciar uma chamada. Qualquer pessoa com o link pode entrar.
writing-callText = 📞 Entre na chamada: { $address }
writing-noCalls = Este chat não tem serviço de chamadas. Quem o opera pode definir um (docs/optional-services.md#calls).
writing-newcomer-added = { $name } entrou no canal, e recebeu a notificação da sua mensagem.
writing-newcomer-joined = { $name } entrou depois da sua mensagem, e não recebeu notificação.
writing-newcomer-notify = Avisar { $name }
writing-newcomer-notified = { $name } recebeu a notificação da sua mensagem.
writing-commands-call =
    .command = /chamada
    .text = Iniciar uma chamada
writing-commands-poll =
    .command = /enquete
    .text = Criar uma enquete
writing-commands-message =
    .command = /msg
    .text = Escrever em particular
writing-commands-search =
    .command = /buscar
    .text = Buscar em todas as mensagens
writing-commands-join =
    .command = /entrar
    .text = Entrar em um canal
writing-commands-leave =
    .command = /sair-do-canal
    .text = Sair deste canal
writing-commands-invite =
    .command = /convidar
    .text = Adicionar alguém a este canal
writing-commands-subject =
    .command = /assunto
    .text = Ver ou alterar o assunto
writing-commands-me =
    .command = /eu
    .text = Dizer o que você está fazendo
writing-commands-shrug =
    .command = /shrug
    .text = Acrescentar ¯\_(ツ)_/¯
writing-commands-say =
    .command = /dizer
    .text = Enviar um comando como texto
writing-commands-help =
    .command = /ajuda
    .text = Mostrar atalhos, formatação e comandos
writing-keys-attach =
    .keys = mod U
    .text = Anexar um arquivo
writing-keys-react =
    .keys = mod Shift \
    .text = Reagir à última mensagem
writing-keys-indent =
    .keys = Tab / Shift Tab
    .text = No início de um item de lista: aumentar ou diminuir o recuo
writing-keys-pastePlain =
    .keys = mod Shift V
    .text = Colar como texto simples
writing-keys-commands =
    .keys = /
    .text = No início da mensagem: listar os comandos

content-copyCode = Copiar o código
content-copySource = Copiar o texto
content-notCopied = O navegador não deixa a página copiar. Selecione o texto e copie por conta própria.
content-unfold = Mostrar mais
content-fold = Mostrar menos
content-done = Feito
content-notDone = A fazer

activity-title = Novidades
activity-filter = Mostrar
activity-unread = Não lidas
activity-all = Todas
activity-nothingYet = Nada para você ainda
activity-nothing = Aqui aparecem menções, mensagens particulares e respostas para você.
activity-nothingUnread = Você está em dia
activity-showRead = Mostrar novidades anteriores
activity-older = Mostrar mensagens mais antigas
activity-earlier = Mostrar { $n } mensagens anteriores
activity-openWhole = Ir para a conversa
activity-calls-mention = Menção
activity-calls-private = Mensagem particular
activity-calls-reply = Respostas
activity-calls-reminder = Lembrete
activity-isRead = Lida
activity-arrivals =
    { $n ->
        [1] Mostrar 1 nova
       *[other] Mostrar { $n } novas
    }
activity-reply = Responder
activity-answered = Você: { $text }
activity-markOne = Marcar como lida
activity-markAll = Marcar tudo como lido
activity-markAllHint = As outras mensagens dos seus canais continuam não lidas
activity-actions-more = Mais ações
activity-actions-unread = Marcar como não lida
activity-unreads-title = Não lidas
activity-unreads-nothing = Aqui aparecem as mensagens novas de todas as suas conversas.
activity-unreads-conversations =
    { $n ->
        [1] 1 conversa
       *[other] { $n } conversas
    }
activity-unreads-more = Mostrar mais ({ $n })
activity-unreads-skip = Marcar todas como lidas
activity-unreads-restAtEnd = As outras mensagens de { $name } continuam não lidas, no fim da lista.
activity-unreads-undo = Desfazer
activity-unreads-question = Marcar como lido o que você não viu?
activity-unreads-hidden =
    { $n ->
        [1] 1 mensagem para você ainda não aparece na lista.
       *[other] { $n } mensagens para você ainda não aparecem na lista.
    }
activity-unreads-absent = Não lidas que não foram carregadas
activity-unreads-hints-move =
    .keys = J K
    .text = Mover
activity-unreads-hints-open =
    .keys = Enter
    .text = Abrir
activity-unreads-hints-markRead =
    .keys = Esc
    .text = Marcar como lida
activity-unreads-hints-undo =
    .keys = Z
    .text = Desfazer
activity-threads-nothingYet = Nenhuma resposta ainda
activity-threads-follow = Seguir
activity-threads-unfollow = Deixar de seguir
activity-threads-followHint = As respostas que você segue aparecem em Novidades
activity-threads-alsoTo = Enviar também para { $channel }
activity-threads-alsoToConversation = Enviar também para a conversa
activity-threads-alsoSent = Enviada também para o canal
activity-threads-alsoSentToConversation = Enviada também para a conversa
activity-threads-replyTo =
    { IF($root) ->
        [yes] Em resposta a: { $root }
       *[no] Em resposta a uma mensagem
    }
activity-threads-lastReply = Última de { $name }, { $when }
activity-saved-title = Salvas
activity-saved-nothingYet = Nada salvo ainda
activity-saved-nothing = Escolha “Salvar para depois” ou “Lembrar-me” no menu de uma mensagem. Só você vê esta lista.
activity-saved-save = Salvar para depois
activity-saved-unsave = Remover das salvas
activity-saved-remove = Remover
activity-saved-done = Salva para depois.
activity-saved-removed = Removida das salvas.
activity-saved-remind = Lembrar-me
activity-saved-change = Alterar lembrete
activity-saved-inMinutes = Em { $n } minutos
activity-saved-inHours =
    { $n ->
        [1] Em 1 hora
       *[other] Em { $n } horas
    }
activity-saved-tomorrow = Amanhã
activity-saved-nextWeek = Semana que vem
activity-saved-chosen = Outro horário
activity-saved-set = Lembrar
activity-saved-past = Escolha um horário no futuro.
activity-saved-willRemind = Lembrete marcado para { $when }.
activity-saved-cancel = Remover lembrete
activity-saved-cancelled = Lembrete removido. A mensagem continua salva.

keys-titles-moving = Navegação
keys-titles-places = Lugares
keys-titles-lists = Não lidas, Novidades e outras listas
keys-titles-messages = Escrita e mensagens
keys-titles-formatting = Formatação
keys-titles-mentions = Menções e emojis
keys-titles-commands = Comandos
keys-titles-examples = Exemplos de comandos
keys-titles-times = Horários nos comandos
keys-moving-jump =
    .keys = mod K
    .text = Buscar, ou ir para qualquer conversa
keys-moving-searchAll =
    .keys = mod G
    .text = Buscar em todas as mensagens
keys-moving-searchHere =
    .keys = mod F
    .text = Buscar nesta conversa
keys-moving-conversation =
    .keys = Alt ↑ / Alt ↓
    .text = Conversa anterior ou seguinte
keys-moving-unreadConversation =
    .keys = Alt Shift ↑ / ↓
    .text = Conversa anterior ou seguinte com mensagens ou respostas novas
keys-moving-markAll =
    .keys = Shift Esc
    .text = Marcar tudo como lido
keys-moving-list =
    .keys = ↑ / ↓ / →
    .text = Na lista de conversas: de uma para outra, e para o menu dela
keys-moving-pane =
    .keys = F6 / Shift F6
    .text = Área seguinte ou anterior da página; também com Ctrl
keys-moving-firstUnread =
    .keys = mod J
    .text = Ir para a primeira mensagem não lida
keys-moving-closePanel =
    .keys = mod .
    .text = Fechar o painel
keys-moving-settings =
    .keys = mod ,
    .text = Abrir as configurações
keys-spare = Se o navegador reservar um destes atalhos, use a letra com { $keys }.
keys-places-unreads = Todas as mensagens não lidas
keys-places-activity = Novidades
keys-places-threads = Respostas
keys-places-saved = Salvas
keys-places-private = Conversas particulares
keys-places-write = Escrever para alguém
keys-places-channels = Todos os canais
keys-places-people = Todas as pessoas
keys-places-details = Detalhes desta conversa
keys-places-status = Seu status
keys-lists-conversation =
    .keys = J / K
    .text = Conversa seguinte ou anterior
keys-lists-open =
    .keys = Enter
    .text = Abrir ao lado da lista
keys-lists-markRead =
    .keys = M
    .text = Marcar como lida
keys-lists-showNew =
    .keys = N
    .text = Mostrar o que acabou de chegar
keys-lists-markAndGoOn =
    .keys = Esc
    .text = Em Não lidas: marcar como lida e seguir
keys-lists-undo =
    .keys = Z / mod Z
    .text = Em Não lidas: desfazer a última marcação
keys-formattingHint = As mensagens usam Markdown. Marcas dentro de uma palavra ou de um caminho não valem, e HTML continua sendo texto.
keys-formatting-bold =
    .example = **negrito**
    .text = Negrito, com dois asteriscos
keys-formatting-italic =
    .example = *itálico*  _itálico_
    .text = Itálico
keys-formatting-struck =
    .example = ~riscado~
    .text = Riscado; também com dois tis
keys-formatting-code =
    .example = `código`
    .text = Código
keys-formatting-block =
    .example = ```yaml
    .text = Um bloco de código, até uma linha com ```. A linguagem é opcional, e acrescenta cores
keys-formatting-link =
    .example = [texto](endereço)
    .text = Um link. Você também pode colar um endereço sobre palavras selecionadas
keys-formatting-lineStart =
    .example = #  >  -  1.
    .text = No começo da linha, antes de um espaço: um título, uma citação ou uma lista
keys-formatting-task =
    .example = - [ ]  - [x]
    .text = Uma tarefa, que você marca editando a mensagem
keys-formatting-table =
    .example = | a | b |
    .text = Uma tabela, com |-|-| na segunda linha. Nela, -: alinha à direita e :-: centraliza. Escreva \| para ter uma barra numa célula. Você também pode colar células de uma planilha
keys-mentions-person =
    .example = @ana
    .text = Avisar essa conta, ou senão o único membro cujo nome de exibição começa assim
keys-mentions-all =
    .example = @todos
    .text = Avisar todos os membros, mas não em respostas; também @canal
keys-mentions-here =
    .example = @aqui
    .text = Avisar os membros que estão on-line, ou todos se forem mais de 50
keys-mentions-handle =
    .example = @designers
    .text = Avisar os membros do canal que tem esse nome para menções, se estiverem nesta conversa
keys-mentions-emoji =
    .example = :tada:
    .text = Um emoji, pelo nome que tem no GitHub ou no Slack; também :clap::skin-tone-4:
keys-mentions-react =
    .example = +:eyes:
    .text = Reagir à última mensagem
keys-commandsHint = Digite-os no começo de uma mensagem. Os nomes em inglês também valem. Um bot pode ter ficado com alguns destes nomes.
keys-close =
    .command = /fechar
    .text = Fechar esta conversa particular, ou sair deste canal
keys-examples-message =
    .example = /msg ana Oi
    .text = Escrever para alguém, ou para um #canal
keys-examples-poll =
    .example = /enquete "Almoço?" "Pizza" "Sushi"
    .text = Uma pergunta, e de 2 a 10 opções
keys-examples-remind =
    .example = /lembrar ligar para Ana às 15h
    .text = Ponha o texto entre aspas se ele mesmo citar um horário
keys-examples-schedule =
    .example = /lembrar #design Demo amanhã
    .text = Agendar uma mensagem sua para um #canal ou um @nome
keys-examples-reminders =
    .example = /lembrar lista
    .text = Ver suas mensagens agendadas
keys-examples-status =
    .example = /status :palm_tree: Férias até segunda
    .text = Sem “até” ou “por”, ele vale até /status limpar
keys-examples-mute =
    .example = /silenciar #geral
    .text = Silenciar outra conversa. Nas respostas, só /silenciar deixa de segui-las
keys-timesHint = Os horários são os do fuso do seu dispositivo. A região do navegador decide se 5/4 é em abril ou em maio.
keys-times-duration =
    .example = em 20 minutos
    .text = Também “em 1h30” e “daqui a meia hora”
keys-times-time =
    .example = às 15h
    .text = Também “15:30” e “ao meio-dia”
keys-times-day =
    .example = amanhã
    .text = Um dia, às 9h. Também “na sexta”, “15 de março” e “2027-03-15”
keys-times-dayAndTime =
    .example = amanhã às 15h
    .text = Um dia com um horário. Também “sexta de manhã”

arranging-favourites = Favoritas
arranging-muted = Silenciadas
arranging-replies =
    { $n ->
        [1] 1 resposta nova
       *[other] { $n } respostas novas
    }
arranging-beyond =
    { $unread ->
        [1]
            { IF($calling) ->
                [yes] { $unread } não lida · { $calling } para você
               *[no] { $unread } não lida
            }
       *[other]
            { IF($calling) ->
                [yes] { $unread } não lidas · { $calling } para você
               *[no] { $unread } não lidas
            }
    }
arranging-edges-up = Mostrar conversas não lidas mais acima
arranging-edges-down = Mostrar conversas não lidas mais abaixo
arranging-nothingElse = Não há mais nada para ler.
arranging-options = Opções de { $name }
arranging-markRead = Marcar como lida
arranging-favourite = Adicionar às favoritas
arranging-unfavourite = Tirar das favoritas
arranging-moveTo = Mover para “{ $name }”
arranging-takeOut = Tirar de “{ $name }”
arranging-moveToNew = Mover para nova seção
arranging-mute = Silenciar
arranging-unmute = Deixar de silenciar
arranging-close = Fechar a conversa
arranging-readAndClose = Marcar como lida e fechar
arranging-reopen = Manter na lista
arranging-sectionOptions = Opções da seção { $name }
arranging-newSection = Nova seção
arranging-name = Nome da seção
arranging-hint = Só você vê suas seções, em todos os seus aparelhos.
arranging-needsName = Dê um nome à seção.
arranging-nameTaken = Você já tem uma seção com esse nome. Escolha outro.
arranging-empty = Traga uma conversa pelo menu dela.
arranging-rename = Renomear a seção
arranging-up = Mover para cima
arranging-down = Mover para baixo
arranging-remove = Remover a seção
arranging-removeTitle = Remover a seção “{ $name }”?
arranging-removeText = As conversas dela continuam na sua lista.
arranging-status-title = Seu status
arranging-status-open = Definir um status
arranging-status-text = Status
arranging-status-hint = Aparece para quem escreve para você. Não pausa suas notificações.
arranging-status-presets-meeting = 📅 Em reunião
arranging-status-presets-lunch = 🍽️ No almoço
arranging-status-presets-sick = 🤒 Doente
arranging-status-presets-holiday = 🌴 De férias
arranging-status-end = Mostrar
arranging-status-ends-hour = Por uma hora
arranging-status-ends-tomorrow = Até o fim do dia
arranging-status-ends-monday = Até segunda-feira
arranging-status-ends-chosen = Até a hora que eu escolher
arranging-status-ends-never = Até eu apagar
arranging-status-time = Data e hora
arranging-status-clear = Apagar o status
arranging-status-needsText = Escreva um status, ou escolha um.
arranging-status-needsFuture = Escolha uma data e hora no futuro.
arranging-status-until = { $text } até { $time }
arranging-hours-title = Horário de trabalho
arranging-hours-open = Definir o horário de trabalho
arranging-hours-hint = Fora deste horário, só os seus lembretes notificam. As mensagens novas continuam marcadas, e quem escreve para você vê quando seu horário começa. O horário pode passar da meia-noite.
arranging-hours-always = Você recebe notificações a qualquer hora.
arranging-hours-only = Você só recebe notificações no seu horário de trabalho: { $hours }.
arranging-hours-days = Dias
arranging-hours-start = Das
arranging-hours-end = Às
arranging-hours-zone = Fuso horário
arranging-hours-local = { $zone } (este aparelho)
arranging-hours-clear = Notificar sempre
arranging-hours-needsDay = Escolha pelo menos um dia.
arranging-hours-outside = Fora do expediente
arranging-hours-change = Alterar

accounts-unclaimed = nunca entrou
accounts-secondFactor = usa segundo fator
accounts-guest-mark = Convidado
accounts-guest-explain = Convidados veem só os próprios canais, e as pessoas que estão neles.
accounts-guest-warningTitle = Canais públicos não são secretos.
accounts-guest-warning = Quem alcança o proxy ZeroMQ do chat, ou pode criar uma conta, ainda os lê. Deixe em canais privados o que convidados não devem ver.
accounts-guest-link = Acesso limitado, como convidado
accounts-guest-channels = Canais dos convidados
accounts-guest-addChannel = Adicionar um canal
accounts-guest-needsChannel = Adicione pelo menos um canal para os convidados.
accounts-guest-end = Último dia de acesso (opcional)
accounts-guest-newEndHint = O último dia dessa pessoa como convidada passou. Sem um novo, ela fica sem data final.
accounts-guest-endHint = A conta é desativada no fim desse dia.
accounts-guest-linkFor =
    { IF($channels) ->
        [yes]
            { IF($end) ->
                [yes] Para convidados de { LIST($channels) }, com acesso { $end }
               *[no] Para convidados de { LIST($channels) }
            }
       *[no]
            { IF($end) ->
                [yes] Para convidados de canais que você não vê, com acesso { $end }
               *[no] Para convidados de canais que você não vê
            }
    }
accounts-guest-title = Tornar { $name } convidado?
accounts-guest-keeps = Essa pessoa continua nos canais em que está, mas deixa de cuidar deles.
accounts-guest-endTitle = Até quando { $name } fica?
accounts-guest-isGuest =
    { IF($end) ->
        [yes] { $name } é convidado { $end }.
       *[no] { $name } é convidado sem data final.
    }
accounts-guest-memberTitle = Tornar { $name } membro?
accounts-guest-memberText = Membros leem todos os canais públicos, veem todo mundo e não têm data final.
accounts-guest-isMember = { $name } agora é membro.
accounts-guest-noPassword = Qualquer pessoa pode usar um nome sem senha, por isso ele não pode ser de um convidado.
accounts-guest-noOwner = { $name } é convidado, e não pode cuidar de um canal.
accounts-guest-self =
    { IF($end) ->
        [yes] Você é convidado neste chat { $end }.
       *[no] Você é convidado neste chat.
    }
accounts-guest-noChannel = Você é convidado, e não está em nenhum canal agora. Peça a quem mandou o convite que adicione você a um.
accounts-guest-leave = Como convidado, você deixa de ver este canal, e não volta por conta própria. Quem cuida do canal ou do chat teria de adicionar você.
accounts-email-title = E-mail de { $name }
accounts-email-label = Endereço de e-mail
accounts-email-hint = Deixe em branco para apagar o endereço.
accounts-email-whoSees = Só essa pessoa, quem administra o chat e os bots autorizados o veem.
accounts-email-claims = O primeiro login único com este endereço verificado fica com a conta e as mensagens dela.
accounts-email-own = Só você, quem administra o chat e os bots autorizados veem seu e-mail.
accounts-email-erase = Apagar
accounts-email-eraseTitle = Apagar seu endereço de e-mail?
accounts-email-eraseText = Só quem administra o chat, ou o diretório da sua empresa, pode defini-lo de novo.
accounts-deactivate-title = Desativar a conta de { $name }?
accounts-deactivate-text = As sessões, a senha, os tokens e as notificações dessa pessoa terminam na hora. As mensagens continuam. Você pode reativar a conta depois.
accounts-deactivate-done = A conta de { $name } foi desativada.
accounts-handover-admins = a administração
accounts-handover-role = Essa pessoa deixa de administrar o chat.
accounts-handover-channel = #{ $name } passa para { $heir }.
accounts-handover-abandoned = Não resta ninguém que possa cuidar de #{ $name }.
accounts-handover-hidden =
    { $n ->
        [1] Essa pessoa deixa de cuidar de 1 canal privado que você não vê.
       *[other] Essa pessoa deixa de cuidar de { $n } canais privados que você não vê.
    }
accounts-handover-hook = O webhook “{ $name }” continua publicando em #{ $channel }, e passa para { $heir }.
accounts-handover-bot = O bot { $name } passa para a administração.
accounts-handover-botToken = O bot { $name } perde os tokens que essa pessoa criou.
accounts-handover-tokens =
    { $n ->
        [1] 1 token deixa de valer.
       *[other] { $n } tokens deixam de valer.
    }
accounts-handover-links =
    { $n ->
        [1] 1 link de convite que essa pessoa criou ou usou deixa de valer.
       *[other] { $n } links de convite que essa pessoa criou ou usou deixam de valer.
    }
accounts-handover-nothing = Nenhum canal, webhook ou bot passa para outra pessoa.
accounts-reactivate-title = Reativar a conta de { $name }?
accounts-reactivate-text = Essa pessoa volta aos canais dela. A senha e os tokens antigos continuam sem valer.
accounts-reactivate-bySso = Ela pode usar o login único de novo.
accounts-reactivate-byLink = Em seguida você recebe um link para ela escolher uma senha nova.
accounts-reactivate-byOperator = Só o operador cria o link para a senha nova dela, com “papo invite”.
accounts-reactivate-done = A conta de { $name } foi reativada.
accounts-deletion-withMessages = Apagar antes todas as mensagens e os arquivos da conta
accounts-deletion-hint = Eles somem para todo mundo, também nas conversas particulares. Depois de apagar a conta, isso não é mais possível.
accounts-deletion-deactivates = Com esta opção, a conta é desativada na hora.
accounts-deletion-askAdministrator = Quem administra o chat pode apagar todas as mensagens da conta, mas só enquanto ela existir.
accounts-deletion-waiting = As mensagens estão sendo apagadas, e depois vem a conta. Se você cancelar ou sair agora, as mensagens somem mesmo assim, mas a conta fica até você apagá-la de novo.
accounts-deletion-stopped = A conta de { $name } não foi apagada.
accounts-deleteMessages-title = Apagar todas as mensagens de { $name }?
accounts-deleteMessages-text = As mensagens e os arquivos dessa conta somem para todo mundo, em todos os canais e conversas particulares. Não dá para voltar atrás.
accounts-deleteMessages-done = As mensagens de { $name } estão sendo apagadas.

logins-endedAccess = Uma conta desativada também não entra, como a de um convidado cujo acesso terminou. Nesse caso, fale com quem administra o chat.
logins-onlyOperator = Só o operador pode fazer isso com outro administrador, ou enquanto o cadastro está fechado.
logins-refused-title = Logins recusados
logins-refused-hint = Estas pessoas tentaram o login único, e talvez já tenham conta. Se a conta não é de quem tentou, admita o login como outra pessoa.
logins-refused-waiting =
    { $n ->
        [1] 1 login recusado
       *[other] { $n } logins recusados
    }
logins-refused-nameless = Alguém sem nome
logins-refused-verified = verificado
logins-refused-unverified = não verificado
logins-refused-reasons-in_use = Corresponde à conta { $name }, que está em uso.
logins-refused-reasons-unverified = Corresponde à conta { $name }, mas sem prova.
logins-refused-reasons-deactivated = Corresponde à conta { $name }, que foi desativada.
logins-refused-reasons-disconnected = Já esteve conectado à conta { $name }.
logins-refused-reasons-deleted = Corresponde a uma conta que foi apagada.
logins-refused-reasons-same_name = Tem o mesmo nome que { $name }.
logins-refused-reasons-ambiguous = Corresponde a várias contas.
logins-refused-reasons-other_person = Corresponde à conta { $name }, que parece ser de outra pessoa.
logins-refused-remedies-in_use = Se a conta é dessa pessoa, ela escolhe “Entrar e conectar” e digita a senha.
logins-refused-remedies-unverified = Se a conta é dessa pessoa, peça ao provedor que verifique o e-mail dela.
logins-refused-remedies-deactivated = Reative a conta se a pessoa pode voltar. Confira se não é alguém novo com o mesmo e-mail.
logins-refused-remedies-disconnected = Uma senha nova desconectou este login. A pessoa escolhe “Entrar e conectar” e digita essa senha.
logins-refused-remedies-deleted = Se a pessoa pode voltar, admita-a como outra pessoa. Se ela era convidada, torne-a convidada de novo.
logins-refused-remedies-same_name = Pergunte à pessoa se a conta é dela, e então conecte.
logins-refused-remedies-ambiguous = Pergunte à pessoa qual é a dela, e então conecte.
logins-refused-remedies-other_person = A conta tem outro login, como depois de uma troca de provedor. Pergunte à pessoa se a conta é dela, e então conecte.
logins-refused-connect = Conectar
logins-refused-connectTitle = Conectar este login a uma conta?
logins-refused-connectText = Este login recebe a conta, com as mensagens privadas dela, no lugar do login único que ela tiver. O dono da conta é avisado.
logins-refused-noProof = O provedor não verificou nenhum e-mail deste login, então qualquer um pode ter digitado esses dados. Pergunte à pessoa se foi ela.
logins-refused-account = Conta
logins-refused-connected = O próximo login entra na conta de { $name }.
logins-refused-ownAccount = Conecte a sua própria conta na seção “Login único”, junto ao seu perfil.
logins-refused-admit = Admitir como outra pessoa
logins-refused-admitText = O próximo login dessa pessoa cria uma conta nova e vazia. Só faça isso se ela ainda não tiver uma.
logins-refused-stillConnected = Este login ainda pertence a uma conta. Reative ou apague essa conta, ou conecte o login a outra.
logins-refused-admitted = O próximo login cria uma conta nova.
logins-refused-dismiss = Descartar
logins-doubles-title = Possíveis contas duplicadas
logins-doubles-hint = Desativar uma conta só alcança a outra se o par estiver confirmado.
logins-doubles-pair = { $name } e { $other }
logins-doubles-reasons-address = Mesmo e-mail
logins-doubles-reasons-name = Nomes parecidos
logins-doubles-reasons-administrator = Par feito por um administrador
logins-doubles-confirmed = confirmado
logins-doubles-unconfirmed = não confirmado
logins-doubles-isRemoved = a conta { $name } está desativada
logins-doubles-decide = Decidir
logins-doubles-same = Mesma pessoa
logins-doubles-questions-same = Desativar uma das contas passa a desativar as duas. Se o diretório da empresa já desativou uma, a outra é desativada agora.
logins-doubles-different = Pessoas diferentes
logins-doubles-questions-different = O par sai desta lista, e desativar uma das contas deixa a outra ativa.
logins-doubles-keep = Manter só { $name }
logins-doubles-keepText = A conta { $other } é desativada, e o login único dela passa a entrar em { $name }, com as mensagens privadas de lá. Nenhuma mensagem muda de lugar.
logins-doubles-goesToo = A conta { $name } é da mesma pessoa, e também é desativada.
logins-doubles-stays = A conta { $name } pode ser da mesma pessoa, e continua ativa.
logins-sessions-title = Encerrar todas as sessões de { $name }?
logins-sessions-text = As sessões, os tokens e as notificações terminam em todos os aparelhos, assim como os convites que a pessoa criou. Ela pode entrar de novo. Se um aparelho perdido guarda a senha, ou tem uma sessão no provedor de login, é preciso cuidar disso também.
logins-sessions-done = Todas as sessões de { $name } foram encerradas.
logins-factor-title = Redefinir a verificação em duas etapas de { $name }?
logins-factor-text = A senha basta para entrar na conta, até a pessoa configurar a verificação de novo. Confirme que o pedido veio dela.
logins-factor-done = A verificação em duas etapas de { $name } foi redefinida.
logins-factor-byPassword = Desativar com a minha senha
logins-factor-byPasswordText = A sua senha basta por um dia depois de você usar o último código de recuperação.
logins-factor-tooLate = Esse dia já passou. Use um código do aplicativo, ou peça a um administrador para redefinir a sua verificação.
logins-passwords-hint = Ao menos 8 caracteres. Algumas palavras dão uma boa senha.
logins-passwords-guard = Aplicar a política de senhas em todo lugar
logins-passwords-guardHint = Também no terminal e em outros programas, uma senha nova não pode ser fraca, e exige a atual. Programas antigos não conseguem mais alterar senhas.
logins-passwords-off = Desativar as senhas
logins-passwords-offHint = Todo mundo entra com o login único. Os tokens continuam funcionando.
logins-passwords-offNeedsSignOn = É preciso configurar o login único antes, senão ninguém conseguiria entrar.
logins-passwords-offText = Quem entrou com senha é desconectado, e isso pode incluir você. O operador pode deixar alguém voltar, com “papo invite”.
logins-passwords-lockedOut =
    { $n ->
        [1] 1 pessoa só tem senha, e ficará sem acesso.
       *[other] { $n } pessoas só têm senha, e ficarão sem acesso.
    }
logins-passwords-areOff = Este chat usa o login único.
logins-passwords-use = Usar uma senha
logins-passwords-drop = Remover a minha senha
logins-passwords-dropText = Você passa a entrar só com o login único. A sua verificação em duas etapas neste chat é removida, e os seus aparelhos podem ter de entrar de novo.
logins-passwords-dropped = Sua senha foi removida.
logins-passwords-disconnects = Usar este link desconecta o login único. Ele é recusado para essa pessoa até a conta ser conectada de novo.
logins-invitations-title = Convites ativos
logins-invitations-by =
    { IF($name) ->
        [yes] De { $name }
       *[no] Do operador
    }
logins-invitations-revoke = Revogar o convite para { $name }
logins-invitations-revokeText = O link deixa de valer. Se o nome tem uma conta, ela fica como está.
logins-invitations-guestHint = Este navegador está na conta de convidado { $name }. Um link para convidados acrescenta os canais dele a essa conta.
logins-invitations-join = Participar como { $name }
logins-invitations-ended = Este convite não vale mais
logins-invitations-reserved = Reservas por e-mail: { $n }
logins-invitations-blockedLinks = Links que não funcionam agora
logins-invitations-blocked = Convites que não funcionam agora
logins-invitations-obstacles-registration_closed = O cadastro está fechado
logins-invitations-obstacles-passwords_off = As senhas estão desativadas
logins-invitations-obstacles-account_protected = Agora só o operador pode convidar essa pessoa
logins-invitations-obstacles-places_reserved = As vagas livres estão reservadas para quem recebeu um e-mail
logins-invitations-notForGuest = Este link não acrescentou nenhum canal: ele não é para convidados, ou não vale mais. Fale com quem o mandou.
logins-notices-title = Notificações da conta
logins-notices-dismiss = Entendi
logins-notices-kinds-login_connected = { $by } conectou um login único à sua conta.
logins-notices-kinds-address_changed = { $by } mudou o seu e-mail.
logins-notices-kinds-sessions_ended = { $by } encerrou todas as suas sessões e os seus tokens.
logins-notices-kinds-second_factor_reset = { $by } desativou a sua verificação em duas etapas. Você pode configurá-la de novo.
logins-notices-kinds-address_suspended = O seu e-mail foi suspenso, porque outra pessoa pode tê-lo definido. Troque-o nas configurações, ou peça a quem administra o chat que o restabeleça.
logins-notices-kinds-login_suspended = O seu login único foi suspenso, porque outra pessoa pode tê-lo conectado. Se ele é seu, peça a quem administra o chat que o restabeleça.
logins-notices-kinds-admin_left = { $user } não administra mais o chat.
logins-notices-kinds-link_ended = Um link de convite deixou de valer, porque { $user } poderia voltar com ele.
logins-notices-newLink = Criar um link novo
logins-notices-newLinkTitle = Novo link de convite
logins-notices-newLinkText = Ele dá o mesmo acesso que o anterior. Mande-o para quem ainda não entrou.
logins-notices-other = { $by } alterou a sua conta.

devices-title = Aparelhos
devices-hint = Se você não reconhece algum, desconecte-o e troque sua senha.
devices-hintWithoutPassword = Se você não reconhece algum, desconecte-o e avise um administrador.
devices-current = Este aparelho
devices-unknownBrowser = Navegador desconhecido
devices-unknownProgram = Programa desconhecido
devices-on = { $program } no { $system }
devices-justUsed = Usado na última hora
devices-used = Último uso { $ago }
devices-since = Desde { $moment }
devices-showAll = Mostrar todos os { $count }
devices-end = Desconectar
devices-endNamed = Desconectar: { $name }
devices-endTitle = Desconectar { $name }?
devices-endText = Ele perde o acesso e as notificações na hora. Tokens e mensagens agendadas continuam valendo.
devices-older-title = Sessões mais antigas
devices-older-missing = Aparelhos que entraram antes de uma atualização ou restauração do chat podem faltar nesta lista.
devices-older-tooMany = São sessões demais para listar uma a uma.
devices-older-endTitle = Desconectar as sessões mais antigas?
devices-older-endText = Este aparelho e os outros da lista continuam conectados.

recovery-suspends = Os e-mails e os logins que ela definiu nos últimos 30 dias são suspensos, também os de outras pessoas. Você os revisa em seguida.
recovery-title = Acessos dados por { $name }
recovery-hint = Isto foi feito com esta conta nos últimos 30 dias, ou por meio dela. Se outra pessoa a usou, confira cada item.
recovery-nothing = Esta conta não deu nenhum acesso nesse período.
recovery-suspended = Suspensos
recovery-suspendedHint = Estes e-mails não recebem nada, e estes logins são recusados. Troque ou apague o e-mail que a pessoa não reconhece, e restabeleça só o que é dela.
recovery-ownHint = Se estão certos, peça a quem administra o chat que os restabeleça. Você pode apagar o seu e-mail, ou escolher outro nas configurações.
recovery-working = Não suspensos
recovery-workingHint = Isto continua valendo até que alguém o encerre. Se ninguém reconhece um item, revogue-o ou remova-o, desative a conta, tire a pessoa da administração ou apague o bot. Consulte na auditoria uma configuração alterada.
recovery-kinds-address = E-mail de { $user }
recovery-kinds-login = Login único de { $user }
recovery-kinds-password = Senha nova de { $user }
recovery-kinds-second_factor = Mudança na verificação em duas etapas de { $user }
recovery-kinds-account = Conta de { $user }
recovery-kinds-role = { $user } administra o chat
recovery-kinds-bot = Bot { $user }
recovery-kinds-hook = Webhook { $user } em { $channel }
recovery-kinds-member = { $user } em { $channel }
recovery-kinds-link = Link de convite que esta conta pôde copiar
recovery-suspendedAddress = E-mail suspenso: { $address }
recovery-suspendedLogin = Login único suspenso
recovery-throughAddress = Ela foi redefinida por um e-mail desta lista, e um invasor pode conhecê-la. Recupere esta conta também.
recovery-linkBy = por um link de { $name }, que esta conta pôde copiar
recovery-replaced = já substituído
recovery-by = por { $name }
recovery-hidden =
    { $n ->
        [1] Mais 1 item é de canais privados que você não vê. O operador vê tudo com “papo review”.
       *[other] Mais { $n } itens são de canais privados que você não vê. O operador vê tudo com “papo review”.
    }
recovery-more = Mostrar mais
recovery-manage = Gerenciar
recovery-revoke = Revogar
recovery-remove = Remover
recovery-replace = Trocar
recovery-erase = Apagar
recovery-recover = Recuperar
recovery-recoverTitle = Recuperar também a conta de { $name }?
recovery-recoverText = As sessões e os tokens dessa pessoa terminam, e os e-mails e os logins que ela definiu nos últimos 30 dias são suspensos.
recovery-thenLink = Em seguida você recebe um link para uma senha nova. Mande-o logo, porque a senha atual vale até que ele seja usado.
recovery-thenOperator = A senha atual vale até que o operador a redefina com “papo invite”.
recovery-questions-hook = Revogar este webhook?
recovery-questions-link = Revogar este link de convite?
recovery-questions-member = Remover esta pessoa do canal?
recovery-questions-address = Apagar este e-mail?
recovery-reinstate = Restabelecer
recovery-reinstateAddress = Restabelecer este e-mail?
recovery-reinstateLogin = Restabelecer este login?
recovery-reinstateAll = Restabelecer estes { $n } e-mails
recovery-reinstateText = Quem controla um e-mail ou um login pode entrar na conta, e ler as mensagens privadas dela.

audit-title = Auditoria
audit-hint = Canais privados só aparecem se você pode vê-los.
audit-filters-actor = Quem fez
audit-filters-person = Com quem
audit-filters-channel = Canal
audit-filters-action = Ação
audit-filters-since = Primeiro dia
audit-filters-until = Último dia
audit-anyAction = Qualquer uma
audit-showFilters = Filtros
audit-apply = Filtrar
audit-clear = Limpar os filtros
audit-nothing = Nenhum evento corresponde a esses filtros.
audit-more = Mostrar eventos mais antigos
audit-numberedAccount = (conta apagada { $number })
audit-numberedChannel = (canal apagado { $number })
audit-deletedChannel = (canal apagado)
audit-sources-person = Alguém
audit-sources-operator = O operador
audit-sources-provider = O login único
audit-sources-chat = O chat
audit-actions-appoint = Inclusão na administração
audit-actions-dismiss = Saída da administração
audit-actions-deactivate = Conta desativada
audit-actions-reactivate = Conta reativada
audit-actions-delete_account = Conta apagada
audit-actions-delete_messages = Todas as mensagens apagadas
audit-actions-delete_creations = Criações apagadas
audit-actions-remove_emoji = Emoji removido
audit-actions-delete_file = Arquivo removido
audit-actions-delete_message = Mensagem apagada
audit-actions-make_guest = Mudança para convidado
audit-actions-make_member = Mudança para membro
audit-actions-provision = Conta criada
audit-actions-edit_account = Conta alterada
audit-actions-claim = Conta assumida
audit-actions-invitation = Convite criado
audit-actions-admin_invitation = Convite para administrar
audit-actions-invitation_link = Link de convite criado
audit-actions-guest_link = Link para convidados criado
audit-actions-revoke_invitation = Convite revogado
audit-actions-reset_password = Senha redefinida
audit-actions-create_channel = Canal criado
audit-actions-add_member = Inclusão em canal
audit-actions-remove_member = Remoção de canal
audit-actions-rename = Canal renomeado
audit-actions-archive = Canal arquivado
audit-actions-unarchive = Canal reaberto
audit-actions-make_public = Canal tornado público
audit-actions-transfer = Canal transferido
audit-actions-delete_channel = Canal apagado
audit-actions-add_default = Canal padrão incluído
audit-actions-remove_default = Canal padrão retirado
audit-actions-restrict_posting = Publicação restrita
audit-actions-open_posting = Publicação liberada
audit-actions-set_handle = Nome para menções definido
audit-actions-remove_handle = Nome para menções removido
audit-actions-retention = Retenção alterada
audit-actions-tie_group = Grupo de usuários vinculado
audit-actions-untie_group = Grupo de usuários desvinculado
audit-actions-set_group = Grupo de usuários criado ou alterado
audit-actions-delete_group = Grupo de usuários apagado
audit-actions-add_to_group = Adição a um grupo de usuários
audit-actions-remove_from_group = Remoção de um grupo de usuários
audit-actions-declare = Assumido pelo arquivo da equipe
audit-actions-create_bot = Bot criado
audit-actions-create_token = Token criado
audit-actions-revoke_token = Token revogado
audit-actions-create_hook = Webhook criado
audit-actions-revoke_hook = Webhook revogado
audit-actions-enable_second_factor = Segundo fator ativado
audit-actions-disable_second_factor = Segundo fator desativado
audit-actions-require_second_factor = Segundo fator exigido
audit-actions-waive_second_factor = Segundo fator opcional
audit-actions-end_sessions = Sessões encerradas
audit-actions-end_user_sessions = Sessões de uma pessoa encerradas
audit-actions-connect_login = Login conectado
audit-actions-admit_login = Login admitido
audit-actions-confirm_twin = Conta duplicada confirmada
audit-actions-deny_twin = Conta duplicada negada
audit-actions-keep_account = Uma de duas contas mantida
audit-actions-change_address = E-mail alterado
audit-actions-change_password = Senha alterada
audit-actions-reinstate_address = E-mail restabelecido
audit-actions-reinstate_login = Login restabelecido
audit-actions-drop_password = Senha removida
audit-actions-guard_passwords = Política de senhas aplicada
audit-actions-relax_passwords = Política de senhas relaxada
audit-actions-passwords_off = Senhas desativadas
audit-actions-passwords_on = Senhas ativadas
audit-actions-team_name = Nome da equipe alterado
audit-actions-team_picture = Imagem da equipe alterada
audit-actions-show_addresses = Endereços mostrados a um bot
audit-actions-hide_addresses = Endereços ocultados de um bot
audit-actions-registration_auto = Cadastro por convite
audit-actions-registration_open = Cadastro aberto
audit-actions-registration_invite = Cadastro só por convite
audit-actions-registration_closed = Cadastro fechado
audit-actions-admit_keyless = Clientes sem chave admitidos
audit-actions-refuse_keyless = Clientes sem chave barrados
audit-actions-device_copies_off = Cópias nos aparelhos desativadas
audit-actions-device_copies_on = Cópias nos aparelhos ativadas
audit-actions-export = Exportação
audit-actions-import = Importação
audit-actions-restore = Restauração
audit-actions-promote = Reserva promovida
audit-actions-accept_clock = Relógio aceito
audit-actions-retire_archive = Cópia contínua desativada
audit-actions-upgrade = Atualização concluída
audit-actions-add_server = Servidor adicionado
audit-actions-remove_server = Servidor removido
audit-events-appoint = incluiu { $user } na administração
audit-events-dismiss = tirou { $user } da administração
audit-events-deactivate = desativou a conta de { $user }
audit-events-reactivate =
    { IF($isSelf) ->
        [yes] voltou com um convite
       *[no] reativou a conta de { $user }
    }
audit-events-delete_account =
    { IF($user_number) ->
        [yes]
            { IF($isSelf) ->
                [yes] apagou a própria conta
               *[no] apagou uma conta, agora { $user }
            }
       *[no] apagou uma conta
    }
audit-events-delete_messages = apagou todas as mensagens de { $user }
audit-events-delete_creations =
    { IF($user) ->
        [yes] apagou as criações de { $user }
       *[no] apagou as criações de contas apagadas
    }
audit-events-remove_emoji =
    { IF($user) ->
        [yes] removeu um emoji personalizado de { $user }
       *[no] removeu um emoji personalizado
    }
audit-events-delete_file =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] removeu um arquivo de { $user } em { $channel }
               *[no] removeu um arquivo de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] removeu um arquivo em { $channel }
               *[no] removeu um arquivo
            }
    }
audit-events-delete_message =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] apagou uma mensagem de { $user } em { $channel }
               *[no] apagou uma mensagem de { $user }
            }
       *[no]
            { IF($channel) ->
                [yes] apagou uma mensagem em { $channel }
               *[no] apagou uma mensagem
            }
    }
audit-events-make_guest = tornou { $user } convidado { $until }
audit-events-make_member = tornou { $user } membro
audit-events-provision = criou a conta de { $user }
audit-events-edit_account = alterou a conta de { $user }
audit-events-claim = assumiu a própria conta
audit-events-invitation =
    { IF($user) ->
        [yes] criou um convite para { $user }
       *[no] criou um convite
    }
audit-events-admin_invitation =
    { IF($user) ->
        [yes] convidou { $user } para administrar o chat
       *[no] convidou alguém para administrar o chat
    }
audit-events-invitation_link = criou um link de convite
audit-events-guest_link =
    { IF($channel) ->
        [yes] criou um link para convidados de { $channel } { $until }
       *[no] criou um link para convidados { $until }
    }
audit-events-revoke_invitation = revogou um convite
audit-events-reset_password = definiu uma senha nova com um convite
audit-events-create_channel = criou { $channel }
audit-events-add_member = incluiu { $user } em { $channel }
audit-events-remove_member = tirou { $user } de { $channel }
audit-events-rename = renomeou { $channel }
audit-events-archive = arquivou { $channel }
audit-events-unarchive = reabriu { $channel }
audit-events-make_public = tornou { $channel } público
audit-events-transfer = passou { $channel } para { $user }
audit-events-delete_channel =
    { IF($channel_number) ->
        [yes] apagou um canal, agora { $channel }
       *[no] apagou um canal
    }
audit-events-add_default = incluiu { $channel } nos canais padrão
audit-events-remove_default = tirou { $channel } dos canais padrão
audit-events-restrict_posting = escolheu quem pode publicar em { $channel }
audit-events-open_posting = deixou todo mundo publicar em { $channel }
audit-events-set_handle =
    { IF($user) ->
        [yes]
            { IF($channel) ->
                [yes] definiu o nome para menções @{ $user } de { $channel }
               *[no] definiu o nome para menções @{ $user } de um canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] definiu o nome para menções de { $channel }
               *[no] definiu o nome para menções de um canal privado
            }
    }
audit-events-remove_handle =
    { IF($channel) ->
        [yes] removeu o nome para menções de { $channel }
       *[no] removeu o nome para menções de um canal privado
    }
audit-events-retention =
    { IF($channel) ->
        [yes]
            { $days ->
                [1] mudou a retenção de { $channel }: 1 dia
               *[other]
                    { IF($days) ->
                        [yes] mudou a retenção de { $channel }: { $days } dias
                       *[no] mudou a retenção de { $channel }: sem limite
                    }
            }
       *[no]
            { $days ->
                [1] mudou a retenção de todo o chat: 1 dia
               *[other]
                    { IF($days) ->
                        [yes] mudou a retenção de todo o chat: { $days } dias
                       *[no] mudou a retenção de todo o chat: sem limite
                    }
            }
    }
audit-events-tie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] vinculou o grupo “{ $group }” a { $channel }
               *[no] vinculou o grupo “{ $group }” a um canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] vinculou um grupo a { $channel }
               *[no] vinculou um grupo a um canal privado
            }
    }
audit-events-untie_group =
    { IF($group) ->
        [yes]
            { IF($channel) ->
                [yes] desvinculou o grupo “{ $group }” de { $channel }
               *[no] desvinculou o grupo “{ $group }” de um canal privado
            }
       *[no]
            { IF($channel) ->
                [yes] desvinculou um grupo de { $channel }
               *[no] desvinculou um grupo de um canal privado
            }
    }
audit-events-set_group =
    { IF($group) ->
        [yes] criou ou alterou o grupo “{ $group }”
       *[no] criou ou alterou um grupo
    }
audit-events-delete_group =
    { IF($group) ->
        [yes] apagou o grupo “{ $group }”
       *[no] apagou um grupo
    }
audit-events-add_to_group =
    { IF($group) ->
        [yes] adicionou { $user } ao grupo “{ $group }”
       *[no] adicionou { $user } a um grupo
    }
audit-events-remove_from_group =
    { IF($group) ->
        [yes] tirou { $user } do grupo “{ $group }”
       *[no] tirou { $user } de um grupo
    }
audit-events-declare =
    { IF($user) ->
        [yes] deixou o arquivo da equipe gerenciar o bot { $user }
       *[no]
            { IF($channel) ->
                [yes] deixou o arquivo da equipe gerenciar { $channel }
               *[no] deixou o arquivo da equipe gerenciar um canal privado
            }
    }
audit-events-create_bot = criou o bot { $user }
audit-events-create_token =
    { IF($user) ->
        [yes] criou um token para { $user }
       *[no] criou um token
    }
audit-events-revoke_token =
    { IF($user) ->
        [yes] revogou um token de { $user }
       *[no] revogou um token
    }
audit-events-create_hook = criou o webhook { $user } em { $channel }
audit-events-revoke_hook = revogou o webhook { $user } em { $channel }
audit-events-enable_second_factor = ativou o próprio segundo fator
audit-events-disable_second_factor =
    { IF($user) ->
        [yes] desativou o segundo fator de { $user }
       *[no] desativou o segundo fator
    }
audit-events-require_second_factor = passou a exigir um segundo fator de quem tem senha
audit-events-waive_second_factor = tornou o segundo fator opcional
audit-events-end_sessions = encerrou todas as sessões
audit-events-end_user_sessions = encerrou todas as sessões e os tokens de { $user }
audit-events-connect_login = conectou um login à conta de { $user }
audit-events-admit_login = admitiu um login recusado como uma pessoa nova
audit-events-confirm_twin = confirmou que { $user } e { $other } são a mesma pessoa
audit-events-deny_twin = registrou que { $user } e { $other } são pessoas diferentes
audit-events-keep_account = manteve { $user }, e desativou { $other }
audit-events-change_address = mudou o e-mail de { $user }
audit-events-change_password = mudou a própria senha
audit-events-reinstate_address = restabeleceu o e-mail de { $user }
audit-events-reinstate_login = restabeleceu o login único de { $user }
audit-events-drop_password = removeu a própria senha
audit-events-guard_passwords = aplicou a política de senhas também aos programas
audit-events-relax_passwords = dispensou os programas da política de senhas
audit-events-passwords_off = desativou as senhas
audit-events-passwords_on = ativou as senhas
audit-events-team_name = mudou o nome da equipe
audit-events-team_picture = mudou a imagem da equipe
audit-events-show_addresses = deixou { $user } ver os endereços de e-mail
audit-events-hide_addresses = ocultou os endereços de e-mail de { $user }
audit-events-registration_auto = exigiu convites, salvo com uma chave dos servidores
audit-events-registration_open = permitiu que qualquer pessoa se cadastre
audit-events-registration_invite = exigiu convites sem exceções
audit-events-registration_closed = deixou os convites com o operador
audit-events-admit_keyless = admitiu clientes sem chave
audit-events-refuse_keyless = exigiu login dos clientes sem chave
audit-events-device_copies_off = impediu os aparelhos de guardar mensagens
audit-events-device_copies_on = permitiu que os aparelhos guardem as mensagens recentes
audit-events-export = exportou o chat
audit-exported-html = exportou o chat como páginas web
audit-exported-slack = exportou o chat no formato do Slack
audit-exported-user = só as mensagens de { $user }
audit-exported-channel =
    { IF($channel) ->
        [yes] só { $channel }
       *[no] só um canal privado
    }
audit-exported-since = desde { $since }
audit-exported-until = até { $until }
audit-exported-withPrivate = com conversas privadas
audit-exported-withoutPrivate = sem conversas privadas
audit-events-import = importou dados para o chat
audit-events-restore = restaurou o chat
audit-events-promote = promoveu a cópia de reserva
audit-events-accept_clock = encerrou a espera após um salto do relógio
audit-events-retire_archive = desativou a cópia contínua { $place }
audit-events-upgrade = concluiu a atualização para a versão { $version } do cluster
audit-events-add_server = adicionou o servidor { $server }
audit-events-remove_server = removeu o servidor { $server }

customEmoji-open = Adicionar emoji
customEmoji-title = Emojis personalizados
customEmoji-choose = Escolher uma imagem
customEmoji-pictureHint = Imagens grandes são reduzidas. Um GIF pode ter até 1 MiB.
customEmoji-preview = A imagem escolhida
customEmoji-needsPicture = Escolha uma imagem antes.
customEmoji-name = Nome
customEmoji-nameHint = Todos no chat, inclusive convidados, poderão usá-lo como :nome:.
customEmoji-badName = Use só letras, dígitos, _, -, + ou '. Cabem 100 letras sem acento, ou 33 japonesas.
customEmoji-add = Adicionar
customEmoji-filter = Buscar por nome ou pessoa
customEmoji-nothing = Nenhum emoji foi encontrado.
customEmoji-more = Há mais { $n }. Digite um nome para buscar.
customEmoji-remove = Remover
customEmoji-removeOne = Remover { $code }
customEmoji-removal = A imagem é apagada para todos. Mensagens e reações passam a mostrar o nome.

offline-asOf = Última atualização: { $time }.
offline-notHere = Não está neste aparelho
offline-later = Isto vai aparecer quando a conexão voltar.
offline-noOlder = As mensagens anteriores vão aparecer quando a conexão voltar.
offline-noReplies = As respostas vão aparecer quando a conexão voltar.
offline-partial = Isto é o que está no seu aparelho. O resto vai aparecer quando a conexão voltar.
offline-mustBeOpen = Para enviar, deixe a página aberta ou reabra-a.
offline-refused = Algo que estava esperando não foi enviado. Abra o chat para ver o motivo.

setup-progress = Passos da configuração
setup-steps =
    .account = Conta
    .team = Equipe
    .invitation = Convite
setup-join = Boas-vindas à equipe { $team }
setup-emptyChat = Ainda não há ninguém aqui. Para administrar este chat, abra o link que `papo setup` mostra.
setup-noAdmin = Este chat não tem administrador. Para assumir esse papel, abra o link que `papo setup` mostra.
setup-ended-title = Este chat já está configurado
setup-ended-hint = Ele tem um administrador, que pode convidar você ou lhe dar esse papel.
setup-expired-title = Este link de configuração não vale mais
setup-expired-hint = Execute `papo setup` onde o chat roda, e abra o link que ele mostra.
setup-account-title = Configure seu chat
setup-account-newHint = Crie sua conta. Ela vai administrar este chat.
setup-account-loginHint = Entre com a conta que vai administrar este chat. A senha dela não muda.
setup-account-imported = Se sua conta foi importada, crie-a com o mesmo nome. As mensagens ficam.
setup-account-loggedIn = Você entrou como { $name }.
setup-account-become = Assumir a administração
setup-account-another = Usar outra conta
setup-account-taken = Este nome já tem conta. Se ela é sua, entre. Se ainda não tem senha, dê-lhe uma no terminal, com /senha.
setup-account-used = Este link já criou uma conta, ou não vale mais. Entre com essa conta, ou execute “papo setup” para ter outro link.
setup-team-title = Dê um nome à sua equipe
setup-team-name = Nome da equipe
setup-team-nameHint = Aparece para todos no chat e para quem você convidar.
setup-team-needsName = Dê um nome à equipe.
setup-team-saved = Salvo.
setup-team-picture = Imagem
setup-team-channel = Primeiro canal
setup-team-channelHint = Quem chegar começa por ele.
setup-team-next = Continuar
setup-team-skip = Pular este passo
setup-invite-title = Convide sua equipe
setup-invite-link = Mande este link para todos
setup-invite-signOn = Lá as pessoas entram pelo login único.
setup-invite-closed = O cadastro deste chat está fechado. Para cada pessoa, execute `papo invite` onde o chat roda, e mande a ela o código com o endereço desta página.
setup-invite-open =
    .title = O cadastro está aberto
    .text = Quem acessa o chat pode criar uma conta, mesmo sem o link. Para admitir só quem tem convite, reinicie-o sem `--registration open`.
setup-invite-plainHttp =
    .title = Alguns recursos precisam de HTTPS
    .text = Em HTTP simples, nada é criptografado, e o Papo só toca em uma aba aberta. É preciso HTTPS para receber notificações do sistema, gravar mensagens de voz, abrir sem rede e instalar o aplicativo (docs/install.md#plain-http).
setup-invite-finish = Abrir o chat
setup-sharing-twoSteps = Em dois passos você tem um link que funciona em outros computadores.
setup-sharing-restart = Reinicie o chat com este comando
setup-sharing-listen = Abra o chat para outros computadores
setup-sharing-howToListen = Se ainda não fez isso, inicie o gateway com `--listen 0.0.0.0:8080` ou coloque-o atrás de um proxy reverso.
setup-sharing-reach = Assim, todos na sua rede podem acessá-lo. { $host } só funciona neste computador.
setup-sharing-host = Informe o endereço do servidor para gerar o link
setup-sharing-hostHint = No Linux, descubra com `hostname -I`.
setup-sharing-refusedName = Sem HTTPS, o chat recusa este nome, e o link ainda não funciona. Informe o endereço IP, ou reinicie o chat com `--page-url` ou `PAPO_PAGE_URL` igual a { $address }
setup-sharing-example = Por exemplo, 192.168.1.20
setup-sharing-copyCommand = Copiar o comando
setup-sharing-localLink = Link só para este computador
setup-home-begin = Prepare o chat para a sua equipe.
setup-home-teamStep =
    .title = Dê um nome à sua equipe
    .text = Todos veem o nome no alto da página.

preferences-menu-changeStatus = Alterar seu status
preferences-menu-pause = Pausar notificações
preferences-menu-resume = Retomar notificações
preferences-tabs-profile = Perfil
preferences-tabs-notifications = Notificações
preferences-tabs-appearance = Aparência
preferences-tabs-security = Segurança
preferences-tabs-usage = Uso
preferences-thisDevice = Este aparelho
preferences-theme = Tema
preferences-themes-system = Do sistema
preferences-themes-light = Claro
preferences-themes-dark = Escuro
preferences-rows = Linhas das mensagens
preferences-densities-comfortable = Confortáveis
preferences-densities-compact = Compactas
preferences-password-title = Senha
preferences-password-action = Alterar
preferences-password-label = Alterar a senha
preferences-factorHint = Pede também um código do seu celular ao entrar.
preferences-devices-title = Sair em todos os aparelhos
preferences-devices-hint = Seus tokens também terminam, a menos que você os mantenha.
preferences-devices-action = Sair
preferences-devices-label = Sair em todos os aparelhos
preferences-tokens-title = Tokens e bots
preferences-tokens-hint = Para o terminal e para programas.
preferences-tokens-action = Gerenciar
preferences-tokens-label = Gerenciar tokens e bots
preferences-data-title = Seus dados
preferences-data-hint = Seu perfil, mensagens e arquivos, em um zip.
preferences-data-action = Baixar
preferences-data-label = Baixar meus dados

messages-card-title = Perfil
messages-card-admin = Administra o chat
messages-card-member = Membro
messages-card-guest = Convidado
messages-card-bot = Bot
messages-card-deactivated = Conta desativada
messages-card-offline = Off-line
messages-card-localTime = { $time } no horário local
messages-card-owner = Pertence a { $name }
messages-card-write = Escrever
messages-card-notes = Suas anotações
messages-card-read = Conversa
messages-card-manage = Gerenciar
messages-card-unknown = Esta conta foi apagada, ou você não pode vê-la.
messages-saved-mark = Salva
messages-saved-today = hoje
messages-saved-tomorrow = amanhã
messages-saved-due = Lembrete para { $day }, { $time }
messages-saved-wasDue = Lembrete de { $day }, { $time }
messages-dates-title = Ir para uma data
messages-dates-today = Hoje
messages-dates-yesterday = Ontem
messages-dates-week = Uma semana atrás
messages-dates-month = Um mês atrás
messages-dates-beginning = O começo
messages-dates-choose = Escolher uma data…
messages-dates-day = Data
messages-dates-go = Ir
messages-dates-empty = Esta conversa ainda não tem mensagens.
messages-dates-nothingSince = Nada foi escrito desde esse dia. Esta é a mensagem mais recente.

waiting-title = Ainda não enviado
waiting-show = Ver tudo
waiting-states-connecting = Conectando…
waiting-states-offline = Sem conexão.
waiting-states-lost = O chat está se recuperando.
waiting-notSent = O envio falhou.
waiting-waiting =
    { $n ->
        [1] 1 ação espera o envio.
       *[other] { $n } ações esperam o envio.
    }
waiting-failed =
    { $n ->
        [1] 1 ação falhou.
       *[other] { $n } ações falharam.
    }
waiting-nothing = Nada espera o envio
waiting-notDone = Uma ação que estava à espera falhou.
waiting-waits = À espera: { $what }
waiting-withdraw = Desistir
waiting-withdrawing = Você desistiu. Isso se conclui quando houver conexão.
waiting-deleteText = Ela ainda não foi confirmada. Se já tiver chegado, será apagada lá também.
waiting-inThread = Respostas em { $place }
waiting-kinds-message = Mensagem
waiting-kinds-reply = Resposta
waiting-kinds-forward = Encaminhar
waiting-kinds-edit = Editar
waiting-kinds-delete = Apagar
waiting-kinds-detach = Remover um arquivo
waiting-kinds-react = Reagir com { $emoji }
waiting-kinds-unreact = Retirar { $emoji }
waiting-kinds-pin = Fixar
waiting-kinds-unpin = Desafixar
waiting-kinds-save = Salvar para depois
waiting-kinds-unsave = Tirar das salvas
waiting-kinds-remind = Criar um lembrete
waiting-kinds-unremind = Remover o lembrete
waiting-kinds-follow = Seguir as respostas
waiting-kinds-unfollow = Deixar de seguir as respostas
waiting-kinds-unread = Marcar como não lida
waiting-kinds-read = Marcar como lida
waiting-direct-preparing = Esperando a conexão. Isto ainda não foi enviado.
waiting-direct-sent = Esperando a resposta do chat. Isto já foi enviado, e não dá mais para cancelar.
waiting-direct-unsure = O chat não respondeu. A sua mudança será descartada, a menos que já tenha chegado.
waiting-direct-tooLate = Não deu tempo de cancelar: a mudança já tinha chegado ao chat.
waiting-changed-sendAnyway = Enviar mesmo assim…
waiting-changed-sendTitle = Enviar para { $place } mesmo assim?
waiting-changed-otherReaders = Os leitores podem não ser aqueles para quem você escreveu.
waiting-changed-send = Enviar mesmo assim
waiting-changed-useMine = Trocar pela minha edição
waiting-changed-whileEditing = Esta mensagem mudou depois que você começou a editá-la. Agora ela diz:
waiting-changed-takeNew = Usar este
waiting-changed-keepMine = Manter o meu
waiting-changed-choose = Escolha antes com qual texto continuar.
waiting-changed-inForm = Alguém acabou de mudar isto para “{ $text }”. Salve de novo para substituir.
waiting-changed-poll = A enquete mudou depois que você a viu, então o seu voto não contou. Vote de novo.

health-asking = Consultando os servidores…
health-well = Tudo em ordem
health-worksBut = O chat funciona, mas { LIST($caveats) }
health-caveats-unprotected = nenhum arquivamento o protege
health-caveats-erasing_waits = a data dele avançou vários dias
health-caveats-disk_failing = um disco vem falhando
health-problemCount =
    { $n ->
        [1] 1 problema pede atenção
       *[other] { $n } problemas pedem atenção
    }
health-keepsWorking = O chat continua funcionando, mas { $problems }
health-cannotWrite = Nada pode ser gravado agora
health-down = O chat está fora do ar
health-offline-title = Esta página está sem conexão
health-offline-detail = Até que ela volte, use `papo status` para ver os servidores.
health-answering =
    { $all ->
        [1] O servidor está no ar
       *[other] { $n } de { $all } servidores no ar
    }
health-coordinates = { $name } coordena
health-problemsLabel = Problemas
health-problems-no_answer = Nenhum servidor responde: veja com `papo status` se foram os servidores ou o broker que pararam.
health-problems-no_coordinator = Não há coordenador: a maioria dos servidores precisa estar no ar e se comunicar.
health-problems-missing = { $servidor } não responde: leia o log dele. Em uma só máquina, é `logs/{ $servidor }.log`, na pasta do chat.
health-problems-not_ready = { $servidor } está no ar, mas não está pronto: espere que se atualize e, se demorar, leia o log dele.
health-problems-cut_off = { $servidor } não ouve { $other }, que está no ar: verifique a rede entre os dois.
health-problems-keys_refused = As chaves de { $servidor } são recusadas: dê a todos os serviços chaves do mesmo conjunto.
health-problems-diverged = { $servidor } e { $other } têm históricos diferentes: pare o que difere da maioria e guarde o disco dele.
health-problems-disk_full = O disco de { $servidor } está cheio e não grava mais nada: libere espaço ou aumente-o.
health-problems-disk_reserve = O disco de { $servidor } só tem a reserva. Quando isso vale para a maioria dos servidores, ninguém acrescenta nada: faça uma limpeza em Armazenamento, ou aumente o disco.
health-problems-disk_fills_up = O disco de { $servidor } está quase cheio: libere espaço ou aumente-o.
health-problems-rehearsal = Este chat é um ensaio de restauração e não envia notificações push, e-mails nem mensagens agendadas: se ele substitui o original, rode `papo promote`.
health-problems-mail = Os e-mails não estão saindo (“{ $reason }”): verifique o servidor de e-mail e envie um teste em E-mail.
health-problems-calls = O LiveKit está falhando (“{ $reason }”), então as chamadas podem não funcionar e ninguém pode ser removido delas: verifique se ele está rodando, com o mesmo segredo do Papo.
health-problems-no_key = Sem a chave de operador, o arquivamento não pode ser visto: rode `papo status` com `--keys`.
health-problems-wrong_key = A chave é recusada: rode `papo status` com as `--keys` deste chat.
health-problems-folder_gone = A pasta de { $servidor } sumiu, e ele não grava mais nada: devolva-a ao lugar, ou salve o chat com `(umask 077; papo export - > backup.jsonl)` antes de parar qualquer coisa.
health-problems-set_aside = Os dados de { $servidor } foram postos de lado, e não há coordenador de quem copiar: guarde esses dados e veja `papo disk put-back`.
health-problems-no_broker = Nenhum broker responde, e ninguém consegue conversar: leia o log dele e reinicie-o. Em uma só máquina, reinicie o Papo.
health-problems-no_proxy = Nenhum proxy entrega aos gateways, e as mensagens atrasam: leia o log dele e reinicie-o. Em uma só máquina, reinicie o Papo.
health-problems-no_gateway = Nenhum gateway dá notícias aos servidores: leia o log dele e reinicie-o. Em uma só máquina, reinicie o Papo.
health-problems-gateway_stuck = O servidor web do gateway { $gateway } travou: leia o log dele e reinicie-o. Em uma só máquina, reinicie o Papo.
health-problems-gateway_cut_off = O gateway { $gateway } não ouve nenhum proxy, e as mensagens dele atrasam: verifique o `--proxy` dele e a rede entre os dois.
health-problems-files_lost =
    { $count ->
        [1] O chat perdeu 1 arquivo: `papo files lost` diz mais sobre { $files }. Procure primeiro no arquivamento ou em um backup. Apagar o que se perdeu encerra este alerta, mas também o apaga de lá.
       *[other] O chat perdeu { $count } arquivos: `papo files lost` diz mais sobre { $files }. Procure primeiro no arquivamento ou em um backup. Apagar o que se perdeu encerra este alerta, mas também o apaga de lá.
    }
health-problems-files_unmended =
    { $count ->
        [1] { $servidor } não consegue reparar 1 arquivo: veja se todos os servidores estão no ar e têm espaço, e rode `papo files check`.
       *[other] { $servidor } não consegue reparar { $count } arquivos: veja se todos os servidores estão no ar e têm espaço, e rode `papo files check`.
    }
health-problems-files_given_up =
    { $count ->
        [1] { $servidor } continua perdendo 1 arquivo: ponha a pasta dele nas exceções do antivírus e rode `papo files check`.
       *[other] { $servidor } continua perdendo { $count } arquivos: ponha a pasta dele nas exceções do antivírus e rode `papo files check`.
    }
health-problems-files_unerased = { $servidor } não consegue remover arquivos apagados: verifique as permissões dos caminhos citados no log dele.
health-problems-entries_lost =
    { $count ->
        [1] Nenhum servidor tem uma cópia boa de 1 registro do histórico ({ $indices }): guarde todos os discos e não ponha nenhum de lado. Resgate o chat com `papo export --from-disk`, a partir de todos os discos e, se houver um arquivamento, de uma cópia restaurada dele. `papo status` mostra os passos exatos.
       *[other] Nenhum servidor tem uma cópia boa de { $count } registros do histórico ({ $indices }): guarde todos os discos e não ponha nenhum de lado. Resgate o chat com `papo export --from-disk`, a partir de todos os discos e, se houver um arquivamento, de uma cópia restaurada dele. `papo status` mostra os passos exatos.
    }
health-problems-texts_lost =
    { $count ->
        [1] Nenhum servidor tem o texto de 1 registro do histórico ({ $indices }): procure no arquivamento ou em um backup, como `papo status` descreve. Editar ou apagar a mensagem encerra este alerta, e `papo files forget` também.
       *[other] Nenhum servidor tem o texto de { $count } registros do histórico ({ $indices }): procure no arquivamento ou em um backup, como `papo status` descreve. Editar ou apagar a mensagem encerra este alerta, e `papo files forget` também.
    }
health-problems-entries_unmended =
    { $count ->
        [1] { $servidor } ainda não conseguiu reparar 1 registro do seu histórico danificado ({ $indices }): não ponha nenhum disco de lado, veja se todos os servidores estão no ar e têm espaço, e rode `papo files check`.
       *[other] { $servidor } ainda não conseguiu reparar { $count } registros do seu histórico danificado ({ $indices }): não ponha nenhum disco de lado, veja se todos os servidores estão no ar e têm espaço, e rode `papo files check`.
    }
health-problems-waits_for_entry = { $servidor } está com o histórico danificado, e não vota nem atende até receber uma cópia do registro { $indices }: não ponha nenhum disco de lado, e veja se todos os servidores estão no ar e têm espaço.
health-problems-vote_lost = { $servidor } perdeu o voto com o dano ao seu histórico, e só a maioria dos outros pode devolvê-lo: não ponha nenhum disco de lado, e coloque-os no ar. Se poucos têm voto, o chat continua parado. Resgate o chat com `papo export --from-disk`, a partir de todos os discos e, se houver um arquivamento, de uma cópia restaurada dele.
health-problems-clock_ahead = As novas mensagens saem com data { $ahead } no futuro: se o relógio da máquina está certo, espere cerca de 1,1 vez esse tempo, importe um backup em um chat vazio ou use `papo restore --until`.
health-notesLabel = Avisos
health-notes-erasing_waits = O relógio avançou { $step }, e nada é apagado por idade até { $until }: se a data está certa, não é preciso fazer nada, e `papo clock accept` encerra a espera. Se não, acerte o relógio antes disso.
health-notes-clock_waits = Após uma pausa ou um salto do relógio de { $step }, o que venceu, como mensagens agendadas e exclusões, espera até { $until }: se a data está certa, não é preciso fazer nada, e `papo clock accept` encerra a espera. Se não, acerte o relógio antes disso.
health-notes-disk_failing =
    { $occasions ->
        [1] O disco de { $servidor } vem falhando, e danificou o histórico uma vez nos últimos 30 dias: troque-o assim que `papo files check` passar.
       *[other] O disco de { $servidor } vem falhando, e danificou o histórico { $occasions } vezes nos últimos 30 dias: troque-o assim que `papo files check` passar.
    }
health-notes-log_mending =
    { $count ->
        [1] { $servidor } está reparando 1 registro do seu histórico danificado: mantenha os outros servidores no ar, pois são eles que têm as cópias.
       *[other] { $servidor } está reparando { $count } registros do seu histórico danificado: mantenha os outros servidores no ar, pois são eles que têm as cópias.
    }
health-notes-log_damaged =
    { $occasions ->
        [1]
            { $count ->
                [1] { $servidor } encontrou danos no histórico uma vez nos últimos 30 dias, e já reparou 1 registro: procure erros no disco dele.
               *[other] { $servidor } encontrou danos no histórico uma vez nos últimos 30 dias, e já reparou { $count } registros: procure erros no disco dele.
            }
       *[other]
            { $count ->
                [1] { $servidor } encontrou danos no histórico { $occasions } vezes nos últimos 30 dias, e já reparou 1 registro: procure erros no disco dele.
               *[other] { $servidor } encontrou danos no histórico { $occasions } vezes nos últimos 30 dias, e já reparou { $count } registros: procure erros no disco dele.
            }
    }
health-notes-gateway_silent = O gateway { $gateway } está calado há { $silence }, enquanto outros atendem: reinicie-o, a menos que tenha sido removido.
health-notes-bugs = { $servidor } encontrou um bug e seguiu em frente: relate as linhas com “panicked” do log dele.
health-notes-unprotected = Se os discos se perderem, só um backup traz o chat de volta, e o Papo não sabe se você guarda um: configure `papo archive`.
health-flaws-unheard = Nenhum arquivador deu notícias do destino { $place }: inicie `papo archive` para ele, ou desista dele com `papo archives retire`.
health-flaws-silent = O arquivador do destino { $place } está calado há { $silence }: inicie `papo archive` para ele, ou desista dele com `papo archives retire`.
health-flaws-failing = O arquivador de { $place } avisa “{ $reason }”: leia o log dele.
health-flaws-behind = O destino { $place } está incompleto há pelo menos { $behind }: se não se atualizar, verifique a conexão com o armazenamento.
health-flaws-shared_name = Vários arquivadores usam o nome { $place }: deixe só um, ou dê a cada um o seu `--place-name`.
health-flaws-not_remembered = O chat tem destinos demais para se lembrar de { $place }: desista de um com `papo archives retire`.
health-flaws-unverified = O destino { $place } ainda não foi conferido: espere que o arquivador o releia.
health-unknownProblem = Há um problema do tipo “{ $kind }”: rode `papo status` para saber mais.
health-picture = Servidores
health-roles-coordinator = Coordenador
health-roles-follower = Seguidor
health-roles-learner = Ainda sem voto
health-roles-candidate = Candidato
health-roles-starting = À espera
health-noCoordinator = Sem coordenador
health-electing = Há uma eleição em curso.
health-majority =
    { $all ->
        [1] O único servidor precisa estar no ar.
       *[other] Uma eleição precisa de { $n } dos { $all } servidores.
    }
health-alone = Este é o único servidor, e o chat para quando ele para. Com três, um pode falhar.
health-silent = Não responde
health-unknown = Sem notícias
health-rank = rank { $n }
health-uptime = no ar há { $time }
health-lastHeard = Última resposta: { $time }
health-missed =
    { $n ->
        [1] 1 registro a recuperar
       *[other] { $n } registros a recuperar
    }
health-log = Histórico
health-lag = Atraso
health-upToDate = Em dia
health-entries =
    { $n ->
        [1] 1 registro
       *[other] { $n } registros
    }
health-clock = Ajuste do relógio
health-disk = Disco
health-used = { $size } em uso
health-free = { $size } livres
health-catchingUp =
    { IF($left) ->
        [yes] Recuperando o atraso: { $percent }%, mais { $left }
       *[no] Recuperando o atraso: { $percent }%
    }
health-progressOf = Recuperação de { $name }
health-caughtUp =
    { $n ->
        [1] Voltou e recuperou 1 registro
       *[other] Voltou e recuperou { $n } registros
    }
health-back = Voltou sem ter perdido nada
health-elections = Eleições recentes
health-noElections = Nenhuma desde que estes servidores foram iniciados.
health-elected = { $name } foi eleito
health-electedAgain = { $name } foi eleito de novo
health-electedAfterLoss = { $name } foi eleito após a perda de { $previous }
health-tookOver = { $name } assumiu o lugar de { $previous }
health-epoch = época { $epoch }
health-archive = Arquivamento contínuo
health-archiveUnknown = Disponível quando a maioria dos servidores responder.
health-notArchived = Este chat não é arquivado em outro lugar.
health-howToArchive = Para sobreviver à perda de todos os discos, crie uma chave com `papo archive-key` e deixe `papo archive` rodando.
health-placeIsWell = Completo até { $behind } atrás · conferido: { $time }
health-placeIsOriginals = É do chat original. Um ensaio não grava nada lá.
health-flawNames-unheard = Sem arquivador
health-flawNames-silent = O arquivador está calado
health-flawNames-failing = Com falha
health-flawNames-behind = Incompleto
health-flawNames-shared_name = Vários arquivadores
health-flawNames-not_remembered = Não registrado no chat
health-flawNames-unverified = Ainda não conferido

frame-find = Buscar ou ir para…
frame-searchAll = Buscar nas mensagens
frame-invite = Convidar pessoas
frame-newChannel = Novo canal
frame-administration = Administração
frame-self = Seu status e suas configurações
frame-bar = Telas principais
frame-home = Início
frame-private = Particulares
frame-noPrivate = Nenhuma conversa particular ainda
frame-browse = Ver os canais
frame-begin = Começar uma conversa
frame-searchTitle = Encontre tudo o que foi dito
frame-searchText = Digite as palavras de que você se lembra, ou filtre por pessoa, lugar ou data.
frame-jump = Ir para um canal ou uma pessoa
frame-you = Você
frame-link-title = Mensagem
frame-link-waits = Esta mensagem não está neste aparelho. Ela abre quando a conexão voltar.
frame-sheet-copyLink = Copiar link da mensagem
frame-sheet-select = Selecionar texto
frame-sheet-selectHint = Toque e segure uma palavra para selecioná-la.
frame-sheet-copyAddress = Copiar este endereço
frame-showHealth =
    { $problems ->
        [1] Detalhes
       *[other] { $problems } problemas
    }

details-title = Detalhes
details-tabs-about = Sobre
details-tabs-members = Pessoas
details-tabs-files = Arquivos
details-tabs-settings = Configurações
details-allNotifications = Configurações de notificações
details-public = Canal público. Todo membro do chat pode ler e entrar.
details-isDefault = Quem cria uma conta já entra nele.
details-edit = Editar
details-editSubject = Editar o assunto
details-subjectText = Ele aparece abaixo do nome da conversa.
details-findMembers = Buscar pessoas
details-person = Nome
details-addText = Essa pessoa também verá as mensagens anteriores.
details-showMore = Mostrar mais
details-removeMember = Remover
details-removeNamed = Remover { $name } do canal
details-actions-leave = Sair
details-actions-rename = Renomear
details-actions-announcements = Alterar
details-actions-transfer = Transferir
details-actions-archive = Arquivar
details-actions-unarchive = Reabrir
details-actions-delete_channel = Apagar
details-labels-announcements = Alterar quem pode publicar
details-labels-transfer = Transferir canal
details-everybody = Todos os membros
details-owner = Responsável
details-nobody = Ninguém
details-archiveHint = As mensagens continuam visíveis.
details-deleteHint = Todas as mensagens são apagadas.
details-noPins = Nada fixado ainda
details-noPinsText = Fixe uma mensagem para que todos a encontrem aqui.
details-noFiles = Nenhum arquivo ainda
details-noFilesText = As imagens e os arquivos enviados nesta conversa aparecem aqui.
details-indexing = A busca ainda está sendo preparada, então podem faltar arquivos.
details-showMessage = Mostrar na conversa: { $file }

admin-title = Administração
admin-sections-team = Equipe
admin-sections-people = Pessoas
admin-sections-invitations = Convites
admin-sections-channels = Canais
admin-sections-programs = Programas
admin-sections-security = Segurança
admin-sections-storage = Armazenamento
admin-sections-health = Saúde
admin-problems =
    { $n ->
        [1] 1 problema
       *[other] { $n } problemas
    }
admin-show = Mostrar
admin-people-search = Buscar por nome ou e-mail
admin-people-filters-all = Todas
admin-people-filters-admins = Administradores
admin-people-filters-guests = Convidados
admin-people-filters-bots = Bots
admin-people-filters-unused = Sem uso
admin-people-filters-deactivated = Desativadas
admin-channels-filters-all = Todos
admin-channels-filters-default = Padrão
admin-channels-filters-private = Privados
admin-channels-filters-archived = Arquivados
admin-channels-hint = Quem chega já entra nos canais padrão. Você só vê os canais privados em que está.
admin-channels-default = Padrão
admin-channels-defaultNamed = Padrão para quem chega: #{ $name }
admin-channels-unarchive = Desarquivar
admin-programs-hooksHint = Endereços pelos quais outras ferramentas publicam em um canal.
admin-programs-addHook = Adicionar webhook
admin-programs-noHooks = Nenhum dos canais que você vê tem um webhook.
admin-programs-hooksLater = Até a atualização do chat terminar, procure os webhooks nas configurações dos canais.
admin-programs-tokens = Tokens pessoais
admin-programs-tokensHint = Cada pessoa só vê os seus. Encerrar as sessões de alguém, em Pessoas, também revoga os tokens dessa pessoa.
admin-security-registration = Cadastro
admin-security-rules-auto =
    .title = Por convite
    .text = As pessoas precisam de convite. Programas que têm uma chave dos servidores, como o terminal do operador, não precisam.
admin-security-rules-invite =
    .title = Por convite, sem exceções
    .text = Programas e terminais também precisam de convite.
admin-security-rules-open =
    .title = Aberto
    .text = Quem acessa o chat pode criar uma conta.
admin-security-rules-closed =
    .title = Fechado
    .text = Só o operador dos servidores pode convidar.
admin-security-fixed = O operador definiu isso com `--registration` ou `PAPO_REGISTRATION`.
admin-security-confirmOpen-title = Abrir o cadastro?
admin-security-confirmOpen-text = Quem acessa o chat poderá criar uma conta e ler todos os canais públicos, com o histórico.
admin-security-confirmOpen-action = Abrir o cadastro
admin-security-keyless-label = Admitir clientes sem chave
admin-security-keyless-hint = Os clientes do projeto da disciplina precisam disso. Qualquer programa que alcance as portas ZeroMQ poderá ler os canais públicos e escrever neles.
admin-security-keyless-fixed = O operador definiu isso com --mode ou PAPO_MODE.
admin-security-keyless-question-title = Admitir clientes sem chave?
admin-security-keyless-question-text = Qualquer programa que alcance as portas ZeroMQ poderá ler os canais públicos, com o histórico, sem ter conta.
admin-security-keyless-question-action = Admitir
admin-security-passwords = Senhas
admin-security-signOn = As pessoas podem entrar com { $label }.
admin-security-noSignOn = Não está configurado. O operador pode adicionar um provedor (docs/single-sign-on.md).
admin-security-copies-title = Aparelhos
admin-security-copies-label = Guardar as mensagens recentes nos aparelhos das pessoas
admin-security-copies-hint = Assim o Papo abre mais rápido, e também sem conexão. Se você desativar, cada aparelho apaga a sua cópia na próxima vez que se conectar. Os rascunhos e as mensagens em espera ficam.
admin-storage-files = Arquivos
admin-storage-total =
    { IF($quota) ->
        [yes] { $used } de { $quota } em uso
       *[no] { $used } em uso
    }
admin-storage-fileLimit = Um arquivo pode ter até { $size }.
admin-storage-noFiles = Este chat não aceita arquivos novos.
admin-storage-accountLimit = Uma conta pode usar até { $size }.
admin-storage-largest = Quem ocupa o espaço
admin-storage-emoji =
    { IF($n) ->
        [yes] O chat tem { $n }.
       *[no] O chat ainda não tem nenhum.
    }
admin-storage-manageEmoji = Gerenciar

usage-meters-disk = Disco
usage-meters-memory = Memória
usage-meters-writes = Escrita recente
usage-channels =
    { $n ->
        [1] { $n } canal
       *[other] { $n } canais
    }
usage-bots =
    { $n ->
        [1] { $n } bot ou webhook
       *[other] { $n } bots e webhooks
    }
usage-files =
    { $n ->
        [1] { $n } arquivo
       *[other] { $n } arquivos
    }
usage-own-hint = Cada conta tem limites, para que nenhuma esgote o chat. Seus bots e webhooks contam como seus.
usage-own-hints-disk = Mensagens longas e arquivos. Apagá-los devolve o espaço.
usage-own-hints-memory = Canais, grupos, bots, webhooks e arquivos. Apagá-los devolve o espaço.
usage-own-hints-writes = Tudo o que você envia ou muda. Um pouco de espaço volta a cada hora.
usage-heaviest-title = Uso por conta
usage-heaviest-hint = As contas mais perto de algum limite, cada uma com seus bots e webhooks. Escolha uma para limpar o que ela deixou.
usage-heaviest-none = Ninguém ocupa espaço ainda.
usage-heaviest-showAll = Mostrar todas as { $n }
usage-heaviest-groups-deleted = Contas apagadas
usage-heaviest-groups-anonymous = Clientes sem login
usage-heaviest-clearing = em limpeza
usage-heaviest-onDisk = { $size } em disco
usage-cleanUp-title = Limpar o que { $name } deixou?
usage-cleanUp-text = Escolha o que fazer. O que for apagado não volta.
usage-cleanUp-action = Limpar
usage-cleanUp-steps-deactivate =
    .title = Desativar a conta
    .text = As sessões e os tokens terminam na hora. Você pode reativá-la depois.
usage-cleanUp-steps-delete_messages =
    .title = Apagar todas as mensagens e os arquivos
    .text = Eles somem para todo mundo, também nas conversas particulares.
usage-cleanUp-steps-delete_creations =
    .title = Apagar o que a conta criou
    .text = Seus bots, webhooks, nomes para menções e emojis, e seus canais em que ninguém mais escreveu.
usage-cleanUp-steps-forget =
    .title = Apagar a conta
    .text = O nome é apagado, e qualquer pessoa pode usá-lo.
usage-cleanUp-nothing = Escolha pelo menos um passo.
usage-cleanUp-begun = A limpeza do que { $name } deixou começou.
usage-cleanUp-deletedTitle = Limpar o que as contas apagadas deixaram?
usage-cleanUp-deletedText = Os canais e grupos delas em que ninguém mais escreveu são apagados. Não dá para voltar atrás.

login-tagline = O bate-papo da sua equipe. Nada do que você disser se perde.
login-name = Nome
login-password = Senha
login-newPassword = Escolha uma senha
login-invitation = Convite
login-enter = Entrar
login-register = Criar conta
login-reset = Guardar a senha nova
login-welcomeBack = Que bom ver você
login-newHere = Crie sua conta
login-invited = Você recebeu um convite
login-forgotten = Esqueceu a senha?
login-nameHint = Você entra com ele, e os outros o veem. Pode ter espaços e acentos.
login-invitationHint = O código que começa com “convite.”, ou o link inteiro.
login-resetHint = Peça a quem administra o chat um link para uma senha nova, e abra-o ou cole-o aqui. Suas mensagens continuam lá.
login-invitedHint = Sua equipe está esperando. Escolha um nome e uma senha, e pronto.
login-named = Escolha sua senha
login-namedHint = Este convite é para um só nome. Se ele já tem conta, a senha é trocada e as mensagens continuam lá.
login-expired = Este convite venceu
login-expiredHint = Peça outro a quem administra o chat, e abra-o ou cole-o aqui.
login-withoutInvitation = Continuar sem convite
login-alreadyIn = Você já está neste chat
login-alreadyInHint = Este navegador já entrou como { $name }, que não precisa de convite.
login-continueAs = Continuar como { $name }
login-anotherAccount = Usá-lo para uma conta nova
login-loggedOutOffline = Você saiu, e seus dados foram apagados deste navegador. O chat não respondeu: a sessão termina assim que esta página falar com ele.
login-broken = O aplicativo web não conseguiu começar. Recarregue a página, ou tente outro navegador. ({ $error })
login-toRegister = Ainda não tem conta?
login-toLogin = Já tem conta?
login-missing = Preencha seu nome e sua senha.
login-unreachable = Procurando o chat…
login-unreachableHint = Ele não respondeu ainda. Continuo tentando.
login-showPassword = Mostrar a senha

sidebar-label = Conversas
sidebar-channels = Canais
sidebar-people = Conversas particulares
sidebar-browse = Buscar ou criar canais
sidebar-talk = Conversar com alguém
sidebar-noChannels = Você ainda não está em nenhum canal.
sidebar-unread =
    { $n ->
        [1] 1 mensagem nova
       *[other] { $n } mensagens novas
    }
sidebar-mentions =
    { $n ->
        [1] uma fala com você
       *[other] { $n } falam com você
    }
sidebar-more =
    { $n ->
        [1] mais 1 conversa
       *[other] mais { $n } conversas
    }

status-websocket_required = { errors-websocket_required }
status-foreign_origin = { errors-foreign_origin }
status-unknown_host = { errors-unknown_host }
status-https_required = { errors-https_required }
status-gateway_full = { errors-gateway_full } Continuo tentando; o que você escrever é enviado depois.
status-too_many_pages = { errors-too_many_pages } Continuo tentando; o que você escrever é enviado depois.
status-connecting = Conectando…
status-offline = Sem conexão. O que você escrever será enviado quando ela voltar.
status-lost = O chat está se recuperando. O que você escrever será enviado em seguida.

welcome-title = Escolha uma conversa
welcome-text = Seus canais e suas conversas ficam ao lado.

timeline-removeFile = Remover arquivo
timeline-removeFileTitle = Remover este arquivo?
timeline-removeFileText = Ele é apagado para todos, e não pode ser recuperado. A mensagem fica.
timeline-fileRemoved = Arquivo removido
timeline-label = Mensagens
timeline-newMessages = Novas
timeline-today = Hoje
timeline-yesterday = Ontem
timeline-toNewest = Ir para as mais novas
timeline-deleted = Mensagem apagada
timeline-textLost = O texto se perdeu por falha de disco
timeline-edited = (editada)
timeline-deleteTitle = Apagar esta mensagem?
timeline-deleteText = O texto some para todos, e não dá para voltar atrás.
timeline-pending = Enviando…
timeline-stored = Gravada na maioria dos servidores
timeline-failed = Não foi enviada.
timeline-editFailed = A edição não foi salva.
timeline-gone = Este canal não existe, ou você não faz parte dele.
timeline-discard = Descartar
timeline-beginChannel = Aqui começa { $name }
timeline-channelHint = Diga oi. Quem entrar depois também verá o que foi dito.
timeline-beginPrivate = { LIST("Você", $names) }
timeline-privateHint = Só vocês dois veem esta conversa.
timeline-outlivedHint = Agora só você vê esta conversa.
timeline-selfHint = Um lugar para suas anotações. Só você vê.
timeline-invited = { $from } adicionou { $user }
timeline-removed = { $from } tirou { $user } do canal
timeline-subject =
    { IF($subject) ->
        [yes] { $from } mudou o assunto para “{ $subject }”
       *[no] { $from } mudou o assunto
    }
timeline-renamed =
    { IF($title) ->
        [yes] { $from } mudou o nome do canal para “{ $title }”
       *[no] { $from } mudou o nome do canal
    }
timeline-archived = { $from } arquivou o canal
timeline-unarchived = { $from } reabriu o canal
timeline-madePublic = Quem opera o chat tornou este canal público. Agora todos podem ler todo o histórico dele.
timeline-transferred = { $from } passou o canal para { $user }

actions-label = Ações da mensagem
actions-react = Reagir
actions-reply = Responder
actions-edit = Editar
actions-pin = Fixar
actions-unpin = Desafixar
actions-show = Ver na conversa
actions-quote = Citar
actions-link = Copiar link
actions-delete = Apagar
actions-address = Link da mensagem
actions-copied = Link copiado.

editor-label = Editar a mensagem
editor-hint = Enter salva, Esc cancela
editor-empty = A mensagem precisa de um texto. Para removê-la, use Apagar.

reactions-who = Quem reagiu
reactions-give = Reagir com { $emoji }
reactions-given =
    { $names ->
        [1] { LIST($names) } reagiu com { $emoji }
       *[other] { LIST($names) } reagiram com { $emoji }
    }

emoji-search = Buscar emojis
emoji-nothing = Nenhum emoji com esse nome. Tente em inglês.
emoji-tone = Tom de pele
emoji-group = Grupos
emoji-groups-common = Mais usados
emoji-groups-smileys = Carinhas
emoji-groups-people = Pessoas
emoji-groups-nature = Natureza
emoji-groups-food = Comidas
emoji-groups-travel = Viagens
emoji-groups-activities = Atividades
emoji-groups-objects = Objetos
emoji-groups-symbols = Símbolos
emoji-groups-flags = Bandeiras
emoji-groups-custom = Personalizados

threads-title = Respostas
threads-one = Respostas
threads-replies =
    { $n ->
        [1] 1 resposta
       *[other] { $n } respostas
    }
threads-unread =
    { $n ->
        [1] 1 nova
       *[other] { $n } novas
    }
threads-noReplies = Nenhuma resposta ainda
threads-placeholder = Responder…
threads-nothing = Aqui aparecem as respostas que você segue, onde escreveu ou onde falaram com você.

pins-title = Mensagens fixadas
pins-mark = Fixada
pins-by = Fixada por { $name }

manage-announcements = Quem pode publicar
manage-rename = Renomear
manage-renameText = Links e scripts com o nome antigo continuam funcionando.
manage-transfer = Transferir canal
manage-transferText = Essa pessoa passa a cuidar do canal, no lugar de quem cuida hoje.
manage-firstOwnerText = Ninguém cuida deste canal hoje. Essa pessoa passa a cuidar dele.
manage-removedOwner = A conta { $name } está desativada, e não pode cuidar de um canal.
manage-newOwner = Quem vai cuidar do canal
manage-archive = Arquivar o canal
manage-archiveTitle = Arquivar #{ $name }?
manage-archiveText = As mensagens continuam lá, mas ninguém escreve até o canal ser reaberto.
manage-unarchive = Reabrir o canal
manage-delete_channel = Apagar o canal
manage-deleteTitle = Apagar #{ $name }?
manage-deleteText = Todas as mensagens dele somem para todos, e não dá para voltar atrás.
manage-typeName = Para confirmar, escreva “{ $name }”
manage-deleted = #{ $name } foi apagado.

composer-placeholder = Mensagem para { $name }
composer-send = Enviar
composer-emoji = Emojis
composer-suggestions = Sugestões
composer-tooLong =
    { $n ->
        [1] A mensagem é longa demais: passa do limite em 1 caractere. Encurte-a, ou envie em partes.
       *[other] A mensagem é longa demais: passa do limite em { $n } caracteres. Encurte-a, ou envie em partes.
    }
composer-control = A linha { $line } tem um caractere de controle invisível ({ $code }), que não pode ser enviado.
composer-removeControls = Tirar esses caracteres
composer-inBlock = Num bloco de código, Enter abre outra linha. Feche-o com ```, ou envie com { $keys }.
composer-everybody-all =
    .example = todos
    .text = todos desta conversa
composer-everybody-here =
    .example = aqui
    .text = quem está on-line
composer-notHere = não está nesta conversa
composer-callTitle = Avisar o canal inteiro?
composer-callText =
    { $n ->
        [1] { $word } menciona até 1 pessoa.
       *[other] { $word } menciona até { $n } pessoas.
    }
composer-draft = Rascunho
composer-kept = Seu texto não foi enviado:
composer-notJoined = Você está vendo este canal de fora.
composer-join = Entrar no canal
composer-archived = Este canal está arquivado.
composer-closed = A primeira mensagem foi apagada. Não dá mais para responder.
composer-readOnly = Você não pode escrever aqui.
composer-typing =
    { $names ->
        [1] { LIST($names) } está digitando…
       *[other] { LIST($names) } estão digitando…
    }
composer-severalTyping = Várias pessoas estão digitando…

commands-title = Enviar isto como mensagem?
commands-unknown = { $word } parece um comando, mas o aplicativo web não o executa. /ajuda lista os que ele executa.
commands-secret = { $word } parece um comando com senha. O Papo nunca recebe senhas em mensagens: a sua se troca nas configurações.
commands-buried = Uma linha começa com { $word }. No meio de uma mensagem, isso não é um comando, nem é particular.
commands-stacked = Outra linha começa com { $word }. Nada foi enviado: mande um comando de cada vez.
commands-correct = { $word } parece uma correção, mas não há uma última mensagem sua que ela mudaria.
commands-seenIn = O texto inteiro ficaria visível na conversa { $place }.
commands-asText = Enviar como texto
commands-needsName = Escreva um nome depois de { $word }.
commands-needsChannel = Isso só funciona num canal.
commands-onlyName = Escreva só um nome depois de { $word }. A pessoa entra neste canal.
commands-nobody = Ninguém tem o nome “{ $name }”. Nada foi enviado.
commands-several = Isso serve para { LIST($names) }. Nada foi enviado. Ponha o nome entre aspas: { $word } "{ $first }"
commands-leaveTitle = Sair de { $name }?
commands-leave = Sair
commands-subjectTitle = Alterar o assunto de { $name }?
commands-correctTitle = Corrigir sua última mensagem?
commands-correctAction = Corrigir

uncalled-outside = { $name } não está nesta conversa, e não recebeu notificação.
uncalled-ambiguous = { $text } serve para várias pessoas, e ninguém recebeu notificação. Escreva o nome inteiro.
uncalled-everybody = { $text } não funciona aqui, e ninguém recebeu notificação.
uncalled-nobody = Ninguém aqui tem o nome { $text }, e ninguém recebeu notificação.
uncalled-add = Adicionar { $name }

unsent-failed =
    { $n ->
        [1] 1 mensagem não foi enviada.
       *[other] { $n } mensagens não foram enviadas.
    }
unsent-waiting =
    { $n ->
        [1] 1 mensagem espera o envio.
       *[other] { $n } mensagens esperam o envio.
    }
unsent-show = Ir para { $name }

about-subject = Assunto
about-noSubject = Ainda sem assunto
about-members =
    { $n ->
        [1] 1 pessoa
       *[other] { $n } pessoas
    }
about-private = Canal privado. Só quem faz parte dele o vê.
about-owner = { $name } é responsável por ele.
about-isOwner = responsável
about-you = você
about-invite = Adicionar pessoas
about-addButton = Adicionar
about-inviteButton = Convidar
about-leave = Sair do canal
about-leaveTitle = Sair do canal?
about-leavePrivate = Para voltar, alguém terá de adicionar você.
about-group = Só vocês veem esta conversa.
about-leaveGroup = Sair da conversa
about-leaveGroupText = Você deixa de ver as mensagens dela.
about-leavePublic = Você pode voltar quando quiser.
about-more = e mais { $n }

browse-title = Canais
browse-search = Buscar canais
browse-joined = Você participa
browse-archived = Arquivado
browse-create = Criar o canal “{ $name }”
browse-createNew = Criar um canal
browse-name = Nome do canal
browse-private = Privado
browse-privateHint = Só quem for incluído vê o canal e o que é dito nele.
browse-createButton = Criar canal
browse-nothing = Nenhum canal com esse nome.

people-title = Conversar com alguém
people-search = Buscar pessoas
people-nothing = Ninguém com esse nome.
people-several = Conversar com várias pessoas
people-add = Adicionar pessoas
people-start = Conversar
people-drop = Tirar { $name }
people-tooMany = Cabem até { $n } pessoas além de você. Para mais, crie um canal privado.

switcher-title = Buscar ou ir para
switcher-nothing = Nada com esse nome.

help-title = Atalhos e comandos
help-keys-send =
    .keys = Enter
    .text = Enviar
help-keys-newLine =
    .keys = Shift Enter
    .text = Nova linha
help-keys-paste =
    .keys = mod V
    .text = Anexar uma imagem ou um arquivo copiado
help-keys-editLast =
    .keys = ↑
    .text = No campo vazio: editar sua última mensagem
help-keys-toMessages =
    .keys = Shift ↑
    .text = Do campo vazio para as mensagens
help-keys-message =
    .keys = ↑ / ↓
    .text = De mensagem em mensagem
help-keys-buttons =
    .keys = ← / →
    .text = Pelos botões da mensagem escolhida
help-keys-actions =
    .keys = R, T, E, L
    .text = Reagir, responder, editar, copiar o link
help-keys-moreActions =
    .keys = Q, F, C
    .text = Citar, encaminhar, copiar o texto
help-keys-markUnread =
    .keys = U
    .text = Marcar a mensagem escolhida como não lida
help-keys-delete =
    .keys = Delete
    .text = Apagar a mensagem escolhida
help-keys-cancel =
    .keys = Esc
    .text = Cancelar a edição, fechar o painel, ou voltar às mais novas
help-keys-complete =
    .keys = @  #  :
    .text = Completar um nome, um canal ou um emoji, com Tab
help-keys-shortcuts =
    .keys = mod /
    .text = Mostrar estes atalhos

settings-title = Configurações
settings-language = Idioma
settings-currentPassword = Senha atual
settings-needsPassword = Digite a sua senha atual para confirmar.
settings-wrongPassword = Essa não é a sua senha atual. Nada mudou.
settings-notLoggedOut = Você não saiu de nenhum aparelho.
settings-passwordHint = Seus outros aparelhos terão de entrar de novo.
settings-newPassword = Senha nova
settings-passwordChanged = Senha trocada.
settings-logout = Sair
settings-unsent =
    { $n ->
        [1] 1 mensagem, rascunho ou ação espera o envio e vai se perder.
       *[other] { $n } mensagens, rascunhos ou ações esperam o envio e vão se perder.
    }
settings-logoutTitle = Sair mesmo assim?

upgrade-title = A atualização não foi concluída
upgrade-rollBack = O chat funciona, mas as novidades estão desligadas. Ainda dá para voltar à versão imediatamente anterior sem perder nenhuma mensagem. Para uma mais antiga, só com um backup.
upgrade-finish = Para concluir, execute
upgrade-chart = { " " }ou, no Kubernetes, defina no chart o valor
upgrade-final = Depois disso não dá mais para voltar.

splash-noScript = O Papo precisa de JavaScript.
splash-late = O Papo ainda não carregou. Se isto não mudar, recarregue a página. A rede, um proxy ou uma extensão pode estar barrando os arquivos dele, ou o navegador é antigo demais.
splash-failed = Um arquivo do Papo não carregou. A rede, um proxy ou uma extensão pode estar barrando. Vou tentar de novo.
splash-old = Este navegador é antigo demais. O Papo precisa de Safari 16.4, Firefox 128, Chrome 111 ou mais novo.

push-test = Isto é um teste. As notificações chegam a este aparelho.
push-signIn = Entre para ler uma nova mensagem.
push-forwarded = Encaminhada

email-greeting = Olá, { $name }!
email-namelessGreeting = Olá!
email-openChat = Abrir o chat
email-list = { $others } e { $last }
email-moment = { $day }/{ $month }/{ $year }, às { $time } UTC
email-invitation-subject = Convite para o chat
email-invitation-by = { $by } convidou você para o chat { $team }.
email-invitation-text = Você recebeu um convite para o chat { $team }.
email-invitation-join = Para entrar, escolha um nome e uma senha.
email-invitation-claim = A sua conta “{ $user }” já existe. Só falta escolher uma senha.
email-invitation-accept = Aceitar o convite
email-invitation-until = O convite vale até { $until }.
email-invitation-keep = Não encaminhe este e-mail: quem tem o link pode entrar no seu lugar.
email-invitation-signOn = Entre com a conta da sua organização.
email-reset-subject = Escolha uma senha nova
email-reset-text = Alguém pediu uma senha nova para a sua conta “{ $user }” no chat { $team }.
email-reset-choose = Escolher uma senha nova
email-reset-note = O link funciona uma vez, e vale por { $minutes } minutos. Se não foi você, ignore este e-mail: a sua senha continua a mesma.
email-confirmation-subject = Confirme o seu e-mail
email-confirmation-text = A conta “{ $user }” do chat { $team } quer usar este endereço de e-mail.
email-confirmation-confirm = Confirmar o endereço
email-confirmation-note = Se a conta não é sua, ignore este e-mail.
email-unread-subject = Você tem mensagens não lidas
email-unread-text = Veja o que espera por você no chat { $team }.
email-unread-mentions =
    { $count ->
        [1] 1 menção em #{ $channel }, de { $authors }
       *[other] { $count } menções em #{ $channel }, de { $authors }
    }
email-unread-private =
    { $count ->
        [1] 1 mensagem privada de { $authors }
       *[other] { $count } mensagens privadas de { $authors }
    }
email-unread-more =
    { $count ->
        [1] Há mais 1 conversa.
       *[other] Há mais { $count } conversas.
    }
email-unread-note = Você só recebe outro e-mail como este depois de voltar ao chat.
email-unread-stop = Parar de receber estes e-mails
email-alert-subject = O acesso à sua conta mudou
email-alert-text = A sua conta “{ $user }” no chat { $team } foi alterada em { $time }.
email-alert-addressReplaced = Este endereço de e-mail foi trocado por outro.
email-alert-addressRemoved = Este endereço de e-mail foi removido.
email-alert-passwordSet = Uma senha nova foi definida.
email-alert-passwordRemoved = A senha foi removida.
email-alert-factorOn = A verificação em duas etapas foi ativada.
email-alert-factorOff = A verificação em duas etapas foi desativada.
email-alert-loginConnected = Um login único foi conectado.
email-alert-loginDisconnected = O login único foi desconectado.
email-alert-advice = Se você não fez nem pediu isso, outra pessoa pode estar com a sua conta. Peça agora a quem administra o chat que encerre todas as suas sessões.
email-test-subject = E-mail de teste
email-test-text = O chat { $team } consegue enviar e-mails.
email-test-note = Se o link não abrir o chat, peça ao operador que corrija PAPO_PAGE_URL.
