/**
 * The time axis, with a lens at the moment shown. Twenty seconds fill the picture, in which a message's
 * flight takes two pixels. So the time around the moment is enlarged, the rest is compressed, and all of it
 * stays visible (after Furnas, "Generalized fisheye views", 1986, with a flat lens: inside as outside,
 * messages of one speed are parallel).
 *
 * The moment itself is where it would be without a lens, so that it stays under the pointer that drags it.
 * Pure.
 */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  readonly fromX: number;
  readonly toX: number;
}

/** In the lens; a message of 40 ms is 30 pixels wide. */
const lensPxPerMs = 0.75;
const lensMs = 200;
/** The lens takes at most this share of each side. */
const lensShareMax = 0.55;

export class DiagramScale {
  readonly beginsMs: number;
  readonly endsMs: number;
  readonly left: number;
  readonly right: number;
  /** Before the lens, its two halves, and after it. */
  readonly spans: readonly [Span, Span, Span, Span];

  /** `isFlat`: without a lens. `zoom`: how many times stronger than usual the lens is. */
  constructor(
    range: { beginsMs: number; endsMs: number; left: number; right: number },
    ms: number,
    isFlat = false,
    zoom = 1,
  ) {
    const { beginsMs, endsMs, left, right } = range;
    [this.beginsMs, this.endsMs, this.left, this.right] = [beginsMs, endsMs, left, right];
    const x = left + ((ms - beginsMs) / Math.max(1, endsMs - beginsMs)) * (right - left);
    const rate = Math.max(lensPxPerMs * zoom, (right - left) / Math.max(1, endsMs - beginsMs));
    const widthOf = (sidePx: number, sideMs: number): readonly [px: number, ms: number] => {
      const px = isFlat ? 0 : Math.min((lensMs / zoom) * rate, lensShareMax * sidePx);
      return [px, Math.min(sideMs, px / rate)];
    };
    const [beforePx, beforeMs] = widthOf(x - left, ms - beginsMs);
    const [afterPx, afterMs] = widthOf(right - x, endsMs - ms);
    const stops = [
      [beginsMs, left],
      [ms - beforeMs, x - beforePx],
      [ms, x],
      [ms + afterMs, x + afterPx],
      [endsMs, right],
    ] as const;
    const span = (at: 0 | 1 | 2 | 3): Span => {
      const [[fromMs, fromX], [toMs, toX]] = [stops[at], stops[(at + 1) as 1 | 2 | 3 | 4]];
      return { fromMs, toMs, fromX, toX };
    };
    this.spans = [span(0), span(1), span(2), span(3)];
  }

  get lens(): Span {
    const [, before, after] = this.spans;
    return { fromMs: before.fromMs, toMs: after.toMs, fromX: before.fromX, toX: after.toX };
  }

  xOf(ms: number): number {
    const { fromMs, toMs, fromX, toX } = this.spans.find(span => ms <= span.toMs) ?? this.spans[3];
    return toMs === fromMs ? toX : fromX + ((ms - fromMs) / (toMs - fromMs)) * (toX - fromX);
  }
  /** The time that is drawn at `x`. */
  msAt(x: number): number {
    const { fromMs, toMs, fromX, toX } = this.spans.find(span => x <= span.toX) ?? this.spans[3];
    return toX === fromX ? toMs : fromMs + ((x - fromX) / (toX - fromX)) * (toMs - fromMs);
  }
  /** The moment that is at `x` once it is the one shown. */
  momentAt(x: number): number {
    const share = (x - this.left) / Math.max(1, this.right - this.left);
    return this.beginsMs + Math.min(1, Math.max(0, share)) * (this.endsMs - this.beginsMs);
  }
}
