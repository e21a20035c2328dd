/** The map of consistency models as data: its nodes, its edges, and for each edge a history that separates its ends. */

/**
 * `x`, `y`: its position in the picture. Those on the right judge single operations: a write, or one read of
 * several keys. Transactions are split into such operations for them.
 */
export const models = {
  'strict serializable': { x: 180, y: 10, level: 'strict-serializable' },
  // The checker keeps the order of each session, and plain serializability does not ask for that.
  serializable: { x: 42, y: 10, level: 'serializable', hasNoSessions: true },
  'session serializable': { x: 70, y: 42, level: 'serializable' },
  'session SI': { x: 70, y: 72, level: 'snapshot-isolation' },
  prefix: { x: 70, y: 102, level: 'prefix' },
  'transactional causal': { x: 70, y: 132, level: 'causal' },
  'read atomic': { x: 70, y: 162, level: 'read-atomic' },
  // Biswas and Enea's read committed, which is stronger than the usual one.
  'monotonic atomic view': { x: 70, y: 192, level: 'read-committed' },
  // It forbids only reading what is not committed, which this store never serves.
  'read committed': { x: 70, y: 222, level: undefined },
  linearizable: { x: 225, y: 42, level: 'strict-serializable', isSplit: true },
  sequential: { x: 225, y: 87, level: 'serializable', isSplit: true },
  causal: { x: 225, y: 147, level: 'causal', isSplit: true },
  RYW: { x: 162, y: 187, level: 'read-your-writes', isSplit: true },
  MR: { x: 202, y: 187, level: 'monotonic-reads', isSplit: true },
  MW: { x: 238, y: 187, level: 'monotonic-writes', isSplit: true },
  WFR: { x: 278, y: 187, level: 'writes-follow-reads', isSplit: true },
  // It promises only that reads agree in the end, which no finite history contradicts. No arrow leads
  // here: a store that answers its initial state to all but the writer would keep the weak models, and not this.
  eventual: { x: 225, y: 222, level: undefined },
} as const;
export type Model = keyof typeof models;

export interface Separation {
  readonly title: string;
  readonly text: string;
  /** A device and its transaction. `&` in front: at the same time as the one before. */
  readonly history: readonly string[];
  /** Edges whose stronger end forbids it, and whose weaker end allows it. */
  readonly edges: readonly (readonly [stronger: Model, weaker: Model])[];
  /** A model without a weaker one on the map, which forbids it. */
  readonly violates?: Model;
}

export const separations = {
  stale: {
    title: 'Stale read',
    text: 'Bo reads the old value after Ana’s write has returned.',
    history: ['Ana w x1', 'Bo r x0'],
    edges: [
      ['strict serializable', 'session serializable'],
      ['linearizable', 'sequential'],
    ],
  },
  skew: {
    title: 'Write skew',
    text: 'Each reads the key that the other writes.',
    history: ['Ana r x0, w y1', '&Bo r y0, w x1'],
    edges: [
      ['session serializable', 'session SI'],
      ['strict serializable', 'linearizable'],
      ['session serializable', 'sequential'],
    ],
  },
  lost: {
    title: 'Lost update',
    text: 'Both update the same version of x.',
    history: ['Ana r x0, w x1', '&Bo r x0, w x2'],
    edges: [['session SI', 'prefix']],
  },
  fork: {
    title: 'Long fork',
    text: 'Each sees their own write before the other’s.',
    history: ['Ana w x1', '&Bo w y1', 'Ana r x1, r y0', '&Bo r x0, r y1'],
    edges: [
      ['prefix', 'transactional causal'],
      ['sequential', 'causal'],
    ],
  },
  effect: {
    title: 'An effect before its cause',
    text: 'Bo answers Ana. Cleo sees the answer, and then not the question.',
    history: ['Ana w x1', 'Bo r x1', 'Bo w y1', 'Cleo r y1', 'Cleo r x0'],
    edges: [
      ['transactional causal', 'read atomic'],
      ['causal', 'RYW'],
      ['causal', 'MR'],
      ['causal', 'MW'],
      ['causal', 'WFR'],
    ],
  },
  fractured: {
    title: 'Fractured read',
    text: 'Bo sees half of Ana’s transaction.',
    history: ['Ana w x1, w y1', 'Bo r y0, r x1'],
    edges: [
      ['read atomic', 'monotonic atomic view'],
      ['transactional causal', 'causal'],
    ],
  },
  vanished: {
    title: 'A transaction vanishes',
    text: 'Bo has seen Ana’s transaction, and his next read is from before it.',
    history: ['Ana w x1, w y1', 'Bo r x1, r y0'],
    edges: [['monotonic atomic view', 'read committed']],
  },
  own: {
    title: 'Read your writes (RYW)',
    text: 'Ana does not see her own write.',
    history: ['Ana w x1', 'Ana r x0'],
    edges: [['session serializable', 'serializable']],
    violates: 'RYW',
  },
  back: {
    title: 'Monotonic reads (MR)',
    text: 'Bo’s second read goes back in time.',
    history: ['Ana w x1', 'Bo r x1', 'Bo r x0'],
    edges: [],
    violates: 'MR',
  },
  reordered: {
    title: 'Monotonic writes (MW)',
    text: 'Bo sees Ana’s second write without her first.',
    history: ['Ana w x1', 'Ana w y1', 'Bo r y1, r x0'],
    edges: [],
    violates: 'MW',
  },
  unfounded: {
    title: 'Writes follow reads (WFR)',
    text: 'Cleo sees Bo’s write without what he had read before it.',
    history: ['Ana w x1', 'Bo r x1', 'Bo w y1', 'Cleo r y1, r x0'],
    edges: [],
    violates: 'WFR',
  },
} as const satisfies Record<string, Separation>;
