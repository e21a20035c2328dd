/**
 * Makes a frame and its Workers a device of their own. Everything that an origin's pages share is renamed,
 * replaced or removed before the app's first line runs. The ordinary app never loads this module.
 */

/** What the names of one device begin with. */
export interface Prefixes {
  /** Of its databases and caches. They outlive a crash. */
  readonly disk: string;
  /** Of its locks and channels. A crash leaves them behind. */
  readonly process: string;
}

/** Every prefix begins with this. No name of the app does. */
export const playgroundPrefix = 'playground/';

export interface Seal extends Prefixes {
  /** Web Storage lives in the playground's page, and goes with it. */
  readonly localStorage: Map<string, string>;
  readonly sessionStorage: Map<string, string>;
}

type Method = (this: unknown, ...args: never[]) => unknown;
/** Replaces a method by one that is given the original first. */
function wrap<Target, Key extends keyof Target>(
  target: Target,
  key: Key,
  replacement: (original: Target[Key], ...args: Parameters<Extract<Target[Key], Method>>) => unknown,
): void {
  const original = target[key] as Method;
  target[key] = function (this: unknown, ...args: Parameters<Extract<Target[Key], Method>>) {
    return replacement(original.bind(this) as Target[Key], ...args);
  } as Target[Key];
}

function replaceGlobal(name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
}

function within<Named extends { name?: string | undefined }>(
  prefix: string,
  all: readonly Named[] = [],
): Named[] {
  return all.flatMap(one =>
    one.name?.startsWith(prefix) ? { ...one, name: one.name.slice(prefix.length) } : [],
  );
}

/** The part that frames and Workers share. */
export function sealScope({ disk, process }: Prefixes): void {
  if (![disk, process].every(prefix => prefix.startsWith(playgroundPrefix)))
    throw new Error('This is not a device of a playground.');
  wrap(IDBFactory.prototype, 'open', (open, name, version) => open(disk + name, version));
  wrap(IDBFactory.prototype, 'deleteDatabase', (remove, name) => remove(disk + name));
  wrap(IDBFactory.prototype, 'databases', async list => within(disk, await list()));
  wrap(LockManager.prototype, 'request', (request, name, ...rest) => request(process + name, ...rest));
  wrap(LockManager.prototype, 'query', async query => {
    const { held, pending } = await query();
    return { held: within(process, held), pending: within(process, pending) };
  });
  replaceGlobal(
    'BroadcastChannel',
    class extends BroadcastChannel {
      constructor(name: string) {
        super(process + name);
      }
    },
  );
  const { caches } = globalThis;
  replaceGlobal('caches', {
    open: (name: string) => caches.open(disk + name),
    delete: (name: string) => caches.delete(disk + name),
  });
  // The app treats these as a browser that lacks them, and as a server that offers no mailbox.
  for (const name of ['serviceWorker', 'storage'])
    Reflect.deleteProperty(Object.getPrototypeOf(navigator) as object, name);
  for (const name of ['Notification', 'PushManager', 'SharedWorker'])
    Reflect.deleteProperty(globalThis, name);
  wrap(globalThis, 'fetch', (send, input, init) => {
    const { pathname } = new URL(input instanceof Request ? input.url : input, location.href);
    return pathname.endsWith('/mailbox')
      ? Promise.resolve(new Response(null, { status: 404 }))
      : send(input, init);
  });
}

/** `isFrozen`: writes are lost. */
function storageOf(items: Map<string, string>, isFrozen: () => boolean): Storage {
  const storage: Storage = {
    get length() {
      return items.size;
    },
    key: index => [...items.keys()][index] ?? null,
    getItem: key => items.get(key) ?? null,
    setItem(key, value: unknown) {
      if (!isFrozen()) items.set(key, String(value));
    },
    removeItem(key) {
      if (!isFrozen()) items.delete(key);
    },
    clear() {
      if (!isFrozen()) items.clear();
    },
  };
  // `Object.keys(localStorage)` lists the items.
  return new Proxy(storage, {
    get: (target, key: string): unknown => (key in target ? target[key] : items.get(key)),
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: (_target, key: string) =>
      items.has(key) ? { value: items.get(key), enumerable: true, configurable: true } : undefined,
  });
}

/** A frame keeps its own address, whatever path the app writes, and adds nothing to the window's history. */
function keepAddress(): void {
  const replaceState = history.replaceState.bind(history);
  history.replaceState = (state: unknown, unused, url) =>
    replaceState(state, unused, location.pathname + new URL(url ?? location.href, location.href).hash);
  history.pushState = (...args) => history.replaceState(...args);
}

/**
 * Returns the power switch. After it, the frame stores nothing and starts nothing, and has no Workers.
 * `sealedWorkerUrl`: the script that runs the seal and then that Worker.
 */
export function sealFrame(seal: Seal, sealedWorkerUrl: (url: string) => string): () => void {
  let isPowered = true;
  const workers = new Set<Worker>();
  const name = JSON.stringify({ disk: seal.disk, process: seal.process } satisfies Prefixes);
  const requirePower = (): void => {
    if (!isPowered) throw new DOMException('This device has crashed.', 'AbortError');
  };
  sealScope(seal);
  for (const area of ['localStorage', 'sessionStorage'] as const)
    replaceGlobal(
      area,
      storageOf(seal[area], () => !isPowered),
    );
  // These come from the person's own tabs.
  addEventListener('storage', event => event.stopImmediatePropagation(), { capture: true });
  replaceGlobal(
    'Worker',
    class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        requirePower();
        super(sealedWorkerUrl(String(url)), { ...options, name });
        workers.add(this);
      }
    },
  );
  wrap(IDBDatabase.prototype, 'transaction', (begin, ...args) => {
    requirePower();
    return begin(...args);
  });
  keepAddress();
  // A device that starts or follows a story must not take the keyboard from whoever is typing elsewhere.
  wrap(HTMLElement.prototype, 'focus', (focus, options) => document.hasFocus() && focus(options));
  addEventListener('pointerdown', () => window.focus(), { capture: true });
  return () => {
    isPowered = false;
    for (const worker of workers) worker.terminate();
    // What fails from here on fails in a dead process.
    for (const type of ['error', 'unhandledrejection'])
      addEventListener(type, event => event.preventDefault());
    for (const level of ['error', 'warn'] as const) console[level] = () => undefined;
  };
}
