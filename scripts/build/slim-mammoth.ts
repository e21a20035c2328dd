/**
 * Leaves out what mammoth never runs when it reads a document: its XML writer, and xmldom's entities of HTML.
 * It also unzips with fflate, which the Worker has already, instead of JSZip.
 */
import type { Plugin } from 'vite';

/** The part of JSZip that mammoth's `zipfile.js` reads with. */
const jsZip = `import { unzipSync } from 'fflate';
export async function loadAsync(buffer) {
  const parts = new Map(Object.entries(unzipSync(new Uint8Array(buffer))));
  return { file: name => (parts.has(name) ? { async: async () => parts.get(name) } : null) };
}`;

export const slimMammoth = (): Plugin => ({
  name: 'peerloom-slim-mammoth',
  enforce: 'pre',
  resolveId: { filter: { id: /^jszip$/ }, handler: () => '\0slim-jszip' },
  load: { filter: { id: /slim-jszip$/ }, handler: () => jsZip },
  transform: {
    filter: { id: /\/(?:mammoth\/lib\/xml\/index|xmldom\/lib\/entities)\.js$/ },
    handler(code, id) {
      const slim = code.replace(/^exports\.(?:writeString = .*|HTML_ENTITIES = [^]*)/m, '');
      if (slim === code) this.error(`${id} has changed; update scripts/build/slim-mammoth.ts`);
      return slim;
    },
  },
});
