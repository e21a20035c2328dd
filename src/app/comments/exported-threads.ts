/** A page's comments in an export, and back on an imported page (docs/protocols/documents-as-json.md). */
import { toHex } from '../../base/bytes.ts';
import { idBytes, type DocumentId } from '../../base/ids.ts';
import type { IncomingThread } from '../documents/incoming.ts';
import { offsetWith, offsetWithout, withoutAddresses } from '../documents/link-addresses.ts';
import type { ContentSession, DocumentsSession } from '../session/space-session.ts';
import { beginThread, quoteOf, readThreads, reply, setResolved } from './comments.ts';
import { contextOf, positionOfThread } from './thread-position.ts';

/** In the order of the text. */
export function threadsAsJson(session: ContentSession, documentId: DocumentId) {
  const page = session.pageOf(documentId);
  const text = page.text();
  return readThreads(session.valuesOf(documentId).document)
    .map(thread => {
      const at = positionOfThread(page, thread);
      const range = at && { from: offsetWithout(text, at.from), to: offsetWithout(text, at.to) };
      const comments = thread.comments.map(({ author, profile, isCopied, wallMs, text: body }) => ({
        name: (isCopied ? '' : session.writerOf(author).profile.name) || profile.name,
        at: new Date(wallMs).toJSON(),
        text: body,
      }));
      const quote = range ? quoteOf(withoutAddresses(text).slice(range.from, range.to)) : thread.quote;
      return { quote, ...range, resolved: thread.resolved, comments };
    })
    .sort((a, b) => (a.from ?? text.length) - (b.from ?? text.length));
}

/** The occurrence of `quote` that is nearest to `from`. The file may have been edited since. */
function nearest(text: string, quote: string, from: number): number | undefined {
  const found = [text.indexOf(quote, from), text.lastIndexOf(quote, from)].filter(at => at !== -1);
  return found.sort((a, b) => Math.abs(a - from) - Math.abs(b - from))[0];
}

export function writeThread(session: DocumentsSession, documentId: DocumentId, thread: IncomingThread): void {
  const page = session.pageOf(documentId);
  const values = session.valuesOf(documentId);
  const text = page.text();
  const start = thread.range && nearest(withoutAddresses(text), thread.quote, thread.range.from);
  const length = thread.range ? thread.range.to - thread.range.from : 0;
  const [from = 0, to = 0] = (start === undefined ? [] : [start, start + length]).map(at =>
    Math.min(text.length, offsetWith(text, at)),
  );
  const quoted = { anchor: page.anchorOf(from, to), quote: text.slice(from, to) || thread.quote };
  const id = toHex(crypto.getRandomValues(new Uint8Array(idBytes)));
  for (const [n, given] of thread.comments.entries())
    values.transact(document => {
      const comment = { ...given, colour: 1, isCopied: true } as const;
      if (n > 0) reply(document, id, comment);
      else beginThread(document, id, { ...quoted, context: contextOf(page, quoted) }, comment);
    });
  if (thread.isResolved) values.transact(document => setResolved(document, id, true));
}
