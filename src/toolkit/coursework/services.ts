/**
 * Maelstrom's services, which nodes reach by messages. The three key-value stores are one multi-version
 * store: they differ in how old a version a request may see.
 */
import { isDeepStrictEqual } from 'node:util';
import type { SeededRandom } from '../../base/random.ts';
import { errorCodes, show, type Body } from './protocol.ts';

export type Service = (client: string, request: Body) => Body;

const error = (code: number, text: string): Body => ({ type: 'error', code, text });
const unsupported = ({ type }: Body): Body =>
  error(errorCodes.notSupported, `unsupported request type ${show(type)}`);

/** `value` is undefined if the key does not exist, and `written` if the request writes nothing. */
function apply(request: Body, value: unknown): { readonly reply: Body; readonly written?: unknown } {
  const { type, from = null, to = null } = request;
  if (type === 'write') return { reply: { type: 'write_ok' }, written: request.value ?? null };
  if (type !== 'read' && type !== 'cas') return { reply: unsupported(request) };
  const matches =
    value === undefined ? request.create_if_not_exists === true : isDeepStrictEqual(value, from);
  if (type === 'cas' && matches) return { reply: { type: 'cas_ok' }, written: to };
  if (value === undefined) return { reply: error(errorCodes.keyDoesNotExist, 'key does not exist') };
  if (type === 'read') return { reply: { type: 'read_ok', value } };
  return { reply: error(errorCodes.preconditionFailed, `current value ${show(value)} is not ${show(from)}`) };
}

/** `lagMax`: how many versions a stale request lags at most. */
function keyValueStore(
  model: 'linearizable' | 'sequential' | 'eventual',
  random: SeededRandom,
  lagMax: number,
): Service {
  const writesByKey = new Map<string, readonly { version: number; value: unknown }[]>();
  /** The latest version that each client has seen. A sequential store never shows it an older one. */
  const seen = new Map<string, number>();
  let latest = 0;
  return (client, request) => {
    const key = JSON.stringify(request.key);
    const writes = writesByKey.get(key) ?? [];
    const valueAt = (at: number): unknown => writes.findLast(write => write.version <= at)?.value;
    const floor = { linearizable: latest, sequential: seen.get(client) ?? 0, eventual: 0 }[model];
    let version = latest - random.below(Math.min(lagMax, latest - floor) + 1);
    const changes = ({ written }: { written?: unknown }): boolean =>
      written !== undefined && !isDeepStrictEqual(written, valueAt(version));
    // In a total order, only a request that changes nothing can take place in the past.
    if (model === 'sequential' && changes(apply(request, valueAt(version)))) version = latest;
    const { reply, written } = apply(request, valueAt(version));
    if (model === 'eventual' ? written !== undefined : changes({ written })) {
      version = ++latest;
      writesByKey.set(key, [...writes.slice(-lagMax), { version, value: written }]);
    } else if (model === 'eventual') latest++; // Reads age the writes too, so the store converges.
    seen.set(client, version);
    return reply;
  };
}

export function createServices(random: SeededRandom, isMaelstrom: boolean): ReadonlyMap<string, Service> {
  let timestamp = 0;
  const eventual = keyValueStore('eventual', random, 16);
  return new Map<string, Service>([
    ['lin-kv', keyValueStore('linearizable', random, 1)],
    ['seq-kv', keyValueStore('sequential', random, isMaelstrom ? 31 : 16)],
    [
      'lww-kv',
      (client, request) =>
        eventual(client, isMaelstrom ? { ...request, create_if_not_exists: false } : request),
    ],
    [
      'lin-tso',
      (_, request) => (request.type === 'ts' ? { type: 'ts_ok', ts: timestamp++ } : unsupported(request)),
    ],
  ]);
}
