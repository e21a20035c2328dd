/**
 * What the middle of a space shows if it shows no document: the spaces, the settings, or why
 * something is not there.
 */
import { html, type TemplateResult } from 'lit';
import { preload } from '../chunks.ts';
import { isReadable } from '../documents/absence.ts';
import { absentDocument } from '../documents/absent-document.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { DocumentsView } from '../documents/documents-controller.ts';
import type { SessionView } from '../session/session-controller.ts';
import { strings } from './strings.ts';
import './ws-home.ts';

export interface ScreenContext {
  readonly session: SpaceSession;
  readonly status: SessionView | undefined;
  readonly view: DocumentsView;
  /** Restores the removed document. */
  readonly restore: (() => void) | undefined;
}

export function emptyScreen(context: ScreenContext): TemplateResult {
  const { session, view } = context;
  if (view.atSettings) return settings(context);
  if (view.atHome)
    return html`<ws-home .spaceList=${session.spaceList} .isReader=${session.isReader}></ws-home>`;
  if (!isReadable(view)) return absentDocument(session, view, context.restore);
  return html`<div class="unknown">
    <h2>${strings.newerKind.title}</h2>
    <p>${strings.newerKind.about}</p>
  </div>`;
}

function settings({ session, status }: ScreenContext): TemplateResult {
  // The settings come with the tools.
  preload('tools', 'doctor', 'vault');
  import('../safety/ws-safety.ts').catch(console.error);
  return html`<ws-settings .session=${session} .view=${status}></ws-settings>`;
}
