import { Check } from 'lucide-react';
import { loadScenario } from '../../../../teaching/scenarios/load-scenario.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
  type ChallengeName,
} from '../../../../teaching/scenarios/scenario-names.js';
import { useApp } from '../../../ui/app-context.js';
import { loadBestChallengeScores } from './challenge-scores.js';
import { openScenario } from './open-scenario.js';
import { useScenarioWords } from './words.js';
import '../../../ui/gallery.css';

/** The list of challenges with the user's best results. */
export function ChallengeList() {
  const { raftarium } = useApp();
  const words = useScenarioWords();
  const best = loadBestChallengeScores();
  return (
    <div className="gallery-sections challenges scrolling">
      <section>
        <header>
          <h2 className="section-title">{words.challenges.title}</h2>
          <p className="note">{words.challenges.intro}</p>
        </header>
        <ul className="cards">
          {(Object.keys(FEWEST_STEPS_BY_CHALLENGE) as ChallengeName[]).map((name) => {
            const { title, goal } = words.challengeDescriptions[name];
            const fewestText = words.card.steps(FEWEST_STEPS_BY_CHALLENGE[name]);
            const bestScore = best[name];
            return (
              <li key={name}>
                <button
                  type="button"
                  className="card"
                  onClick={() => openScenario(raftarium, name)}
                >
                  <b>{title}</b> {hasBug(name) && <em>{words.challenges.withBug}</em>}
                  <span>{goal}</span>{' '}
                  <small className="line note">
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
      </section>
    </div>
  );
}

function hasBug(name: ChallengeName): boolean {
  const { agenda = [] } = loadScenario(name).run.origin;
  return agenda.some(({ command }) => command.do === 'mistake');
}
