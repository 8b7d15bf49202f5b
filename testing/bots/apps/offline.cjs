// Replaces name lookup and connecting beneath the preloaded file, so that not even a faulty one lets a test leave this machine.

const dns = require('node:dns');
const { Socket } = require('node:net');

const { connect } = Socket.prototype;

dns.lookup = (host) => {
  throw new Error(`unguarded lookup of ${host}`);
};

Socket.prototype.connect = function (...parameters) {
  const [{ host }] = parameters.flat();
  if (host !== '127.0.0.1') {
    throw new Error(`unguarded connection to ${host}`);
  }
  return connect.apply(this, parameters);
};
