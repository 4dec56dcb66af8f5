import { findQuorumQuiz } from '../../../teaching/explain/members/quorum-quiz.js';
import { findRemovedServers } from '../../../teaching/explain/members/voter-change.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import {
  skipToNextQuorumQuiz,
  startQuorumQuiz,
  openMembershipChangeForm,
  useMemberSelection,
} from './member-selection.js';
import { useDeepEqualSlice, useMemberWords } from './hooks.js';

/** Buttons that start a membership change or the quorum quiz about one. */
export function MembershipActionButtons({
  selectedNode,
}: {
  readonly selectedNode: string | null;
}) {
  const words = useMemberWords().actions;
  const { raftarium } = useApp();
  const rules = useAppState(({ moment }) => rulesOf(moment.world));
  const isInLesson = useAppState(({ tool }) => tool?.name === 'lesson');
  const question = useDeepEqualSlice(({ moment }) => findQuorumQuiz(moment.world));
  const choice = useMemberSelection();
  // The quiz can interrupt the user's own change.
  const isBusy = isInLesson || (choice !== null && !(choice.kind === 'wish' && question));
  const isInSheet = useAppState(({ sheet }) => sheet !== null);
  if (
    isBusy ||
    (selectedNode !== null && isInSheet) ||
    (rules.changesVoters() === null && !rules.hasLearners())
  )
    return null;
  return (
    <>
      <button
        type="button"
        onClick={() =>
          question === null
            ? openMembershipChangeForm(raftarium)
            : startQuorumQuiz(raftarium, question)
        }
      >
        {question === null ? words.change : words.bet}
      </button>
      {selectedNode === null && <ShutDownRemovedButtons />}
    </>
  );
}

/** Starts the quorum quiz in a scenario. `rewind` puts the scenario back to before its change. */
export function StartQuorumQuizButton({ rewind }: { readonly rewind: () => void }) {
  const { raftarium } = useApp();
  function startQuiz(): void {
    rewind();
    skipToNextQuorumQuiz(raftarium);
  }
  return (
    <button type="button" className="primary" onClick={startQuiz}>
      {useMemberWords().actions.bet}
    </button>
  );
}

/** A button for each removed server that still runs. */
export function ShutDownRemovedButtons() {
  const words = useMemberWords().actions;
  const { raftarium } = useApp();
  return useDeepEqualSlice(({ moment }) => findRemovedServers(moment)).map((node) => (
    <button key={node} type="button" onClick={() => raftarium.dispatch({ do: 'kill', node })}>
      {words.shutDown(node)}
    </button>
  ));
}
