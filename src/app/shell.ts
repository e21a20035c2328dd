/**
 * The entry for start.ts: one function for each screen that can be shown. It holds only the
 * screens, no session and no network; the editor follows in a chunk of its own.
 */
import '../ui/fonts.css';
import '../ui/tokens.css';
import '../ui/theme.ts';
import { html, render } from 'lit';
import { endFirstProgress } from './runtime/first-progress.ts';
import { load } from './chunks.ts';
import type { Failure } from './status/failure-strings.ts';
import type { SpaceSession } from './session/space-session.ts';
import './status/ws-failed.ts';
import './shell/ws-space.ts';
import './shell/ws-update.ts';
import { frameStrings } from './session/frame-strings.ts';

export * from './status/failure-strings.ts';

export interface ShowSpaceOptions {
  /** The space was opened by an invitation, and may have nothing in it yet. */
  readonly joining?: boolean;
}

export function showSpace(root: HTMLElement, session: SpaceSession, options: ShowSpaceOptions = {}): void {
  endFirstProgress();
  render(html`<ws-space .session=${session} ?joining=${options.joining === true}></ws-space>`, root);
}

export async function showInsecure(root: HTMLElement): Promise<void> {
  await load.insecure();
  render(html`<ws-insecure></ws-insecure>`, root);
}

export function showFailed(root: HTMLElement, failure: Failure): void {
  endFirstProgress();
  render(html`<ws-failed .failure=${failure}></ws-failed>`, root);
}

/** Shown beside everything else. `apply` activates the new version and reloads. */
export function showUpdate(root: HTMLElement, apply: () => void, message = frameStrings.newVersion): void {
  const shown = root.querySelector('ws-update');
  const toast = shown ?? document.createElement('ws-update');
  toast.apply = apply;
  toast.message = message;
  // A toast that is shown stays as it is: inserted again, it would be read aloud again and lose the
  // focus.
  if (shown === null) root.append(toast);
}

/** For a chunk that this page cannot load any more. The offer of a new version does as well. */
export function offerReload(root: HTMLElement, reload: () => void): void {
  if (root.querySelector('ws-update') === null) showUpdate(root, reload, frameStrings.partMissing);
}
