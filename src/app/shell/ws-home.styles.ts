import { css } from 'lit';

export const styles = css`
  :host {
    contain: layout style paint;
    display: block;
    height: 100%;
    overflow-y: auto;
  }
  .sheet {
    max-width: calc(var(--measure) + 48px);
    margin: 0 auto;
    padding: 48px 24px 64px;
  }
  h2 {
    font: 600 32px/40px var(--read);
    letter-spacing: -0.012em;
  }
  .promise {
    margin-top: 4px;
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  .spaces,
  .templates {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(224px, 1fr));
    gap: 12px;
    margin: 16px 0 24px;
  }
  .spaces a,
  .template,
  .new {
    display: flex;
    flex-direction: column;
    gap: 2px;
    width: 100%;
    min-height: 88px;
    height: 100%;
    padding: 14px 16px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    color: var(--ink);
    text-align: start;
    text-decoration: none;
  }
  .new {
    border-style: dashed;
    background: none;
  }
  .template {
    min-height: 76px;
    background: none;
  }
  .templates .icon {
    color: var(--ink-3);
  }
  form {
    align-items: end;
    margin-bottom: 24px;
  }
  form p {
    flex-basis: 100%;
    color: var(--broken);
  }
  .rows {
    margin: 4px -8px 16px;
  }
  .rows a {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 36px;
    padding: 4px 8px;
    border-radius: var(--radius);
    color: var(--ink);
    text-decoration: none;
  }
  .rows a:hover {
    background: var(--line-soft);
  }
  .rows .icon {
    color: var(--ink-3);
  }
  .row-name {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font-size: 15px;
  }
  h3 {
    color: var(--ink-3);
    font-size: 13px;
    line-height: 20px;
    font-weight: 400;
  }
  .spaces a:hover,
  .template:hover,
  .new:hover {
    border-color: var(--line-control);
  }
  .name {
    display: flex;
    align-items: center;
    gap: 8px;
    font: 600 17px/24px var(--read);
    overflow-wrap: anywhere;
  }
  .news {
    color: var(--thread);
    font-size: 14px;
    font-weight: 600;
  }
  .line {
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  section {
    padding-top: 16px;
    border-top: 1px solid var(--line);
    font-size: 14px;
    line-height: 20px;
  }
  @media (max-width: 699px) {
    .sheet {
      padding-bottom: 48px;
    }
    h2 {
      font-size: 27px;
      line-height: 34px;
    }
  }
`;
