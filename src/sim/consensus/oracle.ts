/**
 * A reference state machine that no fault can reach. It applies each entry when it is first committed; the
 * members' machines, and all answers to clients, must agree with it.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { Result } from '../../consensus/machine/commands.ts';
import { decodeEntry } from '../../consensus/machine/entries-codec.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import { must } from '../checker.ts';
import type { MemberId } from '../../consensus/member.ts';

export class Oracle {
  readonly machine = new Machine();
  /** Every change there ever was, in order: the workload deletes nothing. */
  readonly changes: { readonly key: string; readonly revision: number }[] = [];
  readonly #answers = new Map<string, Result>();
  readonly #tokens = new Map<string, number>();
  readonly #owners = new Map<string, string>();
  readonly #guarded = new Map<string, number>();
  /** The encoded machine, and the index at which it was encoded. */
  #bytes = new Uint8Array(0);
  #bytesAt = -1;
  /** Machines that were found equal, and at which index. */
  readonly #same = new WeakMap<Machine, number>();

  constructor() {
    this.machine.apply(1, new Uint8Array(0));
  }
  committed(index: number, data: Uint8Array, author?: MemberId): void {
    const { machine } = this;
    const revision = machine.revision;
    const applied = machine.apply(index, data, author);
    if (applied.type !== 'request' || applied.answer.type !== 'answered') return;
    const { session, sequence, answer } = applied;
    const name = `${session}/${sequence}`;
    const known = this.#answers.get(name);
    if (known !== undefined) {
      must(
        machine.revision === revision,
        'each request is carried out once',
        () => `${name} changed the store again`,
      );
      must(
        resultText(known) === resultText(answer.result),
        'each request is answered alike',
        () => `${name} first ${resultText(known)}, then ${resultText(answer.result)}`,
      );
      return;
    }
    this.#answers.set(name, answer.result);
    this.#onResult(data, answer.result, machine.revision > revision);
  }
  #onResult(data: Uint8Array, result: Result, changed: boolean): void {
    const decoded = decodeEntry(data);
    if (!decoded.ok || decoded.value.type !== 'request') return;
    const { command } = decoded.value;
    if (command.type === 'acquire' && result.type === 'acquired') {
      const before = this.#tokens.get(command.lock) ?? 0;
      // A holder that asks again gets the same token.
      must(result.token >= before, 'tokens rise', () => `${command.lock}: ${result.token} after ${before}`);
      this.#tokens.set(command.lock, result.token);
    }
    if (command.type === 'transaction' && result.type === 'transacted' && changed)
      for (const operation of result.succeeded ? command.operations : command.otherwise)
        if (operation.type === 'put') this.changes.push({ key: operation.key, revision: result.revision });
    if (command.type === 'transaction' && result.type === 'transacted' && result.succeeded) {
      for (const comparison of command.comparisons) {
        if (comparison.type !== 'holds') continue;
        const before = this.#guarded.get(comparison.lock) ?? 0;
        must(
          comparison.token >= before,
          'a stale token is refused',
          () => `${comparison.lock}: ${comparison.token} wrote after ${before}`,
        );
        this.#guarded.set(comparison.lock, comparison.token);
      }
    }
    if (result.type === 'wish' && 'wish' in command && 'place' in result.state) {
      const resource = 'resource' in command ? command.resource : undefined;
      if (resource === undefined) return;
      const place = `${resource}/${result.state.place}`;
      const owner = this.#owners.get(place);
      if (owner !== undefined && owner !== command.wish)
        must(
          !this.#isIts(owner, result.state.place),
          'a place is booked once',
          () => `${place}: ${owner}, ${command.wish}`,
        );
      this.#owners.set(place, command.wish);
    }
  }
  #isIts(requestId: string, place: number): boolean {
    const state = this.machine.wish(requestId);
    return state !== undefined && 'place' in state && state.place === place;
  }

  /**
   * A member that has applied as many entries must be equal, byte for byte. One that was equal, and has not
   * advanced, is not compared again.
   */
  compare({
    driver,
    member,
  }: {
    readonly driver: { readonly machine: Machine } | undefined;
    readonly member: MemberId;
  }): boolean {
    const { index } = this.machine;
    if (driver?.machine.index !== index) return false;
    if (this.#same.get(driver.machine) === index) return true;
    if (this.#bytesAt !== index) {
      this.#bytes = this.machine.snapshot();
      this.#bytesAt = index;
    }
    must(
      equalBytes(driver.machine.snapshot(), this.#bytes),
      'machines agree',
      () => `${member} differs at ${index}`,
    );
    this.#same.set(driver.machine, index);
    return true;
  }
}

export const resultText = (result: Result): string =>
  JSON.stringify(result, (_key, value: unknown) => (value instanceof Uint8Array ? [...value].join() : value));
