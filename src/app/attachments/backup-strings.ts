/** UI strings about attached files in a backup or a vault. */
import type { RestoredFiles } from '../../space/backup/attachments.ts';
import { wholeListOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';
import { quoted } from '../../ui/quote-strings.ts';

const namesMax = 12;

export function fileNamesOf(names: readonly string[]): string {
  const count = names.length - namesMax;
  const rest = count > 0 ? [t('files.backup.more', '{count} more', { count })] : [];
  return wholeListOf([...names.slice(0, namesMax).map(quoted), ...rest]);
}

export function restoredFilesSentences(files: RestoredFiles | undefined): string[] {
  const { added = 0, failed = [] } = files ?? {};
  return [
    added > 0 &&
      t(
        'files.backup.added',
        '{added, plural, one {{added} attached file} other {{added} attached files}} restored.',
        { added },
      ),
    failed.length > 0 &&
      t('files.backup.failed', 'Damaged there, or too large for this device: {names}.', {
        names: fileNamesOf(failed),
      }),
  ].filter(sentence => sentence !== false);
}
