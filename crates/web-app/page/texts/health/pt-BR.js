/**
 * What a problem names. `silence`, `behind`, `ahead` and `step` are durations, and `reason` is what an archiver says.
 * @typedef {{servidor: string, other: string, place: string, reason: string, silence: string, behind: string, gateway: string,
 *   count: number, files: string, ahead: string, step: string, until: string, indices: string, occasions: number}} Facts
 */
/** One sentence with the next step. Commands are between backticks. @typedef {(facts: Facts) => string} Sentence */

/** @param {number} n */
const entries = (n) => (n === 1 ? '1 registro' : `${n.toLocaleString('pt-BR')} registros`);
/** @param {number} n */
const fileCount = (n) => (n === 1 ? '1 arquivo' : `${n.toLocaleString('pt-BR')} arquivos`);
/** @param {number} n */
const lately = (n) => `${n === 1 ? 'uma vez' : `${n} vezes`} nos últimos 30 dias`;
const WAY_OUT = 'Resgate o chat com `papo export --from-disk`, a partir de todos os discos e, se houver um arquivamento, de uma cópia restaurada dele';
const RESTART = 'leia o log dele e reinicie-o. Em uma só máquina, reinicie o Papo';
const ACCEPT = 'se a data está certa, não é preciso fazer nada, e `papo clock accept` encerra a espera. Se não, acerte o relógio antes disso';
const START_ARCHIVER = 'inicie `papo archive` para ele, ou desista dele com `papo archives retire`';

/** By their kinds. @satisfies {Record<string, Sentence>} */
const problems = {
  no_answer: () => 'Nenhum servidor responde: veja com `papo status` se foram os servidores ou o broker que pararam.',
  no_coordinator: () => 'Não há coordenador: a maioria dos servidores precisa estar no ar e se comunicar.',
  missing: ({ servidor }) => `${servidor} não responde: leia o log dele. Em uma só máquina, é \`logs/${servidor}.log\`, na pasta do chat.`,
  not_ready: ({ servidor }) => `${servidor} está no ar, mas não está pronto: espere que se atualize e, se demorar, leia o log dele.`,
  cut_off: ({ servidor, other }) => `${servidor} não ouve ${other}, que está no ar: verifique a rede entre os dois.`,
  keys_refused: ({ servidor }) => `As chaves de ${servidor} são recusadas: dê a todos os serviços chaves do mesmo conjunto.`,
  diverged: ({ servidor, other }) => `${servidor} e ${other} têm históricos diferentes: pare o que difere da maioria e guarde o disco dele.`,
  disk_full: ({ servidor }) => `O disco de ${servidor} está cheio e não grava mais nada: libere espaço ou aumente-o.`,
  disk_reserve: ({ servidor }) => `O disco de ${servidor} só tem a reserva. Quando isso vale para a maioria dos servidores, ninguém acrescenta nada: faça uma limpeza em Armazenamento, ou aumente o disco.`,
  disk_fills_up: ({ servidor }) => `O disco de ${servidor} está quase cheio: libere espaço ou aumente-o.`,
  rehearsal: () => 'Este chat é um ensaio de restauração e não envia notificações push, e-mails nem mensagens agendadas: se ele substitui o original, rode `papo promote`.',
  mail: ({ reason }) => `Os e-mails não estão saindo (“${reason}”): verifique o servidor de e-mail e envie um teste em E-mail.`,
  calls: ({ reason }) => `O LiveKit está falhando (“${reason}”), então as chamadas podem não funcionar e ninguém pode ser removido delas: verifique se ele está rodando, com o mesmo segredo do Papo.`,
  no_key: () => 'Sem a chave de operador, o arquivamento não pode ser visto: rode `papo status` com `--keys`.',
  wrong_key: () => 'A chave é recusada: rode `papo status` com as `--keys` deste chat.',
  folder_gone: ({ servidor }) => `A pasta de ${servidor} sumiu, e ele não grava mais nada: devolva-a ao lugar, ou salve o chat com \`(umask 077; papo export - > backup.jsonl)\` antes de parar qualquer coisa.`,
  set_aside: ({ servidor }) => `Os dados de ${servidor} foram postos de lado, e não há coordenador de quem copiar: guarde esses dados e veja \`papo disk put-back\`.`,
  no_broker: () => `Nenhum broker responde, e ninguém consegue conversar: ${RESTART}.`,
  no_proxy: () => `Nenhum proxy entrega aos gateways, e as mensagens atrasam: ${RESTART}.`,
  no_gateway: () => `Nenhum gateway dá notícias aos servidores: ${RESTART}.`,
  gateway_stuck: ({ gateway }) => `O servidor web do gateway ${gateway} travou: ${RESTART}.`,
  gateway_cut_off: ({ gateway }) => `O gateway ${gateway} não ouve nenhum proxy, e as mensagens dele atrasam: verifique o \`--proxy\` dele e a rede entre os dois.`,
  files_lost: ({ count, files }) => `O chat perdeu ${fileCount(count)}: \`papo files lost\` diz mais sobre ${files}. Procure primeiro no arquivamento ou em um backup. Apagar o que se perdeu encerra este alerta, mas também o apaga de lá.`,
  files_unmended: ({ servidor, count }) => `${servidor} não consegue reparar ${fileCount(count)}: veja se todos os servidores estão no ar e têm espaço, e rode \`papo files check\`.`,
  files_given_up: ({ servidor, count }) => `${servidor} continua perdendo ${fileCount(count)}: ponha a pasta dele nas exceções do antivírus e rode \`papo files check\`.`,
  files_unerased: ({ servidor }) => `${servidor} não consegue remover arquivos apagados: verifique as permissões dos caminhos citados no log dele.`,
  entries_lost: ({ count, indices }) => `Nenhum servidor tem uma cópia boa de ${entries(count)} do histórico (${indices}): guarde todos os discos e não ponha nenhum de lado. ${WAY_OUT}. \`papo status\` mostra os passos exatos.`,
  texts_lost: ({ count, indices }) => `Nenhum servidor tem o texto de ${entries(count)} do histórico (${indices}): procure no arquivamento ou em um backup, como \`papo status\` descreve. Editar ou apagar a mensagem encerra este alerta, e \`papo files forget\` também.`,
  entries_unmended: ({ servidor, count, indices }) => `${servidor} ainda não conseguiu reparar ${entries(count)} do seu histórico danificado (${indices}): não ponha nenhum disco de lado, veja se todos os servidores estão no ar e têm espaço, e rode \`papo files check\`.`,
  waits_for_entry: ({ servidor, indices }) => `${servidor} está com o histórico danificado, e não vota nem atende até receber uma cópia do registro ${indices}: não ponha nenhum disco de lado, e veja se todos os servidores estão no ar e têm espaço.`,
  vote_lost: ({ servidor }) => `${servidor} perdeu o voto com o dano ao seu histórico, e só a maioria dos outros pode devolvê-lo: não ponha nenhum disco de lado, e coloque-os no ar. Se poucos têm voto, o chat continua parado. ${WAY_OUT}.`,
  clock_ahead: ({ ahead }) => `As novas mensagens saem com data ${ahead} no futuro: se o relógio da máquina está certo, espere cerca de 1,1 vez esse tempo, importe um backup em um chat vazio ou use \`papo restore --until\`.`,
};

/** What is worth knowing, but needs nobody. @satisfies {Record<string, Sentence>} */
const notes = {
  erasing_waits: ({ step, until }) => `O relógio avançou ${step}, e nada é apagado por idade até ${until}: ${ACCEPT}.`,
  clock_waits: ({ step, until }) => `Após uma pausa ou um salto do relógio de ${step}, o que venceu, como mensagens agendadas e exclusões, espera até ${until}: ${ACCEPT}.`,
  disk_failing: ({ servidor, occasions }) => `O disco de ${servidor} vem falhando, e danificou o histórico ${lately(occasions)}: troque-o assim que \`papo files check\` passar.`,
  log_mending: ({ servidor, count }) => `${servidor} está reparando ${entries(count)} do seu histórico danificado: mantenha os outros servidores no ar, pois são eles que têm as cópias.`,
  log_damaged: ({ servidor, count, occasions }) => `${servidor} encontrou danos no histórico ${lately(occasions)}, e já reparou ${entries(count)}: procure erros no disco dele.`,
  gateway_silent: ({ gateway, silence }) => `O gateway ${gateway} está calado há ${silence}, enquanto outros atendem: reinicie-o, a menos que tenha sido removido.`,
  bugs: ({ servidor }) => `${servidor} encontrou um bug e seguiu em frente: relate as linhas com “panicked” do log dele.`,
  unprotected: () => 'Se os discos se perderem, só um backup traz o chat de volta, e o Papo não sabe se você guarda um: configure `papo archive`.',
};

/** The problems of a place of the archive, by their flaws. @satisfies {Record<string, Sentence>} */
const flaws = {
  unheard: ({ place }) => `Nenhum arquivador deu notícias do destino ${place}: ${START_ARCHIVER}.`,
  silent: ({ place, silence }) => `O arquivador do destino ${place} está calado há ${silence}: ${START_ARCHIVER}.`,
  failing: ({ place, reason }) => `O arquivador de ${place} avisa “${reason}”: leia o log dele.`,
  behind: ({ place, behind }) => `O destino ${place} está incompleto há pelo menos ${behind}: se não se atualizar, verifique a conexão com o armazenamento.`,
  shared_name: ({ place }) => `Vários arquivadores usam o nome ${place}: deixe só um, ou dê a cada um o seu \`--place-name\`.`,
  not_remembered: ({ place }) => `O chat tem destinos demais para se lembrar de ${place}: desista de um com \`papo archives retire\`.`,
  unverified: ({ place }) => `O destino ${place} ainda não foi conferido: espere que o arquivador o releia.`,
};

export default {
  asking: 'Consultando os servidores…',
  well: 'Tudo em ordem',
  /** @param {string[]} caveats */
  worksBut: (caveats) => `O chat funciona, mas ${caveats.join(' e ')}`,
  /** The notes that the headline names. */
  caveats: { unprotected: 'nenhum arquivamento o protege', erasing_waits: 'a data dele avançou vários dias', disk_failing: 'um disco vem falhando' },
  /** @param {number} n */
  problemCount: (n) => (n === 1 ? '1 problema pede atenção' : `${n} problemas pedem atenção`),
  /** @param {string} problems */
  keepsWorking: (problems) => `O chat continua funcionando, mas ${problems}`,
  cannotWrite: 'Nada pode ser gravado agora',
  down: 'O chat está fora do ar',
  offline: { title: 'Esta página está sem conexão', detail: 'Até que ela volte, use `papo status` para ver os servidores.' },
  /** @param {number} n @param {number} all */
  answering: (n, all) => (all === 1 ? 'O servidor está no ar' : `${n} de ${all} servidores no ar`),
  /** @param {string} name */
  coordinates: (name) => `${name} coordena`,
  problemsLabel: 'Problemas',
  /** @type {Record<keyof typeof problems, Sentence>} */
  problems,
  notesLabel: 'Avisos',
  /** @type {Record<keyof typeof notes, Sentence>} */
  notes,
  /** @type {Record<keyof typeof flaws, Sentence>} */
  flaws,
  /** @param {string} kind */
  unknownProblem: (kind) => `Há um problema do tipo “${kind}”: rode \`papo status\` para saber mais.`,

  picture: 'Servidores',
  roles: { coordinator: 'Coordenador', follower: 'Seguidor', learner: 'Ainda sem voto', candidate: 'Candidato', starting: 'À espera' },
  noCoordinator: 'Sem coordenador',
  electing: 'Há uma eleição em curso.',
  /** @param {number} n @param {number} all */
  majority: (n, all) => (all === 1 ? 'O único servidor precisa estar no ar.' : `Uma eleição precisa de ${n} dos ${all} servidores.`),
  alone: 'Este é o único servidor, e o chat para quando ele para. Com três, um pode falhar.',
  silent: 'Não responde',
  unknown: 'Sem notícias',
  /** @param {number} n */
  rank: (n) => `rank\u00a0${n}`,
  /** @param {string} time */
  uptime: (time) => `no ar há ${time}`,
  /** @param {string} time */
  lastHeard: (time) => `Última resposta: ${time}`,
  /** @param {number} n */
  missed: (n) => `${entries(n)} a recuperar`,
  log: 'Histórico',
  lag: 'Atraso',
  upToDate: 'Em dia',
  entries,
  clock: 'Ajuste do relógio',
  disk: 'Disco',
  /** @param {string} size */
  used: (size) => `${size} em uso`,
  /** @param {string} size */
  free: (size) => `${size} livres`,
  /** @param {number} percent @param {string} left */
  catchingUp: (percent, left) => `Recuperando o atraso: ${percent}%${left ? `, mais ${left}` : ''}`,
  /** @param {string} name */
  progressOf: (name) => `Recuperação de ${name}`,
  /** @param {number} n */
  caughtUp: (n) => `Voltou e recuperou ${entries(n)}`,
  back: 'Voltou sem ter perdido nada',

  elections: 'Eleições recentes',
  noElections: 'Nenhuma desde que estes servidores foram iniciados.',
  /** @param {string} name */
  elected: (name) => `${name} foi eleito`,
  /** @param {string} name */
  electedAgain: (name) => `${name} foi eleito de novo`,
  /** @param {string} name @param {string} previous */
  electedAfterLoss: (name, previous) => `${name} foi eleito após a perda de ${previous}`,
  /** @param {string} name @param {string} previous */
  tookOver: (name, previous) => `${name} assumiu o lugar de ${previous}`,
  /** @param {number} epoch */
  epoch: (epoch) => `época ${epoch}`,

  archive: 'Arquivamento contínuo',
  archiveUnknown: 'Disponível quando a maioria dos servidores responder.',
  notArchived: 'Este chat não é arquivado em outro lugar.',
  howToArchive: 'Para sobreviver à perda de todos os discos, crie uma chave com `papo archive-key` e deixe `papo archive` rodando.',
  /** @param {string} behind @param {string} time */
  placeIsWell: (behind, time) => `Completo até ${behind} atrás · conferido: ${time}`,
  placeIsOriginals: 'É do chat original. Um ensaio não grava nada lá.',
  flawNames: {
    unheard: 'Sem arquivador',
    silent: 'O arquivador está calado',
    failing: 'Com falha',
    behind: 'Incompleto',
    shared_name: 'Vários arquivadores',
    not_remembered: 'Não registrado no chat',
    unverified: 'Ainda não conferido',
  },
};
