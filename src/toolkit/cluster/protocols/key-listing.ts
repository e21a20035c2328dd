/**
 * Lists keys where no single member is sure to have them all: the union of what enough members hold.
 * Keys are never deleted, so pages that are read at different times miss none that was there before.
 */
import { decode, readSome, Writer } from '../../../base/codec.ts';
import { keyBytesMax } from '../../replication/wire.ts';
import type { Running } from '../handle.ts';
import type { Host } from '../host.ts';
import { addressOf } from '../wire.ts';

const clientRole = 4;
const sourceRole = 5;
const pageKeys = 2000;

/**
 * Any `needed` members that answer must include one that has a given acknowledged write. `localKeys`
 * returns undefined while this member must not answer.
 */
export function startKeyListing(
  host: Host,
  needed: number,
  localKeys: () => Iterable<string> | undefined,
): Running<unknown>['keys'] {
  const { member, timeoutMs } = host.settings;
  const client = addressOf(member, clientRole);
  const source = addressOf(member, sourceRole);
  /** By open question, then by source. */
  const answers = new Map<number, Map<number, string[]>>();
  // Random, so that an answer to an earlier run is not taken for a fresh one.
  let lastQuestion = host.environment.random.below(2 ** 40);

  host.listen(source, (from, bytes) => {
    const asked = decode(bytes, reader => ({
      question: reader.varUint(),
      prefix: reader.varString(keyBytesMax),
      after: reader.varString(keyBytesMax),
    }));
    const keys = asked.ok && localKeys();
    if (!keys) return;
    const { question, prefix, after } = asked.value;
    const page = firstPage([...keys].filter(key => key > after && key.startsWith(prefix)));
    const writer = new Writer().varUint(question).varUint(page.length);
    for (const key of page) writer.varString(key);
    host.send(source, from, writer.finish());
  });
  host.listen(client, (from, bytes) => {
    const answer = decode(bytes, reader => ({
      question: reader.varUint(),
      keys: readSome(reader, pageKeys, () => reader.varString(keyBytesMax)),
    }));
    if (answer.ok) answers.get(answer.value.question)?.set(from, answer.value.keys);
  });

  async function pageAfter(after: string, prefix: string, signal: AbortSignal): Promise<string[]> {
    const question = ++lastQuestion;
    const bytes = new Writer().varUint(question).varString(prefix).varString(after).finish();
    const pages = new Map<number, string[]>();
    function ask(): void {
      if (!answers.has(question)) return;
      for (const to of host.members.map(id => addressOf(id, sourceRole)))
        if (!pages.has(to)) host.send(client, to, bytes);
      host.after(timeoutMs / 2, ask);
    }
    answers.set(question, pages);
    host.guard(ask);
    await host.until(() => pages.size >= needed, signal).finally(() => answers.delete(question));
    return firstPage([...pages.values()].flat());
  }
  return async (prefix, signal) => {
    const keys: string[] = [];
    for (;;) {
      const page = await pageAfter(keys.at(-1) ?? '', prefix, signal);
      keys.push(...page);
      if (page.length < pageKeys) return keys;
    }
  };
}

const firstPage = (keys: readonly string[]): string[] => [...new Set(keys)].sort().slice(0, pageKeys);
