/**
 * A page for reading or paper, with its competing versions (unresolved concurrent replacements) highlighted.
 */
import type { PageSession } from '../session/document-session.ts';
import { shownMarkdown, type ShownMarkdown } from '../../space/pages/shown-markdown.ts';
import { openConflicts } from '../../space/pages/conflicts.ts';
import { highlight, highlighted } from './highlight.ts';
import { conflictStrings } from './conflict-strings.ts';
import { prefixOf } from '../../workspace/text/line-marks.ts';

export interface VersionedText extends ShownMarkdown {
  /** What the marks mean. Undefined if there are none. */
  readonly legend: string | undefined;
  /** Marks the versions in elements that were made from `text`. */
  readonly mark: (root: HTMLElement) => void;
}

export function withVersions(session: Parameters<typeof openConflicts>[0], page: PageSession): VersionedText {
  const conflicts = openConflicts(session).filter(({ documentId }) => session.pageOf(documentId) === page);
  // The markup that begins a line has to stay at its start.
  const decorate = (version: string): string =>
    version.replace(/.+/g, line => prefixOf(line) + highlighted(line.slice(prefixOf(line).length)));
  return {
    ...shownMarkdown(page.crdt(), conflicts, decorate),
    legend: conflicts.length > 0 ? conflictStrings.legend : undefined,
    mark: root => {
      if (conflicts.length > 0) highlight(root, 'mark');
    },
  };
}
