/**
 * What an event names. A missing name or time is empty.
 * @typedef {{user: string, isSelf: boolean, channel: string, until: string, days?: number, server?: string, version?: number}} Facts
 */

/** @param {number} [days] */
const age = (days) => (days === 1 ? '1 dia' : days ? `${days} dias` : 'sem limite');

export default {
  title: 'Auditoria',
  hint: 'O que fez quem administra o chat, cuida de canais ou opera os servidores. Canais privados só aparecem se você pode vê-los.',
  /** @type {Record<string, string>} */
  filters: { actor: 'Quem fez', person: 'Com quem', channel: 'Canal', action: 'Ação', since: 'Primeiro dia', until: 'Último dia' },
  anyAction: 'Qualquer uma',
  apply: 'Filtrar',
  clear: 'Limpar os filtros',
  nothing: 'Nenhum evento corresponde a esses filtros.',
  more: 'Mostrar eventos mais antigos',
  storage: 'Quem ocupa o espaço com arquivos',
  /** @param {string} used @param {string} quota */
  storageTotal: (used, quota) => `Juntos, os arquivos ocupam ${used}${quota && ` de ${quota}`}.`,
  deletedChannel: '(canal apagado)',
  /** @type {Record<string, string>} */
  sources: { person: 'Alguém', operator: 'Quem opera os servidores', provider: 'O login único', chat: 'O chat' },
  /** Each has a name for the filter, and a sentence without its subject. @type {Record<string, [string, (facts: Facts) => string]>} */
  actions: {
    appoint: ['Inclusão na administração', ({ user }) => `incluiu ${user} na administração`],
    dismiss: ['Saída da administração', ({ user }) => `tirou ${user} da administração`],
    deactivate: ['Conta desativada', ({ user }) => `desativou a conta de ${user}`],
    reactivate: ['Conta reativada', ({ user, isSelf }) => (isSelf ? 'voltou com um convite' : `reativou a conta de ${user}`)],
    delete_account: ['Conta apagada', () => 'apagou uma conta'],
    delete_messages: ['Todas as mensagens apagadas', ({ user }) => `apagou todas as mensagens de ${user}`],
    remove_emoji: ['Emoji removido', ({ user }) => `removeu um emoji personalizado${user && ` de ${user}`}`],
    delete_file: ['Arquivo removido', ({ user, channel }) => `removeu um arquivo${user && ` de ${user}`}${channel && ` em ${channel}`}`],
    delete_message: ['Mensagem apagada', ({ user, channel }) => `apagou uma mensagem${user && ` de ${user}`}${channel && ` em ${channel}`}`],
    make_guest: ['Mudança para convidado', ({ user, until }) => `tornou ${user} convidado ${until}`],
    make_member: ['Mudança para membro', ({ user }) => `tornou ${user} membro`],
    provision: ['Conta criada', ({ user }) => `criou a conta de ${user}`],
    edit_account: ['Conta alterada', ({ user }) => `alterou a conta de ${user}`],
    claim: ['Conta assumida', () => 'assumiu a própria conta'],
    invitation: ['Convite criado', ({ user }) => `criou um convite${user && ` para ${user}`}`],
    admin_invitation: ['Convite para administrar', ({ user }) => `convidou ${user || 'alguém'} para administrar o chat`],
    invitation_link: ['Link de convite criado', () => 'criou um link de convite'],
    guest_link: ['Link para convidados criado', ({ channel, until }) => `criou um link para convidados${channel && ` de ${channel}`} ${until}`],
    revoke_invitation: ['Link de convite revogado', () => 'revogou um link de convite'],
    reset_password: ['Senha redefinida', () => 'definiu uma senha nova com um convite'],
    create_channel: ['Canal criado', ({ channel }) => `criou ${channel}`],
    add_member: ['Inclusão em canal', ({ user, channel }) => `incluiu ${user} em ${channel}`],
    remove_member: ['Remoção de canal', ({ user, channel }) => `tirou ${user} de ${channel}`],
    rename: ['Canal renomeado', ({ channel }) => `renomeou ${channel}`],
    archive: ['Canal arquivado', ({ channel }) => `arquivou ${channel}`],
    unarchive: ['Canal reaberto', ({ channel }) => `reabriu ${channel}`],
    transfer: ['Canal transferido', ({ channel, user }) => `passou ${channel} para ${user}`],
    delete_channel: ['Canal apagado', () => 'apagou um canal'],
    add_default: ['Canal padrão incluído', ({ channel }) => `incluiu ${channel} nos canais padrão`],
    remove_default: ['Canal padrão retirado', ({ channel }) => `tirou ${channel} dos canais padrão`],
    restrict_posting: ['Publicação restrita', ({ channel }) => `escolheu quem pode publicar em ${channel}`],
    open_posting: ['Publicação liberada', ({ channel }) => `deixou todo mundo publicar em ${channel}`],
    retention: ['Retenção alterada', ({ channel, days }) => `mudou a retenção de ${channel || 'todo o chat'}: ${age(days)}`],
    create_bot: ['Bot criado', ({ user }) => `criou o bot ${user}`],
    create_token: ['Token criado', ({ user }) => `criou um token${user && ` para ${user}`}`],
    revoke_token: ['Token revogado', ({ user }) => `revogou um token${user && ` de ${user}`}`],
    create_hook: ['Webhook criado', ({ user, channel }) => `criou o webhook ${user} em ${channel}`],
    revoke_hook: ['Webhook revogado', ({ user, channel }) => `revogou o webhook ${user} em ${channel}`],
    enable_second_factor: ['Segundo fator ativado', () => 'ativou o próprio segundo fator'],
    disable_second_factor: ['Segundo fator desativado', ({ user }) => `desativou o segundo fator${user && ` de ${user}`}`],
    require_second_factor: ['Segundo fator exigido', () => 'passou a exigir um segundo fator de quem tem senha'],
    waive_second_factor: ['Segundo fator opcional', () => 'tornou o segundo fator opcional'],
    end_sessions: ['Sessões encerradas', () => 'encerrou todas as sessões'],
    export: ['Exportação', () => 'exportou o chat'],
    import: ['Importação', () => 'importou dados para o chat'],
    restore: ['Restauração', () => 'restaurou o chat'],
    promote: ['Reserva promovida', () => 'promoveu a cópia de reserva'],
    upgrade: ['Atualização concluída', ({ version }) => `concluiu a atualização para a versão ${version} do cluster`],
    add_server: ['Servidor adicionado', ({ server }) => `adicionou o servidor ${server}`],
    remove_server: ['Servidor removido', ({ server }) => `removeu o servidor ${server}`],
  },
};
