import { expect, onTestFinished, test } from 'vitest';
import { syncFolder } from './durable-files.ts';

test('a folder is not opened for syncing on Windows, which would refuse', async () => {
  const platform = Object.getOwnPropertyDescriptor(process, 'platform')!;
  onTestFinished(() => void Object.defineProperty(process, 'platform', platform));
  Object.defineProperty(process, 'platform', { value: 'linux' });
  await expect(syncFolder('/no/such/folder')).rejects.toThrow('ENOENT');
  Object.defineProperty(process, 'platform', { value: 'win32' });
  await expect(syncFolder('/no/such/folder')).resolves.toBeUndefined();
});
