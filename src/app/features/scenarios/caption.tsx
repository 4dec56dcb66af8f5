import { letterAt } from '../../store/view-actions.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { openRelated } from './open-related.js';
import { Happening } from '../../diagrams/headline/happening.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { Why } from '../../diagrams/headline/why.js';
import { useScenarioWords } from './words.js';

/** The text for a bookmark at which a scenario pauses. */
export function Caption() {
  const { captions } = useScenarioWords();
  const name = useSlice((state) => state.subject?.name ?? null);
  const letter = useSlice(letterAt);
  const said = name === null || letter === null ? undefined : captions[name]?.[letter];
  if (said === undefined) return <Happening />;
  return (
    <Said title={`(${letter}) ${said.title}`} why={said.why} isAloud>
      {name === 'figure-8' && letter === 'd' ? <Instead /> : <Why />}
    </Said>
  );
}

/** In the paper, (e) replaces (d). Here, it is a separate run. */
function Instead() {
  const { raftarium } = useApp();
  const { instead } = useScenarioWords();
  function goThere(): void {
    openRelated(raftarium, 'figure-8-saved', false);
    const { c = 0 } = raftarium.store.getState().subject?.marks ?? {};
    raftarium.moveTowards(c);
    raftarium.play();
  }
  return (
    <button type="button" className="ask" onClick={goThere}>
      {instead}
    </button>
  );
}
