/** `--lan`: the certificate with which phones on the same network can try the app. */
import { X509Certificate } from 'node:crypto';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { unlessDiskFull } from '../limits/full-disk.ts';
import { readKeyPair } from '../options.mjs';
import type { KeyPair } from '../http/tls-port.ts';

const dayMs = 24 * 3_600_000;
/** Apple's devices refuse certificates that last more than 825 days. */
const validDays = 800;
const renewedDaysAhead = 30;

/** One for each address, so that a laptop which returns to a network has the one that its phones have accepted. */
export async function lanCertificate(folder: string, address: string): Promise<KeyPair> {
  const file = join(folder, `${address.replaceAll(':', '-')}.pem`);
  const stored = readKeyPair(file, file);
  if (
    stored.ok &&
    Date.parse(new X509Certificate(stored.value.cert).validTo) > Date.now() + renewedDaysAhead * dayMs
  )
    return stored.value;
  const { generate } = await import('selfsigned');
  const made = await generate([{ name: 'commonName', value: 'Peerloom' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    // A phone's clock may be behind.
    notBeforeDate: new Date(Date.now() - dayMs),
    notAfterDate: new Date(Date.now() + validDays * dayMs),
    extensions: [
      { name: 'basicConstraints', cA: false },
      { name: 'extKeyUsage', serverAuth: true },
      {
        name: 'subjectAltName',
        altNames: [isIP(address) ? { type: 7, ip: address } : { type: 2, value: address }],
      },
    ],
  });
  const store = async (): Promise<void> => {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await writeFile(`${file}.new`, `${made.cert}\n${made.private}`, { mode: 0o600 });
    await rename(`${file}.new`, file);
  };
  // On a full disk it lasts until the next start.
  await store().catch(unlessDiskFull);
  return { cert: made.cert, key: made.private };
}
