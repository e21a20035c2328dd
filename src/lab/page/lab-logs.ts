/** All replicated logs side by side: where they differ is what an election is about. */
import { LitElement, css, html, nothing, unsafeCSS, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';

/** This many entries of a log fit side by side. */
const columnsMax = 4;
/** Colours for terms. Consecutive terms take consecutive peer colours, which differ most. */
const terms = unsafeCSS(
  [5, 3, 1, 4, 6, 2]
    .map((peer, term) => `.term-${String(term)} { --t: var(--peer-${String(peer)}); }`)
    .join('\n'),
);

@customElement('lab-logs')
export class LabLogs extends LitElement {
  static override styles = [
    base,
    css`
      ${terms}
      :host {
        display: block;
      }
      h2 {
        font: 600 14px/20px var(--ui);
      }
      .logs {
        width: 100%;
        margin-top: 2px;
        border-collapse: separate;
        border-spacing: 2px 3px;
        table-layout: fixed;
      }
      caption {
        caption-side: bottom;
        padding-top: 4px;
        color: var(--ink-3);
        font-size: 12.5px;
        line-height: 16px;
        text-align: left;
      }
      thead th {
        font-size: 12px;
        line-height: 14px;
        text-align: center;
      }
      .corner {
        width: 36px;
        height: auto;
        background: none;
      }
      b {
        font-weight: 600;
      }
      th {
        overflow: hidden;
        color: var(--ink-2);
        font-weight: 400;
        text-align: left;
        text-overflow: ellipsis;
      }
      td {
        height: 20px;
        padding: 1px 2px;
        border-radius: 3px;
        background: color-mix(in oklab, var(--t) 34%, var(--paper));
        color: var(--ink);
        font: 400 11.5px/13px var(--ui);
        text-align: center;
        overflow-wrap: anywhere;
      }
      .none {
        background: none;
        box-shadow: inset 0 0 0 1px var(--line-soft);
      }
      .old {
        background: var(--line-soft);
        color: var(--ink-3);
      }
      .committed {
        border-right: 2.5px solid var(--ink);
        border-radius: 3px 0 0 3px;
      }
    `,
  ];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;

  override render(): TemplateResult | typeof nothing {
    const { timeline, ms } = this;
    const logs = timeline.devices.map((_, device) => timeline.knowledge(device, ms));
    const last = Math.max(
      ...logs.map(log => (log === undefined ? 0 : log.firstIndex + log.entries.length - 1)),
    );

    const first = Math.max(1, last - columnsMax + 1);
    if (last < 1) return nothing;
    const columns = Array.from({ length: Math.min(columnsMax, last) }, (_, at) => first + at);
    return html`<h2>Logs</h2>
      <table class="logs">
        <caption>
          ${logs.find(log => log?.own !== undefined)?.own?.log ?? 'An entry has its term and its command. A thick edge marks the commit index.'}
        </caption>
        <thead>
          <tr>
            <td class="corner"></td>
            ${columns.map(index => html`<th scope="col">#${index}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${logs.map(
            (log, device) =>
              html`<tr>
                <th scope="row">${timeline.nameOf(device)}</th>
                ${columns.map(index => {
                  const entry = log?.entries[index - log.firstIndex];
                  const isSnapshot = log !== undefined && index < log.firstIndex;
                  if (entry === undefined)
                    return html`<td class=${isSnapshot ? 'old' : 'none'}>
                      ${isSnapshot ? 'snapshot' : html`<span class="sr-only">not here</span>`}
                    </td>`;
                  const edge = log?.committed === index ? 'committed' : '';
                  return html`<td class="term-${entry.term % 6} ${edge}">
                    <b>${entry.name ?? `t${entry.term}`}</b> ${entry.words}
                  </td>`;
                })}
              </tr>`,
          )}
        </tbody>
      </table>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-logs': LabLogs;
  }
}
