/**
 * Bugs to plant in membership (docs/adr/0010): those that others shipped, those that the papers
 * warn of, and some that this code had. Only the tests can plant them.
 */
const plant = (name, says, file, ...edits) => ({ name, says, file: `src/membership/${file}`, edits });

/**
 * @type {readonly { name: string, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const plants = [
  plant('refutation-ignored', 'the accused hears it and says nothing', 'accusations.ts', [
    'if (incarnation <= own + incarnationsAheadMax) this.#context.refute(incarnation);',
    'if (incarnation <= own + incarnationsAheadMax) return true;',
  ]),
  plant(
    'incarnation-reused',
    'a changed record goes out under the incarnation of the last one',
    'own-record.ts',
    ['this.#incarnation++;', 'if (this.#incarnation < 0) this.#incarnation = 0;'],
  ),
  plant('tombstone-dropped', 'a member that went is forgotten, and may be told of again', 'table.ts', [
    'return this.#members.get(replicaId)?.incarnation ?? this.#tombstones.get(replicaId)?.incarnation;',
    'return undefined;',
  ]),
  plant('gone-at-the-same-incarnation', 'the record under which a member died counts again', 'incoming.ts', [
    'if (goneAt !== undefined) return incarnation > goneAt;',
    'if (goneAt !== undefined) return incarnation >= goneAt;',
  ]),
  plant(
    'confirmation-counted-twice',
    'an accusation that is repeated confirms itself',
    'suspicion.ts',
    ['if (this.#accusers.has(accuser) || this.confirmations >=', 'if (this.confirmations >='],
    ['return this.#accusers.size - 1;', 'return this.#count;'],
    ['    this.#accusers.add(accuser);\n', '    this.#accusers.add(accuser);\n    this.#count++;\n'],
    ['  #sinceMs: number;\n', '  #sinceMs: number;\n  #count = 0;\n'],
  ),
  plant(
    'sleeper-blames-others',
    'windows go on over a sleep, as if the others had been silent',
    'heartbeat-monitor.ts',
    ['watch.phi.reset(this.#context.nowMs());\n      watch.doubtedMs = undefined;', 'watch.doubtedMs = 0;'],
  ),
  plant('older-record-taken', 'a record of an earlier incarnation replaces a later one', 'incoming.ts', [
    'if (known === undefined || incarnation > known.incarnation) return true;',
    'if (known === undefined || incarnation !== known.incarnation) return true;',
  ]),
  plant(
    'islands-forgotten',
    'nobody asks who watches those that nobody within reach watches',
    'accusations.ts',
    ['this.#findIslands(nowMs);', ''],
  ),
  plant('tables-never-compared', 'what a rumour missed stays missed', 'comparing.ts', [
    'if (link.mismatches >= patience) this.#ask(peer);',
    '',
  ]),
  plant('view-without-bound', 'any member that asks becomes a neighbour', 'overlay.ts', [
    "else if (this.#active.size < activeMax || (request === 'ask-urgently' && this.#makeRoom())) {",
    'else if (this.#active.size < 99) {',
  ]),
  plant(
    'farewells-answer-farewells',
    'two who know that a third has left tell each other for ever',
    'incoming.ts',
    ['if (present && goneAt !== undefined', 'if (goneAt !== undefined'],
  ),
];

const inSpreading = (name, says, ...edits) => ({ name, says, file: 'src/replica/peers/broadcast.ts', edits });

/** Bugs of the tree along which batches go (src/replica/peers/broadcast.ts). */
export const spreadingPlants = [
  inSpreading('lazy-repair-dropped', 'what is passed on is named to nobody', [
    'this.#name(batch, from);',
    '',
  ]),
  inSpreading('graft-ignored', 'a peer that asks for what was named gets nothing', [
    "lazy.delete(peer);\n      this.#context.send(peer, { type: 'push', batch: batch.bytes });",
    'lazy.delete(peer);',
  ]),
  inSpreading('graft-without-a-branch', 'a peer that asks gets the batch and stays lazy', [
    'this.#trees.get(batch.replicaId)?.lazy.delete(peer);',
    '',
  ]),
  inSpreading('prune-ignored', 'a peer that is asked to name instead of push goes on pushing', [
    'this.#treeOf(author).lazy.add(peer);',
    'return;',
  ]),
  inSpreading('one-tree-for-all', 'a prune counts for every author', [
    'this.#treeOf(author).lazy.add(peer);',
    'for (const tree of [this.#treeOf(author), ...this.#trees.values()]) tree.lazy.add(peer);',
  ]),
  inSpreading('prune-never-sent', 'a second copy tells its sender nothing', [
    "this.#context.send(peer, { type: 'prune', author });",
    'return;',
  ]),
  inSpreading('first-bringer-pruned', 'the peer that brought it first is taken for lazy', [
    ' && tree.parent !== peer',
    '',
  ]),
  inSpreading('passed-back', 'a batch goes back to the peer that brought it', [
    'if (peer !== from) this.#context',
    'this.#context',
  ]),
  inSpreading('asked-once', 'one who named it is asked, and no other when that one is gone', [
    'if (!missing.namedBy.includes(peer)) missing.namedBy.push(peer);',
    'missing.dueMs = Infinity;',
  ]),
];
