/** For tests: what a vault must not know, and a search for it in bytes, folders and a process's memory. */
import { createHash, randomBytes } from 'node:crypto';
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

export type Secret = 'word' | 'space id' | 'batch id' | 'replica id';

export interface Known {
  readonly words: readonly string[];
  readonly spaceId: string;
  readonly replicaIds: readonly string[];
  /** Signed, as they travel. */
  readonly batches: readonly Uint8Array[];
}

/** Twelve letters each, which occur nowhere by chance. */
export const randomWords = (count: number): string[] =>
  Array.from({ length: count }, () => String.fromCharCode(...randomBytes(12).map(byte => 97 + (byte % 26))));

const signatureBytes = 64;
const batchIdOf = (batch: Uint8Array): string =>
  createHash('sha256').update(batch.subarray(0, -signatureBytes)).digest('hex');

const textForms = (text: string): Buffer[] => [Buffer.from(text), Buffer.from(text, 'utf16le')];

/** Its first twelve bytes: as they are, in hex, and in base64url wherever they occur in a longer text. */
function idForms(hex: string): Buffer[] {
  const bytes = Buffer.from(hex, 'hex');
  const base64 = [0, 1, 2].map(from => bytes.subarray(from, from + 12).toString('base64url'));
  return [bytes.subarray(0, 12), ...[hex.slice(0, 24), ...base64].flatMap(textForms)];
}

export class Search {
  /** By their first four bytes. */
  readonly #patterns = new Map<
    number,
    { readonly secret: Secret; readonly text: string; readonly bytes: Buffer }[]
  >();
  /** By their first three, to skip most positions quickly. */
  readonly #begins = new Uint8Array(2 ** 24);

  constructor({ words, spaceId, replicaIds, batches }: Known) {
    const add = (secret: Secret, texts: readonly string[], formsOf: (text: string) => Buffer[]): void => {
      for (const text of texts)
        for (const bytes of formsOf(text)) {
          const head = bytes.readUInt32BE(0);
          this.#begins[head >>> 8] = 1;
          this.#patterns.set(head, [...(this.#patterns.get(head) ?? []), { secret, text, bytes }]);
        }
    };
    add('word', words, textForms);
    add('space id', [spaceId], idForms);
    add('replica id', replicaIds, idForms);
    add('batch id', batches.map(batchIdOf), idForms);
  }

  /** How many different secrets of each kind are in there. */
  in(haystacks: Iterable<Buffer>): Partial<Record<Secret, number>> {
    const found = new Map<string, Secret>();
    for (const haystack of haystacks) {
      let head = 0;
      for (let at = 0; at < haystack.length; at++) {
        head = ((head << 8) | (haystack[at] as number)) >>> 0;
        if (this.#begins[head >>> 8] === 0 || at < 3) continue;
        for (const { secret, text, bytes } of this.#patterns.get(head) ?? [])
          if (haystack.subarray(at - 3, at - 3 + bytes.length).equals(bytes)) found.set(text, secret);
      }
    }
    const counts: Partial<Record<Secret, number>> = {};
    for (const secret of found.values()) counts[secret] = (counts[secret] ?? 0) + 1;
    return counts;
  }
}

/** The name and the content of everything in a folder. */
export function* diskOf(folder: string): Iterable<Buffer> {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    yield Buffer.from(name);
    if (statSync(join(folder, name)).isFile()) yield readFileSync(join(folder, name));
  }
}

/** All that a process can write to and has touched. Throws unless Linux lets us read it. */
export function* memoryOf(pid: number): Iterable<Buffer> {
  const [stepBytes, overlapBytes] = [2 ** 24, 64];
  const memory = openSync(`/proc/${String(pid)}/mem`, 'r');
  // A running process unmaps regions while they are read.
  process.kill(pid, 'SIGSTOP');
  try {
    const regions = readFileSync(`/proc/${String(pid)}/smaps`, 'utf8');
    for (const [, from = '', to = '', residentKb] of regions.matchAll(/^(\w+)-(\w+) rw[^]*?^Rss: +(\d+)/gm)) {
      if (residentKb === '0') continue;
      for (let at = BigInt(`0x${from}`); at < BigInt(`0x${to}`); at += BigInt(stepBytes)) {
        const buffer = Buffer.alloc(Math.min(stepBytes + overlapBytes, Number(BigInt(`0x${to}`) - at)));
        yield buffer.subarray(0, readSync(memory, buffer, 0, buffer.length, at));
      }
    }
  } finally {
    process.kill(pid, 'SIGCONT');
    closeSync(memory);
  }
}
