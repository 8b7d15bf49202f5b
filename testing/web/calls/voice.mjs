const RATE = 48_000;
const SECONDS = 4;

/**
 * A siren as a WAV file, for the fake microphone. Chromium's own beeps have pauses, which would hide gaps.
 * @returns {Buffer}
 */
export function siren() {
  const samples = Buffer.alloc(2 * RATE * SECONDS);
  for (let sample = 0; sample < RATE * SECONDS; sample++) {
    const angle = 2 * Math.PI * sample / RATE;
    // LiveKit announces a speaker only when their loudness changes.
    const loudness = 15_000 + 10_000 * Math.sin(angle / SECONDS);
    samples.writeInt16LE(Math.round(loudness * Math.sin(400 * angle + 30 * Math.sin(4 * angle))), 2 * sample);
  }
  const header = Buffer.alloc(44);
  header.write('RIFF', 0);
  header.writeUInt32LE(36 + samples.length, 4);
  header.write('WAVEfmt ', 8);
  header.writeUInt32LE(16, 16); // the length of the format
  header.writeUInt16LE(1, 20); // PCM
  header.writeUInt16LE(1, 22); // channels
  header.writeUInt32LE(RATE, 24);
  header.writeUInt32LE(2 * RATE, 28); // bytes a second
  header.writeUInt16LE(2, 32); // bytes a sample
  header.writeUInt16LE(16, 34); // bits a sample
  header.write('data', 36);
  header.writeUInt32LE(samples.length, 40);
  return Buffer.concat([header, samples]);
}
