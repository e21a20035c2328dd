/** The map as a table: each device's role, what its user is shown, and whom it is linked with. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { LinkChange, MessageKind } from '../../recording/recording.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { linkText, roleText } from '../../recording/diagram/label-text.ts';

@customElement('lab-devices')
export class LabDevices extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: block;
        height: 100%;
        padding: 60px 16px 16px;
        overflow: auto;
        font-size: 13.5px;
        line-height: 20px;
      }
      table {
        width: 100%;
        border-collapse: collapse;
      }
      th,
      td {
        padding: 6px 14px 6px 0;
        border-top: 1px solid var(--line-soft);
        text-align: left;
        vertical-align: top;
      }
      thead th {
        border: 0;
        color: var(--ink-3);
        font-weight: 400;
      }
      button {
        color: var(--thread);
        font-weight: 600;
      }
    `,
  ];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ attribute: false }) kinds: ReadonlySet<MessageKind> = new Set();

  /** The state of its outgoing links: `whole: Bo; cut: Cleo, Dov`. */
  #links(device: DeviceIndex): string {
    const { timeline, ms } = this;
    const by = new Map<LinkChange['state'], string[]>();
    timeline.devices.forEach((name, other) => {
      if (other === device) return;
      const state = timeline.link(device, other, ms);
      by.set(state, [...(by.get(state) ?? []), name]);
    });
    return [...by].map(([state, names]) => `${linkText[state]}: ${names.join(', ')}`).join('; ');
  }

  override render(): TemplateResult {
    const { timeline, ms } = this;
    const underWay = timeline.underWay(ms, this.kinds).map(({ message }) => message);
    return html`<table>
      <thead>
        <tr>
          <th scope="col">Device</th>
          <th scope="col">Is</th>
          <th scope="col">Its user is told</th>
          <th scope="col">Links to</th>
          <th scope="col">Under way from it</th>
        </tr>
      </thead>
      <tbody>
        ${timeline.devices.map((name, device) => {
          const known = timeline.knowledge(device, ms);
          const bookings = timeline.bookings(device, ms).map(({ place, words }) => `${place}: ${words}`);
          const sent = underWay.filter(({ from }) => from === device);
          return html`<tr>
            <th scope="row">
              <button type="button" @click=${() => tell(this, 'device-opened', device)}>${name}</button>
            </th>
            <td>${roleText(known, other => timeline.nameOf(other))}</td>
            <td>${[known?.status ?? '', ...bookings].filter(words => words !== '').join(' · ')}</td>
            <td>${this.#links(device)}</td>
            <td>${sent.map(({ to, words }) => `${words} to ${timeline.nameOf(to)}`).join('; ')}</td>
          </tr>`;
        })}
      </tbody>
    </table>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-devices': LabDevices;
  }
}
