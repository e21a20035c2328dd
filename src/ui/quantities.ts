/** Numbers of things, lengths of time and sizes, as people say them. */

export function countOf(count: number, one: string, many = `${one}s`): string {
  return `${String(count)} ${count === 1 ? one : many}`;
}

export const changesOf = (count: number): string => countOf(count, 'change');

/**
 * A length of time as people say it: `40 ms`, `0.4 s`, `12 s`, `3 min`, `2 h`, `5 days`, `25
 * years`.
 */
export function duration(ms: number): string {
  if (ms < 99.5) return `${Math.max(1, ms).toFixed(0)} ms`;
  const seconds = ms / 1000;
  if (seconds < 9.95) return `${seconds.toFixed(1)} s`;
  if (seconds < 89.5) return `${seconds.toFixed(0)} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes < 90) return `${String(minutes)} min`;
  const hours = Math.round(minutes / 60);
  if (hours < 48) return `${String(hours)} h`;
  const days = Math.round(hours / 24);
  return days < 730 ? `${String(days)} days` : `${String(Math.round(days / 365.25))} years`;
}

/** The same without tenths, for things that last. */
export function wholeDuration(ms: number): string {
  return ms < 9950 ? `${Math.max(1, ms / 1000).toFixed(0)} s` : duration(ms);
}

/** A size as people say it. */
export function bytesOf(bytes: number): string {
  const units = ['bytes', 'kB', 'MB', 'GB', 'TB'];
  let at = 0;
  let size = bytes;
  for (; size >= 1000 && at < units.length - 1; at++) size /= 1000;
  return `${size >= 10 || at === 0 ? String(Math.round(size)) : size.toFixed(1)} ${units[at] ?? ''}`;
}

/** Names, as people list them: `Ana`, `Ana and Bo`, `Ana, Bo and 3 others`. */
export function listOf(names: readonly string[], last = 'and'): string {
  const [shown, more] = names.length > 3 ? [names.slice(0, 2), names.length - 2] : [names.slice(0, -1), 0];
  if (names.length < 2) return names.join('');
  return `${shown.join(', ')} ${last} ${more > 0 ? `${String(more)} others` : (names.at(-1) ?? '')}`;
}
