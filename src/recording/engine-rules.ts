/**
 * The rules of an experiment with a bare consensus group: there are no replicas, so it shows only what the
 * engine sends and writes.
 */
import type { Reader, Writer } from '../base/codec.ts';
import type { DeviceIndex } from './experiment.ts';

/** A link encodes each by its index: add new ones at the end. */
export const engineNames = ['raft', 'multi-paxos', 'zab', 'tendermint', 'caspaxos', 'pbft'] as const;
export type EngineName = (typeof engineNames)[number];

export interface GroupRules {
  readonly engine: EngineName;
  /** These two devices run one member, with one key: it may equivocate. */
  readonly twins?: readonly [DeviceIndex, DeviceIndex];
  /** Replaces random timeouts by equal ones. */
  readonly withoutChance?: true;
  /** PBFT takes a checkpoint every third request, so that a short run shows one. */
  readonly earlyCheckpoints?: true;
}

const isWithoutChance = 1;
const hasTwins = 2;
const hasEarlyCheckpoints = 4;

export function writeGroup(
  writer: Writer,
  { engine, twins, withoutChance, earlyCheckpoints }: GroupRules,
): void {
  writer.byte(engineNames.indexOf(engine));
  writer.byte(
    (withoutChance === true ? isWithoutChance : 0) +
      (twins === undefined ? 0 : hasTwins) +
      (earlyCheckpoints ? hasEarlyCheckpoints : 0),
  );
  for (const twin of twins ?? []) writer.byte(twin);
}
export function readGroup(reader: Reader): GroupRules {
  const engine = engineNames[reader.byte()] ?? reader.fail('unknown engine');
  const more = reader.byte();
  return {
    engine,
    ...((more & isWithoutChance) === 0 ? {} : { withoutChance: true }),
    ...((more & hasEarlyCheckpoints) === 0 ? {} : { earlyCheckpoints: true }),
    ...((more & hasTwins) === 0 ? {} : { twins: [reader.byte(), reader.byte()] }),
  };
}
