/** Participants of try-confirm-cancel sagas. */
import { checkKnown, signalOf } from '../../base/arguments.ts';
import type { Value } from '../../crdt/value.ts';
import type { BarrierPhase } from '../../replica/store/barrier.ts';
import { checkedId } from '../../replica/store/keys.ts';
import { expireReservations, participate, type Resource } from '../../replica/store/participant.ts';
import { checkFunction, isolated } from '../edits.ts';
import { checkWhole, leaseMsOf } from './checks.ts';
import type { StoreConnection, WaitOptions } from './connection.ts';
import { logDamage } from './failure.ts';

/**
 * One side of try-confirm-cancel: `store.participant` makes one, and a program may write its own,
 * for example over HTTP. Each call may be repeated. It rejects if its outcome is unknown.
 */
export interface Participant<Input = Value> {
  /** Resolves with whether the resource is reserved under `id`. */
  try(id: string, input: Input, options?: WaitOptions): Promise<boolean>;
  /** Resolves with false if nothing is reserved under `id`, or no longer. */
  confirm(id: string, options?: WaitOptions): Promise<boolean>;
  /** Also blocks a try that comes later. Resolves with false if it is already confirmed. */
  cancel(id: string, options?: WaitOptions): Promise<boolean>;
}

/** @internal */
export function participantOf(connection: StoreConnection, name: string, resource: Resource): Participant {
  checkedId(name, 'the name of a participant');
  for (const phase of ['try', 'cancel'] as const)
    checkFunction(`${phase} of a resource`, Reflect.get(resource, phase));
  // An instance of a class has fields of its own.
  if (Object.getPrototypeOf(resource) === Object.prototype)
    checkKnown('a resource', resource, ['try', 'confirm', 'cancel', 'ttlMs']);
  checkWhole('ttlMs', resource.ttlMs);
  const { transactor } = connection;
  const threw = (error: unknown): void =>
    isolated(() => {
      throw error;
    });
  if (resource.ttlMs !== undefined)
    connection.subscribe(() =>
      expireReservations(transactor, name, resource, { ttlMs: leaseMsOf(), threw, damaged: logDamage }),
    );
  const call = async (
    phase: BarrierPhase,
    id: string,
    input: Value,
    options: WaitOptions = {},
  ): Promise<boolean> => {
    const signal = signalOf(`participant.${phase}()`, options);
    checkedId(id, 'the id of a reservation');
    return connection.transact(tx => participate(tx, name, resource, { id, phase, input }), signal);
  };
  return {
    try: (id, input, options) => call('try', id, input, options),
    confirm: (id, options) => call('confirm', id, null, options),
    cancel: (id, options) => call('cancel', id, null, options),
  };
}
