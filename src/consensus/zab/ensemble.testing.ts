/**
 * Some Zab servers, the links between them, and their disks, under the control of a test: a message is
 * delivered and a write reaches its disk only when the test says so.
 */
import { utf8 } from '../../base/bytes.ts';
import { Election } from './election.ts';
import { History, type HistoryChange } from './history.ts';
import type { ZabMessage } from './messages.ts';
import { Server, type Promised } from './server.ts';
import { noZxid, type Standing, type Zxid } from './zxid.ts';

interface Write {
  readonly changes: readonly HistoryChange[];
  readonly promises: readonly Promised[];
}

/** One server, up or down. */
export interface Member {
  readonly name: string;
  readonly id: number;
  /** Its durable state. */
  disk: History;
  /** As it is, or was when it went down. */
  server: Server;
  up: boolean;
  writes: Write[];
}

export const told = ({ epoch, counter }: Zxid): string => `${epoch}.${counter}`;
export const logOf = (history: History): readonly string[] =>
  history.stored().entries.map(({ zxid }) => told(zxid));
const standingOf = ({ server }: Member): Standing => server.history.standing;
const nothing = new Uint8Array(0);

export class Ensemble {
  readonly members: readonly Member[];
  /**
   * What is on its way, by receiver and sender, in order. A link is there while somebody follows.
   */
  readonly #links = new Map<string, ZabMessage[]>();

  /** Their numbers are in the order of their names. */
  constructor(names: readonly string[], epoch: number) {
    const voters = names.map((_, at) => at + 1);
    const snapshot = { index: 0, zxid: noZxid, voters, data: nothing };
    const founded = { snapshot, compacted: { index: 0, zxid: noZxid }, entries: [] };
    this.members = names.map((name, at) => {
      const disk = History.restored({ acceptedEpoch: epoch - 1, currentEpoch: epoch - 1, ...founded });
      const server = new Server(at + 1, History.restored(disk.stored()));
      return { name, id: at + 1, disk, server, up: true, writes: [] };
    });
  }
  get(name: string): Member {
    const member = this.members.find(one => one.name === name);
    if (member === undefined) throw new Error(`There is no server called ${name}.`);
    return member;
  }
  withId(id: number): Member | undefined {
    return this.members.find(one => one.id === id);
  }
  get leader(): Member | undefined {
    return this.members.find(({ up, server }) => up && server.isLeading);
  }

  /** `leader` leads: the first so many entries are committed everywhere, the others it only has. */
  begin(leader: Member, committed: number, entries: number): void {
    const followers = this.members.filter(one => one !== leader);
    this.discover(leader, followers);
    for (const follower of followers) this.synchronise(leader, follower);
    this.deliver();
    for (let n = 0; n < committed; n++) this.request(leader);
    this.deliver();
    for (let n = committed; n < entries; n++) this.request(leader);
  }
  request(leader: Member): boolean {
    const { ok } = leader.server.propose({ type: 'command', data: utf8('of a client') });
    this.did(leader);
    return ok;
  }

  /** Whom these would elect. */
  elected(among: readonly Member[], has = standingOf): Member | undefined {
    const [first, ...others] = among;
    if (first === undefined) return undefined;
    const election = new Election(first.id, 1);
    const about = { type: 'look', asks: true, choice: 0, stands: true, committed: noZxid } as const;
    for (const other of others) election.hear(other.id, { ...about, ...has(other) }, 0);
    return this.withId(election.choice(has(first)));
  }
  /** The leader collects what they have accepted, and opens the next epoch with all of them. */
  discover(leader: Member, followers: readonly Member[]): void {
    leader.server.lead();
    this.did(leader);
    const accepted = ({ server }: Member): number => server.history.acceptedEpoch;
    // It waits for a majority only: so the one that has accepted most tells it first.
    for (const follower of [...followers].sort((a, b) => accepted(b) - accepted(a))) {
      this.#links.set(`${leader.id}<${follower.id}`, []);
      this.#links.set(`${follower.id}<${leader.id}`, []);
      follower.server.follow(leader.id);
      this.did(follower);
    }
    this.deliver();
  }
  synchronise(leader: Member, follower: Member): boolean {
    const isWaiting = leader.server.waiting.includes(follower.id);
    leader.server.synchronise(follower.id);
    this.did(leader);
    return isWaiting;
  }

  next(to: Member, from: Member): ZabMessage | undefined {
    return this.#links.get(`${to.id}<${from.id}`)?.[0];
  }
  /** It reads the next message. `writes`: what it writes reaches the disk at once. */
  take(to: Member, from: Member, writes = true): void {
    const message = this.#links.get(`${to.id}<${from.id}`)?.shift();
    if (message !== undefined) to.server.receive(from.id, message);
    this.did(to, writes);
  }
  /** Until nothing is on its way. */
  deliver(): void {
    for (let more = true; more;) {
      more = false;
      for (const [link, messages] of this.#links) {
        const [to, from] = link.split('<').map(id => this.withId(Number(id)));
        if (messages.length === 0 || to === undefined || from === undefined) continue;
        more = true;
        this.take(to, from);
      }
    }
  }

  /** After each input: what the server sends and writes, and who hears that a link has ended. */
  did(member: Member, writes = true): void {
    const { server } = member;
    const changes = server.takeChanges();
    if (changes.length + server.promises.length > 0)
      member.writes.push({ changes, promises: server.promises });
    server.promises = [];
    for (const { to, message } of server.messages) this.#links.get(`${to}<${member.id}`)?.push(message);
    server.messages = [];
    // A server that begins to look for another leader does so with all that it was given.
    if (writes || server.phase === 'election') this.write(member);
    if (server.phase !== 'election') return;
    for (const other of this.members) this.cut(member, other);
  }
  write(member: Member): void {
    for (let next = member.writes.shift(); next !== undefined; next = member.writes.shift()) {
      for (const change of next.changes) member.disk.change(change);
      member.server.stored(next.promises);
      this.did(member);
    }
  }

  cut(one: Member, other: Member): void {
    const isLinked = this.#links.delete(`${one.id}<${other.id}`);
    this.#links.delete(`${other.id}<${one.id}`);
    if (!isLinked) return;
    for (const [here, there] of [
      [one, other],
      [other, one],
    ] as const) {
      if (!here.up) continue;
      here.server.lost(there.id);
      this.did(here);
    }
  }
  /** What is on its way to the disk is lost. */
  crash(member: Member): void {
    member.up = false;
    member.writes = [];
    for (const other of this.members) this.cut(member, other);
  }
  start(member: Member): void {
    member.up = true;
    member.server = new Server(member.id, History.restored(member.disk.stored()));
  }
}
