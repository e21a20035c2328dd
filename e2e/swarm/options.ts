/** The swarm's command line. */
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { faultKinds, type FaultKind, type Plan } from '../../src/playwright/chaos/schedule.ts';

export interface Options extends Plan {
  readonly isHeaded: boolean;
  readonly isJson: boolean;
}

export const usage = `npm run swarm -- [--peers 8] [--seconds 60] [--seed N] [--faults all|none|KIND,KIND] [--headed] [--json]

Kinds of fault: ${faultKinds.join(', ')}.`;

function whole(name: string, text: string, least: number, most: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : NaN;
  if (value >= least && value <= most) return value;
  throw new Error(`--${name} takes a whole number from ${String(least)} to ${String(most)}, not "${text}".`);
}

function faultsIn(text: string): readonly FaultKind[] {
  if (text === 'all') return faultKinds;
  if (text === 'none') return [];
  const named = text.split(',').map(name => (name === 'switch' ? 'offline' : name));
  const unknown = named.find(name => !faultKinds.some(kind => kind === name));
  if (unknown !== undefined) throw new Error(`--faults has no kind "${unknown}".`);
  return faultKinds.filter(kind => named.includes(kind));
}

/** Undefined if help was asked for. Throws a readable error. */
export function readOptions(args: readonly string[]): Options | undefined {
  const { values } = parseArgs({
    args: [...args],
    options: {
      peers: { type: 'string', default: '8' },
      seconds: { type: 'string', default: '60' },
      seed: { type: 'string', default: String(randomInt(1, 100_000)) },
      faults: { type: 'string', default: 'all' },
      headed: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return undefined;
  return {
    peers: whole('peers', values.peers, 3, 64),
    seconds: whole('seconds', values.seconds, 10, 3600),
    seed: whole('seed', values.seed, 0, 2 ** 32 - 1),
    faults: faultsIn(values.faults),
    isHeaded: values.headed,
    isJson: values.json,
  };
}

export function commandOf({ peers, seconds, seed, faults }: Plan): string {
  const named = faults.length === faultKinds.length ? '' : ` --faults ${faults.join(',') || 'none'}`;
  return `npm run swarm -- --peers ${String(peers)} --seconds ${String(seconds)} --seed ${String(seed)}${named}`;
}
