/**
 * Tells a joiner, on any screen size, how far joining has come, then where they are and with whom, and when the
 * space works offline. It stands below the document, and takes no focus.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { DeviceId } from '../../base/ids.ts';
import { icons } from '../../ui/all-icons.ts';
import { base, tones } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import { nameOf } from '../../ui/names.ts';
import type { DocumentsView } from '../documents/documents-controller.ts';
import { appRoot } from '../session/app-root.ts';
import { isAlwaysOn } from '../session/devices.ts';
import { offlineCopy } from '../session/offline-copy.ts';
import { linkRoot } from '../session/public-root.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { arrivalStrings as strings } from './joining-strings.ts';

/** For how long the last sentence stays. */
const readMs = 10_000;

const styles = css`
  section {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 12px;
    padding: 10px 16px;
    border-top: 1px solid var(--line);
    background: var(--paper);
    line-height: 20px;
  }
  div {
    flex: 0 1 auto;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  small {
    display: block;
    color: var(--ink-2);
    font-size: 13px;
  }
  span,
  button {
    flex: none;
  }
  @media (max-width: 699px) {
    div {
      flex-grow: 1;
    }
  }
`;

@customElement('ws-arrival')
export class WsArrival extends LitElement {
  static override styles = [base, tones, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) documents: DocumentsView | undefined;
  /** All that the others had at first is here. */
  @property({ type: Boolean }) arrived = false;
  /** Whether the app itself loads without a network. Undefined while it is being copied. */
  @state() private isAppStored: boolean | undefined;
  /** A playground's device joins by itself, and is never used offline. */
  @state() private isClosed = linkRoot !== appRoot;
  /** It stays true: later edits are stored as they come. */
  #isSpaceStored = false;
  #timer: number | undefined;
  /** `view` is not renewed when only the disk has caught up. */
  readonly #following = new Following<SpaceSession>(this, session =>
    session.subscribe(() => this.#isSpaceStored || this.requestUpdate()),
  );

  constructor() {
    super();
    void offlineCopy.promise.then(isStored => (this.isAppStored = isStored));
  }

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
    this.#isSpaceStored ||= this.arrived && this.session?.status().whole === true;
    if (this.#isSpaceStored && this.isAppStored !== undefined)
      this.#timer ??= window.setTimeout(() => (this.isClosed = true), readMs);
  }

  /** A space without a name goes by its first document's, as in the list of spaces. */
  get #spaceName(): string {
    const [name = '', first] = [this.documents?.name, this.documents?.documents[0]];
    return name || (first?.placeholder === undefined ? (first?.shown ?? '') : '');
  }

  #people({ devices, calm }: SessionView): string[] {
    const { session } = this;
    const isMember = (key: string): boolean =>
      calm.devices.some(({ deviceId }) => deviceId === key) &&
      !(session && isAlwaysOn(session, key as DeviceId));
    return devices.others.flatMap(({ key, isAnother, isOurs, profile }) =>
      isAnother || isOurs || !isMember(key) ? [] : nameOf(profile.name),
    );
  }

  override render(): TemplateResult | typeof nothing {
    const { view, arrived } = this;
    if (view === undefined || this.isClosed) return nothing;
    const isReady = this.#isSpaceStored && this.isAppStored === true;
    const offline =
      this.#isSpaceStored && this.isAppStored === false ? strings.notOffline : strings.preparing;
    const isFound = view.status.devices.length > 0;
    const [title, detail] = arrived
      ? [
          strings.joined(this.#spaceName),
          `${strings.people(this.#people(view))} ${isReady ? strings.ready : offline}`,
        ]
      : [strings.joining, isFound ? strings.receiving : strings.looking];
    return html`<section aria-label=${strings.label}>
      <span class=${isReady ? 'safe' : 'calm'}>${isReady ? icons.kept : icons.keeping}</span>
      <div aria-live="polite"><b dir="auto">${title}</b> <small>${detail}</small></div>
      ${arrived ? html`<button type="button" class="button quiet" @click=${() => (this.isClosed = true)}>${strings.hide}</button>` : nothing}
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-arrival': WsArrival;
  }
}
