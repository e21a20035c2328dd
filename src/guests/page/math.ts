/** A published page's MathML. It keeps what Temml uses to lay a formula out, and nothing that links or loads. */

export const mathTags =
  /^(?:none|m(?:ath|[inos]|text|space|row|frac|sqrt|root|style|padded|phantom|su[bp]|subsup|under|over|underover|multiscripts|prescripts|table|t[rd]|enclose))$/;
const attributes =
  /^(?:display(?:style)?|math(?:variant|color|background|size)|stretchy|symmetric|fence|form|separator|largeop|movablelimits|accent(?:under)?|[lr]space|m(?:in|ax)size|line(?:thickness|break)|scriptlevel|width|height|depth|voffset|columnalign|rowspacing|notation)$/;
/** Those of Temml's style sheet. */
const classes =
  /^(?:(?:tml|chr|wbk|ff|longdiv|phasor)-[\w-]+|math(?:cal|scr)|menclose|(?:up|down)strike|sout|circle-pad|textcircle|actuarial|special-fraction)$/;
const styles =
  /^(?:(?:border|padding|margin)(?!-image)(?:-[a-z]+){0,2}|(?:background-)?color|font-(?:weight|style)|math-(?:depth|style)|display|width|height|left|right|bottom|position|text-align|justify-content|transform)$/;
const settings =
  /^(?!.*(?:fixed|sticky))(?:[\w\s.#%,-]|(?:rgba?|scale[XY]?|translate[XY]?)\([\w\s.,-]+\))+$/i;

/** `written`: its attributes, as a query string. */
export function mathOf(tag: string, children: readonly (Node | string)[], written: string): Node {
  const element = document.createElementNS('http://www.w3.org/1998/Math/MathML', tag);
  if (tag === 'math') import('../../ui/math.css').catch(console.error);
  for (const [name, value] of new URLSearchParams(written))
    if (attributes.test(name)) element.setAttribute(name, value);
    else if (name === 'class') element.classList.add(...value.split(' ').filter(one => classes.test(one)));
    else if (name === 'style')
      for (const [, property = '', setting = ''] of value.matchAll(/([a-z-]+):([^;]+)/g))
        if (styles.test(property) && settings.test(setting)) element.style.setProperty(property, setting);
  element.append(...children);
  return element;
}
