/**
 * The lecture room as the projector view shows it: who sits in which row, and on which side of a partition.
 * Devices behind the cut are unreachable, so their rows are remembered until they return. Pure.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { LectureState, Partition } from '../../session/lecture-state.ts';
import type { Person } from '../../session/space-session.ts';
import type { Profile } from '../../../replica/peers/profile.ts';

export interface Attendee {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  /** Undefined: takes part, and is never cut off by its own device. */
  readonly row: number | undefined;
  /** `apart`: behind the cut, as far as the lecturer can know. */
  readonly state: 'heard' | 'apart';
}

export interface RoomInput {
  readonly people: readonly Person[];
  readonly states: ReadonlyMap<ReplicaId, LectureState | undefined>;
  /** The replicas that can reach this tab now. */
  readonly reached: ReadonlySet<ReplicaId>;
  readonly lecturer: ReplicaId;
  readonly parting: Partition | undefined;
}

/** `before`: the previous result. */
export function attendeesIn(heard: RoomInput, before: readonly Attendee[]): readonly Attendee[] {
  const { people, states, reached, lecturer, parting } = heard;
  const isBehind = (row: number | undefined): boolean =>
    row !== undefined && parting !== undefined && row >= parting.fromRow;
  const attendees = new Map<ReplicaId, Attendee>();
  for (const attendee of before)
    if (isBehind(attendee.row)) attendees.set(attendee.replicaId, { ...attendee, state: 'apart' });
  for (const { replicaId, profile, self } of people) {
    if (self || !reached.has(replicaId)) continue;
    const state = states.get(replicaId);
    const row = state?.type === 'sits' && state.lecturer === lecturer ? state.row : undefined;
    // It may not have learned of the partition yet.
    attendees.set(replicaId, { replicaId, profile, row, state: isBehind(row) ? 'apart' : 'heard' });
  }
  return [...attendees.values()];
}

/** From the front to the back; those without a row come first. */
export function rowsOf(
  attendees: readonly Attendee[],
): readonly (readonly [row: number | undefined, Attendee[]])[] {
  const rows = new Map<number | undefined, Attendee[]>();
  for (const attendee of attendees) rows.set(attendee.row, [...(rows.get(attendee.row) ?? []), attendee]);
  return [...rows].sort(([a = 0], [b = 0]) => a - b);
}

type Clock = ReadonlyMap<ReplicaId, number>;

/** What both sides have written since `then`, as far as it has arrived here. */
export function writtenSince(
  then: Clock,
  now: Clock,
  isApart: (author: ReplicaId) => boolean,
): { readonly here: number; readonly apart: number } {
  const written = { here: 0, apart: 0 };
  for (const [author, count] of now)
    written[isApart(author) ? 'apart' : 'here'] += count - (then.get(author) ?? 0);
  return written;
}

/** `1:05` */
export function countdown(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  return `${String(Math.floor(seconds / 60))}:${String(seconds % 60).padStart(2, '0')}`;
}
