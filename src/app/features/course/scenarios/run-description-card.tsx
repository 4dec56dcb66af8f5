import type { ScenarioDescription } from '../../../../i18n/comparison-descriptions.js';
import { comparedCapabilityOf } from '../../../../teaching/scenarios/capability-comparisons.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { BuiltInChallengeCard, CustomChallengeCard } from './challenge-card.js';
import { openScenario } from './open-scenario.js';
import { useScenarioWords, useRunTitle, useLocalizedText } from './words.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';

/** The description of the run: what to watch for, or the goal. */
export function RunDescriptionCard({ isNotes = false }: { readonly isNotes?: boolean }) {
  const runDescription = useAppState((state) => state.runDescription);
  const title = useRunTitle(runDescription);
  if (runDescription === null) return null;
  const { name, challenge } = runDescription;
  const content = () => {
    if (isBuiltInChallenge(name)) return <BuiltInChallengeCard name={name} />;
    if (challenge !== undefined)
      return <CustomChallengeCard runDescription={runDescription} challenge={challenge} />;
    return <ScenarioCard runDescription={runDescription} isNotes={isNotes} />;
  };
  return (
    <section className="subject" aria-label={title}>
      {content()}
    </section>
  );
}

/**
 * Shows a scenario's description. If its stops have texts of their own, the description appears only in the lecturer's
 * notes.
 */
function ScenarioCard({
  runDescription,
  isNotes,
}: {
  readonly runDescription: RunDescription;
  readonly isNotes: boolean;
}) {
  const { descriptions } = useScenarioWords();
  const { name, watch } = runDescription;
  const description: ScenarioDescription | null =
    name === null || isBuiltInChallenge(name) ? null : descriptions[name];
  const whatToWatch = useLocalizedText(watch) ?? description?.watch;
  const isWritten = runDescription.outline?.stops.some(({ title }) => title !== undefined) === true;
  return (
    <>
      {whatToWatch !== undefined && (isNotes || !isWritten) && (
        <p>{withNonBreakingPhrases(whatToWatch)}</p>
      )}
      {description?.products !== undefined && <p className="note">{description.products}</p>}
      <CompareButton name={name} />
      <ScriptInterruptedNote name={name} />
    </>
  );
}

/** A button that opens the comparison of which this scenario is one half. */
function CompareButton({ name }: Pick<RunDescription, 'name'>) {
  const { raftarium } = useApp();
  const { buttons } = useScenarioWords();
  const capability = comparedCapabilityOf(name);
  if (capability === null) return null;
  return (
    <div className="subject-actions row">
      <button type="button" onClick={() => raftarium.setComparison(capability)}>
        {buttons.comparison}
      </button>
    </div>
  );
}

/** Shown if the user acted before the script ended, since the description may no longer apply. */
function ScriptInterruptedNote({ name }: Pick<RunDescription, 'name'>) {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const firstActionTime = useAppState(({ branch }) => branch.actions[0]?.timed.at ?? Infinity);
  const hasWayBack = useAppState(isOnDetour);
  const { agenda = [] } = raftarium.run().origin;
  if (!agenda.some(({ at }) => at > firstActionTime)) return null;
  return (
    <>
      <p className="note">{card.ended(formatMs(firstActionTime))}</p>
      {name !== null && !hasWayBack && (
        <div className="subject-actions row">
          <button type="button" onClick={() => openScenario(raftarium, name)}>
            {card.again}
          </button>
        </div>
      )}
    </>
  );
}
