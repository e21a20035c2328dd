/**
 * Reconstructs the state of each of this tab's links over the last minute, from the recorded events
 * (session/tape.ts). Pure.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { LinkId } from '../../../net/transport.ts';
import type { Taped } from '../../session/tape.ts';

/** `cut`: switched off here, alone or with the whole tab. `none`: nobody is at the other end. */
export type LineState = 'whole' | 'cut' | 'none';

export interface LineChange {
  readonly atMs: number;
  readonly state: LineState;
}

/** The current state of the network view's switches. */
export interface Switches {
  readonly online: boolean;
  readonly linkOn: boolean;
}

type Switched = Extract<Taped, { type: 'switched' }>;
const isSwitched = (entry: Taped): entry is Switched => entry.type === 'switched';

/** From the beginning on, one entry for each change. `ends`: who is at the end of which link. */
export function lineTo(
  peer: ReplicaId,
  taped: readonly Taped[],
  ends: ReadonlyMap<LinkId, ReplicaId>,
  now: Switches,
  beginsMs: number,
): readonly LineChange[] {
  const own = taped.filter(({ linkId }) => linkId === undefined || ends.get(linkId) === peer);
  const switches = own.filter(isSwitched);
  // Before a switch was toggled, it had the opposite state.
  const first = (isAll: boolean, on: boolean): boolean => {
    const turned = switches.find(({ linkId }) => (linkId === undefined) === isAll);
    return turned === undefined ? on : !turned.on;
  };
  let [online, linkOn] = [first(true, now.online), first(false, now.linkOn)];
  const open = openAtFirst(own);
  const changes: LineChange[] = [];
  const note = (atMs: number): void => {
    const state = !online || !linkOn ? 'cut' : open.size > 0 ? 'whole' : 'none';
    if (changes.at(-1)?.state !== state) changes.push({ atMs, state });
  };
  note(beginsMs);
  for (const entry of own) {
    if (entry.type === 'up') open.add(entry.linkId);
    else if (entry.type === 'down') open.delete(entry.linkId);
    else if (entry.type !== 'switched') continue;
    else if (entry.linkId === undefined) online = entry.on;
    else linkOn = entry.on;
    note(entry.atMs);
  }
  return changes;
}

/** Links that carried traffic before any recorded link-up event were up from the start. */
function openAtFirst(own: readonly Taped[]): Set<LinkId> {
  const [open, seen] = [new Set<LinkId>(), new Set<LinkId>()];
  for (const { type, linkId } of own) {
    if (linkId === undefined || type === 'switched' || seen.has(linkId)) continue;
    seen.add(linkId);
    if (type !== 'up') open.add(linkId);
  }
  return open;
}

export const stateAt = (changes: readonly LineChange[], ms: number): LineState =>
  changes.findLast(({ atMs }) => atMs <= ms)?.state ?? 'none';
