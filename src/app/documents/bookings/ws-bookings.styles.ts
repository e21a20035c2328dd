import { css } from 'lit';

export const styles = css`
  .deciding {
    margin-top: 8px;
    padding-inline-start: 12px;
    border-inline-start: 3px solid var(--line);
  }
  .deciding strong {
    color: var(--ink-2);
    font-weight: 600;
  }
  .deciding.safe {
    border-color: var(--safe);
  }
  .deciding.waiting {
    border-color: var(--waiting);
  }
  .no-place,
  .full {
    margin-top: 16px;
    padding: 8px 12px;
    border-inline-start: 3px solid var(--waiting);
    font-size: 14px;
    line-height: 20px;
  }
  .bookables {
    margin: 12px 0 4px;
  }
  .together {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 36px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    flex-wrap: wrap;
    justify-content: end;
    margin-bottom: 8px;
  }
  .together.choosing {
    position: sticky;
    bottom: 8px;
    padding: 8px 14px;
    border: 1px solid var(--thread);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .together.choosing span {
    flex: 1 1 200px;
  }
  .together span {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .new {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .new .add {
    flex: 1;
    width: auto;
    min-width: 0;
    min-height: 40px;
    padding: 4px 14px;
    font-size: 15px;
  }
  .new select,
  .new .places {
    min-height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink-2);
    font: inherit;
    font-size: 14px;
  }
  .new .places {
    width: 72px;
  }
  .conflicts {
    margin-top: 24px;
    padding: 12px 16px;
    border-inline-start: 3px solid var(--broken);
    background: var(--broken-soft);
    font-size: 14px;
    line-height: 20px;
  }
  .conflicts h2 {
    font-size: 15px;
    line-height: 20px;
  }
  .conflicts ul {
    margin-top: 6px;
    padding-inline-start: 16px;
    list-style: disc;
  }
  .deleted {
    margin-top: 16px;
    padding-inline-start: 12px;
    border-inline-start: 3px solid var(--waiting);
    font-size: 14px;
    line-height: 20px;
  }
  .deleted li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding: 4px 0;
  }
  .deleted span {
    flex: 1 1 200px;
    overflow-wrap: anywhere;
  }
  .foot {
    display: flex;
    flex-direction: column;
    gap: 8px;
    margin-top: 20px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  .how p + p {
    margin-top: 8px;
  }
  .how a {
    color: var(--thread);
  }
  summary {
    width: max-content;
    min-height: 28px;
    color: var(--ink-2);
    cursor: pointer;
  }
  .handover {
    display: flex;
    align-items: center;
    gap: 12px;
    margin: 8px 0;
  }
  :is(.handover, .take-over) button {
    flex: none;
    color: var(--ink);
  }
  .take-over {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
    margin-top: 12px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .new select,
    .new .places,
    summary {
      min-height: 44px;
    }
    summary {
      line-height: 44px;
    }
  }
  @media (max-width: 699px) {
    .new {
      flex-wrap: wrap;
    }
    .new .add {
      flex-basis: 100%;
    }
    .new select {
      flex: 1;
    }
  }
`;
