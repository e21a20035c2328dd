/** Asks for the first day of a copy. It is loaded when a document with dates is duplicated. */
import { html } from 'lit';

import { askFor } from '../../ui/ask.ts';
import { isDay } from '../../workspace/model/card-values.ts';
import { shiftBetween } from './dates/series.ts';
import type { DayShift } from './kind.ts';
import { strings } from './day-shift-strings.ts';
import { inThisCentury } from '../../ui/today.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

function complete({ currentTarget }: Event): void {
  const input = currentTarget as HTMLInputElement;
  if (input.value !== inThisCentury(input.value)) input.value = inThisCentury(input.value);
}

/** Undefined: the person cancelled. */
export async function askForShift(firstDay: string): Promise<DayShift | undefined> {
  const form = await askFor(
    strings.question,
    html`<label class="whole"
      >${strings.firstDay}<input
        type="date"
        name="day"
        required
        min="1971-01-01"
        max="2999-12-31"
        value=${firstDay}
        @blur=${complete}
        @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && !isInputMethodKey(event) && complete(event)}
    /></label>`,
  );
  const day = form?.get('day');
  return isDay(day) ? shiftBetween(firstDay, day) : undefined;
}
