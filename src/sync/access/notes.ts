/**
 * Notes: the messages by which devices hand each other access lists (signed lists of a space's writers, each
 * with a new key). Peers meet in a signaling room that is derived from the space's key, so a device that has
 * missed a key rotation is still in the old key's room. Devices that have the new key visit that room. A note
 * says which lists its sender has, and carries those that the receiver lacks.
 *
 * A note holds no address, and no key but those that its lists encrypt. So anybody in the room may receive
 * one, and it does not matter who sends it: each list is checked by its signature. Bytes:
 * docs/protocols/locks.md.
 */
import { decode, Writer } from '../../base/codec.ts';
import type { BatchId } from '../../base/ids.ts';
import { concurrentAccessListsMax, noteBytesMax, roomPeersMax } from '../../base/limits.ts';
import { idsOf, inForce, upTo, type AccessChain } from './access.ts';
import { readIds, writeIds, type Evidence } from './records.ts';

const version = 1;

export interface Note {
  /** It begins an exchange: what was sent to its sender before may have been lost. */
  readonly greets?: true;
  /** The access lists in force, as the sender knows them. */
  readonly have: readonly BatchId[];
  /** Encoded batches: access lists, then any supporting records (see `Notes.answers`). */
  readonly accessLists: readonly Uint8Array[];
}

export function encodeNote({ greets, have, accessLists }: Note): Uint8Array {
  const writer = new Writer().byte(version).byte(greets ? 1 : 0);
  writeIds(writer, have);
  for (const accessList of accessLists) writer.varBytes(accessList);
  return writer.finish();
}

export function decodeNote(bytes: Uint8Array): Note | undefined {
  const read = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const greets = reader.byte() === 1;
    const [have, accessLists] = [readIds(reader), [] as Uint8Array[]];
    while (reader.left > 0) accessLists.push(reader.varBytes(noteBytesMax));
    return { ...(greets && { greets }), have, accessLists };
  });
  return read.ok ? read.value : undefined;
}

/** One side of the exchanges in a room. Each record is sent once after a greeting, so every exchange ends. */
export class Notes {
  /**
   * By signaling session, the latest last: whether it knows what we have, and the access lists it was given.
   */
  readonly #sent = new Map<string, { knows: boolean; readonly given: Set<string> }>();

  /** What a device with a newer key sends to each session that it sees in the old key's room. */
  greeting(session: string, chain: AccessChain): Note {
    this.#sent.delete(session);
    this.#sentTo(session).knows = true;
    return { greets: true, have: haveOf(chain), accessLists: [] };
  }

  /**
   * The replies to `note`. `chain`: our access lists, including those that the note has just brought. A
   * sender that has none of them must decide whether to trust the chain, so it also gets `acceptances`: other
   * writers' signed receipts for the new key, and the earlier records which show that the chain's signer may
   * write.
   */
  answers(session: string, note: Note, chain: AccessChain, acceptances: readonly Evidence[] = []): Note[] {
    if (note.greets) this.#sent.delete(session);
    const told = this.#sentTo(session);
    const theirs = upTo(chain, note.have);
    const unknown =
      theirs.length === 0
        ? [...chain, ...acceptances]
        : chain.filter(accessList => !theirs.includes(accessList));
    const lacked = unknown.filter(({ batch }) => !told.given.has(batch.id));
    const asks = !told.knows && note.have.some(id => !theirs.some(({ batch }) => batch.id === id));
    const packs: Uint8Array[][] = asks || lacked.length > 0 ? [[]] : [];
    let packed = 0;
    for (const { batch } of lacked) {
      told.given.add(batch.id);
      if (packed > 0 && packed + batch.bytes.length > noteBytesMax) {
        packs.push([]);
        packed = 0;
      }
      packs.at(-1)?.push(batch.bytes);
      packed += batch.bytes.length;
    }
    told.knows ||= packs.length > 0;
    return packs.map(accessLists => ({ have: haveOf(chain), accessLists }));
  }

  #sentTo(session: string) {
    const told = this.#sent.get(session) ?? { knows: false, given: new Set<string>() };
    this.#sent.set(session, told);
    const [oldest = session] = this.#sent.keys();
    if (this.#sent.size > roomPeersMax) this.#sent.delete(oldest);
    return told;
  }
}

function haveOf(chain: AccessChain): BatchId[] {
  return idsOf(inForce(chain)).slice(0, concurrentAccessListsMax);
}
