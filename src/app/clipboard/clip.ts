/**
 * A snapshot of pasted clipboard data. A browser exposes it only during the event, so all of it is read then.
 */
export interface Clip {
  readonly text: string;
  readonly html: string;
  /** Word puts its pictures only in the RTF. */
  readonly rtf: string;
  readonly pictures: readonly File[];
  /** The language of code from VS Code, by its name there. */
  readonly language: string | undefined;
}

export function clipOf(data: DataTransfer): Clip {
  return {
    text: data.getData('text/plain'),
    html: data.getData('text/html'),
    rtf: data.getData('text/rtf'),
    pictures: picturesOf(data),
    language: languageOf(data.getData('vscode-editor-data')),
  };
}

/** Some systems do not recognize a phone's photo format. */
export const picturesOf = (data: DataTransfer | null): File[] =>
  [...(data?.files ?? [])].filter(
    ({ name, type }) => type.startsWith('image/') || (type === '' && /\.(hei[cf]|avif|webp)$/i.test(name)),
  );

function languageOf(json: string): string | undefined {
  try {
    const data: unknown = JSON.parse(json);
    const mode: unknown = data !== null && typeof data === 'object' && 'mode' in data ? data.mode : undefined;
    return typeof mode === 'string' && /^[\w+#.-]{1,40}$/.test(mode) ? mode : undefined;
  } catch {
    return undefined;
  }
}

/** Tags and styles that carry formatting. */
const formatting =
  /<(?:a|b|strong|i|em|h[1-6]|li|table|pre|code|kbd|blockquote|hr|img|s|del|strike|font|input|svg)\b|(?:font-(?:weight|style)|text-decoration|mso-list)\s*:|\bmono/i;
/** What the plain text beside the HTML lacks or falsifies: 10⁶ is "106" there. */
const beyondText =
  /<(?:su[bp]|math|iframe|embed|object|video|audio|canvas)\b|vertical-align\s*:\s*su|href\s*=\s*["']?(?:tel|sms):/i;
export const saysMoreThanText = ({ html }: Pick<Clip, 'html'>): boolean => beyondText.test(html);
export const isFormatted = (clip: Pick<Clip, 'html'>): boolean =>
  formatting.test(clip.html) || saysMoreThanText(clip);

/** Whether it has any visible text. */
const hasText = (html: string): boolean =>
  html
    .replace(/<!--.*?-->|<(style|title)\b.*?<\/\1>|<[^>]*>/gis, '')
    .replace(/&nbsp;/g, ' ')
    .trim() !== '';

/** A file manager puts the names of files beside them, sometimes with the folder. */
function saysOnlyNames(text: string, files: readonly File[]): boolean {
  const names = files.map(({ name }) => name.normalize());
  const lines = text.split(/[\r\n]+/).map(line => line.trim());
  return lines
    .filter(line => line !== '' && !/^(?:copy|cut|x-special\/\S+)$/.test(line))
    .every(line => {
      const path = (line.startsWith('file:') ? decoded(line) : line).normalize();
      return names.some(
        name =>
          path === name || (path.endsWith(name) && /[\\/:]/.test(path.charAt(path.length - name.length - 1))),
      );
    });
}
function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** Whether it is only pictures. A spreadsheet often puts a picture of the cells beside their text. */
export function isPictures({ pictures, text, html }: Clip): boolean {
  if (pictures.length === 0) return false;
  if (html !== '' && !hasText(html)) return true;
  return saysOnlyNames(text, pictures) && (html === '' || text.trim() !== '');
}

/** A picture embedded in Markdown as a `data:` URL. */
export const pictureAddress = /data:image\/[a-z\d.+-]+(?:;[\w.=-]+)*,[\w+/=%.~!*'-]*/gi;
export const holdsPictures = (text: string): boolean => text.includes('data:image/');
