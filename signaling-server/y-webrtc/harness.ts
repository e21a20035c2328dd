/** A socket that speaks y-webrtc's protocol, for tests. It closes when its server does. */
import { once } from 'node:events';
import { WebSocket, type ClientOptions } from 'ws';

type Message = Readonly<Record<string, unknown>>;
interface Server {
  readonly port: number;
}

export class TopicSocket {
  readonly socket: WebSocket;
  readonly closed: Promise<number>;
  readonly #inbox: Message[] = [];
  #ponged = (): void => undefined;

  private constructor(socket: WebSocket) {
    this.socket = socket;
    this.closed = new Promise(resolve => socket.on('close', resolve));
    socket.on('error', () => undefined);
    socket.on('message', data => {
      const message = JSON.parse((data as Buffer).toString()) as Message;
      if (message.type === 'pong') this.#ponged();
      else this.#inbox.push(message);
    });
  }

  static async open({ port }: Server, path: string, options: ClientOptions = {}): Promise<TopicSocket> {
    const client = new TopicSocket(new WebSocket(`ws://127.0.0.1:${port}${path}`, options));
    await once(client.socket, 'open');
    return client;
  }

  static async subscribed(server: Server, topics: readonly string[], path = '/'): Promise<TopicSocket> {
    const client = await TopicSocket.open(server, path);
    await client.say({ type: 'subscribe', topics });
    return client;
  }

  /** Resolves when the server has dealt with it. */
  async say(message: Message | string): Promise<void> {
    this.socket.send(typeof message === 'string' ? message : JSON.stringify(message));
    await this.#ping();
  }

  /** Everything that has arrived since the last call, and before the answer to a ping. */
  async drain(): Promise<Message[]> {
    await this.#ping();
    return this.#inbox.splice(0);
  }

  #ping(): Promise<void> {
    this.socket.send('{"type":"ping"}');
    return new Promise(resolve => (this.#ponged = resolve));
  }
}
