import { Check } from 'lucide-react';
import { useEffect } from 'react';
import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import type {
  CustomChallenge,
  RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import type { Goal } from '../../../../teaching/scenarios/expectation.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import { CHALLENGE_GOALS } from '../../../../teaching/scenarios/challenge-goals.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../../teaching/scenarios/challenge-names.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { openRunDocument } from '../../../store/runs/run-document.js';
import { SubmitChallengeForm } from '../submit-result/lazy.js';
import { loadBestChallengeScores, saveChallengeScore } from './challenge-scores.js';
import { firstInstructionOf } from './challenge-start.js';
import { GoalChecklist, useExpectationStatuses } from './goal-checklist.js';
import {
  JointConsensusReplayResult,
  JointConsensusReplayButton,
  useReplaySourceBranchId,
} from './joint-consensus-replay.js';
import { openScenario } from './open-scenario.js';
import { useChallengeVerdict } from './use-challenge-verdict.js';
import { useScenarioWords } from './words.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

/** A challenge in the current language. */
interface ChallengeDetails {
  /** A stable name for results. */
  readonly name: string;
  readonly goal: string;
  readonly hint: string | null;
  /** The fewest steps known to solve it; null if unknown. */
  readonly fewest: number | null;
  readonly goals: readonly Goal[];
  readonly begin: () => void;
  /** A component shown once the challenge is solved. `solvedAt` is the number of the event that solved it. */
  readonly FollowUp?: (props: { readonly solvedAt: number }) => Markup;
}

export function BuiltInChallengeCard({ name }: { readonly name: ChallengeName }) {
  const { raftarium } = useApp();
  const { challengeDescriptions } = useScenarioWords();
  const begin = () => openScenario(raftarium, name);
  const task = {
    ...challengeDescriptions[name],
    name,
    fewest: FEWEST_STEPS_BY_CHALLENGE[name],
    goals: CHALLENGE_GOALS[name],
    begin,
  };
  return name === 'change-the-members' ? (
    <MembershipChallengeCard task={task} />
  ) : (
    <ChallengeCard task={task} />
  );
}

function MembershipChallengeCard({ task }: { readonly task: ChallengeDetails }) {
  const originalBranch = useReplaySourceBranchId();
  if (originalBranch !== null)
    return <JointConsensusReplayResult originalBranch={originalBranch} />;
  return <ChallengeCard task={{ ...task, FollowUp: JointConsensusReplayButton }} />;
}

/** A challenge from a user's file or link. */
export function CustomChallengeCard({
  runDescription,
  challenge: { goal, hint, fewest, from },
}: {
  readonly runDescription: RunDescription;
  readonly challenge: CustomChallenge;
}) {
  const { raftarium } = useApp();
  const language = useAppState((state) => state.preferences.language);
  const begin = () => {
    const { origin } = raftarium.run();
    const run = { origin, branches: [{ ...RUN_FILE_DEFAULTS.branch, actions: [] }] };
    raftarium.showProblems(
      openRunDocument(raftarium, { run, view: RUN_FILE_DEFAULTS.view, from, runDescription }),
    );
    raftarium.selectTab('story');
  };
  const task = {
    name: textInFirstLanguage(runDescription.title ?? ''),
    goal: localizeText(goal, language),
    hint: hint && localizeText(hint, language),
    fewest,
    goals: runDescription.expect ?? [],
    begin,
  };
  return (
    <>
      <ChallengeCard task={task} />
      {/* List the goals if there are several, because the author's text may not name them all. */}
      {task.goals.length > 1 && <GoalChecklist expectations={task.goals} />}
    </>
  );
}

/** The goal of a challenge, a hint, and the number of steps so far. */
function ChallengeCard({ task }: { readonly task: ChallengeDetails }) {
  const { raftarium } = useApp();
  const words = useScenarioWords();
  const { card } = words;
  const instruction = useAppState((state) =>
    firstInstructionOf(state.runDescription?.name ?? null, words),
  );
  const { name, goal, hint, fewest, goals, begin, FollowUp } = task;
  const { solvedAt, steps, voidedBy } = useChallengeVerdict(useExpectationStatuses(goals));
  const statusRef = useAnnouncedRef<HTMLParagraphElement>(solvedAt !== null);
  const isCopy = useAppState(({ runDescription }) => runDescription?.isChangedCopy === true);
  useEffect(() => {
    if (solvedAt !== null && !isCopy) saveChallengeScore(name, steps);
  }, [name, solvedAt, steps, isCopy]);
  const best = loadBestChallengeScores()[name] ?? Infinity;
  const showsBest = best < (solvedAt === null ? Infinity : steps);
  function describeSolution(): string {
    const done = card.done(card.steps(steps));
    if (fewest === null) return done;
    return `${done} ${steps <= fewest ? card.fewest : card.known(card.steps(fewest))}`;
  }
  return (
    <>
      {voidedBy !== null && (
        <p role="alert">
          <b>{card.voided(card.voidReasons[voidedBy])}</b>
        </p>
      )}
      {solvedAt !== null && <p className="challenge-solved">{card.solved}</p>}
      <p className={solvedAt === null ? 'challenge-task' : undefined}>{goal}</p>
      {solvedAt === null && <p className="challenge-task">{instruction}</p>}
      <p className={solvedAt === null ? 'note' : 'done line'} ref={statusRef}>
        {solvedAt !== null && <Check size={17} strokeWidth={3} aria-hidden="true" />}
        {solvedAt === null ? card.soFar(card.steps(steps)) : describeSolution()}
        {showsBest && ` ${card.best(card.steps(best))}`}
      </p>
      {solvedAt !== null && FollowUp !== undefined && <FollowUp solvedAt={solvedAt} />}
      {solvedAt !== null && <SubmitChallengeForm about={name} steps={steps} />}
      {solvedAt === null && hint !== null && (
        <details key={name}>
          <summary className="detail">{card.hint}</summary>
          <p>{hint}</p>
        </details>
      )}
      <div className="subject-actions row">
        <button type="button" onClick={begin}>
          {card.again}
        </button>
        <button type="button" onClick={() => raftarium.toggleSheet('break-it')}>
          {card.others}
        </button>
      </div>
    </>
  );
}
