/**
 * The pane that shows whether the replicas have converged: their vector clocks and Merkle roots. A fingerprint,
 * drawn as a woven pattern, is the same on every screen if they have.
 */
import { css, html, type TemplateResult } from 'lit';
import type { ReplicaId } from '../../../base/ids.ts';
import { nameOf } from '../../../ui/names.ts';
import type { Actor } from '../observation.ts';
import { copyText } from '../network-strings.ts';
import { replicationTable } from '../tables.ts';
import { strings } from '../view-strings.ts';
import '../ws-weave.ts';
import { actorOf, peerOf, rowLabelOf, type Pane, type Watched } from './pane.ts';

/** The writer of a log that is no member any more, if its device is known. */
function closedTabOf({ session }: Watched, id: ReplicaId): Actor | undefined {
  if (session.replica.deviceOf(id) === undefined) return undefined;
  const { name, colour } = session.writerOf(id).profile;
  return { id, name: nameOf(name), colour, tab: undefined };
}

function draw(watched: Watched): TemplateResult {
  const { copies, self } = watched.observation;
  return html`${replicationTable(copies, log => actorOf(watched, log) ?? closedTabOf(watched, log), {
      label: ({ actor }) => rowLabelOf(watched, actor),
      summary: ({ actor }) => (actor === self ? strings.thisCopy : copyText(peerOf(watched, actor))),
    })} <ws-weave .fingerprint=${watched.reading.fingerprint} title=${strings.samePatternOn}></ws-weave>`;
}

export const replication: Pane = {
  column: 2,
  order: 1,
  title: strings.replication,
  note: () => strings.clocksAndRoots,
  draw,
  styles: css`
    td.copy {
      padding: 0;
    }
  `,
};
