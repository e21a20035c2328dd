/**
 * Dropping a copy safely: withdraw first, then ask.
 *
 * The obvious rule, "drop if k others have it", loses the file when two devices count on each other. Here a
 * device first writes `leaving` and a fresh nonce to its disk, and only then asks. A witness answers yes only
 * if its copy verifies and is not leaving. Of all devices that drop a file, take the last to withdraw: its k
 * witnesses answered after that, so none of them has dropped its copy. No clocks, locks or consensus are
 * needed.
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { FileId } from '../../storage/file-store.ts';
import type { Copies } from './copies.ts';
import { nonceBytes, type FileMessage, type Verdict } from './messages.ts';
import type { FilePeer, NodeContext } from './ports.ts';

/** Whether this device's copy of a file was dropped, or why it stays. */
export type ReleaseOutcome =
  | { readonly ok: true }
  | {
      readonly ok: false;
      /** `unprotected`: enough confirmed, but a browser may evict every one of their copies. */
      readonly reason: 'too-few' | 'unprotected' | 'not-here' | 'interrupted';
      readonly confirmed: number;
      readonly needed: number;
    };

interface Release {
  readonly nonce: string;
  readonly needed: number;
  readonly declines: boolean;
  readonly done: (outcome: ReleaseOutcome) => void;
  /** Devices that answered yes, and whether their storage is protected. */
  readonly witnesses: Map<DeviceId, boolean>;
  readonly answered: Set<LinkId>;
  phase: 'withdrawing' | 'asking' | 'ending';
  askedMs: number;
  deadlineMs: number;
}

const askEveryMs = 1000;
/** A witness that is still verifying its copy extends this with each `checking`. */
const patienceMs = 5000;

export class Releases {
  readonly #context: NodeContext;
  readonly #copies: Copies;
  readonly #open = new Map<FileId, Release>();
  /** The latest nonce of each question that is being answered, by link and file. */
  readonly #checking = new Map<string, string>();

  constructor(context: NodeContext, copies: Copies) {
    this.#context = context;
    this.#copies = copies;
  }

  get size(): number {
    return this.#open.size;
  }
  has(id: FileId): boolean {
    return this.#open.has(id);
  }

  /** `declines`: the user asked, so the file is not fetched again. */
  begin(id: FileId, needed: number, declines: boolean, done: Release['done']): void {
    if (this.#open.has(id)) {
      done({ ok: false, reason: 'interrupted', confirmed: 0, needed });
      return;
    }
    const { random } = this.#context.ports;
    const nonce = toHex(Uint8Array.from({ length: nonceBytes }, () => random.below(256)));
    const release: Release = {
      ...{ nonce, needed, declines, done, witnesses: new Map(), answered: new Set() },
      ...{ phase: 'withdrawing', askedMs: -Infinity, deadlineMs: Infinity },
    };
    this.#open.set(id, release);
    this.#copies.update(id, { type: 'withdraw', nonce }, ({ type }) => {
      if (type !== 'done') {
        this.#end(id, release, type === 'refused' ? 'not-here' : 'interrupted');
        return;
      }
      release.phase = 'asking';
      release.deadlineMs = this.#context.nowMs() + patienceMs;
      this.#advance(id, release);
    });
  }

  tick(): void {
    for (const [id, release] of this.#open) this.#advance(id, release);
  }

  #advance(id: FileId, release: Release): void {
    if (release.phase !== 'asking') return;
    const { nonce, needed, declines, witnesses, answered } = release;
    const nowMs = this.#context.nowMs();
    const silent = [...this.#context.peers.values()].filter(
      ({ link, device }) => device !== undefined && !answered.has(link) && !witnesses.has(device),
    );
    const { list, distant, ports } = this.#context;
    const claims = list.files.get(id)?.claims;
    const unlinked = distant.filter(device => claims?.get(device) === 'held' && !witnesses.has(device));
    if (witnesses.size >= needed && [...witnesses.values()].includes(true)) {
      release.phase = 'ending';
      this.#copies.update(id, { type: 'drop', nonce, declines }, ({ type }) =>
        this.#end(id, release, type === 'done' ? undefined : 'interrupted'),
      );
    } else if (silent.length + unlinked.length === 0 || nowMs >= release.deadlineMs) {
      release.phase = 'ending';
      this.#copies.update(id, { type: 'reinstate', nonce }, () =>
        this.#end(id, release, witnesses.size >= needed ? 'unprotected' : 'too-few'),
      );
    } else if (nowMs - release.askedMs >= askEveryMs) {
      release.askedMs = nowMs;
      if (unlinked.length > 0) ports.dial(unlinked.slice(0, needed));
      for (const { link } of silent) this.#context.send(link, { type: 'confirm', id, nonce });
    }
  }
  #end(
    id: FileId,
    { done, witnesses, needed }: Release,
    reason: Extract<ReleaseOutcome, { ok: false }>['reason'] | undefined,
  ): void {
    this.#open.delete(id);
    done(reason === undefined ? { ok: true } : { ok: false, reason, confirmed: witnesses.size, needed });
  }

  verdict(
    { link, device }: FilePeer,
    { id, nonce, verdict }: Extract<FileMessage, { type: 'verdict' }>,
  ): void {
    const release = this.#open.get(id);
    if (release === undefined || device === undefined) return;
    if (release.nonce !== nonce) return;
    if (verdict === 'checking') release.deadlineMs = this.#context.nowMs() + patienceMs;
    else release.answered.add(link);
    if (verdict === 'yes' || verdict === 'protected') release.witnesses.set(device, verdict === 'protected');
    this.#advance(id, release);
  }

  /** The witness's side. */
  confirm({ link }: FilePeer, { id, nonce }: Extract<FileMessage, { type: 'confirm' }>): void {
    const key = `${link}/${id}`;
    const isChecking = this.#checking.has(key);
    this.#checking.set(key, nonce);
    const answer = (verdict: Verdict, to: string): void =>
      this.#context.send(link, { type: 'verdict', id, nonce: to, verdict });
    if (isChecking) {
      answer('checking', nonce);
      return;
    }
    this.#copies.verify(id, isIntact => {
      const asked = this.#checking.get(key) ?? nonce;
      this.#checking.delete(key);
      // From the disk and after the question: another tab may have withdrawn the copy.
      this.#copies.update(id, { type: 'read' }, result => {
        const isHeld = 'record' in result && result.record?.state === 'held';
        const yes = this.#context.ports.isProtected() ? 'protected' : 'yes';
        answer(isIntact && isHeld ? yes : 'no', asked);
      });
    });
  }
}
