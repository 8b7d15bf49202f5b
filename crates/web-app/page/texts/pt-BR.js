import accounts from './accounts/pt-BR.js';
import activity from './activity/pt-BR.js';
import arranging from './arranging/pt-BR.js';
import attention from './attention/pt-BR.js';
import audit from './audit/pt-BR.js';
import blocks from './blocks/pt-BR.js';
import bots from './bots/pt-BR.js';
import calls from './calls/pt-BR.js';
import customEmoji from './emoji/pt-BR.js';
import devices from './devices/pt-BR.js';
import everyday from './commands/pt-BR.js';
import files from './files/pt-BR.js';
import handles from './handles/pt-BR.js';
import keys from './keys/pt-BR.js';
import logins from './logins/pt-BR.js';
import mail from './mail/pt-BR.js';
import names from './names/pt-BR.js';
import notifications from './notifications/pt-BR.js';
import onCall from './on-call/pt-BR.js';
import polls from './polls/pt-BR.js';
import previews from './previews/pt-BR.js';
import profiles from './profiles/pt-BR.js';
import reading from './reading/pt-BR.js';
import recovery from './recovery/pt-BR.js';
import repeats from './repeats/pt-BR.js';
import retention from './retention/pt-BR.js';
import scheduled from './scheduled/pt-BR.js';
import search from './search/pt-BR.js';
import sso from './sso/pt-BR.js';
import team from './team/pt-BR.js';
import teamFile from './team-file/pt-BR.js';
import tokens from './tokens/pt-BR.js';
import usage from './usage/pt-BR.js';
import userGroups from './user-groups/pt-BR.js';
import admin from './admin/pt-BR.js';
import details from './details/pt-BR.js';
import frame from './frame/pt-BR.js';
import health from './health/pt-BR.js';
import messages from './messages/pt-BR.js';
import preferences from './settings/pt-BR.js';
import offline from './offline/pt-BR.js';
import setup from './setup/pt-BR.js';
import forms from './forms/pt-BR.js';
import forwarding from './forwarding/pt-BR.js';
import viewing from './viewing/pt-BR.js';
import voice from './voice/pt-BR.js';
import waiting from './waiting/pt-BR.js';
import writing from './writing/pt-BR.js';
import content from './content/pt-BR.js';

/** @param {number} n @param {string} one @param {string} many */
const count = (n, one, many) => (n === 1 ? `1 ${one}` : `${n.toLocaleString('pt-BR')} ${many}`);
const list = new Intl.ListFormat('pt-BR');
const keepsTrying = 'Continuo tentando; o que você escrever é enviado depois.';

/** What went wrong, and what to do. The keys are the `reason`s of the gateway. @type {Record<string, string>} */
const errors = {
  ...tokens.factor.refusals,
  ...bots.refusals,
  ...forms.refusals,
  ...notifications.refusals,
  ...handles.refusals,
  ...mail.refusals,
  ...scheduled.refusals,
  ...repeats.refusals,
  ...onCall.refusals,
  ...search.refusals,
  ...logins.refusals,
  ...setup.refusals,
  ...waiting.refusals,
  ...usage.refusals,
  ...userGroups.refusals,
  wrong_password: 'Nome ou senha não conferem. Confira os dois e tente de novo.',
  user_exists: 'Esse nome já é de alguém. Escolha outro, ou entre se ele for seu.',
  password_required: 'Escolha uma senha.',
  invitation_required: 'Para criar uma conta aqui é preciso um convite. Peça um a quem administra o chat.',
  invitation_used: 'Esse convite venceu, se esgotou, foi revogado ou não foi copiado inteiro. Peça outro a quem administra o chat.',
  invalid_session: 'Sua sessão terminou: ela venceu, a senha foi trocada, você ou um administrador a encerrou, ou a conta foi desativada. Entre de novo.',
  unavailable: 'O chat não respondeu. Tente de novo em alguns segundos.',
  not_ordered: 'O chat está sem maioria de servidores agora. Nada foi gravado; tente de novo daqui a pouco.',
  channel_exists: 'Esse nome não está disponível para um canal. Escolha outro.',
  no_such_channel: 'Esse canal não existe.',
  no_such_user: 'Não há ninguém com esse nome. Confira como se escreve.',
  no_such_message: 'Essa mensagem não existe mais.',
  archived: 'Este canal está arquivado. Ele pode ser lido, mas não muda mais.',
  too_many_names: 'Este canal já teve 20 nomes. Escolha um deles.',
  too_many_reactions: 'Esta mensagem não aceita mais reações.',
  not_a_member: 'Entre no canal antes.',
  not_closable: 'Só conversas particulares podem ser fechadas. Silencie o canal, ou saia dele.',
  emoji_exists: 'Já existe um emoji com esse nome. Escolha outro.',
  no_such_emoji: 'Este chat não tem esse emoji.',
  too_many_emoji: 'O chat já tem 50.000 emojis personalizados. Remova um antes.',
  bad_emoji_picture: 'Um emoji animado pode ter até 1 MiB e 2048 pixels de lado. Escolha um menor.',
  too_many_saved: 'Você já tem 1.000 mensagens salvas. Tire uma antes.',
  too_many_sections: 'Você já tem 50 seções. Remova uma antes.',
  no_such_section: 'Essa seção foi removida.',
  too_many_arranged: 'Até 1.000 conversas podem estar nas favoritas, fechadas ou em seções. Tire uma antes.',
  upgrade_unfinished: 'Isso só funciona quando a atualização do chat for concluída.',
  restored: 'O chat voltou a um backup. Se você tentar de novo, o texto vai para a conversa, não como resposta.',
  denied: 'Você não tem permissão para isso. Quem cuida do canal ou do chat pode ajudar.',
  removed: 'Você foi tirado deste canal. Quem cuida dele pode adicionar você de novo.',
  expired: 'Passou mais de um dia. Talvez já tenha chegado: confira antes de enviar de novo.',
  last_admin: 'O chat precisa de alguém que o administre. Nomeie outra pessoa antes.',
  last_in_channel: 'Você é a última pessoa ativa neste canal privado, por isso não pode sair. Escolha “Apagar o canal” nas configurações dele, ou adicione alguém antes.',
  guest_out_of_reach: 'Convidados só conversam em particular com quem está em algum canal deles.',
  announcements_only: 'Só algumas pessoas publicam neste canal. Você pode reagir e responder às mensagens.',
  still_deleting: 'As mensagens dessa pessoa ainda estão sendo apagadas. Tente de novo quando terminar.',
  end_in_the_past: 'Essa data final já passou. Escolha uma mais adiante.',
  no_password: 'Esse nome não tem senha, por isso não pode administrar o chat.',
  too_many_invitations: 'Já há 100 links de convite em aberto. Revogue um antes.',
  no_such_invitation: 'Esse link de convite se esgotou, venceu ou foi revogado.',
  too_many_tokens: 'Uma conta ou um canal pode ter até 50 tokens ou webhooks. Revogue um antes.',
  no_such_token: 'Esse token ou webhook já foi revogado.',
  bad_endpoint: 'O chat não pode enviar notificações ao serviço de push deste navegador.',
  offline: 'Não consegui falar com o chat. Confira sua conexão e tente de novo.',
  cookies_blocked: 'Este navegador não guarda o cookie do chat, e sem ele não dá para continuar. Permita cookies deste site e entre.',
  foreign_origin: 'Um proxy na frente do chat muda o cabeçalho Host. Quem opera o chat precisa repassá-lo como veio, com a porta (docs/proxies.md).',
  unknown_host: 'O chat não atende por este nome sem HTTPS. Troque o nome pelo endereço IP do servidor. '
    + 'Ou peça a quem o opera que permita este endereço com --page-url, ou configure HTTPS, com --behind-proxy se houver um proxy.',
  https_required: 'Este chat exige HTTPS. Abra-o com https://. Se já abriu, o proxy dele precisa enviar X-Forwarded-Proto (docs/proxies.md).',
  websocket_required: 'O chat responde, mas um proxy ou firewall barra o WebSocket dele. Quem opera o chat pode corrigir isso (docs/proxies.md).',
  gateway_full: 'O chat está com todas as páginas abertas que consegue atender.',
  too_many_pages: 'Há páginas demais deste chat abertas na sua rede. Fechar uma ajuda.',
  intercepted: 'Quem respondeu não foi o chat, e sim um proxy ou a página de entrada de uma rede. Recarregue a página.',
  bug: 'Este pedido esbarrou em um defeito do Papo. Avise quem opera o chat.',
  too_large: 'Isso é longo demais para ser enviado. Encurte o texto, ou envie-o como arquivo.',
  other: 'Não deu certo. Tente de novo.',
};

export default {
  locale: 'pt-BR',
  team,
  tokens,
  blocks,
  bots,
  handles,
  userGroups,
  teamFile,
  profiles,
  names,
  mail,
  polls,
  forms,
  previews,
  scheduled,
  repeats,
  onCall,
  everyday,
  files,
  notifications,
  attention,
  sso,
  search,
  retention,
  reading,
  forwarding,
  viewing,
  voice,
  calls,
  writing,
  content,
  activity,
  keys,
  arranging,
  accounts,
  logins,
  devices,
  recovery,
  audit,
  customEmoji,
  offline,
  setup,
  preferences,
  messages,
  waiting,
  health,
  frame,
  details,
  admin,
  usage,
  /** @param {{reason?: string, description?: string, message?: string, retry_after_ms?: number, taken_by?: string, name_error?: string}} error */
  errorText: ({ reason = 'other', description, message, retry_after_ms, taken_by = '', name_error = '' }) => {
    if (reason === 'rate_limited') {
      return `Foram tentativas demais. Espere ${retry_after_ms ? count(Math.ceil(retry_after_ms / 1000), 'segundo', 'segundos') : 'um pouco'} e tente de novo.`;
    }
    return names.takenBy[taken_by] ?? names.errors[name_error] ?? errors[reason] ?? (description || message || errors.other);
  },
  close: 'Fechar',
  cancel: 'Cancelar',
  save: 'Salvar',
  retry: 'Tentar de novo',
  loading: 'Carregando…',
  online: 'On-line',
  linkNotFound: 'Essa mensagem foi apagada, ou está numa conversa que você não pode ver.',

  login: {
    tagline: 'O bate-papo da sua equipe. Nada do que você disser se perde.',
    name: 'Nome',
    password: 'Senha',
    newPassword: 'Escolha uma senha',
    invitation: 'Convite',
    enter: 'Entrar',
    register: 'Criar conta',
    reset: 'Guardar a senha nova',
    welcomeBack: 'Que bom ver você',
    newHere: 'Crie sua conta',
    invited: 'Você recebeu um convite',
    forgotten: 'Esqueceu a senha?',
    nameHint: 'Você entra com ele, e os outros o veem. Pode ter espaços e acentos.',
    invitationHint: 'O código que começa com “convite.”, ou o link inteiro.',
    resetHint: 'Peça a quem administra o chat um link para uma senha nova, e abra-o ou cole-o aqui. Suas mensagens continuam lá.',
    invitedHint: 'Sua equipe está esperando. Escolha um nome e uma senha, e pronto.',
    named: 'Escolha sua senha',
    namedHint: 'Este convite é para um só nome. Se ele já tem conta, a senha é trocada e as mensagens continuam lá.',
    expired: 'Este convite venceu',
    expiredHint: 'Peça outro a quem administra o chat, e abra-o ou cole-o aqui.',
    withoutInvitation: 'Continuar sem convite',
    alreadyIn: 'Você já está neste chat',
    /** @param {string} name */
    alreadyInHint: (name) => `Este navegador já entrou como ${name}, que não precisa de convite.`,
    /** @param {string} name */
    continueAs: (name) => `Continuar como ${name}`,
    anotherAccount: 'Usá-lo para uma conta nova',
    loggedOutOffline: 'Você saiu, e seus dados foram apagados deste navegador. O chat não respondeu: a sessão termina assim que esta página falar com ele.',
    /** @param {string} error */
    broken: (error) => `O aplicativo web não conseguiu começar. Recarregue a página, ou tente outro navegador. (${error})`,
    toRegister: 'Ainda não tem conta?',
    toLogin: 'Já tem conta?',
    missing: 'Preencha seu nome e sua senha.',
    unreachable: 'Procurando o chat…',
    unreachableHint: 'Ele não respondeu ainda. Continuo tentando.',
    showPassword: 'Mostrar a senha',
  },

  sidebar: {
    label: 'Conversas',
    channels: 'Canais',
    people: 'Conversas particulares',
    browse: 'Buscar ou criar canais',
    talk: 'Conversar com alguém',
    noChannels: 'Você ainda não está em nenhum canal.',
    /** @param {number} n */
    unread: (n) => count(n, 'mensagem nova', 'mensagens novas'),
    /** @param {number} n */
    mentions: (n) => `${n === 1 ? 'uma fala' : `${n} falam`} com você`,
    /** @param {number} n */
    more: (n) => `mais ${count(n, 'conversa', 'conversas')}`,
  },

  status: {
    websocket_required: errors.websocket_required,
    foreign_origin: errors.foreign_origin,
    unknown_host: errors.unknown_host,
    https_required: errors.https_required,
    gateway_full: `${errors.gateway_full} ${keepsTrying}`,
    too_many_pages: `${errors.too_many_pages} ${keepsTrying}`,
    connecting: 'Conectando…',
    offline: 'Sem conexão. O que você escrever será enviado quando ela voltar.',
    lost: 'O chat está se recuperando. O que você escrever será enviado em seguida.',
  },

  /** @param {number} n */
  missed: (n) => `${count(n, 'mensagem nova', 'mensagens novas')} enquanto você estava fora`,

  welcome: {
    title: 'Escolha uma conversa',
    text: 'Seus canais e suas conversas ficam ao lado.',
  },

  timeline: {
    removeFile: 'Remover arquivo',
    removeFileTitle: 'Remover este arquivo?',
    removeFileText: 'Ele é apagado para todos, e não pode ser recuperado. A mensagem fica.',
    fileRemoved: 'Arquivo removido',
    label: 'Mensagens',
    newMessages: 'Novas',
    today: 'Hoje',
    yesterday: 'Ontem',
    toNewest: 'Ir para as mais novas',
    deleted: 'Mensagem apagada',
    textLost: 'O texto se perdeu por falha de disco',
    edited: '(editada)',
    deleteTitle: 'Apagar esta mensagem?',
    deleteText: 'O texto some para todos, e não dá para voltar atrás.',
    pending: 'Enviando…',
    stored: 'Gravada na maioria dos servidores',
    failed: 'Não foi enviada.',
    editFailed: 'A edição não foi salva.',
    gone: 'Este canal não existe, ou você não faz parte dele.',
    discard: 'Descartar',
    /** @param {string} name */
    beginChannel: (name) => `Aqui começa ${name}`,
    channelHint: 'Diga oi. Quem entrar depois também verá o que foi dito.',
    /** @param {string[]} names */
    beginPrivate: (names) => list.format(['Você', ...names]),
    privateHint: 'Só vocês dois veem esta conversa.',
    outlivedHint: 'Agora só você vê esta conversa.',
    selfHint: 'Um lugar para suas anotações. Só você vê.',
    /** @param {string} from @param {string} [user] */
    invited: (from, user) => `${from} adicionou ${user}`,
    /** @param {string} from @param {string} [user] */
    removed: (from, user) => `${from} tirou ${user} do canal`,
    /** @param {string} from @param {string} [subject] */
    subject: (from, subject) => (subject ? `${from} mudou o assunto para “${subject}”` : `${from} mudou o assunto`),
    /** @param {string} from @param {string} [title] */
    renamed: (from, title) => `${from} mudou o nome do canal${title ? ` para “${title}”` : ''}`,
    /** @param {string} from */
    archived: (from) => `${from} arquivou o canal`,
    /** @param {string} from */
    unarchived: (from) => `${from} reabriu o canal`,
    madePublic: 'Quem opera o chat tornou este canal público. Agora todos podem ler todo o histórico dele.',
    /** @param {string} from @param {string} [user] */
    transferred: (from, user) => `${from} passou o canal para ${user}`,
  },

  actions: {
    label: 'Ações da mensagem',
    react: 'Reagir',
    reply: 'Responder',
    edit: 'Editar',
    pin: 'Fixar',
    unpin: 'Desafixar',
    show: 'Ver na conversa',
    quote: 'Citar',
    link: 'Copiar link',
    delete: 'Apagar',
    address: 'Link da mensagem',
    copied: 'Link copiado.',
  },

  editor: { label: 'Editar a mensagem', hint: 'Enter salva, Esc cancela', empty: 'A mensagem precisa de um texto. Para removê-la, use Apagar.' },

  reactions: {
    who: 'Quem reagiu',
    /** @param {string} emoji */
    give: (emoji) => `Reagir com ${emoji}`,
    /** @param {string[]} names @param {string} emoji */
    given: (names, emoji) =>
      `${list.format(names.length > 20 ? [...names.slice(0, 15), `mais ${names.length - 15}`] : names)} ${names.length > 1 ? 'reagiram' : 'reagiu'} com ${emoji}`,
  },

  emoji: {
    search: 'Buscar emojis',
    nothing: 'Nenhum emoji com esse nome. Tente em inglês.',
    tone: 'Tom de pele',
    group: 'Grupos',
    groups: {
      common: 'Mais usados', smileys: 'Carinhas', people: 'Pessoas', nature: 'Natureza', food: 'Comidas', travel: 'Viagens',
      activities: 'Atividades', objects: 'Objetos', symbols: 'Símbolos', flags: 'Bandeiras', custom: 'Personalizados',
    },
  },

  threads: {
    title: 'Respostas',
    one: 'Respostas',
    /** @param {number} n */
    replies: (n) => count(n, 'resposta', 'respostas'),
    /** @param {number} n */
    unread: (n) => count(n, 'nova', 'novas'),
    noReplies: 'Nenhuma resposta ainda',
    placeholder: 'Responder…',
    nothing: 'Aqui aparecem as respostas que você segue, onde escreveu ou onde falaram com você.',
  },

  pins: {
    title: 'Mensagens fixadas',
    mark: 'Fixada',
    /** @param {string} name */
    by: (name) => `Fixada por ${name}`,
  },

  manage: {
    announcements: 'Quem pode publicar',
    rename: 'Renomear',
    renameText: 'Links e scripts com o nome antigo continuam funcionando.',
    transfer: 'Transferir canal',
    transferText: 'Essa pessoa passa a cuidar do canal, no lugar de quem cuida hoje.',
    firstOwnerText: 'Ninguém cuida deste canal hoje. Essa pessoa passa a cuidar dele.',
    /** @param {string} name */
    removedOwner: (name) => `A conta ${name} está desativada, e não pode cuidar de um canal.`,
    newOwner: 'Quem vai cuidar do canal',
    archive: 'Arquivar o canal',
    /** @param {string} name */
    archiveTitle: (name) => `Arquivar #${name}?`,
    archiveText: 'As mensagens continuam lá, mas ninguém escreve até o canal ser reaberto.',
    unarchive: 'Reabrir o canal',
    delete_channel: 'Apagar o canal',
    /** @param {string} name */
    deleteTitle: (name) => `Apagar #${name}?`,
    deleteText: 'Todas as mensagens dele somem para todos, e não dá para voltar atrás.',
    /** @param {string} name */
    typeName: (name) => `Para confirmar, escreva “${name}”`,
    /** @param {string} name */
    deleted: (name) => `#${name} foi apagado.`,
  },

  composer: {
    /** @param {string} name */
    placeholder: (name) => `Mensagem para ${name}`,
    send: 'Enviar',
    emoji: 'Emojis',
    suggestions: 'Sugestões',
    /** @param {number} n */
    tooLong: (n) => `A mensagem é longa demais: passa do limite em ${count(n, 'caractere', 'caracteres')}. Encurte-a, ou envie em partes.`,
    /** @param {string} code @param {number} line */
    control: (code, line) => `A linha ${line} tem um caractere de controle invisível (${code}), que não pode ser enviado.`,
    removeControls: 'Tirar esses caracteres',
    /** @param {string} keys */
    inBlock: (keys) => `Num bloco de código, Enter abre outra linha. Feche-o com \`\`\`, ou envie com ${keys}.`,
    /** @type {Record<string, string>} */
    everybody: { todos: 'todos desta conversa', aqui: 'quem está on-line' },
    notHere: 'não está nesta conversa',
    callTitle: 'Avisar o canal inteiro?',
    /** @param {string} word @param {number} n */
    callText: (word, n) => `${word} menciona até ${count(n - 1, 'pessoa', 'pessoas')}.`,
    draft: 'Rascunho',
    kept: 'Seu texto não foi enviado:',
    notJoined: 'Você está vendo este canal de fora.',
    join: 'Entrar no canal',
    archived: 'Este canal está arquivado.',
    closed: 'A primeira mensagem foi apagada. Não dá mais para responder.',
    readOnly: 'Você não pode escrever aqui.',
    /** @param {string[]} names */
    typing: (names) => (names.length > 3 ? 'Várias pessoas estão digitando…'
      : names.length ? `${list.format(names)} ${names.length > 1 ? 'estão' : 'está'} digitando…` : ''),
  },

  commands: {
    title: 'Enviar isto como mensagem?',
    /** @param {string} word */
    unknown: (word) => `${word} parece um comando, mas o aplicativo web não o executa. /ajuda lista os que ele executa.`,
    /** @param {string} word */
    secret: (word) => `${word} parece um comando com senha. O Papo nunca recebe senhas em mensagens: a sua se troca nas configurações.`,
    /** @param {string} word */
    buried: (word) => `Uma linha começa com ${word}. No meio de uma mensagem, isso não é um comando, nem é particular.`,
    /** @param {string} word */
    stacked: (word) => `Outra linha começa com ${word}. Nada foi enviado: mande um comando de cada vez.`,
    /** @param {string} word */
    correct: (word) => `${word} parece uma correção, mas não há uma última mensagem sua que ela mudaria.`,
    /** @param {string} place */
    seenIn: (place) => `O texto inteiro ficaria visível na conversa ${place}.`,
    asText: 'Enviar como texto',
    /** @param {string} word */
    needsName: (word) => `Escreva um nome depois de ${word}.`,
    needsChannel: 'Isso só funciona num canal.',
    /** @param {string} word */
    onlyName: (word) => `Escreva só um nome depois de ${word}. A pessoa entra neste canal.`,
    /** @param {string} name */
    nobody: (name) => `Ninguém tem o nome “${name}”. Nada foi enviado.`,
    /** @param {string} word @param {string[]} names */
    several: (word, names) => `Isso serve para ${list.format(names)}. Nada foi enviado. Ponha o nome entre aspas: ${word} "${names[0]}"`,
    /** @param {string} name */
    leaveTitle: (name) => `Sair de ${name}?`,
    leave: 'Sair',
    /** @param {string} name */
    subjectTitle: (name) => `Alterar o assunto de ${name}?`,
    correctTitle: 'Corrigir sua última mensagem?',
    correctAction: 'Corrigir',
  },

  uncalled: {
    /** @param {string} name */
    outside: (name) => `${name} não está nesta conversa, e não recebeu notificação.`,
    /** @param {string} text */
    ambiguous: (text) => `${text} serve para várias pessoas, e ninguém recebeu notificação. Escreva o nome inteiro.`,
    /** @param {string} text */
    everybody: (text) => `${text} não funciona aqui, e ninguém recebeu notificação.`,
    /** @param {string} text */
    nobody: (text) => `Ninguém aqui tem o nome ${text}, e ninguém recebeu notificação.`,
    /** @param {string} name */
    add: (name) => `Adicionar ${name}`,
  },

  unsent: {
    /** @param {number} n */
    failed: (n) => `${count(n, 'mensagem não foi enviada', 'mensagens não foram enviadas')}.`,
    /** @param {number} n */
    waiting: (n) => `${count(n, 'mensagem espera', 'mensagens esperam')} o envio.`,
    /** @param {string} name */
    show: (name) => `Ir para ${name}`,
  },

  about: {
    subject: 'Assunto',
    noSubject: 'Ainda sem assunto',
    /** @param {number} n */
    members: (n) => count(n, 'pessoa', 'pessoas'),
    private: 'Canal privado. Só quem faz parte dele o vê.',
    /** @param {string} name */
    owner: (name) => `${name} é responsável por ele.`,
    isOwner: 'responsável',
    you: 'você',
    invite: 'Adicionar pessoas',
    addButton: 'Adicionar',
    inviteButton: 'Convidar',
    leave: 'Sair do canal',
    leaveTitle: 'Sair do canal?',
    leavePrivate: 'Para voltar, alguém terá de adicionar você.',
    group: 'Só vocês veem esta conversa.',
    leaveGroup: 'Sair da conversa',
    leaveGroupText: 'Você deixa de ver as mensagens dela.',
    leavePublic: 'Você pode voltar quando quiser.',
    /** @param {number} n */
    more: (n) => `e mais ${n.toLocaleString('pt-BR')}`,
  },

  browse: {
    title: 'Canais',
    search: 'Buscar canais',
    joined: 'Você participa',
    archived: 'Arquivado',
    /** @param {string} name */
    create: (name) => `Criar o canal “${name}”`,
    createNew: 'Criar um canal',
    name: 'Nome do canal',
    private: 'Privado',
    privateHint: 'Só quem for incluído vê o canal e o que é dito nele.',
    createButton: 'Criar canal',
    nothing: 'Nenhum canal com esse nome.',
  },

  people: {
    title: 'Conversar com alguém',
    search: 'Buscar pessoas',
    nothing: 'Ninguém com esse nome.',
    several: 'Conversar com várias pessoas',
    add: 'Adicionar pessoas',
    start: 'Conversar',
    /** @param {string} name */
    drop: (name) => `Tirar ${name}`,
    /** @param {number} n */
    tooMany: (n) => `Cabem até ${n} pessoas além de você. Para mais, crie um canal privado.`,
  },

  switcher: { title: 'Buscar ou ir para', nothing: 'Nada com esse nome.' },

  help: {
    title: 'Atalhos e comandos',
    keys: [
      ['Enter', 'Enviar'],
      ['Shift Enter', 'Nova linha'],
      ['mod V', 'Anexar uma imagem ou um arquivo copiado'],
      ['↑', 'No campo vazio: editar sua última mensagem'],
      ['Shift ↑', 'Do campo vazio para as mensagens'],
      ['↑ / ↓', 'De mensagem em mensagem'],
      ['← / →', 'Pelos botões da mensagem escolhida'],
      ['R, T, E, L', 'Reagir, responder, editar, copiar o link'],
      ['Q, F, C', 'Citar, encaminhar, copiar o texto'],
      ['U', 'Marcar a mensagem escolhida como não lida'],
      ['Delete', 'Apagar a mensagem escolhida'],
      ['Esc', 'Cancelar a edição, fechar o painel, ou voltar às mais novas'],
      ['@  #  :', 'Completar um nome, um canal ou um emoji, com Tab'],
      ['mod /', 'Mostrar estes atalhos'],
    ],
  },

  settings: {
    title: 'Configurações',
    language: 'Idioma',
    currentPassword: 'Senha atual',
    needsPassword: 'Digite a sua senha atual para confirmar.',
    wrongPassword: 'Essa não é a sua senha atual. Nada mudou.',
    notLoggedOut: 'Você não saiu de nenhum aparelho.',
    passwordHint: 'Seus outros aparelhos terão de entrar de novo.',
    newPassword: 'Senha nova',
    passwordChanged: 'Senha trocada.',
    logout: 'Sair',
    /** @param {number} n */
    unsent: (n) => `${count(n, 'mensagem, rascunho ou ação espera o envio e vai', 'mensagens, rascunhos ou ações esperam o envio e vão')} se perder.`,
    logoutTitle: 'Sair mesmo assim?',
  },

  restored: 'O chat voltou a um backup. As últimas mensagens podem não existir mais.',

  upgrade: {
    title: 'A atualização não foi concluída',
    rollBack: 'O chat funciona, mas as novidades estão desligadas. Ainda dá para voltar à versão imediatamente anterior sem perder nenhuma mensagem. Para uma mais antiga, só com um backup.',
    finish: 'Para concluir, execute',
    chart: ' ou, no Kubernetes, defina no chart o valor',
    final: 'Depois disso não dá mais para voltar.',
  },
};
