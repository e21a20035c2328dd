/** An inspection in words, for a console and for the errors of tests. */
import type { InspectedLack, InspectedLink, InspectedPeer, Inspection } from './inspection.ts';
import { counted } from './waits.ts';

export type NameOf = (peer: InspectedPeer) => string;

/** Names need not be unique, and are people's own text. */
export const labelOf: NameOf = ({ id, name }) =>
  name === undefined ? id.slice(0, 6) : `${JSON.stringify(name)} (${id.slice(0, 6)})`;

const states = {
  connected: 'connected',
  silent: 'silent',
  through: 'reached through others',
  gone: 'not reachable',
} satisfies Record<InspectedLink['state'], string>;

/** One sentence for each peer that lacks something. */
export function describeLacks(lacks: readonly InspectedLack[], nameOf: NameOf): string[] {
  return Array.from(
    Map.groupBy(lacks, ({ who }) => nameOf(who)),
    ([who, its]) =>
      `${who} lacks ${its.map(({ from, changes }) => `${counted(changes, 'change')} from ${nameOf(from)}`).join(', ')}`,
  );
}

export function describeInspection(inspection: Inspection, nameOf = labelOf): string {
  const { self, online, unstored, links, lacks, waits } = inspection;
  return [
    `${nameOf(self)} is ${online ? 'online' : 'offline'}${links.length === 0 ? ', and has met nobody' : ''}`,
    ...(unstored > 0 ? [`its disk lacks ${counted(unstored, 'change')}`] : []),
    ...links.map(
      ({ peer, state, route }) =>
        `${nameOf(peer)} is ${states[state]}${route === undefined ? '' : `, on a ${route} link`}`,
    ),
    ...describeLacks(lacks, nameOf),
    ...new Set(waits),
  ].join('\n  ');
}
