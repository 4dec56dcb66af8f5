import type { Moment } from '../../core/history/moment.js';
import { isSameEntry, type Entry } from '../../core/raft/log.js';
import { termAt, type Log } from '../../core/raft/node.js';
import type { SafetyCheckerState, SafetyViolation } from '../../core/safety/check-safety.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { entryOrNullAt } from '../explain/log-lookup.js';
import type {
  ContradictionAnnotation,
  AnnotatedEvent,
  LogDiagramCellRef,
  ViolatingServerAction,
} from './annotation-types.js';

export const contradictionOf = ({
  annotations,
}: Pick<AnnotatedEvent, 'annotations'>): ContradictionAnnotation | undefined =>
  annotations.find((annotation) => annotation.kind === 'contradiction');

/**
 * Returns the annotation for an event that violates a property of Figure 3. Like the headline, it uses the last
 * violation.
 */
export function contradictionAnnotations(
  before: World,
  { world, safety }: Moment,
): readonly ContradictionAnnotation[] {
  const violation = safety.violations.at(-1);
  if (violation?.event !== world.events) return [];
  const [other = '', node = other] = violation.nodes;
  const [oldLog, log] = [before, world].map((one) => findServer(one, node)?.node.log);
  const found = oldLog && log && findActs(violation, safety, oldLog, log);
  if (!found) return [];
  const { column, acts } = found;
  // Point at a server's term only if the server is still in the violation's term. The first leader may have moved on.
  // Likewise, do not point at a log that no longer has the entries that were compared.
  const places = [...new Set(violation.earlierLog === undefined ? [other, node] : [node])]
    .filter((id) => column !== 'term' || findServer(world, id)?.node.currentTerm === violation.term)
    .map((id) => ({ node: id, column }));
  return [{ kind: 'contradiction', node, other, acts, places }];
}

type ActsInColumn = Pick<ContradictionAnnotation, 'acts'> & Pick<LogDiagramCellRef, 'column'>;

const actsIn = (
  column: LogDiagramCellRef['column'],
  ...acts: [ViolatingServerAction, ViolatingServerAction]
): ActsInColumn => ({
  column,
  acts,
});

/**
 * Returns the two conflicting actions of a violation. `oldLog` and `log` belong to the second server. The first
 * server's action comes from `safety`, because its log may have changed since.
 */
function findActs(
  { property, term, index, differs, earlierLog, entry: recorded }: SafetyViolation,
  safety: SafetyCheckerState,
  oldLog: Log,
  log: Log,
): ActsInColumn | null {
  if (index === null) return actsIn('term', { did: 'won-term', term }, { did: 'won-term', term });
  const own = entryOrNullAt(log, index);
  const firstSeenIn = (list: SafetyCheckerState['committed']) =>
    index <= list.length ? list.at(index).entry : recorded;
  switch (property) {
    case 'leader-append-only':
      return deletionActs(oldLog, log, term);
    case 'log-matching':
      return own && mismatchActs(safety, log, index, own, earlierLog !== undefined);
    case 'leader-completeness': {
      const entry = firstSeenIn(safety.committed);
      if (!entry) return null;
      return actsIn(
        index,
        { did: 'marked-committed', index, entry },
        { did: 'won-without', index, entry, term },
      );
    }
    case 'state-machine-safety': {
      if (differs !== undefined) {
        const { key, values } = differs;
        return actsIn(
          index,
          { did: 'computed', index, key, value: values[0] },
          { did: 'computed', index, key, value: values[1] },
        );
      }
      const entry = firstSeenIn(safety.applied);
      if (!entry) return null;
      return actsIn(
        index,
        { did: 'applied-entry', index, entry },
        own === null
          ? { did: 'applied-other', index }
          : { did: 'applied-entry', index, entry: own },
      );
    }
    default:
      return null;
  }
}

/**
 * Returns the two actions that violate Log Matching. Returns null for recordings, which lack the history of stored
 * entries. `isEarlier` is true if the first server's log has changed since.
 */
function mismatchActs(
  { stored }: SafetyCheckerState,
  log: Log,
  index: number,
  own: Entry,
  isEarlier: boolean,
): ActsInColumn | null {
  if (index > stored.length) return null;
  const first = stored.at(index).find(({ entry }) => entry.term === own.term);
  if (first === undefined) return null;
  const { entry, previousTerm } = first;
  if (!isSameEntry(entry, own))
    return actsIn(
      index,
      { did: isEarlier ? 'had-entry' : 'has-entry', index, entry },
      { did: 'has-entry', index, entry: own },
    );
  return actsIn(
    index - 1,
    { did: isEarlier ? 'had-after' : 'has-after', index, entry, term: previousTerm },
    { did: 'has-after', index, entry, term: termAt(log, index - 1) },
  );
}

function deletionActs(oldLog: Log, log: Log, term: number): ActsInColumn | null {
  for (let index = Math.max(oldLog.start, log.start) + 1; index <= oldLog.length; index++) {
    const entry = oldLog.at(index);
    if (!log.has(index) || !isSameEntry(entry, log.at(index)))
      return actsIn(index, { did: 'deleted-entry', index, entry }, { did: 'still-leads', term });
  }
  return null;
}
