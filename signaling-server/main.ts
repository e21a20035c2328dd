/**
 * The server's command line: `peerloom`. In a clone it is `npm start`, which comes here after
 * installing and building what is missing. The options are in options.mjs.
 */
import { dirname, join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { isDiskFull } from './limits/full-disk.ts';
import { lanCheckMs, lanCheckOf } from './lan/lan-changes.ts';
import { listenFailure, readOptions, shownLocation, usage, version, type ServerOptions } from './options.mjs';
import { createSignalingServer, type SignalingServer, type SignalingServerOptions } from './server.ts';
import { writeStaticFolder } from './http/static-folder.ts';
import { errorMessage } from '../src/base/errors.ts';
import { greeting, isEverywhere, lanAddresses, lanLines, type Lan } from './greeting.ts';
import { isLoopback } from './limits/addresses.ts';
import { lanCertificate } from './lan/lan.ts';
import { renewalCheckMs, renewalOf } from './http/renewal.ts';
import type { KeyPair } from './http/tls-port.ts';
import { onStopSignals } from '../src/space/process/stop-signals.ts';

/**
 * Under load V8 lets the space for young objects grow to 48 MB, and keeps it: that is more than
 * 5,000 sockets take. A relay's objects die at once, so the space it begins with is enough. (Only a
 * new process can be given a maximum size.)
 */
setFlagsFromString('--semi-space-growth-factor=1');

const distDir = join(dirname(dirname(fileURLToPath(import.meta.url))), 'dist');

const keepAgainMs = 10_000;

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
  process.title = 'peerloom';
  const read = readOptions(process.argv.slice(2), process.env);
  if (!read.ok) {
    fail(read.reason);
    return;
  }
  if (read.value.help) {
    print(usage);
    return;
  }
  if (read.value.version) {
    print(version());
    return;
  }
  if (read.value.staticDir !== undefined) {
    await writeApp(read.value.staticDir, read.value);
    return;
  }
  for (const link of read.value.keep) {
    const space = (await import('../headless/options.ts')).readLink(link);
    if (space.ok) continue;
    fail(`--keep: ${space.reason}`);
    return;
  }
  const { port, host, tls, origins, trustedHops, withoutStun, stun, turn, also, limits } = read.value;
  let server: SignalingServer;
  let lan: Lan | undefined;
  try {
    lan = read.value.lan && (await lanOf(read.value));
    server = await createSignalingServer({
      distDir,
      port,
      origins,
      trustedHops,
      withoutStun,
      withoutYWebrtc: read.value.withoutYWebrtc === true,
      withoutRelay: read.value.withoutRelay,
      ice: { stun, turn },
      also,
      links: read.value.links ?? {},
      oldAssetsDir: read.value.oldAssetsDir,
      warn,
      limits,
      ...(await clusterOf(read.value)),
      ...mailboxesOf(read.value),
      ...pushOf(read.value),
      // With --lan, the host is the address for phones, and localhost is served too.
      ...(host && (!lan || isLoopback(host)) ? { host } : {}),
      ...(tls ? { tls } : {}),
      ...(lan && { tls: lan.tls, lanAddress: lan.address }),
    });
  } catch (error) {
    fail(error instanceof OptionUnusable ? error.message : listenFailure(error, read.value));
    return;
  }
  print(await greeting(server, read.value, lan));
  followRenewals(server, read.value);
  if (lan) followLan(server, read.value, lan);
  const stopping = new AbortController();
  const keeping = keepSpaces(server, read.value, stopping.signal);
  const close = async (): Promise<void> => {
    print('Stopping. Browsers will reconnect when the server is back.');
    stopping.abort();
    const household = await keeping;
    await household?.close();
    await server.close();
    process.exit();
  };
  let closing: Promise<void> | undefined;
  const stop = (): void => void (closing ??= close());
  onStopSignals(stop);
  await keeping;
  // A copy was asked for: whatever looks after this process must learn that there is none.
  if (process.exitCode === 1) stop();
}

/** What `--nats` asks for. Most servers are one process, and load none of this code. */
async function clusterOf({ nats }: ServerOptions): Promise<Pick<SignalingServerOptions, 'createCluster'>> {
  if (nats === undefined) return {};
  const { natsCluster } = await import('./nats/cluster.ts');
  return { createCluster: parts => natsCluster(nats, parts, print) };
}

class OptionUnusable extends Error {
  override readonly name = 'OptionUnusable';
}

/** What `--mailboxes` asks for. Most servers host none, and load none of this code. */
function mailboxesOf({
  mailboxLocation,
  areMailboxesLocal,
}: ServerOptions): Pick<SignalingServerOptions, 'openMailboxes'> {
  if (mailboxLocation === undefined) return {};
  return {
    openMailboxes: async parts => {
      if (areMailboxesLocal) {
        const { openLocalMailboxes } = await import('./mailboxes/local.ts');
        return openLocalMailboxes(mailboxLocation, parts);
      }
      const { Mailboxes } = await import('./mailboxes/mailboxes.ts');
      return Mailboxes.open(mailboxLocation, parts).catch((cause: unknown) => {
        const message = `--mailboxes: can’t keep mailboxes in ${shownLocation(mailboxLocation)}: ${errorMessage(cause)}`;
        throw new OptionUnusable(message, { cause });
      });
    },
  };
}

/** What `--push` asks for. */
function pushOf({
  mailboxLocation,
  pushContact: contact,
}: ServerOptions): Pick<SignalingServerOptions, 'openPush'> {
  if (mailboxLocation === undefined || contact === undefined) return {};
  return {
    openPush: async parts => {
      const { Ringer } = await import('./push/ringer.ts');
      return Ringer.open({ ...parts, contact }).catch((cause: unknown) => {
        throw new OptionUnusable(
          `--push: can’t use push-keys.json in ${shownLocation(mailboxLocation)}. If it is damaged, delete it.`,
          { cause },
        );
      });
    },
  };
}

/** What `--static` asks for. */
async function writeApp(folder: string, { also, links }: ServerOptions): Promise<void> {
  try {
    await writeStaticFolder(distDir, folder, also, links);
  } catch (error) {
    fail(errorMessage(error));
    return;
  }
  print(`The app is in ${folder}. Copy it to any host of plain files, under any path.`);
  print(`Start ${also.join(' and ')} with --origin for that host.`);
  if (also.some(address => address.startsWith('ws:')))
    print('A page over https can use only wss: addresses.');
}

/** What `--keep` asks for. Most servers keep nothing, and load none of this code. */
async function keepSpaces(
  server: SignalingServer,
  { keep: links, dataDir, filesMax }: ServerOptions,
  signal: AbortSignal,
) {
  if (links.length === 0) return undefined;
  try {
    const { missingNative } = await import('../headless/natives.ts');
    const missing = await missingNative();
    if (missing !== undefined) throw new Error(missing);
    const { Household } = await import('../headless/household.ts');
    for (let tries = 0; ; tries++) {
      try {
        return await Household.open({ links, dataDir, filesMax, server, log: { print, warn } });
      } catch (error) {
        if (!isDiskFull(error)) throw error;
        if (tries === 0) warn(`--keep: the disk of ${dataDir} is full. The copy starts once there is room.`);
      }
      await wait(keepAgainMs, undefined, { signal });
    }
  } catch (error) {
    if (!signal.aborted) fail(errorMessage(error));
    return undefined;
  }
}

/** What `--lan` asks for. */
async function lanOf({ host, tls, dataDir }: ServerOptions): Promise<Lan> {
  const address = isEverywhere(host) ? lanAddresses()[0] : host;
  if (address === undefined)
    throw new OptionUnusable('--lan: this computer is in no network. Connect it to the phones’ Wi-Fi.');
  const folder = join(dataDir, 'certificates');
  const pair =
    tls ??
    (await lanCertificate(folder, address).catch((cause: unknown) => {
      throw new OptionUnusable(
        `--lan: can’t keep a certificate in ${folder}: ${errorMessage(cause)}. --data DIR names another folder.`,
        { cause },
      );
    }));
  return { address, tls: pair };
}

function followLan(server: SignalingServer, options: ServerOptions, first: Lan): void {
  const use = async (address: string | undefined): Promise<void> => {
    server.useLanAddress(address);
    if (address === undefined) return;
    const lan = await lanOf({ ...options, host: address });
    if (options.tls === undefined) server.useCertificate(lan.tls);
    print(['The address for phones has changed.', '', ...(await lanLines(server, lan))].join('\n'));
  };
  const check = lanCheckOf(first.address, {
    addresses: lanAddresses,
    isChosen: !isEverywhere(options.host),
    use,
    warn,
  });
  setInterval(() => void check(), lanCheckMs).unref();
}

function followRenewals(server: SignalingServer, { tls, tlsFiles }: ServerOptions): void {
  if (tls === undefined || tlsFiles === undefined) return;
  const use = (pair: KeyPair): void => {
    server.useCertificate(pair);
    print('The renewed certificate is in use.');
  };
  setInterval(renewalOf(tlsFiles, tls, { use, warn }), renewalCheckMs).unref();
}

await main();
