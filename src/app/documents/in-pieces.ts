/** Writes many items in small transactions, so that typing is never blocked for longer than one of them. */
import type { Document } from '../../crdt/document/document.ts';
import { whenIdle } from '../../space/tab/when-idle.ts';
import type { ValuesSession } from '../session/document-session.ts';

/** How much is written to a board at once: a transaction has to fit into a batch, and into a frame. */
const editUnits = 16 * 1024;
/** One item's overhead beyond its text. */
const thingUnits = 200;

/** Yields so that the page can render and handle keys. A hidden page never reports idle time. */
export const pause = (): Promise<void> =>
  new Promise(resolve => {
    if (document.hidden) resolve();
    else whenIdle(resolve);
  });

/** Called after each group of items is written. Throwing stops the import. */
export type Progress = (written: number) => void;

/** Each group is small enough for one transaction. */
export function* groupsOf<T>(things: readonly T[]): Generator<T[]> {
  let group: T[] = [];
  let units = 0;
  for (const thing of things) {
    group.push(thing);
    units += thingUnits + JSON.stringify(thing).length;
    if (units <= editUnits) continue;
    yield group;
    [group, units] = [[], 0];
  }
  if (group.length > 0) yield group;
}

/** Adds items a group at a time. */
export async function addAll<T>(
  values: ValuesSession,
  things: readonly T[],
  add: (document: Document, thing: T) => void,
  progress?: Progress,
): Promise<void> {
  for (const group of groupsOf(things)) {
    values.transact(document => {
      for (const thing of group) add(document, thing);
    });
    progress?.(group.length);
    await pause();
  }
}
