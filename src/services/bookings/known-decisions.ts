/**
 * The decisions that a device may show. They come from the decision record (the leader's copy of them in a
 * document) where that is ahead, from the device's own Raft member, from answers in a sheet, and last from
 * the Raft group before a key rotation.
 */
import type { WishState } from '../../replica/raft-group/client.ts';
import type { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import type { RaftGroup } from '../../replica/raft-group/raft-group.ts';
import type { Decisions } from './booking-sheet.ts';
import type { DecidedRequests } from './decided-requests.ts';
import type { RequestSubmitter } from './request-submitter.ts';

interface Sources {
  readonly decided: DecidedRequests;
  readonly group: () => RaftGroup | undefined;
  readonly record: () => DecisionRecord | undefined;
  readonly submitter: () => RequestSubmitter | undefined;
}

export class KnownDecisions implements Decisions {
  readonly #sources: Sources;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  decisionOf(requestId: string): WishState | undefined {
    const { record, decided, submitter, group } = this.#sources;
    const state =
      record()?.decisionOf(requestId) ?? decided.decisionOf(requestId) ?? submitter()?.answer(requestId);
    if (state !== undefined) return state;
    const place = group()?.confirmedBefore.find(booked => booked.wish === requestId)?.place;
    return place === undefined ? undefined : { type: 'confirmed', place };
  }

  hasRoom(resource: string): boolean {
    return this.#sources.group()?.machine?.hasRoom(resource) ?? true;
  }

  owners(resource: string): ReadonlyMap<number, string> {
    const group = this.#sources.group();
    const before = group?.confirmedBefore.filter(booked => booked.resource === resource) ?? [];
    const owners = before.length === 0 ? group?.machine?.owners(resource) : undefined;
    const known = owners ?? new Map(before.map(({ place, wish: requestId }) => [place, requestId]));
    return this.#sources.record()?.owners(resource, known) ?? known;
  }
}
