/**
 * A primary-backup group under faults, which hit the master too. Clients at every replica read,
 * write and delete a few hot keys, and write other keys once, so that a lost write stays visible.
 */
import type { SeededRandom } from '../../base/random.ts';
import type { ReplicaRequest } from '../../toolkit/replication/primary-backup/host.ts';
import { decodeReplicaMessage } from '../../toolkit/replication/primary-backup/messages.ts';
import type { Entry } from '../../toolkit/replication/primary-backup/storage.ts';
import type { Mode } from '../../toolkit/replication/primary-backup/view.ts';
import { must } from '../checker.ts';
import type { Plan } from '../generic/plan.ts';
import { World } from '../generic/world.ts';
import type {
  CasInput,
  CasOutput,
} from '../../toolkit/consistency/linearizability/models/compare-and-set.ts';
import { HistoryRecorder } from '../../toolkit/consistency/linearizability/recorder.ts';
import { checkLinearizable } from '../registers/linearizable.ts';
import { primaryBackupProtocol, type GroupDisk, type PrimaryBackupWorld } from './protocols.ts';
import { bytesOf, checkNotRefused, hotKey, numberOf, repeat } from './workload.ts';

export const nothingLost = 'no acknowledged write is lost';
export const replicasAgree = 'all replicas agree after healing';
const healingMs = 25_000;
const quietMs = 2000;
const lastRequestsMs = 5000;

type Replica = PrimaryBackupWorld['devices'][number];

const textOf = (entry: Entry | undefined): string =>
  entry?.value === undefined ? '' : `${entry.key}=${numberOf(entry.value)}`;

class GroupRun {
  readonly world: PrimaryBackupWorld;
  readonly history = new HistoryRecorder<CasInput, CasOutput>();
  readonly counts = {
    acknowledged: 0,
    reads: 0,
    inDoubt: 0,
    unavailable: 0,
    failovers: 0,
    patches: 0,
    lostWrites: 0,
    unjudged: 0,
  };
  readonly #replicas: readonly Replica[];
  /** The keys that are written once, and were acknowledged. */
  readonly #acknowledged: string[] = [];
  readonly #committed = new Map<number, string>();
  readonly #committedAt = new Map<string, number>();
  #head = 1;
  #lastValue = 0;
  #lanes = 0;
  #mustBeQuiet = false;
  #dropsNextAck = false;
  #view = 0;

  constructor(plan: Plan, mode: Mode, trace?: (line: string) => void) {
    const protocol = primaryBackupProtocol(plan.devices - 1, { mode });
    this.world = new World(
      plan,
      {
        ...protocol,
        write: (device, change) => {
          if (!('type' in change)) {
            const { number, chain } = change.view;
            this.world.say(
              device,
              () => `view ${number}: ${chain.map(one => `${one.id} ${one.state}`).join(', ')}`,
            );
            if (chain[0]?.id !== this.#head) this.counts.failovers++;
            this.#head = chain[0]?.id ?? 0;
            this.#view = number;
          } else if (change.type === 'commit') this.#checkCommit(device.disk, change.sequence);
          else if (change.type === 'patch') this.counts.patches++;
          protocol.write(device, change);
        },
        started: device => {
          if (device.member === plan.devices) return;
          // The reader goes on while the other client waits for a write that cannot commit.
          for (const name of ['reader', 'mixed']) {
            const lane = ++this.#lanes;
            repeat(this.world, device, name, (random, next) => {
              this.#step(device, lane, name === 'reader' ? 0 : random.below(10), random, next);
            });
          }
        },
        effect: (device, effect) => {
          checkNotRefused(device.member, effect);
          if (effect.type !== 'send') return;
          if (this.#mustBeQuiet) checkIdle(device.member, effect.bytes);
          if (this.#dropsNextAck && typeOf(effect.bytes) === 'ack') {
            this.#dropsNextAck = false;
            this.world.cut(device.member, effect.to, 1);
          }
        },
      },
      { trace },
    );
    this.#replicas = this.world.devices.slice(0, -1);
  }

  #step(device: Replica, lane: number, action: number, random: SeededRandom, next: () => void): void {
    const value = ++this.#lastValue;
    const key = action >= 8 ? `once ${value}` : hotKey(this.world.nowMs, random);
    const type = action < 2 ? 'read' : action === 2 ? 'delete' : 'write';
    this.#ask(device, lane, type === 'write' ? { type, key, value: bytesOf(value) } : { type, key }, ok => {
      if (ok && action >= 8) this.#acknowledged.push(key);
      next();
    });
  }
  #ask(device: Replica, lane: number, ask: ReplicaRequest, done: (ok: boolean) => void): void {
    const { world, history, counts } = this;
    const { type, key } = ask;
    const written = ask.type === 'write' ? numberOf(ask.value) : null;
    history.invoked(
      lane,
      type === 'read' ? { type, key } : { type: 'write', key, value: written },
      world.nowMs,
    );
    world.ask(device, ask, outcome => {
      const value = outcome.ok && outcome.value !== undefined ? numberOf(outcome.value) : null;
      world.say(
        device,
        () => `${type} ${key} ${written ?? value ?? ''}: ${outcome.ok ? 'ok' : outcome.reason}`,
      );
      if (outcome.ok) {
        counts[type === 'read' ? 'reads' : 'acknowledged']++;
        history.answered(lane, type === 'read' ? { type: 'value', value } : { type: 'written' }, world.nowMs);
      } else if (outcome.reason === 'in-doubt') {
        counts.inDoubt++;
        history.lost(lane);
      } else {
        counts.unavailable++;
        history.withdrawn(lane);
      }
      done(outcome.ok);
    });
  }

  #checkCommit({ pending }: GroupDisk, upTo: number): void {
    for (const entry of pending.filter(({ sequence }) => sequence <= upTo)) {
      const { sequence } = entry;
      const text = textOf(entry);
      const [other, before] = [
        this.#committed.get(sequence) ?? text,
        this.#committedAt.get(text) ?? sequence,
      ];
      must(other === text, 'a sequence number has one write', () => `${sequence}: ${other} and ${text}`);
      must(before === sequence, 'a write is carried out once', () => `${text}: ${before} and ${sequence}`);
      this.#committed.set(sequence, text);
      if (text !== '') this.#committedAt.set(text, sequence);
    }
  }

  /** After healing: all serve, nothing is left to send, all have the same, and all answer. */
  checkHealed(): void {
    const { world } = this;
    for (const { member, process } of this.#replicas)
      must(process?.isServing === true, 'all replicas serve after healing', () => `${member} does not`);
    this.#mustBeQuiet = true;
    world.run(world.nowMs + quietMs);
    this.#mustBeQuiet = false;
    const keys = new Set(
      this.#replicas.flatMap(({ disk }) => [...disk.records.values(), ...disk.pending].map(({ key }) => key)),
    );
    for (const key of keys) {
      const values = this.#replicas.map(({ disk }) => textOf(disk.latest(key)));
      must(new Set(values).size === 1, replicasAgree, () => `${key}: ${values.join(' | ')}`);
    }
    let open = 0;
    const ask = (device: Replica, request: ReplicaRequest): void => {
      open++;
      this.#ask(device, ++this.#lanes, request, ok => (open -= Number(ok)));
    };
    for (const device of this.#replicas) {
      ask(device, { type: 'write', key: 'last', value: bytesOf(++this.#lastValue) });
      for (const key of keys) if (!key.startsWith('once')) ask(device, { type: 'read', key });
    }
    world.run(world.nowMs + lastRequestsMs);
    must(open === 0, 'progress after healing', () => `${open} requests have no answer`);
  }
  /** Removing a stalled replica (PB10) also repairs a lost acknowledgement, and would hide that it is not repeated. */
  checkLostAck(): void {
    const [{ world }, view] = [this, this.#view];
    this.#dropsNextAck = true;
    const write = { type: 'write', key: 'ack', value: bytesOf(++this.#lastValue) } as const;
    this.#ask(this.#replicas[this.#head - 1] as Replica, ++this.#lanes, write, () => undefined);
    world.run(world.nowMs + lastRequestsMs);
    must(this.#view === view, 'one lost message removes no replica', () => `view ${this.#view}`);
  }
  /** One link between replicas fails in one direction, while all still reach the master. */
  checkCutLink(): void {
    const { world } = this;
    const random = world.random.split('cut link');
    const { length } = this.#replicas;
    const from = random.below(length);
    world.cut(1 + from, 1 + ((from + 1 + random.below(length - 1)) % length), Infinity);
    let isWritten = false;
    for (let round = 0; round < 3; round++) {
      for (const device of this.#replicas) {
        this.#ask(device, ++this.#lanes, { type: 'read', key: 'cut' }, () => undefined);
        if (device.member !== this.#head) continue;
        const write = { type: 'write', key: 'cut', value: bytesOf(++this.#lastValue) } as const;
        this.#ask(device, ++this.#lanes, write, ok => (isWritten = ok));
      }
      world.run(world.nowMs + lastRequestsMs + 1000);
    }
    must(isWritten, 'writes go on past a cut link', () => `from ${1 + from}`);
  }
  lostKeys(): readonly string[] {
    return this.#acknowledged.filter(key =>
      this.#replicas.some(({ disk }) => disk.latest(key) === undefined),
    );
  }
}

function typeOf(bytes: Uint8Array): string {
  const message = decodeReplicaMessage(bytes);
  return message.ok ? message.value.type : message.reason;
}

function checkIdle(member: number, bytes: Uint8Array): void {
  const type = typeOf(bytes);
  must(
    type === 'heartbeat' || type === 'view',
    'an idle group sends only heartbeats',
    () => `${member}: ${type}`,
  );
}

/** `forbidsLoss` is false only for `async`, which does not promise it. */
export function runPrimaryBackup(
  plan: Plan,
  mode: Mode,
  forbidsLoss: boolean,
  trace?: (line: string) => void,
) {
  const run = new GroupRun(plan, mode, trace);
  const { world, counts } = run;
  return world.outcomeOf(() => {
    world.run(plan.safetyMs);
    world.heal();
    world.run(plan.safetyMs + healingMs);
    run.checkHealed();
    const lost = run.lostKeys();
    counts.lostWrites = lost.length;
    must(lost.length === 0 || !forbidsLoss, nothingLost, () => lost.join(', '));
    run.checkLostAck();
    run.checkCutLink();
    if (mode !== 'async') counts.unjudged = checkLinearizable(run.history.history());
  }, counts);
}
