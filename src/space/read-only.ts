/** The space was opened by a reading link, so nothing in it can be changed here. */
export class ReadOnly extends Error {
  override readonly name = 'ReadOnly';
  constructor() {
    super('this link is only for reading');
  }
}
