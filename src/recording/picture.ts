/**
 * What an experiment draws, as data: badges at each device on the map, and blocks in the side panel.
 * Being data, a picture can come out of a Worker inside a recording, and a test can read it.
 */
import type { DeviceIndex } from './experiment.ts';

/** `lit` marks what the reader should look at. A tone is never the only cue: the text says it too. */
export type Tone = 'safe' | 'waiting' | 'broken' | 'lit' | 'muted';

export interface Span {
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** Drawn in this device's colour. */
  readonly device?: DeviceIndex | undefined;
  readonly isStruck?: boolean | undefined;
}
export type Cell = string | Span | readonly Span[];

/** A short line beside a device. Two fit, of about 24 characters each. */
export interface Badge {
  readonly label?: string | undefined;
  readonly text: string;
  readonly tone?: Tone | undefined;
}

interface Titled {
  readonly title: string;
  /** How to read it. */
  readonly note?: string | undefined;
}

export interface TableBlock extends Titled {
  readonly type: 'table';
  /** The names of the cells' columns; the column of the heads has no name. */
  readonly columns?: readonly string[] | undefined;
  readonly rows: readonly { readonly head: Cell; readonly cells: readonly Cell[] }[];
}

/** A line across a scale: a threshold, or the true time. */
export interface Mark {
  readonly value: number;
  readonly label: string;
}
/** Amounts, or intervals where `from` is given, on one scale. */
export interface BarsBlock extends Titled {
  readonly type: 'bars';
  readonly range: readonly [min: number, max: number];
  readonly mark?: Mark | undefined;
  readonly rows: readonly (Span & { readonly label: string; readonly from?: number; readonly to: number })[];
}

export interface Axis {
  readonly label: string;
  readonly range: readonly [min: number, max: number];
}
export interface ChartBlock extends Titled {
  readonly type: 'chart';
  readonly x: Axis;
  readonly y: Axis;
  /** On the y axis. */
  readonly mark?: Mark | undefined;
  /** `text` names the line in the legend. */
  readonly series: readonly (Span & { readonly points: readonly (readonly [x: number, y: number])[] })[];
}

/** A tree, a partial order or a cycle. Nodes are centred at `x`, `y`, in a box 300 wide and `height` high. */
export interface GraphBlock extends Titled {
  readonly type: 'graph';
  readonly height: number;
  readonly nodes: readonly (Span & { readonly x: number; readonly y: number })[];
  /** By index in `nodes`. Two opposite edges are drawn apart. */
  readonly edges: readonly (Partial<Span> & { readonly from: number; readonly to: number })[];
  readonly hasArrows?: boolean | undefined;
}

export type Block = TableBlock | BarsBlock | ChartBlock | GraphBlock;

/** The side panel from this moment on. */
export interface Frame {
  readonly atMs: number;
  readonly blocks: readonly Block[];
}
