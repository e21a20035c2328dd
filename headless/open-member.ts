/**
 * For tests and benchmarks: a member on real WebRTC in this process. It uses the production mesh,
 * membership and sync, on the store that it is given.
 */
import { SeededRandom } from '../src/base/random.ts';
import { nodePlatform } from '../src/net/node-webrtc/node-platform.ts';
import { documentEngine } from '../src/replica/documents/document-engine.ts';
import type { Shown } from '../src/replica/replica-driver.ts';
import type { TransportEvent } from '../src/net/transport.ts';
import { spaceIdOf } from '../src/space/access/opening.ts';
import { newDevice } from '../src/space/process/device.ts';
import { processPlatform } from '../src/space/process/process-platform.ts';
import { RenewableMesh } from '../src/space/runtime/renewable-mesh.ts';
import { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { storeDisk } from '../src/space/runtime/store-disk.ts';
import { webDevice } from '../src/space/web/device.ts';
import { nodeFetch } from '../src/net/node-webrtc/node-fetch.ts';
import { webMailbox } from '../src/space/web/mailbox.ts';
import { webNetwork } from '../src/space/web/network.ts';
import * as locks from '../src/space/web/space-access.ts';
import type { PackReader, Store } from '../src/storage/store.ts';
import type { Mesh } from '../src/net/webrtc/mesh.ts';
import type { Platform } from '../src/net/webrtc/platform.ts';
import { webSystem } from '../src/space/web/system.ts';

export interface OpenMember extends Pick<SpaceRuntime, 'replica' | 'driver'> {
  readonly runtime: SpaceRuntime;
  readonly mesh: Mesh;
}
export interface MemberLocation {
  readonly secret: Uint8Array;
  readonly signalingUrl: string;
  readonly seed: number;
  readonly webRtc?: Platform | undefined;
  readonly store: Store & PackReader;
  readonly shown: (effect: Shown) => void;
  /** Whether the replica receives an event of the mesh. */
  readonly receives?: (event: TransportEvent) => boolean;
}

export async function openMember({
  secret,
  signalingUrl,
  seed,
  webRtc = nodePlatform,
  store,
  shown,
  receives = () => true,
}: MemberLocation): Promise<OpenMember> {
  const device = webDevice(await newDevice());
  const filtered = new (class extends RenewableMesh {
    readonly webRtc = () => this.created() as Promise<Mesh>;
    protected override notify(event: TransportEvent): void {
      if (receives(event)) super.notify(event);
    }
  })(webSystem);
  const network = webNetwork({ webRtc, signalingUrls: [signalingUrl] }, filtered);
  const noFolder = () => Promise.reject(new Error('this member has no folder'));
  // It only reads access lists there, which needs no notes.
  const mailbox = webMailbox({ read: noFolder, update: noFolder }, nodeFetch);
  const platform = {
    ...processPlatform(),
    device,
    network,
    random: new SeededRandom(`member ${String(seed)}`),
    disk: storeDisk(store, device),
    load: { access: () => Promise.resolve(locks), files: noFolder, mailbox: () => Promise.resolve(mailbox) },
  };
  const credentials = { spaceId: spaceIdOf({ secret }), secret };
  const initial = {
    credentials,
    stored: await store.load(),
    wasClosedCleanly: true,
    incarnationMin: 0,
    isFounder: false,
  };
  const runtime = await SpaceRuntime.open(
    { platform, initial },
    {
      profile: { name: `Member ${String(seed)}`, colour: 1 + (seed % 12) },
      replica: { documents: documentEngine },
      reopensInPlace: () => false,
    },
  );
  runtime.use({ onEffect: shown });
  await runtime.start();
  return { runtime, replica: runtime.replica, driver: runtime.driver, mesh: await filtered.webRtc() };
}
