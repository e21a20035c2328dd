/**
 * This device's copies. Every piece is verified on its way to the disk and again on its way back.
 * A piece that fails when read is marked as missing, and so fetched again: read repair.
 */
import {
  hasPiece,
  type CopyChange,
  type CopyRecord,
  type FileId,
  type UpdateResult,
} from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { hashIn } from './manifest.ts';
import type { FilePorts, NodeContext } from './ports.ts';

type Answer<Value> = (value: Value) => void;
type Context = Pick<NodeContext, 'layout'> & { readonly ports: Pick<FilePorts, 'hash' | 'read' | 'update'> };

/** Remembers the latest few results of an asynchronous read, and joins reads of the same key. */
export class ReadCache {
  readonly #entries = new Map<string, Uint8Array>();
  readonly #waiting = new Map<string, Answer<Uint8Array | undefined>[]>();
  readonly #entriesMax: number;

  constructor(entriesMax: number) {
    this.#entriesMax = entriesMax;
  }

  get(
    key: string,
    read: Answer<Answer<Uint8Array | undefined>>,
    answer: Answer<Uint8Array | undefined>,
  ): void {
    const [known, waiting] = [this.#entries.get(key), this.#waiting.get(key)];
    if (known !== undefined) answer(known);
    else if (waiting !== undefined) waiting.push(answer);
    else {
      const answers = [answer];
      this.#waiting.set(key, answers);
      read(bytes => {
        this.#waiting.delete(key);
        if (bytes !== undefined) this.#entries.set(key, bytes);
        const [oldest = ''] = this.#entries.keys();
        if (this.#entries.size > this.#entriesMax) this.#entries.delete(oldest);
        for (const each of answers) each(bytes);
      });
    }
  }
}

export type StoreOutcome = UpdateResult['type'] | 'corrupt';

export class Copies {
  /** As of the last answer from the disk. */
  readonly records: Map<FileId, CopyRecord>;
  readonly #context: Context;
  readonly #changed: (id: FileId, before: CopyRecord | undefined, isOwn: boolean) => void;
  readonly #manifests = new ReadCache(8);
  readonly #verifying = new Map<FileId, Answer<boolean>[]>();

  /** `isOwn`: this tab made the change. */
  constructor(
    context: Context,
    records: readonly CopyRecord[],
    changed: (id: FileId, before: CopyRecord | undefined, isOwn: boolean) => void,
  ) {
    this.#context = context;
    this.records = new Map(records.map(record => [record.id, record]));
    this.#changed = changed;
  }

  update(id: FileId, change: CopyChange, answer?: Answer<UpdateResult>): void {
    this.#context.ports.update(id, change, result => {
      if ('record' in result) {
        const before = this.records.get(id);
        if (result.record === undefined) this.records.delete(id);
        else this.records.set(id, result.record);
        this.#changed(id, before, result.type === 'done');
      }
      answer?.(result);
    });
  }

  begin(
    id: FileId,
    size: number,
    why: Pick<CopyRecord, 'isPinned' | 'hintFor'>,
    answer?: Answer<UpdateResult>,
  ): void {
    this.update(id, { type: 'begin', size, pieces: this.#context.layout.piecesOf(size), ...why }, answer);
  }

  /** The manifest must be stored before any other piece. */
  store(id: FileId, index: number, bytes: Uint8Array, answer: Answer<StoreOutcome>): void {
    this.#matches(id, index, bytes, matches => {
      if (matches === true) this.update(id, { type: 'piece', index, bytes }, ({ type }) => answer(type));
      else answer(matches === false ? 'corrupt' : 'failed');
    });
  }

  /** Undefined if the piece is missing, damaged or cannot be read now. */
  read(id: FileId, index: number, answer: Answer<Uint8Array | undefined>): void {
    const damaged = (): void => this.update(id, { type: 'damage', index }, () => answer(undefined));
    this.#context.ports.read(id, index, piece => {
      if (piece === 'failed') answer(undefined);
      else if (piece === 'missing') damaged();
      else
        this.#matches(id, index, piece, isIntact => {
          if (isIntact === false) damaged();
          else answer(isIntact ? piece : undefined);
        });
    });
  }

  /** Reads every piece of a whole copy. It goes on after a bad one, so that one repair covers all. */
  verify(id: FileId, answer: Answer<boolean>): void {
    const waiting = this.#verifying.get(id);
    if (waiting !== undefined) {
      waiting.push(answer);
      return;
    }
    const record = this.records.get(id);
    if (record === undefined || !isWhole(record)) {
      answer(false);
      return;
    }
    const answers = [answer];
    this.#verifying.set(id, answers);
    const next = (index: number, isIntact: boolean): void => {
      if (index < record.pieces && hasPiece(this.records.get(id), 0)) {
        this.read(id, index, piece => next(index + 1, isIntact && piece !== undefined));
        return;
      }
      this.#verifying.delete(id);
      for (const each of answers) each(isIntact && index === record.pieces);
    };
    next(0, true);
  }

  /** Undefined if the manifest cannot be read. */
  #matches(id: FileId, index: number, bytes: Uint8Array, answer: Answer<boolean | undefined>): void {
    this.#context.ports.hash(bytes, hash => {
      if (index === 0) answer(hash === id);
      else
        this.#manifests.get(
          id,
          done => this.read(id, 0, done),
          manifest => answer(manifest && hashIn(manifest, index) === hash),
        );
    });
  }
}
