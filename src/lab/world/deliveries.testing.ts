/** Runs an experiment while watching the simulator itself, and compares the recording's messages with that. */
import { vi } from 'vitest';
import { Conditioner } from '../../net/conditioner.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Experiment } from '../../recording/experiment.ts';
import type { Message, Recording } from '../../recording/recording.ts';
import { Session } from '../../sim/network.ts';
import { Watch } from '../../sim/sync/watch.ts';
import { unbundled } from '../../sync/bundle.ts';
import { Group } from './engines/group.ts';
import { playAny } from './play-any.ts';

/** Calls `seen` with the object and the arguments before each call of a method. */
function spy<Host extends object, Name extends keyof Host>(
  host: Host,
  name: Name,
  seen: Host[Name] extends (...given: infer Given) => unknown ? (self: Host, ...given: Given) => void : never,
): { mockRestore(): void } {
  const original = host[name] as (...given: unknown[]) => unknown;
  return vi.spyOn(host as { method: typeof original }, name as 'method').mockImplementation(function (
    this: Host,
    ...given
  ) {
    (seen as (self: Host, ...given: unknown[]) => void)(this, ...given);
    return original.apply(this, given);
  });
}

const textOf = ({ words, from, to, sentMs }: Message): string => `${words}, ${from} to ${to} at ${sentMs} ms`;

/** `misdrawn`: messages that are drawn as lost or as delivered and were not, and deliveries that are not drawn. */
export function playWatched(experiment: Experiment): { recording: Recording; misdrawn: readonly string[] } {
  /** By time and length: how many messages were handed to a receiver. */
  const deliveries = new Map<string, number>();
  const count = (atMs: number, length: number, by: number): void => {
    const key = `${length} bytes at ${atMs} ms`;
    deliveries.set(key, (deliveries.get(key) ?? 0) + by);
  };
  /** The sessions of the experiment's devices. A stranger's messages are not drawn. */
  const cast = new Set<LinkId>();
  /** The messages of whole replicas, in the order of sending. Their frames are followed by identity. */
  const sent: { readonly to: LinkId; readonly frames: readonly Uint8Array[] }[] = [];
  let sending: Uint8Array[] = [];
  const reached = new Map<LinkId, Set<Uint8Array>>();
  const watched = new WeakSet<object>();
  const send = (from: Session, to: LinkId, bytes: Uint8Array, frames: Uint8Array[]): void => {
    sending = frames;
    if (cast.has(from.id) && cast.has(to)) sent.push(...unbundled(bytes).map(() => ({ to, frames })));
  };
  const spies = [
    spy(Watch.prototype as Watch, 'opened', (_, { session }) => cast.add(session.id)),
    spy(Session.prototype, 'send', (from, to, _lane, bytes) => send(from, to, bytes, [])),
    spy(Session.prototype, 'sendClear', (from, to, frame) => send(from, to, frame.subarray(1), [frame])),
    spy(Conditioner.prototype, 'submit', (_, _link, direction, _lane, frame) => {
      if (direction === 'out') sending.push(frame);
    }),
    spy(Session.prototype, 'receive', ({ id }, _link, _lane, frames) => {
      const own = reached.get(id) ?? new Set();
      for (const frame of frames) reached.set(id, own.add(frame));
    }),
    spy(Watch.prototype as Watch, 'received', (_, { session }, event) => {
      if (event.type !== 'message' || !cast.has(event.linkId)) return;
      for (const { length } of unbundled(event.bytes)) count(session.nowMs, length, 1);
    }),
    spy(Group.prototype, 'input', (group, { member }) => {
      if (member === undefined || watched.has(member)) return;
      watched.add(member);
      spies.push(spy(member, 'receive', (_, _from, { length }) => count(group.nowMs, length, 1)));
    }),
  ];
  let recording: Recording;
  try {
    recording = playAny(experiment);
  } finally {
    for (const one of spies) one.mockRestore();
  }

  const { messages } = recording;
  const misdrawn: string[] = [];
  if (sent.length > 0 && sent.length !== messages.length)
    misdrawn.push(`${messages.length} of ${sent.length} sent`);
  // What reaches a frozen page is still lost if the page or its link closes before it wakes.
  const freezes = (device: number): boolean =>
    experiment.steps.some(step => step.type === 'freeze' && step.device === device);
  for (const [at, message] of messages.entries()) {
    const { arrivedMs, isLost, bytes, to } = message;
    const { to: link = '', frames = [] } = sent[at] ?? {};
    const hasReached = frames.length > 0 && frames.every(frame => reached.get(link)?.has(frame));
    if (isLost && (arrivedMs !== undefined || (hasReached && !freezes(to))))
      misdrawn.push(`not lost: ${textOf(message)}`);
    if (arrivedMs === undefined) continue;
    if (sent.length > 0 && !hasReached) misdrawn.push(`not delivered: ${textOf(message)}`);
    count(arrivedMs, bytes, -1);
  }
  for (const [key, left] of deliveries) if (left !== 0) misdrawn.push(`${left} deliveries not drawn: ${key}`);
  return { recording, misdrawn };
}
