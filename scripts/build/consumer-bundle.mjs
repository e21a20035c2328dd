/** Bundles a few lines that use the built libraries, as a developer's Vite project would. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';

/**
 * @param {string} root a new folder in a project that can import `peerloom`
 * @param {string} code the page's script
 * @returns {Promise<string[]>} the paths of the files that the page loads before it starts
 */
export async function consumerBundle(root, code) {
  const input = join(root, 'main.js');
  mkdirSync(root);
  writeFileSync(input, code);
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: { rolldownOptions: { input } },
  });
  const chunks = built.output.filter(file => file.type === 'chunk');
  const loaded = new Set(chunks.filter(({ isEntry }) => isEntry));
  for (const { imports } of loaded)
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) loaded.add(chunk);
  return [...loaded].map(({ fileName }) => join(root, 'dist', fileName));
}
