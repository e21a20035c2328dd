/**
 * A student's device in a lecture, run in this process without a screen: the app's replica, Raft member, mesh
 * and network faults. It lets the lecturer partition it.
 */
import { openMember, type OpenMember } from '../../headless/open-member.ts';
import { Lecture } from '../../src/app/network/lecture/lecture.ts';
import { Tape } from '../../src/app/session/tape.ts';
import { NetworkLevers } from '../../src/app/runtime/network-levers.ts';
import { firstPageIdOf, type DocumentId } from '../../src/base/ids.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { decodeLinkFragment, spaceKeysOf } from '../../src/base/space-keys.ts';
import { TraceRing } from '../../src/base/trace.ts';
import { signalingPath } from '../../src/net/signaling.ts';
import type { TransportEvent } from '../../src/net/transport.ts';
import { RaftGroup } from '../../src/replica/raft-group/raft-group.ts';
import { MemoryStore } from '../../src/storage/memory-store.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { lectureField, lectureFieldsOf } from '../../src/app/session/lecture-presence.ts';
import { readLectureStates } from '../../src/app/session/lecture-state.ts';
import { PeerConditions } from '../../src/space/runtime/peer-conditions.ts';

const lookEveryMs = 250;
const traits = {
  ...{ isAlwaysOn: false, isPersisted: false, isInstalled: false },
  ...{ isVisible: true, isMobile: true },
};

export interface PhoneState {
  readonly row: number;
  /** How many others it believes to be there. */
  readonly others: number;
  readonly hall: 'no lecture' | 'sits' | 'apart';
  readonly text: string;
}

export class Phone {
  readonly #row: number;
  readonly #lecture: Lecture;
  readonly #member: OpenMember;
  readonly #page: DocumentId;

  private constructor(row: number, lecture: Lecture, member: OpenMember, page: DocumentId) {
    this.#row = row;
    this.#lecture = lecture;
    this.#member = member;
    this.#page = page;
    setInterval(() => {
      const { asks } = lecture;
      if (asks !== undefined) lecture.sit(asks, row);
      lecture.update();
    }, lookEveryMs);
  }

  static async open(link: string, port: number, seed: number, row: number): Promise<Phone> {
    const read = decodeLinkFragment(new URL(link).hash.slice(1));
    if (!read.ok) throw new Error(read.reason);
    const { secret } = read;
    // The levers hear of a link before the replica does, as in the app.
    const listeners: ((event: TransportEvent) => void)[] = [];
    const member = await openMember({
      secret,
      seed,
      signalingUrl: `ws://127.0.0.1:${String(port)}${signalingPath}`,
      store: new MemoryStore(),
      shown: () => undefined,
      receives: event => {
        for (const notify of listeners) notify(event);
        return true;
      },
    });
    const { replica, driver, mesh } = member;
    const conditions = new PeerConditions();
    listeners.push(event => {
      if (event.type === 'link-up' && event.replicaId) conditions.linkUp(mesh, event.replicaId, event.linkId);
    });
    const levers = new NetworkLevers(
      { replica },
      {
        subscribe: notify => {
          listeners.push(notify);
          return () => undefined;
        },
        conditions,
        traffic: linkId => mesh.traffic(linkId),
        iceServers: () => mesh.iceServers(),
        routeOf: linkId => mesh.routeOf(linkId),
        servers: () => mesh.servers(),
        tape: new Tape(),
      },
      new TraceRing(),
    );
    const stored = { agreement: [], damaged: [] };
    const random = new SeededRandom(replica.replicaId);
    driver.join(host => new RaftGroup(host, { stored, tabIndex: 0, isFounder: false, traits, random }));
    const lecture = new Lecture({
      nowMs: () => performance.now(),
      states: () => readLectureStates(lectureFieldsOf(replica)),
      announce: word => driver.setPresenceField(lectureField, word),
      restrictTo: company => {
        for (const switched of levers.keepTo(company)) driver.step({ type: 'link-switched', ...switched });
      },
    });
    return new Phone(
      row,
      lecture,
      member,
      firstPageIdOf(nobleCrypto, spaceKeysOf(nobleCrypto, secret).spaceId),
    );
  }

  get state(): PhoneState {
    const { replica } = this.#member;
    const there = replica.status().peers.filter(({ state }) => state === 'connected' || state === 'through');
    const { seat } = this.#lecture;
    return {
      row: this.#row,
      others: there.length,
      hall: seat === undefined ? 'no lecture' : seat.apart === undefined ? 'sits' : 'apart',
      text: replica.text(this.#page).toString(),
    };
  }
  write(words: string): void {
    this.#member.driver.edit(this.#page, [{ from: 0, to: 0, insert: words }]);
  }
}
