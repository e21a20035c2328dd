/** One tab of a device, and the letters that it has shown as saved. */
import { firstPageIdOf } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { TextSession } from '../../space/document-sessions.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { VirtualDevice } from '../year/device.ts';

export interface TabOptions {
  readonly tabIndex: number;
  readonly hasMailbox: boolean;
  /** Sees each message, and returns what leaves in its place. */
  readonly sending: (tab: Tab, bytes: Uint8Array) => Uint8Array;
}

export class Tab {
  readonly device: VirtualDevice;
  readonly name: string;
  readonly options: TabOptions;
  readonly saved: string[] = [];
  /** The runtime of the last `open`. */
  runtime!: SpaceRuntime;
  isOpen = false;
  #unsaved: string[] = [];

  constructor(device: VirtualDevice, options: TabOptions) {
    this.device = device;
    this.options = options;
    this.name = options.tabIndex === 0 ? device.name : `${device.name}’s second tab`;
  }

  get page(): TextSession {
    return this.runtime.documents.textOf(firstPageIdOf(nobleCrypto, this.runtime.spaceId));
  }

  async open(): Promise<void> {
    if (this.isOpen) return;
    const { tabIndex, hasMailbox, sending } = this.options;
    const { platform, initial } = await this.device.openPlatform(tabIndex);
    const { mesh } = platform.network;
    const send = mesh.send.bind(mesh);
    mesh.send = (linkId, lane, bytes) => send(linkId, lane, sending(this, bytes));
    const runtime = await SpaceRuntime.open(
      { platform, initial },
      {
        profile: { name: this.name, colour: 1 },
        replica: { documents: documentEngine },
        reopensInPlace: () => true,
      },
    );
    this.runtime = runtime;
    this.isOpen = true;
    this.#unsaved = [];
    runtime.use({
      tick: () => {
        if (this.#unsaved.length > 0 && runtime.replica.status().keeping.type === 'kept')
          this.saved.push(...this.#unsaved.splice(0));
      },
      close: () => void (this.isOpen = false),
    });
    await runtime.start();
    if (hasMailbox) new MailboxService(runtime, { isOnByDefault: true });
  }

  type(letter: string, at: number): void {
    this.#unsaved.push(letter);
    this.page.write([{ from: at, to: at, insert: letter }]);
  }

  async close(): Promise<void> {
    await (this.device.disk.isFull || !this.isOpen ? this.runtime.stop() : this.runtime.close());
  }
  async crash(): Promise<void> {
    if (!this.isOpen) return;
    this.runtime.platform.network.mesh.close();
    await this.runtime.stop();
    this.device.disk.cleanEnds.delete(this.options.tabIndex);
  }
}
