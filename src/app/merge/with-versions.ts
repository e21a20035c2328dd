/** A page for reading or paper: each open conflict shows as its versions, in place of the spliced text. */
import type { PageSession } from '../session/document-session.ts';
import { openConflicts, versionTexts } from './conflicts.ts';
import { highlight, highlighted } from './highlight.ts';
import { words } from './words.ts';

export interface VersionedText {
  /** Markdown. */
  readonly text: string;
  /** What the marks mean. Undefined if there are none. */
  readonly legend: string | undefined;
  /** Maps an offset in `text` to the page's own text. */
  readonly toStored: (at: number) => number;
  /** Marks the versions in elements that were made from `text`. */
  readonly mark: (root: HTMLElement) => void;
}

/** A line's own marks have to stay at its start. */
const lineParts = /^((?:\s*(?:>|#{1,6} |[-*+] |\d+[.)] |\[[ xX]\] ))*)(.+)/gm;

export function withVersions(session: Parameters<typeof openConflicts>[0], page: PageSession): VersionedText {
  // The offsets of conflicts are not those of a preview.
  const conflicts = openConflicts(session).filter(({ documentId }) => session.pageOf(documentId) === page);
  const stored = page.text();
  let [text, end] = ['', 0];
  /** Where the two texts are the same again. */
  const joints = [{ shown: 0, stored: 0 }];
  for (const conflict of conflicts) {
    const [, before = '', spliced = '', after = ''] =
      /^(\s*)([^]*?)(\s*)$/.exec(stored.slice(conflict.from, conflict.to)) ?? [];
    const versions = versionTexts(conflict).map(version =>
      (version || words.conflicts.deleted).replace(
        lineParts,
        (_, marks: string, rest: string) => marks + highlighted(rest),
      ),
    );
    // Competing addresses of a link have to be visible.
    text += stored.slice(end, conflict.from).replace(/\]\((?=[^)\n]*$)/, '] (');
    text += before + versions.join(spliced.includes('\n') ? ' /\n' : ' / ') + after;
    end = conflict.to;
    joints.push({ shown: text.length, stored: end });
  }
  return {
    text: text + stored.slice(end),
    legend: conflicts.length > 0 ? words.conflicts.legend : undefined,
    toStored: at => {
      const joint = joints.findLast(({ shown }) => shown <= at);
      return joint ? joint.stored + at - joint.shown : at;
    },
    mark: root => {
      if (conflicts.length > 0) highlight(root, 'mark');
    },
  };
}
