/** The names and colours of the people in an open space, including this tab's own. */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { cleanName, type Profile } from '../../replica/peers/profile.ts';
import { isOtherDevice, type SyncStatus } from '../../replica/status.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useNames, type NamesService } from '../../space/services/names.ts';
import type { SeenDevice, SeenStore } from '../../storage/indexeddb/seen-store.ts';
import { clearerColour } from '../people/first-profile.ts';
import { MetBook } from '../people/met-book.ts';
import { latestName } from '../session/devices.ts';
import { isLecturing } from '../session/lecture-presence.ts';
import type { Person } from '../session/space-session.ts';

/** Changes that arrive this soon after opening are catch-up, and are not highlighted with their author. */
const catchingUpMs = 3000;
/** For this long after opening, a random first colour gives way if somebody has it already. */
const recolourWithinMs = 10_000;

export interface PeopleContext {
  /** The devices that were seen on earlier visits. */
  readonly meetings: {
    readonly store: Pick<SeenStore, 'store' | 'close'>;
    readonly known: readonly SeenDevice[];
  };
  /** The profile was made just now, and nobody knows it yet. */
  readonly isNewProfile: boolean;
  readonly storeProfile: (profile: Profile) => void;
}

/** Somebody who has given no name: always in the same colour. */
function strangerOf(replicaId: ReplicaId): Profile {
  return { name: 'Someone', colour: 1 + (parseInt(replicaId.slice(0, 4), 16) % 12) };
}

export class LocalPeople {
  readonly book: MetBook;
  readonly names: NamesService;
  readonly #runtime: SpaceRuntime;
  readonly #storeProfile: PeopleContext['storeProfile'];
  readonly #lastProfiles = new Map<ReplicaId, Profile>();
  readonly #openedMs = performance.now();
  #isColourRandom: boolean;

  constructor(runtime: SpaceRuntime, { meetings, isNewProfile, storeProfile }: PeopleContext) {
    this.#runtime = runtime;
    this.#storeProfile = storeProfile;
    this.#isColourRandom = isNewProfile;
    this.book = runtime.use(new MetBook(meetings.store, meetings.known, peer => this.#profileOf(peer)));
    this.names = useNames(runtime);
    this.names.setName(runtime.profile.name);
    runtime.documents.authorOf = replicaId =>
      performance.now() - this.#openedMs < catchingUpMs ? undefined : this.#profileOf(replicaId);
  }

  /** This tab first. */
  list(): Person[] {
    const { replica, profile: own } = this.#runtime;
    const peers = replica.status().peers.map(({ replicaId, deviceId }) => {
      const profile = this.#profileOf(replicaId) ?? this.#storedProfileOf(replicaId, deviceId);
      const presence = replica.presenceOf(replicaId);
      const [away, isProtected] = [presence?.away === true, presence?.protected === true];
      const lectures = isLecturing(replica, replicaId);
      return { replicaId, profile, self: false, away, isProtected, lectures };
    });
    return [{ replicaId: replica.replicaId, profile: own, self: true }, ...peers];
  }

  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean } {
    const { replica, profile } = this.#runtime;
    const device = replica.deviceOf(replicaId) ?? replica.deviceId;
    if (device === replica.deviceId) return { profile, self: true };
    return { profile: this.#profileOf(replicaId) ?? this.#storedProfileOf(replicaId, device), self: false };
  }

  /** For a peer whose presence this tab has never had. */
  #storedProfileOf(replicaId: ReplicaId, deviceId: DeviceId | undefined): Profile {
    const stranger = strangerOf(replicaId);
    if (deviceId === undefined) return stranger;
    const name = latestName({ met: () => this.book.met, named: () => this.names }, deviceId);
    const { colour } = this.book.met.get(deviceId)?.profile ?? stranger;
    return { name: name ?? stranger.name, colour };
  }

  /** What a peer last announced about itself, also after it has left. */
  #profileOf(replicaId: ReplicaId): Profile | undefined {
    const presence = this.#runtime.replica.presenceOf(replicaId);
    if (presence !== undefined)
      this.#lastProfiles.set(replicaId, { name: presence.name, colour: presence.colour });
    return this.#lastProfiles.get(replicaId);
  }

  setProfile({ name, colour }: Profile): void {
    const profile = { name: cleanName(name), colour };
    this.#isColourRandom &&= colour === this.#runtime.profile.colour;
    this.#storeProfile(profile);
    this.#runtime.setProfile(profile);
    this.names.setName(profile.name);
  }

  /** Remembers who is here. Colour shows whose a caret is, so a newcomer avoids those that others have. */
  onStatus(status: SyncStatus): void {
    this.book.note(status, Date.now());
    if (!this.#isColourRandom || performance.now() - this.#openedMs > recolourWithinMs) return;
    const { profile } = this.#runtime;
    const taken = status.peers
      .filter(isOtherDevice)
      .map(({ replicaId }) => this.#profileOf(replicaId)?.colour ?? 0);
    const colour = clearerColour(profile.colour, new Set(taken));
    if (colour === undefined) return;
    this.setProfile({ ...profile, colour });
    this.#isColourRandom = true;
  }
}
