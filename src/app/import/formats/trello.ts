/** A board as Trello exports it to JSON. Checklists and links to attachments go into a card's note. */
import { boardOf } from '../../documents/incoming-board.ts';
import type { BoardContent, Flaw, IncomingCard } from '../../documents/incoming.ts';
import { listOf, textOf, textsOf, valuesOf, type Values } from '../../documents/json-values.ts';
import { literal } from '../../../workspace/export/literal.ts';
import { safeHref } from '../../../workspace/export/safe-href.ts';
import type { Labels } from '../label-strings.ts';
import { viewerDate } from '../../../ui/today.ts';

export const isTrello = (json: Values): boolean =>
  Array.isArray(json.lists) && Array.isArray(json.cards) && json.peerloom === undefined;

const objectsIn = (list: unknown): Values[] => listOf(list).map(valuesOf);
const inOrder = (list: unknown): Values[] =>
  objectsIn(list).sort((a, b) => Number(a.pos) - Number(b.pos) || 0);

function groupedBy(items: readonly Values[], keyOf: (item: Values) => unknown): Map<unknown, Values[]> {
  const groups = new Map<unknown, Values[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return groups;
}

/** Trello stores an instant, and shows its day in the viewer's time zone. */
function dayOf(instant: unknown): string | undefined {
  const atMs = Date.parse(textOf(instant));
  return Number.isNaN(atMs) ? undefined : viewerDate(atMs);
}

const checklistOf = ({ name, checkItems }: Values, unnamed: string): string =>
  [
    `**${literal(textOf(name)) || unnamed}**\n`,
    ...inOrder(checkItems).map(item => `- [${item.state === 'complete' ? 'x' : ' '}] ${textOf(item.name)}`),
  ].join('\n');

function linkOf({ name, url }: Values): string {
  const href = safeHref(textOf(url));
  const label = literal(textOf(name));
  return href === undefined ? label : textOf(name) === textOf(url) ? `<${href}>` : `[${label}](<${href}>)`;
}

/** `fields`: the board's custom fields by id. */
function fieldOf({ idCustomField, idValue, value }: Values, fields: Map<unknown, Values[]>): string {
  const [field = {}] = fields.get(idCustomField) ?? [];
  const option = objectsIn(field.options).find(({ id }) => id === idValue);
  const [text] = textsOf(Object.values(valuesOf(option?.value ?? value)));
  return text === undefined ? '' : literal(`${textOf(field.name)}: ${text}`);
}

export function readTrello(
  board: Values,
  strings: Labels,
): { title: string; content: BoardContent; flaws: Flaw[] } {
  const members = groupedBy(objectsIn(board.members), ({ id }) => id);
  const labels = groupedBy(objectsIn(board.labels), ({ id }) => id);
  const fields = groupedBy(objectsIn(board.customFields), ({ id }) => id);
  const checklists = groupedBy(inOrder(board.checklists), ({ idCard }) => idCard);
  const comments = groupedBy(
    objectsIn(board.actions).filter(({ type }) => type === 'commentCard'),
    ({ data }) => valuesOf(valuesOf(data).card).id,
  );
  const cardOf = (card: Values, isListClosed: boolean): IncomingCard => {
    const [start, due] = [dayOf(card.start), dayOf(card.due)];
    const own = Array.isArray(card.labels)
      ? objectsIn(card.labels)
      : listOf(card.idLabels).flatMap(id => labels.get(id) ?? []);
    const note = [
      textOf(card.desc).trim(),
      start === undefined ? '' : `${strings.start} ${start}`,
      ...objectsIn(card.customFieldItems).map(item => fieldOf(item, fields)),
      ...(checklists.get(card.id) ?? inOrder(card.checklists)).map(list =>
        checklistOf(list, strings.checklist),
      ),
      ...objectsIn(card.attachments).map(linkOf),
    ];
    return {
      title: textOf(card.name),
      note: note.filter(Boolean).join('\n\n'),
      // A label may be only a colour.
      tags: [
        ...own.map(({ name, color }) => textOf(name) || textOf(color)),
        card.dueComplete === true ? strings.done : '',
      ].filter(Boolean),
      people: listOf(card.idMembers)
        .flatMap(id => members.get(id) ?? [])
        .map(one => textOf(one.fullName) || textOf(one.username)),
      ...(due !== undefined && { due }),
      ...(card.dueComplete === true && { isDone: true }),
      ...((isListClosed || card.closed === true) && { isArchived: true }),
      comments: (comments.get(card.id) ?? [])
        .map(({ memberCreator, date, data }) => ({
          name: textOf(valuesOf(memberCreator).fullName),
          wallMs: Date.parse(textOf(date)) || 0,
          text: textOf(valuesOf(data).text),
        }))
        .sort((a, b) => a.wallMs - b.wallMs),
    };
  };
  const all = inOrder(board.cards);
  const cards = groupedBy(all, ({ idList }) => idList);
  const lists = inOrder(board.lists).filter(({ id, closed }) => closed !== true || cards.has(id));
  for (const id of cards.keys())
    if (!lists.some(list => list.id === id)) lists.push({ id, name: strings.otherCards });
  const columns = lists.map(({ id, name, closed }) => ({
    title: textOf(name),
    cards: (cards.get(id) ?? []).map(card => cardOf(card, closed === true)),
  }));
  const flaws: Flaw[] = [];
  if (all.some(card => objectsIn(card.attachments).some(({ isUpload }) => isUpload === true)))
    flaws.push({ type: 'trello-files' });
  if (all.some(({ id, badges }) => Number(valuesOf(badges).comments) > (comments.get(id)?.length ?? 0)))
    flaws.push({ type: 'trello-comments' });
  if (textOf(board.desc).trim() !== '') flaws.push({ type: 'skipped', what: 'board-description' });
  return { title: textOf(board.name), content: boardOf(columns), flaws };
}
