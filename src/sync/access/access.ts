/**
 * Who may write, as a pure function of a set of signed records. It does not ask in which order they came, who
 * had received what, or what was written in documents. So all who have the same records agree, and no
 * consensus has to decide. Rules: SPEC.md.
 *
 * An **access list** names the writers, and the lists that it replaces. A list that replaces none is a
 * **first** list, and its signer is the **founder**. A writer can also sign a **link** (an invitation), and a
 * new device signs an **entry** to join by it.
 */
import type { BatchId } from '../../base/ids.ts';
import {
  accessKeyBytes,
  type Entry,
  type Link,
  type AccessList,
  type AccessRecord,
  type PublicKey,
} from './records.ts';

/**
 * Identifies a chain of access lists: the beginning of its first list's id, in hex. Every secret under that
 * chain contains it.
 */
export type Root = string;

export function rootOf({ batch }: AccessList): Root {
  return batch.id.slice(0, 2 * accessKeyBytes);
}

/** The access lists of one founder, each after those before it. */
export type AccessChain = readonly AccessList[];

/** The access lists that count: the first access list of this root, and what admins have made after it. */
export function chainOf(records: Iterable<AccessRecord>, root: Root): AccessChain {
  const accessLists = [...records].filter(record => record.type === 'lock').sort(byId);
  const first = accessLists.find(accessList => accessList.before.length === 0 && rootOf(accessList) === root);
  if (first === undefined) return [];
  const chain = new Map([[first.batch.id, first]]);
  for (let size = 0; size < chain.size;) {
    size = chain.size;
    for (const accessList of accessLists) {
      const follows = accessList.before.length > 0 && accessList.before.every(id => chain.has(id));
      if (follows && isByAdmin(accessList, [...chain.values()])) chain.set(accessList.batch.id, accessList);
    }
  }
  return [...chain.values()];
}

type Authorized = Pick<AccessList, 'signer' | 'grants' | 'before'>;

/**
 * The key on whose authority it is signed: the first issuer of its grants (delegations of admin rights), or
 * else its signer.
 */
export const authorityOf = ({ signer, grants }: Authorized): PublicKey => grants?.[0]?.issuer ?? signer;

export const adminsIn = ({ devices }: AccessList): PublicKey[] =>
  devices.flatMap(({ deviceKey, role: logIndex }) => (logIndex === 'writer' ? [] : deviceKey));

/** For an access list after the first (LOCK25). */
export function isByAdmin(accessList: Authorized, chain: AccessChain): boolean {
  const authority = authorityOf(accessList);
  if (authority === chain[0]?.signer) return true;
  return accessList.before.every(id =>
    chain.some(one => one.batch.id === id && adminsIn(one).includes(authority)),
  );
}

/**
 * The access lists **in force**: those that no other replaces, by id. There is one, unless two were signed
 * concurrently.
 */
export function inForce(chain: AccessChain): readonly AccessList[] {
  const before = new Set(chain.flatMap(accessList => accessList.before));
  return chain.filter(({ batch }) => !before.has(batch.id)).sort(byId);
}

/** These access lists and all before them. */
export function upTo(chain: AccessChain, ids: readonly BatchId[]): AccessChain {
  const reached = new Set(ids);
  for (const accessList of chain.toReversed())
    if (reached.has(accessList.batch.id)) for (const id of accessList.before) reached.add(id);
  return chain.filter(({ batch }) => reached.has(batch.id));
}

export interface Access {
  /** The access lists that it is judged by, by id. */
  readonly accessLists: readonly AccessList[];
  readonly writers: ReadonlySet<PublicKey>;
  /** The links that count, by their public halves. An access list stands for the link that it keeps. */
  readonly links: ReadonlyMap<PublicKey, Link | AccessList>;
  readonly entries: readonly Entry[];
}

/**
 * The signer of all access lists may write, and so may those on the list of every access list, and those who
 * entered by a link made under exactly these access lists. Links and entries are judged from the lists
 * outwards, so nobody comes in by a link of their own. `accessLists`: sorted by id.
 */
export function accessOf(records: Iterable<AccessRecord>, accessLists: readonly AccessList[]): Access {
  const [first, ...others] = accessLists;
  const writers = new Set<PublicKey>(
    first && others.every(accessList => accessList.signer === first.signer) ? [first.signer] : [],
  );
  for (const { deviceKey } of first?.devices ?? [])
    if (others.every(accessList => isListed(accessList, deviceKey))) writers.add(deviceKey);
  const links = new Map<PublicKey, Link | AccessList>();
  if (first?.keptLink !== undefined && others.length === 0) links.set(first.keptLink.link, first);
  const sorted = [...records].sort(byId);
  const entries = new Set<Entry>();
  for (let size = -1; size < links.size + entries.size;) {
    size = links.size + entries.size;
    for (const record of sorted) {
      const isGood =
        record.type === 'link' && isUnder(record.under, accessLists) && writers.has(record.signer);
      if (isGood && !links.has(record.link)) links.set(record.link, record);
      if (record.type !== 'entry' || !links.has(record.link)) continue;
      entries.add(record);
      writers.add(record.signer);
    }
  }
  return { accessLists, writers, links, entries: [...entries] };
}

export function isListed({ devices }: AccessList, device: PublicKey): boolean {
  return devices.some(({ deviceKey }) => deviceKey === device);
}

export function idsOf(accessLists: readonly AccessList[]): BatchId[] {
  return accessLists.map(({ batch }) => batch.id);
}

/** Whether `ids` are exactly these access lists. */
export function isUnder(ids: readonly BatchId[], accessLists: readonly AccessList[]): boolean {
  return ids.length === accessLists.length && accessLists.every(({ batch }, at) => batch.id === ids[at]);
}

function byId(one: AccessRecord, other: AccessRecord): number {
  return one.batch.id < other.batch.id ? -1 : 1;
}

export const generationUnder = (accessLists: readonly AccessList[]): number =>
  Math.max(0, ...accessLists.map(({ generation = 0 }) => generation));
