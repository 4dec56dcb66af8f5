import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createWorld } from '../../src/api/simulation.js';
import { EDITABLE_LINES } from '../../src/core/edits/editable-lines.js';
import { COMMAND_CODECS } from '../../src/formats/run-link-codec.js';
import { parseCall, parseTranscripts, runProgram } from './transcript.js';

const withoutCommand = (program: readonly string[], command: string): readonly string[] =>
  program.filter((line) => parseCall(line).name !== command);

const withoutEdit = (program: readonly string[], editedLine: string): readonly string[] =>
  program.map((line) => {
    const { name, fields } = parseCall(line);
    if (name !== 'edit') return line;
    const { [editedLine]: _, ...others } = fields['edits'] as Record<string, string>;
    return `edit edits=${JSON.stringify(others)}`;
  });

describe.each([
  ['commands', Object.keys(COMMAND_CODECS), withoutCommand],
  ['editable-lines', Object.keys(EDITABLE_LINES), withoutEdit],
])('The transcripts of %s', (file, subjects, without) => {
  const transcripts = parseTranscripts(
    readFileSync(`tests/compat/transcripts/${file}.txt`, 'utf8'),
  );

  it('cover every one of them', () => {
    expect(new Set(transcripts.map(({ subject }) => subject))).toEqual(new Set(subjects));
  });

  it.each(transcripts)('end as recorded with $subject', ({ program, output }) => {
    expect(runProgram(createWorld, program)).toBe(output);
  });

  it.each(transcripts)('end differently without $subject', ({ subject, program, output }) => {
    expect(runProgram(createWorld, without(program, subject))).not.toBe(output);
  });
});
