/** The list of results under the search field. It loads with the first search. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentId } from '../../base/ids.ts';
import { iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import type { Found } from './finder.ts';

export function results(
  found: readonly Found[],
  listed: readonly ListedDocument[],
  choose: (event: MouseEvent, hit: Found, document: ListedDocument) => void,
): TemplateResult {
  const documents = new Map(listed.map(one => [one.documentId, one]));
  return html`<ul>
    ${byDocument(found).map((hit, at, all) => {
      const document = documents.get(hit.documentId);
      if (document === undefined) return nothing;
      // A document's title is shown above its first hit.
      const isFirst = all[at - 1]?.documentId !== hit.documentId;
      return html`<li>
        <a href=${document.href} @click=${(event: MouseEvent) => choose(event, hit, document)}>
          <span class=${isFirst ? 'title' : 'sr-only'}
            >${isFirst ? icons[iconOf(document.kind)] : nothing}<span>${document.shown}</span></span
          >
          <span class="snippet">${marked(hit)}</span>
        </a>
      </li>`;
    })}
  </ul>`;
}

/** Groups each document's hits after its best one. */
function byDocument(found: readonly Found[]): readonly Found[] {
  const ranks = new Map<DocumentId, number>();
  for (const { documentId } of found) if (!ranks.has(documentId)) ranks.set(documentId, ranks.size);
  return found.toSorted((a, b) => (ranks.get(a.documentId) ?? 0) - (ranks.get(b.documentId) ?? 0));
}

function marked({ snippet, marks }: Found): readonly (string | TemplateResult)[] {
  let at = 0;
  const parts = marks.flatMap(([from, to]) => {
    const before = snippet.slice(at, from);
    at = to;
    return [before, html`<mark>${snippet.slice(from, to)}</mark>`];
  });
  return [...parts, snippet.slice(at)];
}
