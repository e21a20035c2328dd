/** Times the calls of one subject at one size, in processor time, which includes the threads that sign and write. */
import { deepStrictEqual } from 'node:assert/strict';
import process from 'node:process';
import type { TestNetwork } from '../../src/space/testing.ts';
import type { openWorkspace } from '../../src/workspace/index.ts';
import { Ids, type Call, type CallType, type Device, type Fixture, type Subject } from './subject.ts';

export interface Library {
  readonly TestNetwork: typeof TestNetwork;
  readonly openWorkspace: typeof openWorkspace;
}

/**
 * `subscribed`: a subscriber reads the snapshot after each change. `second peer`: an edit's way from the call's
 * return until the other device has read its snapshot; a call that only reads is made there.
 */
export const modes = ['alone', 'transaction', 'subscribed', 'second peer'] as const;
export type Mode = (typeof modes)[number];

export const reopening = 'reopening';
/** The first read of everything after one edit, without that edit. */
export const nextSnapshot = 'snapshot after an edit';

export interface Sample {
  readonly call: string;
  readonly mode: Mode;
  readonly library: string;
  /** For one call. */
  readonly microseconds: number;
}

export interface Options {
  readonly size: number;
  readonly runs: number;
  /** Also times the peer. */
  readonly isBeside: boolean;
  /** So many items are added and removed again at the start. */
  readonly deleted?: number;
  /** Undefined: all, and reopening. */
  readonly calls?: RegExp | undefined;
}

/** One library's two copies of the subject. */
interface Contestant {
  readonly library: string;
  readonly ids: Ids<unknown>;
  next: number;
  first: Fixture;
  second: Fixture;
  sync(): Promise<void>;
  /** Returns its processor time. */
  reopen(): Promise<number>;
}

function cpuUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/** A round ends after this long, or after `callsMax` calls. */
const roundUs = 8000;
const callsMax = 100;

async function fill(fixture: Fixture, { size, deleted = 0 }: Options): Promise<number> {
  for (let i = 0; i < deleted + size; i++) {
    const added = fixture.add(i);
    if (added instanceof Promise) await added;
    if (i < deleted) fixture.remove(i);
  }
  await fixture.snapshot();
  return deleted + size;
}

async function ours(
  library: Library,
  network: TestNetwork,
  subject: Subject,
  options: Options,
): Promise<Contestant> {
  const ids = new Ids();
  const open = async (name: string): Promise<Device> => {
    const space = await network.open(name, { store: subject.hasStore === true });
    return { space, workspace: () => library.openWorkspace(space) };
  };
  let ana = await open('ana');
  const first = await subject.open(ana, ids);
  const next = await fill(first, options);
  const bo = await open('bo');
  const sync = () => network.sync(ana.space, bo.space);
  await sync();
  const contestant: Contestant = {
    library: 'peerloom',
    ids,
    next,
    first,
    second: await subject.open(bo, ids),
    sync,
    async reopen() {
      await ana.space.close();
      const began = cpuUs();
      ana = await open('ana');
      contestant.first = await subject.open(ana, ids);
      await contestant.first.snapshot();
      return cpuUs() - began;
    },
  };
  return contestant;
}

async function theirs(subject: Subject, options: Options): Promise<Contestant[]> {
  const { peer } = subject;
  const openPeer = subject.openPeer?.bind(subject);
  if (peer === undefined || openPeer === undefined || !options.isBeside) return [];
  const ids = new Ids();
  const [ana, bo] = [peer.create(), peer.create()];
  const first = openPeer(ana.native, ids);
  const next = await fill(first, options);
  ana.drain();
  bo.apply(ana.save());
  const sync = (): Promise<void> => {
    for (const update of ana.drain()) bo.apply(update);
    return Promise.resolve();
  };
  const reopen = (): Promise<number> => {
    const saved = ana.save();
    const began = cpuUs();
    const copy = peer.create();
    copy.apply(saved);
    openPeer(copy.native, ids).snapshot();
    return Promise.resolve(cpuUs() - began);
  };
  return [{ library: peer.library, ids, next, first, second: openPeer(bo.native, ids), sync, reopen }];
}

/** Microseconds for one of `count` calls. The number of items is the same afterwards. */
async function round(
  contestant: Contestant,
  name: string,
  type: CallType,
  mode: Mode,
  count: number,
): Promise<number> {
  const { first, second, ids } = contestant;
  const size = ids.length;
  const isReading = type === 'read' || type === 'whole' || type === 'wait';
  const isReceiving = mode === 'second peer' && !isReading;
  const call = (mode === 'second peer' && isReading ? second : first).calls[name] as Call;
  const repeat = (): void => {
    for (let n = 0; n < count; n++) call(contestant.next++);
  };
  if (type === 'removal') while (ids.length < size + count) first.add(contestant.next++);
  if (mode === 'second peer') await contestant.sync();
  const watched = mode === 'subscribed' ? first : isReceiving ? second : undefined;
  // The subscriber begins with a snapshot that is up to date.
  if (type !== 'wait') watched?.snapshot();
  const unsubscribe = mode === 'subscribed' ? first.subscribe(() => first.snapshot()) : undefined;
  if (isReceiving) repeat();
  const began = cpuUs();
  if (isReceiving) await contestant.sync().then(second.snapshot);
  else if (type === 'wait') for (let n = 0; n < count; n++) await call(contestant.next++);
  else if (mode === 'transaction') first.transact?.(repeat);
  else repeat();
  const tookUs = cpuUs() - began;
  unsubscribe?.();
  while (ids.length > size) first.remove(contestant.next++);
  return tookUs / count;
}

/** Throws if the two devices, or a device before and after reopening, do not show the same. */
export async function measure(
  library: Library,
  subject: Subject,
  options: Options,
  report: (sample: Sample) => void,
): Promise<void> {
  const network = new library.TestNetwork();
  try {
    const own = await ours(library, network, subject, options);
    const contestants = [own, ...(await theirs(subject, options))];
    // Whether a booking is one's own depends on the device, and its decision on the moment.
    const isLeftOut = (key: string): boolean => ['mine', 'status', 'place'].includes(key);
    const shownBy = async ({ snapshot }: Fixture): Promise<string> =>
      JSON.stringify(await snapshot(), (key, value: unknown) => (isLeftOut(key) ? undefined : value));
    const before = await shownBy(own.first);
    if (options.calls?.test(reopening) !== false)
      for (let run = 0; run < options.runs; run++)
        for (const one of contestants)
          report({ call: reopening, mode: 'alone', library: one.library, microseconds: await one.reopen() });
    if (subject.firstCall !== undefined && options.calls?.test(reopening) !== false) {
      const microseconds = await round(own, subject.firstCall, 'wait', 'alone', 1);
      report({
        call: `${reopening}, then ${subject.firstCall}`,
        mode: 'alone',
        library: own.library,
        microseconds,
      });
    }
    deepStrictEqual(await shownBy(own.first), before, `${subject.name} differs after reopening`);
    for (const [call, type] of Object.entries(subject.calls)) {
      if (options.calls?.test(call) === false) continue;
      for (const mode of modes) {
        const able = contestants.filter(
          ({ first }) => first.calls[call] && (mode !== 'transaction' || (first.transact && type !== 'wait')),
        );
        await timeCall(able, options, call, type, mode, report);
      }
      await timeSnapshot(contestants, subject, call, options, report);
      for (const one of contestants) await one.sync();
    }
    deepStrictEqual(
      await shownBy(own.second),
      await shownBy(own.first),
      `${subject.name} differs between devices`,
    );
  } finally {
    await network.close();
  }
}

/** The contestants take turns. Two rounds before the first warm up, and find how many calls fit into one. */
async function timeCall(
  contestants: readonly Contestant[],
  { size, runs }: Options,
  call: string,
  type: CallType,
  mode: Mode,
  report: (sample: Sample) => void,
): Promise<void> {
  const isResizing = type === 'add' || type === 'removal';
  const most = type === 'read' ? 10 * callsMax : Math.min(callsMax, isResizing ? Math.ceil(size / 10) : size);
  const counts = contestants.map(() => 1);
  for (let run = -2; run < runs; run++)
    for (const [at, one] of contestants.entries()) {
      const microseconds = await round(one, call, type, mode, counts[at] ?? 1);
      if (run < 0) counts[at] = Math.min(most, Math.ceil(roundUs / Math.max(1, microseconds)));
      else report({ call, mode, library: one.library, microseconds });
    }
}

async function timeSnapshot(
  contestants: readonly Contestant[],
  { snapshotLimit }: Subject,
  call: string,
  { runs }: Options,
  report: (sample: Sample) => void,
): Promise<void> {
  if (snapshotLimit?.call !== call) return;
  for (let run = 0; run < runs; run++)
    for (const one of contestants) {
      one.first.snapshot();
      one.first.calls[call]?.(one.next++);
      const began = cpuUs();
      await one.first.snapshot();
      report({ call: nextSnapshot, mode: 'alone', library: one.library, microseconds: cpuUs() - began });
    }
}
