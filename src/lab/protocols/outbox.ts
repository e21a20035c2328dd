/**
 * Two shops store an order and have a mail sent for it. The first commits and then sends: a dual
 * write. The second commits the message with the order, and the store's relay sends it.
 */
import type { Cell } from '../../recording/picture.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { SingleNode } from '../../replica/store/single-node.ts';
import { storedIn } from '../../replica/store/watch.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';
import { dataOf, StoreDevice, type Call } from './store-device.ts';

interface Mail {
  readonly id: string;
  readonly order: number;
}

const [dual, outbox, mailer] = [0, 1, 2];
/** From the decision to send until the message leaves. */
const connectMs = 500;

export const protocol: Protocol<Call<Mail>> = setup => {
  const nodes = setup.names.map(() => new SingleNode());
  /** Mails that the dual write is still sending. They exist only in its memory. */
  let inMemory = 0;
  const count = (device: number, key: string): number => Number(dataOf(nodes[device]).get(key) ?? 0);
  const waiting = (shop: number): number => {
    if (shop === dual) return setup.isUp(dual) ? inMemory : 0;
    const machine = nodes[shop]?.machine;
    return machine === undefined ? 0 : storedIn(machine, prefixRange('store/outbox/')).size;
  };
  const lost = (shop: number): number =>
    Math.max(0, count(shop, 'orders') - count(mailer, `mails/${shop}`) - waiting(shop));

  function shop(host: Host<Call<Mail>>, store: StoreDevice<Mail>): Process<Call<Mail>> {
    const send = (mail: Mail, done: (isAccepted: boolean | undefined) => void): void =>
      host.after(connectMs, () => store.call(mailer, mail, `mail for order ${mail.order}`, done));
    if (host.device === dual) inMemory = 0;
    else store.relayTo(mailer, ({ id, body }, done) => send({ id, order: Number(body) }, done));
    return {
      receive: (from, message) => store.receive(from, message, () => undefined),
      ask(request, reply) {
        if (request !== 'order') {
          reply('failed', 'unknown request');
          return;
        }
        const order = count(host.device, 'orders') + 1;
        store.transact(
          tx => {
            tx.put('orders', order);
            if (host.device === outbox) tx.publish(String(mailer), order);
          },
          () => {
            host.note('writes', `Order ${order} commits`, 'commit');
            reply('ok', 'committed');
            if (host.device !== dual) return;
            inMemory++;
            send({ id: `order ${order}`, order }, () => inMemory--);
          },
        );
      },
      show: () => ({
        role: host.device === dual ? 'dual write' : 'outbox',
        offers: ['order'],
        badges: [
          { label: host.device === dual ? 'In memory' : 'In the outbox', text: String(waiting(host.device)) },
        ],
      }),
    };
  }
  const mail = (store: StoreDevice<Mail>): Process<Call<Mail>> => ({
    receive: (from, message) =>
      store.receive(from, message, ({ id }, answer) =>
        store.transact(
          tx => {
            const isNew = tx.once(id);
            const key = `${isNew ? 'mails' : 'duplicates'}/${from}`;
            tx.put(key, Number(tx.get(key) ?? 0) + 1);
            return isNew;
          },
          isNew => answer(true, isNew ? 'sent' : 'seen before'),
        ),
      ),
    ask: (_, reply) => reply('failed', 'unknown request'),
    show: () => ({ role: 'sends each mail once' }),
  });

  const row = (head: string, cell: (shop: number) => Cell) => ({ head, cells: [dual, outbox].map(cell) });
  return {
    install: device => {
      const node = (nodes[device] = new SingleNode());
      return host =>
        device >= mailer ? mail(new StoreDevice(host, node)) : shop(host, new StoreDevice(host, node));
    },
    panel: () => [
      {
        type: 'table',
        title: 'Orders and their mails',
        columns: ['dual write', 'outbox'],
        rows: [
          row('orders committed', one => String(count(one, 'orders'))),
          row('mails still to send', one =>
            waiting(one) === 0
              ? '0'
              : { text: `${waiting(one)} ${one === dual ? 'in memory' : 'on disk'}`, tone: 'waiting' },
          ),
          row('mails sent', one => String(count(mailer, `mails/${one}`))),
          row('duplicates ignored', one => String(count(mailer, `duplicates/${one}`))),
          row('mails lost', one => ({ text: String(lost(one)), tone: lost(one) > 0 ? 'broken' : 'safe' })),
        ],
      },
    ],
    verdict: () => ({
      holds: lost(dual) + lost(outbox) === 0,
      words: `Mails lost by the dual write: ${lost(dual)}. By the outbox: ${lost(outbox)}; it has sent ${count(mailer, `mails/${outbox}`)}, and ${count(mailer, `duplicates/${outbox}`)} came twice.`,
    }),
  };
};
