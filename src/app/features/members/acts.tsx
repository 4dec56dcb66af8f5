import { questionIn } from '../../../teaching/explain/members/quorum-quiz.js';
import { removedAt } from '../../../teaching/explain/members/change.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { betAhead, takeBet, takeWish, useChoice } from './choice.js';
import { useData, useMemberWords } from './hooks.js';

/** Buttons that start a membership change or the quorum quiz about one. */
export function MemberActs({ on }: { readonly on: string | null }) {
  const words = useMemberWords().acts;
  const { raftarium } = useApp();
  const rules = useSlice(({ moment }) => rulesOf(moment.world));
  const isTaught = useSlice(({ tool }) => tool?.name === 'lesson');
  const question = useData(({ moment }) => questionIn(moment.world));
  const choice = useChoice();
  // The quiz can interrupt the user's own change.
  const isBusy = isTaught || (choice !== null && !(choice.kind === 'wish' && question));
  const isInSheet = useSlice(({ sheet }) => sheet === 'act');
  if (
    isBusy ||
    (on !== null && isInSheet) ||
    (rules.changesVoters() === null && !rules.hasLearners())
  )
    return null;
  return (
    <>
      <button
        type="button"
        onClick={() => (question === null ? takeWish(raftarium) : takeBet(raftarium, question))}
      >
        {question === null ? words.change : words.bet}
      </button>
      {on === null && <ShutDown />}
    </>
  );
}

/** Starts the quorum quiz in a scenario. `rewind` puts the scenario back to before its change. */
export function ToBet({ rewind }: { readonly rewind: () => void }) {
  const { raftarium } = useApp();
  function bet(): void {
    rewind();
    betAhead(raftarium);
  }
  return (
    <button type="button" className="primary" onClick={bet}>
      {useMemberWords().acts.bet}
    </button>
  );
}

/** A button for each removed server that still runs. */
export function ShutDown() {
  const words = useMemberWords().acts;
  const { raftarium } = useApp();
  return useData(({ moment }) => removedAt(moment)).map((node) => (
    <button key={node} type="button" onClick={() => raftarium.dispatch({ do: 'kill', node })}>
      {words.shutDown(node)}
    </button>
  ));
}
