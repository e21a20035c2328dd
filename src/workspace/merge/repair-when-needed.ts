/** Starts merge repair at the first concurrent edit. Most programs never meet one, and never load its code. */
import type { DocumentId } from '../../base/ids.ts';
import {
  clocksOf,
  heldBatches,
  knows,
  windowOf,
  type Checkpoint,
  type Clock,
} from '../../replica/log/concurrent-batches.ts';
import { Jobs } from '../../space/runtime/jobs.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { Batch } from '../../sync/batch.ts';
import { mergeSessionOf, type MergeSession } from './session.ts';

/** Whether two of these batches edit one document of the workspace, and neither knew the other. */
function hasConcurrentEdits(session: MergeSession, window: readonly Batch[]): boolean {
  const clocks = clocksOf(window);
  const latest = new Map<DocumentId, Clock>();
  return window.some(({ body }, at) => {
    const clock = clocks[at];
    if (clock === undefined || body.type !== 'operations') return false;
    return body.sections.some(({ documentId }) => {
      const before = latest.get(documentId);
      latest.set(documentId, clock);
      const isConcurrent = before !== undefined && !knows(clock, before);
      return isConcurrent && (documentId === session.catalogueId || session.isInWorkspace(documentId));
    });
  });
}

export function repairWhenNeeded(runtime: SpaceRuntime): void {
  const session = mergeSessionOf(runtime);
  let checked: (Checkpoint & { readonly length: number }) | undefined;
  const watcher = runtime.use({
    attach: () => (checked = undefined),
    tick: () => {
      const { replica } = runtime;
      const { delivered, clock, frontier } = replica;
      if (replica.isReader || clock.size < 2 || delivered.length === checked?.length) return;
      const window = (checked && windowOf(delivered, clock, checked, replica)) ?? heldBatches(delivered);
      checked = { clock: new Map(clock), frontier: [...frontier], length: delivered.length };
      if (!hasConcurrentEdits(session, window)) return;
      runtime.remove(watcher);
      void start(runtime, session);
    },
  });
}

async function start(runtime: SpaceRuntime, session: MergeSession): Promise<void> {
  // The runtime's own jobs end with a key rotation, and this must not.
  const jobs = new Jobs(runtime.platform);
  runtime.use({ close: () => jobs.cancel() });
  const { MergeService } = await jobs.retry('loading merge repair', () => import('./merge-service.ts'));
  if (!jobs.signal.aborted) new MergeService(runtime, session);
}
