/**
 * SHA-256 (FIPS 180-4) for the ids of a pack's batches, which is the largest cost of joining an old space.
 * It takes a third of the time of @noble/hashes in Chromium, where a 32-bit word in a field or an argument
 * is allocated. It does not wipe its state, so it must never hash a secret.
 */
const primes: number[] = [];
for (let n = 2; primes.length < 64; n++) if (primes.every(prime => n % prime !== 0)) primes.push(n);
const fractionOf = (root: number): number => (root % 1) * 2 ** 32;
const constants = Int32Array.from(primes, prime => fractionOf(Math.cbrt(prime)));
const initialState = Int32Array.from(primes.slice(0, 8), prime => fractionOf(Math.sqrt(prime)));

const state = new Int32Array(8);
const words = new Int32Array(64);

/** Hashes the first `length` bytes into `digest`. */
export function sha256(
  bytes: Uint8Array,
  length = bytes.length,
  digest: Uint8Array = new Uint8Array(32),
): Uint8Array {
  for (let n = 0; n < 8; n++) state[n] = initialState[n] as number;
  let count = 0;
  let at = 0;
  for (; at + 4 <= length; at += 4) {
    words[count] =
      ((bytes[at] as number) << 24) |
      ((bytes[at + 1] as number) << 16) |
      ((bytes[at + 2] as number) << 8) |
      (bytes[at + 3] as number);
    count = (count + 1) & 15;
    if (count === 0) compress();
  }
  // The padding: a one bit, zeros, and the length in bits.
  let last = 0x80 << (24 - 8 * (length & 3));
  for (; at < length; at++) last |= (bytes[at] as number) << (24 - 8 * (at & 3));
  words[count++] = last;
  for (let n = count; n < 16; n++) words[n] = 0;
  if (count > 14) {
    compress();
    for (let n = 0; n < 14; n++) words[n] = 0;
  }
  words[14] = length >>> 29;
  words[15] = length << 3;
  compress();
  for (let n = 0; n < 32; n++) digest[n] = (state[n >> 2] as number) >> (24 - 8 * (n & 3));
  return digest;
}

/** Adds the block in the first sixteen `words` to `state` (section 6.2.2). */
function compress(): void {
  for (let n = 16; n < 64; n++) {
    const x = words[n - 15] as number;
    const y = words[n - 2] as number;
    const sigma0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const sigma1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    words[n] = ((words[n - 16] as number) + (words[n - 7] as number) + sigma0 + sigma1) | 0;
  }
  let a = state[0] as number;
  let b = state[1] as number;
  let c = state[2] as number;
  let d = state[3] as number;
  let e = state[4] as number;
  let f = state[5] as number;
  let g = state[6] as number;
  let h = state[7] as number;
  for (let n = 0; n < 64; n++) {
    const sum0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const sum1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const t1 = (h + sum1 + (g ^ (e & (f ^ g))) + (constants[n] as number) + (words[n] as number)) | 0;
    const t2 = (sum0 + ((a & b) | (c & (a | b)))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + t2) | 0;
  }
  state[0] = (state[0] as number) + a;
  state[1] = (state[1] as number) + b;
  state[2] = (state[2] as number) + c;
  state[3] = (state[3] as number) + d;
  state[4] = (state[4] as number) + e;
  state[5] = (state[5] as number) + f;
  state[6] = (state[6] as number) + g;
  state[7] = (state[7] as number) + h;
}
