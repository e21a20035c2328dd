/**
 * y-webrtc's topics across processes. A publication crosses as it came. The subject holds a hash,
 * since the name of a topic may hold any character, also the wildcards of NATS.
 */
import { createHash } from 'node:crypto';
import type { Metrics } from '../limits/metrics.ts';
import { decodeTopicMessage, type Publication } from '../y-webrtc/messages.ts';
import type { OtherProcesses, Topics } from '../y-webrtc/topics.ts';
import type { Subjects } from './shared-rooms.ts';

const subjectOf = (topic: string): string =>
  `peerloom.v1.topic.${createHash('sha256').update(topic, 'utf16le').digest('hex')}`;

export function sharedTopics(bus: Subjects, topics: Topics, metrics: Metrics): OtherProcesses {
  return {
    opened(topic: string) {
      bus.subscribe(subjectOf(topic), text => {
        const decoded = decodeTopicMessage(text);
        if (decoded.ok && decoded.value.type === 'publish' && decoded.value.topic === topic)
          topics.deliver(decoded.value);
        else metrics.add('natsDropped', 'malformed');
      });
    },
    closed(topic: string) {
      bus.unsubscribe(subjectOf(topic));
    },
    forward({ topic, text }: Publication) {
      bus.publish(subjectOf(topic), text);
    },
  };
}
