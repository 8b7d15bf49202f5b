/** The team's name and picture. */
export class Team {
  /** @type {string | undefined} */
  name;
  /** The id of its picture. @type {string | undefined} */
  picture;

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
