/**
 * Merkle anti-entropy (Dynamo, section 4.7), for what neither read repair nor hinted handoff repairs. A key's
 * **homes** are the N members that store it. There is a tree for each peer, over the keys of which both are
 * homes. A leaf is the hash of a key and the dots (write ids) of its siblings, so two homes that agree
 * exchange one hash.
 */
import { toHex, utf8 } from '../../../base/bytes.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import type { MerkleItem, Short } from '../../../sync/merkle-messages.ts';
import { MerkleTree } from '../../../sync/merkle-tree.ts';
import { answerWalk, beginWalk, shortOf } from '../../../sync/merkle-walk.ts';
import { merkleKeysMax } from '../../../base/limits.ts';
import type { Host } from './host.ts';
import { nameOf } from './versions.ts';

export class AntiEntropy {
  /** When the next comparison begins. */
  dueMs: number;
  readonly #host: Host;
  readonly #trees = new Map<MemberId, MerkleTree>();
  readonly #leafOfKey = new Map<string, string>();
  readonly #keyOfLeaf = new Map<Short, string>();
  /** Keys whose leaves are out of date. Hashing waits for the next walk, off the write path. */
  readonly #changed: Set<string>;
  /** Index in `members` of the last peer. */
  #turn: number;

  constructor(host: Host) {
    const { id, members, clock, antiEntropyMs } = host.settings;
    this.#host = host;
    this.#changed = new Set(host.state.records.keys());
    this.#turn = members.indexOf(id);
    this.dueMs = members.length > 1 ? clock.monotonicMs() + antiEntropyMs : Infinity;
  }

  changed(key: string): void {
    this.#changed.add(key);
  }

  pass(nowMs: number): void {
    if (nowMs < this.dueMs) return;
    const { id, members, antiEntropyMs } = this.#host.settings;
    this.dueMs = nowMs + antiEntropyMs;
    do this.#turn = (this.#turn + 1) % members.length;
    while (members[this.#turn] === id);
    const peer = members[this.#turn] ?? id;
    this.#refresh();
    this.#host.outbox.send(peer, { type: 'walk', items: beginWalk(this.#treeFor(peer)) });
  }

  walk(peer: MemberId, theirs: readonly MerkleItem[]): void {
    this.#refresh();
    const { items, lacks } = answerWalk(this.#treeFor(peer), theirs);
    const leaves = [...new Set(lacks)].sort().slice(0, merkleKeysMax);
    if (items.length > 0) this.#host.outbox.send(peer, { type: 'walk', items });
    if (leaves.length > 0) this.#host.outbox.send(peer, { type: 'want', leaves });
  }

  want(peer: MemberId, leaves: readonly Short[]): void {
    const { state, placement, outbox } = this.#host;
    for (const leaf of leaves) {
      const key = this.#keyOfLeaf.get(leaf);
      if (key !== undefined && placement.of(key).allHomes.includes(peer))
        outbox.send(peer, { type: 'repair', key, versions: state.records.get(key) ?? [] });
    }
  }

  #treeFor(peer: MemberId): MerkleTree {
    const tree = this.#trees.get(peer) ?? new MerkleTree(nobleCrypto);
    this.#trees.set(peer, tree);
    return tree;
  }
  #refresh(): void {
    const { settings, state, placement } = this.#host;
    for (const key of this.#changed) {
      const { allHomes } = placement.of(key);
      if (!allHomes.includes(settings.id)) continue;
      const dots = (state.records.get(key) ?? []).map(({ dot }) => nameOf(dot)).sort();
      const leaf = toHex(nobleCrypto.sha256(utf8(`${dots.join(',')} ${key}`)));
      const old = this.#leafOfKey.get(key);
      if (old !== undefined) this.#keyOfLeaf.delete(shortOf(old));
      this.#leafOfKey.set(key, leaf);
      this.#keyOfLeaf.set(shortOf(leaf), key);
      for (const peer of allHomes) {
        if (peer === settings.id) continue;
        if (old !== undefined) this.#treeFor(peer).delete(old);
        this.#treeFor(peer).add(leaf);
      }
    }
    this.#changed.clear();
  }
}
