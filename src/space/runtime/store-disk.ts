/** A platform's disk on a `Store`, for platforms that sign and store in one thread. */
import type { Keyring } from '../../base/keyring.ts';
import { fillIn } from '../../replica/replica-driver.ts';
import { nobodyThere, type Reach } from '../../storage/failpoints.ts';
import type { PackReader, Store } from '../../storage/store.ts';
import type { Device, Disk } from './platform.ts';
import { HistoryEngine } from '../history/open.ts';

/** The keyring is in memory: a disk that outlives its process overrides that. `reach`: for crash tests. */
export function storeDisk(
  store: Store & PackReader,
  device: Pick<Device, 'sign'>,
  reach: Reach = nobodyThere,
): Disk {
  let keyring: Keyring | undefined;
  const sign = async (message: Uint8Array): Promise<Uint8Array> => {
    await reach('sign.begun');
    const signature = await device.sign(message);
    await reach('sign.done');
    return signature;
  };
  return {
    tabIndex: 0,
    loadHistory: () => Promise.resolve(new HistoryEngine(store)),
    load: () => store.load(),
    resume: () => store.resume(),
    scrub: (after, recordsMax) => store.scrub(after, recordsMax),
    commit: async commit => {
      const signature = commit.sign && (await sign(commit.sign.message).catch(() => undefined));
      if (signature !== undefined) fillIn(commit, signature);
      // A batch that cannot be signed is not stored: it would belong to nobody.
      const isUnsigned = commit.sign !== undefined && signature === undefined;
      const result = isUnsigned
        ? ({ ok: false, reason: 'failed' } as const)
        : await store.commit(commit.transaction);
      await reach('keep.answered');
      return { result, signature, sent: [] };
    },
    readKeyring: () => Promise.resolve(keyring),
    updateKeyring: change => Promise.resolve((keyring = change(keyring))),
    markFounded: () => undefined,
    close: () => Promise.resolve(),
  };
}
