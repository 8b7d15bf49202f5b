/** @param {number} n */
const people = (n) => `${n.toLocaleString('pt-BR')} pessoas`;

export default {
  title: 'Grupos de usuários',
  hint: 'As pessoas deles são membros deste canal.',
  none: 'Um grupo vinculado mantém as pessoas dele neste canal.',
  sources: { sso: 'Login único', scim: 'Diretório da empresa', file: 'Arquivo da equipe' },
  tieGroup: 'Vincular grupo',
  tieTitle: 'Vincular um grupo de usuários',
  search: 'Buscar um grupo, ou digitar o nome exato',
  nothing: 'Nenhum grupo para listar. Digite o nome exato de um.',
  /** @param {string} group */
  exactName: (group) => `Usar o nome “${group}”`,
  /** @param {string} group @param {string} channel */
  tieQuestion: (group, channel) => `Vincular “${group}” a ${channel}?`,
  tieText: {
    sso: 'As pessoas ficam no canal enquanto estão neste grupo do login único. Uma mudança vale a partir do próximo login de cada uma.',
    scim: 'As pessoas ficam no canal enquanto estão neste grupo do diretório da empresa.',
    file: 'As pessoas ficam no canal enquanto estão neste grupo do arquivo da equipe.',
  },
  /** @param {number} n */
  entering: (n) => (n === 0 ? 'Ninguém entra agora' : n === 1 ? '1 pessoa entra agora' : `${people(n)} entram agora`),
  opensHistory: 'Este canal é privado. Todos do grupo, e quem entrar nele depois, podem ler todo o histórico do canal.',
  adminsDecide: 'Quem administra o chat pode alterar os grupos do diretório, e assim deixar qualquer pessoa entrar.',
  tie: 'Vincular',
  untie: 'Desvincular',
  /** @param {string} group */
  untieNamed: (group) => `Desvincular ${group}`,
  /** @param {string} group @param {string} channel */
  untieQuestion: (group, channel) => `Desvincular “${group}” de ${channel}?`,
  untieText: 'Só sai quem está no canal apenas por este grupo. Ninguém fica impedido de voltar.',
  /** @param {number} n */
  leaving: (n) => (n === 0 ? 'Ninguém sai' : n === 1 ? '1 pessoa sai' : `${people(n)} saem`),
  /** @param {string} from @param {string} [group] */
  tied: (from, group) => `${from} vinculou ${group ? `o grupo de usuários “${group}”` : 'um grupo de usuários'} ao canal`,
  /** @param {string} from @param {string} [group] */
  untied: (from, group) => `${from} desvinculou ${group ? `o grupo de usuários “${group}”` : 'um grupo de usuários'} do canal`,
  refusals: {
    no_such_group: 'Não há um grupo de usuários com esse nome. Confira o nome e a origem dele.',
    group_exists: 'Já existe um grupo de usuários com esse nome.',
    too_many_groups: 'Um canal pode ter 20 grupos de usuários vinculados, e o chat pode ter 10.000. Remova algum antes.',
  },
};
