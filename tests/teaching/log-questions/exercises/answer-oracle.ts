/* Answers exercises by searching forwards. The product's solver searches backwards, and shares no code with this. */
import { canLead, logsOfFutureLeaders, product, toTerms } from '../solver/brute-force.js';
import { entriesOf, type Logs } from './shortcuts.js';

const highestTerm = (logs: Logs) => Math.max(...logs.flatMap(toTerms));

/** Tries every history in which logs only grow. The solver's tests compare it with histories that overwrite entries. */
function canOccur(goal: Logs): boolean {
  const tried = new Set<string>();
  const prefixes = goal.map((log) => ['', ...entriesOf([log])]);
  const lastTerm = highestTerm(goal);
  function search(logs: Logs, term: number): boolean {
    if (term > lastTerm) return logs.join() === goal.join();
    const key = `${term} ${logs.join()}`;
    if (tried.has(key)) return false;
    tried.add(key);
    const digit = term.toString(36);
    const isUnused = !goal.join().includes(digit);
    if (isUnused && search(logs, term + 1)) return true;
    return logs.some((start, leader) => {
      let own = start;
      while (goal[leader]!.startsWith(own + digit)) own += digit;
      if (!canLead(logs, start) || (own === start && !isUnused)) return false;
      const choices = logs.map((log, server) =>
        server === leader
          ? [own]
          : prefixes[server]!.filter(
              (next) => next === log || (next.startsWith(log) && own.startsWith(next)),
            ),
      );
      return product(choices).some((after) => search(after, term + 1));
    });
  }
  return search(
    goal.map(() => ''),
    1,
  );
}

/** For each kind of question, says whether each option is correct: "yes", each server, or each of `entriesOf`. */
export const ORACLE = {
  occur: (logs: Logs) => [canOccur(logs)],
  elect: (logs: Logs) => logs.map((log) => canLead(logs, log)),
  safe(logs: Logs) {
    const leaders = logsOfFutureLeaders(logs, highestTerm(logs) + 1, 1);
    return entriesOf(logs).map((entry) => leaders.every((log) => log.startsWith(entry)));
  },
};
