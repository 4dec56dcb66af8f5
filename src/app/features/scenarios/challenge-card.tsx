import { Check } from 'lucide-react';
import { Suspense, useEffect, useMemo, type ComponentType, type ReactNode } from 'react';
import { usual } from '../../../core/history/run-schema.js';
import { wordingIn } from '../../../i18n/wording.js';
import type { Challenge, Subject } from '../../../teaching/scenarios/document.js';
import type { Expectation, Standings } from '../../../teaching/scenarios/expectation.js';
import { firstText } from '../../../teaching/scenarios/steps.js';
import { scenarioCalled } from '../../../teaching/scenarios/library.js';
import { challenges, type ChallengeName } from '../../../teaching/scenarios/names.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { openDocument } from '../../store/run-document.js';
import { HandInRun } from '../lesson/lazy.js';
import { MemberActs } from '../members/lazy.js';
import { bestSteps, rememberSteps } from './best.js';
import { Expectations, useStandings } from './expectations.js';
import { JointReplay, ReplayButton, useRepeated } from './joint-replay.js';
import { openScenario } from './open.js';
import { useScenarioWords } from './words.js';

/** A challenge in the current language. */
interface Task {
  /** A stable name for results. */
  readonly name: string;
  readonly goal: string;
  readonly hint: string | null;
  /** The fewest steps known to solve it; null if unknown. */
  readonly fewest: number | null;
  readonly goals: readonly Expectation[];
  readonly begin: () => void;
  /** Buttons for the actions that it needs. */
  readonly tools?: ReactNode;
  /** Offered once it is solved, with the number of that event. */
  readonly Sequel?: ComponentType<{ readonly solvedAt: number }>;
}

export function KnownChallenge({ name }: { readonly name: ChallengeName }) {
  const { raftarium } = useApp();
  const { tasks } = useScenarioWords();
  const goals = useMemo(() => scenarioCalled(name).subject?.expect ?? [], [name]);
  const begin = () => openScenario(raftarium, name, false);
  const task = { ...tasks[name], name, fewest: challenges[name], goals, begin };
  return name === 'change-the-members' ? (
    <MembersPuzzle task={task} />
  ) : (
    <ChallengeCard task={task} />
  );
}

function MembersPuzzle({ task }: { readonly task: Task }) {
  const repeated = useRepeated();
  if (repeated !== null) return <JointReplay repeated={repeated} />;
  return (
    <ChallengeCard task={{ ...task, Sequel: ReplayButton, tools: <MemberActs on={null} /> }} />
  );
}

/** A challenge from a user's file or link. */
export function OwnChallenge({
  subject,
  challenge: { goal, hint, fewest, from },
}: {
  readonly subject: Subject;
  readonly challenge: Challenge;
}) {
  const { raftarium } = useApp();
  const language = useSlice((state) => state.preferences.language);
  const begin = () => {
    const { origin } = raftarium.run();
    const run = { origin, branches: [{ ...usual.branch, actions: [] }] };
    raftarium.complain(openDocument(raftarium, { run, view: usual.view, from, subject }));
    raftarium.turnTo('subject');
  };
  const task = {
    name: firstText(subject.title ?? ''),
    goal: wordingIn(goal, language),
    hint: hint && wordingIn(hint, language),
    fewest,
    goals: subject.expect ?? [],
    begin,
  };
  return (
    <>
      <ChallengeCard task={task} />
      {/* Its author may have several goals, and their text need not name them all. */}
      {task.goals.length > 1 && <Expectations all={task.goals} />}
    </>
  );
}

/** The goal of a challenge, a hint, and the number of steps so far. */
function ChallengeCard({ task }: { readonly task: Task }) {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const { name, goal, hint, fewest, goals, begin, Sequel } = task;
  const doneAt = lastEvent(useStandings(goals));
  const standing = useAloud<HTMLParagraphElement>(doneAt !== null);
  const steps = useSlice(({ branch, moment }) => {
    const until = doneAt ?? moment.world.events;
    return branch.actions.filter(({ after }) => after < until).length;
  });
  useEffect(() => {
    if (doneAt !== null) rememberSteps(name, steps);
  }, [name, doneAt, steps]);
  const best = Math.min(bestSteps()[name] ?? Infinity, doneAt === null ? Infinity : steps);
  const compared =
    fewest === null ? '' : ` ${steps <= fewest ? card.fewest : card.known(card.steps(fewest))}`;
  return (
    <>
      <p>{goal}</p>
      {doneAt === null && task.tools !== undefined && (
        <div className="subject-actions">
          <Suspense>{task.tools}</Suspense>
        </div>
      )}
      <p className={doneAt === null ? 'note' : 'done'} ref={standing}>
        {doneAt !== null && <Check size={17} strokeWidth={3} aria-hidden="true" />}
        {doneAt === null
          ? card.soFar(card.steps(steps))
          : `${card.done(card.steps(steps))}${compared}`}
        {best < Infinity && (doneAt === null || best < steps) && ` ${card.best(card.steps(best))}`}
      </p>
      {doneAt !== null && Sequel !== undefined && <Sequel solvedAt={doneAt} />}
      {doneAt !== null && <HandInRun about={name} steps={steps} />}
      {doneAt === null && hint !== null && (
        <details key={name}>
          <summary>{card.hint}</summary>
          <p>{hint}</p>
        </details>
      )}
      <div className="subject-actions">
        <button type="button" onClick={begin}>
          {card.again}
        </button>
        <button type="button" onClick={() => raftarium.openAbove('challenges')}>
          {card.others}
        </button>
      </div>
    </>
  );
}

/** The event at which the last goal was reached, or null. */
function lastEvent(standings: Standings): number | null {
  if (!standings.every(({ is }) => is === 'met')) return null;
  return Math.max(...standings.map(({ event }) => event ?? 0));
}
