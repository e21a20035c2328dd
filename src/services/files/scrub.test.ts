import { expect, test } from 'vitest';
import { applyChange, type CopyRecord } from '../../storage/file-store.ts';
import type { Copies } from './copies.ts';
import { dayMs } from './policy.ts';
import type { NodeContext } from './ports.ts';
import { Scrub } from './scrub.ts';

function wholeCopy(id: string, pieces: number): [string, CopyRecord] {
  let record = applyChange(id, undefined, { type: 'begin', size: 0, pieces, isPinned: false })?.record;
  for (let index = 0; index < pieces; index++)
    record = applyChange(id, record, { type: 'piece', index, bytes: new Uint8Array() })?.record;
  return [id, record!];
}

test.each([0, 1, 50, 70, 72])(
  'a round that begins at %i reads every piece, slowly, and once a day',
  wallMs => {
    let nowMs = 0;
    const read: string[] = [];
    const copies = {
      records: new Map([wholeCopy('a', 1), wholeCopy('b', 69), wholeCopy('c', 3)]),
      read: (id: string, index: number, answer: () => void) => {
        read.push(`${id}${String(index)}`);
        answer();
      },
    };
    const context = { nowMs: () => nowMs, ports: { clock: { wallMs: () => wallMs } } };
    const scrub = new Scrub(context as NodeContext, copies as unknown as Copies);
    const run = (ms: number): string[] => {
      for (const endMs = nowMs + ms; nowMs < endMs; nowMs += 1000) scrub.tick();
      return read.splice(0);
    };
    expect(run(60_000)).toEqual([]);
    const first = run(10_000);
    expect(first).toHaveLength(32);
    expect(new Set([...first, ...run(60_000)]).size).toBe(73);
    expect(run(dayMs - 70_000)).toEqual([]);
    expect(new Set(run(60_000)).size).toBe(73);
  },
);
