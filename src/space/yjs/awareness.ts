/** Binds a y-protocols `Awareness` to the transient states of a space. */
import { applyAwarenessUpdate, Awareness, removeAwarenessStates } from 'y-protocols/awareness';
import { Doc } from 'yjs';
import { Writer } from '../../base/codec.ts';
import type { Value } from '../../crdt/value.ts';
import type { Space } from '../space.ts';

interface Entry {
  readonly client: number;
  readonly clock: number;
  readonly json: string;
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

/** Bindings read fields of every state, so anything but an object is refused. */
function isJsonObject(json: string): boolean {
  try {
    const state: unknown = JSON.parse(json);
    return typeof state === 'object' && state !== null && !Array.isArray(state);
  } catch {
    return false;
  }
}

/** Returns a function that makes `awareness` show exactly the given remote entries. */
function mirrorInto(awareness: Awareness, origin: unknown): (entries: readonly Entry[]) => void {
  let shown = new Map<number, Entry>();
  const remove = (clients: number[]): void => {
    removeAwarenessStates(awareness, clients, origin);
    // A peer that comes back has no higher clock, and would be ignored.
    for (const client of clients) awareness.meta.delete(client);
  };
  return entries => {
    const before = shown;
    shown = new Map();
    for (const entry of entries) {
      const { client, clock, json } = entry;
      if (client === awareness.clientID || shown.has(client) || !isJsonObject(json)) continue;
      shown.set(client, entry);
      // Links keep their order, so this is a new `Awareness` of the same `Y.Doc`.
      const last = before.get(client);
      if (last !== undefined && (clock < last.clock || (clock === last.clock && json !== last.json)))
        remove([client]);
      const update = new Writer().varUint(1).varUint(client).varUint(clock).varString(json);
      applyAwarenessUpdate(awareness, update.finish(), origin);
      // The link says when a peer has gone, so the 30-second timeout must not.
      const meta = awareness.meta.get(client);
      if (meta !== undefined) meta.lastUpdated = Infinity;
    }
    remove([...before.keys()].filter(client => !shown.has(client)));
  };
}

function entryOf(value: Value): Entry[] {
  const [client, clock, json] = Array.isArray(value) ? (value as readonly unknown[]) : [];
  return isCount(client) && isCount(clock) && typeof json === 'string' ? [{ client, clock, json }] : [];
}

/**
 * Exchanges `awareness` with the peers that use the same topic. Returns a function that ends this.
 * @internal
 */
export function shareAwareness(
  space: Space,
  topic: string,
  awareness: Awareness,
  origin: unknown,
): () => void {
  const { transient } = space;
  const mirror = mirrorInto(awareness, origin);
  const show = (): void => mirror([...transient.statesOf(topic).values()].flatMap(entryOf));
  let sent: string | undefined;
  const publish = (): void => {
    const { clientID } = awareness;
    const [state, clock = 0] = [awareness.getLocalState(), awareness.meta.get(clientID)?.clock];
    const json = JSON.stringify(state);
    // An `Awareness` renews itself every 15 seconds, which peers do not need.
    if (json === sent) return;
    sent = json;
    // Every provider begins with an empty state, and thousands of those would fill the packet.
    transient.setState(topic, state === null ? undefined : [clientID, clock, json], {
      isOptional: json === '{}',
    });
  };
  // Receivers ignore clock 0, which a new `Awareness` has.
  awareness.setLocalState(awareness.getLocalState());
  publish();
  awareness.on('update', publish);
  const unwatch = transient.watch(show);
  show();
  return () => {
    unwatch();
    awareness.off('update', publish);
    transient.setState(topic, undefined);
    mirror([]);
  };
}

/**
 * The space's presence as an `Awareness`. Its local state is `presence.state`, and the other states
 * are those of `presence.others()` that are objects. Destroy it when you are done.
 */
export function awarenessOf(space: Space): Awareness {
  const { presence } = space;
  const awareness = new Awareness(new Doc());
  const mirror = mirrorInto(awareness, presence);
  const ownJson = (): string => {
    const json = JSON.stringify(presence.state ?? {});
    return isJsonObject(json) ? json : '{}';
  };
  let [clock, own] = [0, '{}'];
  const show = (): void => {
    if (ownJson() !== own) awareness.setLocalState(JSON.parse((own = ownJson())) as Record<string, unknown>);
    clock++;
    mirror(
      presence.others().map(({ id, state }) => ({
        client: Number.parseInt(id.slice(0, 12), 16),
        clock,
        json: JSON.stringify(state ?? null),
      })),
    );
  };
  const publish = (): void => {
    const state = awareness.getLocalState();
    const json = JSON.stringify(state ?? {});
    if (json === own) return;
    own = json;
    presence.setState(state === null ? undefined : (JSON.parse(json) as Value));
  };
  show();
  awareness.on('update', publish);
  const unsubscribe = presence.subscribe(show);
  awareness.on('destroy', () => {
    unsubscribe();
    awareness.off('update', publish);
  });
  return awareness;
}
