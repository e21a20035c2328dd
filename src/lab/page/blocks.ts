/** Draws the blocks of `recording/picture.ts`. Their styles are in `lab-panel.styles.ts`. */
import { html, nothing, svg, type TemplateResult } from 'lit';
import type {
  Axis,
  BarsBlock,
  Cell,
  ChartBlock,
  GraphBlock,
  Span,
  TableBlock,
} from '../../recording/picture.ts';
import { hueClass } from '../../base/hue-class.ts';

const widthPx = 300;

const classOf = ({ tone, device, isStruck }: Partial<Span>): string =>
  `${tone ?? ''} ${device === undefined ? '' : `hued ${hueClass(device + 1)}`} ${isStruck === true ? 'struck' : ''}`;
const shareOf = (value: number, [min, max]: Axis['range']): number =>
  Math.min(1, Math.max(0, (value - min) / (max - min || 1)));
const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;

export function cell(content: Cell): readonly (string | TemplateResult)[] {
  if (typeof content === 'string') return [content];
  return [content].flat().map(span => html`<span class="span ${classOf(span)}">${span.text}</span>`);
}

export function table({ columns, rows }: TableBlock): TemplateResult {
  return html`<table>
    ${
      columns === undefined
        ? nothing
        : html`<thead>
            <tr>
              <td></td>
              ${columns.map(name => html`<th scope="col">${name}</th>`)}
            </tr>
          </thead>`
    }
    <tbody>
      ${rows.map(
        ({ head, cells }) =>
          html`<tr>
            <th scope="row">${cell(head)}</th>
            ${cells.map(one => html`<td>${cell(one)}</td>`)}
          </tr>`,
      )}
    </tbody>
  </table>`;
}

export function bars({ range, mark, rows }: BarsBlock): TemplateResult {
  const line =
    mark === undefined ? nothing : html`<b .style=${`left: ${percent(shareOf(mark.value, range))}`}></b>`;
  return html`<div class="bars">
    ${rows.map(row => {
      const [from, to] = [shareOf(row.from ?? range[0], range), shareOf(row.to, range)];
      return html`<span>${row.label}</span>
        <span class="track ${classOf(row)}"
          ><i .style=${`left: ${percent(from)}; width: ${percent(to - from)}`}></i>${line}</span
        >
        <span class="figure">${row.text}</span>`;
    })}
    ${mark === undefined ? nothing : html`<span class="mark">${mark.label}</span>`}
  </div>`;
}

const plot = { left: 30, right: widthPx - 6, top: 18, bottom: 112 };

export function chart({ title, x, y, mark, series }: ChartBlock): TemplateResult {
  const xOf = (value: number): number => plot.left + shareOf(value, x.range) * (plot.right - plot.left);
  const yOf = (value: number): number => plot.bottom - shareOf(value, y.range) * (plot.bottom - plot.top);
  const latest = series.map(({ text, points }) => `${text}: ${String(points.at(-1)?.[1] ?? 'nothing yet')}`);
  return html`<svg viewBox="0 0 ${widthPx} 130" role="img" aria-label="${title}. ${latest.join('; ')}">
      <path class="axis" d="M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}" />
      ${y.range.map(value => svg`<text class="end" x=${plot.left - 4} y=${yOf(value) + 4}>${value}</text>`)}
      <text x=${plot.left} y="10">${y.label}</text>
      <text x=${plot.left} y="126">${x.range[0]}</text>
      <text class="middle" x=${(plot.left + plot.right) / 2} y="126">${x.label}</text>
      <text class="end" x=${plot.right} y="126">${x.range[1]}</text>
      ${mark === undefined ? nothing : svg`<path class="threshold" d="M${plot.left} ${yOf(mark.value)}H${plot.right}"/><text class="limit" x=${plot.left + 4} y=${yOf(mark.value) - 4}>${mark.label}</text>`}
      ${series.map(line => svg`<polyline class=${classOf(line)} points=${line.points.map(([a, b]) => `${xOf(a).toFixed(1)},${yOf(b).toFixed(1)}`).join(' ')}/>`)}
    </svg>
    <p class="legend">${series.map(line => html`<span class=${classOf(line)}>${line.text}</span>`)}</p>`;
}

const nodeHalfHeightPx = 9;
const halfWidthOf = ({ text }: Span): number => Math.max(7, 2.9 * text.length + 5);

export function graph({ title, height, nodes, edges, hasArrows = false }: GraphBlock): TemplateResult {
  const edge = (one: GraphBlock['edges'][number]): TemplateResult | typeof nothing => {
    const [a, b] = [nodes[one.from], nodes[one.to]];
    if (a === undefined || b === undefined) return nothing;
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const length = Math.hypot(dx, dy) || 1;
    const lane = edges.some(({ from, to }) => from === one.to && to === one.from) ? 6 / length : 0;
    // The share of the way at which the line leaves a node's box.
    const inside = (node: Span): number =>
      Math.min((halfWidthOf(node) + 1) / Math.abs(dx), (nodeHalfHeightPx + 1) / Math.abs(dy));
    const at = (share: number, aside = lane) => ({
      x: a.x + share * dx + aside * dy,
      y: a.y + share * dy - aside * dx,
    });
    const [from, to, middle] = [at(inside(a)), at(1 - inside(b)), at(0.5, 2.4 * lane)];
    return svg`<g class="edge ${classOf(one)}">
      <path d="M${from.x} ${from.y}L${to.x} ${to.y}"/>
      ${hasArrows ? svg`<path d="M-6 -3l6 3l-6 3" transform="translate(${to.x} ${to.y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})"/>` : nothing}
      ${one.text === undefined ? nothing : svg`<text class="middle" x=${middle.x} y=${middle.y + 4}>${one.text}</text>`}
    </g>`;
  };
  const lit = nodes.filter(({ tone }) => tone !== undefined && tone !== 'muted').map(({ text }) => text);
  return html`<svg
    viewBox="0 0 ${widthPx} ${height}"
    role="img"
    aria-label="${title}${lit.length === 0 ? '' : `. Marked: ${lit.join(', ')}`}"
  >
    ${edges.map(edge)}
    ${nodes.map(
      node => svg`<g class="node ${classOf(node)}">
      <rect x=${node.x - halfWidthOf(node)} y=${node.y - nodeHalfHeightPx} width=${2 * halfWidthOf(node)} height=${2 * nodeHalfHeightPx} rx="4"/>
      <text class="middle" x=${node.x} y=${node.y + 4}>${node.text}</text>
    </g>`,
    )}
  </svg>`;
}
