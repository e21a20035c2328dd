import { expect, expectTypeOf, test } from 'vitest';
import type { Value } from '../../crdt/value.ts';
import { useSpaces } from '../spaces.testing.ts';

const { open } = useSpaces();

interface Order {
  id: number;
  note?: string;
  parts: Order[];
}

test(
  'a value may be declared with interface, and what cannot be stored does not compile',
  { tags: 'rest' },
  async () => {
    const space = await open('ana', { signaling: [] });
    const { store, presence, messages } = space;
    const order: Order = { id: 7, parts: [] };
    presence.setState(order);
    messages.send('orders', order);
    messages.subscribe('orders', (heard: Order) => heard.id);
    messages.subscribe('orders', heard => expectTypeOf(heard).toEqualTypeOf<Value>());
    space.document('d').map('m').set('order', order);
    space.document('d').list('l').push(order, 1, 'two', { other: true });
    await store.transact(tx => {
      tx.put('order', order);
      tx.publish('orders', [order]);
      // @ts-expect-error A Date is not a value.
      expect(() => tx.put('bad', { order, at: new Date() })).toThrow(TypeError);
      // @ts-expect-error Nor is undefined.
      expect(() => tx.put('bad', undefined)).toThrow(TypeError);
      // @ts-expect-error Nor is a function.
      expect(() => tx.put('bad', () => 1)).toThrow(TypeError);
    });
    expect((await store.get<Order>('order'))?.id).toBe(7);
    const stock = store.participant<Order>('stock', {
      try: (_, { id }) => id === 7,
      cancel: () => undefined,
    });
    const orders = store.tcc<Order>('order', { stock });
    await orders.start('1', order);
    expect(await orders.result('1')).toMatchObject({ status: 'completed', input: order });
  },
);
