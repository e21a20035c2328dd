/** Parses the sizes of the command line. */
const units: Readonly<Record<string, number>> = { k: 1e3, m: 1e6, g: 1e9, t: 1e12 };

/** A size such as `500MB`, in bytes. */
export function readSize(text: string): number | undefined {
  const [, count, unit = ''] = /^(\d{1,6}(?:\.\d{1,3})?) ?([kmgt])b?$/.exec(text.toLowerCase()) ?? [];
  const bytes = Math.round(Number(count) * (units[unit] ?? NaN));
  return bytes > 0 && Number.isSafeInteger(bytes) ? bytes : undefined;
}

/** With 0, a copy stores no attached files. */
export const readFilesMax = (text: string): number | undefined => (text === '0' ? 0 : readSize(text));
export const filesMaxForm = 'a size such as 500MB or 2GB, or 0';
export const filesMaxHint = `--files-max needs ${filesMaxForm}.`;
