/** Runs a `Protocol` on the devices of `engines/group.ts`, and records its pictures and verdicts. */
import { utf8 } from '../../base/bytes.ts';
import type { Random } from '../../base/ports.ts';
import { SeededRandom } from '../../base/random.ts';
import { nobody, type MemberId } from '../../consensus/member.ts';
import type { Action, DeviceIndex, Experiment } from '../../recording/experiment.ts';
import type { Block, Frame } from '../../recording/picture.ts';
import type { Booking, Recording, Request, Verdict } from '../../recording/recording.ts';
import { Bookings } from './bookings.ts';
import { membersOfDevice, type Group, type GroupDevice } from './engines/group.ts';
import type { Member, MemberHost, LabEngine, MessageDescription, Store } from './engines/member.ts';
import { runGroup, type Clients } from './engines/run.ts';
import type { Host, Process, Protocol, Run } from './protocol.ts';

export function playProtocol<Message>(experiment: Experiment, protocol: Protocol<Message>): Recording {
  const world = new ProtocolWorld(experiment, protocol);
  const played = runGroup(experiment, world, group => world.runsOn(group));
  return { ...played, frames: world.frames, verdicts: world.verdicts };
}

const deviceOf = (member: MemberId): DeviceIndex => (member - 1) % membersOfDevice;
const states = { ok: 'confirmed', failed: 'refused', unknown: 'held' } as const;
const noLog = {
  isReady: true,
  leader: nobody,
  voters: [],
  mark: undefined,
  term: 0,
  firstIndex: 1,
  entries: [],
  committed: 0,
};

class ProtocolWorld<Message> implements LabEngine, Clients {
  readonly frames: Frame[] = [];
  readonly verdicts: Verdict[] = [];
  readonly requests: Request[] = [];
  readonly #run: Run<Message>;
  readonly #processes = new Map<DeviceIndex, Process<Message>>();
  /** The group carries bytes. This is what each stands for. */
  readonly #sent = new WeakMap<Uint8Array, MessageDescription & { readonly message: Message }>();
  readonly #bookings = new Bookings();
  #group: Group | undefined;
  #lastPanel = '';

  constructor({ devices, rules, seed }: Experiment, protocol: Protocol<Message>) {
    const now = (): number => this.#nowMs;
    this.#run = protocol({
      names: devices,
      settings: rules.protocol?.settings ?? {},
      random: new SeededRandom(`protocol ${seed}`),
      get nowMs() {
        return now();
      },
      isUp: device => this.#group?.devices[device]?.member !== undefined,
    });
  }
  runsOn(group: Group): this {
    this.#group = group;
    return this;
  }
  get #nowMs(): number {
    return this.#group?.nowMs ?? 0;
  }

  store(id: MemberId): Store {
    const device = deviceOf(id);
    const start = this.#run.install(device);
    return (host, random) => {
      const process = start(this.#hostOf(device, host, random));
      this.#processes.set(device, process);
      return this.#memberOf(process);
    };
  }
  #hostOf(device: DeviceIndex, host: MemberHost, random: Random): Host<Message> {
    return {
      device,
      random,
      get nowMs() {
        return host.nowMs;
      },
      get wallMs() {
        return host.wallMs;
      },
      get isDiskFull() {
        return host.isDiskFull;
      },
      send: (to, message, words, { kind = 'log', delayMs, content = message } = {}) => {
        const bytes = message instanceof Uint8Array ? message.slice() : utf8(JSON.stringify(message));
        this.#sent.set(bytes, { kind, words, content, message });
        host.send(this.#group?.devices[to]?.id ?? nobody, bytes, delayMs);
      },
      after: (ms, run) => host.after(ms, run),
      write: (change, done) => host.write(change, done),
      clearAnswer: () => this.#bookings.shows(device, this.#nowMs, new Map()),
      note: (kind, words, label) => host.note({ kind, words, ...(label === undefined ? {} : { label }) }),
    };
  }
  #memberOf(process: Process<Message>): Member {
    return {
      get nextMs() {
        return process.nextMs ?? Infinity;
      },
      pass: () => process.pass?.(),
      receive: (from, bytes) => {
        const sent = this.#sent.get(bytes);
        if (sent !== undefined) process.receive(deviceOf(from), sent.message);
      },
      see: () => {
        const { role, isLeader = false, badges = [], offers = [], lines = [], timer, log } = process.show();
        return {
          ...noLog,
          role: isLeader ? 'leader' : 'none',
          ...log,
          own: { is: role, lines, log: '', badges, offers, ...(timer && { timer }) },
        };
      },
    };
  }
  describe(bytes: Uint8Array): MessageDescription {
    return this.#sent.get(bytes) ?? { kind: 'log', words: 'unknown' };
  }
  changed(): void {
    const atMs = this.#nowMs;
    const panel = JSON.stringify(this.#run.panel());
    if (panel !== this.#lastPanel) {
      if (this.frames.at(-1)?.atMs === atMs) this.frames.pop();
      this.frames.push({ atMs, blocks: JSON.parse(panel) as readonly Block[] });
      this.#lastPanel = panel;
    }
    const { holds, isBlocked, words } = this.#run.verdict();
    const last = this.verdicts.at(-1);
    if (last?.holds === holds && last.words === words) return;
    if (last?.atMs === atMs) this.verdicts.pop();
    this.verdicts.push({ atMs, holds, words, shownBy: [], ...(isBlocked && { isBlocked }) });
  }

  /** A device shows its latest request, and then the answer to it. */
  act(device: GroupDevice, action: Action): void {
    if (action.type !== 'ask' && action.type !== 'book') return;
    const { index, life } = device;
    const place = action.type === 'ask' ? action.request : `book ${action.place}`;
    const asked = {
      device: index,
      words: place,
      askedMs: this.#nowMs,
      answeredMs: undefined,
      isInDoubt: false,
    };
    const at = this.requests.push(asked) - 1;
    const show = (state: Booking['state'], words: string): void => {
      if (device.life !== life || this.requests.findLastIndex(request => request.device === index) !== at)
        return;
      const label = state === 'wished' ? place : `${place}: ${words}`;
      this.#bookings.shows(index, this.#nowMs, new Map([[String(at), { place, state, words, label }]]));
    };
    show('wished', 'waiting…');
    this.#group?.input(device, () => {
      this.#processes.get(index)?.ask(place, (outcome, words) => {
        this.requests[at] = { ...asked, answeredMs: this.#nowMs, isInDoubt: outcome === 'unknown' };
        show(states[outcome], words);
      });
    });
  }
  opened(): void {
    // A request does not outlive its process, so there is nothing to ask again.
  }
  stopped({ index }: GroupDevice): void {
    this.#bookings.shows(index, this.#nowMs, new Map());
  }
  bookings(endsMs: number): readonly Booking[] {
    return this.#bookings.finish(endsMs);
  }
}
