/**
 * The part of a socket that speaks y-webrtc's protocol. Buckets, pings and faults are those of every
 * socket (../relay.ts).
 */
import { assertNever } from '../../src/base/assert.ts';
import type { RefusedReason, ServerMessage } from '../../src/net/signaling.ts';
import type { Metrics } from '../limits/metrics.ts';
import type { TopicMessage } from './messages.ts';
import type { Subscriber, Topics } from './topics.ts';

export interface TopicClient extends Subscriber {
  send(message: ServerMessage): void;
}

export function obeyTopicMessage(
  message: TopicMessage,
  client: TopicClient,
  topics: Topics,
  { metrics, nowMs }: { readonly metrics: Metrics; readonly nowMs: () => number },
): void {
  // The socket stays open: it may serve other topics, and y-webrtc would reconnect at once.
  const refuse = (reason: RefusedReason): void => {
    metrics.add('refused', reason);
    client.send({ type: 'refused', reason });
  };
  switch (message.type) {
    case 'subscribe': {
      const refusals = new Set(message.topics.map(topic => topics.subscribe(client, topic)));
      for (const reason of refusals) if (reason !== undefined) refuse(reason);
      return;
    }
    case 'unsubscribe':
      for (const topic of message.topics) topics.unsubscribe(client, topic);
      return;
    case 'publish':
      if (topics.publish(client, message, nowMs())) metrics.add('published');
      else {
        metrics.add('tooFast', 'published');
        refuse('too-fast');
      }
      return;
    case 'ping':
      client.send({ type: 'pong' });
      return;
    default:
      assertNever(message);
  }
}
