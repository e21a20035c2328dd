/** The popovers: partitions, a device's faults, and the things to try. */
import { html, nothing, type TemplateResult } from 'lit';
import { chip } from '../../app/network/tables.ts';
import type { FramedDevice } from './framed-device.ts';
import { linkFaults, lossyShare, slowDelayMs, type LinkFault } from './network-faults.ts';
import type { Playground } from './playground.ts';
import { leadersMinority, stories } from './stories.ts';
import type { Story } from './story.ts';

const sideNames = ['A', 'B', 'C', 'D'];
const faultLabels = { cut: 'Cut', slow: 'Slow', lossy: 'Lossy' } as const;

/** Below the button that opens it, and inside the window. */
function place({ target, newState }: ToggleEvent): void {
  const menu = target as HTMLElement;
  const opener = (menu.getRootNode() as ShadowRoot).querySelector(`[popovertarget="${menu.id}"]`);
  if (newState !== 'open' || opener === null) return;
  const { bottom, right } = opener.getBoundingClientRect();
  const width = Math.min(320, innerWidth - 16);
  menu.style.top = `${String(bottom + 4)}px`;
  menu.style.left = `${String(Math.max(8, right - width))}px`;
  menu.style.width = `${String(width)}px`;
  menu.style.maxHeight = `${String(innerHeight - bottom - 12)}px`;
}

const menu = (id: string, label: string, content: TemplateResult): TemplateResult =>
  html`<div class="menu" id=${id} popover role="group" aria-label=${label} @beforetoggle=${place}>
    ${content}
  </div>`;

function item(label: unknown, run: () => void, isDisabled = false): TemplateResult {
  const choose = ({ currentTarget }: Event): void => {
    (currentTarget as HTMLElement).closest<HTMLElement>('[popover]')?.hidePopover();
    run();
  };
  return html`<button type="button" class="item" ?disabled=${isDisabled} @click=${choose}>${label}</button>`;
}

const toggle = (text: string, label: string, isPressed: boolean, run: () => void): TemplateResult =>
  html`<button
    type="button"
    class="toggle"
    aria-label=${label}
    aria-pressed=${isPressed ? 'true' : 'false'}
    @click=${run}
  >
    ${text}
  </button>`;

export function partitionMenu(playground: Playground): TemplateResult {
  const { devices, leader, faults } = playground;
  const minority = leadersMinority(playground);
  const namesOf = (some: readonly FramedDevice[]): string => some.map(({ name }) => name).join(', ');
  const preset = (title: string, side: readonly FramedDevice[]): TemplateResult =>
    item(
      html`<b>${title}</b>
        <small>${namesOf(side)} | ${namesOf(devices.filter(one => !side.includes(one)))}</small>`,
      () => playground.splitOff(side),
      side.length === 0,
    );
  const followers = playground.running.filter(device => device !== leader).slice(-minority.length);
  const row = (device: FramedDevice): TemplateResult =>
    html`<div class="row">
      <span>${chip(device.actor)}${device.name}</span>
      ${sideNames.map((text, side) =>
        toggle(text, `${device.name} on side ${text}`, faults.sideOf(device.name) === side, () =>
          playground.moveTo(device, side),
        ),
      )}
    </div>`;
  return menu(
    'partition',
    'Partition',
    html`${preset('The leader in the minority', minority)} ${preset('The leader in the majority', followers)}
      <p>Or give each device a side</p>
      ${devices.map(row)}`,
  );
}

export function deviceMenu(
  playground: Playground,
  device: FramedDevice,
  attempt: (job: Promise<void>) => void,
): TemplateResult {
  const { name, state, backup } = device;
  const others = playground.devices.filter(one => one !== device);
  const row = (to: string, peers: readonly FramedDevice[]): TemplateResult => {
    const has = (fault: LinkFault): boolean =>
      peers.every(peer => playground.faults.linkFault(name, peer.name) === fault);
    return html`<div class="row">
      <span>to ${to}</span>
      ${linkFaults.map(fault =>
        toggle(faultLabels[fault], `${faultLabels[fault]}: ${name} to ${to}`, has(fault), () =>
          playground.setLinkFault(device, peers, has(fault) ? undefined : fault),
        ),
      )}
    </div>`;
  };
  const isRunning = state.type === 'running';
  return menu(
    `menu-${name}`,
    `Faults of ${name}`,
    html`${state.type === 'crashed' ? item('Restart from disk', () => playground.restart(device)) : item('Crash', () => playground.crash(device), !playground.canCrash(device))}
      ${item('Back up the disk', () => attempt(device.backUp()), !isRunning)}
      ${backup === undefined ? nothing : item('Restore the backup', () => attempt(playground.restore(device)), !device.canRestore)}
      ${backup === undefined || device.canRestore ? nothing : html`<p>Raft is safe only if a voter keeps its disk.</p>`}
      <p>What ${name} sends. Slow adds ${slowDelayMs / 1000} s, and lossy drops ${lossyShare * 100} %.</p>
      ${row('all', others)} ${others.map(peer => row(peer.name, [peer]))}`,
  );
}

export const storyMenu = (begin: (story: Story) => void): TemplateResult =>
  menu(
    'stories',
    'Things to try',
    html`${stories.map(story => item(html`<b>${story.title}</b> <small>${story.shows}</small>`, () => begin(story)))}`,
  );
