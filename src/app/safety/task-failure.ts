/** A task's error that has its own message for the user. */
import type { TemplateResult } from 'lit';
import { errorText } from '../status/error-strings.ts';
import { strings } from './strings.ts';

type Reason = keyof typeof strings.failures;

export class TaskFailure extends Error {
  override readonly name = 'TaskFailure';
  readonly reason: Reason;

  constructor(reason: Reason) {
    super(`the task failed: ${reason}`);
    this.reason = reason;
  }
}

export const failureText = (error: unknown): TemplateResult | string =>
  error instanceof TaskFailure ? strings.failures[error.reason] : errorText(error);
