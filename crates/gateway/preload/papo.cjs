// Points every Slack client of a Node program at Papo, and refuses connections to Slack.
//
// usage: NODE_OPTIONS='--require /path/to/papo.cjs' SLACK_API_URL=https://chat.example.org/api/ PAPO_BOT_TOKEN=xoxb-papo_... node app.js
//
// A start script may replace NODE_OPTIONS. So this file sets SLACK_BOT_TOKEN and SLACK_APP_TOKEN, and an app that runs without it has no token.
//
// It covers every copy of @slack/web-api. An address in the app's own `fetch`, or in a client that a bundler has copied, is only refused:
// change it there. The file prevents accidents, and is no sandbox: it does not see native libraries, or programs such as curl.

'use strict';

const http = require('http');
const https = require('https');
const Module = require('module');
const net = require('net');
const tls = require('tls');

const API = (process.env.SLACK_API_URL ?? '').replace(/\/*$/, '/');
const SLACK = /(^|\.)slack(-gov)?\.com\.?(:\d+)?$/i;

/**
 * @param {string} text An HTTP address, or anything else.
 * @returns {string | undefined} The host, if it is such an address.
 */
function hostOf(text) {
  return /^https?:\/\/(?:[^/?#]*@)?([^/?#]+)/i.exec(text)?.[1];
}

/**
 * Makes a function fail if its arguments name one of Slack's hosts. Behind a proxy, only `servername` or `path` does.
 * @param {Record<string, any>} owner
 * @param {string} name
 */
function guard(owner, name) {
  owner[name] = new Proxy(owner[name], {
    apply(original, self, parameters) {
      const places = parameters.flat().flatMap((value) => [value, value?.host, value?.hostname, value?.servername, value?.path]);
      const hosts = places.filter((place) => typeof place === 'string').map((place) => hostOf(place) ?? place);
      const refused = hosts.find((host) => !host.includes('/') && SLACK.test(host));
      if (refused) {
        throw new Error(`Papo has refused a connection to ${refused}. / O Papo recusou uma conexão com ${refused}.`);
      }
      return Reflect.apply(original, self, parameters);
    },
  });
}

/** Slack's packages are CommonJS, so each copy of them passes through `load`, also if the app uses `import`. */
function redirectClients() {
  const { load } = Module.prototype;
  Module.prototype.load = function (filename, ...rest) {
    load.call(this, filename, ...rest);
    if (filename.endsWith('WebClient.js') && this.exports.WebClient?.prototype?.apiCall) {
      this.exports.WebClient = new Proxy(this.exports.WebClient, {
        construct: (original, [token, options], target) => Reflect.construct(original, [token, { ...options, slackApiUrl: API }], target),
      });
    }
  };
}

if (!hostOf(API) || SLACK.test(hostOf(API))) {
  console.error(
    `${__filename}: Set SLACK_API_URL to Papo's address, such as https://chat.example.org/api/. A .env file is read too late. /`,
    'Defina SLACK_API_URL com o endereço do Papo. Um arquivo .env é lido tarde demais.',
  );
  process.exit(78);
}

guard(net.Socket.prototype, 'connect');
guard(tls, 'connect');
for (const protocol of [http, https]) {
  guard(protocol, 'request');
  guard(protocol, 'get');
}
Module.syncBuiltinESMExports();
redirectClients();

const botToken = process.env.PAPO_BOT_TOKEN?.replace(/^(xoxb|xapp)-/, '');
if (botToken) {
  process.env.SLACK_BOT_TOKEN = `xoxb-${botToken}`;
  process.env.SLACK_APP_TOKEN = `xapp-${botToken}`;
}
