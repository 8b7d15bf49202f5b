export default {
  label: 'Repetir',
  kinds: { never: 'Nunca', weekly: 'Em dias da semana', monthly: 'Todo mês' },
  weekdays: 'Dias da semana',
  needsWeekday: 'Escolha pelo menos um dia da semana.',
  dayOfMonth: 'Dia do mês',
  needsDay: 'Escolha um dia de 1 a 31.',
  everyDay: 'Todo dia',
  everyWeekday: 'Todo dia útil',
  /** @param {string} names */
  weekly: (names) => `${/^(sábado|domingo)/.test(names) ? 'Todo' : 'Toda'} ${names.replaceAll('-feira', '')}`,
  /** @param {number} day */
  monthly: (day) => `Todo mês no dia ${day}${day > 28 ? ' (ou no último)' : ''}`,
  /** @param {string} days @param {string} time */
  at: (days, time) => `${days} às ${time}`,
  /** @param {string} when */
  next: (when) => `Próxima vez: ${when}.`,
  /** @param {string} day @param {string} time */
  reminder: (day, time) => `Próximo lembrete: ${day}, ${time}`,
  stop: 'Parar de repetir',
  stopped: 'Ela será enviada só mais uma vez.',
  resume: 'Retomar',
  goesOn: 'Ela também continua se repetindo, como antes.',
  notSet: 'O horário foi salvo, mas não a repetição que você escolheu.',
  notStopped: 'O horário foi salvo, mas a repetição continua.',
  gone: 'Houve um envio, uma alteração ou uma remoção nesse meio-tempo.',
  unclear: 'Não entendi como isso se repete, então nada foi criado. Tente “toda segunda às 9h”, “todo dia útil” ou “todo mês no dia 1”. '
    + 'Ponha entre aspas um texto que só parece uma repetição.',
  refusals: {
    cannot_repeat: 'Uma mensagem com arquivos, ou em várias partes, não pode se repetir.',
  },
};
