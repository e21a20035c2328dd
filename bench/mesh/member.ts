/**
 * A replica on real WebRTC in this process, whose disk is memory, and what it notes of others'
 * words.
 */
import { firstPageIdOf, type DocumentId } from '../../src/base/ids.ts';
import type { Platform } from '../../src/net/webrtc/platform.ts';
import type { SpaceRuntime } from '../../src/space/runtime/space-runtime.ts';
import type { Replica } from '../../src/replica/replica.ts';
import { spaceKeysOf } from '../../src/base/space-keys.ts';
import { MemoryStore } from '../../src/storage/memory-store.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { openMember } from '../../headless/open-member.ts';

/** The first byte of a `push` (docs/protocols/sync.md). */
const pushCode = 10;
const nowMs = () => performance.timeOrigin + performance.now();

export class Member {
  readonly runtime: SpaceRuntime;
  readonly replica: Replica;
  /** When each token was in the text here. */
  readonly seenMs: Map<string, number>;
  pushes = 0;
  readonly #page: DocumentId;

  private constructor(runtime: SpaceRuntime, page: DocumentId, seenMs: Map<string, number>) {
    this.seenMs = seenMs;
    this.runtime = runtime;
    this.replica = runtime.replica;
    this.#page = page;
  }

  static async open(
    secret: Uint8Array,
    signalingUrl: string,
    seed: number,
    webRtc?: Platform,
  ): Promise<Member> {
    const page = firstPageIdOf(nobleCrypto, spaceKeysOf(nobleCrypto, secret).spaceId);
    const seenMs = new Map<string, number>();
    const { runtime, mesh } = await openMember({
      secret,
      signalingUrl,
      seed,
      webRtc,
      store: new MemoryStore(),
      shown: effect => {
        if (effect.type !== 'text-changed' || effect.documentId !== page) return;
        for (const { insert } of effect.changes)
          for (const [token] of insert.matchAll(/<\w+>/g)) seenMs.set(token, nowMs());
      },
    });
    const member = new Member(runtime, page, seenMs);
    mesh.subscribe(event => {
      if (event.type === 'message' && event.bytes[0] === pushCode) member.pushes++;
    });
    return member;
  }

  /** When it was typed. */
  write(token: string): number {
    const atMs = nowMs();
    this.runtime.driver.edit(this.#page, [{ from: 0, to: 0, insert: token }]);
    this.seenMs.set(token, atMs);
    return atMs;
  }
}
