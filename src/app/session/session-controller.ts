/**
 * Gives a component a snapshot of a space's status, people and profile. It renews the snapshot whenever the
 * session reports a change, and periodically, so that "last seen" and the count of copies stay true.
 */
import type { ReactiveControllerHost } from 'lit';
import type { ReplicaId } from '../../base/ids.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { LockState } from '../../space/access/api.ts';
import type { MailboxView } from './mailbox-session.ts';
import type { Merge } from './merge-session.ts';
import { Naming } from './naming.ts';
import type { Person, SpaceSession } from './space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { announcement, presenceOf, type Presence } from './announcement-strings.ts';
import { devicesOf, latestName, needsLink, type DevicesView } from './devices.ts';
import { clockText, deviceLine, peerLine } from './device-strings.ts';
import { dipMs, isDip } from './dip.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import { Following } from '../../ui/following.ts';

interface LinkSwitched {
  readonly replicaId: ReplicaId;
  readonly on: boolean;
}

declare global {
  interface HTMLElementEventMap {
    'network-switched': CustomEvent<boolean>;
    'link-switched': CustomEvent<LinkSwitched>;
    /** Nobody waits for the missing changes any more, or the person has read what came back. */
    'arrears-dismissed': CustomEvent<null>;
  }
}

const tickMs = 1000;
/** While every device is there and has everything, time alone changes little. */
const settledTicks = 15;
/** An announcement can be read for this long. */
const announcedMs = 6000;

export interface SessionView {
  readonly status: SyncStatus;
  /**
   * The status without brief dips (dip.ts). The status pill and its details both use this one, so they always
   * agree.
   */
  readonly calm: SyncStatus;
  /** How many changes this tab has shown before a reload and does not have now. */
  readonly missing: number;
  /** The browser had lost this device's copy. */
  readonly lostCopy: boolean;
  /** The server's limits hold up a relayed link. */
  readonly isSlowed?: boolean;
  readonly people: readonly Person[];
  /** By device, as `Naming.notes`. */
  readonly nameNotes?: Readonly<Record<string, readonly string[]>>;
  readonly devices: DevicesView;
  /** Those of `devices` that the People panel collapses. `calm` leaves them out. */
  readonly visitors?: readonly DeviceId[];
  /** The browser has promised not to clear this device's copy. */
  readonly isProtected: boolean;
  readonly profile: Profile;
  /** The network switch of this tab, as opposed to what the browser says about its network. */
  readonly networkSwitch: boolean;
  /** When writes to the disk began to fail, in milliseconds since 1970. */
  readonly notKeptSince: number | undefined;
  readonly announcement: string;
  readonly merge: Merge | undefined;
  readonly isReader: boolean;
  readonly lock: LockState | undefined;
  readonly mailbox?: MailboxView | undefined;
}

/** Equal for views that look equal. For a peer, it uses the peer's line in the People panel. */
function shownOf(view: SessionView): string {
  const { pill, keeping, online, signaling, takenBack, forked, peers, clockNote } = view.status;
  const clock = clockNote && clockText(clockNote);
  // The pill's counts change with each batch of others. The screens show those of `calm`.
  const status = { pill: pill.type, keeping, online, signaling, takenBack, forked, clock };
  // While changes are on their way, the screens say so, whichever disks have them by now.
  const isSaving = view.calm.copies.coming > 0 && keeping.type !== 'not-kept';
  const calm = { ...view.calm.pill, ...(isSaving && { holding: undefined }) };
  const lines = peers.map(peer => [peer.replicaId, peer.state, peer.linkOn, peerLine(peer)]);
  const nowMs = Date.now();
  const others = view.devices.others.map(device => {
    const { key, profile, isOurs, isAnother, canTakeOut } = device;
    return [key, profile, deviceLine(device, nowMs), isOurs, isAnother, canTakeOut];
  });
  return JSON.stringify([
    { ...view, status: { ...status, keeping: isSaving || keeping }, calm, devices: others },
    lines,
    view.devices.ownTabs.length,
  ]);
}

export class SessionController {
  view: SessionView | undefined;
  readonly #host: ReactiveControllerHost;
  readonly #following: Following<SpaceSession>;
  #presence: Presence | undefined;
  #silence: number | undefined;
  /** Runs while the screen shows a better status than the real one. */
  #dip: number | undefined;
  /** `view`, serialised for comparison. */
  #viewKey = '';

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    host.addEventListener('network-switched', ({ detail }) => this.setNetwork(detail));
    host.addEventListener('link-switched', ({ detail }) =>
      this.#session?.setLink(detail.replicaId, detail.on),
    );
    host.addEventListener('profile-changed', ({ detail }) => {
      this.#session?.setProfile(detail);
      // The click that ended the name's field may already need the name.
      this.#read();
    });
    host.addEventListener('arrears-dismissed', () => this.#session?.dismissLoss());
    this.#following = new Following(host, session => {
      let hasRead = false;
      const unsubscribe = session.subscribe(() => {
        hasRead = true;
        this.#read();
      });
      let ticks = 0;
      const tick = window.setInterval(() => {
        if (!document.hidden && !hasRead && (++ticks % settledTicks === 0 || !this.#isSettled))
          keysFirst(() => this.#read());
        hasRead = false;
      }, tickMs);
      return () => {
        unsubscribe();
        window.clearInterval(tick);
        window.clearTimeout(this.#silence);
        this.#endDip();
      };
    });
  }
  get #session(): SpaceSession | undefined {
    return this.#following.target;
  }

  get #isSettled(): boolean {
    const status = this.view?.status;
    return (
      this.view?.isSlowed !== true &&
      status?.keeping.type === 'kept' &&
      status.devices.every(({ isCatchingUp }) => !isCatchingUp) &&
      status.peers.every(({ state, ahead, behind }) => state === 'connected' && ahead + behind === 0)
    );
  }

  follow(session: SpaceSession): void {
    if (!this.#following.follow(session)) return;
    this.view = undefined;
    this.#presence = undefined;
    this.#read();
  }

  setNetwork(on: boolean): void {
    if (this.view !== undefined) this.view = { ...this.view, networkSwitch: on };
    this.#session?.setNetwork(on);
    this.#read();
  }

  #read(): void {
    const session = this.#session;
    if (session === undefined) return;
    const status = session.knownStatus();
    const people = session.people();
    const naming = new Naming(session, status, people);
    const labelled = people.map(person => {
      const deviceId = status.peers.find(({ replicaId }) => replicaId === person.replicaId)?.deviceId;
      const { profile } = person;
      return deviceId
        ? { ...person, profile: { ...profile, name: naming.label(deviceId, profile.name) } }
        : person;
    });
    const presence = presenceOf(status, labelled);
    const was = this.#presence;
    const message = was === undefined ? undefined : announcement(was, presence, session.isReader);
    this.#presence = presence;
    if (message !== undefined) this.#hushAfterwards();
    const before = this.view;
    // An announcement that someone is here goes when they do.
    const left = was !== undefined && [...was.here.keys()].some(replicaId => !presence.here.has(replicaId));
    const devices = devicesOf(status, people, session.met(), session.group.persons, {
      nameOf: deviceId => latestName(session, deviceId),
      needsLink: deviceId => needsLink(session, deviceId),
      syncedMs: deviceId => session.mailbox?.holdings.syncedMs(deviceId),
    });
    const missing = session.missing();
    const calm = this.#calmOf(session.visitors?.leaveOut(status) ?? status);
    const view = {
      status,
      calm,
      missing,
      lostCopy: session.lostCopy(),
      isSlowed: session.isSlowed(),
      people: labelled,
      nameNotes: Object.fromEntries(
        [session.deviceId, ...devices.others.map(({ key }) => key as DeviceId)].map(id => [
          id,
          naming.notes(id),
        ]),
      ),
      devices,
      visitors: session.visitors?.among(status) ?? [],
      isProtected: session.isProtected(),
      profile: session.profile(),
      networkSwitch: status.online || status.isLocalOnly === true,
      notKeptSince: status.keeping.type === 'not-kept' ? (before?.notKeptSince ?? Date.now()) : undefined,
      merge: session.merge(),
      isReader: session.isReader,
      lock: session.lockState(),
      mailbox: session.mailbox?.view,
      announcement: message ?? (left ? '' : (before?.announcement ?? '')),
    };
    // While others type, the status is renewed many times a second and says the same. The screens
    // are not drawn again for that.
    const viewKey = shownOf(view);
    if (viewKey === this.#viewKey && before !== undefined) return;
    this.#viewKey = viewKey;
    this.view = view;
    this.#host.requestUpdate();
  }

  /** A keystroke is on only one disk for a moment. A dip is shown only if it lasts. */
  #calmOf(status: SyncStatus): SyncStatus {
    const shown = this.view?.calm;
    if (shown === undefined || !isDip(shown, status)) {
      this.#endDip();
      return status;
    }
    this.#dip ??= window.setTimeout(() => {
      keysFirst(() => {
        this.#endDip();
        // Takes the status as it is by now: what came since is no news of its own.
        const present = this.#session?.knownStatus() ?? status;
        if (this.view !== undefined)
          this.view = { ...this.view, calm: this.#session?.visitors?.leaveOut(present) ?? present };
        this.#read();
      });
    }, dipMs);
    return shown;
  }
  #endDip(): void {
    window.clearTimeout(this.#dip);
    this.#dip = undefined;
  }

  #hushAfterwards(): void {
    window.clearTimeout(this.#silence);
    this.#silence = window.setTimeout(() => {
      if (this.view !== undefined) this.view = { ...this.view, announcement: '' };
      this.#host.requestUpdate();
    }, announcedMs);
  }
}
