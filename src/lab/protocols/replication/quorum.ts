/** A quorum store in the Lab. Anti-entropy is off, so that each repair has the cause that the story names. */
import type { Badge } from '../../../recording/picture.ts';
import type { CausalContext } from '../../../toolkit/replication/quorum/host.ts';
import { decodeQuorumMessage, type QuorumMessage } from '../../../toolkit/replication/quorum/messages.ts';
import { QuorumStore } from '../../../toolkit/replication/quorum/quorum-store.ts';
import { Ring } from '../../../toolkit/replication/quorum/ring.ts';
import { MemoryQuorumStorage } from '../../../toolkit/replication/quorum/storage.ts';
import { choiceSetting, numberSetting, type Host, type Run, type Setup } from '../../world/protocol.ts';
import { clockOf, drive, key, textOf } from './drive.ts';
import { shown, type Ledger } from './ledger.ts';
import { hintsAt, quorumPictures, valuesOf, type QuorumScene } from './quorum-pictures.ts';

const betweenRegionsMs = 400;

export function quorumRun(setup: Setup, ledger: Ledger, sloppy: boolean): Run<Uint8Array> {
  const { names } = setup;
  // Devices take their member numbers from the ring, so that the first ones are the key's homes.
  const members = new Ring(names.map((_, device) => device + 1)).preferenceList(key);
  const size = Math.ceil(names.length / numberSetting(setup, 'regions', 1, 2));
  const regions = [members.slice(0, size), members.slice(size)].filter(region => region.length > 0);
  const sizeOf = (name: string, most: number): number => Math.min(most, numberSetting(setup, name, 1, 9));
  const n = sizeOf('n', regions.at(-1)?.length ?? 1);
  const config = {
    ...{ members, regions, sloppy, n, r: sizeOf('r', n), w: sizeOf('w', n) },
    readRepair: choiceSetting(setup, 'repair', ['on', 'off']) === 'on',
    coordinatorHints: false,
    antiEntropyMs: Infinity,
    retryMs: 800,
    timeoutMs: 2000,
  };
  const [latencyMs, lagMs] = [numberSetting(setup, 'latency', 0, 300), numberSetting(setup, 'lag', 0, 700)];
  const disks = names.map(() => new MemoryQuorumStorage());
  const homes = regions.flatMap(region => region.slice(0, n)).map(member => members.indexOf(member));
  const scene: QuorumScene = { ...config, setup, ledger, disks, homes };
  const isFar = (from: number, to: number): boolean => from < size !== to < size;

  const picture = choiceSetting(setup, 'picture', ['overlap', 'versions', 'ring', 'requests']);
  /** The role of a device that does not store the key. */
  const otherRole = sloppy || picture === 'ring' ? 'other node' : 'client';

  function describe(message: QuorumMessage, to: number): string {
    const values = 'versions' in message ? ` ${shown(valuesOf(message.versions))}` : '';
    const home = message.type === 'put' ? members.indexOf(message.home) : to;
    return `${message.type}${values}${home === to ? '' : ` for ${names[home] ?? ''}`}`;
  }
  function start(host: Host<Uint8Array>, disk: MemoryQuorumStorage) {
    const { device } = host;
    const core = new QuorumStore({ ...config, id: members[device] ?? 0, clock: clockOf(host) }, disk);
    const isHome = homes.includes(device);
    let context: CausalContext | undefined;
    return drive(host, ledger, {
      core,
      members,
      write: change => disk.change(change),
      describe(bytes, to) {
        const message = decodeQuorumMessage(bytes);
        if (!message.ok) return { words: message.reason };
        const lag = message.value.type === 'put' ? host.random.below(lagMs + 1) : 0;
        return {
          words: describe(message.value, to),
          content: message.value,
          delayMs: latencyMs + lag + (isFar(device, to) ? betweenRegionsMs : 0),
        };
      },
      show() {
        const values = valuesOf(disk.records.get(key));
        const own: Badge = {
          label: `${key} =`,
          text: shown(values),
          tone: ledger.missed(values) ? 'waiting' : undefined,
        };
        const hints = hintsAt(scene, device).map(({ home }) => names[home]);
        const hint: Badge = { label: 'Hint for', text: hints.join(', '), tone: 'lit' };
        const region = regions.length > 1 ? `, ${device < size ? 'west' : 'east'}` : '';
        return {
          role: `${isHome ? 'replica' : hints.length > 0 ? 'fallback' : otherRole}${region}`,
          badges: [...(isHome ? [own] : []), ...(hints.length > 0 ? [hint] : [])],
        };
      },
      client: {
        incarnation: disk.incarnation + 1,
        ask: (request, value) =>
          core.ask(request, value ? { type: 'write', key, value, context } : { type: 'read', key }),
        answerOf(outcome) {
          if (outcome.ok) context = outcome.context;
          return outcome.ok ? outcome.values.flatMap(textOf) : outcome.reason;
        },
        operationOf(bytes) {
          const message = decodeQuorumMessage(bytes);
          const isReply = message.ok && (message.value.type === 'got' || message.value.type === 'stored');
          return isReply ? message.value.operation : undefined;
        },
      },
    });
  }

  return {
    install(device) {
      const disk = (disks[device] = new MemoryQuorumStorage());
      return host => start(host, disk);
    },
    panel: () => (picture === 'requests' ? [] : quorumPictures[picture](scene)),
    verdict() {
      const { holds, words } = ledger.verdict();
      const current = homes.filter(home => !ledger.missed(valuesOf(disks[home]?.records.get(key))));
      return { holds, words: `${words} Replicas up to date: ${current.length} of ${homes.length}.` };
    },
  };
}
