/** Shows how many devices have the new access list, for as long as some lack it. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { PeopleSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import type { SessionView } from '../session/session-controller.ts';
import { needsLink } from '../session/devices.ts';
import { namesOf } from './names.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-lock-progress.styles.ts';

const strings = all.progress;

@customElement('ws-lock-progress')
export class WsLockProgress extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: PeopleSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    const { lock, role, leftOut } = this.view?.lock ?? {};
    if (session === undefined || lock === undefined || role !== 'writer' || leftOut !== undefined)
      return nothing;
    const { devices, keepsLink } = lock;
    const missing = devices.filter(({ hasLock }) => !hasLock).map(({ deviceId }) => deviceId);
    const { unmoved = [], isNew = false } = lock.erasure ?? {};
    const [who, until] = all.erase.unmoved(namesOf(session, unmoved));
    const erasure =
      unmoved.length === 0
        ? nothing
        : html`<div>
            <p><b>${who}</b></p>
            <p class="meaning">${until}</p>
          </div>`;
    if (missing.length === 0 || (isNew && lock.offeredMs !== lock.wallMs)) return erasure;
    const stranded = missing.filter(deviceId => needsLink(session, deviceId));
    const meaning = keepsLink
      ? strings.harmless
      : lock.offeredMs === lock.wallMs
        ? strings.asked
        : strings.meaning;
    return html`${erasure}
      <div>
        <p>
          <b>${strings.count(devices.length - missing.length, devices.length)}</b>
          ${strings.missing(namesOf(session, missing))}
        </p>
        ${stranded.length === 0 ? nothing : html`<p>${strings.needsLink(namesOf(session, stranded))}</p>`}
        ${stranded.length === missing.length ? nothing : html`<p class="meaning">${meaning}</p>`}
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-lock-progress': WsLockProgress;
  }
}
