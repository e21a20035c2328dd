/**
 * `npm run bench -- relay`: how much later a keystroke is seen through the server than over a direct
 * link. One page types, and two others watch the same keys: one has WebRTC, and one has none.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { conclude, median, quantile, rowOf, warnWhenBusy, wholeOption } from '../report.ts';
import type { Space } from '../typing/contestant.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { keystrokes, prose } from '../typing/prose.ts';
import { runOnce } from '../typing/run.ts';

const warmUp = 10;
const laterMsMax = 5;

/** Connections may use TURN only, and there is none. */
const withoutWebRtc = `{
  const Native = RTCPeerConnection;
  globalThis.RTCPeerConnection = class extends Native {
    constructor(configuration) {
      super({ ...configuration, iceTransportPolicy: 'relay' });
    }
  };
}`;

class OneRelayed extends Peerloom {
  override async open(): Promise<Space> {
    return { ...(await super.open()), scriptFor: number => (number === 2 ? withoutWebRtc : undefined) };
  }
}

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    keys: { type: 'string', default: '100' },
  },
});
const [runs, keys] = [wholeOption('runs', values.runs), wholeOption('keys', values.keys)];
warnWhenBusy();
const contestant = new OneRelayed();
await contestant.prepare();
const results: Record<'direct' | 'relayed', number[]>[] = [];
for (let run = 1; run <= runs; run++) {
  const typing = { peers: 3, document: prose(200), keys: keystrokes(warmUp + keys), warmUp };
  const { latencies: times } = await runOnce(contestant, { ...typing, idleMs: 1 });
  const [direct, relayed] = [times.slice(0, keys), times.slice(keys)];
  results.push({ direct, relayed });
  const medians = [direct, relayed].map(one => median(one).toFixed(2));
  process.stderr.write(`run ${run} of ${runs}: ${medians.join(' ms direct, ')} ms relayed\n`);
}

const rows = (['direct', 'relayed'] as const).flatMap(library =>
  Object.entries({ median: 0.5, p95: 0.95 }).map(([measure, share]) =>
    rowOf(
      { subject: 'typing, 3 peers', measure: `latency ${measure}`, library, unit: 'ms' },
      results.map(result => quantile(result[library], share)),
      undefined,
    ),
  ),
);
const value = median(results.map(({ direct, relayed }) => median(relayed) - median(direct)));
const must = { name: 'median, relayed − direct, ms', value, limit: laterMsMax, holds: value <= laterMsMax };
conclude({ suite: 'relay', rows, targets: [must] }, values.json);
