/** A member's options, checked, and the hash by which members compare them. */
import { checkKnown, checkType } from '../../base/arguments.ts';
import type { ClusterOptions } from './api.ts';
import { hashOf, type StoredRoster } from './roster.ts';
import { sizeMax } from './wire.ts';

export type Settings = ClusterOptions & { readonly timeoutMs: number };

const optionNames = 'name protocol size member timeoutMs quorum clockErrorMs onEvent moved signal'.split(' ');
const timeoutMsMin = 100;
const timeoutMsMax = 600_000;

export function hashSettings(spaceId: string, settings: Settings): string {
  const { name, protocol, size, timeoutMs, quorum, clockErrorMs } = settings;
  return hashOf([spaceId, name, protocol, size, timeoutMs, quorum?.n, quorum?.r, quorum?.w, clockErrorMs]);
}

/** The `timeoutMs` with which `stored` was founded. Undefined if another setting has changed since. */
export function foundingTimeoutOf(
  stored: StoredRoster,
  spaceId: string,
  settings: Settings,
): number | undefined {
  const fits = (timeoutMs: number) => hashSettings(spaceId, { ...settings, timeoutMs }) === stored.settings;
  const expected = stored.timeoutMs ?? settings.timeoutMs;
  if (fits(expected)) return expected;
  // Version 1.0 stored only the hash.
  if (stored.timeoutMs === undefined)
    for (let timeoutMs = timeoutMsMin; timeoutMs <= timeoutMsMax; timeoutMs++)
      if (fits(timeoutMs)) return timeoutMs;
  return undefined;
}

export function settingsOf(options: ClusterOptions, protocolNames: readonly string[]): Settings {
  checkKnown('joinCluster()', options, optionNames);
  checkType('moved', options.moved ?? false, 'boolean');
  const { name, protocol, size, member, timeoutMs = 2000, quorum, clockErrorMs } = options;
  if (typeof name !== 'string' || !/^[a-z0-9-]{1,64}$/.test(name))
    throw new TypeError(`name has 1 to 64 of a-z, 0-9 and hyphens; got ${JSON.stringify(name)}`);
  if (!protocolNames.includes(protocol))
    throw new TypeError(`protocol is one of ${protocolNames.join(', ')}; got ${protocol}`);
  checkRange('size', size, 1, sizeMax);
  checkRange('member', member, 1, size);
  checkRange('timeoutMs', timeoutMs, timeoutMsMin, timeoutMsMax);
  if (quorum !== undefined) {
    if (protocol !== 'quorum') throw new TypeError(`the option quorum does not apply to ${protocol}`);
    checkKnown('the option quorum', quorum, ['n', 'r', 'w']);
    for (const field of ['n', 'r', 'w'] as const)
      checkRange(`quorum.${field}`, quorum[field], 1, field === 'n' ? size : quorum.n);
  }
  if (clockErrorMs !== undefined) {
    if (protocol !== '2pc' && protocol !== '3pc')
      throw new TypeError(`the option clockErrorMs does not apply to ${protocol}`);
    checkRange('clockErrorMs', clockErrorMs, 0, 2000);
  }
  return { ...options, timeoutMs };
}

function checkRange(name: string, value: number, least: number, most: number): void {
  if (!Number.isInteger(value) || value < least || value > most)
    throw new RangeError(`${name} must be an integer from ${least} to ${most}; got ${JSON.stringify(value)}`);
}
