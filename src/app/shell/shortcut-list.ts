/** All keyboard shortcuts, grouped by what they do, for their dialog and for the settings. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { commands, localKeys, sections } from './commands.ts';
import { keyNames } from '../../ui/keys.ts';
import { keyStyles } from '../../ui/keys.styles.ts';
import { strings } from './strings.ts';

function row(keys: string, does: string): TemplateResult {
  const presses = keyNames(keys).map(
    press => html`<span class="keys">${press.map(key => html`<kbd>${key}</kbd>`)}</span>`,
  );
  return html`<div>
    <dt>${does}</dt>
    <dd>${presses}</dd>
  </div>`;
}

function group(title: string, rows: readonly TemplateResult[]): TemplateResult | typeof nothing {
  if (rows.length === 0) return nothing;
  return html`<section>
    <h3>${title}</h3>
    <dl>${rows}</dl>
  </section>`;
}

export function shortcutList(): TemplateResult {
  return html`<div class="shortcuts">
    ${sections.map(section =>
      group(
        strings.sections[section],
        commands.flatMap(({ section: of, keys, label }) =>
          of === section && keys !== undefined ? [row(keys, label)] : [],
        ),
      ),
    )}
    ${localKeys.map(({ area: place, keys }) =>
      group(
        place,
        keys.map(one => row(one.keys, one.does)),
      ),
    )}
  </div>`;
}

export const shortcutStyles = css`
  ${keyStyles}
  .shortcuts {
    columns: 2 280px;
    column-gap: 40px;
    font-size: 14px;
    line-height: 20px;
  }
  .shortcuts section {
    break-inside: avoid;
    margin-bottom: 16px;
  }
  .shortcuts h3 {
    padding-bottom: 4px;
    color: var(--ink-3);
    font-size: 12px;
    line-height: 20px;
    font-weight: 400;
  }
  .shortcuts dl > div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    min-height: 30px;
    border-top: 1px solid var(--line-soft);
  }
  .shortcuts dd {
    display: flex;
    flex: none;
    gap: 8px;
  }
`;
