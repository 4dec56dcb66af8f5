/** A place in a server's source through which commands pass, and wrong expressions for the command there. */
interface CommandPath {
  readonly original: string;
  /** The same text, with `$` for the command. */
  readonly template: string;
  readonly mistakes: readonly string[];
}

/** These apply on every path. */
const LOSSES = ['undefined', "''", 'command?.slice(0, -1)', 'JSON.stringify(command)'];

const inEachEntry = (entries: string) =>
  `${entries}.map(({ term, command }, i, all) => ({ term, command: $ }))`;
const MIX_UPS = ['all[0].command', 'all.at(-1).command', 'all.at(-1 - i).command'];

const SUBMIT: CommandPath = {
  original: 'term: currentTerm, command }',
  template: 'term: currentTerm, command: $ }',
  mistakes: [...LOSSES, 'log.at(-1)?.command ?? command'],
};
const SAVE: CommandPath = {
  original: 'stringify({ currentTerm, votedFor, log })',
  template: `stringify({ currentTerm, votedFor, log: ${inEachEntry('log')} })`,
  mistakes: [...LOSSES, ...MIX_UPS, "role === 'leader' && term === currentTerm ? '' : command"],
};
const send = (original: string): CommandPath => ({
  original,
  template: inEachEntry(original),
  mistakes: [...LOSSES, ...MIX_UPS, 'log.filter((one) => one.term)[i].command'],
});
const store = (entries: string, offset: string): CommandPath => ({
  original: 'log.push({ term, command })',
  template: 'log.push({ term, command: $ })',
  mistakes: [
    ...LOSSES,
    `${entries}[0].command`,
    `${entries}.at(-1).command`,
    `${entries}[${offset}]?.command`,
  ],
});

/** Mistakes that keep every term right, but lose or mix up commands. */
export const COMMAND_PATHS = {
  example: {
    submit: SUBMIT,
    store: store('entries', 'lastIndex() - prevLogIndex - firstNew'),
    save: SAVE,
    send: send('log.slice(prevLogIndex + 1)'),
  },
  student: {
    submit: SUBMIT,
    store: store('args.entries', 'index - 1'),
    replace: {
      original: 'log = log.slice(0, index - 1);',
      template: '{ log = [...log.slice(0, index - 1), { term, command: $ }]; save(); }',
      mistakes: [...LOSSES, 'log[index - 1].command', 'args.entries[0].command'],
    },
    save: SAVE,
    send: send('log.slice(prevLogIndex)'),
  },
} satisfies Record<string, Record<string, CommandPath>>;
