/** Formats a moment of an experiment as the space-time diagram does. */
export const secondsOf = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
