import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { MajorityOverlap } from '../../../teaching/annotations/majority-overlap.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { ClusterDiagram } from './cluster-diagram.js';
import { namedServerGroup } from './server-groups.js';

/** The cluster with a band around each majority. The servers in both are marked once the step's question is answered. */
export function MajorityOverlapStage({ leader, command, stored, voted }: MajorityOverlap): Markup {
  const { overlap: words } = useWords().stage;
  const isAsking = useAppState(hasOpenLessonQuestion);
  const shared = isAsking ? [] : stored.filter((id) => voted.includes(id));
  return (
    <ClusterDiagram
      voterSets={[
        namedServerGroup(words.stored(shortCommand(command)), stored, 'cool'),
        namedServerGroup(words.voted(leader), voted, 'warm'),
      ]}
      decorationOf={({ id }) =>
        shared.includes(id)
          ? { selected: true, roleDetail: words.both, ariaDetails: words.both }
          : {}
      }
    />
  );
}
