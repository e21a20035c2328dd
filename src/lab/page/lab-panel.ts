/** The side panel: the picture of what an experiment is about, from the blocks of `picture.ts`. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { Cell } from '../../recording/picture.ts';
import { changed, isSame, type Comparison, type Control, type PanelItem, type View } from '../story.ts';
import { bars, cell, chart, graph, table } from './blocks.ts';
import './lab-clocks.ts';
import './lab-logs.ts';
import { styles } from './lab-panel.styles.ts';
import type { Play } from './stage.ts';
import { errorMessage } from '../../base/errors.ts';

@customElement('lab-panel')
export class LabPanel extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ attribute: false }) view: View = {};
  @property({ attribute: false }) controls: readonly Control[] = [];
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing runs here.'));
  /** The rows of the comparison that were run so far, for these steps. */
  #compared:
    | { readonly of: Comparison; readonly steps: unknown; readonly rows: (readonly Cell[])[] }
    | undefined;

  /** One at a time, so that what the visitor does meanwhile waits for one run at most. */
  async #compare(comparison: Comparison): Promise<void> {
    const { experiment } = this.timeline.recording;
    const compared = { of: comparison, steps: experiment.steps, rows: [] as (readonly Cell[])[] };
    this.#compared = compared;
    for (const { change } of comparison.variants) {
      const row = await this.play(changed(experiment, change)).then(comparison.measure, (error: unknown) => [
        errorMessage(error),
      ]);
      if (this.#compared !== compared || !this.isConnected) return;
      compared.rows.push(row);
      this.requestUpdate();
    }
  }
  #comparison(comparison: Comparison): TemplateResult {
    const { experiment } = this.timeline.recording;
    if (this.#compared?.of.title !== comparison.title || !isSame(this.#compared.steps, experiment.steps))
      void this.#compare(comparison);
    const { columns, variants } = comparison;
    const rows = this.#compared?.rows ?? [];
    return html`<table aria-busy=${rows.length < variants.length ? 'true' : 'false'}>
      <thead>
        <tr>
          <td></td>
          ${columns.map(name => html`<th scope="col">${name}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${variants.map(({ name, change }, at) => {
          const { rules } = changed(experiment, change);
          return html`<tr>
            <th scope="row">
              <button
                type="button"
                aria-pressed=${isSame(rules, experiment.rules) ? 'true' : 'false'}
                @click=${() => tell(this, 'rules-chosen', rules)}
              >
                ${name}
              </button>
            </th>
            ${(rows[at] ?? ['…']).map(one => html`<td>${cell(one)}</td>`)}
          </tr>`;
        })}
      </tbody>
    </table>`;
  }

  #control({ setting, label, options, atMost }: Control): TemplateResult {
    const { experiment } = this.timeline.recording;
    const before = experiment.rules.protocol?.settings ?? {};
    const choose = (event: Event): void => {
      const value = options[(event.currentTarget as HTMLSelectElement).selectedIndex];
      if (value === undefined) return;
      const settings = { [setting]: value };
      for (const other of this.controls)
        if (other.atMost === setting)
          settings[other.setting] = Math.min(Number(value), Number(before[other.setting]));
      tell(this, 'rules-chosen', changed(experiment, { settings }).rules);
    };
    const [current, most] = [before[setting], atMost === undefined ? Infinity : Number(before[atMost])];
    return html`<label
      >${label}<select @change=${choose}>
        ${options.map(option => html`<option .selected=${option === current} ?disabled=${Number(option) > most}>${option}</option>`)}
      </select></label
    >`;
  }

  #item(item: PanelItem): TemplateResult {
    const { timeline, ms } = this;
    const titled = (
      { title, note }: { title: string; note?: string | undefined },
      body: TemplateResult,
    ): TemplateResult =>
      html`<section
        class=${item.type === 'chart' || (item.type === 'graph' && item.height >= 80) ? 'tall' : ''}
      >
        <h2>${title}</h2>
        ${body}${note === undefined ? nothing : html`<p class="note">${note}</p>`}
      </section>`;
    switch (item.type) {
      case 'logs':
        return html`<lab-logs .timeline=${timeline} .ms=${ms}></lab-logs>`;
      case 'clocks':
        return html`<lab-clocks .timeline=${timeline} .ms=${ms}></lab-clocks>`;
      case 'comparison':
        return titled(item, this.#comparison(item));
      case 'table':
        return titled(item, table(item));
      case 'bars':
        return titled(item, bars(item));
      case 'chart':
        return titled(item, chart(item));
      case 'graph':
        return titled(item, graph(item));
    }
  }

  override render(): TemplateResult {
    const { timeline, ms, view } = this;
    const own: readonly PanelItem[] =
      timeline.recording.frames === undefined ? [{ type: 'logs' }] : timeline.blocks(ms);
    // A link of an earlier version may run another protocol, without these settings.
    const settings = timeline.recording.experiment.rules.protocol?.settings ?? {};
    const controls = this.controls.filter(({ setting }) => setting in settings);
    return html`${controls.length === 0 ? nothing : html`<div class="controls">${controls.map(control => this.#control(control))}</div>`}
    ${(view.panel?.(timeline, ms) ?? own).map(item => this.#item(item))}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-panel': LabPanel;
  }
}
