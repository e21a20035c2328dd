/** The search of a vault's disk is worth something only if it finds a leak (docs/adr/0010). */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { endNodeWebRtc } from '../../src/net/node-webrtc/node-platform.ts';
import { bundle } from '../sim/bundle.mjs';

const plant = {
  name: 'files-named-by-batch-id',
  file: 'src/space/vault/keeper.ts',
  edits: [
    ['{ ...own, store: store?.version }', '{ ...own, last: batches.at(-1) }'],
    ["digest('SHA-256', encrypted)", "digest('SHA-256', own.last.subarray(0, -64))"],
    ["hash.digest('hex') !== file.name", 'false', 'headless/vault-folder.ts'],
    ['(await hashOf(path)) !== name', 'false', 'headless/vault-folder.ts'],
  ],
};

test('[LOCK11] the planted bug of naming files by batch id is detected', { tags: 'rest' }, async () => {
  const external = ['classic-level', 'node-datachannel', 'simple-peer', 'ws'];
  const { script, remove } = await bundle('headless/vault.testing.ts', 'peerloom-vault', plant, external);
  const server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
  const dataDir = mkdtempSync(join(tmpdir(), 'peerloom-vault-'));
  try {
    const { leaksOnDisk } = await import(pathToFileURL(script).href);
    const { found } = await leaksOnDisk(`ws://127.0.0.1:${server.port}/signal`, dataDir);
    expect(found).toEqual({ 'batch id': 2 });
  } finally {
    await server.close();
    await endNodeWebRtc();
    rmSync(dataDir, { recursive: true, force: true });
    remove();
  }
});
