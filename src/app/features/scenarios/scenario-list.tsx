import { Flag, Lightbulb, Presentation } from 'lucide-react';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioTopic,
} from '../../../teaching/scenarios/scenario-names.js';
import { RECORDING_NAMES } from '../../../teaching/scenarios/recordings.js';
import { useApp, useActiveToolTab, useWords, useAppState } from '../../ui/app-context.js';
import { togglePredictionMode } from '../predict/prediction-mode.js';
import { usePredictWords } from '../predict/words.js';
import { openScenario } from './open-scenario.js';
import { openBundledRecording } from './open-recording.js';
import { useScenarioWords } from './words.js';

/** The scenarios by topic with a short description, and a link to the challenges. */
export function ScenarioList() {
  const { raftarium } = useApp();
  const words = useScenarioWords();
  const { sheets } = useWords();
  const predictWords = usePredictWords();
  const openName = useAppState((state) => state.subject?.name);
  const hasActed = useAppState(
    ({ subject, branch }) => subject === null && branch.actions.length > 0,
  );
  const predicting = useActiveToolTab() === 'predict';
  return (
    <div className="scenario-list">
      <div className="ways">
        <button type="button" onClick={() => raftarium.toggleSheet('challenges')}>
          <Flag size={16} aria-hidden="true" /> {words.challenges.title}
        </button>
        <button
          type="button"
          title={predictWords.about}
          aria-pressed={predicting}
          onClick={() => {
            raftarium.toggleSheet(null);
            togglePredictionMode(raftarium);
          }}
        >
          <Lightbulb size={16} aria-hidden="true" /> {predictWords.start}
        </button>
        <button type="button" onClick={() => raftarium.toggleSheet('class')}>
          <Presentation size={16} aria-hidden="true" /> {sheets.class}
        </button>
      </div>
      {hasActed && <p className="note">{words.kept}</p>}
      {(Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).map((topic) => (
        <section key={topic} aria-label={words.topics[topic]}>
          <h3>{words.topics[topic]}</h3>
          <ul>
            {SCENARIOS_BY_TOPIC[topic].map((name) => (
              <li key={name}>
                <button
                  type="button"
                  aria-current={name === openName}
                  onClick={() => {
                    raftarium.toggleSheet(null);
                    // A run that only paused for a prediction counts as playing.
                    openScenario(raftarium, name, predicting || raftarium.store.getState().playing);
                  }}
                >
                  <b>{words.descriptions[name].title}</b>{' '}
                  <span>{words.descriptions[name].about}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <section aria-label={words.recorded.title}>
        <h3>{words.recorded.title}</h3>
        <ul>
          {RECORDING_NAMES.map((name) => {
            const { title, about } = words.recorded.descriptions[name];
            return (
              <li key={name}>
                <button
                  type="button"
                  onClick={() => {
                    raftarium.toggleSheet(null);
                    void openBundledRecording(raftarium, name, true);
                  }}
                >
                  <b>{title}</b> <span>{about}</span>
                </button>
              </li>
            );
          })}
        </ul>
      </section>
    </div>
  );
}
