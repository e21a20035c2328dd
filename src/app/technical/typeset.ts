/** Temml, which builds MathML from nodes and so needs nothing that the content security policy forbids. */
import temml from 'temml';
import styles from '../../ui/math.css?inline';
import { mathStyles } from './styles.ts';

// Fonts count only in the document's own sheets.
const { styleSheet } = mathStyles;
if (styleSheet !== undefined) {
  styleSheet.replaceSync(styles);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, styleSheet];
}

/** Temml writes the style of `\pmb` as an attribute, which the policy refuses. A formula can add to these. */
const macros = (): Record<string, string> => ({ '\\pmb': '\\boldsymbol', '\\KaTeX': '\\mathrm{KaTeX}' });

function render(written: string, element: HTMLElement): void {
  const displayMode = written.startsWith('$$');
  const marks = displayMode ? 2 : 1;
  // Without `trust`, no command makes a link or loads a picture.
  temml.render(written.slice(marks, -marks), element, {
    displayMode,
    wrap: 'tex',
    throwOnError: true,
    maxSize: [20, 200],
    macros: macros(),
  });
}

export function isDrawable(written: string): boolean {
  const element = document.createElement('span');
  element.dataset.tex = written;
  typeset(element);
  return element.querySelector('.formula-error') === null;
}

/** Fills an element of `formulaElement`. Invalid TeX keeps its source, followed by the error. */
export function typeset(element: HTMLElement): void {
  const written = element.dataset.tex;
  if (written === undefined) return;
  try {
    render(written, element);
    if (written.startsWith('$$') && element.firstElementChild !== null)
      allowBreaks(element.firstElementChild);
    else if (element.textContent.length >= wrapLengthMin)
      element.firstElementChild?.classList.add('tml-long');
  } catch (error) {
    // Besides its `ParseError`, deep nesting throws a `RangeError`.
    const problem = document.createElement('span');
    problem.className = 'formula-error';
    problem.textContent = (error instanceof Error ? error.message : String(error))
      .replace(/(?: at position \d+| at end of input):[^]*/, '')
      .trim();
    element.replaceChildren(written, ' ', problem);
  }
}

/** A formula of fewer characters fits on a phone. */
const wrapLengthMin = 30;

/** Temml breaks only formulas within a line. This splits a long display as it does those: after each operator. */
function allowBreaks(math: Element): void {
  const row = math.firstElementChild;
  if (row?.localName !== 'mrow' || row.hasAttributes() || math.textContent.length < wrapLengthMin) return;
  const terms = [...row.children];
  // Brackets stretch to the row that they are in.
  if (terms.some(term => term.getAttribute('stretchy') === 'true')) return;
  const parts = [row.cloneNode()];
  for (const term of terms) {
    parts.at(-1)?.appendChild(term);
    if (term.matches('mo:not([form=prefix])') && /^[=+−<>≤≥≠≈≡⇒⟹⇔⟺]$/.test(term.textContent))
      parts.push(row.cloneNode());
  }
  math.replaceChildren(...parts);
  math.classList.add('tml-wrap');
}

/** Notes how wide each display is where it cannot break, so that it can shrink on paper (math.css). */
export function fitToPaper(root: ParentNode): void {
  const all = [...root.querySelectorAll<MathMLElement>('.formula.display > math')];
  const ruler = document.createElement('div');
  ruler.className = 'formula';
  ruler.style.cssText = 'position: fixed; visibility: hidden; font-size: 100px';
  const boxes = all.map(math => {
    const box = ruler.appendChild(document.createElement('div'));
    box.style.width = 'min-content';
    box.append(math.cloneNode(true));
    return box;
  });
  document.body.append(ruler);
  const widths = boxes.map(({ scrollWidth }) => scrollWidth);
  ruler.remove();
  // A little is added, since small type is relatively wider.
  all.forEach((math, n) => math.style.setProperty('--ems', String(Math.ceil((widths[n] ?? 0) / 97) + 1)));
}

export { styles };
