/** Checks that what a member reports as promised or accepted is on its disk before the message is sent. */
import { boundTo, nothingAccepted } from '../../consensus/caspaxos/acceptor.ts';
import { compareBallots } from '../../consensus/caspaxos/ballot.ts';
import { decodeMessage } from '../../consensus/caspaxos/messages.ts';
import { must } from '../checker.ts';
import type { RegisterDevice } from './client.ts';

export function checkPromise({ member, disk }: RegisterDevice, bytes: Uint8Array): void {
  const message = decodeMessage(bytes);
  if (!message.ok) return;
  const { key, body } = message.value;
  const state = disk.registers.get(key) ?? nothingAccepted;
  if (body.type !== 'promise' && body.type !== 'accepted') return;
  const bound = body.type === 'promise' ? boundTo(state) : state.accepted;
  must(
    compareBallots(bound, body.ballot) >= 0,
    'a promise is durable',
    () => `${member} said ${body.type} ${body.ballot.round} of ${key}, its disk has ${bound.round}`,
  );
}
