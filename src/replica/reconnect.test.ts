import { expect, test } from 'vitest';
import { Line } from './line.testing.ts';

test(
  '[SYNC20] after 10,000 offline keystrokes, each a batch, both replicas have everything two round trips after reconnecting',
  { tags: 'slow' },
  () => {
    const line = new Line(50);
    const [one, other] = line.ends;
    for (let n = 1; n <= 10_000; n++) {
      one.type('x');
      line.roundTripsUntil(() => !one.replica.isBatching && one.replica.status().keeping.type === 'kept');
    }
    expect(one.replica.clock.get(one.replica.replicaId)).toBe(10_001);
    line.connect();
    const roundTrips = line.roundTripsUntil(() => other.text().length === 10_000);
    expect(roundTrips).toBeLessThanOrEqual(2);
    expect(other.text()).toBe(one.text());
  },
);
