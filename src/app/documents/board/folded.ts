/** Without case and accents, for filters and suggestions. */
export const folded = (text: string): string =>
  (/[^ -~]/.test(text) ? text.normalize('NFD').replace(/[\u0300-\u036f]/g, '') : text).toLowerCase();
