/**
 * What a large paste does to heartbeats, on the conditioner's slow line and in virtual time, so the
 * test never waits.
 */
import { expect, test } from 'vitest';
import { Counters } from '../base/trace.ts';
import { silentAfterMs } from '../replica/peers/peers.ts';
import { FramedLinks, partsEveryMs } from './framed-links.ts';
import type { Lane } from './transport.ts';

const link = 'peer';
const mbitBytesPerS = 125_000;
const pasteBytes = 5 * 1024 * 1024;
const batchBytes = 512 * 1024;
const frameMs = (16_384 * 1000) / mbitBytesPerS;

/** A sender behind a line of 1 Mbit/s, and its receiver. The test sets `now`. */
function slowPair() {
  let nowMs = 0;
  const arrived: { lane: Lane; bytes: number; sentMs: number; atMs: number }[] = [];
  const refusals = new Counters();
  const partsAtMs: number[] = [];
  const receiver = new FramedLinks(2, {
    carry: () => true,
    message: (_link, lane, bytes) => {
      const sentMs = new DataView(bytes.buffer, bytes.byteOffset).getFloat64(0);
      arrived.push({ lane, bytes: bytes.length, sentMs, atMs: nowMs });
    },
    part: () => partsAtMs.push(nowMs),
    refusals,
  });
  const sender = new FramedLinks(1, {
    carry: (_link, lane, frames) => {
      for (const frame of frames) receiver.arrived(link, lane, frame, nowMs);
      return true;
    },
    message: () => undefined,
    refusals,
  });
  sender.opened(link);
  receiver.opened(link);
  sender.conditioner.set(link, 'out', { bandwidthBytesPerS: mbitBytesPerS });
  const send = (lane: Lane, length: number): void => {
    const bytes = new Uint8Array(length);
    new DataView(bytes.buffer).setFloat64(0, nowMs);
    expect(sender.send(link, lane, bytes, nowMs)).toEqual({ ok: true });
  };
  const until = (untilMs: number): void => {
    for (let due = sender.nextDueMs(); due !== undefined && due <= untilMs; due = sender.nextDueMs()) {
      nowMs = Math.max(nowMs, due);
      sender.deliverDue(nowMs);
    }
    nowMs = untilMs;
  };
  return { sender, arrived, partsAtMs, refusals, send, until };
}

test('[NET95] 5 MiB over 1 Mbit/s delay no heartbeat by more than the frame that is on the line', () => {
  const { sender, arrived, refusals, send, until } = slowPair();
  for (let sent = 0; sent < pasteBytes; sent += batchBytes) send('data', batchBytes);
  let beats = 0;
  for (let ms = 0; sender.conditioner.heldFrames > 0; ms += 1000) {
    send('control', 48);
    beats++;
    until(ms + 1000);
  }
  // The line was busy all the time: 5 MiB take 42 s.
  expect(beats).toBeGreaterThan(41);
  const heartbeats = arrived.filter(({ lane }) => lane === 'control');
  expect(heartbeats).toHaveLength(beats);
  const late = heartbeats.map(({ sentMs, atMs }) => atMs - sentMs);
  expect(Math.max(...late)).toBeLessThan(frameMs + 2);
  expect(frameMs).toBeLessThan(silentAfterMs / 20);
  const pasted = arrived.filter(({ lane }) => lane === 'data');
  expect(pasted.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(pasteBytes);
  expect([...refusals.entries()]).toEqual([]);
});

test('[NET95] on the data channel the same heartbeats would come far too late, which is why they have their own channel', () => {
  const { sender, arrived, send, until } = slowPair();
  for (let sent = 0; sent < pasteBytes; sent += batchBytes) send('data', batchBytes);
  send('data', 48);
  until(60_000);
  expect(sender.conditioner.heldFrames).toBe(0);
  const heartbeat = arrived.find(({ bytes }) => bytes === 48);
  expect((heartbeat?.atMs ?? 0) - (heartbeat?.sentMs ?? 0)).toBeGreaterThan(10 * silentAfterMs);
});

test('[NET97] while a long message comes in its peer shows as being there, now and then and no longer than it comes', () => {
  const { arrived, partsAtMs, send, until } = slowPair();
  until(1000);
  send('data', batchBytes);
  until(60_000);
  const [message] = arrived;
  const distances = partsAtMs.map((atMs, i) => atMs - (partsAtMs[i - 1] ?? 1000));
  expect(Math.max(...distances)).toBeLessThan(partsEveryMs + 2 * frameMs);
  expect(Math.min(...distances.slice(1))).toBeGreaterThanOrEqual(partsEveryMs);
  expect(partsAtMs.at(-1)).toBeLessThan(message?.atMs ?? 0);
  // A short message is whole at once, and reports no parts.
  const told = partsAtMs.length;
  send('control', 48);
  until(61_000);
  expect(partsAtMs.length).toBe(told);
});
