/** A failure of a task that has a sentence of its own. */
import type { TemplateResult } from 'lit';
import { errorText } from '../status/error-strings.ts';
import { words } from './strings.ts';

type Reason = keyof typeof words.failures;

export class TaskFailure extends Error {
  override readonly name = 'TaskFailure';
  readonly reason: Reason;

  constructor(reason: Reason) {
    super(`the task failed: ${reason}`);
    this.reason = reason;
  }
}

export const failureText = (error: unknown): TemplateResult | string =>
  error instanceof TaskFailure ? words.failures[error.reason] : errorText(error);
