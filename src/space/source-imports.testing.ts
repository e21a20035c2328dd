/** For `node --import`: lets a program of `examples/` import the package's sources, so that it needs no build. */
import { registerHooks } from 'node:module';

const sources = new Map([
  ['peerloom/space', './node.ts'],
  ['peerloom/testing', './testing.ts'],
  ['peerloom/workspace', '../workspace/index.ts'],
  ['peerloom/cluster', '../toolkit/cluster/node.ts'],
]);

registerHooks({
  resolve(name, context, next) {
    const source = sources.get(name);
    return next(source === undefined ? name : new URL(source, import.meta.url).href, context);
  },
});
