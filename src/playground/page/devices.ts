/** The row of devices. A frame is never moved in the DOM, which would reload it: CSS orders the sides. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { chip } from '../../app/network/tables.ts';
import '../../ui/ws-switch.ts';
import type { FrameHost } from '../device.ts';
import type { FramedDevice } from './framed-device.ts';
import { deviceMenu } from './menus.ts';
import type { Playground } from './playground.ts';

const frameAddress = 'device.html';
/** Some hosts redirect it to `device`. The page's `frame-src` does not check the path after a redirect. */
const framePath = /\/device(?:\.html)?$/;

function statusOf({ state, raft, reading }: FramedDevice): string {
  if (state.type === 'elsewhere') return 'in another space';
  if (state.type !== 'running') return state.type;
  if (reading?.isOnline === false) return 'switched off';
  if (raft === undefined || raft.role === 'none') return 'joining';
  if (reading?.hasQuorum === false) return 'no quorum';
  return raft.role === 'leader' ? `leader, term ${String(raft.term)}` : raft.role;
}

/** The page's policy has refused a navigation, and the browser shows its own page there. */
function bringBack({ target }: Event): void {
  const frame = target as HTMLIFrameElement;
  if (!framePath.test(frame.contentDocument?.location.pathname ?? '')) frame.src = frameAddress;
}

function frameOf(device: FramedDevice, host: FrameHost): TemplateResult {
  const isLive = host === device.host;
  return html`<iframe
    .playgroundHost=${isLive ? host : undefined}
    src=${frameAddress}
    title=${isLive ? device.name : `${device.name}, crashed`}
    ?hidden=${!isLive}
    @load=${bringBack}
  ></iframe>`;
}

interface RowOptions {
  /** The one that a phone shows. */
  readonly shown: FramedDevice | undefined;
  readonly attempt: (job: Promise<void>) => void;
}

export function deviceRow(playground: Playground, { shown, attempt }: RowOptions): TemplateResult {
  const { sides, faults, devices } = playground;
  const column = (device: FramedDevice): TemplateResult => {
    const { name, reading, state } = device;
    const links = devices.flatMap(peer => {
      const fault = faults.linkFault(name, peer.name);
      return fault === undefined ? [] : `${fault} to ${peer.name}`;
    });
    return html`<article
      class="order-${2 * sides.findIndex(side => side.includes(device))} ${device === shown ? 'shown' : ''}"
      aria-label=${name}
    >
      <header>
        ${chip(device.actor, state.type !== 'running')}<b>${name}</b>
        <small class="status">${statusOf(device)}</small>
        <ws-switch
          label="Network of ${name}"
          ?hidden=${reading === undefined}
          .checked=${live(reading?.isOnline === true)}
          @change=${() => playground.setNetwork(device, reading?.isOnline !== true)}
        ></ws-switch>
        <button type="button" class="more" popovertarget="menu-${name}" aria-label="Faults of ${name}">
          ⋯
        </button>
        ${deviceMenu(playground, device, attempt)}
      </header>
      <div class="screen">
        ${repeat(
          device.hosts,
          host => host,
          host => frameOf(device, host),
        )}
        ${
          state.type === 'crashed'
            ? html`<div class="crashed">
                <p>${name} has crashed, without a goodbye.</p>
                <button type="button" class="button" @click=${() => playground.restart(device)}>
                  Restart from disk
                </button>
              </div>`
            : nothing
        }
      </div>
      ${links.length === 0 ? nothing : html`<p class="links">Sending: ${links.join(', ')}</p>`}
    </article>`;
  };
  return html`${repeat(devices, device => device, column)}
  ${sides.slice(1).map((_side, at) => html`<div class="cut order-${2 * at + 1}"><span>partition</span></div>`)}`;
}

/** On a phone, which device shows. */
export const devicePicker = (
  { sides }: Playground,
  shown: FramedDevice | undefined,
  show: (name: string) => void,
): TemplateResult =>
  html`<nav class="picker" aria-label="Devices">
    ${sides.map(
      side =>
        html`<span
          >${side.map(
            device =>
              html`<button
                type="button"
                aria-pressed=${device === shown ? 'true' : 'false'}
                @click=${() => show(device.name)}
              >
                ${chip(device.actor, device.app === undefined)}${device.name}
              </button>`,
          )}</span
        >`,
    )}
  </nav>`;
