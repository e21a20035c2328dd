/** The earlier and the later state of a text, each with the ids of its characters. */
import { lastWhere } from '../../../base/search.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import type { TextRange } from '../../text/positions.ts';

/** Consecutive characters that the earlier state shows (`was`), the later one (`is`), or both. */
export interface Stretch<Cause> extends KnownText {
  readonly was: boolean;
  readonly is: boolean;
  /** What added or removed them. */
  readonly cause?: Cause | undefined;
}

export interface Placed<Cause> extends Stretch<Cause> {
  readonly at: number;
  /** Where it is in the other state, or would be. */
  readonly otherAt: number;
}

export class State<Cause> {
  readonly stretches: Placed<Cause>[] = [];
  text = '';

  /** The stretches of a range, cut to it. */
  in({ from, to }: TextRange): Placed<Cause>[] {
    const { stretches } = this;
    const found: Placed<Cause>[] = [];
    const first = lastWhere(stretches.length, n => (stretches[n] as Placed<Cause>).at <= from);
    for (
      let n = Math.max(0, first), one = stretches[n];
      one && one.at < to && from < to;
      one = stretches[++n]
    ) {
      const skipped = Math.max(0, from - one.at);
      const text = one.text.slice(skipped, to - one.at);
      found.push({ ...one, id: idAt(one.id, skipped), text, at: one.at + skipped });
    }
    return found;
  }

  /** Characters with consecutive ids are one piece. */
  piecesIn(range: TextRange): KnownText[] {
    const pieces: KnownText[] = [];
    for (const { id, text } of this.in(range)) {
      const last = pieces.at(-1);
      const goesOn = last?.id.replicaId === id.replicaId && last.id.counter + last.text.length === id.counter;
      if (goesOn) pieces[pieces.length - 1] = { id: last.id, text: last.text + text };
      else pieces.push({ id, text });
    }
    return pieces;
  }

  idAt(at: number): OpId | undefined {
    return at < 0 || at >= this.text.length ? undefined : this.in({ from: at, to: at + 1 })[0]?.id;
  }

  positionOf({ replicaId, counter }: OpId): number | undefined {
    const one = this.stretches.find(
      ({ id, text }) =>
        id.replicaId === replicaId && id.counter <= counter && counter < id.counter + text.length,
    );
    return one && one.at + counter - one.id.counter;
  }

  slice({ from, to }: TextRange): string {
    return this.text.slice(from, to);
  }

  /** The ends of the text count as line breaks. */
  charAt(at: number): string {
    return this.text[at] ?? '\n';
  }
}

export interface States<Cause> {
  readonly was: State<Cause>;
  readonly is: State<Cause>;
}

/** `stretches`: in the order of the text. */
export function statesOf<Cause>(stretches: Iterable<Stretch<Cause>>): States<Cause> {
  const [was, is] = [new State<Cause>(), new State<Cause>()];
  for (const stretch of stretches) {
    const [wasAt, isAt] = [was.text.length, is.text.length];
    if (stretch.text === '') continue;
    if (stretch.was) {
      was.stretches.push({ ...stretch, at: wasAt, otherAt: isAt });
      was.text += stretch.text;
    }
    if (stretch.is) {
      is.stretches.push({ ...stretch, at: isAt, otherAt: wasAt });
      is.text += stretch.text;
    }
  }
  return { was, is };
}
