/** The public handle of a poll, and its snapshots. */
import { sameOr, shared } from '../../base/sharing.ts';
import { datedTitle } from '../../base/time-span.ts';
import { keyOf } from '../../base/values.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import {
  checkKeys,
  checkOneOf,
  checkText,
  parseTime,
  pick,
  timeOf,
  WorkspaceError,
  type Time,
} from '../arguments.ts';
import { csvOf } from '../export/csv.ts';
import { pollAsMarkdown, pollTables } from '../export/poll-export.ts';
import {
  hasInbox,
  isPollClosed,
  readRespondents,
  replies,
  reply,
  setClosed,
  partiesOf,
  readResult,
} from '../model/date-poll.ts';
import {
  addAnswer,
  changeRules,
  count,
  pollTree,
  chosenBy,
  countOf,
  readOption,
  readOptions,
  readRules,
  readVotes,
  type Option,
  type Poll,
  duplicateKeys,
} from '../model/poll.ts';
import type { Directory } from '../model/people.ts';
import { DocumentHandle, type Commitments } from './document.ts';

/** A poll's answer with its votes, as plain data. */
export interface AnswerSnapshot {
  readonly id: string;
  readonly title: string;
  readonly time?: Time;
  /** The number of votes, or the value of the tally. */
  readonly count: number;
  /** The names of those who voted for it. A person with several devices counts once. */
  readonly yes: readonly string[];
  /** Only answers with a time have these two replies. */
  readonly maybe: readonly string[];
  readonly no: readonly string[];
}
/** A poll's rules and answers, as plain data. */
export interface PollSnapshot {
  /** `votes`: one ballot for each person. `tally`: anybody counts up and down. */
  readonly by: 'votes' | 'tally';
  /** A ballot may have several answers. */
  readonly several: boolean;
  readonly closed: boolean;
  readonly answers: readonly AnswerSnapshot[];
}

/** Its title is the question. Methods take an answer by its id, or by its title if that is unique. */
export class PollHandle extends DocumentHandle<PollSnapshot> {
  readonly kind = 'poll';
  readonly #cursor = new JournalCursor<string>();
  readonly #countsCursor = new JournalCursor<string>();
  /** By key. `option` is what the snapshot was read from; undefined once its votes or its count may differ. */
  readonly #answers = new Map<string, { option: Option | undefined; readonly snapshot: AnswerSnapshot }>();
  /** `replied`: the keys of the answers that anybody had replied to. */
  #last:
    | { readonly snapshot: PollSnapshot; readonly directory: Directory; readonly replied: readonly string[] }
    | undefined;

  /** Returns its id. A time is appended to the title, and allows several answers, as in the app. */
  addAnswer(title: string, time?: Time): string {
    checkText('title', title);
    const when = time && parseTime(time, title);
    return this.transact(document => {
      if (when !== undefined) changeRules(document, 'several', this.context.self);
      return keyOf(addAnswer(document, when ? datedTitle(when) : title, when));
    });
  }
  /** Its voters are notified. */
  renameAnswer(answer: string, title: string): void {
    this.renameItem(pollTree, this.#answer(answer), title);
  }
  /** Its voters are notified. */
  deleteAnswer(answer: string): void {
    this.deleteItem(pollTree, this.#answer(answer));
  }

  /** No vote is lost. If voting has begun, the app shows who changed the rules. */
  setRules(rules: Partial<Omit<PollSnapshot, 'answers'>>): void {
    checkKeys('rules', rules, ['by', 'several', 'closed']);
    const { by, several, closed } = rules;
    checkOneOf('by', by ?? 'votes', ['votes', 'tally']);
    checkOneOf('several', several ?? false, [true, false]);
    checkOneOf('closed', closed ?? false, [true, false]);
    const { self } = this.context;
    this.transact(document => {
      if (by !== undefined) changeRules(document, by, self);
      if (several !== undefined) changeRules(document, several ? 'several' : 'single', self);
      const awaitsGuests = hasInbox(this.context.catalogue.document, this.documentId);
      if (closed !== undefined) setClosed(self, closed, this.context.directory(), { awaitsGuests })(document);
    });
  }

  /** Null withdraws the vote. If only one answer is allowed, it replaces the earlier vote. Idempotent. */
  vote(answer: string, choice: 'yes' | 'maybe' | 'no' | null = 'yes'): void {
    const { several } = this.#openPoll('votes');
    const chosen = this.#answer(answer);
    checkOneOf('choice', choice, chosen.when ? [...replies, null] : ['yes', null]);
    const [self, directory] = [this.context.self, this.context.directory()];
    this.transact(document => {
      this.recordTitles(chosen, self.deviceId);
      const shown = duplicateKeys(document);
      const devices = choice === 'yes' && !several ? directory.devicesOf(self.deviceId) : [];
      const replaced = devices
        .flatMap(device => chosenBy(document, device))
        .map(key => shown.get(key) ?? key);
      for (const other of replaced)
        if (other !== chosen.key) reply(self, other, undefined, directory)(document);
      reply(self, chosen.key, choice ?? undefined, directory)(document);
    });
  }
  /** Counts a tally up or down by one. */
  count(answer: string, amount: 1 | -1 = 1): void {
    checkOneOf('amount', amount, [1, -1]);
    this.#openPoll('tally');
    this.transact(count(this.#answer(answer).key, amount));
  }

  toMarkdown(): string {
    return pollAsMarkdown(this.title, this.#poll());
  }
  /** One row for each vote, or for each answer of a tally. */
  toCSV(): string {
    const [result, votes = result] = pollTables(this.#poll());
    return csvOf(votes);
  }

  /** @internal */
  protected read(): PollSnapshot {
    const { document } = this;
    const last = this.#last;
    const directory = this.context.directory();
    const hasChanged = this.#cursor.hasChanged(document.root.crdt);
    if (!hasChanged && last?.directory.equals(directory) === true) return last.snapshot;
    const rules = readRules(document);
    const { voters } = readVotes(document, directory);
    const people = readRespondents(document, directory);
    const replied = people.flatMap(person => [...person.replies.keys()]);
    const counted = this.#countsCursor.take(document.map('counts').crdt);
    const isAllStale = counted === undefined || rules.by !== last?.snapshot.by;
    // Deleted answers too, since they can be restored.
    for (const key of isAllStale ? this.#answers.keys() : [...counted, ...replied, ...last.replied]) {
      const known = this.#answers.get(key);
      if (known !== undefined) known.option = undefined;
    }
    const namesOf = (key: string, given: string): string[] =>
      people.filter(person => person.replies.get(key) === given).map(({ name }) => name);
    const answers = readOptions(document).map(option => {
      const { key, title, when, duplicates } = option;
      const known = this.#answers.get(key);
      if (known?.option === option && !duplicates) return known.snapshot;
      const yes = voters.get(key)?.map(({ name }) => name) ?? [];
      const snapshot = shared(known?.snapshot, {
        id: key,
        title,
        ...(when && { time: timeOf(when) }),
        count: rules.by === 'tally' ? countOf(document, option) : yes.length,
        yes,
        maybe: namesOf(key, 'maybe'),
        no: namesOf(key, 'no'),
      });
      this.#answers.set(key, { option, snapshot });
      return snapshot;
    });
    const snapshot = {
      ...rules,
      closed: isPollClosed(document),
      answers: sameOr(last?.snapshot.answers, answers),
    };
    this.#last = { snapshot, directory, replied };
    return snapshot;
  }
  /** @internal */
  protected override commitments(key: string | undefined): Commitments {
    return {
      verb: 'voted for',
      parties: partiesOf(readRespondents(this.document, this.context.directory(), key), key),
    };
  }

  #poll(): Poll {
    return readResult(this.document, this.context.directory());
  }
  #answer(reference: string): Option {
    const { document } = this;
    const tree = document.tree(pollTree).crdt;
    const hidden = duplicateKeys(document);
    const present = this.present(reference);
    const shown = hidden.get(present) ?? present;
    const nodes = this.candidates(
      pollTree,
      shown,
      id => tree.parentOf(id) === 'root' && !hidden.has(keyOf(id)),
    );
    return pick(
      'answer',
      nodes.map(id => readOption(document, id)),
      shown,
    );
  }
  #openPoll(by: Poll['by']): Pick<Poll, 'by' | 'several'> {
    const poll = readRules(this.document);
    if (isPollClosed(this.document))
      throw new WorkspaceError('poll-rules', `the poll "${this.title}" is closed`);
    if (poll.by !== by)
      throw new WorkspaceError(
        'poll-rules',
        `the poll "${this.title}" takes ${by === 'votes' ? 'count()' : 'vote()'}`,
      );
    return poll;
  }
}
