import type { Notebook } from './trace-builder.js';
import type { SourceName } from './trace.js';

/** A file format that can be parsed as a trace. */
export interface Source {
  readonly name: SourceName;
  readonly isIts: (line: string) => boolean;
  /** Records the content of a file's lines. Yields before each line, so that long files can be read in parts. */
  readonly read: (
    lines: readonly string[],
    notebook: Notebook,
    options: Options,
  ) => Generator<void, void>;
}

/** Information that a file does not contain itself. */
export interface Options {
  /** The wording of a text log, if it is unusual. */
  readonly patterns?: Partial<Patterns>;
}

/** Regular expressions that find a server's new role in a line of text, with the term as first group. */
export interface Patterns {
  readonly leader: RegExp;
  readonly follower: RegExp;
  readonly candidate: RegExp;
  readonly term: RegExp;
}
