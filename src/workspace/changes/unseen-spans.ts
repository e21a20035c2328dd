/**
 * Which batches of a document this device's person has not seen. The version last seen is the log without them.
 * It is a list of spans and no vector clock, since what changes under the person's eyes is seen while older
 * changes are still marked. Pure.
 */
import type { ReplicaId } from '../../base/ids.ts';

/** Pinned: stored by field name. */
export interface Span {
  readonly log: ReplicaId;
  /** Its batches with `from <= sequence < to` are unseen, as far as they change the document. */
  readonly from: number;
  readonly to: number;
  /** The stamps of its first and last batch. */
  readonly fromMs: number;
  readonly toMs: number;
  /** A later batch of this log was seen, so the span does not grow. */
  readonly isClosed?: true;
}

export interface Arrival {
  readonly log: ReplicaId;
  readonly sequence: number;
  readonly wallMs: number;
  readonly isSeen: boolean;
}

/** Batches of one log arrive in order. */
export function withArrival(
  spans: readonly Span[],
  { log, sequence, wallMs, isSeen }: Arrival,
): readonly Span[] {
  const at = spans.findLastIndex(span => span.log === log && span.isClosed !== true);
  const open = spans[at];
  const end = { to: sequence + 1, toMs: wallMs };
  if (open !== undefined) return spans.with(at, isSeen ? { ...open, isClosed: true } : { ...open, ...end });
  return isSeen ? spans : [...spans, { log, from: sequence, fromMs: wallMs, ...end }];
}

/** What is left once `seen` was shown. A span may have grown since. */
export const without = (spans: readonly Span[], seen: readonly Span[]): Span[] =>
  spans.flatMap(span => {
    const shown = seen.filter(({ log, from }) => log === span.log && from <= span.from);
    const from = Math.max(span.from, ...shown.map(({ to }) => to));
    return from < span.to ? { ...span, from } : [];
  });
