/** Scripted clusters for tests: 10 ms each way, 1 ms a disk write, and only the faults that a test adds. */
import { utf8 } from '../../base/bytes.ts';
import type { MemberId } from '../../consensus/member.ts';
import { calmPlan } from '../../sim/generic/plan.ts';
import type { AskOf, OutcomeOf, Process, Protocol } from '../../sim/generic/protocol.ts';
import { World } from '../../sim/generic/world.ts';

export const bytes = utf8;
export const text = (value: Uint8Array | undefined): string | undefined =>
  value && new TextDecoder().decode(value);

export class Cluster<P extends Process, D> {
  readonly world: World<P, D>;
  readonly sent: { readonly from: MemberId; readonly to: MemberId; readonly bytes: Uint8Array }[] = [];

  constructor(devices: number, protocol: Protocol<P, D>) {
    this.world = new World(calmPlan(devices), protocol, {
      watch: event => {
        if (event.type === 'sent') this.sent.push(event);
      },
    });
    this.wait(100);
  }
  device(member: MemberId) {
    const device = this.world.devices[member - 1];
    if (device === undefined) throw new Error(`no member ${member}`);
    return device;
  }
  process(member: MemberId): P {
    const { process } = this.device(member);
    if (process === undefined) throw new Error(`member ${member} is down`);
    return process;
  }
  disk(member: MemberId): D {
    return this.device(member).disk;
  }
  wait(ms: number): void {
    this.world.run(this.world.nowMs + ms);
  }
  crash(...members: readonly MemberId[]): void {
    for (const member of members) this.world.crash(this.device(member));
  }
  restart(...members: readonly MemberId[]): void {
    for (const member of members) this.world.start(this.device(member));
  }
  /** Cuts them off from all others; with `forMs` 0, ends that. */
  partition(side: readonly MemberId[], forMs = Infinity): void {
    this.world.inflict({ atMs: 0, type: 'cut', side: side.map(member => member - 1), forMs, way: 'both' });
  }
  /** The list gets the outcome when there is one. */
  begin(member: MemberId, ask: AskOf<P>): OutcomeOf<P>[] {
    const outcomes: OutcomeOf<P>[] = [];
    this.world.ask(this.device(member), ask, outcome => outcomes.push(outcome));
    return outcomes;
  }
  /** Runs until the request is answered. */
  ask(member: MemberId, ask: AskOf<P>): OutcomeOf<P> {
    const outcomes = this.begin(member, ask);
    for (let ms = 0; ms < 20_000 && outcomes.length === 0; ms++) this.wait(1);
    if (outcomes[0] === undefined) throw new Error('no answer');
    return outcomes[0];
  }
}

/** Each message cut short at every length, and with each byte changed in three ways. */
export function* damaged(messages: readonly Uint8Array[]): Iterable<Uint8Array> {
  for (const message of messages)
    for (const [at, byte] of message.entries()) {
      yield message.slice(0, at);
      for (const other of [0, byte + 1, 255]) yield message.with(at, other);
    }
}
