import { tell } from '../../ui/tell.ts';
import { linkStrings } from './strings.ts';

/** Copies text, and reports the outcome. */
export function copyText(from: HTMLElement, text: string): void {
  navigator.clipboard.writeText(text).then(
    () => tell(from, 'remark-made', linkStrings.copied),
    () => tell(from, 'remark-made', linkStrings.notCopied),
  );
}
