/** One tab as a person uses it: by role and label, through the real screen. */
import { expect, type BrowserContext, type Locator, type Page } from '@playwright/test';
import type { TraceRing } from '../../src/base/trace.ts';
import type { RaftGroupClient } from '../../src/replica/raft-group/client.ts';
import type { SyncStatus } from '../../src/replica/status.ts';
import type { TransportEvent } from '../../src/net/transport.ts';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { countBeats, tabOf } from './tab.ts';
import type { SpaceRuntime } from '../../src/space/runtime/space-runtime.ts';

/**
 * The session as it is behind the screens (src/app/runtime/local-session.ts), as far as tests look
 * into it.
 */
interface OpenedSession extends SpaceSession {
  readonly group: SpaceSession['group'] & { readonly client: RaftGroupClient | undefined };
  readonly replica: NonNullable<SpaceSession['replica']> & {
    readonly replicaId: string;
    readonly clock: ReadonlyMap<string, number>;
    readonly durableClock: ReadonlyMap<string, number>;
    readonly refusals: { entries(): ReadonlyMap<string, number> };
    linkOf(peer: string): string | undefined;
  };
  readonly trace: TraceRing;
  readonly runtime: SpaceRuntime;
  readonly mesh: {
    readonly self: string;
    readonly refusals: { entries(): ReadonlyMap<string, number> };
    send(link: string, lane: 'data' | 'control', bytes: Uint8Array): unknown;
    subscribe(notify: (event: TransportEvent) => void): () => void;
  };
}

declare global {
  var peerloom: { readonly session: OpenedSession } | undefined;
  var beats: { count: number; readonly atMs: number[]; readonly peerStates: Set<string> } | undefined;
  /** When something came on the control lane. */
  var controlMs: number[] | undefined;
}

/** Five seconds of a page's own time. */
export const healingBeatsMax = 20;

export class Writer {
  readonly page: Page;
  /** What the page did wrong, in its own console. */
  readonly errors: string[] = [];

  private constructor(page: Page) {
    this.page = page;
    page.on('pageerror', error => this.errors.push(error.message));
    page.on('console', message => {
      if (message.type() === 'error' && !/ERR_|WebSocket|Failed to load/.test(message.text())) {
        this.errors.push(message.text());
      }
    });
  }

  static async open(context: BrowserContext, url: string, name?: string): Promise<Writer> {
    const writer = new Writer(await context.newPage());
    await writer.page.goto(url);
    await writer.ready();
    if (name !== undefined) await writer.rename(name);
    return writer;
  }

  /** For a page that the fixture `peers` has opened. */
  static async on(page: Page, name: string): Promise<Writer> {
    const writer = new Writer(page);
    await writer.ready();
    await writer.rename(name);
    return writer;
  }

  get editor() {
    return this.page.getByRole('textbox', { name: 'Page' });
  }
  get pill() {
    return this.page.locator('ws-pill');
  }

  /**
   * A guest is led past an empty first page to what the space has. A reader has no editor, and an old
   * link no page.
   */
  async ready(): Promise<void> {
    const other = this.page.locator('ws-space .document, ws-reading article, ws-old-link section');
    await this.editor.or(other).first().waitFor();
  }

  /** Types where the caret is. */
  async type(text: string): Promise<void> {
    await expect(this.editor).toBeFocused();
    await this.page.keyboard.type(text);
  }

  /** Puts the caret behind everything and types there. */
  async append(text: string): Promise<void> {
    await this.editor.focus();
    await this.page.keyboard.press('ControlOrMeta+End');
    await this.type(text);
  }

  /** Pastes lines of prose behind everything, `length` characters in all. */
  async paste(length: number): Promise<void> {
    await this.editor.focus();
    await this.page.keyboard.press('ControlOrMeta+End');
    await this.editor.evaluate((editor, length) => {
      const line = '\nNobody keeps these words but the people who wrote them down together.';
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', line.repeat(Math.ceil(length / line.length)).slice(0, length));
      editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, length);
  }

  /** Until the editor holds this text and no other; marks that are out of sight are in it. */
  async shows(text: string): Promise<void> {
    const shown = () =>
      this.editor.evaluate(content => {
        // Where CodeMirror keeps what an element shows.
        const { cmTile } = content as unknown as {
          cmTile: { view: { state: { doc: { toString(): string } } } };
        };
        return cmTile.view.state.doc.toString();
      });
    await expect.poll(shown).toBe(text);
  }

  /** The text as the document has it, however long. */
  text(): Promise<string> {
    return this.page.evaluate(() => globalThis.peerloom?.session.page.text() ?? '');
  }
  status(): Promise<SyncStatus> {
    return this.page.evaluate(() => {
      const session = globalThis.peerloom?.session;
      if (session === undefined) throw new Error('no session');
      return session.status();
    });
  }

  replicaId(): Promise<string> {
    return this.page.evaluate(() => globalThis.peerloom?.session.replica.replicaId ?? '');
  }
  /** How many batches of a replica's log this page has. */
  clockOf(replicaId: string): Promise<number> {
    return this.page.evaluate(id => globalThis.peerloom?.session.replica.clock.get(id) ?? 0, replicaId);
  }
  /** How many batches of its own log this page's disk has. */
  durable(): Promise<number> {
    return this.page.evaluate(() => {
      const replica = globalThis.peerloom?.session.replica;
      return replica?.durableClock.get(replica.replicaId) ?? 0;
    });
  }

  /** As `countBeats` of tab.ts. */
  countBeats(): Promise<void> {
    return countBeats(tabOf(this));
  }
  /**
   * How many beats after `countBeats` the page had `text`: its own measure of time, which a busy
   * machine stretches as well.
   */
  beatsUntil(text: string): Promise<number> {
    return this.page.evaluate(async text => {
      const page = globalThis.peerloom?.session.page;
      if (page === undefined) throw new Error('no session');
      while (!page.text().includes(text)) await new Promise(resolve => setTimeout(resolve, 20));
      return globalThis.beats?.count ?? NaN;
    }, text);
  }

  /** Each way in which a peer stood at some beat since `countBeats`. */
  peerStatesSeen(): Promise<string[]> {
    return this.page.evaluate(() => [...(globalThis.beats?.peerStates ?? [])]);
  }

  /** From now on the page notes when something comes on the control lane. */
  async watchControl(): Promise<void> {
    await this.page.evaluate(() => {
      const heardMs = [performance.now()];
      globalThis.controlMs = heardMs;
      globalThis.peerloom?.session.mesh.subscribe(event => {
        if (event.type === 'message' && event.lane === 'control') heardMs.push(performance.now());
      });
    });
  }
  /** How long nothing came in between. */
  controlGapsMs(): Promise<number[]> {
    return this.page.evaluate(() => {
      const heardMs = globalThis.controlMs ?? [];
      return heardMs.slice(1).map((ms, n) => ms - (heardMs[n] ?? ms));
    });
  }

  async rename(name: string): Promise<void> {
    await this.page.evaluate(next => {
      const session = globalThis.peerloom?.session;
      session?.setProfile({ ...session.profile(), name: next });
    }, name);
  }

  asksBeforeClosing(): Promise<boolean> {
    return this.page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  }

  async shareLink(): Promise<string> {
    await this.page.getByRole('button', { name: 'Share' }).click();
    // Under an access list, an editing link is made only when it is chosen.
    const isUnchosen = await this.page.evaluate(() => {
      // The first release has no access lists.
      const session = globalThis.peerloom?.session;
      return session && 'lockState' in session && session.lockState()?.hasEditLink === false;
    });
    const wholeSpace = this.page.getByRole('radio', { name: 'The whole space' });
    await expect(this.page.getByRole('dialog')).toBeVisible();
    if (await wholeSpace.isVisible()) await wholeSpace.check();
    if (isUnchosen === true) await this.page.getByRole('radio', { name: 'Can edit' }).check();
    const link = await copyInvitation(this.page);
    await this.page.keyboard.press('Escape');
    await expect(this.page.getByRole('dialog')).toBeHidden();
    await this.editor.focus();
    // The link of the space, without the document that is shown.
    return link.replace(/\/\w{32}$/, '');
  }

  /** Shows what the pill rests on. Escape closes it. */
  async openPill(): Promise<void> {
    await this.pill.getByRole('button').click();
    await expect(this.page.getByRole('dialog', { name: 'Where your work is' })).toBeVisible();
  }
  async switchNetwork(on: boolean): Promise<void> {
    await this.openPill();
    await set(this.page.getByRole('switch', { name: 'Network', exact: true }), on);
    await this.page.keyboard.press('Escape');
  }

  get networkView() {
    return this.page.getByRole('region', { name: 'Network view' });
  }
  async openNetworkView(): Promise<void> {
    await this.openPill();
    await this.page.getByRole('button', { name: 'Network view', exact: true }).click();
    await expect(this.networkView).toBeVisible();
  }
  /** Switches the links to these people, and leaves the network view as it was. */
  async switchLinks(names: readonly string[], on: boolean): Promise<void> {
    const wasOpen = await this.networkView.isVisible();
    if (!wasOpen) await this.openNetworkView();
    for (const name of names)
      await set(this.networkView.getByRole('switch', { name: `Link to ${name}`, exact: true }), on);
    if (!wasOpen) await this.page.getByRole('button', { name: 'Close the network view' }).click();
  }

  /** Opens what stands beside the page, at this tab. */
  async beside(tab: 'People' | 'Comments' | 'History'): Promise<void> {
    const wanted = this.page.getByRole('tab', { name: tab });
    const opener = this.page.getByRole('button', { name: /^People, /, expanded: false });
    // The panel loads late, and opens automatically when somebody joins. A click at that moment closes it.
    await expect(async () => {
      if (await opener.isVisible()) await opener.click({ timeout: 5000 });
      await expect(wanted).toBeVisible({ timeout: 2000 });
    }).toPass({ timeout: 150_000 });
    await wanted.click();
  }

  /** Everything typed here is on this device's disk. */
  async kept(): Promise<void> {
    await expect.poll(async () => (await this.status()).keeping.type).toBe('kept');
  }
  /**
   * So is all that others wrote and this page shows: what it holds does not hang on them any more.
   */
  async whole(): Promise<void> {
    await expect.poll(async () => (await this.status()).whole).toBe(true);
  }
  /**
   * With none: whatever the others sent before is here, since nothing has come from them for
   * seconds.
   */
  async connectedTo(count: number): Promise<void> {
    const connected = async () =>
      (await this.status()).peers.filter(peer => peer.state === 'connected').length;
    await expect.poll(connected).toBe(count);
  }
  /** How each peer stands, in no order. */
  async peerStates(): Promise<string[]> {
    return (await this.status()).peers.map(peer => peer.state);
  }
  /**
   * How much of what came from outside was refused or dropped: `replica` from peers, `mesh` below
   * it and from the server.
   */
  refused(by: 'replica' | 'mesh'): Promise<number> {
    return this.page.evaluate(by => {
      const counts = globalThis.peerloom?.session[by].refusals.entries().values() ?? [];
      return [...counts].reduce((sum, count) => sum + count, 0);
    }, by);
  }
  /** Waits for the chunks that a page loads unasked, so that its server may go away. */
  async loaded(): Promise<void> {
    const isLoaded = () =>
      ['ws-tools', 'ws-rail', 'ws-reading'].every(name => customElements.get(name) !== undefined) &&
      globalThis.peerloom?.session.group.view() !== undefined;
    await expect.poll(() => this.page.evaluate(isLoaded)).toBe(true);
  }

  /** The app can be loaded without its server from now on. */
  async installed(): Promise<void> {
    const isComplete = await this.page.evaluate(async () => {
      const { port1, port2 } = new MessageChannel();
      (await navigator.serviceWorker.ready).active?.postMessage({ type: 'fill' }, [port2]);
      return new Promise(resolve => (port1.onmessage = ({ data }) => resolve(data)));
    });
    expect(isComplete).toBe(true);
  }
}

/** Copies the link in Share by the keyboard, which works in every version. The server's copy starts with that. */
export async function copyInvitation(page: Page): Promise<string> {
  const field = page.getByRole('textbox', { name: 'Invitation link' });
  await field.press('ControlOrMeta+c');
  return field.inputValue();
}

export const openShareOptions = (page: Page): Promise<void> =>
  page.getByRole('dialog').getByText('Options', { exact: true }).click();

async function set(lever: Locator, on: boolean): Promise<void> {
  if ((await lever.getAttribute('aria-checked')) !== String(on)) await lever.click();
  await expect(lever).toHaveAttribute('aria-checked', String(on));
}

/**
 * Until all have the same text, and that text is as it must be in the end. Without the second, two
 * pages that are equal because neither has heard of the other's last edit would do.
 */
export async function allEqual(
  writers: readonly Writer[],
  asItMustBe: (text: string) => boolean,
): Promise<string> {
  let texts: string[] = [];
  const settled = async () => {
    texts = await Promise.all(writers.map(writer => writer.text()));
    return new Set(texts).size === 1 && asItMustBe(texts[0] ?? '') ? 'equal, and as it must be' : texts;
  };
  await expect.poll(settled).toBe('equal, and as it must be');
  return texts[0] ?? '';
}
