/**
 * A large transfer over a line with a bandwidth, whose links are reset again and again until it has ended. Single
 * batches take longer than the line lasts. The receiver joins late and pulls, or is there and gets pushes.
 */
import { frameBytesMax } from '../../base/limits.ts';
import { SeededRandom } from '../../base/random.ts';
import { graceMs } from '../../replica/peers/requests.ts';
import { must, violationOf, type Outcome } from '../checker.ts';
import { fromSeeds, type Scenario } from '../scenario.ts';
import { Scene } from '../sync/scene.ts';

const ends = 'a transfer ends although its line keeps breaking';
const isBounded = 'the bytes sent are bounded by what was missing and the drops';
/** A frame that was cut off, what was under way in the line's delay, and a new link's greeting. */
const wastedBytesPerDrop = 2 * frameBytesMax;
/** Heartbeats, clocks and presence of one direction of a link. */
const aliveBytesPerS = 200;
const [sender, receiver, bystander] = [0, 1, 2];

function pickLine(random: SeededRandom) {
  const bytesPerS = 10_000 * 2 ** random.below(3);
  const isSteady = random.below(4) === 0;
  return {
    shape: { bandwidthBytesPerS: bytesPerS, delayMs: random.below(200) },
    isSteady,
    /** Long enough to dial again, and to carry a frame or two. */
    upMs: (): number => (isSteady ? Infinity : 7000 + random.below(6000)),
  };
}

function run(seed: string): Outcome {
  const random = new SeededRandom(`lines ${seed}`);
  const { shape, isSteady, upMs } = pickLine(random);
  const isLate = random.below(2) === 0;
  // A bystander has everything at once, and its clock tempts the receiver to ask for what is being pushed.
  // It is there only if a frame arrives within the receiver's grace, since nothing shows a push before that.
  const isFrameQuick = (1000 * frameBytesMax) / shape.bandwidthBytesPerS < graceMs;
  const others = isSteady && !isLate && isFrameQuick ? [sender, bystander] : [sender];
  const scene = new Scene({ seed, replicas: others.length + 1, isUnwatched: true });
  const { world } = scene;
  const counts = { drops: 0, missingBytes: 0, sentBytes: 0 };
  const violation = violationOf(() => {
    scene.run(3000);
    if (isLate) scene.close(receiver);
    for (const other of others) {
      scene.shape(other, receiver, shape);
      scene.shape(receiver, other, shape);
    }
    world.network.onTransmit = (_from, to, _lane, frames) => {
      if (to === receiver) for (const { length } of frames) counts.sentBytes += length;
    };
    const { delivered } = scene.peer(sender).replica;
    const [beganMs, firstMissing] = [world.nowMs, delivered.length];
    for (let written = 0; written < 600_000;) {
      const length = [2000, 20_000, 400_000][random.below(3)] as number;
      scene.type(sender, String(written).padEnd(length, 'x'), 0);
      scene.run(30);
      written += length;
    }
    scene.run(500);
    for (let at = firstMissing; at < delivered.length; at++)
      counts.missingBytes += delivered.at(at)?.bytes.length ?? 0;
    if (isLate) scene.open(receiver);

    const steadyMs = (1000 * counts.missingBytes) / shape.bandwidthBytesPerS;
    const dueMs = world.nowMs + 3 * steadyMs + 20_000;
    while (scene.converge(Math.min(upMs(), dueMs - world.nowMs)) === undefined) {
      must(
        world.nowMs < dueMs,
        ends,
        () => `${String(counts.sentBytes)} bytes were sent of ${String(counts.missingBytes)}`,
      );
      const { session } = scene.peer(receiver).process;
      for (const linkId of [...session.links]) session.drop(linkId, 'reset');
      counts.drops++;
    }
    const allowed =
      1.02 * counts.missingBytes +
      counts.drops * wastedBytesPerDrop +
      (others.length * aliveBytesPerS * (world.nowMs - beganMs)) / 1000 +
      4000;
    must(counts.sentBytes <= allowed, isBounded, () => {
      const { sentBytes, missingBytes, drops } = counts;
      return `${String(sentBytes)} bytes were sent for ${String(missingBytes)} that were missing, with ${String(drops)} drops`;
    });
  });
  return {
    seed,
    violation,
    atMs: world.nowMs,
    counts: { ...world.counts, ...counts },
    hash: world.hash.toString(),
  };
}

export const linesScenario: Scenario = {
  name: 'lines',
  plays: 'a large transfer over a slow line that is reset every few seconds',
  invariant: ends,
  needs: { ...fromSeeds(0, 'missingBytes'), ...fromSeeds(10, 'drops') },
  swarm: { seeds: 12, minutes: 1 },
  run,
};
