/**
 * The app's keyboard shortcuts, and the dialogs that they open. commands.ts lists the commands; the component
 * that shows the space says what they do here.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { load } from '../chunks.ts';
import { commands, type Command, type CommandActions, type CommandId } from './commands.ts';
import type { DocumentsView } from '../documents/documents-controller.ts';
import { isFormer } from '../../ui/keys.ts';
import { isLetter } from '../../ui/letter-key.ts';
import { chooseTheme } from '../../ui/theme.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { tell } from '../../ui/tell.ts';
import type { Printed } from '../documents/print-request.ts';
import { PrintController } from '../export/print-controller.ts';
import '../export/ws-export.ts';
import './ws-palette.ts';
import './ws-shortcuts.ts';
import type { WsExport } from '../export/ws-export.ts';
import type { WsPalette } from './ws-palette.ts';
import type { WsShortcuts } from './ws-shortcuts.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** Whether the target is a text input. */
function isText(target: EventTarget | undefined): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || target.matches('input:not([type=checkbox], [type=radio]), textarea, select'))
  );
}

@customElement('ws-tools')
export class WsTools extends LitElement {
  /**
   * Called whenever something is about to be done: what people can do changes with what is shown.
   */
  @property({ attribute: false }) actions: () => CommandActions = () => ({});
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  @query('ws-export') private exporter!: WsExport;
  @query('ws-palette') private palette!: WsPalette;
  @query('ws-shortcuts') private shortcuts!: WsShortcuts;

  readonly #paper = new PrintController(this, () => this.#shown());

  constructor() {
    super();
    const bindings = commands
      .flatMap(command => this.#bindings(command))
      .flatMap(([keys, run]) => parseKeybinding(keys).map(press => ({ press, run })));
    // Every match runs: a key may type one command's letter at the place of another's.
    const match = (event: KeyboardEvent): void => {
      for (const { press, run } of bindings) if (matchKeybindingPress(event, press)) run(event);
    };
    // In a text, only keys with Ctrl or Command are commands. Other keys need not wait for the matching.
    const pressed = (event: KeyboardEvent): void => {
      // Autofill sends such events without a key.
      if (!(event instanceof KeyboardEvent)) return;
      if (event.ctrlKey || event.metaKey || !isText(event.composedPath()[0])) match(event);
    };
    this.addController({
      hostConnected: () => addEventListener('keydown', pressed),
      hostDisconnected: () => removeEventListener('keydown', pressed),
    });
  }

  protected override firstUpdated(): void {
    tell(this, 'tools-ready');
  }

  #bindings({ id, keys, former }: Command): [string, (event: KeyboardEvent) => void][] {
    if (former !== undefined)
      return [[`$mod+Alt+Key${former}`, event => isFormer(event, former) && this.#key(event, id)]];
    if (keys === undefined) return [];
    const press = (event: KeyboardEvent): void => this.#key(event, id);
    // With Shift or without it, depending on the keyboard.
    if (keys === '?') return [keys, `Shift+${keys}`].map(each => [each, press]);
    const letter = /\+([A-Z])$/.exec(keys)?.[1];
    if (letter === undefined) return [[keys, press]];
    // By the letter that the key types, or else by the physical key. The second binding catches what the
    // first one misses.
    const byPhysicalKey = keys.replace(/.$/, 'Key$&');
    return [
      [keys, press],
      [byPhysicalKey, event => isLetter(event, letter) && press(event)],
    ];
  }

  #key(event: KeyboardEvent, id: CommandId): void {
    if (event.defaultPrevented || isInputMethodKey(event) || event.getModifierState('AltGraph')) return;
    if (event.composedPath().some(one => one instanceof HTMLDialogElement)) return;
    const run = this.#all()[id];
    if (run === undefined) return;
    event.preventDefault();
    run();
  }

  #all(): CommandActions {
    return {
      ...this.actions(),
      palette: () => this.palette.show(this.#all()),
      shortcuts: () => this.shortcuts.show(),
      export: () => this.exporter.show(),
      files: () =>
        void holdTyping(load.attachments()).then(({ showFiles }) => this.session && showFiles(this.session)),
      print: this.#printing(),
      light: () => chooseTheme('light'),
      dark: () => chooseTheme('dark'),
      system: () => chooseTheme('system'),
    };
  }

  /** The document that is shown, if one is. */
  #shown(): Printed | undefined {
    const { session, view } = this;
    if (session === undefined || view === undefined || view.atHome || view.atSettings) return undefined;
    return { session, document: view.current };
  }
  #printing(): (() => void) | undefined {
    if (this.#shown() === undefined) return undefined;
    return () => void holdTyping(this.#paper.print()).catch((error: unknown) => console.error(error));
  }

  run(id: CommandId): void {
    this.#all()[id]?.();
  }

  override render(): TemplateResult {
    return html`<ws-palette .documents=${this.view?.documents ?? []}></ws-palette>
      <ws-shortcuts></ws-shortcuts>
      <ws-export .session=${this.session} .view=${this.view}></ws-export>`;
  }
}

declare global {
  interface HTMLElementEventMap {
    /** The space's frame is drawn, and the chunk of its tools has loaded. */
    'tools-ready': CustomEvent<null>;
  }
  interface HTMLElementTagNameMap {
    'ws-tools': WsTools;
  }
}
