import { Check, Play } from 'lucide-react';
import type { BugName } from '../../../../core/edits/bugs.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../../teaching/scenarios/challenge-names.js';
import { SHOWN_RULES_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';
import { useApp, useWords } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { loadBestChallengeScores } from '../../course/scenarios/challenge-scores.js';
import { openScenario } from '../../course/scenarios/open-scenario.js';
import { useScenarioWords } from '../../course/scenarios/words.js';
import { openBugRepro } from '../../panels/violations/open-bug-repro.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { Card } from '../gallery/card.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';

export function ChallengeCard({ name }: { readonly name: ChallengeName }): Markup {
  const { raftarium } = useApp();
  const { challengeDescriptions, card } = useScenarioWords();
  const { title, goal } = challengeDescriptions[name];
  const best = loadBestChallengeScores()[name];
  return (
    <Card title={title} onClick={() => openScenario(raftarium, name)}>
      <span>{goal}</span>{' '}
      <small className="card-foot line note">
        {best !== undefined && (
          <>
            <Check size={14} strokeWidth={3} aria-hidden="true" />{' '}
            {card.best(card.steps(best))}{' '}
          </>
        )}
        {card.known(card.steps(FEWEST_STEPS_BY_CHALLENGE[name]))}
      </small>
    </Card>
  );
}

interface BugCardProps {
  readonly bug: BugName;
  readonly onDetails: () => void;
}

/** A click on the card plays the bug's demonstration. Its second button shows the rule that the bug changes. */
export function BugCard({ bug, onDetails }: BugCardProps): Markup {
  const { raftarium } = useApp();
  const words = useBugLabWords();
  const title = capitalizeName(useWords().bugNames[bug]);
  function play(): void {
    raftarium.toggleSheet(null);
    openBugRepro(raftarium, bug);
    // Exit then leads back to the cards, and not to the bug's rule.
    raftarium.drafts.write(SHOWN_RULES_DRAFT_KEY, undefined);
  }
  const detailsButton = (
    <button
      type="button"
      className="bug-details plain compact"
      aria-label={`${words.details}: ${title}`}
      onClick={onDetails}
    >
      {words.details}
    </button>
  );
  return (
    <Card title={title} onClick={play} extra={detailsButton}>
      <span>{words.harms[BUG_REPROS[bug].breaks]}</span>{' '}
      <small className="card-foot show-bug line">
        <Play size="0.9em" fill="currentColor" aria-hidden="true" /> {words.showIt}
      </small>
    </Card>
  );
}
