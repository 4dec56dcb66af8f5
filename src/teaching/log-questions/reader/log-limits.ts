import { LOG_QUESTION_LIMITS, type LogInputProblem, type LogQuestion } from '../log-question.js';
import { areSameEntry, hasUnknownTerm, knownTermsOf, serverName, serversOf } from '../term-logs.js';

const { minServers, maxServers, maxEntries, maxTerm, maxNameLength, maxFirstIndex } =
  LOG_QUESTION_LIMITS;

const isInRange = (value: number, min: number, max: number) =>
  Number.isInteger(value) && value >= min && value <= max;

/** True for a valid server name. Commas are forbidden because they separate names in the URL. */
const isName = (name: string) => name.length <= maxNameLength && /^[^\p{C},]+$/u.test(name);

/** Checks a question against `LOG_QUESTION_LIMITS`. */
export function findLogLimitViolation(question: LogQuestion): LogInputProblem | null {
  const {
    logs,
    currentTerms = 1,
    leader = 0,
    crashed = [],
    firstIndex = 1,
    names = serversOf(logs).map(serverName),
  } = question;
  if (logs.length < minServers) return { kind: 'no-logs' };
  if (logs.length > maxServers) return { kind: 'too-many-servers', count: logs.length };
  const badName = names.find((name, i) => !isName(name) || names.indexOf(name) !== i);
  if (badName !== undefined || names.length !== logs.length)
    return { kind: 'bad-name', text: badName ?? '' };
  for (const [server, log] of logs.entries()) {
    const name = names[server] ?? '';
    if (log.length > maxEntries) return { kind: 'too-many-entries', name, count: log.length };
    const term = log.find((one) => !isInRange(one, 1, maxTerm));
    if (term !== undefined) return { kind: 'not-a-term', name, text: `${term}` };
  }
  if (!isInRange(firstIndex, 0, maxFirstIndex))
    return { kind: 'index-too-high', text: `${firstIndex}` };
  // A server that has earlier entries is past term 0.
  const lowest = firstIndex > 1 ? 1 : 0;
  const terms = typeof currentTerms === 'object' ? currentTerms : logs.map(() => currentTerms);
  if (
    terms.length !== logs.length ||
    !terms.every((term) => isInRange(term ?? lowest, lowest, maxTerm))
  )
    return { kind: 'bad-current-terms', count: lowest };
  if (question.differentCommands && !areSameEntry(logs, question.differentCommands))
    return { kind: 'unclear-commands' };
  const unknown = [leader, ...crashed].find((server) => !serversOf(logs).includes(server));
  return unknown === undefined ? null : { kind: 'unknown-server', text: serverName(unknown) };
}

/** Adds an empty log, under a name that no other server has. */
export function withNewServer(question: LogQuestion): LogQuestion {
  const { logs, currentTerms, names } = question;
  let number = logs.length;
  while (names?.includes(serverName(number))) number++;
  return {
    ...question,
    logs: [...logs, []],
    ...(typeof currentTerms === 'object' && {
      currentTerms: [
        ...currentTerms,
        hasUnknownTerm(question) ? null : Math.max(...knownTermsOf(question)),
      ],
    }),
    ...(names && { names: [...names, serverName(number)] }),
  };
}
