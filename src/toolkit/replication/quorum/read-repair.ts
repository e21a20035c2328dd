/** Read repair (Dynamo, section 5), for any partial order of versions. */

/** Whether `a` is `b` or a successor of it. */
export type Descends<V> = (a: V, b: V) => boolean;

/** The versions that no other one supersedes, each once. */
export function newest<V>(versions: readonly V[], descends: Descends<V>): V[] {
  let kept: V[] = [];
  for (const version of versions)
    if (!kept.some(other => descends(other, version)))
      kept = [...kept.filter(other => !descends(version, other)), version];
  return kept;
}

/** For each replica that lacks any of the newest versions, those that it lacks. */
export function readRepairs<Replica, V>(
  replies: ReadonlyMap<Replica, readonly V[]>,
  descends: Descends<V>,
): Map<Replica, V[]> {
  const latest = newest([...replies.values()].flat(), descends);
  const repairs = new Map<Replica, V[]>();
  for (const [replica, versions] of replies) {
    const lacking = latest.filter(version => !versions.some(own => descends(own, version)));
    if (lacking.length > 0) repairs.set(replica, lacking);
  }
  return repairs;
}
