/** Enter or Tab, or typed text. @typedef {{key: string} | {text: string}} Stroke */

/**
 * Holds an Enter or a Tab back until the suggestions that it depends on have arrived. What is typed meanwhile waits behind it, so a slow
 * answer changes nothing about the result.
 */
export class HeldKeys {
  /** @type {Stroke[]} */
  #strokes = [];
  #isRunning = false;
  #field;

  /** @param {{settle: () => Promise<void>, press: (key: string) => Promise<void>, type: (text: string) => void}} field */
  constructor(field) {
    this.#field = field;
  }

  /** @returns {boolean} */
  get isHolding() {
    return this.#strokes.length > 0;
  }

  /** @param {Stroke} stroke */
  hold(stroke) {
    this.#strokes.push(stroke);
    if (!this.#isRunning) this.#run();
  }

  /** The user has done something that cannot wait. The keys are dropped, since they meant another text, but no letter is lost. */
  release() {
    const texts = this.#strokes.splice(0).flatMap((stroke) => ('text' in stroke ? stroke.text : []));
    if (texts.length) this.#field.type(texts.join(''));
  }

  /** @returns {Promise<void>} */
  async #run() {
    this.#isRunning = true;
    while (this.#strokes.length) {
      const [stroke] = this.#strokes;
      if ('key' in stroke) await this.#field.settle();
      if (this.#strokes[0] !== stroke) continue;
      this.#strokes.shift();
      if ('key' in stroke) await this.#field.press(stroke.key);
      else this.#field.type(stroke.text);
    }
    this.#isRunning = false;
  }
}
