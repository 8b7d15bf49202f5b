/** @type {typeof import('./pt-BR.js').default} */
export default {
  name: 'Voice message',
  record: 'Record a voice message',
  asking: 'Waiting for the microphone…',
  recording: 'Recording',
  stop: 'Stop',
  discard: 'Discard the recording',
  unsent: 'Not sent yet',
  kept: 'The recording has stopped. It waits in the draft where you began it.',
  cut: 'The recording has reached its limit, and has stopped. What you said until then is kept.',
  empty: 'Nothing was recorded. Press the microphone once, speak, and then press Stop.',
  insecure: 'Browsers allow the microphone only over HTTPS, which this address lacks. Ask the chat’s operator for it, or attach a recording from another app.',
  failed: 'The microphone could not be started. Close other apps that use it, and try again.',
  problems: {
    NotAllowedError: 'The microphone is blocked. Allow it for this site in the settings of your browser or device, and try again.',
    NotFoundError: 'No microphone was found. Connect one, and try again.',
    NotSupportedError: 'This browser cannot record sound. Attach a recording from another app instead.',
  },
};
