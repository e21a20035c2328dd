/**
 * The globals and built-in modules of one node. Streams, readline and the like are Node's own; only
 * time, randomness and I/O are replaced. This makes runs repeatable. It is no sandbox.
 */
import { Console } from 'node:console';
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { Readable, Writable } from 'node:stream';
import vm from 'node:vm';
import { MessageChannel, moveMessagePortToContext, receiveMessageOnPort } from 'node:worker_threads';
import { createCrypto } from './crypto.ts';
import { restricted, type Host } from './host.ts';
import { createClocks, createTimers } from './time.ts';

const requireReal = createRequire(import.meta.url) as (name: string) => object;
const pureModule =
  /^(?:assert|async_hooks|buffer|diagnostics_channel|events|path|querystring|readline|stream|string_decoder|url|util)\b/;
/** The context has the last two already, but a Buffer is no instance of those. */
const pureGlobals = `AbortController Buffer CustomEvent DOMException Event EventTarget ReadableStream TextDecoder
  TextDecoderStream TextEncoder TransformStream URL URLSearchParams WritableStream atob btoa queueMicrotask
  ArrayBuffer Uint8Array`;

const pick = (from: object, names: string): object =>
  Object.fromEntries<unknown>(names.split(/\s+/).map(name => [name, Reflect.get(from, name)]));

/** Node's own `structuredClone` would return objects that fail `instanceof` in `context`. */
function cloneInto(context: vm.Context, value: unknown): unknown {
  const { port1, port2 } = new MessageChannel();
  try {
    port1.postMessage(value);
    return receiveMessageOnPort(moveMessagePortToContext(port2, context))?.message;
  } finally {
    port1.close();
  }
}

function outputTo(host: Host, stream: 'stdout' | 'stderr'): Writable {
  const decoder = new TextDecoder();
  const output = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, _, done) {
      host.print(stream, typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }));
      done();
    },
  });
  return Object.assign(output, { fd: stream === 'stdout' ? 1 : 2 });
}

/** There is no disk. Nodes use `fs` for the standard streams, and for log files, which go to their log. */
function createFs(host: Host, stdin: Readable): { readonly promises: object } {
  const streamOf = (file: unknown) => (file === 1 || file === '/dev/stdout' ? 'stdout' : 'stderr');
  function write(file: unknown, data: string | Uint8Array, ...rest: unknown[]): number {
    const bytes = Buffer.from(data);
    host.print(streamOf(file), bytes.toString());
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done, null, bytes.length);
    return bytes.length;
  }
  const writeAsync = (file: unknown, data: string) => Promise.resolve(void write(file, data));
  const writers = ['write', 'writeFile', 'appendFile'].flatMap(name => [name, `${name}Sync`]);
  return {
    ...restricted(host, 'fs', requireReal('fs'), {
      ...Object.fromEntries(writers.map(name => [name, write])),
      ...pick(requireReal('fs'), 'realpathSync'),
      createWriteStream: (file: unknown, options?: { fd?: number }) =>
        outputTo(host, streamOf(options?.fd ?? file)),
      createReadStream: (file: unknown, options?: { fd?: number }) =>
        file === '/dev/stdin' || options?.fd === 0 ? stdin : host.refuse('fs.createReadStream'),
    }),
    promises: restricted(host, 'fs', requireReal('fs/promises'), {
      appendFile: writeAsync,
      writeFile: writeAsync,
    }),
  };
}

export interface Environment {
  readonly context: vm.Context;
  readonly process: EventEmitter & { readonly stdin: Readable };
  /** Creates a built-in module. `name` is without `node:`. */
  readonly builtin: (name: string) => object;
}

export function createEnvironment(host: Host): Environment {
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY);
  const { timers, promises, AbortSignal } = createTimers(host);
  const { Date, performance, hrtime } = createClocks(host, context.Date as DateConstructor);
  const crypto = createCrypto(host);
  const stdin = Object.assign(new Readable({ read: () => undefined }), { fd: 0 });
  const stdout = outputTo(host, 'stdout');
  const stderr = outputTo(host, 'stderr');
  const console = Object.assign(new Console({ stdout, stderr, ignoreErrors: false, colorMode: false }), {
    Console,
  });
  // Formatting the log would be most of a typical node's work.
  if (!host.isLogging) Object.assign(console, { error: () => undefined, warn: () => undefined });
  const inherited = pick(process, 'arch cwd emitWarning execPath nextTick platform release version versions');
  const nodeProcess = Object.assign(new EventEmitter(), inherited, {
    stdin,
    stdout,
    stderr,
    hrtime,
    pid: host.pid,
    argv: [process.execPath, host.file],
    execArgv: [],
    env: { ...process.env },
    openStdin: () => stdin.resume(),
    uptime: () => host.nowMs() / 1000,
    memoryUsage: () => host.refuse('process.memoryUsage'),
    exit: (status = 0) => host.exit(status),
  });
  (context.Math as Math).random = () => host.random.below(2 ** 53 - 1) / 2 ** 53;
  Object.assign(context, pick(globalThis, pureGlobals), timers, {
    AbortSignal,
    Date,
    console,
    performance,
    crypto: crypto.web,
    global: context,
    process: nodeProcess,
    structuredClone: (value: unknown) => cloneInto(context, value),
    fetch: () => host.refuse('fetch'),
  });

  const only = (name: string, allowed?: object): object => restricted(host, name, requireReal(name), allowed);
  const replaced: Record<string, () => object> = {
    console: () => console,
    crypto: crypto.module,
    fs: () => createFs(host, stdin),
    'fs/promises': () => createFs(host, stdin).promises,
    os: () =>
      only('os', pick(requireReal('os'), 'arch endianness homedir hostname platform release tmpdir type')),
    perf_hooks: () => only('perf_hooks', { performance }),
    process: () => nodeProcess,
    timers: () => ({ ...timers, promises }),
    'timers/promises': () => promises,
    tty: () => only('tty', { isatty: () => false }),
    worker_threads: () =>
      only('worker_threads', { isMainThread: true, parentPort: null, workerData: null, threadId: 0 }),
  };
  return {
    context,
    process: nodeProcess,
    builtin: name => replaced[name]?.() ?? (pureModule.test(name) ? requireReal(name) : only(`node:${name}`)),
  };
}
