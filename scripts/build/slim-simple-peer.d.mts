import type { Plugin } from 'vite';

export const slimSimplePeer: Plugin;
