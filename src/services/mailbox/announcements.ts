/**
 * The text messages with which a device watches a mailbox, on a signaling socket of its own (MAIL25). The
 * host announces each new part (upload), so that devices need not poll.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';

export interface Announcement {
  /** The id of the new part. */
  readonly id: string;
  readonly label: Uint8Array | undefined;
}

/** The host's answer to `encodeWatch`. Parts that are stored from now on are announced. */
export const watchingText = 'watching 1';

export const encodeWatch = (name: string): string => `watch 1 ${name}`;
/** The mailbox's name, or undefined for any other text. */
export const decodeWatch = (text: string): string | undefined => /^watch 1 ([0-9a-f]{64})$/.exec(text)?.[1];

export const encodeAnnouncement = ({ id, label }: Announcement): string =>
  label === undefined || label.length === 0 ? `part ${id}` : `part ${id} ${toBase64Url(label)}`;

export function decodeAnnouncement(text: string): Announcement | undefined {
  const [, id, label] = /^part ([0-9a-f]{32})(?: ([\w-]+))?$/.exec(text) ?? [];
  return id === undefined ? undefined : { id, label: label === undefined ? undefined : fromBase64Url(label) };
}
