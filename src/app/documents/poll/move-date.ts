/**
 * Moves a date of a poll by replacing its answer. Replies belong to a node, so none carries over: not
 * one that was given at the same time, and not in an older version. Undoing brings the old answer back.
 */
import type { OpId } from '../../../crdt/context.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { datedTitle, type Dated } from '../../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../../base/values.ts';
import { notices } from '../../../workspace/model/agreed.ts';
import { readResult } from '../../../workspace/model/date-poll.ts';
import { isLive, nodeOf, restoreNode, trashNode } from '../../../workspace/model/edits.ts';
import { addAnswer, pollTree, type Answer } from '../../../workspace/model/poll.ts';
import { directoryOf, selfOf } from '../../people/directory.ts';
import type { Editing, Step } from '../editing.ts';

/** An answer and its duplicates. */
type Nodes = readonly [OpId, ...OpId[]];

export function moveDate(editing: Editing, { id, key, duplicates = [] }: Answer, when: Dated): void {
  let added = id;
  editing.values.transact(document => {
    added = addAnswer(document, datedTitle(when), when);
    document.tree(pollTree).set(added, 'replaces', key);
  });
  editing.record(replacing(editing, [id, ...duplicates], [added])());
}

function replacing(editing: Editing, from: Nodes, to: Nodes): Step {
  return () => {
    const { session, values } = editing;
    const tree = values.document.tree(pollTree);
    if (!isLive(tree, from[0])) return undefined;
    const titleOf = ([node]: Nodes): string => cleanTitle(tree.get(node, 'title'));
    const { winner, closedBy } = readResult(values.document, directoryOf(session));
    // Nobody can answer a closed poll again.
    const notice = closedBy === undefined ? notices.moved : notices.changed;
    editing.notify(from[0], notice(titleOf(from), titleOf(to), 'voted for'));
    values.transact(({ root }) => {
      for (const node of from) trashNode(tree, node, selfOf(session));
      for (const node of to) restoreNode(tree, node, false);
      if (winner?.key === keyOf(from[0])) root.set('winner', keyOf(to[0]));
    });
    editing.notify(to[0], notices.restored(titleOf(to), 'voted for'));
    return replacing(editing, to, from);
  };
}

/** The title of the answer that this one has replaced; empty if there is none. */
export function formerDateOf(document: Document, node: OpId): string {
  const tree = document.tree(pollTree);
  const former = nodeOf(tree.get(node, 'replaces'));
  return former && tree.spotOf(former)?.parent === 'trash' ? cleanTitle(tree.get(former, 'title')) : '';
}
