/**
 * Makes the leader apply the voter policy, which picks the voters by who is online most
 * (consensus/voters/policy.ts), as in a space's Raft group.
 */
import {
  VoterPolicy,
  type Candidate,
  type PolicyBounds,
  type VoterRule,
} from '../../consensus/voters/policy.ts';
import { raftGroupTuningDefault } from '../../replica/raft-group/config.ts';
import type { RaftDevice, RaftWorld } from './raft-world.ts';
import { FormerVoters } from '../../consensus/voters/former-voters.ts';

/** What others know of a device by now. */
export type Observation = Omit<Candidate, 'member' | 'device' | 'lag'>;

export class Governor {
  rule: VoterRule;
  readonly #world: RaftWorld;
  readonly #seen: (device: RaftDevice) => Observation;
  readonly #bounds: PolicyBounds;
  readonly #policies = new Map<
    RaftDevice,
    { readonly term: number; readonly policy: VoterPolicy; readonly formerVoters: FormerVoters }
  >();

  constructor(
    world: RaftWorld,
    seen: (device: RaftDevice) => Observation,
    bounds = raftGroupTuningDefault.bounds,
  ) {
    this.#world = world;
    this.#seen = seen;
    this.#bounds = bounds;
  }
  govern(leader: RaftDevice): void {
    const { driver } = leader;
    if (driver === undefined) return;
    const { configuration, lastIndex, progress, applied, term } = driver.status();
    let led = this.#policies.get(leader);
    if (led?.term !== term)
      led = {
        term,
        policy: new VoterPolicy(leader.member, this.#bounds),
        formerVoters: new FormerVoters(driver.stored()),
      };
    this.#policies.set(leader, led);
    const { policy, formerVoters } = led;
    formerVoters.observe(configuration);
    const candidates = this.#world.devices.map((device): Candidate => {
      const known = progress.get(device.member);
      const lag = known === undefined ? Infinity : lastIndex - known.matchIndex;
      const seen = this.#seen(device);
      const isUp = device === leader || seen.isUp;
      return {
        ...seen,
        isUp,
        member: device.member,
        device: String(device.index),
        lag,
        isReplicating: known?.state === 'replicate',
        hasVoted: formerVoters.has(device.member),
      };
    });
    const isPending = driver
      .logEntries(applied + 1, lastIndex + 1)
      .some(({ type }) => type === 'configuration');
    const change = policy.decide(this.#world.nowMs, configuration, candidates, isPending, this.rule);
    if (change === undefined) return;
    this.#world.say(
      leader,
      () => `proposes ${change.changes.map(({ type, id }) => `${type} ${id}`).join(', ')}`,
    );
    this.#world.did(leader, driver.proposeChange(change).effects);
  }
}
