/** The indexes that a log holds: those after `start`, up to `length`. */
interface IndexRange {
  readonly start: number;
  readonly length: number;
}

/** Thrown when a node reads an entry that does not exist, which correct Raft never does. */
export class MissingEntryError extends RangeError {
  readonly index: number;
  readonly source: IndexRange | 'request';

  /** Keeps the message of the failed read, because that message is published in JSON. */
  constructor(failure: unknown, index: number, source: IndexRange | 'request') {
    super((failure as Error).message);
    this.index = index;
    this.source = source;
  }
}
