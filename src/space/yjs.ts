/** The library `peerloom/yjs`: a Yjs provider on a space. Begin with docs/yjs.md. */
export { awarenessOf } from './yjs/awareness.ts';
export { PeerloomProvider } from './yjs/provider.ts';
export type { ProviderEvents, ProviderOptions } from './yjs/provider.ts';
