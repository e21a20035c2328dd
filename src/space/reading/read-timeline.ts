/** Fills a text's timeline from the disk. */

import type { DocumentId } from '../../base/ids.ts';
import type { TextVersion } from '../../crdt/text/history.ts';
import { TextTimeline } from '../../replica/documents/text-timeline.ts';
import { type LogReader, UnreadableLog } from './log-reader.ts';

/** The timeline from log index `from` on. `keysFrom`: as in `TextTimeline`. */
export async function readTimeline(
  reader: LogReader,
  documentId: DocumentId,
  from: number,
  keysFrom = from,
): Promise<TextTimeline> {
  const { replica } = reader;
  const timeline = new TextTimeline(replica.text(documentId), documentId, replica, from, keysFrom);
  await catchUp(reader, timeline);
  // A fork has renamed the text meanwhile.
  return timeline.text === replica.text(documentId)
    ? timeline
    : readTimeline(reader, documentId, from, keysFrom);
}

/** Reads the batches so far, but not the letters of older text that they delete. A reader's log lacks those. */
export async function readBatches(reader: LogReader, timeline: TextTimeline): Promise<void> {
  const { delivered, history } = reader.replica;
  const from = timeline.read;
  const to = delivered.length;
  for await (const some of reader.stream(from, to, timeline.documentId))
    for (const { batch, logIndex } of some) timeline.ingest(batch, logIndex);
  if (history?.hasLost(from, to) === true) throw new UnreadableLog('a part of the history is damaged');
  timeline.skipTo(to);
}

/** Reads until the timeline `isCurrent`. Rejects with `UnreadableLog` if a batch that it needs is lost. */
export async function catchUp(reader: LogReader, timeline: TextTimeline): Promise<void> {
  const { documentId } = timeline;
  while (!timeline.isCurrent && timeline.text === reader.replica.text(documentId)) {
    await readBatches(reader, timeline);
    for await (const some of reader.around(timeline.missingLetters()))
      for (const { batch } of some) timeline.ingestLetters(batch);
    if (timeline.missingLetters().length === 0) continue;
    // What was written before an erasure is in the batches that carried it over, near the log's beginning.
    for await (const some of reader.stream(0, timeline.from, documentId)) {
      for (const { batch } of some) timeline.ingestLetters(batch);
      if (timeline.missingLetters().length === 0) break;
    }
    if (timeline.missingLetters().length > 0) throw new UnreadableLog('a part of the history is damaged');
  }
}

/** The version after `count` moments of a timeline. It names each author, so it needs the moments before them too. */
export async function readVersion(
  reader: LogReader,
  timeline: TextTimeline,
  count: number,
): Promise<TextVersion> {
  const { text, documentId, from } = timeline;
  const later = timeline.versionAt(count);
  const earlier = new TextTimeline(
    text,
    documentId,
    { delivered: [], readingOf: batch => reader.log.readingOf(batch) },
    0,
    from,
  );
  for await (const some of reader.stream(0, from, documentId))
    for (const { batch, logIndex } of some) earlier.ingest(batch, logIndex);
  if (reader.replica.history?.hasLost(0, from) === true)
    throw new UnreadableLog('a part of the history is damaged');
  return new Map([...earlier.versionAt(Infinity), ...later]);
}
