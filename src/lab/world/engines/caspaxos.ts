/**
 * CASPaxos members for the Lab: a register for each bookable place, and ballots in which the requesting
 * device does the work. A ballot is shown as its round and its owner: `2.Ana`.
 */
import { assertNever } from '../../../base/assert.ts';
import { utf8 } from '../../../base/bytes.ts';
import { compareBallots, type Ballot } from '../../../consensus/caspaxos/ballot.ts';
import type { RegisterOutcome } from '../../../consensus/caspaxos/asking.ts';
import { decodeMessage, type RegisterMessage } from '../../../consensus/caspaxos/messages.ts';
import { decodeRegister } from '../../../consensus/caspaxos/register-state.ts';
import { Registers, type RegistersEffect } from '../../../consensus/caspaxos/registers.ts';
import { MemoryRegisters } from '../../../consensus/caspaxos/storage.ts';
import { nobody, type MemberId } from '../../../consensus/member.ts';
import type {
  MemberReply,
  Ask,
  Member,
  MemberHost,
  NameOf,
  LabEngine,
  MessageDescription,
  MemberState,
} from './member.ts';
import { unread } from './on-a-log.ts';

const ballotText = ({ round, proposer }: Ballot, nameOf: NameOf): string =>
  proposer === nobody ? 'none' : `${round}.${nameOf(proposer)}`;
const decoder = new TextDecoder();
/** The value of a register whose place was given back. */
const free = '';

function ownerIn(value: Uint8Array | undefined): string {
  const state = value === undefined ? undefined : decodeRegister(value);
  return state?.ok === true && state.value.value !== undefined ? decoder.decode(state.value.value) : free;
}

export const caspaxos: LabEngine = {
  store: (id, voters, nameOf) => {
    // All members are named to all from the beginning.
    if (!voters.includes(id)) return undefined;
    const disk = new MemoryRegisters();
    return (host, random) =>
      new RegisterMember(
        new Registers({ id, members: voters, random, mode: 'classic' }, disk),
        disk,
        voters,
        host,
        nameOf,
      );
  },
  describe: (bytes, nameOf) => {
    const decoded = decodeMessage(bytes);
    return decoded.ok ? { ...textOf(decoded.value, nameOf), content: decoded.value } : unread;
  },
};

class RegisterMember implements Member {
  readonly #registers: Registers;
  readonly #disk: MemoryRegisters;
  readonly #voters: readonly MemberId[];
  readonly #host: MemberHost;
  readonly #nameOf: NameOf;
  readonly #asked = new Map<number, (outcome: RegisterOutcome) => void>();
  #requests = 0;

  constructor(
    registers: Registers,
    disk: MemoryRegisters,
    voters: readonly MemberId[],
    host: MemberHost,
    nameOf: NameOf,
  ) {
    this.#registers = registers;
    this.#disk = disk;
    this.#voters = voters;
    this.#host = host;
    this.#nameOf = nameOf;
  }

  get nextMs(): number {
    return this.#registers.nextTickMs;
  }
  pass(): void {
    this.#do(this.#registers.pass(this.#host.nowMs));
  }
  receive(from: MemberId, bytes: Uint8Array): void {
    this.#do(this.#registers.receive(from, bytes));
  }

  ask(ask: Ask, reply: (answer: MemberReply) => void): void {
    if (ask.type === 'take') this.#take(ask, 0, reply);
    else
      this.#request({ type: 'read', key: ask.place }, read => {
        if (!read.ok) reply({ ok: false });
        else this.#write(ask, free, read.version, () => reply({ ok: true, owner: undefined }), reply);
      });
  }
  /** Where the register was emptied again, its version is no longer 0. */
  #take(ask: Ask, ifVersion: number, reply: (answer: MemberReply) => void): void {
    const refused = (owner: string, version: number): void => {
      if (owner === free) this.#take(ask, version, reply);
      else reply({ ok: true, owner });
    };
    this.#write(ask, ask.who, ifVersion, refused, reply);
  }
  #write(
    { place, who }: Ask,
    value: string,
    ifVersion: number,
    refused: (owner: string, version: number) => void,
    reply: (answer: MemberReply) => void,
  ): void {
    this.#request({ type: 'write', key: place, value: utf8(value), ifVersion }, outcome => {
      if (!outcome.ok) reply({ ok: false });
      else if (outcome.written) reply({ ok: true, owner: value === free ? undefined : who });
      else refused(outcome.value === undefined ? free : decoder.decode(outcome.value), outcome.version);
    });
  }
  #request(ask: Parameters<Registers['ask']>[1], done: (outcome: RegisterOutcome) => void): void {
    const request = ++this.#requests;
    this.#asked.set(request, done);
    this.#do(this.#registers.ask(request, ask));
  }

  #do(effects: readonly RegistersEffect[]): void {
    for (const effect of effects) this.#doOne(effect);
  }
  #doOne(effect: RegistersEffect): void {
    switch (effect.type) {
      case 'persist': {
        const { token, changes } = effect;
        const change = (): void => {
          for (const one of changes) this.#disk.change(one);
        };
        this.#host.write(change, () => {
          this.#do(this.#registers.persisted(token));
        });
        return;
      }
      case 'send':
        this.#host.send(effect.to, effect.bytes);
        return;
      case 'answered': {
        const done = this.#asked.get(effect.request);
        this.#asked.delete(effect.request);
        done?.(effect.outcome);
        return;
      }
      case 'refused':
        return;
      default:
        assertNever(effect);
    }
  }

  see(): MemberState {
    const registers = [...this.#disk.registers];
    const lines = registers.map(([place, { promised, accepted, value }]) => {
      const owner = value === undefined ? 'nothing' : ownerIn(value) || 'free';
      const [from, next] = [ballotText(accepted, this.#nameOf), ballotText(promised, this.#nameOf)];
      return {
        word: place,
        value: `${owner}${value === undefined ? '' : ` in ${from}`}, promised ${next}`,
        meaning:
          'What this device has accepted for this place, and the ballot below which it accepts nothing any more. What counts is what more than half have.',
      };
    });
    return {
      isReady: true,
      leader: nobody,
      role: 'none',
      term: 0,
      firstIndex: 1,
      entries: [],
      committed: 0,
      voters: this.#voters,
      mark: undefined,
      own: {
        is:
          this.#asked.size > 0
            ? 'proposer and acceptor'
            : this.#requests > 0
              ? 'learner and acceptor'
              : 'acceptor',
        registers: registers.map(([place, { promised, accepted, value }]) => ({
          place,
          promised: ballotText(compareBallots(accepted, promised) > 0 ? accepted : promised, this.#nameOf),
          accepted: ballotText(accepted, this.#nameOf),
          value: ownerIn(value),
        })),
        log: '',
        lines,
      },
    };
  }
}

function textOf({ key, body }: RegisterMessage, nameOf: NameOf): MessageDescription {
  const ballot = ballotText(body.ballot, nameOf);
  switch (body.type) {
    case 'prepare':
      return {
        kind: 'vote',
        words: `prepare ${ballot}`,
        stands: {
          kind: 'asks-for-votes',
          words: `prepares ballot ${ballot} for ${key}`,
          label: `prepares ${ballot}`,
        },
      };
    case 'promise': {
      const before = body.value === undefined ? 'nothing' : ownerIn(body.value) || 'free';
      return { kind: 'vote', words: `promise ${ballot}${before === 'nothing' ? '' : `, has ${before}`}` };
    }
    case 'accept': {
      const owner = ownerIn(body.value);
      return {
        kind: 'log',
        words: `accept ${ballot}: ${owner === free ? 'free' : owner}`,
      };
    }
    case 'accepted':
      return { kind: 'log', words: `accepted ${ballot}` };
    case 'refused':
      return { kind: 'vote', words: `nack, seen ${ballotText(body.conflict, nameOf)}` };
  }
}
