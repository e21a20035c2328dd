/** Loads the files of `--tls` again when they change. It polls, since certbot swaps links that a watcher would miss. */
import { X509Certificate } from 'node:crypto';
import { readKeyPair } from '../options.mjs';
import type { KeyPair } from './tls-port.ts';

export const renewalCheckMs = 10_000;

/** Returns the check, which reports each problem once. */
export function renewalOf(
  files: readonly [cert: string, key: string],
  first: KeyPair,
  { use, warn }: { readonly use: (pair: KeyPair) => void; readonly warn: (line: string) => void },
): () => void {
  let inUse = first;
  let reported: string | undefined;
  return () => {
    const read = readKeyPair(...files);
    const isSame = read.ok && read.value.cert === inUse.cert;
    const problem = read.ok ? whyOutOfDate(read.value, files[0]) : read.reason;
    if (!isSame && problem !== undefined && problem !== reported)
      warn(`${problem} The earlier certificate stays in use.`);
    reported = problem;
    if (!read.ok || isSame || problem !== undefined) return;
    inUse = read.value;
    use(inUse);
  };
}

function whyOutOfDate({ cert }: KeyPair, file: string): string | undefined {
  const { validFrom, validTo } = new X509Certificate(cert);
  if (Date.now() > Date.parse(validTo)) return `--tls: ${file} expired on ${validTo}.`;
  return Date.now() < Date.parse(validFrom) ? `--tls: ${file} is not valid before ${validFrom}.` : undefined;
}
