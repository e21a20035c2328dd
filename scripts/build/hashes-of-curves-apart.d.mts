import type { Plugin } from 'vite';

export const hashesOfCurvesApart: Plugin;
