import type { Divergence } from '../../replica/log/divergence.ts';
import type { Replica } from '../../replica/replica.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { readTimeline } from '../../space/reading/read-timeline.ts';
import type { MergedPage } from '../session/merge-session.ts';

/** What the two sides of a partition wrote, on each page that either of them edited. */
export function mergedPages(replica: Replica, lanes: Divergence): Promise<readonly MergedPage[]> {
  const ids = new Set([...lanes.mine, ...lanes.theirs].flatMap(({ texts }) => texts));
  return Promise.all(
    [...ids].map(async documentId => {
      const timeline = await readTimeline(new LogReader(replica), documentId, lanes.fork);
      return { documentId, text: timeline.merge(lanes) };
    }),
  );
}
