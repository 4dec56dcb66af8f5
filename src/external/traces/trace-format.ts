import type { NodeId } from '../../core/raft/node.js';
import type { TraceBuilder } from './trace-builder.js';
import type { TraceFormatName } from './trace.js';

/** The limit for all files of a recording together. Node's longest string is a little longer. */
export const MAX_RECORDING_BYTES = 500_000_000;

/** A file format that can be parsed as a trace. */
export interface TraceFormat {
  readonly name: TraceFormatName;
  /** True if a line shows that it has this format. Words that any program could print are not enough. */
  readonly matchesLine: (line: string, withCollectorPrefix?: string) => boolean;
  /** For a format that is also recognized by its wording: matches the lines that have its layout too. */
  readonly layout?: RegExp;
  /** Returns the old and new server names that a line states. `read` finds those of all files in the builder. */
  readonly findNames?: (line: string) => readonly (readonly [NodeId, NodeId])[];
  /** Records the content of a file's lines. Yields before each line, so that long files can be read in parts. */
  readonly read: (
    lines: readonly string[],
    builder: TraceBuilder,
    options: TraceParseOptions,
    /** The same lines with their collector's prefixes. */
    originals: readonly string[],
  ) => Generator<void, void>;
}

/** Information that a file does not contain itself. */
export interface TraceParseOptions {
  /** Custom patterns for a text log with unusual wording. */
  readonly patterns?: Partial<RoleChangeRegexes>;
  /** Says whether a new cluster begins where servers restart with empty disks and no new `cluster` value. */
  readonly split?: boolean | undefined;
}

/**
 * Regular expressions for a line of text. The first three detect a server's new role, and `term` captures the term in a
 * group.
 */
export interface RoleChangeRegexes {
  readonly leader: RegExp;
  readonly follower: RegExp;
  readonly candidate: RegExp;
  readonly term: RegExp;
}
