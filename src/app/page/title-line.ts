/** The first line names its page, so it is drawn as a title even without `#`. The text does not change. */
import { titleLineLengthMax } from '../editor/title-line.ts';

/** For the reading view: wraps the first line of a page's first block, if that is a short line of text. */
export function markTitleLine(block: HTMLElement): void {
  if (block.localName !== 'p' || block.querySelector('.title-line') !== null) return;
  const line = new Range();
  line.selectNodeContents(block);
  const end = [...block.childNodes].find(node => node.nodeName === 'BR' || node.textContent?.includes('\n'));
  if (end instanceof Text) line.setEnd(end, end.data.indexOf('\n'));
  else if (end !== undefined) line.setEndBefore(end);
  const hasLink = [...block.querySelectorAll('a, img, ws-file')].some(one => line.intersectsNode(one));
  if (hasLink || line.toString().length > titleLineLengthMax) return;
  line.surroundContents(Object.assign(document.createElement('span'), { className: 'title-line' }));
}

/** For paper, files and guests, which lack the reading view's styles: makes that line a heading. */
export function headTitleLine(page: ParentNode): void {
  const block = page.firstElementChild;
  if (!(block instanceof HTMLElement)) return;
  markTitleLine(block);
  const line = block.querySelector('.title-line');
  if (line === null) return;
  const heading = document.createElement('h1');
  if (block.dir !== '') heading.dir = block.dir;
  heading.append(...line.childNodes);
  line.remove();
  block.before(heading);
  block.normalize();
  if (block.firstChild?.nodeName === 'BR') block.firstChild.remove();
  if (block.firstChild instanceof Text) block.firstChild.data = block.firstChild.data.replace(/^\n/, '');
  if (block.children.length === 0 && block.textContent === '') block.remove();
}
