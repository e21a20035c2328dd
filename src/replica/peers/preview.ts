/** Versions up to 1.0 ask for the text of a page before its log is there, and are still answered (SYNC80). */
import { textUpTo } from '../../base/bytes.ts';
import type { DocumentId } from '../../base/ids.ts';
import { previewBytesMax } from '../../base/limits.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { ExchangeContext } from './exchange-context.ts';
import type { Link } from './peers.ts';

/** A shorter log arrives as soon as its text would. */
export const previewBatchesMin = 256;

export function answerPreview(
  context: Pick<ExchangeContext, 'log' | 'refuse' | 'textOf'>,
  link: Link,
  documentId: DocumentId,
): SyncMessage | undefined {
  if (link.looked) {
    context.refuse('look: again', link.peer);
    return undefined;
  }
  link.looked = true;
  const text = context.log.delivered.length < previewBatchesMin ? undefined : context.textOf(documentId);
  return text === undefined
    ? undefined
    : { type: 'shown', documentId, text: textUpTo(text, previewBytesMax) };
}
