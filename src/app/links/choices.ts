/** What `[[` offers in pages, notes and comments: documents, cards, headings after a `#`, and a new page. */
import { hasCards } from '../../base/document-kinds.ts';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { containsWords, fold } from '../../base/text-match.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';
import { moveInto } from '../../workspace/model/folders.ts';
import { cardsIn } from '../../workspace/model/linking.ts';
import { addressOfTarget } from '../../workspace/text/address.ts';
import { linkStrings } from './strings.ts';
import { entriesOf, headingsIn, titleOfEntry, type LinkSession } from './targets.ts';
import { HeadingLinks } from '../../workspace/model/heading-links.ts';

export interface LinkChoice {
  readonly label: string;
  /** Where it is. */
  readonly hint: string;
  /** The link, in Markdown. */
  readonly insert: string;
  /** Its title was typed in full. */
  readonly isExact: boolean;
  /** Creates the target, or pins it. */
  readonly run?: () => void;
}

interface Candidate {
  readonly title: string;
  readonly hint: () => string;
  readonly documentId: DocumentId;
  readonly part: string;
  readonly run?: () => void;
}

/** Typing another letter narrows the list. */
const choicesMax = 8;

const linkTo = (title: string, documentId: DocumentId, part = ''): string =>
  `[${escapeInline(title)}](${addressOfTarget({ documentId, part })})`;

/** An exact title, then titles that begin so, then the rest, each in the order given. */
function matching(candidates: readonly Candidate[], typed: string): Candidate[] {
  const wanted = fold(typed);
  const rankOf = ({ title }: Candidate): number =>
    fold(title) === wanted ? 0 : fold(title).startsWith(wanted) ? 1 : 2;
  return candidates
    .filter(({ title }) => title !== '' && containsWords(title, typed))
    .map(one => ({ one, rank: rankOf(one) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, choicesMax)
    .map(({ one }) => one);
}

/** `written`: all that follows the `[[`. `own`: the document in which it is typed. */
export function linkChoices(session: LinkSession, written: string, own?: DocumentId): LinkChoice[] {
  const typed = written.replace(/\]\]?$/, '').trim();
  // As in `[[1], [2]]` and `[[ -f x ]]`, these are literal brackets.
  if (/^[\s\]]|\][^\]]|\]{3}/.test(written)) return [];
  const catalogue = session.catalogue.document;
  const entries = entriesOf(session);
  const documents = entries.map(entry => ({
    title: titleOfEntry(session, entry),
    hint: () => foldersAbove(catalogue, entry.documentId).at(-1)?.title ?? '',
    documentId: entry.documentId,
    part: '',
    kind: entry.kind,
  }));
  const partsOf = ({ documentId, title }: Pick<Candidate, 'documentId' | 'title'>): Candidate[] => {
    const parts = hasCards(entries.find(one => one.documentId === documentId)?.kind)
      ? cardsIn(session, documentId).map(card => ({ title: card.title, part: card.key }))
      : headingsIn(session, documentId).flatMap(one =>
          one.from === 0
            ? []
            : { title: one.title, part: one.part, run: () => new HeadingLinks(session, documentId).pin(one) },
        );
    return parts.map(part => ({ ...part, documentId, hint: () => title }));
  };
  const choiceOf = ({ title, hint, documentId, part, run }: Candidate, wanted: string): LinkChoice => ({
    label: title,
    hint: hint(),
    insert: linkTo(title, documentId, part),
    isExact: fold(title) === fold(wanted),
    ...(run && { run }),
  });

  const nearby = typed === '' ? [] : documents.filter(one => hasCards(one.kind) || one.documentId === own);
  const found = matching([...documents, ...nearby.flatMap(partsOf)], typed).map(one => choiceOf(one, typed));
  // The `#` of "C# notes" begins no heading.
  const [, name, part] = /^(.*)#(.*)$/.exec(typed)?.map(one => one.trim()) ?? [];
  if (name !== undefined && part !== undefined) {
    const parents = name === '' ? documents.filter(one => one.documentId === own) : matching(documents, name);
    found.push(...matching(parents.flatMap(partsOf), part).map(one => choiceOf(one, part)));
    if (parents.length > 0) return found;
  }
  if (typed === '' || found.some(({ isExact }) => isExact)) return found;

  const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
  const run = (): void => {
    session.pageOf(documentId).insertUntracked(0, `# ${escapeInline(typed)}\n\n`);
    session.catalogue.transact(document => {
      addDocument(document, documentId, 'page', '');
      moveInto(document, documentId, own && foldersAbove(document, own).at(-1)?.id);
    });
  };
  const insert = linkTo(typed, documentId);
  return [...found, { label: linkStrings.newPage(typed), hint: '', insert, isExact: false, run }];
}
