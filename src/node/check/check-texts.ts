import { findDoc } from '../terminal/find-doc.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import type { Stage } from './case-result.js';

/* The text of `raftarium check`, apart from that of the cases. */

const invocation = formatCliInvocation('check');
const ADDRESS_ADVICE =
  'It must take its address from RAFT_LISTEN, or from {listen}, {port} or {all} in the command.';
const MAX_QUOTED_CHARS = 200;
const MAX_NAMED_CASES = 2;

/** Formats an HTTP body as one line, truncated if it is long. */
function quote(text: string): string {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  if (line === '') return '(empty)';
  return line.length > MAX_QUOTED_CHARS ? `${line.slice(0, MAX_QUOTED_CHARS)}…` : line;
}

/** Returns true if a body starts with markup, like a web framework's error page, which is not worth quoting. */
const isHtml = (body: string) => body.trimStart().startsWith('<');

export const checkTexts = {
  help: `Starts your Raft node, plays the other servers against it, and names each rule of Figure 2 that it breaks.

  ${invocation} [--submit ROUTE] [--durable] [--no-strict] [--only TEXT] [--fail-fast] [--json] -- COMMAND
  ${invocation} --submit /submit -- ./node -id {id} -peers {all}

COMMAND runs in the current folder.
Your program serves and calls RequestVote and AppendEntries as POST requests, with Figure 2's fields as JSON.
It gets its place from these placeholders in the command, or from these environment variables:

  {id}      RAFT_ID       0
  {listen}  RAFT_LISTEN   127.0.0.1:8000
  {port}    RAFT_PORT     8000
  {peers}   RAFT_PEERS    1=http://127.0.0.1:8001,2=http://127.0.0.1:8002
  {others}  RAFT_OTHERS   127.0.0.1:8001,127.0.0.1:8002
  {all}     RAFT_ALL      127.0.0.1:8000,127.0.0.1:8001,127.0.0.1:8002
  {data}    RAFT_DATA     an empty folder

  --submit ROUTE   the route at which a leader takes {"command": "SET x = 1"}; adds cases
  --durable        the node keeps its state in the data folder; adds cases with a restart
  --no-strict      lets a node pass although cases are undecided; --strict is the default
  --only TEXT      runs one case or group, or the cases whose name or title contains the text
  --fail-fast      stops after the first broken case
  --json           prints the report as JSON

The checker learns the routes and the format from your program. If it cannot, name them:

  --vote-route ROUTE, --append-route ROUTE, --heartbeat-route ROUTE
  --entry JSON     a sample of a log entry, such as '{"command": {"key": "x", "value": "1"}}'

The exit code is 0 if your node has passed, 1 if it breaks a rule, and 2 if a case is undecided or the check could not be done.
For the requests and replies, see ${findDoc('docs/your-own-run.md')}`,
  noCommand: `Put the command that starts your node after "--": ${invocation} -- ./node -id {id} -peers {all}`,
  noSuchCase: (text: string) =>
    `No case matches “${text}”. Give --only a group (votes, log, leader or disk), or a part of a case’s title.`,
  bothStrictnesses: 'Give either --strict or --no-strict, but not both.',
  badEntry: `--entry needs a JSON object, such as '{"command": {"key": "x", "value": "1"}}'.`,

  doesNotStart: (how: string) => `Your program ${how}, so it never listened for requests.`,
  doesNotListen: (address: string) =>
    `Your program is running, but does not listen at ${address}. ${ADDRESS_ADVICE}`,
  ignoresId:
    'Your node draws the same timeouts whenever it starts, and did not run with another id. Let it take its id from RAFT_ID or {id}.',
  stopped: 'The check has ended.',
  crashed: (how: string) => `Your program ${how} in the middle of the case.`,
  crashedInHandler: (path: string, how: string) =>
    `Your program ${how} instead of replying to POST ${path}.`,
  mustReply:
    'A server keeps running, and replies to every request, also to one that it must reject.',
  noReplyInTime: (path: string, ms: number) =>
    `Your program did not reply to POST ${path} within ${ms / 1000} seconds.`,
  failures: {
    'connection-refused': (path: string) =>
      `Your program had stopped listening when POST ${path} arrived.`,
    'connection-reset': (path: string) =>
      `Your program closed the connection instead of replying to POST ${path}.`,
    'bad-answer': (path: string) =>
      `Your program's reply to POST ${path} is not valid HTTP, or is too large.`,
  },
  noRoute: (path: string, status: number) =>
    `Your program replied to POST ${path} with status ${status}, so it does not serve that route yet.`,
  badStatus: (path: string, status: number, body: string) =>
    `Your program replied to POST ${path} with status ${status}${isHtml(body) ? '.' : `: ${quote(body)}`}`,
  unreadableReply: (path: string, problem: string, body: string) =>
    `Your program's reply to POST ${path} ${problem}: ${quote(body)}`,
  unreadableRequest: (path: string, problem: string, body: string) =>
    `Your program sent a request to ${path} that ${problem}: ${quote(body)}`,
  unknownRoute: (method: string, path: string, body: string) =>
    `Your program called ${method} ${quote(path)} with a body that is neither RequestVote nor AppendEntries: ${quote(body)}`,
  hidesLog: (path: string) =>
    `Your program's requests to ${path} have no prevLogIndex, so the checker cannot follow its log.`,
  withOutput: (sentence: string, lines: readonly string[]) =>
    lines.length === 0
      ? sentence
      : [sentence, 'Its output ends with:', ...lines.map((line) => `  | ${line}`)].join('\n'),

  starting: 'Starting your program and waiting for its elections…',
  slowStart: `It does not listen at its address yet. ${ADDRESS_ADVICE} Waiting up to a minute…`,
  stages: { votes: 'Votes', log: 'Log', leader: 'Leader', disk: 'Disk' } satisfies Record<
    Stage,
    string
  >,
  verdicts: { passed: 'passed', broken: 'BROKEN', undecided: 'undecided' },
  stillWaiting: (title: string, seconds: number, left: number) =>
    `Waiting for “${title}” (${seconds} s, ${left === 1 ? '1 case' : `${left} cases`} left)`,
  timerAdvice:
    'The cases wait for your node’s elections, so the check takes longer with long timeouts or on a busy machine.',
  waitsForPeer: (peer: string) =>
    `Your node seems to wait for a peer: it sent nothing while ${peer}’s reply was late. Call each peer separately, and keep your timers running meanwhile.`,
  optionalSize: (servers: number, observed: string) =>
    `Left out, because a node need not run in a cluster of ${servers}. ${observed}`,
  stalled:
    'This machine was so busy that the checker itself kept stalling. Longer election timeouts make that matter less.',
  alsoFoundIn: (titles: readonly string[]) =>
    titles.length > MAX_NAMED_CASES
      ? `Also found in “${titles[0]}” and ${titles.length - 1} other cases.`
      : `Also found in ${new Intl.ListFormat('en').format(titles.map((title) => `“${title}”`))}.`,
  crashIn: (title: string) => `A crash or an error during “${title}”`,
  firstFailure: (heading: string) => `First failure: ${heading}`,
  otherFailures: 'Also broken:',
  undecided: 'Undecided:',
  leftOut: 'Undecided, but not counted against your node:',
  exchanges: 'The last messages, without repetitions (your node is S1):',
  restart: 'S1 is killed and restarted. The messages below are those of its new process.',
  noReply: 'no reply',
  noUsableReply: 'no usable reply',
  countsFromOne: 'Your log starts at index 0. The sentences count from 1, as the paper does.',
  story: (file: string) => `Story: ${file}`,
  openStory: `To watch a story, run \`${invocation.startsWith('npm') ? 'npm start' : 'raftarium'}\` and drop the file on the page.`,
  note: (sentence: string) => `Note: ${sentence}`,
  caseCount: (count: number) => `${count} cases`,
  nothingBroken: (decided: number, all: number) =>
    decided === all
      ? 'No rule is broken.'
      : `No rule is broken so far, but only ${decided} of ${all} cases were decided.`,
  partial: (run: number, notRun: number) =>
    `This is not a full check: only ${run} of ${run + notRun} cases were run.`,
  noneDecided: 'None of the chosen cases was decided.',
  neverReplied: 'Your node has not passed, because it gave no reply that could be checked.',
  tooBusy: 'This machine was too busy to check your node. Try again when it has less to do.',
  incomplete: (count: number) =>
    `Your node has not passed, because ${count === 1 ? '1 case is' : `${count} cases are`} undecided. To check an unfinished node, add --only or --no-strict.`,
};
