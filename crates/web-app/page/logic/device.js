/**
 * Why this device shows no notifications, or, from `checking` on, whether they also reach a closed page.
 * @typedef {'insecure' | 'home_screen' | 'unsupported' | 'blocked' | 'unasked' | 'unanswered' | 'off' | Reach} DeviceState
 */
/**
 * @typedef {'checking' | 'subscribed' | 'no_worker' | 'no_push_service' | 'subscription_failed' | 'push_off'
 *   | 'bad_endpoint' | 'not_stored'} Reach
 */
/**
 * What a device needs of the browser.
 * @typedef {object} Browser
 * @property {'insecure' | 'home_screen' | 'unsupported' | undefined} obstacle
 * @property {() => NotificationPermission} permission
 * @property {() => Promise<unknown>} requestPermission
 * @property {() => Promise<{pushManager?: PushManager} | undefined>} registration  Undefined if the browser has refused the worker.
 * @property {(subscriber?: {user: string, language: string}) => Promise<unknown>} setSubscriber  Tells the worker for whom it renews
 *   the subscription, if for anybody.
 * @property {() => Promise<string | undefined>} signOn  The id of the browser's session, if that is one of single sign-on.
 * @property {string} language
 * @property {string} page  The page's address.
 */

/** A browser that cannot reach its push service may never answer. In milliseconds. */
const PATIENCE = 30_000;
/** The time until a failed subscription is tried again, in milliseconds. */
const RETRY = 60_000;
/** The servidor reports a subscription for a week after it was stored. This leaves room for wrong clocks. In milliseconds. */
const REMEMBERED = 20 * 3600_000;

/** Whether this browser notifies, and its push subscription. */
export class Device {
  /** @type {Reach} */
  #reach = 'checking';
  #wasAsked = false;
  #isWaiting = false;
  #queue = Promise.resolve();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retryTimer;
  #client;
  #browser;
  #memory;

  /**
   * @param {import('./client.js').Client} client @param {Browser} browser
   * @param {import('./drawer.js').Drawer} memory which all tabs and users of the browser share
   */
  constructor(client, browser, memory) {
    this.#client = client;
    this.#browser = browser;
    this.#memory = memory;
  }

  /** @returns {DeviceState} */
  get state() {
    if (this.#browser.obstacle) return this.#browser.obstacle;
    const permission = this.#browser.permission();
    if (permission === 'denied') return 'blocked';
    if (permission === 'default') return this.#wasAsked ? 'unanswered' : 'unasked';
    return this.#memory.get('off') ? 'off' : this.#reach;
  }

  /** Whether an open page notifies. @returns {boolean} */
  get isOn() {
    return this.state === this.#reach;
  }

  /** Must be called in a click or tap, or the browser does not ask for permission. @returns {Promise<void>} */
  async turnOn() {
    if (this.#browser.obstacle) return;
    await this.#browser.requestPermission();
    this.#wasAsked = true;
    this.#setOff(false);
    return this.sync();
  }

  /** @returns {Promise<void>} */
  async turnOff() {
    this.#setOff(true);
    // A sync may be waiting for the connection. It is undone by the next one.
    await this.#unsubscribe().catch(console.warn);
    this.sync();
  }

  /** @param {boolean} isOff @returns {void} */
  #setOff(isOff) {
    this.#memory.set('off', isOff || undefined);
    this.#reach = 'checking';
    this.#client.changed();
  }

  /** Makes the browser's subscription and the chat's copy of it match what the user wants. @returns {Promise<void>} */
  sync() {
    if (this.#isWaiting) return this.#queue;
    this.#isWaiting = true;
    this.#queue = this.#queue.then(async () => {
      this.#isWaiting = false;
      clearTimeout(this.#retryTimer);
      try {
        this.#reach = await (this.isOn ? this.#subscribe() : this.#unsubscribe());
        if (this.state === 'subscribed') await this.#browser.setSubscriber({ user: this.#client.user, language: this.#browser.language });
      } catch (error) {
        const { reason } = /** @type {{reason?: string}} */ (error);
        console.warn('the push subscription failed', error);
        this.#reach = reason === 'bad_endpoint' ? reason : reason ? 'not_stored' : 'subscription_failed';
        if (this.#reach !== 'bad_endpoint') this.#retryTimer = setTimeout(() => this.sync(), RETRY);
      }
      this.#client.changed();
    });
    return this.#queue;
  }

  /** @returns {Promise<Reach>} */
  async #subscribe() {
    const { connection, user } = this.#client;
    const { language, page } = this.#browser;
    const registration = await this.#browser.registration();
    if (!registration) return 'no_worker';
    const { pushManager } = registration;
    if (!pushManager) return 'no_push_service';

    const saved = this.#memory.get('subscription');
    let subscription = await inTime(pushManager.getSubscription());
    const { key, subscribed } = await connection.ask('push', { endpoint: subscription?.endpoint });
    if (!key) return 'push_off';
    const session = subscribed ? saved?.session : await this.#browser.signOn();
    if (subscription) {
      const isSaved = saved?.endpoint === subscription.endpoint;
      // The servidor drops a subscription that the push service no longer knows, and the browser may not have noticed. One that only
      // belongs to an earlier session is still good.
      const wasDropped = isSaved && !subscribed && saved.session === session && Date.now() - saved.at < REMEMBERED;
      // The push service may still hold messages for the previous user.
      const isForeign = !!saved && saved.user !== user;
      if (wasDropped || isForeign || leadsNowhere(subscription) || !isMadeFor(subscription, key)) {
        await this.#unsubscribe();
        subscription = null;
      } else if (subscribed && isSaved && saved.language === language && saved.page === page) return 'subscribed';
    }
    subscription ??= await inTime(pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytesOf(key) }));
    if (leadsNowhere(subscription)) return 'no_push_service';
    const { endpoint, keys } = subscription.toJSON();
    await connection.ask('subscribe', { endpoint, p256dh: keys?.p256dh, auth: keys?.auth, language, page });
    this.#memory.set('subscription', { endpoint, user, language, page, session, at: Date.now() });
    return 'subscribed';
  }

  /** @returns {Promise<Reach>} */
  async #unsubscribe() {
    const { connection } = this.#client;
    await this.#browser.setSubscriber();
    const pushManager = (await this.#browser.registration())?.pushManager;
    const subscription = pushManager && await inTime(pushManager.getSubscription());
    // A browser ends the subscription by itself when the permission is taken back.
    const endpoint = subscription?.endpoint ?? this.#memory.get('subscription')?.endpoint;
    this.#memory.set('subscription', undefined);
    // If this fails, the servidor learns it from the push service.
    if (endpoint) connection.ask('unsubscribe', { endpoint }).catch(() => {});
    if (subscription) await inTime(subscription.unsubscribe());
    return 'checking';
  }
}

/** @param {string} text in base64url @returns {Uint8Array<ArrayBuffer>} */
const bytesOf = (text) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));

/** @param {PushSubscription} subscription @param {string} key @returns {boolean} */
const isMadeFor = ({ options }, key) => String(new Uint8Array(options.applicationServerKey ?? [])) === String(bytesOf(key));

/** Edge on Android subscribes at `permanently-removed.invalid`. @param {PushSubscription} subscription @returns {boolean} */
const leadsNowhere = ({ endpoint }) => new URL(endpoint).hostname.endsWith('.invalid');

/** @template T @param {Promise<T>} promise @returns {Promise<T>} */
function inTime(promise) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('the push service did not answer')), PATIENCE);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
