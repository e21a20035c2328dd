/**
 * What y-webrtc's clients send to a signaling server: JSON texts over a WebSocket. The protocol has no
 * specification; this follows y-webrtc 10.3 (docs/y-webrtc.md). Unlike in Peerloom's own, unknown fields are
 * allowed, since apps add theirs to what they publish.
 */
import type { Decoded } from '../../src/base/codec.ts';

/** In UTF-16 units. Apps name rooms after the address of a page. */
export const topicLengthMax = 1024;

export interface Publication {
  readonly type: 'publish';
  readonly topic: string;
  /** The whole message as it arrived: a JSON object. */
  readonly text: string;
}

export type TopicMessage =
  | { readonly type: 'subscribe' | 'unsubscribe'; readonly topics: readonly string[] }
  | Publication
  | { readonly type: 'ping' };

export function decodeTopicMessage(text: string): Decoded<TopicMessage> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { ok: false, reason: 'not JSON' };
  }
  if (typeof value !== 'object' || value === null) return { ok: false, reason: 'not an object' };
  const { type, topic, topics = [] } = value as Readonly<Record<string, unknown>>;
  switch (type) {
    case 'subscribe':
    case 'unsubscribe':
      return Array.isArray(topics) && topics.every(isTopic)
        ? { ok: true, value: { type, topics } }
        : { ok: false, reason: 'bad topic' };
    case 'publish':
      return isTopic(topic) ? { ok: true, value: { type, topic, text } } : { ok: false, reason: 'bad topic' };
    case 'ping':
      return { ok: true, value: { type } };
    default:
      return { ok: false, reason: 'unknown type' };
  }
}

/**
 * What subscribers get: the publisher's text, and in `clients` how many they are. The field is
 * appended, where it overrides one of the same name: `JSON.stringify` would throw on a value that
 * is nested deeply enough, which `JSON.parse` accepts.
 */
export function encodePublication({ text }: Publication, clients: number): string {
  return `${text.slice(0, text.lastIndexOf('}'))},"clients":${clients}}`;
}

function isTopic(value: unknown): value is string {
  return typeof value === 'string' && value.length <= topicLengthMax;
}
