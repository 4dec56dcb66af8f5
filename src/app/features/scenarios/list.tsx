import { Flag, Lightbulb, Presentation } from 'lucide-react';
import { topics, type Topic } from '../../../teaching/scenarios/names.js';
import { recordingNames } from '../../../teaching/scenarios/recordings.js';
import { useApp, useChoosing, useMessages, useSlice } from '../../ui/app-context.js';
import { togglePredicting } from '../predict/predicting.js';
import { usePredictWords } from '../predict/words.js';
import { openScenario } from './open.js';
import { openRecording } from './recordings.js';
import { useScenarioWords } from './words.js';

/** The scenarios by topic with a short description, and a link to the challenges. */
export function ScenarioList() {
  const { raftarium } = useApp();
  const words = useScenarioWords();
  const { sheets } = useMessages();
  const predict = usePredictWords();
  const chosen = useSlice((state) => state.subject?.name);
  const hasActed = useSlice(({ subject, branch }) => subject === null && branch.actions.length > 0);
  const predicting = useChoosing() === 'predict';
  return (
    <div className="scenario-list">
      <div className="ways">
        <button type="button" onClick={() => raftarium.openAbove('challenges')}>
          <Flag size={16} aria-hidden="true" /> {words.challenges.title}
        </button>
        <button
          type="button"
          title={predict.about}
          aria-pressed={predicting}
          onClick={() => {
            raftarium.unfold(null);
            togglePredicting(raftarium);
          }}
        >
          <Lightbulb size={16} aria-hidden="true" /> {predict.start}
        </button>
        <button type="button" onClick={() => raftarium.unfold('class')}>
          <Presentation size={16} aria-hidden="true" /> {sheets.class}
        </button>
      </div>
      {hasActed && <p className="note">{words.kept}</p>}
      {(Object.keys(topics) as Topic[]).map((topic) => (
        <section key={topic} aria-label={words.topics[topic]}>
          <h3>{words.topics[topic]}</h3>
          <ul>
            {topics[topic].map((name) => (
              <li key={name}>
                <button
                  type="button"
                  aria-current={name === chosen}
                  onClick={() => {
                    raftarium.unfold(null);
                    // A run that only paused for a prediction counts as playing.
                    openScenario(raftarium, name, predicting || raftarium.store.getState().playing);
                  }}
                >
                  <b>{words.stories[name].title}</b> <span>{words.stories[name].about}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <section aria-label={words.recorded.title}>
        <h3>{words.recorded.title}</h3>
        <ul>
          {recordingNames.map((name) => {
            const { title, about } = words.recorded.stories[name];
            return (
              <li key={name}>
                <button
                  type="button"
                  onClick={() => {
                    raftarium.unfold(null);
                    void openRecording(raftarium, name, true);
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
