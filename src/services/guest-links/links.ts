/**
 * The guest links of a space, as its catalogue lists them. A guest link opens one poll, sheet or page to
 * people who are not members. Paths: docs/protocols/guest-links.md.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { decryptForWriters, encryptForWriters } from '../../base/writers-box.ts';
import { isId, type DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { Value } from '../../crdt/value.ts';
import type { Invitation } from './view.ts';
import { guestLimits } from './limits.ts';
import { plainLine } from '../../base/plain-line.ts';
import type { Gate } from '../../replica/access/gate.ts';

export const guestLinksMap = 'guestLinks' satisfies StoredKey<'catalogue'>;
const version = 1;

export interface GuestLink {
  /** The public half of its publishing key, in hex. */
  readonly id: string;
  readonly documentId: DocumentId;
  readonly showsNames: boolean;
  /** Links of versions up to 1.3 have neither of these. */
  readonly invitation?: Invitation | undefined;
  readonly language?: string | undefined;
  /** `rotationMarkOf` when it was made. The name is stored. */
  readonly lockMark: string;
  /** The signed mailbox request that ends it. */
  readonly ending: Uint8Array;
  /** The link's secret and the inbox's key derive from it. Deleted after the end. Undefined on a reader. */
  readonly secret: Uint8Array | undefined;
  readonly endedMs: number | undefined;
}

export const entryOf = (catalogue: Document, id: string): DocumentMap => catalogue.map(guestLinksMap).map(id);

/** Undefined for an empty line. `name` is kept only if the line has it, so nothing but the line is published (GUEST24). */
export function invitationOf(text: unknown, name: unknown): Invitation | undefined {
  if (typeof text !== 'string') return undefined;
  const line = plainLine(text.slice(0, guestLimits.invitationLength).replace(/\p{Cs}/gu, ''));
  if (line === '') return undefined;
  return typeof name === 'string' && name !== '' && line.includes(name) ? { line, name } : { line };
}

/** It opens the inbox with its private replies, so only writers get it. Versions up to 2.0 stored it unencrypted. */
function secretIn({ context }: Document, stored: Value | undefined): Uint8Array | undefined {
  if (stored instanceof Uint8Array) return stored;
  const text = decryptForWriters(context, [stored as unknown].flat()[0]);
  return typeof text === 'string' ? fromBase64Url(text) : undefined;
}

/** With those that have ended. */
export function readGuestLinks(catalogue: Document): GuestLink[] {
  return catalogue
    .map(guestLinksMap)
    .keys()
    .flatMap(id => {
      const entry = entryOf(catalogue, id);
      const fields = entry.get('link');
      const [format, documentId, showsNames, lockMark, ending] = Array.isArray(fields)
        ? (fields as readonly Value[])
        : [];
      if (
        format !== version ||
        !/^[0-9a-f]{64}$/.test(id) ||
        typeof documentId !== 'string' ||
        !isId(documentId)
      )
        return [];
      if (typeof lockMark !== 'string' || !(ending instanceof Uint8Array)) return [];
      const secret = secretIn(catalogue, entry.get('secret'));
      const endedMs = entry.get('ended');
      const language = entry.get('language');
      return {
        id,
        documentId: documentId as DocumentId,
        showsNames: showsNames === true,
        invitation: invitationOf(entry.get('invitation'), entry.get('inviter')),
        language: typeof language === 'string' && /^[\w-]{2,12}$/.test(language) ? language : undefined,
        lockMark,
        ending,
        secret,
        endedMs: typeof endedMs === 'number' ? endedMs : undefined,
      };
    });
}

export function addGuestLink(
  catalogue: Document,
  { id, documentId, showsNames, invitation, language, lockMark, ending, secret }: GuestLink,
): void {
  const entry = entryOf(catalogue, id);
  entry.set('link', [version, documentId, showsNames, lockMark, ending]);
  entry.set('secret', secret ? [encryptForWriters(catalogue.context, toBase64Url(secret))] : null);
  if (invitation !== undefined) entry.set('invitation', invitation.line);
  if (invitation?.name !== undefined) entry.set('inviter', invitation.name);
  if (language !== undefined) entry.set('language', language);
}

/** The access lists in force whose rotation has ended invitations. */
const endingRotations = (gate: Gate | undefined): string[] =>
  gate?.access.accessLists.flatMap(({ keptLink, batch }) => (keptLink ? [] : batch.id)) ?? [];
export const rotationMarkOf = (gate: Gate | undefined): string => endingRotations(gate).join();

/** Also on a device that cannot decrypt it, which must not take the link for ended. */
export const hasSecret = ({ id }: GuestLink, catalogue: Document): boolean =>
  Boolean(entryOf(catalogue, id).get('secret'));

/**
 * Whether the link has not ended (GUEST11). That is derived from the access lists, so a key rotation ends
 * links without a write of its own.
 */
export const isLive = (link: GuestLink, catalogue: Document, gate: Gate | undefined): boolean =>
  hasSecret(link, catalogue) &&
  link.endedMs === undefined &&
  endingRotations(gate).every(id => link.lockMark.includes(id)) &&
  catalogue.map('documents').map(link.documentId).get('removed') !== true;

/** Leaves only what is needed to send the ending. */
export function deleteSecrets(catalogue: Document, id: string): void {
  const entry = entryOf(catalogue, id);
  for (const key of entry.keys()) if (key !== 'link' && key !== 'ended') entry.delete(key);
}

export const liveLinks = (catalogue: Document, gate: Gate | undefined): GuestLink[] =>
  readGuestLinks(catalogue).filter(link => isLive(link, catalogue, gate));
