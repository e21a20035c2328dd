/**
 * The members that have voted in this group before (VOTE13). Every member keeps this, so that a new leader
 * knows it too. It needs no entry of its own: the log's configuration changes say it, also those that an
 * older version has proposed. A restart forgets what was compacted, and those members wait like newcomers.
 */
import type { MemberId } from '../member.ts';
import type { Configuration } from '../raft/configuration.ts';
import type { StoredLog } from '../raft/log-storage.ts';

export class FormerVoters {
  readonly #members = new Set<MemberId>();

  constructor(log?: StoredLog) {
    if (log?.snapshot !== undefined) this.observe(log.snapshot.configuration);
    for (const entry of log?.entries ?? []) {
      if (entry.type !== 'configuration') continue;
      for (const { type, id } of entry.change.changes) if (type === 'add-voter') this.#members.add(id);
    }
  }

  observe({ incoming, outgoing }: Configuration): void {
    for (const member of incoming) this.#members.add(member);
    for (const member of outgoing) this.#members.add(member);
  }
  has(member: MemberId): boolean {
    return this.#members.has(member);
  }
}
