import { expect, onTestFinished, test } from 'vitest';
import './ws-menu.ts';

test('the first item has the focus before the next key can arrive', async () => {
  const menu = document.createElement('ws-menu');
  menu.items = ['Rename', 'Delete'].map(label => ({ label, run: () => undefined }));
  document.body.append(menu);
  onTestFinished(() => menu.remove());
  await menu.updateComplete;
  menu.renderRoot.querySelector('button')!.click();
  expect(menu.shadowRoot!.activeElement?.textContent.trim()).toBe('Rename');
});
