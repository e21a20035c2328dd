/** How a cell looks while nobody edits it. */
import { html, nothing } from 'lit';
import { truncate } from '../../../../base/shorten.ts';
import { icons } from '../../../../ui/all-icons.ts';
import {
  cellAs,
  decodeCell,
  isFile,
  isPerson,
  isPicture,
  type Cell,
} from '../../../../workspace/model/cells.ts';
import { cellStrings } from '../../cell-strings.ts';
import { cellText } from '../../cell-text.ts';
import type { TableField } from '../table-field.ts';
import type { CellMark } from './marks.ts';
import type { ShownTable } from './shown-table.ts';
import { strings } from './strings.ts';
import '../../../people/ws-avatar.ts';
import '../../../images/ws-photo.ts';

/** No column is wide enough for more. */
const shownLengthMax = 300;

function valueFace({ editing }: ShownTable, { type }: TableField, cell: Cell): unknown {
  const { value, fits } = cell;
  const text = truncate(cellText(type, cell), shownLengthMax);
  if (!fits) {
    const sentence = cellStrings.misfit(text, type);
    return html`<span class="misfit" role="img" title=${sentence} aria-label=${sentence}
      >${icons.warning}<bdi>${text}</bdi></span
    >`;
  }
  if (value === true) return html`<span class="box" role="img" aria-label=${text}>${icons.check}</span>`;
  if (isFile(value) && isPicture(value))
    return html`<ws-photo
      .session=${editing.session}
      .address=${value.address}
      name=${value.name}
    ></ws-photo>`;
  if (isPerson(value))
    return html`<ws-avatar name=${value.name} colour=${value.colour}></ws-avatar><bdi>${text}</bdi>`;
  return html`<bdi class=${type === 'choice' ? 'chip' : ''}>${text}</bdi>`;
}

export function cellFace(
  table: ShownTable,
  field: TableField,
  cell: Cell | undefined,
  mark: CellMark | undefined,
): unknown {
  const empty = field.type === 'checkbox' ? html`<span class="box"></span>` : nothing;
  const face = cell === undefined ? empty : valueFace(table, field, cell);
  if (mark === undefined) return face;
  const former = cellAs(field.type, decodeCell(mark.former, table.directory));
  const struck = former && truncate(cellText(field.type, former), shownLengthMax);
  const isSame = cell !== undefined && struck === truncate(cellText(field.type, cell), shownLengthMax);
  return html`${struck === undefined || isSame ? nothing : html`<del><span class="sr-only">${strings.formerly} </span>${struck}</del>`}
  ${cell ? html`<ins class=${mark.hue}>${face}</ins>` : face}`;
}
