/**
 * The faults that have an effect on a device of an experiment. Only these are offered, and others are not run.
 * Any device can crash or pause. Whether it has a disk or reads a wall clock depends on what it runs.
 */
import type { Action, DeviceIndex, Experiment, Settings } from '../recording/experiment.ts';

const particular = ['clock', 'disk', 'wipe', 'restore', 'lie'] as const;
export type DeviceFault = (typeof particular)[number];

type FaultsOf = (device: DeviceIndex, settings: Settings, count: number) => readonly DeviceFault[];

/** It waits for its disk. */
const writes = (): readonly DeviceFault[] => ['disk', 'wipe'];
/** Its state outlives a crash, and takes no time to store. */
const keeps = (): readonly DeviceFault[] => ['wipe'];

/** A protocol that is not listed stores nothing. */
const ofProtocols: Readonly<Record<string, FaultsOf>> = {
  'anti-entropy': keeps,
  commit: writes,
  // Two coordinators, a database, and then the time sources.
  'commit-wait': device => (device < 3 ? ['disk'] : ['clock']),
  counters: keeps,
  epidemic: keeps,
  gossip: keeps,
  isolation: device => (device === 0 ? keeps() : []),
  'leader-lease': keeps,
  logoot: keeps,
  outbox: keeps,
  paxos: keeps,
  'raft-cluster': writes,
  'raft-log': keeps,
  replication(device, { n, mode }, count) {
    const isMaster = mode !== 'strict' && device === count - 1;
    return device < Number(n) || mode === 'sloppy' || isMaster ? writes() : [];
  },
  sets: keeps,
  'state-counters': keeps,
  swim: keeps,
  tree: keeps,
  trip: keeps,
  watch: keeps,
};

type Setting = Pick<Experiment, 'rules' | 'devices'>;

export function faultsOf({ rules, devices }: Setting, device: DeviceIndex): readonly DeviceFault[] {
  const { protocol, group } = rules;
  if (protocol !== undefined)
    return ofProtocols[protocol.name]?.(device, protocol.settings, devices.length) ?? [];
  if (group !== undefined) return writes();
  // It takes two others to tell each something else.
  return particular.filter(fault => fault !== 'lie' || devices.length > 2);
}

export function hasEffect(setting: Setting, action: Action): boolean {
  const fault = particular.find(type => type === action.type);
  return fault === undefined || ('device' in action && faultsOf(setting, action.device).includes(fault));
}
