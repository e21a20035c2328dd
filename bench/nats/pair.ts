/** Two peers in a room of their own, on bare sockets: one sends, the other receives. */
import { once } from 'node:events';
import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { alice, bob, Client } from '../../signaling-server/harness.ts';
import { joinOf } from '../../src/net/join.ts';
import { encodeClientMessage, type ServerMessage } from '../../src/net/signaling.ts';

const signalEveryMs = 20;

export class Pair {
  readonly #sender: Client;
  readonly #receiver: Client;

  private constructor(sender: Client, receiver: Client) {
    this.#sender = sender;
    this.#receiver = receiver;
  }

  static async open(senderPort: number, receiverPort: number): Promise<Pair> {
    const topic = randomBytes(32).toString('hex');
    const join = async (port: number, peer: string): Promise<Client> => {
      const client = new Client(`ws://127.0.0.1:${port}/signal`);
      await once(client.socket, 'open');
      client.socket.send(joinOf(topic, peer));
      await next(client, 'welcome');
      return client;
    };
    const pair = new Pair(await join(senderPort, alice), await join(receiverPort, bob));
    await next(pair.#sender, 'joined');
    return pair;
  }

  /** How long each signal took, one after the other for `forMs`. Throws if one is lost. */
  async latenciesMs(forMs: number): Promise<number[]> {
    const latenciesMs: number[] = [];
    for (const endMs = performance.now() + forMs; performance.now() < endMs;) {
      const sentMs = performance.now();
      this.#sender.socket.send(encodeClientMessage({ type: 'signal', to: bob, body: 'x'.repeat(400) }));
      await next(this.#receiver, 'signal');
      latenciesMs.push(performance.now() - sentMs);
      await wait(signalEveryMs);
    }
    return latenciesMs;
  }

  /** The receiver stops reading, and the sender sends frames as fast as the server lets it. */
  async flood(forMs: number): Promise<void> {
    this.#receiver.socket.pause();
    const frame = encodeClientMessage({ type: 'frame', to: bob, body: 'x'.repeat(60_000) });
    for (const endMs = performance.now() + forMs; performance.now() < endMs;) {
      this.#sender.socket.send(frame);
      for (const answer of await this.#sender.drain()) if (answer.type === 'pause') await wait(answer.forMs);
    }
  }

  /** Resolves when the sender is told that the receiver has left. */
  async left(): Promise<void> {
    await next(this.#sender, 'left');
  }

  close(): void {
    this.#sender.socket.terminate();
    this.#receiver.socket.terminate();
  }
}

async function next(client: Client, type: ServerMessage['type']): Promise<void> {
  const arrives = async (): Promise<void> => {
    while ((await client.next()).type !== type);
  };
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise(
    (_resolve, reject) => (timer = setTimeout(reject, 60_000, new Error(`no ${type}`))),
  );
  await Promise.race([arrives(), late]);
  clearTimeout(timer);
}
