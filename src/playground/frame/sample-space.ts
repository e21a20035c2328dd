/** The space that the playground begins with. */
import type { LocalSession } from '../../app/runtime/local-session.ts';
import type { DocumentId } from '../../base/ids.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import type { VoterCount } from '../../services/bookings/who-confirms.ts';
import { addCard, addColumn, changeTags } from '../../workspace/model/board.ts';
import { addDocument, nameSpace } from '../../workspace/model/catalogue.ts';
import { beginPoll } from '../../workspace/model/poll.ts';
import { sampleNames } from '../sample-names.ts';

export const sampleIds = {
  board: 'b0'.repeat(16) as DocumentId,
  poll: 'c0'.repeat(16) as DocumentId,
  sheet: 'd0'.repeat(16) as DocumentId,
};

export function prepareSpace(session: LocalSession, voters: VoterCount): void {
  const { page, catalogue, group } = session;
  page.insertUntracked(0, '# Boat trip\n\nWe leave at nine.\n\n- Tent');
  catalogue.transact(document => {
    nameSpace(document, 'Boat trip');
    addDocument(document, sampleIds.board, 'board', 'Jobs');
    addDocument(document, sampleIds.poll, 'poll', 'Provisions');
    addDocument(document, sampleIds.sheet, 'bookings', 'Boats');
  });
  session.valuesOf(sampleIds.board).transact(document => {
    const column = addColumn(document, 'To do');
    addColumn(document, 'Done');
    const card = addCard(document, column, sampleNames.card);
    if (card !== undefined) changeTags(card, [], [sampleNames.tag])(document);
    addCard(document, column, 'Buy a map');
  });
  session
    .valuesOf(sampleIds.poll)
    .transact(document => beginPoll(document, 'tally', [sampleNames.counter, 'Apples']));
  session.valuesOf(sampleIds.sheet).transact(document => {
    for (const title of sampleNames.slots) addSlotNode(document, { title, kind: 'slot', places: 1 });
  });
  // The Raft group's code loads after the first paint.
  const stop = group.subscribe(() => {
    if (group.confirmers === undefined) return;
    stop();
    group.confirmers.choose('majority', voters);
  });
}
