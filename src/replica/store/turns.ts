/**
 * Lets a commit that compares the head get through while others keep writing.
 *
 * Such a commit fails whenever any other lands first, so a client near the leader would starve one that is a
 * round trip away. Therefore the failure itself stores a claim, and the other clients hold back their commits
 * until the claims before them are gone. Isolation does not depend on this: a client that ignores claims only
 * causes another failure.
 */
import { transactionOpsMax } from '../../base/limits.ts';
import type { Clock, Random } from '../../base/ports.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { transaction, type Transaction, type Version } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';

const prefix = 'store/turn/';
const claims = prefixRange(prefix);
/** The first claim is deleted if it is neither used nor renewed for this long: its client may be gone. */
const claimMs = 2000;

export class Turns {
  readonly #clock: Clock;
  readonly #random: Random;
  #key: string | undefined;
  #first: { readonly claim: Version; readonly sinceMs: number } | undefined;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** `commit`, which also claims a turn if it fails and gives it up if it succeeds. */
  claiming(commit: Transaction): Transaction {
    const key = (this.#key ??= prefix + this.#random.below(2 ** 32).toString(16));
    // Without room for the deletion, `withdrawal` follows.
    const operations = [...commit.operations, { type: 'delete', key } as const].slice(0, transactionOpsMax);
    return transaction(commit.comparisons, operations, [{ type: 'put', key, value: new Uint8Array(0) }]);
  }
  /** The command that deletes this client's claim, if it has one. */
  withdrawal(machine: Machine): Transaction | undefined {
    const claim = this.#own(machine);
    return claim && deletionOf(claim);
  }
  /** What a commit that has waited since `revision` does now. A command deletes an expired claim. */
  next(machine: Machine, revision: number): 'commit' | 'wait' | Transaction {
    const read = machine.range(claims);
    const [claim] = read.ok ? read.items.toSorted((a, b) => a.createdRevision - b.createdRevision) : [];
    const place = this.#own(machine)?.createdRevision ?? revision + 1;
    if (claim === undefined || claim.createdRevision >= place) return 'commit';
    const nowMs = this.#clock.monotonicMs();
    if (this.#first?.claim !== claim) this.#first = { claim, sinceMs: nowMs };
    return nowMs - this.#first.sinceMs < claimMs ? 'wait' : deletionOf(claim);
  }

  #own(machine: Machine): Version | undefined {
    return this.#key === undefined ? undefined : machine.get(this.#key);
  }
}

const deletionOf = ({ key, revision }: Version): Transaction =>
  transaction([{ type: 'revision', key, revision }], [{ type: 'delete', key }]);
