/** A link to a file, shown as that file. */
import { WidgetType } from '@codemirror/view';
import { fileElement } from '../../attachments/entrance.ts';

export class FileWidget extends WidgetType {
  readonly #id: string;
  readonly #name: string;
  constructor(id: string, name: string) {
    super();
    this.#id = id;
    this.#name = name;
  }
  override eq(other: FileWidget): boolean {
    return other.#id === this.#id;
  }
  override toDOM(): HTMLElement {
    return fileElement(this.#id, this.#name);
  }
}
