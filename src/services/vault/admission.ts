/** Which requests a vault carries out (VAULT3 to VAULT5 in SPEC.md). */
import { assertNever } from '../../base/assert.ts';
import { vaultFilesMax, vaultSegmentsMax } from '../../base/limits.ts';
import type { Listing, Refusal, Request, VaultFile } from './messages.ts';
import { bytesIn, roomForSegments } from './plan.ts';

/** A file of which some pieces have arrived. */
export interface Upload {
  readonly file: VaultFile;
  readonly received: number;
}

/** `isOwner`: the link's other end has proven the device key of the vault's link. */
export function refusalOf(
  request: Request,
  isOwner: boolean,
  listing: Listing,
  upload: Upload | undefined,
  segments: readonly VaultFile[] = [],
): Refusal | undefined {
  const named = (name: string) => listing.files.find(file => file.name === name);
  if (request.type === 'list' || request.type === 'list-segments') return undefined;
  if (request.type === 'get') {
    const file = named(request.name) ?? segments.find(({ name }) => name === request.name);
    return request.offset < (file?.bytes ?? 0) ? undefined : 'no-such-file';
  }
  if (!isOwner) return 'not-owner';
  switch (request.type) {
    case 'put': {
      const { file, offset } = request;
      if (offset > 0)
        return upload?.received === offset && isSame(upload.file, file) ? undefined : 'out-of-turn';
      if (named(file.name) !== undefined || (!file.isWhole && listing.files.length === 0))
        return 'out-of-turn';
      if (file.label !== undefined)
        return file.bytes <= roomForSegments(listing, segments) && segments.length < vaultSegmentsMax
          ? undefined
          : 'quota';
      const fits = bytesIn(listing.files) + bytesIn(segments) + file.bytes <= listing.bytesMax;
      return fits && listing.files.length < vaultFilesMax ? undefined : 'quota';
    }
    case 'drop': {
      const file = named(request.before);
      return file?.isWhole === true && !file.isDamaged ? undefined : 'no-such-file';
    }
    case 'drop-segment':
    case 'rekey':
      return undefined;
    default:
      return assertNever(request);
  }
}

const isSame = (one: VaultFile, other: VaultFile): boolean =>
  one.name === other.name &&
  one.bytes === other.bytes &&
  one.isWhole === other.isWhole &&
  one.label === other.label;
