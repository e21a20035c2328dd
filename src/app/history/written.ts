/**
 * How many people wrote on a page, and how often: as many changes as its history lists. It counts
 * along with the log, so nothing is read from the disk for it. If memory has dropped the beginning
 * of the log before it was counted, the changes stay unknown.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { textsIn } from '../../replica/log/divergence.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Written } from '../session/space-session.ts';
import type { AuthorOf } from './local-history.ts';

/** A new stretch begins after a pause this long, or when someone else writes. */
export const pauseMs = 60_000;

export class WrittenCount {
  readonly replica: Replica;
  readonly #documentId: DocumentId;
  readonly #authorOf: AuthorOf;
  /** How much of the log has been counted. */
  #read = 0;
  #changes = 0;
  #last: { readonly replicaId: ReplicaId; readonly wallMs: number } | undefined;

  constructor(replica: Replica, documentId: DocumentId, authorOf: AuthorOf) {
    this.replica = replica;
    this.#documentId = documentId;
    this.#authorOf = authorOf;
  }

  now(): Written {
    const { replica } = this;
    const people = new Set<string>();
    for (const { replicaId, end } of replica.text(this.#documentId).tree.agents.all()) {
      const { self, profile } = this.#authorOf(replicaId);
      // Several tabs and devices may be one person's.
      if (end > 0) people.add(self ? '' : JSON.stringify(profile));
    }
    this.#count();
    const isWhole = this.#read === replica.delivered.length && replica.verification.type === 'verified';
    return { people: people.size, changes: isWhole ? this.#changes : undefined };
  }

  #count(): void {
    const { delivered } = this.replica;
    for (let batch = delivered.at(this.#read); batch !== undefined; batch = delivered.at(++this.#read)) {
      const { body, replicaId, stamp } = batch;
      if (!textsIn(body).includes(this.#documentId)) continue;
      const last = this.#last;
      this.#last = { replicaId, wallMs: stamp.wallMs };
      if (last?.replicaId !== replicaId || Math.abs(stamp.wallMs - last.wallMs) >= pauseMs) this.#changes++;
    }
  }
}
