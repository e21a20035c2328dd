/** What axe finds on a page of the built app. Add `axeSource` to its context as an init script. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import { atRest } from '../../src/app/testing/at-rest.ts';

export const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly nodes: readonly { readonly html: string }[];
}

/** Injected past the page's own policy, as a browser extension is. */
export async function faultsOf(page: Page, screen: string, countsMinor = false): Promise<string[]> {
  await page.evaluate(atRest);
  const found = await page.evaluate(async () => {
    const { axe } = globalThis as unknown as { axe: { run(): Promise<{ violations: Violation[] }> } };
    return (await axe.run()).violations;
  });
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  return [
    ...found
      .filter(({ impact }) => countsMinor || impact === 'serious' || impact === 'critical')
      .map(({ id, nodes }) => `${screen}: ${id}: ${nodes.map(({ html }) => html.slice(0, 200)).join(' | ')}`),
    ...(wide > 0 ? [`${screen}: ${String(wide)} px wider than the window`] : []),
  ];
}
