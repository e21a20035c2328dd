/** Temml, which builds MathML from nodes and so needs nothing that the content security policy forbids. */
import temml from 'temml';

/** Fills an element of `formulaElement`. Invalid TeX keeps its source, followed by the error. */
export function typeset(element: HTMLElement): void {
  const written = element.dataset.tex;
  if (written === undefined) return;
  const displayMode = written.startsWith('$$');
  const marks = displayMode ? 2 : 1;
  const math = document.createElementNS('http://www.w3.org/1998/Math/MathML', 'math');
  try {
    // Without `trust`, no command makes a link or loads a picture.
    temml.render(written.slice(marks, -marks), math, { displayMode, throwOnError: true, maxSize: [20, 200] });
    if (displayMode) math.setAttribute('display', 'block');
    element.replaceChildren(math);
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
