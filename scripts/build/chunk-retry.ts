/**
 * Routes every `import()` of a chunk through src/ui/import-chunk.ts, which each main.ts makes global.
 * It is done here because only the bundler knows the chunks' URLs, and so that no call is forgotten.
 */
import type { Plugin } from 'vite';

export const chunkRetry: Plugin = {
  name: 'peerloom-chunk-retry',
  apply: 'build',
  generateBundle: {
    // Vite has to see the calls first, to find the style sheets that go with them.
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk')
          file.code = file.code.replace(/\bimport\((?=(["'`])\.\/[\w.-]+\.js\1\))/g, 'peerloomImport(');
    },
  },
};
