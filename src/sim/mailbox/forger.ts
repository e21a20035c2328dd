/** Somebody who has the link and has seen every batch, but no member's keys: a reader with a changed client. */
import { utf8 } from '../../base/bytes.ts';
import type { SeededRandom } from '../../base/random.ts';
import { putPart } from '../../mailbox/parts.ts';
import type { MailboxPorts } from '../../mailbox/ports.ts';
import { encodeUnsigned, signatureBytes, withSignature, type Batch } from '../../sync/batch.ts';
import { must } from '../checker.ts';
import type { Host } from './host.ts';
import { crypto, mailboxKeys, portsOf, run } from './visit.ts';

const noSignature = new Uint8Array(signatureBytes).fill(1);

export function forge(host: Host, written: readonly Batch[], random: SeededRandom): void {
  const ports = portsOf(crypto.sha256(utf8('forger')), request => host.request(request));
  const put = (by: MailboxPorts, batches: readonly Batch[], replaces: readonly string[] = []) =>
    run(putPart(by, mailboxKeys, batches, { isLock: false, replaces, seenLocks: [] }));
  const last = written.at(-1);
  if (last === undefined) return;
  const latest = written.slice(-1 - random.below(20));
  switch (random.below(4)) {
    case 0: {
      // The next batch of a member's log. The part's clock claims it too.
      const header = { ...last, sequence: last.sequence + 1, previous: last.id, dependencies: [] };
      const body = { type: 'record', kind: 6, bytes: utf8('forged') } as const;
      const { id, unsigned } = encodeUnsigned(crypto, header, body);
      put(ports, [withSignature(id, header, body, unsigned, noSignature)]);
      break;
    }
    case 1:
      // Copies with the right ids, which no newcomer could use.
      put(
        ports,
        latest.map(one =>
          withSignature(one.id, one, one.body, one.bytes.subarray(0, -signatureBytes), noSignature),
        ),
      );
      break;
    case 2: {
      // Genuine batches, in a part that it passes off as a member's and could withdraw.
      const member = written.findLast(({ body }) => body.type === 'certificate')?.body;
      if (member?.type === 'certificate') put({ ...ports, deviceKey: member.deviceKey }, latest);
      break;
    }
    default: {
      const { faults } = host;
      host.faults = [];
      const before = host.parts;
      const own = put(ports, []);
      const others = before.filter(({ owner }) => typeof own !== 'string' && owner !== own.owner);
      put(
        ports,
        [],
        others.map(({ id }) => id),
      );
      host.faults = faults;
      const isKept = others.every(part => host.parts.includes(part));
      must(isKept, 'only its owner replaces a part', () => 'the forger has deleted a member’s part');
    }
  }
}
