/**
 * Renders the conflicts in the Review panel: each version in full, with its author and a button that picks
 * it. A conflict is a word, number or cell that several people replaced concurrently.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentId } from '../../base/ids.ts';
import { tableOrders } from '../../space/tables/order.ts';
import { nameOf } from '../../ui/names.ts';
import { nameOfDevice } from '../people/device-name.ts';
import type { ContentSession } from '../session/space-session.ts';
import type { Conflict, ConflictVersion } from '../../space/pages/conflicts.ts';
import { versionInPlace } from './formatted.ts';
import { strings as acts } from './act-strings.ts';
import { conflictStrings } from './conflict-strings.ts';

export function conflictItem(
  session: ContentSession,
  { key, documentId, from, to, versions, isSplice }: Conflict,
  titleOf: (id: DocumentId) => string,
  resolve: (text?: string) => void,
): TemplateResult {
  const page = session.pageOf(documentId).text();
  const order = tableOrders(session.pageOf(documentId).crdt()).findLast(
    one => one.from <= from && !page.slice(one.from, from).includes('\n\n'),
  );
  const version = ({ author, text }: ConflictVersion): TemplateResult => {
    const isOwn = author !== undefined && session.devicesOfPerson(session.deviceId).includes(author);
    const name = nameOf((author && nameOfDevice(session, author)) ?? '');
    const by = text.trim() === '' ? conflictStrings.deleted : conflictStrings.wrote;
    const keep = isOwn ? acts.keepMine : acts.keepNamed(name);
    return html`<div class="version">
      <p class="sum">${author === undefined ? conflictStrings.now : by(isOwn, name)}</p>
      <div class="conflictStrings" dir="auto">${versionInPlace(page, from, to, text, order?.columns)}</div>
      <button type="button" class="button" @click=${() => resolve(text)}>
        ${author === undefined ? conflictStrings.keepThis : keep}
      </button>
    </div>`;
  };
  return html`<li class="conflict" data-key=${key} tabindex="-1">
    <p class="place">${conflictStrings.place(titleOf(documentId))}</p>
    <div class="versions">${versions.map(version)}</div>
    <div class="acts">
      <button
        type="button"
        class="link"
        data-action="keepAll"
        @click=${() => resolve([...new Set(versions.map(({ text }) => text))].filter(Boolean).join(' / '))}
      >
        ${versions.length === 2 ? acts.keepBoth : acts.keepAll}
      </button>
      ${isSplice ? html`<button type="button" class="link" @click=${() => resolve()}>${conflictStrings.leave}</button>` : nothing}
    </div>
  </li>`;
}
