/** Adds the items of a list to a sheet or a poll, with their dates. Both return sentences for the person. */
import type { DocumentId } from '../../../base/ids.ts';
import { resourcesMax } from '../../../base/limits.ts';
import { readBookings } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';
import { fitOf, slotEdits } from '../../../services/bookings/dated-slots.ts';
import { identityOf, type Dated } from '../../../base/time-span.ts';
import { readCatalogue } from '../../../workspace/model/catalogue.ts';
import { addAnswer, readPoll, setSeveral } from '../../../workspace/model/poll.ts';
import { resourcesUsed } from '../../../workspace/model/sheet.ts';
import type { DocumentsSession } from '../../session/space-session.ts';
import { strings as sheetStrings } from '../bookings/strings.ts';
import { addAll, type Progress } from '../in-pieces.ts';
import type { IncomingSlot } from '../incoming.ts';
import type { ListItem } from '../list.ts';
import { strings } from './strings.ts';
import { pickSlotValues } from '../../../services/bookings/slot-values.ts';

interface Target {
  readonly session: DocumentsSession;
  readonly documentId: DocumentId;
}

function withoutKnown(
  items: readonly ListItem[],
  existing: readonly { readonly when?: Dated | undefined }[],
) {
  const identities = new Set(existing.flatMap(({ when }) => (when ? identityOf(when) : [])));
  const isKnown = ({ when }: ListItem): boolean => when !== undefined && identities.has(identityOf(when));
  const known = items.filter(isKnown).map(({ title }) => title);
  return {
    fresh: items.filter(item => !isKnown(item)),
    remarks: known.length > 0 ? [strings.known(known)] : [],
  };
}

/** `usual`: for items that name no places. */
export async function addSlotItems(
  { session, documentId }: Target,
  items: readonly ListItem[],
  progress?: Progress,
  usual: Pick<IncomingSlot, 'kind' | 'places'> = { kind: 'slot', places: 1 },
): Promise<string[]> {
  const values = session.valuesOf(documentId);
  const { fresh, remarks } = withoutKnown(items, readBookings(values.document, documentId).slots);
  const slots = fresh.map(({ title, when, slot, places = usual.places }): IncomingSlot => {
    const kind = usual.kind === 'slot' && places > 1 ? 'tickets' : usual.kind;
    return { ...slot, title, kind, places, ...(when && { when }) };
  });
  const used = resourcesUsed(readCatalogue(session.catalogue.document, session.firstPage), session);
  const singles = slots.flatMap(({ kind, when, ...rest }) =>
    kind === 'slot' && when ? { ...when, values: pickSlotValues(rest) } : [],
  );
  if (singles.length > 0 && singles.length === slots.length && fitOf(used, singles.length, 1) === 'pooled') {
    for (const edit of slotEdits(singles, 1, true)) values.transact(edit);
    progress?.(singles.length);
    return [...remarks, sheetStrings.room.pooled(resourcesMax)];
  }
  if (slots.length > 0 && used + slots.length > resourcesMax)
    return [...remarks, sheetStrings.room.over(resourcesMax, Math.max(0, resourcesMax - used))];
  await addAll(values, slots, addSlotNode, progress);
  return remarks;
}

/** Dates make it a poll with several choices, unless people have voted under the other rule. */
export async function addAnswerItems(
  { session, documentId }: Target,
  items: readonly ListItem[],
  progress?: Progress,
): Promise<string[]> {
  const values = session.valuesOf(documentId);
  const { answers, several, voted } = readPoll(values.document);
  const { fresh, remarks } = withoutKnown(items, answers);
  if (!several && voted === 0 && fresh.some(({ when }) => when !== undefined))
    values.transact(document => setSeveral(document, true));
  await addAll(values, fresh, (document, { title, when }) => addAnswer(document, title, when), progress);
  return remarks;
}
