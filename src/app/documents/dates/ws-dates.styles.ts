import { css } from 'lit';

export const styles = css`
  .preview {
    margin-top: 16px;
    padding: 8px 12px;
    border-radius: var(--radius);
    background: var(--shade);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  .skipped {
    max-height: 180px;
    overflow-y: auto;
  }
  summary {
    padding: 8px 0;
    font-size: 14px;
    cursor: pointer;
  }
  .fields > label:has(select, [type='date']) {
    flex-basis: 150px;
  }
  .fields > .names {
    flex-basis: 100%;
  }
  .warning {
    margin-top: 8px;
    padding-inline-start: 10px;
    border-inline-start: 3px solid var(--waiting);
  }
  .choices .quiet {
    margin: 0 auto 0 -14px;
  }
`;
