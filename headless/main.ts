/** `peerloom-peer`: runs an always-on replica until it is stopped. */
import process from 'node:process';
import type { AlwaysOn } from './always-on.ts';
import { missingNative } from './natives.ts';
import { readOptions, usage, version, type PeerOptions } from './options.ts';
import { readVaultOptions, type VaultOptions } from './vault-options.ts';
import { errorMessage } from '../src/base/errors.ts';
import { onStopSignals } from '../src/space/process/stop-signals.ts';

const progressEveryMs = 3000;

const print = (line: string): void => {
  process.stdout.write(`${line}\n`);
};
const warn = (line: string): void => {
  process.stderr.write(`${line}\n`);
};
const fail = (line: string): void => {
  warn(line);
  process.exitCode = 1;
};

async function main(): Promise<void> {
  // The arguments may hold a link or a password, and every user of the computer can list them.
  process.title = 'peerloom-peer';
  const args = process.argv.slice(2);
  const read = (args.includes('--vault') ? readVaultOptions : readOptions)(args, process.env);
  if (read.ok === 'help') print(usage);
  else if (read.ok === 'version') print(version());
  else if (!read.ok) fail(read.reason);
  else await run(read.value);
}

async function run(options: PeerOptions | VaultOptions): Promise<void> {
  const missing = await missingNative();
  if (missing !== undefined) {
    fail(missing);
    return;
  }
  try {
    if ('bytesMax' in options) await (await import('./vault-command.ts')).runVault(options, { print, warn });
    else await (options.file === undefined ? serve(options) : withFile(options, options.file));
  } catch (error) {
    fail(errorMessage(error));
  }
}

// Code that needs native packages is loaded only once they are known to be there.

async function serve(options: PeerOptions): Promise<void> {
  const { runCopy } = await import('./run-copy.ts');
  const { serveVitals } = await import('./vitals.ts');
  const { endNodeWebRtc } = await import('../src/net/node-webrtc/node-platform.ts');
  const service = await runCopy(options, { print, warn }, () => process.exit(1));
  let vitals: Awaited<ReturnType<typeof serveVitals>> | undefined;
  const close = async (): Promise<void> => {
    await vitals?.close();
    await service.close().catch((error: unknown) => fail(errorMessage(error)));
    await endNodeWebRtc();
    if (service.peer.unstored > 0)
      fail(`${service.peer.unstored} batches could not be kept; others have them.`);
    process.exit();
  };
  let closing: Promise<void> | undefined;
  const stop = (): void => void (closing ??= close());
  onStopSignals(stop);
  const { vitalsPort } = options;
  if (vitalsPort === undefined) return;
  try {
    vitals = await serveVitals(service, vitalsPort);
    print(`Vitals: http://127.0.0.1:${vitals.port}/healthz and /metrics`);
  } catch (error) {
    fail(`No vitals on port ${vitalsPort}: ${errorMessage(error)}`);
  }
}

async function withFile(options: PeerOptions, { to, path }: NonNullable<PeerOptions['file']>): Promise<void> {
  const { AlwaysOn } = await import('./always-on.ts');
  const { openFailure } = await import('./run-copy.ts');
  const { endNodeWebRtc } = await import('../src/net/node-webrtc/node-platform.ts');
  const peer = await AlwaysOn.open({ ...options, offline: true }).catch((error: unknown) => {
    throw new Error(openFailure(error, options.dataDir), { cause: error });
  });
  await (to === 'export' ? exported(peer, path) : imported(peer, path)).catch((error: unknown) => {
    fail(`${path}: ${errorMessage(error)}`);
  });
  await peer.close().finally(endNodeWebRtc);
}
/** Says how far a long task is, every few seconds. */
function progressPrinter(): (stage: string, share: number) => void {
  let printedMs = performance.now();
  return (stage, share) => {
    if (performance.now() - printedMs < progressEveryMs) return;
    printedMs = performance.now();
    print(`${stage}: ${String(Math.floor(100 * share))}%`);
  };
}
async function exported({ runtime }: AlwaysOn, path: string): Promise<void> {
  const { exportTo } = await import('./backup.ts');
  const count = await exportTo(path, runtime, {
    lacks: names =>
      fail(`The backup will lack these attached files, which this copy does not have:\n${names.join('\n')}`),
    lacksStore: () =>
      print(
        'The backup will lack the store, if the space has one: this copy has never received it. ' +
          'To include it, open this folder with store: true, or serve it with this command, until it has met the deciding device.',
      ),
    progress: progressPrinter(),
  });
  print(`Wrote ${count} changes to ${path}.`);
}
async function imported({ runtime }: AlwaysOn, path: string): Promise<void> {
  const { importFrom } = await import('./backup.ts');
  const progress = progressPrinter();
  const imported = await importFrom(path, runtime, share => progress('reading', share));
  const { added = 0, failed = [] } = imported.files ?? {};
  print(`Added ${imported.added} changes from ${path}.`);
  if (added > 0) print(`Added ${added} attached ${added === 1 ? 'file' : 'files'}.`);
  if (imported.hasStore)
    print('Its store and bookings are kept for a takeover, in case the others are lost.');
  if (failed.length > 0)
    fail(`These attached files are damaged in it, or do not fit here:\n${failed.join('\n')}`);
  if (!imported.ok) fail(`Not all of it could be taken: ${imported.reason}.`);
}

await main();
