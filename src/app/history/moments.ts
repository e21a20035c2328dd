/** Who wrote a moment of a page's history. It loads with timeline.ts. */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import type { Moment } from '../../replica/documents/text-timeline.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { LogReader } from '../../space/reading/log-reader.ts';
import type { PastMoment } from '../session/document-session.ts';
import { isErasedLog } from '../session/naming.ts';

export type AuthorOf = (replicaId: ReplicaId) => { readonly profile: Profile; readonly self: boolean };

/** The moment at which the character at `index` was written. */
export async function momentAt(
  reader: LogReader,
  documentId: DocumentId,
  index: number,
  authorOf: AuthorOf,
): Promise<PastMoment | undefined> {
  const text = reader.replica.text(documentId);
  const log = index < text.length ? text.relativePosition(index, 1).id?.replicaId : undefined;
  if (log !== undefined && isErasedLog(reader.replica, log))
    return { replicaId: log, wallMs: 0, origin: 'erased', ...authorOf(log) };
  const batch = await reader.authorAt(text, index);
  if (batch === undefined) return undefined;
  const { id, replicaId, stamp } = batch;
  return {
    replicaId,
    wallMs: stamp.wallMs,
    origin: hasPersonalEdit(batch, documentId) ? undefined : 'automatic',
    copies: reader.replica.copiesOf(id),
    ...authorOf(replicaId),
  };
}

/** A moment that looks up its author's name when it is shown, since people change their names. */
export class NamedMoment implements PastMoment {
  readonly replicaId: ReplicaId;
  readonly wallMs: number;
  readonly origin: PastMoment['origin'];
  readonly #authorOf: AuthorOf;

  constructor({ replicaId, wallMs, carried, isAutomatic }: Moment, authorOf: AuthorOf) {
    this.origin = carried ? 'erased' : isAutomatic && 'automatic';
    this.replicaId = replicaId;
    this.wallMs = wallMs;
    this.#authorOf = authorOf;
  }
  get profile(): Profile {
    return this.#authorOf(this.replicaId).profile;
  }
  get self(): boolean {
    return this.#authorOf(this.replicaId).self;
  }
}
