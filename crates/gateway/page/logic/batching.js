/** The most messages that the chat takes as the `targets` of one read. */
const BATCH = 50;

/**
 * Returns a function that collects what the rows of one redraw want. Afterwards `fetch` gets it, in as few batches as possible.
 * @template Key, Value
 * @param {(batch: Map<Key, Value>) => unknown} fetch @returns {(key: Key, value: Value) => void}
 */
export function batching(fetch) {
  /** @type {Map<Key, Value>} */
  const wanted = new Map();
  const fetchAll = () => {
    const all = [...wanted];
    wanted.clear();
    while (all.length) fetch(new Map(all.splice(0, BATCH)));
  };
  return (key, value) => {
    if (!wanted.size) queueMicrotask(fetchAll);
    wanted.set(key, value);
  };
}
