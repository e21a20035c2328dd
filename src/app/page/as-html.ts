/**
 * Renders Markdown as plain HTML: for paper, for a file that needs no other file, and for the clipboard. It
 * is the reading view, without what only the app needs. So what people print and hand on says what they saw,
 * and nothing in it comes from HTML.
 */
import type { DocumentId } from '../../base/ids.ts';
import { blocksOf } from './page-elements.ts';
import { rightToLeft } from '../editor/right-to-left.ts';
import type { ImageStore } from '../images/image-store.ts';
import { headTitleLine } from './title-line.ts';
import type { HrefOf } from '../links/address.ts';
import { finishBlocks } from '../technical/finish.ts';
import { technicalStyles } from '../technical/styles.ts';
import { headingsOf } from '../../workspace/text/headings.ts';

/** Longer than a book, and the browser lays it all out at once: such a text stays plain. */
const textUnitsMax = 4 * 1024 * 1024;

/** `hrefOf`: where a place in the space is; undefined: its name alone is shown. */
export function fragmentOf(text: string, imageStore: ImageStore, hrefOf?: HrefOf): DocumentFragment {
  const fragment = document.createDocumentFragment();
  if (text.length > textUnitsMax) {
    const plain = document.createElement('pre');
    plain.textContent = text;
    fragment.append(plain);
    return fragment;
  }
  const picture = (id: DocumentId, label: string): HTMLElement | undefined => {
    const image = imageStore.get(id);
    if (image === undefined) return undefined;
    return Object.assign(document.createElement('img'), { src: dataUrlOf(image), alt: label });
  };
  const source = { text, picture, ...(hrefOf && { hrefOf }) };
  fragment.append(...blocksOf(source).map(({ element }) => element));
  makePlain(fragment, rightToLeft.test(text));
  return fragment;
}

/** Markdown in, HTML out. */
export function htmlOf(text: string, imageStore: ImageStore, hrefOf?: HrefOf): string {
  const box = document.createElement('div');
  box.append(fragmentOf(text, imageStore, hrefOf));
  return box.innerHTML;
}

/** Other programs know neither our checkboxes nor most of our classes. */
function makePlain(fragment: DocumentFragment, hasDirections: boolean): void {
  for (const label of fragment.querySelectorAll('label')) {
    const [box, text] = [label.querySelector('input'), label.querySelector('span')];
    if (box !== null) {
      box.toggleAttribute('checked', box.checked);
      box.disabled = true;
      delete box.dataset.at;
    }
    label.replaceWith(...(box === null ? [] : [box, ' ']), ...(text?.childNodes ?? []));
  }
  for (const box of fragment.querySelectorAll('.table')) box.replaceWith(...box.childNodes);
  for (const cell of fragment.querySelectorAll<HTMLElement>('th, td')) {
    const [, align] = /^md-(right|center)$/.exec(cell.className) ?? [];
    if (align !== undefined) cell.setAttribute('align', align);
    delete cell.dataset.at;
  }
  for (const element of fragment.querySelectorAll('[class], [target], [dir]')) {
    if (!element.matches('.formula, .formula *, .callout, .callout-title')) element.removeAttribute('class');
    element.removeAttribute('target');
    if (!hasDirections) element.removeAttribute('dir');
  }
}

/** A `data:` URL of the picture. */
export function dataUrlOf({ bytes, info }: { bytes: Uint8Array; info: { type: string } }): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += 8192)
    binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return `data:${info.type};base64,${btoa(binary)}`;
}

const style = `:root{color-scheme:light dark;--ui:system-ui,sans-serif;--shade:#8881;--ink-3:light-dark(#666,#aaa);--thread:light-dark(#069,#7bd);
--safe:light-dark(#275,#7c9);--waiting:light-dark(#951,#eb6);--broken:light-dark(#b33,#e87);--peer-7:light-dark(#75a,#bae)}
body{max-width:42rem;margin:3rem auto;padding:0 1.5rem;font:17px/1.65 Georgia,serif;overflow-wrap:anywhere}
h1,h2,h3{line-height:1.25}pre,code{font:0.86em/1.5 ui-monospace,monospace}pre{overflow-x:auto;white-space:pre-wrap}img{max-width:100%;height:auto}
table{border-collapse:collapse}th,td{padding:.35em .9em;border-bottom:1px solid #8884;text-align:start;vertical-align:top}[align=right]{text-align:right}[align=center]{text-align:center}
blockquote{margin-inline:0;padding-inline-start:1.2em;border-inline-start:3px solid #8886}li:has(>input){list-style:none}li>input{margin:0;margin-inline:-1.4em .5em}sup{line-height:0}`;

/** With their fonts inside. Offline, a font that was never used is left to the reader's device. */
async function mathStylesFor(fragment: DocumentFragment): Promise<string> {
  const { fitToPaper, styles } = await import('../technical/typeset.ts');
  fitToPaper(fragment);
  let text = styles;
  for (const [address] of styles.matchAll(/(?<=url\(["']?)[^"')]+\.woff2/g)) {
    const response = await fetch(address).catch(() => undefined);
    const bytes = new Uint8Array(response?.ok === true ? await response.arrayBuffer() : []);
    text = text.replace(address, dataUrlOf({ bytes, info: { type: 'font/woff2' } }));
  }
  return text;
}

/**
 * A whole file. Its own Content Security Policy lets nothing run and nothing load, no matter who opens it.
 */
export async function htmlFile(
  title: string,
  text: string,
  imageStore: ImageStore,
  hrefOf?: (id: DocumentId) => string | undefined,
): Promise<string> {
  const page = document.implementation.createHTMLDocument(title);
  const meta = (attributes: Readonly<Record<string, string>>): void => {
    const element = page.createElement('meta');
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    page.head.prepend(element);
  };
  meta({ name: 'viewport', content: 'width=device-width, initial-scale=1' });
  meta({
    'http-equiv': 'Content-Security-Policy',
    content: "default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'",
  });
  meta({ charset: 'utf-8' });
  const hrefWithPart: HrefOf = ({ documentId, part }) => {
    const file = documentId === undefined ? '' : hrefOf?.(documentId);
    return file === undefined || (file !== '' && part === '') ? file : `${file}#${part}`;
  };
  const fragment = fragmentOf(text, imageStore, hrefWithPart);
  await finishBlocks(fragment);
  const math = fragment.querySelector('math') === null ? '' : await mathStylesFor(fragment);
  const slugs = headingsOf(text).map(({ slug }) => slug);
  for (const heading of fragment.querySelectorAll('h1, h2, h3, h4, h5, h6'))
    if (heading.textContent.trim() !== '') heading.id = slugs.shift() ?? '';
  page.body.append(fragment);
  headTitleLine(page.body);
  // The style is written into the text: the app's Content Security Policy refuses a style in an element, even
  // in a document that is never shown.
  const html = page.documentElement.outerHTML.replace(
    '</head>',
    () => `<style>${style}${technicalStyles.cssText}${math}</style></head>`,
  );
  return `<!doctype html>\n${html}\n`;
}
