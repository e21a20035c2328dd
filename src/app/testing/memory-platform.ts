/** A platform for component tests: its disk is in memory, and it reaches no peer and no server. */
import { nobleCrypto } from '../../base/crypto.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { isSignedBy, signatureOf } from '../../sim/signer.ts';
import { VirtualFileStore } from '../../sim/year/file-store.ts';
import type { MailboxAdapter } from '../../space/mailbox/ports.ts';
import type { Device, Network, OpenedPlatform, Platform } from '../../space/runtime/platform.ts';
import { storeDisk } from '../../space/runtime/store-disk.ts';
import { webSystem } from '../../space/web/system.ts';
import { MemoryStore } from '../../storage/memory-store.ts';
import { load } from '../chunks.ts';
import { spaceSecret } from './plain-status.ts';

const tickMs = 250;

async function unreachableMailbox(): Promise<MailboxAdapter> {
  const { webMailbox } = await import('../../space/web/mailbox.ts');
  let notes: Awaited<ReturnType<MailboxAdapter['notes']['read']>>;
  return {
    ...webMailbox({
      read: () => Promise.resolve(notes),
      update: change => Promise.resolve((notes = change(notes))),
    }),
    request: () => Promise.resolve({ type: 'refused', reason: 'unreachable' }),
  };
}

export async function openMemoryPlatform(
  deviceKey: Uint8Array,
  mesh: Network['mesh'],
): Promise<OpenedPlatform> {
  const store = new MemoryStore();
  const files = new VirtualFileStore(() => false);
  const device: Device = {
    deviceKey,
    sealingKey: deviceKey,
    sign: message => Promise.resolve(signatureOf(deviceKey, message)),
    agree: () => Promise.resolve(new Uint8Array()),
  };
  const platform: Platform = {
    ...webSystem,
    device,
    verify: ({ deviceKey: signer, message, signature }, answer) =>
      queueMicrotask(() => answer(isSignedBy(signer, message, signature))),
    disk: storeDisk(store, device),
    pipelines: true,
    network: {
      mesh,
      canConnect: false,
      servers: { urls: [], random: webSystem.random, openSocket: url => new WebSocket(url) },
      // Without a room, the mesh is never created.
      enter: () => mesh.leave(),
      linkOf: fragment => `${location.origin}/#${fragment}`,
    },
    scheduler: {
      idle: run => void setTimeout(run),
      startTicks: tick => {
        const timer = setInterval(tick, tickMs);
        return () => clearInterval(timer);
      },
    },
    host: {
      isOnline: () => true,
      isVisible: () => true,
      traits: () => ({ isAlwaysOn: false, isInstalled: false, isMobile: false }),
    },
    load: {
      access: load.spaceAccess,
      files: () => Promise.resolve(files.engine()),
      mailbox: unreachableMailbox,
    },
  };
  const { spaceId } = spaceKeysOf(nobleCrypto, spaceSecret);
  return {
    platform,
    initial: {
      credentials: { spaceId, secret: spaceSecret, keyring: undefined },
      stored: await store.resume(),
      wasClosedCleanly: true,
      incarnationMin: 0,
      isFounder: false,
    },
  };
}
