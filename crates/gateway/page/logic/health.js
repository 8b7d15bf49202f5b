/** What administrators know of the cluster. */
export class Health {
  /** @type {{kind: string}[]} */
  problems = [];

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.client = client;
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear(event) {
    void event;
  }

  refresh() {}
}
