/** What leaves a replica: the effects of one step, in their order, and what it refused. */
import type { DocumentId, ReplicaId } from '../base/ids.ts';
import { Counters, type TraceEvent } from '../base/trace.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { Effect, Token } from './effects.ts';

/** Each is a separate function, so an object that needs some of them can take them with `...output`. */
export interface Output {
  /** What was refused or dropped, by reason. */
  readonly refusals: Counters;
  readonly newToken: () => Token;
  readonly emit: (effect: Effect) => void;
  readonly trace: (event: TraceEvent) => void;
  readonly refuse: (reason: string, from: ReplicaId | undefined) => void;
  /** Changes that one author makes to a text in one step count as one change. */
  readonly textChanged: (documentId: DocumentId, changes: readonly TextChange[], author: ReplicaId) => void;
  /** Ends the step, and returns its effects. */
  readonly drain: () => readonly Effect[];
}

/** `pack` may rewrite the effects of each step. */
export function outputOf(traced: boolean, pack: (effects: readonly Effect[]) => readonly Effect[]): Output {
  const refusals = new Counters();
  /** For each text, the last of these effects that is about it. */
  const latest = new Map<DocumentId, { readonly author: ReplicaId; readonly changes: TextChange[] }>();
  let effects: Effect[] = [];
  let lastToken = 0;
  const emit = (effect: Effect): void => {
    effects.push(effect);
  };
  const trace = (event: TraceEvent): void => {
    if (traced) emit({ type: 'trace', event });
  };
  return {
    refusals,
    newToken: () => ++lastToken,
    emit,
    trace,
    refuse: (reason, from) => {
      refusals.add(reason);
      trace(from === undefined ? { type: 'refused', reason } : { type: 'refused', reason, from });
    },
    textChanged: (documentId, changes, author) => {
      const before = latest.get(documentId);
      if (before?.author === author) {
        for (const change of changes) before.changes.push(change);
        return;
      }
      const effect = { type: 'text-changed' as const, documentId, changes: [...changes], author };
      latest.set(documentId, effect);
      emit(effect);
    },
    drain: () => {
      const drained = effects;
      effects = [];
      latest.clear();
      return pack(drained);
    },
  };
}
