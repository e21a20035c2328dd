import { expect, test } from 'vitest';
import { changeChain, MemoryChain, type ChainChange } from '../../../consensus/tendermint/chain.ts';
import { foundingChain, TendermintDriver } from '../../../consensus/tendermint/driver.ts';
import { SeededRandom } from '../../../base/random.ts';
import { put } from '../../../consensus/machine/commands.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import { decisionFormat } from './decision-format.ts';

test('a restart computes the very snapshot that was left out', () => {
  const founding = foundingChain([1], { version: 2 });
  const restore = () => MemoryChain.restored(founding);
  const format = decisionFormat({
    restore,
    apply: changeChain,
    save: log => log.stored(),
    compactedTo: () => 0,
  });
  const config = {
    id: 1,
    random: new SeededRandom(1),
    tickMs: 100,
    electionTicks: 10,
    snapshotEveryEntries: 4,
  };
  const core = new TendermintDriver({ ...config, hash: bytes => nobleCrypto.sha256(bytes) }, founding, 0);
  const live = restore();
  const written: ChainChange[] = [];
  for (let n = 0; n < 10; n++) {
    const effects = [...core.request(put(`${n % 3}`, Uint8Array.of(n))).effects, ...core.read().effects];
    for (const effect of effects) {
      if (effect.type === 'sign') effects.push(...core.signed(effect.token, new Uint8Array(64)));
      if (effect.type !== 'persist') continue;
      for (const change of effect.changes) {
        written.push(format.abridge!(live, change));
        format.apply(live, change);
      }
      effects.push(...core.persisted(effect.token));
    }
  }
  expect(new Set(written.flatMap(({ kept }) => kept?.snapshot.data.length ?? []))).toEqual(new Set([0]));
  const restarted = restore();
  format.replay!(restarted, written);
  expect(restarted.stored()).toEqual(live.stored());
});
