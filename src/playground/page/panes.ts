/** The network view's panes, for all devices at once. Each row is what that device reports of itself. */
import { html, type TemplateResult } from 'lit';
import { eventList, membershipTable, raftTable, replicationTable } from '../../app/network/tables.ts';
import type { FramedDevice } from './framed-device.ts';
import type { Playground } from './playground.ts';

const pane = (title: string, note: unknown, body: unknown): TemplateResult =>
  html`<section aria-label=${title}>
    <h2>${title}</h2>
    <p class="note">${note}</p>
    <div class="body" tabindex=${title === 'Events' ? -1 : 0}>${body}</div>
  </section>`;

function membershipPane(
  playground: Playground,
  observer: FramedDevice | undefined,
  choose: (name: string) => void,
): TemplateResult {
  const observation = observer?.reading?.observation;
  const note = html`Gossip and phi accrual, as
    <select
      aria-label="Whose view of membership"
      @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}
    >
      ${playground.running.map(({ name }) => html`<option .selected=${name === observer?.name}>${name}</option>`)}
    </select>
    sees it`;
  const options = { caption: 'Members', threshold: observation?.phiThreshold ?? 0 };
  return pane('Membership', note, observation && membershipTable(observation.members, options));
}

/** `observer`: whose view of membership is shown. */
export function panes(
  playground: Playground,
  observer: FramedDevice | undefined,
  choose: (name: string) => void,
): TemplateResult {
  const { running, devices, lastFaultMs, readyMs, startedMs } = playground;
  const copies = running.flatMap(({ reading, actor }) => {
    const own = reading?.observation.copies[0];
    return own ? { ...own, actor } : [];
  });
  const raft = running.flatMap(({ raft: own, actor }) => (own ? { ...own, actor } : []));
  const sinceMs = lastFaultMs ?? startedMs;
  const secondsOf = (atMs: number): string => `${((atMs - sinceMs) / 1000).toFixed(1)} s`;
  const ready = readyMs === undefined ? '' : `: ready after ${secondsOf(readyMs)}`;
  return html`${membershipPane(playground, observer, choose)}
  ${pane(
    'Replication',
    'Vector clocks and Merkle roots',
    replicationTable(copies, log => devices.find(({ replicaId }) => replicaId === log)?.actor),
  )}
  ${pane('Raft', 'Entries by term; dashed ones are not committed', raftTable(raft, {}, true))}
  ${pane(
    'Events',
    lastFaultMs === undefined ? `Since the start${ready}` : 'Since the last fault or repair',
    eventList(playground.eventsSince(sinceMs), secondsOf),
  )}`;
}
