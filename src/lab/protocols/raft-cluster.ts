/** A cluster of bare Raft servers with running timers. The first `nodes` devices are its first members. */
import { foundingLog } from '../../consensus/raft/driver.ts';
import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import { Raft } from '../../consensus/raft/raft.ts';
import { choiceSetting, numberSetting, type Process, type Protocol } from '../world/protocol.ts';
import { Server, type Cluster } from './raft/server.ts';
import { logsPicture } from './raft/shown.ts';

/** It has forgotten its votes and entries, so it must not take part under its old name. */
const wiped: Process<Uint8Array> = {
  receive: () => undefined,
  ask: (_, reply) => reply('failed', 'its disk is lost'),
  show: () => ({ role: 'out: its disk is lost' }),
};

export const protocol: Protocol<Uint8Array> = setup => {
  const { names } = setup;
  const nodes = numberSetting(setup, 'nodes', 3, Math.min(7, names.length));
  const founders = Array.from({ length: nodes }, (_, device) => device + 1);
  const disks: MemoryLogStorage[] = [];
  const rafts: Raft[] = [];
  /** By term its leader, and by index the term that any server has committed there. */
  const leaders = new Map<number, number>();
  const committed = new Map([[1, 1]]);
  let violation: string | undefined;
  let requests = 0;

  const cluster: Cluster = {
    names,
    delayMs: numberSetting(setup, 'latencyMs', 0, 2000),
    timeoutMs: numberSetting(setup, 'timeoutMs', 200, 10_000),
    preVote: choiceSetting(setup, 'preVote', ['off', 'on']) === 'on',
    nextRequest: () => ++requests,
    elected(term, device) {
      if ((leaders.get(term) ?? device) !== device) violation ??= `Term ${term} has two leaders.`;
      leaders.set(term, device);
    },
    committed({ index, term }) {
      if ((committed.get(index) ?? term) !== term)
        violation ??= `Two different entries were committed at #${index}.`;
      committed.set(index, term);
    },
  };

  return {
    install(device) {
      const isWiped = disks[device] !== undefined;
      const disk = MemoryLogStorage.restored(foundingLog(founders));
      disk.hardState = { ...disk.hardState, term: 1 };
      disks[device] = disk;
      if (isWiped) {
        rafts[device] = new Raft(
          { id: device + 1, random: setup.random, electionTicks: 2, heartbeatTicks: 1 },
          disk,
        );
        return () => wiped;
      }
      return host => {
        const server = new Server(host, disk, cluster);
        rafts[device] = server.raft;
        return server;
      };
    },
    panel: () => [logsPicture(setup, { disks, rafts })],
    verdict() {
      if (violation !== undefined) return { holds: false, words: violation };
      const [latest] = rafts
        .filter((raft, device) => raft.isLeader && setup.isUp(device))
        .sort((a, b) => b.term - a.term);
      const leads =
        latest === undefined
          ? 'Nobody leads.'
          : `${names[latest.id - 1] ?? ''} leads in term ${latest.term}.`;
      return {
        holds: true,
        words: `${leads} Committed up to #${committed.size}. No term has had two leaders.`,
      };
    },
  };
};
