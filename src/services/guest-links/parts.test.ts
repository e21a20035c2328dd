import { expect, test } from 'vitest';
import { fetchParts } from './parts.ts';

/** Each reply lists the next of `listings`, or the last. As with a delta, only parts that were listed before come with bytes. */
function hostOf(...listings: string[][]) {
  const downloaded: string[] = [];
  let listed: string[] = [];
  const host = async ({ wantsBytes, known }: { wantsBytes: boolean; known: string[] }) => {
    const sent = listed.filter(id => wantsBytes && !known.includes(id));
    listed = listings.shift() ?? listed;
    downloaded.push(...listed.filter(id => sent.includes(id)));
    const parts = listed.map(id => ({ id, bytes: sent.includes(id) ? Uint8Array.of(1) : undefined }));
    return { type: 'parts', parts };
  };
  const fetch = async () =>
    (await fetchParts(host as never, new Uint8Array(), ({ id }) => id !== 'junk')).map(({ id, bytes }) =>
      bytes ? `${id}+` : id,
    );
  return { fetch, downloaded };
}

test('[GUEST15] a mailbox part that is replaced during a fetch comes with its bytes, and none is downloaded twice', async () => {
  const { fetch, downloaded } = hostOf(['mia', 'tom', 'junk'], ['mia', 'junk', 'tom2']);
  expect(await fetch()).toEqual(['mia+', 'junk', 'tom2+']);
  expect(downloaded).toEqual(['mia', 'tom2']);
});

test('a mailbox part that is replaced continuously does not hold up the others', async () => {
  const { fetch } = hostOf(...Array.from({ length: 100 }, (_, n) => ['mia', `tom${n}`]));
  expect(await fetch()).toEqual(['mia+', expect.stringMatching(/^tom\d$/)]);
});
