/** @type {typeof import('./pt-BR.js').default} */
export default {
  label: 'Repeat',
  kinds: { never: 'Never', weekly: 'On chosen weekdays', monthly: 'Monthly' },
  weekdays: 'Weekdays',
  needsWeekday: 'Choose at least one weekday.',
  dayOfMonth: 'Day of the month',
  needsDay: 'Choose a day from 1 to 31.',
  everyDay: 'Every day',
  everyWeekday: 'Every weekday',
  weekly: (names) => `Every ${names}`,
  monthly: (day) => `Every month on day ${day}${day > 28 ? ' (or the last day)' : ''}`,
  at: (days, time) => `${days} at ${time}`,
  next: (when) => `Next: ${when}.`,
  reminder: (day, time) => `Next reminder ${day} at ${time}`,
  stop: 'Stop repeating',
  stopped: 'It is sent once more, and then no longer.',
  resume: 'Resume',
  goesOn: 'It also goes on repeating, as before.',
  notSet: 'The time is saved, but it does not repeat as you chose.',
  notStopped: 'The time is saved, but it still repeats.',
  gone: 'It was sent, changed or removed meanwhile.',
  unclear: 'I could not tell how this repeats, so nothing was set. Try “every Monday at 9am”, “every weekday” or “every month on the 1st”. '
    + 'Put quotes around a text that only sounds like a repetition.',
  refusals: {
    cannot_repeat: 'A message with files, or in several parts, cannot repeat.',
  },
};
