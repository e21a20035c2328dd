/**
 * Anti-entropy between replicas of eight keys, in two ways. Version vectors say which writes a replica has not
 * received. Merkle trees compare the data itself (DeCandia et al. 2007, section 4.7), so they also find what a
 * replica has received and lost.
 */
import { utf8 } from '../../base/bytes.ts';
import type { GraphBlock } from '../../recording/picture.ts';
import { crc32c } from '../../storage/crc32c.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

/** A write: the `counter`th of its author. Of two writes of a key, the later `order` wins. */
interface Row {
  readonly key: string;
  readonly author: number;
  readonly counter: number;
  readonly order: number;
}
interface Replica {
  readonly rows: Map<string, Row>;
  readonly vector: number[];
}
type Message =
  | { readonly type: 'vector'; readonly vector: readonly number[] }
  /** With `vector`, the rows are all that the receiver lacked up to it. */
  | { readonly type: 'rows'; readonly rows: readonly Row[]; readonly vector?: readonly number[] }
  | { readonly type: 'write'; readonly row: Row }
  | { readonly type: 'hashes'; readonly hashes: readonly (readonly [node: number, hash: string])[] }
  | { readonly type: 'want'; readonly keys: readonly string[] };

const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
/** Nodes are numbered as in a heap: the root is 1, the children of n are 2n and 2n + 1, and the leaves come last. */
const firstLeaf = keys.length;
const slow = { kind: 'text', delayMs: 200 } as const;
const vectorText = (vector: readonly number[]): string => `[${vector.join(' ')}]`;

function hashOf(replica: Replica, node: number): string {
  const content =
    node >= firstLeaf
      ? JSON.stringify(replica.rows.get(keys[node - firstLeaf] ?? '') ?? null)
      : hashOf(replica, 2 * node) + hashOf(replica, 2 * node + 1);
  return crc32c(utf8(content)).toString(16).padStart(8, '0');
}

/** Two trees, leaves to leaves. */
function treesOf(pair: readonly (readonly [name: string, replica: Replica])[]): GraphBlock {
  const nodes: GraphBlock['nodes'][number][] = [];
  const edges: GraphBlock['edges'][number][] = [];
  for (const [side, [name, replica]] of pair.entries()) {
    const offset = nodes.length - 1;
    for (let node = 1; node < 2 * firstLeaf; node++) {
      const depth = Math.floor(Math.log2(node));
      const tone = new Set(pair.map(([, one]) => hashOf(one, node))).size > 1 ? 'broken' : 'muted';
      const key = keys[node - firstLeaf];
      const hash = hashOf(replica, node).slice(0, 4);
      const text =
        key === undefined ? (node === 1 ? `${name}: root ${hash}` : hash) : replica.rows.has(key) ? key : '–';
      const x = (300 * (node - 2 ** depth + 0.5)) / 2 ** depth;
      nodes.push({ text, x, y: side === 0 ? 11 + 27 * depth : 203 - 27 * depth, tone });
      if (node > 1) edges.push({ from: offset + (node >> 1), to: offset + node, tone });
    }
  }
  const note =
    'A leaf is a key, and – a missing one. Every other node is the hash of its two children. Red: the two replicas differ there.';
  return { type: 'graph', title: 'Merkle trees', height: 214, nodes, edges, note };
}

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  const replicas: Replica[] = [];
  const cost = { hashes: 0, rows: 0 };
  let writes = 0;

  function start(host: Host<Message>, replica: Replica): Process<Message> {
    const { device } = host;
    const { rows, vector } = replica;
    const store = (row: Row): void => {
      if (row.order > (rows.get(row.key)?.order ?? 0)) rows.set(row.key, row);
    };
    const sendHashes = (to: number, nodes: readonly number[]): void => {
      cost.hashes += nodes.length;
      const hashes = nodes.map(node => [node, hashOf(replica, node)] as const);
      host.send(
        to,
        { type: 'hashes', hashes },
        nodes[0] === 1 ? 'root hash' : `${nodes.length} hashes`,
        slow,
      );
    };
    const sendRows = (to: number, sent: readonly Row[], upTo?: readonly number[]): void => {
      const words = `rows: ${sent.map(({ key }) => key).join(', ') || 'none'}`;
      host.send(to, { type: 'rows', rows: sent, ...(upTo && { vector: [...upTo] }) }, words, slow);
    };
    const repair = (to: number, differing: readonly string[]): void => {
      const sent = differing.flatMap(key => rows.get(key) ?? []);
      cost.rows += sent.length;
      if (sent.length > 0) sendRows(to, sent);
    };
    function compare(from: number, hashes: readonly (readonly [number, string])[]): void {
      const differing = hashes.flatMap(([node, hash]) => (hash === hashOf(replica, node) ? [] : node));
      const leaves = differing.flatMap(node => keys[node - firstLeaf] ?? []);
      if (leaves.length > 0) {
        repair(from, leaves);
        host.send(from, { type: 'want', keys: leaves }, `want ${leaves.join(', ')}`, slow);
      } else if (differing.length > 0)
        sendHashes(
          from,
          differing.flatMap(node => [2 * node, 2 * node + 1]),
        );
    }
    function write(key: string): void {
      const row = { key, author: device, counter: (vector[device] ?? 0) + 1, order: ++writes };
      vector[device] = row.counter;
      store(row);
      for (const to of names.keys())
        if (to !== device) host.send(to, { type: 'write', row }, `write ${key}`, { kind: 'text' });
    }
    const others = names.filter((_, other) => other !== device);
    return {
      receive(from, message) {
        switch (message.type) {
          case 'write':
            // An entry of the vector covers all earlier writes of its author, so a write after a gap must wait.
            if (message.row.counter !== (vector[from] ?? 0) + 1) return;
            vector[from] = message.row.counter;
            store(message.row);
            return;
          case 'vector':
            sendRows(
              from,
              [...rows.values()].filter(row => row.counter > (message.vector[row.author] ?? 0)),
              vector,
            );
            return;
          case 'rows':
            message.rows.forEach(store);
            message.vector?.forEach(
              (count, author) => (vector[author] = Math.max(count, vector[author] ?? 0)),
            );
            return;
          case 'hashes':
            compare(from, message.hashes);
            return;
          case 'want':
            repair(from, message.keys);
        }
      },
      ask(request, reply) {
        const [, verb, object = ''] = /^(write|lose|vectors with|trees with) (.+)$/.exec(request) ?? [];
        const peer = others.includes(object) ? names.indexOf(object) : undefined;
        if (verb === 'write' && keys.includes(object)) write(object);
        else if (verb === 'lose' && rows.delete(object))
          host.note('refusal', `loses ${object} to a disk fault`, `loses ${object}`);
        else if (verb === 'vectors with' && peer !== undefined)
          host.send(peer, { type: 'vector', vector: [...vector] }, `vector ${vectorText(vector)}`, slow);
        else if (verb === 'trees with' && peer !== undefined) sendHashes(peer, [1]);
        else {
          reply('failed', 'not possible');
          return;
        }
        reply('ok', 'done');
        host.clearAnswer();
      },
      show: () => ({
        role: 'replica',
        badges: [
          { label: 'Vector', text: vectorText(vector) },
          { label: 'Keys', text: keys.filter(key => rows.has(key)).join(' ') || 'none', tone: 'lit' },
        ],
        offers: [
          ...others.flatMap(name => [`vectors with ${name}`, `trees with ${name}`]),
          ...keys.map(key => `${rows.has(key) ? 'lose' : 'write'} ${key}`),
        ],
      }),
    };
  }

  return {
    install(device) {
      const replica = { rows: new Map<string, Row>(), vector: names.map(() => 0) };
      replicas[device] = replica;
      return host => start(host, replica);
    },
    panel: () => [
      treesOf(replicas.slice(0, 2).map((replica, device) => [names[device] ?? '', replica] as const)),
      {
        type: 'table',
        title: 'Version vectors',
        columns: names.map(name => `by ${name}`),
        rows: replicas.map(({ vector }, device) => ({
          head: names[device] ?? '',
          cells: vector.map(String),
        })),
      },
    ],
    verdict() {
      const areEqual = (textOf: (replica: Replica) => string): boolean =>
        new Set(replicas.map(textOf)).size === 1;
      const differ = areEqual(({ vector }) => vector.join())
        ? 'The vectors are equal, but the data differs.'
        : 'The vectors differ.';
      const state = areEqual(replica => hashOf(replica, 1)) ? 'All replicas have the same data.' : differ;
      const sent = ` Comparing trees has sent ${cost.hashes} ${cost.hashes === 1 ? 'hash' : 'hashes'}, and ${cost.rows} of ${keys.length} rows.`;
      return { holds: true, words: cost.hashes === 0 ? state : state + sent };
    },
  };
};
