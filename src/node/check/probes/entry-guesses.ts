import { isJsonObject } from '../../../external/observed/rpc-schemas.js';
import { COMMAND_ENCODINGS, findClientCommand, replaceCommand } from '../../dialect/commands.js';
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

export const hasProbeCommand = (entry: JsonObject): boolean => commandOf(entry) === PROBE_COMMAND;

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
  const commands = own !== undefined && hasNoContent(own) ? 'missing' : 'hidden';
  const fixed = sample ? entryFormatsFromSample(sample, own) : usualFormats(dialect);
  return [
    ...(own && hasProbeCommand(own) ? withEachCommand(own, own, 'shown') : []),
    ...(named ? withEachCommand(named, own, commands) : []),
    ...fixed.map((entries): EntryGuess => ({
      entries,
      commands,
      isProofNeeded: own === undefined,
    })),
  ];
}

/** Returns formats that replace a sample's command, if it has one. They need proof, because an entry may have a checksum. */
function withEachCommand(
  sample: JsonObject,
  own: JsonObject | undefined,
  commands: CommandVisibility,
): readonly EntryGuess[] {
  const old = findClientCommand(commandOf(sample));
  if (old === undefined) return [];
  return entryFormatsFromSample(sample, own).map((format) => {
    const fieldsOf = (command: string, index: number) =>
      replaceCommand(format.fieldsOf(command, index), old, command) as JsonObject;
    return { entries: { ...format, fieldsOf }, commands, isProofNeeded: true };
  });
}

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
