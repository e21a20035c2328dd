/** Renders the summary on a closed card, and the list of archived cards. */
import { html, nothing, type TemplateResult } from 'lit';
import { type Board, type Card, boardTree, ownCellsOf } from '../../../workspace/model/board.ts';
import type { Field } from '../../../workspace/model/board-fields.ts';
import { shorten } from '../../../base/shorten.ts';
import { fieldStrings } from '../field-strings.ts';
import { cellText, nameOfField } from '../cell-text.ts';
import { strings } from './strings.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { cleanTitle } from '../../../base/values.ts';
import { shownText } from '../../../workspace/text/shown-text.ts';
import { dayWithoutYear, dayText } from '../../../ui/wall-dates.ts';
import { today as todayHere } from '../../../ui/today.ts';

/** A note as plain text, for a card's face, and until its editor has loaded. */
export const withoutMarks = (note: string): string =>
  shownText(note, { hasMarkers: true, labels: 'all' }).text;

/** In every language at once, so that all devices agree. */
export const doneColumn = /^\P{L}*(?:done|finished|completed?|erledigt|fertig|terminé|fait|hecho)\P{L}*$/iu;

interface Fact {
  readonly label: string;
  readonly tone: string;
}

/** A date is met if the card is marked as done, or is in a column that says so. */
export function dueOf(document: Document, { id, due, isDone = false }: Card): Fact | undefined {
  if (due === undefined) return undefined;
  const tree = document.tree(boardTree);
  const column = tree.spotOf(id)?.parent;
  const today = todayHere().date;
  const day = due.startsWith(today.slice(0, 4)) ? dayWithoutYear(due) : dayText(due);
  if (isDone || (typeof column === 'object' && doneColumn.test(cleanTitle(tree.get(column, 'title')))))
    return { label: strings.met(day), tone: 'met' };
  if (due < today) return { label: strings.due(day, true), tone: 'pressing overdue' };
  return due === today
    ? { label: strings.dueToday, tone: 'pressing' }
    : { label: strings.due(day, false), tone: '' };
}

/** `Name: value` for each of the board's own fields that the card has a value for. */
export const describeCells = (card: Card, fields: readonly Field[], form?: 'whole'): string[] =>
  ownCellsOf(card, fields).map(([field, cell]) =>
    cell.value === true
      ? nameOfField(field)
      : fieldStrings.labelled(nameOfField(field), cellText(field.type, cell, form)),
  );

const factLengthMax = 32;

/** Its cells, its due date, and how many comments it has. */
export const factsOf = (document: Document, card: Card, fields: readonly Field[]): Fact[] =>
  [
    describeCells(card, fields).map(text => ({ label: shorten(text, factLengthMax), tone: '' })),
    dueOf(document, card) ?? [],
    card.commentCount ? { label: strings.comments(card.commentCount), tone: '' } : [],
  ].flat();

export function archivedOf({ columns }: Board, open: (card: Card) => void): TemplateResult | typeof nothing {
  const archived = columns.flatMap(({ cards }) => cards.filter(({ isArchived }) => isArchived));
  if (archived.length === 0) return nothing;
  return html`<details class="trash archive">
    <summary>${strings.archived(archived.length)}</summary>
    <ul>
      ${archived.map(card => html`<li><button type="button" @click=${() => open(card)}>${card.title || strings.untitled}</button></li>`)}
    </ul>
  </details>`;
}
