/**
 * Joins the signaling room of a key that this device no longer works under, or does not yet. Only notes about
 * key rotations pass here (src/sync/access/notes.ts). Somebody who was removed may be in the room, and a link
 * would show them addresses. So this has no WebRTC at all, and every other signal is dropped.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import type { Random } from '../../base/ports.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { decodeCode, encodeCode } from '../nearby-code.ts';
import { anyone } from '../anyone.ts';
import { isNote } from '../signals.ts';
import type { LinkId } from '../transport.ts';
import { MeetingPoints } from './meeting-points.ts';
import type { Platform } from './platform.ts';
import { EncryptedSignals } from './encrypted-signals.ts';

export interface Servers {
  readonly urls: readonly string[];
  readonly random: Random;
  readonly openSocket: Platform['openSocket'];
}

export interface OldRoomEvents {
  readonly present: (session: LinkId) => void;
  readonly note: (from: LinkId, text: string) => void;
}

export class OldRoom {
  /** The other sessions in the room. */
  readonly present = new Set<LinkId>();
  readonly #self = toHex(crypto.getRandomValues(new Uint8Array(16)));
  readonly #signals: Promise<EncryptedSignals>;
  readonly #meetingPoints: MeetingPoints;
  #work: Promise<void> = Promise.resolve();

  constructor(
    { topic, signaling }: Pick<SpaceKeys, 'topic' | 'signaling'>,
    servers: Servers,
    events: OldRoomEvents,
  ) {
    const nothing = (): void => undefined;
    this.#signals = EncryptedSignals.create(signaling, topic);
    this.#meetingPoints = new MeetingPoints(
      { ...servers, topic, self: this.#self },
      {
        state: nothing,
        absent: session => void this.present.delete(session),
        refused: nothing,
        present: sessions => {
          for (const session of sessions) {
            this.present.add(session);
            events.present(session);
          }
        },
        signal: (from, body) =>
          this.#inOrder(async signals => {
            const opened = await signals.open(from, this.#self, body);
            if (opened.ok && isNote(opened.signal.data)) events.note(from, opened.signal.data.text);
          }),
      },
    );
  }

  setOnline(online: boolean): void {
    this.#meetingPoints.setOnline(online);
  }

  send(to: LinkId, text: string): void {
    this.#inOrder(async signals => this.#meetingPoints.send(to, await this.#encrypted(signals, to, text)));
  }

  /** Without a server: a note in answer to a nearby device's offer, if that was made under this room's key. */
  async answerNearby(offer: string, text: string): Promise<string | undefined> {
    const [signals, decoded] = [await this.#signals, decodeCode(offer)];
    if (!decoded.ok) return undefined;
    const { from, body } = decoded.value;
    if (!(await signals.openBytes(from, anyone, body)).ok) return undefined;
    const note = await signals.encryptBytes(this.#self, from, utf8(text));
    return encodeCode({ kind: 'note', from: this.#self, body: note });
  }

  close(): void {
    this.#meetingPoints.close();
  }

  #encrypted(signals: EncryptedSignals, to: LinkId, text: string): Promise<string> {
    return signals.encrypt(this.#self, to, { dial: '', data: { type: 'note', text } });
  }

  /** WebCrypto's answers may overtake each other, but sequences must rise. */
  #inOrder(work: (signals: EncryptedSignals) => Promise<void>): void {
    this.#work = this.#work.then(async () => work(await this.#signals)).catch(() => undefined);
  }
}
