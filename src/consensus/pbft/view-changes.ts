/**
 * View change (Castro and Liskov 1999, sections 4.4 and 4.5.2). A replica that suspects the primary
 * stops voting and shows everything that it has prepared. Whatever may have been committed is
 * prepared at an honest member of every quorum, so the next primary must propose it again.
 */
import type { Claim } from '../bft/outside.ts';
import { isThird } from '../bft/quorum.ts';
import type { MemberId } from '../member.ts';
import {
  checkpointBytes,
  viewChangeBytes,
  voteBytes,
  type NewView,
  type Prepared,
  type ViewChange,
} from './messages.ts';
import { claimsOf, type Replica } from './replica.ts';

/** What a view inherits. Sequence numbers up to `last` without a certificate get an empty batch. */
export interface Inheritance {
  readonly last: number;
  readonly prepared: ReadonlyMap<number, Prepared>;
}

export function inheritanceOf({ changes }: NewView): Inheritance {
  const prepared = new Map<number, Prepared>();
  for (const certificate of changes.flatMap(change => change.prepared))
    if (certificate.view > (prepared.get(certificate.sequence)?.view ?? -1))
      prepared.set(certificate.sequence, certificate);
  return { last: Math.max(0, ...prepared.keys(), ...changes.map(({ stable }) => stable.sequence)), prepared };
}

export class ViewChanges {
  readonly #replica: Replica;
  /** Each member's latest. */
  readonly #changes = new Map<MemberId, ViewChange>();
  /** The new-view message that is on disk, and so may be sent. */
  #stored: NewView;

  constructor(replica: Replica) {
    this.#replica = replica;
    this.#stored = replica.log.newView;
  }

  /** A quorum has left the old view. Only then may the timer run, or a lone replica would run ahead. */
  get isExpected(): boolean {
    const { log, quorum } = this.#replica;
    return [...this.#changes.values()].filter(({ view }) => view >= log.view).length >= quorum;
  }

  /** Leaves all views before this one. */
  start(view: number): void {
    const replica = this.#replica;
    const { id: by, log } = replica;
    const prepared = [...log.slots.values()]
      .flatMap(slot => slot.prepared ?? [])
      .sort((a, b) => a.sequence - b.sequence);
    const change = { view, by, stable: log.stable, prepared };
    replica.promise({ view }, viewChangeBytes(change), signature => {
      this.#count({ ...change, signature });
      this.resend();
    });
  }
  resend(): void {
    const { id, log, others, outside, isActive } = this.#replica;
    const own = this.#changes.get(id);
    if (!isActive && own?.view === log.view) outside.send(others, { ...own, type: 'view-change' });
  }
  /** As primary: shows the present view to a member that has not begun it. */
  showView(to: readonly MemberId[]): void {
    const { log, outside, isPrimary } = this.#replica;
    if (isPrimary && log.view > 0 && this.#stored.view === log.view)
      outside.send(to, { ...this.#stored, type: 'new-view' });
  }

  /** Returns false if no honest member sends this. */
  onViewChange(change: ViewChange): boolean {
    const { log, outside } = this.#replica;
    if (!this.#isWellFormed(change)) return false;
    if (change.view <= log.newView.view) this.showView([change.by]);
    else if (change.view > (this.#changes.get(change.by)?.view ?? 0))
      outside.verify(claimsIn(change), () => {
        this.#count(change);
      });
    return true;
  }
  /** Returns false if no honest member sends this. */
  onNewView({ view, changes }: NewView): boolean {
    const replica = this.#replica;
    if (!replica.isQuorum(changes) || !changes.every(one => one.view === view && this.#isWellFormed(one)))
      return false;
    if (this.#mayBegin(view))
      replica.outside.verify(changes.flatMap(claimsIn), () => {
        this.#begin({ view, changes });
      });
    return true;
  }

  #count(change: ViewChange): void {
    const replica = this.#replica;
    const { log, voters, quorum } = replica;
    if (change.view > (this.#changes.get(change.by)?.view ?? 0)) this.#changes.set(change.by, change);
    const all = [...this.#changes.values()];
    // Join a view change that an honest member has begun, without waiting for our own timer.
    const views = all.map(({ view }) => view).sort((a, b) => b - a);
    const joined = views.find((_, at) => isThird(at + 1, voters.length)) ?? 0;
    if (joined > log.view) this.start(joined);
    const changes = all.filter(({ view }) => view === log.view).slice(0, quorum);
    if (replica.isPrimary && changes.length === quorum) this.#begin({ view: log.view, changes });
  }
  #mayBegin(view: number): boolean {
    const { log } = this.#replica;
    return view >= log.view && view > log.newView.view;
  }
  #begin(newView: NewView): void {
    if (!this.#mayBegin(newView.view)) return;
    const stable = newView.changes
      .map(change => change.stable)
      .reduce((a, b) => (a.sequence < b.sequence ? b : a));
    this.#replica.write({ newView, stable }, () => {
      this.#stored = newView;
      this.showView(this.#replica.others);
    });
  }
  #isWellFormed({ view, stable, prepared }: ViewChange): boolean {
    const replica = this.#replica;
    const isProven =
      stable.sequence === 0 ? stable.signatures.length === 0 : replica.isQuorum(stable.signatures);
    return (
      isProven &&
      prepared.every(
        (one, at) =>
          one.view < view &&
          one.sequence > (prepared[at - 1] ?? stable).sequence &&
          one.sequence <= stable.sequence + replica.window &&
          replica.isQuorum(one.signatures),
      )
    );
  }
}

function claimsIn(change: ViewChange): readonly Claim[] {
  const { by, signature, stable, prepared } = change;
  return [
    { by, bytes: viewChangeBytes(change), signature },
    ...claimsOf(checkpointBytes(stable), stable.signatures),
    ...prepared.flatMap(one => claimsOf(voteBytes('prepare', one), one.signatures)),
  ];
}
