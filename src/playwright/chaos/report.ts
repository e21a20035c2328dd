/** A run as one HTML file, without scripts or other files. */
import { nameOf } from '../peer.ts';
import { describeFault, faultKinds, type PlannedFault } from './schedule.ts';
import type { Check, Operation, Timeline, Violation } from './timeline.ts';

const [width, left, laneHeight, chartHeight] = [1100, 80, 26, 70];
const faultHues = [25, 0, 320, 280, 55, 200, 120, 175, 230];

const escape = (text: string): string => text.replace(/[&<>"]/g, sign => `&#${String(sign.charCodeAt(0))};`);
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const colourOf = ({ kind }: Pick<PlannedFault, 'kind'>): string =>
  `hsl(${String(faultHues[faultKinds.indexOf(kind)])} 65% 55%)`;

function tag(name: string, attributes: Readonly<Record<string, string | number>>, inner = ''): string {
  const written = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${escape(typeof value === 'number' ? value.toFixed(1) : value)}"`,
  );
  return `<${name}${written.join('')}>${inner}</${name}>`;
}
const title = (text: string): string => `<title>${escape(text)}</title>`;

export function verdictOf({ plan, operations, faults, violations }: Timeline): string {
  const size = `${String(plan.peers)} peers, ${String(operations.length)} operations, ${String(faults.length)} faults`;
  const count = violations.length;
  return count === 0
    ? `Passed: ${size}, no violation.`
    : `FAILED: ${size}, ${String(count)} ${count === 1 ? 'violation' : 'violations'}.`;
}

export const extentOf = ({ count, of }: Check): string => `${String(count)} ${of}`;

/** How long it took, and whether the machine was to blame. */
export function paceOf({ plan, playedMs, starved }: Timeline): string {
  const starvedMs = starved.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  const took = `The schedule of ${String(plan.seconds)} s took ${seconds(playedMs)}.`;
  return starved.length === 0
    ? `${took} The machine kept up.`
    : `${took} The machine was starved for ${seconds(starvedMs)}, in which most pages were slow to answer, so the times say little.`;
}

function timeline({ plan, faults, operations, leaders, distances, starved }: Timeline): string {
  const endMs = Math.max(plan.seconds * 1000, distances.at(-1)?.atMs ?? 0);
  const x = (atMs: number): number => left + ((width - left - 20) * atMs) / endMs;
  const y = (lane: number): number => 24 + lane * laneHeight;
  const label = (text: string, atY: number): string => tag('text', { x: 0, y: atY }, escape(text));
  const stepMs = 5000 * Math.ceil(endMs / 75_000);
  const chartY = y(plan.peers + 1) + 14 + chartHeight;
  const ticks = Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, at) => at * stepMs).map(
    atMs =>
      tag('line', { class: 'grid', x1: x(atMs), x2: x(atMs), y1: 18, y2: chartY }) +
      tag('text', { x: x(atMs), y: 12, 'text-anchor': 'middle' }, `${String(atMs / 1000)} s`),
  );
  const lanes = Array.from({ length: plan.peers + 1 }, (_, lane) =>
    label(lane < plan.peers ? nameOf(lane) : 'Server', y(lane) + 16),
  );
  const bands = starved.map(({ fromMs, toMs }) =>
    tag(
      'rect',
      { class: 'starved', x: x(fromMs), y: 18, width: x(toMs) - x(fromMs), height: chartY - 18 },
      title('The machine was starved'),
    ),
  );
  const bars = faults.flatMap(fault =>
    (fault.kind === 'server' ? [plan.peers] : fault.peers).map(lane =>
      tag(
        'rect',
        {
          x: x(fault.fromMs),
          y: y(lane) + 2,
          width: Math.max(3, x(fault.toMs) - x(fault.fromMs)),
          height: 14,
          rx: 3,
          fill: colourOf(fault),
          opacity: 0.7,
        },
        title(describeFault(fault)),
      ),
    ),
  );
  const marks = operations.map(operation =>
    tag(
      'circle',
      {
        cx: x(operation.invokedMs),
        cy: y(operation.peer) + 9,
        r: operation.isLarge === true ? 3 : 1.6,
      },
      title(describeOperation(operation)),
    ),
  );
  const terms = leaders.map(
    ({ peer, term, fromMs, toMs }) =>
      tag(
        'rect',
        {
          class: 'leader',
          x: x(fromMs),
          y: y(peer) + 18,
          width: Math.max(3, x(toMs) - x(fromMs)),
          height: 4,
        },
        title(`${nameOf(peer)} leads term ${String(term)}`),
      ) +
      tag('text', { class: 'term', x: x(fromMs) - 3, y: y(peer) + 24, 'text-anchor': 'end' }, String(term)),
  );
  const most = Math.max(1, ...distances.map(({ batches }) => batches));
  const points = distances.map(
    ({ atMs, batches }) => `${x(atMs).toFixed(1)},${(chartY - (chartHeight * batches) / most).toFixed(1)}`,
  );
  const chart =
    tag('polygon', {
      class: 'distance',
      points: [
        `${String(left)},${String(chartY)}`,
        ...points,
        `${x(endMs).toFixed(1)},${String(chartY)}`,
      ].join(' '),
    }) +
    label(`${String(most)} batches`, chartY - chartHeight + 10) +
    label('apart', chartY - chartHeight + 26) +
    label('equal', chartY);
  const viewBox = `0 0 ${String(width)} ${String(chartY + 6)}`;
  return tag(
    'svg',
    { viewBox, role: 'img', 'aria-label': 'Faults, operations and leaders of each peer over time' },
    [...bands, ...ticks, ...lanes, ...bars, ...marks, ...terms, chart].join(''),
  );
}

export const describeOperation = ({ peer, invokedMs, text }: Operation): string =>
  `${seconds(invokedMs)}: ${nameOf(peer)} ${text}`;

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  `<table><tr>${head.map(cell => `<th>${escape(cell)}</th>`).join('')}</tr>${rows.map(row => `<tr>${row.map(cell => `<td>${escape(cell)}</td>`).join('')}</tr>`).join('')}</table>`;

const violationSection = ({ check, text, operations }: Violation): string =>
  `<h3>${escape(check)}</h3><pre>${escape([text, ...operations.map(describeOperation)].join('\n'))}</pre>`;

const styles = `
:root { color-scheme: light dark; --ink: light-dark(#2d2420, #ece4d8); --line: light-dark(#e3ddd2, #3a322b); --blue: light-dark(#00679b, #6db8e8); }
body { max-width: 1140px; margin: 24px auto; padding: 0 20px; font: 15px/1.5 system-ui, sans-serif; color: var(--ink); background: light-dark(#fbf9f4, #1b1612); }
h1 { margin-bottom: 4px; font-size: 22px; } h2 { font-size: 17px; } .failed, h3 { color: light-dark(#b3261e, #ff8a80); }
svg { width: 100%; fill: var(--ink); font-size: 12px; } .grid { stroke: var(--line); } .starved { fill: var(--line); opacity: 0.6; } .leader, .term { fill: var(--blue); } .term { font-weight: 700; }
.distance { fill: var(--blue); fill-opacity: 0.25; stroke: var(--blue); } .key { display: inline-block; width: 12px; height: 12px; margin: 0 4px 0 12px; border-radius: 3px; }
.tables { display: flex; flex-wrap: wrap; gap: 0 48px; } th, td { padding: 2px 16px 2px 0; text-align: start; border-bottom: 1px solid var(--line); } table { border-collapse: collapse; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; } img { max-width: 100%; border: 1px solid var(--line); } figure { margin: 16px 0; }`;

/** `command` repeats the run. */
export function reportOf(run: Timeline, command: string): string {
  const { plan, violations, checks, heals, leaders, screenshots } = run;
  const keys = plan.faults.map(
    kind => `${tag('span', { class: 'key', style: `background: ${colourOf({ kind })}` })}${kind}`,
  );
  const healRows = heals.map(({ fault, atMs, tookMs, isOverlapped }) => [
    seconds(atMs),
    describeFault(fault),
    `${tookMs === undefined ? 'never' : seconds(tookMs)}${isOverlapped ? ', during another fault' : ''}`,
  ]);
  const leaderRows = leaders.map(({ term, peer, fromMs, toMs }) => [
    String(term),
    nameOf(peer),
    `${seconds(fromMs)} to ${seconds(toMs)}`,
  ]);
  const pictures = [...screenshots].map(
    ([peer, png]) =>
      `<figure><figcaption>${nameOf(peer)}</figcaption><img alt="The screen of ${nameOf(peer)}" src="data:image/png;base64,${png.toString('base64')}"></figure>`,
  );
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Peerloom, seed ${String(plan.seed)}</title><style>${styles}</style>
<h1 class="${violations.length > 0 ? 'failed' : ''}">${escape(verdictOf(run))}</h1>
<p><code>${escape(command)}</code> repeats the schedule, not the timing.</p>
<p>${escape(paceOf(run))}</p>
${timeline(run)}
<p>Dots are operations${run.operations.some(({ isLarge }) => isLarge) ? ', and large ones bookings' : ''}. A blue line is a leader, with its term. ${keys.join(' ')}</p>
${violations.length === 0 ? '' : `<h2>Violations</h2>${violations.map(violationSection).join('')}${pictures.join('')}`}
<div class="tables"><div><h2>Checked</h2>${table(
    ['Check', 'On'],
    checks.map(check => [check.name, extentOf(check)]),
  )}</div>
<div><h2>Heals</h2>${table(['Ended at', 'Fault', 'Until all had caught up'], healRows)}</div>
<div><h2>Leaders</h2>${table(['Term', 'Leader', 'Seen'], leaderRows)}</div></div>
</html>
`;
}
