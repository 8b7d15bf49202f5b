/** A company's login: npm's `oidc-provider`, with a private certificate authority. As `localhost`, it is another site than the chat. */
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { require } from './people.mjs';

export const CLIENT = { client_id: 'papo', client_secret: 'a secret: with+signs' };

const FORM = `<!doctype html><title>Provider</title><form><input name="account">
  <button name="action" value="enter">Enter</button><button name="action" value="cancel">Cancel</button></form>`;

/**
 * Starts a provider.
 * @param {string[]} redirect_uris
 * @param {Record<string, {token?: object, userinfo?: object}>} accounts the claims of each subject, in the ID token and in userinfo
 */
export async function startProvider(redirect_uris, accounts) {
  // With --experimental-default-type, Node 20 fails to import some packages that Koa requires.
  require('koa');
  const { default: Provider } = await import(require.resolve('oidc-provider'));
  const folder = mkdtempSync(join(tmpdir(), 'papo-provider-'));
  const server = createServer(makeCertificate(folder)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `https://localhost:${server.address().port}`;
  let provider;
  const control = {
    issuer,
    folder,
    ca: join(folder, 'ca.pem'),
    isDown: false,
    /** Like a provider behind a VPN, which only the gateways reach. */
    isHiddenFromBrowsers: false,
    /** How many requests had `prompt=none`. */
    silentVisits: 0,
    /** Like Google, which lets in whomever it remembers. */
    ignoresPrompt: false,
    /** Like Authentik without a signing key. */
    hasNoKeys: false,
    /** Replaces the signing key, and forgets the old one. */
    rotate() {
      provider = new Provider(issuer, configuration(redirect_uris, accounts));
    },
    stop() {
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    },
  };
  control.rotate();
  server.on('request', (request, response) => {
    if (control.ignoresPrompt) request.url = request.url.replace('&prompt=login', '');
    if (request.url.includes('&prompt=none')) control.silentVisits += 1;
    if (control.isDown || (control.isHiddenFromBrowsers && request.headers['user-agent']?.startsWith('Mozilla'))) request.socket.destroy();
    else if (control.hasNoKeys && request.url === '/jwks') response.setHeader('content-type', 'application/json').end('{}');
    else if (request.url.startsWith('/interaction/')) interact(provider, request, response);
    else provider.callback()(request, response);
  });
  return control;
}

/** @param {string[]} redirect_uris @param {object} accounts */
function configuration(redirect_uris, accounts) {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  return {
    clients: [{ ...CLIENT, redirect_uris }],
    jwks: { keys: [{ ...key, kid: randomUUID() }] },
    cookies: { keys: ['of the provider'] },
    pkce: { required: () => true },
    claims: { profile: ['name', 'preferred_username', 'title', 'department'], email: ['email', 'email_verified', 'hd'], groups: ['groups'] },
    conformIdTokenClaims: false,
    // Its own pages load fonts from the internet.
    features: { devInteractions: { enabled: false } },
    renderError: (context, error) => (context.body = error),
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_, sub) => ({ accountId: sub, claims: (use) => ({ sub, ...accounts[sub][use === 'id_token' ? 'token' : 'userinfo'] }) }),
  };
}

/** Shows the login form, and takes its answer. */
async function interact(provider, request, response) {
  const { params } = await provider.interactionDetails(request, response);
  const { account: accountId, action } = Object.fromEntries(new URL(request.url, provider.issuer).searchParams);
  if (!action) return void response.setHeader('content-type', 'text/html').end(FORM);
  if (action === 'cancel') return provider.interactionFinished(request, response, { error: 'access_denied' });
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  return provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

/** Makes an authority, and its certificate for `localhost`. @param {string} folder @returns {{key: Buffer, cert: Buffer}} */
function makeCertificate(folder) {
  const make = (name, options) => {
    const line = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.pem ${options}`;
    execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'pipe' });
  };
  make('ca', '-days 2');
  make('localhost', '-CA ca.pem -CAkey ca.key -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE');
  return { key: readFileSync(join(folder, 'localhost.key')), cert: readFileSync(join(folder, 'localhost.pem')) };
}
