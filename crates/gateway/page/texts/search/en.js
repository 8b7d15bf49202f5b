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
  unsupported: (filters) =>
    `Papo cannot filter by ${list.format(filters.map((filter) => `“${filter}”`))}. Use one of the filters below, or quotes to search for that text.`,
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
  helpText: 'A search finds messages and file names with all your words, also as beginnings or in other forms. Case and accents do not matter.',
  examples: [
    ['"good morning"', 'Exactly these words, in this order'],
    ['bug OR error -test', 'Either word, but not the one with a minus'],
    ['from:@ana', 'From a person; from:me finds your own'],
    ['in:#general', 'In a channel; in:@ana in your conversation with a person'],
    ['mentions:me', 'With a mention; to:me adds private messages'],
    ['on:2026-12-31', 'By day, month or year; also after:yesterday and before:march'],
    ['has:link', 'Also has:file, has:image, has:reaction, has:👍 and ext:pdf'],
    ['is:pinned', 'Also is:saved, is:thread and is:dm'],
  ],
};
