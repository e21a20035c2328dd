/**
 * Whole members in one process, with keys, and a network that moves one message delay at a time.
 */
import { utf8 } from '../../base/bytes.ts';
import type { Decoded } from '../../base/codec.ts';
import { isSignedBy, signatureOf } from '../../sim/signer.ts';
import type { EngineKind } from '../driver/driver.ts';
import { DriversOf } from '../driver/drivers.testing.ts';
import { put } from '../machine/commands.ts';
import type { MemberId } from '../member.ts';
import type { BftDriver } from './driver.ts';
import type { Signing } from './outside.ts';

const noKey = new Uint8Array(0);
export const hash = (bytes: Uint8Array): Uint8Array => signatureOf(noKey, bytes).subarray(0, 32);
export const keyOf = (member: MemberId): Uint8Array => utf8(`key of ${member}`);
/** The prefix of a frame: its epoch and kind. */
const before = Uint8Array.of(0, 0);

export interface MembersOptions {
  readonly joining?: readonly MemberId[];
  readonly snapshotEveryEntries?: number;
}
interface Codec<Message> {
  encode(message: Message, before: Uint8Array): Uint8Array;
  decode(bytes: Uint8Array): Decoded<Message>;
}

export class SigningMembers<Change, Disk, Driver extends BftDriver<Change>, Message> extends DriversOf<
  Change,
  Disk,
  Driver
> {
  readonly caught: Extract<Signing, { type: 'voted-twice' }>[] = [];
  readonly #codec: Codec<Message>;

  constructor(
    kind: EngineKind<Change, Disk, Driver>,
    codec: Codec<Message>,
    voters: readonly MemberId[],
    options: MembersOptions,
  ) {
    super(kind, voters, options);
    this.#codec = codec;
  }
  protected override sign(by: MemberId, asked: Signing): void {
    const driver = this.get(by);
    if (asked.type === 'voted-twice') this.caught.push(asked);
    else if (asked.type === 'sign')
      this.do(by, driver.signed(asked.token, signatureOf(keyOf(by), asked.bytes)));
    else {
      const areGenuine = asked.claims.every(one => isSignedBy(keyOf(one.by), one.bytes, one.signature));
      this.do(by, driver.verified(asked.token, areGenuine));
    }
  }

  /** Delivers what was sent. */
  step(): void {
    const { sent } = this;
    this.sent = [];
    for (const { from, to, bytes } of sent)
      if (!this.cut.has(from) && !this.cut.has(to)) this.do(to, this.get(to).receive(from, bytes));
  }
  /** The messages in flight, decoded. */
  messages(): readonly { readonly from: MemberId; readonly to: MemberId; readonly message: Message }[] {
    return this.sent.flatMap(({ from, to, bytes }) => {
      const decoded = this.#codec.decode(bytes.subarray(before.length));
      return decoded.ok ? [{ from, to, message: decoded.value }] : [];
    });
  }
  /** Sends this in the name of `from`, whether its driver would or not. */
  say(from: MemberId, to: readonly MemberId[], message: Message): void {
    const bytes = this.#codec.encode(message, before);
    for (const member of to) this.sent.push({ from, to: member, bytes });
  }
  ask(id: MemberId, key: string): number {
    const { request, effects } = this.get(id).request(put(key, utf8(key)));
    this.do(id, effects);
    return request ?? -1;
  }
  isAnswered(by: MemberId, request: number): boolean {
    return this.told.some(told => told.type === 'answered' && told.by === by && told.request === request);
  }
}
