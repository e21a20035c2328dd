/**
 * A story is the guided page of an experiment: short scenes, a question, what to draw, and what else
 * to try. Everything that it claims is an `Expectation`, which a test checks against the run.
 */
import type { DeviceIndex, Experiment, Prose, Rules, Settings, Step } from '../recording/experiment.ts';
import type { Badge, Block, Cell } from '../recording/picture.ts';
import type { MessageKind, Recording } from '../recording/recording.ts';
import type { Timeline } from '../recording/diagram/timeline.ts';
import { hasEffect } from './device-faults.ts';
import type { ModuleId } from './handbook.ts';

export interface Expectation {
  readonly words: string;
  readonly isSo: (recording: Recording) => boolean;
}

/** How a variant differs from the story's own experiment. */
export interface Change {
  /** Replaces the rules. */
  readonly rules?: Rules;
  /** Replaces these settings of the protocol. */
  readonly settings?: Settings;
  readonly drop?: (step: Step) => boolean;
  readonly add?: readonly Step[];
  readonly forMs?: number;
}

/** One or two sentences, and the moment that they describe. */
export interface Scene {
  readonly text: Prose;
  readonly atMs: number;
  /** Highlights the messages whose labels match, sent since `sinceMs`: by default, since the scene before. */
  readonly highlight?: RegExp;
  readonly sinceMs?: number;
  /** Shows a variant of the experiment. */
  readonly change?: Change;
  /** The one scene whose picture shows the idea best. */
  readonly isKey?: true;
}

/** "Try it": a variant that runs from `atMs`. */
export interface Try {
  readonly title: string;
  readonly text: Prose;
  readonly atMs: number;
  readonly change: Change;
  readonly expect: Expectation;
}

/** The same steps under other rules, one row each. The page runs them and fills in the table. */
export interface Comparison {
  readonly type: 'comparison';
  readonly title: string;
  readonly note?: string;
  readonly columns: readonly string[];
  readonly variants: readonly { readonly name: string; readonly change: Change }[];
  readonly measure: (recording: Recording) => readonly Cell[];
}
/** `logs`: all logs side by side. `clocks`: the edits in the order of four clocks. */
export type PanelItem = Block | Comparison | { readonly type: 'logs' | 'clocks' };

/** What is drawn. A protocol brings its picture in the recording, and needs no view. */
export interface View {
  /** The kinds of messages that are shown at first. */
  readonly kinds?: readonly MessageKind[];
  /** The panel takes the centre, and the map the margin. */
  readonly isPictureCentral?: true;
  /** Hides leaders and followers, where consensus is not the subject. */
  readonly hidesRoles?: true;
  /** A click on a device opens it beside its place on the map, so that the panel stays in sight. */
  readonly opensDevicesInPlace?: true;
  readonly badges?: (timeline: Timeline, ms: number, device: DeviceIndex) => readonly Badge[];
  readonly panel?: (timeline: Timeline, ms: number) => readonly PanelItem[];
}

/** A setting of the protocol that the visitor can change. */
export interface Control {
  readonly setting: string;
  readonly label: string;
  readonly options: readonly (string | number)[];
  /** Another setting, which this one may not exceed. */
  readonly atMost?: string;
}

export interface Question {
  readonly asks: Prose;
  readonly answer: Prose;
}

/** What the list knows of a story without loading it. */
export interface Listing {
  /** Also the name of its file. */
  readonly id: string;
  /** The concept: "Raft: leader election". */
  readonly title: string;
  readonly subtitle: string;
  readonly module: ModuleId;
  /** What it is found by, spelled as in `handbook.ts`. Its text names each of them. */
  readonly terms: readonly string[];
}

/** A listing in the built Lab. */
export interface Entry extends Listing {
  /** The address of the recording that the build made. */
  readonly recording: string;
  load(): Promise<Story>;
}

export interface Story extends Listing {
  /** For teachers: what a student can do afterwards. */
  readonly goal: Prose;
  readonly setup: readonly Scene[];
  /** Asked below the last scene of `setup`. */
  readonly question: Prose;
  readonly answers: readonly { readonly words: Prose; readonly isRight: boolean; readonly reply: Prose }[];
  readonly explanation: readonly Scene[];
  readonly concept: {
    readonly called: Prose;
    readonly paper: Prose;
    /** Where Peerloom's code, or this run, departs from the paper. */
    readonly differs: Prose;
    readonly usedIn: Prose;
    /** A path in the repository. */
    readonly source: string;
  };
  readonly tries: readonly Try[];
  /** More questions for a class. */
  readonly questions: readonly Question[];
  readonly view?: View;
  readonly controls?: readonly Control[];
  /** Where a control changes how many devices there are. */
  readonly devicesOf?: (settings: Settings) => readonly string[];
  readonly experiment: Experiment;
  readonly mustHappen: readonly Expectation[];
  /**
   * The hash of its run, which must be the same in every JavaScript engine. The test prints the right one.
   */
  readonly hash: string;
}

export const scenesOf = ({ setup, explanation }: Story): readonly Scene[] => [...setup, ...explanation];

export function changed(experiment: Experiment, change: Change = {}): Experiment {
  const { rules = experiment.rules, settings, drop, add = [], forMs = experiment.forMs } = change;
  const { protocol } = rules;
  return {
    ...experiment,
    forMs,
    rules:
      protocol === undefined
        ? rules
        : { ...rules, protocol: { ...protocol, settings: { ...protocol.settings, ...settings } } },
    steps: [...experiment.steps.filter(step => drop?.(step) !== true), ...add].sort(
      (a, b) => a.atMs - b.atMs,
    ),
  };
}

/**
 * The same steps under other rules. Steps at a device that is gone under them are dropped, and so are faults that
 * have lost their effect. New devices join the largest side of each partition.
 */
export function underRules(experiment: Experiment, rules: Rules, story?: Story): Experiment {
  const isOwnProtocol = rules.protocol?.name === story?.experiment.rules.protocol?.name;
  const settings = isOwnProtocol ? rules.protocol?.settings : undefined;
  const devices = (settings && story?.devicesOf?.(settings)) ?? experiment.devices;
  const exists = (device: DeviceIndex): boolean => device < devices.length;
  const steps = experiment.steps.flatMap((step): Step | readonly Step[] => {
    if (step.type === 'part') {
      const sides = step.groups.map(group => group.filter(exists)).filter(({ length }) => length > 0);
      const added = [...devices.keys()]
        .slice(experiment.devices.length)
        .filter(one => !sides.flat().includes(one));
      const [largest] = sides.toSorted((a, b) => b.length - a.length);
      return { ...step, groups: sides.map(side => (side === largest ? [...side, ...added] : side)) };
    }
    if (step.type === 'link') return exists(step.from) && exists(step.to) ? step : [];
    return step.type === 'heal' || (exists(step.device) && hasEffect({ rules, devices }, step)) ? step : [];
  });
  return { ...experiment, rules, devices, steps };
}

/** Deep equality, whatever the order of keys: one of the two may have come out of a link. */
export const isSame = (one: unknown, other: unknown): boolean =>
  one === other || canonical(one) === canonical(other);
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, inner: unknown) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
