/** Somebody who has the link and has seen every batch, but no member's keys: a reader with a changed client. */
import { toHex, utf8 } from '../../base/bytes.ts';
import { runsOf } from '../../services/mailbox/coverage.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { putPart } from '../../services/mailbox/parts.ts';
import type { MailboxPorts } from '../../services/mailbox/ports.ts';
import { portsOf } from '../../space/mailbox/ports.ts';
import { run } from '../../space/mailbox/run.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { encodeUnsigned, signatureBytes, withSignature, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { encodePack } from '../../sync/packs/pack.ts';
import { must } from '../checker.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import { fakeEncryption } from '../year/encryption.ts';
import type { VirtualWorld } from '../year/world.ts';
import type { HostFaults } from './host.ts';

export const forgerName = 'forger';
const forgerKey = nobleCrypto.sha256(utf8(forgerName));
const sign = (message: Uint8Array): Uint8Array => signatureOf(forgerKey, message);
const noSignature = new Uint8Array(signatureBytes).fill(1);

/** `space`: any member's runtime, for the keys that the link gives. */
export async function forge(
  { host, random }: VirtualWorld,
  faults: HostFaults,
  space: SpaceRuntime,
  written: readonly Batch[],
): Promise<void> {
  const keys = mailboxKeysOf(nobleCrypto, space.keys.storage);
  const owner = toHex(forgerKey);
  const ports: MailboxPorts = {
    ...portsOf(space, {
      ...fakeEncryption,
      verify: isSignedBy,
      request: request => host.request(request, forgerName),
      uploadKey: () => ({ owner, sign }),
      keeperOf: () => undefined,
    }),
    deviceKey: forgerKey,
    signAsDevice: sign,
  };
  const put = (by: MailboxPorts, batches: readonly Batch[], replaces: readonly string[] = []) => {
    const isPacked = batches.length > 0 && random.below(3) === 0;
    const items = isPacked
      ? [{ runs: runsOf(batches), bytes: encodePack(nobleCrypto, batches).bytes }]
      : batches;
    return run(putPart(by, keys, items, { isLock: false, replaces, seenLocks: [] }));
  };
  const last = written.at(-1);
  if (last === undefined) return;
  const latest = written.slice(-1 - random.below(20));
  switch (random.below(4)) {
    case 0: {
      // The next batch of a member's log. The part's clock claims it too.
      const header = { ...last, sequence: last.sequence + 1, previous: last.id, dependencies: [] };
      const body = { type: 'record', kind: 6, bytes: utf8('forged') } as const;
      const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
      await put(ports, [withSignature(id, header, body, unsigned, noSignature)]);
      break;
    }
    case 1:
      // Copies with the right ids, which no newcomer could use.
      await put(
        ports,
        latest.map(one =>
          withSignature(one.id, one, one.body, one.bytes.subarray(0, -signatureBytes), noSignature),
        ),
      );
      break;
    case 2: {
      // Genuine batches, in a part that it passes off as a member's and could withdraw.
      const member = written.findLast(({ body }) => body.type === 'certificate')?.body;
      if (member?.type === 'certificate') await put({ ...ports, deviceKey: member.deviceKey }, latest);
      break;
    }
    default: {
      const { kinds } = faults;
      const others = host.partsOf(keys.name).filter(part => part.owner !== owner);
      faults.kinds = [];
      await put(
        ports,
        [],
        others.map(({ id }) => id),
      );
      faults.kinds = kinds;
      const isKept = others.every(part => host.partsOf(keys.name).includes(part));
      must(isKept, 'only its owner replaces a part', () => 'the forger has deleted a member’s part');
    }
  }
}
