/** What Tendermint and PBFT share in the Lab. Two devices with one number have one key. */
import { utf8 } from '../../../base/bytes.ts';
import type { Decision } from '../../../consensus/bft/decisions.ts';
import type { BftDriver } from '../../../consensus/bft/driver.ts';
import type { LogMessage } from '../../../consensus/bft/messages.ts';
import { decodeValue } from '../../../consensus/bft/value.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { isSignedBy, signatureOf } from '../../../sim/signer.ts';
import type { NameOf, MessageDescription } from './member.ts';
import { entryText, type LogKind } from './on-a-log.ts';

const noKey = new Uint8Array(0);
/** A weak hash: no simulated member searches for collisions. */
export const hash = (bytes: Uint8Array): Uint8Array => signatureOf(noKey, bytes).subarray(0, 32);
const keyOf = (member: MemberId): Uint8Array => utf8(`key of ${member}`);

export function valueText(bytes: Uint8Array): string {
  const decoded = decodeValue(bytes);
  if (!decoded.ok) return 'unknown';
  const words = decoded.value.map(({ item }) => {
    if (item.type === 'command') return entryText(item.data);
    return item.type === 'members' ? 'config' : 'a read';
  });
  return words.join(', ');
}

/** Undefined where a snapshot stands for a decision. */
export const decisionsOf = <Change>(driver: BftDriver<Change>): readonly (Decision | undefined)[] =>
  Array.from({ length: Math.max(0, driver.height - 1) }, (_, at) => driver.decision(at + 1));

export const quorumLine = (voters: readonly MemberId[]) => ({
  word: 'quorum',
  value: `${Math.floor((2 * voters.length) / 3) + 1} of ${voters.length}`,
  meaning: 'So many must vote for the same, twice. Any two such sets have an honest member in common.',
});

export function signingAs<Change>(
  id: MemberId,
  nameOf: NameOf,
): NonNullable<LogKind<Change, unknown, BftDriver<Change>>['sign']> {
  return (effect, driver, host, does) => {
    if (effect.type === 'voted-twice') {
      const words = `holds two conflicting votes signed by ${nameOf(effect.by)}`;
      host.note({ kind: 'suspects', words, label: 'caught', whom: effect.by });
      return;
    }
    const { token } = effect;
    if (effect.type === 'sign') {
      const signature = signatureOf(keyOf(id), effect.bytes);
      host.soon(() => {
        does(driver.signed(token, signature));
      });
      return;
    }
    const areGenuine = effect.claims.every(({ by, bytes, signature }) =>
      isSignedBy(keyOf(by), bytes, signature),
    );
    host.soon(() => {
      does(driver.verified(token, areGenuine));
    });
  };
}

export function logText(message: Exclude<LogMessage, { type: 'status' }>): MessageDescription {
  switch (message.type) {
    case 'pending':
      return { kind: 'log', words: 'pending request' };
    case 'ask':
      return { kind: 'log', words: `catch up from ${message.height}` };
    case 'decisions':
      return { kind: 'log', words: `decided ${message.decisions.map(({ height }) => height).join(', ')}` };
    case 'vouch':
      return { kind: 'log', words: `a snapshot of height ${message.height}` };
    case 'fetch':
    case 'snapshot':
      return { kind: 'log', words: message.type };
  }
}
