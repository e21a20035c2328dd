/** One entry for each changed document: who, when, and the first changes. What's new and *Back together* show it. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { shorten } from '../../../base/shorten.ts';
import type { PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import type { Authored } from '../../../workspace/changes/read-changes.ts';
import { icons } from '../../../ui/all-icons.ts';
import { whenOf } from '../../../ui/format.ts';
import { tell } from '../../../ui/tell.ts';
import { iconOf } from '../../documents/by-kind.ts';
import type { DocumentsView, ListedDocument } from '../../documents/documents-controller.ts';
import { newsOf } from '../news.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { shownExcerpt } from '../../../workspace/text/shown-text.ts';
import {
  changeSentence,
  factSentence,
  latestMsOf,
  namesOf,
  quoted,
} from '../../documents/change-sentences.ts';
import { strings } from '../../documents/change-strings.ts';
import { unseenOf } from './unseen-changes.ts';

const changesShown = 2;
const aroundMax = 24;

type Documents = Pick<DocumentsView, 'documents' | 'removed'>;

/** The latest first. Deleted ones are among them. */
export function changedIn(session: SpaceSession, { documents, removed }: Documents): ListedDocument[] {
  const news = newsOf(session);
  const latestMs = ({ documentId }: ListedDocument): number =>
    Math.max(0, ...news.unseenIn(documentId).map(({ toMs }) => toMs));
  const wasDeleted = ({ documentId }: ListedDocument): boolean =>
    unseenOf(session).of(documentId)?.facts[0]?.action === 'deleted';
  return [
    ...documents.filter(({ documentId }) => news.isChanged(documentId)),
    ...removed.filter(wasDeleted),
  ].sort((a, b) => latestMs(b) - latestMs(a));
}

/** With a little of its line on either side. */
function excerptOf(session: SpaceSession, text: string, change: PageChange<Authored>): TemplateResult {
  const { kind, removed, added, marks } = change;
  const [mark] = marks;
  if (mark === undefined || (kind !== 'wrote' && kind !== 'deleted' && kind !== 'replaced'))
    return html`<span dir="auto">${changeSentence(session, change)}</span>`;
  const [at, end] = [mark.is.from - mark.within[0], mark.is.to + mark.within[1]];
  const hasBreak = marks.length > 1 || (removed + added).includes('\n');
  const lineFrom = at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
  const lineTo = text.includes('\n', end) ? text.indexOf('\n', end) : text.length;
  const around = (from: number, to: number): string => {
    if (hasBreak || from >= to) return '';
    const shown = shownExcerpt(text, { from, to }).trim().replaceAll('\t', ' · ');
    return `${text[from] === ' ' ? ' ' : ''}${shown}${shown !== '' && text[to - 1] === ' ' ? ' ' : ''}`;
  };
  const pieces = [
    shorten(around(lineFrom, at), aroundMax, aroundMax - 1),
    removed.length === 0 ? nothing : html`<del>${quoted(removed)}</del>`,
    added.length === 0 ? nothing : html`<ins>${quoted(added)}</ins>`,
    shorten(around(end, lineTo), aroundMax),
  ];
  return html`<span class="excerpt" dir="auto">${pieces}</span>`;
}

function wordsIn(session: SpaceSession, { kind, documentId }: ListedDocument): string[] {
  const words =
    kind === 'page'
      ? session
          .pageOf(documentId)
          .text()
          .match(/[\p{L}\p{N}]\S*/gu)
      : null;
  return words === null ? [] : [strings.words(words.length)];
}

function entryOf(
  session: SpaceSession,
  document: ListedDocument,
  open: (one: ListedDocument) => void,
): TemplateResult {
  const { documentId, kind, shown } = document;
  const { inText = [], facts = [] } = unseenOf(session).of(documentId) ?? {};
  const spans = newsOf(session).unseenIn(documentId);
  const count = inText.length + facts.length;
  const causes =
    count > 0
      ? [...inText.flatMap(change => change.causes), ...facts]
      : spans.map(({ log, toMs }) => ({ replicaId: log, wallMs: toMs }));
  const names = namesOf(session, causes);
  const when = whenOf(latestMsOf(causes), Date.now());
  const action = facts[0]?.action;
  const title = html`${icons[iconOf(kind)]}<span dir="auto">${shown}</span>`;
  if (action === 'deleted') {
    const restore = ({ currentTarget }: Event): void => {
      tell(currentTarget as HTMLElement, 'document-restored', documentId);
      newsOf(session).see(documentId, spans);
    };
    return html`<li class="changed deleted">
      <p><strong>${title}</strong><small>${strings.deletedBy(names)} · ${when}</small></p>
      <button type="button" class="restore" ?hidden=${session.isReader} @click=${restore}>
        ${strings.restore}
      </button>
    </li>`;
  }
  const about =
    action === 'created'
      ? [strings.createdBy(names), when, ...wordsIn(session, document)]
      : [names, when, ...(count === 0 ? [] : [strings.count(count)])];
  const text = inText.length === 0 ? '' : session.pageOf(documentId).text();
  const first = [
    ...inText.slice(0, changesShown).map(change => excerptOf(session, text, change)),
    ...facts
      .slice(0, action === 'created' ? 0 : changesShown)
      .map(fact => html`<span dir="auto">${factSentence(session, documentId, fact)}</span>`),
  ];
  return html`<li class="changed">
    <button type="button" @click=${() => open(document)}>
      <strong>${title}</strong>
      ${causes.length === 0 ? nothing : html`<small>${about.join(' · ')}</small>`}
      ${first.slice(0, changesShown)}
    </button>
  </li>`;
}

export const changedList = (
  session: SpaceSession,
  documents: readonly ListedDocument[],
  open: (document: ListedDocument) => void,
): TemplateResult =>
  html`<ul>
    ${documents.map(document => entryOf(session, document, open))}
  </ul>`;

export const changedStyles = css`
  li.changed {
    display: flex;
    align-items: start;
    padding: 0;
    border-top: 1px solid var(--line-soft);
    content-visibility: auto;
    contain-intrinsic-size: auto 80px;
  }
  .changed > :first-child {
    flex: 1;
    min-width: 0;
    min-height: 44px;
    padding: 8px;
    outline-offset: -2px;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .changed > :first-child > * {
    display: block;
  }
  .changed > :first-child > strong {
    display: flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
  }
  .changed small {
    color: var(--ink-3);
    font-size: 13px;
  }
  .changed .excerpt {
    font: 400 16px/24px var(--read);
  }
  .changed ins {
    background: color-mix(in oklch, var(--safe) 22%, transparent);
    text-decoration: none;
  }
  .changed del,
  .deleted strong span {
    color: var(--ink-3);
    text-decoration: line-through var(--broken);
  }
  li.changed > .restore {
    width: auto;
    min-height: 44px;
    padding: 0 8px;
    outline-offset: -2px;
    color: var(--thread);
    font-weight: 600;
  }
`;
