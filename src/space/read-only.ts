/** The space was opened by a reading link, or this device was removed from it, so nothing in it can be changed here. */
export class ReadOnly extends Error {
  override readonly name = 'ReadOnly';
  constructor(message = 'this link is only for reading') {
    super(message);
  }
}
