/** The public handle of a poll, and its snapshots. */
import type { DeviceId } from '../../base/ids.ts';
import { datedTitle } from '../../base/time-span.ts';
import { keyOf } from '../../base/values.ts';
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
  readClosing,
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
  readBallots,
  type Answer,
  type Poll,
  duplicateKeys,
} from '../model/poll.ts';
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
      const replaced = choice === 'yes' && !several ? this.#chosenBy(self.deviceId) : [];
      for (const other of replaced)
        if (other !== chosen.key) reply(self, other, undefined, directory)(document);
      reply(self, chosen.key, choice ?? undefined, directory)(document);
    });
  }
  /** Counts a tally up or down by one. */
  count(answer: string, amount: 1 | -1 = 1): void {
    checkOneOf('amount', amount, [1, -1]);
    this.transact(count(pick('answer', this.#openPoll('tally').answers, answer).key, amount));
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
    const { by, several, answers } = this.#poll();
    const people = readRespondents(this.document, this.context.directory());
    const namesOf = (key: string, given: string) =>
      people.filter(person => person.replies.get(key) === given).map(({ name }) => name);
    return {
      by,
      several,
      closed: this.#isClosed,
      answers: answers.map(({ key, title, when, voters, count: tally }) => ({
        id: key,
        title,
        ...(when && { time: timeOf(when) }),
        count: by === 'tally' ? tally : voters.length,
        yes: voters.map(({ name }) => name),
        maybe: namesOf(key, 'maybe'),
        no: namesOf(key, 'no'),
      })),
    };
  }
  /** @internal */
  protected override commitments(key: string | undefined): Commitments {
    return {
      verb: 'voted for',
      parties: partiesOf(readRespondents(this.document, this.context.directory()), key),
    };
  }

  #poll(): Poll {
    return readResult(this.document, this.context.directory());
  }
  #chosenBy(deviceId: DeviceId): string[] {
    const directory = this.context.directory();
    return readBallots(this.document, directory).flatMap(({ voter, chosen }) =>
      directory.isSame(voter.deviceId, deviceId) ? chosen : [],
    );
  }
  #answer(reference: string): Answer {
    return pick('answer', this.#poll().answers, duplicateKeys(this.document).get(reference) ?? reference);
  }
  get #isClosed(): boolean {
    return readClosing(this.document, [], this.context.directory()) !== undefined;
  }
  #openPoll(by: Poll['by']): Poll {
    const poll = this.#poll();
    if (this.#isClosed) throw new WorkspaceError('poll-rules', `the poll "${this.title}" is closed`);
    if (poll.by !== by)
      throw new WorkspaceError(
        'poll-rules',
        `the poll "${this.title}" takes ${by === 'votes' ? 'count()' : 'vote()'}`,
      );
    return poll;
  }
}
