import { isJsonObject } from '../../../external/observed/rpc-schemas.js';
import { COMMAND_ENCODINGS, replaceCommand } from '../../dialect/commands.js';
import {
  commandOf,
  entryFormatsFromSample,
  toDialectFieldNames,
  type Dialect,
  type EntryFormat,
  type JsonObject,
} from '../../dialect/dialect.js';
import { commandForNode } from '../case-commands.js';
import type { CommandVisibility } from '../node-under-test.js';

/** The command that the probes submit, to see where the node puts it in an entry. */
export const PROBE_COMMAND = commandForNode(0);

export interface EntrySamples {
  /** The entry from `--entry`. */
  readonly named: JsonObject | undefined;
  /** An entry that the node has sent, if possible the one for `PROBE_COMMAND`. */
  readonly own: JsonObject | undefined;
}

export interface EntryGuess {
  readonly entries: EntryFormat;
  readonly commands: CommandVisibility;
  /** False if the node has shown this format, so that rejecting it is a bug. */
  readonly isProofNeeded: boolean;
}

/** Returns the formats in which the node may accept entries, beginning with those that let the checker compare commands. */
export function guessEntryFormats(
  { named, own }: EntrySamples,
  dialect: Dialect,
): readonly EntryGuess[] {
  const sample = named ?? own;
  const showsCommand = own !== undefined && commandOf(own) === PROBE_COMMAND;
  // A copy with another command needs proof, because the entry may have a checksum.
  const varied = showsCommand ? entryFormatsFromSample(own, own).map(withEachCommand) : [];
  const others = sample ? entryFormatsFromSample(sample, own) : usualFormats(dialect);
  const commands = own !== undefined && hasNoContent(own) ? 'missing' : 'hidden';
  return [
    ...varied.map((entries): EntryGuess => ({ entries, commands: 'shown', isProofNeeded: true })),
    ...others.map((entries): EntryGuess => ({
      entries,
      commands,
      isProofNeeded: own === undefined,
    })),
  ];
}

const withEachCommand = ({ hasIndex, fieldsOf }: EntryFormat): EntryFormat => ({
  hasIndex,
  fieldsOf: (command, index) =>
    replaceCommand(fieldsOf(command, index), PROBE_COMMAND, command) as JsonObject,
});

const usualFormats = (dialect: Dialect): readonly EntryFormat[] =>
  COMMAND_ENCODINGS.flatMap((encode) =>
    [true, false].map((hasIndex) => ({
      hasIndex,
      fieldsOf: (command: string) => toDialectFieldNames({ command: encode(command) }, dialect),
    })),
  );

const hasNoContent = (entry: JsonObject): boolean =>
  Object.entries(entry).every(
    ([name, value]) => /(?:term|index|idx)$/i.test(name) || isEmpty(value),
  );

const isEmpty = (value: unknown): boolean =>
  isJsonObject(value) || Array.isArray(value) ? Object.values(value).every(isEmpty) : !value;
