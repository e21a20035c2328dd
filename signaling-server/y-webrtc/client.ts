/**
 * The part of a socket that speaks y-webrtc's protocol. Buckets, pings and faults are those of every
 * socket (../relay.ts).
 */
import { assertNever } from '../../src/base/assert.ts';
import type { ServerMessage } from '../../src/net/signaling.ts';
import type { Counted } from '../counted.ts';
import type { TopicMessage } from './messages.ts';
import type { Subscriber, Topics } from './topics.ts';

export interface TopicClient extends Subscriber {
  send(message: ServerMessage): void;
}

export function obeyTopicMessage(
  message: TopicMessage,
  client: TopicClient,
  topics: Topics,
  counted: Counted,
): void {
  switch (message.type) {
    case 'subscribe': {
      const refusals = new Set(message.topics.map(topic => topics.subscribe(client, topic)));
      // The socket stays open: it may serve other topics, and y-webrtc would reconnect at once.
      for (const reason of refusals) {
        if (reason === undefined) continue;
        counted.add('refused', reason);
        client.send({ type: 'refused', reason });
      }
      return;
    }
    case 'unsubscribe':
      for (const topic of message.topics) topics.unsubscribe(client, topic);
      return;
    case 'publish':
      topics.publish(message);
      counted.add('published');
      return;
    case 'ping':
      client.send({ type: 'pong' });
      return;
    default:
      assertNever(message);
  }
}
