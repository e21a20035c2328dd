import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    min-height: 100dvh;
    color: var(--ink);
    font: 400 17px/27px var(--read);
    text-wrap: pretty;
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 52px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    border-radius: var(--radius);
    color: var(--ink);
  }
  .lab {
    color: var(--ink);
    font: 400 17px/24px var(--read);
    text-decoration: none;
  }
  main {
    max-width: 760px;
    margin: 0 auto;
    padding: 44px 24px 80px;
  }
  h1 {
    margin-bottom: 14px;
    font: 600 34px/42px var(--read);
    letter-spacing: -0.015em;
    text-wrap: balance;
  }
  h2 {
    font: 600 21px/28px var(--read);
  }
  h3 {
    margin: 32px 0 0;
    color: var(--ink-3);
    font: 400 15px/22px var(--ui);
  }
  h4 {
    font: 600 19px/27px var(--read);
  }
  .experiment {
    margin: 10px 0 26px;
    break-inside: avoid;
  }
  header {
    font: 400 15px/24px var(--ui);
  }
  main > h2 {
    margin: 52px 0 12px;
  }
  a {
    color: var(--thread);
    text-decoration: underline 1px;
    text-underline-offset: 3px;
  }
  .lead {
    color: var(--ink-2);
  }
  .plan {
    display: grid;
    gap: 36px;
    margin: 40px 0 0;
    padding: 0;
    list-style: none;
  }
  .plan > li {
    display: grid;
    grid-template-columns: 84px 1fr;
    gap: 20px;
    break-inside: avoid;
  }
  .when {
    display: flex;
    flex-direction: column;
    color: var(--ink-3);
    font: 400 14px/20px var(--ui);
    font-variant-numeric: tabular-nums;
  }
  .when strong {
    color: var(--ink);
    font: 600 20px/28px var(--ui);
  }
  dl {
    margin: 12px 0 10px;
    padding-left: 16px;
    border-left: 2px solid var(--line);
  }
  dt {
    font-weight: 600;
  }
  dd {
    margin: 0 0 10px;
    color: var(--ink-2);
  }
  dd:last-child {
    margin: 0;
  }
  .wall {
    font: 400 15px/22px var(--ui);
  }
  .instead {
    margin: 10px 0 4px;
    color: var(--ink-3);
  }
  .instead,
  .plan ul {
    font: 400 15px/22px var(--ui);
  }
  .plan ul {
    display: grid;
    gap: 4px;
    margin: 0;
    padding-left: 18px;
  }
  .along {
    padding: 0;
    border: 0;
  }
  code {
    font: 400 0.86em/1 var(--mono);
  }
  @media (max-width: 699px) {
    main {
      padding: 28px 20px 60px;
    }
    .plan > li {
      grid-template-columns: 1fr;
      gap: 4px;
    }
    .when {
      flex-direction: row;
      gap: 10px;
      align-items: baseline;
    }
  }
  @media print {
    header,
    .wall {
      display: none;
    }
    :host {
      font-size: 11pt;
      line-height: 1.45;
    }
  }
`;
