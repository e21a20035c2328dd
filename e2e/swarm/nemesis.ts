/** Makes the faults, and ends them. The name is Jepsen's. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LinkConditions } from '../../src/app/runtime/network-levers.ts';
import type { Peer } from './peer.ts';
import type { Fault } from './schedule.ts';

export interface Server {
  readonly url: string;
  start(): Promise<void>;
  stop(): Promise<void>;
}

const slowMs = 800;

/** What a fault does to the messages from one peer to another. */
function effectOf({ kind, peers, bridge }: Fault, from: number, to: number): 'cut' | 'slow' | undefined {
  const isAcross = peers.includes(from) !== peers.includes(to);
  if (kind === 'partition' && isAcross) return 'cut';
  if (kind === 'bridge' && isAcross && from !== bridge && to !== bridge) return 'cut';
  if (kind === 'one-way' && peers.includes(from)) return 'cut';
  return kind === 'slow' && isAcross ? 'slow' : undefined;
}

export class Nemesis {
  readonly active = new Set<Fault>();
  readonly #peers: readonly Peer[];
  readonly #server: Server;

  constructor(peers: readonly Peer[], server: Server) {
    this.#peers = peers;
    this.#server = server;
  }

  /** Resolves when the fault has ended. `began` is called once it is in effect. */
  async inflict(fault: Fault, began: () => void): Promise<void> {
    const peer = this.#peers[fault.peers[0] ?? 0];
    if (peer === undefined) throw new Error('The fault names no peer.');
    const last = async (): Promise<void> => {
      this.active.add(fault);
      await this.#applyConditions();
      began();
      await sleep(fault.toMs - fault.fromMs);
    };
    // A peer that is away does nothing else meanwhile.
    const away = (leave: () => Promise<void>, comeBack: () => Promise<void>): Promise<void> =>
      peer.inTurn(async () => {
        await leave();
        await last();
        await comeBack();
      });
    if (fault.kind === 'crash')
      await away(
        () => peer.crash(),
        () => peer.restart(),
      );
    else if (fault.kind === 'freeze')
      await away(
        () => peer.freeze(),
        () => peer.thaw(),
      );
    else if (fault.kind === 'reload')
      await away(
        () => Promise.resolve(),
        () => peer.reload(),
      );
    else if (fault.kind === 'switch') {
      await peer.inTurn(() => peer.setNetwork(false));
      await last();
      await peer.inTurn(() => peer.setNetwork(true));
    } else if (fault.kind === 'server') {
      await this.#server.stop();
      await last();
      await this.#server.start();
    } else await last();
    this.active.delete(fault);
    await this.#applyConditions();
  }

  /** Both ends cut, so a cut holds while one of them loads. A peer that is away gets its share when it is back. */
  async #applyConditions(): Promise<void> {
    const effects = (from: Peer, to: Peer) =>
      [...this.active].map(fault => effectOf(fault, from.index, to.index));
    const conditionsOf = (peer: Peer, other: Peer): LinkConditions => ({
      in: { cut: effects(other, peer).includes('cut'), delayMs: 0, loss: 0 },
      out: {
        cut: effects(peer, other).includes('cut'),
        delayMs: effects(peer, other).includes('slow') ? slowMs : 0,
        loss: 0,
      },
    });
    await Promise.all(
      this.#peers.map(peer =>
        peer.unlessAway(() =>
          peer.setConditions(
            this.#peers.flatMap(other =>
              other === peer || other.state === undefined
                ? []
                : [[other.state.replicaId, conditionsOf(peer, other)] as const],
            ),
          ),
        ),
      ),
    );
  }
}
