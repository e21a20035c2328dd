/** What axe-core finds wrong in what is shown now, in a form that reads well when a test fails. */
import axe from 'axe-core';
import { atRest } from './at-rest.ts';

async function faultsOf(root: Element, options: axe.RunOptions): Promise<string[]> {
  await atRest();
  const { violations } = await axe.run(root, {
    ...options,
    resultTypes: ['violations'],
    // The page under test is a fragment, so it does not need everything that a whole document has.
    rules: { region: { enabled: false } },
  });
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(node => node.target.join(' ')).join('; ')}`);
}

export const accessibilityFaults = (root: Element = document.body): Promise<string[]> => faultsOf(root, {});

/**
 * For a test that shows the same layout in both themes. They differ only in colour, so the dark one
 * gets only the rules about colour.
 */
export const faultsInTheme = (scheme: string, root: Element = document.body): Promise<string[]> =>
  faultsOf(root, scheme === 'dark' ? { runOnly: ['color-contrast', 'link-in-text-block'] } : {});
