/** Leaves out what mammoth never runs when it reads a document: its XML writer, and xmldom's entities of HTML. */
import type { Plugin } from 'vite';

export const slimMammoth = (): Plugin => ({
  name: 'peerloom-slim-mammoth',
  transform: {
    filter: { id: /\/(?:mammoth\/lib\/xml\/index|xmldom\/lib\/entities)\.js$/ },
    handler(code, id) {
      const slim = code.replace(/^exports\.(?:writeString = .*|HTML_ENTITIES = [^]*)/m, '');
      if (slim === code) this.error(`${id} has changed; update scripts/build/slim-mammoth.ts`);
      return slim;
    },
  },
});
