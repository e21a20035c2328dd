/**
 * Verifies the signatures of batches in a tab. Each call of WebCrypto costs the page's thread an eighth of a
 * millisecond. That is nothing for a keystroke, but a third of all work when a history arrives. So if there
 * are many, the commit Worker verifies them, outside that thread.
 */
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import type { Signed } from './commit-messages.ts';
import type { CommitWorkerClient } from './commit-worker-client.ts';

/** Fewer signatures than this are verified sooner in this thread. */
const manyMin = 16;

interface Due {
  readonly signed: Signed;
  readonly answer: (holds: boolean) => void;
}

export class Verifying {
  readonly #commitWorker: Pick<CommitWorkerClient, 'verify'>;
  readonly #verifier = new Ed25519Verifier();
  /**
   * A separate copy of each key: when a view is sent to another thread, everything that it came
   * with goes along.
   */
  readonly #keys = new WeakMap<Uint8Array, Uint8Array>();
  #due: Due[] = [];

  constructor(commitWorker: Pick<CommitWorkerClient, 'verify'>) {
    this.#commitWorker = commitWorker;
  }

  /** `answer` is called later, once. What is asked in one turn is sent together. */
  verify({ deviceKey, message, signature }: Signed, answer: Due['answer']): void {
    this.#due.push({ signed: { deviceKey, message, signature }, answer });
    if (this.#due.length === 1) queueMicrotask(() => void this.#ask());
  }

  async #ask(): Promise<void> {
    const due = this.#due;
    this.#due = [];
    const holds =
      due.length < manyMin
        ? undefined
        : await this.#commitWorker.verify(due.map(({ signed }) => this.#alone(signed)));
    for (const [at, { signed, answer }] of due.entries()) {
      const isValid = holds?.[at];
      if (isValid !== undefined) answer(isValid);
      else void this.#verifier.verify(signed.deviceKey, signed.message, signed.signature).then(answer);
    }
  }

  #alone({ deviceKey, message, signature }: Signed): Signed {
    const key = this.#keys.get(deviceKey) ?? deviceKey.slice();
    this.#keys.set(deviceKey, key);
    return { deviceKey: key, message: message.slice(), signature: signature.slice() };
  }
}
