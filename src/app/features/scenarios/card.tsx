import { Suspense, useMemo } from 'react';
import type { Story } from '../../../i18n/stories.js';
import { otherHalfOf } from '../../../teaching/scenarios/differences.js';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { expectedOf } from '../../../teaching/scenarios/library.js';
import { isChallenge } from '../../../teaching/scenarios/names.js';
import { useApp, useChoosing, useSlice } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { ToBet } from '../members/lazy.js';
import { openRelated } from './open-related.js';
import { KnownChallenge, OwnChallenge } from './challenge-card.js';
import { Expectations } from './expectations.js';
import { openScenario } from './open.js';
import { useScenarioWords, useSubjectTitle, useWording } from './words.js';

/** The description of the run: what to watch for, or the goal. */
export function SubjectCard() {
  const words = useScenarioWords();
  const subject = useSlice((state) => state.subject);
  const title = useSubjectTitle(subject);
  const predicting = useChoosing() === 'predict';
  if (subject === null) return null;
  const { name } = subject;
  return (
    <section className="subject" aria-label={title}>
      <h2>{title}</h2>
      {isChallenge(name) ? (
        <KnownChallenge name={name} />
      ) : subject.challenge !== undefined ? (
        <OwnChallenge subject={subject} challenge={subject.challenge} />
      ) : predicting ? (
        // While the user predicts, the scenario's text would reveal the answers.
        <p className="note">{words.card.untold}</p>
      ) : (
        <ScenarioCard subject={subject} />
      )}
    </section>
  );
}

function ScenarioCard({ subject }: { readonly subject: Subject }) {
  const { raftarium } = useApp();
  const { stories } = useScenarioWords();
  const { name, watch } = subject;
  const story: Story | null = name === null || isChallenge(name) ? null : stories[name];
  const expected = useMemo(() => expectedOf(subject), [subject]);
  const said = useWording(watch) ?? story?.watch;
  return (
    <>
      {name === 'two-majorities' && (
        <div className="subject-actions">
          <Suspense>
            <ToBet rewind={() => openScenario(raftarium, name, false)} />
          </Suspense>
        </div>
      )}
      {said !== undefined && <p>{said}</p>}
      {story?.products !== undefined && <p className="note">{story.products}</p>}
      <OtherHalf name={name} />
      <ScriptEnded name={name} />
      {expected.length > 0 && <Expectations all={expected} />}
    </>
  );
}

/** Switches between the runs without and with a capability. */
function OtherHalf({ name }: Pick<Subject, 'name'>) {
  const { raftarium } = useApp();
  const { card, stories } = useScenarioWords();
  const other = otherHalfOf(name);
  if (other === null) return null;
  return (
    <div className="subject-actions">
      <button
        type="button"
        onClick={() => openRelated(raftarium, other, !raftarium.store.getState().presenting)}
      >
        {card.compare(stories[other].title)}
      </button>
    </div>
  );
}

/** Shown if the user acted before the script ended, since the description may no longer apply. */
function ScriptEnded({ name }: Pick<Subject, 'name'>) {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const acted = useSlice(({ branch }) => branch.actions[0]?.timed.at ?? Infinity);
  const { agenda = [] } = raftarium.run().origin;
  if (!agenda.some(({ at }) => at > acted)) return null;
  return (
    <>
      <p className="note">{card.ended(formatMs(acted))}</p>
      {name !== null && (
        <div className="subject-actions">
          <button
            type="button"
            onClick={() => openScenario(raftarium, name, raftarium.store.getState().playing)}
          >
            {card.again}
          </button>
        </div>
      )}
    </>
  );
}
