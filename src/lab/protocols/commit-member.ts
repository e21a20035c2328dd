/** `AtomicCommit` on a device of the Lab. Member ids are device indexes plus one. */
import { AtomicCommit } from '../../consensus/commit/atomic-commit.ts';
import type { CommitConfig } from '../../consensus/commit/config.ts';
import { changeCommits, type CommitEffect, type CommitRecord } from '../../consensus/commit/journal.ts';
import { decodeCommitMessage, type TransactionId } from '../../consensus/commit/messages.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Host } from '../world/protocol.ts';

interface Options extends Omit<CommitConfig, 'id' | 'clock'> {
  /** Added to each message's latency, so that there is time to crash between two phases. */
  readonly delayMs: number;
  readonly votesYes: boolean;
  /** Sees each effect before it is carried out. */
  readonly watch: (effect: CommitEffect) => void;
}

export class CommitMember {
  readonly core: AtomicCommit;
  readonly #host: Host<Uint8Array>;
  readonly #disk: Map<string, CommitRecord>;
  readonly #options: Options;

  constructor(host: Host<Uint8Array>, disk: Map<string, CommitRecord>, options: Options) {
    this.#host = host;
    this.#disk = disk;
    this.#options = options;
    const clock = { monotonicMs: () => host.nowMs };
    this.core = new AtomicCommit({ ...options, id: host.device + 1, clock }, disk.values());
    host.after(0, () => this.pass());
  }

  begin(participants: readonly DeviceIndex[]): TransactionId {
    const { id, effects } = this.core.begin(
      new Map(participants.map(device => [device + 1, Uint8Array.of()])),
    );
    this.#run(effects);
    return id;
  }
  pass(): void {
    this.#run(this.core.tick());
  }
  receive(from: DeviceIndex, bytes: Uint8Array): void {
    this.#run(this.core.receive(from + 1, bytes));
  }

  #run(effects: readonly CommitEffect[]): void {
    const [host, { core }, { delayMs, votesYes, watch }] = [this.#host, this, this.#options];
    for (const effect of effects) {
      watch(effect);
      if (effect.type === 'send')
        host.send(effect.to - 1, effect.bytes, textOf(effect.bytes), {
          delayMs,
          content: contentOf(effect.bytes),
        });
      else if (effect.type === 'prepare') this.#run(core.vote(effect.id, votesYes));
      else if (effect.type === 'finish') this.#run(core.finished(effect.id));
      else if (effect.type === 'persist')
        host.write(
          () => effect.changes.forEach(change => changeCommits(this.#disk, change)),
          () => this.#run(core.persisted(effect.token)),
        );
    }
  }
}

function contentOf(bytes: Uint8Array): unknown {
  const decoded = decodeCommitMessage(bytes);
  return decoded.ok ? decoded.value : bytes;
}

function textOf(bytes: Uint8Array): string {
  const decoded = decodeCommitMessage(bytes);
  if (!decoded.ok) return 'unknown';
  const { value } = decoded;
  if (value.type === 'vote') return value.yes ? 'vote yes' : 'vote no';
  if (value.type === 'query') return 'outcome?';
  return value.type === 'decision' ? value.outcome : value.type;
}
