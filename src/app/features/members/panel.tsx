import { membersIn, without } from '../../../teaching/explain/members/change.js';
import { newVoters } from '../../../core/raft/configuration.js';
import { useIds, useStill } from '../../ui/app-context.js';
import { Happening } from '../../diagrams/headline/happening.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { BetPanel } from './quorum-quiz.js';
import { useChoice } from './choice.js';
import { useMemberWords } from './hooks.js';
import { PlanPanel } from './plan.js';

export function MembersPanel() {
  const choice = useChoice();
  if (choice === null) return null;
  return choice.kind === 'wish' ? <PlanPanel wish={choice} /> : <BetPanel guess={choice} />;
}

/** Explains what a press on a server does, until the run continues. */
export function MembersHeadline() {
  const { plan, bet } = useMemberWords();
  const choice = useChoice();
  const ids = useIds();
  const old = newVoters(membersIn(useStill()));
  if (choice === null || choice.isRunning) return <Happening />;
  if (choice.kind === 'guess') {
    const { index, change } = choice.question;
    return <Said title={bet.ask(index)} why={bet.about(...change)} isAloud />;
  }
  const { voters } = choice.wanted;
  return (
    <Said
      title={plan.headline(without(old, voters), without(voters, old))}
      why={without(ids, old).length > 0 ? plan.hint : plan.allVote}
      isAloud
    />
  );
}
