/** Numbers of things, lengths of time and sizes, as people say them. */

export function countOf(count: number, one: string, many = `${one}s`): string {
  return `${String(count)} ${count === 1 ? one : many}`;
}

export const changesOf = (count: number): string => countOf(count, 'change');
