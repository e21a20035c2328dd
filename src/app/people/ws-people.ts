/**
 * The People panel: the members of a space, the user first, with who is online and who lacks which changes.
 * One row each.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { isDoubted, isGone, type DeviceView } from '../session/devices.ts';
import { mayManage, Naming } from '../session/naming.ts';
import type { SessionView } from '../session/session-controller.ts';
import { undosInForce } from '../session/undos.ts';
import { listOf, whenOf } from '../../ui/format.ts';
import { hueClass } from '../../base/hue-class.ts';
import { hueNames } from '../../ui/hue-strings.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { isDrawnName } from './first-profile.ts';
import { nameField } from './name-field.ts';
import { initialsAmong, nameOf } from '../../ui/names.ts';
import { clockText, copiedStrings, deviceLine } from '../session/device-strings.ts';
import { strings } from './strings.ts';
import { load, whenLoaded } from '../chunks.ts';
import { reads } from './member-status.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { icons } from '../../ui/all-icons.ts';
import { styles } from './ws-people.styles.ts';
import './ws-avatar.ts';
import '../../ui/ws-menu.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

@customElement('ws-people')
export class WsPeople extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ type: Boolean }) joining = false;
  /** True for a joiner, until a moment after everything has arrived. */
  @property({ type: Boolean }) guest = false;
  /** The replica whose caret this view follows. */
  @property({ attribute: false }) following: ReplicaId | undefined;
  @state() private choosing = false;

  constructor() {
    super();
    // Undos are recorded in the catalogue.
    let unsubscribe: (() => void) | undefined;
    this.addController({
      hostUpdated: () => {
        if (this.isConnected) unsubscribe ??= this.session?.catalogue.subscribe(() => this.requestUpdate());
      },
      hostDisconnected: () => {
        unsubscribe?.();
        unsubscribe = undefined;
      },
    });
  }

  #self({ profile, status, devices, nameNotes }: SessionView, initials: string): TemplateResult {
    const { forked, clockNote } = status;
    const notes = [
      ...(nameNotes?.[this.session?.deviceId ?? ''] ?? []),
      forked ? copiedStrings : '',
      clockNote === undefined ? '' : clockText(clockNote),
    ];
    const isUnnamed = isDrawnName(profile.name);
    return html`<li class="person self ${isUnnamed ? 'unnamed' : ''}">
      <button
        type="button"
        class="colour"
        aria-expanded=${this.choosing ? 'true' : 'false'}
        aria-controls="hues"
        aria-label=${strings.colourOf(initials)}
        title=${strings.yourColour}
        @click=${() => (this.choosing = !this.choosing)}
      >
        <ws-avatar name=${profile.name} .initials=${initials} colour=${profile.colour}></ws-avatar>
      </button>
      ${nameField(this.session, 'name', strings.yourName)}
      <p class="line">
        ${[strings.you(devices.ownTabs.length), ...notes.filter(note => note !== '')].join(' · ')}
      </p>
      <fieldset id="hues" ?hidden=${!this.choosing}>
        <legend class="sr-only">${strings.yourColour}</legend>
        ${hueNames.map((name, index) => this.#swatch(name, index + 1, profile))}
      </fieldset>
    </li>`;
  }

  /** `profile` may not have the name that was just typed; the session has. */
  #swatch(name: string, colour: number, profile: Profile): TemplateResult {
    return html`<input
      class=${hueClass(colour)}
      type="radio"
      name="hue"
      aria-label=${name}
      title=${name}
      .checked=${live(colour === profile.colour)}
      @change=${() => tell(this, 'profile-changed', { ...(this.session?.profile() ?? profile), colour })}
    />`;
  }

  #device(device: DeviceView, initials: (name: string) => string): TemplateResult {
    const { profile, best, isAnother } = device;
    const name = nameOf(profile.name);
    return html`<li class="person ${isAnother ? 'another' : ''}">
      ${
        isAnother
          ? html`<p class="name">${strings.anotherDevice}</p>`
          : html`<ws-avatar
                name=${profile.name}
                .initials=${initials(profile.name)}
                colour=${profile.colour}
                ?away=${isGone(device)}
                ?doubted=${isDoubted(device)}
              ></ws-avatar>
              <p class="name">${name}</p>`
      }
      <p class="line ${best?.state ?? 'gone'}">
        ${this.view?.nameNotes?.[device.key]?.map(note => `${note} · `)}
        ${reads(device, this.view?.lock) ? strings.standing.reads(isGone(device)) : this.#line(device)}
      </p>
      ${this.#isOut(device) ? html`<p class="line out">${icons.clock}${strings.stillOut}</p>` : nothing}
      <div class="acts">${this.#follow(device, name)} ${this.#menu(device, name)}</div>
    </li>`;
  }

  /** A member's device that is away, and is not known to have everything. */
  #isOut(device: DeviceView): boolean {
    const isMember = this.view?.calm.devices.some(({ deviceId }) => deviceId === device.key) === true;
    return isMember && this.view?.isReader !== true && isGone(device) && device.lacks !== 0;
  }

  #line(device: DeviceView): string {
    const isCutOff = this.view?.status.pill.type === 'offline' && device.best?.state === 'gone';
    return isCutOff ? strings.unreachable : deviceLine(device, Date.now());
  }

  #follow({ best, tabs }: DeviceView, name: string): TemplateResult | typeof nothing {
    if (best?.state !== 'connected' && best?.state !== 'through') return nothing;
    const isFollowed = tabs.some(({ replicaId }) => replicaId === this.following);
    return html`<button
      type="button"
      class="follow"
      aria-pressed=${isFollowed ? 'true' : 'false'}
      aria-label=${strings.followOne(name)}
      @click=${() => tell(this, 'follow-pressed', best.replicaId)}
    >
      ${isFollowed ? strings.following : strings.follow}
    </button>`;
  }

  #menu(device: DeviceView, name: string): TemplateResult | typeof nothing {
    const { key, isOurs, canTakeOut } = device;
    if (this.view?.isReader === true) return nothing;
    const ask = async (type: 'remove' | 'admin'): Promise<void> => {
      await holdTyping(load.accessScreens());
      tell(this, 'lock-asked', { type, device: key as DeviceId, name });
    };
    const item = (label: string, type: 'same' | 'lost') => ({
      label,
      run: () => tell(this, 'person-asked', { type, device: key as DeviceId, name }),
    });
    const { isFounder, admins = [] } = this.session?.access.state ?? {};
    const canPromote =
      (isFounder === true || admins.some(one => one === this.session?.deviceId)) &&
      !admins.includes(key as DeviceId) &&
      !reads(device, this.view?.lock);
    const items = [
      ...(reads(device, this.view?.lock)
        ? []
        : [{ label: strings.changes, run: () => this.#showChanges(key as DeviceId) }]),
      ...(canPromote ? [{ label: strings.makeAdmin, run: () => void ask('admin') }] : []),
      ...(isOurs || reads(device, this.view?.lock) ? [] : [item(strings.isMe, 'same')]),
      ...(canTakeOut ? [item(strings.isLost, 'lost')] : []),
      { label: strings.standing.remove, removes: true, run: () => void ask('remove') },
    ];
    return html`<ws-menu label=${strings.more(name)} .items=${items}>${icons.more}</ws-menu>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    const { others } = view.devices;
    const isVisitor = ({ key }: DeviceView): boolean => view.visitors?.includes(key as DeviceId) === true;
    const visitors = others.filter(isVisitor);
    const initials = initialsAmong(
      [view.profile, ...others.map(({ profile }) => profile)].map(({ name }) => name),
    );
    return html`<section aria-label=${strings.people}>
      ${this.guest ? html`<ws-joining .view=${view} .network=${this.session?.network}></ws-joining>` : nothing}
      <ul>
        ${this.#self(view, initials(view.profile.name))}
        ${repeat(
          others.filter(device => !isVisitor(device)),
          device => device.key,
          device => this.#device(device, initials),
        )}
      </ul>
      ${
        visitors.length === 0
          ? nothing
          : html`<details class="visitors">
              <summary>${strings.visitors(visitors.length)}</summary>
              <p>${strings.aboutVisitors}</p>
              <ul>
                ${repeat(
                  visitors,
                  device => device.key,
                  device => this.#device(device, initials),
                )}
              </ul>
            </details>`
      }
      ${others.length > 0 ? nothing : this.#alone()} ${this.#removed(view)} ${this.#undos()}
      <ws-lock-progress .session=${this.session} .view=${view}></ws-lock-progress>
    </section>`;
  }

  #showChanges(deviceId: DeviceId): void {
    const { session } = this;
    if (session !== undefined)
      void holdTyping(whenLoaded('changes')).then(({ showChanges }) => showChanges(session, deviceId));
  }

  /** Their changes can still be undone. */
  #removed({ lock }: SessionView): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined || !lock?.removed.length || !mayManage(session)) return nothing;
    const naming = new Naming(session);
    const items = lock.removed.map(id => ({ label: naming.label(id), run: () => this.#showChanges(id) }));
    return html`<div class="removed">
      ${strings.removed}<ws-menu label=${strings.removed} .items=${items}>${icons.more}</ws-menu>
    </div>`;
  }

  #undos(): TemplateResult | typeof nothing {
    const { session } = this;
    const undos = session === undefined ? [] : undosInForce(session);
    if (session === undefined || undos.length === 0 || !mayManage(session)) return nothing;
    const naming = new Naming(session);
    const items = undos.map(record => {
      const devices = record.request.type === 'undo' ? record.request.devices : [];
      const names = listOf([...new Set(devices.map(id => naming.label(id)))]);
      return {
        label: `${names} · ${whenOf(record.wallMs, Date.now())}`,
        run: () =>
          void holdTyping(whenLoaded('changes')).then(({ offerTakeBack }) => offerTakeBack(session, record)),
      };
    });
    return html`<div class="removed">
      ${strings.takeBack}<ws-menu label=${strings.takeBack} .items=${items}>${icons.more}</ws-menu>
    </div>`;
  }

  #alone(): TemplateResult {
    if (this.joining) return html`<p class="empty">${strings.looking}</p>`;
    if (this.view?.isReader === true) return html`<p class="empty">${strings.standing.alone}</p>`;
    return html`<div class="empty">
      <p>${strings.alone}</p>
      <button type="button" class="button" @click=${() => tell(this, 'share-pressed')}>
        ${strings.invite}
      </button>
    </div>`;
  }
}

declare global {
  interface HTMLElementEventMap {
    'profile-changed': CustomEvent<Profile>;
  }
  interface HTMLElementTagNameMap {
    'ws-people': WsPeople;
  }
}
