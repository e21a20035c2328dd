/**
 * Validates an experiment from outside: a link that somebody sent, or a message to the Worker. What is
 * invalid, or would take too long to run, is refused with a reason; what this version does not know is left
 * out.
 */
import { engineNames, type GroupRules } from './engine-rules.ts';
import {
  beliefs,
  type Action,
  type DeviceIndex,
  type Experiment,
  type ProtocolRules,
  type Rules,
  type Step,
} from './experiment.ts';

/** From nine devices on, peers relay messages, which is another subject: docs/simulation.md. */
export const devicesMax = 9;
export const forMsMax = 120_000;
export const stepsMax = 500;
export const placesMax = 8;
export const settingsMax = 16;
const settingMax = 1_000_000;
/** The length limit of the shared page's initial text, and of one edit. */
export const textMax = 2000;
/** The limit on all text that is written, so that it fits into a link. */
const writtenMax = 20_000;
export const nameMax = 24;
const idMax = 64;
const clockMsMax = 366 * 24 * 3_600_000;

export type ReadExperiment =
  | { readonly ok: true; readonly experiment: Experiment }
  | { readonly ok: false; readonly reason: string };

/** Thrown within this file alone. */
class Refused extends Error {
  override readonly name = 'Refused';
}
const refuse = (reason: string): never => {
  throw new Refused(reason);
};

export function readExperiment(value: unknown): ReadExperiment {
  try {
    return { ok: true, experiment: experimentIn(fieldsOf(value, 'an experiment')) };
  } catch (error) {
    if (error instanceof Refused) return { ok: false, reason: error.message };
    throw error;
  }
}

type Fields = Readonly<Record<string, unknown>>;

function fieldsOf(value: unknown, what: string): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : refuse(`This is not ${what}.`);
}
function listOf(value: unknown, most: number, what: string): readonly unknown[] {
  if (!Array.isArray(value)) return refuse(`There is no list of ${what}.`);
  return value.length <= most ? value : refuse(`There are more than ${most} ${what}.`);
}
function textOf(value: unknown, most: number, what: string): string {
  if (typeof value !== 'string') return refuse(`${what} is no text.`);
  return value.length <= most ? value : refuse(`${what} is longer than ${most} characters.`);
}
function wholeOf(value: unknown, least: number, most: number, what: string): number {
  const isWhole = typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most;
  return isWhole ? value : refuse(`${what} is no whole number from ${least} to ${most}.`);
}
/** A visitor can stop between two milliseconds; a link has whole ones, and must give the same run. */
function timeOf(value: unknown, what: string): number {
  const isTime = typeof value === 'number' && value >= 0 && value <= forMsMax;
  return isTime ? Math.round(value) : refuse(`${what} is no time within ${forMsMax / 1000} s.`);
}
function oneOf<Name extends string>(value: unknown, names: readonly Name[], what: string): Name {
  return names.find(name => name === value) ?? refuse(`${what} is not known.`);
}

function experimentIn(fields: Fields): Experiment {
  if (fields.version !== 1) return refuse('This experiment is of a newer version.');
  const devices = listOf(fields.devices, devicesMax, 'devices').map(name =>
    textOf(name, nameMax, 'The name of a device'),
  );
  if (devices.length === 0) return refuse('There is no device.');
  const forMs = timeOf(fields.forMs, 'The end');
  const places = listOf(fields.places, placesMax, 'places').map(name => textOf(name, nameMax, 'A place'));
  const steps = listOf(fields.steps, stepsMax, 'steps').map(step =>
    stepIn(fieldsOf(step, 'a step'), devices.length, places),
  );
  const written = steps.reduce((sum, step) => sum + (step.type === 'write' ? step.insert.length : 0), 0);
  if (written > writtenMax) return refuse(`More than ${writtenMax} characters are written.`);
  if (steps.some(({ atMs }, n) => atMs < (steps[n - 1]?.atMs ?? 0)))
    return refuse('The steps are not in the order of their times.');
  return {
    version: 1,
    seed: textOf(fields.seed, idMax, 'The seed'),
    devices,
    rules: rulesIn(fieldsOf(fields.rules, 'a list of rules'), devices.length),
    text: textOf(fields.text, textMax, 'The text of the page'),
    places,
    forMs,
    steps,
    ...(fields.story === undefined ? {} : { story: textOf(fields.story, idMax, 'The story') }),
  };
}

function rulesIn(
  { voters, fixedTimeoutMs, lastWriterWins, plant, group, leaseMs, withoutTokens, belief, protocol }: Fields,
  devices: number,
): Rules {
  const chosen = voters === undefined ? undefined : devicesIn(voters, devices);
  if (chosen?.length === 0) return refuse('Nobody votes.');
  return {
    ...(chosen === undefined ? {} : { voters: chosen }),
    ...(fixedTimeoutMs === undefined
      ? {}
      : { fixedTimeoutMs: wholeOf(fixedTimeoutMs, 100, forMsMax, 'The timeout') }),
    ...(lastWriterWins === true ? { lastWriterWins } : {}),
    ...(plant === undefined ? {} : { plant: textOf(plant, idMax, 'The name of a bug') }),
    ...(group === undefined ? {} : { group: groupIn(fieldsOf(group, 'a group'), devices) }),
    ...(leaseMs === undefined ? {} : { leaseMs: wholeOf(leaseMs, 500, forMsMax, 'A lease') }),
    ...(withoutTokens === true ? { withoutTokens } : {}),
    ...(belief === undefined ? {} : { belief: oneOf(belief, beliefs, 'What was believed') }),
    ...(protocol === undefined ? {} : { protocol: protocolIn(fieldsOf(protocol, 'a protocol')) }),
  };
}
function protocolIn({ name, settings }: Fields): ProtocolRules {
  const entries = Object.entries(fieldsOf(settings, 'a list of settings'));
  if (entries.length > settingsMax) return refuse(`There are more than ${settingsMax} settings.`);
  const valueIn = (value: unknown): string | number =>
    typeof value === 'number'
      ? wholeOf(value, -settingMax, settingMax, 'A setting')
      : textOf(value, idMax, 'A setting');
  return {
    name: textOf(name, idMax, 'The name of a protocol'),
    settings: Object.fromEntries(
      entries.map(([key, value]) => [textOf(key, idMax, 'The name of a setting'), valueIn(value)]),
    ),
  };
}
function groupIn({ engine, twins, withoutChance, earlyCheckpoints }: Fields, devices: number): GroupRules {
  const [one, other] = twins === undefined ? [] : devicesIn(twins, devices);
  const pair = one === undefined || other === undefined ? undefined : ([one, other] as const);
  return {
    engine: oneOf(engine, engineNames, 'The engine'),
    ...(withoutChance === true ? { withoutChance } : {}),
    ...(earlyCheckpoints === true ? { earlyCheckpoints } : {}),
    ...(pair === undefined ? {} : { twins: pair }),
  };
}

const deviceIn = (value: unknown, devices: number): DeviceIndex =>
  wholeOf(value, 0, devices - 1, 'A device of a step');
function devicesIn(value: unknown, devices: number): readonly DeviceIndex[] {
  const all = listOf(value, devices, 'devices in a group').map(device => deviceIn(device, devices));
  return new Set(all).size === all.length ? all : refuse('A device is in a group twice.');
}

const stepTypes = [
  ...['part', 'link', 'heal', 'kill', 'start', 'freeze', 'thaw', 'wipe', 'clock', 'disk'],
  ...['write', 'book', 'cancel', 'restore', 'lie', 'ask'],
] as readonly Action['type'][];

function stepIn(fields: Fields, devices: number, places: readonly string[]): Step {
  return { atMs: timeOf(fields.atMs, 'The time of a step'), ...actionIn(fields, devices, places) };
}
function actionIn(fields: Fields, devices: number, places: readonly string[]): Action {
  const type = oneOf(fields.type, stepTypes, 'What a step does');
  const device = () => deviceIn(fields.device, devices);
  switch (type) {
    case 'part': {
      const groups = listOf(fields.groups, devices, 'groups').map(group => devicesIn(group, devices));
      const all = groups.flat();
      return new Set(all).size === all.length ? { type, groups } : refuse('A device is in two groups.');
    }
    case 'link': {
      const [from, to] = [deviceIn(fields.from, devices), deviceIn(fields.to, devices)];
      const state = oneOf(fields.state, ['whole', 'slow', 'lossy', 'cut', 'held'], 'The state of a link');
      return { type, from, to, state, bothWays: fields.bothWays === true };
    }
    case 'heal':
      return { type };
    case 'clock':
      return {
        type,
        device: device(),
        byMs: wholeOf(fields.byMs, -clockMsMax, clockMsMax, 'A change of a clock'),
      };
    case 'disk':
      return { type, device: device(), full: fields.full === true };
    case 'write':
      return {
        type,
        device: device(),
        at: wholeOf(fields.at, 0, 2 ** 31, 'A place in the text'),
        remove: wholeOf(fields.remove, 0, 2 ** 31, 'A length of text'),
        insert: textOf(fields.insert, textMax, 'What is written'),
      };
    case 'book':
    case 'cancel':
      return { type, device: device(), place: oneOf(fields.place, places, 'What is booked') };
    case 'ask':
      return { type, device: device(), request: textOf(fields.request, idMax, 'A request') };
    case 'kill':
    case 'start':
    case 'freeze':
    case 'thaw':
    case 'wipe':
    case 'restore':
    case 'lie':
      return { type, device: device() };
  }
}
