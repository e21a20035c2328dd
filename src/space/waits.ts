/** The calls of a program that are waiting, for `space.inspect()`. */
import type { ReplicaDriver } from '../replica/replica-driver.ts';

/** Returns a sentence that says what a call is waiting for at this moment. */
export type Wait = () => string;

const byDriver = new WeakMap<ReplicaDriver, Set<Wait>>();

export const waitsOf = (driver: ReplicaDriver): string[] =>
  Array.from(byDriver.get(driver) ?? [], describe => describe());

/** Lists `describe` until `work` has ended, and returns `work`. */
export function waiting<Result>(
  driver: ReplicaDriver,
  describe: Wait,
  work: Promise<Result>,
): Promise<Result> {
  const waits = byDriver.get(driver) ?? new Set();
  const forget = (): boolean => waits.delete(describe);
  byDriver.set(driver, waits.add(describe));
  work.then(forget, forget);
  return work;
}

export const counted = (count: number, noun: string): string =>
  `${String(count)} ${noun}${count === 1 ? '' : 's'}`;

/** What a decision of the Raft group needs. */
export function lackedForDecision({ replica }: ReplicaDriver): string {
  const view = replica.group?.view();
  if (view === undefined || view.voters.length === 0) return 'a device that has the Raft group';
  if (view.decides) return 'the decider’s answer, or for what another device holds';
  const { reachable, voters, majority } = view;
  return `a decider; it reaches ${String(reachable)} of ${counted(voters.length, 'voter')}, and needs ${String(majority)}`;
}
