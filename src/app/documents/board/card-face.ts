/** What a closed card says of itself, and the list of archived cards. */
import { fileLinks } from '../../../space/files/address.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { viewerZone, wallTime } from '../../../ui/time-span.ts';
import type { Board, Card } from '../../../workspace/model/board.ts';
import { words } from './words.ts';

/** The face of a card shows its note as plain text. */
export const withoutMarks = (note: string): string =>
  note
    .replace(/^ *[-*+] \[([ xX])\] /gm, (_, box) => (box === ' ' ? '☐ ' : '☑ '))
    .replace(/^#{1,6} /gm, '')
    .replace(fileLinks, (_, name: string) => name.replace(/\\(.)/g, '$1'))
    .replace(/\*\*([^*\n]+)\*\*/g, '$1');

const zone = viewerZone();

/** Its due date, and how many comments it has. */
export function factsOf({ due, commentCount = 0 }: Card): { readonly said: string; readonly tone: string }[] {
  const comments = commentCount === 0 ? [] : [{ said: words.comments(commentCount), tone: '' }];
  if (due === undefined) return comments;
  const today = wallTime(Date.now(), zone).date;
  const day = wallTime(Date.parse(due), 'UTC').day.replace(` ${today.slice(0, 4)}`, '');
  return [{ said: words.due(day, due < today), tone: due <= today ? 'pressing' : '' }, ...comments];
}

export function archivedOf({ columns }: Board, open: (card: Card) => void): TemplateResult | typeof nothing {
  const archived = columns.flatMap(({ cards }) => cards.filter(({ isArchived }) => isArchived));
  if (archived.length === 0) return nothing;
  return html`<details class="trash archive">
    <summary>${words.archived(archived.length)}</summary>
    <ul>
      ${archived.map(card => html`<li><button type="button" @click=${() => open(card)}>${card.title || words.untitled}</button></li>`)}
    </ul>
  </details>`;
}
