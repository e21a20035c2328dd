/** UI strings for when an action throws. */
import { html, type TemplateResult } from 'lit';
import { errorMessage, isImportFailure } from '../../base/errors.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { errorDetails } from './error-details.ts';
import { t } from '../../ui/messages.ts';

function sentenceOf(error: unknown): string {
  if (isImportFailure(error)) return frameStrings.unloaded;
  if (error instanceof Error && 'isHistoryAwaited' in error)
    return t(
      'error.historyAwaited',
      'That didn’t work: this device is still waiting for the history, which comes when a device that has it is online.',
    );
  if (error instanceof Error && 'isTooLargeToHold' in error)
    return t(
      'error.tooLargeToHold',
      'That didn’t work: this browser can’t hold a file this large. Close other tabs, or use Chrome or Edge on a computer.',
    );
  return error instanceof DOMException && error.name === 'QuotaExceededError'
    ? t('error.diskFull', 'That didn’t work: this device’s disk is full.')
    : t('error.unknown', 'That didn’t work.');
}

export const errorText = (error: unknown): TemplateResult =>
  html`${sentenceOf(error)} ${errorDetails(errorMessage(error))}`;
