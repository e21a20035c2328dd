/**
 * A compact encoding of an experiment: most steps take four bytes. What is decoded is not validated yet:
 * `readExperiment` does that.
 *
 *     step = since the last one (ms)  type and device (4 bits each)  what more the type has
 */
import { assertNever } from '../base/assert.ts';
import type { Reader, Writer } from '../base/codec.ts';
import { readGroup, writeGroup } from './engine-rules.ts';
import { devicesMax, forMsMax, settingsMax, stepsMax, textMax } from './read-experiment.ts';
import {
  beliefs,
  type Action,
  type Experiment,
  type ProtocolRules,
  type Rules,
  type Step,
} from './experiment.ts';

/** The index of each is its code. All sixteen are taken: a new kind of request goes inside `ask`. */
const types = [
  'part',
  'link',
  'heal',
  'kill',
  'start',
  'freeze',
  'thaw',
  'wipe',
  'clock',
  'disk',
  'write',
  'book',
  'cancel',
  'restore',
  'lie',
  'ask',
] as const satisfies readonly Action['type'][];
const linkStates = ['whole', 'slow', 'lossy', 'cut', 'held'] as const;
/** A character takes up to three bytes in UTF-8. */
const bytesMax = 3 * textMax;
const numberMax = 2 ** 48;

export function writeExperiment(writer: Writer, experiment: Experiment): void {
  const { seed, devices, rules, text, places, forMs, steps, story = '' } = experiment;
  writer.varString(seed).varString(story).varString(text).varUint(forMs);
  for (const names of [devices, places]) {
    writer.varUint(names.length);
    for (const name of names) writer.varString(name);
  }
  writeRules(writer, rules);
  writer.varUint(steps.length);
  let lastMs = 0;
  for (const step of steps) {
    writer.varUint(step.atMs - lastMs);
    lastMs = step.atMs;
    writeAction(writer, step, places);
  }
}
export function readWritten(reader: Reader): unknown {
  const [seed, story, text] = [
    reader.varString(bytesMax),
    reader.varString(bytesMax),
    reader.varString(bytesMax),
  ];
  const forMs = reader.varUint(forMsMax);
  const names = () => Array.from({ length: reader.varUint(devicesMax) }, () => reader.varString(bytesMax));
  const [devices, places] = [names(), names()];
  const rules = readRules(reader);
  const steps: Step[] = [];
  let atMs = 0;
  for (let left = reader.varUint(stepsMax); left > 0; left--) {
    atMs += reader.varUint(forMsMax);
    steps.push({ atMs, ...readAction(reader, places) });
  }
  const withStory = story === '' ? {} : { story };
  return { version: 1, seed, devices, rules, text, places, forMs, steps, ...withStory };
}

/** Each flag announces a further field, or is itself a rule's value. */
const flags = {
  lastWriterWins: 1,
  plant: 2,
  group: 4,
  leaseMs: 16,
  withoutTokens: 32,
  belief: 64,
  protocol: 128,
};

function writeRules(writer: Writer, rules: Rules): void {
  const { voters = [], fixedTimeoutMs = 0, lastWriterWins, plant } = rules;
  const { group, leaseMs, withoutTokens, belief, protocol } = rules;
  writer.byte(
    (lastWriterWins === true ? flags.lastWriterWins : 0) +
      (plant === undefined ? 0 : flags.plant) +
      (group === undefined ? 0 : flags.group) +
      (leaseMs === undefined ? 0 : flags.leaseMs) +
      (withoutTokens === true ? flags.withoutTokens : 0) +
      (belief === undefined ? 0 : flags.belief) +
      (protocol === undefined ? 0 : flags.protocol),
  );
  writer.varUint(fixedTimeoutMs).varUint(voters.length);
  for (const voter of voters) writer.byte(voter);
  if (plant !== undefined) writer.varString(plant);
  if (group !== undefined) writeGroup(writer, group);
  if (leaseMs !== undefined) writer.varUint(leaseMs);
  if (belief !== undefined) writer.byte(beliefs.indexOf(belief));
  if (protocol !== undefined) writeProtocol(writer, protocol);
}
/** Settings are sorted by name, so that equal rules have equal bytes. */
function writeProtocol(writer: Writer, { name, settings }: ProtocolRules): void {
  const entries = Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1));
  writer.varString(name).varUint(entries.length);
  for (const [key, value] of entries) {
    writer.varString(key);
    if (typeof value === 'number') writer.byte(0).varInt(value);
    else writer.byte(1).varString(value);
  }
}
function readProtocol(reader: Reader): ProtocolRules {
  const name = reader.varString(bytesMax);
  const entries = Array.from({ length: reader.varUint(settingsMax) }, () => {
    const key = reader.varString(bytesMax);
    return [key, reader.byte() === 0 ? reader.varInt(numberMax) : reader.varString(bytesMax)] as const;
  });
  return { name, settings: Object.fromEntries(entries) };
}
function readRules(reader: Reader): Rules {
  const set = reader.byte();
  const fixedTimeoutMs = reader.varUint(forMsMax);
  const voters = readDevices(reader);
  return {
    ...(voters.length === 0 ? {} : { voters }),
    ...(fixedTimeoutMs === 0 ? {} : { fixedTimeoutMs }),
    ...((set & flags.lastWriterWins) === 0 ? {} : { lastWriterWins: true }),
    ...((set & flags.plant) === 0 ? {} : { plant: reader.varString(bytesMax) }),
    ...((set & flags.group) === 0 ? {} : { group: readGroup(reader) }),
    ...((set & flags.leaseMs) === 0 ? {} : { leaseMs: reader.varUint(forMsMax) }),
    ...((set & flags.withoutTokens) === 0 ? {} : { withoutTokens: true }),
    ...((set & flags.belief) === 0
      ? {}
      : { belief: beliefs[reader.byte()] ?? reader.fail('no such belief') }),
    ...((set & flags.protocol) === 0 ? {} : { protocol: readProtocol(reader) }),
  };
}
const readDevices = (reader: Reader): readonly number[] =>
  Array.from({ length: reader.varUint(devicesMax) }, () => reader.byte());

/** The third bit of the state came later, and is stored above the device. */
const linkByte = (to: number, state: number, bothWays: boolean): number =>
  128 * (state >> 2) + 8 * to + 2 * (state & 3) + Number(bothWays);

function writeAction(writer: Writer, action: Action, places: readonly string[]): void {
  const device = 'device' in action ? action.device : action.type === 'link' ? action.from : 0;
  writer.byte(types.indexOf(action.type) * 16 + device);
  switch (action.type) {
    case 'part':
      writer.varUint(action.groups.length);
      for (const group of action.groups) {
        writer.varUint(group.length);
        for (const one of group) writer.byte(one);
      }
      return;
    case 'link':
      writer.byte(linkByte(action.to, linkStates.indexOf(action.state), action.bothWays));
      return;
    case 'clock':
      writer.varInt(action.byMs);
      return;
    case 'disk':
      writer.byte(Number(action.full));
      return;
    case 'write':
      writer.varUint(action.at).varUint(action.remove).varString(action.insert);
      return;
    case 'book':
    case 'cancel':
      writer.varUint(places.indexOf(action.place));
      return;
    case 'ask':
      writer.varString(action.request);
      return;
    case 'heal':
    case 'kill':
    case 'start':
    case 'freeze':
    case 'thaw':
    case 'wipe':
    case 'restore':
    case 'lie':
      return;
    default:
      assertNever(action);
  }
}
function readAction(reader: Reader, places: readonly string[]): Action {
  const first = reader.byte();
  const type = types[first >> 4] ?? reader.fail('unknown step');
  const device = first & 15;
  switch (type) {
    case 'part':
      return {
        type,
        groups: Array.from({ length: reader.varUint(devicesMax) }, () => readDevices(reader)),
      };
    case 'link': {
      const rest = reader.byte();
      const state = linkStates[((rest >> 1) & 3) + 4 * (rest >> 7)] ?? reader.fail('unknown state of a link');
      return { type, from: device, to: (rest >> 3) & 15, state, bothWays: (rest & 1) === 1 };
    }
    case 'heal':
      return { type };
    case 'clock':
      return { type, device, byMs: reader.varInt(numberMax) };
    case 'disk':
      return { type, device, full: reader.byte() === 1 };
    case 'write': {
      const [at, remove] = [reader.varUint(numberMax), reader.varUint(numberMax)];
      return { type, device, at, remove, insert: reader.varString(bytesMax) };
    }
    case 'book':
    case 'cancel':
      return { type, device, place: places[reader.varUint(devicesMax)] ?? reader.fail('unknown place') };
    case 'ask':
      return { type, device, request: reader.varString(bytesMax) };
    default:
      return { type, device };
  }
}
