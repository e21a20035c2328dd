/**
 * Guests in a poll: from their answers to ballots, and from the poll to a view, the copy that is published
 * for them.
 */
import type { Document } from '../../crdt/document/document.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import {
  countOfReply,
  leadersOf,
  readClosing,
  readResult,
  type Closing,
  type PollResult,
  type Respondent,
} from '../../workspace/model/date-poll.ts';
import { setMember } from '../../workspace/model/edits.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { ballotOf, isDatePoll, pollTree, readPoll, type Poll } from '../../workspace/model/poll.ts';
import { formerTitle, recordAgreed } from '../../workspace/model/agreed.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import type { SignedAnswer } from '../../services/guest-links/encrypted-answer.ts';
import type { PollContent, Receipt, View } from '../../services/guest-links/view.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { formerTitleIn, itemIdsOf, itemOf, type ViewLookup } from './items.ts';
import { copyName, plainName, profileOf, type Guest } from '../../services/guest-links/records.ts';
import type { Shown } from './views.ts';

const storedReplies = { y: null, m: 'maybe', n: 'no' } as const;

/** Returns the edit that makes one guest's ballot equal their answer. It writes only what differs. */
export function ballotReconciler(document: Document): (guest: Guest) => void {
  const nodes = readPoll(document).answers.flatMap(({ id: first, duplicates = [], when }) =>
    [first, ...duplicates].map(id => ({ key: keyOf(id), ids: itemIdsOf(document, { id, when }) })),
  );
  const deleted = [...document.tree(pollTree).walk('trash')].flatMap(({ id }) => itemIdsOf(document, { id }));
  const known = new Set([...nodes.flatMap(({ ids }) => ids), ...deleted].map(nodeHashOf));
  return guest => {
    if (guest.isRemoved) {
      for (const map of ['ballots', 'replies', 'names'])
        if (document.map(map).has(guest.id)) document.map(map).delete(guest.id);
      return;
    }
    const { who, colour } = profileOf(guest);
    if (!document.map('names').has(guest.id)) document.map('names').set(guest.id, [who, colour]);
    copyName(document, guest, []);
    const replies = document.map('replies').map(guest.id);
    // A reply to an unknown node is to one whose earlier id is ambiguous or forgotten. Its ballot has followed it.
    const isWhole = Object.keys(guest.replies).every(id => known.has(nodeHashOf(id)));
    for (const { key, ids } of nodes) {
      const given = ids.map(id => guest.replies[id]).find(Boolean);
      if (given === undefined && !isWhole) continue;
      const reply = given ? storedReplies[given] : null;
      setMember(ballotOf(guest.id), key, given === 'y')(document);
      if ((replies.get(key) ?? null) !== reply) replies.set(key, reply);
    }
  };
}

/** Returns the edit that notes the titles under which a guest has answered, where they matter (GUEST16). */
export function pollTitleRecorder(document: Document, viewAt: ViewLookup): (signed: SignedAnswer) => void {
  const { answers } = readPoll(document);
  return ({ id, answer }) => {
    const view = viewAt(answer.view);
    if (view === undefined) return;
    const shown = answers.map(one => ({ node: one.id, title: one.title, former: formerTitleIn(view, one) }));
    for (const { node, title, former } of [
      ...shown,
      { node: undefined, title: view.title, former: undefined },
    ])
      if ((former ?? formerTitle(document, node, id)) !== undefined)
        recordAgreed(document, node, id, former ?? title);
  };
}

/**
 * Returns a function that lists the choices which were renamed or deleted since a guest replied to them. With
 * `others`, also since any of those did, so that the list does not show what the guest chose.
 */
function changeFinder(
  document: Document,
  { answers }: Poll,
  others?: readonly Guest[],
): (guest: Guest) => Receipt['changes'] {
  const tree = document.tree(pollTree);
  const live = answers.map(answer => ({
    ...answer,
    ids: itemIdsOf(document, answer),
    item: itemOf(answer).id,
  }));
  const deleted = tree.children('trash').map(id => itemOf({ id, title: cleanTitle(tree.get(id, 'title')) }));
  const repliedBy = (guests: readonly Guest[]) =>
    new Set(guests.flatMap(({ replies }) => Object.keys(replies)).map(nodeHashOf));
  const byAnybody = others && repliedBy(others);
  const nodesOf = (ids: readonly string[]) => others && { nodes: ids.map(nodeHashOf) };
  return guest => {
    const replied = byAnybody ?? repliedBy([guest]);
    const changes = [
      ...live.flatMap(({ id, ids, item, title }) => {
        const was = ids.some(one => replied.has(nodeHashOf(one)))
          ? formerTitle(document, id, guest.id, title)
          : undefined;
        return was === undefined ? [] : { was, item, ...nodesOf(ids) };
      }),
      ...deleted.flatMap(({ id, label }) =>
        replied.has(nodeHashOf(id)) ? { was: label, ...nodesOf([id]) } : [],
      ),
    ];
    return changes.length > 0 ? changes : undefined;
  };
}

/**
 * The choices that guests see (GUEST13). A new one never displaces one that they have answered or been shown: a
 * guest's next answer would lack it.
 */
function offeredIn(
  document: Document,
  { answers, winner }: ReturnType<typeof readResult>,
  guests: readonly Guest[],
  published: View | undefined,
): ReturnType<typeof readResult>['answers'] {
  if (answers.length <= guestLimits.pollAnswers) return answers;
  const having = (ids: readonly string[]) => {
    const nodes = new Set(ids.map(nodeHashOf));
    return answers.filter(answer => itemIdsOf(document, answer).some(id => nodes.has(nodeHashOf(id))));
  };
  const answered = having(guests.flatMap(({ replies }) => Object.keys(replies)));
  const shown = having(published?.content.kind === 'poll' ? published.content.items.map(({ id }) => id) : []);
  const ranked = [...new Set([...answered, ...shown, ...answers])];
  const offered = new Set(ranked.slice(0, Math.max(guestLimits.pollAnswers, answered.length)));
  return answers.filter(answer => offered.has(answer) || answer.key === winner?.key);
}

function whyUndecided(poll: PollResult, { isCounting, atMs }: Closing): PollContent['undecided'] {
  if (isCounting) return 'counting';
  return leadersOf(poll, atMs).length > 1 ? 'tie' : undefined;
}

/** The whole view, and one without names for when that does not fit. */
export function showPoll(
  document: Document,
  { showsNames }: { readonly showsNames: boolean },
  guests: readonly Guest[],
  directory: Directory,
  published: View | undefined,
): Shown[] | 'tally' {
  const poll = readResult(document, directory);
  const { people } = poll;
  if (poll.by === 'tally') return 'tally';
  const answers = offeredIn(document, poll, guests, published);
  const more = poll.answers.length - answers.length;
  const closing = readClosing(document, [], directory);
  const changesOf = changeFinder(document, poll, showsNames ? undefined : guests);
  const lettersOf = (person: Respondent | undefined): string =>
    answers.map(({ key }) => person?.replies.get(key)?.charAt(0) ?? '-').join('');
  const duplicatesOf = (answer: (typeof answers)[number]) => {
    const duplicates = itemIdsOf(document, answer).slice(1);
    return duplicates.length > 0 ? { duplicates } : {};
  };
  const shownWith = (hasNames: boolean): Shown => ({
    content: {
      kind: 'poll',
      description: poll.description,
      choice: isDatePoll(poll) ? 'dates' : poll.several ? 'several' : 'one',
      isClosed: closing !== undefined,
      undecided: closing && poll.winner === undefined ? whyUndecided(poll, closing) : undefined,
      items: answers.map(answer => ({
        ...itemOf(answer),
        ...(!showsNames && duplicatesOf(answer)),
        yes: answer.voters.length,
        maybe: countOfReply(people, answer, 'maybe'),
        ...(answer.key === poll.winner?.key && { isChosen: true }),
      })),
      answered: people.filter(person => /\w/.test(lettersOf(person))).length,
      // Writers sort names by their own language, and must publish the same view.
      people: hasNames
        ? people
            .map(person => [plainName(person.deviceId, person.name), lettersOf(person)] as const)
            .filter(([, letters]) => /\w/.test(letters))
            .sort()
        : [],
      lacksNames: (showsNames && !hasNames) || undefined,
      reach: more > 0 ? { more } : undefined,
    },
    receiptOf: (guest, title) => ({
      ...(showsNames && { replies: lettersOf(people.find(({ deviceId }) => deviceId === guest.id)) }),
      changes: changesOf(guest),
      titleWas: formerTitle(document, undefined, guest.id, title),
    }),
  });
  return showsNames ? [shownWith(true), shownWith(false)] : [shownWith(false)];
}
