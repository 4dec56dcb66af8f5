import type { LatestAction } from '../../teaching/episodes/latest-action.js';
import type { LeaderCycle } from '../../teaching/episodes/leader-cycle.js';
import type { OpenQuestion } from '../../teaching/episodes/open-question.js';
import { phrase } from '../phrases.js';
import { withReadCommand, withShortCommand } from './phrase-parts.js';

/**
 * Returns the question that the headline asks while an outcome is pending, such as "Who takes over?". The question uses
 * "it" only for something that the preceding action sentence has named.
 */
export function openQuestionPhrases(opening: OpenQuestion, action: LatestAction | null) {
  const takenBy = action?.request?.takenBy ?? null;
  const count = action?.repeats.length ?? 0;
  switch (opening.kind) {
    case 'election':
      if (takenBy !== null && action?.request?.key === null)
        return [phrase('can-survive', { count })];
      if (action === null) return [phrase('who-is-elected')];
      return [phrase(action.leader === null ? 'who-leads' : 'who-takes-over')];
    case 'outdated-leader':
      return [phrase('can-stay-leader', opening)];
    case 'handover':
      return [phrase('can-take-over', opening)];
    case 'failing-elections':
      return [
        phrase(
          opening.nodes.length === 1 && opening.unanswered !== null
            ? 'elections-unanswered'
            : 'elections-failed',
          { ...opening, count: opening.nodes.length },
        ),
      ];
    case 'leader-cycle':
      return [cycleTitlePhrase(opening)];
    case 'random-faults':
      return [phrase('faults-are-on'), phrase('can-cope')];
    case 'write':
      return takenBy === opening.leader
        ? [phrase('can-commit-it', { ...opening, count })]
        : [phrase('can-commit-write', withShortCommand(opening))];
    case 'read':
      return [
        phrase(takenBy === null ? 'can-answer-read' : 'can-answer', withReadCommand(opening)),
      ];
    case 'no-op':
      return action === null
        ? [phrase('was-elected', opening), phrase('can-commit-no-op', opening)]
        : [phrase('can-leader-commit-no-op', opening)];
    case 'membership':
      return action?.fact.kind === 'reconfigure-by-hand'
        ? [phrase('can-commit-it', { ...opening, count: 1 })]
        : [phrase('can-commit-change', opening)];
    case 'repair': {
      const named = action?.repeats.map(({ fact }) => ('node' in fact ? fact.node : null)) ?? [];
      const isNamed =
        count === opening.nodes.length && opening.nodes.every((id) => named.includes(id));
      return [phrase(isNamed ? 'can-catch-up' : 'can-servers-catch-up', { ...opening, count })];
    }
  }
}

/** If several servers take turns by chance, others may join them, so none is named. */
function cycleTitlePhrase({ nodes, isMutual }: LeaderCycle) {
  if (isMutual) return phrase('depose-each-other', { nodes });
  return nodes.length === 1
    ? phrase('keeps-forcing-elections', { nodes })
    : phrase('followers-force-elections');
}
