/**
 * The fixture's side inside of a page. Playwright sends `install` there as text, so it refers to nothing but its
 * argument.
 */
import type { ReplicaId } from '../base/ids.ts';
import type { Inspection } from '../space/inspection.ts';
import type { LinkConditions } from '../space/runtime/peer-conditions.ts';
import type { SpaceRuntime } from '../space/runtime/space-runtime.ts';
import type { Space } from '../space/space.ts';
import type { TestHook } from '../space/tab/test-hook.ts';

/** What is wrong with one peer's network. */
export interface PageFaults {
  /** Messages may overtake each other. The highest version counts. */
  readonly version: number;
  readonly isOffline: boolean;
  readonly byReplica: Readonly<Record<string, LinkConditions>>;
  /** For the mailbox, and for replicas that the fixture does not know. */
  readonly outside: LinkConditions;
}

/** How a page names the space that it opens. */
export interface SpaceRequest {
  readonly link: string | undefined;
  readonly key: string;
}

/** What a page can ask of the fixture. */
export interface Requests {
  faults(): PageFaults;
  /** Without a link, the page makes the space, and answers with `founded`. */
  space(request: SpaceRequest): Promise<{ readonly link: string | undefined; readonly signaling: string }>;
  /** Without a link, it has failed. */
  founded(request: SpaceRequest): void;
  replica(id: ReplicaId): void;
}

/** The state of one open space. */
export interface Reading {
  readonly spaceId: string;
  readonly clock: Readonly<Record<string, number>>;
  /** Equal for copies with the same changes. A reader lacks the past, and has none. */
  readonly fingerprint: string | undefined;
  /** The disk has all that was written in this page. */
  readonly isStored: boolean;
  /** A reader that waits for its documents. */
  readonly lacksStates: boolean;
  readonly links: number;
  /** Undefined if the page has no store. */
  readonly store: StoreReading | undefined;
}

export interface StoreReading {
  readonly epochId: string | undefined;
  readonly applied: number;
  /** Undefined unless this page leads. */
  readonly ledTerm: number | undefined;
  /** 0 while it knows no majority that answers. */
  readonly voters: number;
}

/** What the fixture can ask of a page. It is the page's test hook too. */
export interface InPage extends TestHook {
  setFaults(faults: PageFaults): void;
  /** Hands over the edits that bindings have gathered. */
  flush(): void;
  read(): Reading[];
  inspect(): Inspection[];
}

export function install({
  hookName,
  binding,
}: {
  readonly hookName: string;
  readonly binding: string;
}): void {
  type Ask = <Name extends keyof Requests>(
    name: Name,
    ...request: Parameters<Requests[Name]>
  ) => Promise<Awaited<ReturnType<Requests[Name]>>>;
  const ask = Reflect.get(globalThis, binding) as Ask;
  const runtimes = new Map<SpaceRuntime, () => Inspection>();
  const spaces = new WeakMap<SpaceRuntime, Space>();
  const running = () => [...runtimes].filter(([{ state }]) => state === 'running');
  // Until the fixture has answered, a page that has just loaded must assume the worst.
  const outside = { in: { cut: true }, out: { cut: true } };
  let faults: PageFaults = { version: -1, isOffline: false, byReplica: {}, outside };
  let unnamed = 0;

  const hook: InPage = {
    async openSpace(options, open) {
      const key = options.name ?? options.link ?? options.instance ?? `#${String(unnamed++)}`;
      const { link, signaling } = await ask('space', { link: options.link, key });
      let space: Space | undefined;
      try {
        space = await open({ ...options, link, signaling: [signaling] });
        spaces.set(space.runtime, space);
        return space;
      } finally {
        if (link === undefined) await ask('founded', { link: space?.link, key });
      }
    },
    addRuntime(runtime, inspect) {
      const attach = (): void => void ask('replica', runtime.replica.replicaId);
      runtimes.set(runtime, inspect);
      runtime.use({ attach, close: () => void runtimes.delete(runtime) });
      runtime.platform.network.mesh.conditions.faultsOf = peer =>
        faults.byReplica[peer ?? ''] ?? faults.outside;
      attach();
    },
    setFaults(next) {
      if (next.version <= faults.version) return;
      const wasOffline = faults.isOffline;
      faults = next;
      for (const { platform } of runtimes.keys()) platform.network.mesh.conditions.changed();
      if (next.isOffline !== wasOffline) dispatchEvent(new Event(next.isOffline ? 'offline' : 'online'));
    },
    flush() {
      for (const runtime of runtimes.keys()) spaces.get(runtime)?.flushers.notify();
    },
    read: () =>
      running().map(([{ replica, spaceId }]) => {
        const { keeping, peers } = replica.status();
        const view = replica.group?.view();
        return {
          spaceId,
          clock: Object.fromEntries(replica.clock),
          fingerprint: replica.isReader ? undefined : replica.fingerprint().join(),
          isStored: keeping.type === 'kept' && !replica.isBatching,
          lacksStates: replica.lacksStates,
          links: peers.filter(({ state }) => state === 'connected').length,
          store:
            view === undefined || replica.isReader
              ? undefined
              : {
                  epochId: replica.group?.epochId,
                  applied: view.applied,
                  ledTerm: view.role === 'leader' ? view.term : undefined,
                  voters: view.decides && !view.isChanging ? view.voters.length : 0,
                },
        };
      }),
    inspect: () => running().map(([, inspect]) => inspect()),
  };
  Reflect.set(globalThis, Symbol.for(hookName), hook);

  // Playwright's own offline mode would also keep the page from reloading.
  Object.defineProperty(navigator, 'onLine', {
    configurable: true,
    get: () => !faults.isOffline && Reflect.get(Navigator.prototype, 'onLine', navigator),
  });

  /** It asks each time, since a page that was frozen has not been told. */
  const passMailbox = async (direction: 'in' | 'out'): Promise<void> => {
    hook.setFaults(await ask('faults'));
    const { cut = false, delayMs = 0 } = faults.outside[direction];
    if (cut) throw new TypeError('Failed to fetch');
    if (delayMs > 0) await new Promise(resolve => setTimeout(resolve, delayMs));
  };
  const plainFetch = fetch;
  globalThis.fetch = (input, init) => {
    if (!(input instanceof URL) || !/\/mailbox\?protocol=\d+$/.test(input.href))
      return plainFetch(input, init);
    return passMailbox('out').then(async () => {
      const response = await plainFetch(input, init);
      await passMailbox('in');
      return response;
    });
  };

  void ask('faults').then(next => hook.setFaults(next));
}
