/** One run of one library on one subject, with servers and a line of its own. */
export interface Cell {
  /** The built checkout of Peerloom. Undefined for Yjs. */
  readonly checkout: string | undefined;
  /** From 1. */
  readonly run: number;
  /** How many windows of a flapping network are measured. */
  readonly windows: number;
  /** Registers something to run when the cell ends. */
  readonly atEnd: (close: () => unknown) => void;
  /** An infinite value did not end in time. */
  readonly add: (measure: string, unit: 'ms' | 'bytes' | 'count', value: number) => void;
  /** As `flap` returns them. */
  readonly addWindows: (delaysMs: readonly number[]) => void;
}
