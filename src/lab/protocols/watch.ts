/**
 * A key-value watch on the group's own store (`Revisions` and `Watch`), served by the first device. The
 * second device asks for changes after the last revision that it has seen. The third gets plain
 * notifications, which are lost while it is away.
 */
import { utf8 } from '../../base/bytes.ts';
import type { Version } from '../../consensus/machine/commands.ts';
import { Revisions } from '../../consensus/machine/revisions.ts';
import { Watch } from '../../consensus/machine/watch.ts';
import type { Cell } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

interface Change {
  readonly revision: number;
  readonly words: string;
}
type Message =
  | { readonly type: 'watch'; readonly from: number }
  | { readonly type: 'changes'; readonly from: number; readonly changes: readonly Change[] }
  /** The history is compacted: the current state, in place of the changes. */
  | { readonly type: 'state'; readonly revision: number; readonly changes: readonly Change[] };

const [server, watcher, listener] = [0, 1, 2];
const everything = { from: '' };
const renewEveryMs = 1500;

const changeOf = ({ key, value, revision }: Version): Change => ({
  revision,
  words: `${key}=${new TextDecoder().decode(value)}`,
});
const revisionsOf = (changes: readonly Change[]): string =>
  `rev ${changes.map(({ revision }) => revision).join(', ')}`;

export const protocol: Protocol<Message> = ({ names }) => {
  let store = new Revisions();
  const history: Change[] = [];
  /** By device: the revisions that it has seen, and the one up to which it needs no more. */
  const clients = names.map(() => ({ seen: new Set<number>(), upTo: 0 }));

  function serve(host: Host<Message>): Process<Message> {
    const send = (to: number, from: number): void => {
      const taken = new Watch(everything, from).take(store);
      if (taken.ok) {
        const changes = taken.changes.map(changeOf);
        if (changes.length > 0) host.send(to, { type: 'changes', from, changes }, revisionsOf(changes));
        return;
      }
      const read = store.range(everything);
      if (read.ok)
        host.send(
          to,
          { type: 'state', revision: read.revision, changes: read.items.map(changeOf) },
          'compacted: full state',
        );
    };
    return {
      receive: (from, message) => {
        if (message.type === 'watch') send(from, message.from);
      },
      ask: (request, reply) => {
        const [, key, value = ''] = /^put (\w+)=(\w+)$/.exec(request) ?? [];
        if (request === 'compact') store.compact(store.revision);
        else if (key === undefined) {
          reply('failed', 'unknown request');
          return;
        } else {
          store.transact([{ type: 'put', key, value: utf8(value) }]);
          history.push({ revision: store.revision, words: `${key}=${value}` });
          for (const to of [watcher, listener]) send(to, store.revision);
        }
        reply('ok', `rev ${store.revision}`);
      },
      show: () => ({
        role: `store at revision ${store.revision}`,
        offers: ['put door=open', 'put door=shut', 'compact'],
      }),
    };
  }
  function follow(host: Host<Message>, client: (typeof clients)[number]): Process<Message> {
    const resumes = host.device === watcher;
    const renew = (): void => {
      host.send(server, { type: 'watch', from: client.upTo + 1 }, `watch from rev ${client.upTo + 1}`, {
        kind: 'vote',
      });
      host.after(renewEveryMs, renew);
    };
    if (resumes) renew();
    return {
      receive: (_, message) => {
        // A watcher accepts nothing beyond a gap: its next renewal fetches all of it in order.
        if (
          message.type === 'watch' ||
          (resumes && message.type === 'changes' && message.from > client.upTo + 1)
        )
          return;
        for (const { revision } of message.changes) client.seen.add(revision);
        client.upTo = Math.max(client.upTo, message.type === 'state' ? message.revision : 0, ...client.seen);
      },
      ask: (_, reply) => reply('failed', 'unknown request'),
      show: () => ({
        role: resumes ? 'watches by revision' : 'gets notifications',
        badges: [{ label: 'Seen', text: [...client.seen].sort((a, b) => a - b).join(', ') || 'nothing' }],
      }),
    };
  }

  const missedBy = (device: number): readonly Change[] =>
    history.filter(
      ({ revision }) =>
        revision < (clients[device]?.upTo ?? 0) && clients[device]?.seen.has(revision) !== true,
    );
  const cellOf = (device: number, change: Change): Cell => {
    if (clients[device]?.seen.has(change.revision) === true) return { text: 'seen', tone: 'safe' };
    return missedBy(device).includes(change)
      ? { text: 'missed', tone: 'broken' }
      : { text: 'not yet', tone: 'muted' };
  };
  return {
    install: device => {
      const client = (clients[device] = { seen: new Set<number>(), upTo: 0 });
      if (device === server) [store, history.length] = [new Revisions(), 0];
      return host => (device === server ? serve(host) : follow(host, client));
    },
    panel: () => [
      {
        type: 'table',
        title: 'The store’s history',
        columns: ['change', `${names[watcher] ?? ''}’s watch`, `${names[listener] ?? ''}’s notices`],
        rows: history.map(change => ({
          head: `rev ${change.revision}`,
          cells: [
            { text: change.words, isStruck: change.revision < store.compactedRevision },
            cellOf(watcher, change),
            cellOf(listener, change),
          ],
        })),
        note:
          store.compactedRevision > 0 ? 'Struck out: compacted, so no watch can resume there.' : undefined,
      },
    ],
    verdict: () => {
      const [own = [], plain = []] = [watcher, listener].map(missedBy);
      const watch =
        own.length === 0
          ? 'The watch has skipped nothing.'
          : `The watch was told that ${revisionsOf(own)} is compacted, and read the state again.`;
      return {
        holds: true,
        words: plain.length === 0 ? watch : `${watch} Plain notifications have lost ${revisionsOf(plain)}.`,
      };
    },
  };
};
