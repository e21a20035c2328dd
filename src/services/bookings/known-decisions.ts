/**
 * The decisions that a device may show. They come from the decider's record where that is ahead, from
 * the device's own member, from answers in a sheet, and last from the group before a key change.
 */
import type { WishState } from '../../replica/raft-group/client.ts';
import type { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import type { Group } from '../../replica/raft-group/raft-group.ts';
import type { Decisions } from './booking-sheet.ts';
import type { DecidedWishes } from './decided-requests.ts';
import type { WishDesk } from './request-submitter.ts';

interface Sources {
  readonly decided: DecidedWishes;
  readonly group: () => Group | undefined;
  readonly record: () => DecisionRecord | undefined;
  readonly desk: () => WishDesk | undefined;
}

export class KnownDecisions implements Decisions {
  readonly #sources: Sources;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  wish(wish: string): WishState | undefined {
    const { record, decided, desk, group } = this.#sources;
    const state = record()?.wish(wish) ?? decided.wish(wish) ?? desk()?.answer(wish);
    if (state !== undefined) return state;
    const place = group()?.confirmedBefore.find(booked => booked.wish === wish)?.place;
    return place === undefined ? undefined : { type: 'confirmed', place };
  }

  hasRoom(resource: string): boolean {
    return this.#sources.group()?.machine?.hasRoom(resource) ?? true;
  }

  owners(resource: string): ReadonlyMap<number, string> {
    const group = this.#sources.group();
    const before = group?.confirmedBefore.filter(booked => booked.resource === resource) ?? [];
    const owners = before.length === 0 ? group?.machine?.owners(resource) : undefined;
    const known = owners ?? new Map(before.map(({ place, wish }) => [place, wish]));
    return this.#sources.record()?.owners(resource, known) ?? known;
  }
}
