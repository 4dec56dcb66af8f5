import { existsSync } from 'node:fs';
import { logDemoScenarioWords } from '../../i18n/catalogs/witness.js';
import {
  addedLogsPhrases,
  electablePhrases,
  electionTermPhrases,
  entryVerdictPhrases,
  safetyNotePhrases,
  logElectionPhrases,
  logParseNotePhrase,
  earlierEntriesPhrases,
  unreadTextPhrase,
  logPairPhrases,
  logProblemPhrase,
  logVotePhrase,
  possibilityPhrases,
  tenurePhrases,
  namesInRunPhrases,
} from '../../i18n/describe/log-answers.js';
import { enLogAnswers } from '../../i18n/en/log-answers.js';
import { formatPhrases, type Phrase } from '../../i18n/phrases.js';
import { answerLogQuestion } from '../../teaching/log-questions/solver/answer-log-question.js';
import { withEarlierEntries } from '../../teaching/log-questions/earlier-entries.js';
import { entryRangesOf } from '../../teaching/log-questions/entry-ranges.js';
import {
  LOG_QUESTION_LIMITS,
  type LogAnswer,
  type LogQuestion,
} from '../../teaching/log-questions/log-question.js';
import { parseLogs } from '../../teaching/log-questions/reader/parse-logs.js';
import {
  serverName,
  pairTenuresWithPriorLogs,
  userEnteredServerName,
} from '../../teaching/log-questions/term-logs.js';
import { scenarioFromTenures } from '../../teaching/log-questions/witness/witness-scenario.js';
import { scenarioToJson } from '../../teaching/scenarios/scenario-document.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import type { CliOutput } from './output.js';
import { readInputFile, STDIN_FILE_NAME, type InputLimit } from './read-input-file.js';
import { placeholderCommandFor } from '../../core/history/placeholder-command.js';

/* `raftarium logs "1 1 2 | 1 1 | 1 3"`: can these logs occur, who can be elected, and which entries are safe? */

const EXIT_ANSWERED = 0;
const EXIT_BAD_ARGUMENTS = 2;

/** Returns true for a command-line option. `parseArgs` is not used, because it would treat `- | 1 | 1` as an option. */
const isOption = (arg: string) => /^(?:--|-h|--[a-z].*)$/.test(arg);
const IGNORE_UNREAD = '--ignore-unread';
const OPTIONS = new Set(['--', '--json', IGNORE_UNREAD, '--help', '-h']);

/** Runs `raftarium logs` and returns the exit code. */
export async function runLogsCommand(
  args: readonly string[],
  { out, err }: CliOutput,
): Promise<number> {
  const refuse = (sentence: string) => {
    err(sentence);
    return EXIT_BAD_ARGUMENTS;
  };
  if (args.includes('--help') || args.includes('-h')) {
    out(words.help);
    return EXIT_ANSWERED;
  }
  const unknown = args.find((arg) => isOption(arg) && !OPTIONS.has(arg));
  if (unknown !== undefined) return refuse(words.unknownOption(unknown));
  const [argument = '', ...others] = args.filter((arg) => !isOption(arg));
  if (others.length > 0) return refuse(words.oneArgument);
  const isStdin = argument === STDIN_FILE_NAME;
  const input = isStdin ? await readInputFile(argument, TEXT_LIMIT) : { text: argument };
  if ('error' in input) return refuse(`Standard input: ${input.error}`);
  if (isStdin && input.text.trim() === '') return refuse(words.emptyInput);
  const parsed = parseLogs(input.text);
  if ('problem' in parsed && !isStdin && existsSync(argument)) return refuse(words.file(argument));
  if ('problem' in parsed)
    return refuse(say(logProblemPhrase(parsed.problem, LOG_QUESTION_LIMITS)));

  const { question, notes } = parsed;
  const unread = (question.unread ?? []).map((text) => say(unreadTextPhrase(question, text)));
  const guesses = notes.map((note) => say(logParseNotePhrase(note)));
  if (unread.length > 0 && !args.includes(IGNORE_UNREAD))
    return refuse([...guesses, words.unread(unread, serverInUnreadText(question))].join('\n'));

  const answer = answerLogQuestion(question);
  const read = [
    ...guesses,
    ...unread.map(words.ignored),
    ...(answer.possible ? addedLogsPhrases(question).map((one) => words.added(say(one))) : []),
  ];
  for (const sentence of read) err(sentence);
  if (args.includes('--json')) {
    if (answer.possible) for (const note of namesInRunPhrases(question)) err(say(note));
    const assumed = [...read, ...earlierEntriesPhrases(question).map((one) => say(one))];
    out(
      JSON.stringify({ ...toJsonReport(question, answer), ...(assumed.length > 0 && { assumed }) }),
    );
  } else for (const line of formatReport(question, answer)) out(line);
  return EXIT_ANSWERED;
}

/** Returns the first server that has unread text in its row or is named in such text, or else the first of all. */
function serverInUnreadText(question: LogQuestion): string {
  const names = question.logs.map((_, server) => userEnteredServerName(question, server));
  const concerned = (question.unread ?? []).flatMap(({ server, text }) =>
    server === undefined
      ? text.split(/\W+/).filter((word) => names.includes(word))
      : names[server]!,
  );
  return concerned[0] ?? names[0]!;
}

const say = (...phrases: readonly Phrase[]) => formatPhrases(enLogAnswers, phrases);

/** Far more bytes than the longest text that the reader accepts can take. */
const TEXT_LIMIT: InputLimit = {
  maxBytes: 100_000,
  refusal: say(logProblemPhrase({ kind: 'text-too-long' }, LOG_QUESTION_LIMITS)),
};

function toJsonReport(question: LogQuestion, answer: LogAnswer): object {
  if (!answer.possible)
    return { possible: false, reason: say(...possibilityPhrases(question, answer)) };
  const { firstIndex = 1 } = question;
  const whole = withEarlierEntries(question, answer);
  return {
    possible: true,
    ...(!question.added && {
      electable: answer.elections.flatMap(({ candidate, wins }) =>
        wins ? serverName(candidate) : [],
      ),
      safe: answer.entries.flatMap(({ index, term, safety }) =>
        safety === 'safe' ? { index: index + firstIndex - 1, term } : [],
      ),
    }),
    ...(question.names && {
      names: Object.fromEntries(question.names.map((name, server) => [serverName(server), name])),
    }),
    // Programs that read this run expect only key-value commands.
    run: scenarioToJson(
      scenarioFromTenures(
        logDemoScenarioWords,
        whole.question,
        whole.tenures,
        undefined,
        placeholderCommandFor,
      ),
    ),
  };
}

function formatReport(question: LogQuestion, answer: LogAnswer): readonly string[] {
  const { logs, firstIndex = 1 } = question;
  const indexes = Array.from(
    { length: Math.max(1, ...logs.map(({ length }) => length)) },
    (_, i) => firstIndex + i,
  );
  const drawing = [
    ...(firstIndex === 1 ? [] : [`index: ${indexes.join(' ')}`]),
    ...logs.map(
      (log, server) =>
        `${userEnteredServerName(question, server)}: ${log.join(' ') || (question.added?.includes(server) ? '?' : '-')}`,
    ),
    '',
  ];
  if (!answer.possible)
    return [
      ...drawing,
      say(...possibilityPhrases(question, answer)),
      ...answer.pairs.map((pair) => `  ${say(...logPairPhrases(question, pair))}`),
    ];

  const whole = withEarlierEntries(question, answer);
  const tenures = pairTenuresWithPriorLogs(logs.length, whole.tenures).map(
    ([before, tenure]) => `  ${say(...tenurePhrases(before, tenure, whole.question))}`,
  );
  const occurrence = [
    ...drawing,
    ...earlierEntriesPhrases(question).map((one) => say(one)),
    say(...possibilityPhrases(question, answer, whole.tenures)),
    ...tenures,
  ];
  if (question.added) return occurrence;
  const elections = answer.elections.flatMap((election) => [
    `  ${say(...logElectionPhrases(question, election))}`,
    ...election.votes
      .filter(({ reason }) => reason !== 'candidate-crashed')
      .map((vote) => `    ${say(logVotePhrase(question, vote))}`),
  ]);
  const safeties = entryRangesOf(answer.entries).map((range) =>
    say(...entryVerdictPhrases(question, answer, range)),
  );
  return [
    ...occurrence,
    '',
    say(...electablePhrases(question, answer), ...electionTermPhrases(question, answer)),
    ...elections,
    ...(safeties.length === 0
      ? []
      : ['', ...safeties, say(...safetyNotePhrases(question, answer))]),
  ];
}

const { maxServers, maxEntries, maxTerm } = LOG_QUESTION_LIMITS;
const example = `${formatCliInvocation('logs')} "1 1 2 | 1 1 | 1 3"`;

const words = {
  help: `Says whether logs can occur in Raft, who can be elected, and which entries are safe.

  ${example} [--json]
  ${formatCliInvocation('logs')} - [--json] < logs.txt

Write the term of each entry, with | between the logs and - for an empty log: at most ${maxServers} logs of ${maxEntries} entries, with terms up to ${maxTerm}.
You can add "| currentTerm: 4", "| leader: S1" and "| crashed: S2 S3". Logs can have names, as in "(a) 1 1 2 | (b) 1 1", or be a pasted table.
A lone - reads the logs from standard input. With fewer than three logs, the only answer is whether they can occur.
--json prints the answer as JSON; its "run" is a scenario file that leads from empty disks to these logs.
${IGNORE_UNREAD} answers although some text, such as a remark, a column or a name, cannot be checked.

The exit code is 2 if the logs cannot be read or if unread text could change an answer, and otherwise 0, even if they cannot occur.`,
  unread: (texts: readonly string[], server: string) =>
    [
      'There is no answer, because this text cannot be checked and could change it:',
      ...texts.map((text) => `  ${text}`),
      `If it says that a server is down, add a line such as “crashed: ${server}”. Delete any row that is not a voting server, and add any entries that a log lacks.`,
      `Then, or if the text does not matter, add ${IGNORE_UNREAD}.`,
    ].join('\n'),
  emptyInput: `Standard input is empty. Give the logs there, or in quotes: ${example}`,
  added: (missing: string) =>
    `${missing} For those answers, give three logs, with - for an empty one.`,
  ignored: (text: string) => `Ignored: ${text}`,
  unknownOption: (option: string) => `There is no option ${option}. See --help.`,
  file: (name: string) =>
    `To read the logs from a file, write: ${formatCliInvocation('logs')} - < "${name}"`,
  oneArgument: `Put all logs in one pair of quotes: ${example}`,
};
