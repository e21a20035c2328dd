/**
 * A participant's side of try-confirm-cancel (Pardon and Pautasso 2014). Calls come twice, late and
 * out of order. The participant stores one state for each id, in the transaction of the effect. A
 * cancel that overtakes its try leaves `barred`, so that the try reserves nothing when it arrives.
 */

export const barrierPhases = ['try', 'confirm', 'cancel'] as const;
/** A phase of try-confirm-cancel. */
export type BarrierPhase = (typeof barrierPhases)[number];
/** How far a try-confirm-cancel branch has come. */
export type BarrierState = 'unknown' | 'tried' | 'confirmed' | 'cancelled' | 'barred';

/** Whether a phase passed the barrier, and whether its work must run. */
export interface BarrierResult {
  /** Carry out the phase's effect now. True at most once for each phase of an id. */
  readonly hasEffect: boolean;
  /** False for a repeated try, and for a call that contradicts an earlier one. */
  readonly isAccepted: boolean;
  /** After this call. */
  readonly state: BarrierState;
}

const transitions = {
  try: { from: 'unknown', to: 'tried' },
  confirm: { from: 'tried', to: 'confirmed' },
  cancel: { from: 'tried', to: 'cancelled' },
} as const;

export function passBarrier(state: BarrierState, phase: BarrierPhase): BarrierResult {
  const { from, to } = transitions[phase];
  if (state === from) return { hasEffect: true, isAccepted: true, state: to };
  if (phase === 'cancel' && (state === 'unknown' || state === 'barred'))
    return { hasEffect: false, isAccepted: true, state: 'barred' };
  return { hasEffect: false, isAccepted: phase !== 'try' && state === to, state };
}
