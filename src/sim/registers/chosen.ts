/**
 * Checks the values that quorums have on their disks, with a global view. Each chosen state must derive from
 * the one before by changes, and a ballot has one value.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { Acceptance } from '../../consensus/caspaxos/acceptor.ts';
import { compareBallots, isFast, quorumOf, type Ballot } from '../../consensus/caspaxos/ballot.ts';
import { decodeRegister } from '../../consensus/caspaxos/register-state.ts';
import { must } from '../checker.ts';

interface Proposed {
  readonly ballot: Ballot;
  readonly value: Uint8Array;
  readonly acceptedBy: Set<number>;
}
interface Chosen {
  readonly ballot: Ballot;
  readonly version: number;
  readonly value: Uint8Array | undefined;
}

export class ChosenChecker {
  readonly #acceptors: number;
  readonly #proposed = new Map<string, Proposed[]>();
  readonly #chosen = new Map<string, Chosen>();
  readonly #promised = new Map<string, Ballot>();

  constructor(acceptors: number) {
    this.#acceptors = acceptors;
  }

  written(device: number, key: string, { promised, accepted, value }: Acceptance): void {
    const name = `${device} ${key}`;
    const before = this.#promised.get(name);
    must(
      before === undefined || compareBallots(promised, before) >= 0,
      'promises never fall',
      () => `${name}: ${promised.round} after ${before?.round ?? 0}`,
    );
    this.#promised.set(name, promised);
    if (value !== undefined) this.#accepted(device, key, accepted, value);
  }

  #accepted(device: number, key: string, ballot: Ballot, value: Uint8Array): void {
    const all = this.#proposed.get(key) ?? [];
    this.#proposed.set(key, all);
    const inBallot = all.filter(proposed => compareBallots(proposed.ballot, ballot) === 0);
    let proposed = inBallot.find(one => equalBytes(one.value, value));
    must(
      proposed !== undefined || inBallot.length === 0 || isFast(ballot),
      'a ballot has one value',
      () => `${key}: ballot ${ballot.round} of ${ballot.proposer}`,
    );
    if (proposed === undefined) {
      proposed = { ballot, value, acceptedBy: new Set() };
      all.push(proposed);
    }
    proposed.acceptedBy.add(device);
    if (proposed.acceptedBy.size === quorumOf(ballot, this.#acceptors)) this.#choose(key, proposed);
  }

  /** Of two chosen states, the one with the higher ballot is the later, whichever is seen first. */
  #choose(key: string, { ballot, value: bytes }: Proposed): void {
    const state = decodeRegister(bytes);
    if (!state.ok) return;
    const { version, value } = state.value;
    const last = this.#chosen.get(key);
    const [earlier, later] =
      last !== undefined && compareBallots(last.ballot, ballot) > 0
        ? [{ ballot, version, value }, last]
        : [last, { ballot, version, value }];
    const isSame =
      earlier === undefined ||
      later.version > earlier.version ||
      (later.version === earlier.version &&
        (later.value === earlier.value ||
          (later.value !== undefined &&
            earlier.value !== undefined &&
            equalBytes(later.value, earlier.value))));
    must(
      isSame,
      'what is chosen comes from what was chosen',
      () =>
        `${key}: version ${later.version} in round ${later.ballot.round}, ${earlier?.version ?? 0} in ${earlier?.ballot.round ?? 0}`,
    );
    this.#chosen.set(key, later);
  }
}
