/**
 * Names a person for every screen (WHO1 and WHO2 of src/workspace/changes/SPEC.md). Anyone can choose any name, and
 * store any name in a document. So screens start from the device that signed, and this adds what tells people apart.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { englishName, isNumberedName } from '../../base/stored-names.ts';
import { nameOf } from '../../ui/names.ts';
import type { StoredPerson } from '../../workspace/model/people.ts';
import { latestName } from './devices.ts';
import { skeletonOf } from './name-skeleton.ts';
import { namingStrings } from './naming-strings.ts';
import type { PeopleSession, SpaceSession } from './space-session.ts';

/** In an unrestricted space, its founder. Empty in a space whose secret names no founder. */
export function adminsOf(session: PeopleSession): readonly DeviceId[] {
  const { admins, founder } = session.lockState() ?? session.access.state;
  return admins ?? (founder === undefined ? [] : [founder]);
}

/** An admin or, where there is none, any writer. */
export function mayManage(session: PeopleSession): boolean {
  const admins = adminsOf(session);
  return !session.isReader && (admins.length === 0 || admins.includes(session.deviceId));
}

/**
 * Erasing leaves only a log's first batch, its certificate. Its operations are then signed by whoever rewrote
 * them into a new log.
 */
export const isErasedLog = (replica: SpaceSession['replica'], name: ReplicaId): boolean =>
  (replica.gate?.generation ?? 0) > 0 && name !== replica.replicaId && (replica.clock.get(name) ?? 0) <= 1;

/**
 * `short`: only what a clash of names calls for. `full`: also the mark of an admin and, for admins, earlier names.
 * `takeover`: earlier names for everyone.
 */
type Detail = 'short' | 'full' | 'takeover';

/** In a label. `notes` has up to `earlierNamesMax`. */
const earlierNamesInline = 2;
const earlierNamesMax = 20;
/** Every translation of an admin's mark must have this skeleton, or a name could imitate it. */
const adminSkeleton = skeletonOf('admin');

/** It holds for one moment. Make a new one for each rendering. */
export class Naming {
  readonly #session: PeopleSession;
  /** The devices that are in the space, with the names that those online have announced. */
  readonly #present = new Map<DeviceId, string | undefined>();
  #skeletons: (readonly [DeviceId, string])[] | undefined;

  constructor(session: PeopleSession, { peers, devices } = session.status(), people = session.people()) {
    this.#session = session;
    const names = new Map(people.map(({ replicaId, profile }) => [replicaId, profile.name]));
    for (const { deviceId } of devices) this.#present.set(deviceId, undefined);
    for (const { deviceId, replicaId } of peers.toReversed())
      if (deviceId !== undefined) this.#present.set(deviceId, names.get(replicaId));
    this.#present.set(session.deviceId, session.profile().name);
  }

  /** As its owner wrote it; undefined if unknown. */
  chosenName(deviceId: DeviceId): string | undefined {
    return this.#present.get(deviceId) ?? latestName(this.#session, deviceId);
  }

  /**
   * `Bo`, `Ms Lind (admin)`, `Ms Lind (3FA2, earlier Kim)`. `name` is a stored name, never a translated one,
   * and is returned unchanged if there is nothing to add.
   */
  label(deviceId: DeviceId, name?: string, detail: Detail = 'short'): string {
    const stored = name ?? englishName(this.chosenName(deviceId) ?? '');
    const facts = this.#facts(deviceId, stored, detail, namingStrings.inline, earlierNamesInline);
    return facts.length === 0 ? (name ?? nameOf(stored)) : `${nameOf(stored)} (${facts.join(', ')})`;
  }

  /** The same in full, for a list that shows the chosen name above them. */
  notes(deviceId: DeviceId, hasTag = true): string[] {
    const wording = { ...namingStrings.notes, ...(!hasTag && { tag: () => '' }) };
    return this.#facts(deviceId, this.chosenName(deviceId) ?? '', 'full', wording, earlierNamesMax);
  }

  /** The label of whoever signed an operation. */
  authorOf({ replicaId }: OpId, detail?: Detail): string {
    const { replica } = this.#session;
    const deviceId = replica.deviceOf(replicaId);
    const label = deviceId === undefined ? nameOf('') : this.label(deviceId, undefined, detail);
    return isErasedLog(replica, replicaId) ? namingStrings.unverified(label) : label;
  }

  /** An import, or a card's move to another board, copies other people's comments under its own signature. */
  commenter(write: OpId, stored: StoredPerson): string {
    const signer = this.#session.replica.deviceOf(write.replicaId);
    if (signer === undefined) return nameOf(stored.name);
    const isOwn = this.#session.devicesOfPerson(signer).some(device => device === stored.deviceId);
    return isOwn ? this.authorOf(write) : namingStrings.copied(nameOf(stored.name), this.authorOf(write));
  }

  #facts(deviceId: DeviceId, name: string, detail: Detail, wording: Wording, earlierMax: number): string[] {
    const session = this.#session;
    const own = session.devicesOfPerson(deviceId);
    const admins = adminsOf(session);
    const isAdmin = admins.includes(deviceId);
    const namesakes = this.#namesakes(name).filter(other => !own.includes(other));
    const claimsAdmin = !isAdmin && skeletonOf(name.replace(/[([]/g, '')).endsWith(adminSkeleton);
    const isAmbiguous = isAdmin ? namesakes.some(other => admins.includes(other)) : namesakes.length > 0;
    const showsEarlier = isAmbiguous || detail === 'takeover' || (detail === 'full' && mayManage(session));
    const earlier =
      showsEarlier && deviceId !== session.deviceId ? this.#earlierNames(own, name).slice(0, earlierMax) : [];
    return [
      isAdmin && detail !== 'takeover' && (detail === 'full' || namesakes.length > 0) ? wording.admin : '',
      claimsAdmin ? wording.notAdmin : '',
      isAmbiguous ? wording.tag((own[0] ?? deviceId).slice(0, 4).toUpperCase()) : '',
      earlier.length > 0 ? wording.earlier(earlier.join(', ')) : '',
    ].filter(Boolean);
  }

  #namesakes(name: string): DeviceId[] {
    if (englishName(name) === englishName('')) return [];
    this.#skeletons ??= [...this.#present.keys()].map(id => [id, skeletonOf(this.chosenName(id) ?? '')]);
    const skeleton = skeletonOf(name);
    return this.#skeletons.flatMap(([id, other]) => (other === skeleton ? id : []));
  }

  /** The oldest first. */
  #earlierNames(devices: readonly DeviceId[], present: string): string[] {
    const signed = [...new Set(devices.flatMap(id => [...(this.#session.named().allNames.get(id) ?? [])]))];
    return signed.filter(name => name !== present && !isNumberedName(name));
  }
}

type Wording = Readonly<
  Record<'admin' | 'notAdmin', string> & Record<'tag' | 'earlier', (text: string) => string>
>;
