import { Check } from 'lucide-react';
import { loadScenario } from '../../../teaching/scenarios/library.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../teaching/scenarios/scenario-names.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { ModalDialog } from '../../ui/dialog.js';
import { loadBestChallengeScores } from './challenge-scores.js';
import { openScenario } from './open-scenario.js';
import { useScenarioWords } from './words.js';

/** The list of challenges with the user's best results. */
export function ChallengesDialog() {
  const { raftarium: app } = useApp();
  const onClose = () => app.toggleSheet(null);
  const { raftarium } = useApp();
  const { help } = useWords();
  const words = useScenarioWords();
  const best = loadBestChallengeScores();
  return (
    <ModalDialog
      title={words.challenges.title}
      closeLabel={help.close}
      className="challenges"
      onClose={onClose}
    >
      <p>{words.challenges.intro}</p>
      <ul>
        {(Object.keys(FEWEST_STEPS_BY_CHALLENGE) as ChallengeName[]).map((name) => {
          const { title, goal } = words.challengeDescriptions[name];
          const fewestText = words.card.steps(FEWEST_STEPS_BY_CHALLENGE[name]);
          const bestScore = best[name];
          return (
            <li key={name}>
              <button
                type="button"
                aria-label={words.challenges.take(title)}
                onClick={() => {
                  openScenario(raftarium, name, false);
                  onClose();
                }}
              >
                <b>{title}</b>
                {hasBug(name) && <em>{words.challenges.withBug}</em>}
                <span>{goal}</span>
                <small>
                  {bestScore !== undefined && (
                    <Check size={14} strokeWidth={3} aria-hidden="true" />
                  )}
                  {bestScore === undefined
                    ? words.challenges.open(fewestText)
                    : words.challenges.best(words.card.steps(bestScore), fewestText)}
                </small>
              </button>
            </li>
          );
        })}
      </ul>
    </ModalDialog>
  );
}

function hasBug(name: ChallengeName): boolean {
  const { agenda = [] } = loadScenario(name).run.origin;
  return agenda.some(({ command }) => command.do === 'mistake');
}
