/**
 * A label describes what a new part (mailbox upload) holds, so that members who got those batches over a link
 * need not fetch it (MAIL26). It is a listing (listing.ts) of that one part, signed by the device and
 * encrypted. The host passes it on, and does not store it.
 */
import { concatBytes, fromHex, utf8 } from '../../base/bytes.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import { signatureBytes } from '../../sync/batch.ts';
import type { MailboxKeys } from './keys.ts';
import { decodeListing, encodeListing, type Summary } from './listing.ts';
import { labelBytesMax } from './messages.ts';
import { wait, type MailboxPorts, type Steps } from './ports.ts';

const signedLabel = (listing: Uint8Array): Uint8Array =>
  concatBytes(utf8('peerloom/mailbox-label/v1'), listing);

/** Undefined if the part holds too many runs for a label. */
export function* encryptLabel(
  ports: MailboxPorts,
  keys: MailboxKeys,
  id: string,
  summary: Summary,
): Steps<Uint8Array | undefined> {
  const listing = encodeListing({ isTight: false, summaries: new Map([[id, summary]]) });
  const batches = [listing, yield* wait(ports.signAsDevice(signedLabel(listing)))];
  const label = yield* wait(
    ports.encrypt(keys.encryption, { spaceId: ports.spaceId, since: new Map(), clock: new Map(), batches }),
  );
  return label.length <= labelBytesMax ? label : undefined;
}

/** Undefined unless the summary's device has signed it for this part. */
export function* openLabel(
  ports: MailboxPorts,
  keys: MailboxKeys,
  id: string,
  label: Uint8Array,
): Steps<Summary | undefined> {
  const [listing, signature] = (yield* wait(ports.open(keys.encryption, label)))?.batches ?? [];
  if (listing === undefined || signature?.length !== signatureBytes) return undefined;
  const decoded = decodeListing(listing);
  const summary = decoded.ok ? decoded.value.summaries.get(id) : undefined;
  if (summary === undefined) return undefined;
  const deviceKey = fromHex(summary.device);
  const isSigned =
    !isWeakKey(deviceKey) && (yield* wait(ports.verify(deviceKey, signedLabel(listing), signature)));
  return isSigned ? summary : undefined;
}
