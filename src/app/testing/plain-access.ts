/** A fake of a space's access lists (`Locks`). A test sets its state, and it records its calls. */
import type { Candidate, LockRefusal, LockState, Locks, NewLock } from '../../space/access/api.ts';
import { device } from './plain-status.ts';

export const unrestricted: LockState = {
  role: 'writer',
  isFounder: true,
  founder: device(0),
  lock: undefined,
  links: [],
  leftOut: undefined,
  leftBehind: undefined,
  offer: undefined,
  removed: [],
  hasEditLink: true,
  isInvited: false,
  isMoving: false,
};

export class PlainAccess implements Locks {
  state = unrestricted;
  /** An access list was received, or its code was requested. */
  isKnown = false;
  others: readonly Candidate[] = [];
  refusal: LockRefusal | undefined;
  readingLinkCount = 0;
  readonly made: NewLock[] = [];
  readonly answers: boolean[] = [];
  readonly readingLink = 'http://localhost:8080/#s=AgIreading';
  readonly #ownLink: () => string;
  readonly #readers = new Set<() => void>();

  constructor(ownLink: () => string) {
    this.#ownLink = ownLink;
  }
  show(change: Partial<LockState>): void {
    this.state = { ...this.state, ...change };
    this.isKnown = true;
    for (const notify of this.#readers) notify();
  }
  subscribe(notify: () => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  link(kind: 'edit' | 'read'): string | undefined {
    const { role, lock } = this.state;
    if (lock?.isSeveral === true) return undefined;
    if (kind === 'edit' && role === 'writer' && !this.state.hasEditLink) this.show({ hasEditLink: true });
    if (kind === 'edit') return role === 'reader' ? undefined : this.#ownLink();
    this.readingLinkCount++;
    return role === 'reader' || (lock && !lock.showsHistory) ? this.readingLink : undefined;
  }
  candidates(): Promise<readonly Candidate[]> {
    return Promise.resolve(this.others);
  }
  lock(lock: NewLock): ReturnType<Locks['lock']> {
    if (this.refusal !== undefined) return Promise.resolve({ ok: false, reason: this.refusal });
    this.made.push(lock);
    this.show({ isMoving: true });
    return Promise.resolve({ ok: true });
  }
  addAdmin(): Promise<boolean> {
    return Promise.resolve(false);
  }
  eraseHistory(): ReturnType<Locks['eraseHistory']> {
    return Promise.resolve({ ok: false, reason: 'not-admin' });
  }
  goOnSeparately(): void {
    this.show({ leftBehind: undefined });
  }
  answer(goesAlong: boolean): void {
    this.answers.push(goesAlong);
    this.show({ offer: undefined, isMoving: goesAlong });
  }
}
