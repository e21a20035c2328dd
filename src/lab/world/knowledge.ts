/**
 * Records what each device knows whenever that changes, and four times a second for its suspicion of the
 * others.
 */

import type { TraceEvent } from '../../base/trace.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import type { World } from '../../sim/sync/world.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { Entry as LogEntry } from '../../consensus/raft/entry.ts';
import { pillStrings } from '../../ui/pill-strings.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Entry, Knowledge } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import type { DeviceApp } from './device-app.ts';
import { shownEntry } from './entry-text.ts';

const everyMs = 250;

/** What was read of a device last, so that what has not changed is not read again, nor stored twice. */
interface Read {
  isOutdated: boolean;
  /** When its replica's status was last read, which is the slowest part. */
  statusMs: number;
  isTextOutdated: boolean;
  last: Knowledge | undefined;
  log: {
    readonly firstIndex: number;
    readonly last: LogEntry | undefined;
    readonly entries: readonly Entry[];
  };
}

export class KnowledgeLog implements SyncChecker {
  readonly invariant = 'what devices know in an experiment';
  readonly all: Knowledge[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  readonly #appOf: (device: DeviceIndex) => DeviceApp | undefined;
  readonly #hasRegister: boolean;

  readonly #read: readonly Read[];
  readonly #shown = new WeakMap<LogEntry, Entry>();

  constructor(
    world: World,
    cast: Cast,
    hasRegister: boolean,
    appOf: (device: DeviceIndex) => DeviceApp | undefined,
  ) {
    this.#world = world;
    this.#cast = cast;
    this.#hasRegister = hasRegister;

    this.#appOf = appOf;
    this.#read = cast.names.map(() => ({
      isOutdated: true,
      statusMs: -Infinity,
      isTextOutdated: true,
      last: undefined,
      log: { firstIndex: 0, last: undefined, entries: [] },
    }));
  }

  /** What the app shows has changed. */
  changed(device: DeviceIndex): void {
    const read = this.#read[device];
    if (read !== undefined) read.isOutdated = true;
  }
  shown(process: ReplicaProcess): void {
    this.#textChanged(process);
  }
  edited(process: ReplicaProcess): void {
    this.#textChanged(process);
  }
  #textChanged({ node }: ReplicaProcess): void {
    const read = this.#read[node.index];
    if (read !== undefined) read.isOutdated = read.isTextOutdated = true;
  }
  traced({ node }: ReplicaProcess, { type }: TraceEvent): void {
    if (type === 'batch-delivered' || type === 'batch-persisted' || type === 'member')
      this.#statusChanged(node.index);
  }
  #statusChanged(device: DeviceIndex): void {
    const read = this.#read[device];
    if (read === undefined) return;
    read.isOutdated = true;
    read.statusMs = -Infinity;
  }
  opened(process: ReplicaProcess): void {
    this.#statusChanged(process.node.index);
    this.#textChanged(process);
  }
  stopped({ node }: ReplicaProcess): void {
    const read = this.#read[node.index];
    if (read?.last === undefined) return;
    const { role, leader, reachable } = { role: 'none', leader: undefined, reachable: 0 } as const;
    this.#note(read, { ...read.last, isUp: false, role, leader, reachable, atMs: this.#world.nowMs });
  }

  after({ node }: ReplicaProcess): void {
    const read = this.#read[node.index];
    if (read === undefined) return;
    const app = this.#appOf(node.index);
    const isDue = this.#world.nowMs - read.statusMs >= everyMs;
    if (app === undefined || !(read.isOutdated || isDue)) return;
    this.#note(read, this.#knowledgeOf(app, read));
    read.isOutdated = read.isTextOutdated = false;
  }
  #note(read: Read, knowledge: Knowledge): void {
    read.last = knowledge;
    // Of several states at one moment, the last counts.
    const before = this.all.at(-1);
    if (before?.device === knowledge.device && before.atMs === knowledge.atMs) this.all.pop();
    this.all.push(knowledge);
  }

  #knowledgeOf(app: DeviceApp, read: Read): Knowledge {
    const { last } = read;
    return {
      device: app.process.node.index,
      atMs: this.#world.nowMs,
      isUp: true,
      ...this.#ofGroup(app, read),
      ...this.#ofOthers(app.process, read),
      // The text in the Raft group's store may change with any of its events.
      text: last === undefined || read.isTextOutdated || app.isGuarded ? app.text : last.text,
      lastWritten: this.#hasRegister ? app.lastWritten : undefined,
      owners: app.owners(),
      ...(this.#hasRegister
        ? { runs: read.isTextOutdated || last?.runs === undefined ? this.#runsOf(app) : last.runs }
        : {}),
    };
  }

  #runsOf(app: DeviceApp): NonNullable<Knowledge['runs']> {
    const runs: { text: string; readonly author: DeviceIndex; readonly counter: number }[] = [];
    const { text } = app;
    for (let index = 0; index < text.length; index++) {
      const id = app.idAt(index);
      if (id === null) continue;
      const author = this.#cast.ofReplica(id.replicaId) ?? -1;
      const run = runs.at(-1);
      if (run?.author === author && run.counter + run.text.length === id.counter)
        run.text += text.charAt(index);
      else runs.push({ text: text.charAt(index), author, counter: id.counter });
    }
    return runs;
  }
  #ofOthers(process: ReplicaProcess, read: Read): Pick<Knowledge, 'phi' | 'clock' | 'status'> {
    const { nowMs } = this.#world;
    if (read.last !== undefined && nowMs - read.statusMs < everyMs) {
      const { phi, clock, status } = read.last;
      return { phi, clock, status };
    }
    read.statusMs = nowMs;
    const status = process.replica.status();
    const phi = this.#cast.names.map((): number | undefined => undefined);
    for (const peer of status.peers) {
      const device = this.#cast.ofReplica(peer.replicaId);
      if (device !== undefined && peer.phi !== undefined) phi[device] = Math.round(10 * peer.phi) / 10;
    }
    const { word, detail } = pillStrings(status);
    return { phi, clock: this.#clockOf(process), status: detail === '' ? word : `${word}, ${detail}` };
  }
  #clockOf({ replica }: ReplicaProcess): readonly number[] {
    const clock = this.#cast.names.map(() => 0);
    for (const [replicaId, device] of this.#cast.replicas()) {
      // A log's first batch is its certificate, and no edit.
      const edits = Math.max(0, (replica.clock.get(replicaId) ?? 0) - 1);
      clock[device] = (clock[device] ?? 0) + edits;
    }
    const known = new Set(Array.from(this.#cast.replicas(), ([replicaId]) => replicaId));
    const branches = [...replica.clock].filter(([name]) => !known.has(name)).sort();
    return [...clock, ...branches.map(([, count]) => count - 1)];
  }

  #ofGroup(
    { process }: DeviceApp,
    read: Read,
  ): Omit<Knowledge, 'device' | 'atMs' | 'isUp' | 'phi' | 'clock' | 'status' | 'text' | 'lastWritten'> {
    const { group } = process.replica;
    const [member, view] = [group?.member, group?.view()];
    const status = member?.status();
    if (member === undefined || status === undefined || view === undefined)
      return {
        role: 'none',
        leader: undefined,
        term: 0,
        votedFor: undefined,
        firstIndex: 1,
        entries: [],
        committed: 0,
        reachable: 0,
        voters: [],
      };
    const devices = new Map<MemberId, DeviceIndex>();
    for (const { member: id, deviceId } of [...view.voters, ...(view.leader ? [view.leader] : [])]) {
      const device = deviceId && this.#cast.ofDevice(deviceId);
      if (device !== undefined) devices.set(id, device);
    }
    const { firstIndex, lastIndex, term, votedFor, leaderId, commitIndex, isVoter } = status;
    const entries = this.#entriesOf(member.logEntries(firstIndex, lastIndex + 1), firstIndex, read);
    return {
      role:
        status.role === 'pre-candidate'
          ? status.role
          : view.role === 'none' || isVoter
            ? view.role
            : 'learner',
      leader: devices.get(leaderId),
      term,
      votedFor: devices.get(votedFor),
      firstIndex,
      entries,
      committed: commitIndex,
      reachable: view.reachable,
      voters: view.voters.flatMap(({ member: id }) => devices.get(id) ?? []).sort((a, b) => a - b),
    };
  }
  #entriesOf(log: readonly LogEntry[], firstIndex: number, read: Read): readonly Entry[] {
    const last = log.at(-1);
    if (
      read.log.firstIndex !== firstIndex ||
      read.log.last !== last ||
      read.log.entries.length !== log.length
    ) {
      const nameOf = (deviceId: Parameters<Cast['ofDevice']>[0]) =>
        this.#cast.nameOf(this.#cast.ofDevice(deviceId) ?? -1);
      const entries = log.map(entry => {
        const shown = this.#shown.get(entry) ?? shownEntry(entry, nameOf);
        this.#shown.set(entry, shown);
        return shown;
      });
      read.log = { firstIndex, last, entries };
    }
    return read.log.entries;
  }
}
