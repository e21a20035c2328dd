/**
 * `peerloom-peer --vault`: runs a vault until it is stopped, and logs how much it stores and how fresh that
 * is.
 */
import process from 'node:process';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import type { Listing } from '../src/services/vault/messages.ts';
import { bytesIn } from '../src/services/vault/plan.ts';
import type { Log } from './run-copy.ts';
import type { VaultOptions } from './vault-options.ts';
import { Vault, VaultRefused, type VaultEvent } from './vault.ts';
import { protocolVersion } from '../src/base/protocol-version.ts';
import { gauge, serveReports, type Reports } from './vitals.ts';
import { errorMessage } from '../src/base/errors.ts';
import { onStopSignals } from '../src/space/process/stop-signals.ts';

/** It reports that no server answers if two polls in a row find none: one that restarts is back sooner. */
const pollEveryMs = 15_000;

/** Rejects with a readable message. */
export async function runVault(options: VaultOptions, { print: say, warn }: Log): Promise<void> {
  const { dataDir, vitalsPort } = options;
  const report = (): void => {
    say(holdingSentence(vault));
    if (damagedIn(vault.listing) > 0)
      warn('A file on this disk is damaged. The device that set up the vault replaces it at its next visit.');
  };
  const onEvent = (event: VaultEvent): void => {
    if (event.type === 'refused')
      warn(`It can’t take more: ${troubleOf(event, options)}. What it has stays.`);
    else if (event.type === 'changed') report();
    else if (event.type === 'other-version')
      warn(
        event.peer.version > protocolVersion
          ? 'A device uses a newer version of Peerloom. Update this vault: until then, it takes no backups from there.'
          : `The device ${event.peer.deviceId.slice(0, 8)} has an older version of Peerloom, and can use this vault again once it is updated.`,
      );
    else
      say(
        `The vault has a new key. The old keep link no longer works; the new one is in ${dataDir}/vault.json.`,
      );
  };
  const vault = await Vault.open(options, onEvent).catch((error: unknown) => {
    if (error instanceof VaultRefused) throw error;
    throw new Error(`Could not open ${dataDir}: ${errorMessage(error)}`, { cause: error });
  });
  say(`Peerloom's vault is running. It keeps files that it can’t read in ${dataDir}.`);
  if (vault.ignoresLink)
    warn(
      `A link counts the first time only: ${dataDir} goes on with its own. For another vault, use another folder.`,
    );
  report();

  let pollsUnreached = 0;
  setInterval(() => {
    if (vault.signaling === 'connected' && pollsUnreached >= 2) say('The server answers again.');
    pollsUnreached = vault.signaling === 'connected' ? 0 : pollsUnreached + 1;
    if (pollsUnreached === 2)
      warn(
        `The server at ${vault.signalingUrls.join(' or ')} doesn’t answer, so nobody finds this vault. Trying again.`,
      );
  }, pollEveryMs);
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    await vault.close();
    await endNodeWebRtc();
    process.exit();
  };
  const stop = (): void => void (closing ??= close());
  onStopSignals(stop);
  if (vitalsPort === undefined) return;
  const { port } = await serveReports(reportsOf(vault, options), vitalsPort).catch((error: unknown) => {
    throw new Error(`No vitals on port ${String(vitalsPort)}: ${errorMessage(error)}`, { cause: error });
  });
  say(`Vitals: http://127.0.0.1:${String(port)}/healthz and /metrics`);
}

function holdingSentence({ listing: { files, bytesMax }, segments }: Vault): string {
  const newest = files.at(-1);
  if (newest === undefined) return 'It is empty, and waits for the device that set it up.';
  const count = files.length === 1 ? '1 file' : `${String(files.length)} files`;
  const when = new Date(Date.now() - newest.ageMs).toISOString().slice(0, 16).replace('T', ' ');
  return `It keeps ${count}, ${sizeOf(bytesIn(files) + bytesIn(segments))} of at most ${sizeOf(bytesMax)}. The newest came ${when} UTC.`;
}

function sizeOf(bytes: number): string {
  const power = Math.min(4, Math.max(0, Math.floor(Math.log10(bytes) / 3)));
  return `${String(Number((bytes / 1000 ** power).toPrecision(3)))} ${['bytes', 'kB', 'MB', 'GB', 'TB'][power] ?? ''}`;
}

const damagedIn = ({ files }: Listing): number => files.filter(({ isDamaged }) => isDamaged).length;

function troubleOf({ reason, detail }: NonNullable<Vault['trouble']>, { bytesMax }: VaultOptions): string {
  if (reason === 'quota') return `that would be more than ${sizeOf(bytesMax)}, which --vault-max can raise`;
  return reason === 'disk-full' ? 'the disk is full' : `the disk failed (${detail})`;
}

/** It is unhealthy if it refuses files or has a damaged one, but not if no file arrives. */
function reportsOf(vault: Vault, options: VaultOptions): Reports {
  const health = () => {
    const { listing, trouble, signaling } = vault;
    const { files, bytesMax } = listing;
    const reasons = [
      ...(trouble === undefined ? [] : [`it can’t take more: ${troubleOf(trouble, options)}`]),
      ...(damagedIn(listing) > 0 ? ['a file is damaged'] : []),
    ];
    const ageMs = files.at(-1)?.ageMs;
    return {
      ok: reasons.length === 0,
      ...(reasons.length === 0 ? {} : { reason: reasons.join('; ') }),
      ...{ signaling, files: files.length, bytes: bytesIn(files) + bytesIn(vault.segments), bytesMax },
      ageSeconds: ageMs === undefined ? null : Math.floor(ageMs / 1000),
    };
  };
  const metrics = (): string => {
    const { ok, signaling, files, bytes, bytesMax, ageSeconds } = health();
    return [
      ...gauge('well', '1 while files are taken, and none is damaged.', Number(ok)),
      ...gauge('signaling', '1 while a signaling server is reached.', Number(signaling === 'connected')),
      ...gauge('vault_files', 'Files on the disk.', files),
      ...gauge('vault_bytes', 'Their size, with that of attached files.', bytes),
      ...gauge('vault_bytes_max', 'The limit of their size.', bytesMax),
      ...gauge('vault_age_seconds', 'Since the newest came; NaN without one.', ageSeconds ?? NaN),
      '',
    ].join('\n');
  };
  return { health, metrics };
}
