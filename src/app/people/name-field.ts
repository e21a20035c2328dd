/** A field for one's own name, which is saved when the focus leaves it. */
import { html, nothing, type TemplateResult } from 'lit';
import { nameLengthMax } from '../../base/limits.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { tell } from '../../ui/tell.ts';

declare global {
  interface HTMLElementEventMap {
    'profile-changed': CustomEvent<Profile>;
  }
}

function rename(input: HTMLInputElement, profile: Profile): void {
  const name = input.value.trim().slice(0, nameLengthMax);
  if (name === '' || name === profile.name) input.value = profile.name;
  else tell(input, 'profile-changed', { ...profile, name });
}

function key(event: KeyboardEvent, profile: Profile): void {
  const input = event.currentTarget as HTMLInputElement;
  if (event.key === 'Enter' && !event.isComposing) input.blur();
  if (event.key === 'Escape') {
    input.value = profile.name;
    input.blur();
    event.stopPropagation();
  }
}

/** `label`: undefined if a `<label>` is around it. */
export function nameField(profile: Profile, className: string, label?: string): TemplateResult {
  return html`<input
    class=${className}
    type="text"
    aria-label=${label ?? nothing}
    autocomplete="nickname"
    autocapitalize="words"
    spellcheck="false"
    enterkeyhint="done"
    maxlength=${nameLengthMax}
    .value=${profile.name}
    @change=${(event: Event) => rename(event.currentTarget as HTMLInputElement, profile)}
    @keydown=${(event: KeyboardEvent) => key(event, profile)}
  />`;
}
