/** Runs merge repair on an open space (docs/adr/0071-text-merges.md). Every writer does, and all reach the same result. */
import { cutOf } from '../../space/access/rotation-context.ts';
import type { Service } from '../../space/runtime/service.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { MergeSearch, type SearchedStore } from './merge-search.ts';
import type { MergeSession } from './session.ts';

export class MergeService implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #session: MergeSession;
  readonly #search: MergeSearch;

  constructor(runtime: SpaceRuntime, session: MergeSession, searched?: SearchedStore) {
    this.#runtime = runtime;
    this.#session = session;
    this.#search = new MergeSearch(session, searched);
    runtime.use(this);
  }

  tick(): void {
    const { jobs, platform, mayEditByItself } = this.#runtime;
    if (mayEditByItself && this.#search.tick(platform.clock.monotonicMs()))
      void jobs.attempt('reviewing late edits', () => this.#reviewLateEdits());
  }
  attach(): void {
    this.#search.restart();
  }

  async #reviewLateEdits(): Promise<void> {
    const { replica, catalogue } = this.#session;
    for (const device of replica.removedDevices) {
      const late = cutOf(replica, catalogue.document, device)?.late ?? 0;
      // Only one device need read the whole log for them.
      const key = `late/${device}/${String(late)}`;
      if (!(late > 0) || catalogue.document.root.gSet('reviewed').has(key)) continue;
      const { reviewLateEdits } = await import('./late-edits.ts');
      await reviewLateEdits(this.#runtime, this.#session, device, late);
      catalogue.transact(({ root }) => root.gSet('reviewed').add(key));
    }
  }
}
