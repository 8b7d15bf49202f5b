export default {
  anyHour: {
    label: 'Notificar a qualquer hora',
    labelHint: 'Também durante uma pausa e fora do seu horário de trabalho.',
    title: 'A qualquer hora',
    none: 'Para uma conversa passar pela pausa e pelo horário de trabalho, marque “Notificar a qualquer hora” no sino dela.',
    some: 'Estas conversas notificam você também durante uma pausa e fora do seu horário de trabalho.',
    /** @param {string} place */
    remove: (place) => `Não notificar mais de ${place} a qualquer hora`,
    allow: 'Permitir que me notifiquem mesmo assim',
    allowHint: 'Enquanto você está em silêncio, cada pessoa pode notificar você de uma mensagem por dia.',
    noPager: 'O Papo não substitui um pager: uma notificação não toca em um telefone no silencioso, e pode não chegar.',
  },
  silenced: {
    /** @param {string} name @param {string} when */
    until: (name, when) => `${name} não recebe notificações até ${when}.`,
    /** @param {string} name */
    paused: (name) => `${name} pausou as notificações.`,
    notify: 'Notificar mesmo assim',
    notifyHint: 'Você pode fazer isso uma vez por dia para cada pessoa.',
    /** @param {string} name */
    notified: (name) => `Você notificou ${name} mesmo assim.`,
  },
  hook: {
    formats: 'Ele também aceita os webhooks próprios do Alertmanager, do Grafana e do GitHub, e mantém uma mensagem para cada alerta ou pull request.',
    /** @param {string} name */
    settingsOf: (name) => `Configurações de ${name}`,
    explain: 'Um alerta novo, uma piora e a falta de chamadas mencionam quem você escolher. Para notificar um canal inteiro, escolha o nome para menções dele.',
    notify: 'Os alertas notificam',
    add: 'Adicionar',
    outsider: 'Os alertas só podem notificar membros deste canal e nomes para menções. Tire os outros.',
    watch: 'Perceber o silêncio',
    watchHint: 'Ele avisa uma vez quando as chamadas param, e de novo quando voltam.',
    every: 'Esperar uma chamada a cada',
    unit: 'Unidade de tempo',
    units: { second: 'segundos', minute: 'minutos', hour: 'horas', day: 'dias' },
    tooLong: 'Escolha no máximo 45 dias.',
    language: 'Idioma das mensagens dele',
    /** @param {string} names */
    notifies: (names) => `Notifica ${names}`,
    /** @param {string} pause */
    expects: (pause) => `Espera uma chamada a cada ${pause}`,
    silent: 'Em silêncio',
  },
  refusals: {
    notify_anyway_forbidden: 'Esta pessoa não permite ser notificada enquanto está em silêncio.',
    notified_anyway_today: 'Você já notificou esta pessoa mesmo assim nas últimas 24 horas.',
  },
};
