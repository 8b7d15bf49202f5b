/** @typedef {{packets: number, energy: number, samples: number, concealed: number, frames: number}} Received */

/** Runs in a page before its own scripts, and leaves `window.probe`, by which a story sees what the browser captures and receives. */
export function installProbe() {
  if (!navigator.mediaDevices) return;
  /** @type {RTCPeerConnection[]} */
  const peers = [];
  /** @type {MediaStreamTrack[]} */
  const captured = [];
  /** @type {string[]} */
  const sockets = [];
  /** The STUN and TURN servers that the page has named, and what its security policy has blocked. @type {string[]} */
  const outsiders = [];
  let isStubborn = false;

  /** @param {RTCConfiguration} [configuration] */
  const noteServers = (configuration) => outsiders.push(...(configuration?.iceServers ?? []).flatMap(({ urls }) => urls));
  addEventListener('securitypolicyviolation', ({ blockedURI }) => outsiders.push(blockedURI));

  // A subclass would hide the methods from the library, which patches the prototype.
  window.RTCPeerConnection = new Proxy(RTCPeerConnection, {
    construct(Peer, [configuration]) {
      const peer = new Peer(configuration);
      noteServers(configuration);
      peer.setConfiguration = (changed) => {
        noteServers(changed);
        Peer.prototype.setConfiguration.call(peer, changed);
      };
      peers.push(peer);
      return peer;
    },
  });

  window.WebSocket = new Proxy(WebSocket, {
    construct(Socket, parameters) {
      const socket = new Socket(...parameters);
      sockets.push(socket.url);
      for (const type of ['open', 'message', 'error', 'close']) {
        socket.addEventListener(type, (event) => isStubborn && event.stopImmediatePropagation());
      }
      return socket;
    },
  });

  // Large pictures and filtered sound would starve a small machine, and a starved browser has gaps of its own.
  const TINY = { width: 160, height: 120, frameRate: 5 };
  const UNFILTERED = { echoCancellation: false, noiseSuppression: false, autoGainControl: false };
  for (const name of ['getUserMedia', 'getDisplayMedia']) {
    const capture = navigator.mediaDevices[name].bind(navigator.mediaDevices);
    navigator.mediaDevices[name] = async ({ audio, video }) => {
      const stream = await capture({
        audio: name === 'getUserMedia' && audio && { ...audio, ...UNFILTERED },
        video: video && { ...video, ...TINY },
      });
      captured.push(...stream.getTracks());
      return stream;
    };
  }

  const receivers = () => peers.filter(({ signalingState }) => signalingState !== 'closed').flatMap((peer) => peer.getReceivers());

  /** @param {RTCRtpReceiver[]} chosen @returns {Promise<Received>} */
  async function sum(chosen) {
    const total = { packets: 0, energy: 0, samples: 0, concealed: 0, frames: 0 };
    for (const receiver of chosen) {
      for (const report of (await receiver.getStats()).values()) {
        if (report.type !== 'inbound-rtp') continue;
        total.packets += report.packetsReceived ?? 0;
        total.energy += report.totalAudioEnergy ?? 0;
        total.samples += report.totalSamplesReceived ?? 0;
        total.concealed += report.concealedSamples ?? 0;
        total.frames += report.framesDecoded ?? 0;
      }
    }
    return total;
  }

  window.probe = {
    sockets,
    outsiders,
    countConnections: () => peers.length,
    capturing: () => captured.filter(({ readyState }) => readyState === 'live'),
    received: () => sum(receivers()),

    /** What has arrived for these media elements, if they are playing. @param {string} selector */
    played(selector) {
      const playing = [...document.querySelectorAll(selector)].filter(({ paused }) => !paused);
      const tracks = playing.flatMap(({ srcObject }) => srcObject?.getTracks() ?? []);
      return sum(receivers().filter(({ track }) => tracks.includes(track)));
    },

    /** From now on the page hears no news and hangs up nothing, so only the servers can stop its media. */
    turnStubborn() {
      isStubborn = true;
      window.fetch = () => new Promise(() => {});
      WebSocket.prototype.send = () => {};
      WebSocket.prototype.close = () => {};
      RTCPeerConnection.prototype.close = () => {};
    },
  };
}
