/** TrueTime among the members: each one's wall clock is a source, and a majority outvotes the rest. */
import { decode, Writer } from '../../../base/codec.ts';
import { IntervalClock, type TimeInterval } from '../../../clocks/interval-clock.ts';
import type { Host } from '../host.ts';
import { addressOf, memberAt } from '../wire.ts';

const [clientRole, sourceRole] = [2, 3];

export function startTrueTime(host: Host, errorMs: number): IntervalClock {
  const [{ member, size, timeoutMs }, { clock, random }] = [host.settings, host.environment];
  const [client, source] = [addressOf(member, clientRole), addressOf(member, sourceRole)];
  const trueTime = new IntervalClock({ clock, sources: size });
  // Random, so that an answer to an earlier run is not taken for a fresh one.
  let round = random.below(2 ** 40);
  let answers: readonly ((interval: TimeInterval) => boolean)[] = [];

  host.listen(source, (from, bytes) => {
    const asked = decode(bytes, reader => reader.varUint());
    if (asked.ok)
      host.send(source, from, new Writer().varUint(asked.value).varUint(Math.floor(clock.wallMs())).finish());
  });
  host.listen(client, (from, bytes) => {
    const answer = decode(bytes, reader => ({ round: reader.varUint(), wallMs: reader.varUint() }));
    if (!answer.ok || answer.value.round !== round) return;
    const { wallMs } = answer.value;
    answers[memberAt(from) - 1]?.([wallMs - errorMs, wallMs + 1 + errorMs]);
  });
  host.every(timeoutMs / 2, () => {
    const question = new Writer().varUint(++round).finish();
    answers = host.members.map(id => trueTime.request(id - 1));
    for (const id of host.members) host.send(client, addressOf(id, sourceRole), question);
  });
  return trueTime;
}
