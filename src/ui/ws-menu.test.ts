import { expect, onTestFinished, test, vi } from 'vitest';
import './ws-menu.ts';
import type { WsMenu } from './ws-menu.ts';

async function drawMenu(): Promise<WsMenu> {
  const menu = document.createElement('ws-menu');
  menu.items = ['Rename', 'Delete'].map(label => ({ label, run: () => undefined }));
  document.body.append(menu);
  onTestFinished(() => menu.remove());
  await menu.updateComplete;
  return menu;
}

test('the first item has the focus before the next key can arrive', async () => {
  const menu = await drawMenu();
  menu.renderRoot.querySelector('button')!.click();
  expect(menu.shadowRoot!.activeElement?.textContent.trim()).toBe('Rename');
});

test('on a touch screen, the menu has its history entry before Back can arrive', async () => {
  const menu = await drawMenu();
  const matchMedia = vi.spyOn(window, 'matchMedia').mockReturnValue({ matches: true } as MediaQueryList);
  onTestFinished(() => matchMedia.mockRestore());
  history.replaceState(null, '');
  menu.renderRoot.querySelector('button')!.click();
  expect(history.state).toHaveProperty('over', expect.any(Number));
});
