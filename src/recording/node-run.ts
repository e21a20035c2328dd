/**
 * The file that `peerloom check` writes and the Lab opens (docs/protocols/node-run.md). It holds data
 * only. The Lab shares its origin with people's keys, so it trusts nothing in the file.
 */
export const runBytesMax = 32_000_000;
export const runNodesMax = 100;
export const runPartitionsMax = 200;
/** The diagram's axis costs a step for each second. */
const runMsMax = 10_000_000;
const eventsMax = 200_000;

/** A line of a node's log, or of an explanation. */
export interface Note {
  readonly atMs: number;
  readonly node: string;
  readonly text: string;
}

export interface RunMessage {
  readonly from: string;
  readonly to: string;
  readonly sentMs: number;
  /** When it arrives, unless it is lost. */
  readonly dueMs: number;
  readonly isLost: boolean;
  readonly type: string;
  /** JSON, cut off if it is very long. */
  readonly body: string;
}

/** The nodes of `side` and the other nodes cannot reach each other. */
export interface Partition {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly side: readonly string[];
  /** With an empty `side`: all nodes in a circle, where each reaches only the majority around it. */
  readonly ring?: readonly string[];
}

/** What went wrong, and where and when it showed. */
export interface Failure<Kind extends string = string> extends Note {
  readonly kind: Kind;
  readonly evidence: readonly Note[];
}

/** Pinned: stored by field name. */
export interface NodeRun {
  readonly format: 'peerloom-run';
  readonly version: 1;
  readonly workload: string;
  /** Null for a run in real time. */
  readonly seed: number | null;
  readonly nodes: readonly string[];
  /** Those that the nodes used. */
  readonly services: readonly string[];
  readonly endsMs: number;
  readonly failure: Failure | null;
  readonly partitions: readonly Partition[];
  readonly messages: readonly RunMessage[];
  readonly logs: readonly Note[];
  /** The oldest messages or log lines were left out, to stay within `runBytesMax`. */
  readonly isTruncated: boolean;
}

type Test = (value: unknown) => boolean;
const isBoolean: Test = value => typeof value === 'boolean';
const isTime: Test = value => typeof value === 'number' && value >= 0 && value <= runMsMax;
const isName: Test = value => typeof value === 'string' && value.length <= 100;
const isText: Test = value => typeof value === 'string' && value.length <= 20_000;
const listOf =
  (test: Test, most: number): Test =>
  value =>
    Array.isArray(value) && value.length <= most && value.every(test);
const fieldOf = (value: unknown, name: string): unknown =>
  (value as Record<string, unknown> | null | undefined)?.[name];
const badField = (value: unknown, tests: Record<string, Test>): string | undefined =>
  Object.entries(tests).find(([name, test]) => !test(fieldOf(value, name)))?.[0];
const objectOf =
  (tests: Record<string, Test>): Test =>
  value =>
    badField(value, tests) === undefined;

export type DecodedRun =
  | { readonly ok: true; readonly run: NodeRun }
  | { readonly ok: false; readonly reason: string };

export function decodeRun(json: string): DecodedRun {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return { ok: false, reason: 'It is not JSON in UTF-8, or it is incomplete.' };
  }
  if (fieldOf(value, 'format') !== 'peerloom-run')
    return { ok: false, reason: 'It is not a run that “peerloom check” recorded.' };
  if (fieldOf(value, 'version') !== 1) return { ok: false, reason: 'It needs a newer version of the Lab.' };
  const note = { atMs: isTime, node: isName, text: isText };
  const message = {
    from: isName,
    to: isName,
    sentMs: isTime,
    dueMs: isTime,
    isLost: isBoolean,
    type: isName,
    body: isText,
  };
  const isNodes = listOf(isName, runNodesMax);
  const isFailure = objectOf({ ...note, kind: isName, evidence: listOf(objectOf(note), 100) });
  const field = badField(value, {
    workload: isName,
    seed: seed => seed === null || Number.isSafeInteger(seed),
    nodes: isNodes,
    services: isNodes,
    endsMs: isTime,
    failure: failure => failure === null || isFailure(failure),
    partitions: listOf(
      objectOf({
        fromMs: isTime,
        untilMs: isTime,
        side: isNodes,
        ring: ring => ring === undefined || isNodes(ring),
      }),
      runPartitionsMax,
    ),
    messages: listOf(objectOf(message), eventsMax),
    logs: listOf(objectOf(note), eventsMax),
    isTruncated: isBoolean,
  });
  if (field !== undefined) return { ok: false, reason: `Its field “${field}” is damaged or too large.` };
  return { ok: true, run: value as NodeRun };
}
