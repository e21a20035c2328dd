/**
 * Runs an experiment without whole replicas: one small member on each device, and whatever the steps do to
 * devices and links. The caller provides the members and their requests.
 */
import type { Action, DeviceIndex, Experiment } from '../../../recording/experiment.ts';
import type { Booking, Request } from '../../../recording/recording.ts';
import { hasEffect } from '../../device-faults.ts';
import { Faults } from '../faults.ts';
import type { Played } from '../verdicts/verdicts.ts';
import { waysOf, Wires } from '../wires.ts';
import { Group, type GroupDevice } from './group.ts';
import type { LabEngine } from './member.ts';
import { Notes } from './notes.ts';

/** By then each member can serve requests, or none can. */
const readyWithinMs = 10_000;
const pollEveryMs = 50;

/** The users at the devices: they make the requests that steps name, and see the answers. */
export interface Clients {
  readonly requests: readonly Request[];
  /** Steps that are no requests of theirs are ignored. */
  act(device: GroupDevice, action: Action): void;
  opened(device: GroupDevice): void;
  stopped(device: GroupDevice): void;
  bookings(endsMs: number): readonly Booking[];
}

export function runGroup(
  experiment: Experiment,
  engine: LabEngine,
  clientsOf: (group: Group) => Clients,
): Played {
  const { devices: names, rules, seed, steps, forMs } = experiment;
  const withoutChance = rules.group?.withoutChance ?? false;
  const twins: readonly DeviceIndex[] = rules.group?.twins ?? [];
  const voters = rules.voters ?? names.map((_, device) => device);
  const notes = new Notes(engine, () => group);
  const group: Group = new Group(engine, { seed, names, voters, twins, withoutChance }, notes);
  const wires = new Wires(group, { names, atEnd: Number });
  const stage = { group, notes, wires, clients: clientsOf(group), faults: new Faults(names, group) };
  for (const device of group.devices) open(stage, device);

  // Nobody is linked to a twin (a Byzantine member's second instance), which may wait for a leader for ever.
  const isReady = (): boolean =>
    voters.every(device => device === twins[1] || group.devices[device]?.member?.see().isReady !== false);
  while (!isReady() && group.nowMs < readyWithinMs) group.run(group.nowMs + pollEveryMs);
  const beginsMs = group.nowMs;

  for (const step of steps.filter(one => hasEffect(experiment, one))) {
    group.run(Math.max(group.nowMs, step.atMs));
    act(stage, step);
    engine.changed?.();
  }
  const endsMs = Math.max(group.nowMs, forMs);
  group.run(endsMs);

  return {
    experiment,
    beginsMs,
    endsMs,
    messages: notes.messages,
    knots: notes.knots,
    bookings: stage.clients.bookings(endsMs),
    faults: stage.faults.finish(endsMs),
    links: wires.changes,
    knowledge: notes.knowledge,
    work: { requests: stage.clients.requests, writes: notes.writes },
    hash: group.hash.toString(),
  };
}

interface Stage {
  readonly group: Group;
  readonly notes: Notes;
  readonly wires: Wires;
  readonly clients: Clients;
  readonly faults: Faults;
}

function open(stage: Stage, device: GroupDevice): void {
  const { index, store, member, life } = device;
  if (member !== undefined || store === undefined) return;
  stage.notes.note(index, 'opens', life > 0 ? 'restarts' : 'starts');
  stage.group.start(device);
  link(stage, device, 'link-up');
  stage.clients.opened(device);
}
function close(stage: Stage, device: GroupDevice): void {
  if (device.member === undefined) return;
  stage.group.kill(device);
  stage.notes.stopped(device);
  stage.clients.stopped(device);
  link(stage, device, 'link-down');
}
/** Links the device with all running ones, in both directions. */
function link({ group, wires }: Stage, { index }: GroupDevice, type: 'link-up' | 'link-down'): void {
  for (const other of group.devices) {
    if (other.member === undefined || other.index === index) continue;
    for (const [from, to] of waysOf({ from: index, to: other.index, bothWays: true }))
      wires.received({ node: { index: from } }, { type, linkId: String(to), reason: '' });
  }
}

function act(stage: Stage, action: Action): void {
  const { group, wires, faults } = stage;
  const device = 'device' in action ? group.devices[action.device] : undefined;
  switch (action.type) {
    case 'part':
      wires.part(action.groups);
      faults.part(action.groups);
      return;
    case 'link':
      for (const [from, to] of waysOf(action)) {
        wires.set(from, to, action.state);
        faults.link(from, to, action.state);
      }
      return;
    case 'heal':
      wires.heal();
      faults.heal();
      for (const one of group.devices) {
        one.clockOffMs = 0;
        group.makeRoom(one);
        group.wake(one);
        open(stage, one);
      }
      return;
    default:
      if (device !== undefined) actAt(stage, device, action);
  }
}

function actAt(
  stage: Stage,
  device: GroupDevice,
  action: Exclude<Action, { type: 'part' | 'link' | 'heal' }>,
): void {
  const { group, notes, clients, faults } = stage;
  const { index } = device;
  const isAwake = device.member !== undefined && !device.isFrozen;
  switch (action.type) {
    case 'kill':
      if (device.member === undefined) return;
      close(stage, device);
      faults.page(index, true);
      return;
    case 'start':
      faults.page(index, false);
      open(stage, device);
      return;
    case 'freeze':
      if (device.member === undefined) return;
      device.isFrozen = true;
      notes.note(index, 'freezes', 'is paused');
      faults.frozen(index, true);
      return;
    case 'thaw':
      faults.frozen(index, false);
      group.wake(device);
      return;
    case 'wipe': {
      const wasOpen = device.member !== undefined;
      close(stage, device);
      group.wipe(device);
      faults.wiped(index);
      if (wasOpen) open(stage, device);
      return;
    }
    case 'clock':
      device.clockOffMs += action.byMs;
      faults.clock(index, device.clockOffMs);
      return;
    case 'disk':
      if (action.full) device.isDiskFull = true;
      else group.makeRoom(device);
      faults.disk(index, action.full);
      return;
    default:
      if (isAwake) clients.act(device, action);
  }
}
