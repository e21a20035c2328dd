/** A file to import: a single one, or a member of an archive. */
import type { Flaw, IncomingFolder, ListedAttachment, Reason } from '../documents/incoming.ts';
import type { Values } from '../documents/json-values.ts';
import type { FileKind } from './file-kinds.ts';

export interface Member {
  readonly path: string;
  /** In bytes, as its archive declares it. */
  readonly size: number;
  /** Reading it unpacks it. */
  readonly isPacked?: true;
  readonly read: () => Promise<Blob>;

  // What its container knows of it. Otherwise these follow from its path.
  readonly kind?: FileKind | 'attachment';
  readonly title?: string;
  readonly folder?: IncomingFolder;
  /** Goes above the text of its page. */
  readonly frontMatter?: string;
  readonly flaws?: readonly Flaw[];
  /** Its position in one of Peerloom's own exports, whose text is not reinterpreted. */
  readonly exportedAt?: number;
  /** What the export's manifest has of it. */
  readonly exported?: { readonly data: Values; readonly hash: string };
  readonly attachment?: ListedAttachment | undefined;
  /** Makes the keys of that manifest's folders unique. */
  readonly folderScope?: string;
}

/** A file cannot be imported, for a reason that the summary explains. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly reason: Reason;

  constructor(reason: Reason, cause?: unknown) {
    super(reason, { cause });
    this.reason = reason;
  }
}

/** Parsers throw errors of their own at malformed input. */
export const reasonOf = (error: unknown): Reason => (error instanceof Refusal ? error.reason : 'damaged');

export function memberOf(path: string, content: BlobPart): Member {
  const file = new Blob([content]);
  return { path, size: file.size, read: () => Promise.resolve(file) };
}

export async function bytesOf({ read }: Pick<Member, 'read'>): Promise<Uint8Array<ArrayBuffer>> {
  const file = await read();
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (error) {
    // It may be gone by now, or belong to somebody else.
    throw new Refusal('unreadable', error);
  }
}

/** Offline, a format's code may not be in the cache. That is no fault of the file. */
export const loaded = <T>(chunk: Promise<T>): Promise<T> =>
  chunk.catch((error: unknown) => {
    throw new Refusal('not-loaded', error);
  });
