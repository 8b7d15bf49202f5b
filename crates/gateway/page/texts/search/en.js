const list = new Intl.ListFormat('en');

/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Search messages',
  submit: 'Search',
  placeholder: 'Search messages and files',
  here: 'Search this conversation',
  typed: 'Search the messages for this',
  close: 'Close the search',
  results: 'Search results',
  back: (query) => `Back to the results for “${query}”`,
  searching: 'Searching…',
  found: (n, hasMore) => `${n === 1 ? '1 result' : `${n.toLocaleString('en')} results`}${hasMore ? ' so far' : ''}${n > 1 ? ', newest first' : ''}`,
  more: 'Show more',
  older: 'Search older messages',
  nothing: (query) => `Nothing found for “${query}”. Check the spelling, or use fewer words.`,
  nothingYet: (query) => `Nothing found for “${query}” so far.`,
  unknown: (filters) =>
    `No person or conversation that you can see fits ${list.format(filters.map((filter) => `“${filter}”`))}. Check the name, or choose it with the buttons above.`,
  badDates: (filters) => `There is no date in ${list.format(filters.map((filter) => `“${filter}”`))}. Write it like 2026-12-31.`,
  indexing: (percent) => `The search index is still being built (${percent}%). Until then, finding old messages takes longer.`,
  offline: 'No connection. The search goes on as soon as it is back.',
  failed: 'The search failed.',
  inThread: 'In a thread',
  privateWith: (name) => `Conversation with ${name}`,

  keys: { from: 'from', in: 'in', after: 'after', before: 'before' },
  filters: {
    from: { label: 'From', title: 'Messages from a person' },
    in: { label: 'In', title: 'Messages in a conversation' },
    after: { label: 'After', title: 'Messages after a day' },
    before: { label: 'Before', title: 'Messages before a day' },
  },
  findConversation: 'Find conversations',
  date: 'Day',
  dateHint: 'The day itself is left out.',

  help: 'How to search',
  helpText: 'A search finds messages and file names with all your words. Case and accents do not matter.',
  examples: [
    ['"good morning"', 'These words, in this order'],
    ['budg*', 'Words that begin like this'],
    ['from:@ana', 'From a person; from:me finds your own'],
    ['in:#general', 'In a channel; in:@ana in your conversation with a person'],
    ['after:yesterday', 'After a day, a month (2026-03) or a year'],
    ['before:2026-12-31', 'Before a day, a month or a year'],
  ],
};
