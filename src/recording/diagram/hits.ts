/** Hit testing for the space-time diagram: events first, then bars, then messages in the lens. Pure. */
import { distance, distanceToLine } from './geometry.ts';
import { isKnotShown, rowOf, scaleOf, type DiagramScene } from './scene.ts';
import { cameMsOf, countUntil, type Happening } from './timeline.ts';

const knotReachPx = 9;
const barReachPx = 9;
const slantReachPx = 6;

export function happeningAt(x: number, y: number, scene: DiagramScene): Happening | undefined {
  const { timeline, seenMs, kinds } = scene;
  const { recording, messages } = timeline;
  const scale = scaleOf(scene);
  const point = { x, y };
  const nearest = recording.knots
    .filter(knot => knot.atMs <= seenMs && knot.atMs >= scale.beginsMs && isKnotShown(knot, scene))
    .map(knot => ({
      knot,
      away: distance(point, { x: scale.xOf(knot.atMs), y: rowOf(knot.device, scene) }),
    }))
    .reduce<{ readonly knot: (typeof recording.knots)[number]; readonly away: number } | undefined>(
      (best, one) => (one.away < (best?.away ?? knotReachPx) ? one : best),
      undefined,
    );
  if (nearest !== undefined) return { type: 'knot', knot: nearest.knot, atMs: nearest.knot.atMs };

  const ms = scale.msAt(x);
  const booking = timeline.bars.findLast(
    ({ device, fromMs, untilMs }) =>
      fromMs <= ms && ms < untilMs && ms <= seenMs && Math.abs(rowOf(device, scene) - y) < barReachPx,
  );
  if (booking !== undefined) return { type: 'booking', booking, atMs: booking.fromMs };

  const { lens } = scale;
  if (x < lens.fromX || x > lens.toX) return undefined;
  let best: Happening | undefined;
  let reach = slantReachPx;
  for (
    let at = countUntil(messages, Math.min(lens.toMs, seenMs), ({ sentMs }) => sentMs) - 1;
    at >= 0;
    at--
  ) {
    const message = messages[at];
    if (message === undefined || message.sentMs < lens.fromMs - 1000) break;
    if (!kinds.has(message.kind)) continue;
    const { from, to, sentMs, arrivedMs = sentMs } = message;
    const cameMs = cameMsOf(message);
    const away = distanceToLine(
      point,
      { x: scale.xOf(sentMs), y: rowOf(from, scene) },
      { x: scale.xOf(cameMs), y: rowOf(to, scene) },
    );
    if (away < reach) [reach, best] = [away, { type: 'message', message, atMs: arrivedMs }];
  }
  return best;
}
