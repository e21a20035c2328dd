/** CPU time until a log without packs can be edited: opened from its snapshot, and by replaying it (ADR 75). */
import process from 'node:process';
import { encodeSpaceState } from '../../src/replica/disk/snapshot.ts';
import { Line, page } from '../../src/replica/line.testing.ts';
import { openReplica } from '../../src/replica/open-replica.ts';
import { resumeReplica } from '../../src/replica/resume-replica.ts';
import { rowOf, type Row } from '../report.ts';

function written(edits: number, length: number) {
  const line = new Line(0);
  const [end] = line.ends;
  for (let edit = 0; edit < edits; edit++) {
    end.type('a'.repeat(length));
    line.roundTripsUntil(() => !end.replica.isBatching);
  }
  return end.replica.inspect(({ config, log, commits, delivery }) => {
    const state = commits.snapshots.stateOf(delivery.documents);
    if (state === undefined) throw new Error('the log has no snapshot');
    const batches = Array.from({ length: log.delivered.length }, (_, place) => log.delivered.at(place))
      .filter(batch => batch !== undefined)
      .map(({ replicaId, sequence, id, bytes }) => ({ replicaId, sequence, batchId: id, bytes }));
    const snapshot = { clock: log.clock, state: encodeSpaceState(state) };
    const stored = { batches, snapshot, heads: batches.slice(-1), outbox: [], agreement: [], damaged: [] };
    return { config, stored };
  });
}

export function opening(logs: readonly { edits: number; length: number }[], runs: number): Row[] {
  return logs.flatMap(({ edits, length }) => {
    const { config, stored } = written(edits, length);
    const subject = `${String(edits)} edits of length ${String(length)}`;
    const ways = {
      'opened from the snapshot': () => resumeReplica(config, { ...stored, batches: [] }),
      'opened by replay': () => openReplica(config, stored),
    };
    return Object.entries(ways).map(([measure, open]) => {
      const samples = Array.from({ length: runs }, () => {
        const before = process.cpuUsage();
        if (open()?.text(page).length !== edits * length) throw new Error(`${measure}: the text differs`);
        const { user, system } = process.cpuUsage(before);
        return (user + system) / 1000;
      });
      return rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, samples, undefined);
    });
  });
}
